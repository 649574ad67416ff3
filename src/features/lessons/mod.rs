//! The course: the reader's progress on its path, and its map. The texts are in the [library](crate::page::library).

pub mod assignment;
pub mod card;
pub mod course;
pub mod drawing;
pub mod ending;
mod games;
pub mod homework;
pub mod map;
pub mod onward;
mod progress;
mod report;
pub mod room;
mod ways;
mod wins;

use std::rc::Rc;

use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_scenario::library::Entry;
use recraft_session::{Action, LessonStep};
use recraft_share::hand_in::{Answer, Work};

use crate::activity::Opening;
use crate::browser;
use crate::features::introductions::STORIES;
use crate::keep::{self, Merged};
use crate::msg::{Chapter, Dialog, Tab};
use crate::page::Page;
use crate::page::library::unknown;
use crate::page::opening::FORWARD;
use crate::page::standing::Standing;

use assignment::Homework;
use course::chapter_of;
use drawing::seed_of_game;
use ending::{Ending, Epilogue};
use games::Games;
use progress::Progress;
use wins::Wins;

#[derive(Default)]
pub struct Course {
    pub progress: Merged<Progress>,
    /// The stop that the reader has read last.
    latest: Option<&'static str>,
    /// The number of the visit whose progress was noted last.
    noted_visit: Option<u32>,
    games: Merged<Games>,
    wins: Merged<Wins>,
    /// It takes the place of the stage when the reader has come to the end of a chapter.
    pub ending: Option<Ending>,
    /// Whether the reader has gone on from that ending to its epilogue.
    pub shows_epilogue: bool,
    /// The chapter whose stops the map shows.
    open_chapter: Chapter,
    /// The ending of that chapter, if it is finished.
    ending_on_map: Option<Ending>,
    /// The lesson or level that the address has asked for, as the link of a teacher does.
    set_work: Option<String>,
    pub homework: Homework,
    /// Whether a page around the lab has chosen the lesson, as a learning platform does. Then each lesson leads to the one
    /// with the next number, and not along the path.
    pub is_assigned: bool,
    /// The seed of the first level that begins, if the address has one.
    pub seed: Option<u64>,
    /// The edition of the first lesson that begins, if the address has one.
    pub edition: Option<Edition>,
    /// The view to which the shown caption refers.
    view: Option<Tab>,
    /// What other scripts of the page have heard last.
    told: Option<Standing>,
}

impl Course {
    /// Restores the reader's progress.
    pub fn stored() -> Self {
        let mut course = Self {
            progress: Merged::stored(),
            games: Merged::stored(),
            wins: Merged::stored(),
            set_work: keep::SET_WORK.text(),
            ..Self::default()
        };
        course.read_progress();
        course
    }

    /// Adds what the browser has stored. Another tab can have stored more.
    pub fn read_progress(&mut self) {
        self.progress.refresh();
        self.homework.refresh();
        self.games.refresh();
        self.wins.refresh();
        if let Some(latest) = keep::LATEST_STOP.get() {
            self.latest = course::all_stops().find(|&stop| stop == latest);
        }
    }

