//! Runs for the questions whose answers random runs do not reach.

use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::machine::Operation;
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_rules::book::Line;
use recraft_sim::command::{Command, Part, TimedCommand};
use recraft_sim::environment::{Change, LinkSetup, Site};
use recraft_sim::presets::{Preset, figure_3_parts};
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;
use recraft_sim::stage::StagedEntry;

/// What the explorer does not do: a run that starts with a leader and a committed entry, a forced recovery, a lost write, a
/// quorum that needs a slow snapshot, a manager that crashes in the middle of its work, a link that deposes a leader, a
/// request that a paused leader gets twice, and promotions, of which one is lost in a crash.
pub(super) fn staged() -> Vec<Run> {
    let mut run = Run::new(Setup::one_cluster(3, 1));
    for node in [1, 2, 3].map(NodeId) {
        let stage = run.setup.stage.or_default(node);
        stage.term = 1;
        stage.log = vec![StagedEntry { term: 1, operation: None }];
        stage.commit = 1;
        stage.vote = Some(NodeId(1));
        stage.leads = node == NodeId(1);
    }
    vec![
        run,
        forced_recovery(),
        lost_write(),
        slow_snapshot(),
        crashed_manager(),
        slow_link(),
        repeated_request(),
        promotions(),
        slow_split(),
        unusual_timers(),
        stranded_follower(),
    ]
}

fn unusual_timers() -> Run {
    let mut run = Run::new(Setup::one_cluster(3, 1));
    run.setup.settings.timing.heartbeat_us = 400_000;
    let commands = [
        (0, Command::SetClock { node: NodeId(1), speed_ppm: 500_000 }),
        (0, Command::SetElectionTimeout { node: NodeId(2), timeout: Some(Delay::exactly(100_000)) }),
        (0, Command::SetEnvironment { change: Change::Patience { us: 700_000 } }),
        (600, Command::Heal),
    ];
    run.commands.extend(commands.map(|(ms, command)| TimedCommand { at_us: ms * 1_000, command }));
    run
}

/// The leader needs a follower that has missed an entry, and never steps back.
pub(super) fn stranded_follower() -> Run {
    let [n1, n2, n3] = [1, 2, 3].map(NodeId);
    let mut run = Run::new(Setup::one_cluster(3, 1));
    let commands = [
        (0, Command::Crash { node: n2 }),
        (0, Command::Timeout { node: n3 }),
        (200, Command::Timeout { node: n1 }),
        (300, Command::Restart { node: n2 }),
        (400, Command::Crash { node: n3 }),
        (500, Command::Heal),
    ];
    run.commands.extend(commands.map(|(ms, command)| TimedCommand { at_us: ms * 1_000, command }));
    super::settings::switch_off(Line::StepBack, &mut run);
    run
}

/// The end of a split needs a distant follower, so the leader holds writes back for a while.
fn slow_split() -> Run {
    let [n1, n2] = [1, 2].map(NodeId);
    let setup = LinkSetup { latency: Some(Delay::exactly(120_000)), ..LinkSetup::default() };
    let change = Change::Link { from: Site::Node(n2), to: Site::Node(n1), both: false, setup };
    let part = |members: [u32; 2], start, end| Part {
        members: members.into(),
        ranges: KeyRanges::of([KeyRange::new(start, end)]),
    };
    let into = vec![part([1, 2], "", "m"), part([3, 4], "m", "")];
    let mut commands = vec![
        (0, Command::Timeout { node: n1 }),
        (100, Command::SetEnvironment { change }),
        (500, Command::Split { cluster: ClusterId(1), into }),
    ];
    // A write is tried after each command.
    commands.extend((540..560).map(|ms| (ms, Command::Heal)));
    let mut run = Run::new(Setup::one_cluster(4, 1));
    run.commands
        .extend(commands.into_iter().map(|(ms, command)| TimedCommand { at_us: ms * 1_000, command }));
    run
}

fn forced_recovery() -> Run {
    let mut run = Run::new(Setup::one_cluster(3, 1));
    let mut commands = Vec::from([1, 2, 3].map(|node| Command::Crash { node: NodeId(node) }));
    commands.push(Command::ForceMembers { cluster: ClusterId(1), members: [3].into() });
    commands.push(Command::Restart { node: NodeId(3) });
    run.commands.extend(commands.into_iter().map(|command| TimedCommand { at_us: 1_000_000, command }));
    // The questions end at the last command, so one must follow the election.
    run.commands.push(TimedCommand { at_us: 2_000_000, command: Command::Heal });
    run
}

