//! Makes an example as simple as possible: few commands, short logs and low terms.
//!
//! It changes the sketch in one place, and keeps the change if the run fails in the same way and is simpler. It stops when no
//! change helps any more.

use recraft_protocol::settings::Extensions;
use recraft_protocol::types::NodeSet;
use recraft_sim::server::Server;

use crate::explore::hunt::Found;

use super::play::{self, Example};
use super::sketch::{Sketch, Step};

/// How many sketches are played at most for a violation.
const REPLAYS_MAX: u32 = 1_000;
/// The same for a run without progress, which takes much longer.
const REPLAYS_OF_STALLS_MAX: u32 = 400;
/// So many violations are made simpler, and compared.
const VIOLATIONS_COMPARED: usize = 12;
/// How many other seeds are tried. They give other election timeouts.
const SEEDS: u64 = 3;

/// How much a reader has to understand. The first field counts most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Size {
    has_extensions: bool,
    /// The commands, the entries of the longest log, and the terms.
    things: u64,
    steps: usize,
    at_us: u64,
}

impl Size {
    fn of(sketch: &Sketch, example: &Example) -> Self {
        let world = example.run.play(example.at_us);
        let disks = || world.servers().map(Server::durable);
        let entries = disks().map(|disk| disk.log.last().index).max().unwrap_or(0);
        let terms = disks().map(|disk| disk.at.term).max().unwrap_or(0);
        Self {
            has_extensions: sketch.setup.settings.extensions != Extensions::default(),
            things: example.run.commands.len() as u64 + entries + u64::from(terms),
            steps: sketch.steps.len(),
            at_us: example.at_us,
        }
    }
}

/// A sketch and its run, which fails.
pub(super) struct Failing {
    sketch: Sketch,
    example: Example,
    size: Size,
}

impl Failing {
    pub(super) fn new(sketch: Sketch, example: Example) -> Self {
        let size = Size::of(&sketch, &example);
        Self { sketch, example, size }
    }

    const fn is_violation(&self) -> bool {
        matches!(self.example.what, Found::Violated(_))
    }

    fn simplified(mut self, rules: &str) -> Self {
        let mut replays_left = if self.is_violation() { REPLAYS_MAX } else { REPLAYS_OF_STALLS_MAX };
        while let Some(simpler) = self.simpler(rules, &mut replays_left) {
            self = simpler;
        }
        self
    }

    fn simpler(&self, rules: &str, replays_left: &mut u32) -> Option<Self> {
        let play = if self.is_violation() { play::violation } else { play::any_failure };
        for candidate in candidates(&self.sketch, self.is_violation()) {
            *replays_left = replays_left.checked_sub(1)?;
            let Some(example) = play(&candidate, rules) else { continue };
            if !fails_alike(&example.what, &self.example.what) {
                continue;
            }
            let other = Self::new(candidate, example);
            if other.size < self.size {
                return Some(other);
            }
        }
        None
    }
}

/// The simplest example that the first failing sketch, or one of the `later` ones, leads to.
///
/// The first one can need a detour that no single change removes. And a rule that stops a cluster can also be unsafe, which is
/// worse. So the violations of later sketches compete with it.
pub(super) fn simplest(first: Failing, later: &mut dyn Iterator<Item = Sketch>, rules: &str) -> Example {
    let mut best = first.simplified(rules);
    let violations = later.filter_map(|sketch| {
        let example = play::violation(&sketch, rules)?;
        Some(Failing::new(sketch, example))
    });
    for other in violations.take(VIOLATIONS_COMPARED) {
        let other = other.simplified(rules);
        if !best.is_violation() || other.size < best.size {
            best = other;
        }
    }
    best.example
}

fn fails_alike(one: &Found, other: &Found) -> bool {
    match (one, other) {
        (Found::Stuck(_), Found::Stuck(_)) => true,
        _ => one == other,
    }
}

/// The sketches that differ from this one by one change. Those that save most come first.
fn candidates(sketch: &Sketch, is_violation: bool) -> Vec<Sketch> {
    let mut all = Vec::new();
    let mut add = |change: &dyn Fn(&mut Sketch)| {
        let mut candidate = sketch.clone();
        change(&mut candidate);
        if candidate != *sketch {
            all.push(candidate);
        }
    };
    let count = sketch.steps.len();
    add(&|sketch| sketch.setup.settings.extensions = Extensions::default());
    // Raft promises progress only after this ending.
    if is_violation {
        add(&|sketch| sketch.ends_with_write = false);
    }
    for length in [8, 4, 3, 1] {
        for end in length..=count {
            add(&|sketch| _ = sketch.steps.drain(end - length..end));
        }
    }
    for (place, step) in sketch.steps.iter().enumerate() {
        for other in alternatives(step) {
            add(&|sketch| sketch.steps[place] = other.clone());
        }
    }
    // A fault and its repair can only go together.
    for second in 0..count {
        for first in 0..second {
            add(&|sketch| {
                sketch.steps.remove(second);
                sketch.steps.remove(first);
            });
        }
    }
    for more in 1..=SEEDS {
        add(&|sketch| sketch.setup.seed += more);
    }
    all
}

/// The steps that may do the same job with less.
fn alternatives(step: &Step) -> Vec<Step> {
    match *step {
        Step::Elect(node) => vec![Step::Timeout(node)],
        Step::Wait(hops) => (1..hops).map(Step::Wait).collect(),
        Step::CutOff(ref nodes) if nodes.len() == 1 => nodes.iter().map(Step::Crash).collect(),
        Step::CutOff(ref nodes) => {
            nodes.iter().map(|node| Step::CutOff(NodeSet::from_iter([node]))).collect()
        }
        _ => Vec::new(),
    }
}
