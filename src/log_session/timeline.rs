//! What the page shows of a server's timeline. The Raft group and the outage follow the moment on the stage.

use recraft_trace::timeline::Span;
use recraft_trace_scene::timeline::view_of_outage;

use super::{Log, LogSession};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Zoom {
    #[default]
    WholeLog,
    /// The chosen outage.
    Outage,
    /// This part, whichever outage is chosen.
    Part(TimelineView),
}

/// The part of a timeline that is in the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimelineView {
    /// Its place among the timelines of the log.
    pub timeline: usize,
    pub span: Span,
}

impl Log {
    /// The place of the timeline to which an event belongs, or else of the first one.
    fn timeline_at(&self, event: usize) -> usize {
        let cluster = match self.incidents.get(self.incident_at(event)) {
            Some(incident) if incident.gap.from == event => incident.gap.cluster,
            _ => self.cluster_at(event),
        };
        self.trace.timelines.iter().position(|timeline| timeline.cluster == cluster).unwrap_or(0)
    }

    /// The event with which a timeline is chosen: its first outage, or else its first event.
    pub fn event_of_timeline(&self, place: usize) -> Option<usize> {
        let timeline = self.trace.timelines.get(place)?;
        match timeline.without_leader.first() {
            Some(time) => Some(self.trace.gaps()[time.gap].from),
            None => (0..=self.last()).find(|event| self.cluster_at(*event) == timeline.cluster),
        }
    }

    fn cluster_at(&self, event: usize) -> Option<recraft_trace::event::Cluster> {
        let event = self.trace.events().get(event)?;
        event.facts.cluster.or(self.trace.first_cluster(event.node))
    }
}

impl LogSession {
    /// `None` if the log has no timeline.
    pub fn timeline_view(&self) -> Option<TimelineView> {
        let place = self.log.timeline_at(self.event());
        let timeline = self.log.trace.timelines.get(place)?;
        let span = match self.zoom {
            Zoom::Outage => self.view_of_outage().unwrap_or(timeline.span),
            Zoom::Part(view) if view.timeline == place => view.span,
            Zoom::Part(_) | Zoom::WholeLog => timeline.span,
        };
        Some(TimelineView { timeline: place, span })
    }

    /// A close view of the chosen outage, if the present timeline has it.
    pub fn view_of_outage(&self) -> Option<Span> {
        let timeline = self.log.trace.timelines.get(self.log.timeline_at(self.event()))?;
        Some(view_of_outage(timeline, timeline.without_leader[self.chosen_outage()?].possible))
    }

    /// The place of the chosen outage among the times without a leader of the present timeline.
    pub fn chosen_outage(&self) -> Option<usize> {
        let log = &self.log;
        let timeline = log.trace.timelines.get(log.timeline_at(self.event()))?;
        let chosen = &log.incidents.get(log.incident_at(self.event()))?.gap;
        timeline.without_leader.iter().position(|time| log.trace.gaps()[time.gap] == *chosen)
    }

    /// Chooses the outage that begins with this event. The picture does not move under the user's finger.
    pub fn choose_outage_in_view(&mut self, event: usize) {
        let Some(view) = self.timeline_view() else { return };
        self.show(event);
        self.zoom = Zoom::Part(view);
    }

    /// Follows a jump to an event: to choose an outage brings it close. Any other event can be outside of a close view.
    pub(super) fn zoom_after_jump(&mut self) {
        let chosen = self.log.incidents.get(self.log.incident_at(self.event()));
        if chosen.is_some_and(|incident| incident.gap.from == self.event()) {
            self.zoom = Zoom::Outage;
            return;
        }
        let Some(TimelineView { span, .. }) = self.timeline_view() else { return };
        let time_us = self.log.trace.events().get(self.event()).and_then(|event| event.time_us);
        if !time_us.is_some_and(|time_us| (span.from_us..=span.until_us).contains(&time_us)) {
            self.zoom = Zoom::WholeLog;
        }
    }
}

#[cfg(test)]
mod tests {
    use recraft_session::{Action, Travel};

    use super::super::log_of;
    use super::*;

    /// Two outages of ten seconds in one hour. No line shows that the vote has arrived.
    const LOG: &str = "\
2026-01-01T10:00:00.00Z b2 [logterm: 1, index: 3, vote: 0] cast MsgVote for a1 [logterm: 1, index: 3] at term 2
2026-01-01T10:00:00.01Z a1 became leader at term 2
2026-01-01T10:10:00.00Z a1 became follower at term 3
2026-01-01T10:10:10.00Z b2 became leader at term 4
2026-01-01T10:40:00.00Z b2 became follower at term 5
2026-01-01T10:40:10.00Z a1 became leader at term 6
2026-01-01T11:00:00.00Z b2 became follower at term 6
";
    /// The places of events. The first line has two: the request arrives, and the vote is sent.
    const VOTE: usize = 1;
    const FIRST_OUTAGE: usize = 3;
    const SECOND_OUTAGE: usize = 5;

    fn session() -> LogSession {
        LogSession::new(log_of(&[("etcd.log", LOG)]))
    }

    /// The seconds of the log at which the picture begins and ends.
    fn seconds(session: &LogSession) -> [u64; 2] {
        let start_us = session.log.trace.timelines[0].span.from_us;
        let Span { from_us, until_us } = session.timeline_view().unwrap().span;
        [from_us, until_us].map(|time_us| (time_us - start_us) / 1_000_000)
    }

    #[test]
    fn the_stage_stays_away_until_the_user_steps() {
        let mut session = session();
        session.act(&Action::Travel(Travel::ToEvent(SECOND_OUTAGE as u64)));
        assert!(!session.shows_events());
        session.act(&Action::NextEvent);
        assert!(session.shows_events());
        let without_times = LogSession::new(log_of(&[("etcd.log", "a1 became leader at term 2")]));
        assert!(without_times.shows_events() && without_times.timeline_view().is_none());
    }

    #[test]
    fn a_jump_to_an_outage_zooms_and_a_jump_out_of_the_picture_shows_all() {
        let mut session = session();
        assert_eq!(seconds(&session), [0, 3_600]);
        session.act(&Action::Travel(Travel::ToEvent(SECOND_OUTAGE as u64)));
        assert_eq!(seconds(&session), [2_395, 2_415]);
        session.act(&Action::Travel(Travel::ToEvent(VOTE as u64)));
        assert_eq!(seconds(&session), [0, 3_600]);
    }

    #[test]
    fn a_press_on_an_outage_chooses_it_and_leaves_the_picture_alone() {
        let mut session = session();
        for (place, event) in [FIRST_OUTAGE, SECOND_OUTAGE].into_iter().enumerate() {
            session.choose_outage_in_view(event);
            assert_eq!((session.chosen_outage(), seconds(&session)), (Some(place), [0, 3_600]));
        }
    }

    #[test]
    fn a_vote_of_the_previous_election_is_not_in_flight() {
        let session = session();
        let flights = |event| session.log.trace.state(event).flights.len();
        assert_eq!((flights(VOTE), flights(session.event())), (1, 0));
    }
}
