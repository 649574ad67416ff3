//! The layout of the page: which components it has, and where.

mod embedded;
mod lecture;
mod stage_notes;

use std::rc::Rc;

use recraft_history::lesson::{Layout, Spot};
use recraft_telling::outline::Outline;
use recraft_words::t;
use yew::prelude::*;

use crate::features::events::{self, Events};
use crate::features::explorer::view as explorer;
use crate::features::first_screen::view::first_screen;
use crate::features::inspector::cards::Inspected;
use crate::features::inspector::view as inspector;
use crate::features::inspector::view::node::node_of_story;
use crate::features::introductions;
use crate::features::lanes;
use crate::features::lecture::sheet::{banner as lecture_banner, bar as lecture_bar};
use crate::features::lessons::ending::{self, Ending};
use crate::features::moves::targets::targets;
use crate::features::now::now;
use crate::features::offers::view::offers;
use crate::features::outline::view as outline;
use crate::features::presenter::bar as presenter;
use crate::features::presenter::terms::terms;
use crate::features::rules::view as rules;
use crate::features::settings::view as settings;
use crate::features::stage::questions::{is_fresh_slide, questions};
use crate::features::stage::view::{draws_from, plain_stage, stage};
use crate::features::start_logs::model::Draft;
use crate::features::start_logs::view as start_logs;
use crate::features::tasks::tools::{all_tools, tools};
use crate::features::timeline::transport;
use crate::features::what_if::view::watched;
use crate::features::why;
use crate::msg::{Msg, PresenterPanel, Tab};
use crate::page::device::Width;
use crate::session::{Action, Guide, MoveStep, ReaderState, Selection, TaskCard};
use crate::ui::element::{Element, component, div, el, fragment, p};
use crate::ui::memo::memo;
use crate::ui::notice::notice;
use crate::ui::press::leave_presenter_view;

use super::dock::{self, tab_on};
use super::doors::Room;
use super::{App, header};

impl App {
    pub fn layout(&self) -> Html {
        if let Some(shown) = self.page.log() {
            return self.log_page(shown);
        }
        if let Some(options) = &self.page.embedded {
            return self.embedded_page(options);
        }
        if self.page.is_first_screen() {
            return self.first_page();
        }
        if let Some(draft) = self.start_logs.draft() {
            return match self.start_logs.question() {
                Some(is_answered) => self.impossible_logs(draft, is_answered),
                None => self.editor_of_logs(draft),
            };
        }
        if let Some(page) = self.lecture_page() {
            return page;
        }
        if let Some(ending) = self.shown_ending() {
            return self.last_page(ending);
        }
        let width = self.page.device.width();
        let presenting = self.page.places.presenting;
        let floats = self.inspector_floats();
        let side = self.side(width);
        let has_tall_card = side.is_some() && self.page.has_tall_card();
        let (floating, column) = if floats { (side, None) } else { (None, side) };
        let heading = if self.has_heading_in_header() { self.heading() } else { None };
        // In a lecture, the question about a slide stands alone.
        let only_asks = self.is_lecturing() && self.stage.is_unanswered_slide(&self.page);
        let has_presenter_bar = presenting && self.panels.task.is_none() && !only_asks;
        let work = self
            .work("div")
            .class_if("tall-card", has_tall_card)
            .child(self.question_of_item())
            .child((!self.guide().has_card()).then(|| self.now()))
            .child(div("stage-area").child(self.stage()).child(floating))
            .child(questions(&self.stage, &self.page))
            .child(self.presenter_panel())
            .child((!self.page.has_task_beside()).then(|| self.card()))
            .child(has_presenter_bar.then(|| presenter::bar(&self.page)))
            .child(self.transport())
            .child((self.shows_views(width) && !presenting).then(|| self.dock(width)));
        fragment()
            .child(
                self.app()
                    .class_if("calm", !self.page.places.panels)
                    .class_if("captioned", self.page.has_caption_below())
                    .class_if("reading", self.hides_timeline())
                    .attr("inert", self.page.places.dialog.is_some())
                    .child(memo(header::header, header::Props { heading, ..self.header_props() }))
                    .child(self.notes())
                    .child(
                        el("main")
                            .class("main")
                            .class_if("awaiting", self.page.awaits_run)
                            .child(
                                self.page
                                    .awaits_run
                                    .then(|| p("awaited").role("status").child(t!("Opening…"))),
                            )
                            .child(work)
                            .child(column),
                    )
                    .child(lecture_bar(&self.lectures, &self.page))
                    .child(lecture_banner(&self.lectures, &self.page))
                    .child(self.narration()),
            )
            .child(self.dialog())
            .into()
    }

