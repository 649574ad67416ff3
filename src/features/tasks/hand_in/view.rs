//! Draws the dialog with the code for the teacher.

use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_session::link::Asks;
use recraft_share::hand_in::NAME_MAX;
use yew::prelude::*;

use super::HandIn;
use crate::browser::{self, value_of};
use crate::features::lessons::assignment::Assignment;
use crate::features::sharing::WORK_LINK;
use crate::features::tasks::answer_notes;
use crate::msg::{HandInMsg, HomeworkMsg, LessonsMsg, Msg};
use crate::ui::checkbox::checkbox;
use crate::ui::copy_field::{self, CopyField};
use crate::ui::element::{Element, button, component, div, el, fragment, p};
use crate::ui::press::press;

/// With more actions than this, the dialog shows only their number.
const ACTIONS_MAX: usize = 6;

const CODE: &str = "hand-in-code";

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
    let others = state.others().len();
    div("hand-in")
        .child(what(state, on))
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
            let change = on.reform(move |_: Event| Msg::HandIn(HandInMsg::Everything(everything)));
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

/// Names the work in the code, and offers the other one if the homework is not on the stage.
fn what(state: &HandIn, on: &Callback<Msg>) -> Element {
    let Some(due) = &state.due else { return p("lead").id("hand-in-title").child(&state.title) };
    let homework = t!("Homework: {title}", title = due.assignment.title());
    let given = if state.gives_other { &state.title } else { &homework };
    let other =
        if state.gives_other { Some(homework.clone()) } else { state.other.as_ref().map(Assignment::title) };
    let instead = other.map(|title| {
        let switch = press(on, Msg::HandIn(HandInMsg::Instead(!state.gives_other)));
        button("link").id("hand-in-instead").on_click(switch).child(t!("Hand in “{title}” instead", title))
    });
    let is_again = due.is_handed_in && !state.gives_other;
    let unfinished = state.is_unfinished.then(|| {
        let opens = Msg::Lessons(LessonsMsg::Homework(due.assignment.name.clone(), HomeworkMsg::Open));
        p("note warn")
            .id("hand-in-unfinished")
            .child(t!("You have not finished this homework yet."))
            .child(signs().space)
            .child(button("link").id("hand-in-open").on_click(press(on, opens)).child(t!("Continue")))
    });
    fragment()
        .child(p("lead").id("hand-in-title").role("status").child(given))
        .child(
            is_again
                .then(|| p("dim").child(t!("You have copied or saved the code for this homework before."))),
        )
        .child(instead.map(|instead| p("").child(instead)))
        .child(unfinished)
}

/// What the code contains, so that nobody hands in the work of another student who used this computer before.
fn contents(state: &HandIn, on: &Callback<Msg>) -> Element {
    let many = state.done.len();
    let actions = match many {
        0 => None,
        1..=ACTIONS_MAX => Some(t!("Your run: {actions}.", actions = state.done.join(signs().semicolon))),
        _ => Some(tn!(many, "Your run has {count} action.", "Your run has {count} actions.")),
    };
    let name = state.earlier_student.as_deref().unwrap_or_else(|| state.works.all.name.trim());
    let earlier = state.earlier_student.as_ref().map(|name| {
        p("note warn").id("hand-in-earlier").role("alert").child(t!(
            "{name} has handed in from this browser, so the code can contain their answers. If that was not you, begin again.",
            name
        ))
    });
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
        .child(earlier)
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
        let on_copy = Some(on.reform(|()| Msg::HandIn(HandInMsg::Copied)));
        let is_primary = id == CODE;
        let copied = copy_field::Props { id, label, text: text.into(), verb, is_primary, next, on_copy };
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
