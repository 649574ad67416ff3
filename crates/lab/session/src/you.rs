//! The user is a node: in a level, or in any run. The run stops when it is their turn.
//!
//! An answer is a command of the run. A wrong one starts a branch, and the steps that show its harm are commands of that branch. So
//! undo, links and the timeline need to know nothing about all this.
//!
//! # The way of an answer
//!
//! A *level* is a lesson whose questions are such turns. Its script has a *beat* for each question, and one for its right answer.
//! `crates/lab/scenario/src/player/turns.rs` makes these beats.
//!
//! 1. `World::next_turn` finds the [`Turn`]: the question and its right answer. [`Session::you_card`] gives them to the page, and
//!    `features::you::card` draws a button for each answer.
//! 2. A click or a key sends [`YouStep::Answer`], which [`Session::act`] passes on to `answer_turn`.
//! 3. In a level, the first choice counts for the score and the hand-in, like that of any lesson (`lesson/reading.rs`). After a
//!    right answer, the level only goes on with its next beat.
//! 4. A wrong answer in a level, and each answer in another run, becomes a [command](Turn::command) and is kept as a [`Choice`].
//!    When the message arrives or the timer runs out, it replaces one rule of the node (`world/turns.rs` in `recraft_sim`).
//! 5. A wrong answer leaves [`Event::AnsweredWrongly`]. `app/events.rs` passes it to `features::you`, which gives
//!    [`Session::answer_to_judge`] to a worker. The worker (`crates/apps/worker/src/serve.rs`) runs the search of
//!    `crates/lab/scenario/src/player/harm.rs`.
//! 6. The [`Finding`] comes back as `Msg::Harm`, to `hear_worker` in `features::you`. [`Session::show_harm`] adds its steps to the
//!    branch, and plays them.
//!
//! # The picture
//!
//! The script says whether a level asks in the ring (`Script::asks_in_ring`). [`Session::you_in_picture`] says how much the user
//! sees. In `recraft_scene`, `subject/of_run/reader.rs` then chooses what a turn is about, and `compose/decision` draws it.

use std::rc::Rc;

use recraft_explain::harm::Told;
use recraft_history::{BranchId, MarkKinds, Moment, StopReason};
use recraft_lesson::{Beat, BeatText};
use recraft_protocol::types::{Index, NodeId};
use recraft_scenario::harm::{Finding, Harm};
use recraft_scene::view::{self, Sees};
use recraft_sim::codec_of_record;
use recraft_sim::command::Command;
use recraft_sim::run::Run;
use recraft_sim::turn::{Answer, Turn};

use super::action::YouStep;
use super::{Event, Session};

/// How long the user watches each step of the harm, in real milliseconds.
const STEP_MS: f64 = 2_500.0;

/// The part of the session that this module keeps.
#[derive(Default)]
pub(crate) struct You {
    /// The node that the user has chosen to be. In a level, the script says it.
    pub(crate) chosen: Option<NodeId>,
    pub(crate) latest: Option<Choice>,
}

/// An answer of the user, and what follows from it. A level has beats for its right answers instead.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub turn: Rc<Turn>,
    pub answer: Answer,
    pub search: HarmSearch,
    /// Where the question was asked.
    asked: BranchMoment,
    /// Where the message has arrived. A wrong answer has another branch than its question.
    answered: BranchMoment,
    /// Whether the branch has the steps of the harm already, because a search has ended before.
    has_steps: bool,
}

/// A [`Choice`] as plain data. The question follows from the run. The search runs again, because its texts have a language.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SavedChoice {
    answer: Answer,
    asked: BranchMoment,
    answered: BranchMoment,
    has_steps: bool,
}

codec_of_record!(SavedChoice { answer, asked, answered, has_steps });
codec_of_record!(BranchMoment { branch, moment });

#[derive(Clone, Copy, Debug, PartialEq)]
struct BranchMoment {
    branch: BranchId,
    moment: Moment,
}

