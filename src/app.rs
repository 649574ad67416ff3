//! The application: it connects the features. It passes each message to the feature that it belongs to, lets
//! time pass in each frame, and gives the panels their content.
//!
//! A frame only draws the canvas. While time passes, the panels are updated every [`PANELS_EVERY_MS`], and
//! after an action of the user at once. The page changes only where a value has changed. There is one frame
//! loop. It stops while time is paused and nothing on the stage moves.

mod caption;
mod column;
mod dialogs;
mod embedding;
mod english;
mod events;
mod frame;
mod glossary;
mod grading;
mod header;
mod homework;
mod input;
mod keys;
mod language;
mod layout;
mod lecture;
mod lecture_url;
mod lessons;
mod log;
mod panels;
mod refresh;
mod sandbox;
mod scrolling;

mod search;
mod start;
mod tabs;
#[cfg(test)]
mod tests;
mod timeline;
mod update;
mod views;

use std::cell::Cell;

use recraft_lesson::Layout;
use recraft_scene::hand::{Phase, Pointer};
use recraft_session::input::{Intent, Source};
use recraft_session::question_counts;
use yew::prelude::*;

use crate::browser::{self, FocusKeeper, Listener, SectionKeeper};
use crate::features::editor::Editor;
use crate::features::explorer::Explorer;
use crate::features::first_screen::FirstScreen;
use crate::features::lanes::Lanes;
use crate::features::lecture::{self as lectures, Lectures};
use crate::features::legend::Legend;
use crate::features::lessons::Course;
use crate::features::log_reader::LogReader;
use crate::features::marks::Marks;
use crate::features::practice::Practice;
use crate::features::presenter::hands::Hands;
use crate::features::rulebook::LineList;
use crate::features::rules::RuleEditor;
use crate::features::sharing::Sharing;
use crate::features::space_time::Canvas;
use crate::features::stage::{Change, Stage};
use crate::features::start_logs::StartLogs;
use crate::features::tasks::hand_in::HandIn;
use crate::features::teachers::Teachers;
use crate::features::this_run::earlier;
use crate::features::update::Update;
use crate::features::what_if::WhatIf;
use crate::features::why::explain_crown;
use crate::features::you::You;
use crate::keep::Student;
use crate::log_session::LogSession;
use crate::msg::{Dialog, LessonsMsg, Msg, SharingMsg, StageMsg, Tab};
use crate::page::Page;
use crate::page::opening::FORWARD;
use crate::page::places::Rendering;
use crate::ui::element::fragment;
use crate::ui::whole_lab;
use embedding::Embedding;
use english::English;
use frame::Clock;
use input::CardChanges;
use panels::Panels;
use scrolling::Rendered;

/// While time passes, the panels change at most this often. This is about as fast as you can read.
const PANELS_EVERY_MS: f64 = 125.0;

