//! Fills the board with the state of a run.

use std::cmp::Reverse;

use recraft_checks::lineage::ClusterRecord;
use recraft_explain::node_log::NodeLog;
use recraft_explain::safety::SafeEntries;
use recraft_i18n::t;
use recraft_lesson::{Cue, Shown, SymbolKind};
use recraft_protocol::message::{Body, Message};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{ClusterId, Index, NodeId};
use recraft_sim::flight::{Cargo, Endpoint, Flight};
use recraft_sim::order::Order;
use recraft_sim::world::World;

use super::{
    Board, ClusterName, CommittedRange, ConsistencyCheck, Content, Entry, Group, NO_VOTE, Progress, Row,
    Votes,
};
use crate::facts::{NodeFacts, SceneFacts, Standing};
use crate::palette::{Ink, Tone};
use crate::short_names::ShortNames;
use crate::subject::of_run::{rules, split_plan};
use crate::view::{Target, View};

/// The leader among these items. If there are several, the board could not say whose beliefs it shows.
#[must_use]
pub fn leader_among(world: &World, targets: &[Target]) -> Option<NodeId> {
    let leads =
        |node: &NodeId| world.server(*node).and_then(|server| server.node()).is_some_and(Node::is_leader);
    let mut leaders = targets
        .iter()
        .filter_map(|target| if let Target::Node(node) = target { Some(*node) } else { None })
        .filter(leads);
    match (leaders.next(), leaders.next()) {
        (Some(only), None) => Some(only),
        _ => None,
    }
}

impl<'a> Board<'a> {
    pub(crate) fn of_run(world: &World, facts: &'a SceneFacts<'a>, view: &View, cue: &Cue) -> Self {
        let mut board = Self {
            sides: facts.partition.map_or_default(<[_]>::to_vec),
            cut_links: facts.cut_links.clone(),
            check: selected_flight(facts, view).and_then(check_of),
            compared: super::comparison::compared(world, cue),
            footnotes: usize::from(rules::changed(world, view).is_some())
                + rules::switched_off(world, view).len(),
            is_racing: view.runs && !view.slow && facts.is_under_load(),
            cue: cue.clone(),
            facts: Some(facts),
            ..Self::default()
        };
        let shows_safe = view.board.is_some_and(|board| board.safe) && !view.asks;
        let safe = if shows_safe { SafeEntries::of(world, facts).ok() } else { None };
        let mut seated = Vec::new();
        for node in &facts.nodes {
            match facts.seat(node) {
                Some(cluster) => seated.push((rank(facts, node.id, cluster), node)),
                None => board.spares.push(node.id),
            }
        }
        seated.order_by(|a, b| a.0.cmp(&b.0));
        // A cluster has one outline, also if its last nodes will enter different subclusters.
        let order: Vec<ClusterId> = seated.iter().map(|(rank, _)| rank.cluster).collect();
        seated.order_by_key(|(rank, _)| order.iter().position(|cluster| *cluster == rank.cluster));
        let leader_of_progress = leader_of_progress(facts, view, cue);
        board.leader_of_progress = leader_of_progress.map(|leader| leader.id);
        for same in seated.chunk_by(|a, b| a.0.cluster == b.0.cluster) {
            let cluster = same[0].0.cluster;
            let bands = match &safe {
                Some(safe) => Vec::from_iter(safe_band(facts, cluster, safe)),
                None if view.asks => Vec::new(),
                None => bands(facts, cluster),
            };
            let rows = same.iter().enumerate().map(|(nth, (rank, node))| Row {
                begins_subcluster: nth > 0 && same[nth - 1].0.first_key != rank.first_key,
                progress: leader_of_progress.and_then(|leader| progress(leader, node)),
                ..row(facts, view, node, cluster, safe.as_ref())
            });
            board.groups.push(Group { name: name(facts, cluster, true), rows: rows.collect(), bands });
        }
        if let [cluster] = &facts.clusters[..] {
            board.leader = cluster.leader.map(|leader| ShortNames::usual(facts.names).of(leader));
        }
        board.narrow_to(selected_cluster(facts, view));
        board
    }
}

/// The order of the rows. A node stands with the subcluster that it will enter, below those that have entered it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank<'a> {
    first_key: Option<&'a str>,
    epoch: Reverse<u32>,
    cluster: ClusterId,
    node: NodeId,
}

