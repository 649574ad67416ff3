//! The two ways to merge: the manager with the nodes that it has stopped, and the promise with what it forbids.

use recraft_scene::compose::{still, still_at};
use recraft_scene::hit::is_manager_at;
use recraft_scene::scene::{Mark, Scene};
use recraft_scene::svg::svg;
use recraft_scene::view::View;

use crate::stage::{at_beat, script};
use crate::steps::STAGES;

fn pictures(name: &str, place: usize) -> [Scene; 2] {
    let story = script(name);
    let world = at_beat(&story, place);
    STAGES.map(|(width, height)| still_at(&world, &View::sized(width, height), &story.cue_at(place)))
}

#[test]
fn nodes_stay_stopped_while_the_manager_is_down() {
    for (place, status, stopped) in [(1, "stops the nodes", 6), (2, "down", 6), (3, "has nothing to do", 0)] {
        for scene in pictures("why-no-manager", place) {
            let manager = scene.manager().expect("it is on the stage");
            assert_eq!(manager.status, status);
            assert!(is_manager_at(&scene, manager.frame.centre()));
            assert!(scene.hulls().flat_map(|hull| &hull.outline).all(|point| point.y < manager.frame.y));
            assert_eq!(svg(&scene).matches(">stopped<").count(), stopped);
        }
    }
}

#[test]
fn an_idle_manager_is_not_on_the_stage() {
    let world = at_beat(&script("why-no-manager"), 3);
    assert!(still(&world, &View::sized(1280.0, 500.0)).manager().is_none());
}

#[test]
fn only_the_refused_split_has_a_sign() {
    for place in 0..script("why-a-merge-needs-promises").beats.len() {
        for scene in pictures("why-a-merge-needs-promises", place) {
            let has_sign = scene.marks.iter().any(|mark| matches!(mark, Mark::Refusal(_)));
            assert_eq!(has_sign, place == 2, "step {}, {} px", place + 1, scene.width);
        }
    }
}
