//! A guided move: the reader gives the next commands of the script, in any order.
//!
//! The last press only lets the script go on. So the run is the same in each order, and later captions stay true. Until then, a
//! branch shows what the reader has pressed.

use recraft_lesson::{Press, Spot, Verb, YourMove};
use recraft_protocol::types::NodeSet;
use recraft_scenario::moves::cut_around;
use recraft_sim::command::{Command, TimedCommand};

use super::MoveStep;
use crate::Session;

/// The presses of a guided move, and how far the reader has come.
pub struct GuidedMove {
    pub(super) presses: Vec<Press>,
    /// The indexes of the presses that are done.
    pressed: Vec<usize>,
    everyone: NodeSet,
}

impl GuidedMove {
    fn open_indexes(&self) -> impl Iterator<Item = usize> {
        (0..self.presses.len()).filter(|index| !self.pressed.contains(index))
    }

    pub(super) fn open_presses(&self) -> Vec<Press> {
        self.open_indexes().map(|index| self.presses[index].clone()).collect()
    }

    /// The indexes of the open presses that a step of the reader makes.
    fn indexes_of(&self, step: &MoveStep) -> Vec<usize> {
        let mut open = self.open_indexes();
        match step {
            MoveStep::Press(spot) => {
                open.find(|index| self.presses[*index].spot == *spot).into_iter().collect()
            }
            MoveStep::Give(command) => {
                open.filter(|index| self.presses[*index].command == *command).collect()
            }
            MoveStep::Cut(side) => {
                let apart = cut_nodes(self.presses.iter());
                if *side == apart || self.everyone.without(side) == apart {
                    open.collect()
                } else {
                    Vec::new()
                }
            }
            _ => Vec::new(),
        }
    }

    pub(super) fn is_completed_by(&self, step: &MoveStep) -> bool {
        self.indexes_of(step).len() == self.open_indexes().count()
    }
}

impl Session {
    pub(super) fn guided_move(&self, presses: Vec<Press>) -> GuidedMove {
        let pressed = if self.is_in_attempt() { self.moves.attempt.pressed.clone() } else { Vec::new() };
        GuidedMove { presses, pressed, everyone: self.world().everyone() }
    }

    pub(super) fn step_guided(&mut self, step: &MoveStep, guided: &GuidedMove) {
        let mut pressed = guided.pressed.clone();
        match step {
            MoveStep::Undo => _ = pressed.pop(),
            MoveStep::Press(_) | MoveStep::Give(_) | MoveStep::Cut(_) => {
                let indexes = guided.indexes_of(step);
                if indexes.is_empty() {
                    self.moves.misses += 1;
                    return;
                }
                pressed.extend(indexes);
            }
            _ => return,
        }
        self.leave_attempt();
        if pressed.is_empty() {
            return;
        }
        let at = self.history.moment();
        let commands =
            self.commands_so_far(&pressed.iter().map(|index| &guided.presses[*index]).collect::<Vec<_>>());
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
    pub(crate) fn plays_guided_move(&self) -> bool {
        let your_move = self.player.as_ref().and_then(|player| player.beat()?.your_move());
        self.on_script() && self.playback.is_moving() && matches!(your_move, Some(YourMove::Guided(_)))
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
