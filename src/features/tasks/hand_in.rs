//! The dialog in which students get the code for their teacher.
//!
//! The page sends nothing: the student gives the code to the teacher, for example in a mail or on the platform of
//! the course. `recraft grade` reads it.

use recraft_explain::words::outside::command_words;
use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_scenario::chapters::{ChapterWork, Chapters};
use recraft_scenario::practice::quiz::Quiz;
use recraft_session::Solution;
use recraft_session::link::Asks;
use recraft_share::hand_in::{HandIn as Code, NAME_MAX, SubmittedRun, Work};
use yew::prelude::*;

use super::answer_notes;
use super::work::{Works, on_stage};
use crate::activity::{Activity, Event};
use crate::browser::{self, value_of};
use crate::features::lessons::homework::open_questions;
use crate::features::sharing::WORK_LINK;
use crate::keep::{self, Merged};
use crate::msg::{HandInMsg, Msg};
use crate::page::Page;
use crate::ui::checkbox::checkbox;
use crate::ui::copy_field::{self, CopyField};
use crate::ui::element::{Element, button, component, div, el, p};
use crate::ui::press::press;
use crate::ui::words::file_part;

/// With more actions than this, the dialog shows only their number.
const ACTIONS_MAX: usize = 6;

const CODE: &str = "hand-in-code";

#[derive(Default)]
pub struct HandIn {
    works: Merged<Works>,
    /// The stored attempt at the task on the stage, as this tab last saw it.
    seen_attempt: Option<SubmittedRun>,
    title: String,
    /// `None` if the work is no task.
    counts_as_solved: Option<bool>,
    /// The work on the stage. In a chapter, these are all stories and quizzes of the homework.
    own: Vec<Work>,
    /// Those stories and quizzes, each with the number of its questions without an answer.
    chapters: Vec<(ChapterWork, usize)>,
    /// Whether a lecture has opened what is on the stage. Then there is no work.
    is_in_lecture: bool,
    /// Which answers the work lacks.
    missing: Option<String>,
    /// What the student did in the run that the code contains.
    done: Vec<String>,
    /// What the teacher's link asks for.
    asks: Option<Asks>,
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
    pub fn stored(asks: Option<Asks>) -> Self {
        let mut works = Merged::<Works>::stored();
        let student = keep::STUDENT_OF_PLATFORM.get();
        if let Some((id, name)) = student.as_deref().and_then(|student| student.split_once('\n')) {
            works.change(|works| {
                works.belong_to(id, name);
                // The work of the student before stays in the storage until this one has done something.
                false
            });
        }
        Self { works, asks, ..Self::default() }
    }

    /// Takes what the user has done in other tabs.
    pub fn refresh(&mut self) {
        self.works.refresh();
    }

