//! “You are n3”: the user decides for a node. This gives wrong answers to a worker, and keeps the score of the levels.

pub mod card;
pub mod level;
pub mod verdict;

use recraft_i18n::t;
use recraft_lesson::Part;
use recraft_protocol::table::Table;
use recraft_session::{Action, Event, WrongAnswer, YouStep};
use recraft_worker::{Answer, Request};

use crate::msg::Msg;
use crate::page::Page;
use crate::work::{Job, Sent};

use level::Score;

#[derive(Default)]
pub struct You {
    /// The search for the harm of the wrong answer on the stage.
    search: Option<Job>,
    /// The score of the latest game of each level of the course.
    scores: Table<String, Score>,
}

impl You {
    pub fn hear(&mut self, event: Event, page: &Page) {
        match event {
            Event::HarmSearchEnded => self.search = None,
            // The user can go to a moment before the wrong answer, and come back. The search runs only while they are there.
            Event::Changed if !page.session.waits_for_harm() => self.search = None,
            Event::AnsweredWrongly | Event::Changed => self.start_search(page),
            Event::BeatReached => self.keep_score(page),
            Event::Opened => {
                self.search = None;
                // A run that comes back can show a wrong answer.
                self.start_search(page);
                self.keep_score(page);
            }
            _ => {}
        }
    }

    /// One act can leave several events that ask for the search. To start it again would end its worker, and load another one.
    fn start_search(&mut self, page: &Page) {
        if self.search.is_some() {
            return;
        }
        if let Some(WrongAnswer { run, node, right }) = page.session.answer_to_judge() {
            page.start_job(&mut self.search, &Request::Harm { run, node, right }, Msg::Harm);
        }
    }

    pub fn hear_worker(&mut self, sent: Sent, page: &mut Page) {
        match sent.to(&mut self.search) {
            Some(Ok(Answer::Harm(finding))) => page.session.show_harm(finding),
            Some(_) => {
                page.act(Action::You(YouStep::StopSearch));
                page.complain(t!("The lab could not look for harm, because its worker did not run. Reload the page, and try again."));
            }
            None => {}
        }
    }

    fn keep_score(&mut self, page: &Page) {
        let Some(card) = page.session.lesson() else { return };
        if card.is_over() && card.lesson.part == Some(Part::Levels) {
            self.scores.insert(card.lesson.name.clone(), Score::of(&card));
        }
    }
}
