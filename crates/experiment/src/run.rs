//! Plays one run of an experiment, and turns it into a [`Dot`].

use recraft_history::measure::Lasted;
use recraft_script::model::Instruction;
use recraft_script::player::{Player, Report, Until};
use recraft_sim::server::Server;
use recraft_sim::world::World;
use recraft_words::t;

use crate::{Dot, Impossible, Quantity, Value};

pub(crate) struct Played {
    pub(crate) report: Report,
    /// The first line that was impossible, and why. The run ends there.
    impossible: Option<(usize, String)>,
    /// Whether a leader has refused this line, in a run without a record of events.
    pub(crate) was_refused: bool,
    /// See [`Dot::had_no_leader`].
    had_no_leader: bool,
}

/// Plays a run up to its first impossible line.
pub(crate) fn play(mut player: Player<'_>) -> Played {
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
            let report = player.give_up();
            let refusal = || (step.line, t!("the leader refused this").to_owned());
            let impossible = Some(first_failure(&report).unwrap_or_else(refusal));
            return Played { report, impossible, was_refused: is_refused, had_no_leader };
        }
        // A slow disk or link from the beginning belongs to the setup.
        let commands = &player.commands()[given..];
        if is_before_fault && commands.iter().any(|timed| timed.at_us > 0 && timed.command.disturbs()) {
            is_before_fault = false;
            had_no_leader = has_lost_leader;
        }
    }
    let report = player.finish();
    Played { impossible: first_failure(&report), report, was_refused: false, had_no_leader }
}

fn first_failure(report: &Report) -> Option<(usize, String)> {
    report.told.iter().find_map(|told| Some((told.line, told.failure()?.to_owned())))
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

impl Played {
    /// `text` is the plain scenario of the run.
    pub(crate) fn into_dot(self, case: usize, nth: u32, text: &str) -> Dot {
        let mut dot = Dot {
            case,
            nth,
            had_no_leader: self.had_no_leader,
            is_violated: self.report.unforeseen().next().is_some(),
            events: self.report.world.statistics().events,
            ..Dot::default()
        };
        if let Some((line, why)) = self.impossible {
            let text = text.lines().nth(line - 1).unwrap_or_default().trim().to_owned();
            dot.impossible = Some(Impossible { line, text, why });
        } else if let Some(measured) = self.report.measured {
            let figures = measured.figures;
            let values = Quantity::ALL.map(|quantity| match (quantity, measured.until) {
                (Quantity::LongestGap, _) => time(figures.longest_gap),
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
