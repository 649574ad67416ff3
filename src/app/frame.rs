//! What happens in each frame: time passes, and the stage is drawn.

use recraft_session::memory::Memory;

use super::{App, PANELS_EVERY_MS};
use crate::browser::{self, Stopwatch};
use crate::msg::Tab;
use crate::page::places::Rendering;

/// While time passes, the run is stored this often. So even a tab that crashes loses only a moment.
const STORE_EVERY_MS: f64 = 1_000.0;

/// How much of a frame the replays for Why?, the fault map and Shorten may take.
const AIDS_MS: f64 = 12.0;
/// The same for the replay of an edit, which the user waits for.
const REPLAYS_MS: f64 = 25.0;

pub struct Clock {
    /// The time of the last frame, while there is one frame after the other.
    frame_at_ms: Option<f64>,
    panels_at_ms: f64,
    stored_at_ms: f64,
    pub stopwatch: Stopwatch,
    memory: Memory,
}

impl Clock {
    pub fn new(stopwatch: Stopwatch) -> Self {
        Self {
            frame_at_ms: None,
            panels_at_ms: f64::NEG_INFINITY,
            stored_at_ms: 0.0,
            stopwatch,
            memory: Memory::default(),
        }
    }
}

impl App {
    /// Draws a frame. Returns whether the page must be rendered.
    pub fn frame(&mut self, time_ms: f64) -> bool {
        let _measure = self.clock.stopwatch.time_frame();
        self.after_rendering(Rendering::Begun);
        let arrived = self.let_runs_arrive();
        let real_ms = self.clock.frame_at_ms.map_or(0.0, |before| time_ms - before);
        let pointed = self.lanes.follow_pointer(&mut self.page);
        let moved = pointed | self.pass_time(real_ms);
        let has_worked = self.work_between_frames();
        self.draw(real_ms);
        let recording = self.sharing.is_busy();
        self.sharing.record_frame(&mut self.page, real_ms);
        let recorded = recording && !self.sharing.is_busy();
        let moving = self.page.playback().is_moving();
        let unmeasured =
            self.page.has_run() && self.shows_view(Tab::Charts) && !self.page.session.is_measured();
        let measuring = unmeasured && self.page.session.measure_on();
        if moving
            || self.page.session.starts_soon()
            || measuring
            || self.page.session.is_busy()
            || self.sharing.is_busy()
            || !self.stage.is_settled()
        {
            self.clock.frame_at_ms = Some(time_ms);
            self.page.frames.request();
        } else {
            self.clock.frame_at_ms = None;
        }
        let at_rest = (moved && !moving)
            || (unmeasured && !measuring)
            || arrived
            || recorded
            || (has_worked && !self.page.session.is_busy());
        if !at_rest && time_ms - self.clock.panels_at_ms < PANELS_EVERY_MS {
            return false;
        }
        self.clock.panels_at_ms = time_ms;
        // While a run is being loaded or recorded, the page shows the progress.
        let changed = self.refresh() | pointed | has_worked;
        self.lanes.draw(&self.page);
        if moving && time_ms - self.clock.stored_at_ms >= STORE_EVERY_MS {
            self.clock.stored_at_ms = time_ms;
            self.page.store_work();
        }
        if !self.stage.is_settled() || self.page.session.is_busy() {
            self.page.frames.request();
        }
        changed | arrived | recorded | self.sharing.is_busy() | self.page.activities.is_returning()
    }

    /// Returns whether there was any work.
    fn work_between_frames(&mut self) -> bool {
        let session = &mut self.page.session;
        if !session.is_busy() {
            return false;
        }
        let start_ms = browser::now_ms();
        let showed_progress = session.progress().is_some();
        if session.is_replaying() {
            session.work_on_replays(|| browser::now_ms() < start_ms + REPLAYS_MS);
        } else {
            session.work_on_aids(|| browser::now_ms() < start_ms + AIDS_MS);
        }
        if showed_progress || session.progress().is_some() {
            self.page.pass_on_complaint();
        }
        if let Some(result) = self.page.session.take_shortened() {
            self.page.complain(result);
            self.lanes.scroll_to_first_cause(&self.page);
        }
        true
    }

    /// Plays a shared run or a kept one on, up to its moment. Returns whether the page has changed.
    fn let_runs_arrive(&mut self) -> bool {
        if !self.sharing.is_coming() && !self.page.activities.is_returning() {
            return false;
        }
        let changed = self.hear_events();
        let arrived = self.sharing.arrive(&mut self.page) | self.page.come_back();
        if arrived {
            self.refresh();
            self.respond_to_held();
        }
        changed | arrived
    }

    /// Lets time pass in the log or in the run, as long as there is memory. Returns whether it has moved.
    fn pass_time(&mut self, real_ms: f64) -> bool {
        if let Some(log) = self.page.activities.log_mut() {
            return log.advance(real_ms);
        }
        // The room must not miss anything.
        if self.lectures.is_blank(&self.page) {
            return false;
        }
        let session = &mut self.page.session;
        let was_full = session.playback().is_full();
        let moved = session.advance(real_ms);
        if self.clock.memory.is_full(browser::held()) && session.playback().is_playing() {
            session.stop_full();
        }
        if session.playback().is_full() && !was_full {
            self.page.pass_on_complaint();
        }
        moved
    }

    /// Draws the stage and the diagram after this much real time.
    pub fn draw(&mut self, real_ms: f64) {
        self.stage.draw(real_ms, &self.page);
        self.diagram.draw(real_ms, &self.panels.inspected, &mut self.page);
        self.lanes.draw(&self.page);
        // Styles of elements must change after all drawing. Setting a font on a canvas makes the browser
        // compute the styles of the page.
        self.stage.pin(&self.page);
    }
}
