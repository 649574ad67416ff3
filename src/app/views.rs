//! The views that are computed from the run: their content, and who draws it. Only the content of the open ones is created.
//!
//! `src/features/mod.rs` says how to add a view.

use std::rc::Rc;

use recraft_i18n::t;
use recraft_session::Session;
use yew::prelude::*;

use super::App;
use crate::features::charts::model::Charts;
use crate::features::checks::model::{CheckedProperty, checked_properties};
use crate::features::data::model::Data;
use crate::features::quorums::model::Quorums;
use crate::features::rulebook::LiveLines;
use crate::features::space_time::model::SpaceTime;
use crate::features::{ViewProps, charts, checks, data, quorums, rulebook, space_time};
use crate::msg::{Column, ColumnTab, Level, Place, PresenterPanel, Tab};
use crate::ui::element::div;
use crate::ui::memo::memo;

/// The content of a view.
#[derive(Clone, Debug, PartialEq)]
pub enum View {
    /// The text beside the space-time diagram.
    SpaceTime(Rc<SpaceTime>),
    Quorums(Rc<Quorums>),
    Data(Rc<Data>),
    Charts(Rc<Charts>),
    Checks(Rc<Vec<CheckedProperty>>),
    Lines(Rc<LiveLines>),
}

impl View {
    /// `None` for a view that needs no content of its own.
    pub fn of(tab: Tab, session: &Session) -> Option<Self> {
        Some(match tab {
            Tab::Inspector | Tab::Events | Tab::Explore | Tab::Lineage => return None,
            Tab::Rules => Self::Lines(Rc::new(LiveLines::of(session))),
            Tab::SpaceTime => Self::SpaceTime(Rc::new(SpaceTime::of(session))),
            Tab::Quorums => Self::Quorums(Rc::new(Quorums::of(session))),
            Tab::Data => Self::Data(Rc::new(Data::of(session))),
            Tab::Charts => Self::Charts(Rc::new(Charts::of(session))),
            Tab::Checks => Self::Checks(Rc::new(checked_properties(session.world()))),
        })
    }
}

impl App {
    pub fn shows_view(&self, tab: Tab) -> bool {
        let places = &self.page.places;
        match tab.place() {
            Place::Column(Column::Section(section)) => self.page.shows_section(section),
            Place::Level(level) if places.presenting => {
                level == Level::Messages && places.presenter_panel == Some(PresenterPanel::Diagram)
            }
            Place::Level(level) => self.page.level() == Some(level),
            Place::Column(Column::Tab(ColumnTab::Rules)) => self.page.shows_lines(),
            Place::Column(Column::Tab(_)) | Place::Lineage => false,
        }
    }

    /// The content of an open view.
    pub fn view_of(&self, tab: Tab) -> Html {
        let Some((_, view)) = self.panels.views.iter().find(|(open, _)| *open == tab) else {
            return Html::default();
        };
        match view.clone() {
            View::Charts(charts) => self.charts_pane(&charts),
            View::SpaceTime(_) => {
                self.diagram_props().map_or_default(|props| memo(space_time::view::space_time, props))
            }
            View::Quorums(quorums) => self.memo_view(quorums::view::quorums, quorums),
            View::Data(data) => self.memo_view(data::view::data, data),
            View::Checks(checked_properties) => self.memo_view(checks::view::checks, checked_properties),
            View::Lines(live) => rulebook::column::lines(&self.rulebook, &live, &self.page).into(),
        }
    }

    /// What the run says about the lines of the rulebook, while they are on the page.
    pub fn live_lines(&self) -> Rc<LiveLines> {
        let of_view =
            |(_, view): &(Tab, View)| if let View::Lines(live) = view { Some(live.clone()) } else { None };
        self.panels.views.iter().find_map(of_view).unwrap_or_default()
    }

    /// `None` unless the diagram is open.
    pub fn diagram_props(&self) -> Option<space_time::view::Props> {
        let told = self.panels.views.iter().find_map(|(_, view)| match view {
            View::SpaceTime(told) => Some(told.clone()),
            _ => None,
        })?;
        Some(space_time::view::Props {
            canvas: self.diagram.canvas.clone(),
            told,
            over: self.diagram.points_at_item(),
            selection: self.page.session.selection(),
            on: self.page.on.clone(),
        })
    }

    fn memo_view<M: PartialEq + 'static>(&self, draw: fn(&ViewProps<M>) -> Html, shown: Rc<M>) -> Html {
        let selection = self.page.session.selection();
        let theme = self.page.device.palette();
        memo(
            draw,
            ViewProps {
                shown,
                selection,
                theme,
                names: self.page.session.names().clone(),
                on: self.page.on.clone(),
            },
        )
    }

    fn charts_pane(&self, charts: &Charts) -> Html {
        let timeline = &self.panels.timeline;
        let on = &self.page.on;
        div("charts-pane")
            .role("region")
            .label(t!("Charts"))
            .attr("tabindex", "0")
            .child(charts::view::charts(charts, timeline, timeline.now_us, self.page.device.palette(), on))
            .into()
    }
}
