//! Small worlds for the tests and for the command line.

use recraft_protocol::config::{Participant, SubCluster};
use recraft_protocol::io::AdminRequest;
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::machine::{Command, Operation};
use recraft_protocol::mistakes::{Mistake, Mistakes};
use recraft_protocol::settings::{MembershipScheme, Reads};
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet, TxId};
use recraft_sim::setup::{ClusterSetup, Setup};
use recraft_sim::stage::{NodeStage, StagedEntry};

use super::{Bounds, Request, Scope};

/// A cluster with this many nodes, in which nothing happens.
#[must_use]
pub fn cluster(size: u32) -> Scope {
    Scope {
        setup: Setup::one_cluster(size, 0),
        opening: Vec::new(),
        commands: Vec::new(),
        requests: Vec::new(),
        bounds: Bounds::default(),
        symmetry: true,
    }
}

/// This many writes, each from another client.
#[must_use]
pub fn writes(count: u32) -> Vec<Command> {
    let write = |client| Command {
        client: ClientId(client),
        seq: 1,
        operation: Operation::Put { key: "a".into(), value: client.to_string().into() },
    };
    (1..=count).map(write).collect()
}

/// Three nodes. The first is leader, and another node may be elected. A client appends a value, gets no
/// response, and sends the request again.
#[must_use]
pub fn append_asked_twice() -> Scope {
    let operation = Operation::Append { key: "a".into(), value: "1".into() };
    let command = Command { client: ClientId(1), seq: 1, operation };
    Scope { commands: vec![command; 2], ..led_by_the_first(cluster(3)) }
}

/// Three nodes. The first is leader, and another node may be elected. One client writes, and then another
/// client reads with ReadIndex.
#[must_use]
pub fn write_and_read() -> Scope {
    let operation = Operation::Get { key: "a".into() };
    let read = Command { client: ClientId(2), seq: 1, operation };
    let mut scope = led_by_the_first(cluster(3));
    scope.setup.settings.extensions.reads = Reads::ReadIndex;
    Scope { commands: writes(1).into_iter().chain([read]).collect(), ..scope }
}

/// The same world, but every node makes this deliberate mistake.
#[must_use]
pub fn with_mistake(mut scope: Scope, mistake: Mistake) -> Scope {
    scope.setup.settings.mistakes = Mistakes::only(mistake);
    scope
}

/// Three nodes with elections, two commands, a crash and a loss.
#[must_use]
pub fn three_nodes() -> Scope {
    Scope {
        commands: writes(2),
        bounds: Bounds {
            last_term: 2,
            elections: 2,
            heartbeats: 0,
            crashes: 1,
            losses: 1,
            ..Bounds::default()
        },
        ..cluster(3)
    }
}

/// Three nodes before the third step of Figure 8 of the Raft paper. The second entry is from term 2 on the
/// first node, and from term 3 on the second node. Each message has one entry, so that an old entry can be
/// acknowledged before the leader's own entry.
#[must_use]
pub fn figure_8() -> Scope {
    let staged = |terms: &[u32], vote| NodeStage {
        term: 3,
        vote,
        log: terms.iter().map(|&term| StagedEntry { term, operation: None }).collect(),
        commit: 1,
        leads: false,
    };
    let bounds = Bounds { last_term: 5, elections: 2, ..Bounds::default() };
    let mut scope = Scope { bounds, ..cluster(3) };
    scope.setup.settings.extensions.batch = 1;
    scope.setup.stage = [
        (NodeId(1), staged(&[1, 2], None)),
        (NodeId(2), staged(&[1, 3], Some(NodeId(2)))),
        (NodeId(3), staged(&[1], Some(NodeId(2)))),
    ]
    .into_iter()
    .collect();
    scope
}

/// The keys, divided into two halves.
fn halves() -> [KeyRanges; 2] {
    [KeyRanges::of([KeyRange::new("", "m")]), KeyRanges::of([KeyRange::new("m", "")])]
}

/// A cluster that splits into two. The nodes `low` get the lower half of the keys. The first node is leader,
/// and another node may be elected.
fn split(low: NodeSet, high: NodeSet) -> Scope {
    let size = (low.len() + high.len()) as u32;
    let [low_keys, high_keys] = halves();
    let sub = |cluster, members, ranges| SubCluster { cluster: ClusterId(cluster), members, ranges };
    let subs = vec![sub(2, low, low_keys), sub(3, high, high_keys)];
    let request = AdminRequest::Split { subs };
    Scope { requests: vec![Request { cluster: ClusterId(1), request }], ..led_by_the_first(cluster(size)) }
}

