//! Turns a subject into a picture. [`frame`] takes the subject from a run, and [`compose`] from any source, such as a log.
//!
//! Only this file knows the source. The others read the subject, and each makes one kind of mark. The marks are in
//! drawing order, from the back to the front: hulls, islands, lines and cuts, logs, messages, nodes, labels. The lines are made
//! after the labels, because they leave gaps for words.

mod alone;
mod ballots;
mod bridge;
mod broken;
mod captions;
mod card;
mod changed;
mod clients;
mod crowd;
mod cut;
mod decision;
mod enclosures;
mod flights;
mod groups;
mod halos;
mod headers;
mod hulls;
mod islands;
mod labels;
mod lines;
mod links;
mod logs;
mod lost;
mod manager;
mod message_labels;
mod moves;
mod nodes;
mod obstacles;
mod parting;
mod pointers;
mod ports;
mod quorum;
mod refusal;
mod regions;
mod selection;
mod space;
mod spares;
mod titles;
mod traces;
mod trays;
mod ways;
mod you;

use recraft_lesson::Cue;
use recraft_sim::world::World;

use crate::board::Board;
use crate::motion::Motion;
use crate::proposal::Proposal;
use crate::scene::{LinkKind, Mark, Scene, VoteArrow};
use crate::subject::of_run::RunSource;
use crate::subject::{Reader, Subject};
use crate::view::View;

pub use card::{CARD_SIZE, CardWords, card};
use cut::Division;
use labels::Placer;
use links::Links;
pub(crate) use message_labels::LabelSides;
pub(crate) use ports::Ports;
use space::Space;

/// Draws `world` with everything where it belongs.
#[must_use]
pub fn still(world: &World, view: &View) -> Scene {
    still_at(world, view, &Cue::default())
}

/// The same picture at a step of a lesson.
#[must_use]
pub fn still_at(world: &World, view: &View, cue: &Cue) -> Scene {
    frame(world, view, cue, &mut Motion::new(), 0.0)
}

/// Lets `dt_s` seconds of real time pass, and draws the picture. The page calls this once for each frame.
/// `view` has the settings, `cue` has what the step of a lesson asks for, and `motion` has the present places.
#[must_use]
pub fn frame(world: &World, view: &View, cue: &Cue, motion: &mut Motion, dt_s: f32) -> Scene {
    frame_with(world, None, view, cue, motion, dt_s)
}

/// The same picture, with a split or a merge that the user is still planning.
#[must_use]
pub fn frame_with(
    world: &World,
    proposal: Option<&Proposal>,
    view: &View,
    cue: &Cue,
    motion: &mut Motion,
    dt_s: f32,
) -> Scene {
    let source = RunSource::new(world, proposal, view, cue, motion.chosen_key(), motion.seen_membership());
    compose(&source.subject(), view, motion, dt_s)
}

/// Lets `dt_s` seconds of real time pass, and draws a subject from any source.
#[must_use]
pub fn compose(subject: &Subject, view: &View, motion: &mut Motion, dt_s: f32) -> Scene {
    motion.advance_to(subject, view, dt_s);
    let mut scene = match (&subject.board, &subject.viewpoint) {
        (Some(board), Some(viewpoint)) => {
            alone::as_one_node_knows_it(subject, board, viewpoint, view, motion)
        }
        (Some(board), None) => on_board(subject, board, view, motion),
        (None, _) => match &subject.reader {
            Some(Reader { node, decision: Some(decision) }) => {
                decision::picture(subject, *node, decision, view, motion, dt_s)
            }
            _ => in_rings(subject, view, motion, dt_s),
        },
    };
    halos::halos(motion.pulse(), &mut scene);
    moves::glow(&mut scene);
    scene
}

