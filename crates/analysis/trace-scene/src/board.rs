//! Fills the board with what the log of another cluster shows. What it does not show is a question mark, or is left out.

use recraft_i18n::t;
use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet};
use recraft_scene::board::{Board, ClusterName, CommittedRange, Content, Entry, Group, NO_VOTE, Row};
use recraft_scene::kin::hue_of_first;
use recraft_scene::palette::{Ink, Tone, step_of_term};
use recraft_scene::view::{Target, View};
use recraft_trace::ClusterState;
use recraft_trace::event::{Node, Role, Vote};
use recraft_trace::state::NodeState;

use crate::subject::{LogSource, log_end};

pub(crate) fn of_log<'a>(source: &'a LogSource<'_>, view: &View) -> Board<'a> {
    let LogSource { moment, state, homes, .. } = source;
    let mut board = Board { sides: sides(state), index_shift: moment.trace.index_shift, ..Board::default() };
    for (id, (home, node)) in (0..).map(NodeId).zip(homes.iter().zip(&state.nodes)) {
        let Some(cluster) = *home else {
            board.spares.push(id);
            continue;
        };
        let row = row(source, id, node, cluster);
        match board.groups.iter_mut().find(|group| group.name.cluster == cluster) {
            Some(group) => group.rows.push(row),
            None => board.groups.push(Group { rows: vec![row], ..empty_group(source, cluster) }),
        }
    }
    board.narrow_to(match view.selection {
        Some(Target::Node(node)) => homes.get(node.0 as usize).copied().flatten(),
        Some(Target::Cluster(cluster)) => Some(cluster),
        _ => None,
    });
    board
}

/// The name and the band of a cluster.
fn empty_group<'a>(source: &LogSource<'_>, cluster: ClusterId) -> Group<'a> {
    let hue = hue_of_first(cluster.0 as usize);
    let names = source.moment.trace.clusters();
    let text = match names.get(cluster.0 as usize) {
        Some(name) if names.len() > 1 => name.to_string(),
        _ => String::new(),
    };
    let mut bands = Vec::new();
    let last = source.members(Some(cluster)).filter_map(|node| node.commit).max().unwrap_or(0);
    if last > 0 {
        let labels = vec![t!("committed").into()];
        bands.push(CommittedRange { cluster, first: 1, last, hue, labels, ends_epoch: false });
    }
    Group { name: ClusterName { cluster, text, hue }, bands, rows: Vec::new() }
}

/// The groups of nodes that reach each other. There are none if the network is whole.
fn sides(state: &ClusterState) -> Vec<NodeSet> {
    if state.nodes.iter().all(|node| node.cut.is_empty() || node.up == Some(false)) {
        return Vec::new();
    }
    let reaches = |from: u32, to: u32| !state.nodes[from as usize].cut.contains(Node(to));
    let is_up = |node: u32| state.nodes[node as usize].up != Some(false);
    let mut sides = Vec::<Vec<u32>>::new();
    let mut down = Vec::new();
    for node in 0..state.nodes.len() as u32 {
        if !is_up(node) {
            down.push(node);
            continue;
        }
        let is_connected = |other: &u32| reaches(node, *other) && reaches(*other, node);
        match sides.iter_mut().find(|side| side.iter().any(is_connected)) {
            Some(side) => side.push(node),
            None => sides.push(vec![node]),
        }
    }
    // A node that is down has no links. It stands with the most others, so that no line is drawn for it.
    if let Some(largest) = sides.iter_mut().max_by_key(|side| side.len()) {
        largest.append(&mut down);
    }
    sides.into_iter().map(|side| side.into_iter().map(NodeId).collect()).collect()
}

fn row<'a>(source: &'a LogSource<'_>, id: NodeId, node: &'a NodeState, cluster: ClusterId) -> Row<'a> {
    let hue = hue_of_first(cluster.0 as usize);
    // Only a leader of the latest term has the log with which the others must agree.
    let latest = source.members(Some(cluster)).map(|node| node.term).max().flatten();
    let leader =
        source.members(Some(cluster)).find(|node| node.role == Some(Role::Leader) && node.term == latest);
    let entry = move |index: Index| {
        let own = node.log.term(index);
        let term = own.and_then(|own| own.term.try_into().ok());
        let ink = term.map_or(Ink::Muted, |term| Ink::cluster(hue, step_of_term(term), Tone::Solid));
        let right = leader.and_then(|leader| leader.log.term(index));
        Some(Entry {
            term,
            ink: if node.up == Some(false) { Ink::Down } else { ink },
            content: node
                .log
                .get(index)
                .and_then(|entry| entry.value.clone())
                .map_or(Content::Unknown, Content::Text),
            differs: own.zip(right).is_some_and(|(own, right)| own != right),
            target: None,
        })
    };
    Row {
        node: id,
        is_down: node.up == Some(false),
        term: node.term.map_or_else(|| "?".into(), |term| term.term.to_string()),
        vote: match node.vote {
            Some(Vote::For(other)) => source.names.get(other.place()).cloned().unwrap_or_default(),
            Some(Vote::NotYet) => NO_VOTE.into(),
            None => "?".into(),
        },
        merged: Vec::new(),
        snapshot: node.log.start(),
        last: log_end(node).unwrap_or(0),
        commit: node.commit.unwrap_or(0),
        compared: leader.and_then(log_end).unwrap_or(0),
        entry: Box::new(entry),
        begins_subcluster: false,
        progress: None,
        chance: None,
    }
}
