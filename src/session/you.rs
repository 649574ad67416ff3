//! The user is a node: in a level, or in any run. The run stops when it is their turn.
//!
//! An answer is a command of the run. A wrong one starts a branch, and the steps that show its harm are commands of that branch. So
//! undo, links and the timeline need to know nothing about all this.

use std::rc::Rc;

use recraft_history::lesson::Beat;
use recraft_history::{BranchId, Kinds, Moment, Played};
use recraft_protocol::types::NodeId;
use recraft_script::harm::Outcome;
use recraft_sim::command::Command;
use recraft_sim::turn::{Answer, Turn};
use recraft_worker::Request;

use super::action::YouStep;
use super::{Event, Session};

/// How long the user watches each step of the harm, in real milliseconds.
const STEP_MS: f64 = 2_000.0;

#[derive(Default)]
pub(super) struct You {
    /// The node that the user has chosen to be. In a level, the script says it.
    chosen: Option<NodeId>,
    verdict: Option<Verdict>,
}

/// The latest answer, and what follows from it. A level has beats for its right answers instead.
#[derive(Clone, Debug, PartialEq)]
pub struct Verdict {
    pub turn: Rc<Turn>,
    pub answer: Answer,
    pub search: Search,
    /// Where the question was asked, and where its answer has led.
    asked: (BranchId, Moment),
    answered: (BranchId, Moment),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Search {
    /// The answer was right.
    Needless,
    Running,
    Stopped,
    Done(Rc<Outcome>),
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
    Verdict {
        verdict: Verdict,
        steps: usize,
    },
}

impl Session {
    /// The node that the user is.
    pub fn you(&self) -> Option<NodeId> {
        self.you.chosen.or_else(|| {
            self.player.as_ref().and_then(|player| player.lesson.script.you_at(player.reading.place))
        })
    }

    /// Whether the user has chosen to be a node, outside a level.
    pub const fn has_chosen_node(&self) -> bool {
        self.you.chosen.is_some()
    }

    /// The beat of a level at this distance from the shown one, if it is a turn.
    fn turn_beat(&self, later: usize) -> Option<&Beat> {
        let player = self.player.as_ref().filter(|_| self.on_script())?;
        player.lesson.script.beats.get(player.reading.place + later).filter(|beat| beat.you().is_some())
    }

    fn turn(&self) -> Option<Turn> {
        let of_level = self.turn_beat(0).filter(|beat| beat.at == self.history.moment()).and_then(Beat::you);
        self.world().next_turn(self.you.chosen.or(of_level).filter(|_| !self.playback.is_moving())?)
    }

    fn verdict(&self) -> Option<&Verdict> {
        let (branch, now) = (self.history.branch().id(), self.history.moment());
        self.you.verdict.as_ref().filter(|verdict| {
            let (own, at) = verdict.answered;
            own == branch && if verdict.search == Search::Needless { now == at } else { now >= at }
        })
    }

    /// Whether the page shows only what the user's node knows: at a turn, and in a level also on the way to it.
    pub fn is_alone(&self) -> bool {
        let is_explained = || self.lesson().is_some_and(|card| !card.moving && !card.choices().is_empty());
        self.verdict().is_none()
            && (self.turn().is_some() || (self.turn_beat(1).is_some() && !is_explained()))
    }

    pub fn you_card(&self) -> Option<YouCard> {
        if let Some(verdict) = self.verdict() {
            let steps = match &verdict.search {
                Search::Done(outcome) if let Outcome::Harm(harm) = &**outcome => {
                    harm.steps.iter().filter(|step| step.until_us <= self.world().now_us()).count()
                }
                _ => 0,
            };
            return Some(YouCard::Verdict { verdict: verdict.clone(), steps });
        }
        let waiting =
            self.you.chosen.map(|node| YouCard::Waiting { node, plays: self.playback.is_playing() });
        self.turn().map(|turn| YouCard::Turn(Rc::new(turn))).or(waiting)
    }

    pub(super) fn step_you(&mut self, step: YouStep) {
        match step {
            YouStep::Be(node) => {
                self.take_verdict();
                self.you.chosen = Some(node);
                self.select(None);
                self.playback.play();
            }
            YouStep::Stop => self.stop_being_a_node(),
            YouStep::Answer(place) => self.answer_turn(place),
            YouStep::Again => _ = self.ask_again(),
            YouStep::Other => {
                let given = self.ask_again();
                if let Some([first, _]) = self.turn().map(|turn| turn.answers()).as_deref() {
                    self.answer_turn(usize::from(given == Some(*first)));
                }
            }
            YouStep::Watch => self.watch_harm(),
            YouStep::StopSearch => self.end_search(Search::Stopped),
            YouStep::GoOn => {
                let was_shown = self.take_verdict().is_some_and(|verdict| verdict.harm_us().is_some());
                if was_shown {
                    // The steps of the harm were taken by hand.
                    self.go_back(self.history.branch().head());
                    self.give(Command::Release);
                }
                self.playback.play();
            }
        }
    }

    pub(super) fn stop_being_a_node(&mut self) {
        self.take_verdict();
        self.you.chosen = None;
    }

