//! What becomes of one request if a fault happens at any node and at any moment.
//!
//! The *baseline* is the run without that fault. At each moment, a copy of it gets the fault as its last command, and plays until
//! it has an [`Outcome`]. So the map holds only for this seed, and without repairs.
//!
//! The map does not sample. The effect of a crash can change only when its victim handles something. That of a cut can also
//! change when a message passes the middle of its link. So one copy stands for all moments up to the next such change.
//!
//! `rest` says when a copy has played long enough, `watch` names its outcome, and `cost` measures its downtime. `summary` joins
//! the copies into regions.

mod cost;
mod rest;
mod summary;
mod watch;

use std::ops::Range;

use recraft_history::edit::{Editor, PinId, Played, Rerun};
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::flight::{Endpoint, Flight};
use recraft_sim::progress::{Pending, Progress};
use recraft_sim::world::World;

pub use cost::Cost;
pub use summary::Case;
pub use watch::Outcome;
use watch::Watch;

/// How long a map is at most. After this many copies, it ends earlier.
const LIMIT_US: u64 = 5_000_000;
const RUNS_MAX: u32 = 2_000;
/// How far a map continues after the baseline has come to rest.
const MARGIN_US: u64 = 40_000;
/// A copy is looked at whenever its time is a multiple of this.
const LOOK_US: u64 = 10_000;

