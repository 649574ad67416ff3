//! Practice: one question after the other, each with a new run. The run answers it.

pub mod boxes;
mod quiz;
pub mod view;

use recraft_i18n::t;
use recraft_scenario::library::Entry;
use recraft_scenario::practice::quiz::{NAME, Quiz};
use recraft_scenario::practice::{Question, new_question};
use recraft_share::hand_in::Work;

use crate::activity::{self, Activity, Event, Opening, QuestionLink, Seed};
use crate::browser;
use crate::keep::{self, Merged};
use crate::page::Page;
use crate::page::library::Library;

use boxes::Boxes;
use quiz::QuizAttempt;

#[derive(Default)]
pub struct Practice {
    boxes: Merged<Boxes>,
    /// The lessons about which the next questions are. Empty means all.
    lessons: Vec<String>,
    /// What the questions of this visit looked like.
    seen: Vec<u64>,
    /// The quiz that a teacher's link asks for.
    quiz: Option<QuizAttempt>,
}

/// The names of all kinds of questions.
fn names(library: &Library) -> Vec<&str> {
    library.kinds().iter().map(Entry::name).collect()
}

/// The lesson that explains the question on the stage.
pub fn lesson_for(page: &Page) -> Option<&str> {
    page.library.template(&page.activity().question()?.template)?.scenario().after.as_deref()
}

/// What the student has answered in the quiz with this name.
fn stored_answers(of: &str, works: &[Work]) -> Work {
    let stored = works.iter().find(|work| work.of == of);
    stored.cloned().unwrap_or_else(|| Work { of: of.to_owned(), ..Work::default() })
}

impl Practice {
    pub fn stored() -> Self {
        Self { boxes: Merged::stored(), ..Self::default() }
    }

    /// Takes the answers that the student has given in other tabs.
    pub fn refresh(&mut self, works: &[Work], library: &Library) {
        self.boxes.refresh();
        let Some(taking) = &mut self.quiz else { return };
        let stored = stored_answers(&taking.work.of, works);
        if stored != taking.work
            && let Ok(later) = QuizAttempt::new(taking.quiz.clone(), stored, library.templates())
        {
            *taking = later;
        }
    }

