//! The rings at a turn of the reader. They have only what this turn is about: no logs, no clients and no key line.

mod arrows;
mod ballot;
mod exchange;
mod tags;

use recraft_lesson::{SymbolKind, SymbolKinds};
use recraft_protocol::types::NodeId;

use super::cut::Division;
use super::labels::Placer;
use super::links::Links;
use super::space::Space;
use super::{
    all_lines, ballots, bridge, flights, hulls, islands, nodes, obstacles, regions, titles, traces, you,
};
use crate::geometry::Bow;
use crate::motion::Motion;
use crate::scene::{Arrow, Face, Mark, Scene, YouMark};
use crate::subject::{Decision, Subject};
use crate::view::{Labels, View};

use arrows::Ways;

pub(super) fn picture(
    subject: &Subject,
    you: NodeId,
    decision: &Decision,
    view: &View,
    motion: &mut Motion,
    dt_s: f32,
) -> Scene {
    let flown = motion.let_ballot_fly(ballot::aim(decision.vote), view, dt_s);
    let mut scene = Scene::lit(subject, view, motion.seen().radius);
    // These votes are the evidence for the question, so they stay while it is open.
    scene.cue.shown = SymbolKinds::NONE.with(SymbolKind::Votes);
    let is_veiled = subject.viewpoint.is_some();
    let division = if is_veiled { None } else { Division::of(subject, motion, scene.unit) };
    hulls::hulls(subject, view, motion, division.as_ref(), &mut scene);
    let after_hulls = scene.marks.len();
    plain_nodes(subject, view, motion, &mut scene);
    let mut placer = Placer::default();
    let islands = islands::islands(subject, view, motion, &mut scene, &mut placer);
    let messages = subject.messages.iter().filter(|message| decision.messages.contains(&message.id));
    flights::only(messages.collect(), subject, &View { labels: Labels::Few, ..*view }, motion, &mut scene);
    scene.sink_messages();
    tags::tags(subject, you, decision, &mut scene);

    titles::titles(subject, view, motion, &mut placer);
    let links = Links::of(subject, motion.seen());
    links.explain(&mut placer);
    bridge::bridges(subject, motion.seen(), &mut placer);
    regions::names(subject, motion, &mut placer);
    if subject.elections.iter().any(|election| tags::count_of(election, you).is_none()) {
        ballots::count(subject, view, motion, &mut scene, &mut placer);
    }
    let ways = Ways::new(you, &scene, motion);
    let arrows = between_nodes(subject, decision, flown, &ways, &mut scene, &mut placer);
    let mut space = Space::around(&scene, &[], view, motion);
    placer.place(&mut space, &mut scene);

    obstacles::pass(view, &mut scene);
    let mut lines = all_lines(subject, motion, division.as_ref(), &links, Vec::new(), &scene);
    if is_veiled && !decision.is_splitting {
        lines.retain(|line| !matches!(line, Mark::Seam(_)));
    }
    lines.extend(arrows.into_iter().map(|arrow| Mark::You(YouMark::Arrow(arrow))));
    scene.marks.splice(after_hulls..after_hulls, islands.into_iter().chain(lines));
    motion.show_changes(subject.now_us, view, dt_s, &mut scene);
    traces::traces(subject, view, motion, &mut scene);
    scene
}

/// Adds the ballot, the bubble and the word “you”. Returns the arrows, which belong behind the nodes. `flown` is the share of its
/// way that the ballot has flown.
fn between_nodes(
    subject: &Subject,
    decision: &Decision,
    flown: f32,
    ways: &Ways,
    scene: &mut Scene,
    placer: &mut Placer,
) -> Vec<Arrow> {
    let mut arrows = arrows::of_voters(subject, ways);
    let flight = decision.vote.and_then(|vote| ballot::Flight::of(vote, flown, ways));
    arrows.extend(flight.as_ref().map(|flight| flight.arrow));
    let paths = |arrows: &[Arrow]| -> Vec<Bow> { arrows.iter().map(|arrow| arrow.path).collect() };
    if let Some(exchange) = &decision.exchange
        && let Some(arrow) = exchange::arrow(exchange, arrows.is_empty(), subject, ways)
    {
        placer.offer_groups(
            exchange::RANK,
            exchange::choices(exchange, &arrow, &paths(&arrows), subject, ways),
        );
        arrows.push(arrow);
    }
    let paths = paths(&arrows);
    you::mark(subject, &paths, scene, placer);
    ballot::ballot(decision.vote, flight.as_ref(), ways.you, &paths, scene, placer);
    arrows
}

/// Nodes with only their names and their data. What else matters of them is in their tags.
fn plain_nodes(subject: &Subject, view: &View, motion: &Motion, scene: &mut Scene) {
    nodes::nodes(subject, view, motion, scene);
    for mark in &mut scene.marks {
        let Mark::Node(node) = mark else { continue };
        node.below.clear();
        node.brief.clear();
        // Otherwise, a candidate would write this word where its tag is.
        node.needs_term = node.face == Face::Candidate;
        if let Face::Leader { term, .. } = &mut node.face {
            *term = None;
        }
    }
}
