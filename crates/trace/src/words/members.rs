//! Which members answer at the end of a log.

use std::collections::{BTreeMap, BTreeSet};

use recraft_words::{t, tn};

use crate::event::{Cause, Connection, Event, Kind, Node, What};
use crate::read::Format;
use crate::trace::Trace;

/// A node that works responds within this time.
const PATIENCE_US: u64 = 1_000_000;

/// What the log shows about the members, from the last change of the leader on.
#[derive(Default)]
struct Members {
    /// The last event that shows that a node runs.
    heard: BTreeMap<Node, usize>,
    /// The nodes that were asked for their vote.
    asked: BTreeSet<Node>,
    /// The last event that shows that a node cannot be reached, or has stopped.
    missed: BTreeMap<Node, usize>,
    /// Whether a connection is lost in the last moment of the log.
    has_late_loss: bool,
}

impl Members {
    fn since(trace: &Trace, from: usize) -> Self {
        let mut members = Self::default();
        let end_us = trace.events().last().and_then(|last| last.time_us);
        let has_time_left = |event: &Event| {
            end_us.zip(event.time_us).is_some_and(|(end, asked)| end.saturating_sub(asked) >= PATIENCE_US)
        };
        // A periodic check can still complain for some seconds after the connection is back.
        let mut connected = BTreeSet::new();
        for (at, event) in trace.events().iter().enumerate() {
            match event.facts.connection {
                Some(Connection::Opened(peer)) => _ = connected.insert((event.node, peer)),
                Some(Connection::Lost(peer) | Connection::Closed(peer)) => {
                    _ = connected.remove(&(event.node, peer))
                }
                _ if event.what == What::Restarted => connected.retain(|(node, _)| *node != event.node),
                _ => {}
            }
            if event.what == What::Crashed {
                members.missed.insert(event.node, at);
                continue;
            }
            if let Some((Cause::NoConnection, Some(peer))) = event.facts.cause
                && !connected.contains(&(event.node, peer))
            {
                match event.facts.connection {
                    // The logs of a cluster often end because its servers are stopped, one after the other.
                    Some(_) if !has_time_left(event) => members.has_late_loss = true,
                    // A member that has failed before the last change, and has logged nothing since, is still missing.
                    Some(_) => _ = members.missed.insert(peer, at),
                    None if at >= from => _ = members.missed.insert(peer, at),
                    None => {}
                }
            }
            members.heard.insert(event.node, at);
            if let Some(Connection::Opened(peer)) = event.facts.connection {
                members.heard.insert(peer, at);
            }
            match event.what {
                What::Received(id) => members.heard.extend(trace.message(id).from.map(|sender| (sender, at))),
                What::Sent(id) if at >= from && has_time_left(event) => {
                    let message = trace.message(id);
                    if matches!(message.kind, Kind::Vote | Kind::PreVote) {
                        members.asked.extend(message.to);
                    }
                }
                _ => {}
            }
        }
        members
    }
}

/// Says how many members answer from this event on, as far as the log shows it. Returns the names of the others.
pub(super) fn silent(trace: &Trace, from: usize, said: &mut Vec<String>) -> Vec<String> {
    let Members { heard, asked, mut missed, has_late_loss } = Members::since(trace, from);
    let is_production = trace.format == Format::Production;
    if !is_production {
        // A test stops its nodes on purpose.
        missed.retain(|_, event| trace.events()[*event].what != What::Crashed);
    }
    let is_heard = |node: &Node| heard.get(node).is_some_and(|event| *event >= from);
    let is_silent =
        |node: &&Node| missed.get(node) > heard.get(node) || (asked.contains(node) && !is_heard(node));
    let voters = trace.last_state().nodes.iter().filter_map(|node| Some((node.event, node.config.as_ref()?)));
    // A node that has just started knows only a part of the members, so the largest list counts among equally new ones.
    let config = voters.max_by_key(|(event, config)| (*event >= Some(from), config.voters.len()));
    let mut all = BTreeSet::new();
    match config {
        Some((_, config)) => all.extend(config.voters.iter().copied()),
        None => {
            all.extend(heard.keys().filter(|node| is_heard(node)).chain(&asked).chain(missed.keys()).copied())
        }
    }
    if all.len() < 2 {
        return Vec::new();
    }
    let silent: Vec<String> =
        all.iter().filter(is_silent).map(|node| trace.full_name(*node).to_owned()).collect();
    if !silent.is_empty() {
        said.push(tn!(
            silent.len(),
            "{count} of {members} known members does not answer: {nodes}.",
            "{count} of {members} known members do not answer: {nodes}.",
            members = all.len(),
            nodes = silent.join(", ")
        ));
    } else if config.is_some() && all.iter().all(is_heard) && !has_late_loss && is_production {
        said.push(t!("All {members} members answer.", members = all.len()));
    }
    silent
}
