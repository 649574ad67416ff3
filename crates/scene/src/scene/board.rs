//! The marks of the board, apart from nodes, messages, clients and hulls.

use recraft_protocol::types::{ClusterId, Index, NodeId};
use recraft_telling::words::legend::Mark as Sign;

use crate::board::Votes;
use crate::geometry::{Point, Rect};
use crate::layout::Places;
use crate::palette::Ink;
use crate::view::Target;

use super::{Mark, Scene, Words};

#[derive(Clone, Debug, PartialEq)]
pub enum BoardMark {
    Band(Band),
    /// The titles and indexes above the rows of a cluster.
    Head(ClusterId, Vec<Words>),
    /// A symbol with its name.
    Key(Symbol, Words),
    Row(RowMark),
    Check(CheckMark),
    /// The line between the cells of a [`CheckMark`]. It is behind the rows.
    Line((Point, Point)),
    /// The letter of a node's side of a partition.
    Side(Words),
    /// The name of a cluster for which there is no room.
    Hidden {
        cluster: ClusterId,
        frame: Rect,
        hue: u16,
        size: f32,
    },
    Crown(Crown),
    /// The frame around the row of the node that the reader is, and its label.
    You(Rect, Words),
    /// A part of a log that the reader does not know.
    Veil(Rect),
}

