//! The user's view of the past: the time range of the space-time diagram, and the causes and effects of the
//! selected item. The user can also step from one event of an item to the next.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scene::palette::Theme;
use recraft_scene::spacetime::{Annotations, Cone, Diagram, DiagramSettings, Focus, Verdict};
use recraft_sim::event::{Event, What};
use recraft_sim::flight::Endpoint;
use recraft_sim::traffic::Sent;
use recraft_sim::world::World;

use super::diagram_lanes::DiagramLanes;
use super::{Selection, Session};

/// The shortest and the longest time range, in microseconds.
const SPAN_US: (f64, f64) = (50.0, 900_000_000.0);
/// The time range that the diagram shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimeWindow {
    /// Its length in microseconds.
    pub span_us: f64,
    /// Whether the diagram is also described in words.
    pub in_words: bool,
    /// Its start. `None` while it follows the present.
    from_us: Option<f64>,
    /// Whether it left the present automatically, to show the selected item.
    lent: bool,
    /// The position of the present while the diagram follows it, as a share of the width.
    present: f64,
}

impl Default for TimeWindow {
    fn default() -> Self {
        Self { span_us: 400_000.0, in_words: false, from_us: None, lent: false, present: 0.9 }
    }
}

/// A change of the time range.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum LookAt {
    /// Show this many times as much time, and zoom at this share of the width.
    Zoom(f64, f64),
    /// Move to a later time by this share of the width, or to an earlier time if it is negative.
    Pan(f64),
    Present,
    /// Describe the diagram in words, too, or stop this.
    Words,
}

impl TimeWindow {
    pub fn with_span(span_us: f64) -> Self {
        Self { span_us, ..Self::default() }
    }

    /// The range of the timeline. It is short enough to tell single messages apart, and has room for those in flight.
    fn of_timeline() -> Self {
        Self { span_us: 100_000.0, present: 0.75, ..Self::default() }
    }

    /// Its start, in microseconds.
    pub fn begins_us(&self, now_us: u64) -> f64 {
        self.from_us.unwrap_or(now_us as f64 - self.present * self.span_us)
    }

    pub const fn follows(&self) -> bool {
        self.from_us.is_none()
    }

    /// Changes the range. Something can be seen until `end_us`.
    pub fn change(&mut self, change: LookAt, now_us: u64, end_us: u64) {
        let from_us = self.begins_us(now_us);
        self.lent &= change == LookAt::Words;
        match change {
            LookAt::Zoom(factor, share) => {
                let span_us = (self.span_us * factor).clamp(SPAN_US.0, SPAN_US.1);
                let kept_us = from_us + share * self.span_us;
                self.from_us = self.from_us.map(|_| kept_us - share * span_us);
                self.span_us = span_us;
            }
            LookAt::Pan(share) => {
                let latest_us = end_us as f64 - 0.1 * self.span_us;
                let to_us = from_us + share * self.span_us;
                self.from_us = Some(to_us.min(latest_us).max(-0.5 * self.span_us));
            }
            LookAt::Present => self.from_us = None,
            LookAt::Words => self.in_words = !self.in_words,
        }
    }

    /// Moves the range if this time is outside it or at its edge.
    fn show(&mut self, us: u64, now_us: u64) {
        let share = (us as f64 - self.begins_us(now_us)) / self.span_us;
        if !(0.02..=0.98).contains(&share) {
            self.lent |= self.follows();
            self.from_us = Some(us as f64 - self.span_us / 2.0);
        }
    }

    /// Called when time continues, or when the user goes to another moment. The range then follows the
    /// present again if it left it automatically, or if the present is outside the range.
    pub fn return_to_present(&mut self, now_us: u64) {
        let seen = (0.0..=1.0).contains(&((now_us as f64 - self.begins_us(now_us)) / self.span_us));
        if self.lent || !seen {
            (self.from_us, self.lent) = (None, false);
        }
    }
}

/// What the session stores about the user's view of the past.
#[derive(Clone, Debug)]
pub struct Past {
    pub window: TimeWindow,
    /// Whether the diagram is in the timeline, and not in the presenter view.
    pub is_in_timeline: bool,
    /// Each of these two places keeps its own range.
    other_window: TimeWindow,
    pub(crate) lanes: DiagramLanes,
    /// The item whose events the user steps through, while one of these events is selected.
    pub along: Option<Selection>,
}

impl Default for Past {
    fn default() -> Self {
        Self {
            window: TimeWindow::default(),
            is_in_timeline: false,
            other_window: TimeWindow::of_timeline(),
            lanes: DiagramLanes::default(),
            along: None,
        }
    }
}

