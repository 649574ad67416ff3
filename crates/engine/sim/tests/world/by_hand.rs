//! Tests of hold and release: while the world is held, nothing moves until you release it.

use recraft_protocol::io::Timer;
use recraft_protocol::message::Body;
use recraft_protocol::types::{ClientId, NodeId};
use recraft_sim::command::{Command, CommandError, TimedCommand};
use recraft_sim::flight::{Cargo, Endpoint, Flight, FlightId};
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use crate::stage::{SECOND, assert_no_violations, n, order, put};

fn held_world(size: u32) -> World {
    let mut world = World::new(Setup::one_cluster(size, 1));
    order(&mut world, Command::Hold);
    world
}

fn between(flight: &Flight, from: u32, to: u32) -> bool {
    (flight.from, flight.to) == (Endpoint::Node(n(from)), Endpoint::Node(n(to)))
}

fn held_messages(world: &World, from: u32, to: u32) -> Vec<FlightId> {
    world.flights().filter(|f| f.is_held() && between(f, from, to)).map(|f| f.id).collect()
}

/// Delivers all held messages from one node to another.
fn deliver_held(world: &mut World, from: u32, to: u32) {
    for flight in held_messages(world, from, to) {
        order(world, Command::Deliver { flight, up_to: None });
    }
    world.run_until(world.now_us() + SECOND);
}

fn last_index(world: &World, node: u32) -> u64 {
    world.server(NodeId(node)).map_or(0, |server| server.durable().log.last().index)
}

#[test]
fn timers_and_messages_wait_while_the_world_is_held() {
    let mut world = held_world(3);
    world.run_until(100 * SECOND);
    assert_eq!((world.statistics().candidacies, world.next_event_us()), (0, None));
    order(&mut world, Command::Timeout { node: n(1) });
    world.run_until(200 * SECOND);
    assert_eq!((world.statistics().candidacies, world.statistics().deliveries), (1, 0));
    assert_eq!(world.flights().filter(|flight| flight.is_held()).count(), 2);
}

#[test]
fn a_held_world_delivers_only_the_selected_messages() {
    let mut world = held_world(5);
    order(&mut world, Command::Timeout { node: n(1) });
    for voter in [2, 4] {
        deliver_held(&mut world, 1, voter);
        deliver_held(&mut world, voter, 1);
    }
    assert_eq!(world.cluster(crate::stage::c(1)).and_then(|view| view.leader), Some(n(1)));
    assert_eq!(world.server(n(3)).map(|server| server.durable().at.term), Some(0));
}

#[test]
fn a_message_can_deliver_only_some_of_its_entries() {
    let mut world = held_world(3);
    order(&mut world, Command::Timeout { node: n(1) });
    deliver_held(&mut world, 1, 2);
    deliver_held(&mut world, 2, 1);
    for client in 1..=3 {
        let operation = put("x", "1");
        order(&mut world, Command::RequestAt { client: ClientId(client), node: n(1), operation });
        world.run_until(world.now_us() + SECOND);
    }
    assert_eq!(last_index(&world, 1), 4);
    for flight in held_messages(&world, 1, 3) {
        order(&mut world, Command::Drop { flight });
    }
    order(&mut world, Command::FireTimer { node: n(1), timer: Timer::Heartbeat });
    let is_append =
        |flight: &Flight| matches!(&flight.cargo, Cargo::Message(m) if matches!(m.body, Body::Append { .. }));
    let append =
        world.flights().find(|f| f.is_held() && between(f, 1, 3) && is_append(f)).map(|f| f.id).unwrap();
    order(&mut world, Command::Deliver { flight: append, up_to: Some(2) });
    world.run_until(world.now_us() + SECOND);
    assert_eq!(last_index(&world, 3), 2);
    assert_no_violations(&world);
}

#[test]
fn a_released_world_continues_from_the_same_state() {
    let mut free = World::new(Setup::one_cluster(3, 4));
    let mut stopped = free.clone();
    free.run_until(80_000);
    stopped.run_until(80_000);
    order(&mut stopped, Command::Hold);
    stopped.run_until(SECOND);
    order(&mut stopped, Command::Release);
    free.run_until(3 * SECOND);
    stopped.run_until(4 * SECOND - 80_000);
    assert_eq!(free.statistics().deliveries, stopped.statistics().deliveries);
    assert_eq!(free.cluster(crate::stage::c(1)), stopped.cluster(crate::stage::c(1)));
    assert!(free.statistics().elections > 0);
}

#[test]
fn only_held_messages_can_be_released() {
    let mut world = World::new(Setup::one_cluster(3, 1));
    assert_eq!(world.command(Command::Release), Err(CommandError::NothingHeld));
    order(&mut world, Command::Timeout { node: n(1) });
    let flight = world.flights().next().map(|flight| flight.id).unwrap();
    let deliver = Command::Deliver { flight, up_to: None };
    assert_eq!(world.command(deliver.clone()), Err(CommandError::NotHeld(flight)));
    order(&mut world, Command::Hold);
    assert_eq!(world.command(Command::Hold), Err(CommandError::HeldAlready));
    assert_eq!(world.command(deliver), Ok(()));
}