#[derive(Clone, Debug, PartialEq)]
pub enum HarmSearch {
    /// The answer was right.
    Needless,
    Running,
    Stopped,
    Done(Rc<Finding>),
}

/// A wrong answer whose harm is not known yet.
#[derive(Clone, Debug, PartialEq)]
pub struct WrongAnswer {
    /// The run, with the answer as its last command.
    pub run: Run,
    /// The node that has answered.
    pub node: NodeId,
    /// What the protocol would have answered.
    pub right: Answer,
}

/// What the page shows to a user who is a node.
#[derive(Clone, Debug, PartialEq)]
pub enum YouCard {
    /// No message needs a decision at the moment.
    Waiting {
        node: NodeId,
        plays: bool,
    },
    Turn(Rc<Turn>),
    /// `steps` is how many steps of the harm have been played to their end.
    Decided {
        choice: Choice,
        steps: usize,
    },
}

impl Choice {
    pub fn is_right(&self) -> bool {
        self.answer == self.turn.right
    }

    pub fn harms_clients(&self) -> bool {
        self.harm().is_some_and(|harm| harm.for_clients.is_some())
    }

    /// The harm that the search has found.
    pub fn harm(&self) -> Option<&Harm> {
        let HarmSearch::Done(finding) = &self.search else { return None };
        match &**finding {
            Finding::Harm(harm) => Some(harm),
            Finding::NotFound { .. } | Finding::OnlySlow => None,
        }
    }
}

impl Session {
    /// The node that the user is.
    pub fn you(&self) -> Option<NodeId> {
        if let Some(node) = self.you.chosen {
            return Some(node);
        }
        let player = self.player.as_ref()?;
        player.lesson.script.you_at(player.reading.place)
    }

    /// Whether the user has chosen to be a node, outside a level.
    pub const fn has_chosen_node(&self) -> bool {
        self.you.chosen.is_some()
    }

    fn branch_moment(&self) -> BranchMoment {
        BranchMoment { branch: self.history.branch().id(), moment: self.history.moment() }
    }

    /// The beat of a level at this distance from the shown one, if it is a turn.
    fn turn_beat(&self, later: usize) -> Option<&Beat> {
        if !self.on_script() {
            return None;
        }
        let player = self.player.as_ref()?;
        player.lesson.script.beats.get(player.reading.place + later).filter(|beat| beat.you().is_some())
    }

    /// The question that waits for the user. The run must stand still for it, and a level must be at its beat.
    fn turn(&self) -> Option<Turn> {
        if self.playback.is_moving() {
            return None;
        }
        let node = match self.you.chosen {
            Some(node) => node,
            None => self.turn_beat(0).filter(|beat| beat.at == self.history.moment())?.you()?,
        };
        self.world().next_turn(node)
    }

    /// Goes back to a turn of the level if the cursor is between it and its answer. Only its own moment shows its question.
    pub(crate) fn go_back_to_turn(&mut self) {
        self.show_beat_at_cursor();
        if let Some(beat) = self.turn_beat(0)
            && beat.at < self.history.moment()
        {
            self.history.seek(beat.at);
        }
    }

    pub(crate) fn save_choice(&self) -> Option<SavedChoice> {
        let &Choice { answer, asked, answered, has_steps, .. } = self.you.latest.as_ref()?;
        Some(SavedChoice { answer, asked, answered, has_steps })
    }

    /// Call this when the run and the lesson are back. `None` if the run no longer has that question.
    pub(crate) fn choice_of(&self, saved: &SavedChoice) -> Option<Choice> {
        let &SavedChoice { answer, asked, answered, has_steps } = saved;
        let mut history = self.history.clone();
        if !history.switch(asked.branch) {
            return None;
        }
        history.seek(asked.moment);
        let turn = history.world().next_turn(self.you()?)?;
        let search = if answer == turn.right { HarmSearch::Needless } else { HarmSearch::Running };
        Some(Choice { turn: Rc::new(turn), answer, search, asked, answered, has_steps })
    }

