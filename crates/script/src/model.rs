//! A scenario after it has been read: the setup and the steps.

use recraft_checks::Property;
use recraft_history::lesson;
use recraft_protocol::io::Timer;
use recraft_protocol::machine::Operation;
use recraft_protocol::rules::Rule;
use recraft_protocol::settings::{Delay, Settings};
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClientId, ClusterId, Epoch, EpochTerm, Index, NodeId, NodeSet, Term, TxId};
use recraft_sim::command::Command;
use recraft_sim::environment::LinkSetup;
use recraft_sim::flight::FlightId;
use recraft_sim::setup::{NetworkSetup, Setup};
use recraft_sim::turn::Answer;

use crate::data::StartData;
use crate::experiment::Quantity;
use crate::task::Task;
use crate::warning::Warning;

/// The nodes to which a scenario has given each name.
pub type Names = Table<String, NodeSet>;

#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    pub title: Option<String>,
    /// The description, with one string for each paragraph.
    pub about: Vec<String>,
    /// The lesson that explains it.
    pub after: Option<String>,
    /// What students know after the scenario, with one sentence in each string.
    pub learned: Vec<String>,
    pub setup: Setup,
    /// Whether the edition in the setup comes from a line of the scenario. If not, it is the latest one, or that of
    /// [a link or an answer](Self::as_of).
    pub names_edition: bool,
    /// The line `data`, if there is one. The setup has its entries already.
    pub data: Option<StartData>,
    /// Whether each caption shows the terms of all nodes and entries.
    pub shows_terms: bool,
    /// The layout of the stage, unless a caption names another one.
    pub layout: lesson::Layout,
    pub steps: Vec<Step>,
    /// The line `seeds` of an experiment, and its number.
    pub seeds: Option<(usize, u32)>,
    /// Medians that others have published for this case of an experiment: who, and the time in microseconds.
    pub published: Vec<(String, u64)>,
    /// Whether the seed has chosen a part of the setup, or some of the lines.
    pub has_drawn_setup: bool,
    /// What is probably wrong, in the order of the lines.
    pub warnings: Vec<Warning>,
    /// What people do after the steps, if the scenario sets a task.
    pub task: Option<Task>,
    /// The text of the scenario in its plain form: with the quotation marks, blanks and capitals of the
    /// language.
    pub text: String,
}

impl Scenario {
    /// One node, and nothing else.
    pub(crate) fn empty() -> Self {
        let (about, learned, steps) = (Vec::new(), Vec::new(), Vec::new());
        Self {
            title: None,
            about,
            after: None,
            learned,
            setup: Setup::one_cluster(1, crate::grammar::USUAL_SEED),
            names_edition: false,
            data: None,
            shows_terms: false,
            layout: lesson::Layout::Ring,
            warnings: Vec::new(),
            seeds: None,
            published: Vec::new(),
            has_drawn_setup: false,
            steps,
            task: None,
            text: String::new(),
        }
    }

    /// Whether the reader is a node in it.
    #[must_use]
    pub fn is_level(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.instruction, Instruction::You(Some(_))))
    }

    /// The same scenario with another seed.
    #[must_use]
    pub fn with_seed(&self, seed: u64) -> Option<Self> {
        crate::grammar::parse_plain(&self.text, Some(seed)).ok()
    }

    /// The text that people may see who solve the task: everything before the line `solution`.
    #[must_use]
    pub fn without_solution(&self) -> String {
        let solution = self.task.as_ref().and_then(|task| task.solution_line);
        let lines = self.text.split_inclusive('\n').take(solution.map_or(usize::MAX, |line| line - 1));
        let text: String = lines.collect();
        if solution.is_some() { text.trim_end().to_owned() + "\n" } else { text }
    }
}

/// The settings and the network after the lines that have been read or written so far.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Present {
    pub(crate) settings: Settings,
    pub(crate) network: NetworkSetup,
}

