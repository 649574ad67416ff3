//! Checks the steps of a node that catches up.

use recraft_explain::why::Recovery;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{Index, NodeId};

use super::witness::Witness;

impl Witness<'_> {
    /// Whether the node's cluster lives, and the node has its data and each entry that is committed there.
    pub(super) fn is_up_to_date(&self, id: NodeId) -> bool {
        let node = self.node(id);
        node.cluster().is_some_and(|cluster| !self.world.lineage().has_ended(cluster))
            && node.exchange().is_none()
            && !self.lacks_entry(id)
    }

    /// The node's own commit index proves nothing here, because it can have committed other entries.
    fn first_other_entry(&self, id: NodeId) -> Option<Index> {
        let node = self.node(id);
        (node.log().base().index + 1..=node.log().last().index).find(|&index| {
            let first = self.world.checks().committed_entry(node.cluster().unwrap(), index);
            first.is_some() && first != node.log().id(index)
        })
    }

    fn lacks_entry(&self, id: NodeId) -> bool {
        let node = self.node(id);
        let cluster = node.cluster().unwrap();
        let mut indexes = node.commit() + 1..=self.world.committed_up_to(cluster);
        indexes.any(|index| node.log().id(index).is_none_or(|entry| !self.about(cluster).is_committed(entry)))
    }

    /// `reports` are those of the node at the time of the step.
    pub(super) fn confirms_recovery<'a>(
        &self,
        id: NodeId,
        step: &Recovery,
        mut reports: impl Iterator<Item = &'a Observation>,
    ) -> bool {
        let world = self.world;
        let own = self.node(id).cluster();
        let is_linked = |other| other == id || (world.can_reach(id, other) && world.can_reach(other, id));
        match step {
            Recovery::LostData => self.has_lost_data(id),
            Recovery::Down => !self.is_up(id),
            Recovery::Paused => world.is_paused(id),
            Recovery::Cut { others } => self.all(others, |other| !is_linked(other.id())),
            Recovery::Running => self.is_active(id),
            Recovery::Spare => own.is_none(),
            Recovery::Connected => world.everyone().iter().all(is_linked),
            Recovery::MissedEntries { cluster } => own == Some(*cluster) && self.lacks_entry(id),
            Recovery::MissedEnd { cluster } => own == Some(*cluster) && world.lineage().has_ended(*cluster),
            Recovery::UpToDate { cluster } => {
                own == Some(*cluster) && self.is_up_to_date(id) && self.first_other_entry(id).is_none()
            }
            Recovery::Level { cluster, index } => {
                own == Some(*cluster) && self.is_up_to_date(id) && self.first_other_entry(id) == *index
            }
            _ => reports.any(|report| shows(report, step)),
        }
    }
}

fn shows(report: &Observation, step: &Recovery) -> bool {
    use Observation as O;
    match *report {
        O::StoodForElection { .. } => *step == Recovery::Bid { is_pre_vote: false },
        O::AskedForPreVotes { .. } => *step == Recovery::Bid { is_pre_vote: true },
        O::PullStarted { from, because_of, .. } => *step == Recovery::Pull { from, epoch: because_of.epoch },
        O::EpochEntered { entered: Some(cluster), how, .. } => *step == Recovery::Entrance { cluster, how },
        O::Joined { from, last, .. } => *step == Recovery::Snapshot { from, last: last.index },
        O::MergeCompleted { .. } => *step == Recovery::MergedData,
        O::Truncated { first, last } => *step == Recovery::Deletion { first, last },
        O::Appended { from, first, last } => {
            (1..=first).any(|first| *step == Recovery::Entries { from, first, last })
        }
        _ => false,
    }
}
