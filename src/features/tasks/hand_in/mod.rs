//! The dialog in which students get the code for their teacher.
//!
//! The page sends nothing: the student gives the code to the teacher, for example in a mail or on the platform of
//! the course. `recraft grade` reads it.

mod view;

use recraft_explain::words::outside::command_words;
use recraft_grading::{contradict, extends_name};
use recraft_i18n::t;
use recraft_scenario::chapters::ChapterWork;
use recraft_scenario::practice::quiz::Quiz;
use recraft_session::Solution;
use recraft_session::link::Asks;
use recraft_share::hand_in::{HandIn as Code, NAME_MAX, SubmittedRun, Work};

use super::answer_notes;
use super::work::{Works, is_empty, on_stage};
use crate::activity::{Activity, Event, OwnName};
use crate::browser;
use crate::features::lessons::assignment::Assignment;
use crate::features::lessons::homework::open_questions;
use crate::keep::{self, Merged};
use crate::msg::HandInMsg;
use crate::page::Page;
use crate::ui::words::file_part;

pub use view::hand_in;

/// The homework that the dialog gives, unless the student chooses something else.
pub struct Due {
    pub assignment: Assignment,
    /// Whether the student has come to its end. Chapters say this for each of their parts instead.
    pub is_finished: bool,
    pub is_handed_in: bool,
}

#[derive(Default)]
pub struct HandIn {
    works: Merged<Works>,
    /// The stored attempt at the task on the stage, as this tab last saw it.
    seen_attempt: Option<SubmittedRun>,
    title: String,
    /// `None` if the work is no task.
    counts_as_solved: Option<bool>,
    due: Option<Due>,
    /// The work on the stage, if that is not the homework. It can be a part of other homework.
    other: Option<Assignment>,
    /// Whether the student has chosen to hand that in instead.
    gives_other: bool,
    /// Whether the student has more to do, which the stage does not show.
    is_unfinished: bool,
    /// The works in the code, without those that the student adds.
    own: Vec<Work>,
    /// Those stories and quizzes, each with the number of its questions without an answer.
    chapters: Vec<(ChapterWork, usize)>,
    /// Whether a lecture has opened what is on the stage. Then there is no work.
    is_in_lecture: bool,
    /// Which answers the work lacks.
    missing: Option<String>,
    /// What the student did in the run that the code contains.
    done: Vec<String>,
    /// What the link of the homework asks for, or else the URL of the page.
    asks: Option<Asks>,
    /// The name of another student who has handed in from this browser.
    earlier_student: Option<String>,
    /// Whether the student must confirm that the work of another one is deleted.
    not_you: bool,
    /// Whether the code contains all work, and not only the one on the stage.
    everything: bool,
    /// Empty while the name is missing, and if the work is too long.
    code: String,
    /// Why there is no code.
    problem: Option<String>,
    /// What has become of the latest press.
    said: Option<&'static str>,
}

impl HandIn {
    pub fn stored() -> Self {
        let student = keep::STUDENT_OF_PLATFORM.text();
        let works = match student.as_deref().and_then(|student| student.split_once('\n')) {
            Some((id, name)) => Works::of_platform(id, name),
            None => Merged::stored(),
        };
        Self { works, ..Self::default() }
    }

    /// Takes what the user has done in other tabs.
    pub fn refresh(&mut self) {
        self.works.refresh();
    }

    /// Keeps the answers, or the latest attempt, of the lesson or task on the stage.
    pub fn hear(&mut self, event: Event, page: &mut Page) {
        if event == Event::Opened {
            self.adopt_earlier_work(page);
        }
        self.take_stored_attempt(event, page);
        let Some(work) = on_stage(page.activity(), &page.session) else { return };
        let is_figure = page.embedded.is_some() && page.activity().is_scenario();
        let has_earlier = self.works.of(&work.of).is_some();
        match event {
            // Nobody hands in the answers to a figure.
            Event::Answered { .. } if is_figure => {}
            Event::Answered { .. } | Event::Solved => self.keep(work),
            Event::Changed
                if page.session.task().is_some_and(|card| !card.actions.is_empty() || has_earlier) =>
            {
                self.keep(work);
            }
            Event::Opened
            | Event::TaskBegun
            | Event::Changed
            | Event::BeatReached
            | Event::Chosen
            | Event::Closed
            | Event::AnsweredWrongly
            | Event::HarmSearchEnded => {}
        }
    }

