//! The dialog in which a teacher chooses the hand-ins and the class list, and gets the table of marks.

use recraft_words::t;
use recraft_worker::Marked;
use yew::prelude::*;

use crate::browser::{unpack_hand_ins, value_of};
use crate::msg::{MarksMsg, Msg, Sheet};
use crate::ui::element::{Element, button, div, el, p};
use crate::ui::press::press;

use super::{Marks, POINTS_MAX};

/// Unpacks the files that were dropped or chosen with this event, and marks them.
pub fn take(event: &Event, on: &Callback<Msg>) {
    let then = on.reform(|pieces| Msg::Marks(MarksMsg::Unpacked(pieces)));
    unpack_hand_ins(event, then);
    on.emit(Msg::Marks(MarksMsg::Unpacking));
}

pub fn marks(state: &Marks, on: &Callback<Msg>) -> Html {
    let Some(title) = &state.title else {
        return p("empty")
            .id("marks")
            .child(t!("First open the task, the lesson or the quiz that your students got. Then you can mark their hand-ins."))
            .into();
    };
    let (told, class) = (on.clone(), on.reform(|pieces| Msg::Marks(MarksMsg::Class(pieces))));
    let hand_ins = Callback::from(move |event: Event| take(&event, &told));
    let field = |id, told| el("input").id(id).attr("type", "file").on_change(told);
    let choose = |words: String, field: Element| el("label").class("button file").child(words).child(field);
    let list =
        state.class.as_ref().map_or_else(|| t!("Choose a class list…").into(), |(name, _)| name.clone());
    let points = el("input")
        .class("input")
        .id("marks-points")
        .attr("type", "number")
        .attr("min", "1")
        .attr("max", POINTS_MAX.to_string())
        .first_value(state.points.unwrap_or(1).to_string())
        .on_change(
            on.reform(|event: Event| Msg::Marks(MarksMsg::Points(value_of(&event).parse().unwrap_or(1)))),
        );
    let is_busy = state.unpacks || state.job.is_some();
    div("marks stack")
        .id("marks")
        .child(p("lead").child(title))
        .child(p("dim").child(t!(
            "Drop a folder, a zip, mails or a table with the codes of your students here. Nothing leaves your browser."
        )))
        .child(
            div("row")
                .child(choose(t!("Choose files…").into(), field("marks-files", hand_ins.clone()).attr("multiple", true)))
                .child(choose(t!("Choose a folder…").into(), field("marks-folder", hand_ins).attr("webkitdirectory", true)))
                .child(choose(list, field("marks-class", Callback::from(move |event: Event| unpack_hand_ins(&event, class.clone()))))),
        )
        .child(el("label").class("row").child(t!("Points for a solved task or a right answer")).child(points))
        .child(state.problem.as_ref().map(|why| p("note bad").role("alert").child(why)))
        .child(
            div("stack")
                .id("marks-said")
                .role("status")
                .child(is_busy.then(|| p("dim").child(t!("Marking…"))))
                .children(state.marked.iter().flat_map(|marked| marked.remarks.iter().rev()).map(|remark| p("").child(remark))),
        )
        .child(is_busy.then(|| action("marks-stop", t!("Cancel"), MarksMsg::Stop, on)))
        .child(state.marked.as_ref().map(|marked| result(marked, on)))
        .into()
}

fn action(id: &'static str, words: &'static str, msg: MarksMsg, on: &Callback<Msg>) -> Element {
    button("button").id(id).on_click(press(on, Msg::Marks(msg))).child(words)
}

fn result(marked: &Marked, on: &Callback<Msg>) -> Element {
    let save = |id, words, sheet| action(id, words, MarksMsg::Save(sheet), on);
    let mut table = el("table").id("marks-table");
    for (place, row) in marked.rows.iter().enumerate() {
        table = table.child(
            el("tr").children(row.iter().map(|cell| el(if place == 0 { "th" } else { "td" }).child(cell))),
        );
    }
    div("stack")
        .child(
            div("row")
                .child(marked.gradebook.as_ref().map(|_| {
                    save("marks-gradebook", t!("Save for Moodle or Canvas"), Sheet::Gradebook)
                        .class("primary")
                }))
                .child(save("marks-csv", t!("Save as CSV"), Sheet::Csv))
                .child(save("marks-excel", t!("Save for Excel with decimal commas"), Sheet::Excel)),
        )
        .child(div("sheet").attr("tabindex", "0").child(table))
}
