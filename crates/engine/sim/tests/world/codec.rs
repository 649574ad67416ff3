//! Tests of the compact code for runs.

use recraft_protocol::io::Timer;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::machine::Operation;
use recraft_protocol::mistakes::{AnyMistake, Mistakes};
use recraft_protocol::settings::{Extensions, Settings};
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet, TxId};
use recraft_search::explore::{explore, seed_of};
use recraft_sim::codec::{BYTES_MAX, LASTS_US_MAX, Unreadable, VERSION, read_run, write_run};
use recraft_sim::command::{Command, Part, TimedCommand};
use recraft_sim::flight::FlightId;
use recraft_sim::placement::Clients;
use recraft_sim::presets::figure_3_script;
use recraft_sim::rng::Rng;
use recraft_sim::run::Run;
use recraft_sim::setup::{NetworkSetup, Setup, SetupError};

/// A command of each kind.
fn every_command() -> Vec<Command> {
    let (node, flight, cluster, client) = (NodeId(3), FlightId(300), ClusterId(2), ClientId(7));
    let nodes = NodeSet::from([2, 5]);
    let cas = Operation::CompareAndSet { key: "ü".into(), expected: None, value: "".into() };
    let mut settings = Settings { extensions: Extensions::all(), ..Settings::default() };
    settings.mistakes = Mistakes::of(AnyMistake::all());
    let part = Part { members: nodes.clone(), ranges: KeyRanges::everything() };
    vec![
        Command::Crash { node },
        Command::Restart { node },
        Command::Timeout { node },
        Command::Partition { groups: vec![nodes.clone(), NodeSet::new()] },
        Command::Heal,
        Command::CutLink { from: node, to: NodeId(4) },
        Command::MendLink { from: node, to: NodeId(4) },
        Command::Drop { flight },
        Command::Delay { flight, by_us: u64::MAX },
        Command::Duplicate { flight },
        Command::SetNetwork { network: NetworkSetup { loss_ppm: 1, ..NetworkSetup::default() } },
        Command::Hold,
        Command::Release,
        Command::Deliver { flight, up_to: Some(9) },
        Command::FireTimer { node, timer: Timer::LeaderAlive },
        Command::Request { client, operation: Operation::Get { key: "k".into() } },
        Command::RequestAt { client, node, operation: cas },
        Command::Load { clients: 3, pause_us: 128 },
        Command::AddSpare { node },
        Command::ChangeMembers { cluster, add: nodes.clone(), remove: NodeSet::new() },
        Command::Split { cluster, into: vec![part.clone()] },
        Command::Merge { coordinator: cluster, others: vec![ClusterId(9)], members: Some(nodes.clone()) },
        Command::CancelMerge { cluster, txid: TxId(1) },
        Command::TransferLeadership { cluster, to: node },
        Command::ChangeLearners { cluster, add: nodes.clone(), remove: NodeSet::from([1]) },
        Command::Promote { cluster, learners: nodes.clone(), if_caught_up: true },
        Command::SetSettings { settings },
        Command::Catch { flight },
        Command::Arrive { flight },
        Command::ManagedSplit { cluster, into: vec![part] },
        Command::ManagedMerge { clusters: vec![cluster, ClusterId(9)], members: Some(nodes) },
        Command::CrashManager,
        Command::RestartManager,
        Command::Decide { flight, answer: recraft_sim::turn::Answer::Keep(7) },
        Command::DecideAtTimer { node, timer: Timer::Merge, answer: recraft_sim::turn::Answer::Alone(true) },
        Command::CrashRegion { region: "east".into() },
        Command::RestartRegion { region: "east".into() },
        Command::SetEnvironment { change: recraft_sim::environment::Change::Patience { us: 9 } },
        Command::Pause { node },
        Command::Resume { node },
        Command::LoseDisk { node },
        Command::LoseEntries { node, count: 300 },
        Command::ForceMembers { cluster, members: NodeSet::from([1, 3]) },
        Command::Compact { node, up_to: Some(70_000) },
        Command::PlaceClients { clients: Clients::One(ClientId(300)), beside: Some(node) },
        Command::PlaceClients { clients: Clients::Load, beside: None },
    ]
}

#[test]
fn every_command_can_be_written_and_read() {
    let timed = |(nth, command)| TimedCommand { at_us: 1_000 * (nth as u64 / 3), command };
    let commands = every_command().into_iter().enumerate().map(timed).collect();
    let run = Run { setup: Setup::one_cluster(5, u64::MAX), commands };
    assert_eq!(read_run(&write_run(&run)), Ok(run));
}

#[test]
fn random_runs_and_figure_3_have_short_readable_codes() {
    for nth in 0..30 {
        let run = explore(seed_of(5, nth)).run;
        let bytes = write_run(&run);
        assert!(bytes.len() < 60 + 30 * run.commands.len(), "{} bytes", bytes.len());
        assert_eq!(read_run(&bytes), Ok(run));
    }
    let figure_3 = figure_3_script(1);
    let bytes = write_run(&figure_3);
    assert!(bytes.len() < 350, "{} bytes", bytes.len());
    assert_eq!(read_run(&bytes), Ok(figure_3));
}

#[test]
fn a_damaged_code_never_gives_an_invalid_run() {
    let bytes = write_run(&explore(3).run);
    for end in 0..bytes.len() {
        assert!(read_run(&bytes[..end]).is_err(), "cut off at {end}");
    }
    let mut rng = Rng::new(1);
    for _ in 0..20_000 {
        let mut damaged = bytes.clone();
        for _ in 0..rng.between(1, 4) {
            let place = rng.below(damaged.len() as u64) as usize;
            damaged[place] = rng.below(256) as u8;
        }
        if let Ok(run) = read_run(&damaged) {
            assert_eq!(run.setup.check(), Ok(()));
            assert_eq!(read_run(&write_run(&run)), Ok(run));
        }
    }
}

#[test]
fn a_code_with_an_invalid_length_time_or_version_is_refused() {
    let run = |commands| Run { setup: Setup::one_cluster(3, 1), commands };
    let plain = write_run(&run(vec![]));
    assert_eq!(read_run(&[&[VERSION + 1], &plain[1..]].concat()), Err(Unreadable::Version(VERSION + 1)));
    assert_eq!(read_run(&[&plain[..], &[0]].concat()), Err(Unreadable::TooLong));
    assert_eq!(read_run(&vec![0; BYTES_MAX + 1]), Err(Unreadable::TooLong));
    assert_eq!(read_run(&[]), Err(Unreadable::Ends));
    let late = run(vec![TimedCommand { at_us: LASTS_US_MAX + 1, command: Command::Heal }]);
    assert_eq!(read_run(&write_run(&late)), Err(Unreadable::Number));
    let without_nodes = Run::new(Setup { clusters: vec![], ..Setup::one_cluster(3, 1) });
    assert_eq!(read_run(&write_run(&without_nodes)), Err(Unreadable::Setup(SetupError::NoNodes)));
}
