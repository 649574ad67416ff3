//! The space-time diagram of the log of any Raft cluster.
//!
//! All events have the same distance, because a log has bursts of events and long pauses. The time axis shows where a
//! new term begins.

use recraft_protocol::types::NodeId;
use recraft_sim::flight::FlightId;
use recraft_telling::order::Order as _;
use recraft_trace::event::{Cluster, Message, MessageId, Role, Term, What};
use recraft_trace::short;
use recraft_trace::state::NodeState;
use recraft_words::t;

use crate::geometry::{Point, pt};
use crate::kin::hue_of_first;
use crate::palette::step_of_term;
use crate::subject::of_log::{Logged, glyph as glyph_of};
use crate::view::Target;

use super::diagram::{AXIS, Band, Diagram, Lane, Line, Look, NAMES, SignMark, Tick, weight};
use super::lives::Sign;

/// How many characters of a name fit beside a lane.
const NAME_MAX: usize = 7;
/// The smallest distance between the labels of two terms.
const TERM_PX: f32 = 64.0;
/// The smallest distance between two events with a symbol on the same lane.
const SIGN_PX: f32 = 4.0;

impl Diagram {
    /// Draws a part of a log, as if each event took `event_us` microseconds. Events are numbered as in the trace.
    #[must_use]
    pub fn of_log(log: &Logged<'_>, event_us: f64, look: &Look<'_>) -> Self {
        let plan = Plan::new(log, event_us, look);
        let mut diagram =
            Self { width: look.width, height: look.height, theme: look.theme, ..Self::default() };
        let now_x = plan.x(log.event as f32 + log.share);
        diagram.now_x = (now_x <= look.width).then_some(now_x);
        plan.draw_events(&mut diagram);
        plan.draw_messages(&mut diagram);
        diagram
    }
}

struct Plan<'a> {
    log: &'a Logged<'a>,
    look: &'a Look<'a>,
    /// The first event, and how many pixels each event takes.
    from: f64,
    pitch: f64,
}

/// The hue of a cluster, and the shade of a term. `None` if the term is unknown.
fn colour(cluster: Option<Cluster>, term: Option<Term>) -> Option<(u16, u8)> {
    let hue = hue_of_first(cluster.map_or(0, |cluster| cluster.0 as usize));
    term.map(|term| (hue, step_of_term(term.term as u32)))
}

/// What a lane shows of a node.
fn band(state: &NodeState, from: Point) -> Band {
    Band {
        from,
        to: from.x,
        hue: colour(state.cluster, state.term),
        leads: state.role == Some(Role::Leader),
        up: state.up != Some(false),
        dim: false,
    }
}

impl<'a> Plan<'a> {
    fn new(log: &'a Logged<'a>, event_us: f64, look: &'a Look<'a>) -> Self {
        let events = (look.span_us / event_us).max(1.0);
        Self { log, look, from: look.from_us / event_us, pitch: f64::from(look.width - NAMES) / events }
    }

    fn x(&self, event: f32) -> f32 {
        NAMES + ((f64::from(event) - self.from) * self.pitch) as f32
    }

    fn y(&self, node: usize) -> f32 {
        (node as f32 + 0.5) * (self.look.height - AXIS) / self.log.trace.nodes().len().max(1) as f32
    }

    fn visible(&self) -> std::ops::Range<usize> {
        let last = self.from + f64::from(self.look.width - NAMES) / self.pitch;
        let count = self.log.trace.events().len();
        (self.from.ceil().max(0.0) as usize).min(count)..(last.max(0.0) as usize + 1).min(count)
    }

    fn is_chosen(&self, target: Target) -> bool {
        self.look.selection == Some(target) || self.look.hover == Some(target)
    }

    /// Draws the lanes with the states of the nodes, the events, and the terms.
    fn draw_events(&self, diagram: &mut Diagram) {
        let trace = self.log.trace;
        let before = self.visible().start.checked_sub(1).map(|last| trace.state(last).nodes);
        let mut nodes = before.unwrap_or_else(|| vec![NodeState::default(); trace.nodes().len()]);
        let newest =
            |nodes: &[NodeState]| nodes.iter().filter_map(|node| node.term).max().unwrap_or_default();
        let (mut term, mut signed) = (newest(&nodes), vec![f32::MIN; nodes.len()]);
        let left = self.x(0.0).max(NAMES);
        let mut open: Vec<Band> =
            nodes.iter().enumerate().map(|(node, state)| band(state, pt(left, self.y(node)))).collect();
        for at in self.visible() {
            let (x, node) = (self.x(at as f32), trace.events()[at].node.place());
            let role = nodes[node].role;
            trace.apply(at, &mut nodes[node]);
            let (state, now) = (&nodes[node], band(&nodes[node], pt(x, self.y(node))));
            let was = Band { from: now.from, to: now.to, ..open[node] };
            if was != now {
                diagram.bands.push(Band { to: x, ..std::mem::replace(&mut open[node], now) });
            }
            if let Some(new) = state.term.filter(|&new| new > term) {
                term = new;
                self.note_term(new, x, diagram);
            }
            let sign = self.sign(at, role, state.role);
            if sign == Sign::Noted && x - signed[node] < SIGN_PX {
                continue;
            }
            signed[node] = x;
            let chosen = at == self.log.event || self.is_chosen(Target::Event(at as u64));
            diagram.signs.push(SignMark {
                seq: at as u64,
                at: now.from,
                sign,
                hue: now.hue,
                chosen,
                dim: false,
            });
        }
        let right = self.x(trace.events().len() as f32).min(self.look.width);
        let names = short(trace.nodes(), NAME_MAX);
        diagram.lanes = names
            .into_iter()
            .zip(&open)
            .enumerate()
            .map(|(node, (name, band))| Lane {
                node: Some(NodeId(node as u32)),
                name,
                y: band.from.y,
                selected: self.is_chosen(Target::Node(NodeId(node as u32))),
                hue: band.hue,
                group: None,
            })
            .collect();
        diagram.bands.extend(open.into_iter().map(|band| Band { to: right, ..band }));
    }

