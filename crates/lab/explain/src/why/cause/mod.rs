//! What holds a cluster or a client up: the fault, the vote or the step of the protocol with which an answer begins.
//!
//! A fault counts only while it takes a leader or a quorum away. A node that is down beside a working quorum causes nothing.
//! These rules find facts. Whether a fault has an effect is left to replays, which leave it out (`removal`).

mod list;
mod removal;
pub(super) mod suspects;

use recraft_checks::lineage::ClusterRecord;
use recraft_protocol::config::{AbortReason, Stage};
use recraft_protocol::io::Refusal;
use recraft_protocol::message::Body;
use recraft_protocol::node::Node;
use recraft_protocol::observation::StepDown;
use recraft_protocol::quorum::majority;
use recraft_protocol::settings::{Delay, Timing};
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, NodeId, NodeSet};
use recraft_rules::book::Line;
use recraft_sim::environment::Site;
use recraft_sim::flight::{Cargo, Endpoint};
use recraft_sim::order::Order;
use recraft_sim::server::Server;
use recraft_sim::steps::phase::{contenders, is_in_later_term, is_stranded, latest_leader};
use recraft_sim::steps::{Phase, Reconfiguration, TenureEnd};
use recraft_sim::world::World;

use super::lacks_quorum;

pub(super) use list::Causes;

/// Something that is true at the time of its line, and that the subject of the question waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The latest leader of its cluster has crashed in office, and is still down.
    LeaderDown {
        leader: NodeId,
    },
    LeaderPaused {
        leader: NodeId,
    },
    Down(NodeSet),
    Paused(NodeSet),
    /// A partition puts these groups on different sides.
    Partition(Vec<NodeSet>),
    /// These links are cut, as (from, to).
    CutLinks(Vec<(NodeId, NodeId)>),
    /// Messages on these links take longer than usual.
    Latency {
        links: Links,
        latency: Delay,
    },
    /// Each of these nodes waits for a write to its disk, which takes longer than a message.
    SlowDisks(NodeSet),
    /// Snapshots for these nodes are on their way, and take longer than other messages.
    SlowSnapshots(NodeSet),
    LostData(NodeSet),
    /// These links lose messages by chance.
    Loss {
        links: Links,
        ppm: u32,
    },
    /// The election timeout or the time between heartbeats is not the usual one.
    Timing(Timing),
    /// The clock of this node needs `second_us` to count one second.
    Clock {
        node: NodeId,
        second_us: u64,
    },
    /// This node has an election timeout of its own.
    ElectionTimeout {
        node: NodeId,
        timeout: Delay,
    },
    /// Clients wait this long for a response, which is not the usual time.
    ClientTimeout {
        us: u64,
    },
    LineOff(Line),
    /// A function of the reader's own replaces lines of the rulebook.
    EditedRules,
    Held,
    /// The manager has stopped nodes of the cluster.
    Stopped,
    /// It cannot start them again, because it is down itself.
    ManagerDown,
    ClientCutOff {
        client: ClientId,
        node: NodeId,
    },
    /// A node of another cluster refuses the merge.
    VotesNo {
        cluster: ClusterId,
        reason: Refusal,
    },
    Abort(AbortReason),
    /// A leader refuses a reconfiguration that has waited for it.
    Refused {
        leader: NodeId,
        reason: Refusal,
    },
    /// A leader has just gone down with a reconfiguration that was waiting for it.
    RequestLost {
        leader: NodeId,
    },
    /// The latest leader has crashed in office or was stopped by the manager, and is up again.
    LeaderRestarted {
        leader: NodeId,
    },
    SteppedDown {
        leader: NodeId,
        reason: StepDown,
    },
    LaterTerm {
        leader: NodeId,
        nodes: NodeSet,
    },
    /// These nodes refuse the leader's entries for good.
    Stranded {
        leader: NodeId,
        nodes: NodeSet,
    },
    ForcedRecovery {
        members: NodeSet,
    },
    Transfer {
        leader: NodeId,
        to: NodeId,
    },
    /// This cluster has appended the N of its split, or one of its new clusters has had no leader yet.
    Split {
        cluster: ClusterId,
    },
    /// The same for a merge of these clusters.
    Merge {
        clusters: Vec<ClusterId>,
    },
    /// The cluster has no leader, and nothing else says why. `is_first` if it has never had one.
    NoLeader {
        cluster: ClusterId,
        is_first: bool,
    },
}