fn rank<'a>(facts: &'a SceneFacts<'a>, node: NodeId, cluster: ClusterId) -> Rank<'a> {
    let own = facts.lineage.get(cluster);
    let heir = facts
        .heir(cluster, node)
        .and_then(|heir| facts.lineage.get(heir))
        .filter(|heir| heir.parents.len() == 1);
    let planned = || Some(&split_plan(facts, facts.cluster(cluster)?)?.sub_of(node)?.ranges);
    let ranges = heir.map(|heir| &heir.ranges).or_else(planned).or(own.map(|own| &own.ranges));
    let first_key = ranges.and_then(|ranges| ranges.ranges().first()).map(|range| range.start.as_str());
    Rank { first_key, epoch: Reverse(own.map_or(0, |own| own.epoch)), cluster, node }
}

pub(super) fn name(facts: &SceneFacts, cluster: ClusterId, with_epoch: bool) -> ClusterName {
    let text = match facts.lineage.get(cluster) {
        _ if !facts.is_titled() => String::new(),
        Some(record) if with_epoch => format!("{cluster} · {}", t!("epoch {epoch}", epoch = record.epoch)),
        _ => cluster.to_string(),
    };
    ClusterName { cluster, text, hue: facts.hue(cluster) }
}

/// A cluster and those that split before it, the latest first. They have one log.
fn ancestors<'a>(
    facts: &SceneFacts<'a>,
    cluster: ClusterId,
) -> impl Iterator<Item = &'a ClusterRecord> + use<'a> {
    let lineage = facts.lineage;
    std::iter::successors(lineage.get(cluster), |record| match record.parents[..] {
        [parent] => lineage.get(parent),
        _ => None,
    })
}

fn bands(facts: &SceneFacts, cluster: ClusterId) -> Vec<CommittedRange> {
    let mut bands: Vec<CommittedRange> = Vec::new();
    for record in ancestors(facts, cluster).collect::<Vec<_>>().into_iter().rev() {
        let cluster = record.cluster;
        let ends_epoch = record.ended_us.is_some();
        let first = bands.last().map_or(1, |band| band.last + 1);
        // The first entry of a merged cluster is committed from the start, without any leader.
        let last = facts.checks.ever_committed(cluster).max(Index::from(record.parents.len() > 1));
        let labels = if ends_epoch {
            let epoch = record.epoch;
            vec![t!("committed in epoch {epoch}", epoch), t!("epoch {epoch}", epoch)]
        } else {
            vec![t!("committed").into()]
        };
        if first <= last {
            bands.push(CommittedRange { cluster, first, last, hue: facts.hue(cluster), labels, ends_epoch });
        }
    }
    bands
}

fn safe_band(facts: &SceneFacts, cluster: ClusterId, safe: &SafeEntries) -> Option<CommittedRange> {
    if safe.last() == 0 {
        return None;
    }
    let labels = vec![t!("safe").into()];
    Some(CommittedRange {
        cluster,
        first: 1,
        last: safe.last(),
        hue: facts.hue(cluster),
        labels,
        ends_epoch: false,
    })
}

fn row<'a>(
    facts: &'a SceneFacts<'a>,
    view: &View,
    node: &'a NodeFacts<'a>,
    cluster: ClusterId,
    safe: Option<&SafeEntries>,
) -> Row<'a> {
    let log = NodeLog::of(node.disk);
    let is_down = node.standing == Standing::Down;
    let asks = view.asks;
    // A spare node can still have the log of a cluster that it has left.
    let (snapshot, last) = if node.cluster.is_some() { (log.first() - 1, log.last()) } else { (0, 0) };
    let leader = facts.cluster(cluster).and_then(|cluster| facts.node(cluster.leader?));
    let committed = ancestors(facts, cluster).map(|record| facts.checks.ever_committed(record.cluster)).max();
    let last_safe = safe.map_or(0, SafeEntries::last);
    let holder = safe.and_then(|safe| facts.node(safe.holder()));
    let entry = move |index: Index| {
        if index > last {
            return None;
        }
        let page = log.at(index)?;
        let id = page.entry.id;
        // A leader of an earlier term cannot know what is right.
        let of_leader = || leader.filter(|leader| leader.at >= id.at)?.log.id(index);
        let safe_entry = || if index <= last_safe { holder?.log.id(index) } else { None };
        let right = facts.checks.committed_entry(page.cluster, index).or_else(safe_entry).or_else(of_leader);
        Some(Entry {
            term: Some(id.at.term),
            ink: if is_down { Ink::Down } else { facts.ink(page.cluster, id.at.term, Tone::Solid) },
            content: Content::Of(page.entry.clone()),
            differs: !asks && right.is_some_and(|right| right != id),
            target: Some(Target::Entry(page.cluster, id)),
        })
    };
    let shows_chances = view.board.is_some_and(|board| board.chances) && !asks;
    let names = ShortNames::usual(facts.names);
    let names_voters = view.board.is_some_and(|board| board.names_voters);
    let chance = if shows_chances { facts.chance(node.id) } else { None };
    Row {
        node: node.id,
        is_down,
        term: node.at.term.to_string(),
        vote: node.disk.voted_for.map_or_else(|| NO_VOTE.into(), |vote| names.of(vote)),
        merged: merged(facts, node, cluster),
        snapshot,
        last,
        commit: node.commit,
        compared: leader
            .map_or(0, |leader| leader.log.last().index)
            .max(committed.unwrap_or(0))
            .max(last_safe),
        entry: Box::new(entry),
        begins_subcluster: false,
        progress: None,
        chance: chance.map(|chance| Votes {
            names: names_voters
                .then(|| chance.voters().iter().map(|node| names.of(node)).collect::<Vec<_>>().join(" ")),
            given: chance.counted(),
            of: chance.quorum.voters().len(),
            needed: if let [one] = &chance.quorum.0[..] { Some(one.need) } else { None },
            wins: chance.wins(),
            must_wait: chance.must_wait(),
        }),
    }
}

