//! The log of another cluster: a recording that you watch like a run, with the same player and timeline.
//!
//! On the timeline, each event takes [`EVENT_US`]. Many logs have no times, and others have long pauses between
//! bursts of events.

mod content;
mod marks;
mod timeline;
mod until;

use std::rc::Rc;

use recraft_history::{MarkKind, Stop};
use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_scene::palette::Theme;
use recraft_scene::spacetime::{Diagram, DiagramSettings};
use recraft_session::past::{LookAt, TimeWindow};
use recraft_session::{Action, Playback, Selection, Speed, Travel};
use recraft_trace::event::Node;
use recraft_trace_scene::Logged;

#[cfg(test)]
pub use content::log_of;
pub use content::{Log, role_words};
pub use timeline::{TimelineView, Zoom};

/// How long an event takes on the timeline, in microseconds.
pub const EVENT_US: u64 = 10_000;
/// How many events the space-time diagram shows, and how many it can show.
const EVENTS: (f64, f64) = (45.0, 2_000.0);

/// What takes the place of a file's name if the user has pasted the lines.
pub fn name_of_pasted() -> &'static str {
    t!("the text")
}

/// A log, the moment that is shown, and how it plays.
pub struct LogSession {
    pub log: Rc<Log>,
    playback: Playback,
    now_us: u64,
    node: Option<Node>,
    /// The part of the log in the space-time diagram.
    window: TimeWindow,
    /// Why the last action failed, if it did.
    complaint: Option<String>,
    pub zoom: Zoom,
    /// Whether the stage is on the page. A log with a timeline opens without it.
    shows_events: bool,
}

impl LogSession {
    /// Shows the first trouble of the log, or else its end.
    pub fn new(log: Log) -> Self {
        let playback = Playback::with(Speed::nearest(0.02));
        let event = log.first_trouble().unwrap_or_else(|| log.last());
        let window = TimeWindow::with_span(EVENTS.0 * EVENT_US as f64);
        let now_us = event as u64 * EVENT_US;
        let shows_events = log.trace.timelines.is_empty();
        let log = Rc::new(log);
        Self {
            log,
            playback,
            now_us,
            node: None,
            window,
            complaint: None,
            zoom: Zoom::WholeLog,
            shows_events,
        }
    }

    pub const fn shows_events(&self) -> bool {
        self.shows_events
    }

    pub fn show_events(&mut self, shows: bool) {
        self.shows_events = shows;
        self.playback.pause();
    }

    /// The last event that has happened.
    pub const fn event(&self) -> usize {
        (self.now_us / EVENT_US) as usize
    }

    pub const fn now_us(&self) -> u64 {
        self.now_us
    }

    pub fn end_us(&self) -> u64 {
        self.log.last() as u64 * EVENT_US
    }

    pub const fn playback(&self) -> &Playback {
        &self.playback
    }

    pub const fn node(&self) -> Option<Node> {
        self.node
    }

    pub fn selection(&self) -> Option<Selection> {
        self.node.map(|node| Selection::Node(NodeId(node.0)))
    }

    pub fn complaint(&self) -> Option<&str> {
        self.complaint.as_deref()
    }

