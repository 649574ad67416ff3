//! Cells and bubbles say what a command does.

use recraft_scene::compose::still;
use recraft_scene::paint::paint;
use recraft_scene::view::{BoardView, View};
use recraft_sim::world::World;

use crate::access::Painted;
use crate::stage::played;

fn after(command: &str) -> World {
    played(&format!("nodes 3\nn1 starts as leader, with term 1\nk1 {command}\nuntil k1 is answered"))
}

/// All texts of the board, with bars between them.
fn texts(world: &World, width: f32, height: f32) -> String {
    let mut painted = Painted::default();
    paint(
        &still(world, &View { board: Some(BoardView::default()), ..View::sized(width, height) }),
        &mut painted,
    );
    painted.texts.iter().map(|(text, ..)| text.replace('\u{a0}', " ")).collect::<Vec<_>>().join("|")
}

#[test]
fn a_compare_and_set_has_its_condition() {
    let world = after("sets seat = ann if it is absent");
    let wide = texts(&world, 1280.0, 500.0);
    assert!(wide.contains("|seat = ann if free|") && wide.contains("|seat =|ann|if free|"), "{wide}");
    let narrow = texts(&world, 390.0, 600.0);
    assert!(narrow.contains("ann if free|"), "{narrow}");
    let with_value = texts(&after("sets x = 2 if it is 1"), 1280.0, 500.0);
    assert!(with_value.contains("|x = 2 if it is 1|"), "{with_value}");
}

#[test]
fn a_bubble_names_a_key_once_and_keeps_its_value() {
    let world = after("puts x = 1");
    for height in (250..600).step_by(10) {
        let texts = texts(&world, 1280.0, height as f32);
        assert!(texts.contains("|x =|1|"), "at {height}: {texts}");
    }
}

#[test]
fn an_arrow_separates_a_refusal_from_its_condition() {
    let world = after("puts seat = ann\nuntil k1 is answered\nk1 sets seat = bob if it is absent");
    let texts = texts(&world, 1280.0, 500.0);
    assert!(texts.ends_with("|bob|if free|→ no:|ann"), "{texts}");
}
