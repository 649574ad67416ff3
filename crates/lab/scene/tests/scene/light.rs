//! A caption lights what it names, and a kind of mark waits until it is named.

use std::collections::BTreeMap;

use recraft_lesson::{Cue, Shown};
use recraft_protocol::types::NodeId;
use recraft_scenario::lesson::script;
use recraft_scenario::library::{Entry, library};
use recraft_scenario::{parse, play};
use recraft_scene::compose::{frame, still_at};
use recraft_scene::face::CellFace;
use recraft_scene::motion::Motion;
use recraft_scene::scene::{Mark, Scene};
use recraft_scene::svg::svg;
use recraft_scene::view::{Target, View};

use crate::check::Check;
use crate::stage::{at_beat, played, step};
use crate::steps::STAGES;

const CALM: &str = "show only what is named";
const TWO_CLUSTERS: &str = "cluster c1 of n1 n2 n3 with keys up to m
    cluster c2 of n4 n5 n6 with keys from m
    until c1 has a leader
    until c2 has a leader
    k1 puts apple = red
    until everything is settled";

fn view() -> View {
    View { width: 1280.0, height: 500.0, ..View::default() }
}

/// The picture at the first beat of two clusters. `head` is a part of the setup.
fn picture_in(view: &View, head: &str, lines: &str) -> Scene {
    let text = format!("recraft scenario 1\n{head}\n{TWO_CLUSTERS}\n{lines}");
    let script = script(play(&parse(&text).expect("a scenario")));
    still_at(&at_beat(&script, 0), view, &script.cue_at(0))
}

fn picture(head: &str, lines: &str) -> Scene {
    picture_in(&view(), head, lines)
}

fn lit(scene: &Scene) -> Vec<u32> {
    scene.nodes().filter(|node| !scene.light.node_steps_back(node.id)).map(|node| node.id.0).collect()
}

fn halos(scene: &Scene) -> usize {
    scene.marks.iter().filter(|mark| matches!(mark, Mark::Halo(_))).count()
}

#[test]
fn names_links_and_showing_light_their_things() {
    assert_eq!(lit(&picture(CALM, "say \"Look at n2.\"")), [2]);
    assert_eq!(lit(&picture(CALM, "say \"Look at c2, and [here](n1).\" showing n3")), [1, 3, 4, 5, 6]);
    let scene = picture(CALM, "say \"c2\"");
    let back: Vec<u32> = scene
        .hulls()
        .filter(|hull| scene.steps_back(&Mark::Hull((*hull).clone())))
        .map(|hull| hull.cluster.0)
        .collect();
    assert_eq!(back, [1]);
    assert!(svg(&scene).contains("fill-opacity=\"0.35"));
}

#[test]
fn nothing_steps_back_without_a_name_on_the_stage_or_in_a_question() {
    for lines in [
        "say \"Look.\"",
        "say \"c9 comes later.\"",
        "say \"N nodes\"",
        "say \"No.\" showing entry 99",
        "ask \"Does n2 lead?\"",
    ] {
        assert!(!picture(CALM, lines).light.dims(), "{lines}");
    }
}

#[test]
fn a_selected_node_is_lit_and_shows_its_log() {
    let view = View { selection: Some(Target::Node(NodeId(5))), ..view() };
    let scene = picture_in(&view, CALM, "say \"n2\"");
    assert_eq!(lit(&scene), [2, 5]);
    assert_eq!(scene.strips().map(|strip| strip.node.0).collect::<Vec<_>>(), [5]);
}

/// The kinds of marks in a picture.
fn kinds(scene: &Scene) -> Vec<&'static str> {
    let all = [
        ("entries", scene.strips().next().is_some()),
        ("clients", scene.clients().next().is_some()),
        ("keys", scene.keys().next().is_some()),
        ("timers", scene.nodes().any(|node| node.ring.is_some())),
        ("followers", scene.links().next().is_some()),
    ];
    all.into_iter().filter(|(_, is_there)| *is_there).map(|(kind, _)| kind).collect()
}

