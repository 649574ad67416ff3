//! “You are n3”: the user decides for a node. This gives wrong answers to a worker, and keeps the score of the levels.

pub mod card;
pub mod level;

use std::mem::{Discriminant, discriminant};

use recraft_history::BranchId;
use recraft_history::lesson::Part;
use recraft_protocol::table::Table;
use recraft_words::t;
use recraft_worker::Answer;

use crate::browser::focused_id;
use crate::msg::Msg;
use crate::page::Page;
use crate::page::opening::FORWARD;
use crate::session::{Action, YouCard, YouStep};
use crate::work::{Job, Sent};

use level::Score;

#[derive(Default)]
pub struct You {
    search: Option<Job>,
    /// The visit and the branch of the answer that the search is about.
    searched: Option<(u32, BranchId)>,
    /// The score of the latest game of each level of the course.
    scores: Table<String, Score>,
    /// The kind of the card that was shown last.
    shown: Option<Discriminant<YouCard>>,
}

impl You {
    /// Call this when the session may have changed.
    pub fn follow(&mut self, page: &mut Page) {
        let visit = page.activities.now().number;
        match page.session.search_for_harm().map(|(branch, request)| ((visit, branch), request)) {
            Some((of, request)) if self.searched != Some(of) => {
                self.searched = Some(of);
                page.start_job(&mut self.search, &request(), Msg::Harm);
            }
            Some(_) => {}
            None => (self.searched, self.search) = (None, None),
        }
        if let Some(card) =
            page.session.lesson().filter(|card| card.is_over() && card.lesson.part == Some(Part::Levels))
        {
            self.scores.insert(card.lesson.name.clone(), Score::of(&card));
        }
        self.move_focus(page);
    }

    /// The button that the user has pressed is gone with its card.
    fn move_focus(&mut self, page: &mut Page) {
        let card = page.session.you_card();
        let kind = card.as_ref().map(discriminant);
        if std::mem::replace(&mut self.shown, kind) == kind || page.embedded.is_some() {
            return;
        }
        // In a free run, a turn can come while the user types.
        match card {
            Some(YouCard::Turn(_))
                if page.session.has_chosen_node() && focused_id().as_deref() != Some(FORWARD) => {}
            Some(YouCard::Turn(_)) => page.places.focus(card::SAYS),
            _ if page.session.you().is_some() => page.places.focus(FORWARD),
            _ => {}
        }
    }

    pub fn hear(&mut self, sent: Sent, page: &mut Page) {
        match sent.to(&mut self.search) {
            Some(Ok(Answer::Harm(outcome))) => page.session.show_harm(outcome),
            Some(_) => {
                page.act(Action::You(YouStep::StopSearch));
                page.complain(t!("The lab could not look for harm, because its worker did not run. Reload the page, and try again."));
            }
            None => {}
        }
    }
}