/// Four nodes that split into two pairs. The first node is leader, and another node may be elected.
#[must_use]
pub fn split_of_four() -> Scope {
    split(NodeSet::from([1, 2]), NodeSet::from([3, 4]))
}

/// Three nodes. The first is leader, and a split separates it from the two others. Another node may be
/// elected.
#[must_use]
pub fn split_of_three() -> Scope {
    split(NodeSet::from([1]), NodeSet::from([2, 3]))
}

/// Two nodes that split. The first is leader, and the second may be elected.
#[must_use]
pub fn split_of_two() -> Scope {
    split(NodeSet::from([1]), NodeSet::from([2]))
}

/// Three nodes. The second is leader, and a split separates the first node from the two others. Two elections
/// in the same term are possible.
#[must_use]
pub fn split_led_by_the_pair() -> Scope {
    let bounds = Bounds { last_term: 2, elections: 2, ..Bounds::default() };
    Scope { opening: vec![NodeId(2)], bounds, ..split_of_three() }
}

/// Four nodes. The first is leader, and a split separates it from the three others. In the new epoch, this
/// many elections are possible.
fn leader_parts_from_three(elections: u8) -> Scope {
    let bounds = Bounds { last_term: 1, elections, ..Bounds::default() };
    Scope { bounds, ..split(NodeSet::from([1]), NodeSet::from([2, 3, 4])) }
}

/// Four nodes. The first is leader, and a split separates it from the three others. One of them may be
/// elected in the new epoch.
#[must_use]
pub fn one_parts_from_three() -> Scope {
    leader_parts_from_three(1)
}

/// Like [`one_parts_from_three`], but two nodes can start elections in the same term of the new epoch.
#[must_use]
pub fn two_stand_after_a_split() -> Scope {
    leader_parts_from_three(2)
}

/// Four nodes. The first is leader, and a split separates the last node from the three others. One of the
/// three may be elected in the new epoch.
#[must_use]
pub fn three_part_from_one() -> Scope {
    let bounds = Bounds { last_term: 1, elections: 1, ..Bounds::default() };
    Scope { bounds, ..split(NodeSet::from([1, 2, 3]), NodeSet::from([4])) }
}

/// Makes the first node leader. Another node may be elected.
fn led_by_the_first(scope: Scope) -> Scope {
    let bounds = Bounds { last_term: 2, elections: 1, ..Bounds::default() };
    Scope { opening: vec![NodeId(1)], bounds, ..scope }
}

/// A request to the leader of the cluster `by`: merge with the cluster `with`. `into` is the new cluster.
fn merge(txid: TxId, into: ClusterId, by: &ClusterSetup, with: &ClusterSetup) -> Request {
    let members = with.members.clone();
    let ranges = with.ranges.clone();
    let others = vec![Participant { cluster: with.cluster, epoch: 0, members, ranges }];
    Request { cluster: by.cluster, request: AdminRequest::Merge { txid, into, others, members: None } }
}

/// Two clusters with `each` nodes that merge. The first node of each cluster is its leader.
fn merge_of(each: u32, bounds: Bounds) -> Scope {
    let [low, high] = halves();
    let half = |id, first: u32, ranges| ClusterSetup {
        cluster: ClusterId(id),
        members: (first..first + each).map(NodeId).collect(),
        ranges,
    };
    let (one, other) = (half(1, 1, low), half(2, 1 + each, high));
    let mut scope = Scope {
        opening: vec![NodeId(1), NodeId(1 + each)],
        requests: vec![merge(TxId(1), ClusterId(3), &one, &other)],
        bounds,
        ..cluster(1)
    };
    scope.setup.clusters = vec![one, other];
    scope
}

/// Two clusters with one node each that merge. One of the nodes may crash.
#[must_use]
pub fn merge_of_two() -> Scope {
    merge_of(1, Bounds { last_term: 2, elections: 1, retries: 1, crashes: 1, ..Bounds::default() })
}

/// Like [`merge_of_two`], but without faults: no timer runs out, and no node crashes.
#[must_use]
pub fn quiet_merge_of_two() -> Scope {
    merge_of(1, Bounds { last_term: 1, ..Bounds::default() })
}

/// Like [`merge_of_two`], but with a write and without crashes.
#[must_use]
pub fn merge_of_two_with_data() -> Scope {
    let bounds = Bounds { last_term: 2, elections: 1, ..Bounds::default() };
    Scope { commands: writes(1), ..merge_of(1, bounds) }
}

/// Two clusters with two nodes each that merge. The first and the third node are leaders, and one node may
/// crash.
#[must_use]
pub fn merge_of_two_pairs() -> Scope {
    merge_of(2, Bounds { last_term: 2, elections: 1, retries: 1, crashes: 1, ..Bounds::default() })
}