/// The fault of one row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    Crash(NodeId),
    CutOff(NodeId),
    /// A partition or cut links, with the placements of clients that belong to it. Only the moment varies.
    Cut(Vec<Command>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    pub request: PinId,
    pub faults: Vec<Fault>,
    /// The pins that the baseline leaves out: the fault that is being moved, and its repair.
    pub without: Vec<PinId>,
    /// The map covers at least this time. It must not begin before the request.
    pub time: Range<u64>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FaultMap {
    /// A row has no region where its fault is impossible, for example while the node is down.
    pub rows: Vec<(Fault, Vec<Region>)>,
    /// How much added downtime one grade covers. Regions with the same outcome are apart only if their grades differ.
    pub grade_us: u64,
    /// The fault that does the most harm, and the one that delays the request most. `None` if no fault does so.
    pub worst: Option<(Fault, Case)>,
    pub slowest: Option<(Fault, Case)>,
    /// Whether some keys stop even without the fault. The downtime that it adds is then unknown.
    pub stops_anyway: bool,
    /// How many copies with a fault were played.
    pub runs: u32,
    /// Whether a load was stopped at the beginning of the map.
    pub stops_load: bool,
    /// Whether a check had failed before the request. The map shows only further violations, and the checks do not report all of them.
    pub has_old_violation: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Region {
    pub time: Range<u64>,
    pub outcome: Outcome,
    /// The most downtime that a fault in this time adds. `None` if the downtime does not end.
    pub added_downtime_us: Option<u64>,
}

/// A map that is being made.
pub struct Survey {
    request: PinId,
    time: Range<u64>,
    baseline: Rerun,
    /// `None` before the request.
    watch: Option<Watch>,
    /// Whether the baseline has reached the beginning of the map.
    has_begun: bool,
    /// `None` until the baseline has come to rest.
    end_us: Option<u64>,
    /// The rows that need a copy at the present moment of the baseline.
    untried: Vec<usize>,
    /// The outcome and the cost without a fault. `None` if it needs a new copy, because the baseline has got another command.
    usual: Option<(Outcome, Cost)>,
    trial: Option<Trial>,
    /// The finished copies of each row.
    cases: Vec<Vec<Case>>,
    map: FaultMap,
}

struct Trial {
    /// `None` for the copy without a fault.
    row: Option<usize>,
    world: World,
    watch: Watch,
}

impl Fault {
    #[must_use]
    pub const fn node(&self) -> Option<NodeId> {
        match self {
            Self::Crash(node) | Self::CutOff(node) => Some(*node),
            Self::Cut(_) => None,
        }
    }

    /// `None` if the fault would change nothing.
    #[must_use]
    pub fn commands(&self, world: &World) -> Option<Vec<Command>> {
        match *self {
            Self::Crash(node) | Self::CutOff(node) if !world.server(node)?.is_up() => None,
            Self::Crash(node) => Some(vec![Command::Crash { node }]),
            Self::CutOff(node) if world.is_isolated(node) => None,
            Self::CutOff(node) => Some(vec![world.isolation(node)]),
            Self::Cut(ref commands) => Some(commands.clone()),
        }
    }

    fn can_stop(&self, flight: &Flight, world: &World) -> bool {
        let ends = [flight.from, flight.to].map(|end| world.placements().end_of_link(end));
        let is_on_link = matches!(ends, [Endpoint::Node(_), Endpoint::Node(_)]);
        match self {
            Self::Crash(_) => false,
            Self::CutOff(node) => is_on_link && ends.contains(&Endpoint::Node(*node)),
            Self::Cut(commands) => {
                is_on_link || commands.iter().any(|command| matches!(command, Command::PlaceClients { .. }))
            }
        }
    }
}

impl Survey {
    #[must_use]
    pub fn new(editor: &Editor, plan: Plan) -> Self {
        let request_us = editor.pins().iter().find(|pin| pin.id == plan.request).map_or(0, |pin| pin.at_us);
        let cases = vec![Vec::new(); plan.faults.len()];
        let rows = plan.faults.into_iter().map(|fault| (fault, Vec::new())).collect();
        Self {
            request: plan.request,
            time: plan.time,
            baseline: editor.rerun(&plan.without, request_us),
            watch: None,
            has_begun: false,
            end_us: None,
            untried: Vec::new(),
            usual: None,
            trial: None,
            cases,
            map: FaultMap { rows, ..FaultMap::default() },
        }
    }

    /// Does a small piece of the work, and returns the map after the last one. It has no regions if the request does not work.
    pub fn advance(&mut self) -> Option<FaultMap> {
        if !self.has_begun {
            self.approach();
        } else if self.trial.is_some() {
            self.continue_trial();
        } else if self.usual.is_none() && self.watch.is_some() {
            self.trial = self.new_trial(None);
        } else if let Some(row) = self.untried.pop() {
            self.trial = self.new_trial(Some(row));
        } else if !self.go_to_next_moment() {
            self.map.sum_up(&self.cases);
            return Some(std::mem::take(&mut self.map));
        }
        None
    }

    fn approach(&mut self) {
        if self.step_baseline(self.time.start).is_none() {
            self.has_begun = true;
            self.stop_load();
            self.untried = (0..self.map.rows.len()).collect();
        }
    }

    fn step_baseline(&mut self, until_us: u64) -> Option<Played> {
        let played = self.baseline.step(until_us)?;
        let world = self.baseline.world();
        if played == Played::Pin(self.request) {
            let pending =
                self.baseline.command_of(self.request).and_then(|command| Pending::of(command, world));
            self.map.has_old_violation = world.checks().first_violation().is_some();
            self.watch = pending.map(|pending| Watch::new(pending, world));
        }
        if let Some(watch) = &mut self.watch {
            watch.follow(world);
        }
        Some(played)
    }

    fn stop_load(&mut self) {
        if self.baseline.world().load().clients > 0 {
            self.baseline.stop_load();
            self.map.stops_load = true;
        }
    }

    /// Plays the baseline to the next moment at which an outcome can change. Returns `false` at the end of the map.
    fn go_to_next_moment(&mut self) -> bool {
        let Some(standing) = self.watch.as_ref().map(Watch::standing) else { return false };
        let end_us = self.end_of_map_us();
        let world = self.baseline.world();
        let before_us = world.now_us();
        let middles = world.flights().map(passes_middle_us).filter(|&us| us > before_us);
        let now_us =
            middles.chain(world.next_event_us()).chain(self.baseline.next_pin_us()).fold(end_us, u64::min);
        for ((fault, _), cases) in self.map.rows.iter().zip(&mut self.cases) {
            if let Some(case) = cases.last_mut()
                && case.time.end == before_us
                && fault.commands(world).is_some()
            {
                case.time.end = now_us;
            }
        }
        if now_us >= end_us || self.map.runs >= RUNS_MAX {
            return false;
        }
        let mut active = NodeSet::new();
        let mut has_pin = false;
        while let Some(played) = self.step_baseline(now_us) {
            match played {
                Played::Event(Some(node)) => _ = active.insert(node),
                Played::Event(None) => {}
                Played::Pin(_) => has_pin = true,
            }
        }
        self.stop_load();
        if has_pin {
            self.usual = None;
        }
        let affects_all = has_pin || self.watch.as_ref().map(Watch::standing) != Some(standing);
        let world = self.baseline.world();
        let passing: Vec<&Flight> =
            world.flights().filter(|flight| passes_middle_us(flight) == now_us).collect();
        for (row, (fault, _)) in self.map.rows.iter().enumerate() {
            let has_acted = fault.node().is_some_and(|node| active.contains(node));
            if affects_all || has_acted || passing.iter().any(|flight| fault.can_stop(flight, world)) {
                self.untried.push(row);
            }
        }
        true
    }

    fn end_of_map_us(&mut self) -> u64 {
        let limit_us = self.time.start + LIMIT_US;
        let world = self.baseline.world();
        if self.end_us.is_none()
            && let Some(watch) = &mut self.watch
            && watch.outcome(world).is_some()
        {
            let may_be_freed = watch.progress == Progress::Open
                && self.baseline.next_pin_us().is_some_and(|us| us < limit_us);
            if !may_be_freed {
                self.end_us = Some(self.time.end.max(world.now_us() + MARGIN_US));
            }
        }
        self.end_us.map_or(limit_us, |us| us.min(limit_us))
    }

    fn new_trial(&mut self, row: Option<usize>) -> Option<Trial> {
        let commands = match row {
            Some(row) => self.map.rows[row].0.commands(self.baseline.world())?,
            None => Vec::new(),
        };
        let mut world = self.baseline.world().clone().without_record();
        for command in commands {
            world.command(command).ok()?;
        }
        self.map.runs += u32::from(row.is_some());
        Some(Trial { row, watch: self.watch.as_ref()?.after_fault(&world), world })
    }

    fn continue_trial(&mut self) {
        let Some(Trial { row, world, watch }) = &mut self.trial else { return };
        let look_us = (world.now_us() + 1).next_multiple_of(LOOK_US);
        while world.next_event_us().is_some_and(|due_us| due_us <= look_us) {
            world.step();
            watch.follow(world);
        }
        world.run_until(look_us);
        let Some(outcome) = watch.outcome(world) else { return };
        let fault_us = self.baseline.world().now_us();
        let cost = watch.stopwatch.cost();
        let (usual_outcome, usual) = *self.usual.get_or_insert((outcome, cost));
        if let Some(row) = *row {
            self.cases[row].push(Case { time: fault_us..fault_us, outcome, cost, usual, usual_outcome });
        }
        self.trial = None;
    }
}

/// From this time on, a cut no longer stops the message.
fn passes_middle_us(flight: &Flight) -> u64 {
    flight.middle_us() + 1
}
