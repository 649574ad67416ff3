//! With pipelining, the number of messages in flight depends on the window, and not on the backlog of a follower.

use recraft_protocol::edition::Edition;
use recraft_protocol::types::Index;
use recraft_search::explore::{Campaign, Failure, Knobs};
use recraft_sim::command::Command;
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;
use recraft_soak as soak;

use crate::stage::{SECOND, c, n, order};

/// The most messages in flight while n3 gets this number of entries, one in each message.
fn peak_in_flight(edition: Edition, backlog: Index, seed: u64) -> usize {
    let mut setup = Setup { edition, ..Setup::one_cluster(3, seed) };
    setup.settings.extensions.window = 8;
    let mut world = World::new(setup).without_checks().without_record();
    order(&mut world, Command::Crash { node: n(3) });
    order(&mut world, Command::Load { clients: 8, pause_us: 1_000 });
    while world.committed_up_to(c(1)) < backlog {
        world.run_until(world.now_us() + SECOND / 20);
    }
    order(&mut world, Command::Load { clients: 0, pause_us: 1_000 });
    world.run_until(world.now_us() + SECOND);
    let mut settings = *world.settings();
    settings.extensions.batch = 1;
    order(&mut world, Command::SetSettings { settings });
    order(&mut world, Command::Restart { node: n(3) });
    let deadline_us = world.now_us() + 60 * SECOND;
    let mut peak = 0;
    while world.server(n(3)).unwrap().node().unwrap().commit() < backlog {
        assert!(world.now_us() < deadline_us, "n3 does not catch up");
        world.run_until(world.now_us() + 2_000);
        peak = peak.max(world.flights().count());
    }
    peak
}

#[test]
fn the_peak_in_flight_is_about_the_same_for_a_backlog_ten_times_as_long() {
    for seed in 1..=soak::size(2, 20) {
        let [short, long] = [200, 2_000].map(|backlog| peak_in_flight(Edition::LATEST, backlog, seed));
        println!("seed {seed}: {short} and {long}");
        assert!(long < 2 * short && long < 250, "seed {seed}: {short} and {long}");
    }
    assert!(peak_in_flight(Edition::ANSWERS, 200, 1) > 1_000);
}

#[test]
#[ignore = "soak"]
fn the_peak_in_flight_is_not_much_higher_than_in_edition_7() {
    for backlog in [200, 2_000] {
        let [before, now]: [usize; 2] = [Edition::FLOW_CONTROL, Edition::LATEST]
            .map(|edition| (1..=20).map(|seed| peak_in_flight(edition, backlog, seed)).sum());
        println!("{backlog} entries, mean of 20 seeds: {} instead of {}", now / 20, before / 20);
        assert!(10 * now <= 11 * before);
    }
}

#[test]
#[ignore = "slow"]
fn random_runs_notice_the_flood_of_edition_6() {
    let campaign = |edition| Campaign {
        seed: 1,
        runs: 40,
        knobs: Knobs { edition: Some(edition), keep_going_percent: 100, ..Knobs::default() },
    };
    let (latest, earlier) = (campaign(Edition::LATEST), campaign(Edition::ANSWERS));
    let is_flooded = |nth: &u64| matches!(earlier.explore(*nth).failure, Some(Failure::Flood(_)));
    let flooded: Vec<u64> = (0..earlier.runs).filter(is_flooded).take(2).collect();
    assert_eq!(flooded.len(), 2);
    for nth in flooded {
        assert_eq!(latest.explore(nth).failure, None, "run {nth}");
    }
}

#[test]
fn runs_without_pipelining_are_the_same_in_editions_6_and_7() {
    let mut compared = 0;
    let campaign = Campaign::new(soak::seed(7), soak::size(20, 1_000));
    for nth in 0..campaign.runs {
        let explored = campaign.explore(nth);
        if explored.run.setup.settings.extensions.window > 1 {
            continue;
        }
        let end_in = |edition| {
            let setup = Setup { edition, ..explored.run.setup.clone() };
            let world = Run { setup, ..explored.run.clone() }.play(explored.world.now_us());
            (world.state_hash(), world.messages_sent())
        };
        assert_eq!(end_in(Edition::ANSWERS), end_in(Edition::FLOW_CONTROL), "run {nth}");
        compared += 1;
    }
    assert!(compared > 5);
}
