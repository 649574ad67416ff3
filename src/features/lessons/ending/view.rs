//! The page at the end of a chapter, and the parts of it that the map shows, too.

use recraft_explain::words::rulebook::short_name;
use recraft_i18n::punctuation::{paragraph, signs, split_sentences};
use recraft_i18n::t;
use recraft_scene::compose::{CARD_SIZE, CardWords};
use recraft_scene::scene::Scene;
use recraft_session::RulebookPage;
use recraft_session::input::{Destination, Intent};
use recraft_sim::world::World;
use yew::prelude::*;

use super::finale::finale;
use super::methods::methods;
use super::{Ending, Epilogue, fruit_in_words};
use crate::features::lessons::card::hand_in;
use crate::features::lessons::map::{self, apple};
use crate::features::lessons::ways::name_of_work;
use crate::features::lessons::{Course, course};
use crate::msg::{Chapter, EndingMsg, LessonsMsg, Msg};
use crate::page::Page;
use crate::page::opening::FORWARD;
use crate::ui::element::{Element, button, div, el, p, span};
use crate::ui::icon::Icon;
use crate::ui::picture::picture;
use crate::ui::press::{intend, press};

/// The ending, or its epilogue if the reader has gone on.
pub fn ending(ending: &Ending, course: &Course, after: &Destination, page: &Page) -> Element {
    match course.epilogue() {
        Some(Epilogue::Methods) if course.shows_epilogue => methods(course, after, page),
        Some(Epilogue::Finale) if course.shows_epilogue => finale(course, page),
        _ => reward(ending, course, after, page),
    }
}

/// The main button, without its listener.
pub(super) fn onward(after: &Destination, course: &Course, page: &Page) -> Element {
    let name = match after {
        Destination::Epilogue => t!("Compare the methods").to_owned(),
        Destination::Finale => t!("Back to your cluster").to_owned(),
        Destination::Work(work) => name_of_work(*work),
        Destination::HandIn => t!("Hand in…").to_owned(),
        _ => return map::named_after_next_stop(course, page),
    };
    button("button").child(name).child(Icon::Forward.draw())
}

fn reward(ending: &Ending, course: &Course, after: &Destination, page: &Page) -> Element {
    let chapter = ending.chapter;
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
    let hands_in = course.homework.chapters_with(page.activity()).is_some() && *after != Destination::HandIn;
    let ways = div("ending-ways")
        .child(buttons(ending, "ending", hands_in.then(|| hand_in(&page.on)), &page.on))
        .child(taught_lines(chapter, &page.on))
        .child(want_more(chapter, &page.on));
    let body = div("ending-body").child(words).child(card(ending, page)).child(ways);
    last_page(body, chapters(Some(chapter), course), onward(after, course, page), &page.on)
}

/// A page in the place of the stage. `onward` becomes its main button.
pub(super) fn last_page(body: Element, chapters: Element, onward: Element, on: &Callback<Msg>) -> Element {
    let onward = onward
        .once()
        .on_click(intend(on, Intent::Forward))
        .class("primary")
        .id(FORWARD)
        .attr("aria-describedby", "ending-words");
    el("main")
        .class("ending")
        .id("ending")
        .child(body)
        .child(div("ending-foot").child(chapters).child(onward))
}

/// Links to the lines of the rulebook that a chapter has taught. Each one plays the run without it.
fn taught_lines(chapter: Chapter, on: &Callback<Msg>) -> Element {
    let mut links = p("dim").id("taught-lines").child(t!("Switch off a rule:"));
    for (index, &line) in course::taught_lines(chapter).iter().enumerate() {
        let opens = Msg::Lessons(LessonsMsg::Rulebook(RulebookPage::without(line)));
        let link = button("link").id(format!("taught-{}", line.name())).on_click(press(on, opens));
        links =
            links.child(if index == 0 { signs().space } else { " · " }).child(link.child(short_name(line)));
    }
    links
}

pub(super) fn want_more(chapter: Chapter, on: &Callback<Msg>) -> Element {
    let more = button("link")
        .id("want-more")
        .on_click(press(on, Msg::Lessons(LessonsMsg::WantMore(chapter))))
        .child(t!("Lessons, tasks and practice"));
    p("dim").child(t!("Want more?")).child(signs().space).child(more)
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
    card_picture(&ending.card(page.device.palette()), &ending.words(), &ending.world)
}

/// A card that has these words, and shows this state.
pub(super) fn card_picture(card: &Scene, words: &CardWords<'_>, world: &World) -> Element {
    picture(card, paragraph(&[words.headline, words.note, &fruit_in_words(world)]))
        .class("ending-card")
        .attr("width", CARD_SIZE.0.to_string())
        .attr("height", CARD_SIZE.1.to_string())
}

/// The map lies over the ending, so the ids of its buttons begin with another word.
pub fn buttons(ending: &Ending, ids: &str, hand_in: Option<Element>, on: &Callback<Msg>) -> Element {
    let one =
        |id: &str, msg| button("button").id(format!("{ids}-{id}")).on_click(press(on, Msg::Lessons(msg)));
    let mut row = div("ending-buttons").child(hand_in);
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

pub(super) fn chapters(present: Option<Chapter>, course: &Course) -> Element {
    let one = |chapter: Chapter| {
        let is_done = course.progress.has_finished(chapter);
        el("li")
            .class_if("done", is_done)
            .attr("aria-current", if Some(chapter) == present { Some("step") } else { None })
            .child(span("").child(course::title(chapter)))
            .child(apple(chapter, is_done))
    };
    el("ol").class("ending-chapters").label(t!("Chapters")).children(Chapter::ALL.map(one))
}
