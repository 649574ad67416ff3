//! Fills the chronicle with the events in the log of any Raft cluster.
//!
//! All events have the same distance, because a log has bursts of events and long pauses.

use std::ops::Range;

use recraft_explain::glyph::Glyph;
use recraft_i18n::short::short;
use recraft_protocol::types::NodeId;
use recraft_scene::kin::hue_of_first;
use recraft_scene::spacetime::chronicle::{
    Axis, Chronicle, Colour, Event, Life, Period, Standing, Way, Waypoint,
};
use recraft_scene::spacetime::diagram::{Diagram, DiagramSettings};
use recraft_scene::spacetime::lives::Sign;
use recraft_sim::flight::{Endpoint, FlightId};
use recraft_trace::event::{Cluster, MessageId, Role, Term, What};
use recraft_trace::state::NodeState;

use crate::subject::{Logged, glyph};

/// How many characters of a name fit beside a lane.
const NAME_MAX: usize = 7;

/// Draws a part of a log, as if each event took `event_us` microseconds. Events are numbered as in the trace.
#[must_use]
pub fn diagram(log: &Logged<'_>, event_us: f64, look: &DiagramSettings<'_>) -> Diagram {
    Diagram::draw(&chronicle(log, event_us, look), look)
}

/// The part of a log that `look` shows, as if each event took `event_us` microseconds.
fn chronicle<'a>(log: &'a Logged<'a>, event_us: f64, look: &DiagramSettings<'_>) -> Chronicle<'a> {
    let trace = log.trace;
    let count = trace.events().len();
    let first = (look.from_us / event_us).ceil().max(0.0) as usize;
    let last = ((look.from_us + look.span_us) / event_us).max(0.0) as usize;
    let visible = first.min(count)..(last + 1).min(count);

    let mut states = match visible.start.checked_sub(1) {
        Some(before) => trace.state(before).nodes,
        None => vec![NodeState::default(); trace.nodes().len()],
    };
    // The last period of each node lasts until the end of the log, unless a later event ends it.
    let period = |from_us: f64, state: &NodeState| Period {
        from_us,
        to_us: count as f64 * event_us,
        state: standing(state),
        is_outside_cone: false,
    };
    let life = |((node, name), state): ((u32, String), &NodeState)| Life {
        node: NodeId(node),
        name,
        cluster: None,
        colour: standing(state).colour,
        periods: vec![period(0.0, state)],
    };
    let mut nodes: Vec<Life> = (0..).zip(short(trace.nodes(), NAME_MAX)).zip(&states).map(life).collect();
    let mut newest = states.iter().filter_map(|state| state.term).max().unwrap_or_default();
    let mut terms = Vec::new();
    let mut events = Vec::new();
    for event in visible.clone() {
        let at_us = event as f64 * event_us;
        let node = trace.events()[event].node.place();
        let life = &mut nodes[node];
        let state = &mut states[node];
        let role_before = state.role;
        trace.apply(event, state);
        life.colour = standing(state).colour;
        if let Some(open) = life.periods.last_mut()
            && open.state != standing(state)
        {
            open.to_us = at_us;
            life.periods.push(period(at_us, state));
        }
        if let Some(term) = state.term.filter(|term| *term > newest) {
            newest = term;
            terms.push((at_us, term.to_string()));
        }
        events.push(Event {
            seq: event as u64,
            node: life.node,
            at_us,
            sign: sign(log, event, role_before, state.role),
            colour: life.colour,
            is_in_focus: event == log.event,
            is_outside_cone: false,
        });
    }
    Chronicle {
        now_us: (log.event as f64 + f64::from(log.share)) * event_us,
        axis: Axis::Terms(terms),
        nodes,
        labels_clusters: true,
        has_others: false,
        has_clients: false,
        events,
        messages: messages(log, &visible),
        way: Box::new(move |id| way(log, MessageId(id.0 as usize), event_us)),
    }
}

/// `None` if the term is unknown. A node without a cluster has the colour of the first one.
fn colour(cluster: Option<Cluster>, term: Option<Term>) -> Option<Colour> {
    let hue = hue_of_first(cluster.map_or(0, |cluster| cluster.0 as usize));
    Some(Colour { hue, term: term?.term as u32 })
}

fn standing(state: &NodeState) -> Standing {
    Standing {
        colour: colour(state.cluster, state.term),
        leads: state.role == Some(Role::Leader),
        is_up: state.up != Some(false),
    }
}

fn sign(log: &Logged<'_>, event: usize, before: Option<Role>, now: Option<Role>) -> Sign {
    if log.broken.is_some_and(|broken| broken.events.contains(&event)) {
        return Sign::Violated;
    }
    match (&log.trace.events()[event].what, now) {
        (What::Crashed, _) => Sign::Crashed,
        (What::Restarted, _) => Sign::Restarted,
        (_, Some(Role::Leader)) if before != now => Sign::Won,
        (_, Some(Role::Candidate | Role::PreCandidate)) if before != now => Sign::Stood,
        _ => Sign::Noted,
    }
}

/// The messages that are sent, received or lost in these events, as far as both their ends are known.
fn messages(log: &Logged<'_>, events: &Range<usize>) -> Vec<(FlightId, Glyph)> {
    let is_among = |event: Option<usize>| event.is_some_and(|event| events.contains(&event));
    let mut messages = Vec::new();
    for event in events.clone() {
        let what = &log.trace.events()[event].what;
        let (What::Sent(id) | What::Received(id) | What::Lost(id)) = *what else { continue };
        let message = log.trace.message(id);
        // If both events of a message are visible, it counts only at its end.
        let comes_again =
            matches!(what, What::Sent(_)) && (is_among(message.received) || is_among(message.lost));
        if !comes_again && message.from.is_some() && message.to.is_some() {
            messages.push((FlightId(id.0 as u64), glyph(message)));
        }
    }
    messages
}