    /// What the stage shows.
    pub fn moment(&self) -> Logged<'_> {
        Logged {
            trace: &self.log.trace,
            event: self.event(),
            share: (self.now_us % EVENT_US) as f32 / EVENT_US as f32,
            selected: self.node,
            broken: self.log.verdict(),
        }
    }

    pub const fn window(&self) -> &TimeWindow {
        &self.window
    }

    /// The space-time diagram, in this size (CSS pixels).
    pub fn diagram(&self, (width, height): (f32, f32), theme: Theme, hover: Option<Selection>) -> Diagram {
        let look = DiagramSettings {
            width,
            height,
            theme,
            from_us: self.window.begins_us(self.followed_us()),
            span_us: self.window.span_us,
            selection: self.selection(),
            hover,
            cone: None,
            annotations: None,
        };
        recraft_trace_scene::diagram(&self.moment(), EVENT_US as f64, &look)
    }

    /// The time that the diagram follows. It is ahead of the present, because a log also shows what comes next.
    fn followed_us(&self) -> u64 {
        let span_us = self.window.span_us;
        let ahead_us = self.now_us as f64 + 0.4 * span_us;
        ahead_us.min((self.end_us() + EVENT_US) as f64 - 0.1 * span_us).max(0.9 * span_us - EVENT_US as f64)
            as u64
    }

    fn look_at(&mut self, change: LookAt) {
        self.window.change(change, self.followed_us(), self.end_us());
        self.window.span_us = self.window.span_us.min(EVENTS.1 * EVENT_US as f64);
    }

    /// Lets real time pass. Returns whether the moment has changed.
    pub fn advance(&mut self, real_ms: f64) -> bool {
        let then_us = self.playback.advance(self.now_us, real_ms).min(self.end_us());
        if then_us == self.end_us() {
            self.playback.pause();
        }
        let has_moved = std::mem::replace(&mut self.now_us, then_us) != then_us;
        if has_moved {
            self.window.return_to_present(self.followed_us());
        }
        has_moved
    }

    /// Carries out an action that changes the moment, the speed or the selection. A log cannot do anything else.
    pub fn act(&mut self, action: &Action) {
        self.complaint = None;
        // The keys of the player also work while it is hidden, and the user must see what they do.
        self.shows_events |= matches!(
            action,
            Action::TogglePlay
                | Action::NextEvent
                | Action::SkipAhead
                | Action::Travel(Travel::On(_) | Travel::Back(_))
        );
        match action {
            Action::TogglePlay if self.playback.is_playing() => self.playback.pause(),
            Action::TogglePlay => {
                if self.now_us >= self.end_us() {
                    self.now_us = 0;
                }
                self.playback.play();
            }
            Action::NextEvent => self.go_on(Stop::Anything),
            Action::SkipAhead => self.go_on(Stop::At(marks::IMPORTANT)),
            Action::Travel(Travel::On(stop)) => self.go_on(*stop),
            Action::Travel(Travel::Back(stop)) => match self.find(*stop, false) {
                Some(event) => self.show(event),
                None => self.complaint = Some(t!("The log has no earlier event of this kind.").into()),
            },
            Action::Travel(Travel::Start) => self.show(0),
            Action::Travel(Travel::Head) => self.show(self.log.last()),
            Action::Travel(Travel::ToEvent(event)) | Action::Select(Some(Selection::Event(event))) => {
                self.show(*event as usize);
                self.zoom_after_jump();
            }
            Action::Travel(Travel::To(us)) => {
                self.arrive();
                self.now_us = (*us).min(self.end_us());
            }
            Action::SetSpeed(speed) => self.playback.speed = *speed,
            Action::Select(Some(Selection::Node(node))) => self.node = Some(Node(node.0)),
            Action::Select(Some(Selection::Flight(_))) => {}
            Action::LookAt(change) => self.look_at(*change),
            Action::Walk { onward } => {
                if let Some(event) = self.find(Stop::Anything, *onward) {
                    self.show(event);
                }
            }
            Action::Select(_) => self.node = None,
            _ => {
                let text = t!("A log cannot be changed. You can play it, and go to any of its events.");
                self.complaint = Some(text.into());
            }
        }
    }

    /// Goes to the first moment from now on at which a condition is true.
    ///
    /// # Errors
    /// If the condition is unknown, or is not true until the end of the log.
    pub fn until(&mut self, condition: &str) -> Result<(), String> {
        let event = until::find(&self.log, self.event(), condition)?;
        self.show(event);
        Ok(())
    }

    /// Goes to an event, and pauses there.
    fn show(&mut self, event: usize) {
        self.playback.pause();
        self.now_us = event.min(self.log.last()) as u64 * EVENT_US;
        self.window.return_to_present(self.followed_us());
    }

    /// Finishes the current step at once.
    fn arrive(&mut self) {
        if let Some(to_us) = self.playback.glides_to() {
            (self.now_us, _) = (to_us, self.playback.pause());
        }
    }

    /// Plays to the next event of this kind.
    fn go_on(&mut self, stop: Stop) {
        self.arrive();
        match self.find(stop, true) {
            Some(event) => self.playback.glide(self.now_us, event as u64 * EVENT_US),
            None => self.complaint = Some(t!("The log has no later event of this kind.").into()),
        }
    }

    /// The nearest event of this kind in this direction. If a node is selected, single steps are only its events.
    pub fn find(&self, stop: Stop, onward: bool) -> Option<usize> {
        let now = self.event();
        let kinds = match stop {
            Stop::At(kinds) => kinds,
            // A log has no named steps.
            Stop::NamedStep => marks::IMPORTANT,
            Stop::Anything | Stop::ArrivalAt(_) => return self.log.step(now, onward, self.node),
        };
        let counts = |(kind, event): &&(MarkKind, usize)| {
            kinds.0.contains(kind) && if onward { *event > now } else { *event < now }
        };
        let events = self.log.marks().iter().filter(counts).map(|(_, event)| *event);
        if onward { events.min() } else { events.max() }
    }
}

