//! The first screen of the lab as an animation: five nodes elect a leader and save an apple. It has the pace of the page. So the
//! program can go on from the moment that the visitor has reached.

use recraft_explain::pace::{is_quiet, pace};
use recraft_scenario::moves::first_toy;
use recraft_scene::animate::{Animation, Colours, document};
use recraft_scene::compose::frame;
use recraft_scene::first_screen;
use recraft_scene::motion::Motion;
use recraft_scene::palette::Theme;
use recraft_scene::view::{Time, View};
use recraft_sim::world::World;

use crate::renderer::FRAME_MS;

/// The animation for a stage of this size.
#[must_use]
pub fn animation((width, height): (f32, f32)) -> Animation {
    let mut animation = Animation::new(width, height);
    let Some(toy) = first_toy() else { return animation };
    let played = toy.play(&[]);
    let mut run = toy.run().clone();
    run.commands.extend(played.commands);
    let end_us = played.outlook.end_us;
    let mut world = World::new(run.setup.clone());
    let mut done = 0;
    // The first screen shows no timers, so nothing would move before the first vote.
    while is_quiet(&world) && world.now_us() < end_us {
        let next_us = next_picture_us(&world);
        done = run.play_on(&mut world, done, next_us);
    }
    let mut motion = Motion::new();
    for at_ms in (0..).step_by(FRAME_MS as usize) {
        let has_ended = world.now_us() >= end_us;
        let view =
            first_screen::view(&View::live(width, height, if has_ended { Time::Stands } else { Time::Slow }));
        animation
            .push(at_ms, &frame(&world, &view, &first_screen::cue(), &mut motion, FRAME_MS as f32 / 1_000.0));
        if has_ended && motion.is_settled() {
            break;
        }
        let next_us = next_picture_us(&world);
        done = run.play_on(&mut world, done, next_us.min(end_us));
    }
    animation
}

fn next_picture_us(world: &World) -> u64 {
    world.now_us() + (pace(world) * f64::from(1_000 * FRAME_MS)) as u64
}

/// The animation as an SVG document that plays once.
#[must_use]
pub fn svg(animation: &Animation, size: (f32, f32), theme: Theme) -> String {
    let mut colours = Colours::new(Some(theme));
    let body = animation.body_once(&mut colours);
    document(size, "", &colours, &body)
}
