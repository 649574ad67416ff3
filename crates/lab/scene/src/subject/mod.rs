//! The subject of a picture: what is known about nodes, clusters, clients and messages at one moment.
//!
//! A [`Subject`] is plain data. A run (`of_run`) and the log of another cluster (`recraft-trace-scene`) can both fill it. They
//! decide what is *true*. Layout, motion and [`crate::compose`] read nothing else, and decide how it is *shown*.
//!
//! - What a source does not know is `None` or empty, and the picture leaves it out. A source never guesses.
//! - What the reader must find out in a question is left out in the same way.
//! - A subject is filled for each frame. So what is costly, and is needed for only a few of many items, is a function:
//!   the entries of a log, and the contents of a message.

mod election;
pub(crate) mod of_run;
mod reader;

use recraft_explain::doing::Doing;
use recraft_explain::glyph::Glyph;
use recraft_explain::managing::Managing;
use recraft_explain::promise::Forbidden;
use recraft_explain::waiting::Waiting;
use recraft_i18n::NodeNames;
use recraft_lesson::{Cue, SymbolKind};
use recraft_protocol::keys::{Key, KeyRanges};
use recraft_protocol::types::{ClientId, ClusterId, Epoch, Index, NodeId, NodeSet, Term};
use recraft_sim::environment::Environment;
use recraft_sim::flight::{Endpoint, FlightId};

use crate::board::Board;
use crate::face::CellFace;
use crate::kin::hue_of_first;
use crate::layout::NodeGroup;
use crate::palette::{Ink, Tone, step_of_term};
use crate::scene::Part;
use crate::thing::Thing;

pub use election::{Election, Seeker};
pub use reader::{Decision, Exchange, Reader, Vote};

#[derive(Default)]
pub struct Subject<'a> {
    /// The simulated time. A log has none, and leaves it at 0.
    pub now_us: u64,
    /// In the order of their ids.
    pub nodes: Vec<Node<'a>>,
    /// What a run calls its nodes. A log leaves it empty, because each of its nodes has its name.
    pub names: &'a NodeNames,
    /// First those that have nodes, in the order of their keys. Then those that have ended, or are only planned.
    pub clusters: Vec<Cluster>,
    /// The nodes that stand together, in the order of the stage. Nodes without a cluster are in no group.
    pub groups: Vec<Group<'a>>,
    /// Whether there are, or have been, several clusters. Plain Raft with one cluster needs no titles.
    pub is_titled: bool,
    /// Whether a merge has left only one cluster, which all its members have entered, and which has committed an entry.
    pub is_merge_settled: bool,
    /// Whether the source can say which keys each cluster owns.
    pub knows_keys: bool,
    /// Whether the reader follows the values of some keys.
    pub shows_data: bool,
    /// The clients that the reader follows, the latest request first.
    pub clients: Vec<Client<'a>>,
    /// All clients, also those that only make load.
    pub all_clients: Vec<AnyClient<'a>>,
    /// Whether some clients send requests all the time.
    pub is_under_load: bool,
    pub messages: Vec<Message<'a>>,
    /// The sides of a partition. Each node is on one of them.
    pub partition: Option<&'a [NodeSet]>,
    /// Messages from the first node to the second are lost.
    pub cut_links: Vec<(NodeId, NodeId)>,
    /// Whether all other links are known to work. A log cannot prove this.
    pub knows_all_cuts: bool,
    /// One for each candidate, and for each joint phase without a candidate.
    pub elections: Vec<Election>,
    /// The merges that are not complete.
    pub merges: Vec<Merge>,
    /// What a promise to merge has just prevented.
    pub forbidden: Option<Forbidden>,
    /// `None` unless the manager works, is down, or is named by the caption.
    pub manager: Option<Managing>,
    /// Two leaders with different values of one key.
    pub conflict: Option<[(NodeId, Thing); 2]>,
    /// The committed entries that a violation is about, the most important first.
    pub harm: Vec<Harm>,
    /// Regions and disks.
    pub environment: Option<&'a Environment>,
    /// The names of the rules that the user has rewritten. `None` if the protocol has its own rules.
    pub changed_rules: Option<Vec<&'static str>>,
    /// The names of the first rules that a deliberate mistake switches off.
    pub switched_rules: Vec<&'static str>,
    /// Whether the reader has switched these rules on again.
    pub are_rules_on: bool,
    /// The logs as rows, if the view asks for them.
    pub board: Option<Board<'a>>,
    /// The node that the reader is, if the picture shows only what it knows.
    pub viewpoint: Option<Viewpoint>,
    /// The node that the reader is, if the nodes stand in rings.
    pub reader: Option<Reader>,
    /// What the caption of a lesson asks of the picture.
    pub cue: Cue,
}

