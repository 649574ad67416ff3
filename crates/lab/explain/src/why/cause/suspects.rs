//! Finds the settings that can have delayed a subject: slow or lossy links, clocks, timers and changed rules.
//!
//! The state shows that such a setting is in the way of a quorum or a timer, but not what it costs. So it is only a *suspect*, and
//! becomes a cause when a replay without it is faster. The rules here are still narrow, because any replay can differ by chance.

use recraft_protocol::node::{Node, Role};
use recraft_protocol::settings::Timing;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_rules::book::{Line, Rulebook};
use recraft_sim::client::PATIENCE_US;
use recraft_sim::environment::{LinkSetup, Site};
use recraft_sim::event::What;
use recraft_sim::flight::{Endpoint, Loss};
use recraft_sim::setup::NetworkSetup;
use recraft_sim::steps::{Phase, Reconfiguration};
use recraft_sim::world::{USUAL_PPM, World};

use super::{Cause, Links, cuts, cuts_among, has_slow_disk, has_slow_write, of_absent_voters, voters};

/// What can delay these clusters at present. They are several in a merge.
pub(in crate::why) fn of_clusters(clusters: &[ClusterId], events: &[&What], world: &World) -> Vec<Cause> {
    let mut suspects = of_rules(world);
    let latency = world.network().latency;
    if latency.max_us > NetworkSetup::default().latency.max_us {
        suspects.push(Cause::Latency { links: Links::All, latency });
    }
    let nodes = clusters.iter().fold(NodeSet::new(), |all, &cluster| all.union(&voters(cluster, world)));
    let is_voter = |end| matches!(end, Endpoint::Node(node) if nodes.contains(node));
    let losses = of_losses(events, world, |from, to| is_voter(from) && is_voter(to));
    let has_lost_message = !losses.is_empty();
    suspects.extend(losses);
    for &cluster in clusters {
        let phase = Phase::of(world, cluster);
        match phase.working_leader() {
            None => {
                suspects.extend(of_timers(cluster, world));
                suspects.extend(of_links_to_rivals(cluster, world));
                suspects.extend(of_hidden_cuts(cluster, world));
            }
            // An absent voter could have made up for the loss.
            Some(leader) if has_lost_message => {
                let contacts = world.contacts(leader).map(Node::id).collect();
                suspects.extend(of_absent_voters(leader, &voters(cluster, world), &contacts, world));
            }
            Some(_) => {}
        }
        suspects.extend(of_needed_links(cluster, phase, &nodes, world));
    }
    suspects
}

/// What can delay the messages between a client and the node that it asks.
pub(in crate::why) fn of_client(
    client: ClientId,
    node: NodeId,
    events: &[&What],
    world: &World,
) -> Vec<Cause> {
    let (client, node) = (Endpoint::Client(client), Endpoint::Node(node));
    let mut suspects = of_losses(events, world, |from, to| from == client || to == client);
    suspects.extend(slow_links(client, node, world));
    suspects.extend(slow_links(node, client, world));
    let us = world.environment().patience_us;
    if us != PATIENCE_US {
        suspects.push(Cause::ClientTimeout { us });
    }
    suspects
}

fn rulebook(world: &World) -> Rulebook {
    Rulebook::of(world.settings(), world.changed_rules().map(|code| &**code))
}

fn of_rules(world: &World) -> Vec<Cause> {
    let book = rulebook(world);
    let mut suspects: Vec<Cause> = book.off.iter().map(Cause::LineOff).collect();
    if !book.edited.is_empty() {
        suspects.push(Cause::EditedRules);
    }
    suspects
}

/// The settings by which the messages among these events were lost, as far as their ends matter.
fn of_losses(events: &[&What], world: &World, matters: impl Fn(Endpoint, Endpoint) -> bool) -> Vec<Cause> {
    let mut suspects = Vec::new();
    for what in events {
        if let What::MessageLost { from, to, why: Loss::Chance, .. } = **what
            && matters(from, to)
        {
            suspects.extend(lossy_links(from, to, world));
        }
    }
    suspects
}

