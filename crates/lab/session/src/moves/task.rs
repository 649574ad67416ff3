//! Presses in a task. Each gives an ordinary command, so the judge and the hand-in see the same run as after a form.

use recraft_history::Moment;
use recraft_lesson::{Press, Spot, Verb};
use recraft_protocol::types::NodeSet;
use recraft_scenario::moves::{Ending, Outlook, cut_around};
use recraft_scenario::task::{ActionKind, Task};
use recraft_sim::command::{Command, TimedCommand};

use super::MoveStep;
use super::tools::{Reach, buttons_max, has_one_request, side_of, with_node_switched};
use crate::Session;

/// Whether presses are enough for a task. Changes of the members need a form: one action can add and remove several nodes.
fn is_by_hand(task: &Task) -> bool {
    let has_press = |kind: &ActionKind| match kind {
        ActionKind::Members => false,
        ActionKind::Write | ActionKind::Read => has_one_request(task),
        // Single links stay for the panels. A cut around nodes does the usual work.
        ActionKind::Cut => task.allows(ActionKind::Partition),
        kind => kind.has_gesture(),
    };
    !task.allowed.is_empty() && task.allowed.iter().all(has_press)
}

impl Session {
    /// Whether the task on the stage needs no forms.
    pub fn is_task_by_hand(&self) -> bool {
        self.task.as_ref().is_some_and(|player| is_by_hand(player.judge.task()))
    }

    /// How many buttons the task on the stage can have below its instruction.
    pub fn buttons_of_task(&self) -> usize {
        self.task.as_ref().map_or(0, |player| buttons_max(player.judge.task(), &[], self.world()))
    }

    pub(super) fn can_act_in_task(&self) -> bool {
        let Some(player) = &self.task else { return false };
        !player.verdict.is_solved() && !self.shows_replay() && self.history.moment() >= player.judge.begins()
    }

    /// Whether time can pass in the reader's attempt, which has neither succeeded nor failed.
    pub(super) fn can_run_task(&self) -> bool {
        self.can_act_in_task() && self.task.as_ref().is_some_and(|player| player.verdict.faults.is_empty())
    }

    /// The side that the reader has cut off with their latest action.
    fn latest_cut(&self) -> Option<NodeSet> {
        let last = &self.latest_action_in_task()?.command;
        if matches!(last, Command::Partition { .. }) { Some(side_of(last)) } else { None }
    }

    pub(super) fn presses_in_task(&self) -> Vec<Press> {
        let Some(player) = &self.task else { return Vec::new() };
        if !self.can_act_in_task() {
            return Vec::new();
        }
        let task = player.judge.task();
        let can_add = task.actions_left(&player.verdict) != Some(0) && player.verdict.faults.is_empty();
        self.presses_of_tool(&Reach { world: self.world(), task, cut: self.latest_cut(), can_add })
    }

    pub(super) fn step_in_task(&mut self, step: MoveStep) {
        match step {
            MoveStep::Press(spot) => {
                let Some(press) = self.press_at(spot) else { return };
                if let (Verb::CutOff | Verb::Reconnect, Spot::Node(node)) = (press.verb, spot) {
                    self.cut_in_task(with_node_switched(self.latest_cut(), node));
                } else {
                    self.give_in_task(press.command);
                }
            }
            MoveStep::Cut(side) => self.cut_in_task(side),
            MoveStep::Give(command) => self.give_in_task(command),
            MoveStep::Run => self.run_task(),
            _ => {}
        }
    }

    fn give_in_task(&mut self, command: Command) {
        self.playback.pause();
        let given = self.history.moment().given;
        self.give(command);
        if self.history.moment().given > given && self.can_act_in_task() {
            self.moves.clock.start_soon();
        }
    }

    /// Further presses change a cut from its moment, so that it stays one action.
    fn cut_in_task(&mut self, side: NodeSet) {
        if self.latest_cut().is_some()
            && let Some(before_cut) = self.history.before_last_command()
        {
            self.undo.replaces_latest =
                self.history.last_command().is_some_and(|cut| self.is_latest_change(&cut.command));
            self.playback.pause();
            self.history.seek(before_cut);
            let done = self.history.leave_out();
            self.explain(done.map(drop));
            self.catch_up_with_cursor();
        }
        if !side.is_empty() && side != self.world().everyone() {
            self.give_in_task(cut_around(side, self.world()));
        }
    }

