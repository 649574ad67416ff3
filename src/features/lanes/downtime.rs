//! The cards of the lane Downtime, and its item in the legend.

use recraft_explain::words::downtime::{meaning, total};
use recraft_explain::words::keys::keys;
use recraft_explain::words::lists::duration;
use recraft_i18n::punctuation::with_colon;
use recraft_i18n::t;
use recraft_scene::lanes::Shade;
use recraft_scene::palette::{Ink, Theme, rgb};
use recraft_sim::downtime::{Downtime, Total};

use super::cards::frame;
use crate::features::why::{variants, why};
use crate::msg::{LaneItem, LanesMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p, section, span};
use crate::ui::press::press;

/// In a long run, the list covers this many phases of a cluster on each side of the cursor.
const PHASES_AROUND: usize = 40;

/// The card of one downtime.
pub(super) fn card(page: &Page) -> Element {
    // After an edit, the keys may be writable at that time.
    let answer = why(page).unwrap_or_else(|| p("dim").child(t!("Now all keys can be written at this time.")));
    frame(t!(in "lane": "Downtime"), String::new(), page).child(answer).child(variants(page))
}

/// The card of the lane. It leads to each downtime, also from the keyboard.
pub(super) fn list(page: &Page) -> Element {
    let lanes = page.session.lanes().now();
    let now_us = page.session.world().now_us();
    let around = lanes.tracks.time_around(now_us, PHASES_AROUND);
    let time = around.start..around.end.min(lanes.end_us);
    let mut downtimes = lanes.tracks.downtimes(&time);
    // Those at the edges of a part may be longer than they look.
    downtimes.retain(|downtime| {
        (time.start == 0 || downtime.time.start > time.start)
            && (time.end == lanes.end_us || downtime.time.end < time.end)
    });
    let item = |(index, downtime): (usize, &Downtime)| {
        let time = total(Total::of(std::slice::from_ref(downtime), lanes.end_us));
        let open = Msg::Lanes(LanesMsg::Open(LaneItem::Downtime(downtime.time.start)));
        el("li").child(
            button("why-line")
                .id(format!("downtime-{index}"))
                .on_click(press(&page.on, open))
                .child(el("time").child(duration(downtime.time.start)))
                .child(" ")
                .child(span("grow").child(with_colon(keys(&downtime.keys), time))),
        )
    };
    frame(t!(in "lane": "Downtime"), String::new(), page).child(
        section("why-part")
            .child(el("ol").children(downtimes.iter().enumerate().map(item)))
            .child(p("dim small").child(meaning())),
    )
}

pub fn legend_item(theme: Theme) -> Element {
    let [fill, edge] = [Shade::Lilac, Shade::Purple].map(|shade| rgb(Ink::Region(shade), theme).hex());
    let mark = span("downtime-mark").style(format!("background:{fill};border-color:{edge}"));
    el("li").child(el("span").attr("aria-hidden", "true").child(mark)).child(
        div("").child(el("strong").child(t!("Downtime, in the timeline"))).child(el("p").child(meaning())),
    )
}
