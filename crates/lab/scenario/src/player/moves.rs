//! The player's part in the moves of a reader: it notes the presses of a guided move, and plays attempts at a challenge.

use std::cell::RefCell;

use recraft_lesson::{Shown, Spot, SymbolKind, Verb, YourMove};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::rng::Rng;
use recraft_sim::run::Run;
use recraft_sim::world::World;

use super::{Player, Telling};
use crate::model::{Instruction, Names, Scenario, Step};
use crate::moves::presses;
use crate::task::{ActionKind, Task};

/// The state from which the attempts at a challenge begin.
#[derive(Clone, Debug)]
pub(crate) struct Start {
    pub(crate) world: World,
    pub(crate) run: Run,
    pub(crate) names: Names,
    chance: Rng,
}

/// A guided move to which the next command can still belong.
#[derive(Clone, Copy, Debug)]
pub(super) struct OpenMove {
    /// The place of its caption among all that has been told.
    pub(super) caption: usize,
    /// The kind of its first command.
    pub(super) kind: Option<ActionKind>,
}

/// What the reader can press in a challenge is in the picture, even if its caption does not name it.
pub(super) fn show_targets(task: &Task, showing: &mut Vec<Shown>) {
    for action in &task.allowed {
        let kind = match action {
            ActionKind::Write | ActionKind::Read => SymbolKind::Clients,
            ActionKind::Drop => SymbolKind::Messages,
            ActionKind::TimeOut => SymbolKind::Timers,
            _ => continue,
        };
        if !showing.contains(&Shown::Kind(kind)) {
            showing.push(Shown::Kind(kind));
        }
    }
}

impl<'a> Player<'a> {
    /// Ends the open move, unless this step takes no time and tells nothing to the reader.
    pub(super) fn end_move_before(&mut self, instruction: &Instruction) {
        let belongs = match instruction {
            Instruction::Do { order, .. } => !order.takes_time(),
            Instruction::Name { .. } | Instruction::Expect(_) => true,
            _ => false,
        };
        if !belongs {
            self.open_move = None;
        }
    }

    /// Call this before a command is carried out.
    pub(super) fn add_to_move(&mut self, command: &Command) {
        let Some(OpenMove { caption, kind }) = self.open_move.take() else { return };
        let own_kind = ActionKind::of(command);
        let own = presses(command, &self.world);
        if own.is_empty() || kind.is_some_and(|kind| kind != own_kind) {
            return;
        }
        let Telling::Said { showing, your_move: Some(YourMove::Guided(all)), .. } =
            &mut self.told[caption].what
        else {
            return;
        };
        // What the reader must press is lit, and has its marks.
        for press in &own {
            let shown = match press.spot {
                Spot::Node(node) | Spot::Cut(node) => Some(Shown::Node(node)),
                Spot::Client(client) => Some(Shown::Client(client)),
                Spot::Message(_) => Some(Shown::Kind(SymbolKind::Messages)),
                Spot::Manager => Some(Shown::Kind(SymbolKind::Manager)),
                Spot::And => Some(Shown::Kind(SymbolKind::Votes)),
                Spot::Button | Spot::Rule => None,
            };
            let timers =
                if press.verb == Verb::EndTimer { Some(Shown::Kind(SymbolKind::Timers)) } else { None };
            for shown in shown.into_iter().chain(timers) {
                if !showing.contains(&shown) {
                    showing.push(shown);
                }
            }
        }
        all.extend(own);
        self.open_move = Some(OpenMove { caption, kind: Some(own_kind) });
    }

    pub(crate) fn start(&self) -> Start {
        let chance = self.chance.borrow().clone();
        Start { world: self.world.clone(), run: self.run.clone(), names: self.names.clone(), chance }
    }

    /// A player at the caption of a challenge. It has no steps of its own.
    pub(crate) fn from_start(scenario: &'a Scenario, start: &Start) -> Self {
        let Start { world, run, names, chance } = start.clone();
        Self {
            world,
            run,
            names,
            chance: RefCell::new(chance),
            next: scenario.steps.len(),
            ..Self::new(scenario)
        }
    }

    /// Takes the lab's own steps, while the actions of the reader come at their times. An action can prevent what a step waits
    /// for, or make its command impossible. That is no fault.
    pub(crate) fn play_meanwhile(&mut self, steps: &'a [Step], actions: &[TimedCommand], until_us: u64) {
        self.expect_commands(actions.to_vec());
        for step in steps {
            let now_us = self.world.now_us();
            let goes_on = match &step.instruction {
                Instruction::Until { condition, for_us, .. } => {
                    self.pass_until(condition, *for_us, until_us) == Ok(true)
                }
                Instruction::At(us) if *us > until_us => false,
                Instruction::After(us) | Instruction::AfterBetween(_, us) if now_us + us > until_us => false,
                _ => {
                    let _ = self.take_alone(step);
                    true
                }
            };
            if !goes_on {
                break;
            }
        }
        self.pass_to(actions.last().map_or(0, |last| last.at_us));
    }

    /// Plays up to this time. The later commands come when more time passes.
    pub(crate) fn catch_up(&mut self, commands: Vec<TimedCommand>, us: u64) {
        self.expect_commands(commands);
        self.pass_to(us);
    }

    fn pass_to(&mut self, us: u64) {
        // Only `stop` makes this fail, and an attempt has none.
        let _ = self.pass(us.max(self.world.now_us()), |_| false);
    }

    /// Takes a step that is not the next one of the scenario.
    pub(crate) fn take_alone(&mut self, step: &'a Step) -> Result<(), String> {
        self.take(step.line, &step.instruction)?;
        self.drop_as_ordered();
        Ok(())
    }
}
