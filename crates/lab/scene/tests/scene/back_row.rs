//! The back row can read each picture of the ready lectures, on a projector with 1280 × 720 pixels.
//!
//! The browser test of the same name checks that the page gives the stage this room and this magnification.

use std::collections::BTreeSet;

use recraft_scenario::library::{Entry, lectures};
use recraft_scene::compose::still;
use recraft_scene::magnification::{BACK_ROW_LETTERS, magnification};
use recraft_scene::paint::paint;
use recraft_scene::scene::{Mark, Scene};
use recraft_scene::view::{BoardView, View};
use recraft_sim::world::World;
use recraft_slide::Slide;

use crate::access::Painted;
use crate::{overlaps, steps};

const WIDTH: f32 = 1280.0;
/// The heights of the stage above a long text, a usual one and a short one.
const HEIGHTS: [f32; 3] = [440.0, 500.0, 560.0];

/// The URLs in the ready lectures.
fn urls(entries: Vec<Entry>) -> Vec<String> {
    let mut urls = Vec::new();
    for lecture in lectures(entries) {
        let links = lecture.source().lines().filter_map(|line| line.split_once("](")?.1.strip_suffix(')'));
        // A link to homework is a QR code on a text slide.
        urls.extend(links.filter(|link| option(link, "chapters").is_none()).map(str::to_owned));
    }
    urls
}

fn option<'a>(url: &'a str, name: &str) -> Option<&'a str> {
    url.split(['?', '&', '#']).find_map(|option| option.strip_prefix(name)?.strip_prefix('='))
}

/// The kinds of labels in a picture. A label without room is left out, and must not pass the test for that reason.
fn labels(scene: &Scene) -> BTreeSet<&'static str> {
    let kind = |mark: &Mark| match mark {
        Mark::Ballots(_) => Some("votes"),
        Mark::Title(_) => Some("titles"),
        Mark::Words(_) => Some("words"),
        Mark::Client(client) if !client.says.is_empty() => Some("bubbles"),
        Mark::Flight(flight) if flight.label.is_some() => Some("labels of messages"),
        _ => None,
    };
    scene.marks.iter().filter_map(kind).collect()
}

/// The texts that are too small, that cover something, or that the magnification has pushed out.
fn faults(world: &World, view: &View, draw: impl Fn(&View) -> Scene) -> BTreeSet<String> {
    let mut faults = BTreeSet::new();
    for height in HEIGHTS {
        let factor = magnification(WIDTH, height, world.everyone().len());
        let scene = draw(&View { width: WIDTH / factor, height: height / factor, large: true, ..*view });
        let plain = draw(&View { width: WIDTH, height, ..*view });
        faults
            .extend(labels(&plain).difference(&labels(&scene)).map(|kind| format!("at {height}: no {kind}")));
        let mut painted = Painted::default();
        paint(&scene, &mut painted);
        for (text, _, face) in painted.texts {
            let size = face.size * factor;
            if !text.is_empty() && size < BACK_ROW_LETTERS - 0.01 {
                faults.insert(format!("at {height}: {text:?} has {size:.1} px"));
            }
        }
        faults.extend(overlaps::faults(&scene).iter().map(|fault| format!("at {height}: {fault}")));
    }
    faults
}

/// The question about typed logs, and both of its answers.
fn faults_of_logs(logs: &str) -> BTreeSet<String> {
    let slide = Slide::read(&logs.replace('/', "\n").replace('+', " ")).expect("logs");
    let world = World::new(slide.before_election(slide.least_term()));
    let question = BoardView::default();
    let winners = BoardView { chances: true, names_voters: true, ..question };
    let safe = BoardView { safe: true, ..question };
    let of_board =
        |board| faults(&world, &View { board: Some(board), ..View::default() }, |view| still(&world, view));
    [question, winners, safe].into_iter().flat_map(of_board).collect()
}

fn check_lectures_in(language: &str) {
    let library = recraft_translations::speak(language).expect("a language");
    let experiments = Entry::all_experiments();
    let mut checked = Vec::new();
    for url in urls(Entry::read(&library)) {
        if let Some(logs) = option(&url, "logs") {
            checked.push((url.clone(), faults_of_logs(logs)));
            continue;
        }
        let name = option(&url, "scenario").or_else(|| option(&url, "lesson"));
        let name = name.unwrap_or_else(|| panic!("this test cannot open {url}"));
        if experiments.iter().any(|experiment| experiment.name() == name) {
            continue;
        }
        let entry = Entry::read(&library).into_iter().find(|entry| entry.name() == name).expect(name);
        let number = |name| option(&url, name).map(|number| number.parse::<usize>().expect("a step"));
        let steps = steps::of(vec![entry], Vec::new());
        // If the last step is a question, its answer follows.
        let end = number("last").map_or(usize::MAX, |last| last + 1);
        for step in steps.take(end).skip(number("step").unwrap_or(1) - 1) {
            checked.push((step.name.clone(), faults(&step.world, &step.view, |view| step.picture_in(view))));
        }
    }
    assert!(checked.len() >= 40, "only {} screens", checked.len());
    checked.retain(|(_, faults)| !faults.is_empty());
    let lines: Vec<String> = checked
        .into_iter()
        .map(|(name, faults)| format!("{name} {}", Vec::from_iter(faults).join(", ")))
        .collect();
    assert!(lines.is_empty(), "\n{}", lines.join("\n"));
}

#[test]
fn a_low_cell_has_room_for_the_note_about_its_last_copy() {
    let mut entries = Entry::all();
    entries.retain(|entry| entry.name() == "21-puzzle-the-lost-write");
    assert_eq!(entries.len(), 1);
    for step in steps::of(entries, Vec::new()) {
        assert_eq!(
            faults(&step.world, &step.view, |view| step.picture_in(view)),
            BTreeSet::new(),
            "{}",
            step.name
        );
    }
}

#[test]
fn in_english() {
    check_lectures_in("en");
}

#[test]
fn in_spanish() {
    check_lectures_in("es");
}

#[test]
fn in_chinese() {
    check_lectures_in("zh");
}
