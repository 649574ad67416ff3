//! Holds each region of a fault map against a direct replay, which plays ten more seconds and then tries real writes.

use recraft_history::History;
use recraft_protocol::config::ConfigEntry;
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::machine::Operation;
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_search::fault_map::Outcome::{
    Aborted, AllKeysStop, ClientCutOff, Completed, Dropped, Election, Lost, NewLeader, Retried, SomeKeysStop,
    Unanswered, Unsafe,
};
use recraft_search::fault_map::{Fault, FaultMap, Outcome, Plan, Survey};
use recraft_sim::chance::Chance;
use recraft_sim::command::{Command, Part, TimedCommand};
use recraft_sim::downtime::Total;
use recraft_sim::event::{Event, What};
use recraft_sim::placement::Clients;
use recraft_sim::run::Run;
use recraft_sim::setup::{NetworkSetup, Setup};
use recraft_sim::world::World;

const REQUEST_US: u64 = 2_000_000;
const KEYS: [&str; 2] = ["apple", "pear"];

fn nodes(ids: std::ops::RangeInclusive<u32>) -> NodeSet {
    ids.map(NodeId).collect()
}

fn put(key: &str) -> Operation {
    Operation::Put { key: key.into(), value: "red".into() }
}

fn split_after_n3(size: u32) -> Command {
    let part = |members, start, end| Part { members, ranges: KeyRanges::of([KeyRange::new(start, end)]) };
    Command::Split {
        cluster: ClusterId(1),
        into: vec![part(nodes(1..=3), "", "n"), part(nodes(4..=size), "n", "")],
    }
}

/// A run in which n1 leads, and whose last command is the request.
fn situation(name: &str, seed: u64, chance: Chance) -> Run {
    let merge = Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None };
    let (size, request) = match name {
        "write" => (5, Command::RequestAt { client: ClientId(1), node: NodeId(1), operation: put("apple") }),
        "3|3" => (6, split_after_n3(6)),
        "3|2" => (5, split_after_n3(5)),
        "growing" => {
            (3, Command::ChangeMembers { cluster: ClusterId(1), add: nodes(4..=5), remove: NodeSet::new() })
        }
        _ => (6, merge),
    };
    let mut run = Run::new(Setup::one_cluster(size, seed)).with_chance(chance);
    run.setup.spares = nodes(size + 1..=5);
    run.commands.push(TimedCommand { at_us: 1_000, command: Command::Timeout { node: NodeId(1) } });
    if matches!(request, Command::Merge { .. }) {
        run.commands.push(TimedCommand { at_us: 300_000, command: split_after_n3(6) });
    }
    if name == "decide-alone" {
        run.setup.settings.mistakes = [Mistake::DecideAlone].into_iter().collect();
    }
    run.commands.push(TimedCommand { at_us: REQUEST_US, command: request });
    run
}

fn with_down(mut run: Run, node: u32) -> Run {
    run.commands.insert(
        run.commands.len() - 1,
        TimedCommand { at_us: REQUEST_US, command: Command::Crash { node: NodeId(node) } },
    );
    run
}

/// The map for a crash of each node, and for cutting n1 off.
fn checked_map(run: &Run) -> FaultMap {
    let map = survey(
        run,
        run.play(0).everyone().iter().map(Fault::Crash).chain([Fault::CutOff(NodeId(1))]).collect(),
    );
    check(&map, run);
    map
}

fn survey(run: &Run, faults: Vec<Fault>) -> FaultMap {
    let editor = History::new(run.clone()).editor().unwrap();
    let plan = Plan {
        request: editor.pins().last().unwrap().id,
        faults,
        without: Vec::new(),
        time: REQUEST_US..REQUEST_US,
    };
    let mut survey = Survey::new(&editor, plan);
    std::iter::repeat_with(|| survey.advance()).flatten().next().unwrap()
}

