//! The draft of a split.

use recraft_explain::words::lists::{all_of, ranges};
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::config::{SplitPlan, SubCluster};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::quorum::majority;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::{Command, Part};

/// How to split a cluster: the subcluster of each member, and the keys between the subclusters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SplitDraft {
    pub cluster: ClusterId,
    /// The name that the first new cluster will get. The others follow.
    first: ClusterId,
    members: NodeSet,
    /// The members that were down when the draft was started.
    down: NodeSet,
    ranges: KeyRanges,
    /// The subcluster of each member, in the order of the members.
    homes: Vec<usize>,
    cuts: Vec<String>,
}

impl SplitDraft {
    /// An even split of members and keys. Members that are down go to the subclusters that can best spare
    /// them.
    pub fn even(
        cluster: ClusterId,
        members: &NodeSet,
        down: &NodeSet,
        ranges: &KeyRanges,
        parts: usize,
    ) -> Self {
        let parts = parts.clamp(2, parts_max(members));
        let (members, down) = (members.clone(), members.intersection(down));
        let homes = even_homes(&members, &down, parts);
        let cuts = even_cuts(ranges, parts);
        let first = ClusterId(cluster.0 + 1);
        Self { cluster, first, members, down, ranges: ranges.clone(), homes, cuts }
    }

    /// The same draft, with this name for the first new cluster.
    #[must_use]
    pub fn named(self, first: ClusterId) -> Self {
        Self { first, ..self }
    }

    /// Whether this draft is about a cluster with these members and keys.
    pub fn fits(&self, cluster: ClusterId, members: &NodeSet, ranges: &KeyRanges) -> bool {
        self.cluster == cluster && self.members == *members && self.ranges == *ranges
    }

    /// How many subclusters there are.
    pub const fn parts(&self) -> usize {
        self.cuts.len() + 1
    }

    /// The same cluster, split evenly into this number of subclusters.
    #[must_use]
    pub fn with_parts(&self, parts: usize) -> Self {
        Self::even(self.cluster, &self.members, &self.down, &self.ranges, parts).named(self.first)
    }

    /// The name that a subcluster will get.
    pub fn name(&self, part: usize) -> ClusterId {
        ClusterId(self.first.0 + part as u32)
    }

