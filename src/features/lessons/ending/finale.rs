//! The last page of the path. It shows the cluster that the reader has split and merged, and hands it to the Sandbox.

use recraft_i18n::t;
use recraft_lesson::{Cue, SymbolKinds};
use recraft_scene::compose::{CardWords, card};

use super::view::{card_picture, chapters, last_page, want_more};
use crate::features::lessons::Course;
use crate::msg::Chapter;
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p};
use crate::ui::icon::Icon;

/// The stage must be at the end of the last chapter.
pub(super) fn finale(course: &Course, page: &Page) -> Element {
    let words = div("ending-words")
        .id("ending-words")
        .child(p("dim").id("finale").child(t!("This is the end of the story.")))
        .child(el("h2").child(t!("With all the rules on, can you break it?")))
        .child(p("ending-learned").child(t!(
            "This is the cluster that you have merged. In the Sandbox, split it again, and crash its leader halfway."
        )));

    let world = page.session.world();
    let on_card = CardWords {
        headline: t!("One cluster, two, and one again."),
        note: t!("ReCraft with all its rules."),
    };
    let cue = Cue {
        shown: SymbolKinds::NONE,
        used: SymbolKinds::NONE,
        is_sparing: true,
        writes_cluster_name: true,
        ..Cue::default()
    };
    let picture = card_picture(&card(world, &cue, page.device.palette(), &on_card), &on_card, world);

    let ways = div("ending-ways").child(want_more(Chapter::Merge, &page.on));
    let body = div("ending-body").child(words).child(picture).child(ways);
    let onward = button("button").child(t!("Try it in the Sandbox")).child(Icon::Forward.draw());
    last_page(body, chapters(None, course), onward, &page.on)
}