fn way(log: &Logged<'_>, id: MessageId, event_us: f64) -> Option<Way> {
    let message = log.trace.message(id);
    let (from, to) = (message.from?, message.to?);
    // If the log has only the end of a message, it was sent at some time before.
    let end = message.received.or(message.lost).unwrap_or_default();
    let sent_us = message.sent.map_or(end as f64 - 1.0, |sent| sent as f64) * event_us;
    // The log does not show where a message was lost, or whether it can still arrive.
    let third = Waypoint { at_us: sent_us + event_us, share: 1.0 / 3.0 };
    let (reached, onward) = match (message.received, message.lost) {
        (Some(received), _) => (Waypoint { at_us: received as f64 * event_us, share: 1.0 }, None),
        (None, Some(_)) => (third, None),
        (None, None) => (Waypoint { at_us: sent_us, share: 0.0 }, Some(third)),
    };
    Some(Way {
        from: Endpoint::Node(NodeId(from.0)),
        to: Endpoint::Node(NodeId(to.0)),
        sent_us,
        reached,
        onward,
        is_lost: message.received.is_none() && message.lost.is_some(),
        colour: colour(log.trace.first_cluster(from), message.term),
        is_outside_cone: false,
    })
}

#[cfg(test)]
mod tests {
    use recraft_scene::geometry::pt;
    use recraft_scene::palette::Theme;
    use recraft_scene::spacetime::diagram::{AXIS, NAMES};
    use recraft_trace::{Source, open};

    use super::*;

    const LOG: &str = r#"{"raft-trace":1,"nodes":["n1","n2"],"unit":"us"}
{"t":0,"node":"n1","event":"state","role":"candidate","term":1}
{"t":1,"node":"n1","event":"send","id":"a","to":"n2","type":"vote","term":1}
{"t":2,"node":"n2","event":"receive","id":"a","from":"n1","type":"vote","term":1}
{"t":3,"node":"n1","event":"send","id":"b","to":"n2","type":"append","term":1}
{"t":4,"node":"n1","event":"state","role":"leader","term":1}
"#;

    /// A diagram in which each event has 100 pixels.
    fn diagram(from: f64, events: f64) -> Diagram {
        diagram_of(LOG, from, events, 100.0)
    }

    fn diagram_of(text: &str, from: f64, events: f64, event_px: f32) -> Diagram {
        let trace = open(&[Source { name: "log", text }]).unwrap();
        let log = Logged { trace: &trace, event: 2, share: 0.0, selected: None, broken: None };
        let look = DiagramSettings {
            width: NAMES + event_px * events as f32,
            height: AXIS + 80.0,
            theme: Theme::Light,
            from_us: from * 10.0,
            span_us: events * 10.0,
            selection: None,
            hover: None,
            cone: None,
            annotations: None,
        };
        super::diagram(&log, 10.0, &look)
    }

    #[test]
    fn a_message_is_a_line_between_its_events() {
        let diagram = diagram(0.0, 6.0);
        let [ref unknown, ref vote] = diagram.lines[..] else { panic!("{:?}", diagram.lines) };
        assert_eq!((vote.from, vote.to), (pt(NAMES + 100.0, 20.0), pt(NAMES + 200.0, 60.0)));
        assert!(unknown.onward.is_some() && !unknown.lost, "it can still arrive");
        let signs: Vec<_> = diagram.signs.iter().map(|mark| mark.sign).collect();
        assert_eq!(signs, [Sign::Stood, Sign::Noted, Sign::Noted, Sign::Noted, Sign::Won]);
        assert!(diagram.signs[2].chosen, "the present event");
        assert_eq!(diagram.ticks.iter().map(|tick| tick.label.as_str()).collect::<Vec<_>>(), ["term 1"]);
        let led: Vec<_> = diagram.bands.iter().filter(|band| band.leads).collect();
        assert_eq!((led.len(), led[0].from, led[0].to), (1, pt(NAMES + 400.0, 20.0), NAMES + 500.0));
    }

    #[test]
    fn a_part_of_a_log_begins_with_the_state_before_it() {
        let later = diagram(1.5, 1.0);
        assert_eq!(later.lines.len(), 1, "the vote arrives");
        assert!(later.lines[0].from.x < NAMES && later.ticks.is_empty());
        assert!(later.bands.iter().any(|band| band.hue.is_some()), "n1 is in term 1 already");
    }

    #[test]
    fn a_dense_series_of_symbols_keeps_its_length() {
        let head = r#"{"raft-trace":1,"nodes":["n1"],"unit":"us"}"#;
        let crash_loop = r#"
{"t":0,"node":"n1","event":"crash"}
{"t":0,"node":"n1","event":"restart"}"#;
        // The crashes are 3 pixels apart, so every second one has room.
        let diagram = diagram_of(&format!("{head}{}", crash_loop.repeat(50)), 0.0, 100.0, 1.5);
        let crashes = diagram.signs.iter().filter(|mark| mark.sign == Sign::Crashed && mark.seq >= 50);
        assert_eq!(crashes.count(), 13);
    }
}