impl Session {
    pub const fn put_diagram_in_timeline(&mut self, is_in_timeline: bool) {
        let past = &mut self.past;
        if past.is_in_timeline != is_in_timeline {
            past.is_in_timeline = is_in_timeline;
            std::mem::swap(&mut past.window, &mut past.other_window);
        }
    }

    pub const fn past(&self) -> &Past {
        &self.past
    }

    /// Moves the time range when time continues, or when the user goes to another moment.
    pub(crate) fn return_to_present(&mut self) {
        let now_us = self.world().now_us();
        self.past.window.return_to_present(now_us);
    }

    /// Changes the time range of the diagram.
    pub(crate) fn look_at(&mut self, change: LookAt) {
        let now_us = self.world().now_us();
        self.past.window.change(change, now_us, now_us);
    }

    /// The space-time diagram, in this size (CSS pixels). `verdict` is the fate of the selected message.
    pub fn diagram(
        &mut self,
        (width, height): (f32, f32),
        theme: Theme,
        hover: Option<Selection>,
        verdict: Option<Verdict>,
    ) -> Diagram {
        let annotations =
            self.past.is_in_timeline.then(|| Annotations { verdict, nodes: self.nodes_of_diagram() });
        let world = self.history.world();
        let window = &self.past.window;
        let selection = self.selected.item;
        self.record.lives.take(world);
        let cone = selection.and_then(|it| focus(it, world)).map(|focus| Cone::of(focus, world.traffic()));
        let look = DiagramSettings {
            width,
            height,
            theme,
            from_us: window.begins_us(world.now_us()),
            span_us: window.span_us,
            selection,
            hover,
            cone: cone.as_ref(),
            annotations,
        };
        Diagram::of(world, &self.record.lives, &look)
    }

    /// Selects the next or previous event of the same item. If the selected item is not an event, selects its
    /// last event.
    pub(crate) fn walk(&mut self, onward: bool) {
        let Some(selection) = self.selection() else { return };
        let world = self.world();
        let at = match selection {
            Selection::Event(seq) => Some(seq),
            Selection::Flight(id) => world.traffic().get(id).map(|sent| sent.at.seq),
            _ => None,
        };
        let along = match selection {
            Selection::Event(seq) => {
                self.past.along.or_else(|| event(world, seq).and_then(place_of).and_then(selected))
            }
            Selection::Flight(id) => world.traffic().get(id).and_then(|sent| selected(sent.from)),
            other => Some(other),
        };
        let Some(along) = along else { return };
        let Some((seq, at_us)) = neighbour(world, along, at, onward) else { return };
        self.select(Some(Selection::Event(seq)));
        self.past.along = Some(along);
        let now_us = self.world().now_us();
        self.past.window.show(at_us, now_us);
    }

    /// Moves the time range so that the selected event or message is visible.
    pub(crate) fn show_selected(&mut self) {
        let world = self.world();
        let at_us = match self.selection() {
            Some(Selection::Event(seq)) => event(world, seq).map(|event| event.at_us),
            Some(Selection::Flight(id)) => world.traffic().get(id).map(|sent| sent.at.us),
            _ => None,
        };
        let now_us = world.now_us();
        if let Some(at_us) = at_us {
            self.past.window.show(at_us, now_us);
        }
    }
}

/// The next or previous event of an item, seen from the event `at`, with its time. Without `at`, the item's
/// last event.
fn neighbour(world: &World, along: Selection, at: Option<u64>, onward: bool) -> Option<(u64, u64)> {
    let mut own = world.events().filter(|event| concerns(event, along, world));
    let found = match (at, onward) {
        (Some(at), true) => own.find(|event| event.seq > at),
        (Some(at), false) => own.rev().find(|event| event.seq < at),
        (None, _) => own.next_back(),
    };
    found.map(|event| (event.seq, event.at_us))
}

/// An event, if the record still has it.
pub fn event(world: &World, seq: u64) -> Option<&Event> {
    world.events_since(seq.checked_sub(1)?).next().filter(|event| event.seq == seq)
}

pub fn place_of(event: &Event) -> Option<Endpoint> {
    match &event.what {
        What::Observed { node, .. } | What::Crashed { node } | What::EntriesLost { node, .. } => {
            Some(Endpoint::Node(*node))
        }
        What::MessageLost { from, .. } => Some(*from),
        What::ClientAsked { client, .. } | What::ClientAnswered { client, .. } => {
            Some(Endpoint::Client(*client))
        }
        What::Violated { violation } => violation.nodes.first().map(|&node| Endpoint::Node(node)),
        What::Commanded { .. }
        | What::CommandFailed { .. }
        | What::Managed { .. }
        | What::VoteSplit { .. } => None,
    }
}

