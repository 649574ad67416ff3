//! Fills the board with what the log of another cluster shows. What it does not show is a question mark, or is left out.

use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet};
use recraft_trace::event::{Node, Role, Vote};
use recraft_trace::state::NodeState;
use recraft_trace::{ClusterState, Trace};
use recraft_words::t;

use crate::kin::hue_of_first;
use crate::palette::{Ink, Tone, step_of_term};
use crate::view::{Target, View};

use super::{Board, Committed, Content, Entry, Group, Name, Row};

impl<'a> Board<'a> {
    /// `homes` has the cluster of each node, and `names` its short name.
    pub(crate) fn of_log(
        (trace, state): (&Trace, &'a ClusterState),
        homes: &[Option<ClusterId>],
        names: &[String],
        view: &View,
    ) -> Self {
        let mut board = Self { sides: sides(state), index_shift: trace.index_shift, ..Self::default() };
        let nodes = || (0..).map(NodeId).zip(homes.iter().zip(&state.nodes));
        for (id, (home, node)) in nodes() {
            let Some(cluster) = *home else {
                board.spares.push(id);
                continue;
            };
            let members = || nodes().filter(|(_, (other, _))| *other == home).map(|(_, (_, node))| node);
            let latest = members().map(|node| node.term).max().flatten();
            let leader = members().find(|node| node.role == Some(Role::Leader) && node.term == latest);
            let hue = hue_of_first(cluster.0 as usize);
            let row = row((id, node), leader, hue, names);
            if let Some(group) = board.groups.iter_mut().find(|group| group.name.cluster == cluster) {
                group.rows.push(row);
                continue;
            }
            let is_named = trace.clusters().len() > 1;
            let text = trace.clusters().get(cluster.0 as usize).filter(|_| is_named).map(ToString::to_string);
            let last = members().filter_map(|node| node.commit).max().unwrap_or(0);
            let band = Committed {
                cluster,
                first: 1,
                last,
                hue,
                labels: vec![t!("committed").into()],
                ends_epoch: false,
            };
            let name = Name { cluster, text: text.unwrap_or_default(), hue };
            board.groups.push(Group {
                name,
                bands: (last > 0).then_some(band).into_iter().collect(),
                rows: vec![row],
            });
        }
        board.narrow_to(match view.selection {
            Some(Target::Node(node)) => homes.get(node.0 as usize).copied().flatten(),
            Some(Target::Cluster(cluster)) => Some(cluster),
            _ => None,
        });
        board
    }
}

/// The groups of nodes that reach each other. There are none if the network is whole.
fn sides(state: &ClusterState) -> Vec<NodeSet> {
    if state.nodes.iter().all(|node| node.cut.is_empty() || node.up == Some(false)) {
        return Vec::new();
    }
    let reaches = |from: u32, to: u32| !state.nodes[from as usize].cut.contains(Node(to));
    let is_up = |node: u32| state.nodes[node as usize].up != Some(false);
    let (mut sides, mut down) = (Vec::<Vec<u32>>::new(), Vec::new());
    for node in 0..state.nodes.len() as u32 {
        match sides
            .iter_mut()
            .find(|side| side.iter().any(|other| reaches(node, *other) && reaches(*other, node)))
        {
            _ if !is_up(node) => down.push(node),
            Some(side) => side.push(node),
            None => sides.push(vec![node]),
        }
    }
    // A node that is down has no links. It stands with the most others, so that no line is drawn for it.
    sides.iter_mut().max_by_key(|side| side.len()).into_iter().for_each(|side| side.append(&mut down));
    sides.into_iter().map(|side| side.into_iter().map(NodeId).collect()).collect()
}

fn row<'a>(
    (id, node): (NodeId, &'a NodeState),
    leader: Option<&'a NodeState>,
    hue: u16,
    names: &[String],
) -> Row<'a> {
    let end = |node: &NodeState| node.log.last().or(node.log.entries().next_back().map(|entry| entry.index));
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
        term: node.term.map_or_else(|| "?".into(), |term| term.term.to_string()),
        vote: match node.vote {
            Some(Vote::For(other)) => names.get(other.place()).cloned().unwrap_or_default(),
            Some(Vote::NotYet) => "–".into(),
            None => "?".into(),
        },
        merged: Vec::new(),
        snapshot: node.log.start(),
        last: end(node).unwrap_or(0),
        commit: node.commit.unwrap_or(0),
        compared: leader.and_then(end).unwrap_or(0),
        entry: Box::new(entry),
        parts_here: false,
        believed: None,
        chance: None,
    }
}
