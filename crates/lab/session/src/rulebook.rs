//! The lines of the rulebook in a run: which are off, which nodes have just used, and how to switch them.

use recraft_explain::lines::uses;
use recraft_i18n::t;
use recraft_protocol::rules::Rule;
use recraft_protocol::types::NodeId;
use recraft_rules::book::{Line, LineSet, Protocol, Rulebook};
use recraft_scenario::task::ActionKind;
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::traffic::Timestamp;

use super::{Action, Session};

/// While time passes, a line stays lit for this long, in real microseconds.
const LIT_US: f64 = 1_000_000.0;

impl Session {
    /// The lines that are off or edited at this moment.
    pub fn rulebook(&self) -> Rulebook {
        Rulebook::of(self.world().settings(), self.world().changed_rules().map(|code| &**code))
    }

    /// The lines that the code of the run switches off or replaces.
    pub fn code_lines(&self) -> LineSet {
        let book = self.world().changed_rules().map_or_default(|code| code.rulebook());
        book.off.union(book.edited)
    }

    pub fn protocol(&self) -> Protocol {
        self.world().protocol()
    }

    /// The protocol after a change of its switches. A timer whose line is switched on gets the value back that it had last.
    pub fn switched(&self, change: impl FnOnce(&mut Protocol)) -> Protocol {
        let now = self.protocol();
        let mut wanted = now.clone();
        change(&mut wanted);
        let was_off = self.rulebook().off;
        let is_off = wanted.rulebook().off;
        let given = self.history.branch().commands().take(self.history.moment().given);
        let changes = given.filter_map(|timed| match timed.command {
            Command::SetSettings { settings } => Some(settings),
            _ => None,
        });
        for earlier in [self.world().setup().settings].into_iter().chain(changes) {
            // A value fits only if the reader has not chosen another timeout since.
            if earlier.timing.election.min_us != now.settings.timing.election.min_us {
                continue;
            }
            let off = Rulebook::of(&earlier, None).off;
            let comes_back = |line| was_off.contains(line) && !is_off.contains(line) && !off.contains(line);
            if comes_back(Line::RandomTimeout) {
                wanted.settings.timing.election = earlier.timing.election;
            }
            if comes_back(Line::Heartbeats) {
                wanted.settings.timing.heartbeat_us = earlier.timing.heartbeat_us;
            }
        }
        wanted
    }

    /// The commands that make the nodes follow `wanted` from now on.
    pub fn commands_for(&self, wanted: Protocol) -> Vec<Command> {
        let now = self.protocol();
        let mut commands = Vec::new();
        if wanted.settings != now.settings {
            commands.push(Command::SetSettings { settings: wanted.settings });
        }
        if wanted.code != now.code {
            commands.push(Command::SetRules { text: wanted.code });
        }
        commands
    }

    /// The same as actions, for one press.
    pub fn actions_for(&self, wanted: Protocol) -> Vec<Action> {
        self.commands_for(wanted).into_iter().map(Action::Do).collect()
    }

    /// The function that the task asks the reader to write.
    pub fn asked_rule(&self) -> Option<Rule> {
        let Some(task) = &self.task else { return self.origin.attempted_rule };
        task.judge.task().goals.iter().find_map(|goal| goal.condition.rule())
    }

    /// Why the lines and their lights would give an answer away. `None` if the reader may see them.
    pub fn why_lines_are_hidden(&self) -> Option<&'static str> {
        if self.asked_rule().is_some() {
            return Some(t!("The rules stay hidden while you write one."));
        }
        let card = self.lesson();
        if card.as_ref().is_some_and(super::LessonCard::hides_mistake) {
            return Some(t!("Finish the puzzle first. The rules would show its mistake."));
        }
        let asks =
            card.is_some_and(|card| card.is_open() || (card.lesson.script.is_level() && !card.is_over()));
        if asks || self.sees_only_own_node() {
            return Some(t!("The rules stay hidden until you have answered."));
        }
        None
    }

    /// Why a task does not let the reader switch lines.
    pub fn why_lines_are_locked(&self) -> Option<String> {
        self.task_refuses(ActionKind::of(&Command::SetSettings { settings: *self.world().settings() }))
    }

    /// The lines that nodes have just acted under, each with the last such node. A line that is off or edited is never lit.
    pub fn lights(&self) -> Vec<(Line, NodeId)> {
        let mut used = uses(self.world(), self.lit_since());
        if !self.playback.is_moving() && !self.on_script() {
            let last_us = used.iter().map(|used| used.at.us).max();
            used.retain(|used| Some(used.at.us) == last_us);
        }
        let book = self.rulebook();
        used.retain(|used| !book.off.union(book.edited).contains(used.line));
        used.into_iter().map(|used| (used.line, used.node)).collect()
    }

    /// In a lesson, the lights show what has led to the caption. Otherwise they show the last second, or the last step.
    fn lit_since(&self) -> Timestamp {
        if let Some(since) = self.previous_caption() {
            return since;
        }
        if !self.playback.is_moving() {
            return Timestamp::default();
        }
        let speed = self.playback.auto.unwrap_or_else(|| self.playback.speed.factor());
        Timestamp { us: self.world().now_us().saturating_sub((speed * LIT_US) as u64), seq: 0 }
    }

    /// The point of the latest caption before the present moment.
    fn previous_caption(&self) -> Option<Timestamp> {
        if !self.on_script() {
            return None;
        }
        let now = self.history.moment();
        let beats = &self.player.as_ref()?.lesson.script.beats;
        let Some(before) = beats.iter().map(|beat| beat.at).rfind(|&at| at < now) else {
            return Some(Timestamp::default());
        };
        // The commands that follow a caption often have its time, so the time alone cannot tell what came after it.
        let mut later_commands = now.given - before.given;
        for event in self.world().events().rev() {
            if later_commands == 0 && event.at_us <= before.at_us {
                return Some(Timestamp { us: before.at_us, seq: event.seq });
            }
            if matches!(event.what, What::Commanded { .. } | What::CommandFailed { .. }) {
                later_commands = later_commands.saturating_sub(1);
            }
        }
        Some(Timestamp { us: before.at_us, seq: 0 })
    }
}
