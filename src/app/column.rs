//! The content of the side column, and the ways to open and close it.

use std::rc::Rc;

use recraft_i18n::t;
use recraft_session::Action;
use yew::prelude::*;

use super::App;
use super::header::share_button;
use crate::features::column::{self, CLOSE};
use crate::features::environment::environment;
use crate::features::events::{self, Events};
use crate::features::explorer::view as explorer;
use crate::features::inspector::cards::{Inspected, StartCard};
use crate::features::inspector::view as inspector;
use crate::features::inspector::view::node::node_of_story;
use crate::features::inspector::view::parts::TITLE;
use crate::features::lanes;
use crate::features::offers::view::members_button;
use crate::features::rules::view as rules;
use crate::features::settings::view as settings;
use crate::features::tasks::tools::tools;
use crate::features::this_run::flights::flights;
use crate::features::this_run::start::new_run_button;
use crate::features::this_run::{Parts, this_run};
use crate::features::timeline::transport::{SPEED, event_controls, speed_field};
use crate::features::why;
use crate::msg::{Column, ColumnTab, Section, Tab};
use crate::ui::element::{Element, component, div, fragment, p, span};
use crate::ui::icon::Icon;
use crate::ui::memo::memo;

impl App {
    /// Whether something asks for the column. On a narrow page, the card of a pin is in the sheet of the lanes.
    pub fn wants_column(&self) -> bool {
        let has_lane_card = self.lanes.selected.is_some() && !self.page.device.is_narrow();
        self.page.places.is_column_requested() || self.page.session.selection().is_some() || has_lane_card
    }

    /// Opens a part of the column, and moves the keyboard focus to a control in it.
    pub fn show_at(&mut self, column: Column, control: String) {
        if self.page.places.presenting {
            self.present(false);
        }
        if column == Column::Tab(ColumnTab::State) {
            self.clear_selection();
        }
        self.page.places.open(None);
        self.page.places.show_column(column);
        self.page.places.focus(control);
    }

    /// Changes the tab. Back at the card of a selection, the column closes with that selection again.
    pub fn show_column(&mut self, column: Column) {
        let has_selection = self.page.session.selection().is_some() || self.lanes.selected.is_some();
        if column == Column::Tab(ColumnTab::State) && has_selection {
            self.page.places.turn_to_state();
        } else {
            self.page.places.show_column(column);
        }
    }

    pub fn show_card(&mut self) {
        self.page.places.turn_to_state();
        self.page.places.focus(TITLE);
    }

    /// The speed is in the bar, which a caption hides. A narrow page has it in the column.
    pub fn show_speed(&mut self) {
        if self.page.device.is_narrow() {
            return self.show_at(Column::Tab(ColumnTab::State), SPEED.into());
        }
        if self.page.places.presenting {
            self.present(false);
        }
        if self.hides_timeline() {
            self.page.places.keep_open(true);
        }
        self.page.places.focus(SPEED);
    }

    pub fn show_details(&mut self, keeps_open: bool) {
        if keeps_open {
            // On a narrow page, a card would hide the tabs that the user has asked for.
            if self.page.device.is_narrow() {
                self.clear_selection();
            }
            self.page.places.keep_open(true);
        } else {
            self.close_column();
        }
    }

    /// Closes the column, or only the legend if that stands alone: it may cover the view of a caption.
    pub fn close_top_of_column(&mut self) {
        if self.page.shows_section(Section::Legend) && !self.page.column_has_tabs() {
            self.toggle_legend();
        } else {
            self.close_column();
        }
    }

    fn close_column(&mut self) {
        self.lanes.selected = None;
        self.page.close_column();
    }

    fn clear_selection(&mut self) {
        self.lanes.selected = None;
        self.page.act(Action::Select(None));
    }

    /// Closes the legend if it is in sight, and shows it otherwise.
    pub fn toggle_legend(&mut self) {
        if !self.page.shows_section(Section::Legend) {
            self.clear_selection();
            self.page.bring_back_lone_view();
            self.page.set_lone_view_aside();
            self.page.places.show_column(Column::Section(Section::Legend));
            self.page.places.focus(if self.page.column_has_tabs() { Section::Legend.id() } else { CLOSE });
            return;
        }
        self.page.places.toggle_section(Section::Legend);
        if !self.page.column_has_tabs() {
            self.page.places.column = None;
            self.page.places.focus("legend-button");
        }
    }