    fn first_page(&self) -> Html {
        let on = &self.page.on;
        // In the outline, Enter does what a click does on the stage.
        let crashes = on.filter_reform(|msg| match msg {
            Msg::Act(Action::Select(Some(Selection::Node(node)))) => {
                Some(Msg::Act(Action::Move(MoveStep::Press(Spot::Node(node)))))
            }
            _ => None,
        });
        let outline = outline::outline(&outline::Props {
            outline: Rc::new(Outline {
                has_inspector: false,
                clients: Vec::new(),
                flights: None,
                messages: Vec::new(),
                ..(*self.panels.outline).clone()
            }),
            on: Callback::from(move |msg| _ = crashes.emit(msg)),
            advice: Some(t!("Use the arrow keys to choose a node. Enter crashes it, or restarts it.")),
            ..self.outline_props()
        });
        let above = fragment()
            .child(self.targets())
            .child(outline)
            .child(self.page.notice.as_ref().map(|text| notice(text, None, on)));
        let stage = plain_stage(&self.stage, &self.page, above.into());
        let page = div("app calm")
            .attr("inert", self.page.places.dialog.is_some())
            .child(memo(header::header, self.header_props()))
            .child(first_screen(stage, self.course.progress.has_begun(), &self.page));
        fragment().child(page).child(self.dialog()).into()
    }

    fn last_page(&self, ending: &Ending) -> Html {
        let header = header::Props { panels: false, is_harm_told: true, ..self.header_props() };
        let page = div("app calm")
            .attr("inert", self.page.places.dialog.is_some())
            .child(memo(header::header, header))
            .child(ending::view::ending(ending, &self.course, &self.page));
        fragment().child(page).child(self.dialog()).into()
    }

    pub const fn guide(&self) -> Guide {
        self.panels.state.guide()
    }

    /// The ending of a chapter, if it takes the place of the stage. The presenter view and the legend need the stage.
    pub fn shown_ending(&self) -> Option<&Ending> {
        if self.page.places.presenting || self.legend.is_pane() { None } else { self.course.ending.as_ref() }
    }

    /// Whether the buttons of the card are enough to control time.
    pub fn hides_timeline(&self) -> bool {
        let is_led_by_card = match self.guide() {
            Guide::Script => !self.page.session.captions_pass(),
            Guide::TaskByHand => true,
            Guide::Headline | Guide::OpenLesson | Guide::TaskWithForms | Guide::Node => false,
        };
        is_led_by_card && self.has_heading_in_header()
    }

    /// The task, if presses on the stage are not enough for it.
    fn task_with_forms(&self) -> Option<&TaskCard> {
        if self.guide() == Guide::TaskByHand { None } else { self.panels.task.as_deref() }
    }

    /// The card below the picture. A figure has no inspector, so the forms of a task follow its card.
    fn card(&self) -> Html {
        let task = if self.page.embedded.is_some() { self.task_with_forms() } else { None };
        let forms = task
            .map(|task| all_tools(task, &self.panels.inspected, &self.page.on, self.page.session.names()));
        fragment().child(self.caption()).child(forms).into()
    }

    fn targets(&self) -> Option<Element> {
        self.panels.your_move.as_ref().map(|card| targets(card, &self.page))
    }

    /// The row with things to try.
    fn offers(&self) -> Option<Html> {
        let panels = self.page.places.panels;
        let has_offers = matches!(
            self.panels.state,
            ReaderState::Free
                | ReaderState::OffScript
                | ReaderState::End { has_captions: false }
                | ReaderState::Waiting
                | ReaderState::Task { is_by_hand: false, .. }
        );
        if !has_offers || self.page.embedded.is_some() || !self.page.has_run() {
            return None;
        }
        let more = if panels { None } else { Some(self.page.places.more) };
        Some(offers(self.panels.offers.as_ref(), more, &self.page.on))
    }

    /// Whether the inspector stands beside the stage only while it is needed, instead of having a column of the page.
    fn inspector_floats(&self) -> bool {
        let has_column = self.page.places.panels && !self.follows_lesson();
        !has_column && !self.page.has_task_beside()
    }

