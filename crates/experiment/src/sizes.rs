//! Lets the number of nodes vary.
//!
//! An experiment names nodes by number, and a smaller cluster does not have them all. So its lines must first say the
//! same for each size:
//!
//! - The regions get their nodes in each case, in the same proportions as now.
//! - The first leader becomes the first node of its region.
//! - A choice among all members becomes a choice among the nodes of c1.

use std::cmp::Reverse;

use recraft_protocol::types::{NodeId, NodeSet};
use recraft_script::source::is_empty;
use recraft_script::write;
use recraft_sim::environment::Region;
use recraft_telling::order::Order as _;
use recraft_words::tn;

use crate::form::Lines;

const USUAL: [usize; 3] = [3, 5, 7];

/// An experiment that is ready for a block with the number of nodes.
pub(crate) struct Sizes {
    pub(crate) lines: Vec<String>,
    /// The place of the line `nodes`, which the block replaces.
    pub(crate) place: usize,
    /// The label and the lines of each case.
    pub(crate) cases: Vec<(String, String)>,
}

/// `None` if some line needs certain nodes. `leader` is the first leader, if a line fixes it.
pub(crate) fn sizes(lines: &Lines<'_>, regions: &[&Region], leader: Option<NodeId>) -> Option<Sizes> {
    let (nodes_place, line) = lines.find("nodes ")?;
    let size: u32 = line.strip_prefix("nodes ")?.parse().ok()?;
    let members: NodeSet = (1..=size).map(NodeId).collect();
    let mut regions: Vec<&Region> =
        regions.iter().copied().filter(|region| !region.nodes.is_empty()).collect();
    let in_regions = regions.iter().fold(NodeSet::new(), |all, region| all.union(&region.nodes));
    if !regions.is_empty() && in_regions != members {
        return None;
    }
    let written_order = regions.clone();
    regions.order_by_key(|region| Reverse(region.nodes.len()));
    let home = leader.and_then(|leader| regions.iter().position(|region| region.nodes.contains(leader)));
    let new_leader = NodeId(home.unwrap_or(0) as u32 + 1);
    let (measure, _) = lines.find("measure ")?;
    let (mut kept, mut place) = (Vec::new(), 0);
    for (old_place, line) in lines.all().iter().enumerate() {
        let is_setup = old_place < measure && lines.block_at(old_place).is_none();
        if old_place == nodes_place {
            place = kept.len();
        } else if is_setup && matches!(line.split_whitespace().next(), Some("region" | "regions")) {
            continue;
        }
        kept.push(for_any_size(line, &members, leader, new_leader)?);
    }
    let mut sizes: Vec<usize> = USUAL.into_iter().filter(|usual| *usual >= regions.len()).collect();
    if !sizes.contains(&members.len()) {
        sizes.insert(sizes.partition_point(|usual| *usual < members.len()), members.len());
    }
    let case = |size: usize| {
        let mut text = format!("nodes {size}");
        if !regions.is_empty() {
            let mut spread = spread(&regions, size);
            spread.order_by_key(|own| written_order.iter().position(|region| region.name == own.name));
            let each = spread.iter().map(|region| format!("{} {}", region.name, write::set(&region.nodes)));
            text += &format!("\nregion {}", each.collect::<Vec<_>>().join(" | "));
        }
        (tn!(size, "{count} node", "{count} nodes"), text)
    };
    Some(Sizes { lines: kept, place, cases: sizes.into_iter().map(case).collect() })
}

/// The same regions with so many nodes in all. Each node goes to the region that has the smallest part of its present
/// size, or to the first of those. So n1 is in the first region, n2 in the second one, and so on.
fn spread(regions: &[&Region], size: usize) -> Vec<Region> {
    let empty = |region: &&Region| Region { name: region.name.clone(), nodes: NodeSet::new() };
    let mut spread: Vec<Region> = regions.iter().map(empty).collect();
    for node in (1..=size as u32).map(NodeId) {
        let filled = |place: &usize| 10_000 * spread[*place].nodes.len() / regions[*place].nodes.len();
        if let Some(place) = (0..regions.len()).min_by_key(filled) {
            spread[place].nodes.insert(node);
        }
    }
    spread
}

/// The line without the numbers of nodes, except that of the leader. `None` if it needs other ones.
fn for_any_size(line: &str, members: &NodeSet, leader: Option<NodeId>, new_leader: NodeId) -> Option<String> {
    if is_empty(line) {
        return Some(line.to_owned());
    }
    // Titles and labels are in quotation marks.
    let (head, rest) = line.split_at(line.rfind('"').map_or(0, |at| at + 1));
    let mut rest = format!("{rest} ");
    let mut all = vec![(members.clone(), None)];
    if let Some(leader) = leader {
        all.push((members.without(&NodeSet::from([leader.0])), Some(leader)));
    }
    for (nodes, except) in all {
        for (old, new) in [("any of", "any node of c1"), ("2 of", "2 nodes of c1")] {
            let old = format!(" {old} {} ", write::set(&nodes));
            rest = match except {
                None => rest.replace(&old, &format!(" {new} ")),
                Some(leader) => rest
                    .replace(&format!("{old}except "), &format!(" {new} except {leader}, "))
                    .replace(&old, &format!(" {new} except {leader} ")),
            };
        }
    }
    let mut changed = head.to_owned();
    for piece in rest.trim_end().split_inclusive(|c: char| !c.is_alphanumeric()) {
        let word = piece.trim_end_matches(|c: char| !c.is_alphanumeric());
        match word.strip_prefix('n').and_then(|number| number.parse().ok()).map(NodeId) {
            None => changed += piece,
            Some(node) if Some(node) == leader => changed += &format!("{new_leader}{}", &piece[word.len()..]),
            Some(_) => return None,
        }
    }
    Some(changed)
}
