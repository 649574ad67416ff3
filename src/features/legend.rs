//! The legend, which explains the symbols that are on the stage. It is a section of the side column.

use recraft_explain::words::legend::{LegendSymbol, legend as all_items};
use recraft_i18n::t;
use recraft_protocol::table::SmallSet;
use recraft_scene::lanes::Detail;
use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use yew::prelude::*;

use crate::features::help::sign;
use crate::features::lanes::downtime::legend_item;
use crate::msg::{Dialog, Msg, Section};
use crate::page::Page;
use crate::ui::element::{button, div, el, p};
use crate::ui::memo::memo;
use crate::ui::press::press;

#[derive(Default)]
pub struct Legend {
    /// The symbols that have been on the stage since the legend came into sight. It only grows, because messages disappear
    /// too fast to look up their symbols.
    seen: SmallSet<LegendSymbol>,
}

impl Legend {
    /// Adds the symbols that are now on the stage. Returns whether there is a new one.
    pub fn add_symbols_of(&mut self, scene: &Scene, page: &Page) -> bool {
        if !page.shows_section(Section::Legend) {
            self.seen = SmallSet::new();
            return false;
        }
        let before = self.seen.len();
        self.seen.extend(scene.signs().iter().copied());
        self.seen.len() > before
    }

    pub fn content(&self, page: &Page) -> Html {
        let has_lanes = page.lanes_detail() != Detail::Steps;
        memo(
            symbols,
            Props { seen: self.seen.clone(), has_lanes, theme: page.device.palette(), on: page.on.clone() },
        )
    }
}

#[derive(PartialEq)]
struct Props {
    seen: SmallSet<LegendSymbol>,
    /// Whether the open timeline shows the downtime.
    has_lanes: bool,
    theme: Theme,
    on: Callback<Msg>,
}

/// It is rendered again only when there is a new symbol.
fn symbols(props: &Props) -> Html {
    let help = button("button")
        .on_click(press(&props.on, Msg::Open(Some(Dialog::Help))))
        .child(t!("All symbols, terms and shortcuts"));
    let items = all_items().into_iter().filter(|item| props.seen.contains(&item.mark));
    div("symbols")
        .id("legend")
        .child(p("dim small").child(t!(
            "The symbols that have appeared on the stage since you opened this legend. Each cluster has its own colour. The shade of an entry shows its term."
        )))
        .child(el("ul").class("legend").child(props.has_lanes.then(|| legend_item(props.theme))).children(items.map(|item| sign(&item, props.theme))))
        .child(p("row").child(help))
        .into()
}
