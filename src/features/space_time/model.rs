//! The text beside the space-time diagram, and the same time range in words.

use recraft_explain::glyph::Glyph;
use recraft_explain::words::lists::duration;
use recraft_explain::words::{Importance, messages};
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::types::ClusterId;
use recraft_scene::spacetime::diagram::{Weight, weight};
use recraft_scene::spacetime::involves;
use recraft_session::past::place_of;
use recraft_session::{Selection, Session};
use recraft_sim::flight::Endpoint;
use recraft_sim::order::Order;
use recraft_sim::traffic::{End, Sent};

use crate::log_session::{EVENT_US, LogSession};

/// How many lines the list has at most.
const LINES_MAX: usize = 60;

#[derive(Clone, Debug, PartialEq)]
pub struct SpaceTime {
    /// How much time is shown.
    pub span: String,
    /// Whether the diagram follows the present.
    pub follows: bool,
    pub lanes: usize,
    /// The clusters among which the user can choose, and the one that is shown.
    pub clusters: Vec<ClusterId>,
    pub cluster: Option<ClusterId>,
    /// Whether the diagram can also be described in words. The lines of a log are beside it.
    pub has_words: bool,
    /// The diagram in words. `None` unless the user asks for it, because it changes with almost every event.
    pub words: Option<Words>,
}

/// What happened in the time range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Words {
    /// The last [`LINES_MAX`] events and messages, oldest first.
    pub lines: Vec<Line>,
    /// How many older ones are left out.
    pub more: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub at_us: u64,
    pub text: String,
    /// The item that the line selects.
    pub target: Selection,
}

impl SpaceTime {
    pub fn of(session: &Session) -> Self {
        let world = session.world();
        let window = &session.past().window;
        let nodes = world.servers().count();
        let clients = usize::from(world.clients().next().is_some());
        Self {
            span: duration(window.span_us as u64),
            follows: window.follows(),
            lanes: session.nodes_of_diagram().map_or(nodes, |shown| nodes.min(shown.len() + 1)) + clients,
            clusters: session.clusters_for_diagram().iter().map(|view| view.cluster).collect(),
            cluster: session.cluster_of_diagram().map(|view| view.cluster),
            has_words: true,
            words: window.in_words.then(|| Words::of(session)),
        }
    }

    pub fn of_log(shown: &LogSession) -> Self {
        let window = shown.window();
        let events = (shown.window().span_us / EVENT_US as f64).round() as u64;
        Self {
            span: tn!(events, "{count} event", "{count} events"),
            follows: window.follows(),
            lanes: shown.log.trace.nodes().len(),
            clusters: Vec::new(),
            cluster: None,
            has_words: false,
            words: None,
        }
    }
}

impl Words {
    fn of(session: &Session) -> Self {
        let world = session.world();
        let window = &session.past().window;
        let now_us = world.now_us();
        let from_us = window.begins_us(now_us).max(0.0);
        let to_us = (from_us + window.span_us) as u64;
        let mut lines: Vec<Line> = Vec::new();
        let nodes = session.nodes_of_diagram();
        let has_lane = |end| match (end, &nodes) {
            (Some(Endpoint::Node(node)), Some(nodes)) => nodes.contains(node),
            _ => true,
        };
        let told = session.feed().lines.iter().filter(|line| has_lane(place_of(&line.event)));
        let told = told.filter(|line| line.importance != Importance::Detail || line.is_loss());
        lines.extend(told.filter(|line| (from_us as u64..=to_us).contains(&line.event.at_us)).map(|line| {
            Line {
                at_us: line.event.at_us,
                text: line.sentence().text.clone(),
                target: Selection::Event(line.event.seq),
            }
        }));
        let sent = world.traffic().since(from_us as u64).take_while(|sent| sent.at.us <= to_us);
        let sent = sent.filter(|sent| nodes.as_ref().is_none_or(|nodes| involves(sent, nodes)));
        let player = sent.filter(|sent| weight(Glyph::of(&sent.cargo)) != Weight::Routine);
        lines.extend(player.map(|sent| Line {
            at_us: sent.at.us,
            text: String::new(),
            target: Selection::Flight(sent.id),
        }));
        lines.order_by_key(|line| (line.at_us, line.target));
        let more = lines.len().saturating_sub(LINES_MAX);
        lines.drain(..more);
        for line in &mut lines {
            if let Selection::Flight(id) = line.target
                && let Some(sent) = world.traffic().get(id)
            {
                line.text = words_of(sent, session.names());
            }
        }
        Self { lines, more }
    }
}

/// Describes a message in one line.
fn words_of(sent: &Sent, names: &NodeNames) -> String {
    let end = match sent.end {
        Some(End::Arrived(at)) => t!("arrives after {duration}", duration = duration(at.us - sent.at.us)),
        Some(End::Lost { .. }) => t!("is lost").to_owned(),
        None => t!("is on its way").to_owned(),
    };
    let title = messages::name(&sent.cargo);
    t!(
        "{message} {number}, {from} to {to}: {end}",
        message = title,
        number = sent.id,
        from = messages::end(sent.from, names),
        to = messages::end(sent.to, names),
        end
    )
}