/// The cuts that would keep nodes away even if they had not crashed. Unless a replay leaves both out, the crashes seem harmless.
fn of_hidden_cuts(cluster: ClusterId, world: &World) -> Vec<Cause> {
    let voters = voters(cluster, world);
    let visible = cuts(&voters, None, world);
    let mut hidden = cuts_among(&voters, None, world);
    hidden.retain(|cause| !visible.contains(cause));
    hidden
}

/// The timers that decide when a cluster loses its leader, and when it gets the next one.
fn of_timers(cluster: ClusterId, world: &World) -> Vec<Cause> {
    let mut suspects = Vec::new();
    let timing = world.settings().timing;
    let off = rulebook(world).off;
    // The switches of these two lines change the timers.
    let is_named_by_line = off.contains(Line::RandomTimeout) || off.contains(Line::Heartbeats);
    if !is_named_by_line && timing != (Timing { retry_us: timing.retry_us, ..Timing::default() }) {
        suspects.push(Cause::Timing(timing));
    }
    for node in active_voters(cluster, world).map(Node::id) {
        let second_us = world.by_clock(node, USUAL_PPM.into());
        if second_us != u64::from(USUAL_PPM) {
            suspects.push(Cause::Clock { node, second_us });
        }
        let timeout = world.settings_of(node).timing.election;
        if timeout != timing.election {
            suspects.push(Cause::ElectionTimeout { node, timeout });
        }
    }
    suspects
}

/// The links on which heartbeats of the last leader can have been lost, or too late for a node that now asks for votes.
fn of_links_to_rivals(cluster: ClusterId, world: &World) -> Vec<Cause> {
    let Some(tenure) = world.steps().tenure(cluster) else { return Vec::new() };
    if world.active_nodes().all(|node| node.id() != tenure.leader) {
        return Vec::new();
    }
    let mut suspects = Vec::new();
    for rival in active_voters(cluster, world) {
        let asks_for_votes = matches!(rival.role(), Role::Candidate { .. } | Role::PreCandidate { .. });
        if !asks_for_votes || rival.id() == tenure.leader || !world.can_reach(tenure.leader, rival.id()) {
            continue;
        }
        let (from, to) = (Endpoint::Node(tenure.leader), Endpoint::Node(rival.id()));
        suspects.extend(lossy_links(from, to, world));
        let timing = world.settings_of(rival.id()).timing;
        let latency = world.environment().way(from, to, world.network()).latency;
        if timing.heartbeat_us + latency.max_us >= world.by_clock(rival.id(), timing.election.min_us) {
            suspects.extend(slow_links(from, to, world));
        }
    }
    suspects
}

/// The slow or lossy links that a cluster cannot do without in this phase. `nodes` also has the partners of a merge.
fn of_needed_links(cluster: ClusterId, phase: Phase, nodes: &NodeSet, world: &World) -> Vec<Cause> {
    let environment = world.environment();
    if environment.links.is_empty() && environment.between_regions == LinkSetup::default() {
        return Vec::new();
    }
    let mut suspects = Vec::new();
    match phase {
        Phase::Transfer { leader, to } => suspects.extend(poor_links(leader, to, world)),
        // Votes and data pass between the clusters of a merge.
        Phase::Exchange | Phase::Reconfiguring { step: Reconfiguration::Promised, .. } => {
            for node in nodes.iter() {
                for other in world.contacts(node).map(Node::id).filter(|&other| nodes.contains(other)) {
                    suspects.extend(poor_links(node, other, world));
                }
            }
        }
        _ => {}
    }
    // Without a leader, any voter can be the next candidate.
    let leader = phase.working_leader();
    let members = voters(cluster, world);
    for node in world.active_nodes() {
        if leader.map_or(members.contains(node.id()), |leader| leader == node.id()) {
            suspects.extend(of_slow_quorum(node, world));
        }
    }
    suspects
}

