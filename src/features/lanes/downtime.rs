//! The cards of the lane Downtime, and its item in the legend.

use recraft_scene::lanes::Shade;
use recraft_scene::palette::{Ink, Theme, rgb};
use recraft_sim::downtime::{Downtime, Total};
use recraft_telling::words::downtime::{meaning, total};
use recraft_telling::words::keys::keys;
use recraft_telling::words::lists::duration;
use recraft_words::punctuation::with_colon;
use recraft_words::t;

use super::cards::frame;
use crate::features::why::{variants, why};
use crate::msg::{LaneItem, LanesMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, p, section, span};
use crate::ui::press::press;

/// A longer list has only the downtimes around the cursor.
const LISTED_MAX: usize = 20;

/// The card of one downtime.
pub(super) fn card(page: &Page) -> Element {
    // After an edit, the keys may be writable at that time.
    let answer = why(page).unwrap_or_else(|| p("dim").child(t!("Now all keys can be written at this time.")));
    frame(t!(in "lane": "Downtime"), String::new(), page).child(answer).child(variants(page))
}

/// The card of the lane. It leads to each downtime, also from the keyboard.
pub(super) fn list(page: &Page) -> Element {
    let lanes = page.session.lanes_now();
    let downtimes = lanes.tracks.downtimes(&(0..lanes.end_us));
    let past = downtimes.partition_point(|downtime| downtime.time.end <= page.session.world().now_us());
    let skipped = past.saturating_sub(LISTED_MAX / 2).min(downtimes.len().saturating_sub(LISTED_MAX));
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
    let sum = total(Total::of(&lanes.tracks.counted_downtimes(lanes.end_us), lanes.end_us));
    let sum = t!("In all: {time}. The wait for the first leader of a run does not count.", time = sum);
    frame(t!(in "lane": "Downtime"), String::new(), page).child(
        section("why-part")
            .child(el("ol").children(downtimes.iter().enumerate().skip(skipped).take(LISTED_MAX).map(item)))
            .child(p("small").id("downtime-total").child(sum))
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