    /// Each member with its subcluster.
    pub fn homes(&self) -> impl Iterator<Item = (NodeId, usize)> + '_ {
        self.members.iter().zip(self.homes.iter().copied())
    }

    /// Moves a member to a subcluster.
    pub fn send(&mut self, node: NodeId, part: usize) {
        let place = self.members.iter().position(|member| member == node);
        if let Some(place) = place
            && part < self.parts()
        {
            self.homes[place] = part;
        }
    }

    /// Moves a member to the next subcluster. After the last one comes the first.
    pub fn send_on(&mut self, node: NodeId) {
        let home = self.homes().find(|(member, _)| *member == node);
        if let Some((_, home)) = home {
            self.send(node, (home + 1) % self.parts());
        }
    }

    /// The keys between the subclusters: the first key of the second subcluster, of the third, and so on.
    pub fn cuts(&self) -> &[String] {
        &self.cuts
    }

    pub fn cut(&mut self, place: usize, key: &str) {
        if let Some(cut) = self.cuts.get_mut(place) {
            *cut = key.trim().into();
        }
    }

    /// Moves a boundary from this key by a share of all keys of the cluster. It stays between its neighbours.
    pub fn shift(&mut self, place: usize, from: &str, by: f32) {
        let ranges = self.ranges.ranges();
        let (Some(first), Some(last)) = (ranges.first(), ranges.last()) else { return };
        let (start, end) = (number(&first.start), last.end.as_deref().map_or(SPAN, number));
        let unit = rounding(end.saturating_sub(start));
        let before = place.checked_sub(1).map_or(start, |before| number(&self.cuts[before]));
        let after = self.cuts.get(place + 1).map_or(end, |after| number(after));
        let moved = number(from) as f32 + by * end.saturating_sub(start) as f32;
        let moved = (moved.max(0.0) / unit as f32).round() as u64 * unit;
        let (least, most) = (before + unit, after.saturating_sub(unit));
        if least <= most {
            self.cut(place, &key(moved.clamp(least, most)));
        }
    }

    /// The plan as the leader would write it into its log. The stage shows it.
    pub fn plan(&self) -> SplitPlan {
        let sub =
            |(place, Part { members, ranges })| SubCluster { cluster: self.name(place), members, ranges };
        SplitPlan { parent: self.cluster, subs: self.proposed().into_iter().enumerate().map(sub).collect() }
    }

    /// The subclusters as they are chosen now, even if they are not valid.
    pub fn proposed(&self) -> Vec<Part> {
        (0..self.parts()).map(|part| self.part(part)).collect()
    }

    fn part(&self, part: usize) -> Part {
        let members: NodeSet = self.homes().filter(|&(_, home)| home == part).map(|(node, _)| node).collect();
        let start = if part == 0 { "" } else { self.cuts[part - 1].as_str() };
        let end = self.cuts.get(part).map(String::as_str);
        let ranges = self.ranges.ranges().iter().filter_map(|range| clip(range, start, end));
        Part { members, ranges: KeyRanges::of(ranges) }
    }

    /// Why the split is not possible yet, in sentences. Empty if it is possible.
    pub fn problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        for (place, proposed) in self.proposed().iter().enumerate() {
            if proposed.members.is_empty() {
                problems.push(t!(
                    "{cluster} has no nodes. Move at least one node to it.",
                    cluster = self.name(place)
                ));
            }
        }
        let ascending = self.cuts.windows(2).all(|pair| pair[0] < pair[1]);
        if self.cuts.iter().any(String::is_empty) {
            problems.push(t!("Each boundary needs a key, for example m.").into());
        } else if !ascending {
            problems.push(t!("The boundaries must be in ascending order.").into());
        } else if let Some(place) = self.proposed().iter().position(|part| part.ranges.is_empty()) {
            problems.push(t!(
                "{part} has no keys: {cluster} only owns {ranges}.",
                part = self.name(place),
                cluster = self.cluster,
                ranges = ranges(&self.ranges)
            ));
        }
        problems
    }

    /// Warns of a subcluster with one or two nodes: it cannot survive a crash. A single node also has the only copy
    /// of its keys.
    pub fn warning(&self, names: &NodeNames) -> Option<String> {
        let proposed = self.proposed();
        if let Some(warning) = proposed.iter().find_map(|part| only_copy(&part.members, &part.ranges, names))
        {
            return Some(warning);
        }
        let weak = proposed.iter().position(|part| part.members.len() == 2)?;
        Some(t!(
            "{cluster} needs all of its nodes for a quorum, so it cannot survive a crash.",
            cluster = self.name(weak)
        ))
    }

    /// Says which subclusters have no quorum of running members. They cannot elect a leader until enough
    /// members are back.
    pub fn stuck(&self, down: &NodeSet, names: &NodeNames) -> Vec<String> {
        let stuck = |(place, part): (usize, Part)| {
            let missing = part.members.intersection(down);
            let lacking = (majority(part.members.len()) + missing.len()).saturating_sub(part.members.len());
            if missing.is_empty() || lacking == 0 {
                return None;
            }
            let nodes = all_of(names.each(missing.iter()));
            let part = self.name(place);
            Some(match (missing.len(), lacking) {
                (1, _) => {
                    t!("{nodes} is down: {part} cannot elect a leader until it is back.", nodes, part)
                }
                (all, lacking) if all == lacking => {
                    t!("{nodes} are down: {part} cannot elect a leader until they are back.", nodes, part)
                }
                (_, lacking) => tn!(
                    lacking,
                    "{nodes} are down: {part} cannot elect a leader until one of them is back.",
                    "{nodes} are down: {part} cannot elect a leader until {count} of them are back.",
                    nodes,
                    part
                ),
            })
        };
        self.proposed().into_iter().enumerate().filter_map(stuck).collect()
    }

    /// The command, if the split is possible.
    pub fn command(&self) -> Option<Command> {
        let split = Command::Split { cluster: self.cluster, into: self.proposed() };
        self.problems().is_empty().then_some(split)
    }
}