/// Replays both ends and the middle of each region.
fn check(map: &FaultMap, run: &Run) {
    let usual_us = downtime_us(run, None);
    for (fault, regions) in &map.rows {
        assert!(regions.windows(2).all(|pair| pair[0].time.end == pair[1].time.start), "{regions:?}");
        for region in regions {
            let time = &region.time;
            for at_us in [time.start, time.start.midpoint(time.end - 1), time.end - 1] {
                assert_eq!(
                    region.outcome,
                    replayed(run, fault, at_us),
                    "{fault:?} at {at_us} µs in {time:?}, {:?}, seed {}, {:?}",
                    run.setup.chance,
                    run.setup.seed,
                    run.commands
                );
                if let Some(most_us) = region.added_downtime_us {
                    let added_us = downtime_us(run, Some((fault, at_us))).saturating_sub(usual_us);
                    assert!(added_us <= most_us, "{added_us} µs for {fault:?} at {at_us} µs in {region:?}");
                }
            }
        }
    }
    if let Some((fault, case)) = &map.worst
        && let Some(worst_us) = case.cost.downtime_us
    {
        assert_eq!(worst_us, downtime_us(run, Some((fault, case.time.start))), "{fault:?} {case:?}");
        assert_eq!(case.usual.downtime_us, Some(usual_us));
    }
}

/// The downtime from the request on, as the lanes show it.
fn downtime_us(run: &Run, fault: Option<(&Fault, u64)>) -> u64 {
    const END_US: u64 = REQUEST_US + 2_500_000;
    let mut run = run.clone();
    if let Some((fault, at_us)) = fault {
        let commands = fault.commands(&run.play(at_us)).unwrap();
        run.commands.extend(commands.into_iter().map(|command| TimedCommand { at_us, command }));
    }
    let mut history = History::new(run);
    history.play_to(END_US);
    Total::of(&history.branch().tracks().downtimes(&(REQUEST_US..END_US)), END_US).us
}

/// The outcome according to the events of an ordinary run.
fn replayed(run: &Run, fault: &Fault, at_us: u64) -> Outcome {
    let mut world = run.play(at_us);
    let before = world.clone();
    for command in fault.commands(&before).unwrap() {
        world.command(command).unwrap();
    }
    world.run_until(at_us + 10_000_000);
    let events: Vec<&Event> = world.events().filter(|event| event.at_us >= REQUEST_US).collect();
    let request = &run.commands.last().unwrap().command;
    let end = end_of(request, &events);
    let is_write = request.client().is_some();
    if world.checks().first_violation().is_some() {
        let has_value = |node: &Node| !node.machine().data.is_empty();
        let leader = world.active_nodes().filter(|node| node.is_leader()).max_by_key(|node| node.at());
        return if is_write && end.is_some() && !leader.is_some_and(has_value) { Lost } else { Unsafe };
    }
    match KEYS.map(|key| accepts_write(&world, key)) {
        [false, _] if is_write && end.is_none() => return Unanswered,
        [true, _] if is_write && end.is_none() => return ClientCutOff,
        [false, false] => return AllKeysStop,
        [true, true] => {}
        _ => return SomeKeysStop,
    }
    let Some(end) = end else { return if world.statistics().merges_aborted > 0 { Aborted } else { Dropped } };
    let is_late = end.seq > before.last_seq();
    if is_late && matches!(end.what, What::ClientAnswered { took_us: 400_000.., .. }) {
        let index = run.play(REQUEST_US).committed_up_to(ClusterId(1)) + 1;
        return if world.checks().committed_entry(ClusterId(1), index).unwrap().at.term == 1 {
            NewLeader
        } else {
            Retried
        };
    }
    let old_epoch = run.play(REQUEST_US - 1).server(NodeId(1)).unwrap().node_or_disk().at().epoch;
    let mut led = Vec::new();
    let mut outcome = Completed;
    for event in &events {
        let What::Observed { node, observation: Observation::BecameLeader { at, .. } } = event.what else {
            continue;
        };
        let cluster = world.server(node).unwrap().node_or_disk().cluster();
        if at.epoch == old_epoch && event.seq < end.seq && is_late {
            return NewLeader;
        }
        if event.seq > before.last_seq() && (at.epoch == old_epoch || led.contains(&cluster)) {
            outcome = Election;
        }
        if at.epoch > old_epoch {
            led.push(cluster);
        }
    }
    outcome
}

