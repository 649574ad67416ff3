//! The draft of a membership change, with the steps that the protocol would take.

use recraft_explain::words::reconfiguration::config_short;
use recraft_protocol::config::{ConfigEntry, Configuration};
use recraft_protocol::io::Refusal;
use recraft_protocol::membership::steps;
use recraft_protocol::quorum::majority;
use recraft_protocol::settings::MembershipScheme;
use recraft_protocol::types::{ClusterId, NodeSet};
use recraft_sim::command::Command;

/// The nodes that will join and the nodes that will leave.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MembersDraft {
    pub cluster: ClusterId,
    pub add: NodeSet,
    pub remove: NodeSet,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// Its name in the ReCraft paper.
    pub name: &'static str,
    /// How many members there are after this step.
    pub members: usize,
    pub quorum: usize,
    /// Whether the quorum is larger than a majority.
    pub larger: bool,
}

impl MembersDraft {
    pub const fn new(cluster: ClusterId) -> Self {
        Self { cluster, add: NodeSet::new(), remove: NodeSet::new() }
    }

    pub fn is_empty(&self) -> bool {
        self.add.is_empty() && self.remove.is_empty()
    }

    /// Removes choices that are no longer possible in the run.
    pub fn keep(&mut self, members: &NodeSet, spares: &NodeSet) {
        self.add = self.add.intersection(spares);
        self.remove = self.remove.intersection(members);
    }

    /// The entries that the leader would append, as the protocol itself plans them.
    ///
    /// # Errors
    /// The reason for which the leader would refuse the change.
    pub fn plan(&self, config: &Configuration, scheme: MembershipScheme) -> Result<Vec<Step>, Refusal> {
        let target = config.members.union(&self.add).without(&self.remove);
        let entries = steps(scheme, &config.members, &target)?;
        let mut config = config.clone();
        let step = |entry: &ConfigEntry| {
            config = config.after(entry);
            let members = config.members.len();
            let quorum = config.quorum;
            Step { name: config_short(entry), members, quorum, larger: quorum > majority(members) }
        };
        Ok(entries.iter().map(step).collect())
    }

    pub fn command(&self) -> Option<Command> {
        let change = Command::ChangeMembers {
            cluster: self.cluster,
            add: self.add.clone(),
            remove: self.remove.clone(),
        };
        (!self.is_empty()).then_some(change)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use recraft_protocol::keys::KeyRanges;
    use recraft_protocol::types::NodeId;

    fn adding(add: NodeSet) -> MembersDraft {
        MembersDraft { add, ..MembersDraft::new(ClusterId(1)) }
    }

    #[test]
    fn figure_1_needs_four_votes_and_then_three() {
        let config = Configuration::stable(NodeSet::from([1, 2]), KeyRanges::everything());
        let draft = adding(NodeSet::from([3, 4, 5]));
        let steps = draft.plan(&config, MembershipScheme::ReCraft).unwrap_or_default();
        let shape: Vec<_> =
            steps.iter().map(|step| (step.name, step.members, step.quorum, step.larger)).collect();
        assert_eq!(shape, [("AddAndResize", 5, 4, true), ("ResizeQuorum", 5, 3, false)]);
    }

    #[test]
    fn an_impossible_membership_change_is_refused_in_advance() {
        let config = Configuration::stable(NodeSet::from([1, 2, 3, 4, 5]), KeyRanges::everything());
        let mut draft = MembersDraft::new(ClusterId(1));
        assert!(draft.is_empty() && draft.command().is_none());
        draft.remove = NodeSet::from([1, 2, 3]);
        assert!(draft.plan(&config, MembershipScheme::ReCraft).is_err());
        draft.remove = NodeSet::from([1, 2]);
        assert!(draft.plan(&config, MembershipScheme::ReCraft).is_ok());
    }

    #[test]
    fn the_draft_forgets_nodes_that_have_already_joined() {
        let mut draft = adding(NodeSet::from([6, 7]));
        draft.keep(&NodeSet::from([1, 2, 6]), &NodeSet::from([7]));
        assert!(!draft.add.contains(NodeId(6)) && draft.add.contains(NodeId(7)));
    }
}