    /// The latest choice, if the stage shows it. A right one is shown only at its moment. A wrong one stays while its harm
    /// plays.
    fn shown_choice(&self) -> Option<&Choice> {
        let choice = self.you.latest.as_ref()?;
        let now = self.branch_moment();
        let is_shown = if choice.is_right() {
            now == choice.answered
        } else {
            now.branch == choice.answered.branch && now.moment >= choice.answered.moment
        };
        is_shown.then_some(choice)
    }

    /// Whether the page shows only what the user's node knows: at a turn, and in a level also on the way to it.
    pub fn sees_only_own_node(&self) -> bool {
        if self.shown_choice().is_some() {
            return false;
        }
        if self.turn().is_some() {
            return true;
        }
        let comes_to_turn = self.turn_beat(1).is_some() && self.you().is_some();
        // The reason for the last answer needs all nodes, even if the next turn follows at once.
        let explains_answer = || self.lesson().is_some_and(|card| !card.moving && !card.choices().is_empty());
        comes_to_turn && !explains_answer()
    }

    /// Whether the user is a node, and needs the logs. Outside a level, any turn can come next.
    pub fn decides_on_board(&self) -> bool {
        if self.you().is_none() {
            return false;
        }
        // Unless clients notice it, only the logs show harm.
        let shows_harm = self.shown_choice().is_some_and(|choice| choice.harm().is_some());
        let asks_in_ring = self
            .player
            .as_ref()
            .is_some_and(|player| player.lesson.script.asks_in_ring(player.reading.place));
        self.has_chosen_node() || shows_harm || !asks_in_ring
    }

    /// The node that the user is, and what the picture shows them.
    pub fn you_in_picture(&self) -> Option<view::You> {
        let node = self.you()?;
        let shows_answer = match self.shown_choice() {
            Some(choice) => choice.harm().is_none(),
            None => self.lesson().is_some_and(|card| matches!(card.says(), Some(BeatText::Answer { .. }))),
        };
        let sees = if self.sees_only_own_node() {
            Sees::OwnNode
        } else if shows_answer && !self.has_chosen_node() {
            Sees::Answer
        } else {
            Sees::Everything
        };
        Some(view::You { node, sees })
    }

    pub fn you_card(&self) -> Option<YouCard> {
        if let Some(choice) = self.shown_choice() {
            let all_steps = choice.harm().map_or(&[][..], |harm| &harm.steps);
            let steps = all_steps.iter().filter(|step| step.until_us <= self.world().now_us()).count();
            return Some(YouCard::Decided { choice: choice.clone(), steps });
        }
        if let Some(turn) = self.turn() {
            return Some(YouCard::Turn(Rc::new(turn)));
        }
        let node = self.you.chosen?;
        Some(YouCard::Waiting { node, plays: self.playback.is_playing() })
    }

    /// The index of the committed entry that the shown answer costs.
    pub fn overwritten_index(&self) -> Option<Index> {
        Some(self.shown_choice()?.harm()?.overwritten.as_ref()?.index)
    }

    /// Whether the stage shows harm that ends with what clients notice.
    pub fn shows_harm_to_clients(&self) -> bool {
        self.shown_choice().is_some_and(Choice::harms_clients)
    }

    /// How many simulated microseconds pass in a real millisecond of the harm. A short step needs as long to read as a long one.
    pub(crate) fn harm_pace(&self) -> Option<f64> {
        let choice = self.shown_choice()?;
        let steps = &choice.harm()?.steps;
        if self.playback.glides_to()? != steps.last()?.until_us {
            return None;
        }
        let mut from_us = choice.answered.moment.at_us;
        for step in steps {
            if step.until_us > self.world().now_us() {
                return Some((step.until_us - from_us) as f64 / STEP_MS);
            }
            from_us = step.until_us;
        }
        None
    }

