//! Plays one run of an experiment: for its [`Dot`], or so that the user can watch it.

use recraft_explain::words::violations;
use recraft_history::Moment;
use recraft_history::measure::Lasted;
use recraft_i18n::t;
use recraft_scenario::model::Instruction;
use recraft_scenario::player::{Player, Report, Until};
use recraft_sim::codec_of_record;
use recraft_sim::run::Run;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::roles::reconfigures;
use crate::{Dot, Experiment, Impossible, Quantity, Value};

/// One run of an experiment, to be watched.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replay {
    pub run: Run,
    /// The moment just before its fault.
    pub at: Moment,
    /// Why it did not apply, or the property that it violates. Empty otherwise.
    pub problem: String,
}

codec_of_record!(Replay { run, at, problem });

impl Experiment {
    /// Plays the run of a case with the seed that has this place. Returns `None` if `stop` has ended it.
    pub fn play(&mut self, case: usize, nth: u32, stop: fn() -> bool) -> Option<Dot> {
        let scenario = self.scenario(case, nth);
        let player = Player::new(scenario).stopped_by(stop);
        // A record of events costs much time, and few scenarios need it.
        let mut played = play(if scenario.reads_events() { player } else { player.without_record() });
        if played.was_refused {
            // Only the record has the reason.
            played = play(Player::new(scenario).stopped_by(stop));
        }
        if stop() {
            return None;
        }
        Some(played.into_dot(case, nth, &scenario.text))
    }

    /// The same run, with everything that is needed to watch it. `None` if there is no such case.
    pub fn replay(&mut self, case: usize, nth: u32) -> Option<Replay> {
        if case >= self.case_count() {
            return None;
        }
        let report = play(Player::new(self.scenario(case, nth))).report;
        let failure = first_failure(&report);
        let names = &report.run.setup.names;
        let problem = match (report.unforeseen().next(), &failure) {
            (Some(violation), _) => violations::with_name(violation, names),
            (None, Some(Failure { line, why, .. })) => {
                t!("line {line}: {why}", line, why)
            }
            (None, None) => String::new(),
        };
        let window = report.measured.map_or(Moment::default(), |measured| measured.from);
        let at = fault_after(&report.run, window).or(failure.map(|failure| failure.at)).unwrap_or(window);
        Some(Replay { run: report.run, at, problem })
    }
}

/// The moment just before the first fault. After a reconfiguration, the reader wants to see the fault that strikes it.
fn fault_after(run: &Run, from: Moment) -> Option<Moment> {
    let commands = run.commands.iter().enumerate().skip(from.given);
    let mut faults = commands.filter(|(_, timed)| timed.command.disturbs());
    let striking = faults.clone().find(|(_, timed)| !reconfigures(&timed.command));
    let (given, timed) = striking.or_else(|| faults.next())?;
    Some(Moment { at_us: timed.at_us, given })
}

/// A run that has ended.
struct FinishedRun {
    report: Report,
    /// The first line that was impossible. The run ends there.
    impossible: Option<Failure>,
    /// Whether a leader has refused this line, in a run without a record of events.
    was_refused: bool,
    /// See [`Dot::had_no_leader`].
    had_no_leader: bool,
}

struct Failure {
    line: usize,
    at: Moment,
    why: String,
}

