//! Playing, stepping, and moving through the history of the run.

use recraft_explain::pace::pace;
use recraft_explain::words::{Importance, sentence};
use recraft_history::{History, MarkKinds, Moment, Stop, StopReason};
use recraft_i18n::{NodeNames, t};

use super::Session;
use super::action::Travel;

/// How far a skip goes if no important event happens.
const SKIP_US_MAX: u64 = 1_000_000;
/// How many steps of the simulator a frame plays at most. At high speeds, this keeps frames short, and time
/// passes more slowly than chosen.
const HAPPENINGS_A_FRAME: u64 = 3_000;

impl Session {
    /// Lets real time pass. Returns whether the world has moved.
    pub fn advance(&mut self, real_ms: f64) -> bool {
        if self.is_revising() {
            return false;
        }
        if self.rewind(real_ms) {
            return true;
        }
        self.count_down(real_ms);
        if let Some(pace) =
            self.harm_pace().or_else(|| self.move_pace()).or_else(|| self.lesson_pace(real_ms))
        {
            self.playback.pace(pace);
        }
        if self.playback.auto.is_some() && self.playback.is_playing() {
            self.playback.auto = Some(pace(self.world()));
        }
        let now_us = self.world().now_us();
        let then_us = self.playback.advance(now_us, real_ms);
        if then_us <= now_us {
            return false;
        }
        if let Some(beat) = self.next_beat().filter(|beat| beat.at_us <= then_us) {
            self.playback.pause();
            self.history.seek(beat);
            self.catch_up_with_cursor();
            self.show_flashback();
            self.continue_replay();
            return true;
        }
        // A glide has no limit and no stop, because it must arrive at its end.
        let is_playing = self.playback.is_playing();
        let happenings = if is_playing { HAPPENINGS_A_FRAME } else { u64::MAX };
        let stop =
            if is_playing && self.playback.auto.is_some() { MarkKinds::ELECTIONS } else { MarkKinds::NONE };
        match self.pass(then_us, happenings, stop) {
            StopReason::MarkReached => self.playback.rest(),
            StopReason::Full => self.stop_full(),
            StopReason::TimeReached | StopReason::Interrupted => {}
        }
        self.catch_up_with_cursor();
        self.let_first_client_come();
        true
    }

    /// Pauses because the memory is full, and says so.
    pub fn stop_full(&mut self) {
        self.playback.stop_full();
        self.complaint = Some(
            t!("This run has reached the memory limit of the lab. Start a new run, or delete a branch.")
                .into(),
        );
    }

    /// Whether Play is Pause. In a task, that is also so while time runs by itself after an action.
    pub fn is_running(&self) -> bool {
        self.playback.is_playing() || (self.playback.is_moving() && self.has_task())
    }

    /// Plays or pauses. A lesson plays only up to the next beat, and a task up to the next action.
    pub(crate) fn toggle_play(&mut self) {
        let stops = self.has_more_beats() && !self.captions_pass();
        if self.is_running() || (self.playback.is_moving() && stops) {
            self.playback.pause();
        } else if stops {
            self.play_to_next_beat();
        } else if !self.resume_task() {
            self.playback.play();
        }
    }

    pub(crate) fn next_event(&mut self) {
        self.arrive();
        self.release_after_the_end();
        match self.history.next_us() {
            // A command at the present time is a step of its own.
            Some(next_us) if next_us <= self.world().now_us() => {
                self.playback.pause();
                if let Some(to) = self.history.after_next_command() {
                    self.history.seek(to);
                    self.catch_up_with_cursor();
                }
            }
            Some(next_us) => self.playback.glide(self.world().now_us(), next_us),
            None => self.playback.pause(),
        }
    }

    /// Finds the next important event, and plays to it.
    pub(crate) fn skip_ahead(&mut self) {
        self.arrive();
        self.release_after_the_end();
        let now_us = self.world().now_us();
        let told = |event: &_| sentence(event, self.names()).importance == Importance::Major;
        let to = self.history.next_event(SKIP_US_MAX, &told);
        self.playback.skip(now_us, to.map_or(now_us + SKIP_US_MAX, |to| to.at_us));
    }