    pub(crate) fn step_you(&mut self, step: YouStep) {
        match step {
            YouStep::Be(node) => {
                self.forget_choice();
                self.you.chosen = Some(node);
                self.select(None);
                self.playback.play();
            }
            YouStep::Stop => self.stop_being_a_node(),
            YouStep::Answer(place) => self.answer_turn(place),
            YouStep::Again => _ = self.ask_again(),
            YouStep::Other => self.give_other_answer(),
            YouStep::Watch => self.watch_harm(),
            YouStep::StopSearch => self.end_search(HarmSearch::Stopped),
            YouStep::GoOn => self.play_on_after_answer(),
        }
    }

    /// The violation that the card of a wrong answer tells.
    pub fn told_violation(&self) -> Option<Told> {
        let choice = self.shown_choice()?;
        Some(Told { property: choice.harm()?.property, since_us: choice.answered.moment.at_us })
    }

    pub(crate) fn stop_being_a_node(&mut self) {
        self.forget_choice();
        self.you.chosen = None;
    }

    fn forget_choice(&mut self) {
        self.end_search(HarmSearch::Stopped);
        self.you.latest = None;
    }

    /// `place` is the number of the answer among those of the turn.
    fn answer_turn(&mut self, place: usize) {
        if self.shown_choice().is_some() {
            return;
        }
        let Some(turn) = self.turn() else { return };
        let Some(&answer) = turn.answers().get(place) else { return };
        let is_right = answer == turn.right;
        let asked = self.branch_moment();
        let is_level = self.you.chosen.is_none();
        if is_level {
            self.commit_to_choice(place);
            if is_right {
                // The script of the level has this answer already.
                return self.play_to_next_beat();
            }
        }
        let command = turn.command(answer);
        // The later commands of a story were made for the right answer, so a wrong one leaves them behind.
        let done = if is_right { self.history.act(command) } else { self.history.act_instead(command) };
        if done.is_err() {
            return self.explain(done);
        }
        // The message arrives in the next microsecond. But after a right answer, it can first ask a second question.
        let asks_more = is_right && self.world().next_turn(turn.me.id()).is_some();
        if !asks_more {
            self.history.play_to(asked.moment.at_us + 1);
        }
        let search = if is_right { HarmSearch::Needless } else { HarmSearch::Running };
        let answered = self.branch_moment();
        // The user may have gone back in time while the search for an earlier answer was running.
        self.forget_choice();
        self.you.latest =
            Some(Choice { turn: Rc::new(turn), answer, search, asked, answered, has_steps: false });
        if !is_right {
            self.outbox.push(Event::AnsweredWrongly);
        }
        self.catch_up_with_cursor();
    }

    /// Goes back to the latest question, and returns the answer that it had.
    fn ask_again(&mut self) -> Option<Answer> {
        self.playback.pause();
        let Some(Choice { answer, asked, .. }) = self.shown_choice().cloned() else {
            // A level shows its right answer as the beat after the question.
            let question = self.player.as_ref()?.reading.place.checked_sub(1)?;
            self.go_to_place(question);
            return self.turn().map(|turn| turn.right);
        };
        self.forget_choice();
        let is_level = self.you.chosen.is_none();
        if is_level {
            self.come_back();
        } else {
            self.history.switch(asked.branch);
            self.go_back(asked.moment);
        }
        Some(answer)
    }

    /// Asks the latest question again. If it has two answers, this gives the other one at once.
    fn give_other_answer(&mut self) {
        let given = self.ask_again();
        let Some(turn) = self.turn() else { return };
        if let [first, _second] = turn.answers()[..] {
            self.answer_turn(if given == Some(first) { 1 } else { 0 });
        }
    }

    fn play_on_after_answer(&mut self) {
        let has_harm = self.you.latest.as_ref().is_some_and(|choice| choice.harm().is_some());
        self.forget_choice();
        if has_harm {
            // The steps of the harm were taken by hand, so all messages and timers are on hold.
            self.go_back(self.history.branch().head());
            self.give(Command::Release);
        }
        self.playback.play();
    }

