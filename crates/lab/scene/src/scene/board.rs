//! The marks of the board, apart from nodes, messages, clients and hulls.

use recraft_explain::words::legend::LegendSymbol;
use recraft_lesson::{Shown, SymbolKind};
use recraft_protocol::types::{ClusterId, Index, NodeId, Term};

use super::{Mark, Scene, Words};
use crate::board::Votes;
use crate::face::{CellFace, Inscription};
use crate::geometry::{Point, Rect, pt};
use crate::palette::Ink;
use crate::view::Target;

#[derive(Clone, Debug, PartialEq)]
pub enum BoardMark {
    Band(Band),
    /// The ground of a column that a caption names, or in which a violation has done harm.
    Lit {
        cluster: ClusterId,
        index: Index,
        frame: Rect,
        hue: u16,
        /// Then it has only an edge. A ground would hide that its entry is committed.
        is_in_band: bool,
    },
    /// The title, the headings and the indexes above the rows of a cluster.
    Head(ClusterId, Vec<Words>),
    /// The name of a band.
    Foot(Words),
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
    /// The ring around the node that the reader is, and the word beside it.
    You {
        at: Point,
        radius: f32,
        label: Words,
    },
    /// The grey ground of the row of a node that is down, and the word beside the node.
    Down {
        node: NodeId,
        frame: Rect,
        label: Words,
    },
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
    /// Whether it is in the hull of a subcluster of its cluster.
    pub is_inherited: bool,
    pub steps_back: bool,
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
    /// The size of the term, the vote and the chances.
    pub letters: f32,
    /// The room between this row and the next one.
    pub below: f32,
    /// The term and the vote.
    pub texts: Vec<Words>,
    pub cells: Vec<BoardCell>,
    /// Whether the logs are too long to be shown whole. Then neighbouring cells of one term are drawn as one block.
    pub is_long: bool,
    /// Whether its term, its vote and what a leader believes about it are drawn faintly.
    pub steps_back: bool,
    /// The middle of the column of `nextIndex`.
    pub next: Option<f32>,
    /// The ends of the line up to `matchIndex`.
    pub matched: Option<(f32, f32)>,
    pub votes: Option<VotesMark>,
}

impl RowMark {
    /// The right edge of its last cell. Without cells, it is that of its texts.
    pub(crate) fn end_of_log(&self) -> f32 {
        let texts = self.texts.iter().map(|text| text.bounds().right());
        texts.chain(self.cells.iter().map(|cell| cell.frame.right())).fold(self.frame.x, f32::max)
    }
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
    pub frame: Rect,
    pub ink: Ink,
    /// The term of its entry, if it has one entry and the term is known.
    pub term: Option<Term>,
    /// `None` if it is not one entry, or has no room.
    pub face: Option<Inscription>,
    /// The term in its corner, or what another kind of cell stands for.
    pub notes: Vec<Words>,
    /// Whether the node knows that it is committed. The cell of a merged cluster is filled if the node has its data.
    pub is_filled: bool,
    /// Whether it differs from the committed entry, or from that of the leader. Then it is hatched.
    pub differs: bool,
    /// Whether it stands in the band, although another entry is committed there.
    pub contradicts_band: bool,
    pub steps_back: bool,
    pub is_selected: bool,
    pub target: Option<Target>,
}

impl BoardCell {
    pub(crate) const fn new(kind: CellKind, frame: Rect, ink: Ink) -> Self {
        Self {
            kind,
            indexes: (0, 0),
            frame,
            ink,
            term: None,
            face: None,
            notes: Vec::new(),
            is_filled: false,
            differs: false,
            contradicts_band: false,
            steps_back: false,
            is_selected: false,
            target: None,
        }
    }

    /// The part that is hatched if it differs: beside its texts, or above them if that is more.
    #[must_use]
    pub fn hatching(&self) -> Rect {
        let inside = self.frame.grown(-(0.07 * self.frame.h).clamp(1.5, 4.0));
        let notes = self.notes.iter().map(Words::bounds);
        let written = notes.chain(self.face.as_ref().map(Inscription::bounds)).reduce(|a, b| a.joined(&b));
        let Some(written) = written else { return inside };
        let beside = Rect { w: (written.x - 2.0 - inside.x).min(inside.h).max(0.0), ..inside };
        let above = Rect { h: (written.y - inside.y).max(0.0), ..inside };
        if beside.w * beside.h > above.w * above.h { beside } else { above }
    }

    /// The colour of what is written on it.
    pub(crate) const fn text_ink(&self) -> Ink {
        if self.is_filled { Ink::OnSolid } else { Ink::Text }
    }
}

#[derive(Clone, Debug, PartialEq)]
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