    pub fn column(&self) -> Option<Element> {
        if !self.page.shows_column() {
            return None;
        }
        let requested = self.page.places.column;
        let tab = self.page.places.column_tab();
        let card = if tab == ColumnTab::State && !self.page.session.sees_only_own_node() {
            self.selected_card()
        } else {
            None
        };
        let has_card = card.is_some();
        let content = match (card, requested) {
            _ if requested != Some(Column::Section(Section::Legend))
                && let Some(note) = self.veiled() =>
            {
                note
            }
            (Some(card), Some(Column::Section(section))) => {
                fragment().child(card).child(div("card").child(self.section(section))).into()
            }
            (Some(card), _) => fragment().child(card).into(),
            (None, Some(Column::Section(section)))
                if !self.page.column_has_tabs() || self.veiled().is_some() =>
            {
                div("card lone").child(self.section_content(section)).into()
            }
            (None, _) => self.tab_content(tab),
        };
        Some(column::column(content, has_card, &self.page))
    }

    fn tab_content(&self, tab: ColumnTab) -> Html {
        let page = &self.page;
        match tab {
            ColumnTab::State => self.whole_run(&self.run_card()),
            ColumnTab::Events => {
                let list = component::<Events>(events::Props {
                    feed: self.panels.feed.clone(),
                    rushes: page.session.rushes(),
                    selection: page.session.selection(),
                    on: page.on.clone(),
                });
                div("events-tab").child(event_controls(&self.panels.timeline, &page.on)).child(list).into()
            }
            ColumnTab::Rules => self.rules_tab(),
            ColumnTab::Settings => self.locked_settings().unwrap_or_else(|| {
                let sections =
                    [Section::Extensions, Section::Environment].map(|section| self.section(section));
                settings::settings(&self.run_card(), &page.session, sections, &page.on)
            }),
        }
    }

    /// The checks and the search, and below them the lines. The editor takes the place of all three.
    fn rules_tab(&self) -> Html {
        let page = &self.page;
        let is_asked = page.session.asked_rule().is_some();
        if page.places.column == Some(Column::Section(Section::Code)) && !is_asked {
            return div("card lone").child(self.section_content(Section::Code)).into();
        }
        // The search comes with the checks, so that the lines begin right below one row.
        let is_unfolded =
            [Section::Checks, Section::Search].into_iter().any(|it| page.places.is_unfolded(it));
        let sections =
            [Some(self.section(Section::Checks)), is_unfolded.then(|| self.section(Section::Search))];
        let lines = match page.session.why_lines_are_hidden() {
            _ if is_asked => div("card").child(self.rule_editor()).into(),
            Some(why) => p("empty small").id("lines-hidden").child(why).into(),
            None => self.view_of(Tab::Rules),
        };
        fragment()
            .child(page.column_has_tabs().then(|| div("card rules-tab").children(sections)))
            .child(lines)
            .into()
    }

    pub fn rule_editor(&self) -> Html {
        let page = &self.page;
        let props = rules::Props {
            rules: self.rules.rules.clone(),
            is_changed: page.session.world().changed_rules().is_some(),
            is_task: page.session.asked_rule().is_some(),
            is_on_page: page.is_rulebook(),
            is_beside_task: page.task_behind_counterexample().is_some(),
            has_own: page.activities.own_run().is_some() && !page.is_rulebook(),
            on: page.on.clone(),
        };
        memo(rules::rules, props)
    }

    fn run_card(&self) -> Rc<StartCard> {
        match &self.panels.inspected {
            Inspected::Nothing(card) => card.clone(),
            _ => StartCard::of(&self.page.session).into(),
        }
    }

    /// What State shows while nothing is selected.
    fn whole_run(&self, card: &StartCard) -> Html {
        let page = &self.page;
        let views = [Section::Quorums, Section::Data, Section::Legend].map(|section| self.section(section));
        if let Some(task) = &self.panels.task {
            let speed = page.device.is_narrow().then(|| speed_field(&self.panels.playback, &page.on));
            return tools(task, card, &page.on, page.session.names()).child(speed).children(views).into();
        }
        let controls = page.device.is_narrow().then(|| {
            div("actions")
                .child(new_run_button(page.session.preset(), &page.on))
                .child(page.is_sandbox().then(|| share_button(&page.on)))
                .child(speed_field(&self.panels.playback, &page.on))
                .child(self.panels.offers.as_ref().map(|offers| members_button(offers, &page.on)))
        });
        this_run(card, Parts { controls, flights: self.section(Section::Flights), views }, page).into()
    }