pub struct Node<'a> {
    pub id: NodeId,
    pub name: String,
    pub role: Role,
    /// The cluster that it has entered.
    pub cluster: Option<ClusterId>,
    /// The cluster to which it belongs, even if it does not know this yet. It stands in the outline of this cluster.
    pub member_of: Option<ClusterId>,
    /// Whether it belongs to no cluster because it has been removed from one.
    pub is_removed: bool,
    pub epoch: Epoch,
    /// The terms of other programs can be larger than a [`Term`].
    pub term: Option<u64>,
    /// The leader that it follows, as long as nothing shows that this node no longer leads.
    pub follows: Option<NodeId>,
    pub log: Option<Log<'a>>,
    /// What it has of the keys that the reader follows.
    pub things: Vec<Thing>,
    /// The number of values that are not among them.
    pub more_things: usize,
    /// The remaining part of its election timer, from 1 to 0.
    pub timer: Option<f32>,
    /// While it collects the data of merged clusters: each of them, and whether it has its data.
    pub parts: Vec<(ClusterId, bool)>,
    /// Unlike its role, this stays while it is down.
    pub is_learner: bool,
    pub has_lease: bool,
    pub is_pulling: bool,
    pub is_paused: bool,
    /// Whether it is down because the manager has stopped it.
    pub is_stopped: bool,
    /// Whether it is involved in a violation.
    pub is_alarmed: bool,
    /// Whether the picture is about an event of this node.
    pub is_in_focus: bool,
}

impl Node<'_> {
    /// The cluster that it has entered, if it does not belong to that one.
    pub(crate) fn island(&self) -> Option<ClusterId> {
        if self.cluster == self.member_of { None } else { self.cluster }
    }

    /// Whether it is running, and does not know that it has been removed.
    pub(crate) fn is_unaware_spare(&self) -> bool {
        self.member_of.is_none() && self.cluster.is_some() && self.role != Role::Down
    }

    /// A node of which only the name is known.
    pub const fn named(id: NodeId, name: String) -> Self {
        Self {
            id,
            name,
            role: Role::Unknown,
            cluster: None,
            member_of: None,
            is_removed: false,
            epoch: 0,
            term: None,
            follows: None,
            log: None,
            things: Vec::new(),
            more_things: 0,
            timer: None,
            parts: Vec::new(),
            is_learner: false,
            has_lease: false,
            is_pulling: false,
            is_paused: false,
            is_stopped: false,
            is_alarmed: false,
            is_in_focus: false,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Unknown,
    Follower,
    Learner,
    Candidate {
        /// Whether it only asks whether it could win.
        is_pre_vote: bool,
    },
    Leader,
    /// It has not entered any cluster, and is ready to be added to one.
    Spare,
    /// It belongs to no cluster, and that is all that is known. It may have been removed for good.
    NotMember,
    Down,
}

pub struct Log<'a> {
    /// The highest index. It is 0 for an empty log, and for one whose end is unknown.
    pub last: Index,
    /// Up to this index, a snapshot has replaced the entries that the node lacks.
    pub snapshot: Index,
    /// The highest index that the node knows to be committed.
    pub commit: Index,
    /// The entry at an index, if the node has one.
    pub entry: Box<dyn Fn(Index) -> Option<Entry> + 'a>,
}