#[cfg(test)]
mod tests {
    use recraft_history::MarkKinds;

    use super::*;

    const LOG: &str = r#"{"raft-trace":1,"nodes":["alpha","beta"],"unit":"us"}
{"t":0,"node":"alpha","event":"state","role":"leader","term":1}
{"t":1,"node":"beta","event":"state","role":"follower","term":1}
{"t":2,"node":"alpha","event":"crash"}
{"t":3,"node":"beta","event":"state","role":"candidate","term":2}
{"t":4,"node":"beta","event":"state","role":"leader","term":2}
"#;

    fn session() -> LogSession {
        let mut session = LogSession::new(log_of(&[("run.jsonl", LOG)]));
        session.act(&Action::Travel(Travel::Start));
        session
    }

    /// Lets time pass until the log stands still.
    fn arrive(session: &mut LogSession) -> usize {
        for _ in 0..500 {
            session.advance(16.0);
        }
        session.event()
    }

    #[test]
    fn a_log_plays_to_its_end_and_can_start_again() {
        let mut session = session();
        session.act(&Action::TogglePlay);
        session.advance(40.0);
        assert!(session.playback().is_playing() && session.event() == 0 && session.moment().share > 0.0);
        assert_eq!(arrive(&mut session), 4);
        session.act(&Action::TogglePlay);
        assert!(session.playback().is_playing() && session.event() == 0);
    }

    #[test]
    fn steps_and_jumps_go_to_the_events_of_their_kind() {
        let mut session = session();
        session.act(&Action::NextEvent);
        assert_eq!(arrive(&mut session), 1);
        session.act(&Action::SkipAhead);
        assert_eq!(arrive(&mut session), 2, "alpha crashes");
        session.act(&Action::Travel(Travel::On(Stop::At(MarkKinds::ELECTIONS))));
        assert_eq!(arrive(&mut session), 4);
        session.act(&Action::Select(Some(Selection::Node(NodeId(0)))));
        session.act(&Action::Travel(Travel::Back(Stop::Anything)));
        assert_eq!(session.event(), 2, "the last event of alpha");
        session.act(&Action::NextEvent);
        assert!(session.complaint().is_some() && !session.playback().is_moving());
        session.act(&Action::Travel(Travel::To(u64::MAX)));
        assert_eq!(session.event(), 4);
        session.act(&Action::Do(recraft_sim::command::Command::Crash { node: NodeId(0) }));
        assert!(session.complaint().unwrap().contains("cannot be changed"));
    }

    #[test]
    fn a_log_can_be_searched_for_a_condition() {
        let mut session = session();
        session.until("beta leads").unwrap();
        assert_eq!(session.event(), 4);
        session.act(&Action::Travel(Travel::Start));
        session.until("alpha is down").unwrap();
        assert_eq!(session.event(), 2);
        session.until("c1 has a leader within 5s").unwrap();
        assert_eq!(session.event(), 4);
        let refused = session.until("beta is down").unwrap_err();
        assert!(refused.contains("end of the log"), "{refused}");
        let unknown = session.until("gamma leads").unwrap_err();
        assert!(unknown.contains("alpha") && session.event() == 4, "{unknown}");
        session.until("line 2").unwrap();
        assert_eq!(session.event(), 0);
    }
}
