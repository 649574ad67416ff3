//! Checks the causes of an answer: replays leave its faults and settings out, and those without an effect are dropped.
//!
//! Only what the rules have found is tried, because any command can move an election by chance.

use std::cmp::Reverse;
use std::ops::Range;

use recraft_explain::why::{Answer, Cause, Question, Verdict};
use recraft_history::edit::{Editor, PREVIEW_US, Pin, PinId};
use recraft_protocol::table::SmallSet;
use recraft_sim::command::Command;
use recraft_sim::order::Order;
use recraft_sim::steps::Phase;
use recraft_sim::tracks::{StepName, Tracks};
use recraft_sim::world::World;

use super::effects::{Costs, Effect, Without};
use super::probe::{Probe, Start};
use super::why::{Case, Others};

/// With more suspects than this, the nodes and links of a cause are left out together. Causes beyond that are not checked.
const SUSPECTS_MAX: usize = 12;

/// One item in the causes of a card.
pub struct CheckedCause {
    /// When it first held.
    pub at_us: u64,
    /// Several if they hide each other: it changes little to leave out only one.
    pub causes: Vec<Cause>,
}

pub(super) struct CauseCheck {
    found: Vec<Found>,
    suspects: Vec<Suspect>,
    measure: Option<Measure>,
    /// From the start of the subject to the end of each replay.
    time: Range<u64>,
    /// What still holds the subject up stays ahead of what is over, whatever its effect.
    keeps_order: bool,
    costs: Costs,
    trial: Option<Trial>,
}

/// What the rules have found.
struct Found {
    at_us: u64,
    /// Its nodes or links, each with the number of its suspect. `None` if no replay leaves that out.
    parts: Vec<(Cause, Option<usize>)>,
    /// Whether it counts only if a replay confirms it.
    needs_proof: bool,
}

/// What a replay can leave out.
#[derive(Clone, PartialEq)]
enum Suspect {
    Fault(Vec<PinId>),
    /// It is reset only from this time on. The earlier run stays the same, and so does its leader.
    Setting {
        cause: Cause,
        from_us: u64,
    },
}

/// What the subject costs in a replay.
enum Measure {
    /// The time until a request has finished, or an entry is committed. `verdict` is that of the run itself.
    Duration { start: Start, verdict: Verdict },
    /// For how long this key cannot be written.
    Downtime { key: String },
    /// Whether the cluster with this key is stuck at the end, or else only lacks a leader with a quorum.
    Standstill { key: String, is_stuck: bool },
}

/// One replay without some suspects.
struct Trial {
    without: Without,
    probe: Probe,
    /// The settings that it has not reset since the last command, which can have changed them again.
    due: Without,
    commands: u64,
}

impl CauseCheck {
    /// `world` is that at the end of the answer.
    pub(super) fn new(answer: &Answer, case: &Case, pins: &[Pin], world: &World) -> Self {
        let mut all: Vec<_> = answer.causes.iter().map(|(at_us, cause)| (*at_us, cause, false)).collect();
        all.extend(answer.suspects.iter().map(|(at_us, cause)| (*at_us, cause, true)));
        let start_us = match case.own.question {
            Question::Crown { .. } => all.iter().map(|(at_us, ..)| *at_us).min(),
            _ => answer.lines.first().map(|line| line.at_us),
        };
        let time = start_us.unwrap_or(case.own.at_us)..end_of_replays(&case.own.question, answer);
        let measure = Measure::of(case, answer, world);
        let are_few = all.iter().map(|(_, cause, _)| cause.parts().len()).sum::<usize>() <= SUSPECTS_MAX;
        let mut suspects = Vec::new();
        let mut found = Vec::new();
        for (at_us, cause, needs_proof) in all {
            let mut parts = Vec::new();
            for part in if are_few { cause.parts() } else { vec![cause.clone()] } {
                let suspect = Suspect::of(&part, &(time.start..answer.end_us), pins, world);
                parts.push((part, suspect.and_then(|suspect| number_of(&suspect, &mut suspects))));
            }
            found.push(Found { at_us, parts, needs_proof });
        }
        let keeps_order = answer.verdict.is_open();
        Self { found, suspects, measure, time, keeps_order, costs: Costs::default(), trial: None }
    }

    /// Plays one step. Returns the causes as soon as all replays have ended.
    pub(super) fn advance(&mut self, editor: &Editor, tracks: &Tracks) -> Option<Vec<CheckedCause>> {
        let Some(measure) = &self.measure else { return Some(self.causes(None)) };
        if let Some(trial) = &mut self.trial {
            if trial.advance(&self.suspects, self.time.end) {
                return None;
            }
            let Trial { without, probe, .. } = self.trial.take()?;
            let cost_us = measure.cost_us(&probe, &self.time).unwrap_or_else(|| self.cost_if_gone(&without));
            self.costs.note(without, cost_us);
        }
        if self.suspects.is_empty() || self.costs.of(&[]) == Ok(0) {
            return Some(self.causes(None));
        }
        let groups: Vec<Without> = self.found.iter().map(Found::suspects).collect();
        match self.costs.effects(self.suspects.len(), &groups) {
            Ok(effects) => Some(self.causes(Some(&effects))),
            Err(without) => {
                self.trial = Some(self.trial_without(without, measure, editor, tracks));
                None
            }
        }
    }

