//! What people do in the Sandbox, but the explorer does not.

use recraft_protocol::machine::Operation;
use recraft_protocol::mistakes::{Mistake, Mistakes};
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::environment::Change;
use recraft_sim::placement::Clients;
use recraft_sim::rng::Rng;
use recraft_sim::run::Run as SavedRun;
use recraft_sim::setup::{NetworkSetup, Setup};
use recraft_sim::stage::{NodeStage, StagedEntry};
use recraft_sim::world::World;

use crate::run::{Run, leader};

const COMMITS_WITH_ALL: &str = "function reached(matched) { return Math.min(...matched); }";
const WINS_WITH_ALL: &str = "function wins(votes, members) { return votes.length === members.length; }";

/// Stops the load, sends a request, and causes up to two faults. The client may be placed, and cut off with its node. Returns
/// these commands.
pub(super) fn begin(world: &mut World, rng: &mut Rng) -> Vec<Command> {
    let _ = world.command(Command::Load { clients: 0, pause_us: 1_000 });
    let key = (*rng.pick(&["apple", "plum"]).unwrap()).into();
    let operation = match rng.below(4) {
        0 => Operation::CompareAndSet { key, expected: Some("blue".into()), value: "green".into() },
        _ => Operation::Put { key, value: "red".into() },
    };
    let mut given = Vec::new();
    if rng.percent(40) {
        let nodes: Vec<NodeId> = world.everyone().iter().collect();
        let node = *rng.pick(&nodes).unwrap();
        given.push(Command::PlaceClients { clients: Clients::One(ClientId(7)), beside: Some(node) });
        if rng.percent(50) {
            given.push(world.isolation(node));
        }
    }
    given.retain(|command| world.command(command.clone()).is_ok());
    let _ = world.command(Command::Request { client: ClientId(7), operation });
    for _ in 0..rng.below(3) {
        world.run_until(world.now_us() + rng.below(40_000));
        for command in fault(world, rng) {
            if world.command(command.clone()).is_ok() {
                given.push(command);
            }
        }
    }
    given
}

/// The beginning of a run, followed by faults of a detour and then by their repairs. So questions can be asked about these, too.
pub(super) fn with_other_faults(run: &SavedRun, rng: &mut Rng) -> SavedRun {
    let mut at_us = 400_000 + rng.below(2_000_000);
    let mut run = run.clone();
    run.commands.retain(|timed| timed.at_us <= at_us);
    let mut world = run.play(at_us);
    for round in 0..6 {
        let commands = match round {
            0 => vec![Command::Load { clients: 0, pause_us: 1_000 }],
            1..=3 if rng.percent(35) => hindrance(&world, rng),
            1..=3 => fault(&world, rng),
            _ => repairs(&world),
        };
        for command in commands {
            if world.clone().command(command.clone()).is_ok() {
                world.command(command.clone()).unwrap();
                run.commands.push(TimedCommand { at_us, command });
            }
        }
        at_us += rng.below(if round < 3 { 100_000 } else { 1_000_000 });
        world.run_until(at_us);
    }
    run
}

/// Something that makes a leader hold a request back, although nothing is lost.
fn hindrance(world: &World, rng: &mut Rng) -> Vec<Command> {
    let views = world.clusters();
    let view = rng.pick(&views).unwrap();
    let members: Vec<NodeId> = view.configuration.members.iter().collect();
    let Some(&to) = rng.pick(&members) else { return Vec::new() };
    let mut settings = *world.settings();
    settings.extensions.transfer = true;
    if rng.percent(50) {
        let write = Some(Delay::exactly(60_000));
        return vec![Command::SetEnvironment { change: Change::Disk { node: view.leader, write } }];
    }
    vec![
        Command::SetSettings { settings },
        Command::Crash { node: to },
        Command::TransferLeadership { cluster: view.cluster, to },
    ]
}

