//! The way through the stories and the quizzes of the chapters, for a reader on the path and for a student with homework.

use recraft_lesson::BeatText;
use recraft_scenario::chapters::{self, ChapterWork, Chapters};
use recraft_scenario::practice::quiz::Quiz;
use recraft_session::input::Destination;
use recraft_share::hand_in::{Answer, Work};

use super::assignment::Assignment;
use super::ending::Epilogue;
use super::{Course, course, progress};
use crate::msg::Chapter;
use crate::page::Page;
use crate::page::library::scenario;

/// How many questions of a story or a quiz the reader can still answer.
pub fn open_questions(work: ChapterWork, works: &[Work]) -> usize {
    let name = work.name();
    let stored = works.iter().find(|stored| stored.of == name);
    if work.is_quiz {
        let answered = stored.map_or(0, |stored| stored.practised.len());
        return chapters::templates(work.chapter).count().saturating_sub(answered);
    }
    match stored {
        Some(stored) => stored.answers.iter().filter(|answer| **answer == Answer::Nothing).count(),
        None => questions_of(&name).len(),
    }
}

/// The beat of each question in a story.
fn questions_of(story: &str) -> Vec<usize> {
    let Some(story) = scenario(story) else { return Vec::new() };
    let beats = story.lesson().script.beats.iter().enumerate();
    beats.filter(|(_, beat)| matches!(beat.says, BeatText::Question { .. })).map(|(place, _)| place).collect()
}

/// The beat of the first question in a story that has no answer.
pub(super) fn first_open_question(story: &str, works: &[Work]) -> Option<usize> {
    let answers = works.iter().find(|work| work.of == story).map_or(&[][..], |work| &work.answers);
    for (index, place) in questions_of(story).into_iter().enumerate() {
        if answers.get(index).is_none_or(|answer| *answer == Answer::Nothing) {
            return Some(place);
        }
    }
    None
}

impl Course {
    /// Whether the answers to the story on the stage count: a teacher or a learning platform has asked for its chapter.
    pub fn is_set_chapter(&self, page: &Page) -> bool {
        let is_set = self.is_assigned || self.homework.chapters_with(page.activity()).is_some();
        is_set && page.embedded.is_none() && page.activity().chapter_work().is_some_and(|work| !work.is_quiz)
    }

    fn is_open(&self, work: ChapterWork, works: &[Work]) -> bool {
        let is_unread = !work.is_quiz && !self.progress.is_done(&work.name());
        is_unread || open_questions(work, works) > 0
    }

    /// The first story or quiz of these chapters in which something is left to do.
    pub fn first_open(&self, chapters: Chapters, works: &[Work]) -> Option<ChapterWork> {
        chapters.works().find(|work| self.is_open(*work, works))
    }

    /// Whether the student has come to the end of a lesson or a quiz, or solved a task.
    pub fn has_finished(&self, assignment: &Assignment, works: &[Work]) -> bool {
        let Some(quiz) = Quiz::named(&assignment.name) else {
            return self.progress.is_done(&progress::key_of(&assignment.name));
        };
        works.iter().any(|work| work.of == assignment.name && work.practised.len() >= quiz.questions as usize)
    }

    /// The quiz of the story that the reader has just finished, until it has all its answers.
    pub fn next_quiz(&self, works: &[Work]) -> Option<ChapterWork> {
        let story = self.latest.filter(|story| self.progress.is_done(story))?;
        Some(ChapterWork::quiz(ChapterWork::named(story)?.chapter)).filter(|quiz| self.is_open(*quiz, works))
    }

    /// Where the page at the end of a chapter leads.
    pub fn after_ending(&self, page: &Page, works: &[Work]) -> Destination {
        match self.epilogue() {
            Some(Epilogue::Methods) if !self.shows_epilogue => Destination::Epilogue,
            Some(Epilogue::Finale) if self.shows_epilogue => Destination::Sandbox,
            _ => self.after_chapter_work(page, works).unwrap_or(Destination::Path),
        }
    }

    /// What follows the story or the quiz on the stage. `None` if there is neither, and in a figure or a lecture.
    pub fn after_chapter_work(&self, page: &Page, works: &[Work]) -> Option<Destination> {
        let done = page.activity().chapter_work()?;
        if page.embedded.is_some() || !page.activities.counts() {
            return None;
        }
        if let Some(chapters) = self.homework.chapters_with(page.activity()) {
            // The hand-in names what the student has left open before.
            let next = chapters.works().find(|work| *work > done && self.is_open(*work, works));
            return Some(next.map_or(Destination::HandIn, Destination::Work));
        }
        let chapter = Chapter::of(done);
        // A friend's link to the last challenge does not finish the story, so no quiz follows it.
        let has_read = self.progress.is_done(course::story(chapter));
        if !done.is_quiz && (has_read || self.is_assigned) && self.is_open(chapter.quiz(), works) {
            return Some(Destination::Work(chapter.quiz()));
        }
        if self.is_assigned {
            let set = self.homework.chapters_of_url.unwrap_or(Chapters::ALL);
            let next = set.works().find(|work| work.chapter > done.chapter);
            return Some(next.map_or(Destination::Map, Destination::Work));
        }
        if has_read && Epilogue::of(chapter) == Some(Epilogue::Finale) {
            return Some(Destination::Finale);
        }
        Some(Destination::Path)
    }
}
