//! The dialog in which students get the code for their teacher.
//!
//! The page sends nothing: the student gives the code to the teacher, for example in a mail or on the platform of
//! the course. `recraft grade` reads it.

use recraft_script::practice::quiz::Quiz;
use recraft_share::hand_in::{HandIn as Code, NAME_MAX, Work};
use recraft_telling::words::outside::command_words;
use recraft_words::punctuation::signs;
use recraft_words::{t, tn};
use yew::prelude::*;

use crate::activity::Event;
use crate::browser::{self, value_of};
use crate::features::sharing::WORK_LINK;
use crate::msg::{HandInMsg, Msg};
use crate::page::Page;
use crate::session::Solution;
use crate::session::link::Asks;
use crate::ui::checkbox::checkbox;
use crate::ui::copy_field::{self, CopyField};
use crate::ui::element::{Element, button, component, div, el, p};
use crate::ui::press::press;
use crate::ui::words::file_part;

use super::work::{Works, on_stage};

/// The storage key of the user's work, and of the name that the student typed.
const WORK_KEY: &str = "recraft-work";
/// Under this key, a learning platform says who the student is: the number, a new line, and the name.
const STUDENT_KEY: &str = "recraft-student";
/// What the browser stores for one student: the work, the progress, and texts of rules.
const OWN_KEYS: [&str; 4] = [WORK_KEY, "recraft-lessons", "recraft-practice", "recraft-rule-"];
/// With more actions than this, the dialog shows only their number.
const ACTIONS_MAX: usize = 6;

const CODE: &str = "hand-in-code";