/// The clusters whose merge began this log, each with whether the node has its data.
fn merged(facts: &SceneFacts, node: &NodeFacts, cluster: ClusterId) -> Vec<(ClusterName, bool)> {
    let parents = ancestors(facts, cluster).last().map_or(&[][..], |first| &first.parents);
    let has = |parent: ClusterId| {
        let is_own = node.disk.passed.get(&parent).is_some_and(|passed| !passed.released);
        node.cluster.is_some()
            && (node.disk.exchange.is_none() || is_own || node.disk.parts.contains_key(&parent))
    };
    parents.iter().map(|&parent| (name(facts, parent, false), has(parent))).collect()
}

fn selected_flight<'a>(facts: &SceneFacts<'a>, view: &View) -> Option<&'a Flight> {
    facts.flights.iter().copied().find(|flight| view.selection == Some(Target::Flight(flight.id)))
}

fn check_of(flight: &Flight) -> Option<ConsistencyCheck> {
    let (Endpoint::Node(leader), Endpoint::Node(follower)) = (flight.from, flight.to) else { return None };
    let Cargo::Message(Message { body: Body::Append { previous, .. }, .. }) = &flight.cargo else {
        return None;
    };
    Some(ConsistencyCheck { leader, follower, index: previous.index, term: previous.at.term })
}

/// The nodes that are selected, or between which the selected message travels.
fn selected_nodes(facts: &SceneFacts, view: &View) -> Vec<NodeId> {
    let node = |end| if let Endpoint::Node(node) = end { Some(node) } else { None };
    match (view.selection, selected_flight(facts, view)) {
        (Some(Target::Node(node)), _) => vec![node],
        (_, Some(flight)) => [flight.from, flight.to].into_iter().filter_map(node).collect(),
        _ => Vec::new(),
    }
}

/// The leader whose `nextIndex` and `matchIndex` the board shows.
fn leader_of_progress<'a>(facts: &'a SceneFacts<'a>, view: &View, cue: &Cue) -> Option<&'a NodeFacts<'a>> {
    if view.asks || !cue.shows(SymbolKind::Progress) {
        return None;
    }
    let nodes = selected_nodes(facts, view).into_iter().chain(view.board.and_then(|board| board.captioned));
    let only = match &facts.clusters[..] {
        [cluster] if cue.names(Shown::Kind(SymbolKind::Progress)) => cluster.leader,
        _ => None,
    };
    nodes.chain(only).filter_map(|node| facts.node(node)).find(|node| node.standing == Standing::Leader)
}

fn progress(leader: &NodeFacts, follower: &NodeFacts) -> Option<Progress> {
    let Role::Leader(leading) = leader.node?.role() else { return None };
    let known = leading.progress.get(&follower.id)?;
    Some(Progress { next: known.next, matched: known.matched })
}

fn selected_cluster(facts: &SceneFacts, view: &View) -> Option<ClusterId> {
    match view.selection? {
        Target::Cluster(cluster) | Target::Entry(cluster, _) => Some(cluster),
        _ => selected_nodes(facts, view).into_iter().find_map(|node| facts.node(node)?.cluster),
    }
}