    pub fn next_stop(&self) -> Option<&'static str> {
        self.progress.next_stop(self.latest)
    }

    /// The map opens at the chapter of what comes next.
    pub fn open_map(&mut self, works: &[Work]) {
        self.read_progress();
        let next = self.next_quiz(works).map(Chapter::of).or_else(|| chapter_of(self.next_stop()?));
        self.choose_chapter(next.unwrap_or_default());
    }

    fn choose_chapter(&mut self, chapter: Chapter) {
        self.open_chapter = chapter;
        self.ending_on_map =
            if self.progress.has_finished(chapter) { Ending::on_map(chapter, &self.wins) } else { None };
    }

    pub fn show_chapter(&mut self, chapter: Chapter, page: &mut Page) {
        self.choose_chapter(chapter);
        // On a small screen, this also scrolls to its stops.
        page.places.focus(format!("lesson-{}", course::story(chapter)));
    }

    pub fn show_depth(&mut self, chapter: Chapter, page: &mut Page) {
        self.choose_chapter(chapter);
        page.places.focus(format!("lesson-{}", course::fresh(chapter)[0]));
    }

    /// The page that follows the ending on the stage. A friend's link to the last challenge does not finish the chapter,
    /// so no epilogue follows it.
    pub fn epilogue(&self) -> Option<Epilogue> {
        let chapter = self.ending.as_ref()?.chapter;
        if self.progress.is_done(course::story(chapter)) { Epilogue::of(chapter) } else { None }
    }

    /// Turns from the ending to its epilogue, which then outlasts a reload.
    pub fn show_epilogue(&mut self, page: &mut Page) {
        self.shows_epilogue = true;
        if let Some(stored) = page.beside_visits_mut(keep::EPILOGUE_VISIT) {
            stored.set_value(&page.activities.now().number);
        }
        page.places.focus(FORWARD);
    }

    /// The ending that the reader sees: on the map, or else in the place of the stage.
    pub fn shown_ending(&mut self, page: &Page) -> Option<&mut Ending> {
        if page.places.dialog == Some(Dialog::Course) {
            self.ending_on_map.as_mut()
        } else {
            self.ending.as_mut()
        }
    }

    /// Opens the challenge of the shown ending.
    pub fn try_challenge(&mut self, page: &mut Page) {
        let Some(ending) = self.shown_ending(page) else { return };
        if page.open_library(course::story(ending.chapter)) {
            page.act(Action::Lesson(LessonStep::To(ending.place())));
        }
    }

    pub fn note_set_work(&mut self, name: &str) {
        keep::SET_WORK.set_text(name);
        self.set_work = Some(name.to_owned());
    }

    /// Starts the stop or the task with this name, at the beat where the reader stopped. `works` has their answers.
    pub fn begin(&mut self, name: &str, page: &mut Page, works: &[Work]) {
        if self.continue_attempt(name, page) {
            return;
        }
        if STORIES.contains(&name) {
            return self.begin_story(name, page, works);
        }
        let seed = self.seed.take();
        let edition = self.edition.take();
        let Some(entry) = page.library.lesson(name) else {
            if page.embedded.is_some() {
                return page.refuse(unknown(name, page.library.lessons()));
            }
            return page
                .refuse(t!("There is no lesson called “{name}”. Open “Learn” to see all lessons.", name));
        };
        // A figure, and an address with a seed or an edition, ask for a game from its start.
        let can_continue = page.embedded.is_none() && seed.is_none() && edition.is_none();
        if can_continue && self.continue_game(&entry, page) {
            return;
        }
        let edition = edition.unwrap_or(Edition::LATEST);
        let seed = seed.unwrap_or_else(|| seed_of_game(&entry, std::iter::repeat_with(browser::fresh_seed)));
        let place = self.progress.place(name);
        page.open(Opening::of_course(&entry, edition, seed, place));
        if place > 0 {
            let answers = works.iter().find(|work| work.of == name).map_or(&[][..], |work| &work.answers);
            let choice = |answer: &Answer| match *answer {
                Answer::Choice { choice, edition: own } if own == edition => Some(choice as usize),
                _ => None,
            };
            page.session.recall_answers(&answers.iter().map(choice).collect::<Vec<_>>());
        }
    }

    /// A story continues where the reader stopped. Homework never continues after a question without an answer.
    fn begin_story(&mut self, name: &str, page: &mut Page, works: &[Work]) {
        if !page.open_library_in(name, self.edition.take()) || page.embedded.is_some() {
            return;
        }
        let mut place = self.progress.place(name);
        if self.is_set_chapter(page)
            && let Some(question) = homework::first_open_question(name, works)
        {
            let has_answers = works.iter().any(|work| work.of == name);
            place = if self.progress.is_done(name) && has_answers { question } else { place.min(question) };
        }
        if place > 0 {
            page.act(Action::Lesson(LessonStep::To(place)));
        }
    }

    /// Returns to the move in which the reader has left an unfinished stop. Returns whether there is one.
    fn continue_attempt(&self, name: &str, page: &mut Page) -> bool {
        if page.embedded.is_some() || self.progress.place(name) == 0 {
            return false;
        }
        if page.activity().has_name(name) && page.activities.counts() {
            let has_attempt = page.session.is_in_attempt();
            if has_attempt {
                page.places.open(None);
                page.places.focus(FORWARD);
            }
            return has_attempt;
        }
        match page.activities.latest_of(name) {
            Some(kept) if kept.run.has_attempt() => {
                page.go_back(kept.visit.number);
                true
            }
            _ => false,
        }
    }

    /// Opens the unfinished game of a level where the reader left it. Returns whether there is one.
    fn continue_game(&self, level: &Rc<Entry>, page: &mut Page) -> bool {
        let place = self.progress.place(level.name());
        let Some(game) = self.games.of(level.name()) else { return false };
        // A learning platform can have set the progress of another student, or of another computer.
        if place == 0 || game.place != place {
            return false;
        }
        page.open(Opening::Course { entry: level.as_played(game.edition, game.seed), place });
        page.session.recall_answers(&game.answers);
        true
    }
}