/// A committed entry that a violation is about.
pub struct Harm {
    pub index: Index,
    pub face: CellFace,
    /// The nodes that had it, and no longer have it.
    pub lost_by: NodeSet,
    pub kept_by: NodeSet,
    /// Whether it is certain that only one node still has it.
    pub is_last_copy: bool,
}

impl Harm {
    pub(crate) fn concerns(&self, node: NodeId) -> bool {
        self.lost_by.contains(node) || self.kept_by.contains(node)
    }
}

#[derive(Default)]
pub struct Entry {
    pub origin: Option<Origin>,
    pub ends_epoch: bool,
    /// Whether it is the N of a merge, and not that of a split.
    pub decides_merge: bool,
    /// `None` if only its term is known.
    pub face: Option<CellFace>,
    /// Whether another entry is committed at its index.
    pub is_outvoted: bool,
    /// Whether it writes to a key that now belongs to another cluster.
    pub is_foreign: bool,
}

/// The cluster and the term in which an entry was made, or a message was sent. Together they decide about its colour.
#[derive(Clone, Copy, Debug)]
pub struct Origin {
    pub cluster: ClusterId,
    pub term: Term,
}

pub struct Cluster {
    pub id: ClusterId,
    pub name: String,
    pub hue: u16,
    pub epoch: Option<Epoch>,
    /// The highest index in the logs of its nodes. `None` if it has no nodes.
    pub log_end: Option<Index>,
    /// The highest index that one of its nodes has ever committed.
    pub committed: Option<Index>,
    /// Whether it is known to have no leader.
    pub lacks_leader: bool,
    /// The sides whose nodes can neither elect a leader nor commit an entry.
    pub without_quorum: Vec<NodeSet>,
    /// Its status. `None` also if no title would show it.
    pub doing: Option<Doing>,
    /// Whether a split of this cluster, if there is one, could still be forgotten.
    pub can_forget_split: bool,
    /// What it waits for, if the view asks for captions.
    pub waiting: Option<Waiting>,
    /// The lines that tell its quorum, if the caption asks for it.
    pub quorum: Vec<String>,
}

impl Cluster {
    /// A cluster of which only the name and the colour are known.
    pub const fn named(id: ClusterId, name: String, hue: u16) -> Self {
        Self {
            id,
            name,
            hue,
            epoch: None,
            log_end: None,
            committed: None,
            lacks_leader: false,
            without_quorum: Vec::new(),
            doing: None,
            can_forget_split: false,
            waiting: None,
            quorum: Vec::new(),
        }
    }
}

/// Nodes that stand together: a cluster, or a future one.
pub struct Group<'a> {
    pub nodes: NodeGroup,
    /// Whether they are still in the cluster that will split.
    pub is_future: bool,
    /// What they become in the split that the user is planning.
    pub proposed: Option<ProposedPart>,
    pub keys: Option<KeyRanges>,
    /// `None` also if no key line would show it.
    pub service: Option<Service<'a>>,
}

#[derive(Clone, Copy, Debug)]
pub struct ProposedPart {
    /// Its number among the parts of the split, counted from 0.
    pub number: usize,
    pub members: usize,
}

/// What a group means for the clients of its keys.
pub struct Service<'a> {
    /// The cluster that is responsible for these keys now.
    pub cluster: ClusterId,
    /// Whether the group answers requests now.
    pub is_served: bool,
    /// Some of its keys. Those that the reader follows come first.
    pub values: Vec<KeyValue<'a>>,
    /// The number of all its keys with a value. Under load, they are not counted.
    pub stored: usize,
}

pub struct KeyValue<'a> {
    pub key: &'a Key,
    pub has_value: bool,
    /// Its committed value, if all leaders agree on it.
    pub value: Option<Thing>,
}