impl Present {
    /// Notes what a command changes.
    pub(crate) const fn note(&mut self, command: &Command) {
        match command {
            Command::SetSettings { settings } => self.settings = *settings,
            Command::SetNetwork { network } => self.network = *network,
            _ => {}
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// Counted from 1.
    pub line: usize,
    pub instruction: Instruction,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Instruction {
    /// Let time pass until this time, in microseconds since the beginning.
    At(u64),
    /// Let time pass, in microseconds.
    After(u64),
    /// Let time pass: as long as the seed chooses between these times.
    AfterBetween(u64, u64),
    Until {
        condition: Condition,
        /// How long it must be true without a break, in microseconds.
        for_us: u64,
        /// The longest time to wait, in microseconds.
        within_us: u64,
    },
    Do {
        order: Order,
        /// Whether the scenario continues if the command cannot be carried out.
        trying: bool,
    },
    Name {
        name: String,
        nodes: Group,
    },
    /// From now on, measure for this long, in microseconds. `until` is the condition of [`Quantity::TimeUntil`].
    Measure {
        quantity: Quantity,
        until: Option<Condition>,
        within_us: u64,
    },
    /// From now on, the reader decides for this node, or for none.
    You(Option<Who>),
    Say(Caption),
    Ask(Question),
    /// Show the answer to the last question.
    Reveal {
        because: Option<String>,
    },
    /// A condition that must be met now.
    Expect(Condition),
    /// Let time pass, in microseconds. The condition must be met all the time.
    ExpectFor {
        condition: Condition,
        for_us: u64,
    },
    /// From now on, the condition must never be met for so long without a break, in microseconds.
    ExpectNever {
        condition: Condition,
        for_us: u64,
    },
}

/// A caption, and the items that it points at.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Caption {
    pub text: String,
    pub showing: Vec<Shown>,
    /// The lessons and scenarios that the reader can open from here.
    pub see: Vec<lesson::Link>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shown {
    Node(Who),
    Cluster(ClusterId),
    Client(ClientId),
    /// The terms of all nodes and entries.
    Terms,
    Layout(lesson::Layout),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub text: String,
    /// This answer is right if the condition is met when the answer is revealed. Without a condition,
    /// [`Question::answer`] says which answer is right, if any.
    pub when: Option<Condition>,
    /// This stands for several choices: one for each of these nodes. The condition calls the node [`IT`].
    pub among: Option<Pick>,
}

/// A question for the class. The scenario can name the right answer. It is better if the run shows it. Then
/// each choice has a condition, and the choice whose condition is met is right.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Question {
    pub text: String,
    /// The choices. An open question has none.
    pub choices: Vec<Choice>,
    /// The right answer, if the scenario names it. If there are choices, it is one of them.
    pub answer: Option<String>,
    pub because: Option<String>,
    /// Whether the state at the question decides which choice is right, and not the state when the answer is shown.
    pub is_answered_now: bool,
    /// Whether the seed chooses the order of the choices.
    pub is_mixed: bool,
    /// The node that the reader is, if the question is its turn.
    pub you: Option<NodeId>,
}

impl Question {
    /// Whether the run itself shows which answer is right.
    #[must_use]
    pub fn is_open_until_revealed(&self) -> bool {
        self.choices.iter().any(|choice| choice.when.is_some())
    }
}

/// A node as the scenario names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Who {
    Node(NodeId),
    /// A name that the scenario gave to a node.
    Named(String),
    /// The leader of the cluster at that time.
    LeaderOf(ClusterId),
    /// The first running node of the cluster that is not the leader.
    FollowerOf(ClusterId),
    /// The node whose log is the most up to date. If there are several, the first one.
    LatestOf(ClusterId),
    /// Nodes that the seed chooses.
    Picked(Pick),
}

/// Nodes that the seed of the run chooses from the running nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pick {
    /// The smallest and the largest number of nodes. All nodes if `None`.
    pub count: Option<(u32, u32)>,
    pub of: Pool,
    /// Whether they are beside each other in their circle on the stage.
    pub neighbours: bool,
    /// The nodes to leave out.
    pub except: Group,
    /// Only nodes that meet this condition. It calls the node [`IT`].
    pub that: Option<Box<Condition>>,
}