/// Warns of a cluster with a single node, which has the only copy of its keys.
pub fn only_copy(members: &NodeSet, keys: &KeyRanges, names: &NodeNames) -> Option<String> {
    (members.len() == 1).then(|| {
        t!(
            "{node} will be the only node of its cluster. If {node} fails, the data of this cluster ({keys}) is gone.",
            node = names.list(members),
            keys = ranges(keys)
        )
    })
}

/// The largest number of subclusters that the editor offers for these members.
pub fn parts_max(members: &NodeSet) -> usize {
    members.len().clamp(2, 5)
}

fn clip(range: &KeyRange, start: &str, end: Option<&str>) -> Option<KeyRange> {
    let start = range.start.as_str().max(start);
    let end = match (range.end.as_deref(), end) {
        (Some(own), Some(cut)) => Some(own.min(cut)),
        (own, cut) => own.or(cut),
    };
    let empty = end.is_some_and(|end| end <= start);
    (!empty).then(|| KeyRange { start: start.into(), end: end.map(Into::into) })
}

/// The subcluster of each member. All subclusters have about the same size. Each member that is down goes to
/// the subcluster with the most members to spare. So as many subclusters as possible have a running quorum.
fn even_homes(members: &NodeSet, down: &NodeSet, parts: usize) -> Vec<usize> {
    let count = members.len();
    let mut room = vec![0; parts];
    (0..count).for_each(|place| room[place * parts / count] += 1);
    let mut spare: Vec<usize> = room.iter().map(|&size| size - majority(size)).collect();
    let mut homes = vec![0; count];
    let missing =
        |is_down: bool| members.iter().enumerate().filter(move |&(_, node)| down.contains(node) == is_down);
    for (place, _) in missing(true) {
        let most = (0..parts).filter(|&part| room[part] > 0).rev().max_by_key(|&part| spare[part]);
        homes[place] = most.unwrap_or(0);
        room[homes[place]] -= 1;
        spare[homes[place]] = spare[homes[place]].saturating_sub(1);
    }
    for (place, _) in missing(false) {
        homes[place] = (0..parts).find(|&part| room[part] > 0).unwrap_or(0);
        room[homes[place]] -= 1;
    }
    homes
}

/// Converts keys of up to three letters to numbers, to find the middle between two keys.
const LETTERS: u64 = 26;
const SPAN: u64 = LETTERS * LETTERS * LETTERS;

fn number(key: &str) -> u64 {
    let digit = |place: usize| {
        key.as_bytes().get(place).map_or(0, |b| u64::from(b.to_ascii_lowercase().clamp(b'a', b'z') - b'a'))
    };
    (0..3).fold(0, |sum, place| sum * LETTERS + digit(place))
}

fn key(number: u64) -> String {
    let digits = [number / LETTERS / LETTERS, number / LETTERS % LETTERS, number % LETTERS];
    let text: String =
        digits.iter().filter_map(|&digit| u8::try_from(digit).ok()).map(|d| char::from(b'a' + d)).collect();
    let short = text.trim_end_matches('a');
    if short.is_empty() { "a".into() } else { short.into() }
}

/// In wide ranges, boundaries are keys with one letter.
const fn rounding(width: u64) -> u64 {
    let letter = LETTERS * LETTERS;
    if width >= 4 * letter { letter } else { 1 }
}

