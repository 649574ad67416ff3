//! The runs in which the fates of messages are checked.

use recraft_history::History;
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_search::explore::Knobs;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::flight::FlightId;
use recraft_sim::run::Run;
use recraft_sim::setup::{ClusterSetup, Setup};
use recraft_sim::traffic::Sent;

pub(super) fn knobs(nth: u64) -> Knobs {
    match nth % 20 {
        19 => Knobs::of_baseline(),
        1 | 5 | 9 | 13 | 17 => Knobs { environment_percent: 100, ..Knobs::default() },
        _ => Knobs::default(),
    }
}

/// What random runs rarely or never reach, each with the time at which it ends.
pub(super) fn staged() -> Vec<(&'static str, Run, u64)> {
    let timeout = |node| Command::Timeout { node: NodeId(node) };
    let rules = |text: &str| Command::SetRules { text: text.into() };
    vec![
        (
            "a rule that never votes",
            run([(0, rules("function vote(me, candidate) { return false; }")), (1, timeout(1))]),
            100_000,
        ),
        (
            "a cut is before a held message",
            run([(0, Command::Hold), (0, Command::Partition { groups: vec![[2].into()] }), (1, timeout(1))]),
            100_000,
        ),
        ("everything is held", run([(0, Command::Hold), (1, timeout(1))]), 100_000),
        (
            "a later command holds it",
            run([(1, timeout(1)), (2, Command::Catch { flight: FlightId(1) })]),
            100_000,
        ),
        ("a node stays paused", run([(0, Command::Pause { node: NodeId(2) }), (1, timeout(1))]), 100_000),
        ("a removed node returns", returning_node(), 1_500_000),
        ("a node that missed a merge asks freed nodes for votes", missed_merge(), 1_100_000),
    ]
}

/// n5 misses its own removal, so its log stays shorter than the entry that removed it. The lagging n4 asks for its vote. Then
/// a snapshot from before that entry reaches n5 twice: as a spare node, and as a member again.
fn returning_node() -> Run {
    let [n1, n4, n5] = [1, 4, 5].map(NodeId);
    let mut setup = Setup::one_cluster(5, 1);
    setup.settings.extensions.pre_vote = true;
    let write = Operation::Put { key: "apple".into(), value: "red".into() };
    let mut commands = vec![
        (0, Command::Timeout { node: n1 }),
        (100_000, Command::Crash { node: n4 }),
        (100_000, Command::Crash { node: n5 }),
        (100_000, Command::RequestAt { client: ClientId(1), node: n1, operation: write }),
        (200_000, Command::Compact { node: n1, up_to: None }),
        (200_000, Command::Restart { node: n5 }),
    ];
    let mut history = History::new(Run { setup: setup.clone(), ..run(commands.clone()) });
    history.play_to(400_000);
    let is_snapshot = |sent: &&Sent| sent.cargo.state_bytes() > 0;
    let &Sent { id: flight, at, .. } = history.world().traffic().iter().find(is_snapshot).unwrap();
    commands.extend([
        (at.us, Command::Catch { flight }),
        (at.us, Command::Crash { node: n5 }),
        (at.us, Command::ChangeMembers { cluster: ClusterId(1), add: NodeSet::new(), remove: [5].into() }),
        (1_100_000, Command::Restart { node: n5 }),
        (1_100_000, Command::Timeout { node: n5 }),
        (1_300_000, Command::Partition { groups: vec![[4, 5].into()] }),
        (1_300_000, Command::Restart { node: n4 }),
        (1_300_000, Command::Timeout { node: n4 }),
        (1_400_000, Command::Crash { node: n4 }),
        (1_400_000, Command::Heal),
        (1_400_000, Command::Duplicate { flight }),
        (1_400_000, Command::Arrive { flight }),
    ]);
    Run { setup, ..run(commands) }
}

/// n3 is down while a merge frees its whole cluster.
fn missed_merge() -> Run {
    let [n1, n3, n4] = [1, 3, 4].map(NodeId);
    let cluster = |id, members, start, end| ClusterSetup {
        cluster: ClusterId(id),
        members,
        ranges: KeyRanges::of([KeyRange::new(start, end)]),
    };
    let clusters = vec![cluster(1, [1, 2, 3].into(), "", "m"), cluster(2, [4].into(), "m", "")];
    let merge =
        Command::Merge { coordinator: ClusterId(1), others: vec![ClusterId(2)], members: Some([4].into()) };
    let commands = [
        (0, Command::Timeout { node: n1 }),
        (0, Command::Timeout { node: n4 }),
        (100_000, Command::Crash { node: n3 }),
        (100_000, merge),
        (1_000_000, Command::Restart { node: n3 }),
        (1_000_000, Command::Timeout { node: n3 }),
    ];
    Run { setup: Setup { clusters, ..Setup::one_cluster(4, 1) }, ..run(commands) }
}

/// A run of three nodes with commands at these microseconds.
fn run(commands: impl IntoIterator<Item = (u64, Command)>) -> Run {
    let commands = commands.into_iter().map(|(at_us, command)| TimedCommand { at_us, command }).collect();
    Run { setup: Setup::one_cluster(3, 1), commands }
}