pub type Group = Vec<Who>;

/// The sender or the receiver of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum End {
    Node(Who),
    Client(ClientId),
    Manager,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Which {
    One(FlightId),
    /// All messages in flight that match.
    All {
        /// The name of the kind. If `None`, all messages between nodes match.
        kind: Option<String>,
        from: Option<Who>,
        to: Option<Who>,
        /// Only one of the matching messages, in the order in which they were sent.
        place: Option<Place>,
    },
}

/// The links from one node to others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub from: Who,
    pub to: Group,
    /// Whether the links back are meant, too.
    pub both: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The message after this many others.
    After(usize),
    Last,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handling {
    Drop,
    /// Let them arrive later, by this many microseconds.
    Delay(u64),
    Duplicate,
    Catch,
    /// Deliver them now, even if they are held.
    Arrive,
    /// Release held messages. With an index, they deliver only the entries up to this index.
    Deliver(Option<Index>),
    /// Decide in the place of their receivers.
    Decide(Answer),
}

/// A command of a scenario. [`Order::Plain`] is for orders that are exactly one command of the simulation.
/// They do not name a node by its role.
#[derive(Clone, Debug, PartialEq)]
pub enum Order {
    Plain(Command),
    Crash(Group),
    Restart(Group),
    Pause(Group),
    Resume(Group),
    /// Delete everything on the disks of these nodes.
    LoseDisk(Group),
    /// Let these nodes replace committed entries by a snapshot.
    Compact {
        nodes: Group,
        /// Compact only the entries up to this index.
        up_to: Option<Index>,
    },
    /// Let the election timers of these nodes run out.
    TimeOut(Group),
    Fire {
        timer: Timer,
        node: Who,
    },
    Partition(Vec<Group>),
    /// Separate each of these nodes from all others, or let it return to the largest group.
    Isolate {
        nodes: Group,
        cut_off: bool,
    },
    /// Drop these messages, also those that are sent within this time. The scenario continues meanwhile.
    DropFor {
        which: Which,
        for_us: u64,
    },
    /// Cut or restore links.
    Links {
        cut: bool,
        links: Vec<Link>,
    },
    /// Let the clocks of these nodes run at another speed, in millionths of the usual one.
    Clock {
        nodes: Group,
        speed_ppm: u32,
    },
    /// Give these nodes an election timeout of their own. `None` is the timeout of the others.
    ElectionTimeout {
        nodes: Group,
        timeout: Option<Delay>,
    },
    /// Change a link. A name can be that of a region.
    SetLink {
        from: Who,
        to: Who,
        both: bool,
        setup: LinkSetup,
    },
    /// Give the disks of these nodes a time of their own. `None` is the time of the others.
    Disk {
        nodes: Group,
        write: Option<Delay>,
    },
    Messages {
        handling: Handling,
        which: Which,
    },
    /// A client sends a request to this node.
    AskAt {
        client: ClientId,
        node: Who,
        operation: Operation,
    },
    /// Change a cluster's members, or its learners.
    Change {
        cluster: ClusterId,
        add: Group,
        remove: Group,
        /// Whether the change is about learners.
        learners: bool,
    },
    /// Turn members into learners: remove them, then add them as learners.
    Demote {
        cluster: ClusterId,
        nodes: Group,
    },
    Transfer {
        cluster: ClusterId,
        to: Who,
    },
    /// A step by hand. The election timer of the node runs out. Only requests for votes and their responses
    /// arrive, and only between this node and those in `reaching`. All other messages that this step causes
    /// are dropped.
    Elect {
        nodes: Group,
        reaching: Group,
    },
    /// A step by hand. The leader sends the missing entries to its followers, and receives their responses.
    /// All other messages that this step causes are dropped.
    Replicate {
        from: Who,
        to: Group,
        /// Send only the entries up to this index.
        up_to: Option<Index>,
    },
    /// A step by hand. The leaders among these nodes send a heartbeat. All messages between these nodes
    /// arrive, until there are no more. Then this happens a second time, so that the followers learn what has
    /// been committed.
    Talk(Group),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    Not(Box<Condition>),
    All(Vec<Condition>),
    Any(Vec<Condition>),
    Node {
        node: Who,
        fact: NodeFact,
    },
    /// One of several nodes meets a condition, or every one of them does.
    Among {
        every: bool,
        nodes: Pool,
        /// The condition. It calls the node [`IT`].
        of_it: Box<Condition>,
    },
    Cluster {
        cluster: ClusterId,
        fact: ClusterFact,
    },
    /// Exactly these clusters have not ended.
    Clusters(Vec<ClusterId>),
    /// A key has this value in the data of a cluster. `None` means that the key is absent.
    Key {
        key: String,
        value: Option<String>,
        cluster: ClusterId,
    },
    Client {
        client: ClientId,
        fact: ClientFact,
    },
    /// Such a message is in flight.
    Sends {
        from: End,
        kind: String,
        to: Option<End>,
    },
    /// A cluster knows whether a merge was committed.
    Merge {
        txid: TxId,
        committed: bool,
        cluster: ClusterId,
    },
    /// All safety properties have held so far.
    NoViolation,
    Violation(Property),
    /// The leader refused the last request of an administrator for this reason. It is named by its own name
    /// or by its precondition.
    Refused(String),
    /// The leader accepted the last request of an administrator.
    Accepted,
    Settled,
    /// See [`World::new_clusters_serve`](recraft_sim::world::World::new_clusters_serve).
    NewClustersServe,
    /// The run has an own text of this rule, and it answers like the rule of the papers.
    Rule(Rule),
    /// A node without this entry can win an election, or one that has it.
    Entry {
        entry: EntryOf,
        is_lost: bool,
    },
    /// No other choice of the question is right.
    Otherwise,
}