#[test]
fn a_kind_of_mark_waits_until_it_is_named() {
    let all = kinds(&picture("", "say \"Look.\""));
    assert_eq!(all, ["entries", "clients", "keys", "timers", "followers"]);
    assert!(kinds(&picture(CALM, "say \"Look.\"")).is_empty());
    for kind in &all {
        assert_eq!(kinds(&picture(CALM, &format!("say \"Look.\" showing {kind}"))), [*kind]);
        assert_eq!(kinds(&picture(CALM, &format!("say \"[Look]({kind}).\""))), [*kind]);
        assert_eq!(kinds(&picture(&format!("{CALM}\nshow {kind}"), "say \"Look.\"")), [*kind]);
        assert_eq!(kinds(&picture(CALM, &format!("ask \"Why?\" showing {kind}"))), [*kind]);
    }
    assert_eq!(kinds(&picture(CALM, "say \"k1 and J\"")), ["entries", "clients"]);
    assert_eq!(kinds(&picture(CALM, "ask \"Why?\"")), all);
}

#[test]
fn an_index_lights_its_cells() {
    let scene = picture(CALM, "say \"Look.\" showing entry 2");
    let mut lit = Vec::new();
    for strip in scene.strips() {
        let own = strip.cells.iter().filter(|cell| !scene.cell_steps_back(strip.node, cell));
        lit.extend(own.map(|cell| (strip.node.0, cell.index)));
    }
    assert_eq!(lit, [(1, 2), (2, 2), (3, 2)]);
}

#[test]
fn without_the_line_only_showing_marks_something_and_never_everything() {
    let scene = picture("", "say \"Look at n2.\" showing n1, c2 and k1");
    assert_eq!((scene.light.dims(), halos(&scene)), (false, 3));
    assert_eq!(halos(&picture("", "say \"All.\" showing c1 c2 n1 n2 n3 n4 n5 n6")), 0);
}

#[test]
fn the_thing_at_whose_name_the_reader_points_pulses_and_then_rests() {
    let world = played("nodes 3");
    let mut motion = Motion::new();
    let cue = Cue { pointed: Some(Shown::Node(NodeId(2))), ..Cue::default() };
    let frames: Vec<Scene> = (0..200).map(|_| frame(&world, &view(), &cue, &mut motion, 0.02)).collect();
    assert!(frames.iter().all(|scene| halos(scene) == 1));
    assert_ne!(frames[5], frames[20]);
    assert!(motion.is_settled() && frames[198] == frames[199]);
}

pub(crate) fn no_cell_changes_its_face_during_a_lesson() -> Check {
    let mut faces: BTreeMap<_, CellFace> = BTreeMap::new();
    Check::of_pictures(1_001, move |step, scene, found| {
        let lesson = step.name.rsplit_once('.').expect("a step has a number").0;
        for strip in scene.strips() {
            let node = step.world.server(strip.node).expect("it exists").node_or_disk();
            for cell in &strip.cells {
                let (Some(face), Some(entry)) = (&cell.face, node.log().get(cell.index)) else { continue };
                let entry = (lesson.to_owned(), strip.node, format!("{entry:?}"));
                if let Some(before) = faces.insert(entry, face.clone()) {
                    let complaint =
                        || format!("entry {} of {} was {before:?}, and is {face:?}", cell.index, strip.node);
                    found.push((before != *face).then(complaint));
                }
            }
        }
    })
}

#[test]
fn each_story_of_the_library_shows_only_what_it_names() {
    for entry in library(Entry::all()).iter().filter(|entry| entry.beats() > 0 && !entry.is_earlier()) {
        assert!(entry.lesson().script.cue_at(0).is_sparing, "{}", entry.name());
    }
}

#[test]
fn a_letter_that_a_caption_names_has_a_word() {
    let words = [
        ("15-splitting-a-cluster.06", "plan"),
        ("15-splitting-a-cluster.11", "end"),
        ("17-merging-clusters.04", "promise"),
        ("17-merging-clusters.08", "decision"),
        ("23-puzzle-the-impatient-participant.06", "cancel"),
    ];
    for (name, word) in words {
        let step = step(name);
        for size in STAGES {
            let is_it = |mark: &Mark| matches!(mark, Mark::Pointer(pointer) if pointer.words.text == word);
            assert!(step.picture(size).marks.iter().any(is_it), "{name} at {size:?}");
        }
    }
}