fn in_rings(subject: &Subject, view: &View, motion: &mut Motion, dt_s: f32) -> Scene {
    let mut scene = Scene::lit(subject, view, motion.seen().radius);
    let mut placer = Placer::default();
    let division = Division::of(subject, motion, scene.unit);
    hulls::hulls(subject, view, motion, division.as_ref(), &mut scene);
    let after_hulls = scene.marks.len();
    manager::manager(subject, motion, &mut scene);
    clients::answers(subject, motion, &mut scene);
    logs::logs(subject, view, motion, &mut scene);
    nodes::nodes(subject, view, motion, &mut scene);
    let islands = islands::islands(subject, view, motion, &mut scene, &mut placer);
    clients::clients(subject, view, motion, &mut placer);
    flights::flights(subject, view, motion, &mut scene);
    scene.sink_messages();
    headers::key_line(subject, view, motion, &mut scene);
    titles::titles(subject, view, motion, &mut placer);
    quorum::quorums(subject, motion, &scene, &mut placer);
    let groups = groups::groups(&scene, &mut placer);
    let links = Links::of(subject, motion.seen());
    links.explain(&mut placer);
    bridge::bridges(subject, motion.seen(), &mut placer);
    spares::spares(subject, view, motion, &scene, &mut placer);
    regions::disks(subject, motion, &scene, &mut placer);
    regions::names(subject, motion, &mut placer);
    ballots::ballots(subject, view, motion, &mut scene, &mut placer);
    refusal::refusal(subject, motion, &mut placer);
    pointers::pointers(subject, &scene, &mut placer);
    broken::broken(subject, motion, division.as_ref(), &scene, &mut placer);
    lost::lost(subject, &mut scene, &mut placer);
    captions::captions(subject, view, motion, &mut placer);
    changed::changed_rules(subject, view, &mut placer);
    moves::time_waits(subject, &scene, &mut placer);
    let arrows = ballots::arrows(subject, view, motion);
    you::mark(subject, &[], &mut scene, &mut placer);
    let mut space = Space::around(&scene, &arrows, view, motion);
    placer.place(&mut space, &mut scene);
    obstacles::pass(view, &mut scene);
    message_labels::place(space, view, motion.label_sides(), &mut scene);
    let lines = all_lines(subject, motion, division.as_ref(), &links, arrows, &scene);
    scene.marks.splice(after_hulls..after_hulls, islands.into_iter().chain(groups).chain(lines));
    motion.show_changes(subject.now_us, view, dt_s, &mut scene);
    selection::mark(subject, view, &mut scene);
    traces::traces(subject, view, motion, &mut scene);
    scene
}

/// The lines behind the nodes. They leave gaps for words, so the scene must have its labels.
fn all_lines(
    subject: &Subject,
    motion: &Motion,
    division: Option<&Division>,
    links: &Links,
    arrows: Vec<VoteArrow>,
    scene: &Scene,
) -> Vec<Mark> {
    let mut marks = hulls::seams(subject, motion, scene);
    marks.extend(regions::columns(subject, motion));
    if let Some(division) = division {
        marks.extend(cut::cut(subject, motion, division, scene));
    }
    marks.extend(lines::follows(subject, links, motion, scene));
    marks.extend(lines::links(&links.cut, LinkKind::Severed, motion));
    marks.extend(lines::links(&links.working, LinkKind::Working, motion));
    marks.extend(lines::votes(arrows, scene));
    marks
}

/// The picture with the logs as rows.
fn on_board(subject: &Subject, board: &Board, view: &View, motion: &mut Motion) -> Scene {
    let mut scene = Scene::lit(subject, view, motion.seen().radius);
    let mut placer = Placer::default();
    scene.marks.extend(lines::links(&board.cut_links, LinkKind::Severed, motion));
    nodes::nodes(subject, view, motion, &mut scene);
    board.draw(&subject.harm, motion, view, &mut scene, subject.names);
    clients::clients(subject, view, motion, &mut placer);
    flights::flights(subject, view, motion, &mut scene);
    scene.sink_messages();
    changed::changed_rules(subject, view, &mut placer);
    quorum::quorums(subject, motion, &scene, &mut placer);
    ballots::ballots(subject, view, motion, &mut scene, &mut placer);
    let mut space = Space::around(&scene, &[], view, motion);
    placer.place(&mut space, &mut scene);
    message_labels::place(space, view, motion.label_sides(), &mut scene);
    traces::traces(subject, view, motion, &mut scene);
    scene
}