/// The slow or lossy links without which a node has no quorum, and the disks and faults that keep its other voters away.
fn of_slow_quorum(node: &Node, world: &World) -> Vec<Cause> {
    let quorum = if node.is_leader() { node.commit_quorum() } else { node.election_quorum() };
    let voters = quorum.voters();
    let contacts = voters.intersection(&world.contacts(node.id()).map(Node::id).collect());
    let mut suspects = Vec::new();
    let mut quick = NodeSet::new();
    for voter in contacts.iter() {
        let links = poor_links(node.id(), voter, world);
        if links.is_empty() && !has_slow_disk(voter, world) {
            quick.insert(voter);
        }
        suspects.extend(links);
    }
    if suspects.is_empty() || quorum.is_met_by(&quick) || !quorum.is_met_by(&contacts) {
        return Vec::new();
    }
    let disks: NodeSet = contacts.iter().filter(|&voter| has_slow_write(voter, world)).collect();
    if !disks.is_empty() {
        suspects.push(Cause::SlowDisks(disks));
    }
    suspects.extend(of_absent_voters(node.id(), &voters, &contacts, world));
    suspects
}

fn active_voters(cluster: ClusterId, world: &World) -> impl Iterator<Item = &Node> {
    let voters = voters(cluster, world);
    world.active_nodes().filter(move |node| voters.contains(node.id()))
}

/// The settings that make the links between two nodes worse than the rest of the network.
fn poor_links(one: NodeId, other: NodeId, world: &World) -> Vec<Cause> {
    if one == other {
        return Vec::new();
    }
    let mut causes = Vec::new();
    for [from, to] in [[one, other], [other, one]].map(|ends| ends.map(Endpoint::Node)) {
        causes.extend(slow_links(from, to, world));
        causes.extend(lossy_links(from, to, world));
    }
    causes.retain(|cause| !matches!(cause, Cause::Loss { links: Links::All, .. }));
    causes
}

/// The setting that makes a message between two ends slower than in the rest of the network.
fn slow_links(from: Endpoint, to: Endpoint, world: &World) -> Option<Cause> {
    let latency = world.environment().way(from, to, world.network()).latency;
    if latency.max_us <= world.network().latency.max_us {
        return None;
    }
    let links = links_with(from, to, world, |setup| setup.latency == Some(latency));
    Some(Cause::Latency { links, latency })
}

/// The setting by which a message between two ends can be lost.
pub(super) fn lossy_links(from: Endpoint, to: Endpoint, world: &World) -> Option<Cause> {
    let ppm = world.environment().way(from, to, world.network()).loss_ppm;
    if ppm == 0 {
        return None;
    }
    Some(Cause::Loss { links: links_with(from, to, world, |setup| setup.loss_ppm == Some(ppm)), ppm })
}

/// The links, as the user has set them, from which a message between two ends gets a value.
fn links_with(from: Endpoint, to: Endpoint, world: &World, has_value: impl Fn(LinkSetup) -> bool) -> Links {
    let environment = world.environment();
    let region = |end| match end {
        Endpoint::Node(node) => environment.region_of(node).map(|region| &region.name),
        Endpoint::Client(_) => environment.clients.as_ref(),
        Endpoint::Manager => None,
    };
    let has_end = |site: &Site, end| match site {
        Site::Node(node) => end == Endpoint::Node(*node),
        Site::Region(name) => region(end) == Some(name),
    };
    for link in &environment.links {
        if has_end(&link.from, from) && has_end(&link.to, to) && has_value(link.setup) {
            let both = link.from != link.to && has_value(environment.link(&link.to, &link.from));
            return Links::Between { from: link.from.clone(), to: link.to.clone(), both };
        }
    }
    let crosses_regions = matches!((region(from), region(to)), (Some(here), Some(there)) if here != there);
    if crosses_regions && has_value(environment.between_regions) { Links::BetweenRegions } else { Links::All }
}