    /// Keeps the answers, or the latest attempt, of the lesson or task on the stage.
    pub fn hear(&mut self, event: Event, page: &mut Page) {
        self.take_stored_attempt(event, page);
        if let (Event::Opened, Activity::Library(name)) = (event, page.activity()) {
            self.works.change(|works| works.adopt(&page.session.title(), name));
        }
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

    /// The dialog has opened.
    pub fn open(&mut self) {
        self.not_you = false;
        self.everything = false;
    }

    /// The work of the lesson or task on the stage, with the answers of earlier visits.
    pub fn work_on_stage(&self, page: &Page) -> Option<Work> {
        on_stage(page.activity(), &page.session).map(|work| self.works.with_earlier(work))
    }

    #[cfg(test)]
    pub fn code(&self) -> &str {
        &self.code
    }

    /// Whether the link of a teacher has asked for a hand-in.
    pub const fn is_requested(&self) -> bool {
        self.asks.is_some()
    }

    const fn needs_id(&self) -> bool {
        matches!(self.asks, Some(Asks::Number | Asks::Mail))
    }

    /// Whether the stage has a task, or questions whose answers count.
    pub fn has_work_on_stage(&self, page: &Page) -> bool {
        let has_questions = page.session.lesson().is_some_and(|card| card.questions() > 0);
        let has_name = page.activity().counts_as(&page.session).is_some();
        page.activities.counts() && has_name && (page.session.has_task() || has_questions)
    }

    /// Gives the dialog the work of the lesson or task on the stage, or else that of the quiz. What a lecture has opened is no work.
    /// `homework` are the chapters that belong together with the one on the stage.
    pub fn prepare(&mut self, page: &mut Page, quiz: Option<&Work>, homework: Option<Chapters>) {
        self.is_in_lecture = !page.activities.counts();
        self.own.clear();
        self.chapters.clear();
        if self.is_in_lecture {
            return self.write();
        }
        if let Some(work) = page.activity().chapter_work() {
            return self.prepare_chapters(homework.unwrap_or(Chapters::NONE.with(work.chapter, true)));
        }
        self.take_stored_attempt(Event::Changed, page);
        let work = self.work_on_stage(page).or_else(|| quiz.cloned());
        self.missing = work.as_ref().and_then(|work| answer_notes::missing_answers(work, &page.session));
        let begins = page.session.task_begins().map_or(0, |begins| begins.given);
        let played = work.as_ref().and_then(|work| work.played.as_ref());
        let commands = played.map_or(&[][..], |played| &played.run.commands).iter().skip(begins);
        self.done = commands.map(|timed| command_words(&timed.command, page.session.names())).collect();
        self.counts_as_solved = page.session.attempt_counts_as_solved();
        let quiz = work.as_ref().and_then(|work| Quiz::named(&work.of));
        self.title = quiz.map_or_else(|| page.session.title().to_string(), |quiz| quiz.title());
        self.own.extend(work);
        self.write();
    }

    /// A story or quiz without answers is in the code, too. So the teacher's page knows what the link has asked for.
    fn prepare_chapters(&mut self, chapters: Chapters) {
        for work in chapters.works() {
            let of = work.name();
            self.own.push(self.works.of(&of).cloned().unwrap_or(Work { of, ..Work::default() }));
            self.chapters.push((work, open_questions(work, self.works())));
        }
        self.title = tn!(
            chapters.numbers().count(),
            "Chapter {numbers}",
            "Chapters {numbers}",
            numbers = chapters.to_string()
        );
        self.missing = None;
        self.done.clear();
        self.counts_as_solved = None;
        self.write();
    }

    pub fn update(&mut self, msg: HandInMsg, page: &mut Page) {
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
            HandInMsg::Afresh => {
                keep::forget_student();
                page.leave_tab();
                browser::reload();
            }
            HandInMsg::Everything(everything) => {
                self.everything = everything;
                self.write();
            }
            HandInMsg::Save => {
                let saved = browser::save(&self.file_name(), "text/plain", &format!("{}\n", self.code));
                self.said = Some(if saved {
                    t!("The file is in your downloads. Now send it to your teacher.")
                } else {
                    t!("This browser does not allow the page to save files. Copy the code instead.")
                });
            }
        }
    }

    /// The work of other lessons and tasks.
    fn others(&self) -> impl Iterator<Item = &Work> {
        let is_other = |work: &&Work| self.own.iter().all(|own| own.of != work.of);
        // What is stored under the title of a chapter is there under its name, too.
        self.works().iter().filter(is_other).filter(|work| ChapterWork::of_earlier_name(&work.of).is_none())
    }

