//! A guided move: the reader gives the next commands of the script, in any order.
//!
//! The last press only lets the script go on. So the run is the same in each order, and later captions stay true. Until then, a
//! branch shows what the reader has pressed.

use recraft_history::lesson::{Press, Says, Spot, Verb, YourMove};
use recraft_protocol::types::NodeSet;
use recraft_script::moves::cut_around;
use recraft_sim::command::{Command, TimedCommand};

use crate::session::{Action, LessonStep, Session, Travel};

use super::MoveStep;

impl Session {
    /// The presses that are not done yet.
    pub(super) fn guided_presses(&self, all: Vec<Press>) -> Vec<Press> {
        let open = all.into_iter().enumerate().filter(|(place, _)| !self.is_pressed(*place));
        open.map(|(_, press)| press).collect()
    }

    fn is_pressed(&self, place: usize) -> bool {
        self.is_in_attempt() && self.moves.attempt.pressed.contains(&place)
    }

    /// The places of the open presses that a step of the reader makes.
    fn places_of(&self, step: &MoveStep, all: &[Press]) -> Vec<usize> {
        let mut open = (0..all.len()).filter(|place| !self.is_pressed(*place));
        match step {
            MoveStep::Press(spot) => open.find(|place| all[*place].spot == *spot).into_iter().collect(),
            MoveStep::Give(command) => open.filter(|place| all[*place].command == *command).collect(),
            MoveStep::Cut(side) => {
                let apart = cut_nodes(all.iter());
                if *side == apart || self.world().everyone().without(side) == apart {
                    open.collect()
                } else {
                    Vec::new()
                }
            }
            _ => Vec::new(),
        }
    }

    pub(super) fn as_guided_move(&self, all: &[Press], action: Action) -> Action {
        let step = match action {
            Action::Move(step) => step,
            Action::Do(command) if all.iter().any(|press| press.command == command) => {
                MoveStep::Give(command)
            }
            Action::TogglePlay if self.is_in_attempt() => return Action::Lesson(LessonStep::Next),
            Action::Lesson(LessonStep::Back) | Action::Travel(Travel::Undo) if self.is_in_attempt() => {
                MoveStep::Undo
            }
            other => return other,
        };
        let open = (0..all.len()).filter(|place| !self.is_pressed(*place)).count();
        if self.places_of(&step, all).len() == open {
            Action::Lesson(LessonStep::Next)
        } else {
            Action::Move(step)
        }
    }

    pub(super) fn step_guided(&mut self, step: &MoveStep, all: &[Press]) {
        let mut pressed = if self.is_in_attempt() { self.moves.attempt.pressed.clone() } else { Vec::new() };
        match step {
            MoveStep::Undo => _ = pressed.pop(),
            MoveStep::Press(_) | MoveStep::Give(_) | MoveStep::Cut(_) => {
                let places = self.places_of(step, all);
                if places.is_empty() {
                    self.moves.misses += 1;
                    return;
                }
                pressed.extend(places);
            }
            _ => return,
        }
        self.leave_attempt();
        if pressed.is_empty() {
            return;
        }
        let at = self.history.moment();
        let commands = self.commands_so_far(&pressed.iter().map(|place| &all[*place]).collect::<Vec<_>>());
        let timed: Vec<_> =
            commands.into_iter().map(|command| TimedCommand { at_us: at.at_us, command }).collect();
        self.open_attempt_branch(at, &timed);
        self.moves.attempt.pressed = pressed;
        self.play_to(at.at_us);
    }

    /// The commands that show these presses. A command that needs further presses is left out, but a cut grows node by node.
    fn commands_so_far(&self, pressed: &[&Press]) -> Vec<Command> {
        let is_whole = |press: &&&Press| {
            !matches!(press.verb, Verb::CutOff | Verb::Reconnect | Verb::Add | Verb::Remove)
        };
        let mut commands: Vec<Command> =
            pressed.iter().filter(is_whole).map(|press| press.command.clone()).collect();
        let apart = cut_nodes(pressed.iter().copied());
        let cut = pressed.iter().find(|press| press.verb == Verb::CutOff);
        match cut.map(|press| &press.command) {
            Some(Command::Partition { groups }) if groups.len() > 2 => {
                let so_far =
                    groups.iter().map(|side| side.iter().filter(|node| apart.contains(*node)).collect());
                let groups = so_far.filter(|side: &NodeSet| !side.is_empty()).collect();
                commands.push(Command::Partition { groups });
            }
            Some(_) => commands.push(cut_around(apart, self.world())),
            None => {}
        }
        commands
    }

    /// Whether the run is on its way from a guided move to the next caption.
    pub(in crate::session) fn plays_guided_move(&self) -> bool {
        let your_move = self.player.as_ref().and_then(|player| player.beat()?.your_move());
        self.on_script() && self.playback.is_moving() && matches!(your_move, Some(YourMove::Guided(_)))
    }

    /// Whether the script gives this command at once after the shown caption. Then the reader stays in the story if they give it.
    pub(super) fn is_next_in_script(&self, command: &Command) -> bool {
        let Some(card) = self.lesson() else { return false };
        if card.moving || card.side_road().is_some() {
            return false;
        }
        let now = self.history.moment();
        let is_at_once = self.history.next_command().is_some_and(|next| next.at_us == now.at_us);
        let stands_there = card.lesson.script.beats.get(card.place).is_some_and(|beat| beat.at == now);
        matches!(card.says(), Some(Says::Caption { .. }))
            && stands_there
            && is_at_once
            && card.lesson.script.next_command(card.place) == Some(command)
    }
}

/// The nodes that these presses cut off.
fn cut_nodes<'a>(presses: impl Iterator<Item = &'a Press>) -> NodeSet {
    let node = |press: &Press| match (press.verb, press.spot) {
        (Verb::CutOff, Spot::Node(node)) => Some(node),
        _ => None,
    };
    presses.filter_map(node).collect()
}
