//! The reader's moves: one press on the stage is one action, without a form.
//!
//! A move is open at a caption that begins with `your move`, on the first screen, and in a task that needs no forms. The page
//! asks for the [presses](Session::presses) that are possible, and makes a button of each.
//!
//! | File | Job |
//! | --- | --- |
//! | `guided` | the reader gives the next commands of the script |
//! | `attempt` | the reader tries a challenge on a branch, which goes when the story goes on |
//! | `flashback` | a challenge that starts from an earlier state has its branch before the first press |
//! | `rule_switch` | after a win, the same attack against the correct rule |
//! | `task` | the same presses in a task, whose run is the reader's work |
//! | `tools` | which presses the allowed actions give |
//! | `rules` | which commands count as moves, as plain data for `crate::input` |
//! | `clock` | time waits for the reader, runs, and rests |
//! | `card` | what the page shows |

mod attempt;
mod card;
mod clock;
mod flashback;
mod guided;
mod rule_switch;
mod rules;
mod task;
mod tools;

use std::rc::Rc;

use recraft_history::{BranchId, Moment};
use recraft_lesson::{Press, Spot, Verb, YourMove};
use recraft_protocol::types::NodeSet;
use recraft_scenario::moves::Challenge;
use recraft_scenario::task::ActionKind;
use recraft_sim::codec_of_record;
use recraft_sim::command::{Command, TimedCommand};

use super::{ReaderState, Session};

use clock::Clock;

pub use card::{ChallengeCard, MoveCard, MoveKind, Outcome};
pub use rules::MoveRules;
pub use tools::{Tool, buttons_max};

/// What the reader does in a move.
#[derive(Clone, Debug, PartialEq)]
pub enum MoveStep {
    /// A press on the stage. If nothing can be pressed there, it is a miss.
    Press(Spot),
    /// A command from a button below the picture, from a key or from a panel.
    Give(Command),
    /// A drawn line, with the nodes on its smaller side.
    Cut(NodeSet),
    /// A press beside all targets.
    Miss,
    Choose(Tool),
    /// Let time run, or pause it.
    Run,
    /// Time does not start by itself after the latest press.
    Wait,
    Undo,
    Hint,
    /// Play the solution. If it is playing, go to its end.
    ShowMe,
    WatchAgain,
}

#[derive(Default)]
pub(super) struct Moves {
    /// The challenge of the first screen, which has no captions.
    toy: Option<Rc<Challenge>>,
    attempt: Attempt,
    clock: Clock,
    /// The tool that the reader has chosen. Without one, it is the first that the move allows.
    tool: Option<Tool>,
    /// How often the reader has pressed something else than a target.
    misses: u32,
    rewind: Option<Rewind>,
}

/// Why the latest press has taken back earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rewind {
    NewAttempt,
    /// It has changed a cut or a rule from an earlier moment on.
    ActionsUndone,
}

/// What the reader has done at one caption.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Attempt {
    /// The place of the caption.
    place: usize,
    /// The branch that shows it. `None` until the reader has acted.
    branch: Option<BranchId>,
    /// In a guided move: the places of the presses that are done.
    pressed: Vec<usize>,
    /// In a challenge: the reader's commands, in order of time.
    actions: Vec<TimedCommand>,
    /// Whether the actions are those of the solution.
    is_solution: bool,
    /// Whether the reader has seen its end.
    has_ended: bool,
    /// The number of the shown hint, from 1.
    hint: usize,
}

codec_of_record!(Attempt { place, branch, pressed, actions, is_solution, has_ended, hint });

impl Attempt {
    pub(super) const fn has_begun(&self) -> bool {
        self.branch.is_some()
    }
}

/// The move that is open.
enum Open {
    Guided(Vec<Press>),
    Challenge(Rc<Challenge>),
    Task,
}

impl Session {
    fn open_move(&self) -> Option<Open> {
        if let Some(toy) = &self.moves.toy {
            return Some(Open::Challenge(toy.clone()));
        }
        if self.has_chosen_node() {
            return None;
        }
        if self.has_task() {
            return if self.is_task_by_hand() { Some(Open::Task) } else { None };
        }
        let player = self.player.as_ref()?;
        let beat = player.beat()?;
        let stands_there = self.on_script() && !self.playback.is_moving() && self.history.moment() == beat.at;
        if !stands_there && !self.is_in_attempt() {
            return None;
        }
        match beat.your_move()? {
            YourMove::Guided(presses) if presses.is_empty() => None,
            YourMove::Guided(presses) => Some(Open::Guided(presses.clone())),
            YourMove::Challenge | YourMove::Flashback(_) => player.challenge().map(Open::Challenge),
        }
    }

    /// Whether the stage shows the branch of an attempt. For the reader, it is a part of the story.
    pub fn is_in_attempt(&self) -> bool {
        self.moves.attempt.branch == Some(self.history.branch().id())
    }

    /// Whether the reader has acted in the open move, or has let its time run.
    pub fn has_begun_attempt(&self) -> bool {
        self.is_in_attempt() && !self.waits_at_flashback()
    }

