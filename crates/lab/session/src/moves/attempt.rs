//! An attempt at a challenge. Each press changes the list of the reader's actions, and [`Challenge::play`] turns this list
//! into a branch. Nothing else is stored, so the branch and the verdict cannot differ from the actions.

use std::rc::Rc;

use recraft_lesson::{Press, Spot, Verb};
use recraft_protocol::types::NodeSet;
use recraft_scenario::moves::{AttemptRun, Challenge, Ending, cut_around, presses};
use recraft_scenario::task::ActionKind;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use super::tools::{Reach, side_of, with_node_switched};
use super::{Attempt, MoveStep, Moves, Rewind};
use crate::Session;

impl Session {
    /// Makes the run on the stage a toy without captions. It must be at the start of this challenge.
    pub fn play_toy(&mut self, toy: &Rc<Challenge>) {
        self.moves = Moves { toy: Some(toy.clone()), ..Moves::default() };
        self.replay(toy, Vec::new(), toy.begins().at_us);
    }

    /// Gives the toy the setup of a saved run, which can have another seed, chance or edition. The lab's own steps would not
    /// fit the run otherwise.
    pub(crate) fn fit_toy_to(&mut self, setup: &Setup) {
        if let Some(toy) = &self.moves.toy {
            self.moves.toy = toy.with_setup(setup.clone()).map(Rc::new);
        }
    }

    /// The reader's actions up to the present moment.
    pub(super) fn actions(&self) -> &[TimedCommand] {
        if !self.is_in_attempt() {
            return &[];
        }
        let actions = &self.moves.attempt.actions;
        &actions[..actions.partition_point(|timed| timed.at_us <= self.world().now_us())]
    }

    /// Whether the main button shows the solution. After a win, and in a toy, it leads on.
    pub(super) fn can_show(&self, challenge: &Challenge) -> bool {
        let has_solution = challenge.solution().is_ok_and(|actions| !actions.is_empty());
        let has_seen_it = self.shows_solution() && self.ending().is_some();
        has_solution && !challenge.is_toy() && !has_seen_it && !self.has_won(challenge)
    }

    /// Whether the attempt has reached the goal, also while the reader watches it again.
    pub(super) fn has_won(&self, challenge: &Challenge) -> bool {
        let wins = self.outlook().is_some_and(|outlook| outlook.ending == Ending::Won);
        (wins && self.moves.attempt.has_ended) || self.has_rule_on(challenge)
    }

    pub(super) fn shows_solution(&self) -> bool {
        self.is_in_attempt() && self.moves.attempt.is_solution
    }

    /// The reader's own actions, if they have just won a challenge with them.
    pub fn winning_actions(&self) -> Option<&[TimedCommand]> {
        let has_won = self.is_in_attempt() && self.ending() == Some(&Ending::Won);
        if has_won && !self.shows_solution() { Some(self.actions()) } else { None }
    }

    /// Whether the next press begins a new attempt. One that only rests goes on, as long as it has actions left.
    pub(super) fn starts_again(&self, challenge: &Challenge) -> bool {
        let only_watched = self.actions().is_empty() && !challenge.is_toy();
        match self.ending() {
            Some(Ending::Never(_) | Ending::TimeIsUp) => true,
            Some(Ending::Rests) => only_watched || self.actions().len() >= challenge.actions_max(),
            Some(Ending::Won) | None => false,
        }
    }

    /// The actions to which the next press adds, and the time at which it does so. A new attempt keeps the cut and the rule.
    fn basis(&self, challenge: &Challenge) -> Basis {
        if !self.starts_again(challenge) {
            return Basis { actions: self.actions().to_vec(), at_us: self.world().now_us() };
        }
        let at_us = challenge.begins().at_us;
        let cut = place_of_cut(self.actions());
        let mut actions = Vec::new();
        for (place, timed) in self.actions().iter().enumerate() {
            if Some(place) == cut || is_rule(timed) {
                actions.push(TimedCommand { at_us, command: timed.command.clone() });
            }
        }
        Basis { actions, at_us }
    }

