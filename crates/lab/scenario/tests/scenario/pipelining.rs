//! The messages in flight with etcd's settings, after a long outage. `crates/engine/sim/tests/world/pipelining.rs` has the general tests.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scenario::{parse, play};

/// The most messages in flight while n3 catches up, after it was down for this time under the load of the charts.
fn peak_in_flight(outage_s: u32) -> usize {
    let text = format!(
        "recraft scenario 1\nnodes 3\nset like etcd\nn1 times out\nuntil everything is settled\n\
         load 8 clients, pausing 20ms\ncrash n3\nafter {outage_s}s\nrestart n3"
    );
    let mut world = play(&parse(&text).unwrap()).world;
    let backlog = world.committed_up_to(ClusterId(1));
    let deadline_us = world.now_us() + 60_000_000;
    let mut peak = 0;
    while world.server(NodeId(3)).unwrap().node().unwrap().commit() < backlog {
        assert!(world.now_us() < deadline_us, "n3 does not catch up");
        world.run_until(world.now_us() + 2_000);
        peak = peak.max(world.flights().count());
    }
    println!("down for {outage_s} s: {peak} messages for {backlog} entries");
    peak
}

#[test]
#[ignore = "slow"]
fn the_peak_in_flight_does_not_grow_with_the_outage() {
    for outage_s in [30, 120, 300] {
        assert!(peak_in_flight(outage_s) < 250, "{outage_s} s");
    }
}