impl BoardMark {
    /// Removes what would answer a question.
    pub(super) fn hide_answers(&mut self, names_band: bool) {
        match self {
            Self::Row(row) => {
                for cell in &mut row.cells {
                    cell.differs &= names_band && cell.contradicts_band;
                }
                row.votes = None;
            }
            Self::Check(check) => check.note = None,
            _ => {}
        }
    }

    /// The symbols of the legend in this mark.
    pub(super) fn signs(&self) -> Vec<LegendSymbol> {
        let of_cell = |cell: &BoardCell| {
            let kind = match cell.kind {
                CellKind::Fold { .. } | CellKind::Snapshot | CellKind::Merged => LegendSymbol::Fold,
                CellKind::Missing => LegendSymbol::Believed,
                CellKind::Entry if cell.is_filled => LegendSymbol::Committed,
                CellKind::Entry if cell.ink == Ink::Down => LegendSymbol::Down,
                CellKind::Entry => LegendSymbol::Uncommitted,
            };
            let is_config = cell.face.as_ref().is_some_and(|it| it.face.is_config());
            [
                Some(kind),
                cell.differs.then_some(LegendSymbol::Outvoted),
                is_config.then_some(LegendSymbol::ConfigCell),
            ]
        };
        match self {
            Self::Band(band) => [Some(LegendSymbol::Band), band.ends_epoch.then_some(LegendSymbol::Boundary)]
                .into_iter()
                .flatten()
                .collect(),
            Self::Row(row) => row
                .cells
                .iter()
                .flat_map(of_cell)
                .chain([row.next.map(|_| LegendSymbol::Believed)])
                .flatten()
                .collect(),
            Self::Side(_) => vec![LegendSymbol::Cut],
            _ => Vec::new(),
        }
    }

    /// The parts of the mark that these words of a caption mean.
    pub(crate) fn frames_meant_by(&self, shown: Shown) -> Vec<Rect> {
        let is_meant = |cell: &&BoardCell| match shown {
            Shown::Index(index) => cell.indexes == (index, index),
            Shown::Sign(sign) => {
                cell.face.as_ref().is_some_and(|it| it.face == CellFace::Letter(sign.letter()))
            }
            Shown::Kind(SymbolKind::Entries) => cell.kind == CellKind::Entry,
            Shown::Kind(SymbolKind::Differences) => cell.differs,
            _ => false,
        };
        match (self, shown) {
            (Self::Band(band), Shown::Kind(SymbolKind::Band)) => vec![band.frame],
            (Self::Row(row), Shown::Kind(SymbolKind::Progress)) => {
                let triangle = |x| Rect::square(pt(x, row.frame.bottom() + row.below / 2.0), row.below / 2.0);
                row.next.map(triangle).into_iter().collect()
            }
            (Self::Row(row), _) => row.cells.iter().filter(is_meant).map(|cell| cell.frame).collect(),
            _ => Vec::new(),
        }
    }

    /// The parts of the mark that no label may cover.
    pub(crate) fn areas(&self) -> Vec<Rect> {
        match self {
            Self::Row(row) if row.votes.is_some() => vec![row.frame],
            Self::Row(row) => vec![Rect { w: row.end_of_log() - row.frame.x, ..row.frame }],
            Self::Check(check) => check.note.iter().map(Words::bounds).collect(),
            Self::Head(_, texts) => texts.iter().map(Words::bounds).collect(),
            Self::Key(_, words) | Self::Side(words) | Self::Foot(words) => vec![words.bounds()],
            Self::You { label, .. } | Self::Down { label, .. } => vec![label.bounds()],
            _ => Vec::new(),
        }
    }

    /// The identity of the mark in an animation, and its anchor.
    pub(crate) fn identity(&self) -> (String, Point) {
        let (name, y) = match self {
            Self::Band(band) => (format!("band {}", band.cluster), 0.0),
            Self::Head(cluster, _) => (format!("head {cluster}"), 0.0),
            Self::Lit { cluster, index, .. } => (format!("lit {cluster} {index}"), 0.0),
            Self::Down { node, frame, .. } => (format!("down {node}"), frame.y),
            Self::Key(_, words) | Self::Side(words) | Self::Foot(words) => {
                (format!("key {}", words.text), 0.0)
            }
            Self::Row(row) => (format!("row {}", row.node), row.frame.y),
            Self::Hidden { cluster, .. } => (format!("hidden {cluster}"), 0.0),
            Self::You { at, .. } => ("you".to_owned(), at.y),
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
    pub(crate) fn leave_only_names(&mut self, size: f32) {
        for mark in &mut self.marks {
            if let Mark::Node(node) = mark {
                node.name_size = Some(size);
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
        self.rows().find_map(|row| row.cells.iter().find(|cell| cell.frame.contains(&point, 1.0)))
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
