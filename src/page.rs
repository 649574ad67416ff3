//! What all features share: the run on the stage, the places that are open, and the connection to the
//! browser.
//!
//! A feature gets the page together with each of its messages. It does not know the other features. If it
//! needs one of them, it sends a message.

pub mod device;
pub mod embed;
pub mod library;
pub mod narrator;
pub mod opening;
pub mod places;
mod runs;

use recraft_worker::{Flaw, Request};
use yew::prelude::*;

use crate::browser::FrameLoop;
use crate::msg::{Msg, Tab};
use crate::session::{Action, LessonStep, LogSession, Playback, Session, TaskStep};
use crate::work::{Job, Jobs, Sent};

use device::{Device, Width};
use embed::Embed;
use narrator::Narrator;
use places::Places;

pub use runs::lesson_closed;

pub struct Page {
    /// The run.
    pub session: Session,
    /// The log of another cluster that is on the stage in place of the run.
    pub log: Option<LogSession>,
    /// The last log that was closed.
    pub closed_log: Option<LogSession>,
    /// How many runs have been on the stage. The features start again with each one.
    pub runs: u32,
    /// Whether the page waits for the run that its address asks for. Until then, it shows no other run.
    pub awaits_run: bool,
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
    jobs: Jobs,
    pub on: Callback<Msg>,
}

impl Page {
    pub fn new(session: Session, places: Places, embedded: Option<Embed>, on: Callback<Msg>) -> Self {
        let frame = on.clone();
        Self {
            session,
            log: None,
            closed_log: None,
            runs: 0,
            awaits_run: false,
            places,
            device: Device::new(&on),
            embedded,
            notice: None,
            refused: None,
            flaws: Vec::new(),
            narrator: Narrator::default(),
            has_travelled: false,
            frames: FrameLoop::new(move |time_ms| frame.emit(Msg::Frame(time_ms))),
            jobs: Jobs::default(),
            on,
        }
    }

    /// The player of what is on the stage.
    pub fn playback(&self) -> &Playback {
        self.log.as_ref().map_or_else(|| self.session.playback(), LogSession::playback)
    }

    /// Carries out an action of the user on what is on the stage: the log, or else the run. If it fails, a notice
    /// says why.
    pub fn act(&mut self, action: Action) {
        if let Some(log) = &mut self.log {
            log.act(&action);
            self.notice = log.complaint().map(|text| AttrValue::from(text.to_owned()));
            return self.frames.request();
        }
        let selects = matches!(action, Action::Select(Some(_)) | Action::Edit(Some(_)));
        let closes = matches!(action, Action::Lesson(LessonStep::Close) | Action::Task(TaskStep::Close));
        self.has_travelled |= matches!(action, Action::NextEvent | Action::Travel(_));
        let side = self.session.side_road_of(&action).and_then(|name| library::scenario(&name));
        if !side.is_some_and(|side| self.session.take_side_road(&side.lesson().script)) {
            self.session.act(action);
        }
        if self.device.is_still() {
            self.session.skip_rewinding();
        }
        self.pass_on_complaint();
        if closes {
            self.offer_own_run();
        }
        if selects && self.device.width() == Width::Narrow {
            self.places.tab = Tab::Inspector;
        }
        self.frames.request();
    }

    /// Why the last action failed, if it did.
    pub fn complaint(&self) -> Option<&str> {
        self.log.as_ref().map_or_else(|| self.session.complaint(), LogSession::complaint)
    }

    pub fn pass_on_complaint(&mut self) {
        self.notice = self.session.complaint().map(|text| AttrValue::from(text.to_string()));
    }

    pub fn complain(&mut self, text: impl Into<AttrValue>) {
        self.notice = Some(text.into());
    }

    /// Says why something cannot be opened. If an embedded lab has not shown any run yet, it shows none.
    pub fn refuse(&mut self, text: impl Into<AttrValue>) {
        self.awaits_run = false;
        if self.embedded.is_some() && self.runs == 0 {
            self.refused = Some(text.into());
        } else {
            self.complain(text);
        }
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
}
