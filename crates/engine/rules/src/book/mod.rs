//! The rulebook: the rules of Raft and ReCraft as numbered lines, most of which have a switch.
//!
//! A run stores nothing about lines. A switch sets a deliberate mistake, changes a timer, or replaces a function. So
//! [`Rulebook::of`] reads the lines back from the settings and the code of a run, and [`Protocol::switch`] changes both.
//!
//! The words of each line are in `recraft_explain::words::rulebook`, and its run is in `content/scenarios/rules`.

mod code;
mod lines;
mod set;

use recraft_protocol::mistakes::Mistake;
use recraft_protocol::rules::Rule;
use recraft_protocol::settings::Settings;

use crate::ChangedRules;

pub use code::{clashing_helper, function_without, own_function, with_function};
pub use lines::{Group, Harm, Line, Part};
pub use set::LineSet;

use code::needed_for;
use lines::Switch;

/// Without line 20, a leader sends one heartbeat in this time.
const RARE_HEARTBEAT_US: u64 = 60_000_000;

/// The mistakes that have no line of their own, and the lines that they switch off.
const SHARED_MISTAKES: [(Mistake, [Line; 2]); 2] = [
    (Mistake::VoteForStaleLog, [Line::LastTerm, Line::LastIndex]),
    (Mistake::MajorityOffByOne, [Line::MajorityVotes, Line::MajorityCopies]),
];

/// The lines that do not apply as they are written. No line is in both sets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rulebook {
    pub off: LineSet,
    /// A function of the reader's own decides instead of these lines.
    pub edited: LineSet,
}

impl Rulebook {
    /// What really applies in a run with these settings and this code. A function overrides most mistakes, even if it is correct.
    #[must_use]
    pub fn of(settings: &Settings, code: Option<&ChangedRules>) -> Self {
        let mut book = code.map_or_default(ChangedRules::rulebook);
        let is_replaced = |line: Line| match (line.function(), code) {
            (Some(rule), Some(code)) => code.rules().any(|replaced| replaced == rule),
            _ => false,
        };
        for line in Line::ALL {
            if is_set_off(line, settings) && (line.outranks_function() || !is_replaced(line)) {
                book.off = book.off.with(line);
                book.edited = book.edited.without(line);
            }
        }
        book
    }
}

/// Whether the settings switch a line off, unless a function overrides them.
fn is_set_off(line: Line, settings: &Settings) -> bool {
    let timing = settings.timing;
    match line.switch() {
        // Without sessions, a node cannot recognise a repeated command.
        _ if line == Line::ApplyOnce && !settings.extensions.sessions => true,
        Switch::Mistake(mistake) => settings.mistakes.has(mistake),
        Switch::SameTimeouts => timing.election.min_us == timing.election.max_us,
        Switch::RareHeartbeats => timing.heartbeat_us >= RARE_HEARTBEAT_US,
        Switch::Code => shared_mistake(line).is_some_and(|(mistake, _)| settings.makes(mistake)),
        Switch::None => false,
    }
}

fn shared_mistake(line: Line) -> Option<(Mistake, [Line; 2])> {
    SHARED_MISTAKES.into_iter().find(|(_, lines)| lines.contains(&line))
}

/// What the nodes of a run follow.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Protocol {
    pub settings: Settings,
    /// The functions that replace rules of the papers. Empty if there are none.
    pub code: String,
}

impl Protocol {
    /// The default protocol without these lines.
    #[must_use]
    pub fn without(lines: LineSet) -> Self {
        let mut protocol = Self::default();
        for line in lines.iter() {
            protocol.switch(line, false);
        }
        protocol
    }

    #[must_use]
    pub fn rulebook(&self) -> Rulebook {
        Rulebook::of(&self.settings, ChangedRules::read(&self.code).ok().as_ref())
    }

    /// Switches one line on or off. All other lines stay as they are, and so do the reader's own functions.
    pub fn switch(&mut self, line: Line, is_on: bool) {
        let book = self.rulebook();
        if book.edited.contains(line) || book.off.contains(line) != is_on {
            return;
        }
        let off = if is_on { book.off.without(line) } else { book.off.with(line) };
        let timing = &mut self.settings.timing;
        let shortest_us = timing.election.min_us;
        match line.switch() {
            Switch::SameTimeouts => {
                timing.election.max_us = if is_on { 2 * shortest_us } else { shortest_us }
            }
            Switch::RareHeartbeats if is_on => timing.heartbeat_us = (shortest_us / 3).max(1),
            Switch::RareHeartbeats => timing.heartbeat_us = RARE_HEARTBEAT_US,
            Switch::Mistake(mistake) => {
                self.settings.mistakes = self.settings.mistakes.switched(mistake, !is_on);
            }
            Switch::Code | Switch::None => {}
        }
        if line == Line::ApplyOnce && is_on {
            self.settings.extensions.sessions = true;
        }
        if let Some(rule) = line.function() {
            self.rewrite(rule, off);
        }
    }

    /// Switches every line on, and removes the reader's own functions.
    pub fn switch_all_on(&mut self) {
        self.code.clear();
        for line in self.rulebook().off.iter() {
            self.switch(line, true);
        }
    }

    /// The code of this protocol after the changes that `code` made in `before`. So a command that switches one line or replaces
    /// one function does not undo another one that was added earlier in its run.
    #[must_use]
    pub fn with_same_changes(&self, before: &Self, code: &str) -> String {
        if self.code == before.code && self.settings.mistakes == before.settings.mistakes {
            return code.to_owned();
        }
        let after = Self { settings: before.settings, code: code.to_owned() };
        if !code.is_empty() && ChangedRules::read(code).is_err() {
            return after.code;
        }
        let [now_off, before_off, after_off] = [self, before, &after].map(|it| it.rulebook().off);
        let is_off = |&line: &Line| {
            let is_switched = before_off.contains(line) != after_off.contains(line);
            if is_switched { after_off.contains(line) } else { now_off.contains(line) }
        };
        let switched = Self::without(Line::ALL.into_iter().filter(is_off).collect());

        let mut result = self.code.clone();
        for rule in Rule::ALL {
            let wanted = needed_for(&after.code, rule);
            if wanted == needed_for(&before.code, rule) {
                continue;
            }
            if code::is_own(&after.code, rule) || code::is_own(&before.code, rule) {
                result = with_function(&result, rule, &wanted);
            } else if !code::is_own(&self.code, rule) {
                result = with_function(&result, rule, &needed_for(&switched.code, rule));
            }
        }
        result
    }

    /// Makes the lines of a function agree with `off`. The function would override their mistakes, so its text must leave out
    /// all lines that are off. A function is not needed if mistakes are enough.
    fn rewrite(&mut self, rule: Rule, off: LineSet) {
        let lines = LineSet::of_function(rule);
        for (mistake, shared) in lines.iter().filter_map(shared_mistake) {
            if self.settings.makes(mistake) {
                self.settings.mistakes = self.settings.mistakes.without(mistake);
                for other in shared.into_iter().filter_map(Line::function) {
                    self.rewrite(other, off);
                }
            }
        }
        if code::is_own(&self.code, rule) {
            return;
        }
        let mut needs_function = false;
        for line in lines.iter() {
            match line.switch() {
                Switch::Mistake(mistake) => {
                    self.settings.mistakes = self.settings.mistakes.switched(mistake, off.contains(line));
                }
                _ => needs_function |= off.contains(line),
            }
        }
        let function = if needs_function { function_without(rule, off) } else { String::new() };
        self.code = with_function(&self.code, rule, &function);
    }
}