    fn write(&mut self) {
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
            works.extend(self.others().cloned());
        }
        match (Code { name: name.into(), id: id.into(), works }).write() {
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

pub fn hand_in(state: &HandIn, on: &Callback<Msg>) -> Html {
    if state.is_in_lecture {
        return p("empty")
            .id("hand-in-no-points")
            .child(t!("This is part of a lecture, so it gives no points."))
            .into();
    }
    if state.own.is_empty() {
        return p("empty").child(t!("Open a lesson or a task first. Then you can hand in your work.")).into();
    }
    let oninput = on.reform(|event: InputEvent| Msg::HandIn(HandInMsg::Name(value_of(&event))));
    let others = state.others().count();
    div("hand-in")
        .child(p("lead").child(&state.title))
        .child((!state.chapters.is_empty()).then(|| answer_notes::of_chapters(&state.chapters, on)))
        .child(state.missing.as_ref().map(|text| p("note warn").id("hand-in-missing").child(text)))
        .child(contents(state, on))
        .child((state.counts_as_solved == Some(false)).then(|| {
            p("note warn").child(t!(
                "You have not reached the goal yet. You can hand in this attempt, or close this and continue."
            ))
        }))
        .child(
            el("label").class("field").child(el("span").child(t!("Your name"))).child(
                el("input")
                    .class("input")
                    .id("hand-in-name")
                    .attr("autocomplete", "name")
                    .attr("maxlength", NAME_MAX.to_string())
                    .attr("readonly", state.works.is_known)
                    .value(state.works.all.name.clone())
                    .on_input(oninput),
            ),
        )
        .child(id_field(state, on))
        .child((others > 0).then(|| {
            let everything = !state.everything;
            let change = on.reform(move |_: yew::Event| Msg::HandIn(HandInMsg::Everything(everything)));
            checkbox("hand-in-everything", state.everything, change).child(tn!(
                others,
                "Add {count} other lesson or task that you have worked on",
                "Add {count} other lessons and tasks that you have worked on"
            ))
        }))
        .child(match &state.problem {
            Some(why) => p("note warn").role("alert").child(why),
            None if state.code.is_empty() => {
                p("dim").child(if state.needs_id() {
                    t!("Fill in both fields. Then you get a code for your teacher.")
                } else {
                    t!("Type your name. Then you get a code for your teacher.")
                })
            }
            None => codes(&state.code, on),
        })
        .child(p("said").id("hand-in-said").role("status").child(state.said))
        .child(p("dim small").child(t!(
            "This page sends nothing. The code contains your name and what you did, and you decide who gets it."
        )))
        .into()
}

/// What the code contains, so that nobody hands in the work of another student who used this computer before.
fn contents(state: &HandIn, on: &Callback<Msg>) -> Element {
    let many = state.done.len();
    let actions = match many {
        0 => None,
        1..=ACTIONS_MAX => Some(t!("Your run: {actions}.", actions = state.done.join(signs().semicolon))),
        _ => Some(tn!(many, "Your run has {count} action.", "Your run has {count} actions.")),
    };
    let name = state.works.all.name.trim();
    let not_you = (!state.works.is_known && !state.not_you).then(|| {
        button("link")
            .id("hand-in-not-you")
            .on_click(press(on, Msg::HandIn(HandInMsg::NotYou(true))))
            .child(if name.is_empty() { t!("Not your work?").into() } else { t!("Not {name}?", name) })
    });
    let sure = state.not_you.then(|| {
        let way = |id, msg| button("button").id(id).on_click(press(on, Msg::HandIn(msg)));
        div("note warn")
            .role("alert")
            .child(p("").child(if name.is_empty() {
                t!("This deletes all answers, runs and rules from this browser, and you begin again.").into()
            } else {
                t!(
                    "This deletes all answers, runs and rules of {name} from this browser, and you begin again. Has {name} handed in the work?",
                    name
                )
            }))
            .child(
                div("row")
                    .child(way("hand-in-afresh", HandInMsg::Afresh).child(t!("Delete and begin again")))
                    .child(way("hand-in-keep", HandInMsg::NotYou(false)).child(t!("Cancel"))),
            )
    });
    div("stack")
        .child(actions.map(|actions| p("").id("hand-in-actions").child(actions)))
        .child(state.own.iter().find_map(answer_notes::rule).map(|rule| p("").child(rule)))
        .child(not_you)
        .child(sure)
}

fn id_field(state: &HandIn, on: &Callback<Msg>) -> Option<Element> {
    let (name, kind) = match state.asks? {
        Asks::Name => return None,
        Asks::Number => (t!("Your student number"), "text"),
        Asks::Mail => (t!("Your email address"), "email"),
    };
    Some(
        el("label").class("field").child(el("span").child(name)).child(
            el("input")
                .class("input")
                .id("hand-in-id")
                .attr("type", kind)
                .attr("maxlength", NAME_MAX.to_string())
                .attr("readonly", state.works.is_known)
                .value(state.works.all.id.clone())
                .on_input(on.reform(|event: InputEvent| Msg::HandIn(HandInMsg::Id(value_of(&event))))),
        ),
    )
}

fn codes(code: &str, on: &Callback<Msg>) -> Element {
    let field = |id, label, text: String, verb, next| {
        let next = Some(next);
        let copied = copy_field::Props { id, label, text: text.into(), verb, is_primary: id == CODE, next };
        div("field").child(el("span").child(label)).child(component::<CopyField>(copied))
    };
    div("stack")
        .child(field(
            CODE,
            t!("Your code"),
            code.to_owned(),
            t!("Copy code"),
            t!("The code is copied. Now send it to your teacher."),
        ))
        .child(
            button("button")
                .id("hand-in-save")
                .on_click(press(on, Msg::HandIn(HandInMsg::Save)))
                .child(t!("Save as a file")),
        )
        .child(field(
            "hand-in-link",
            t!("A link that shows your work"),
            format!("{}#{WORK_LINK}{code}", browser::address()),
            t!("Copy link"),
            t!("The link is copied. Now send it to your teacher."),
        ))
}