impl Condition {
    /// Whether it depends on the response to an administrator's request.
    #[must_use]
    pub fn is_about_request(&self) -> bool {
        match self {
            Self::Refused(_) | Self::Accepted => true,
            Self::Not(condition) => condition.is_about_request(),
            Self::All(parts) | Self::Any(parts) => parts.iter().any(Self::is_about_request),
            _ => false,
        }
    }

    /// All conditions that it consists of.
    #[must_use]
    pub fn parts(&self) -> Vec<&Self> {
        match self {
            Self::Not(part) | Self::Among { of_it: part, .. } => part.parts(),
            Self::All(parts) | Self::Any(parts) => parts.iter().flat_map(Self::parts).collect(),
            _ => vec![self],
        }
    }

    /// The nodes that it names.
    #[must_use]
    pub fn nodes(&self) -> Vec<&Who> {
        self.parts().into_iter().flat_map(Self::own_nodes).collect()
    }

    fn own_nodes(&self) -> Vec<&Who> {
        fn node(end: &End) -> Option<&Who> {
            if let End::Node(node) = end { Some(node) } else { None }
        }
        match self {
            Self::Node { node, fact } => match fact {
                NodeFact::Follows(Some(other)) | NodeFact::LogLike(other) | NodeFact::Vote(Some(other)) => {
                    vec![node, other]
                }
                _ => vec![node],
            },
            Self::Cluster { fact: ClusterFact::OtherLeader(node), .. } => vec![node],
            Self::Sends { from, to, .. } => {
                [Some(from), to.as_ref()].into_iter().flatten().filter_map(node).collect()
            }
            _ => Vec::new(),
        }
    }

    /// The rule that it is about.
    #[must_use]
    pub fn rule(&self) -> Option<Rule> {
        match self {
            Self::Rule(rule) => Some(*rule),
            Self::All(parts) | Self::Any(parts) => parts.iter().find_map(Self::rule),
            _ => None,
        }
    }

    /// The properties whose violation can meet this condition.
    #[must_use]
    pub fn violated(&self) -> Vec<Property> {
        match self {
            Self::Violation(property) => vec![*property],
            Self::All(parts) | Self::Any(parts) => parts.iter().flat_map(Self::violated).collect(),
            _ => Vec::new(),
        }
    }
}

