//! Reads counterexamples. Model checkers write them when a specification of Raft breaks a rule.
//!
//! TLC writes them with `-dumpTrace json`; Apalache and Quint write ITF. Both are one JSON document that
//! lists states. There are no messages.

use std::sync::Arc;

use serde_json::{Map, Value};

use crate::event::{Config, Entry, LoggedFacts, Position, Role, Term, Vote, What};
use crate::read::json::{self, as_text};
use crate::read::{Found, Problem, Records};

// The names that specifications give to their variables.
const ROLE: &[&str] = &["state", "role", "serverState", "leadershipState", "status"];
const TERM: &[&str] = &["currentTerm", "term", "current_term"];
const VOTE: &[&str] = &["votedFor", "vote", "voted_for"];
const LOG: &[&str] = &["log", "logs"];
const COMMIT: &[&str] = &["commitIndex", "commit", "commit_index"];

pub(crate) fn read(text: &str, out: &mut Records) -> Result<(), Problem> {
    let mut document = json::parse(text)?;
    // Since 2026, TLC puts the states into a field of their own, beside the names of the variables.
    let (outer, mut document) = match document.get_mut("counterexample") {
        Some(counterexample) => (1, counterexample.take()),
        None => (0, document),
    };
    // TLC writes pairs of a number and a state. ITF writes only the states.
    let mut states = |name, depth| match document.get_mut(name)?.take() {
        Value::Array(states) => Some((states, lines(text, name, outer, depth))),
        _ => None,
    };
    let (states, lines) = states("state", 3).or_else(|| states("states", 2)).ok_or(Problem::Other)?;
    let mut before: Vec<LoggedFacts> = Vec::new();
    for (mut state, line) in states.into_iter().zip(lines) {
        out.line.number = line;
        if let Value::Array(numbered) = &mut state {
            state = numbered.pop().unwrap_or_default();
        }
        compare(&plain(state), &mut before, out);
    }
    if out.list.is_empty() {
        return Err(Problem::Variables);
    }
    out.complete = true;
    out.durable = true;
    Ok(())
}

/// The line of each state. The states are the objects at this depth of brackets in a field. The field can be
/// inside of `outer` other objects.
fn lines(text: &str, field: &str, outer: u32, depth: u32) -> Vec<u32> {
    let mut lines = Vec::new();
    let mut line = 1;
    let mut open = 0;
    let mut quote = None;
    let mut name = "";
    let mut bytes = text.bytes().enumerate();
    while let Some((place, byte)) = bytes.next() {
        match (byte, quote) {
            (b'\n', _) => line += 1,
            (b'"', None) => quote = Some(place + 1),
            (b'"', Some(start)) => {
                if open == outer + 1 {
                    name = &text[start..place];
                }
                quote = None;
            }
            (b'\\', Some(_)) => _ = bytes.next(),
            (b'{' | b'[', None) => {
                if byte == b'{' && open == outer + depth && name == field {
                    lines.push(line);
                }
                open += 1;
            }
            (b'}' | b']', None) => open -= 1,
            _ => {}
        }
    }
    lines
}

/// Adds an event for each node that has changed.
fn compare(state: &Value, before: &mut Vec<LoggedFacts>, out: &mut Records) {
    // Each variable has a value for each node, or one variable has a record for each node.
    let terms = variable(state, TERM);
    let Some(nodes) = terms.or_else(|| records(state)) else { return };
    let names = names(nodes);
    let voters = out.nodes(names.iter().map(String::as_str));
    let config = Arc::new(Config { voters, ..Config::default() });
    for name in &names {
        let facts = facts(
            &|variables| match terms {
                Some(_) => at(variable(state, variables)?, name),
                None => variable(at(nodes, name)?, variables),
            },
            &config,
            out,
        );
        let node = out.node(name);
        if before.len() <= node.place() {
            before.resize(node.place() + 1, LoggedFacts::default());
        }
        let old = std::mem::replace(&mut before[node.place()], facts.clone());
        if old != facts {
            // Specifications have no event for a restart. But a restart sets the commit index back to 0.
            let restarted = facts.commit == Some(0) && old.commit > Some(0);
            *out.push(node, Found::Other(if restarted { What::Restarted } else { What::Changed })) = facts;
        }
    }
}

