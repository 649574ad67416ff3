//! Follows the events of a run, and begins a step whenever a cluster enters another phase.

use recraft_protocol::message::{Body, Candidacy, Message};
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};

use crate::event::What;
use crate::world::World;

use super::phase::latest_leader;
use super::{Election, News, Phase, Reconfiguration, StepKind, Steps, Tenure, TenureEnd};

impl Steps {
    /// Reads what one node has just done: the events after `seq`, and the messages that it sends. It was in `cluster` before.
    pub(crate) fn follow(&mut self, world: &World, cluster: Option<ClusterId>, seq: u64, sent: &[Message]) {
        let observations = || {
            world.events_since(seq).filter_map(|event| match &event.what {
                What::Observed { node, observation } => Some((*node, observation)),
                _ => None,
            })
        };
        for (node, observation) in observations() {
            self.note_office(world, node, observation, sent);
        }
        for event in world.events_since(seq) {
            if let What::VoteSplit { vote } = &event.what
                && self.phases.get(&vote.cluster) == Some(&Phase::Election { at: vote.at })
            {
                self.begin(vote.cluster, StepKind::News(News::SplitVote), world.now_us());
            }
        }
        if observations().any(|(_, observation)| moves_node(observation)) {
            self.review_all(world);
        } else if let Some(cluster) = cluster
            && observations().any(|(_, observation)| {
                self.can_change_phase(cluster, observation) || can_strand(observation, world)
            })
        {
            self.review(world, cluster);
        }
        for (node, observation) in observations() {
            self.note_news(world, node, observation);
        }
    }

    pub(crate) const fn count_command(&mut self) {
        self.commands += 1;
    }

    /// Looks at the phase of each cluster, after something that can change any of them.
    pub(crate) fn review_all(&mut self, world: &World) {
        // New clusters come first, so that the end of the old one is the latest step.
        for record in world.lineage().iter().rev() {
            self.review(world, record.cluster);
        }
    }

    fn review(&mut self, world: &World, cluster: ClusterId) {
        let phase = Phase::of(world, cluster);
        if phase != Phase::Ended
            && let Some(leader) = latest_leader(world, cluster)
        {
            self.tenures.or_insert_with(cluster, || Tenure::of(leader));
            let reached: NodeSet = world.contacts(leader.id()).map(Node::id).collect();
            self.absent = self.absent.union(&leader.configuration().everyone().without(&reached));
        }
        let before = self.phases.insert(cluster, phase);
        if before == Some(phase) {
            return;
        }
        self.begin(cluster, StepKind::Phase(phase), world.now_us());
        if let Some(Phase::Reconfiguring {
            leader,
            step:
                step @ (Reconfiguration::Membership(_)
                | Reconfiguration::Joint
                | Reconfiguration::Members
                | Reconfiguration::Abort),
            ..
        }) = before
            && phase == (Phase::Leading { leader })
        {
            self.begin(cluster, StepKind::News(News::Completion { step }), world.now_us());
        }
    }

    /// Most observations cannot end the present phase. To compute it after each of them would slow down large clusters.
    fn can_change_phase(&self, cluster: ClusterId, observation: &Observation) -> bool {
        use Observation as O;
        let Some(phase) = self.phases.get(&cluster) else { return true };
        match observation {
            O::ClientAnswered(_) | O::LeadershipConfirmed { .. } | O::Committed { .. } => false,
            O::Proposed { .. } | O::Appended { .. } | O::AppendRefused { .. } => {
                phase.working_leader().is_none()
            }
            O::TermRaised { .. }
            | O::PreVoteGranted { .. }
            | O::VoteGranted { .. }
            | O::VoteRefused { .. }
            | O::VoteReceived { .. } => *phase != Phase::Stuck,
            _ => true,
        }
    }

    /// Notes how elections and tenures begin and end.
    fn note_office(&mut self, world: &World, node: NodeId, observation: &Observation, sent: &[Message]) {
        match observation {
            Observation::StoodForElection { quorum, .. } => {
                self.elections.insert(
                    node,
                    Election { cause: sent.iter().find_map(candidacy), quorum: quorum.clone() },
                );
            }
            Observation::BecameLeader { at, how } => {
                let Some(leader) = world.server(node).map(|server| &server.node) else { return };
                let Some(cluster) = leader.cluster() else { return };
                // Late votes can elect a node after the leader of a later term.
                if leader.at() != *at || self.tenure(cluster).is_some_and(|latest| latest.at > *at) {
                    return;
                }
                let mut tenure = Tenure { how: Some(how.clone()), ..Tenure::of(leader) };
                if let Some(election) = self.elections.remove(&node)
                    && !world.changes_election_quorum()
                {
                    tenure.quorum = Some(election.quorum);
                }
                self.tenures.insert(cluster, tenure);
            }
            Observation::SteppedDown { led: true, reason } => {
                self.end_tenure(node, TenureEnd::SteppedDown(*reason));
            }
            Observation::Restarted { .. } => self.end_tenure(node, TenureEnd::Restarted),
            _ => {}
        }
    }

    fn end_tenure(&mut self, leader: NodeId, end: TenureEnd) {
        for tenure in self.tenures.values_mut().filter(|tenure| tenure.leader == leader) {
            tenure.end.get_or_insert(end);
        }
    }
}

impl Tenure {
    fn of(leader: &Node) -> Self {
        Self { leader: leader.id(), at: leader.at(), how: None, quorum: None, answer: None, end: None }
    }
}

/// Whether a follower may have become [stranded](super::phase::is_stranded). Its committed entries differ only after a failed check.
fn can_strand(observation: &Observation, world: &World) -> bool {
    use Observation as O;
    matches!(observation, O::Committed { .. } | O::Appended { .. } | O::AppendRefused { .. })
        && world.checks().violations().next().is_some()
}

/// Whether a node enters or leaves a cluster, or starts again.
const fn moves_node(observation: &Observation) -> bool {
    use Observation as O;
    matches!(
        observation,
        O::EpochEntered { .. } | O::Joined { .. } | O::BecameSpare { .. } | O::Restarted { .. }
    )
}

const fn candidacy(message: &Message) -> Option<Candidacy> {
    match message.body {
        Body::RequestVote { how, .. } => Some(how),
        _ => None,
    }
}