/// Plays a run up to its first impossible line. On the way, it notes whether a cluster had no leader even before the first
/// fault. Then the settings explain a bad result, and not the fault.
fn play(mut player: Player<'_>) -> FinishedRun {
    let mut is_before_fault = true;
    let mut had_no_leader = false;
    while let Some(step) = player.next_step() {
        let given = player.commands().len();
        let refused = player.world().statistics().requests_refused;
        let has_lost_leader =
            is_before_fault && has_had_leader(player.world()) && lacks_leader(player.world());
        player.step();
        let world = player.world();
        // Without a record of events, the player cannot see a refusal.
        let is_refused = matches!(step.instruction, Instruction::Do { trying: false, .. })
            && world.statistics().requests_refused > refused
            && world.events().next().is_none();
        if is_refused || player.told().iter().any(|told| told.failure().is_some()) {
            had_no_leader |= is_before_fault && could_have_leader(world) && lacks_leader(world);
            let at = Moment { at_us: world.now_us(), given };
            let report = player.give_up();
            let refusal = || Failure { line: step.line, at, why: t!("the leader refused this").to_owned() };
            let impossible = Some(first_failure(&report).unwrap_or_else(refusal));
            return FinishedRun { report, impossible, was_refused: is_refused, had_no_leader };
        }
        // A slow disk or link from the beginning belongs to the setup.
        let commands = &player.commands()[given..];
        if is_before_fault && commands.iter().any(|timed| timed.at_us > 0 && timed.command.disturbs()) {
            is_before_fault = false;
            had_no_leader = has_lost_leader;
        }
    }
    let report = player.finish();
    FinishedRun { impossible: first_failure(&report), report, was_refused: false, had_no_leader }
}

fn first_failure(report: &Report) -> Option<Failure> {
    report
        .told
        .iter()
        .find_map(|told| Some(Failure { line: told.line, at: told.at, why: told.failure()?.to_owned() }))
}

fn lacks_leader(world: &World) -> bool {
    world.clusters().iter().any(|view| !view.ended && view.leader.is_none())
}

/// Some experiments put their fault before the first election on purpose.
fn has_had_leader(world: &World) -> bool {
    let setup = world.setup();
    let leaders_at_start = setup.stage.values().filter(|node| node.leads).count();
    world.statistics().elections + leaders_at_start as u64 >= setup.clusters.len() as u64
}

/// At the beginning, it is normal that there is no leader. The first election starts within the longest election timeout,
/// and it has failed only when a second one has passed.
fn could_have_leader(world: &World) -> bool {
    let nodes = world.servers().map(Server::id);
    let timeouts = nodes.map(|node| world.by_clock(node, world.settings_of(node).timing.election.max_us));
    has_had_leader(world) || world.now_us() >= 2 * timeouts.max().unwrap_or(0)
}

impl FinishedRun {
    /// `text` is the plain scenario of the run.
    fn into_dot(self, case: usize, nth: u32, text: &str) -> Dot {
        let mut dot = Dot {
            case,
            nth,
            had_no_leader: self.had_no_leader,
            is_violated: self.report.unforeseen().next().is_some(),
            events: self.report.world.statistics().events,
            ..Dot::default()
        };
        if let Some(Failure { line, why, .. }) = self.impossible {
            let text = text.lines().nth(line - 1).unwrap_or_default().trim().to_owned();
            dot.impossible = Some(Impossible { line, text, why });
        } else if let Some(measured) = self.report.measured {
            let figures = measured.figures;
            let values = Quantity::ALL.map(|quantity| match (quantity, measured.until) {
                (Quantity::LongestGap, _) => time(figures.longest_gap),
                (Quantity::Downtime, _) => time(Some(figures.downtime)),
                (Quantity::WithoutLeader, _) => time(Some(figures.without_leader)),
                (Quantity::Elections, _) => Value::Is(figures.elections),
                (Quantity::Latency50, _) => time(figures.latency_50),
                (Quantity::Latency99, _) => time(figures.latency_99),
                (Quantity::TimeUntil, Until::NotAsked) => Value::Missing,
                (Quantity::TimeUntil, Until::After { us }) => Value::Is(us),
                (Quantity::TimeUntil, Until::Never) => Value::Never,
            });
            dot.values = values.into();
            dot.silent_wait_us = measured.silent_wait_us;
        }
        dot
    }
}

const fn time(lasted: Option<Lasted>) -> Value {
    match lasted {
        None => Value::Missing,
        Some(Lasted { is_open: true, .. }) => Value::Never,
        Some(Lasted { us, .. }) => Value::Is(us),
    }
}
