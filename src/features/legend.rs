//! The legend beside the stage. It explains the symbols that are on the stage.

use recraft_protocol::table::SmallSet;
use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use recraft_telling::words::legend::{Mark, legend as all_items};
use recraft_words::t;
use yew::prelude::*;

use crate::features::help::sign;
use crate::msg::{Dialog, Msg, Tab};
use crate::page::Page;
use crate::page::device::Width;
use crate::ui::element::{button, el, p};
use crate::ui::icon::Icon;
use crate::ui::press::{icon_button, press};

#[derive(Default)]
pub struct Legend {
    /// The symbols that have been on the stage since the legend was opened. `None` while it is closed. It only
    /// grows, because messages disappear too fast to look up their symbols.
    pub seen: Option<SmallSet<Mark>>,
}

impl Legend {
    /// Opens or closes the legend.
    pub fn toggle(&mut self, page: &mut Page) {
        self.seen = if self.is_open() { None } else { Some(SmallSet::new()) };
        if self.is_open() && page.device.width() == Width::Narrow {
            // This tab is open for as long as the legend is.
            page.places.tab = Tab::Inspector;
        }
        page.places.focus(if self.is_open() { "legend-close" } else { "legend-button" });
    }

    pub const fn is_open(&self) -> bool {
        self.seen.is_some()
    }

    /// Adds the symbols that are now on the stage. Returns whether there is a new one.
    pub fn add_symbols_of(&mut self, scene: &Scene) -> bool {
        let Some(seen) = &mut self.seen else { return false };
        let before = seen.len();
        seen.extend(scene.signs().iter().copied());
        seen.len() > before
    }
}

#[derive(PartialEq)]
pub struct Props {
    pub seen: SmallSet<Mark>,
    pub theme: Theme,
    pub on: Callback<Msg>,
}

/// The legend. It is rendered again only when there is a new symbol.
pub fn legend(props: &Props) -> Html {
    let on = &props.on;
    let close = icon_button(Icon::Close, t!("Close the legend"), t!("Close the legend (K)"))
        .id("legend-close")
        .on_click(press(on, Msg::Legend));
    let offer = |what: &'static str, msg: Msg| button("button").on_click(press(on, msg)).child(what);
    let items = all_items().into_iter().filter(|item| props.seen.contains(&item.mark));
    el("section")
        .class("legend-pane")
        .id("legend")
        .attr("aria-labelledby", "legend-title")
        .child(el("header").child(el("h2").id("legend-title").child(t!("What am I looking at?"))).child(close))
        .child(p("dim small").child(t!(
            "The symbols that have appeared on the stage since you opened this legend. Each cluster has its own colour. The shade of an entry shows its term."
        )))
        .child(el("ul").class("legend").children(items.map(|item| sign(&item, props.theme))))
        .child(
            p("row")
                .child(offer(t!("All symbols, terms and shortcuts"), Msg::Open(Some(Dialog::Help)))),
        )
        .into()
}
