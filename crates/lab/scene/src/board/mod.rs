//! The board: a second layout of the stage, with the logs as rows below each other, as in the Raft paper.
//!
//! ```text
//! Source ─► Board ──► Seating ──► Places, Grid ──► Columns ──► marks
//!           rows and  who stands  where the rows   which indexes
//!           bands     where       belong           have room
//! ```
//!
//! A [`Board`] is plain data, so a run (`of_run`) and the log of another cluster (`recraft-trace-scene`) can both fill it. Nodes,
//! messages and clients are the same marks as in the ring, at other places.

mod cells;
mod columns;
mod comparison;
mod frames;
pub(crate) mod grid;
mod harm;
mod headings;
mod of_node;
mod of_run;
mod rows;
mod words;
mod worksheet;

use std::sync::Arc;

use recraft_explain::node_log::brief_content;
use recraft_i18n::NodeNames;
use recraft_lesson::Cue;
use recraft_protocol::log::Payload;
use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet, Term};
use recraft_sim::stage::staged_client;

use crate::face::{CellFace, says_nothing};
use crate::facts::SceneFacts;
use crate::motion::Motion;
use crate::palette::Ink;
use crate::scene::Scene;
use crate::subject::Harm;
use crate::view::{Target, View};

use cells::Lettering;
use columns::Columns;
pub(crate) use of_node::Knowledge;
pub use of_run::leader_among;
pub use words::in_words;
pub use worksheet::worksheet;

/// Smaller texts in a row are left out.
pub(crate) const READABLE: f32 = 7.0;
/// With more rows than this, the board shows only one cluster.
const ROWS_MAX: usize = 9;
/// What a row has in the place of a vote that its node has not given yet.
pub const NO_VOTE: &str = "–";

/// What the board shows.
#[derive(Default)]
pub struct Board<'a> {
    /// From top to bottom.
    pub groups: Vec<Group<'a>>,
    /// The nodes without a cluster.
    pub spares: Vec<NodeId>,
    /// The clusters for which there is no room.
    pub hidden: Vec<ClusterName>,
    /// The sides of a partition. Empty if there is none.
    pub sides: Vec<NodeSet>,
    /// The links that are cut apart from the partition.
    pub cut_links: Vec<(NodeId, NodeId)>,
    pub check: Option<ConsistencyCheck>,
    pub compared: Vec<comparison::Compared>,
    /// The name of the leader with which entries after the band are compared.
    pub leader: Option<String>,
    /// The leader whose `nextIndex` and `matchIndex` the rows have.
    pub leader_of_progress: Option<NodeId>,
    /// The number of lines below the board that name changed rules.
    pub footnotes: usize,
    /// Whether entries pass too fast to be read. Then only the first cell of each term is written on.
    pub is_racing: bool,
    /// Which marks are there, and which entries are lit.
    pub cue: Cue,
    /// The run. The log of another cluster has none.
    pub facts: Option<&'a SceneFacts<'a>>,
    /// What the program of a log adds to each index.
    pub index_shift: i64,
    /// The rows of which the reader knows only a part, or nothing.
    pub veils: Vec<Veil>,
}

/// What the reader does not know of a log.
#[derive(Clone, Copy, Debug)]
pub struct Veil {
    pub node: NodeId,
    /// The first entry that is known.
    pub first: Index,
    /// Whether the log may go on after the known entries.
    pub goes_on: bool,
}

/// A cluster, as the board names it.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterName {
    pub cluster: ClusterId,
    /// Empty if there has always been only this cluster.
    pub text: String,
    pub hue: u16,
}

/// Neighbouring rows of one cluster.
pub struct Group<'a> {
    pub name: ClusterName,
    /// In the order of their indexes.
    pub bands: Vec<CommittedRange>,
    pub rows: Vec<Row<'a>>,
}

/// The indexes that some node of a cluster has committed, or those of the safe entries.
#[derive(Clone, Debug)]
pub struct CommittedRange {
    pub cluster: ClusterId,
    pub first: Index,
    pub last: Index,
    pub hue: u16,
    /// The texts below it, the longest first.
    pub labels: Vec<String>,
    pub ends_epoch: bool,
}

pub struct Row<'a> {
    pub node: NodeId,
    pub is_down: bool,
    pub term: String,
    pub vote: String,
    /// The clusters that merged before index 1, each with whether the node has its data.
    pub merged: Vec<(ClusterName, bool)>,
    /// The last index that is only in a snapshot, or 0.
    pub snapshot: Index,
    pub last: Index,
    /// The highest index that the node knows to be committed.
    pub commit: Index,
    /// The last index for which the board knows another entry to compare with.
    pub compared: Index,
    /// The entry at an index, if it is known.
    pub entry: Box<dyn Fn(Index) -> Option<Entry> + 'a>,
    /// Whether a planned split begins another subcluster with this row.
    pub begins_subcluster: bool,
    pub progress: Option<Progress>,
    pub chance: Option<Votes>,
}

pub struct Entry {
    pub term: Option<Term>,
    pub ink: Ink,
    pub content: Content,
    /// Whether it differs from the committed entry, or after the band, from that of the leader.
    pub differs: bool,
    pub target: Option<Target>,
}

impl Entry {
    const UNKNOWN: Self =
        Self { term: None, ink: Ink::Muted, content: Content::Unknown, differs: false, target: None };

