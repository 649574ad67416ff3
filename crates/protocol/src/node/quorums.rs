//! The quorum that this node uses. It is that of the configuration, unless a deliberate mistake changes it.

use crate::config::Stage;
use crate::mistakes::Mistake;
use crate::node::Node;
use crate::quorum::{Count, Quorum, reached};
use crate::types::NodeId;

impl Node {
    /// The votes that this node needs to win an election.
    #[must_use]
    pub fn election_quorum(&self) -> Quorum {
        let config = self.configuration();
        let quorum = match &config.stage {
            Stage::SplitEntering(_) | Stage::SplitLeaving(_)
                if self.settings.makes(Mistake::ElectSplitWithOldQuorum) =>
            {
                Quorum::count(&config.members, config.quorum)
            }
            Stage::SplitLeaving(plan)
                if self.settings.makes(Mistake::ElectByAppendedSplitNew)
                    && plan.sub_of(self.id).is_some() =>
            {
                config.commit_quorum(self.id)
            }
            _ => config.election_quorum(),
        };
        self.miscounted(quorum)
    }

    /// The acknowledgements that this node needs, as leader, to commit an entry.
    #[must_use]
    pub fn commit_quorum(&self) -> Quorum {
        let config = self.configuration();
        let quorum = match &config.stage {
            Stage::SplitEntering(plan)
                if self.settings.makes(Mistake::CommitJointWithOneSub)
                    && let Some(sub) = plan.sub_of(self.id) =>
            {
                Quorum(alloc::vec![Count::majority(&sub.members)])
            }
            _ => config.commit_quorum(self.id),
        };
        self.miscounted(quorum)
    }

    /// The highest number that a commit quorum has reached. `number` returns the number of each node.
    ///
    /// This runs for each acknowledgement. So it does not create a [`Quorum`] if the members and one number
    /// are enough.
    pub(super) fn reached_by_commit_quorum(&self, number: impl Fn(NodeId) -> u64) -> u64 {
        let config = self.configuration();
        match config.stage {
            Stage::Stable | Stage::Changing { .. } if !self.settings.makes(Mistake::MajorityOffByOne) => {
                reached(&config.members, config.quorum, number)
            }
            _ => self.commit_quorum().reached(number),
        }
    }

    fn miscounted(&self, mut quorum: Quorum) -> Quorum {
        if self.settings.makes(Mistake::MajorityOffByOne) {
            for count in &mut quorum.0 {
                // A configuration from another source could already need 0 answers.
                count.need = count.need.saturating_sub(1).max(1);
            }
        }
        quorum
    }
}
