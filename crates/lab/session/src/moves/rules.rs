//! Which commands belong to the story at this moment. Any other command leads off the script.

use std::rc::Rc;

use recraft_scenario::moves::Challenge;
use recraft_scenario::task::ActionKind;
use recraft_sim::command::Command;

use super::guided::GuidedMove;
use super::{MoveStep, Open};
use crate::Session;

pub enum MoveRules {
    None,
    /// The script gives this command at once after the shown caption.
    Scripted(Command),
    Guided(GuidedMove),
    Challenge(Rc<Challenge>),
}

impl MoveRules {
    pub fn allow(&self, command: &Command) -> bool {
        match self {
            Self::None => false,
            Self::Scripted(next) => next == command,
            Self::Guided(guided) => guided.presses.iter().any(|press| press.command == *command),
            Self::Challenge(challenge) => challenge.task().allows(ActionKind::of(command)),
        }
    }

    /// Whether this step makes the last press of a guided move.
    pub fn is_last_press(&self, step: &MoveStep) -> bool {
        matches!(self, Self::Guided(guided) if guided.is_completed_by(step))
    }
}

impl Session {
    pub fn move_rules(&self) -> MoveRules {
        match self.open_move() {
            Some(Open::Guided(presses)) => MoveRules::Guided(self.guided_move(presses)),
            Some(Open::Challenge(challenge)) => MoveRules::Challenge(challenge),
            Some(Open::Task) => MoveRules::None,
            None => self.scripted_command().map_or(MoveRules::None, MoveRules::Scripted),
        }
    }

    fn scripted_command(&self) -> Option<Command> {
        let card = self.lesson()?;
        let now = self.history.moment();
        let stands_there = card.lesson.script.beats.get(card.place)?.at == now;
        let is_at_once = self.history.next_command()?.at_us == now.at_us;
        if !stands_there || !is_at_once || card.side_road().is_some() {
            return None;
        }
        card.lesson.script.next_command(card.place).cloned()
    }
}
