//! Fills the board with what one node knows: its own row, and what the message of its turn says about the others.

use std::sync::Arc;

use recraft_i18n::t;
use recraft_lesson::Cue;
use recraft_protocol::config::Stage;
use recraft_protocol::log::Entry as LogEntry;
use recraft_protocol::message::Body;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, Index, NodeId};
use recraft_sim::flight::{Endpoint, Flight};
use recraft_sim::order::Order;
use recraft_sim::turn::{Answer, OldCluster, Turn};
use recraft_sim::world::World;

use super::frames::ALARM_RING;
use super::of_run::name;
use super::{Board, Content, Entry, Group, NO_VOTE, PlacedBoard, ROWS_MAX, Row, Veil};
use crate::facts::SceneFacts;
use crate::geometry::Rect;
use crate::palette::{Ink, Tone};
use crate::scene::{BoardMark, Mark, Scene};
use crate::short_names::ShortNames;
use crate::view::{Sees, View};

/// The node that the reader is, while the picture shows only what it knows.
pub(crate) struct Knowledge<'a> {
    node: &'a Node,
    cluster: ClusterId,
    pub turn: Option<Turn>,
}

impl<'a> Knowledge<'a> {
    pub(crate) fn of(world: &'a World, view: &View) -> Option<Self> {
        let you = view.you.filter(|you| you.sees == Sees::OwnNode)?;
        let node = world.server(you.node)?.node_or_disk();
        Some(Self { node, cluster: node.cluster()?, turn: world.next_turn(you.node) })
    }

    /// Other messages can arrive in the same microsecond, before that of the turn.
    pub(crate) fn me(&self) -> &Node {
        self.turn.as_ref().map_or(self.node, |turn| &turn.me)
    }

    /// Whether the reader sees a message.
    pub(crate) fn has(&self, flight: &Flight) -> bool {
        match &self.turn {
            Some(turn) => turn.flight() == Some(flight.id),
            None => !flight.is_held() && [flight.from, flight.to].contains(&Endpoint::Node(self.node.id())),
        }
    }