    /// The card of the selected item, pin or step.
    fn selected_card(&self) -> Option<Html> {
        let page = &self.page;
        if let Some(card) = lanes::cards::card(&self.lanes, page) {
            return Some(card.into());
        }
        let node = match &self.panels.inspected {
            Inspected::Nothing(_) => return None,
            // The clock of a story stands still, so a form would seem to do nothing.
            Inspected::Node(card) if self.hides_timeline() => {
                return Some(node_of_story(card, page.device.palette(), &page.on, page.session.names()));
            }
            Inspected::Node(card) => Some(card.id),
            _ => None,
        };
        Some(memo(
            inspector::inspector,
            inspector::Props {
                inspected: self.panels.inspected.clone(),
                why: if node.is_none() { why::why(page).map(Html::from) } else { None },
                map_offer: why::map_offer(page).map(Html::from),
                variants: if node.is_none() { why::variants(page).map(Html::from) } else { None },
                crown: node.and_then(|node| why::crown_section(node, page)).map(Html::from),
                has_quorums_below: page.shows_section(Section::Quorums),
                editor: page.session.editor(),
                planned: self.panels.planned.clone(),
                names: page.session.names().clone(),
                theme: page.device.palette(),
                on: page.on.clone(),
            },
        ))
    }

    fn section(&self, section: Section) -> Element {
        let content = self.page.shows_section(section).then(|| self.section_content(section));
        column::section(section, self.hint(section), content, &self.page.on)
    }

    /// What the title of a section says about its content.
    fn hint(&self, section: Section) -> Option<Element> {
        let hint = span("hint");
        match section {
            Section::Flights => self.panels.outline.flights.map(|count| hint.child(count)),
            Section::Checks => Some(match self.panels.violations {
                0 if self.panels.has_lost => hint.class("bad").child(t!("Entries lost")),
                0 => hint.class("good").child(Icon::Check.draw()).child(t!("Safe")),
                count => hint.class("bad").child(t!("Violations: {count}", count)),
            }),
            Section::Extensions => {
                Some(hint.child(settings::extensions_hint(*self.page.session.world().settings())))
            }
            _ => None,
        }
    }

    fn section_content(&self, section: Section) -> Html {
        let page = &self.page;
        let on = &page.on;
        let now = *page.session.world().settings();
        let switches = || settings::Props { settings: now, on: on.clone() };
        match section {
            Section::Extensions | Section::Environment if let Some(note) = self.locked_settings() => note,
            // The search names the mistakes with which it plays.
            Section::Search if page.session.is_puzzle() => self.locked_settings().unwrap_or_default(),
            Section::Flights => flights(&page.session, on),
            Section::Quorums => self.view_of(Tab::Quorums),
            Section::Data => self.view_of(Tab::Data),
            Section::Legend => self.legend.content(page),
            Section::Checks => self.view_of(Tab::Checks),
            Section::Code => match page.session.why_lines_are_hidden() {
                Some(why) if page.session.asked_rule().is_none() => p("empty small").child(why).into(),
                _ => self.rule_editor(),
            },
            Section::Search => memo(
                explorer::explore,
                explorer::Props {
                    explorer: self.explorer.search.clone(),
                    book: page.session.rulebook(),
                    code_lines: page.session.code_lines(),
                    on: on.clone(),
                },
            ),
            Section::Extensions => memo(settings::raft_extensions, switches()),
            Section::Environment => environment(&page.session, on),
        }
    }

    /// A task may not allow other settings, and in a puzzle the switches would show the mistake that the reader must find.
    fn why_settings_are_locked(&self) -> Option<String> {
        let session = &self.page.session;
        if session.is_puzzle() {
            return Some(t!("Finish the puzzle first. The settings would show its mistake.").into());
        }
        session.why_lines_are_locked()
    }

    fn locked_settings(&self) -> Option<Html> {
        self.why_settings_are_locked().map(|why| p("empty small").child(why).into())
    }
}