#[test]
fn a_manual_run_can_be_replayed_from_its_commands() {
    let mut world = World::new(Setup::one_cluster(3, 9));
    let mut run = Run::new(world.setup().clone());
    let give = |world: &mut World, run: &mut Run, command: Command| {
        run.commands.push(TimedCommand { at_us: world.now_us(), command: command.clone() });
        order(world, command);
    };
    give(&mut world, &mut run, Command::Hold);
    give(&mut world, &mut run, Command::FireTimer { node: n(2), timer: Timer::Election });
    for (from, to) in [(2, 3), (3, 2), (2, 1)] {
        for flight in held_messages(&world, from, to) {
            give(&mut world, &mut run, Command::Deliver { flight, up_to: None });
        }
        world.run_until(world.now_us() + 50_000);
    }
    give(&mut world, &mut run, Command::Release);
    world.run_until(2 * SECOND);
    assert!(world.cluster(crate::stage::c(1)).is_some_and(|view| view.leader == Some(n(2))));
    assert_eq!(run.play(2 * SECOND).full_hash(), world.full_hash());
}

#[test]
fn clients_wait_while_held_and_retry_after_a_release() {
    let mut world = held_world(3);
    order(&mut world, Command::Request { client: ClientId(1), operation: put("x", "1") });
    world.run_until(10 * SECOND);
    let asked = world.statistics().client_retries;
    assert!(world.client(ClientId(1)).is_some_and(|client| client.outstanding.is_some()));
    world.run_until(100 * SECOND);
    assert_eq!(world.statistics().client_retries, asked);
    order(&mut world, Command::Release);
    world.run_until(103 * SECOND);
    assert!(world.client(ClientId(1)).is_some_and(|client| client.answered == 1));
    assert_no_violations(&world);
}

/// Starts an election on n1, and returns its first message to another node.
fn first_message(world: &mut World, to: u32) -> FlightId {
    order(world, Command::Timeout { node: n(1) });
    world.flights().find(|flight| between(flight, 1, to)).map(|flight| flight.id).unwrap()
}

#[test]
fn a_caught_message_waits_while_the_world_continues() {
    let mut world = World::new(Setup::one_cluster(3, 1));
    let flight = first_message(&mut world, 2);
    order(&mut world, Command::Catch { flight });
    assert_eq!(world.command(Command::Catch { flight }), Err(CommandError::CaughtAlready(flight)));
    world.run_until(SECOND);
    assert!(world.flight(flight).is_some_and(Flight::is_held));
    assert!(world.statistics().deliveries > 0 && !world.is_held());
    // Hold and release also apply to this message. It then continues like all others.
    order(&mut world, Command::Hold);
    order(&mut world, Command::Release);
    world.run_until(2 * SECOND);
    assert!(world.flight(flight).is_none());
    assert_no_violations(&world);
}

#[test]
fn release_also_releases_a_single_message() {
    let mut world = World::new(Setup::one_cluster(3, 1));
    let flight = first_message(&mut world, 2);
    order(&mut world, Command::Catch { flight });
    assert!(world.holds_anything() && !world.is_held());
    order(&mut world, Command::Release);
    assert!(!world.holds_anything());
    world.run_until(SECOND);
    assert!(world.flight(flight).is_none());
    assert_no_violations(&world);
}

#[test]
fn caught_and_moving_messages_can_be_delivered_immediately() {
    let mut world = World::new(Setup::one_cluster(3, 1));
    let (to_2, held) = (first_message(&mut world, 2), held_messages(&world, 1, 2));
    assert!(held.is_empty());
    order(&mut world, Command::Catch { flight: to_2 });
    let to_3 = world.flights().find(|flight| between(flight, 1, 3)).map(|flight| flight.id);
    for flight in [to_2, to_3.unwrap()] {
        let before = world.statistics().deliveries;
        order(&mut world, Command::Arrive { flight });
        assert_eq!((world.now_us(), world.statistics().deliveries), (0, before + 1));
        assert_eq!(world.command(Command::Arrive { flight }), Err(CommandError::UnknownFlight(flight)));
    }
    assert_eq!(world.server(n(2)).map(|server| server.durable().at.term), Some(1));
    world.run_until(2 * SECOND);
    assert_no_violations(&world);
}

#[test]
fn a_message_cannot_cross_a_cut_link() {
    let mut world = World::new(Setup::one_cluster(3, 1));
    let flight = first_message(&mut world, 2);
    order(&mut world, Command::Catch { flight });
    order(&mut world, Command::CutLink { from: n(1), to: n(2) });
    let before = world.full_hash();
    assert_eq!(world.command(Command::Arrive { flight }), Err(CommandError::LinkIsCut(flight)));
    assert_eq!(world.full_hash(), before);
    order(&mut world, Command::MendLink { from: n(1), to: n(2) });
    order(&mut world, Command::Arrive { flight });
    assert!(world.flight(flight).is_none());
}
