//! The page at the end of a chapter, and the parts of it that the map shows, too.

use recraft_scene::compose::CARD_SIZE;
use recraft_words::punctuation::{paragraph, signs, split_sentences};
use recraft_words::t;
use yew::prelude::*;

use crate::features::lessons::card::hand_in;
use crate::features::lessons::map::{self, apple};
use crate::features::lessons::{Course, course};
use crate::features::you::level::score;
use crate::input::Intent;
use crate::msg::{Chapter, EndingMsg, LessonsMsg, Msg};
use crate::page::Page;
use crate::page::opening::FORWARD;
use crate::ui::element::{Element, button, div, el, p, span};
use crate::ui::icon::Icon;
use crate::ui::picture::picture;
use crate::ui::press::{intend, press};

use super::Ending;

pub fn ending(ending: &Ending, course: &Course, page: &Page) -> Element {
    let chapter = ending.chapter;
    let more = button("link")
        .id("want-more")
        .on_click(press(&page.on, Msg::Lessons(LessonsMsg::WantMore(chapter))))
        .child(t!("Lessons, tasks and practice"));
    let done = if course.progress.has_finished(chapter) {
        t!("Chapter {number} is done", number = chapter.number())
    } else {
        t!("This is the last step of chapter {number}", number = chapter.number())
    };
    let words = div("ending-words")
        .id("ending-words")
        .child(p("dim").id("chapter-done").child(done))
        .child(el("h2").child(ending.title()))
        .child(learned(&ending.learned));
    let mut row = buttons(ending, "ending", &page.on);
    let mut ways = div("ending-ways");
    if course.may_be_set_work(page.activity())
        && let Some(level) = page.session.lesson()
    {
        ways = ways.child(score(&level));
        row = row.child(hand_in(&page.on));
    }
    let ways = ways.child(row).child(p("dim").child(t!("Want more?")).child(signs().space).child(more));
    let onward = map::named_after_next_stop(course, page)
        .on_click(intend(&page.on, Intent::Forward))
        .class("primary")
        .id(FORWARD)
        .attr("aria-describedby", "ending-words");
    el("main")
        .class("ending")
        .id("ending")
        .child(div("ending-body").child(words).child(card(ending, page)).child(ways))
        .child(div("ending-foot").child(chapters(chapter, course)).child(onward))
}

/// The last sentence is the rule.
fn learned(text: &str) -> Element {
    let sentences: Vec<&str> = split_sentences(text).collect();
    let mut all = p("ending-learned");
    for (place, sentence) in sentences.iter().enumerate() {
        let tag = if place + 1 == sentences.len() { "strong" } else { "span" };
        all = all.child(el(tag).child(sentence.trim().to_owned())).child(signs().space);
    }
    all
}

pub fn card(ending: &Ending, page: &Page) -> Element {
    let words = ending.words();
    picture(&ending.card(page.device.palette()), paragraph(&[words.headline, words.note, &ending.apples()]))
        .class("ending-card")
        .attr("width", CARD_SIZE.0.to_string())
        .attr("height", CARD_SIZE.1.to_string())
}

/// The map lies over the ending, so the ids of its buttons begin with another word.
pub fn buttons(ending: &Ending, ids: &str, on: &Callback<Msg>) -> Element {
    let one =
        |id: &str, msg| button("button").id(format!("{ids}-{id}")).on_click(press(on, Msg::Lessons(msg)));
    let mut row = div("ending-buttons");
    if !ending.is_own {
        row = row.child(one("try", LessonsMsg::TryChallenge).child(t!("Try it yourself")));
    }
    if ending.address().is_some() {
        row = row.child(
            one("dare", LessonsMsg::AtEnding(EndingMsg::Dare))
                .child(Icon::Link.draw())
                .child(t!("Dare a friend")),
        );
    }
    row.child(
        one("save", LessonsMsg::AtEnding(EndingMsg::SaveCard))
            .child(Icon::Save.draw())
            .child(t!("Save the picture")),
    )
    .child(p("ending-said").id(format!("{ids}-said")).role("status").child(ending.said.clone()))
}

fn chapters(present: Chapter, course: &Course) -> Element {
    let one = |chapter: Chapter| {
        let is_done = course.progress.has_finished(chapter);
        el("li")
            .class_if("done", is_done)
            .attr("aria-current", if chapter == present { Some("step") } else { None })
            .child(span("").child(course::title(chapter)))
            .child(apple(chapter, is_done))
    };
    el("ol").class("ending-chapters").label(t!("Chapters")).children(Chapter::ALL.map(one))
}