    /// The cost in a replay that does not have the request or the entry. This proves nothing, so the rules keep the last word.
    fn cost_if_gone(&self, without: &[usize]) -> u64 {
        let is_left_out = |found: &Found| found.suspects().iter().any(|suspect| without.contains(suspect));
        if self.found.iter().any(|found| !found.needs_proof && is_left_out(found)) {
            0
        } else {
            self.costs.of(&[]).unwrap_or(0)
        }
    }

    fn trial_without(&self, without: Without, measure: &Measure, editor: &Editor, tracks: &Tracks) -> Trial {
        let mut pins = Vec::new();
        let mut first_us = self.time.start;
        for &number in &without {
            match &self.suspects[number] {
                Suspect::Fault(own) => pins.extend(own),
                Suspect::Setting { from_us, .. } => first_us = first_us.min(*from_us),
            }
        }
        let probe = match measure {
            Measure::Duration { start, .. } => {
                Probe::of_other_run(editor.rerun(&pins, first_us.min(start.at_us)), Some(start.clone()))
            }
            _ => Probe::of_other_run(editor.rerun(&pins, first_us), None).with_tracks(tracks),
        };
        Trial { due: without.clone(), without, probe, commands: 0 }
    }

    /// What is left of the causes, the most important first. Without `effects`, no replay has been able to check them.
    fn causes(&self, effects: Option<&[Effect]>) -> Vec<CheckedCause> {
        let mut kept: Vec<(u64, Cause, Option<Effect>)> = Vec::new();
        for found in &self.found {
            let Some((cause, effect)) = found.rest(effects) else { continue };
            if !kept.iter().any(|(_, known, _)| known.covers(&cause)) {
                kept.retain(|(_, known, _)| !cause.covers(known));
                kept.push((found.at_us, cause, effect));
            }
        }
        kept.order_by_key(|(_, cause, effect)| {
            let share = match effect {
                Some(_) if self.keeps_order => Some(0),
                Some(Effect::Alone(share) | Effect::Joint(share)) => Some(*share),
                _ => None,
            };
            (cause.rank(), Reverse(share))
        });
        let mut items: Vec<CheckedCause> = Vec::new();
        let mut joint_item: Option<usize> = None;
        for (at_us, cause, effect) in kept {
            if matches!(effect, Some(Effect::Joint(_))) {
                if let Some(index) = joint_item {
                    items[index].causes.push(cause);
                    continue;
                }
                joint_item = Some(items.len());
            }
            items.push(CheckedCause { at_us, causes: vec![cause] });
        }
        items
    }
}

/// A subject that has failed or is still open gets more time, in which it can succeed without a fault.
fn end_of_replays(question: &Question, answer: &Answer) -> u64 {
    match (question, &answer.verdict) {
        (_, Verdict::Committed { at_us, .. }) => *at_us,
        (_, Verdict::Took { .. }) => answer.end_us,
        (Question::Request | Question::Entry { .. }, _) => answer.end_us + PREVIEW_US,
        _ => answer.end_us,
    }
}

/// Adds a suspect if it is new. `None` if there are too many.
fn number_of(suspect: &Suspect, suspects: &mut Vec<Suspect>) -> Option<usize> {
    if !suspects.contains(suspect) && suspects.len() < SUSPECTS_MAX {
        suspects.push(suspect.clone());
    }
    suspects.iter().position(|known| known == suspect)
}

impl Found {
    fn suspects(&self) -> Without {
        let numbers: SmallSet<usize> = self.parts.iter().filter_map(|(_, suspect)| *suspect).collect();
        numbers.into_vec()
    }

    /// The cause with only those nodes or links that matter, and the greatest effect among them.
    fn rest(&self, effects: Option<&[Effect]>) -> Option<(Cause, Option<Effect>)> {
        let effect_of = |suspect: Option<usize>| Some(effects?[suspect?]);
        let greatest = self.parts.iter().filter_map(|(_, suspect)| effect_of(*suspect)).max();
        // Which of its nodes or links complete a joint effect is arbitrary.
        let are_alike = matches!(greatest, Some(Effect::Joint(_)));
        let matters = |suspect: Option<usize>| match effect_of(suspect) {
            Some(effect) => are_alike || effect != Effect::None,
            None => !self.needs_proof,
        };
        let parts = self.parts.iter().filter(|(_, suspect)| matters(*suspect));
        Some((parts.map(|(part, _)| part.clone()).reduce(Cause::with_part)?, greatest))
    }
}

