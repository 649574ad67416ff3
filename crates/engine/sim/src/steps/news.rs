//! Finds the news among the observations, and joins news that repeats itself into one step.

use recraft_protocol::io::{ClientReply, ClientResult};
use recraft_protocol::log::Payload;
use recraft_protocol::message::VoteRefusal;
use recraft_protocol::node::Role;
use recraft_protocol::observation::{Crossing, Observation};
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};

use crate::client::FIRST_LOAD_CLIENT;
use crate::world::World;

use super::{Answer, News, StepKind, Steps, is_recent};

/// Among how many of the latest steps news looks for a step that it continues.
const STEPS_SEARCHED: usize = 32;

impl Steps {
    pub(super) fn note_news(&mut self, world: &World, node: NodeId, observation: &Observation) {
        let Some(cluster) = world.server(node).and_then(|server| server.node.cluster()) else { return };
        let Some(news) = self.news_in(world, cluster, node, observation) else { return };
        if let News::Answer(answer) = &news
            && let Some(tenure) = self.tenures.get_mut(&cluster)
            && tenure.leader == node
            && tenure.at.epoch == answer.entry.at.epoch
        {
            tenure.answer = Some(answer.clone());
        }
        if !self.continue_step(world, cluster, &news) {
            self.begin(cluster, StepKind::News(news), world.now_us());
        }
    }

    fn news_in(
        &mut self,
        world: &World,
        cluster: ClusterId,
        node: NodeId,
        observation: &Observation,
    ) -> Option<News> {
        let nodes = || NodeSet::from_iter([node]);
        match observation {
            Observation::Proposed { entry } => match &entry.payload {
                Payload::Command(command) if is_users(command.client) => {
                    Some(News::Request { leader: node, entry: entry.id })
                }
                _ => None,
            },
            Observation::ClientAnswered(reply) if is_users(reply.client) => {
                answer(world, node, reply).map(News::Answer)
            }
            Observation::Truncated { first, .. } => {
                // The entries that follow belong to the overwrite.
                self.absent.remove(node);
                Some(News::Overwrite { nodes: nodes(), first: *first })
            }
            Observation::Appended { first, .. } => {
                let was_absent = self.absent.remove(node);
                if was_absent && *first <= world.committed_up_to(cluster) {
                    Some(News::CatchUp { nodes: nodes() })
                } else {
                    None
                }
            }
            // A node can also return with the log that it still had.
            Observation::Joined { last, .. }
                if world.snapshots_received(node) > 0 && world.server(node)?.node.log().base() == *last =>
            {
                self.absent.remove(node);
                Some(News::Snapshot { nodes: nodes() })
            }
            Observation::TransferGivenUp { to, .. } => Some(News::TransferFailed { leader: node, to: *to }),
            Observation::PullStarted { .. } if is_late(world, cluster) => Some(News::Pull { node }),
            Observation::EpochEntered { left, how: Crossing::Notified(by), .. } if is_late(world, *left) => {
                Some(News::Notified { node, by: *by, left: *left })
            }
            Observation::EpochEntered { left, how: Crossing::Pulled(from), .. } => {
                self.absent.remove(node);
                Some(News::Pulled { node, from: *from, left: *left })
            }
            Observation::VoteRefused { to, reason: VoteRefusal::LeaderAlive { .. } } => {
                match world.server(*to)?.node.role() {
                    Role::PreCandidate { .. } => {
                        Some(News::RefusedPreVote { candidate: *to, voters: nodes() })
                    }
                    _ => None,
                }
            }
            Observation::StoodForElection { .. } => match self.phases.get(&cluster)?.working_leader() {
                Some(leader) if leader != node => Some(News::Challenge { candidate: node }),
                _ => None,
            },
            _ => None,
        }
    }

    /// Adds news to a recent step of the present phase that says the same. Returns whether there is one.
    fn continue_step(&mut self, world: &World, cluster: ClusterId, news: &News) -> bool {
        for position in (0..self.list.len()).rev().take(STEPS_SEARCHED) {
            let Some(step) = self.list.get(position) else { break };
            if step.cluster != cluster {
                continue;
            }
            let StepKind::News(earlier) = &step.kind else { break };
            if is_recent(world, step.last_us)
                && let Some(both) = joined(earlier, news)
                && let Some(step) = self.list.get_mut(position)
            {
                step.kind = StepKind::News(both);
                step.commands = self.commands;
                step.last_us = world.now_us();
                return true;
            }
        }
        false
    }
}

/// Both as one piece of news, if they say the same.
fn joined(earlier: &News, later: &News) -> Option<News> {
    match (earlier, later) {
        (News::Overwrite { nodes, first }, News::Overwrite { nodes: more, first: same }) if first == same => {
            Some(News::Overwrite { nodes: nodes.union(more), first: *first })
        }
        (News::CatchUp { nodes }, News::CatchUp { nodes: more }) => {
            Some(News::CatchUp { nodes: nodes.union(more) })
        }
        (News::Snapshot { nodes }, News::Snapshot { nodes: more }) => {
            Some(News::Snapshot { nodes: nodes.union(more) })
        }
        (
            News::RefusedPreVote { candidate, voters },
            News::RefusedPreVote { candidate: same, voters: more },
        ) if candidate == same => {
            Some(News::RefusedPreVote { candidate: *candidate, voters: voters.union(more) })
        }
        (News::Pull { .. } | News::Challenge { .. }, _) if earlier == later => Some(later.clone()),
        _ => None,
    }
}

/// Whether the notices of the end of this cluster should have arrived by now. Before that, a lagging node is no news.
fn is_late(world: &World, cluster: ClusterId) -> bool {
    let ended_us = world.lineage().get(cluster).and_then(|record| record.ended_us);
    ended_us.is_some_and(|us| world.now_us() - us > world.settings().timing.retry_us)
}

/// The requests of a load are too many to be news.
fn is_users(client: ClientId) -> bool {
    client < FIRST_LOAD_CLIENT
}

/// `None` if the reply is a refusal, or if its client no longer waits for it.
fn answer(world: &World, leader: NodeId, reply: &ClientReply) -> Option<Answer> {
    let ClientResult::Applied { response, entry } = &reply.result else { return None };
    let request = world.client(reply.client)?.outstanding.as_ref()?;
    if request.seq != reply.seq {
        return None;
    }
    Some(Answer { leader, entry: *entry, operation: request.operation.clone(), response: response.clone() })
}
