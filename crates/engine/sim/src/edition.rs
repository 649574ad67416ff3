//! The corrections outside the protocol: of the simulator, of scenarios and of experiments.
//!
//! They change saved runs too, so they belong to the [editions of the protocol](recraft_protocol::edition). Code that differs
//! between editions asks for a correction by its name, and never compares editions.

use recraft_protocol::edition::Edition;

use crate::world::World;

/// Makes an enum of the table of corrections. Each row has the edition, the name, and what is true from then on.
macro_rules! corrections {
    ($($edition:literal $name:ident $rule:literal)*) => {
        /// A correction outside the protocol.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum LabCorrection {
            $(#[doc = concat!("Edition ", $edition, ": ", $rule)] $name,)*
        }

        impl LabCorrection {
            /// Whether the edition has this correction.
            #[must_use]
            pub fn is_in(self, edition: Edition) -> bool {
                let first = match self {
                    $(Self::$name => $edition,)*
                };
                u32::from(edition) >= first
            }
        }
    };
}

corrections! {
    3 SettlingIgnoresDownNodes      "A run settles without the nodes that are down. Their disks do not count."
    4 ClientsSearchInRounds         "A client asks the nodes in an order that the seed chooses, and leaves out silent ones."
    4 ClientsLookUpOwner            "After *wrong shard*, a client asks each member of the owner in turn, or looks up its successor."
    4 DataBeforeStartStates         "If all members have a start state, the data of a scenario comes before their entries."
    4 CasesMeasureAlike             "The cases of an experiment must agree in what they measure and observe, and in their seeds."
    5 ClientsReturnToMembers        "A client follows a hint to a node that was silent by chance, and asks members again between strangers."
    5 SurvivalCountsCutsAndPauses   "A node that is cut off or paused does not help a cluster to survive crashes."
    5 LikeEtcdHasLearners           "`set like etcd` also switches on learners and the transfer of leadership."
    5 PromoteChecksLearners         "`promote` fails for a node that is no learner."
    6 LeaderJudgesCatchUp           "A learner has caught up if the leader knows this from its acknowledgements."
    6 PromoteWaitsForAcknowledgement "`promote` waits until the leader has heard from a learner whose log has caught up."
    7 RecoveryDropsPlans            "A forced recovery can drop the plan of a split or a merge."
}

impl World {
    /// Whether the edition of this run has the correction.
    #[must_use]
    pub fn has(&self, correction: LabCorrection) -> bool {
        correction.is_in(self.setup().edition)
    }
}