/// Three clusters with one node each. The first and the third both want to merge with the second.
#[must_use]
pub fn two_merges_of_three() -> Scope {
    let thirds = [KeyRange::new("", "h"), KeyRange::new("h", "p"), KeyRange::new("p", "")];
    let single = |(id, keys)| ClusterSetup {
        cluster: ClusterId(id),
        members: NodeSet::from([id]),
        ranges: KeyRanges::of([keys]),
    };
    let clusters: Vec<ClusterSetup> = (1..).zip(thirds).map(single).collect();
    let mut scope = Scope {
        opening: vec![NodeId(1), NodeId(2), NodeId(3)],
        requests: vec![
            merge(TxId(1), ClusterId(4), &clusters[0], &clusters[1]),
            merge(TxId(2), ClusterId(5), &clusters[2], &clusters[1]),
        ],
        bounds: Bounds { last_term: 2, elections: 1, retries: 1, ..Bounds::default() },
        ..cluster(1)
    };
    scope.setup.clusters = clusters;
    scope
}

/// A cluster that grows. The first node is leader, and another node may be elected.
fn growth(from: u32, to: u32) -> Scope {
    let added: NodeSet = (from + 1..=to).map(NodeId).collect();
    let request = AdminRequest::ChangeMembers { add: added.clone(), remove: NodeSet::new() };
    let mut scope = led_by_the_first(cluster(from));
    scope.requests = vec![Request { cluster: ClusterId(1), request }];
    scope.setup.spares = added;
    scope
}

/// A cluster grows from two nodes to five in one step. The first node is leader, and another node may be
/// elected.
#[must_use]
pub fn two_become_five() -> Scope {
    growth(2, 5)
}

/// A cluster grows from three nodes to five in one step. The first node is leader, and another node may be
/// elected.
#[must_use]
pub fn three_become_five() -> Scope {
    growth(3, 5)
}

/// A cluster grows from one node to three in one step. Another node may be elected.
#[must_use]
pub fn one_becomes_three() -> Scope {
    growth(1, 3)
}

/// Four nodes. The first is leader and gets a request to change one member. The next leader, which may not
/// know about this change, gets a request to remove the first node.
fn two_changes(first: AdminRequest, spares: NodeSet) -> Scope {
    let second = AdminRequest::ChangeMembers { add: NodeSet::new(), remove: NodeSet::from([1]) };
    let mut scope = cluster(4);
    scope.setup.spares = spares;
    scope.setup.settings.extensions.membership = MembershipScheme::OneAtATime;
    Scope {
        opening: vec![NodeId(1)],
        requests: [first, second].map(|request| Request { cluster: ClusterId(1), request }).into(),
        bounds: Bounds { last_term: 3, elections: 2, ..Bounds::default() },
        ..scope
    }
}

/// The bug in single-server changes that was found in 2015. Two leaders each remove a different node. Then,
/// among four nodes, two pairs can each have a majority.
#[must_use]
pub fn two_removed() -> Scope {
    let first = AdminRequest::ChangeMembers { add: NodeSet::new(), remove: NodeSet::from([2]) };
    two_changes(first, NodeSet::new())
}

/// The same bug with five nodes: one leader adds a node, and the next leader removes one.
#[must_use]
pub fn one_added_one_removed() -> Scope {
    let added = NodeSet::from([5]);
    two_changes(AdminRequest::ChangeMembers { add: added.clone(), remove: NodeSet::new() }, added)
}

pub type Named = (&'static str, fn() -> Scope);

/// The worlds with their names on the command line.
pub const NAMED: [Named; 21] = [
    ("three-nodes", three_nodes),
    ("split-of-four", split_of_four),
    ("merge-of-two-pairs", merge_of_two_pairs),
    ("two-become-five", two_become_five),
    ("figure-8", figure_8),
    ("split-of-three", split_of_three),
    ("merge-of-two-with-data", merge_of_two_with_data),
    ("three-become-five", three_become_five),
    ("split-of-two", split_of_two),
    ("merge-of-two", merge_of_two),
    ("one-becomes-three", one_becomes_three),
    ("two-merges-of-three", two_merges_of_three),
    ("two-removed", two_removed),
    ("one-added-one-removed", one_added_one_removed),
    ("split-led-by-the-pair", split_led_by_the_pair),
    ("one-parts-from-three", one_parts_from_three),
    ("two-stand-after-a-split", two_stand_after_a_split),
    ("three-part-from-one", three_part_from_one),
    ("append-asked-twice", append_asked_twice),
    ("write-and-read", write_and_read),
    ("quiet-merge-of-two", quiet_merge_of_two),
];
