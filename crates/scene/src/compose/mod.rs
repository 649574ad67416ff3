//! Turns the state of the world into a picture: [`frame`].
//!
//! The marks are in drawing order, from the back to the front: hulls, lines and cuts, messages, nodes and logs,
//! clients, bridges, words. Each file makes one kind of mark.

mod alone;
mod bridge;
mod broken;
mod captions;
mod changed;
mod clients;
mod crowd;
mod cut;
mod flights;
mod headers;
mod hulls;
mod joint;
mod labels;
mod lines;
mod logged;
mod logged_clients;
pub(crate) mod logs;
mod lost;
mod nodes;
mod parting;
mod regions;
mod remnants;
mod traces;
mod ways;

pub(crate) use logged::glyph as glyph_of;
pub use logged::{Logged, logged};
use recraft_sim::world::World;

use crate::board::grid::Seating;
use crate::board::{Board, Knowledge};
use crate::facts::Facts;
use crate::motion::Motion;
use crate::proposal::Proposal;
use crate::scene::Scene;
use crate::view::View;

/// Draws `world` with everything where it belongs.
#[must_use]
pub fn still(world: &World, view: &View) -> Scene {
    frame(world, view, &mut Motion::new(), 0.0)
}

/// Lets `dt_s` seconds of real time pass, and draws the picture. The page calls this once for each frame.
/// `view` has the settings, and `motion` has the present places.
#[must_use]
pub fn frame(world: &World, view: &View, motion: &mut Motion, dt_s: f32) -> Scene {
    frame_with(world, None, view, motion, dt_s)
}

/// The same picture, with a split or a merge that the user is still planning.
#[must_use]
pub fn frame_with(
    world: &World,
    proposal: Option<&Proposal>,
    view: &View,
    motion: &mut Motion,
    dt_s: f32,
) -> Scene {
    let mut facts = Facts::with(world, proposal);
    facts.asks = view.asks;
    motion.chosen_key().into_iter().for_each(|key| facts.show_key(key));
    if let Some(known) = Knowledge::of(world, view) {
        return alone::as_one_node_knows_it(&known, &facts, view, motion, dt_s);
    }
    let facts = &facts;
    if view.board.is_some() {
        return on_board(world, facts, view, motion, dt_s);
    }
    motion.advance_to(facts, None, view, dt_s);
    let mut scene = Scene::new(view, motion.seen().radius);
    let division = cut::Division::of(facts, motion, scene.unit);
    hulls::hulls(facts, view, motion, division.as_ref(), &mut scene);
    remnants::remnants(facts, motion, &mut scene);
    regions::columns(facts, motion, &mut scene);
    cut::cut(facts, motion, division.as_ref(), &mut scene);
    lines::lines(facts, motion, &mut scene);
    clients::answers(facts, motion, &mut scene);
    nodes::nodes(facts, view, motion, &mut scene);
    // Draw logs after the nodes, so that no ring covers their cells.
    logs::logs(facts, view, motion, &mut scene);
    clients::clients(facts, view, motion, &mut scene);
    flights::flights(facts, view, motion, &mut scene);
    labels::labels(view, &mut scene);
    scene.sink_messages();
    headers::key_lines_and_titles(facts, view, motion, &mut scene);
    // In columns, a bridge stands between the titles. In rows, it stands on the key line of the lower cluster.
    bridge::bridges(facts, motion, &mut scene);
    joint::joints(facts, motion, &mut scene);
    headers::title_of_spares(facts, view, motion, &mut scene);
    regions::names(facts, motion, &mut scene);
    broken::broken(facts, motion, &mut scene);
    lost::lost(facts, &mut scene);
    motion.show_changes(facts.now_us, view, dt_s, &mut scene);
    captions::captions(facts, view, motion, &mut scene);
    cut::avoid_words(&mut scene);
    traces::traces(facts, view, motion, &mut scene);
    changed::changed_rules(world, view, &mut scene);
    scene
}

/// The picture with the logs as rows.
fn on_board(world: &World, facts: &Facts, view: &View, motion: &mut Motion, dt_s: f32) -> Scene {
    let board = Board::of_run(world, facts, view);
    motion.advance_to(facts, Some(Seating::of(&board, view)), view, dt_s);
    let mut scene = Scene::new(view, motion.seen().radius);
    board.draw(motion.seen(), view, &|node| motion.row_of(node), &mut scene);
    lines::cut_links(facts, motion, &mut scene);
    nodes::nodes(facts, view, motion, &mut scene);
    scene.leave_only_names(motion.seen());
    clients::clients(facts, view, motion, &mut scene);
    flights::flights(facts, view, motion, &mut scene);
    labels::labels(view, &mut scene);
    scene.sink_messages();
    traces::traces(facts, view, motion, &mut scene);
    changed::changed_rules(world, view, &mut scene);
    scene
}