    /// Whether the reader follows a lesson. Then a column for the inspector would be empty.
    fn follows_lesson(&self) -> bool {
        let Some(card) = &self.panels.lesson else { return false };
        let activity = self.page.activity();
        let is_lesson = card.asks() || !activity.is_scenario() || introductions::has(activity);
        is_lesson && self.panels.state != ReaderState::OffScript
    }

    /// The note that replaces a panel while the user sees only what their node knows.
    fn veiled(&self) -> Option<Html> {
        if !self.page.session.sees_only_own_node() {
            return None;
        }
        let node = self.page.session.you()?;
        Some(
            p("empty small")
                .child(t!(
                    "The details of the run stay hidden until you have decided for {node}.",
                    node = self.page.session.names().of(node)
                ))
                .into(),
        )
    }

    /// What the presenter has opened below the stage.
    fn presenter_panel(&self) -> Option<Html> {
        if !self.page.places.presenting || self.panels.task.is_some() {
            return None;
        }
        match self.page.places.presenter_panel? {
            _ if let Some(note) = self.veiled() => Some(note),
            PresenterPanel::Diagram => Some(div("hall-diagram").child(self.open_view()).into()),
            PresenterPanel::Terms => terms(&self.page).map(Into::into),
        }
    }

    /// The page while the user types logs: only the board and their text.
    fn editor_of_logs(&self, draft: &Draft) -> Html {
        let work = div("work")
            .child(div("stage-area").child(stage(&self.stage, &self.page, Html::default())))
            .child(questions(&self.stage, &self.page));
        let page = div("app calm")
            .class_if("presenting", self.page.places.presenting)
            .class_if("lecturing", self.is_lecturing())
            .attr("inert", self.page.places.dialog.is_some())
            .child(memo(header::header, self.header_props()))
            .child(el("main").class("main").child(work).child(start_logs::panel(
                draft,
                self.start_logs.has_earlier_text(),
                &self.page.on,
            )));
        fragment().child(page).child(self.dialog()).into()
    }

    /// The column beside the stage: the legend and the inspector.
    fn side(&self, width: Width) -> Option<Html> {
        let floats = self.inspector_floats();
        let lane_card = lanes::cards::card(&self.lanes, &self.page).map(Html::from);
        let is_wanted = self.is_inspecting() || lane_card.is_some();
        let is_shown = !floats || (is_wanted && self.page.places.has_card);
        if width == Width::Narrow || !is_shown {
            return None;
        }
        let has_card = lane_card.is_some() || self.page.session.selection().is_some();
        let inspector = lane_card
            .or_else(|| self.veiled())
            .or_else(|| self.beside_lesson())
            .unwrap_or_else(|| self.inspector());
        Some(
            div("side")
                .id("side")
                .child(self.page.has_task_beside().then(|| self.card()))
                .child(
                    self.with_legend(el("section").label(t!("Inspector")).child(inspector).into(), has_card),
                )
                .into(),
        )
    }

    pub fn header_props(&self) -> header::Props {
        header::Props {
            preset: self.page.session.preset(),
            loaded: self.page.session.origin.title.clone().map(AttrValue::from),
            seed: self.page.session.seed(),
            violations: self.panels.violations,
            has_lost: self.panels.has_lost,
            theme: self.page.device.theme,
            dark: self.page.device.is_dark(),
            panels: self.page.places.panels && !self.page.is_first_screen(),
            room: if self.page.is_sandbox() { Room::Sandbox } else { Room::Other },
            log: !self.page.has_run(),
            story: self.guide().is_story(),
            is_harm_told: self.guide().is_story() && self.course.follows_path(self.page.activity()),
            collects: self.lectures.is_in_use() && self.page.has_run() && !self.page.is_first_screen(),
            heading: None,
            on: self.page.on.clone(),
        }
    }

    /// The part of the page with the stage. While the user holds the scissors, a line can begin anywhere in it.
    fn work(&self, tag: &'static str) -> Element {
        match draws_from(&self.stage, &self.page.on) {
            Some(begin) => el(tag).class("work drawing").on_pointer_down(begin),
            None => el(tag).class("work"),
        }
    }

    /// The line that says what is happening now, and why.
    pub fn now(&self) -> Html {
        if self.page.activity().hides_the_answer(&self.page.session) || is_fresh_slide(&self.page) {
            return Html::default();
        }
        now(&self.panels.now, self.stage.tip_for_tool(&self.page))
    }

