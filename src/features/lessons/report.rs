//! What follows from the reader's position in a lesson or task: the progress, the result for a learning platform, and the
//! view that a caption opens.

use recraft_lesson::{Link, Part};
use recraft_session::LessonCard;
use recraft_share::hand_in::Work;

use super::course::{is_on_path, stop_of};
use super::ending::Ending;
use super::games::Game;
use super::wins::Win;
use super::{Course, progress};
use crate::activity::{Activity, Asker};
use crate::features::introductions::STORIES;
use crate::keep;
use crate::msg::Tab;
use crate::page::Page;
use crate::page::library::Loading;
use crate::page::opening::FORWARD;
use crate::page::standing::Standing;

impl Course {
    /// Call this after the events of the activity.
    pub fn report(&mut self, page: &mut Page, works: &[Work]) {
        let card = page.session.lesson();
        let task = page.session.task();
        // The beats of a side road are not those of the lesson.
        if card.as_ref().is_some_and(|card| card.fork.is_some()) {
            return;
        }
        if let Some(card) = &card
            && !card.left
            && !self.only_looks_at_level(card, page)
        {
            self.note(card.place, card.lesson.script.beats.len(), page);
        }
        if let Some(card) = &card
            && card.lesson.part == Some(Part::Levels)
            && !self.only_looks_at_level(card, page)
            && page.embedded.is_none()
        {
            self.note_game(card, page);
        }
        if let Some(task) = &task
            && page.activity().asker() != Some(Asker::Author)
        {
            self.note(usize::from(task.counts_as_solved), 1, page);
        }
        if let Some(card) = &card {
            self.note_win(card, page);
        }
        self.follow_ending(card.as_ref(), page);
        // Its captions lead to lessons, whose titles are shown.
        if card.is_some() && page.activity().is_scenario() && page.library.loading() == Loading::NotBegun {
            page.fetch_library();
        }
        self.tell_standing(match &task {
            Some(task) => Some(Standing::of_task(task, &page.session.title(), page.activity())),
            // A quiz tells its own result.
            None if page.activity().question().is_some_and(|question| question.in_quiz.is_some()) => None,
            None => {
                card.as_ref().map(|card| Standing::of_lesson(card, self.is_set_chapter(page), page, works))
            }
        });
        self.open_view_of_caption(card.as_ref(), page);
    }

    /// The page around a SCORM module reads what this stores.
    fn note(&mut self, place: usize, end: usize, page: &Page) {
        let counts = page.embedded.is_none() || matches!(page.activity(), Activity::Course(_));
        if !counts {
            return;
        }
        let stop = stop_of(page.activity());
        let Some(name) = page.activity().counts_as(&page.session) else { return };
        self.read_progress();
        // A friend's link opens the last step of a chapter. The reader still has the chapter before them.
        if STORIES.contains(&name.as_str())
            && is_on_path(&name)
            && place + 1 >= end
            && !self.progress.has_read(&name)
        {
            return;
        }
        // The URL of a story opens its first step. The stored step stays until the reader moves on from there.
        let visit = page.activities.now().number;
        let has_just_opened = place == 0 && self.noted_visit != Some(visit);
        if has_just_opened && STORIES.contains(&name.as_str()) && self.progress.has_read(&name) {
            return;
        }
        self.noted_visit = Some(visit);
        // A look at the first step does not change what comes next.
        let is_read = stop == Some(&name) && place > 0;
        if is_read && stop != self.latest && page.embedded.is_none() {
            self.latest = stop;
            keep::LATEST_STOP.set(stop);
        }
        self.progress.change(|progress| progress.note(&progress::key_of(&name), place, end));
    }

    /// The first step of another game, or a few steps in a figure, do not replace the game that the reader has begun.
    fn only_looks_at_level(&self, card: &LessonCard, page: &Page) -> bool {
        let is_a_look = card.place == 0 || (page.embedded.is_some() && !card.is_over());
        is_a_look && self.games.of(&card.lesson.name).is_some()
    }

    /// A wrong answer has left the script of the level, and counts all the same.
    fn note_game(&mut self, card: &LessonCard, page: &Page) {
        let Some(level) = page.activity().name_in_course() else { return };
        let session = &page.session;
        let game = Game {
            seed: session.seed(),
            edition: session.edition(),
            place: card.place,
            answers: session.answers(),
        };
        self.games.change(|games| games.note(level, game));
    }

    fn note_win(&mut self, card: &LessonCard, page: &Page) {
        let (Some(story), Some(actions)) = (stop_of(page.activity()), page.session.winning_actions()) else {
            return;
        };
        if page.embedded.is_none() && card.challenges.last_place() == Some(card.place) {
            let win = Win { story: story.into(), edition: page.session.edition(), actions: actions.to_vec() };
            self.wins.change(|wins| wins.note(win));
        }
    }

    fn follow_ending(&mut self, card: Option<&LessonCard>, page: &mut Page) {
        let ended = card.and_then(|card| self.ended_chapter(card, page.activity()));
        if ended == self.ending.as_ref().map(|ending| ending.chapter) {
            return;
        }
        self.shows_epilogue = false;
        if let Some(stored) = page.beside_visits(keep::EPILOGUE_VISIT) {
            if self.ending.is_some() {
                // The reader leaves an ending, so only a reload finds the stored visit.
                stored.forget();
            } else {
                self.shows_epilogue = stored.value() == Some(page.activities.now().number);
            }
        }
        self.ending = ended.and_then(|chapter| Ending::of(chapter, &self.wins));
        if card.is_some() {
            // The page is another one, but the main button keeps the focus.
            page.places.focus(FORWARD);
        }
    }

    fn tell_standing(&mut self, now: Option<Standing>) {
        let now = now.map(|now| now.after(self.told.as_ref()));
        if self.told != now {
            if let Some(now) = &now {
                now.tell();
            }
            self.told = now;
        }
    }

    /// Opens the view to which a caption refers, once for each caption. It closes with that caption.
    fn open_view_of_caption(&mut self, card: Option<&LessonCard>, page: &mut Page) {
        let view = |link: &Link| if let Link::View(name) = link { Tab::named(name) } else { None };
        let view = card.into_iter().flat_map(LessonCard::links).find_map(view);
        if view != self.view {
            self.view = view;
            page.places.close_lineage();
            if let Some(tab) = view {
                page.show_view(tab);
                page.frames.request();
            } else {
                page.places.close_views();
            }
        }
    }
}