    /// The kinds from which the next question comes.
    fn chosen_names<'a>(&self, library: &'a Library) -> Vec<&'a str> {
        let is_chosen = |kind: &&Entry| {
            kind.scenario().after.as_ref().is_some_and(|lesson| self.lessons.contains(lesson))
        };
        let chosen: Vec<&str> = library.kinds().iter().filter(is_chosen).map(Entry::name).collect();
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
        self.store_lessons(page);
        self.ask(None, page, works);
    }

    /// Call this after a reload.
    pub fn restore(&mut self, page: &Page) {
        let stored = page.beside_visits(keep::PRACTISED_LESSONS).and_then(|stored| stored.text());
        self.lessons = stored.unwrap_or_default().split_whitespace().map(str::to_owned).collect();
    }

    fn store_lessons(&self, page: &mut Page) {
        if let Some(stored) = page.beside_visits_mut(keep::PRACTISED_LESSONS) {
            stored.set_text(&self.lessons.join(" "));
        }
    }

    /// Takes the quiz that a link names like this, if it is one. It goes on after its answers in `works`.
    fn take_quiz(&mut self, link: &str, works: &[Work], library: &Library) -> Result<bool, String> {
        let (of, Some(quiz)) = (format!("{NAME}{link}"), Quiz::read(link)) else { return Ok(false) };
        if self.quiz.as_ref().is_none_or(|taking| taking.work.of != of) {
            self.quiz = Some(QuizAttempt::new(quiz, stored_answers(&of, works), library.templates())?);
        }
        Ok(true)
    }

    /// Opens a question: the next one, the next one of a kind, or what a link names.
    pub fn ask(&mut self, wanted: Option<&str>, page: &mut Page, works: &[Work]) {
        self.refresh(works, &page.library);
        if wanted.is_some() && !self.lessons.is_empty() {
            self.lessons.clear();
            self.store_lessons(page);
        }
        let begins = match wanted.map_or(Ok(false), |wanted| self.take_quiz(wanted, works, &page.library)) {
            Ok(begins) => begins,
            Err(why) => return page.refuse(why),
        };
        // A link opens a quiz, and Next question goes on with it.
        let on_stage = page.activity().question().filter(|_| !begins);
        let goes_on =
            |quiz: &QuizAttempt| !quiz.is_over() || on_stage.is_some_and(|question| quiz.has(question));
        let quiz = self.quiz.as_ref().filter(|quiz| begins || (wanted.is_none() && goes_on(quiz)));
        let quiz = quiz
            .map(|quiz| (quiz, quiz.next_index(on_stage)))
            .filter(|(quiz, index)| *index < quiz.questions());
        let found = match quiz {
            Some((quiz, index)) => quiz.question(index, page.library.templates(), browser::fresh_seed()),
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
            in_quiz: quiz.map(|(_, index)| index),
        };
        let title = entry.title().into();
        let answer = quiz.and_then(|(quiz, index)| quiz.work.practised.get(index));
        let is_answered = answer.is_some();
        let chosen = answer.and_then(|answer| answer.answer).map(|choice| choice as usize);
        self.seen.push(made.looks());
        page.open(Opening::Practice { title, made: Box::new(made), question, is_answered });
        if chosen.is_some() {
            page.session.recall_answers(&[chosen]);
        }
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
    pub fn hear(&mut self, event: Event, page: &mut Page, works: &[Work]) -> Option<&Work> {
        let question = page.activity().question()?.clone();
        match event {
            // The question can come from before a reload, or from another quiz than the latest.
            Event::Opened if self.take_quiz(&question.link, works, &page.library) == Ok(true) => {
                if let Some(quiz) = &self.quiz {
                    quiz.tell();
                }
                None
            }
            Event::Answered { chosen } => {
                self.refresh(works, &page.library);
                self.note(&question, chosen, page)
            }
            _ => None,
        }
    }

    fn note(
        &mut self,
        question: &activity::Question,
        chosen: Option<usize>,
        page: &mut Page,
    ) -> Option<&Work> {
        if self.quiz.as_ref().is_some_and(|quiz| quiz.has_answer_to(question)) {
            page.complain(t!(
                "You have answered this question of the quiz before. Only your first answer counts."
            ));
            return None;
        }
        let is_right = chosen == Some(question.right);
        if chosen.is_some() {
            self.boxes.change(|boxes| {
                boxes.note(&question.template, is_right, browser::today());
                true
            });
        }
        let quiz = self.quiz.as_mut().filter(|quiz| quiz.waits_for(question))?;
        quiz.note(question.answered(chosen, page.session.edition()), is_right);
        quiz.tell();
        Some(&quiz.work)
    }

    /// Whether the answer to the question on the stage would count in a quiz.
    pub fn awaits_answer(&self, activity: &Activity) -> bool {
        self.quiz.as_ref().zip(activity.question()).is_some_and(|(quiz, question)| quiz.waits_for(question))
    }

    /// The answers to the quiz.
    pub fn work(&self) -> Option<&Work> {
        self.quiz.as_ref().map(|quiz| &quiz.work)
    }

    /// Whether the last question of a quiz is on the stage, and that quiz has all its answers.
    pub fn has_finished_quiz(&self, activity: &Activity) -> bool {
        let (Some(quiz), Some(question)) = (&self.quiz, activity.question()) else { return false };
        quiz.is_over() && quiz.next_index(Some(question)) == quiz.questions()
    }

    /// A kind of question for this lesson: the one that was asked longest ago.
    fn kind_after<'a>(&self, lesson: &str, library: &'a Library) -> Option<&'a str> {
        let of_lesson =
            library.kinds().iter().filter(|entry| entry.scenario().after.as_deref() == Some(lesson));
        self.boxes.next(&of_lesson.map(Entry::name).collect::<Vec<_>>(), browser::today())
    }
}
