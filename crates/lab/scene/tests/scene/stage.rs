//! A world with a camera, which all these tests use.

use std::ops::{Deref, DerefMut};

use recraft_lesson::{Cue, Script};
use recraft_protocol::types::NodeId;
use recraft_scenario::library::Entry;
use recraft_scenario::{parse, play};
use recraft_scene::compose::frame;
use recraft_scene::geometry::Rect;
use recraft_scene::layout::Reach;
use recraft_scene::motion::Motion;
use recraft_scene::scene::{Face, NodeMark, Scene};
use recraft_scene::view::View;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use crate::steps::{self, Step};

#[path = "../../../explain/tests/explain/run.rs"]
mod run;

use run::Run;
pub(crate) use run::{leader, split_into_thirds};

pub(crate) struct Stage {
    run: Run,
    pub(crate) view: View,
    pub(crate) motion: Motion,
}

impl Deref for Stage {
    type Target = Run;

    fn deref(&self) -> &Run {
        &self.run
    }
}

impl DerefMut for Stage {
    fn deref_mut(&mut self) -> &mut Run {
        &mut self.run
    }
}

impl Stage {
    fn showing(run: Run) -> Self {
        Self { run, view: View::sized(1280.0, 620.0), motion: Motion::new() }
    }

    pub(crate) fn of(setup: Setup) -> Self {
        Self::showing(Run::of(setup))
    }

    pub(crate) fn nodes(count: u32) -> Self {
        Self::showing(Run::nodes(count))
    }

    /// A cluster that has elected a leader.
    pub(crate) fn with_leader(count: u32) -> Self {
        Self::showing(Run::with_leader(count))
    }

    /// The picture after all movements have ended.
    pub(crate) fn picture(&mut self) -> Scene {
        self.motion = Motion::new();
        frame(&self.run.world, &self.view, &Cue::default(), &mut self.motion, 0.0)
    }

    /// The picture after one more frame, as on the page.
    pub(crate) fn frame(&mut self) -> Scene {
        frame(&self.run.world, &self.view, &Cue::default(), &mut self.motion, 1.0 / 60.0)
    }
}

/// Three clusters with three nodes each. Each cluster has a leader.
pub(crate) fn three_clusters() -> Stage {
    Stage::showing(run::three_clusters())
}

/// Checks that no node covers another one or leaves the stage, with its log and its crown.
pub(crate) fn nothing_overlaps(scene: &Scene, what: &str) {
    // A spare node is only a disc, without decorations.
    let disc = |node: &NodeMark| Rect::new(node.at.x, node.at.y, 0.0, 0.0).grown(node.radius * 1.1);
    let reach = if scene.nodes().count() > 40 { Reach::COMPACT } else { Reach::FULL };
    let footprint = |node: &NodeMark| {
        if node.face == Face::Spare { disc(node) } else { reach.footprint(node.at, node.radius) }
    };
    let boxes: Vec<(NodeId, Rect)> = scene.nodes().map(|node| (node.id, footprint(node))).collect();
    for (i, (a, box_a)) in boxes.iter().enumerate() {
        for (b, box_b) in &boxes[..i] {
            assert!(!box_a.grown(-0.5).overlaps(&box_b.grown(-0.5)), "{what}: {a} and {b} overlap");
        }
    }
    let stage = Rect::new(0.0, 0.0, scene.width, scene.height);
    for (id, footprint) in boxes {
        assert!(stage.contains(&footprint, 1.0), "{what}: {id} sticks out: {footprint:?}");
    }
}

/// The world at the end of a scenario. The text begins after the first line of the language.
pub(crate) fn played(text: &str) -> World {
    let report = play(&parse(&format!("recraft scenario 1\n{text}")).expect("a scenario"));
    assert!(report.told.iter().all(|told| told.failure().is_none()), "{:?}", report.told);
    report.world
}

/// The run and the captions of a lesson, or of a scenario of the library.
pub(crate) fn script(name: &str) -> Script {
    Entry::all().iter().find(|entry| entry.name() == name).expect("a known name").lesson().script.clone()
}

/// The steps of a lesson, or of a scenario of the library.
pub(crate) fn steps_of(scenario: &str) -> impl Iterator<Item = Step> + use<> {
    let entries = Entry::all().into_iter().filter(|entry| entry.name() == scenario);
    steps::of(entries.collect(), Vec::new())
}

/// A step with a name such as `04-replication.08`.
pub(crate) fn step(name: &str) -> Step {
    let (scenario, _) = name.rsplit_once('.').expect("a step has a number");
    steps_of(scenario).find(|step| step.name == name).expect("a known step")
}

/// The world at a beat.
pub(crate) fn at_beat(script: &Script, place: usize) -> World {
    let mut world = World::new(script.run.setup.clone());
    script.run.play_to(&mut world, 0, script.beats[place].at);
    world
}
