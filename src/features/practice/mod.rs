//! Practice: one question after the other, each with a new run. The run answers it.

pub mod boxes;
mod quiz;
pub mod view;

use recraft_protocol::edition::Edition;
use recraft_script::library::Entry;
use recraft_script::practice::quiz::{NAME, Quiz};
use recraft_script::practice::{Question, new_question};
use recraft_share::hand_in::Work;
use recraft_words::t;

use crate::activity::{self, Activity, Event, Opening, QuestionLink, Seed};
use crate::browser;
use crate::page::Page;
use crate::page::library::Library;

use boxes::Boxes;
use quiz::Taking;

/// The storage key of the boxes.
const KEY: &str = "recraft-practice";
/// The name under which the tab stores [`Practice::lessons`].
const LESSONS: &str = "practised-lessons";

#[derive(Default)]
pub struct Practice {
    boxes: Boxes,
    /// The lessons about which the next questions are. Empty means all.
    lessons: Vec<String>,
    /// What the questions of this visit looked like.
    seen: Vec<u64>,
    /// The quiz that a teacher's link asks for.
    quiz: Option<Taking>,
}

/// The names of all kinds of questions.
fn names(library: &Library) -> Vec<&str> {
    library.templates().iter().map(Entry::name).collect()
}

/// The lesson that explains the question on the stage.
pub fn lesson_for(page: &Page) -> Option<&str> {
    page.library.template(&page.activity().question()?.template)?.scenario().after.as_deref()
}

impl Practice {
    pub fn stored() -> Self {
        let boxes = browser::recall(KEY).as_deref().map(Boxes::read).unwrap_or_default();
        Self { boxes, ..Self::default() }
    }

