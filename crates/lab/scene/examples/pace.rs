//! Measures the time for a frame without a browser: making the picture and painting it. The brush draws
//! nothing. Like the page, it keeps the backdrop while that stays the same.
//! `cargo run --release -p recraft-scene --example pace`

use std::hint::black_box;
use std::time::Instant;

use recraft_lesson::Cue;
use recraft_scene::compose::frame;
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::motion::Motion;
use recraft_scene::paint::{Brush, Font, Layer, Stroke, paint_layer};
use recraft_scene::palette::Ink;
use recraft_scene::scene::Scene;
use recraft_scene::view::{BoardView, View};
use recraft_sim::command::Command;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

/// A brush that only counts its calls.
#[derive(Default)]
struct Counter {
    paths: u64,
    strokes: u64,
    words: u64,
}

impl Brush for Counter {
    fn begin(&mut self) {
        self.paths += 1;
    }
    fn move_to(&mut self, _: Point) {
        self.paths += 1;
    }
    fn line_to(&mut self, _: Point) {
        self.paths += 1;
    }
    fn quad_to(&mut self, _: Point, _: Point) {
        self.paths += 1;
    }
    fn arc(&mut self, _: Point, _: f32, _: f32, _: f32) {
        self.paths += 1;
    }
    fn close(&mut self) {
        self.paths += 1;
    }
    fn fill(&mut self, _: Ink, _: f32) {
        self.strokes += 1;
    }
    fn stroke(&mut self, _: Stroke) {
        self.strokes += 1;
    }
    fn blocks(&mut self, rects: &mut dyn Iterator<Item = Rect>, _: Ink, _: f32) {
        self.paths += rects.count() as u64;
    }
    fn text(&mut self, text: &str, _: Point, _: Font) {
        self.words += black_box(text.len() as u64).min(1);
    }
}

fn main() {
    let board = Some(BoardView::default());
    for (nodes, clients, board) in
        [(5, 3, None), (5, 3, board), (25, 10, None), (25, 10, board), (100, 40, None)]
    {
        let mut world = World::new(Setup::one_cluster(nodes, 1));
        world.command(Command::Load { clients, pause_us: 2_000 }).ok();
        world.run_until(2_000_000);
        let view = View { board, runs: true, ..View::sized(1280.0, 620.0) };
        let (mut last, mut backdrops) = (Scene::default(), 0);
        let mut motion = Motion::new();
        let mut brush = Counter::default();
        let mut times: [Vec<f64>; 2] = Default::default();
        let frames = 300;
        for _ in 0..frames {
            world.run_until(world.now_us() + 1_000);
            let start = Instant::now();
            let picture = frame(&world, &view, &Cue::default(), &mut motion, 1.0 / 60.0);
            let composed = Instant::now();
            let is_kept = picture.has_backdrop_of(&last);
            for layer in Layer::ALL {
                if !is_kept || matches!(layer, Layer::Messages | Layer::Front) {
                    paint_layer(&picture, layer, &mut brush);
                }
            }
            let painted = Instant::now();
            backdrops += u32::from(!is_kept);
            last = picture;
            for (place, (from, to)) in [(start, composed), (composed, painted)].into_iter().enumerate() {
                times[place].push((to - from).as_secs_f64() * 1e6);
            }
        }
        let median = |times: &mut Vec<f64>| {
            times.sort_by(f64::total_cmp);
            times[times.len() / 2]
        };
        let [compose, painting] = &mut times;
        println!(
            "{nodes} nodes {}, {} in flight: compose {:.0} µs, paint {:.0} µs; a frame has {} path steps, {} fills and strokes, {} words; {backdrops} of {frames} frames have a new backdrop",
            if board.is_some() { "on the board" } else { "in a ring" },
            world.flights().count(),
            median(compose),
            median(painting),
            brush.paths / frames,
            brush.strokes / frames,
            brush.words / frames
        );
    }
}