    pub(crate) fn board<'b>(&'b self, facts: &'b SceneFacts<'b>, cue: &Cue) -> Board<'b> {
        let me = self.me();
        let mut board = Board { cue: cue.clone(), facts: Some(facts), ..Board::default() };
        let first_key = |node| match &me.configuration().stage {
            Stage::SplitEntering(plan) | Stage::SplitLeaving(plan) => {
                Some(plan.sub_of(node)?.ranges.ranges().first()?.start.as_str())
            }
            _ => None,
        };
        let met = self.turn.iter().map(Turn::sender).chain([me.id()]);
        let known = me.configuration().everyone().union(&met.collect());
        let mut nodes: Vec<NodeId> = known.iter().collect();
        nodes.order_by_key(|&node| first_key(node));
        let mut rows = Vec::new();
        for (nth, &node) in nodes.iter().enumerate() {
            let (row, veil) = self.row(facts, node);
            rows.push(Row {
                begins_subcluster: nth > 0 && first_key(nodes[nth - 1]) != first_key(node),
                ..row
            });
            board.veils.extend(veil);
        }
        board.groups.push(Group { name: name(facts, self.cluster, true), bands: Vec::new(), rows });
        self.add_other_clusters(facts, &mut board);
        board
    }

    /// A promise to merge names the other clusters and their members. The node knows nothing else about them.
    fn add_other_clusters<'b>(&'b self, facts: &'b SceneFacts<'b>, board: &mut Board<'b>) {
        let Stage::MergePrepared(plan) = &self.me().configuration().stage else { return };
        for other in plan.participants.iter().filter(|other| other.cluster != self.cluster) {
            let is_seated = board.rows().any(|row| other.members.contains(row.node));
            if is_seated || board.rows().count() + other.members.len() > ROWS_MAX {
                continue;
            }
            let mut rows = Vec::new();
            for node in other.members.iter() {
                let (row, veil) = self.row(facts, node);
                rows.push(row);
                board.veils.extend(veil);
            }
            board.groups.push(Group { name: name(facts, other.cluster, true), bands: Vec::new(), rows });
        }
        // The whole board has this order, too.
        board.groups.order_by_key(|group| {
            Some(plan.participant(group.name.cluster)?.ranges.ranges().first()?.start.as_str())
        });
    }

    fn row<'b>(&'b self, facts: &'b SceneFacts<'b>, node: NodeId) -> (Row<'b>, Option<Veil>) {
        let me = self.me();
        let entry = move |term, content| Entry {
            term: Some(term),
            ink: facts.ink(self.cluster, term, Tone::Solid),
            content,
            differs: false,
            target: None,
        };
        let whole = move |own: &Arc<LogEntry>| entry(own.id.at.term, Content::Of(own.clone()));
        let mut row = Row {
            node,
            is_down: false,
            term: String::new(),
            vote: String::new(),
            merged: Vec::new(),
            snapshot: 0,
            last: 0,
            commit: 0,
            compared: 0,
            entry: Box::new(move |index| me.log().get(index).map(whole)),
            begins_subcluster: false,
            progress: None,
            chance: None,
        };
        if node == me.id() {
            row.term = me.at().term.to_string();
            row.vote =
                me.voted_for().map_or_else(|| NO_VOTE.into(), |it| ShortNames::usual(facts.names).of(it));
            row.snapshot = me.log().base().index;
            row.last = me.log().last().index;
            row.commit = me.commit();
            let merged = self.turn.as_ref().map_or_else(|| OldCluster::all(me), Turn::old_clusters);
            row.merged = merged.iter().map(|old| (name(facts, old.cluster, false), old.is_here)).collect();
            return (row, None);
        }
        let mut veil = Veil { node, first: 1, goes_on: true };
        let Some(turn) = &self.turn else { return (row, Some(veil)) };
        if turn.sender() == node || turn.votes().contains(node) {
            row.term = turn.at().term.to_string();
        }
        match turn.right {
            // The follower has said that its log is the same up to there.
            Answer::Commit(_) => {
                row.last = turn.matched(node);
                veil.first = me.log().base().index + 1;
            }
            Answer::Lead(_) if turn.votes().contains(node) => {
                row.vote = ShortNames::usual(facts.names).of(me.id());
            }
            Answer::Vote(_) | Answer::Accept(_) | Answer::Keep(_) if turn.sender() == node => {
                row.last = turn.sent();
                veil.first = turn.entry.index.max(1);
                veil.goes_on = !matches!(turn.right, Answer::Vote(_));
                row.entry = Box::new(move |index: Index| match turn.body() {
                    _ if index == turn.entry.index => Some(entry(turn.entry.at.term, Content::Unknown)),
                    Some(Body::Append { entries, .. }) => {
                        entries.iter().find(|own| own.id.index == index).map(whole)
                    }
                    _ => None,
                });
            }
            _ => {}
        }
        (row, Some(veil))
    }
}

impl PlacedBoard<'_> {
    pub(super) fn is_you(&self, node: NodeId) -> bool {
        self.view.you.is_some_and(|you| you.node == node)
    }

    /// Marks the node of the reader, and what they do not know of the other rows.
    pub(super) fn you(&self, scene: &mut Scene) {
        let grid = self.grid;
        let gap = self.columns.gap / 2.0;
        let thick = (0.45 * grid.cell_height()).min(grid.letters);
        for (row, y) in self.placed() {
            if let Some(node) = scene.node(row.node).filter(|node| self.is_you(node.id)) {
                // A red ring is inside.
                let ring = (0.2 * node.radius).max(3.5) + if node.alarmed { ALARM_RING } else { 0.0 };
                let mut label = self.beside(node, t!("you"), ring, Ink::You);
                if row.is_down {
                    label.at.y -= 0.5 * label.size;
                }
                let (at, radius) = (node.at, node.radius + ring);
                // Behind the nodes, the ring does not cross a crown.
                let behind = scene.marks.iter().position(|mark| matches!(mark, Mark::Node(_))).unwrap_or(0);
                scene.marks.insert(behind, Mark::Board(BoardMark::You { at, radius, label }));
            }
            let Some(veil) = self.board.veil(row.node) else { continue };
            let is_shown = veil.first <= row.last;
            let mut unknown = Vec::new();
            if is_shown {
                unknown.push((self.columns.after(0), self.columns.after(veil.first - 1)));
            }
            if veil.goes_on {
                unknown.push((self.columns.after(if is_shown { row.last } else { 0 }), grid.logs_right));
            }
            for (left, right) in unknown.into_iter().filter(|(left, right)| right - left > thick) {
                let frame = Rect::new(left + gap, y - thick / 2.0, right - left - 2.0 * gap, thick);
                scene.marks.push(Mark::Board(BoardMark::Veil(frame)));
            }
        }
    }
}