    /// Finishes the current glide at once.
    fn arrive(&mut self) {
        if let Some(to_us) = self.playback.glides_to() {
            match self.next_beat().filter(|beat| beat.at_us <= to_us) {
                Some(beat) => self.history.seek(beat),
                None => _ = self.pass(to_us, u64::MAX, MarkKinds::NONE),
            }
            self.catch_up_with_cursor();
        }
    }

    /// Goes to a time, and plays up to it if necessary. A run that was playing continues to play.
    pub fn reach(&mut self, us: u64) {
        self.leave_flashback();
        let playing = self.playback.is_playing();
        if us > self.history.branch().head().at_us {
            self.travel(Travel::Head);
            self.pass(us, u64::MAX, MarkKinds::NONE);
            self.catch_up_with_cursor();
        } else {
            self.travel(Travel::To(us));
        }
        if playing {
            self.playback.play();
        }
        self.show_flashback();
    }

    /// Goes back to the moment of the present time at which only this many commands had been given.
    pub fn before_commands(&mut self, given: usize) {
        let now = self.history.moment();
        let earlier = self.history.branch().commands().take_while(|timed| timed.at_us < now.at_us).count();
        if (earlier..now.given).contains(&given) {
            self.go_back(Moment { given, ..now });
        }
    }

    /// Plays to a time at once.
    pub fn play_to(&mut self, us: u64) {
        self.history.play_to(us);
        self.catch_up_with_cursor();
    }

    /// Goes to a moment of this branch.
    pub fn go_back(&mut self, to: Moment) {
        self.history.seek(to);
        self.catch_up_with_cursor();
    }

    pub fn pause(&mut self) {
        self.playback.pause();
        self.report_position();
    }

    pub(crate) fn travel(&mut self, travel: Travel) {
        let playing = self.playback.is_playing();
        match travel {
            Travel::Back(stop) => {
                let mut to = self.history.previous(stop);
                // The first step begins with the run.
                if stop == Stop::NamedStep && self.world().now_us() > 0 {
                    to = to.or(Some(Moment::after(0)));
                }
                let otherwise = nothing_before(stop, self.names());
                self.go(to, || otherwise);
                self.go_back_to_turn();
            }
            Travel::On(stop) => self.go_on(stop),
            Travel::Undo => self.undo(),
            Travel::Redo => self.redo(),
            // The beginning of a lesson is its first beat, before any command at that time.
            Travel::Start if self.on_script() => self.go_to_place(0),
            Travel::Start => {
                self.go(Some(self.task_begins().unwrap_or_else(|| Moment::after(0))), String::new);
            }
            Travel::Head => self.go(Some(self.history.branch().head()), String::new),
            Travel::To(us) => {
                self.go(Some(Moment::after(us)), String::new);
                if playing {
                    self.playback.play();
                }
            }
            Travel::ToEvent(seq) => {
                self.playback.pause();
                if !self.history.seek_event(seq) {
                    self.complaint = Some(t!("This event is on another branch.").into());
                }
            }
            Travel::LeaveOut => match self.history.leave_out() {
                Ok(false) => {
                    self.complaint = Some(t!("There is no command after this moment to leave out.").into());
                }
                done => self.explain(done.map(drop)),
            },
            Travel::Switch(branch) => {
                self.playback.pause();
                if self.lanes().compared_branch() == Some(branch) {
                    self.record.pins.compared = Some(self.history.branch().id());
                }
                self.history.switch(branch);
            }
            Travel::Rename(branch, name) => self.rename_branch(branch, &name),
            Travel::Compare(other) => self.record.pins.compared = other,
            Travel::Remove(branch) => self.delete_branch(branch),
        }
        self.catch_up_with_cursor();
    }

    /// Goes to a moment of this branch, or says why there is none.
    pub(crate) fn go(&mut self, to: Option<Moment>, why_not: impl FnOnce() -> String) {
        self.playback.pause();
        match to {
            Some(to) => self.history.seek(to),
            None => self.complaint = Some(why_not()),
        }
    }