    fn answer_turn(&mut self, place: usize) {
        let Some(turn) = self.turn().filter(|_| self.verdict().is_none()) else { return };
        let Some(&answer) = turn.answers().get(place) else { return };
        let (asked, is_right) = ((self.history.branch().id(), self.history.moment()), answer == turn.right);
        if self.you.chosen.is_none() {
            self.commit_to_choice(place);
            if is_right {
                return self.play_to_next_beat();
            }
        }
        let command = Command::Decide { flight: turn.flight, answer };
        // The later commands of a story were made for the right answer.
        let done = if is_right { self.history.act(command) } else { self.history.act_instead(command) };
        if done.is_err() {
            return self.explain(done);
        }
        // A message can ask a second question.
        if !is_right || self.world().next_turn(turn.me.id()).is_none() {
            self.history.play_to(asked.1.at_us + 1);
        }
        let search = if is_right { Search::Needless } else { Search::Running };
        let answered = (self.history.branch().id(), self.history.moment());
        self.you.verdict = Some(Verdict { turn: Rc::new(turn), answer, search, asked, answered });
        if !is_right {
            self.outbox.push(Event::AnsweredWrongly);
        }
        self.catch_up_with_cursor();
    }

    /// Goes back to the latest question, and returns the answer that it had.
    fn ask_again(&mut self) -> Option<Answer> {
        self.playback.pause();
        let Some(Verdict { answer, asked: (branch, at), .. }) = self.verdict().cloned() else {
            // A level shows its right answer as a beat.
            let place = self.player.as_ref()?.reading.place.checked_sub(1)?;
            self.go_to_place(place);
            return self.turn().map(|turn| turn.right);
        };
        self.take_verdict();
        if self.you.chosen.is_none() {
            self.come_back();
        } else {
            self.history.switch(branch);
            self.go_back(at);
        }
        Some(answer)
    }

    /// Whether the stage shows a wrong answer whose harm is not known yet.
    pub fn waits_for_harm(&self) -> bool {
        self.verdict().is_some_and(|verdict| verdict.search == Search::Running)
    }

    /// What a worker must do for such an answer.
    pub fn request_for_harm(&self) -> Option<Request> {
        let verdict = self.verdict().filter(|verdict| verdict.search == Search::Running)?;
        let mut run = self.history.run();
        run.commands.truncate(verdict.answered.1.given);
        Some(Request::Harm { run, node: verdict.turn.me.id(), right: verdict.turn.right })
    }

    fn end_search(&mut self, end: Search) {
        if let Some(verdict) = self.you.verdict.as_mut().filter(|it| it.search == Search::Running) {
            verdict.search = end;
            self.outbox.push(Event::HarmSearchEnded);
        }
    }

    fn take_verdict(&mut self) -> Option<Verdict> {
        self.end_search(Search::Stopped);
        self.you.verdict.take()
    }

    /// Adds the steps of the harm to the branch of the wrong answer, and plays them.
    pub fn show_harm(&mut self, outcome: Outcome) {
        // If the user has gone on meanwhile, the steps no longer fit.
        let fits = |verdict: &Verdict| verdict.answered.1 == self.history.branch().head();
        if !self.verdict().is_some_and(fits) {
            return self.end_search(Search::Stopped);
        }
        if let Outcome::Harm(harm) = &outcome {
            for timed in &harm.commands {
                self.history.play_to(timed.at_us);
                // A command that failed in the search changed nothing there, either.
                let _ = self.history.act(timed.command.clone());
            }
            harm.steps.last().into_iter().for_each(|step| self.history.play_to(step.until_us));
        }
        self.end_search(Search::Done(Rc::new(outcome)));
        self.watch_harm();
    }

    fn watch_harm(&mut self) {
        let Some((from, (to_us, steps))) = self.verdict().and_then(|it| Some((it.answered.1, it.harm_us()?)))
        else {
            return;
        };
        self.go_back(from);
        self.playback.glide_within(from.at_us, to_us, STEP_MS * steps.max(1) as f64);
    }

    /// Lets time pass as [`History::play`](recraft_history::History::play) does, but pauses before the user's next turn.
    pub(super) fn play_until_turn(&mut self, us: u64, happenings_max: u64, stop: Kinds) -> Played {
        if self.you.chosen.is_some() && self.playback.is_playing() {
            self.take_verdict();
        }
        let is_watching = self.verdict().is_some_and(|verdict| verdict.harm_us().is_some());
        let Some(node) = self.you.chosen.filter(|_| !is_watching) else {
            return self.history.play(us, happenings_max, stop);
        };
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
                Played::Through => {}
                played => return played,
            }
        }
        Played::Interrupted
    }
}

impl Verdict {
    /// When the harm has been played, and how many steps it has.
    fn harm_us(&self) -> Option<(u64, usize)> {
        let Search::Done(outcome) = &self.search else { return None };
        let Outcome::Harm(harm) = &**outcome else { return None };
        Some((harm.steps.last().map_or(self.answered.1.at_us, |step| step.until_us), harm.steps.len()))
    }
}