/// Two of the three nodes with a committed write lose their disks, and the others catch up with a leader that lacks it.
fn lost_write() -> Run {
    let [n1, n2, n3] = [1, 2, 3].map(NodeId);
    let operation = Operation::Delete { key: "apple".into() };
    let commands = [
        (0, Command::Timeout { node: n1 }),
        (100, Command::Partition { groups: vec![[4].into(), [5].into()] }),
        (200, Command::RequestAt { client: ClientId(1), node: n1, operation }),
        (400, Command::LoseDisk { node: n2 }),
        (400, Command::LoseDisk { node: n3 }),
        (400, Command::Crash { node: n1 }),
        (400, Command::Heal),
        (500, Command::Restart { node: n2 }),
        (500, Command::Restart { node: n3 }),
        (2_000, Command::Heal),
    ];
    let mut run = Run::new(Setup::one_cluster(5, 3));
    run.commands.extend(commands.map(|(ms, command)| TimedCommand { at_us: ms * 1_000, command }));
    run
}

/// The leader needs a follower that is behind its snapshot, on a slow network.
fn slow_snapshot() -> Run {
    let [n1, n2, n3] = [1, 2, 3].map(NodeId);
    let mut run = Run::new(Setup::one_cluster(3, 1));
    run.setup.network.bytes_per_second = Some(50);
    for node in [n1, n2] {
        let stage = run.setup.stage.or_default(node);
        stage.term = 1;
        stage.log = vec![StagedEntry { term: 1, operation: None }; 3];
        stage.commit = 3;
        stage.vote = Some(n1);
        stage.leads = node == n1;
    }
    _ = run.setup.stage.or_default(n3);
    let commands = [Command::Compact { node: n1, up_to: None }, Command::Crash { node: n2 }];
    run.commands.extend(commands.map(|command| TimedCommand { at_us: 0, command }));
    run
}

fn crashed_manager() -> Run {
    let mut run = Preset::Figure3.run(1);
    let commands = [
        (1_500, Command::ManagedSplit { cluster: ClusterId(1), into: figure_3_parts() }),
        (1_540, Command::CrashManager),
        (2_500, Command::RestartManager),
    ];
    run.commands.extend(commands.map(|(ms, command)| TimedCommand { at_us: ms * 1_000, command }));
    run
}

fn slow_link() -> Run {
    let [n1, n2] = [1, 2].map(NodeId);
    let mut run = Run::new(Setup::one_cluster(3, 1));
    let setup =
        LinkSetup { latency: Some(Delay { min_us: 400_000, max_us: 500_000 }), ..LinkSetup::default() };
    let change = Change::Link { from: Site::Node(n1), to: Site::Node(n2), both: false, setup };
    let commands = [(0, Command::Timeout { node: n1 }), (300, Command::SetEnvironment { change })];
    run.commands.extend(commands.map(|(ms, command)| TimedCommand { at_us: ms * 1_000, command }));
    run
}

fn repeated_request() -> Run {
    let n1 = NodeId(1);
    let mut run = Run::new(Setup::one_cluster(5, 1));
    let remove = Command::ChangeMembers { cluster: ClusterId(1), add: NodeSet::new(), remove: [5].into() };
    let commands = [
        (0, Command::Timeout { node: n1 }),
        (400, Command::Pause { node: n1 }),
        (410, remove.clone()),
        (430, remove),
        (470, Command::Resume { node: n1 }),
    ];
    run.commands.extend(commands.map(|(ms, command)| TimedCommand { at_us: ms * 1_000, command }));
    run
}

fn promotions() -> Run {
    let [n1, n4, n5] = [1, 4, 5].map(NodeId);
    let cluster = ClusterId(1);
    let mut run = Run::new(Setup::one_cluster(5, 1));
    run.setup.settings.extensions.learners = true;
    let both = NodeSet::from_iter([n4, n5]);
    let promote =
        |node| Command::Promote { cluster, learners: NodeSet::from_iter([node]), if_caught_up: false };
    let commands = [
        (0, Command::Timeout { node: n1 }),
        (200, Command::ChangeMembers { cluster, add: NodeSet::new(), remove: both.clone() }),
        (400, Command::ChangeLearners { cluster, add: both, remove: NodeSet::new() }),
        (600, promote(n4)),
        (800, Command::Pause { node: n1 }),
        (810, promote(n5)),
        (850, Command::Crash { node: n1 }),
    ];
    run.commands.extend(commands.map(|(ms, command)| TimedCommand { at_us: ms * 1_000, command }));
    run
}