    /// Goes to the next stop of this kind: at once if it has been played already, or else by playing.
    fn go_on(&mut self, stop: Stop) {
        self.arrive();
        self.release_after_the_end();
        self.playback.pause();
        let next =
            if stop == Stop::NamedStep { self.next_step(&self.history) } else { self.history.next(stop) };
        let Some(to) = next else {
            self.complaint = nothing_after(stop, self.names());
            if stop == Stop::NamedStep {
                self.last_step = Some(self.history.moment());
            }
            return;
        };
        if stop == Stop::NamedStep {
            self.last_step = self.moment_if_last_step(to);
        }
        if to <= self.history.branch().head() {
            self.history.seek(to);
        } else {
            self.playback.skip(self.world().now_us(), to.at_us);
        }
    }

    /// Where Next step goes. After the last named step, the run still has to commit its entries, answer its clients and tell its
    /// followers. A lesson or a task has its own stops for this.
    fn next_step(&self, history: &History) -> Option<Moment> {
        let named = history.next(Stop::NamedStep);
        if named.is_some() || self.has_lesson() || self.has_task() {
            return named;
        }
        history.next_completion()
    }

    /// The moment at which Next step arrives on its way to `to`, if nothing follows. So the button can say this before it is pressed.
    fn moment_if_last_step(&self, to: Moment) -> Option<Moment> {
        let mut ahead = self.history.clone();
        if to <= ahead.branch().head() {
            ahead.seek(to);
        } else {
            ahead.play_to(to.at_us);
        }
        // The next press would release what a scenario holds.
        let is_last = !ahead.world().is_held() && self.next_step(&ahead).is_none();
        if is_last { Some(ahead.moment()) } else { None }
    }

    /// Whether Next step has come to its end: no step follows unless the user changes something.
    pub fn is_at_last_step(&self) -> bool {
        self.last_step == Some(self.history.moment())
    }
}

fn nothing_before(stop: Stop, names: &NodeNames) -> String {
    match stop {
        Stop::ArrivalAt(node) => {
            t!("There is no earlier message to {node} in this run.", node = names.of(node))
        }
        Stop::At(MarkKinds::ELECTIONS) => t!("There is no earlier election in this run.").to_owned(),
        Stop::At(MarkKinds::COMMITS) => t!("There is no earlier commit in this run.").to_owned(),
        Stop::At(MarkKinds::RECONFIGURATIONS) => {
            t!("There is no earlier reconfiguration in this run.").to_owned()
        }
        Stop::At(MarkKinds::COMMANDS) => t!("There is no earlier command or fault in this run.").to_owned(),
        Stop::At(MarkKinds::VIOLATIONS) => t!("There is no earlier violation in this run.").to_owned(),
        Stop::NamedStep => t!("This is the beginning of the run.").to_owned(),
        Stop::Anything | Stop::At(_) => t!("There is no earlier event in this run.").to_owned(),
    }
}

/// `None` for Next step, whose button says it.
fn nothing_after(stop: Stop, names: &NodeNames) -> Option<String> {
    Some(match stop {
        Stop::ArrivalAt(node) => {
            t!(
                "There is no message to {node} in the next ten seconds unless you change something.",
                node = names.of(node)
            )
        }
        Stop::At(MarkKinds::ELECTIONS) => {
            t!("There is no election in the next ten seconds unless you change something.").to_owned()
        }
        Stop::At(MarkKinds::COMMITS) => {
            t!("There is no commit in the next ten seconds unless you change something.").to_owned()
        }
        Stop::At(MarkKinds::RECONFIGURATIONS) => {
            t!("There is no reconfiguration in the next ten seconds unless you change something.").to_owned()
        }
        Stop::At(MarkKinds::COMMANDS) => {
            t!("There is no command or fault in the next ten seconds unless you change something.").to_owned()
        }
        Stop::At(MarkKinds::VIOLATIONS) => {
            t!("There is no violation in the next ten seconds unless you change something.").to_owned()
        }
        Stop::NamedStep => return None,
        Stop::Anything | Stop::At(_) => {
            t!("There is no event in the next ten seconds unless you change something.").to_owned()
        }
    })
}
