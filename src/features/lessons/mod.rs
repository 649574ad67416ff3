//! The course: the reader's progress on its path, and its map. The texts are in the [library](crate::page::library).

pub mod card;
pub mod course;
pub mod keys;
pub mod map;
pub mod onward;
mod progress;
mod report;
pub mod stairs;
mod standing;

use recraft_protocol::edition::Edition;
use recraft_words::t;

use crate::activity::Opening;
use crate::browser;
use crate::features::introductions::{FIRST_LEVEL, seed_of_first_game};
use crate::msg::{Chapter, Tab};
use crate::page::Page;
use crate::page::library::unknown;
use crate::session::{Action, LessonStep};

use course::{STORIES, chapter_of};
use progress::Progress;
use standing::Standing;

/// The storage key of the reader's progress.
const PROGRESS_KEY: &str = "recraft-lessons";
/// The storage key of the stop that the reader has read last.
const LATEST_KEY: &str = "recraft-lessons-latest";

#[derive(Default)]
pub struct Course {
    pub progress: Progress,
    /// The chapter whose path the map shows.
    open_chapter: Chapter,
    /// Whether a page around the lab has chosen the lesson, as a learning platform does. Then each lesson leads to the one
    /// with the next number, and not along the path.
    pub is_assigned: bool,
    /// The seed of the first level that begins, if the address has one.
    pub seed: Option<u64>,
    /// The edition of the first lesson that begins, if the address has one.
    pub edition: Option<Edition>,
    /// The view to which the shown caption refers.
    view: Option<Tab>,
    /// The shown beat, and when it appeared, in milliseconds.
    shown: (usize, f64),
    /// What other scripts of the page have heard last.
    told: Option<Standing>,
}

impl Course {
    /// Restores the reader's progress.
    pub fn stored() -> Self {
        let mut course = Self { shown: (0, f64::NEG_INFINITY), ..Self::default() };
        course.read_progress();
        course
    }

    /// Adds what the browser has stored. Another tab can have stored more.
    fn read_progress(&mut self) {
        let Some(stored) = browser::recall(PROGRESS_KEY) else { return };
        self.progress.add(&stored);
        for (title, story) in course::STORED_TITLES {
            self.progress.adopt(title, story);
        }
        let latest = browser::recall(LATEST_KEY);
        self.progress.latest = course::path().find(|&stop| Some(stop) == latest.as_deref());
    }

    /// The map opens at the chapter of what comes next.
    pub fn open_map(&mut self) {
        self.read_progress();
        self.open_chapter = self.progress.next_stop().and_then(chapter_of).unwrap_or_default();
    }

    pub fn show_chapter(&mut self, chapter: Chapter, page: &mut Page) {
        self.open_chapter = chapter;
        // On a small screen, this also scrolls to the path.
        page.places.focus(format!("lesson-{}", course::stops(chapter)[0]));
    }

    /// Starts the stop or the task with this name, at the beat where the reader stopped.
    pub fn begin(&mut self, name: &str, page: &mut Page) {
        if STORIES.contains(&name) {
            let place = self.progress.place(name);
            if page.open_library(name) && place > 0 && page.embedded.is_none() {
                page.act(Action::Lesson(LessonStep::To(place)));
            }
            return;
        }
        let seed = self.seed.take();
        let edition = self.edition.take().unwrap_or(Edition::LATEST);
        let Some(entry) = page.library.lesson(name) else {
            if page.embedded.is_some() {
                return page.refuse(unknown(name, page.library.lessons()));
            }
            return page
                .refuse(t!("There is no lesson called “{name}”. Open “Learn” to see all lessons.", name));
        };
        let seed = match seed {
            Some(seed) => seed,
            None if name == FIRST_LEVEL && !self.progress.has_begun() => {
                seed_of_first_game(&entry, browser::fresh_seed())
            }
            None => browser::fresh_seed(),
        };
        page.open(Opening::of_course(&entry, edition, seed, self.progress.place(name)));
    }
}