/// The links that one setting is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Links {
    All,
    BetweenRegions,
    Between { from: Site, to: Site, both: bool },
}

impl Links {
    fn contains(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Between { from: start, to: end, both: true }, Self::Between { from, to, .. }) => {
                (start, end) == (from, to) || (start, end) == (to, from)
            }
            _ => self == other,
        }
    }
}

impl Cause {
    /// Whether it often only follows from a fault, as when a paused leader resumes and steps down.
    const fn is_sequel(&self) -> bool {
        matches!(self, Self::LeaderRestarted { .. } | Self::SteppedDown { .. } | Self::LaterTerm { .. })
    }

    /// What ends a request comes first, such as the vote against a merge. Then come the faults, and last what would also
    /// happen without any fault.
    #[must_use]
    pub const fn rank(&self) -> u8 {
        match self {
            Self::VotesNo { .. } | Self::Abort(_) | Self::RequestLost { .. } => 0,
            Self::Stopped
            | Self::Transfer { .. }
            | Self::Split { .. }
            | Self::Merge { .. }
            | Self::NoLeader { .. } => 2,
            _ => 1,
        }
    }

    /// Whether another cause would say nothing new beside this one.
    #[must_use]
    pub fn covers(&self, later: &Self) -> bool {
        match (self, later) {
            (Self::Down(own), Self::Down(nodes))
            | (Self::Paused(own), Self::Paused(nodes))
            | (Self::LostData(own), Self::LostData(nodes))
            | (Self::SlowSnapshots(own), Self::SlowSnapshots(nodes))
            | (Self::Stranded { nodes: own, .. }, Self::Stranded { nodes, .. })
            | (Self::SlowDisks(own), Self::SlowDisks(nodes)) => nodes.is_subset(own),
            (Self::Down(own), Self::LeaderDown { leader })
            | (Self::Paused(own), Self::LeaderPaused { leader }) => own.contains(*leader),
            (Self::LeaderDown { leader }, Self::Down(nodes))
            | (Self::LeaderPaused { leader }, Self::Paused(nodes)) => {
                nodes.iter().all(|node| node == *leader)
            }
            (Self::CutLinks(own), Self::CutLinks(links)) => links.iter().all(|link| own.contains(link)),
            (Self::Partition(own), Self::Partition(sides)) => {
                let holds_one = |group: &&NodeSet| sides.iter().any(|side| side.is_subset(group));
                own.iter().filter(holds_one).count() == sides.len()
            }
            (Self::ClientCutOff { client: own, .. }, Self::ClientCutOff { client, .. }) => own == client,
            (Self::LaterTerm { leader: own, .. }, Self::LaterTerm { leader, .. }) => own == leader,
            (Self::Latency { links: own, latency: worst }, Self::Latency { links, latency }) => {
                own.contains(links) && worst.max_us >= latency.max_us
            }
            (Self::Loss { links: own, ppm: worst }, Self::Loss { links, ppm }) => {
                own.contains(links) && worst >= ppm
            }
            _ => self == later,
        }
    }
}