    pub(super) fn presses_in_challenge(&self, challenge: &Challenge) -> Vec<Press> {
        if self.has_won(challenge) {
            return Vec::from_iter(self.press_of_rule_switch(challenge));
        }
        if self.shows_solution() {
            return Vec::new();
        }
        let Basis { actions, .. } = self.basis(challenge);
        let world = if self.starts_again(challenge) { challenge.world() } else { self.world() };
        let can_add = actions.len() < challenge.actions_max();
        let cut = place_of_cut(&actions).map(|place| side_of(&actions[place].command));
        let mut all = self.presses_of_tool(&Reach { world, task: challenge.task(), cut, can_add });
        for TimedCommand { command, .. } in challenge.solution().unwrap_or_default() {
            let kind = ActionKind::of(command);
            let is_written_by_author =
                !kind.has_gesture() || matches!(kind, ActionKind::Write | ActionKind::Read);
            let is_given = actions.iter().any(|own| own.command == *command);
            let is_possible =
                if kind == ActionKind::Settings { is_given || can_add } else { can_add && !is_given };
            if is_written_by_author && is_possible && challenge.task().allows(kind) {
                for press in presses(command, challenge.world()) {
                    // A client sends its requests one after the other.
                    if press.spot == Spot::Button || all.iter().all(|other| other.spot != press.spot) {
                        all.push(press);
                    }
                }
            }
        }
        all
    }

    pub(super) fn step_challenge(&mut self, step: MoveStep, challenge: &Challenge) {
        match step {
            // Another action would silently switch the rule off again.
            MoveStep::Cut(_) | MoveStep::Give(_) if self.has_rule_on(challenge) => self.moves.misses += 1,
            MoveStep::Press(spot) => {
                let Some(press) = self.press_at(spot) else { return };
                if spot == Spot::Rule {
                    self.switch_rule(challenge);
                } else if let (Verb::CutOff | Verb::Reconnect, Spot::Node(node)) = (press.verb, spot) {
                    let Basis { actions, .. } = self.basis(challenge);
                    let side = place_of_cut(&actions).map(|place| side_of(&actions[place].command));
                    self.cut_in_challenge(with_node_switched(side, node), challenge);
                } else {
                    self.give_in_challenge(press.command, challenge);
                }
            }
            MoveStep::Cut(side) if challenge.task().allows(ActionKind::Partition) => {
                self.cut_in_challenge(side, challenge);
            }
            MoveStep::Give(command @ Command::Partition { .. }) => {
                let mut world = challenge.world().clone();
                if world.command(command).is_ok() {
                    self.cut_in_challenge(smallest_side(&world), challenge);
                }
            }
            MoveStep::Give(command) => self.give_in_challenge(command, challenge),
            MoveStep::Run => self.run_challenge(challenge),
            MoveStep::Undo => self.undo_in_challenge(challenge),
            MoveStep::Hint => {
                let hint = &mut self.moves.attempt.hint;
                // After the last hint, the first one comes again.
                *hint = *hint % challenge.task().hints.len().max(1) + 1;
            }
            MoveStep::ShowMe if self.shows_solution() && self.playback.is_moving() => self.skip_to_end(),
            MoveStep::ShowMe => {
                self.replay(
                    challenge,
                    challenge.solution().unwrap_or_default().to_vec(),
                    challenge.begins().at_us,
                );
                self.moves.attempt.is_solution = true;
                self.run_to_end();
            }
            MoveStep::WatchAgain if self.has_begun_attempt() => {
                self.go_back(challenge.begins());
                self.run_to_end();
            }
            _ => {}
        }
    }

