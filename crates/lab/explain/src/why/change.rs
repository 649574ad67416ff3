//! Divides the time of a split, a merge or a membership change into the phases of its clusters, until its keys can be written.

use recraft_protocol::config::{AbortReason, ConfigEntry};
use recraft_protocol::io::Refusal;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::progress::{Change, Progress, QueuedChange};
use recraft_sim::steps::phase::latest_leader;
use recraft_sim::steps::{Phase, Reconfiguration};
use recraft_sim::world::World;

use super::cause::{self, Cause, Causes, suspects};
use super::phases::Phases;
use super::{Observer, TimedFinding, Verdict};

pub(super) struct Course {
    change: Change,
    began_us: u64,
    /// The request, while it waits for its leader.
    queued: Option<QueuedChange>,
    /// How many requests like it the leader must handle first.
    copies_ahead: usize,
    is_committed: bool,
    /// The refusals of the merge so far, each with its time and the node that gave it.
    refusals: Vec<(u64, NodeId, Refusal)>,
    phases: Phases,
}

impl Course {
    /// `world` has just carried out the command for this change.
    pub(super) fn new(change: Change, command: &Command, world: &World) -> Self {
        let queued = QueuedChange::of(command, world);
        let copies_ahead = queued.as_ref().map_or(0, |queued| queued.copies(world) - 1);
        Self {
            change,
            began_us: world.now_us(),
            queued,
            copies_ahead,
            is_committed: false,
            refusals: Vec::new(),
            phases: Phases::default(),
        }
    }

    /// Follows a request that waits for its leader. Returns whether the leader refuses or loses it now.
    fn follow_queue(&mut self, events: &[&What], world: &World, causes: &mut Causes) -> bool {
        let Some(queued) = &self.queued else { return false };
        let leader = queued.leader;
        for answer in events.iter().filter_map(|what| queued.answer_in(what)) {
            if self.copies_ahead > 0 {
                self.copies_ahead -= 1;
                continue;
            }
            match answer {
                Ok(id) => self.change.note_acceptance(id, leader, world),
                Err(reason) => {
                    *causes = Causes::default();
                    causes.add(world.now_us(), Cause::Refused { leader, reason: reason.clone() });
                    return true;
                }
            }
            self.queued = None;
            return false;
        }
        if queued.copies(world) > 0 {
            return false;
        }
        // If the leader is up, the wait alone is the cause: the nodes have joined another cluster meanwhile.
        if cause::is_down(leader, world) {
            causes.retain(|_, cause| *cause == Cause::LeaderPaused { leader });
            causes.add(world.now_us(), Cause::RequestLost { leader });
        }
        true
    }

    fn note_merge(&mut self, what: &What, world: &World, causes: &mut Causes) {
        let What::Observed { node, observation } = what else { return };
        match observation {
            Observation::MergeVoteRefused { txid, reason, .. } if Some(*txid) == self.change.merge() => {
                self.refusals.push((world.now_us(), *node, reason.clone()));
            }
            // An abort that is only appended can still be overwritten.
            Observation::ConfigurationCommitted {
                entry: ConfigEntry::MergeAbort { txid, reason }, ..
            } if Some(*txid) == self.change.merge() => {
                let (at_us, cause) =
                    self.vote(*reason, world).unwrap_or((world.now_us(), Cause::Abort(*reason)));
                // What comes after the vote or the cancellation has not led to it.
                causes.retain(|own_us, _| own_us <= at_us);
                causes.add(at_us, cause);
            }
            _ => {}
        }
    }

    /// The vote behind an abort, with its time.
    fn vote(&self, abort: AbortReason, world: &World) -> Option<(u64, Cause)> {
        let AbortReason::VotedNo(cluster) = abort else { return None };
        let members = cause::voters(cluster, world);
        let (at_us, _, reason) = self.refusals.iter().find(|(_, node, _)| members.contains(*node))?;
        Some((*at_us, Cause::VotesNo { cluster, reason: reason.clone() }))
    }

    /// The old clusters that have not ended, and then those that have come from them.
    fn clusters(&self, world: &World) -> Vec<ClusterId> {
        let mut clusters = self.change.clusters.clone();
        clusters.extend(world.lineage().descendants(clusters[0]).into_vec().into_iter().skip(1));
        clusters.retain(|cluster| !world.lineage().has_ended(*cluster));
        clusters
    }

    fn causes(&self, world: &World) -> Vec<Cause> {
        let mut clusters = self.clusters(world);
        if self.is_committed {
            clusters.retain(|&cluster| !world.takes_writes(cluster));
        }
        let mut causes: Vec<Cause> =
            clusters.iter().flat_map(|&cluster| cause::of_cluster(cluster, world)).collect();
        let has_promised = |cluster: &ClusterId| {
            matches!(Phase::of(world, *cluster), Phase::Reconfiguring { step: Reconfiguration::Promised, .. })
        };
        let leaders: NodeSet =
            clusters.iter().filter_map(|&cluster| Some(latest_leader(world, cluster)?.id())).collect();
        let are_apart = clusters.iter().any(has_promised) && !cause::cuts(&leaders, None, world).is_empty();
        let is_overdue = self.phases.is_overdue(world);
        if are_apart || is_overdue {
            let add_voters = |all: NodeSet, cluster: &ClusterId| all.union(&cause::voters(*cluster, world));
            let nodes = clusters.iter().fold(NodeSet::new(), add_voters);
            causes.extend(if are_apart {
                cause::cuts(&nodes, None, world)
            } else {
                cause::of_delay(&nodes, world)
            });
        }
        causes
    }
}

impl Observer for Course {
    fn observe(&mut self, events: &[&What], world: &World, causes: &mut Causes) -> Option<Verdict> {
        if self.follow_queue(events, world, causes) {
            return Some(Verdict::Dropped);
        }
        for what in events {
            self.note_merge(what, world, causes);
        }
        if !self.is_committed {
            let progress = if self.queued.is_some() {
                self.change.progress_without_commit(world)
            } else {
                self.change.progress(world)
            };
            match progress {
                Progress::Finished => self.is_committed = true,
                Progress::Aborted => return Some(Verdict::Aborted),
                Progress::Dropped => return Some(Verdict::Dropped),
                Progress::Open => {}
            }
        }
        let awaited = if self.is_committed {
            self.change.cluster_without_writes(world)
        } else {
            // After the coordinator has ended, a merge waits for the other clusters.
            self.clusters(world).first().copied()
        };
        let Some(cluster) = awaited else {
            return Some(Verdict::Took { us: world.now_us() - self.began_us });
        };
        self.phases.look(cluster, world);
        causes.suspect(world.now_us(), suspects::of_clusters(&self.clusters(world), events, world));
        causes.note_recovery(cluster, events, world);
        causes.note(world.now_us(), self.causes(world));
        None
    }

    fn verdict_at_end(&self, _: &World) -> Verdict {
        if self.is_committed { Verdict::Unwritable } else { Verdict::Unfinished }
    }

    fn lines(&self, _: u64) -> Vec<TimedFinding> {
        self.phases.lines.clone()
    }
}