fn repairs(world: &World) -> Vec<Command> {
    let nodes = world.everyone();
    let of_nodes = nodes.iter().flat_map(|node| [Command::Restart { node }, Command::Resume { node }]);
    of_nodes.chain([Command::Release, Command::Heal]).collect()
}

fn fault(world: &World, rng: &mut Rng) -> Vec<Command> {
    let nodes: Vec<NodeId> = world.everyone().iter().collect();
    let leaders: Vec<NodeId> = world.clusters().iter().filter_map(|view| view.leader).collect();
    let leader = *rng.pick(if leaders.is_empty() { &nodes } else { &leaders }).unwrap();
    let some: Vec<NodeId> = nodes.iter().copied().filter(|_| rng.percent(55)).collect();
    let some = some.into_iter();
    let network = world.network();
    match rng.below(13) {
        0 => vec![Command::Hold],
        1 => world.flights().map(|flight| Command::Catch { flight: flight.id }).collect(),
        2 => vec![Command::SetNetwork { network: NetworkSetup { loss_ppm: 1_000_000, ..network } }],
        3 => vec![Command::SetNetwork {
            network: NetworkSetup { latency: Delay::exactly(400_000), ..network },
        }],
        4 => some.filter(|&node| node != leader).map(|from| Command::CutLink { from, to: leader }).collect(),
        5 => some.filter(|&node| node != leader).map(|to| Command::CutLink { from: leader, to }).collect(),
        6 => some.map(|node| Command::Crash { node }).collect(),
        7 => some.map(|node| Command::Pause { node }).collect(),
        8 => some.map(|node| Command::Timeout { node }).collect(),
        9 => {
            vec![Command::SetRules { text: (*rng.pick(&[COMMITS_WITH_ALL, WINS_WITH_ALL]).unwrap()).into() }]
        }
        10 => {
            let node = *rng.pick(&nodes).unwrap();
            let loss = if rng.percent(50) {
                Command::LoseDisk { node }
            } else {
                Command::LoseEntries { node, count: 1 }
            };
            vec![loss, Command::Restart { node }]
        }
        11 => vec![world.isolation(leader)],
        _ => vec![Command::Crash { node: leader }],
    }
}

/// States that random runs rarely or never reach.
pub(super) fn staged() -> Vec<(&'static str, World)> {
    vec![
        ("all disks are lost", lost_disks()),
        ("a disk has lost a committed write", lost_write()),
        ("only some disks have kept their data", some_lost_disks()),
        ("a recovery has excluded a node", recovered()),
        ("only a risky repair is left", risky()),
        ("a request has arrived twice", repeated()),
        ("two leaders in one term", two_leaders()),
        ("a follower that is never repaired", super::question_runs::stranded_follower().play(500_000)),
        ("a leader without an entry of its own", staged_leader()),
        ("a rule that waits for a dead node", strict_rule()),
        ("the only hub lags", lagging_hub()),
        ("only the responses to a client are lost", lost_responses()),
        ("a snapshot takes longer than an election timeout", slow_snapshot()),
    ]
}

/// The leader needs the vote of a new member, whose snapshot is on a slow network.
fn slow_snapshot() -> World {
    let mut run = Run::with_leader(1);
    let operation = Operation::Put { key: "apple".into(), value: "red".into() };
    run.command(Command::Request { client: ClientId(1), operation });
    run.run_ms(200);
    let network = NetworkSetup { bytes_per_second: Some(5), ..run.world.network() };
    run.command(Command::SetNetwork { network });
    run.command(Command::AddSpare { node: NodeId(2) });
    run.command(Command::ChangeMembers { cluster: ClusterId(1), add: [2].into(), remove: NodeSet::new() });
    run.run_ms(200);
    run.world
}

fn lost_disks() -> World {
    let mut run = Run::with_leader(3);
    run.run_ms(200);
    (1..=3).for_each(|node| run.command(Command::LoseDisk { node: NodeId(node) }));
    run.world
}

