//! The picture for a reader who is a node: it has only what this node knows.

use crate::board::Board;
use crate::motion::Motion;
use crate::scene::{Face, Mark, NodeMark, Scene};
use crate::subject::{Subject, Viewpoint};
use crate::view::{Labels, Target, View};

use super::{flights, nodes};

pub(super) fn as_one_node_knows_it(
    subject: &Subject,
    board: &Board,
    viewpoint: &Viewpoint,
    view: &View,
    motion: &mut Motion,
) -> Scene {
    let mut scene = Scene::lit(subject, view, motion.seen().radius);
    nodes::nodes(subject, view, motion, &mut scene);
    board.draw(&subject.harm, motion, view, &mut scene, subject.names);
    for mark in &mut scene.marks {
        if let Mark::Node(node) = mark {
            hide_the_unknown(node, board, viewpoint);
        }
    }

    let selection = viewpoint.turn.map(|turn| Target::Flight(turn.message));
    let quiet = View { selection, labels: Labels::Few, tidy: false, ..*view };
    let seen = subject.messages.iter().filter(|message| viewpoint.messages.contains(&message.id));
    flights::only(seen.collect(), subject, &quiet, motion, &mut scene);
    if viewpoint.turn.is_some() {
        // The message of the turn has reached the node, which would hide it. On its way, it shows where it comes from.
        for mark in &mut scene.marks {
            if let Mark::Flight(flight) = mark {
                flight.share = 0.5;
                flight.at = flight.path.at(0.5);
                flight.label = None;
            }
        }
    }
    scene.hide_answers();
    scene.sink_messages();
    scene
}

fn hide_the_unknown(node: &mut NodeMark, board: &Board, viewpoint: &Viewpoint) {
    // Only someone outside the nodes can know these, even of the reader's own node.
    node.idle = false;
    node.alarmed = false;
    if node.id == viewpoint.node {
        return;
    }
    node.is_learner = false;
    node.ring = None;
    node.paused = false;
    node.pulling = false;
    if let Some(group) = board.groups.iter().find(|group| group.rows.iter().any(|row| row.node == node.id)) {
        node.hue = group.name.hue;
    }
    node.face = match viewpoint.turn {
        Some(turn) if turn.sender == node.id => nodes::face(turn.role, Some(turn.term), 1.0),
        _ => Face::Follower,
    };
}