    fn note_term(&self, term: Term, x: f32, diagram: &mut Diagram) {
        if diagram.ticks.last().is_none_or(|last| x - last.x >= TERM_PX) {
            diagram.ticks.push(Tick { x, label: t!("term {term}", term) });
        }
    }

    fn sign(&self, at: usize, before: Option<Role>, now: Option<Role>) -> Sign {
        let is_proof = self.log.broken.is_some_and(|broken| broken.events.contains(&at));
        match (&self.log.trace.events()[at].what, now) {
            _ if is_proof => Sign::Violated,
            (What::Crashed, _) => Sign::Crashed,
            (What::Restarted, _) => Sign::Restarted,
            (_, Some(Role::Leader)) if before != now => Sign::Won,
            (_, Some(Role::Candidate | Role::PreCandidate)) if before != now => Sign::Stood,
            _ => Sign::Noted,
        }
    }

    fn draw_messages(&self, diagram: &mut Diagram) {
        let events = self.visible();
        for at in events.clone() {
            let (id, is_end) = match self.log.trace.events()[at].what {
                What::Sent(id) => (id, false),
                What::Received(id) | What::Lost(id) => (id, true),
                _ => continue,
            };
            // If both events of a message are visible, it is drawn only once.
            let message = self.log.trace.message(id);
            let is_here = |event: Option<usize>| event.is_some_and(|event| events.contains(&event));
            if is_end || !(is_here(message.received) || is_here(message.lost)) {
                diagram.lines.extend(self.line(id, message));
            }
        }
        diagram.lines.order_by_key(|line| (line.chosen, line.weight, line.hue, line.id));
    }

    fn line(&self, id: MessageId, message: &Message) -> Option<Line> {
        let (from, to) = (message.from?, message.to?);
        let end = message.received.or(message.lost);
        let sent = message.sent.map_or_else(|| end.unwrap_or_default() as f32 - 1.0, |sent| sent as f32);
        let begin = pt(self.x(sent), self.y(from.place()));
        let place = |event: usize| pt(self.x(event as f32), self.y(to.place()));
        // The log does not show where a message was lost, or whether it can still arrive.
        let third = begin.towards(place(sent as usize + 3), 1.0 / 3.0);
        let (to, onward) = match (message.received, message.lost) {
            (Some(received), _) => (place(received), None),
            (None, Some(_)) => (third, None),
            (None, None) => (begin, Some(third)),
        };
        let glyph = glyph_of(message);
        let target = FlightId(id.0 as u64);
        Some(Line {
            id: target,
            glyph,
            from: begin,
            to,
            onward,
            lost: message.received.is_none() && message.lost.is_some(),
            hue: colour(self.log.trace.first_cluster(from), message.term),
            weight: weight(glyph),
            chosen: self.is_chosen(Target::Flight(target)),
            dim: false,
        })
    }
}

#[cfg(test)]
mod tests {
    use recraft_trace::{Source, open};

    use super::*;
    use crate::palette::Theme;

    const LOG: &str = r#"{"raft-trace":1,"nodes":["n1","n2"],"unit":"us"}
{"t":0,"node":"n1","event":"state","role":"candidate","term":1}
{"t":1,"node":"n1","event":"send","id":"a","to":"n2","type":"vote","term":1}
{"t":2,"node":"n2","event":"receive","id":"a","from":"n1","type":"vote","term":1}
{"t":3,"node":"n1","event":"send","id":"b","to":"n2","type":"append","term":1}
{"t":4,"node":"n1","event":"state","role":"leader","term":1}
"#;

    /// A diagram in which each event has 100 pixels.
    fn diagram(from: f64, events: f64) -> Diagram {
        let trace = open(&[Source { name: "log", text: LOG }]).unwrap();
        let log = Logged { trace: &trace, event: 2, share: 0.0, selected: None, broken: None };
        let look = Look {
            width: NAMES + 100.0 * events as f32,
            height: AXIS + 80.0,
            theme: Theme::Light,
            from_us: from * 10.0,
            span_us: events * 10.0,
            selection: None,
            hover: None,
            cone: None,
        };
        Diagram::of_log(&log, 10.0, &look)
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
}