impl Suspect {
    /// What to leave out, so that a cause does not hold in this time. `None` for a cause in the protocol.
    fn of(cause: &Cause, time: &Range<u64>, pins: &[Pin], world: &World) -> Option<Self> {
        if let Some(aftermath_us) = cause.aftermath_us(world) {
            return Some(Self::Setting {
                cause: cause.clone(),
                from_us: time.start.saturating_sub(aftermath_us),
            });
        }
        let mut own = Vec::new();
        let played: Vec<&Pin> = pins.iter().filter(|pin| pin.works() && pin.at_us <= time.end).collect();
        for (position, pin) in played.iter().enumerate() {
            if cause.is_begun_by(&pin.command, world) {
                own.extend(pause_ended_by(&pin.command, &played[..position]));
                own.push(pin.id);
            } else if pin.at_us < time.start && cause.is_ended_by(&pin.command) {
                own.clear();
            }
        }
        if own.is_empty() { None } else { Some(Self::Fault(own)) }
    }
}

/// The pause that a crash ends. Without the crash alone, the node would stay paused for good, and the crash would seem harmless.
fn pause_ended_by(command: &Command, earlier: &[&Pin]) -> Option<PinId> {
    let (Command::Crash { node } | Command::LoseDisk { node } | Command::LoseEntries { node, .. }) = command
    else {
        return None;
    };
    let is_about_process = |pin: &&&Pin| matches!(&pin.command, Command::Pause { node: own } | Command::Resume { node: own } | Command::Restart { node: own } if own == node);
    let last = earlier.iter().rfind(is_about_process)?;
    if matches!(last.command, Command::Pause { .. }) { Some(last.id) } else { None }
}

impl Measure {
    /// `None` if the question is about nothing that a fault makes longer.
    fn of(case: &Case, answer: &Answer, world: &World) -> Option<Self> {
        match (&case.own.question, &case.others) {
            (Question::Request | Question::Entry { .. }, _) => {
                Some(Self::Duration { start: case.own.clone(), verdict: answer.verdict.clone() })
            }
            (Question::Downtime { key, .. }, _)
            | (_, Others::Question(Start { question: Question::Leader { key }, .. })) => {
                Some(Self::Downtime { key: key.clone() })
            }
            (Question::Step { cluster, step }, Others::Downtime) => {
                let key = world.lineage().get(*cluster)?.ranges.ranges().first()?.start.as_str().into();
                Some(Self::Standstill { key, is_stuck: *step == StepName::Phase(Phase::Stuck) })
            }
            _ => None,
        }
    }

    /// `None` if the replay does not have the request or the entry.
    fn cost_us(&self, probe: &Probe, time: &Range<u64>) -> Option<u64> {
        match self {
            Self::Duration { verdict, .. } => {
                let answer = probe.answer.as_ref()?;
                if answer.verdict.entry() != verdict.entry() {
                    return None;
                }
                let has_failed =
                    matches!(verdict, Verdict::Aborted | Verdict::Dropped | Verdict::Overwritten { .. });
                match answer.verdict {
                    Verdict::Missing => None,
                    // The question is why it fails in this way, and not how long that takes.
                    _ if has_failed && answer.verdict != *verdict => Some(0),
                    Verdict::Took { us } => Some(us),
                    Verdict::Committed { at_us, .. } => {
                        Some(at_us.saturating_sub(answer.lines.first()?.at_us))
                    }
                    _ => Some(time.end.saturating_sub(time.start)),
                }
            }
            Self::Downtime { key } => Some(downtime_us(key, time, probe.tracks.as_ref()?)),
            Self::Standstill { key, is_stuck } => {
                let world = probe.rerun.world();
                let owner = world.lineage().live().find(|record| record.ranges.contains(key))?;
                let phase = Phase::of(world, owner.cluster);
                Some(u64::from(if *is_stuck {
                    phase == Phase::Stuck
                } else {
                    phase.working_leader().is_none()
                }))
            }
        }
    }
}

/// For how long a key cannot be written in this time. A downtime that reaches into it counts from its own start, because a replay has
/// saved nothing if the same downtime only comes earlier.
fn downtime_us(key: &str, time: &Range<u64>, tracks: &Tracks) -> u64 {
    let earliest_us = time.start.saturating_sub(time.end.saturating_sub(time.start));
    let downtimes = tracks.downtimes(&(earliest_us..time.end));
    let mut from_us = u64::MAX;
    let mut total_us = 0;
    for downtime in downtimes.iter().rev().filter(|downtime| downtime.keys.contains(key)) {
        if downtime.time.end <= time.start && downtime.time.end != from_us {
            break;
        }
        from_us = downtime.time.start;
        total_us += downtime.time.end - from_us;
    }
    total_us
}

impl Trial {
    /// Plays one step. Returns whether there are more.
    fn advance(&mut self, suspects: &[Suspect], until_us: u64) -> bool {
        let rerun = &mut self.probe.rerun;
        if rerun.world().steps().commands() != self.commands {
            self.due.clone_from(&self.without);
        }
        self.due.retain(|&number| {
            let Suspect::Setting { cause, from_us } = &suspects[number] else { return false };
            if rerun.world().now_us() < *from_us {
                return true;
            }
            cause.reset(rerun.world()).into_iter().for_each(|command| rerun.give(command));
            false
        });
        self.commands = rerun.world().steps().commands();
        self.probe.advance(until_us)
    }
}