#[derive(Default)]
pub struct HandIn {
    works: Works,
    /// What the storage had when this page last read or wrote it.
    stored: Option<String>,
    title: String,
    is_solved: Option<bool>,
    work: Option<Work>,
    /// What the student did in the run that the code contains.
    done: Vec<String>,
    /// What the teacher's link asks for, besides the name.
    asks: Option<Asks>,
    /// Whether a learning platform has said who the student is.
    is_known: bool,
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
        let stored = browser::recall(WORK_KEY);
        let mut works = stored.as_deref().map(Works::stored).unwrap_or_default();
        let student = browser::recall(STUDENT_KEY);
        let student = student.as_deref().and_then(|student| student.split_once('\n'));
        if let Some((id, name)) = student {
            works.belong_to(id, name);
        }
        Self { works, stored, asks, is_known: student.is_some(), ..Self::default() }
    }

    /// Keeps the answers, or the latest attempt, of the lesson or task on the stage.
    pub fn hear(&mut self, event: Event, page: &mut Page) {
        let Some(work) = on_stage(page.activity(), &page.session) else { return };
        let is_figure = page.embedded.is_some() && page.activity().is_scenario();
        let session = &mut page.session;
        let earlier = self.works.of(&work.of);
        match event {
            Event::Opened | Event::TaskBegun => {
                let Some(played) = earlier.and_then(|work| work.played.clone()) else { return };
                let attempt = Solution { run: played.run, end: played.at };
                session.restore_solution(attempt.clone());
                if event == Event::TaskBegun && session.task().is_some_and(|card| !card.has_solution) {
                    session.continue_attempt(attempt);
                }
            }
            // Nobody hands in the answers to a figure.
            Event::Answered { .. } if is_figure => {}
            Event::Answered { .. } | Event::Solved => self.keep(work),
            Event::Changed
                if session.task().is_some_and(|card| !card.actions.is_empty() || earlier.is_some()) =>
            {
                self.keep(work);
            }
            Event::Changed
            | Event::BeatReached
            | Event::Chosen
            | Event::Closed
            | Event::AnsweredWrongly
            | Event::HarmSearchEnded => {}
        }
    }

    /// All work of the user, also that of earlier visits.
    pub fn works(&self) -> &[Work] {
        &self.works.0.works
    }

    pub fn keep(&mut self, work: Work) {
        self.take_stored();
        if self.works.note(work) {
            self.store();
        }
    }

    /// Takes what the user has done in another tab since, so that this one does not overwrite it.
    fn take_stored(&mut self) {
        let stored = browser::recall(WORK_KEY);
        if stored != self.stored {
            if let Some(text) = &stored {
                self.works.add(Works::stored(text));
            }
            self.stored = stored;
        }
    }

    fn store(&mut self) {
        self.take_stored();
        if let Some(text) = self.works.write() {
            browser::remember(WORK_KEY, Some(&text));
            self.stored = browser::recall(WORK_KEY);
        }
    }

    /// Prepares the dialog for the lesson or task on the stage, or else for the quiz.
    pub fn open(&mut self, page: &Page, quiz: Option<&Work>) {
        self.work = on_stage(page.activity(), &page.session)
            .map(|work| self.works.with_earlier(work))
            .or_else(|| quiz.cloned());
        let begins = page.session.task_begins().map_or(0, |begins| begins.given);
        let played = self.work.as_ref().and_then(|work| work.played.as_ref());
        let commands = played.map_or(&[][..], |played| &played.run.commands).iter().skip(begins);
        self.done = commands.map(|timed| command_words(&timed.command, page.session.names())).collect();
        self.not_you = false;
        self.is_solved = page.session.task().map(|card| card.has_solution);
        let quiz = self.work.as_ref().and_then(|work| Quiz::named(&work.of));
        self.title = quiz.map_or_else(|| page.session.title().to_string(), |quiz| quiz.title());
        self.everything = false;
        self.write();
    }

    pub fn update(&mut self, msg: HandInMsg, page: &mut Page) {
        match msg {
            HandInMsg::Name(name) => {
                self.works.0.name = name.chars().take(NAME_MAX).collect();
                // The name stays if the page is closed by accident.
                self.store();
                self.write();
            }
            HandInMsg::Id(id) => {
                self.works.0.id = id.chars().take(NAME_MAX).collect();
                self.store();
                self.write();
            }
            HandInMsg::NotYou(asks) => self.not_you = asks,
            HandInMsg::Afresh => {
                browser::forget(&OWN_KEYS);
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
        let own = self.work.as_ref().map(|work| work.of.as_str());
        self.works.0.works.iter().filter(move |work| Some(work.of.as_str()) != own)
    }

    fn write(&mut self) {
        (self.said, self.problem) = (None, None);
        self.code.clear();
        let name = self.works.0.name.trim();
        let id = self.works.0.id.trim();
        let is_complete = !name.is_empty() && (self.asks.is_none() || !id.is_empty());
        if !is_complete {
            return;
        }
        let Some(work) = self.work.clone() else { return };
        let mut works = vec![work];
        if self.everything {
            works.extend(self.others().cloned());
        }
        match (Code { name: name.into(), id: id.into(), works }).write() {
            Ok(code) => self.code = code,
            Err(bad) => self.problem = Some(bad.to_string()),
        }
    }

    fn file_name(&self) -> String {
        let parts = [file_part(&self.works.0.name), file_part(&self.title)];
        let parts: Vec<&str> = parts.iter().map(String::as_str).filter(|part| !part.is_empty()).collect();
        format!("{}.txt", if parts.is_empty() { "work".into() } else { parts.join("-") })
    }
}

pub fn hand_in(state: &HandIn, on: &Callback<Msg>) -> Html {
    if state.work.is_none() {
        return p("empty").child(t!("Open a lesson or a task first. Then you can hand in your work.")).into();
    }
    let oninput = on.reform(|event: InputEvent| Msg::HandIn(HandInMsg::Name(value_of(&event))));
    let others = state.others().count();
    div("hand-in")
        .child(p("lead").child(&state.title))
        .child(contents(state, on))
        .child((state.is_solved == Some(false)).then(|| {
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
                    .attr("readonly", state.is_known)
                    .value(state.works.0.name.clone())
                    .on_input(oninput),
            ),
        )
        .child(state.asks.map(|asks| id_field(state, asks, on)))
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
                p("dim").child(match state.asks {
                    None => t!("Type your name. Then you get a code for your teacher."),
                    Some(_) => t!("Fill in both fields. Then you get a code for your teacher."),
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
    let name = state.works.0.name.trim();
    let not_you = (!state.is_known && !state.not_you).then(|| {
        button("link")
            .id("hand-in-not-you")
            .on_click(press(on, Msg::HandIn(HandInMsg::NotYou(true))))
            .child(if name.is_empty() { t!("Not you?").into() } else { t!("Not {name}?", name) })
    });
    let sure = state.not_you.then(|| {
        let way = |id, msg| button("button").id(id).on_click(press(on, Msg::HandIn(msg)));
        div("note warn")
            .role("alert")
            .child(p("").child(if name.is_empty() {
                t!("This deletes all work from this browser, and you begin again.").into()
            } else {
                t!(
                    "This deletes all work of {name} from this browser, and you begin again. Has {name} handed it in?",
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
        .child(not_you)
        .child(sure)
}

fn id_field(state: &HandIn, asks: Asks, on: &Callback<Msg>) -> Element {
    let (name, kind) = match asks {
        Asks::Number => (t!("Your student number"), "text"),
        Asks::Mail => (t!("Your mail address"), "email"),
    };
    el("label").class("field").child(el("span").child(name)).child(
        el("input")
            .class("input")
            .id("hand-in-id")
            .attr("type", kind)
            .attr("maxlength", NAME_MAX.to_string())
            .attr("readonly", state.is_known)
            .value(state.works.0.id.clone())
            .on_input(on.reform(|event: InputEvent| Msg::HandIn(HandInMsg::Id(value_of(&event))))),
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
                .child(t!("Save as file")),
        )
        .child(field(
            "hand-in-link",
            t!("A link that shows your work"),
            format!("{}#{WORK_LINK}{code}", browser::address()),
            t!("Copy link"),
            t!("The link is copied. Now send it to your teacher."),
        ))
}