pub struct App {
    page: Page,
    /// `None` while the page loads again for the next student.
    student: Option<Student>,
    /// The content of the panels, as it was last shown.
    panels: Panels,
    card_changes: CardChanges,
    clock: Clock,
    stage: Stage,
    diagram: Canvas,
    lanes: Lanes,
    course: Course,
    practice: Practice,
    /// What the user has asked for last, while the library is loading.
    waits_for_library: Option<LessonsMsg>,
    editor: Editor,
    hand_in: HandIn,
    marks: Marks,
    teachers: Teachers,
    lectures: Lectures,
    explorer: Explorer,
    rulebook: LineList,
    rules: RuleEditor,
    what_if: WhatIf,
    you: You,
    sharing: Sharing,
    first_screen: FirstScreen,
    start_logs: StartLogs,
    hands: Hands,
    legend: Legend,
    english: English,
    reader: LogReader,
    embedding: Embedding,
    /// `None` unless a newer build is on offer.
    update: Option<Update>,
    rendered: Rendered,
    /// Whether the page shows the latest changes, but [`App::after_rendering`] has not run for them.
    is_new: Cell<bool>,
    focus: Option<FocusKeeper>,
    sections: SectionKeeper,
    _composition: Option<[Listener; 3]>,
    _pointer: Vec<Listener>,
    _keys: Option<[Listener; 2]>,
    _other_tabs: Option<Listener>,
    _newer_build: Option<Listener>,
    _leaving: Option<[Listener; 2]>,
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        start::app(&ctx.link().callback(|msg| msg))
    }

    fn update(&mut self, _ctx: &Context<Self>, msg: Msg) -> bool {
        // A frame must not read the storage. A figure could not load again: it gets its scenario only once.
        let must_ask = !matches!(msg, Msg::Frame(_)) && self.page.embedded.is_none();
        if must_ask && self.student.as_ref().is_some_and(Student::has_left) {
            self.student = None;
            self.begin_for_next_student();
        }
        if self.student.is_none() {
            return false;
        }
        let has_changed = self.handle(msg);
        let has_warned = self.page.warn_of_unstored_work();
        let render = has_changed || has_warned;
        if render {
            self.is_new.set(false);
        }
        render
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        self.clock.stopwatch.time_rendering();
        self.is_new.set(true);
        self.html()
    }

    fn rendered(&mut self, _ctx: &Context<Self>, first: bool) {
        self.clock.stopwatch.time_rendering();
        self.after_rendering(Rendering::Complete);
        if first {
            self.page.frames.request();
            // Without this condition, the page would be rendered twice for every address.
            if crate::features::sharing::is_expected() && !self.page.knows_address() {
                self.page.on.emit(Msg::Sharing(SharingMsg::Address));
            }
            browser::mark_ready();
            self.embedding.report(&mut self.page);
            self.embedding.ready();
        }
    }
}

impl App {
    fn html(&self) -> Html {
        fragment()
            .child(self.page.embedded.is_none().then(|| self.update_offer()))
            .child(self.layout())
            .child(lectures::sheet::note(&self.lectures))
            .child(lectures::sheet::blank(&self.lectures, &self.page))
            .into()
    }

    /// Does what needs the elements of the new page. While a run plays on a slow machine, Yew calls `rendered`
    /// seconds later, so the next frame also calls this. Otherwise the keyboard focus would move away from a field in
    /// which the user already types. But that frame can come before the parts of the page are rendered, so `rendered`
    /// does everything again.
    fn after_rendering(&mut self, rendering: Rendering) {
        if !self.is_new.take() && rendering == Rendering::Begun {
            return;
        }
        self.stage.connect(&self.page);
        self.lanes.connect(&self.page);
        // A run has its diagram in a view, and a log has it on its page.
        let has_diagram = if self.page.has_run() {
            self.shows_view(Tab::SpaceTime)
        } else {
            self.page.embedded.is_none() && self.page.log().is_some_and(LogSession::shows_events)
        };
        self.diagram.connect(has_diagram, &self.page);
        self.stage.pin(&self.page);
        self.sections.keep();
        self.scroll_to_news();
        self.reader.scroll(&self.page);
        self.page.places.move_focus(rendering);
        self.start_logs.select_text();
        self.lectures.after_rendering(&self.page);
        if let Some(focus) = &self.focus {
            focus.keep();
        }
    }

    /// Handles a message. Returns whether the page must be rendered.
    fn handle(&mut self, msg: Msg) -> bool {
        let mut changed = false;
        if !matches!(msg, Msg::Frame(_)) {
            changed = self.hear_events();
            // The timeline and the views move the cursor, too.
            self.update_grading(Source::Button);
        }
        if self.page.is_first_screen() && sandbox::needs_sandbox(&msg) {
            self.leave_first_screen();
            self.pass_on(msg);
            return true;
        }
        if self.page.is_rulebook() && sandbox::leaves_rulebook(&msg) {
            self.page.take_run_to_sandbox();
            self.refresh();
        }
        self.pass_on(msg) | changed
    }