    fn give_in_challenge(&mut self, command: Command, challenge: &Challenge) {
        let Basis { mut actions, mut at_us } = self.basis(challenge);
        if matches!(command, Command::SetSettings { .. }) {
            // The rule holds for the whole attempt, so that starts again.
            at_us = challenge.begins().at_us;
            let was_switched = actions.iter().any(|own| own.command == command);
            actions = place_of_cut(&actions)
                .map(|place| TimedCommand { at_us, ..actions[place].clone() })
                .into_iter()
                .collect();
            if !was_switched {
                actions.insert(0, TimedCommand { at_us, command });
            }
        } else {
            let world = if self.starts_again(challenge) { challenge.world() } else { self.world() };
            if let Err(error) = world.clone().command(command.clone()) {
                return self.explain(Err(recraft_history::NotDone::Refused(error)));
            }
            actions.push(TimedCommand { at_us, command });
        }
        self.try_actions(challenge, actions, at_us);
    }

    /// Makes a cut, or changes the present one from its moment. A side without nodes takes it back.
    fn cut_in_challenge(&mut self, side: NodeSet, challenge: &Challenge) {
        let Basis { mut actions, mut at_us } = self.basis(challenge);
        let mut of_same_moment = Vec::new();
        if let Some(index) = place_of_cut(&actions) {
            at_us = actions[index].at_us;
            of_same_moment = actions.split_off(index + 1);
            of_same_moment.retain(|timed| timed.at_us == at_us);
            actions.truncate(index);
        }
        if !side.is_empty() && side != challenge.world().everyone() {
            let is_healed = actions.iter().any(|timed| timed.command == Command::Heal);
            let command = if is_healed {
                Command::Partition { groups: vec![side] }
            } else {
                cut_around(side, challenge.world())
            };
            actions.push(TimedCommand { at_us, command });
        }
        actions.extend(of_same_moment);
        self.try_actions(challenge, actions, at_us);
    }

    /// Shows the attempt with these actions at the time of the latest one. Time starts soon.
    fn try_actions(&mut self, challenge: &Challenge, actions: Vec<TimedCommand>, at_us: u64) {
        if actions.len() > challenge.actions_max() {
            self.complaint = Some(recraft_i18n::t!("You have no actions left. Undo one first.").into());
            return;
        }
        let has_acted = !actions.is_empty();
        let rewind = self.rewind_for(challenge, &actions);
        // Quick presses belong together, so the note about the first one stays.
        let is_same_moment = self.actions().last().is_some_and(|last| last.at_us == self.world().now_us());
        let earlier = if is_same_moment { self.moves.rewind } else { None };
        self.replay(challenge, actions, at_us);
        self.moves.rewind = rewind.or(earlier);
        // A toy has no goal for which presses must share a moment.
        if challenge.is_toy() {
            self.run_to_end();
        } else if has_acted {
            self.moves.clock.start_soon();
        }
    }

    /// What the reader loses if these actions replace those of the attempt.
    fn rewind_for(&self, challenge: &Challenge, actions: &[TimedCommand]) -> Option<Rewind> {
        if self.starts_again(challenge) {
            return Some(Rewind::NewAttempt);
        }
        let cut = place_of_cut(self.actions());
        for (index, timed) in self.actions().iter().enumerate() {
            let is_changed_on_purpose = Some(index) == cut || is_rule(timed);
            if !is_changed_on_purpose && !actions.contains(timed) {
                return Some(Rewind::ActionsUndone);
            }
        }
        None
    }

    fn run_challenge(&mut self, challenge: &Challenge) {
        if self.playback.is_moving() {
            return self.playback.pause();
        }
        if !self.has_begun_attempt() {
            self.replay(challenge, Vec::new(), challenge.begins().at_us);
        } else if self.ending().is_some() && challenge.is_toy() {
            // A toy has no end, so Play shows some more of its rest.
            let until_us = self.world().now_us();
            self.moves.clock.extend_rest(until_us);
        } else if self.ending().is_some() {
            self.go_back(challenge.begins());
        }
        self.run_to_end();
    }