    /// Finds the work on the scenario that has opened if it is stored under another name.
    fn adopt_earlier_work(&mut self, page: &Page) {
        let Some(name) = page.activity().counts_as(&page.session) else { return };
        let title = page.session.title();
        self.works.change(|works| match page.activity() {
            Activity::Library(_) => works.adopt(&title, &name),
            // A platform has the earlier score itself, and another of its modules can have the same title.
            Activity::Written(written) => {
                works.adopt_unchanged_part(&name, written.played.title.is_some())
                    || (!works.is_known && works.adopt(&title, &name))
            }
            _ => false,
        });
    }

    /// Gives the task on the stage the attempt of an earlier visit or of another tab. So a worse attempt never replaces a
    /// solution.
    fn take_stored_attempt(&mut self, event: Event, page: &mut Page) {
        self.works.refresh();
        let Some(name) = page.activity().counts_as(&page.session) else { return };
        let Some(played) = self.works.of(&name).and_then(|work| work.played.as_ref()) else { return };
        let begins = matches!(event, Event::Opened | Event::TaskBegun);
        if !begins && self.seen_attempt.as_ref() == Some(played) {
            return;
        }
        self.seen_attempt = Some(played.clone());
        let attempt = Solution { run: played.run.clone(), end: played.at };
        let session = &mut page.session;
        session.restore_solution(attempt.clone());
        if event == Event::TaskBegun && session.task().is_some_and(|card| !card.has_solution) {
            session.continue_attempt(attempt);
        }
    }

    /// All work of the user, also that of earlier visits.
    pub fn works(&self) -> &[Work] {
        &self.works.all.works
    }

    pub fn keep(&mut self, work: Work) {
        self.seen_attempt.clone_from(&work.played);
        self.works.change(|works| works.note(work));
    }

    /// The dialog has opened. `gives_other` says whether it begins with the work on the stage instead of the homework.
    pub fn open(&mut self, gives_other: bool) {
        self.not_you = false;
        self.everything = false;
        self.gives_other = gives_other;
    }

    /// The work of the lesson or task on the stage, with the answers of earlier visits.
    pub fn work_on_stage(&self, page: &Page) -> Option<Work> {
        on_stage(page.activity(), &page.session).map(|work| self.works.with_earlier(work))
    }

    #[cfg(test)]
    pub fn code(&self) -> &str {
        &self.code
    }

    const fn needs_id(&self) -> bool {
        matches!(self.asks, Some(Asks::Number | Asks::Mail))
    }

    /// What the code has, if there is homework.
    fn given(&self) -> Option<&Assignment> {
        if self.gives_other { self.other.as_ref() } else { self.due.as_ref().map(|due| &due.assignment) }
    }

    /// Gives the dialog the homework, or else the work `on_stage`. What a lecture has opened is no work.
    pub fn prepare(&mut self, page: &mut Page, due: Option<Due>, on_stage: Option<Assignment>) {
        let is_elsewhere = due.as_ref().is_some_and(|due| !due.assignment.is_on_stage(page));
        self.other = if is_elsewhere { on_stage.clone() } else { None };
        self.gives_other &= self.other.is_some();
        self.due = due;
        self.asks = self.given().and_then(|given| given.start().asks).or(page.asks);
        self.is_in_lecture = self.due.is_none() && !page.activities.counts();
        self.is_unfinished = false;
        self.missing = None;
        self.counts_as_solved = None;
        self.own.clear();
        self.chapters.clear();
        self.done.clear();
        if let Some(given) = self.given().cloned().or(on_stage) {
            self.take_works(&given, page);
        }
        self.write();
    }

    /// A work without answers is in the code, too. So the teacher's page knows what the link has asked for.
    fn take_works(&mut self, given: &Assignment, page: &mut Page) {
        self.title = given.title();
        self.take_stored_attempt(Event::Changed, page);
        let stored = |of: String| self.works.with_earlier(Work { of, ..Work::default() });
        self.own = given.works().into_iter().map(stored).collect();
        if let Some(chapters) = given.chapters() {
            self.chapters = chapters.works().map(|work| (work, open_questions(work, self.works()))).collect();
        } else if let Some(quiz) = Quiz::named(&given.name) {
            self.missing = answer_notes::missing_in_quiz(&self.own[0], quiz.questions as usize);
        } else if given.is_on_stage(page)
            && let Some(work) = self.work_on_stage(page)
        {
            let session = &page.session;
            self.missing = answer_notes::missing_answers(&work, session);
            self.counts_as_solved = session.attempt_counts_as_solved();
            if let (Some(played), Some(begins)) = (&work.played, session.task_begins()) {
                let commands = played.run.commands.iter().skip(begins.given);
                self.done = commands.map(|timed| command_words(&timed.command, session.names())).collect();
            }
            self.own = vec![work];
        } else {
            self.is_unfinished = self.due.as_ref().is_some_and(|due| !due.is_finished);
        }
    }

