//! The form for opening a file or pasting text.

use recraft_i18n::t;
use yew::prelude::*;

use crate::browser::{take_files, value_of};
use crate::msg::{LogMsg, Msg};
use crate::page::Page;
use crate::ui::element::{button, div, el, fragment, p};
use crate::ui::press::press;

use super::{FILE_MAX, LogReader, open_again, phrases, sample_button};

pub fn asking(reader: &LogReader, page: &Page) -> Html {
    let on = &page.on;
    let last_log = page.activities.last_log().map(|kept| kept.visit.number);
    let given = on.reform(|files| Msg::Log(LogMsg::Open(files)));
    let chosen = move |event: Event| {
        let given = given.clone();
        take_files(&event, FILE_MAX, move |files| given.emit(files));
    };
    let typed = on.reform(|event: InputEvent| Msg::Log(LogMsg::Type(value_of(&event))));
    // The main action follows the user: it is the choice of files, until lines are pasted.
    let has_lines = !reader.typed.trim().is_empty();
    let files = el("input").id("trace-file").attr("type", "file").attr("multiple", true).on_change(chosen);
    let ways = div("row")
        .child(
            el("label")
                .class("button file")
                .class_if("primary", !has_lines)
                .child(t!("Choose files…"))
                .child(files),
        )
        .child(sample_button("trace-sample", on))
        .child(last_log.map(|number| {
            button("button quiet")
                .id("trace-reopen")
                .on_click(press(on, Msg::GoBack(number)))
                .child(t!("Open the last log"))
        }));
    let read = button("button primary").id("trace-read").on_click(press(on, Msg::Log(LogMsg::ReadTyped)));
    div("trace-ask")
        .child(p("lead").child(t!(
            "Open the log of your own Raft cluster. ReCraft Lab shows what the nodes did, and names the rule that was broken first. The file does not leave your browser."
        )))
        .child(fragment().child(page.lost_log().map(|names| p("note").id("trace-again").child(open_again(names)))))
        .child(fragment().child(
            reader.refused.as_ref().map(|why| p("note bad").role("alert").id("trace-refused").child(why)),
        ))
        .child(reader.refused_files.first().map(|file| phrases::form(reader, &file.text, on)))
        .child((reader.job.is_some() || reader.awaits_sample).then(|| {
            fragment().child(p("dim").role("status").child(t!("Reading the log…"))).child(
                button("button").id("trace-stop").on_click(press(on, Msg::Log(LogMsg::Stop))).child(t!("Cancel")),
            )
        }))
        .child(ways)
        .child(
            el("label").class("field").child(el("span").child(t!("Or drop files anywhere on the page, or paste their lines here"))).child(
                el("textarea")
                    .class("input")
                    .id("trace-text")
                    .attr("rows", "4")
                    .attr("spellcheck", "false")
                    .value(reader.typed.clone())
                    .on_input(typed),
            ),
        )
        .child(has_lines.then(|| read.child(t!("Read these lines"))))
        .child(p("dim small").child(t!(
            "It reads logs of etcd, Consul, Nomad, Vault, TiKV, Kafka, NATS, Dragonboat, RabbitMQ, Redpanda, ClickHouse Keeper, ScyllaDB, openraft, Camunda, SOFAJRaft, Apache Ratis, university courses, Maelstrom, TLA+ and Quint."
        )))
        .into()
}
