//! Frames the entries that the nodes compare in an election or for an `AppendEntries`, and says what each node decides.

use recraft_i18n::t;
use recraft_lesson::{Cue, Shown, SymbolKind};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{Index, NodeId};
use recraft_sim::server::Server;
use recraft_sim::world::World;

use super::PlacedBoard;
use super::columns::Column;
use crate::geometry::pt;
use crate::palette::Ink;
use crate::scene::{Align, BOLD, CheckMark, Words};
use crate::text::width;

/// The entry of one node in a comparison.
pub struct Compared {
    node: NodeId,
    index: Index,
    /// The longest first.
    notes: Vec<String>,
}

/// What the cue asks to compare: the entry that it names with that of the leader, or else the last entries in an election.
pub(super) fn compared(world: &World, cue: &Cue) -> Vec<Compared> {
    if !cue.names(Shown::Kind(SymbolKind::Comparison)) {
        return Vec::new();
    }
    let nodes: Vec<&Node> = world.servers().filter_map(Server::node).collect();
    for shown in &cue.named {
        if let Shown::Index(index) = *shown {
            return with_leader(&nodes, index);
        }
    }
    with_candidate(&nodes)
}

fn with_leader(nodes: &[&Node], index: Index) -> Vec<Compared> {
    let Some(leader) = nodes.iter().find(|node| node.is_leader()) else { return Vec::new() };
    let id = |node: &Node| node.log().id(index);
    let mut all = Vec::new();
    for node in nodes.iter().filter(|node| node.cluster() == leader.cluster()) {
        let notes = if node.id() == leader.id() {
            Vec::new()
        } else if id(node) == id(leader) {
            verdict(true, t!(in "entry": "matches"))
        } else {
            verdict(false, t!(in "entry": "differs"))
        };
        all.push(Compared { node: node.id(), index, notes });
    }
    all
}

fn with_candidate(nodes: &[&Node]) -> Vec<Compared> {
    let Some(candidate) = nodes.iter().find(|node| matches!(node.role(), Role::Candidate { .. })) else {
        return Vec::new();
    };
    let mut all = Vec::new();
    for node in nodes.iter().filter(|node| node.cluster() == candidate.cluster()) {
        let notes = if node.id() == candidate.id() {
            vec![t!("candidate").to_owned()]
        } else if node.at() != candidate.at() {
            // The request has not reached it.
            Vec::new()
        } else if node.voted_for() == Some(candidate.id()) {
            verdict(true, t!(in "voter": "votes"))
        } else {
            verdict(false, t!(in "voter": "refuses"))
        };
        all.push(Compared { node: node.id(), index: node.log().last().index, notes });
    }
    all
}

fn verdict(agrees: bool, word: &str) -> Vec<String> {
    let sign = if agrees { "✓" } else { "✗" };
    vec![format!("{sign} {word}"), sign.to_owned()]
}

impl PlacedBoard<'_> {
    /// `None` if the entry has no cell of its own.
    pub(super) fn comparison(&self, compared: &Compared) -> Option<CheckMark> {
        let column = self.columns.at(compared.index).filter(|column| !column.is_fold())?;
        let (row, y) = self.placed().find(|(row, _)| row.node == compared.node)?;
        let frame = self.frame_between(column.x, column.right(), y).grown(2.0);
        let letters = self.grid.letters;
        let end = self.columns.at(row.last.max(compared.index)).map_or(column.right(), Column::right);
        let left = end + 0.5 * letters;
        let note = compared.notes.iter().find(|note| left + BOLD * width(note, letters) < self.grid.right);
        let note = note.map(|note| Words {
            bold: true,
            align: Align::Start,
            ..Words::new(note.as_str(), pt(left, y), letters, Ink::Text)
        });
        Some(CheckMark { frames: vec![frame], line: (frame.centre(), frame.centre()), note })
    }
}
