//! The draft of a merge.

use recraft_i18n::t;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::types::{ClusterId, Epoch, NodeSet};
use recraft_sim::command::{Command, Part};
use recraft_sim::view::ClusterView;

/// The clusters to merge, and the nodes that will not be members of the merged cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MergeDraft {
    /// The cluster that coordinates the merge.
    pub coordinator: ClusterId,
    others: Vec<ClusterId>,
    pub left_out: NodeSet,
}

impl MergeDraft {
    /// A merge of `coordinator` with `other`, with all of their nodes.
    pub fn with(coordinator: ClusterId, other: Option<ClusterId>) -> Self {
        Self { coordinator, others: other.into_iter().collect(), left_out: NodeSet::new() }
    }

    pub fn takes_part(&self, cluster: ClusterId) -> bool {
        cluster == self.coordinator || self.others.contains(&cluster)
    }

    /// Adds a cluster to the merge, or removes it.
    pub fn toggle(&mut self, cluster: ClusterId) {
        match self.others.iter().position(|&other| other == cluster) {
            Some(place) => drop(self.others.remove(place)),
            None if cluster != self.coordinator => self.others.push(cluster),
            None => {}
        }
    }

    pub fn participants<'a>(
        &'a self,
        candidates: &'a [ClusterView],
    ) -> impl Iterator<Item = &'a ClusterView> + 'a {
        candidates.iter().filter(|candidate| self.takes_part(candidate.cluster))
    }

    /// The merged cluster. Its epoch is one more than the largest epoch of its participants.
    pub fn proposed(&self, candidates: &[ClusterView]) -> (Epoch, Part) {
        let epoch = self.participants(candidates).map(|part| part.epoch).max().unwrap_or(0) + 1;
        let everyone: NodeSet =
            self.participants(candidates).flat_map(|part| part.configuration.members.iter()).collect();
        let members = everyone.without(&self.left_out);
        let ranges =
            self.participants(candidates).fold(KeyRanges::default(), |all, part| all.union(part.ranges()));
        (epoch, Part { members, ranges })
    }

    /// Why the merge is not possible yet, in sentences.
    pub fn problems(&self, candidates: &[ClusterView]) -> Vec<String> {
        let mut problems = Vec::new();
        if self.participants(candidates).count() < 2 {
            problems.push(t!("Select at least one other cluster.").into());
        }
        if self.proposed(candidates).1.members.is_empty() {
            problems.push(t!("The merged cluster needs at least one node.").into());
        }
        problems
    }

    /// The command, if the merge is possible.
    pub fn command(&self, candidates: &[ClusterView]) -> Option<Command> {
        if !self.problems(candidates).is_empty() {
            return None;
        }
        let others =
            self.participants(candidates).map(|part| part.cluster).filter(|&part| part != self.coordinator);
        let (_, Part { members, .. }) = self.proposed(candidates);
        let everyone =
            self.participants(candidates).map(|part| part.configuration.members.len()).sum::<usize>()
                == members.len();
        let members = (!everyone).then_some(members);
        Some(Command::Merge { coordinator: self.coordinator, others: others.collect(), members })
    }
}

#[cfg(test)]
mod tests {
    use recraft_protocol::config::Configuration;
    use recraft_protocol::keys::KeyRange;
    use recraft_protocol::quorum::majority;
    use recraft_protocol::types::NodeId;

    use super::*;

    fn candidates() -> Vec<ClusterView> {
        let candidate = |id, epoch, members: [u32; 3], start, end| ClusterView {
            cluster: ClusterId(id),
            epoch,
            nodes: NodeSet::from(members),
            configuration: Configuration::stable(
                NodeSet::from(members),
                KeyRanges::of([KeyRange::new(start, end)]),
            ),
            speaker: NodeId(members[0]),
            leader: None,
            term: 1,
            commit: 0,
            ended: false,
        };
        vec![candidate(2, 1, [1, 2, 3], "", "m"), candidate(3, 4, [4, 5, 6], "m", "")]
    }

    #[test]
    fn a_merge_combines_keys_and_nodes_in_the_next_epoch() {
        let draft = MergeDraft::with(ClusterId(2), Some(ClusterId(3)));
        let (epoch, Part { members, ranges }) = draft.proposed(&candidates());
        assert_eq!((epoch, members.len(), majority(members.len())), (5, 6, 4));
        assert_eq!(ranges, KeyRanges::everything());
        let merge = Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None };
        assert_eq!(draft.command(&candidates()), Some(merge));
    }

    #[test]
    fn a_merge_without_one_node_lists_the_remaining_members() {
        let mut draft = MergeDraft::with(ClusterId(2), Some(ClusterId(3)));
        draft.left_out = NodeSet::from([6]);
        let command = draft.command(&candidates());
        assert!(matches!(command, Some(Command::Merge { members: Some(members), .. }) if members.len() == 5));
    }

    #[test]
    fn a_merge_needs_two_clusters_and_at_least_one_node() {
        let mut draft = MergeDraft::with(ClusterId(2), None);
        assert!(draft.problems(&candidates())[0].contains("other cluster"));
        draft.toggle(ClusterId(3));
        draft.left_out = NodeSet::from([1, 2, 3, 4, 5, 6]);
        assert!(draft.problems(&candidates())[0].contains("at least one node"));
    }
}
