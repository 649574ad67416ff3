//! Random partitions, delays and losses, while clients read and write. Their pace follows the program's timeouts.

use std::hash::{BuildHasher as _, RandomState};
use std::time::Duration;

use recraft_trace::event::{Message, MessageKind, Node};

use crate::student_raft::report::progress;

use super::clients::Access;
use super::cluster::{Action, Cluster, NODES, RunResult};
use super::situations::is_vote_request;

/// A key gets so many requests. The check of a read takes time for each write of its key.
const REQUESTS_PER_KEY: usize = 200;

/// A number from 0 to 1. A run cannot be repeated anyway, because the program has its own timers.
fn uniform() -> f64 {
    (RandomState::new().hash_one(0) >> 11) as f64 / (1_u64 << 53) as f64
}

fn any_node() -> Node {
    NODES[(uniform() * NODES.len() as f64) as usize]
}

/// A time between events that happen independently.
fn exponential(mean: Duration) -> Duration {
    mean.mul_f64(-(1.0 - uniform()).ln())
}

/// About the shortest election timeout. It is measured between two elections of a node that gets no answers.
fn pace(cluster: &mut Cluster) -> RunResult<Duration> {
    cluster.connect(&[]);
    let first = cluster.wait_for_message("a node asks for votes", is_vote_request)?;
    let began = cluster.clock();
    // Its request to the other node belongs to the same election.
    cluster.run_for(Duration::from_millis(100), |_| false)?;
    cluster.wait_for_message("it asks again", |message| {
        is_vote_request(message) && message.from == first.from
    })?;
    Ok(((cluster.clock() - began) * 2 / 3).max(Duration::from_millis(200)))
}

/// Cuts off one node, if any. The other links lose 5 % of the messages, and delay 10 % for up to three timeouts.
fn set_faults(cluster: &mut Cluster, isolated: Option<Node>, pace: Duration) {
    cluster.show_links(&NODES.into_iter().filter(|node| Some(*node) != isolated).collect::<Vec<_>>());
    cluster.policy = Box::new(move |message, _| {
        if isolated.is_some() && (isolated == message.from || isolated == message.to) {
            return Action::Lose;
        }
        match uniform() {
            ..0.05 => Action::Lose,
            ..0.15 => Action::Delay(pace.mul_f64(3.0 * uniform())),
            _ => Action::Delay(exponential(pace / 20)),
        }
    });
}

pub(super) fn play(cluster: &mut Cluster, time: Duration) -> RunResult {
    let pace = pace(cluster)?;
    let began = cluster.clock();
    let mut isolated = None;
    let mut last_request = 0;
    let mut next_change = began + 3 * pace;
    set_faults(cluster, isolated, pace);
    while let Some(left) = (began + time).checked_sub(cluster.clock()) {
        progress(&format!("random faults: {} s left", left.as_secs()));
        if cluster.clock() >= next_change {
            // The cluster is whole between two partitions, so that a node that was cut off comes back.
            isolated = if isolated.is_some() { None } else { Some(any_node()) };
            set_faults(cluster, isolated, pace);
            next_change = cluster.clock() + pace.mul_f64(1.0 + 4.0 * uniform());
        }
        let access = if uniform() < 0.5 { Access::Read } else { Access::Write };
        last_request = cluster.request(any_node(), access, last_request / REQUESTS_PER_KEY);
        cluster.run_for(exponential(pace / 12).min(left), |_| false)?;
    }
    // Nodes that never have a leader cannot break most rules, so that would be no test.
    let is_append = |message: &Message| message.kind == MessageKind::Append;
    if !cluster.messages().iter().any(is_append) {
        cluster.connect(&NODES);
        cluster.wait_for_message("a leader sends AppendEntries", is_append)?;
    }
    Ok(())
}