    /// What a client has asked for during the run.
    fn value_of_client(&self) -> Option<String> {
        let (Content::Of(entry), Some(Target::Entry(cluster, _))) = (&self.content, self.target) else {
            return None;
        };
        let Payload::Command(command) = &entry.payload else { return None };
        let is_filler = says_nothing(&command.operation, entry.id.at.term, entry.id.index);
        if is_filler || command.client == staged_client(cluster) { None } else { Some(brief_content(entry)) }
    }
}

/// What an entry says. It becomes a face only if the entry has a cell.
pub enum Content {
    Of(Arc<recraft_protocol::log::Entry>),
    Text(Arc<str>),
    Unknown,
}

/// What a leader believes about the log of a follower.
#[derive(Clone, Copy, Debug)]
pub struct Progress {
    pub next: Index,
    pub matched: Index,
}

/// The votes that a node can get.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Votes {
    /// The voters, if the board names them.
    pub names: Option<String>,
    pub given: usize,
    pub of: usize,
    /// `None` if several majorities are needed.
    pub needed: Option<usize>,
    pub wins: bool,
    /// Whether it wins only after its voters have stopped hearing from a leader.
    pub must_wait: bool,
}

/// The entry that the follower of the selected message will compare with its own.
#[derive(Clone, Copy, Debug)]
pub struct ConsistencyCheck {
    pub leader: NodeId,
    pub follower: NodeId,
    pub index: Index,
    pub term: Term,
}

impl Board<'_> {
    /// The text for some indexes.
    fn span(&self, first: Index, last: Index) -> String {
        let [first, last] = [first, last].map(|index| self.index_shift.saturating_add_unsigned(index));
        if first == last { first.to_string() } else { format!("{first}–{last}") }
    }

    fn face(&self, entry: &Entry) -> CellFace {
        match (&entry.content, self.facts, entry.term) {
            (Content::Of(entry), Some(facts), _) => CellFace::of(entry, facts.requests, facts.has_only_terms),
            (Content::Text(text), ..) => CellFace::Value(text.to_string()),
            (_, _, Some(term)) if !self.has_values() => CellFace::Term(term),
            _ => CellFace::Value("?".into()),
        }
    }

    fn is_of_load(&self, entry: &Entry) -> bool {
        let Content::Of(entry) = &entry.content else { return false };
        self.facts.is_some_and(|facts| facts.is_of_load(entry))
    }

    /// Whether the faces are values, as far as the entries have any. Otherwise, they can be terms.
    fn has_values(&self) -> bool {
        self.facts.is_some_and(|facts| !facts.has_only_terms)
    }

    fn veil(&self, node: NodeId) -> Option<&Veil> {
        self.veils.iter().find(|veil| veil.node == node)
    }

    fn rows(&self) -> impl Iterator<Item = &Row<'_>> {
        self.groups.iter().flat_map(|group| &group.rows)
    }

    /// If there are too many rows, keeps only those of the selected cluster, or of the first one.
    pub fn narrow_to(&mut self, selected: Option<ClusterId>) {
        let is_there = |cluster: &ClusterId| self.groups.iter().any(|group| group.name.cluster == *cluster);
        let kept = selected.filter(is_there).or(self.groups.first().map(|group| group.name.cluster));
        if self.rows().count() <= ROWS_MAX {
            return;
        }
        for Group { name, .. } in self.groups.extract_if(.., |group| Some(group.name.cluster) != kept) {
            if !self.hidden.contains(&name) {
                self.hidden.push(name);
            }
        }
    }

    /// Adds everything but messages and clients to a scene that has the nodes. The rows appear when the nodes have come from the
    /// ring.
    pub(crate) fn draw(
        &self,
        harm: &[Harm],
        motion: &Motion,
        view: &View,
        scene: &mut Scene,
        names: &NodeNames,
    ) {
        let Some(grid) = &motion.seen().grid else { return };
        scene.leave_only_names(grid.letters);
        let place =
            |group: &Group<'_>| group.rows.iter().map(|row| motion.row_of(row.node)).collect::<Option<_>>();
        let Some(ys) = self.groups.iter().map(place).collect::<Option<Vec<_>>>() else { return };
        let columns = Columns::of(self, harm, grid, view);
        let lettering = Lettering::of(grid, view);
        let placed = PlacedBoard { board: self, harm, grid, columns, lettering, ys, view };
        // A renderer keeps the picture of the nodes and of all that is behind them. So nothing there may change with each entry.
        let ground = placed.ground(scene);
        scene.marks.splice(0..0, ground);
        let rows = placed.rows(scene);
        placed.frames(scene);
        placed.headings(&rows, scene, names);
        placed.you(scene);
        placed.cut(scene);
        placed.add_rows(rows, scene);
        placed.harm(scene);
    }
}

/// A board with its geometry.
struct PlacedBoard<'a> {
    board: &'a Board<'a>,
    harm: &'a [Harm],
    grid: &'a grid::Grid,
    columns: Columns,
    lettering: Lettering,
    /// The middle of each row of each group.
    ys: Vec<Vec<f32>>,
    view: &'a View,
}

impl PlacedBoard<'_> {
    /// All rows from top to bottom, each with its middle.
    fn placed(&self) -> impl Iterator<Item = (&Row<'_>, f32)> {
        self.board.rows().zip(self.ys.iter().flatten().copied())
    }
}