    pub fn narration(&self) -> Html {
        div("hidden-visually")
            .id("narration")
            .role("status")
            .attr("aria-live", "polite")
            .child(&self.page.narrator.text)
            .into()
    }

    /// The root element, with the classes that the style sheets need.
    pub fn app(&self) -> Element {
        let lesson = self.panels.lesson.as_ref();
        // The card of a lesson or task and the bar of a lecture have their own button for the presenter view.
        let has_way_out = (self.page.has_run() && self.guide().has_card()) || self.is_lecturing();
        div("app")
            .class_if("presenting", self.page.places.presenting)
            .class_if("lecturing", self.is_lecturing())
            .class_if("telling", self.guide().has_card())
            .class_if("planning", self.page.session.editor().is_some() && self.page.session.draft().is_some())
            .class_if("on-script", lesson.is_some_and(|card| !card.left) || self.guide() == Guide::TaskByHand)
            .class_if("tasked", self.task_with_forms().is_some())
            .child((self.page.places.presenting && !has_way_out).then(|| leave_presenter_view(&self.page.on)))
    }

    pub fn outline(&self) -> Html {
        memo(outline::outline, self.outline_props())
    }

    fn outline_props(&self) -> outline::Props {
        let has_lanes = self.page.has_run()
            && !self.page.is_first_screen()
            && !(self.hides_timeline() && self.lanes.picture.is_slim);
        outline::Props {
            outline: self.panels.outline.clone(),
            selection: self.page.watched().selection,
            now_us: self.panels.timeline.now_us,
            playing: self.panels.playback.is_playing()
                || self.panels.your_move.as_ref().is_some_and(|card| card.runs),
            advice: None,
            lanes: if has_lanes {
                lanes::words::lines(&self.lanes.picture, &self.page.session)
            } else {
                Vec::new()
            },
            names: self.page.session.names().clone(),
            on: self.page.on.clone(),
        }
    }

    pub fn stage(&self) -> Html {
        let above = fragment().child(self.targets()).child(self.outline()).child(self.stage_notes());
        stage(&self.stage, &self.page, above.into())
    }

    /// Replaces the inspector during a lesson while nothing is selected.
    fn beside_lesson(&self) -> Option<Html> {
        if !self.follows_lesson() || self.page.places.more || self.page.session.selection().is_some() {
            return None;
        }
        let hint = t!(
            "Select anything on the stage to inspect it or change it. If you change something, the lesson waits until you come back."
        );
        Some(p("empty small").child(hint).into())
    }

    fn transport(&self) -> Html {
        memo(transport::transport, self.transport_props())
    }

    /// Whether the page says that a command waits for Play. A crash on a slide is only a part of its question.
    fn waits_for_play(&self) -> bool {
        let controls_time = matches!(self.panels.state, ReaderState::Free | ReaderState::OffScript);
        controls_time
            && self.page.is_whole_page()
            && !is_fresh_slide(&self.page)
            && self.page.session.waits_for_play()
    }

    pub fn transport_props(&self) -> transport::Props {
        let is_bare = self.page.embedded.as_ref().is_some_and(|options| options.bare);
        transport::Props {
            playback: self.panels.playback.clone(),
            waits_for_play: self.waits_for_play(),
            full: self.page.places.panels || (self.page.embedded.is_some() && !is_bare),
            // A bare lab has no bar, so its link to the whole lab is in this row.
            lab: is_bare.then(|| self.embedding.whole.clone()),
            logs: self.page.layout() != Layout::Ring,
            shows_views: self.shows_views(self.page.device.width()),
            tab: self.page.places.tab,
            shows_before: self.lanes.picture.rows.iter().any(|(row, _)| row.is_before),
            lanes: lanes::view::lanes(&self.lanes, &self.panels.timeline, &self.page),
            offers: self.offers(),
            timeline: self.panels.timeline.clone(),
            on: self.page.on.clone(),
        }
    }