/// Why a cluster takes no writes at present, or why its leader is slow to commit them. Empty if nothing holds it up.
pub(super) fn of_cluster(cluster: ClusterId, world: &World) -> Vec<Cause> {
    let phase = Phase::of(world, cluster);
    let Some(record) = world.lineage().get(cluster) else { return Vec::new() };
    let leader = latest_leader(world, cluster);
    let members = voters(cluster, world);
    if phase == Phase::Ended {
        return Vec::new();
    }
    let mut causes = leader.map_or_else(|| end_of_leader(cluster, world), |leader| of_leader(leader, world));
    match phase {
        Phase::Stuck => {
            // A running member that lacks the latest configuration needs the votes of an earlier one.
            let own = world
                .active_nodes()
                .filter(|node| node.cluster() == Some(cluster) && members.contains(node.id()));
            let needed = own.fold(members.clone(), |all, node| all.union(&node.election_quorum().voters()));
            causes.extend(faults_among(&needed, world));
            // The manager can stop a paused node at once.
            let awaited = world.manager().awaited_to_end(cluster).without(&needed);
            causes.extend(stopped_processes(&awaited.without(&running(&awaited, world)), world));
            causes.extend(harmful_loss(&members, world));
        }
        Phase::Transfer { leader, to } => {
            // A transfer waits for the log of the successor, and for no commit.
            causes.clear();
            causes.extend(faults_among(&NodeSet::from_iter([leader, to]), world));
            let contacts: NodeSet = world.contacts(to).map(Node::id).collect();
            if contacts.contains(leader) && contacts.intersection(&members).len() < majority(members.len()) {
                causes.extend(of_absent_voters(to, &members, &contacts, world));
            }
            let disks: NodeSet =
                [leader, to].into_iter().filter(|&node| has_slow_write(node, world)).collect();
            if !disks.is_empty() {
                causes.push(Cause::SlowDisks(disks));
            }
            causes.push(Cause::Transfer { leader, to });
        }
        // A leader that still sends heartbeats can keep any election from starting.
        Phase::Stalled { leader } if !world.is_paused(leader) => {}
        Phase::Leaderless | Phase::Election { .. } | Phase::Stalled { .. } => {
            causes.extend(of_slow_votes(cluster, &members, world));
        }
        Phase::Exchange => {
            let receivers = slow_snapshots(None, world).intersection(&members);
            if !receivers.is_empty() {
                causes.push(Cause::SlowSnapshots(receivers));
            }
        }
        Phase::Reconfiguring { step: Reconfiguration::SplitEnd, .. } => causes.push(Cause::Split { cluster }),
        Phase::Reconfiguring { step: Reconfiguration::Decision, .. } => {
            causes.extend(leader.and_then(decided_merge));
        }
        _ => {}
    }
    let is_first = leader.is_none() && world.steps().tenure(cluster).is_none();
    // A merged cluster waits for the old ones that have not ended.
    causes.extend(record.parents.iter().flat_map(|&parent| of_cluster(parent, world)));
    if is_first || phase == Phase::Exchange {
        causes.extend(of_new_cluster(record, phase, world));
    }
    if leader.is_none() && causes.is_empty() {
        causes.push(Cause::NoLeader { cluster, is_first });
    }
    if world.is_held() {
        causes.push(Cause::Held);
    }
    causes
}

/// Why a cluster from a split or a merge has not begun its work. Those of the setup and of the manager only lack a leader.
fn of_new_cluster(record: &ClusterRecord, phase: Phase, world: &World) -> Vec<Cause> {
    let parents = || record.parents.iter().filter_map(|&parent| world.lineage().get(parent));
    let has_passed =
        |server: &Server| parents().any(|parent| server.durable().passed.contains_key(&parent.cluster));
    if !world.servers().any(has_passed) {
        return Vec::new();
    }
    let old_nodes =
        parents().fold(record.members.clone(), |all, parent| all.union(&voters(parent.cluster, world)));
    // A member enters its cluster when it hears of the end of the old one, so it must reach a node that has left that.
    let informed: NodeSet = world.servers().filter(|server| has_passed(server)).map(Server::id).collect();
    let is_left_behind = |node: &&Node| {
        record.members.contains(node.id())
            && world.is_in_ancestor(node, record.cluster)
            && world.contacts(node.id()).all(|other| !informed.contains(other.id()))
    };
    let behind: NodeSet = world.active_nodes().filter(is_left_behind).map(Node::id).collect();
    let is_overdue = world.now_us() - record.born_us > world.settings().timing.election.max_us;
    let mut causes = if record.members.without(&behind).len() < majority(record.members.len()) {
        faults_among(&behind.union(&informed), world)
    } else if phase == Phase::Exchange && is_overdue {
        faults_among(&old_nodes, world)
    } else {
        Vec::new()
    };
    causes.push(match record.parents[..] {
        [parent] => Cause::Split { cluster: parent },
        _ => merge_of(record.parents.iter().copied()),
    });
    causes
}

