//! Reports about the log of another cluster, with the same fields as those about a run.

use recraft_trace::Change;
use recraft_trace::event::{Cluster, Node, Role, What};
use recraft_trace::state::NodeState;

use crate::browser::Value;
use crate::session::LogSession;
use crate::session::log::EVENT_US;

use super::Level;
use super::report::EVENTS_MAX;

/// What the log shows at this moment. A log has no seed and no hash.
pub fn fields(shown: &LogSession) -> Vec<(&'static str, Value)> {
    let log = &shown.log;
    let event = shown.event();
    let state = log.trace.state(event);
    let clusters = (0..log.trace.clusters().len() as u32).map(|number| Some(Cluster(number)));
    let clusters: Vec<_> = if log.trace.clusters().is_empty() { vec![None] } else { clusters.collect() };
    let nodes = || log.nodes().zip(&state.nodes);
    let of = |cluster: Option<Cluster>| {
        let inside: Vec<(Node, &NodeState)> =
            nodes().filter(|(_, state)| cluster.is_none() || state.cluster == cluster).collect();
        let leaders = inside.iter().filter(|(_, state)| state.role == Some(Role::Leader));
        let leader = leaders.max_by_key(|(_, state)| state.term).map(|(node, _)| *node);
        let term = inside.iter().filter_map(|(_, state)| state.term).max().unwrap_or_default();
        Value::Record(vec![
            ("id", Value::text(cluster.map_or("c1", |cluster| log.trace.cluster(cluster)))),
            ("epoch", Value::count(term.epoch.into())),
            ("term", Value::count(term.term)),
            ("members", Value::names(inside.iter().map(|(node, _)| log.trace.name(*node)))),
            ("quorum", Value::count(inside.len() as u64 / 2 + 1)),
            ("leader", Value::name(leader.map(|node| log.trace.name(node)))),
            ("commit", Value::count(inside.iter().filter_map(|(_, state)| state.commit).max().unwrap_or(0))),
            ("keys", Value::text("")),
            ("ended", Value::Flag(false)),
        ])
    };
    let node = |(node, state): (Node, &NodeState)| {
        let term = state.term.unwrap_or_default();
        Value::Record(vec![
            ("id", Value::text(log.trace.name(node))),
            ("up", Value::Flag(state.up != Some(false))),
            ("role", Value::text(role(state))),
            ("cluster", Value::name(state.cluster.map(|cluster| log.trace.cluster(cluster)))),
            ("epoch", Value::count(term.epoch.into())),
            ("term", Value::count(term.term)),
            ("commit", Value::count(state.commit.unwrap_or(0))),
        ])
    };
    let broken = recraft_trace::rules::broken(&log.findings).filter(|broken| broken.at() <= event);
    vec![
        ("seed", Value::text("")),
        ("clusters", Value::List(clusters.into_iter().map(of).collect())),
        ("nodes", Value::List(nodes().map(node).collect())),
        ("violations", Value::names(broken.map(|broken| &broken.what))),
        ("notices", Value::names(recraft_trace::words::notices(&log.trace).into_iter())),
        ("hash", Value::text("")),
        ("line", Value::count(log.line_of(event).number.into())),
        ("text", Value::text(log.said(event))),
    ]
}

fn role(state: &NodeState) -> &'static str {
    match (state.up, state.role) {
        (Some(false), _) => "down",
        (_, Some(Role::Leader)) => "leader",
        (_, Some(Role::Candidate)) => "candidate",
        (_, Some(Role::PreCandidate)) => "pre-candidate",
        (_, Some(Role::Follower)) => "follower",
        (_, Some(Role::Learner)) => "learner",
        (_, Some(Role::NotMember)) => "spare",
        (_, None) => "unknown",
    }
}

/// The events of this level after the event number `after`, oldest first. The first event has number 1.
pub fn happenings(shown: &LogSession, after: u64, level: Level) -> Vec<Value> {
    let now = shown.event() as u64 + 1;
    let first = after.max(now.saturating_sub(EVENTS_MAX as u64));
    let events = (first as usize..now as usize).map(|event| self::event(shown, event));
    events.filter(|(is_major, _)| *is_major || level == Level::All).map(|(_, event)| event).collect()
}

/// An event, and whether it is important.
fn event(shown: &LogSession, at: usize) -> (bool, Value) {
    let log = &shown.log;
    let trace = &shown.log.trace;
    let event = &trace.events()[at];
    let (kind, name) = match (&event.what, trace.change(at)) {
        (What::Crashed, _) => ("fault", "crashed"),
        (What::Restarted, _) => ("fault", "restarted"),
        (What::Lost(_), _) => ("fault", "message-lost"),
        (What::Asked(_), _) => ("client", "client-asked"),
        (What::Answered(_), _) => ("client", "client-answered"),
        (What::Sent(_), _) => ("log", "message-sent"),
        (What::Received(_), _) => ("log", "message-received"),
        (_, Change::Role(Role::Leader)) => ("election", "became-leader"),
        (_, Change::Role(Role::Candidate | Role::PreCandidate)) => ("election", "stood-for-election"),
        (_, Change::Role(_)) => ("election", "stepped-down"),
        (_, Change::Vote(_)) => ("election", "vote-granted"),
        (_, Change::Leader(_)) => ("election", "followed"),
        (_, Change::Term(_)) => ("election", "term-changed"),
        (_, Change::ShorterLog { .. }) => ("log", "truncated"),
        (_, Change::LongerLog(_)) => ("log", "appended"),
        (_, Change::Commit(_)) => ("commit", "committed"),
        (_, Change::Config) => ("members", "configuration-changed"),
        (_, Change::None) => ("log", "noted"),
    };
    let is_major = matches!(name, "became-leader" | "crashed" | "restarted")
        || log.verdict().is_some_and(|broken| broken.at() == at);
    let node = trace.name(event.node);
    let fields = vec![
        ("seq", Value::count(at as u64 + 1)),
        ("ms", Value::ms(at as u64 * EVENT_US)),
        ("kind", Value::text(kind)),
        ("name", Value::text(name)),
        ("node", Value::text(node)),
        ("epoch", Value::count_of(event.facts.term.map(|term| term.epoch))),
        ("term", Value::count_of(event.facts.term.map(|term| term.term))),
        ("client", Value::Nothing),
        ("text", Value::Text(log.said(at))),
        ("milestone", Value::Flag(is_major)),
        ("nodes", Value::names([node].into_iter())),
        ("cluster", Value::name(event.facts.cluster.map(|cluster| trace.cluster(cluster)))),
    ];
    (is_major, Value::Record(fields))
}