    fn inspector(&self) -> Html {
        let panels = &self.panels;
        if let (Some(task), Inspected::Nothing(card)) = (&panels.task, &panels.inspected) {
            return tools(task, card, &self.page.on, self.page.session.names());
        }
        // The clock of a story stands still, so a form would seem to do nothing.
        if let Inspected::Node(card) = &panels.inspected
            && self.hides_timeline()
        {
            return node_of_story(card, self.page.device.palette(), &self.page.on, self.page.session.names());
        }
        let node = if let Inspected::Node(card) = &panels.inspected { Some(card.id) } else { None };
        memo(
            inspector::inspector,
            inspector::Props {
                inspected: panels.inspected.clone(),
                why: if node.is_none() { why::why(&self.page).map(Html::from) } else { None },
                map_offer: why::map_offer(&self.page).map(Html::from),
                variants: if node.is_none() { why::variants(&self.page).map(Html::from) } else { None },
                crown: node.and_then(|node| why::crown_section(node, &self.page)).map(Html::from),
                legend: self.legend.section(&self.page),
                has_pins: self.page.session.has_pins(),
                closes: !self.page.places.panels
                    || (self.inspector_floats() && self.page.device.width() != Width::Narrow),
                has_own_run: self.page.activities.own_run().is_some(),
                editor: self.page.session.editor(),
                planned: panels.planned.clone(),
                names: self.page.session.names().clone(),
                theme: self.page.device.palette(),
                on: self.page.on.clone(),
            },
        )
    }

    fn dock(&self, width: Width) -> Html {
        let panels = &self.panels;
        let tab = tab_on(self.page.places.tab, width);
        let events = || {
            component::<Events>(events::Props {
                feed: panels.feed.clone(),
                rushes: self.page.session.rushes(),
                selection: self.page.session.selection(),
                on: self.page.on.clone(),
            })
        };
        let panel = match tab {
            _ if let Some(note) = self.veiled() => note,
            Tab::Inspector => self.with_legend(self.inspector(), self.page.session.selection().is_some()),
            Tab::Events => events(),
            Tab::Explore => memo(
                explorer::explore,
                explorer::Props {
                    explorer: self.explorer.search.clone(),
                    settings: *self.page.session.world().settings(),
                    on: self.page.on.clone(),
                },
            ),
            Tab::Rules => memo(
                rules::rules,
                rules::Props {
                    rules: self.rules.rules.clone(),
                    is_changed: self.page.session.world().changed_rules().is_some(),
                    is_task: self.panels.task.as_ref().is_some_and(|task| task.rule.is_some()),
                    has_own: self.page.activities.own_run().is_some(),
                    on: self.page.on.clone(),
                },
            ),
            _ => self.open_view(),
        };
        // A rule and the result of its check need the whole width.
        let beside = (width == Width::Wide && tab != Tab::Rules && !self.page.session.sees_only_own_node())
            .then(events);
        memo(
            dock::dock,
            dock::Props {
                width,
                tab,
                collapsed: self.page.places.collapsed && self.page.places.panels,
                calm: !self.page.places.panels,
                height_px: self.page.places.dock_px,
                violations: panels.violations,
                panel,
                beside,
                on: self.page.on.clone(),
            },
        )
    }

    /// Adds the pane of the legend to the inspector. It comes first, unless it would push the card of a selected item out of view.
    fn with_legend(&self, inspector: Html, has_card: bool) -> Html {
        let legend = self.legend.pane(&self.page);
        let (above, below) = if has_card { (None, legend) } else { (legend, None) };
        fragment().child(above).child(inspector).child(below).into()
    }

    pub fn shows_views(&self, width: Width) -> bool {
        let places = &self.page.places;
        places.panels || !places.collapsed || (width == Width::Narrow && self.is_inspecting())
    }

    /// Whether the user has asked for something that the inspector shows.
    pub fn is_inspecting(&self) -> bool {
        self.page.places.more || self.legend.is_pane() || self.page.session.selection().is_some()
    }

    /// What the reader must know about the run on the stage, above it.
    fn notes(&self) -> Html {
        match watched(&self.what_if, &self.page) {
            Some(run) => div("").child(run).child(self.broken_rules()).into(),
            None => self.broken_rules(),
        }
    }

    /// Names the rules of the protocol that are switched off.
    fn broken_rules(&self) -> Html {
        let world = self.page.session.world();
        let on = self.page.on.clone();
        let rules = world.changed_rules().map(|rules| rules.rules().collect()).unwrap_or_default();
        let is_puzzle = self.page.session.is_puzzle();
        memo(
            settings::mistaken,
            settings::Broken { mistakes: world.settings().mistakes, rules, is_puzzle, on },
        )
    }
}
