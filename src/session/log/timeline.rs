//! What the page shows of a server's timeline. The Raft group and the outage follow the moment on the stage.

use recraft_scene::log_timeline::{view_around, view_of_outage};
use recraft_trace::timeline::Span;

use super::{Log, LogSession};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Zoom {
    #[default]
    WholeLog,
    /// The chosen outage.
    Outage,
    /// A stretch of the timeline with this place.
    Stretch { timeline: usize, span: Span },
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
            Zoom::Stretch { timeline: zoomed, span } if zoomed == place => view_around(timeline, span),
            Zoom::Stretch { .. } | Zoom::WholeLog => timeline.span,
        };
        Some(TimelineView { timeline: place, span })
    }

    /// A close view of the chosen outage, if the present timeline has it.
    pub fn view_of_outage(&self) -> Option<Span> {
        let log = &self.log;
        let timeline = log.trace.timelines.get(log.timeline_at(self.event()))?;
        let chosen = &log.incidents.get(log.incident_at(self.event()))?.gap;
        let time = timeline.without_leader.iter().find(|time| log.trace.gaps()[time.gap] == *chosen)?;
        Some(view_of_outage(timeline, time.possible))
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