fn decided_merge(leader: &Node) -> Option<Cause> {
    let Stage::MergeLeaving(decision) = &leader.configuration().stage else {
        return None;
    };
    Some(merge_of(decision.participants.iter().map(|part| part.cluster)))
}

fn merge_of(clusters: impl Iterator<Item = ClusterId>) -> Cause {
    Cause::Merge { clusters: clusters.collect() }
}

/// All nodes whose votes can count in a cluster.
pub(super) fn voters(cluster: ClusterId, world: &World) -> NodeSet {
    let latest = world.nodes_in(cluster).max_by_key(|node| node.log().last());
    match latest_leader(world, cluster).or(latest) {
        Some(node) => node.commit_quorum().voters().union(&node.election_quorum().voters()),
        None => world.lineage().get(cluster).map_or_default(|record| record.members.clone()),
    }
}

/// Why a node that believes it leads cannot commit, or only slowly. Empty if it can.
pub(super) fn of_leader(node: &Node, world: &World) -> Vec<Cause> {
    let leader = node.id();
    if world.is_paused(leader) {
        return vec![Cause::LeaderPaused { leader }];
    }
    let quorum = node.commit_quorum();
    let voters = quorum.voters();
    let contacts: NodeSet = world.contacts(leader).map(Node::id).collect();
    if !lacks_quorum(node, world) {
        return of_slow_commit(node, &contacts, world);
    }
    if !quorum.is_met_by(&contacts) {
        return of_absent_voters(leader, &voters, &contacts, world);
    }
    let is_ahead = |other: &&Node| voters.contains(other.id()) && is_in_later_term(other, node);
    let ahead: NodeSet = world.contacts(leader).filter(is_ahead).map(Node::id).collect();
    let refuses =
        |other: &&Node| voters.contains(other.id()) && !is_ahead(other) && is_stranded(other, node, world);
    let stranded: NodeSet = world.contacts(leader).filter(refuses).map(Node::id).collect();
    let mut causes = Vec::new();
    if !stranded.is_empty() {
        causes.extend(of_absent_voters(leader, &voters, &contacts, world));
        causes.push(Cause::Stranded { leader, nodes: stranded });
    }
    if !ahead.is_empty() {
        causes.extend(links_to_rivals(leader, node.at(), &voters, world));
        causes.push(Cause::LaterTerm { leader, nodes: ahead });
    }
    causes
}

/// Why a leader is not in contact with all of its voters.
fn of_absent_voters(leader: NodeId, voters: &NodeSet, contacts: &NodeSet, world: &World) -> Vec<Cause> {
    let mut absent = voters.without(contacts);
    absent.insert(leader);
    let mut causes = stopped_processes(&absent, world);
    causes.extend(cuts(&voters.union(&absent), Some(leader), world));
    causes
}

/// The broken links over which a leader of the term `at` has not kept nodes from going to later terms. A node behind a
/// partition does not count, because its later term has not reached the leader.
fn links_to_rivals(leader: NodeId, at: EpochTerm, voters: &NodeSet, world: &World) -> Vec<Cause> {
    let is_rival = |node: &&Node| node.id() == leader || (voters.contains(node.id()) && node.at() > at);
    let rivals: NodeSet = world.active_nodes().filter(is_rival).map(Node::id).collect();
    let mut causes = cuts(&rivals, Some(leader), world);
    causes.retain(|cause| !matches!(cause, Cause::Partition(_)));
    causes
}