    /// Returns the name of the homework if the student has just taken its code, and that has any work.
    pub fn update(&mut self, msg: HandInMsg) -> Option<String> {
        let mut has_taken_code = false;
        match msg {
            HandInMsg::Name(name) => {
                // The name stays if the page is closed by accident.
                self.works.change(|works| {
                    works.all.name = name.chars().take(NAME_MAX).collect();
                    true
                });
                self.write();
            }
            HandInMsg::Id(id) => {
                self.works.change(|works| {
                    works.all.id = id.chars().take(NAME_MAX).collect();
                    true
                });
                self.write();
            }
            HandInMsg::NotYou(asks) => self.not_you = asks,
            // The whole page begins again.
            HandInMsg::Afresh => {}
            HandInMsg::Instead(gives_other) => self.gives_other = gives_other,
            HandInMsg::Copied => has_taken_code = true,
            HandInMsg::Everything(everything) => {
                self.everything = everything;
                self.write();
            }
            HandInMsg::Save => {
                has_taken_code = browser::save(&self.file_name(), "text/plain", &format!("{}\n", self.code));
                self.said = Some(if has_taken_code {
                    t!("The file is in your downloads. Now send it to your teacher.")
                } else {
                    t!("This browser does not allow the page to save files. Copy the code instead.")
                });
            }
        }
        let has_work = self.own.iter().any(|work| !is_empty(work));
        if has_taken_code && has_work && !self.works.is_known && keep::FIRST_SENDER.get().is_none() {
            keep::FIRST_SENDER.set(Some(&format!(
                "{}\n{}",
                self.works.all.id.trim(),
                self.works.all.name.trim()
            )));
        }
        if !has_taken_code || !has_work {
            return None;
        }
        self.given().map(|given| given.name.clone())
    }

    /// The work of other lessons and tasks.
    fn others(&self) -> Vec<&Work> {
        let mut names: Vec<&str> = self.own.iter().map(|own| OwnName::read(&own.of).title).collect();
        let mut others = Vec::new();
        // A teacher cannot tell two works with one title apart, so only the latest is added.
        for work in self.works().iter().rev() {
            let name = OwnName::read(&work.of).title;
            // What is stored under the title of a chapter is there under its name, too.
            if !names.contains(&name) && ChapterWork::of_earlier_name(&work.of).is_none() {
                names.push(name);
                others.insert(0, work);
            }
        }
        others
    }

    /// A student can complete their name, or correct their number. The same number proves little, because it is filled in already.
    fn find_earlier_student(&self) -> Option<String> {
        if self.works.is_known {
            return None;
        }
        let sender = keep::FIRST_SENDER.get()?;
        let (id, name) = sender.split_once('\n')?;
        let typed = &self.works.all;
        let has_same_id = !id.is_empty() && id == typed.id.trim() && self.needs_id();
        let has_other_id = !id.is_empty() && self.needs_id() && !has_same_id;
        let has_same_name =
            extends_name(&typed.name, name) && (!has_other_id || extends_name(name, &typed.name));
        if has_same_name || (has_same_id && !contradict(name, &typed.name)) {
            None
        } else {
            Some(name.to_owned())
        }
    }

    fn write(&mut self) {
        self.earlier_student = self.find_earlier_student();
        (self.said, self.problem) = (None, None);
        self.code.clear();
        let name = self.works.all.name.trim();
        let id = self.works.all.id.trim();
        let is_complete = !name.is_empty() && (!self.needs_id() || !id.is_empty());
        if !is_complete || self.own.is_empty() {
            return;
        }
        let mut works = self.own.clone();
        if self.everything {
            works.extend(self.others().into_iter().cloned());
        }
        let mut fingerprints = Vec::new();
        for work in &mut works {
            let OwnName { title, questions, .. } = OwnName::read(&work.of);
            fingerprints.extend(questions.map(|fingerprint| (title.to_owned(), fingerprint)));
            work.of = title.to_owned();
        }
        let extra = works.len() - self.own.len();
        let is_of_shared_browser = self.earlier_student.is_some();
        match (Code { name: name.into(), id: id.into(), works, extra, fingerprints, is_of_shared_browser })
            .write()
        {
            Ok(code) => self.code = code,
            Err(bad) => self.problem = Some(bad.to_string()),
        }
    }

    fn file_name(&self) -> String {
        let parts = [file_part(&self.works.all.name), file_part(&self.title)];
        let parts: Vec<&str> = parts.iter().map(String::as_str).filter(|part| !part.is_empty()).collect();
        format!("{}.txt", if parts.is_empty() { "work".into() } else { parts.join("-") })
    }
}
