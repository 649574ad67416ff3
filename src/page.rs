//! What all features share: the run on the stage, the library, the places that are open, and the connection to
//! the browser.
//!
//! A feature gets the page together with each of its messages. It does not know the other features. If it
//! needs one of them, it sends a message.

pub mod browser_tab;
pub mod device;
pub mod embed;
mod layout;
pub mod library;
pub mod narrator;
pub mod opening;
mod panes;
pub mod places;
pub mod public_url;
pub mod standing;
mod watched;

use recraft_lesson::Layout;
use recraft_scenario::practice::quiz;
use recraft_session::link::Asks;
use recraft_session::{Action, Editor, LessonStep, Session, Travel};
use recraft_worker::{Flaw, Request};
use yew::prelude::*;

use crate::activity::{Activities, Activity, Setting};
use crate::browser::{self, FrameLoop};
use crate::msg::Msg;
use crate::ui::notice::REVERSAL;
use crate::work::{Job, Jobs, Sent};

use browser_tab::BrowserTab;
use device::Device;
use embed::Embed;
use library::Library;
use narrator::Narrator;
use places::Places;

pub use opening::{lesson_closed, run_is_back};

pub struct Page {
    /// The run of the activity on the stage. Only [`Page::open`] and [`Page::go_back`] replace it.
    pub session: Session,
    pub activities: Activities,
    pub library: Library,
    /// `None` in an embedded lab.
    tab: Option<BrowserTab>,
    /// Whether another activity than the first run has been on the stage.
    has_opened: bool,
    /// Whether the page waits for the run that its address asks for. Until then, it shows no other run.
    pub awaits_run: bool,
    /// What is wrong with the URL or the language. Opening a run removes each notice, so the page says this again afterwards.
    pub address_problem: Option<String>,
    /// The option `ask=…` with which the page was opened. The URL loses it when another activity opens.
    pub asks: Option<Asks>,
    pub places: Places,
    pub device: Device,
    /// The options of the lab inside another page.
    pub embedded: Option<Embed>,
    pub notice: Option<AttrValue>,
    /// Why an embedded lab has nothing to show. It never shows another run than the one that was asked for.
    pub refused: Option<AttrValue>,
    /// What did not go as the scenario on the stage expects.
    pub flaws: Vec<Flaw>,
    pub narrator: Narrator,
    /// Whether the user has gone to another moment, which has not been announced yet.
    pub has_travelled: bool,
    pub frames: FrameLoop,
    /// When the reader has last pressed a target of a move.
    pub pressed_ms: Option<f64>,
    jobs: Jobs,
    pub on: Callback<Msg>,
}

impl Page {
    pub fn new(session: Session, places: Places, embedded: Option<Embed>, on: Callback<Msg>) -> Self {
        let frame = on.clone();
        let setting = embedded.as_ref().map(|embed| Setting::Embedded { captions: embed.shows("caption") });
        Self {
            session,
            activities: Activities::new(setting.unwrap_or(Setting::Page)),
            library: Library::default(),
            tab: None,
            has_opened: false,
            awaits_run: false,
            address_problem: None,
            asks: None,
            places,
            device: Device::new(&on),
            embedded,
            notice: None,
            refused: None,
            flaws: Vec::new(),
            narrator: Narrator::default(),
            has_travelled: false,
            pressed_ms: None,
            frames: FrameLoop::new(move |time_ms| frame.emit(Msg::Frame(time_ms))),
            jobs: Jobs::default(),
            on,
        }
    }

    pub const fn activity(&self) -> &Activity {
        &self.activities.now().activity
    }