/// ITF writes numbers, sets, maps and tuples as objects. This turns them into plain JSON.
fn plain(value: Value) -> Value {
    match value {
        Value::Array(items) => items.into_iter().map(plain).collect(),
        Value::Object(mut fields) => {
            if let Some(number) = fields.get("#bigint").and_then(Value::as_str) {
                return number.parse::<i64>().map_or(Value::Null, Value::from);
            }
            if let Some(items) = fields.remove("#tup").or_else(|| fields.remove("#set")) {
                return plain(items);
            }
            if let Some(Value::Array(pairs)) = fields.remove("#map") {
                fields = Map::new();
                for pair in pairs {
                    if let [key, value] = json::items(Some(&pair)) {
                        fields.insert(as_text(&plain(key.clone())).to_string(), value.clone());
                    }
                }
            }
            for value in fields.values_mut() {
                *value = plain(value.take());
            }
            Value::Object(fields)
        }
        other => other,
    }
}

/// The variable with a record for each node.
fn records(state: &Value) -> Option<&Value> {
    let has_term =
        |records: &Value, name: &String| at(records, name).and_then(|it| variable(it, TERM)).is_some();
    state.as_object()?.values().find(|records| {
        let names = names(records);
        !names.is_empty() && names.iter().all(|name| has_term(records, name))
    })
}

fn variable<'a>(state: &'a Value, names: &[&str]) -> Option<&'a Value> {
    // Quint puts the names of modules before the names of variables.
    let is = |field: &str, name: &str| field.rsplit("::").next() == Some(name);
    let state = state.as_object()?;
    names.iter().find_map(|name| state.iter().find(|(field, _)| is(field, name)).map(|(_, value)| value))
}

/// The names of the nodes. TLC writes a function from 1, 2, … as a list.
fn names(values: &Value) -> Vec<String> {
    match values {
        Value::Object(fields) => fields.keys().cloned().collect(),
        _ => (1..=json::items(Some(values)).len()).map(|number| number.to_string()).collect(),
    }
}

/// The value for a node.
fn at<'a>(values: &'a Value, node: &str) -> Option<&'a Value> {
    values.get(node).or_else(|| values.get(node.parse::<usize>().ok()?.checked_sub(1)?))
}

fn facts<'a>(of: &dyn Fn(&[&str]) -> Option<&'a Value>, config: &Arc<Config>, out: &Records) -> LoggedFacts {
    let role = of(ROLE).and_then(|role| {
        let mut role = as_text(role.get("tag").unwrap_or(role)).to_string();
        role.make_ascii_lowercase();
        let roles = [
            ("precandidate", Role::PreCandidate),
            ("candidate", Role::Candidate),
            ("leader", Role::Leader),
            ("follower", Role::Follower),
        ];
        roles.iter().find(|(name, _)| role.contains(name)).map(|&(_, role)| role)
    });
    let vote = of(VOTE).map(|vote| {
        let vote = match vote.get("value") {
            Some(value) if vote.get("tag").is_some() => as_text(value),
            _ => as_text(vote),
        };
        out.find(&vote).filter(|node| config.voters.contains(node)).map_or(Vote::NotYet, Vote::For)
    });
    let log = of(LOG).map(|log| {
        let entry = |(index, name): (u64, String)| {
            let entry = at(log, &name).unwrap_or(&Value::Null);
            let value = json::field(entry, &["value", "cmd", "command"]).map(as_text);
            Entry { index, term: json::term(entry, &["term", "t"]), value }
        };
        (1..).zip(names(log)).map(entry).collect::<Vec<Entry>>()
    });
    let last = log
        .as_ref()
        .map(|log| Position { index: log.len() as u64, term: log.last().and_then(|entry| entry.term) });
    LoggedFacts {
        role,
        vote,
        last,
        term: of(TERM).and_then(json::unsigned).map(Term::new),
        log: log.unwrap_or_default(),
        commit: of(COMMIT).and_then(json::unsigned),
        config: Some(Some(config.clone())),
        ..LoggedFacts::default()
    }
}