/// Keys that cut `ranges` into `parts` of about the same width, as if keys were words. In wide ranges, the
/// keys have one letter.
fn even_cuts(ranges: &KeyRanges, parts: usize) -> Vec<String> {
    let stretches: Vec<(u64, u64)> = ranges
        .ranges()
        .iter()
        .map(|range| (number(&range.start), range.end.as_deref().map_or(SPAN, number)))
        .collect();
    let width: u64 = stretches.iter().map(|(from, to)| to.saturating_sub(*from)).sum();
    let at = |mut offset: u64| {
        for &(from, to) in &stretches {
            let here = to.saturating_sub(from);
            if offset < here {
                return from + offset;
            }
            offset -= here;
        }
        stretches.last().map_or(0, |&(_, to)| to)
    };
    let unit = rounding(width);
    let round = |exact: u64| (exact + unit / 2) / unit * unit;
    (1..parts).map(|part| key(round(at(width * part as u64 / parts as u64)))).collect()
}

#[cfg(test)]
mod tests {
    use recraft_i18n::NUMBERS;

    use super::*;

    fn draft(members: u32, parts: usize) -> SplitDraft {
        let members: NodeSet = (1..=members).map(NodeId).collect();
        SplitDraft::even(ClusterId(1), &members, &NodeSet::new(), &KeyRanges::everything(), parts)
    }

    #[test]
    fn an_even_split_is_valid_and_covers_all_keys() {
        for (members, parts) in [(2, 2), (3, 2), (5, 2), (9, 3), (7, 5)] {
            let draft = draft(members, parts);
            assert_eq!(draft.problems(), Vec::<String>::new());
            let proposed = draft.proposed();
            assert_eq!(proposed.len(), parts);
            let sizes = proposed.iter().map(|part| part.members.len());
            assert!(sizes.clone().max() <= sizes.min().map(|size| size + 1));
            let keys = proposed.iter().fold(KeyRanges::default(), |all, part| all.union(&part.ranges));
            assert_eq!(keys, KeyRanges::everything());
        }
    }

    #[test]
    fn a_crashed_node_leaves_each_subcluster_with_a_running_quorum() {
        for (count, parts) in [(5, 2), (6, 2), (7, 2), (7, 3), (9, 3)] {
            let members: NodeSet = (1..=count).map(NodeId).collect();
            for node in 1..=count {
                let down = NodeSet::from([node]);
                let draft = SplitDraft::even(ClusterId(1), &members, &down, &KeyRanges::everything(), parts);
                assert_eq!(
                    draft.stuck(&down, NUMBERS),
                    Vec::<String>::new(),
                    "n{node} of {count} in {parts}"
                );
                assert_eq!((draft.problems(), draft.with_parts(2).stuck(&down, NUMBERS)), (vec![], vec![]));
            }
        }
        // The running members stay in order.
        let five: NodeSet = (1..=5).map(NodeId).collect();
        let placement = |down: &NodeSet| {
            let draft = SplitDraft::even(ClusterId(1), &five, down, &KeyRanges::everything(), 2);
            draft.homes().map(|(_, part)| part).collect::<Vec<_>>()
        };
        assert_eq!(placement(&NodeSet::from([1])), [0, 0, 0, 1, 1]);
        assert_eq!(placement(&NodeSet::from([5])), [0, 0, 1, 1, 0]);
    }

    #[test]
    fn a_wide_key_range_is_cut_at_single_letters() {
        assert_eq!(draft(4, 2).cuts(), ["n"]);
        assert_eq!(draft(9, 3).cuts(), ["j", "r"]);
    }

    #[test]
    fn narrow_and_separate_key_ranges_can_be_split() {
        let members: NodeSet = (1..=4).map(NodeId).collect();
        for ranges in [
            KeyRanges::of([KeyRange::new("h", "i")]),
            KeyRanges::of([KeyRange::new("r", "")]),
            KeyRanges::of([KeyRange::new("", "d"), KeyRange::new("x", "")]),
        ] {
            for parts in 2..=4 {
                let draft = SplitDraft::even(ClusterId(2), &members, &NodeSet::new(), &ranges, parts);
                assert_eq!(draft.problems(), Vec::<String>::new(), "{ranges} in {parts}: {:?}", draft.cuts());
            }
        }
    }