/// The node or client at the end of a link, as a selection.
pub const fn selected(end: Endpoint) -> Option<Selection> {
    match end {
        Endpoint::Node(node) => Some(Selection::Node(node)),
        Endpoint::Client(client) => Some(Selection::Client(client)),
        Endpoint::Manager => None,
    }
}

/// Whether an event belongs to an item.
fn concerns(event: &Event, what: Selection, world: &World) -> bool {
    match what {
        Selection::Node(node) => place_of(event) == Some(Endpoint::Node(node)),
        Selection::Client(client) => place_of(event) == Some(Endpoint::Client(client)),
        Selection::Cluster(cluster) => match place_of(event) {
            Some(Endpoint::Node(node)) => is_in(node, cluster, world),
            _ => false,
        },
        Selection::Entry(_, id) => match &event.what {
            What::Observed { observation, .. } => about_entry(observation, id.index),
            _ => false,
        },
        Selection::Flight(_) | Selection::Event(_) | Selection::Link(..) => false,
    }
}

fn is_in(node: NodeId, cluster: ClusterId, world: &World) -> bool {
    let now = world.server(node).and_then(|server| server.node_or_disk().cluster());
    now == Some(cluster) || world.lineage().get(cluster).is_some_and(|record| record.members.contains(node))
}

fn about_entry(observation: &recraft_protocol::observation::Observation, index: u64) -> bool {
    use recraft_protocol::observation::Observation as O;
    match observation {
        O::Proposed { entry } => entry.id.index == index,
        O::Appended { first, last, .. } | O::Truncated { first, last } => (*first..=*last).contains(&index),
        O::Committed { index: to, .. } => *to == index,
        O::ConfigurationAppended { id, .. }
        | O::ConfigurationCommitted { id, .. }
        | O::ConfigurationUndone { id } => id.index == index,
        _ => false,
    }
}

/// Where the cone of causes and effects of the selected item starts.
fn focus(selection: Selection, world: &World) -> Option<Focus> {
    match selection {
        Selection::Flight(id) => world.traffic().get(id).map(Focus::message),
        Selection::Event(seq) => {
            let event = event(world, seq)?;
            if let What::MessageLost { flight, .. } = event.what {
                return world.traffic().get(flight).map(Focus::message);
            }
            place_of(event).map(|place| Focus::event(place, event.at_us, event.seq))
        }
        _ => None,
    }
}

/// The message whose arrival caused an event, if there is one.
pub fn cause<'a>(event: &Event, world: &'a World) -> Option<&'a Sent> {
    let place = place_of(event)?;
    let traffic = world.traffic();
    let near = traffic.since(event.at_us.saturating_sub(traffic.longest_us()));
    let arrived = |sent: &&Sent| {
        sent.to == place && sent.arrived().is_some_and(|at| at.us == event.at_us && at.seq < event.seq)
    };
    let last = near
        .take_while(|sent| sent.at.us <= event.at_us)
        .filter(arrived)
        .max_by_key(|sent| sent.arrived())?;
    // Several steps can happen in the same microsecond, and the event belongs to the last one before it. A
    // step that a timer started has no arrival.
    let between = world.events_since(last.arrived()?.seq).take_while(|other| other.seq < event.seq);
    between.into_iter().all(|other| place_of(other) == Some(place)).then_some(last)
}

/// The messages that were sent in the same step as an event.
pub fn consequences<'a>(event: &Event, world: &'a World) -> impl Iterator<Item = &'a Sent> {
    let place = place_of(event);
    let us = event.at_us;
    let seq = event.seq;
    let now = world.traffic().since(us).take_while(move |sent| sent.at.us == us);
    now.filter(move |sent| Some(sent.from) == place && sent.at.seq >= seq)
}

#[cfg(test)]
mod tests {
    use recraft_sim::flight::FlightId;

    use super::*;
    use crate::Action;

    #[test]
    fn zooming_keeps_the_time_under_the_pointer_in_place() {
        let mut window = TimeWindow::default();
        window.change(LookAt::Pan(-0.5), 1_000_000, 1_000_000);
        let at = |window: &TimeWindow, share: f64| window.begins_us(1_000_000) + share * window.span_us;
        let before = at(&window, 0.3);
        window.change(LookAt::Zoom(0.25, 0.3), 1_000_000, 1_000_000);
        assert!((at(&window, 0.3) - before).abs() < 1e-6 && (window.span_us - 100_000.0).abs() < 1e-6);
        for _ in 0..100 {
            window.change(LookAt::Zoom(0.1, 0.3), 1_000_000, 1_000_000);
        }
        assert!((window.span_us - SPAN_US.0).abs() < 1e-9);
    }

