//! Reports about the log of another cluster, with the same fields as those about a run.

use recraft_trace::Change;
use recraft_trace::event::{Cluster, Config, Node, Role, What};
use recraft_trace::state::NodeState;

use super::Level;
use super::report::EVENTS_MAX;
use crate::browser::Value;
use crate::log_session::{EVENT_US, LogSession};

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
        let config = config_of(&inside);
        Value::Record(vec![
            ("id", Value::text(cluster.map_or("c1", |cluster| log.trace.cluster(cluster)))),
            ("epoch", Value::count(term.epoch.into())),
            ("term", Value::count(term.term)),
            ("members", Value::names(config.members().into_iter().map(|node| log.trace.name(node)))),
            ("quorum", Value::count(config.quorum() as u64)),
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

/// The configuration of the node that knows best: the leader of the highest term. If the log has none, all nodes vote, except
/// learners and spares.
fn config_of(nodes: &[(Node, &NodeState)]) -> Config {
    let knowing = nodes.iter().map(|(_, state)| state).filter(|state| state.config.is_some());
    let best = knowing.max_by_key(|state| (state.term, state.role == Some(Role::Leader), state.commit));
    if let Some(config) = best.and_then(|state| state.config.as_deref()) {
        return config.clone();
    }
    let voters =
        nodes.iter().filter(|(_, state)| !matches!(state.role, Some(Role::Learner | Role::NotMember)));
    Config { voters: voters.map(|(node, _)| *node).collect(), ..Config::default() }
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

#[cfg(test)]
mod tests {
    use recraft_session::{Action, Travel};

    use super::*;
    use crate::log_session::log_of;

    /// The members and the quorum that are reported for three nodes and a learner. `more` has further fields of the leader.
    fn reported(more: &str) -> [Value; 2] {
        let text = format!(
            r#"{{"raft-trace":1,"nodes":["a","b","c","d"]}}
{{"node":"a","event":"state","role":"leader","term":1{more}}}
{{"node":"d","event":"state","role":"learner","term":1}}
"#
        );
        let mut session = LogSession::new(log_of(&[("run.jsonl", &text)]));
        session.act(&Action::Travel(Travel::Head));
        let field =
            |fields: &[(&str, Value)], name| fields.iter().find(|field| field.0 == name).unwrap().1.clone();
        let Value::List(clusters) = field(&fields(&session), "clusters") else { panic!("no list") };
        let Value::Record(cluster) = &clusters[0] else { panic!("no record") };
        [field(cluster, "members"), field(cluster, "quorum")]
    }

    #[test]
    fn members_and_quorum_follow_the_configuration_and_leave_learners_out() {
        for (more, members, quorum) in [
            ("", "abc", 2),
            (r#","config":{"voters":["a","b","c"],"learners":["d"]}"#, "abc", 2),
            (r#","config":{"voters":["a","b","c"],"quorum":3}"#, "abc", 3),
            (r#","config":{"voters":["a"]}"#, "a", 1),
        ] {
            assert_eq!(reported(more), [Value::names(members.chars()), Value::count(quorum)], "{more}");
        }
    }
}