    /// Whether the stage shows a wrong answer whose harm is not known yet.
    pub fn waits_for_harm(&self) -> bool {
        self.shown_choice().is_some_and(|choice| choice.search == HarmSearch::Running)
    }

    /// Such an answer, with all that the search for its harm needs.
    pub fn answer_to_judge(&self) -> Option<WrongAnswer> {
        if !self.waits_for_harm() {
            return None;
        }
        let choice = self.shown_choice()?;
        let mut run = self.history.run();
        // The search takes the last command for the wrong answer.
        run.commands.truncate(choice.answered.moment.given);
        Some(WrongAnswer { run, node: choice.turn.me.id(), right: choice.turn.right })
    }

    fn end_search(&mut self, end: HarmSearch) {
        if let Some(choice) = &mut self.you.latest
            && choice.search == HarmSearch::Running
        {
            choice.search = end;
            self.outbox.push(Event::HarmSearchEnded);
        }
    }

    /// Adds the steps of the harm to the branch of the wrong answer, and plays them.
    pub fn show_harm(&mut self, finding: Finding) {
        if self.shown_choice().is_some_and(|choice| choice.has_steps) {
            // The user has come back to this run, and stays at their moment.
            return self.end_search(HarmSearch::Done(Rc::new(finding)));
        }
        // If the user has gone on meanwhile, the steps no longer fit.
        let head = self.history.branch().head();
        if self.shown_choice().is_none_or(|choice| choice.answered.moment != head) {
            return self.end_search(HarmSearch::Stopped);
        }
        if let Finding::Harm(harm) = &finding {
            for timed in &harm.commands {
                self.history.play_to(timed.at_us);
                // A command that failed in the search changed nothing there, either.
                let _ = self.history.act(timed.command.clone());
            }
            if let Some(last) = harm.steps.last() {
                self.history.play_to(last.until_us);
            }
        }
        if let Some(choice) = &mut self.you.latest {
            choice.has_steps = true;
        }
        self.end_search(HarmSearch::Done(Rc::new(finding)));
        self.watch_harm();
    }

    fn watch_harm(&mut self) {
        let Some(choice) = self.shown_choice() else { return };
        let Some(harm) = choice.harm() else { return };
        let from = choice.answered.moment;
        // The wrong answer can be a violation by itself. Then the harm has no steps.
        let to_us = harm.steps.last().map_or(from.at_us, |step| step.until_us);
        let real_ms = STEP_MS * harm.steps.len().max(1) as f64;
        self.go_back(from);
        self.playback.glide_within(from.at_us, to_us, real_ms);
    }

    /// Lets time pass as [`History::play`](recraft_history::History::play) does, but pauses before the user's next turn.
    pub(crate) fn play_until_turn(&mut self, us: u64, happenings_max: u64, stop: MarkKinds) -> StopReason {
        let Some(node) = self.you.chosen else {
            // A level stops at its beats.
            return self.history.play(us, happenings_max, stop);
        };
        if self.playback.is_playing() {
            self.forget_choice();
        }
        let watches_harm = self.shown_choice().is_some_and(|choice| choice.harm().is_some());
        if watches_harm {
            return self.history.play(us, happenings_max, stop);
        }
        // A turn is asked one microsecond before its message arrives. So the run stops to look before each happening.
        for _ in 0..happenings_max {
            let Some(due_us) = self.history.next_us().filter(|due_us| *due_us <= us) else {
                return self.history.play(us, happenings_max, stop);
            };
            if due_us > self.world().now_us() {
                self.history.play_to(due_us - 1);
                if self.world().next_turn(node).is_some() {
                    self.playback.pause();
                    break;
                }
            }
            match self.history.play(due_us, u64::MAX, stop) {
                StopReason::TimeReached => {}
                played => return played,
            }
        }
        StopReason::Interrupted
    }
}
