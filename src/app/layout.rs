//! The layout of the page: which components it has, and where.
//!
//! # Add a style
//!
//! Name the mode that it applies to instead of negating the others. `App::root` sets the classes `standalone`,
//! `embedded`, `whole-page`, `in-frame` and `presenting`.

mod embedded;
mod lecture;
mod rulebook;
mod stage_notes;

use std::rc::Rc;

use recraft_explain::outline::Outline;
use recraft_i18n::t;
use recraft_lesson::{Layout, Spot};
use recraft_session::{Action, Guide, MoveStep, ReaderState, Selection, TaskCard};
use yew::prelude::*;

use super::tabs::HeaderTab;
use super::{App, header};
use crate::activity::{Activity, Asker};
use crate::features::first_screen::view::first_screen;
use crate::features::introductions;
use crate::features::lanes;
use crate::features::lecture::sheet::{banner as lecture_banner, bar as lecture_bar};
use crate::features::lessons::ending::{self, Ending};
use crate::features::moves::targets::targets;
use crate::features::now::now;
use crate::features::offers::view::{before_first_leader, offers};
use crate::features::outline::view as outline;
use crate::features::presenter::bar as presenter;
use crate::features::presenter::terms::terms;
use crate::features::rulebook::banner::banner;
use crate::features::stage::questions::{is_fresh_slide, questions};
use crate::features::stage::view::{draws_from, plain_stage, stage};
use crate::features::start_logs::model::Draft;
use crate::features::start_logs::view as start_logs;
use crate::features::tasks::tools::all_tools;
use crate::features::timeline::transport::{self, Controls};
use crate::features::what_if::view::watched;
use crate::msg::{Column, Msg, PresenterPanel, Section, Tab};
use crate::ui::element::{Element, div, el, fragment, p};
use crate::ui::memo::memo;
use crate::ui::press::leave_presenter_view;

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
        if let Some(shown) = self.page.activity().rulebook() {
            return self.rulebook_page(shown);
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
        let presenting = self.page.places.presenting;
        let column = self.column();
        let heading = if self.page.has_caption_below() { self.heading() } else { None };
        // In a lecture, the question about a slide stands alone.
        let only_asks = self.is_lecturing() && self.stage.is_unanswered_slide(&self.page);
        let has_presenter_bar = presenting && self.panels.task.is_none() && !only_asks;
        let work = self
            .work("div")
            .class_if("has-column", column.is_some())
            .child(self.question_of_item())
            .child((!self.guide().has_card()).then(|| self.now()))
            .child(div("stage-area").child(self.stage()))
            .child(questions(&self.stage, &self.page))
            .child(self.presenter_panel())
            .child((!presenting).then(|| self.timeline()))
            .child(column)
            .child(self.card())
            .child(has_presenter_bar.then(|| presenter::bar(&self.page)))
            .child(self.transport());
        fragment()
            .child(
                self.app()
                    .class_if("detailed", self.page.places.is_kept_open)
                    .class_if("captioned", self.page.has_caption_below())
                    .class(if self.hides_timeline() { "reading" } else { "steering" })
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
                            .child(work),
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
        let above = fragment().child(self.targets()).child(outline).child(self.stage_notes());
        let stage = plain_stage(&self.stage, &self.page, above.into());
        let page = self
            .root()
            .class("headlined")
            .attr("inert", self.page.places.dialog.is_some())
            .child(memo(header::header, self.header_props()))
            .child(first_screen(stage, self.course.progress.has_begun(), &self.page));
        fragment().child(page).child(self.dialog()).into()
    }

    fn last_page(&self, ending: &Ending) -> Html {
        let header = header::Props {
            has_run_buttons: false,
            is_kept_open: None,
            is_harm_told: true,
            tabs: HeaderTab::ALL,
            has_share_icon: false,
            // The page has this button itself.
            hands_in: false,
            ..self.header_props()
        };
        let after = self.course.after_ending(&self.page, self.hand_in.works());
        let page = self
            .root()
            .class("headlined")
            .attr("inert", self.page.places.dialog.is_some())
            .child(memo(header::header, header))
            .child(ending::view::ending(ending, &self.course, &after, &self.page));
        fragment().child(page).child(self.dialog()).into()
    }

    pub const fn guide(&self) -> Guide {
        self.panels.state.guide()
    }

    /// The ending of a chapter, if it takes the place of the stage. The presenter view and the legend need the stage.
    pub fn shown_ending(&self) -> Option<&Ending> {
        let has_legend = self.page.places.column == Some(Column::Section(Section::Legend));
        if self.page.places.presenting || has_legend { None } else { self.course.ending.as_ref() }
    }

    /// Whether the buttons of the card are enough to control time.
    pub fn hides_timeline(&self) -> bool {
        let is_led_by_card = match self.guide() {
            Guide::Script => !self.page.session.captions_pass(),
            Guide::TaskByHand => true,
            Guide::Headline | Guide::OpenLesson | Guide::TaskWithForms | Guide::Node => false,
        };
        is_led_by_card && self.page.has_caption_below() && !self.page.places.is_kept_open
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
        let on = &self.page.on;
        Some(match &self.panels.offers {
            Some(all) => offers(all, !self.page.device.is_narrow(), on),
            None => before_first_leader(self.page.session.act_on(None, "heal"), on),
        })
    }

    /// The note that replaces a panel while the user sees only what their node knows.
    pub(super) fn veiled(&self) -> Option<Html> {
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
            PresenterPanel::Diagram => Some(div("hall-diagram").child(self.view_of(Tab::SpaceTime)).into()),
            PresenterPanel::Terms => terms(&self.page).map(Into::into),
        }
    }

    /// The page while the user types logs: only the board and their text.
    fn editor_of_logs(&self, draft: &Draft) -> Html {
        let work = div("work")
            .child(div("stage-area").child(stage(&self.stage, &self.page, Html::default())))
            .child(questions(&self.stage, &self.page));
        let page = self
            .root()
            .class("headlined")
            .attr("inert", self.page.places.dialog.is_some())
            .child(memo(header::header, self.header_props()))
            .child(el("main").class("main").child(work).child(start_logs::panel(
                draft,
                self.start_logs.has_earlier_text(),
                &self.page.on,
            )));
        fragment().child(page).child(self.dialog()).into()
    }

    pub fn header_props(&self) -> header::Props {
        let page = &self.page;
        // On a narrow page, these buttons are in the bar and in This run.
        let has_room = !page.device.is_narrow()
            && page.has_run()
            && !page.is_first_screen()
            && self.start_logs.draft().is_none();
        header::Props {
            preset: page.session.preset(),
            violations: self.panels.violations,
            has_lost: self.panels.has_lost,
            has_run_buttons: has_room && page.is_sandbox(),
            is_kept_open: if has_room && !self.hides_timeline() {
                Some(page.places.is_kept_open)
            } else {
                None
            },
            tabs: self.header_tabs(),
            current: self.shows_own_run().then_some(HeaderTab::Sandbox),
            has_share_icon: page.has_run() && !page.is_first_screen() && !page.is_sandbox(),
            hands_in: self.offers_hand_in(),
            log: !self.page.has_run(),
            story: self.guide().is_story(),
            is_harm_told: self.guide().is_story() && self.course.follows_path(self.page.activity()),
            collects: self.lectures.is_in_use() && self.page.has_run() && !self.page.is_first_screen(),
            heading: None,
            on: self.page.on.clone(),
        }
    }

    fn header_tabs(&self) -> &'static [HeaderTab] {
        let activity = self.page.activity();
        if !self.page.has_run() || !self.page.has_caption_below() || self.page.is_first_screen() {
            HeaderTab::ALL
        } else if matches!(activity, Activity::Library(_)) && !introductions::has(activity) {
            HeaderTab::BESIDE_EXAMPLE
        } else if activity.asker() == Some(Asker::Author) {
            HeaderTab::BESIDE_OWN_LESSON
        } else {
            HeaderTab::BESIDE_LESSON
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

    /// The root element. Its classes name the mode of the page, so that a style can say where it applies.
    pub(super) fn root(&self) -> Element {
        let is_embedded = self.page.embedded.is_some();
        let presenting = self.page.places.presenting;
        div("app")
            .class(if is_embedded { "embedded" } else { "standalone" })
            .class_if("presenting", presenting)
            .class_if("whole-page", self.page.is_whole_page())
            .class_if("in-frame", is_embedded && !presenting)
            .class_if("lecturing", self.is_lecturing())
            .class_if("improvising", presenting && !self.is_lecturing())
    }

    /// The root element of a page with a run or a log.
    pub fn app(&self) -> Element {
        let lesson = self.panels.lesson.as_ref();
        // The card of a lesson or task and the bar of a lecture have their own button for the presenter view.
        let has_way_out = (self.page.has_run() && self.guide().has_card()) || self.is_lecturing();
        self.root()
            .class(if self.guide().has_card() { "telling" } else { "headlined" })
            .class_if("planning", self.page.session.editor().is_some() && self.page.session.draft().is_some())
            .class_if("on-script", lesson.is_some_and(|card| !card.left) || self.guide() == Guide::TaskByHand)
            .class_if("tasked", self.task_with_forms().is_some())
            .child((self.page.places.presenting && !has_way_out).then(|| leave_presenter_view(&self.page.on)))
    }

    pub fn outline(&self) -> Html {
        memo(outline::outline, self.outline_props())
    }

    pub(super) fn outline_props(&self) -> outline::Props {
        let is_left_out = self.page.is_rulebook() || self.page.is_first_screen();
        let is_hidden = self.hides_timeline() && self.lanes.picture.is_slim;
        let has_lanes = self.page.has_run() && !is_left_out && !is_hidden;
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
        let controls = if is_bare {
            Controls::Few
        } else if self.page.embedded.is_some() || !self.page.has_run() {
            Controls::All
        } else {
            Controls::Bar {
                is_narrow: self.page.device.is_narrow(),
                is_kept_open: self.page.places.is_kept_open && self.page.column_has_tabs(),
            }
        };
        transport::Props {
            playback: self.panels.playback.clone(),
            is_running: self.page.session.is_running(),
            waits_for_play: self.waits_for_play(),
            controls,
            // A bare lab has no bar, so its link to the whole lab is in this row.
            lab: is_bare.then(|| self.embedding.whole.clone()),
            logs: self.page.layout() != Layout::Ring,
            shows_before: self.lanes.picture.rows.iter().any(|(row, _)| row.is_before),
            lanes: (!matches!(controls, Controls::Bar { .. })).then(|| self.lanes()),
            offers: self.offers(),
            timeline: self.panels.timeline.clone(),
            on: self.page.on.clone(),
        }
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
        // The list shows them, too, and a banner that came with the first switch would move it.
        if self.page.shows_lines() {
            return Html::default();
        }
        banner(&self.page).map_or_default(Html::from)
    }
}