/// The event with which the request is done.
fn end_of<'a>(request: &Command, events: &[&'a Event]) -> Option<&'a Event> {
    let mut open = request.reconfigured_clusters();
    events.iter().copied().find(|event| match &event.what {
        What::ClientAnswered { .. } => true,
        What::Observed { observation: Observation::EpochEntered { left, .. }, .. } => {
            open.retain(|cluster| cluster != left);
            open.is_empty()
        }
        What::Observed {
            observation:
                Observation::ConfigurationCommitted {
                    entry: ConfigEntry::Membership { members, quorum, .. }, ..
                },
            ..
        } => (members.len(), *quorum) == (5, 3),
        _ => false,
    })
}

fn accepts_write(world: &World, key: &str) -> bool {
    let mut world = world.clone().without_record();
    world.command(Command::Request { client: ClientId(9), operation: put(key) }).unwrap();
    world.run_until(world.now_us() + 6_000_000);
    world.client(ClientId(9)).unwrap().outstanding.is_none()
}

fn row(map: &FaultMap, index: usize) -> Vec<Outcome> {
    let mut outcomes: Vec<Outcome> = map.rows[index].1.iter().map(|region| region.outcome).collect();
    outcomes.dedup();
    outcomes
}

fn map_of(name: &str) -> FaultMap {
    checked_map(&situation(name, 3, Chance::Keyed))
}

#[test]
fn a_write_survives_any_single_fault_through_a_retry_or_a_new_leader() {
    let map = map_of("write");
    assert_eq!(row(&map, 0), [Retried, NewLeader, Election]);
    assert_eq!(row(&map, 1), [Completed]);
    assert_eq!(row(&map, 5), [Retried, NewLeader, Election]);
}

#[test]
fn only_an_early_cut_drops_an_even_split() {
    let map = map_of("3|3");
    assert_eq!(row(&map, 0), [NewLeader, Election]);
    assert_eq!(row(&map, 6), [Dropped, NewLeader, Election]);
}

#[test]
fn a_subcluster_of_two_tolerates_no_crash() {
    let map = map_of("3|2");
    assert_eq!([row(&map, 2), row(&map, 3), row(&map, 4)], [[Completed], [SomeKeysStop], [SomeKeysStop]]);
}

#[test]
fn only_the_leader_matters_while_a_cluster_grows() {
    let map = map_of("growing");
    assert_eq!(row(&map, 0), [NewLeader, Election]);
    assert!((1..5).all(|index| row(&map, index) == [Completed]));
}

#[test]
#[ignore = "slow"]
fn a_crash_of_the_coordinator_is_unsafe_only_with_a_mistake() {
    let correct = row(&map_of("merge"), 0);
    assert!(correct[0] == NewLeader && !correct.contains(&Unsafe), "{correct:?}");
    assert_eq!(row(&map_of("decide-alone"), 0)[..3], [NewLeader, Aborted, Unsafe]);
}

#[test]
fn a_second_fault_stops_keys_and_leaves_a_write_unanswered() {
    let split = checked_map(&with_down(situation("3|3", 3, Chance::Keyed), 3));
    assert_eq!(row(&split, 0), [AllKeysStop, SomeKeysStop]);
    assert_eq!(row(&split, 2), [], "n3 is already down");
    let write = checked_map(&with_down(with_down(situation("write", 3, Chance::Keyed), 4), 5));
    assert_eq!(row(&write, 0), [Unanswered, AllKeysStop]);
}

#[test]
#[ignore = "slow"]
fn the_maps_also_hold_for_other_seeds_with_either_chance_and_a_node_down() {
    for name in ["write", "3|3", "3|2", "growing", "merge", "decide-alone"] {
        for (seed, chance) in [(1, Chance::Keyed), (2, Chance::Shared)] {
            assert!(checked_map(&situation(name, seed, chance)).runs > 10);
            assert!(checked_map(&with_down(situation(name, seed, chance), 3)).runs > 10);
        }
    }
}

