//! The picture for a reader who is a node: it has only what this node knows.

use recraft_sim::turn::Answer;

use crate::board::Knowledge;
use crate::board::grid::Seating;
use crate::facts::Facts;
use crate::motion::Motion;
use crate::scene::{Face, Mark, Scene};
use crate::view::{Labels, Target, View};

use super::{flights, nodes};

pub(super) fn as_one_node_knows_it(
    known: &Knowledge<'_>,
    facts: &Facts,
    view: &View,
    motion: &mut Motion,
    dt_s: f32,
) -> Scene {
    let (board, me, turn) = (known.board(facts), known.me(), known.turn.as_ref());
    motion.advance_to(facts, Some(Seating::of(&board, view)), view, dt_s);
    let mut scene = Scene::new(view, motion.seen().radius);
    board.draw(motion.seen(), view, &|node| motion.row_of(node), &mut scene);
    nodes::nodes(facts, view, motion, &mut scene);
    scene.leave_only_names(motion.seen());
    let hue = me.cluster().map(|cluster| facts.hue(cluster));
    for mark in &mut scene.marks {
        let Mark::Node(node) = mark else { continue };
        (node.idle, node.alarmed, node.behind) = (false, false, false);
        if node.id == me.id() {
            continue;
        }
        (node.ring, node.paused, node.pulling, node.hue) = (None, false, false, hue.unwrap_or(node.hue));
        node.face = match turn
            .filter(|turn| turn.message.from == node.id)
            .map(|turn| (turn.right, turn.message.at))
        {
            Some((Answer::Vote(_), _)) => Face::Candidate { given: 0, needed: 0 },
            Some((Answer::Accept(_) | Answer::Keep(_), at)) => {
                Face::Leader { crowned: 1.0, term: Some(at.term.into()) }
            }
            _ => Face::Follower,
        };
    }
    let selection = turn.map(|turn| Target::Flight(turn.flight));
    let seen = facts.flights.iter().copied().filter(|flight| known.has(flight)).collect();
    flights::only(
        seen,
        facts,
        &View { selection, labels: Labels::Few, tidy: false, ..*view },
        motion,
        &mut scene,
    );
    // The message of the turn has reached the node, which would hide it. On its way, it shows where it comes from.
    for mark in scene.marks.iter_mut().filter(|_| turn.is_some()) {
        if let Mark::Flight(flight) = mark {
            (flight.share, flight.at, flight.label) = (0.5, flight.path.at(0.5), None);
        }
    }
    scene.hush();
    scene.sink_messages();
    scene
}