/// The columns that some node has committed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Band {
    pub cluster: ClusterId,
    pub frame: Rect,
    pub hue: u16,
    pub ends_epoch: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symbol {
    Differs,
    NextIndex,
    MatchIndex,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RowMark {
    pub node: NodeId,
    /// It is as high as the cells.
    pub frame: Rect,
    /// The text size.
    pub letters: f32,
    pub value_letters: f32,
    /// The room between this row and the next one.
    pub below: f32,
    /// The term and the vote.
    pub texts: Vec<Words>,
    pub cells: Vec<BoardCell>,
    pub values: Values,
    /// The middle of the column of `nextIndex`.
    pub next: Option<f32>,
    /// The ends of the line up to `matchIndex`.
    pub matched: Option<(f32, f32)>,
    pub votes: Option<VotesMark>,
}

/// Where cells have their values, relative to their terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Values {
    None,
    Beside,
    Below,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellKind {
    Entry,
    /// Several entries. A click shows those up to this index.
    Fold {
        unfolds: Index,
    },
    Snapshot,
    /// The data of a cluster that merged before index 1.
    Merged,
    Missing,
}

#[derive(Clone, Debug, PartialEq)]
pub struct BoardCell {
    pub kind: CellKind,
    /// Its first and last entry. Both are 0 if it has none.
    pub indexes: (Index, Index),
    pub x: f32,
    pub w: f32,
    pub ink: Ink,
    /// The term of an entry, or what another kind of cell stands for.
    pub text: String,
    pub value: String,
    /// Whether it touches the cell before it, because both have the same term.
    pub joins: bool,
    /// Whether the node knows that it is committed. The cell of a merged cluster is filled if the node has its data.
    pub is_filled: bool,
    /// Whether it differs from the committed entry, or from that of the leader. Then it is hatched.
    pub differs: bool,
    pub is_noop: bool,
    pub is_config: bool,
    /// The letter of a step of a split or a merge. It follows the term where the name of the step has no room.
    pub sign: Option<char>,
    pub is_selected: bool,
    pub target: Option<Target>,
}

impl BoardCell {
    pub(crate) const fn new(kind: CellKind, x: f32, w: f32, ink: Ink) -> Self {
        Self {
            kind,
            indexes: (0, 0),
            x,
            w,
            ink,
            text: String::new(),
            value: String::new(),
            joins: false,
            is_filled: false,
            differs: false,
            is_noop: false,
            is_config: false,
            sign: None,
            is_selected: false,
            target: None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct VotesMark {
    pub votes: Votes,
    /// Its left edge.
    pub x: f32,
    /// Whether each vote has a dot. Otherwise, there are only numbers.
    pub has_pips: bool,
}

/// The cells that a follower compares, and how they differ.
#[derive(Clone, Debug, PartialEq)]
pub struct CheckMark {
    pub frames: Vec<Rect>,
    pub line: (Point, Point),
    pub note: Option<Words>,
}

/// A button that makes a node the leader of a start state.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Crown {
    pub node: NodeId,
    pub frame: Rect,
    pub is_chosen: bool,
    /// Whether it is chosen, but the state cannot exist.
    pub is_refused: bool,
}

impl RowMark {
    #[must_use]
    pub const fn frame_of(&self, cell: &BoardCell) -> Rect {
        Rect { x: cell.x, w: cell.w, ..self.frame }
    }
}

impl BoardMark {
    /// Removes what would answer a question. Returns whether anything is left.
    pub(super) fn hush(&mut self) -> bool {
        match self {
            Self::Row(row) => {
                for cell in &mut row.cells {
                    cell.differs = false;
                }
                row.votes = None;
            }
            Self::Check(check) => check.note = None,
            _ => {}
        }
        !matches!(self, Self::Key(Symbol::Differs, _))
    }

    /// The symbols of the legend in this mark.
    pub(super) fn signs(&self) -> Vec<Sign> {
        let of_cell = |cell: &BoardCell| {
            let kind = match cell.kind {
                CellKind::Fold { .. } | CellKind::Snapshot | CellKind::Merged => Sign::Fold,
                CellKind::Missing => Sign::Believed,
                CellKind::Entry if cell.is_filled => Sign::Committed,
                CellKind::Entry => Sign::Uncommitted,
            };
            [Some(kind), cell.differs.then_some(Sign::Outvoted)]
        };
        match self {
            Self::Band(band) => {
                [Some(Sign::Band), band.ends_epoch.then_some(Sign::Boundary)].into_iter().flatten().collect()
            }
            Self::Row(row) => row
                .cells
                .iter()
                .flat_map(of_cell)
                .chain([row.next.map(|_| Sign::Believed)])
                .flatten()
                .collect(),
            Self::Side(_) => vec![Sign::Cut],
            _ => Vec::new(),
        }
    }

    /// The parts of the mark that no label may cover.
    pub(crate) fn areas(&self) -> Vec<Rect> {
        match self {
            Self::Row(row) => vec![row.frame],
            Self::Head(_, texts) => texts.iter().map(Words::bounds).collect(),
            Self::Key(_, words) | Self::Side(words) | Self::You(_, words) => vec![words.bounds()],
            _ => Vec::new(),
        }
    }

    /// The identity of the mark in an animation, and its anchor.
    pub(crate) fn identity(&self) -> (String, Point) {
        let (name, y) = match self {
            Self::Band(band) => (format!("band {}", band.cluster), 0.0),
            Self::Head(cluster, _) => (format!("head {cluster}"), 0.0),
            Self::Key(_, words) | Self::Side(words) => (format!("key {}", words.text), 0.0),
            Self::Row(row) => (format!("row {}", row.node), row.frame.y),
            Self::Hidden { cluster, .. } => (format!("hidden {cluster}"), 0.0),
            Self::You(frame, _) => ("you".to_owned(), frame.y),
            Self::Veil(frame) => (format!("veil {} {}", frame.x, frame.y), 0.0),
            Self::Check(_) | Self::Line(_) | Self::Crown(_) => ("check".to_owned(), 0.0),
        };
        (name, Point { x: 0.0, y })
    }
}

impl Scene {
    /// The marks of the board. The ring has none.
    pub fn board(&self) -> impl Iterator<Item = &BoardMark> {
        self.marks.iter().filter_map(|mark| if let Mark::Board(mark) = mark { Some(mark) } else { None })
    }

    /// On the board, the rows have the terms and the data of the nodes.
    pub(crate) fn leave_only_names(&mut self, places: &Places) {
        let Some(grid) = places.grid else { return };
        for mark in &mut self.marks {
            if let Mark::Node(node) = mark {
                node.name_size = Some(grid.letters);
                node.things = Vec::new();
                node.parts = Vec::new();
                node.below.clear();
                node.brief.clear();
            }
        }
    }

    pub fn rows(&self) -> impl Iterator<Item = &RowMark> {
        self.board().filter_map(|mark| if let BoardMark::Row(row) = mark { Some(row) } else { None })
    }

    /// The cell of the board at this point.
    #[must_use]
    pub fn cell_at(&self, p: Point) -> Option<&BoardCell> {
        let point = Rect::square(p, 0.0);
        self.rows().find_map(|row| row.cells.iter().find(|cell| row.frame_of(cell).contains(&point, 1.0)))
    }

    /// The entry, the hidden cluster or the node of the crown at this point.
    pub(crate) fn target_on_board(&self, p: Point) -> Option<Target> {
        let point = Rect::square(p, 0.0);
        let button = |mark: &BoardMark| match *mark {
            BoardMark::Hidden { cluster, frame, .. } if frame.contains(&point, 2.0) => {
                Some(Target::Cluster(cluster))
            }
            BoardMark::Crown(crown) if crown.frame.contains(&point, 4.0) => Some(Target::Node(crown.node)),
            _ => None,
        };
        self.cell_at(p).and_then(|cell| cell.target).or_else(|| self.board().find_map(button))
    }
}