    /// Passes a message to the feature that it belongs to. Returns whether the page must be rendered.
    fn pass_on(&mut self, msg: Msg) -> bool {
        let page = &mut self.page;
        match msg {
            Msg::Frame(time_ms) => return self.frame(time_ms),
            Msg::Lanes(msg) => {
                if !self.lanes.update(msg, page) {
                    return false;
                }
            }
            Msg::SaveLanes => self.sharing.save_lanes(page, |theme| self.lanes.svg(page, theme)),
            Msg::Diagram(gesture) => {
                if !self.diagram.update(gesture, page) {
                    return false;
                }
            }
            Msg::Point(phase, pointer) => match self.point(phase, pointer) {
                Change::Nothing => return false,
                Change::View => return true,
                Change::Run => {}
            },
            Msg::Stage(StageMsg::Cell(right, down)) => self.stage.select_cell(right, down, page),
            Msg::Stage(msg @ (StageMsg::Winners | StageMsg::Safe)) => self.stage.toggle_answer(&msg, page),
            Msg::Stage(look) => return self.stage.look_at(look, page),
            Msg::Narrate => return page.narrator.speak(&page.on, page.session.names()),
            Msg::Input(intent, source) => self.input(intent, source),
            Msg::Act(action) => self.input(action.into(), Source::Button),
            Msg::Acts(actions) => self.input_all(actions),
            Msg::Inspect(item) => self.inspect(item),
            Msg::Begin => self.begin(),
            Msg::Key(press) => self.press(&press),
            Msg::Resized => self.measure(),
            Msg::Print(prints) => self.print(prints),
            Msg::Start { preset, seed } => self.start_run(preset, seed),
            Msg::ExplainCrown(node) => explain_crown(node, page),
            Msg::CloseWhy => page.session.aids_mut().inquire(None),
            Msg::SaveDiagram => self.diagram.save(page),
            Msg::PresenterPanel(view) => page.places.presenter_panel = view,
            Msg::Show(tab) => page.show_view(tab),
            Msg::ShowColumn(column) => self.show_column(column),
            Msg::ShowCard => self.show_card(),
            Msg::ShowSpeed => self.show_speed(),
            Msg::ShowAt(column, control) => self.show_at(column, control),
            Msg::ToggleSection(section) => page.places.toggle_section(section),
            Msg::Details(keeps_open) => self.show_details(keeps_open),
            Msg::CloseColumn => self.close_top_of_column(),
            Msg::Choose(msg) => {
                page.places.open(None);
                return self.handle(*msg);
            }
            Msg::ResizeTimeline(px) => page.places.resize_timeline(px),
            Msg::Sharing(msg) => self.sharing.update(msg, page, &self.stage.view(page)),
            Msg::Explorer(msg) => self.explorer.update(msg, page),
            Msg::Rulebook(msg) => self.rulebook.update(msg, page),
            Msg::Rules(msg) => self.rules.update(msg, page),
            Msg::WhatIf(msg) => self.what_if.update(msg, page),
            Msg::OpenScenario(name) => self.open_scenario(&name),
            Msg::Editor(msg) => self.editor.update(msg, page),
            Msg::HandIn(msg) => self.update_hand_in(msg),
            Msg::Marks(msg) => self.marks.update(msg, page),
            Msg::Harm(sent) => self.you.hear_worker(*sent, page),
            Msg::Teachers(msg) => self.teachers.update(msg, page),
            Msg::Lessons(msg) => self.update_lessons(msg),
            Msg::AddToLecture => self.add_to_lecture(),
            Msg::Lecture(msg) => self.lectures.update(msg, page),
            Msg::Presentation(msg) => self.update_presentation(msg),
            Msg::Log(msg) => self.reader.update(msg, page, &self.stage),
            Msg::Present(presenting) => self.present(presenting),
            Msg::Sandbox => self.enter_sandbox(),
            Msg::PlayInSandbox => self.play_in_sandbox(),
            Msg::OtherLayout => page.choose_layout(page.layout() == Layout::Ring),
            Msg::StartLogs(msg) => self.start_logs.update(msg, page),
            Msg::Hands(answer, hands) => self.hands.raise(page.session.lesson().as_ref(), answer, hands),
            Msg::Legend => self.toggle_legend(),
            Msg::GoBack(number) => self.go_back(number),
            Msg::DeleteRun(number) => earlier::delete(number, page),
            Msg::Entry(entry) => self.go_to_entry(&entry),
            Msg::OtherTab => self.take_stored_work(),
            Msg::Leave => page.store_before_leaving(),
            Msg::Open(dialog) => self.open_dialog(dialog),
            Msg::OpenAt(dialog, control) => self.open_dialog_at(dialog, control),
            Msg::Theme(theme) => page.device.choose_theme(theme),
            Msg::Language(name) => self.speak(&name),
            Msg::Update(msg) => self.handle_update(msg),
            Msg::English(files) => self.english = English::read(files),
            Msg::Complain(text) => page.complain(text),
            Msg::Dismiss => self.dismiss(),
            Msg::LeaveFrame => self.update_whole_link(),
            Msg::OpenWhole => {
                self.open_whole_lab();
                return false;
            }
            Msg::HostRequest(peer, fields) => {
                if !self.handle_request(peer, &fields) {
                    return false;
                }
            }
            Msg::HostAnswer(heard) => self.handle_answer(&heard.0, heard.1),
        }
        self.after_change();
        true
    }