/// What a leader with a quorum must wait for, because the nodes that answer quickly are too few.
fn of_slow_commit(node: &Node, contacts: &NodeSet, world: &World) -> Vec<Cause> {
    let leader = node.id();
    let quorum = node.commit_quorum();
    let disks: NodeSet = quorum.voters().iter().filter(|&voter| has_slow_write(voter, world)).collect();
    let snapshots = slow_snapshots(Some(leader), world);
    let slow = disks.union(&snapshots);
    if slow.is_empty() || (!disks.contains(leader) && quorum.is_met_by(&contacts.without(&slow))) {
        return Vec::new();
    }
    // A slow disk counts here even if its write has not begun yet.
    let is_quick = |voter: &NodeId| !slow.contains(*voter) && !has_slow_disk(*voter, world);
    let quick: NodeSet = quorum.voters().iter().filter(is_quick).collect();
    let could_be_quick = !disks.contains(leader) && quorum.is_met_by(&quick);
    let mut causes = Vec::new();
    if !disks.is_empty() {
        causes.push(Cause::SlowDisks(disks));
    }
    if !snapshots.is_empty() {
        causes.push(Cause::SlowSnapshots(snapshots));
    }
    if could_be_quick {
        causes.extend(of_absent_voters(leader, &quorum.voters(), contacts, world));
    }
    causes
}

/// The nodes that wait for a snapshot which takes longer than other messages. With a `sender`, only its snapshots count.
fn slow_snapshots(sender: Option<NodeId>, world: &World) -> NodeSet {
    let mut receivers = NodeSet::new();
    for flight in world.flights() {
        if let Cargo::Message(message) = &flight.cargo
            && matches!(message.body, Body::InstallSnapshot { .. } | Body::PartSnapshot { .. })
            && sender.is_none_or(|sender| message.from == sender)
            && flight.way_us() > 2 * world.network().latency.max_us
        {
            receivers.insert(message.to);
        }
    }
    receivers
}

/// The slow disks that an election must wait for, because the members around a candidate are a majority only with them. Members
/// that are down or paused count, too, if the election would not need these disks with them.
fn of_slow_votes(cluster: ClusterId, members: &NodeSet, world: &World) -> Vec<Cause> {
    let slow: NodeSet = members.iter().filter(|&member| has_slow_write(member, world)).collect();
    let need = majority(members.len());
    let mut needed = NodeSet::new();
    for node in contenders(world, cluster).map(Node::id).chain(slow.iter()) {
        let near = members.intersection(&world.contacts(node).map(Node::id).collect());
        if near.len() >= need && near.without(&slow).len() < need {
            needed = needed.union(&near.intersection(&slow));
        }
    }
    if needed.is_empty() {
        return Vec::new();
    }
    let mut causes = vec![Cause::SlowDisks(needed)];
    let quick: NodeSet = members.without(&slow).iter().filter(|&node| !has_slow_disk(node, world)).collect();
    if quick.len() >= need && cuts(members, None, world).is_empty() {
        causes.extend(stopped_processes(&quick, world));
    }
    causes
}

fn has_slow_disk(node: NodeId, world: &World) -> bool {
    world.environment().disk_of(node).is_some_and(|write| write.max_us > world.network().latency.max_us)
}

fn has_slow_write(node: NodeId, world: &World) -> bool {
    world.write_ends_us(node).is_some_and(|end_us| end_us > world.now_us() + world.network().latency.max_us)
}

/// What has become of the last leader of a cluster that has none.
fn end_of_leader(cluster: ClusterId, world: &World) -> Vec<Cause> {
    let Some(tenure) = world.steps().tenure(cluster) else { return Vec::new() };
    let leader = tenure.leader;
    match tenure.end {
        Some(TenureEnd::SteppedDown(reason)) => {
            let mut causes = match reason {
                StepDown::HigherTerm { .. } | StepDown::LeaderSeen { .. } => {
                    links_to_rivals(leader, tenure.at, &voters(cluster, world), world)
                }
                StepDown::QuorumLost => faults_among(&voters(cluster, world), world),
                _ => Vec::new(),
            };
            causes.push(Cause::SteppedDown { leader, reason });
            causes
        }
        Some(TenureEnd::Restarted) => vec![Cause::LeaderRestarted { leader }],
        None if world.manager().has_stopped(leader) => {
            stopped_processes(&NodeSet::from_iter([leader]), world)
        }
        None if is_down(leader, world) => vec![Cause::LeaderDown { leader }],
        None => Vec::new(),
    }
}

/// Everything that keeps these nodes from working together.
pub(super) fn faults_among(nodes: &NodeSet, world: &World) -> Vec<Cause> {
    let mut causes = stopped_processes(nodes, world);
    causes.extend(cuts(nodes, None, world));
    causes
}

