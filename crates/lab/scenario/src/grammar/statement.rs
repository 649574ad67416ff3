//! What a single line says, before it becomes a part of a scenario.

use recraft_lesson as lesson;
use recraft_protocol::edition::Edition;
use recraft_protocol::types::{NodeId, NodeSet, Term};
use recraft_sim::baseline::ManagerSetup;
use recraft_sim::chance::Chance;
use recraft_sim::setup::ClusterSetup;
use recraft_sim::stage::NodeStage;

use super::drawing::Drawing;
use super::{challenge, task};
use crate::like_etcd::LikeEtcd;
use crate::model::{Instruction, NodeName, Observed, Order, Present, RealProgram};

/// What one line says.
#[derive(Clone, Debug)]
pub enum Statement {
    /// The first line, with the version of the language.
    Header,
    Title(String),
    About(String),
    After(String),
    Learned(String),
    Seed(u64),
    Chance(Chance),
    Edition(Edition),
    ShowOnlyNamed,
    Show(Vec<lesson::SymbolKind>),
    ShowLogs,
    Cluster(ClusterSetup),
    /// Cluster c1, with so many nodes.
    Nodes(u32),
    /// Cluster c1, with as many nodes as the seed chooses between these numbers.
    NodesBetween(u32, u32),
    /// All members start with logs that the seed chooses, after so many terms.
    Plausible(Term, Term),
    /// The same with logs that a cluster can perhaps not have.
    Doubtful(Term, Term),
    Spares(NodeSet),
    /// Names for display, in the order in which they are written.
    Names(Vec<NodeName>),
    Manager(ManagerSetup),
    Stage {
        node: NodeId,
        stage: NodeStage,
        names_term: bool,
    },
    /// Settings, and changes of the environment, before the first command.
    Set {
        present: Present,
        like_etcd: LikeEtcd,
        orders: Vec<Order>,
    },
    /// The clusters start with this many bytes of data.
    Data(u64),
    Seeds(u32),
    Published(String, u64),
    Observed(Observed),
    AlsoObserved(Vec<Observed>),
    ObservedIn(RealProgram),
    ObservedWithoutMajority,
    /// Steps. A line such as `after 1s: crash n1` has several.
    Story(Vec<Instruction>),
    Task(task::TaskLine),
    Challenge(challenge::ChallengeLine),
    /// Read the lines up to `end` this many times.
    Repeat(u32),
    /// A line that leaves something to the seed, such as `one of`.
    Draw(Drawing),
    End,
}

impl Statement {
    /// All other statements belong to the setup.
    pub(super) const fn can_follow_commands(&self) -> bool {
        use Statement::{
            AlsoObserved, Challenge, Observed, ObservedIn, ObservedWithoutMajority, Published, Seeds, Story,
            Task,
        };
        matches!(
            self,
            Story(_)
                | Task(_)
                | Challenge(_)
                | Seeds(_)
                | Published(..)
                | Observed(_)
                | AlsoObserved(_)
                | ObservedIn(_)
                | ObservedWithoutMajority
        )
    }
}