#[derive(Clone, Copy, Debug)]
pub struct Merge {
    pub coordinator: ClusterId,
    pub other: ClusterId,
    pub phase: MergePhase,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MergePhase {
    /// The other cluster is asked, or the user is planning to ask it.
    Asked,
    /// The coordinator has its answer.
    Agreed,
    Decided,
}

/// A client with its latest request.
pub struct Client<'a> {
    pub id: ClientId,
    pub name: String,
    pub key: Option<&'a str>,
    /// The node that the user has chosen for the request.
    pub chosen_node: Option<NodeId>,
    /// The node with which it talks because of this choice, until a write is done.
    pub partner: Option<NodeId>,
    /// The node beside which it is placed.
    pub beside: Option<NodeId>,
    /// Whether it is known to have no answer yet.
    pub is_waiting: bool,
    /// `None` for a client that comes later, and only needs its place.
    pub speech: Option<Speech>,
}

impl Client<'_> {
    /// Whether its answer breaks a rule. That is harm, so such a client is always shown.
    pub(crate) fn is_wronged(&self) -> bool {
        self.speech.as_ref().is_some_and(|speech| speech.is_wrong)
    }
}

#[derive(Default)]
pub struct Speech {
    /// The request, and then the answer.
    pub parts: Vec<Part>,
    /// How long it has waited. `None` as long as nobody waits long.
    pub waited_us: Option<u64>,
    /// Whether it still waits, and has done so for a long time.
    pub is_late: bool,
    /// Whether it waits for a leader that it does not reach.
    pub is_cut_off: bool,
    /// Whether the answer breaks a rule.
    pub is_wrong: bool,
    /// What is wrong about it, in one word.
    pub fault: Option<&'static str>,
}

pub struct AnyClient<'a> {
    pub id: ClientId,
    pub open_request: Option<OpenRequest<'a>>,
    /// If it belongs to a load that is placed: the node beside which the load is.
    pub load_beside: Option<NodeId>,
    /// Whether it waits for a leader that it does not reach.
    pub is_cut_off: bool,
}

#[derive(Clone, Copy)]
pub struct OpenRequest<'a> {
    pub key: &'a str,
    pub since_us: u64,
}

pub struct Message<'a> {
    pub id: FlightId,
    pub from: Endpoint,
    pub to: Endpoint,
    pub glyph: Glyph,
    pub origin: Option<Origin>,
    pub sent_us: Option<u64>,
    /// The time for its whole way.
    pub way_us: Option<u64>,
    /// How much of its way it has come, from 0 to 1.
    pub share: f32,
    pub transit: Transit,
    pub is_held: bool,
    pub is_copy: bool,
    /// Whether its text is the name of a request from the papers.
    pub is_named: bool,
    /// Whether it is a heartbeat, or a response that changes nothing.
    pub is_idle: bool,
    /// Whether the picture is about an event of this message.
    pub is_in_focus: bool,
    /// The configuration change among its entries.
    pub change: Option<&'static str>,
    /// What is unusual about it.
    pub remark: Option<String>,
    /// Why it belongs to the proof of a violation.
    pub alarm: Option<&'static str>,
    /// Its kind and its fields in a few words.
    pub text: Box<dyn Fn() -> String + 'a>,
    pub contents: Box<dyn Fn() -> Contents + 'a>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Transit {
    Flying,
    /// It arrives in this very moment.
    Arriving,
    /// It was lost. `opacity` is `None` if it fades out in real time.
    Lost {
        opacity: Option<f32>,
    },
}

/// What a message carries.
#[derive(Default)]
pub struct Contents {
    /// The values of keys that the reader follows.
    pub things: Vec<Thing>,
    /// The origins of its first [`Contents::ENTRIES_MAX`] entries.
    pub first_entries: Vec<Option<Origin>>,
    pub entry_count: usize,
}

impl Contents {
    pub const ENTRIES_MAX: usize = 4;
}

