//! No text covers another text, a node, a crown or a cell, and none leaves the stage. This looks at what is painted, so it
//! holds for every kind of mark.

use recraft_i18n::wide::is_wide;
use recraft_lesson::Part;
use recraft_scenario::library::Entry;
use recraft_scene::compose::{still, still_at};
use recraft_scene::geometry::{Point, Rect, pt};
use recraft_scene::paint::{Font, paint};
use recraft_scene::scene::{Align, BoardMark, Face, Mark, Scene, YouMark};
use recraft_scene::text::width;
use recraft_scene::view::{BoardView, Sees, View, You};

use crate::access::Painted;
use crate::check::Check;
use crate::stage::played;
use crate::steps::STAGES;

/// The height of capital letters, relative to the text size.
const CAPITALS: f32 = 0.74;
/// The real width of plain and of bold letters, relative to the estimate, which is a little too large.
const PLAIN: f32 = 0.93;
const BOLD: f32 = 1.0;

struct Text {
    text: String,
    area: Rect,
    /// The place of its mark in the scene.
    mark: usize,
}

fn area(text: &str, at: Point, face: Font) -> Rect {
    // The estimate of wide characters is exact.
    let w = width(text, face.size) * if face.bold || text.contains(is_wide) { BOLD } else { PLAIN };
    let x = match face.align {
        Align::Start => at.x + w / 2.0,
        Align::Middle => at.x,
        Align::End => at.x - w / 2.0,
    };
    Rect::centred(pt(x, at.y), w, CAPITALS * face.size)
}

fn texts(scene: &Scene) -> Vec<Text> {
    let mut alone = Scene { marks: Vec::new(), ..scene.clone() };
    let mut texts = Vec::new();
    for (place, mark) in scene.marks.iter().enumerate() {
        alone.marks = vec![mark.clone()];
        let mut brush = Painted::default();
        paint(&alone, &mut brush);
        // What a message carries moves with it, and passes behind everything else.
        if let Mark::Flight(flight) = mark {
            brush.texts.retain(|(text, ..)| Some(text) == flight.label.as_ref());
        }
        for (text, at, face) in brush.texts.into_iter().filter(|(text, ..)| !text.is_empty()) {
            texts.push(Text { area: area(&text, at, face), text, mark: place });
        }
    }
    texts
}

/// The node, crown or cell of a mark that reaches into an area.
fn body_in(mark: &Mark, area: Rect) -> Option<String> {
    match mark {
        Mark::Node(node) => {
            let nearest = pt(node.at.x.clamp(area.x, area.right()), node.at.y.clamp(area.y, area.bottom()));
            let crown = Rect::centred(
                node.at.minus(pt(0.0, 1.07 * node.radius)),
                0.9 * node.radius,
                0.4 * node.radius,
            );
            if nearest.distance(node.at) < node.radius {
                Some(node.id.to_string())
            } else {
                let is_crowned = matches!(node.face, Face::Leader { .. });
                (is_crowned && crown.overlaps(&area)).then(|| format!("the crown of {}", node.id))
            }
        }
        Mark::Strip(strip) => {
            let mut cells = strip.cells.iter().map(|cell| Rect::new(cell.x, strip.y, cell.w, strip.h));
            cells.any(|cell| cell.overlaps(&area)).then(|| format!("the log of {}", strip.node))
        }
        Mark::Board(BoardMark::Row(row)) => {
            let mut cells = row.cells.iter().map(|cell| cell.frame);
            cells.any(|cell| cell.overlaps(&area)).then(|| format!("the row of {}", row.node))
        }
        _ => None,
    }
}

/// All that is wrong with the texts of a picture.
pub(crate) fn faults(scene: &Scene) -> Vec<String> {
    let stage = Rect::new(0.0, 0.0, scene.width, scene.height);
    let texts = texts(scene);
    let mut faults = Vec::new();
    for (place, Text { text, area, mark }) in texts.iter().enumerate() {
        if !stage.contains(area, 0.0) {
            faults.push(format!("{text:?} leaves the stage"));
        }
        for other in texts[..place].iter().filter(|other| other.area.overlaps(area)) {
            faults.push(format!("{text:?} covers {:?}", other.text));
        }
        let others = scene.marks.iter().enumerate().filter(|(other, _)| other != mark);
        // A tag lies on the rim of its own node.
        let own = if let Mark::You(YouMark::Tag(tag)) = &scene.marks[*mark] { Some(tag.node) } else { None };
        let others = others.filter(|(_, other)| !matches!(other, Mark::Node(node) if Some(node.id) == own));
        for body in others.filter_map(|(_, other)| body_in(other, *area)) {
            faults.push(format!("{text:?} covers {body}"));
        }
    }
    faults
}

pub(crate) fn no_text_covers_anything() -> Check {
    Check::of_pictures(1_001, |_, scene, found| {
        let faults = faults(scene);
        found.push(if faults.is_empty() { None } else { Some(faults.join(", ")) });
    })
}

/// The faults while the reader decides for a node in a level, and when the other rows have appeared.
fn faults_at_turns() -> Vec<String> {
    let (mut pictures, mut wrong) = (0, Vec::new());
    let levels = Entry::all().into_iter().filter(|entry| entry.part() == Some(Part::Levels));
    for game in levels.map(|level| level.game(1).expect("a level")) {
        let script = &game.lesson().script;
        for (place, beat) in script.beats.iter().enumerate() {
            let Some(node) = beat.you() else { continue };
            let world = script.run.world_at(beat.at);
            for sees in [Sees::OwnNode, Sees::Everything] {
                let board = Some(BoardView::default());
                let you = Some(You { node, sees });
                for (width, height) in STAGES {
                    let view = View { width, height, board, you, tidy: true, ..View::default() };
                    let faults = faults(&still_at(&world, &view, &script.cue_at(place)));
                    wrong.extend(
                        faults
                            .iter()
                            .map(|fault| format!("{}, beat {place}, at {width}: {fault}", game.name())),
                    );
                    pictures += 1;
                }
            }
        }
    }
    assert!(pictures >= 40, "only {pictures} pictures");
    wrong
}

#[test]
#[ignore = "slow"]
fn no_text_covers_anything_at_the_turns_of_levels() {
    assert_eq!(faults_at_turns(), [""; 0]);
    for language in ["es", "zh"] {
        recraft_translations::speak(language).expect("a language");
        assert_eq!(faults_at_turns(), [""; 0], "{language}");
    }
}

#[test]
fn a_crown_keeps_away_from_the_log_above_it() {
    let world = played("nodes 4\nn1 times out\nuntil everything is settled");
    for (width, height) in [(1280.0, 500.0), (760.0, 340.0), (688.0, 300.0), (388.0, 280.0), (390.0, 600.0)] {
        let scene = still(&world, &View::sized(width, height));
        let leader = scene.nodes().next().expect("n1");
        let top_of_crown = leader.at.y - 1.34 * leader.radius;
        for strip in scene.strips().filter(|strip| strip.y < leader.at.y) {
            assert!(strip.y + strip.h + 2.0 <= top_of_crown, "{} at {width} × {height}", strip.node);
        }
    }
}