    /// `None` unless a guided move or a challenge is open.
    pub(super) fn state_of_move(&self) -> Option<ReaderState> {
        let has_begun = self.has_begun_attempt();
        match self.open_move()? {
            Open::Guided(_) => Some(ReaderState::GuidedMove { has_begun }),
            Open::Challenge(_) if self.moves.toy.is_some() => Some(ReaderState::FirstScreen),
            Open::Challenge(challenge) => {
                Some(ReaderState::Challenge { has_begun, can_show: self.can_show(&challenge) })
            }
            Open::Task => None,
        }
    }

    /// Whether a press on the stage is a move, or else a miss. That is also so while the run plays on after a guided move.
    pub fn takes_presses(&self) -> bool {
        match self.open_move() {
            Some(Open::Task) => self.can_act_in_task(),
            Some(_) => true,
            None => self.plays_guided_move(),
        }
    }

    /// What the reader can press now.
    pub fn presses(&self) -> Vec<Press> {
        match self.open_move() {
            Some(Open::Guided(presses)) => self.guided_move(presses).open_presses(),
            Some(Open::Challenge(challenge)) => self.presses_in_challenge(&challenge),
            Some(Open::Task) => self.presses_in_task(),
            None => Vec::new(),
        }
    }

    /// Whether a line on the stage cuts the network, without the scissors.
    pub fn takes_lines(&self) -> bool {
        match self.open_move() {
            Some(Open::Guided(presses)) => presses.iter().any(|press| press.verb == Verb::CutOff),
            Some(Open::Challenge(challenge)) => challenge.task().allows(ActionKind::Partition),
            Some(Open::Task) => self.can_act_in_task() && self.tools().contains(&Tool::CutOff),
            None => false,
        }
    }

    pub(super) fn step_move(&mut self, step: MoveStep) {
        let Some(open) = self.open_move() else { return };
        match (step, open) {
            (MoveStep::Miss, _) => self.moves.misses += 1,
            (MoveStep::Choose(tool), _) => self.moves.tool = Some(tool),
            (MoveStep::Wait, _) => self.moves.clock.wait(),
            (step, Open::Guided(presses)) => self.step_guided(&step, &self.guided_move(presses)),
            (step, Open::Challenge(challenge)) => self.step_challenge(step, &challenge),
            (step, Open::Task) => self.step_in_task(step),
        }
    }

    /// The possible press at a spot. If there is none, this counts a miss.
    fn press_at(&mut self, spot: Spot) -> Option<Press> {
        let press = self.presses().into_iter().find(|press| press.spot == spot);
        if press.is_none() {
            self.moves.misses += 1;
        }
        press
    }

    /// Opens a branch with these commands at the caption, in the place of the last attempt.
    fn open_attempt_branch(&mut self, at: Moment, commands: &[TimedCommand]) {
        self.playback.pause();
        let before = self.history.branch().id();
        // A toy has no script to which it returns.
        let is_replaced = self.is_in_attempt() || self.moves.toy.is_some();
        self.history.seek(at);
        let done = self.history.branch_off(commands);
        if done.is_err() {
            return self.explain(done);
        }
        self.moves.attempt.branch = Some(self.history.branch().id());
        if is_replaced {
            self.history.remove(before);
        }
    }

    /// The same for a challenge. `at` is a moment of its run, which the story does not have after a flashback's fork.
    fn open_challenge_branch(&mut self, challenge: &Challenge, at: Moment, commands: &[TimedCommand]) {
        let fork = at.min(challenge.fork());
        let way = &challenge.run().commands[fork.given..at.given];
        self.open_attempt_branch(fork, &[way, commands].concat());
    }

    /// Time runs back to the caption. The hint stays.
    pub fn leave_attempt(&mut self) {
        if !self.is_in_attempt() || self.moves.toy.is_some() {
            return;
        }
        let Attempt { place, branch, hint, .. } = std::mem::take(&mut self.moves.attempt);
        self.moves.attempt = Attempt { place, hint, ..Attempt::default() };
        self.moves.clock = Clock::default();
        self.moves.rewind = None;
        self.come_back();
        if let Some(branch) = branch {
            self.history.remove(branch);
        }
    }

    /// A command that is no move turns the attempt into an ordinary branch.
    pub(super) fn give_up_attempt(&mut self) {
        if self.is_in_attempt() {
            let Attempt { place, hint, .. } = self.moves.attempt;
            self.moves.attempt = Attempt { place, hint, ..Attempt::default() };
        }
    }

    /// Call this when the cursor has moved.
    pub(super) fn follow_moves(&mut self) {
        if let Some(place) = self.player.as_ref().map(|player| player.reading.place)
            && self.has_lesson()
            && place != self.moves.attempt.place
        {
            self.moves = Moves { attempt: Attempt { place, ..Attempt::default() }, ..Moves::default() };
        }
        self.notice_end_of_attempt();
    }
}