    /// The lanes and the column wait to open while a pointer is down, so its release can change the whole page.
    fn point(&mut self, phase: Phase, pointer: Pointer) -> Change {
        let change = self.stage.point(phase, pointer, &mut self.page);
        let opens_lanes = phase == Phase::Gone && self.lanes.waits_to_open;
        let opens_column = self.wants_column() && !self.page.places.has_column;
        if opens_lanes || opens_column { Change::Run } else { change }
    }

    fn after_change(&mut self) {
        self.refresh();
        self.respond_to_held();
        // A busy page may not get to handle `Msg::Leave`.
        self.page.store();
        // Nearly everything that a message changes can be seen on the stage.
        self.page.frames.request();
    }

    fn begin(&mut self) {
        self.input(Intent::Play, Source::Button);
        self.page.places.focus("play");
    }

    fn open_whole_lab(&mut self) {
        self.update_whole_link();
        whole_lab::open(&self.whole_link());
    }

    fn measure(&mut self) {
        self.stage.measure();
        self.diagram.measure();
        self.lanes.measure();
    }

    fn print(&mut self, prints: bool) {
        self.page.device.prints = prints;
        // The browser prints without waiting for the next frame.
        self.draw(0.0);
    }

    fn open_scenario(&mut self, name: &str) {
        if self.page.open_library(name) && self.page.session.has_lesson() {
            self.page.places.focus(FORWARD);
        }
    }

    /// Closes the notice, and stops whatever it was about.
    fn dismiss(&mut self) {
        self.page.notice = None;
        if self.page.session.progress().is_some() {
            self.page.session.stop_replay();
            self.page.pass_on_complaint();
        }
        self.sharing.stop();
        self.page.stop_returning();
    }

    fn open_dialog(&mut self, dialog: Option<Dialog>) {
        if dialog.is_some() {
            self.page.places.open(dialog);
        } else {
            self.page.places.close_dialog();
        }
    }

    fn open_dialog_at(&mut self, dialog: Dialog, control: String) {
        self.page.places.open(Some(dialog));
        self.page.places.focus(control);
    }

    fn present(&mut self, presenting: bool) {
        self.page.places.presenting = presenting;
        self.stage.show_whole();
        if presenting {
            // A presenter can go on without a choice.
            self.page.notice.take_if(|text| *text == question_counts());
            self.resume_lecture();
        } else {
            self.interrupt_lecture();
            self.page.places.focus(FORWARD);
        }
    }
}