    fn session() -> Session {
        let mut session = Session::new(crate::Preset::Five, 3);
        session.act(Action::TogglePlay);
        while session.world().now_us() < 1_000_000 {
            session.advance(50.0);
        }
        session
    }

    #[test]
    fn playing_follows_the_present_again_except_after_a_manual_pan() {
        let mut session = session();
        session.act(Action::TogglePlay);
        let first = session.world().events().next().map_or_default(|event| event.seq);
        session.act(Action::Select(Some(Selection::Event(first))));
        assert!(!session.past().window.follows(), "the event is shown");
        session.act(Action::TogglePlay);
        assert!(session.past().window.follows());
        session.act(Action::LookAt(LookAt::Pan(-0.05)));
        session.act(Action::TogglePlay);
        session.act(Action::TogglePlay);
        assert!(!session.past().window.follows(), "the user has chosen this range");
        session.act(Action::Travel(crate::Travel::Start));
        assert!(session.past().window.follows(), "nothing of that moment was in it");
    }

    #[test]
    fn stepping_along_a_node_visits_only_its_events() {
        let mut session = session();
        let node = NodeId(2);
        session.act(Action::Select(Some(Selection::Node(node))));
        let mut walked = Vec::new();
        for _ in 0..4 {
            session.act(Action::Walk { onward: false });
            walked.push(session.selection());
        }
        let own = |event: &&Event| place_of(event) == Some(Endpoint::Node(node));
        let expected = session.world().events().rev().filter(own).take(4);
        assert_eq!(walked, expected.map(|event| Some(Selection::Event(event.seq))).collect::<Vec<_>>());
        session.act(Action::Walk { onward: true });
        assert_eq!(session.selection(), walked[2]);
        assert_eq!(session.past().along, Some(Selection::Node(node)));
        assert_eq!(session.selected_on_stage(), Some(Selection::Node(node)));
        session.act(Action::Select(None));
        assert_eq!(session.past().along, None);
    }

    #[test]
    fn elections_and_votes_link_to_the_messages_that_caused_them() {
        use recraft_explain::glyph::Glyph;
        use recraft_protocol::observation::Observation;
        let session = session();
        let world = session.world();
        let of = |wanted: fn(&Observation) -> bool| {
            let is = |event: &&Event| matches!(&event.what, What::Observed { observation, .. } if wanted(observation));
            world.events().find(is).and_then(|event| cause(event, world)).map(|sent| Glyph::of(&sent.cargo))
        };
        assert_eq!(of(|it| matches!(it, Observation::BecameLeader { .. })), Some(Glyph::Vote));
        assert_eq!(of(|it| matches!(it, Observation::VoteGranted { .. })), Some(Glyph::Ballot));
        assert_eq!(of(|it| matches!(it, Observation::StoodForElection { .. })), None, "a timer ran out");
    }

    #[test]
    fn an_old_message_can_still_be_inspected() {
        let mut session = session();
        session.act(Action::Select(Some(Selection::Flight(FlightId(1)))));
        session.refresh();
        assert!(session.message_fate().is_some_and(|fate| fate.flight.id == FlightId(1)));
        assert!(session.world().flight(FlightId(1)).is_none(), "it has arrived");
        let from_us = session.past().window.begins_us(session.world().now_us());
        let sent_us = session.world().traffic().get(FlightId(1)).map_or(0, |sent| sent.at.us) as f64;
        assert!(from_us <= sent_us && sent_us <= from_us + session.past().window.span_us);
    }

    #[test]
    fn the_time_window_follows_the_present_until_it_is_panned() {
        let mut window = TimeWindow::default();
        assert!(window.follows() && window.begins_us(900_000) > window.begins_us(800_000));
        window.change(LookAt::Zoom(2.0, 0.1), 900_000, 900_000);
        assert!(window.follows(), "zooming goes on following");
        window.change(LookAt::Pan(-0.2), 900_000, 900_000);
        assert!(!window.follows());
        assert_eq!(window.begins_us(900_000).to_bits(), window.begins_us(5_000_000).to_bits());
        window.change(LookAt::Pan(100.0), 900_000, 900_000);
        assert!(window.begins_us(0) < 900_000.0, "the present stays in sight");
        window.change(LookAt::Present, 900_000, 900_000);
        assert!(window.follows());
    }
}
