//! Splits, merges and a removal, frame by frame, as the Sandbox plays them.

use recraft_history::Moment;
use recraft_lesson::Cue;
use recraft_scenario::lesson::script;
use recraft_scenario::{parse, play};
use recraft_scene::compose::frame;
use recraft_scene::motion::Motion;
use recraft_scene::scene::Scene;
use recraft_scene::view::{Labels, Time, View};
use recraft_sim::world::World;

/// A desktop, a tall phone and a short one.
pub(crate) const SIZES: [(f32, f32); 3] = [(1280.0, 520.0), (390.0, 600.0), (375.0, 320.0)];
const FRAME_S: f32 = 0.04;
const FRAME_US: u64 = 1_000;

const SPLIT: &str = "split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m";
const SETTLE: &str = "until everything is settled";
const LEAVING: &str = "until c1 stage split-leaving";

pub(crate) struct Clip {
    pub(crate) name: &'static str,
    text: String,
}

pub(crate) fn all() -> Vec<Clip> {
    let merge = format!("{SPLIT}\nuntil the new clusters serve\n{SETTLE}");
    let thirds = "split c1 into n1 n2 n3 with keys up to h | n4 n5 n6 with keys from h to p | n7 n8 n9 with keys from p";
    vec![
        Clip::new(
            "plan",
            5,
            "",
            "split c1 into n1 n2 n3 with keys up to m | n4 n5 with keys from m\nafter 18ms",
        ),
        Clip::new("split", 6, &format!("{SPLIT}\n{LEAVING}"), "until n1 epoch 1\nafter 40ms"),
        Clip::new(
            "crashed-leader",
            6,
            &format!("{SPLIT}\n{LEAVING}\ncrash n1\nuntil c1 has a leader within 5s"),
            "until n2 epoch 1 within 5s\nafter 40ms",
        ),
        Clip::new(
            "cut-off-leader",
            6,
            &format!("{SPLIT}\n{LEAVING}"),
            "until n1 epoch 1\ncut off n1\nafter 40ms",
        ),
        Clip::new("thirds", 9, &format!("{thirds}\n{LEAVING}"), "until n1 epoch 1\nafter 40ms"),
        Clip::new(
            "lagging-merge",
            6,
            &format!("{merge}\ncrash n5\nafter 1s\nmerge c2 with c3\nuntil c2 stage merge-leaving"),
            "until n4 epoch 2\nafter 40ms",
        ),
        Clip::new(
            "reunion",
            6,
            &format!("{merge}\nmerge c2 with c3\nuntil c4 has a leader\nafter 15ms"),
            "after 35ms",
        ),
        Clip::new(
            "merge-of-three",
            9,
            &format!(
                "{thirds}\nuntil the new clusters serve\n{SETTLE}\nmerge c2 with c3 and c4\nuntil c2 stage merge-leaving\npartition n4 n5 n6"
            ),
            "until n7 epoch 2\nheal\nuntil n4 epoch 2\nafter 35ms",
        ),
        Clip::new("removal", 5, "crash n2\nremove n2 from c1\nafter 15ms", "after 35ms"),
    ]
}

impl Clip {
    fn new(name: &'static str, nodes: u32, before: &str, during: &str) -> Self {
        let text = format!(
            "recraft scenario 1\nseed 3\nnodes {nodes}\nn1 times out\nk1 puts apple = red\nk2 puts plum = blue\n{SETTLE}\n\
             {before}\nsay \"Start\"\n{during}"
        );
        Self { name, text }
    }

    pub(crate) fn frames(&self, (width, height): (f32, f32)) -> Vec<Scene> {
        let report = play(&parse(&self.text).expect("a scenario"));
        assert!(report.passed(), "{}: {:?}", self.name, report.told);
        let script = script(report);
        let view = View { has_headline: true, labels: Labels::Few, ..View::live(width, height, Time::Slow) };
        let mut world = World::new(script.run.setup.clone());
        let mut done = script.run.play_to(&mut world, 0, script.beats[0].at);
        let mut motion = Motion::new();
        let mut frames = Vec::new();
        while world.now_us() <= script.end.at_us {
            frames.push(frame(&world, &view, &Cue::default(), &mut motion, FRAME_S));
            let next = Moment::after(world.now_us() + FRAME_US);
            done = script.run.play_to(&mut world, done, next);
        }
        frames
    }
}