    #[test]
    fn a_subcluster_without_nodes_is_reported() {
        let mut draft = draft(4, 2);
        draft.send(NodeId(3), 0);
        draft.send(NodeId(4), 0);
        assert!(draft.problems()[0].contains("c3 has no nodes"));
        assert_eq!(draft.command(), None);
    }

    #[test]
    fn boundaries_must_ascend_and_give_keys_to_each_subcluster() {
        let mut draft = draft(6, 3);
        draft.cut(0, "z");
        assert!(draft.problems()[0].contains("ascending"));
        draft.cut(0, " ");
        assert!(draft.problems()[0].contains("needs a key"));
        let members: NodeSet = (1..=4).map(NodeId).collect();
        let mut narrow = SplitDraft::even(
            ClusterId(2),
            &members,
            &NodeSet::new(),
            &KeyRanges::of([KeyRange::new("h", "p")]),
            2,
        );
        narrow.cut(0, "q");
        assert!(narrow.problems()[0].contains("c4 has no keys"), "{:?}", narrow.problems());
    }

    #[test]
    fn a_small_subcluster_gives_a_warning_but_is_allowed() {
        let mut draft = draft(5, 2);
        draft.send(NodeId(2), 1);
        draft.send(NodeId(3), 1);
        assert_eq!(
            draft.warning(NUMBERS).unwrap_or_default(),
            "n1 will be the only node of its cluster. If n1 fails, the data of this cluster (… – n) is gone."
        );
        assert!(draft.command().is_some());
        draft.send(NodeId(2), 0);
        assert!(
            draft.warning(NUMBERS).is_some_and(|warning| warning.starts_with("c2 needs all of its nodes"))
        );
    }

    #[test]
    fn a_subcluster_without_a_running_quorum_is_reported() {
        let down = |nodes: &[u32]| nodes.iter().copied().map(NodeId).collect::<NodeSet>();
        let four = draft(4, 2);
        assert_eq!(four.stuck(&down(&[]), NUMBERS), Vec::<String>::new());
        assert_eq!(
            four.stuck(&down(&[4]), NUMBERS),
            ["n4 is down: c3 cannot elect a leader until it is back."]
        );
        let six = draft(6, 2);
        assert_eq!(six.stuck(&down(&[6]), NUMBERS), Vec::<String>::new(), "two of three are a quorum");
        assert_eq!(
            six.stuck(&down(&[5, 6]), NUMBERS),
            ["n5 and n6 are down: c3 cannot elect a leader until one of them is back."]
        );
    }

    #[test]
    fn a_boundary_moves_with_the_pointer_and_stays_between_its_neighbours() {
        let mut draft = draft(9, 3);
        draft.shift(0, "j", 0.1);
        assert_eq!(draft.cuts(), ["m", "r"], "a tenth of the alphabet is about three letters");
        draft.shift(0, "j", 0.9);
        assert_eq!(draft.cuts(), ["q", "r"]);
        draft.shift(0, "j", -0.9);
        assert_eq!(draft.cuts(), ["b", "r"]);
        assert_eq!(draft.problems(), Vec::<String>::new());
    }

    #[test]
    fn a_click_moves_a_node_to_the_next_subcluster() {
        let mut draft = draft(5, 2);
        assert_eq!(draft.proposed()[0].members, NodeSet::from([1, 2, 3]));
        draft.send_on(NodeId(5));
        draft.send_on(NodeId(2));
        let plan = draft.plan();
        let parts: Vec<_> = plan.subs.iter().map(|sub| (sub.cluster.0, sub.members.clone())).collect();
        assert_eq!(parts, [(2, NodeSet::from([1, 3, 5])), (3, NodeSet::from([2, 4]))]);
    }
}