/// The name of the node that a condition about several nodes looks at.
pub(crate) const IT: &str = "it";
/// The names that a question gives to the nodes among its choices.
pub(crate) const RIGHT: &str = "right";
pub(crate) const WRONG: &str = "wrong";

/// An entry in the log of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryOf {
    pub node: Who,
    /// The last entry if `None`.
    pub index: Option<Index>,
}

/// Several nodes, from which a condition or an order takes some.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pool {
    NodesOf(ClusterId),
    These(Group),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Amount<T> {
    Exactly(T),
    AtLeast(T),
    AtMost(T),
}

impl<T: PartialOrd> Amount<T> {
    pub fn includes(&self, number: &T) -> bool {
        match self {
            Self::Exactly(amount) => number == amount,
            Self::AtLeast(amount) => number >= amount,
            Self::AtMost(amount) => number <= amount,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeFact {
    Leads,
    IsCandidate,
    /// It asks whether it would win an election (Pre-Vote).
    IsPreCandidate,
    IsLearner,
    /// It follows this leader, or any leader if `None`.
    Follows(Option<Who>),
    IsSpare,
    IsUp,
    IsDown,
    IsPaused,
    IsIn(ClusterId),
    /// Its log after the snapshot consists of these entries.
    Log(Vec<Pattern>),
    /// The number of entries in its log, without those that a snapshot has replaced.
    LogLength(Amount<usize>),
    /// Its log is the same as the log of this node.
    LogLike(Who),
    Term(Amount<Term>),
    Epoch(Amount<Epoch>),
    Vote(Option<Who>),
    /// The highest index that it knows is committed.
    Committed(Amount<Index>),
    /// The members in its latest configuration.
    Members(NodeSet),
    /// The number of members that make a quorum in its latest configuration.
    Quorum(usize),
    /// The number of epoch boundaries that it has crossed and still remembers.
    Boundaries(usize),
    /// How it crossed its last epoch boundary: the name of the
    /// [`Crossing`](recraft_protocol::observation::Crossing).
    Crossed(&'static str),
    /// It waits for the response to a pull.
    Pulls,
    /// A snapshot has replaced the beginning of its log.
    HasSnapshot,
    /// It would get enough votes if it started an election now.
    CanWin,
    /// How many votes it would get, with its own.
    CanGet(Amount<usize>),
    /// It leads, and reaches enough nodes to commit an entry.
    CanCommit,
    Has(EntryOf),
    /// How many of its entries it would delete if this node sent it its log.
    Conflicts(Who, Amount<u64>),
    /// It lacks entries that this node has replaced by a snapshot.
    NeedsSnapshot(Who),
    /// Messages pass between it and this node, and both are running.
    Reaches(Who),
    /// How many snapshots of a leader have arrived at it.
    Received(Amount<u64>),
    /// A key has this value in its data. `None` means that the key is absent.
    Key {
        key: String,
        value: Option<String>,
    },
    /// It has deleted entries that conflicted with the log of a leader.
    HasDeletedEntries,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    pub at: EpochTerm,
    /// The content of the entry, if it matters.
    pub says: Option<Says>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Says {
    Noop,
    Config,
    Operation(Operation),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterFact {
    HasLeader,
    /// The leader is not this node. If there are two leaders, the leader with the later term counts.
    OtherLeader(Who),
    NoLeader,
    /// Two running nodes are leaders, in different terms.
    TwoLeaders,
    /// Whether enough nodes are running and connected to commit an entry.
    CanCommit(bool),
    /// How many more nodes can crash, whichever they are, before it can no longer commit anything.
    Survives(Amount<usize>),
    Members(NodeSet),
    Learners(NodeSet),
    Epoch(Amount<Epoch>),
    Quorum(usize),
    Keys(recraft_protocol::keys::KeyRanges),
    /// The name of the present stage of a reconfiguration.
    Stage(String),
    HasEnded,
    /// All running members have the same log.
    LogsAgree,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientFact {
    /// Its last request has a response.
    IsAnswered,
    Waits,
    /// The result of its last read. `None` means that the key was absent.
    Reads(Option<String>),
}
