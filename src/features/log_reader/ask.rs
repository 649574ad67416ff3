//! The form for opening a file or pasting text.

use recraft_words::t;
use yew::prelude::*;

use crate::browser::{take_files, value_of};
use crate::msg::{LogMsg, Msg};
use crate::page::Page;
use crate::ui::element::{button, div, el, fragment, p};
use crate::ui::press::press;

use super::{FILE_MAX, LogReader, open_again, phrases};

pub fn asking(reader: &LogReader, page: &Page) -> Html {
    let on = &page.on;
    let last_log = page.activities.last_log().map(|kept| kept.visit.number);
    let given = on.reform(|files| Msg::Log(LogMsg::Open(files)));
    let chosen = move |event: Event| {
        let given = given.clone();
        take_files(&event, FILE_MAX, move |files| given.emit(files));
    };
    let typed = on.reform(|event: InputEvent| Msg::Log(LogMsg::Type(value_of(&event))));
    div("trace-ask")
        .child(p("lead").child(t!(
            "Open the log of your own Raft cluster. ReCraft Lab shows what the nodes did, and names the rule that was broken first. The file does not leave your browser."
        )))
        .child(fragment().child(page.lost_log().map(|names| p("note").id("trace-again").child(open_again(names)))))
        .child(fragment().child(
            reader.refused.as_ref().map(|why| p("note bad").role("alert").id("trace-refused").child(why)),
        ))
        .child(reader.refused_files.first().map(|file| phrases::form(reader, &file.text, on)))
        .child(reader.job.as_ref().map(|_| {
            fragment().child(p("dim").role("status").child(t!("Reading the log…"))).child(
                button("button").id("trace-stop").on_click(press(on, Msg::Log(LogMsg::Stop))).child(t!("Cancel")),
            )
        }))
        .child(last_log.map(|number| {
            button("button").id("trace-reopen").on_click(press(on, Msg::GoBack(number))).child(t!("Open the last log"))
        }))
        .child(
            el("label").class("field").child(el("span").child(t!("Choose one or more files, or drop them anywhere on the page"))).child(
                el("input").id("trace-file").attr("type", "file").attr("multiple", true).on_change(chosen),
            ),
        )
        .child(
            el("label").class("field").child(el("span").child(t!("Or paste its lines"))).child(
                el("textarea")
                    .class("input")
                    .id("trace-text")
                    .attr("rows", "8")
                    .attr("spellcheck", "false")
                    .value(reader.typed.clone())
                    .on_input(typed),
            ),
        )
        .child(
            button("button primary")
                .id("trace-read")
                .attr("disabled", reader.typed.trim().is_empty())
                .on_click(press(on, Msg::Log(LogMsg::ReadTyped)))
                .child(t!("Read these lines")),
        )
        .child(p("dim small").child(t!(
            "It reads logs of etcd, Consul, Nomad, Vault, TiKV, Kafka, NATS, Dragonboat, RabbitMQ, Redpanda, ClickHouse Keeper, ScyllaDB, openraft, Camunda, SOFAJRaft, Apache Ratis, university courses, Maelstrom, TLA+ and Quint."
        )))
        .into()
}
