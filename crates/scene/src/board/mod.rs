//! The board: a second layout of the stage, with the logs as rows below each other, as in the Raft paper.
//!
//! ```text
//! Source ─► Board ──► Seating ──► Places, Grid ──► Columns ──► marks
//!           rows and  who stands  where the rows   which indexes
//!           bands     where       belong           have room
//! ```
//!
//! A [`Board`] is plain data, so a run (`of_run`) and the log of another cluster (`of_log`) can both fill it. Nodes,
//! messages and clients are the same marks as in the ring, at other places.

mod columns;
mod frames;
pub(crate) mod grid;
mod of_log;
mod of_node;
mod of_run;
mod rows;
mod words;
mod worksheet;

use std::sync::Arc;

use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet, Term};

use crate::layout::Places;
use crate::palette::Ink;
use crate::scene::Scene;
use crate::view::{Target, View};

use columns::Columns;
pub(crate) use of_node::Knowledge;
pub use of_run::leader_among;
pub use words::in_words;
pub use worksheet::worksheet;

/// With more rows than this, the board shows only one cluster.
const ROWS_MAX: usize = 9;
/// What a row has in the place of a vote that its node has not given yet.
const NO_VOTE: &str = "–";

/// What the board shows.
#[derive(Default)]
pub(crate) struct Board<'a> {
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
    /// The name of the leader with which entries after the band are compared.
    pub leader: Option<String>,
    /// The leader whose `nextIndex` and `matchIndex` the rows have.
    pub leader_of_progress: Option<NodeId>,
    /// Whether the corner of the stage names changed rules.
    pub has_footnote: bool,
    /// What the program of a log adds to each index.
    pub index_shift: i64,
    /// The rows of which the reader knows only a part, or nothing.
    pub veils: Vec<Veil>,
}

/// What the reader does not know of a log.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Veil {
    pub node: NodeId,
    /// The first entry that is known.
    pub first: Index,
    /// Whether the log may go on after the known entries.
    pub goes_on: bool,
}

/// A cluster, as the board names it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ClusterName {
    pub cluster: ClusterId,
    /// Empty if there has always been only this cluster.
    pub text: String,
    pub hue: u16,
}

/// Neighbouring rows of one cluster.
pub(crate) struct Group<'a> {
    pub name: ClusterName,
    /// In the order of their indexes.
    pub bands: Vec<CommittedRange>,
    pub rows: Vec<Row<'a>>,
}

/// The indexes that some node of a cluster has committed.
#[derive(Clone, Debug)]
pub(crate) struct CommittedRange {
    pub cluster: ClusterId,
    pub first: Index,
    pub last: Index,
    pub hue: u16,
    /// The texts above it, the longest first.
    pub labels: Vec<String>,
    pub ends_epoch: bool,
}

pub(crate) struct Row<'a> {
    pub node: NodeId,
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

pub(crate) struct Entry {
    pub term: Option<Term>,
    pub ink: Ink,
    pub content: Content,
    /// Whether it differs from the committed entry, or after the band, from that of the leader.
    pub differs: bool,
    pub target: Option<Target>,
}

/// What an entry says. It becomes a text only if there is room.
pub(crate) enum Content {
    Of(Arc<recraft_protocol::log::Entry>),
    Text(Arc<str>),
    Unknown,
}

/// What a leader believes about the log of a follower.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Progress {
    pub next: Index,
    pub matched: Index,
}

/// The votes that a node can get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Votes {
    pub given: usize,
    pub of: usize,
    /// `None` if several majorities are needed.
    pub needed: Option<usize>,
    pub wins: bool,
}

/// The entry that the follower of the selected message will compare with its own.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ConsistencyCheck {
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

    fn veil(&self, node: NodeId) -> Option<&Veil> {
        self.veils.iter().find(|veil| veil.node == node)
    }

    fn rows(&self) -> impl Iterator<Item = &Row<'_>> {
        self.groups.iter().flat_map(|group| &group.rows)
    }

    /// If there are too many rows, keeps only those of the selected cluster, or of the first one.
    fn narrow_to(&mut self, selected: Option<ClusterId>) {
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

    /// Adds everything but nodes, messages and clients. `y_of` says where the row of a node is now, and has no answer while
    /// the node is on its way from the ring.
    pub(crate) fn draw(
        &self,
        places: &Places,
        view: &View,
        y_of: &dyn Fn(NodeId) -> Option<f32>,
        scene: &mut Scene,
    ) {
        let Some(grid) = &places.grid else { return };
        let place =
            |group: &Group<'_>| group.rows.iter().map(|row| y_of(row.node)).collect::<Option<Vec<f32>>>();
        let Some(ys) = self.groups.iter().map(place).collect::<Option<Vec<_>>>() else { return };
        let placed = PlacedBoard { board: self, grid, columns: Columns::of(self, grid, view), ys, view };
        placed.frames(scene);
        placed.you(scene);
        placed.rows(scene);
    }
}

/// A board with its geometry.
struct PlacedBoard<'a> {
    board: &'a Board<'a>,
    grid: &'a grid::Grid,
    columns: Columns,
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