pub(super) fn is_down(node: NodeId, world: &World) -> bool {
    world.server(node).is_some_and(|server| !server.is_up())
}

fn running(nodes: &NodeSet, world: &World) -> NodeSet {
    nodes.iter().filter(|&node| !is_down(node, world)).collect()
}

fn stopped_processes(nodes: &NodeSet, world: &World) -> Vec<Cause> {
    let stopped: NodeSet = nodes.iter().filter(|&node| world.manager().has_stopped(node)).collect();
    let down: NodeSet = nodes.without(&stopped).iter().filter(|&node| is_down(node, world)).collect();
    let paused: NodeSet = nodes.iter().filter(|&node| world.is_paused(node)).collect();
    let mut causes = Vec::new();
    if !down.is_empty() {
        causes.push(Cause::Down(down));
    }
    if !paused.is_empty() {
        causes.push(Cause::Paused(paused));
    }
    if !stopped.is_empty() {
        if !world.manager().is_up() && stopped.iter().any(|node| !awaits_order(node, world)) {
            causes.push(Cause::ManagerDown);
        }
        causes.push(Cause::Stopped);
    }
    causes
}

/// Whether an order of the manager is on its way to this node. It arrives even if the manager has crashed.
fn awaits_order(node: NodeId, world: &World) -> bool {
    world.flights().any(|flight| flight.from == Endpoint::Manager && flight.to == Endpoint::Node(node))
}

/// What cuts these nodes off from each other, as far as they are up. With a `hub`, only its own links count.
pub(super) fn cuts(nodes: &NodeSet, hub: Option<NodeId>, world: &World) -> Vec<Cause> {
    cuts_among(&running(nodes, world), hub, world)
}

/// The same for all of these nodes, even if they are down.
fn cuts_among(nodes: &NodeSet, hub: Option<NodeId>, world: &World) -> Vec<Cause> {
    let mut causes = Vec::new();
    let groups = world.partition().unwrap_or_default();
    let mut sides: Vec<NodeSet> = groups.iter().map(|group| group.intersection(nodes)).collect();
    sides.push(groups.iter().fold(nodes.clone(), |rest, group| rest.without(group)));
    sides.retain(|side| !side.is_empty());
    sides.order_by_key(NodeSet::first);
    let mut cut = Vec::new();
    let mut losses = Vec::new();
    for side in &sides {
        for (from, to) in side.iter().flat_map(|from| side.iter().map(move |to| (from, to))) {
            if hub.is_some_and(|hub| hub != from && hub != to) || world.link_works(from, to) {
                continue;
            }
            if world.can_reach(from, to) {
                losses.extend(suspects::lossy_links(Endpoint::Node(from), Endpoint::Node(to), world));
            } else {
                cut.push((from, to));
            }
        }
    }
    if sides.len() > 1 {
        causes.push(Cause::Partition(sides));
    }
    if !cut.is_empty() {
        causes.push(Cause::CutLinks(cut));
    }
    losses.dedup();
    causes.extend(losses);
    causes
}

/// Everything that can be behind a step which takes far too long among these nodes.
pub(super) fn of_delay(nodes: &NodeSet, world: &World) -> Vec<Cause> {
    let mut causes = faults_among(nodes, world);
    if world.holds_anything() {
        causes.push(Cause::Held);
    }
    causes.extend(harmful_loss(nodes, world));
    causes
}

/// What a node has lost holds nothing up while it is down, unless committed entries are gone for good.
fn harmful_loss(nodes: &NodeSet, world: &World) -> Option<Cause> {
    let cause = lost_data(nodes, world)?;
    if world.lost_entries().is_some() { Some(cause) } else { lost_data(&running(nodes, world), world) }
}

pub(super) fn lost_data(nodes: &NodeSet, world: &World) -> Option<Cause> {
    let nodes: NodeSet = nodes.iter().filter(|&node| world.has_lost_data(node)).collect();
    if nodes.is_empty() { None } else { Some(Cause::LostData(nodes)) }
}