/// What one node can know of the others.
pub struct Viewpoint {
    pub node: NodeId,
    /// The messages that it sees.
    pub messages: Vec<FlightId>,
    /// The message about which it must decide.
    pub turn: Option<Turn>,
}

/// A message, and what it says about its sender.
#[derive(Clone, Copy)]
pub struct Turn {
    pub message: FlightId,
    pub sender: NodeId,
    pub role: Role,
    pub term: u64,
}

impl<'a> Subject<'a> {
    pub(crate) fn node(&self, id: NodeId) -> Option<&Node<'a>> {
        let place = self.nodes.binary_search_by_key(&id, |node| node.id).ok()?;
        self.nodes.get(place)
    }

    /// What the reader decides or has decided, if the rings show only this.
    pub(crate) fn decision(&self) -> Option<&Decision> {
        self.reader.as_ref()?.decision.as_ref()
    }

    pub(crate) fn is_down(&self, node: NodeId) -> bool {
        self.node(node).is_some_and(|node| node.role == Role::Down)
    }

    pub(crate) fn cluster(&self, id: ClusterId) -> Option<&Cluster> {
        self.clusters.iter().find(|cluster| cluster.id == id)
    }

    /// Whether no node has entered this cluster.
    pub(crate) fn is_unknown(&self, cluster: ClusterId) -> bool {
        self.nodes.iter().all(|node| node.cluster != Some(cluster))
    }

    pub(crate) fn name(&self, cluster: ClusterId) -> String {
        self.cluster(cluster).map_or_else(|| cluster.to_string(), |cluster| cluster.name.clone())
    }

    pub(crate) fn epoch(&self, cluster: ClusterId) -> Option<Epoch> {
        self.cluster(cluster)?.epoch
    }

    /// The colour of a cluster, as a hue in degrees. An unknown cluster gets the first colour.
    pub(crate) fn hue(&self, cluster: ClusterId) -> u16 {
        self.cluster(cluster).map_or_else(|| hue_of_first(0), |cluster| cluster.hue)
    }

    /// The colour of a cluster in the shade of a term, or grey if they are unknown.
    pub(crate) fn ink(&self, origin: Option<Origin>, tone: Tone) -> Ink {
        match origin {
            Some(origin) => Ink::cluster(self.hue(origin.cluster), step_of_term(origin.term), tone),
            None => Ink::Muted,
        }
    }

    pub(crate) fn without_quorum(&self, cluster: ClusterId) -> &[NodeSet] {
        self.cluster(cluster).map_or(&[], |cluster| &cluster.without_quorum)
    }

    /// Divides these nodes into the sides of the partition.
    pub(crate) fn sides(&self, nodes: &NodeSet) -> Vec<NodeSet> {
        let Some(sides) = self.partition else { return vec![nodes.clone()] };
        sides.iter().map(|side| side.intersection(nodes)).filter(|side| !side.is_empty()).collect()
    }

    /// The number of lines that name rules which are off or changed.
    pub(crate) fn rule_notes(&self) -> usize {
        // The note that a press can bring has its room before, so that no node moves.
        let switches_rule = self.cue.your_move.as_ref().is_some_and(|your_move| your_move.switches_rule);
        self.switched_rules.len().max(switches_rule.into()) + usize::from(self.changed_rules.is_some())
    }

    /// Whether clusters have titles. Plain Raft gets one as soon as it plans a split.
    pub(crate) const fn has_titles(&self) -> bool {
        self.is_titled || self.groups.len() > 1
    }

    pub(crate) fn is_proposing_split(&self) -> bool {
        self.groups.iter().any(|group| group.proposed.is_some())
    }

    /// Whether the rings have a key line. A single cluster gets one as soon as the reader follows a key. A split that the
    /// user plans always has one, because its border is moved there.
    pub(crate) fn has_key_line(&self) -> bool {
        let is_of_use = self.knows_keys && (self.has_titles() || self.shows_data);
        (is_of_use && self.cue.shows(SymbolKind::Keys)) || self.is_proposing_split()
    }
}