#[test]
fn a_confirmed_write_is_lost_if_a_node_without_it_can_win() {
    let is_lost = |seed| {
        let mut run = situation("write", seed, Chance::Keyed);
        run.setup.settings.mistakes = [Mistake::VoteForStaleLog].into_iter().collect();
        let cut = |to| TimedCommand {
            at_us: REQUEST_US,
            command: Command::CutLink { from: NodeId(1), to: NodeId(to) },
        };
        run.commands.splice(1..1, [cut(4), cut(5)]);
        let map = survey(&run, vec![Fault::Crash(NodeId(1))]);
        check(&map, &run);
        row(&map, 0).contains(&Lost)
    };
    assert!((1..5).any(is_lost));
}

/// The outcomes for one fault during a write, after a command before it.
fn outcomes_after(command: Command, fault: Fault) -> Vec<Outcome> {
    let mut run = situation("write", 3, Chance::Keyed);
    run.commands.insert(1, TimedCommand { at_us: REQUEST_US, command });
    row(&survey(&run, vec![fault]), 0)
}

#[test]
fn a_write_that_is_only_slow_has_not_needed_its_retry() {
    let network =
        NetworkSetup { latency: Delay { min_us: 105_000, max_us: 105_000 }, ..NetworkSetup::default() };
    assert_eq!(outcomes_after(Command::SetNetwork { network }, Fault::Crash(NodeId(2))), [Completed]);
}

#[test]
fn a_map_stops_the_load_and_waits_for_long_timeouts_but_decides_nothing_in_a_held_world() {
    assert_eq!(
        outcomes_after(Command::Load { clients: 3, pause_us: 1_000 }, Fault::Crash(NodeId(2))),
        [Completed]
    );
    let patient = Command::SetElectionTimeout {
        node: NodeId(3),
        timeout: Some(Delay { min_us: 2_000_000, max_us: 3_000_000 }),
    };
    let three_sides = Fault::Cut(vec![Command::Partition { groups: vec![nodes(1..=2), nodes(3..=4)] }]);
    assert_eq!(outcomes_after(patient, three_sides), [Unanswered, AllKeysStop]);
    assert_eq!(outcomes_after(Command::Hold, Fault::Crash(NodeId(2))), [Outcome::Undecided]);
}

#[test]
fn a_write_whose_request_is_lost_needs_its_retry_even_at_the_same_leader() {
    let mut run = situation("write", 8, Chance::Keyed);
    let network = NetworkSetup { loss_ppm: 100_000, ..NetworkSetup::default() };
    run.commands.insert(1, TimedCommand { at_us: REQUEST_US, command: Command::SetNetwork { network } });
    assert_eq!(row(&survey(&run, vec![Fault::Crash(NodeId(5))]), 0), [Retried, Completed]);
}

#[test]
fn a_client_that_is_cut_off_with_its_node_gets_no_answer_until_the_response_has_passed_the_cut() {
    let place =
        |node| Command::PlaceClients { clients: Clients::One(ClientId(1)), beside: Some(NodeId(node)) };
    let unplaced = situation("write", 1, Chance::Keyed);
    let mut run = unplaced.clone();
    run.commands.insert(1, TimedCommand { at_us: 1_000, command: place(5) });
    let map = survey(&run, [1, 4, 5].map(|node| Fault::CutOff(NodeId(node))).into());
    check(&map, &run);
    assert!(!row(&map, 0).contains(&ClientCutOff));
    assert_eq!([row(&map, 1), row(&map, 2)], [vec![Completed], vec![ClientCutOff, Completed]]);

    // A drawn cut places the client at the same moment.
    let drawn = Fault::Cut(vec![place(5), Command::Partition { groups: vec![nodes(4..=5)] }]);
    let map = survey(&unplaced, vec![drawn]);
    check(&map, &unplaced);
    assert_eq!(row(&map, 0), [ClientCutOff, Completed]);
}
