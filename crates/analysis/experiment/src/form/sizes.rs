//! Lets the number of nodes vary.
//!
//! An experiment names nodes by number, and a smaller cluster does not have them all. So its lines must first say the
//! same for each size:
//!
//! - The regions get their nodes in each case, in the same proportions as now.
//! - The first leader becomes the first node of its region.
//! - A choice among all members becomes a choice among the nodes of c1.

use std::cmp::Reverse;
use std::ops::Range;

use recraft_protocol::types::{NodeId, NodeSet};
use recraft_scenario::model::Who;
use recraft_scenario::source::{Source, SourceLine, SpanKind, Statement};
use recraft_scenario::write;
use recraft_sim::environment::Region;
use recraft_sim::order::Order;

use super::labels::size_label;
use super::measure_line;
use super::story::{Story, regions_of};
use super::variations::{NewCase, case};

const USUAL_SIZES: [usize; 3] = [3, 5, 7];

/// An experiment that is ready for a block with the number of nodes.
pub(super) struct AnySize {
    pub(super) source: Source,
    /// The place of the line `nodes`, which the block replaces.
    pub(super) place: usize,
    pub(super) cases: Vec<NewCase>,
}

impl AnySize {
    /// `None` if some line needs certain nodes.
    pub(super) fn of(story: &Story<'_>) -> Option<Self> {
        story.only_cluster()?;
        let (_, size) = size_line(story.source)?;
        let members: NodeSet = (1..=size).map(NodeId).collect();
        let mut regions = story.regions();
        regions.retain(|region| !region.nodes.is_empty());
        let in_regions = regions.iter().fold(NodeSet::new(), |all, region| all.union(&region.nodes));
        if !regions.is_empty() && in_regions != members {
            return None;
        }
        let mut largest_first = regions.clone();
        largest_first.order_by_key(|region| Reverse(region.nodes.len()));

        // `spread` gives n1 to the largest region, n2 to the next one, and so on.
        let leader = story.first_leader();
        let home =
            leader.and_then(|leader| largest_first.iter().position(|region| region.nodes.contains(leader)));
        let renaming = Renaming { members, leader, new_leader: NodeId(home.unwrap_or(0) as u32 + 1) };
        let source = renaming.source(story.source)?;
        let (place, _) = size_line(&source)?;

        let case_of = |size: usize| {
            let mut lines = format!("nodes {size}");
            if !regions.is_empty() {
                let mut spread = spread(&largest_first, size);
                spread.order_by_key(|own| regions.iter().position(|region| region.name == own.name));
                let each =
                    spread.iter().map(|region| format!("{} {}", region.name, write::set(&region.nodes)));
                lines += &format!("\nregion {}", each.collect::<Vec<_>>().join(" | "));
            }
            case(size_label(size), lines)
        };
        let mut sizes = sizes(size as usize, regions.len());
        if story.has_real_outages() {
            sizes.order_by_key(|other| *other != size as usize);
        }
        let cases = sizes.into_iter().map(case_of).collect();
        Some(Self { source, place, cases })
    }
}

/// The place of the line `nodes`, and its number.
fn size_line(source: &Source) -> Option<(usize, u32)> {
    source.common_lines().find_map(|(place, line)| match line.statement {
        Some(Statement::Nodes(size)) => Some((place, size)),
        _ => None,
    })
}

/// The usual sizes that have a node for each region, and the present one.
fn sizes(present: usize, regions: usize) -> Vec<usize> {
    let mut sizes: Vec<usize> = USUAL_SIZES.into_iter().filter(|usual| *usual >= regions).collect();
    if let Err(place) = sizes.binary_search(&present) {
        sizes.insert(place, present);
    }
    sizes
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

/// Takes the numbers of nodes out of the lines. Only the first leader keeps one.
struct Renaming {
    members: NodeSet,
    leader: Option<NodeId>,
    new_leader: NodeId,
}

impl Renaming {
    /// The regions of the setup are left out, because each case has its own.
    fn source(&self, source: &Source) -> Option<Source> {
        let (measure, _) = measure_line(source)?;
        let mut lines = Vec::new();
        for (place, line) in source.lines.iter().enumerate() {
            let is_setup = place < measure && source.block_at(place).is_none();
            let has_regions = line.order().and_then(regions_of).is_some();
            if !(is_setup && has_regions) {
                lines.push(self.line(line)?);
            }
        }
        Source::read(&lines.join("\n")).ok()
    }

    /// `None` if the line needs a certain node that is not the leader.
    fn line(&self, line: &SourceLine) -> Option<String> {
        if matches!(line.statement, Some(Statement::Names(_))) {
            return Some(self.names(line));
        }
        let mut changes: Vec<(Range<usize>, String)> = Vec::new();
        for span in &line.spans {
            // The spans of its nodes come after a choice. They have been replaced together with it.
            if changes.last().is_some_and(|(replaced, _)| replaced.contains(&span.range.start)) {
                continue;
            }
            let words = match &span.kind {
                SpanKind::SomeOf { count, among, has_except } => self.choice(*count, among, *has_except),
                SpanKind::Node(node) if Some(*node) == self.leader => Some(self.new_leader.to_string()),
                SpanKind::Node(_) => return None,
                _ => None,
            };
            if let Some(words) = words {
                changes.push((span.range.clone(), words));
            }
        }
        Some(line.replaced(changes))
    }

    /// The leader keeps its name, so it swaps numbers with the node whose number it takes.
    fn names(&self, line: &SourceLine) -> String {
        let Some(leader) = self.leader else { return line.text.clone() };
        let mut changes = Vec::new();
        for span in &line.spans {
            if span.kind == SpanKind::Node(leader) {
                changes.push((span.range.clone(), self.new_leader.to_string()));
            } else if span.kind == SpanKind::Node(self.new_leader) {
                changes.push((span.range.clone(), leader.to_string()));
            }
        }
        line.replaced(changes)
    }

    /// The words for so many nodes of the whole cluster. `None` unless the choice is among all members, or all followers.
    fn choice(&self, count: u32, among: &[Who], has_except: bool) -> Option<String> {
        let number = |who: &Who| if let Who::Node(node) = who { Some(*node) } else { None };
        let among: NodeSet = among.iter().map(number).collect::<Option<_>>()?;
        let nodes = if count == 1 { "any node of c1".to_owned() } else { format!("{count} nodes of c1") };
        if among == self.members {
            return Some(if has_except { format!("{nodes} except") } else { nodes });
        }
        let followers = self.members.without(&NodeSet::from([self.leader?.0]));
        if among != followers {
            return None;
        }
        let comma = if has_except { "," } else { "" };
        Some(format!("{nodes} except {}{comma}", self.new_leader))
    }
}