    fn undo_in_challenge(&mut self, challenge: &Challenge) {
        if self.has_rule_on(challenge) {
            self.switch_rule(challenge);
            return self.skip_to_end();
        }
        let mut actions = self.actions().to_vec();
        match actions.pop() {
            Some(last) if !actions.is_empty() && !self.shows_solution() => {
                self.replay(challenge, actions, last.at_us);
            }
            _ => self.leave_attempt(),
        }
    }

    /// Puts the attempt with these actions on the stage, paused at this time.
    fn replay(&mut self, challenge: &Challenge, actions: Vec<TimedCommand>, at_us: u64) {
        let AttemptRun { commands, outlook } = challenge.play(&actions);
        self.moves.rewind = None;
        self.open_challenge_branch(challenge, challenge.begins(), &commands);
        if !self.is_in_attempt() {
            return;
        }
        let attempt = &mut self.moves.attempt;
        attempt.actions = actions;
        attempt.is_solution = false;
        attempt.has_ended = false;
        self.history.play_to(at_us.min(outlook.end_us));
        self.expect(outlook);
        self.catch_up_with_cursor();
    }

    pub(crate) fn attempt_to_save(&self) -> Attempt {
        let attempt = &self.moves.attempt;
        if attempt.branch.is_some() || attempt.hint > 0 { attempt.clone() } else { Attempt::default() }
    }

    /// Takes a saved attempt, and finds its end again. The outlook is not stored, because its texts have a language.
    pub(crate) fn restore_attempt(&mut self, attempt: Attempt) {
        // Without its captions, the branch of an attempt is an ordinary one.
        let has_move = self.has_lesson() || self.moves.toy.is_some();
        self.moves.attempt = if has_move { attempt } else { Attempt::default() };
        self.moves.clock = super::Clock::default();
        if let Some(super::Open::Challenge(challenge)) = self.open_move()
            && self.is_in_attempt()
        {
            let actions = &self.moves.attempt.actions;
            let run = if self.has_rule_on(&challenge) {
                challenge.play_with_rules_on(actions)
            } else {
                challenge.play(actions)
            };
            self.expect(run.outlook);
        }
    }

    /// Shows the next hint after an attempt that is certainly wrong.
    pub(super) fn notice_end_of_attempt(&mut self) {
        if !self.is_in_attempt() || self.moves.attempt.has_ended {
            return;
        }
        let (Some(_), Some(super::Open::Challenge(challenge))) = (self.ending(), self.open_move()) else {
            return;
        };
        // With fewer presses than the solution, the reader may be on the right way.
        let needed = count_presses(challenge.solution().unwrap_or_default(), &challenge);
        let is_wrong = self.starts_again(&challenge) && count_presses(self.actions(), &challenge) >= needed;
        let attempt = &mut self.moves.attempt;
        attempt.has_ended = true;
        if is_wrong {
            attempt.hint = (attempt.hint + 1).min(challenge.task().hints.len());
        }
    }
}

struct Basis {
    actions: Vec<TimedCommand>,
    at_us: u64,
}

/// How many presses these actions need. A cut needs one for each node on its smaller side.
fn count_presses(actions: &[TimedCommand], challenge: &Challenge) -> usize {
    actions.iter().map(|timed| presses(&timed.command, challenge.world()).len()).sum()
}

const fn is_rule(timed: &TimedCommand) -> bool {
    matches!(timed.command, Command::SetSettings { .. })
}

/// The place of the reader's cut among their actions, unless they have healed it.
fn place_of_cut(actions: &[TimedCommand]) -> Option<usize> {
    let place = actions
        .iter()
        .rposition(|timed| matches!(timed.command, Command::Partition { .. } | Command::Heal))?;
    if actions[place].command == Command::Heal { None } else { Some(place) }
}

fn smallest_side(world: &World) -> NodeSet {
    world.partition().unwrap_or_default().iter().min_by_key(|side| side.len()).cloned().unwrap_or_default()
}
