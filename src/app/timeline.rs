//! The timeline of the whole page. Closed, it is the row of steps. Open, it shows the nodes, the messages or the charts.

use recraft_i18n::t;
use yew::prelude::*;

use crate::features::lanes::{self, bar};
use crate::features::space_time::view as space_time;
use crate::features::timeline::frame;
use crate::msg::{Level, Tab};
use crate::ui::element::{Element, div, fragment, section};
use crate::ui::memo::memo;

use super::App;

impl App {
    pub fn timeline(&self) -> Element {
        let page = &self.page;
        let level = page.level();
        let is_open = page.shows_open_timeline();
        let is_narrow = page.device.is_narrow();
        let has_lanes = match level {
            None => true,
            Some(Level::Messages) => !self.hides_timeline(),
            Some(Level::Charts) => false,
        };
        // On a narrow page, the row of the levels has room for only a few buttons.
        let (above, below) = match (level, is_narrow) {
            _ if !is_open => (None, None),
            (None, false) => (bar::bar(&self.lanes, &self.panels.timeline, page).map(Html::from), None),
            (None, true) => (
                Some(bar::main_aids(&self.panels.timeline, page).into()),
                bar::footer(&self.lanes, &self.panels.timeline, page).map(Html::from),
            ),
            (Some(level), false) => (self.tools_of(level), None),
            (Some(level), true) => (None, self.tools_of(level)),
        };
        let head = is_open.then(|| {
            div("timeline-head")
                .child(if self.hides_timeline() { frame::title(page) } else { frame::levels(page) })
                .child(div("timeline-tools").child(above))
                .child(frame::fold_button(&page.on))
        });
        let body = div("timeline-body")
            .class_if("fixed", level.is_some())
            .style(level.map_or_default(|_| format!("--content:{:.0}px", frame::height_px(page))))
            .child(has_lanes.then(|| self.lanes()))
            .child(level.map(|level| self.veiled().unwrap_or_else(|| self.content_of(level))));
        section("timeline")
            .id("run-timeline")
            .label(t!("Timeline"))
            .class(if is_open { "open" } else { "closed" })
            .class_if("moving", self.panels.playback.is_moving())
            .child((is_open && !is_narrow).then(|| frame::grip(page)))
            .child(head)
            .child(body)
            .child(below.map(|tools| div("timeline-foot").child(tools)))
            .child(if is_narrow { lanes::cards::card(&self.lanes, page) } else { None })
    }

    pub(super) fn lanes(&self) -> Html {
        lanes::view::lanes(&self.lanes, &self.panels.timeline, &self.page)
    }

    fn tools_of(&self, level: Level) -> Option<Html> {
        if level != Level::Messages || self.veiled().is_some() {
            return None;
        }
        Some(memo(space_time::timeline_tools, self.diagram_props()?))
    }

    fn content_of(&self, level: Level) -> Html {
        match level {
            Level::Messages => fragment()
                .child(self.diagram_props().map(|props| memo(space_time::in_timeline, props)))
                .into(),
            Level::Charts => self.view_of(Tab::Charts),
        }
    }
}