    /// Carries out an action on what is on the stage: the log, or else the run. If it fails, a notice says why.
    ///
    /// A press of the reader can mean another action. So a feature sends it as [`Msg::Act`].
    pub fn act(&mut self, action: Action) {
        // A second press can come before the editor has left the screen.
        if matches!(action, Action::Recover(..)) && self.session.editor() != Some(Editor::Recovery) {
            return;
        }
        let is_run = self.has_run();
        let layout = self.layout();
        let selects = is_run && matches!(action, Action::Select(Some(_)) | Action::Edit(Some(_)));
        self.has_travelled |= is_run && matches!(action, Action::NextEvent | Action::Travel(_));
        if matches!(action, Action::Travel(Travel::Compare(Some(_)))) {
            self.places.level = None;
            self.make_room_for_timeline();
        }
        if matches!(action, Action::Travel(Travel::Remove(_))) {
            // The pressed button goes with its branch.
            self.places.focus(REVERSAL);
        }
        if action == Action::Travel(Travel::Redo) && browser::focused_id().is_some_and(|id| id == "task-redo")
        {
            // The button goes when nothing is left to redo.
            self.places.focus("task-undo");
        }
        if matches!(action, Action::Edit(Some(_)))
            && browser::focused_id().is_some_and(|id| id == "offer-members")
        {
            // The editor comes before the bar, so Tab would not lead there.
            self.places.focus("card-title");
        }
        let closes = self.activities.act(action, &mut self.session);
        if self.device.is_still() {
            self.session.skip_rewinding();
            self.session.avoid_motion_in_move();
        }
        self.pass_on_complaint();
        if closes {
            self.choose_layout(layout != Layout::Ring);
            self.rename_address();
            self.offer_own_run();
        }
        if selects {
            self.turn_to_selection();
        }
        self.frames.request();
    }

    /// Goes on with this scenario as a side road. If it is missing or has nothing new, the lesson goes on.
    pub fn take_side_road(&mut self, name: &str) {
        // A kept run can be from an earlier edition, in which the side road had another text.
        let side = library::scenario(name).map(|side| side.for_setup(&self.session.history().run().setup));
        if let Some(side) = side
            && self.session.take_side_road(&side.lesson().script)
        {
            self.pass_on_complaint();
        } else {
            self.act(Action::Lesson(LessonStep::Next));
        }
    }

    /// Lets the run play, unless the reader asks for reduced motion. A notice stays.
    pub fn let_time_run(&mut self) {
        if !self.device.is_still() && !self.session.playback().is_playing() {
            self.session.act(Action::TogglePlay);
            self.frames.request();
        }
    }

    /// Says why the last action has failed, how far its replay has come, or what it has done.
    pub fn pass_on_complaint(&mut self) {
        let mut text = self.complaint().map(str::to_owned);
        if text.is_none() && self.has_run() {
            text = self.session.progress().or_else(|| self.session.report().map(str::to_owned));
        }
        self.notice = text.map(AttrValue::from);
    }

    /// Finishes an edit at once, because the page is about to pass its result on.
    pub fn finish_replays(&mut self) {
        if self.session.progress().is_some() {
            self.session.finish_replays();
            self.pass_on_complaint();
        }
    }

    pub fn complain(&mut self, text: impl Into<AttrValue>) {
        self.notice = Some(text.into());
    }

    /// Says why something cannot be opened. If an embedded lab has not shown any run yet, it shows none.
    pub fn refuse(&mut self, text: impl Into<AttrValue>) {
        self.awaits_run = false;
        if self.embedded.is_some() && !self.has_opened {
            self.refused = Some(text.into());
        } else {
            self.complain(text);
        }
    }

    /// The name in hand-ins of what is on the stage. `None` if it has neither a task nor questions that count.
    pub fn name_in_hand_ins(&self) -> Option<String> {
        if !self.activities.counts() {
            return None;
        }
        if let Some(question) = self.activity().question() {
            return question.in_quiz.map(|_| format!("{}{}", quiz::NAME, question.link));
        }
        let has_work = self.session.has_task()
            || self.session.lesson().is_some_and(|card| card.questions() > 0 || card.task.is_some());
        if has_work { self.activity().counts_as(&self.session) } else { None }
    }

    /// Gives a job to a worker, in place of the `current` one. `message` wraps each response.
    pub fn start_job(
        &self,
        current: &mut Option<Job>,
        request: &Request,
        message: impl Fn(Box<Sent>) -> Msg + 'static,
    ) {
        let on = self.on.clone();
        // The current job is cancelled first, so that its worker can be used again.
        *current = None;
        *current = Some(self.jobs.start(request, move |sent| on.emit(message(Box::new(sent)))));
    }

    /// See [`Jobs::read_log_here`].
    pub fn read_log_here(&self, request: &Request, message: fn(Box<Sent>) -> Msg) -> Job {
        let on = self.on.clone();
        self.jobs.read_log_here(request, move |sent| on.emit(message(Box::new(sent))))
    }
}