    /// The kinds from which the next question comes.
    fn chosen_names<'a>(&self, library: &'a Library) -> Vec<&'a str> {
        let is_chosen = |kind: &&Entry| {
            kind.scenario().after.as_ref().is_some_and(|lesson| self.lessons.contains(lesson))
        };
        let chosen: Vec<&str> = library.templates().iter().filter(is_chosen).map(Entry::name).collect();
        if chosen.is_empty() { names(library) } else { chosen }
    }

    /// Whether the question on the stage is one of a chapter.
    pub fn is_of_chapter(&self, activity: &Activity) -> bool {
        !self.lessons.is_empty() && activity.question().is_some_and(|question| question.in_quiz.is_none())
    }

    /// Begins to ask about these lessons. Without any, it asks about all.
    pub fn begin(&mut self, lessons: &[&str], page: &mut Page, works: &[Work]) {
        // The answers to a quiz are stored, and its link goes on after them.
        self.quiz = None;
        self.lessons = lessons.iter().map(|&lesson| lesson.to_owned()).collect();
        page.remember_beside(LESSONS, &self.lessons.join(" "));
        self.ask(None, page, works);
    }

    /// Call this after a reload.
    pub fn restore(&mut self, page: &Page) {
        self.lessons =
            page.recall_beside(LESSONS).unwrap_or_default().split_whitespace().map(str::to_owned).collect();
    }

    /// Takes the quiz that a link names like this, if it is one. It goes on after its answers in `works`.
    fn take_quiz(&mut self, link: &str, works: &[Work], library: &Library) -> Result<bool, String> {
        let (of, Some(quiz)) = (format!("{NAME}{link}"), Quiz::read(link)) else { return Ok(false) };
        if self.quiz.as_ref().is_none_or(|taking| taking.work.of != of) {
            let earlier = works.iter().find(|work| work.of == of).cloned();
            self.quiz = Some(Taking::new(
                quiz,
                earlier.unwrap_or(Work { of, ..Work::default() }),
                library.templates(),
            )?);
        }
        Ok(true)
    }

    /// Opens a question: the next one, the next one of a kind, or what a link names.
    pub fn ask(&mut self, wanted: Option<&str>, page: &mut Page, works: &[Work]) {
        if wanted.is_some() && !self.lessons.is_empty() {
            self.lessons.clear();
            page.remember_beside(LESSONS, "");
        }
        let begins = match wanted.map_or(Ok(false), |wanted| self.take_quiz(wanted, works, &page.library)) {
            Ok(begins) => begins,
            Err(why) => return page.refuse(why),
        };
        let quiz = self.quiz.as_ref().filter(|quiz| begins || wanted.is_none() && !quiz.is_over());
        let found = match quiz {
            Some(quiz) => quiz.question(page.library.templates(), &self.seen, browser::fresh_seed()),
            None => self.question(wanted, &page.library),
        };
        let Some((entry, link, made)) = found else {
            return page.refuse(t!("There is no such question. Choose “Practice” again."));
        };
        let question = activity::Question {
            link,
            template: entry.name().into(),
            seed: made.seed(),
            fingerprint: made.fingerprint(),
            right: made.right,
            in_quiz: quiz.map(|quiz| quiz.work.practised.len()),
        };
        let title = entry.title().into();
        let is_answered = quiz.is_some_and(Taking::is_over);
        self.seen.push(made.looks());
        page.open(Opening::Practice { title, made: Box::new(made), question, is_answered });
    }

    /// A question outside a quiz, with its template and its name in links.
    fn question<'a>(
        &self,
        wanted: Option<&str>,
        library: &'a Library,
    ) -> Option<(&'a Entry, String, Question)> {
        let kind = |name: &str| library.template(name);
        if let Some(named) = wanted.and_then(QuestionLink::read)
            && let Some(entry) = kind(named.kind)
        {
            return Some((entry, named.write(), named.question(entry)?));
        }
        let entry = wanted
            .and_then(kind)
            .or_else(|| kind(self.boxes.next(&self.chosen_names(library), browser::today())?))?;
        let (seed, question) = new_question(&entry.text(), browser::fresh_seed(), &self.seen)?;
        Some((
            entry,
            QuestionLink { kind: entry.name(), seed: Seed::OfSearch(seed), edition: question.edition() }
                .write(),
            question,
        ))
    }

    /// Notes an answer. Returns all answers of the quiz, if it has a new one.
    pub fn hear(&mut self, event: Event, page: &Page, works: &[Work]) -> Option<&Work> {
        let question = page.activity().question()?;
        match event {
            // The question can come from before a reload, or from another quiz than the latest.
            Event::Opened if self.take_quiz(&question.link, works, &page.library) == Ok(true) => {
                if let Some(quiz) = &self.quiz {
                    quiz.tell();
                }
                None
            }
            Event::Answered { chosen } => self.note(question, chosen, page.session.edition()),
            _ => None,
        }
    }

    fn note(
        &mut self,
        question: &activity::Question,
        chosen: Option<usize>,
        edition: Edition,
    ) -> Option<&Work> {
        let is_right = chosen == Some(question.right);
        if chosen.is_some() {
            // Another tab can have stored more.
            if let Some(stored) = browser::recall(KEY) {
                self.boxes = Boxes::read(&stored);
            }
            self.boxes.note(&question.template, is_right, browser::today());
            browser::remember(KEY, Some(&self.boxes.write()));
        }
        let quiz = self.quiz.as_mut().filter(|quiz| quiz.waits_for(question))?;
        quiz.note(question.answered(chosen, edition), is_right);
        quiz.tell();
        Some(&quiz.work)
    }

    /// Whether the run must wait for a choice. If so, a notice says it. In a quiz, one press too many would cost a point.
    pub fn refuse_next_without_choice(&self, page: &mut Page) -> bool {
        let asked = self.quiz.as_ref().zip(page.activity().question());
        let counts = asked.is_some_and(|(quiz, question)| quiz.waits_for(question));
        let waits =
            counts && page.session.lesson().is_some_and(|card| card.is_open() && card.chosen.is_none());
        if waits {
            page.complain(t!("This question counts. Choose an answer first."));
        }
        waits
    }

    /// The answers to the quiz.
    pub fn work(&self) -> Option<&Work> {
        self.quiz.as_ref().map(|quiz| &quiz.work)
    }

    /// The quiz with its name, if one of its questions is on the stage.
    pub fn quiz_on_stage(&self, activity: &Activity) -> Option<&str> {
        activity.question()?.in_quiz.and(self.quiz.as_ref()).map(|taking| &*taking.work.of)
    }

    /// A kind of question for this lesson: the one that was asked longest ago.
    fn kind_after<'a>(&self, lesson: &str, library: &'a Library) -> Option<&'a str> {
        let of_lesson =
            library.templates().iter().filter(|entry| entry.scenario().after.as_deref() == Some(lesson));
        self.boxes.next(&of_lesson.map(Entry::name).collect::<Vec<_>>(), browser::today())
    }
}
