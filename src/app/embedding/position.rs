//! The way through the captions as numbered positions, so that a deck of slides can have one step for each.
//!
//! Each caption, question and answer is a position, also on a side road. The solution of a challenge is one more. While the run
//! plays to a position, it counts as being there. So a press on the way leads one position further, and none is lost.

use recraft_scenario::moves::Challenge;
use recraft_session::LessonCard;
use recraft_session::input::{Intent, Source};

use crate::app::App;
use crate::features::lessons::card::pages;
use crate::page::Page;
use crate::page::library::Loading;

/// The most presses from one position to the next: one returns to the script, one goes on, and the others shorten the way.
const PRESSES_MAX: usize = 6;

/// Both numbers count from 0. Both are 0 if no captions wait for the reader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Position {
    pub now: usize,
    pub last: usize,
}

impl Position {
    /// `None` while the run is still loading.
    pub fn of(page: &Page) -> Option<Self> {
        if let Some(card) = waiting_card(page) {
            return Some(Self::on_card(&card, page));
        }
        if page.awaits_run || page.library.loading() == Loading::Begun {
            return None;
        }
        Some(Self::default())
    }

    fn on_card(card: &LessonCard, page: &Page) -> Self {
        // Side roads have no challenges, so those of their lesson count.
        let (lesson, challenges, passed) = match &card.fork {
            Some(fork) => (&fork.lesson, &fork.challenges, fork.place + 1),
            None => (&card.lesson, &card.challenges, card.place + usize::from(is_past_challenge(card, page))),
        };
        let solutions_before = |end: usize| {
            (0..end).filter(|place| challenges.at(*place).is_some_and(|it| has_solution(it))).count()
        };
        let beats = lesson.script.beats.len();
        let (pages_before, all_pages) = pages(card);
        let mut last = all_pages + solutions_before(beats);
        if lesson.ends_with(beats - 1) && card.task.is_none() {
            // The end would look like the last caption.
            last -= 1;
        }
        let now = pages_before + solutions_before(passed) + usize::from(card.moving);
        Self { now: now.min(last), last }
    }
}

impl App {
    /// Goes to a position. The last step forward plays, as after “Next”. The way back is a jump.
    pub(super) fn go_to_position(&mut self, wanted: usize) {
        let Some(from) = Position::of(&self.page) else { return };
        let presses_max = PRESSES_MAX * (from.last + 1);
        let goes_back = wanted < from.now;
        self.go_back_to_position(wanted, presses_max);
        // “Back” leaves out side roads and solutions, so the way back can also need steps forward.
        for _ in 0..presses_max {
            let must_arrive = goes_back && is_on_its_way(&self.page);
            if self.position() >= wanted && !must_arrive {
                break;
            }
            self.input(Intent::Forward, Source::Deck);
        }
        if goes_back {
            // A solution that cannot be played has no position. It must not block the way back.
            self.go_back_to_position(wanted, presses_max);
        }
    }

    fn go_back_to_position(&mut self, wanted: usize, presses_max: usize) {
        for _ in 0..presses_max {
            if self.position() <= wanted {
                break;
            }
            self.input(Intent::Back, Source::Deck);
        }
    }

    fn position(&self) -> usize {
        Position::of(&self.page).unwrap_or_default().now
    }
}

/// The card, if the figure shows captions and stops at them.
fn waiting_card(page: &Page) -> Option<LessonCard> {
    let shows_captions = page.embedded.as_ref().is_some_and(|options| options.shows("caption"));
    if !shows_captions || !page.has_run() || page.is_chart_figure() {
        return None;
    }
    if page.session.captions_pass() || page.session.has_task() {
        return None;
    }
    let card = page.session.lesson()?;
    if card.lesson.script.beats.is_empty() { None } else { Some(card) }
}

fn has_solution(challenge: &Challenge) -> bool {
    !challenge.is_toy() && !challenge.task().solution.is_empty()
}

/// Whether the challenge of the shown beat, if it has one, no longer waits for its solution.
fn is_past_challenge(card: &LessonCard, page: &Page) -> bool {
    if card.moving {
        return true;
    }
    let Some(open) = page.session.move_card() else { return false };
    open.shows_solution || open.challenge.is_some_and(|challenge| challenge.is_solved)
}

/// Whether the run is playing to a beat, or to the end of a solution.
fn is_on_its_way(page: &Page) -> bool {
    let plays_solution = page.session.move_card().is_some_and(|open| open.shows_solution && open.runs);
    plays_solution || page.session.lesson().is_some_and(|card| card.moving)
}