    /// The outlook is not stored. Without it, an attempt that has ended would ask for Run again after a reload.
    pub(crate) fn recall_end_of_task(&mut self) {
        let (Some(player), Some(last)) = (&self.task, self.history.last_command()) else { return };
        let has_used_all = player.judge.task().actions_left(&player.verdict) == Some(0);
        if !has_used_all || !self.can_act_in_task() {
            return;
        }
        let mut history = self.history.clone();
        history.seek(Moment { at_us: last.at_us, ..history.moment() });
        self.expect(Outlook::of(history, &player.judge));
    }

    /// The latest command, unless it belongs to the start of the task.
    pub(super) fn latest_action_in_task(&self) -> Option<&TimedCommand> {
        if self.history.moment().given <= self.task_begins()?.given {
            return None;
        }
        self.history.last_command()
    }

    /// Whether the reader's latest action came from a form of an open task. The editor of rules has its own runs.
    fn has_acted_by_form(&self) -> bool {
        let Some(last) = self.latest_action_in_task() else { return false };
        let is_rule = ActionKind::of(&last.command) == ActionKind::Rules;
        !is_rule && !self.is_task_by_hand() && self.can_act_in_task()
    }

    /// Whether the reader has just written a rule with which the run reaches its goals.
    fn has_winning_rule(&self) -> bool {
        let is_rule = |last: &TimedCommand| ActionKind::of(&last.command) == ActionKind::Rules;
        self.latest_action_in_task().is_some_and(is_rule)
            && self.outlook_of_task().is_some_and(|outlook| outlook.ending == Ending::Won)
    }

    /// Lets time start soon after a command from a form, as it does after a press. `given` is the number of commands before it.
    pub(crate) fn follow_form_in_task(&mut self, given: usize) {
        if self.history.moment().given <= given || !(self.has_acted_by_form() || self.has_winning_rule()) {
            return;
        }
        if self.playback.glides_to().is_some() {
            // The run was on its way to an end that this command has changed.
            self.playback.pause();
        }
        if !self.playback.is_moving() {
            self.moves.clock.start_soon();
        }
    }

    /// Plays on to the place where time would have stopped by itself, so that a pause costs no attempt. Returns whether that
    /// place is still ahead.
    pub(crate) fn resume_task(&mut self) -> bool {
        if !self.has_acted_by_form() {
            return false;
        }
        if self.outlook().is_none() {
            let Some(outlook) = self.outlook_of_task() else { return false };
            self.expect(outlook);
        }
        let is_ahead = self.outlook().is_some_and(|outlook| outlook.end_us > self.world().now_us());
        if is_ahead {
            self.run_to_end();
        }
        is_ahead
    }

    pub(super) fn run_task(&mut self) {
        if self.playback.is_moving() {
            return self.playback.pause();
        }
        if let Some(outlook) = self.outlook_of_task() {
            self.expect(outlook);
            self.run_to_end();
        }
    }

    /// How far time runs from here. `None` if the task is over.
    fn outlook_of_task(&self) -> Option<Outlook> {
        let player = self.task.as_ref()?;
        if !self.can_run_task() {
            return None;
        }
        let outlook = Outlook::of(self.history.clone(), &player.judge);
        let can_act_again = player.judge.task().actions_left(&player.verdict) != Some(0);
        // Readers cannot fill in a form within milliseconds, so time stops where the next action is due.
        let stops = !self.is_task_by_hand() && can_act_again && outlook.ending != Ending::Won;
        match outlook.cue_us {
            Some(cue_us) if stops && cue_us < outlook.end_us => {
                Some(Outlook { busy_until_us: cue_us, end_us: cue_us, ending: Ending::Rests, ..outlook })
            }
            _ => Some(outlook),
        }
    }
}
