//! Practice: one question after the other, each with a new run. The run answers it.

pub mod boxes;
mod quiz;
pub mod view;

use recraft_history::lesson::Lesson;
use recraft_script::lesson::script;
use recraft_script::library::Entry;
use recraft_script::practice::quiz::{NAME, Quiz};
use recraft_script::practice::{Question, new_question, question};
use recraft_share::hand_in::{Practised, Work};
use recraft_words::t;
use recraft_worker::Subject;

use crate::browser;
use crate::page::Page;
use crate::session::{LessonCard, PRACTICE};

use boxes::Boxes;
use quiz::Taking;

/// The storage key of the boxes.
const KEY: &str = "recraft-practice";

#[derive(Default)]
pub struct Practice {
    /// The templates, in the order of the course.
    kinds: Vec<Entry>,
    boxes: Boxes,
    /// The question on the stage.
    open: Option<Asked>,
    /// What the questions of this visit looked like.
    seen: Vec<u64>,
    /// The quiz that a teacher's link asks for.
    quiz: Option<Taking>,
    /// The answers to quizzes from earlier visits.
    earlier: Vec<Work>,
}

struct Asked {
    /// How a link names it: `03-winner-4711`, or `10` in a quiz.
    link: String,
    /// The question as a hand-in has it.
    practised: Practised,
    /// The place of the right choice.
    right: usize,
    is_in_quiz: bool,
    /// Whether the reader has gone on to the answer. Later choices do not count.
    is_closed: bool,
}

impl Practice {
    pub fn stored() -> Self {
        let boxes = browser::recall(KEY).as_deref().map(Boxes::read).unwrap_or_default();
        Self { boxes, ..Self::default() }
    }

    /// A quiz goes on after the answers in these works.
    pub fn resume(&mut self, works: &[Work]) {
        self.earlier = works.iter().filter(|work| !work.practised.is_empty()).cloned().collect();
    }

    pub fn set_kinds(&mut self, kinds: Vec<Entry>) {
        self.kinds = kinds;
    }

    fn names(&self) -> Vec<&str> {
        self.kinds.iter().map(Entry::name).collect()
    }

    /// Opens a question: the next one, the next one of a kind, or what a link names.
    pub fn ask(&mut self, wanted: Option<&str>, page: &mut Page) {
        let quiz = wanted.and_then(|wanted| Some((format!("{NAME}{wanted}"), Quiz::read(wanted)?)));
        let begins = quiz.is_some();
        if let Some((of, quiz)) = quiz {
            let earlier = self.earlier.iter().find(|work| work.of == of).cloned();
            match Taking::new(quiz, earlier.unwrap_or(Work { of, ..Work::default() }), &self.kinds) {
                Ok(taking) => self.quiz = Some(taking),
                Err(why) => return page.refuse(why),
            }
        }
        let quiz = self.quiz.as_ref().filter(|quiz| begins || wanted.is_none() && !quiz.is_over());
        let found = match quiz {
            Some(quiz) => quiz.question(&self.kinds, &self.seen, browser::fresh_seed()),
            None => self.question(wanted),
        };
        let Some((entry, link, question)) = found else {
            return page.refuse(t!("There is no such question. Choose “Practice” again."));
        };
        let practised = Practised {
            template: entry.name().into(),
            seed: question.seed(),
            fingerprint: question.fingerprint(),
            answer: None,
        };
        let (is_in_quiz, is_closed) = (quiz.is_some(), quiz.is_some_and(Taking::is_over));
        let title = entry.title().into();
        self.open = Some(Asked { link, practised, right: question.right, is_in_quiz, is_closed });
        self.seen.push(question.looks());
        let lesson = Lesson {
            name: PRACTICE.into(),
            part: None,
            title,
            about: String::new(),
            learned: Vec::new(),
            script: script(question.report),
        };
        page.open_question(lesson, question.text, usize::from(is_closed));
        quiz.into_iter().for_each(Taking::tell);
    }

    fn kind(&self, name: &str) -> Option<&Entry> {
        self.kinds.iter().find(|entry| entry.name() == name)
    }

    /// A question outside a quiz, with its template and its name in links.
    fn question(&self, wanted: Option<&str>) -> Option<(&Entry, String, Question)> {
        let kind = |name: &str| self.kind(name);
        let named = wanted.and_then(|wanted| wanted.rsplit_once('-'));
        let (entry, (seed, question)) =
            match named.and_then(|(name, seed)| Some((kind(name)?, seed.parse().ok()?))) {
                Some((entry, seed)) => (entry, (seed, question(&entry.text(), seed)?)),
                None => {
                    let entry = wanted
                        .and_then(kind)
                        .or_else(|| kind(self.boxes.next(&self.names(), browser::today())?))?;
                    (entry, new_question(&entry.text(), browser::fresh_seed(), &self.seen)?)
                }
            };
        Some((entry, format!("{}-{seed}", entry.name()), question))
    }

    /// Notes the answer as soon as the run begins to show whether it is right.
    pub fn follow(&mut self, card: Option<&LessonCard>) {
        let Some(card) = card.filter(|card| card.is_practice()) else { return self.open = None };
        let closes = !card.left && (card.place > 0 || card.moving && card.chosen.is_some());
        let Some(asked) = self.open.as_mut().filter(|asked| closes && !asked.is_closed) else { return };
        asked.is_closed = true;
        asked.practised.answer = card.chosen.map(|place| place as u32);
        let is_right = card.chosen == Some(asked.right);
        if card.chosen.is_some() {
            self.boxes.note(&asked.practised.template, is_right, browser::today());
            browser::remember(KEY, Some(&self.boxes.write()));
        }
        if let Some(quiz) = self.quiz.as_mut().filter(|_| asked.is_in_quiz) {
            quiz.note(asked.practised.clone(), is_right);
            quiz.tell();
        }
    }

    /// Whether the run must wait for a choice. If so, a notice says it. In a quiz, one press too many would cost a point.
    pub fn insists(&self, page: &mut Page) -> bool {
        let counts = self.open.as_ref().is_some_and(|asked| asked.is_in_quiz && !asked.is_closed);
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
    pub fn quiz_on_stage(&self) -> Option<(String, Subject)> {
        let Taking { quiz, work, .. } =
            self.quiz.as_ref().filter(|_| self.open.as_ref().is_some_and(|asked| asked.is_in_quiz))?;
        Some((
            work.of.clone(),
            Subject::Quiz { title: quiz.title(), templates: quiz.texts(&self.kinds).ok()? },
        ))
    }

    /// The question on the stage, as links name it.
    pub fn open(&self) -> Option<String> {
        self.open.as_ref().map(|asked| asked.link.clone())
    }

    /// The lesson that explains the question on the stage.
    pub fn lesson(&self) -> Option<&str> {
        let asked = self.open.as_ref()?;
        self.kind(&asked.practised.template)?.scenario().after.as_deref()
    }

    /// A kind of question for this lesson: the one that was asked longest ago.
    fn kind_after(&self, lesson: &str) -> Option<&str> {
        let of_lesson = self.kinds.iter().filter(|entry| entry.scenario().after.as_deref() == Some(lesson));
        self.boxes.next(&of_lesson.map(Entry::name).collect::<Vec<_>>(), browser::today())
    }
}
