//! Adds to the nodes what the survey knows about their servers, after all events were read.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::event::Node;
use crate::read::{Notice, Records};
use crate::timeline::{CLOSE_US, joined};

/// Shows the name of a server instead of its address.
pub(in crate::read) fn label(out: &mut Records) {
    let mut labels = Vec::new();
    for (usual, label) in out.survey.labels() {
        labels.extend(out.find(usual).map(|node| (node, label.into())));
    }
    // One name among addresses is harder to read than addresses alone.
    if labels.len() < 2 {
        return;
    }
    for (node, label) in labels {
        out.label(node, label);
    }
}

/// Shows names instead of long ids, as if each machine had its own file.
pub(in crate::read) fn label_by_machine(out: &mut Records) {
    let mut machines: BTreeMap<Arc<str>, Vec<Node>> = BTreeMap::new();
    for (node, machine) in &out.machines {
        if let Some(machine) = machine {
            machines.entry(machine.clone()).or_default().push(*node);
        }
    }
    let are_several = machines.len() > 1;
    for (machine, nodes) in machines {
        let [node] = nodes[..] else { continue };
        if !is_long_id(&out.nodes.list[node.place()]) {
            continue;
        }
        if let Some(name) = out.survey.logged_name(&machine).map(Arc::from) {
            out.label(node, name);
        } else if are_several && !out.survey.is_host(&machine) {
            out.label(node, machine);
        }
    }
}

/// Whether a name is a random number, which tells a reader nothing.
pub(in crate::read) fn is_long_id(name: &str) -> bool {
    const DIGITS_MIN: usize = 12;
    name.len() >= DIGITS_MIN && name.bytes().all(|c| c.is_ascii_hexdigit())
}

/// Says so if the logs of several servers can have made two nodes of one.
pub(in crate::read) fn look_for_doubles(out: &mut Records) {
    let mut writers: BTreeSet<Node> = BTreeSet::new();
    writers.extend(out.writers.values().flatten());
    let has_node_without_log = (0..out.nodes.list.len() as u32).any(|node| !writers.contains(&Node(node)));
    if out.writers.len() > 1 && !out.nameless.is_empty() && has_node_without_log {
        out.notice(Notice::PerhapsTwice);
    }
}

/// Gives each node the times at which its server has written lines of any kind.
pub(in crate::read) fn add_signs_of_life(out: &mut Records) {
    // The times of these lines are not corrected. And a copy for each Raft group would take too much memory.
    if out.notices.contains(&Notice::ClocksDiffer) || out.survey.has_many_groups() {
        return;
    }
    for (program, nodes) in &out.writers {
        if let (Some(node), 1) = (nodes.first(), nodes.len()) {
            out.presence.lines.entry(*node).or_default().extend(out.survey.signs_of_life(*program));
        }
    }
    for lines in out.presence.lines.values_mut() {
        *lines = joined(lines.iter().copied(), CLOSE_US);
    }
}