fn some_lost_disks() -> World {
    let mut run = Run::with_leader(3);
    run.run_ms(200);
    run.command(Command::Crash { node: NodeId(3) });
    (1..=2).for_each(|node| run.command(Command::LoseDisk { node: NodeId(node) }));
    run.world
}

fn recovered() -> World {
    let mut run = Run::with_leader(3);
    (1..=3).for_each(|node| run.command(Command::Crash { node: NodeId(node) }));
    run.command(Command::ForceMembers { cluster: ClusterId(1), members: [3].into() });
    run.world
}

fn lost_write() -> World {
    let mut run = Run::with_leader(3);
    let operation = Operation::Put { key: "apple".into(), value: "red".into() };
    run.command(Command::Request { client: ClientId(1), operation });
    run.run_ms(500);
    run.command(Command::LoseEntries { node: NodeId(leader(&run.world, 1).unwrap().0 % 3 + 1), count: 1 });
    run.world
}

/// The only node with a committed entry is a minority, and the others can elect each other as soon as the network heals.
fn risky() -> World {
    let mut run = Run::with_leader(3);
    run.run_ms(200);
    run.command(Command::Partition { groups: vec![[1].into(), [2].into()] });
    for node in [NodeId(2), NodeId(3)] {
        run.command(Command::LoseEntries { node, count: 1 });
        run.command(Command::Restart { node });
    }
    run.world
}

fn repeated() -> World {
    let mut run = Run::with_leader(3);
    let operation = Operation::Put { key: "apple".into(), value: "red".into() };
    run.command(Command::Hold);
    run.command(Command::RequestAt { client: ClientId(1), node: leader(&run.world, 1).unwrap(), operation });
    let flight = run.world.flights().next_back().unwrap().id;
    run.command(Command::Duplicate { flight });
    run.run_ms(50);
    run.world
}

fn two_leaders() -> World {
    let mut setup = Setup::one_cluster(3, 1);
    setup.settings.mistakes = Mistakes::only(Mistake::MajorityOffByOne);
    let mut run = Run::of(setup);
    (1..=2).for_each(|node| run.command(Command::Timeout { node: NodeId(node) }));
    run.world
}

fn with_entries(count: usize) -> NodeStage {
    NodeStage { term: 2, log: vec![StagedEntry { term: 1, operation: None }; count], ..NodeStage::default() }
}

fn staged_leader() -> World {
    let nodes = [NodeStage { leads: true, ..with_entries(1) }, with_entries(2), with_entries(1)];
    World::new(Setup { stage: (1..).map(NodeId).zip(nodes).collect(), ..Setup::one_cluster(3, 1) })
}

fn strict_rule() -> World {
    let mut run = Run::with_leader(3);
    run.command(Command::SetRules { text: COMMITS_WITH_ALL.into() });
    run.command(Command::Crash { node: NodeId(leader(&run.world, 1).unwrap().0 % 3 + 1) });
    run.run_ms(200);
    run.world
}

fn lagging_hub() -> World {
    let stage = (1..).map(NodeId).zip([0, 1, 1, 1, 1].map(with_entries)).collect();
    let mut run = Run::of(Setup { stage, ..Setup::one_cluster(5, 1) });
    for from in 2..=5 {
        (2..from).for_each(|to| run.command(Command::CutLink { from: NodeId(from), to: NodeId(to) }));
    }
    run.world
}

fn lost_responses() -> World {
    let mut run = Run::with_leader(3);
    run.run_ms(200);
    let from = leader(&run.world, 1).unwrap();
    let to = NodeId(from.0 % 3 + 1);
    run.command(Command::PlaceClients { clients: Clients::One(ClientId(1)), beside: Some(to) });
    run.command(Command::CutLink { from, to });
    run.command(Command::Request {
        client: ClientId(1),
        operation: Operation::Delete { key: "apple".into() },
    });
    run.world
}
