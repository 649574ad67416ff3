//! What the user watches: a run, or the log of another cluster. Features ask here, and need not know which it is.

use recraft_scene::palette::Theme;
use recraft_scene::spacetime::{Diagram, Verdict};
use recraft_session::{Playback, Selection, Session};

use super::Page;
use crate::log_session::LogSession;

/// What a run and a log have in common.
pub struct Watched<'a> {
    pub playback: &'a Playback,
    pub now_us: u64,
    /// The end of what has been played.
    pub head_us: u64,
    /// Whether nothing can ever come after that.
    pub is_complete: bool,
    /// Whether all messages and timers are on hold.
    pub is_held: bool,
    /// The number of the last event that has happened.
    pub last_seq: u64,
    pub selection: Option<Selection>,
    /// The item that the stage marks for this selection.
    pub marked: Option<Selection>,
    /// Why the last action failed, if it did.
    pub complaint: Option<&'a str>,
}

impl<'a> Watched<'a> {
    fn of_run(session: &'a Session) -> Self {
        let world = session.world();
        Self {
            playback: session.playback(),
            now_us: world.now_us(),
            head_us: session.history().branch().head().at_us,
            is_complete: false,
            is_held: world.is_held(),
            last_seq: world.last_seq(),
            selection: session.selection(),
            marked: session.selected_on_stage(),
            complaint: session.complaint(),
        }
    }

    fn of_log(log: &'a LogSession) -> Self {
        Self {
            playback: log.playback(),
            now_us: log.now_us(),
            head_us: log.end_us(),
            is_complete: true,
            is_held: false,
            last_seq: log.event() as u64 + 1,
            selection: log.selection(),
            marked: log.selection(),
            complaint: log.complaint(),
        }
    }
}

impl Page {
    /// The log of another cluster, if it is on the stage. This is for the log's own page, and for code that fills a value
    /// from either source. All other code asks [`Page::watched`] or [`Page::has_run`].
    pub fn log(&self) -> Option<&LogSession> {
        self.activity().log()
    }

    /// See [`Activities::lost_log`](crate::activity::Activities::lost_log).
    pub fn lost_log(&self) -> Option<&str> {
        self.activities.lost_log(&self.session)
    }

    /// Whether the stage has a simulated run, which the user can change, measure and share.
    pub const fn has_run(&self) -> bool {
        self.activity().has_run()
    }

    pub fn watched(&self) -> Watched<'_> {
        match self.log() {
            Some(log) => Watched::of_log(log),
            None => Watched::of_run(&self.session),
        }
    }

    /// The player of what is on the stage.
    pub fn playback(&self) -> &Playback {
        self.watched().playback
    }

    /// Whether Play is Pause.
    pub fn is_running(&self) -> bool {
        self.playback().is_playing() || self.session.is_running()
    }

    /// Why the last action failed, if it did.
    pub fn complaint(&self) -> Option<&str> {
        self.watched().complaint
    }

    /// The space-time diagram, in this size (CSS pixels).
    pub fn diagram(
        &mut self,
        size: (f32, f32),
        theme: Theme,
        hover: Option<Selection>,
        verdict: Option<Verdict>,
    ) -> Diagram {
        match self.log() {
            Some(log) => log.diagram(size, theme, hover),
            None => self.session.diagram(size, theme, hover, verdict),
        }
    }
}
