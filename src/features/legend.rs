//! The legend, which explains the symbols that are on the stage. In the Sandbox, it is a section of More's card. Elsewhere, it is
//! a pane beside the stage.

use recraft_protocol::table::SmallSet;
use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use recraft_telling::words::legend::{Mark, legend as all_items};
use recraft_words::t;
use yew::prelude::*;

use crate::features::help::sign;
use crate::features::inspector::view::parts::folded_by;
use crate::msg::{Dialog, Msg, Tab};
use crate::page::Page;
use crate::page::device::Width;
use crate::session::Action;
use crate::ui::element::{button, div, el, p};
use crate::ui::icon::Icon;
use crate::ui::memo::memo;
use crate::ui::press::{icon_button, press};

/// The title of the section, or the button that opens the pane.
const OPENER: &str = "legend-button";

#[derive(Default)]
pub struct Legend {
    /// The symbols that have been on the stage since the legend was opened. `None` while it is closed. It only
    /// grows, because messages disappear too fast to look up their symbols.
    seen: Option<SmallSet<Mark>>,
    /// Whether it was opened in the Sandbox.
    is_section: bool,
}

impl Legend {
    /// Closes the legend if it is in sight, and shows it otherwise.
    pub fn toggle(&mut self, page: &mut Page) {
        if self.is_shown(page) {
            self.seen = None;
            page.places.focus(OPENER);
            return;
        }
        self.seen = Some(SmallSet::new());
        self.is_section = page.is_sandbox();
        if page.device.width() == Width::Narrow {
            // This tab is open for as long as the legend is.
            page.places.tab = Tab::Inspector;
        }
        if self.is_section {
            page.session.act(Action::Select(None));
            page.places.more = true;
        }
        page.places.focus(if self.is_section { OPENER } else { "legend-close" });
    }

    pub const fn is_pane(&self) -> bool {
        self.seen.is_some() && !self.is_section
    }

    /// An open section is out of sight while another card takes the place of More's.
    pub fn is_shown(&self, page: &Page) -> bool {
        let has_more = page.places.more || page.places.panels;
        let shows_more = page.is_sandbox() && has_more && page.session.selection().is_none();
        self.is_pane() || (self.seen.is_some() && shows_more)
    }

    /// Adds the symbols that are now on the stage. Returns whether there is a new one.
    pub fn add_symbols_of(&mut self, scene: &Scene) -> bool {
        let Some(seen) = &mut self.seen else { return false };
        let before = seen.len();
        seen.extend(scene.signs().iter().copied());
        seen.len() > before
    }

    /// The section of More's card. `None` outside the Sandbox, and while the pane from a lesson is still open.
    pub fn section(&self, page: &Page) -> Option<Html> {
        if !page.is_sandbox() || self.is_pane() {
            return None;
        }
        Some(folded_by(OPENER, t!("Legend"), self.content(page), Msg::Legend, &page.on).into())
    }

    pub fn pane(&self, page: &Page) -> Option<Html> {
        if !self.is_pane() {
            return None;
        }
        let close = icon_button(Icon::Close, t!("Close the legend"), t!("Close the legend (K)"))
            .id("legend-close")
            .on_click(press(&page.on, Msg::Legend));
        let title = el("h2").id("legend-title").child(t!("What am I looking at?"));
        let pane = el("section").class("legend-pane").attr("aria-labelledby", "legend-title");
        Some(pane.child(el("header").child(title).child(close)).child(self.content(page)).into())
    }

    fn content(&self, page: &Page) -> Option<Html> {
        Some(memo(
            symbols,
            Props { seen: self.seen.clone()?, theme: page.device.palette(), on: page.on.clone() },
        ))
    }
}

#[derive(PartialEq)]
struct Props {
    seen: SmallSet<Mark>,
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
        .child(el("ul").class("legend").children(items.map(|item| sign(&item, props.theme))))
        .child(p("row").child(help))
        .into()
}
