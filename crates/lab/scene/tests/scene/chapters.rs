//! What a caption of a chapter or a lecture counts or compares is in its picture, and a question does not show its answer.

use recraft_scenario::library::Entry;
use recraft_scene::geometry::Point;
use recraft_scene::scene::{BoardMark, Mark, Scene, Voice};

use crate::steps::{self, SHORT_STAGE, STAGES};

fn picture(story: &str, step: usize, size: (f32, f32)) -> Scene {
    let entries = Entry::all().into_iter().filter(|entry| entry.name() == story).collect();
    steps::of(entries, Vec::new()).nth(step - 1).expect("the step").picture(size)
}

/// Whether a point is inside a convex outline that runs clockwise.
fn is_inside(at: Point, outline: &[Point]) -> bool {
    let mut sides = outline.iter().zip(outline.iter().cycle().skip(1));
    sides.all(|(from, to)| (to.x - from.x) * (at.y - from.y) >= (to.y - from.y) * (at.x - from.x))
}

/// The names of the nodes inside each outline.
fn groups(scene: &Scene) -> Vec<String> {
    let mut groups = Vec::new();
    for mark in &scene.marks {
        if let Mark::Group(group) = mark {
            let inside = scene.nodes().filter(|node| is_inside(node.at, &group.outline));
            groups.push(inside.map(|node| node.id.to_string()).collect::<Vec<_>>().join(" "));
        }
    }
    groups
}

fn has_words(scene: &Scene, text: &str) -> bool {
    scene.words().any(|words| words.text == text)
}

#[test]
fn outlines_show_whether_two_quorums_overlap() {
    for size in [STAGES[0], SHORT_STAGE] {
        let apart = picture("chapter-4", 9, size);
        assert_eq!(groups(&apart), ["n2 n3 n4", "n1 n5 n6 n7"]);
        assert!(has_words(&apart, "3 of 5") && has_words(&apart, "4 of 7"));
        assert_eq!(groups(&picture("chapter-4", 11, size)), ["n2 n3 n4", "n1 n4 n5 n6 n7"]);
        // Where one line would pass other nodes, each node has its own.
        assert_eq!(groups(&picture("chapter-5", 4, size)).join(" "), "n1 n2 n4 n5");
    }
}

#[test]
fn a_question_has_neither_the_outlines_of_its_answer_nor_a_grey_side() {
    let asked = picture("chapter-4", 4, SHORT_STAGE);
    assert!(groups(&asked).is_empty());
    assert!(asked.nodes().all(|node| !node.idle) && asked.hulls().all(|hull| hull.idle.is_empty()));
    assert!(picture("chapter-4", 10, SHORT_STAGE).nodes().any(|node| node.idle));
}

#[test]
fn an_answer_marks_the_client_that_must_wait() {
    for (story, step, client) in [("chapter-5", 13, "k2"), ("chapter-6", 11, "k1")] {
        let scene = picture(story, step, SHORT_STAGE);
        let waits = |mark: &Mark| matches!(mark, Mark::Client(own) if own.name == client && own.voice == Voice::Waits);
        assert!(scene.marks.iter().any(waits), "{story}");
    }
}

#[test]
fn on_a_phone_islands_have_the_name_of_their_cluster() {
    let scene = picture("chapter-5", 7, SHORT_STAGE);
    assert_eq!(scene.words().filter(|words| words.text == "c1 · epoch 0").count(), 4);
}

#[test]
fn the_logs_of_a_merge_do_not_show_the_split_before_it() {
    let first_indexes = |step| {
        let scene = picture("chapter-6", step, STAGES[0]);
        scene.strips().filter_map(|strip| strip.cells.first().map(|cell| cell.index)).min()
    };
    assert!(first_indexes(1) <= Some(3));
    assert_eq!(first_indexes(7), Some(5));
}

#[test]
fn the_board_shows_which_entries_the_nodes_compare() {
    let notes = |scene: Scene| -> Vec<String> {
        let note = |mark: &Mark| match mark {
            Mark::Board(BoardMark::Check(check)) => Some(check.note.clone().map_or_default(|note| note.text)),
            _ => None,
        };
        scene.marks.iter().filter_map(note).collect()
    };
    assert_eq!(notes(picture("hall-repair", 3, STAGES[0])), ["", "✓ matches", "✗ differs"]);
    assert_eq!(notes(picture("hall-vote", 3, STAGES[0])), ["✗ refuses", "candidate"]);
    assert!(notes(picture("hall-vote", 2, STAGES[0])).is_empty());
}

#[test]
fn a_fruit_on_a_crashed_node_has_not_arrived_but_is_not_gone() {
    let kinds =
        Entry::all_templates().into_iter().filter(|kind| kind.name() == "chapter-6-snapshots").collect();
    for step in steps::of(Vec::new(), kinds) {
        let scene = step.picture(STAGES[0]);
        let mut things = scene.nodes().flat_map(|node| &node.things);
        assert!(things.all(|thing| thing.presence != recraft_scene::thing::Presence::Gone), "{}", step.name);
    }
}
