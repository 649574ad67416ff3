//! Logs that cannot exist, as a question for the room. No run can start from them, so the board only shows them.
//!
//! Until the answer, they look like any other slide and have its three questions. Otherwise the page would give the answer away.

use recraft_i18n::t;
use yew::prelude::*;

use crate::msg::{Msg, StartLogsMsg};
use crate::ui::element::{Element, button, div, el, p};
use crate::ui::press::press;

use super::model::Draft;
use super::view::problem;

/// The id of the first question.
pub const FIRST: &str = "ask-winners";

/// The row below the board. `can_edit` says whether it leads back to the editor.
pub fn question(draft: &Draft, is_answered: bool, can_edit: bool, on: &Callback<Msg>) -> Element {
    let ask = |id: &'static str, words: &'static str| {
        button("button").id(id).on_click(press(on, Msg::StartLogs(StartLogsMsg::Answer(true)))).child(words)
    };
    let key = |key: &'static str| el("kbd").attr("aria-hidden", "true").child(key);
    let mut answer = div("").id("slide-answers").role("status");
    let mut buttons = div("ask")
        .child(ask(FIRST, t!("Who can win?")).attr("aria-keyshortcuts", "G").child(key("G")))
        .child(ask("ask-safe", t!("Which entries are safe?")).attr("aria-keyshortcuts", "U").child(key("U")))
        .child(ask("ask-history", t!("How did we get here?")));
    if is_answered {
        answer = answer.child(draft.problem.as_ref().map(|found| problem(found, draft)));
        answer = answer.children(draft.slide.readings.iter().map(|reading| p("dim").child(reading.words())));
        if let Some(more) = &draft.more_nodes {
            answer = answer.child(p("").child(more.words())).child(el("pre").child(more.lines.join("\n")));
        }
    }
    if can_edit {
        let edit = press(on, Msg::StartLogs(StartLogsMsg::Open));
        buttons =
            buttons.child(button("button quiet").id("logs-edit").on_click(edit).child(t!("Edit the logs")));
    }
    div("slide-questions").role("group").label(t!("Questions about these logs")).child(answer).child(buttons)
}
