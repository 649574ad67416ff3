//! A slide is a question first. The row below the board shows its answers only on request.

use recraft_explain::facts::Facts;
use recraft_explain::safety::SafeEntries;
use recraft_i18n::t;
use recraft_lesson::Layout;

use crate::activity::Activity;
use crate::features::stage::Stage;
use crate::msg::{Msg, StageMsg, StartLogsMsg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p};
use crate::ui::press::press;

/// The answers that the user has asked for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Answers {
    pub winners: bool,
    pub safe: bool,
}

impl Answers {
    pub const fn any(self) -> bool {
        self.winners || self.safe
    }
}

/// Whether the board has a run that starts with given logs, and nothing guides the reader through it.
pub fn is_slide(page: &Page) -> bool {
    let session = &page.session;
    let has_board = page.embedded.is_none() && page.layout() != Layout::Ring;
    has_board && !session.guide().has_card() && !session.world().setup().stage.is_empty()
}

/// Whether nothing has happened on a slide yet, apart from crashes.
pub fn is_fresh_slide(page: &Page) -> bool {
    let world = page.session.world();
    world.now_us() == 0 && world.messages_sent() == 0 && !page.playback().is_moving() && is_slide(page)
}

pub fn questions(stage: &Stage, page: &Page) -> Option<Element> {
    let answers = stage.answers(page);
    let is_typing = stage.preview.is_some();
    if !(is_typing || is_slide(page) || answers.any()) {
        return None;
    }
    let ask = |id: &'static str, question: &'static str, key: &'static str, is_shown, msg| {
        button("button")
            .id(id)
            .truth("aria-pressed", is_shown)
            .attr("aria-keyshortcuts", key)
            .on_click(press(&page.on, Msg::Stage(msg)))
            .child(question)
            .child(el("kbd").attr("aria-hidden", "true").child(key))
    };
    let history = || {
        let play = press(&page.on, Msg::StartLogs(StartLogsMsg::History));
        button("button").id("ask-history").on_click(play).child(t!("How did we get here?"))
    };
    let buttons = div("ask")
        .child(
            ask("ask-winners", t!("Who can win?"), "G", answers.winners, StageMsg::Winners)
                .attr("disabled", stage.shows_outdated_logs()),
        )
        .child(
            ask("ask-safe", t!("Which entries are safe?"), "U", answers.safe, StageMsg::Safe)
                .attr("disabled", stage.shows_impossible_state() || stage.shows_outdated_logs()),
        )
        .child((!is_typing && is_fresh_slide(page)).then(history));
    let mut words = div("").id("slide-answers").role("status");
    if let Activity::Written(written) = page.activity()
        && !is_typing
        && (answers.any() || is_fresh_slide(page))
    {
        words = words.children(written.played.about.iter().map(|about| p("dim").child(about)));
    }
    // While time passes, the sentences would change too fast to read.
    if answers.any() && !page.playback().is_moving() {
        let world = stage.world(page);
        let facts = Facts::of(world);
        if answers.winners {
            words = words.child(p("").child(facts.winners_in_words()));
        }
        if answers.safe {
            words = words.child(match SafeEntries::of(world, &facts) {
                Ok(safe) => p("").child(safe.account(world.names())),
                Err(unknown) => p("").child(unknown.account()),
            });
        }
    }
    Some(
        div("slide-questions")
            .role("group")
            .label(t!("Questions about these logs"))
            .child(words)
            .child(buttons),
    )
}
