//! Draws the shelves, and the ways to the log reader above them.

use recraft_i18n::punctuation::{paragraph, split_sentences};
use recraft_i18n::t;
use recraft_i18n::wide::columns;
use recraft_scenario::library::Entry;
use yew::prelude::*;

use crate::features::lessons::map::until_loaded;
use crate::features::log_reader::sample_button;
use crate::features::sharing::view::COPY_BLOCK;
use crate::msg::{Dialog, Msg, WhatIfMsg};
use crate::page::Page;
use crate::ui::dialog::page_title;
use crate::ui::element::{Element, button, div, el, section};
use crate::ui::icon::Icon;
use crate::ui::press::{press, press_all};
use crate::ui::thumbnail::{Thumbnail, picture_card};

use super::{Lead, SHELVES, Topic};

pub fn examples(page: &Page) -> Html {
    let on = &page.on;
    let title =
        page_title(t!("Examples"), t!("Play a run, step through it, or change something in the middle."));
    let link = |(topic, _): (Topic, _)| {
        button("entry")
            .id(format!("to-{}", topic.id()))
            .on_click(press(on, topic.opens()))
            .child(topic.title())
    };
    let index = el("nav").class("shelf-index").label(t!("Topics")).children(SHELVES.map(link));
    let shelves = div("shelves")
        .children((0..).zip(SHELVES).map(|(row, (topic, leads))| shelf(row, topic, leads, page)));
    let head = div("page-head").child(title).child(page.embedded.is_none().then(|| logs(on)));
    div("examples").child(head).child(index).child(shelves).into()
}

fn logs(on: &Callback<Msg>) -> Element {
    let own = button("button quiet")
        .id("open-log")
        .on_click(press(on, Msg::Open(Some(Dialog::Trace))))
        .child(t!("Open your own Raft log…"));
    div("row").child(sample_button("sample-log", on)).child(own)
}

fn shelf(row: u32, topic: Topic, leads: [Lead; 4], page: &Page) -> Element {
    let shelf = section("shelf").id(topic.id()).attr("tabindex", "-1").label(topic.title());
    let shelf = shelf.child(el("h3").child(topic.title()));
    let mut others = topic.entries(&page.library);
    if others.is_empty() {
        return shelf.child(until_loaded(page));
    }
    let count = others.len();
    let mut cards = el("ul").class("picture-cards");
    for (nth, (name, step)) in (4 * row..).zip(leads) {
        if let Some(index) = others.iter().position(|entry| entry.name() == name) {
            let thumbnail =
                Thumbnail { scenario: others.remove(index), step, theme: page.device.palette(), nth };
            cards = cards.child(leading_card(topic, thumbnail, page));
        }
    }
    let all = (!others.is_empty()).then(|| {
        let summary = el("summary").id(format!("all-of-{}", topic.id())).child(t!("Show all {count}", count));
        let list = el("ul")
            .class("suggestions")
            .children(others.iter().map(|entry| text_card(topic, entry, &page.on)));
        el("details").child(summary).child(list)
    });
    shelf.child(cards).child(all)
}

fn leading_card(topic: Topic, thumbnail: Thumbnail, page: &Page) -> Element {
    let entry = &thumbnail.scenario.clone();
    let card = picture_card(thumbnail, entry.title().to_owned(), summary(entry));
    let has_block = topic != Topic::Experiments && page.embedded.is_none();
    el("li")
        .child(opening(card, topic, entry, &page.on))
        .child(has_block.then(|| figure_button(entry, &page.on)))
}

fn text_card(topic: Topic, entry: &Entry, on: &Callback<Msg>) -> Element {
    // An experiment goes on to explain its method.
    let about = if topic == Topic::Experiments { summary(entry) } else { entry.about() };
    let card =
        el("button").child(el("strong").child(entry.title().to_owned())).child(el("span").child(about));
    el("li").child(opening(card, topic, entry, on))
}

/// The first sentences of its description. A very short one, such as “Remove the dead server first”, says little alone.
fn summary(entry: &Entry) -> String {
    const COLUMNS_MIN: usize = 40;
    let about = entry.about();
    let mut sentences: Vec<String> =
        split_sentences(&about).take(2).map(|own| own.trim().to_owned()).collect();
    if sentences.first().is_some_and(|first| columns(first) >= COLUMNS_MIN) {
        sentences.truncate(1);
    }
    paragraph(&sentences)
}

/// Lets a card open its run.
fn opening(card: Element, topic: Topic, entry: &Entry, on: &Callback<Msg>) -> Element {
    let name = entry.name();
    let (id, msg) = match topic {
        Topic::Scenarios(_) => (format!("story-{name}"), Msg::OpenScenario(name.into())),
        Topic::Experiments => {
            (format!("experiment-{name}"), Msg::WhatIf(WhatIfMsg::Open(entry.source().into())))
        }
    };
    card.id(id).on_click(press(on, msg))
}

/// Opens the scenario, and Share at its code block.
fn figure_button(entry: &Entry, on: &Callback<Msg>) -> Element {
    let label = t!("Embed “{title}” as a figure", title = entry.title());
    let messages =
        vec![Msg::OpenScenario(entry.name().into()), Msg::OpenAt(Dialog::Share, COPY_BLOCK.into())];
    button("button quiet embed-button")
        .label(label.clone())
        .title(label)
        .child(Icon::Source.draw())
        .child(t!("Embed"))
        .id(format!("figure-{}", entry.name()))
        .on_click(press_all(on, messages))
}
