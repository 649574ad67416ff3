//! The way to a famous failure, and from its end to the Sandbox.

use recraft_scenario::library::Shelf;
use recraft_scene::lanes::Detail;

use super::lab::Lab;
use crate::features::search::found;
use crate::msg::{Dialog, Msg};
use crate::page::library::scenarios;

#[test]
fn the_search_knows_the_names_of_failures_and_the_words_of_the_field() {
    let mut lab = Lab::open("?preset=five");
    lab.send(Msg::Open(Some(Dialog::Search)));
    lab.wait();
    let index = lab.app.search_index();
    for (words, title) in [
        ("Cloudflare", "After Cloudflare 2020"),
        ("Jepsen", "Jepsen 2014"),
        ("Roblox", "Roblox 2021"),
        ("Consul", "Roblox 2021"),
        ("NATS", "Jepsen 2025"),
        ("Redis", "Jepsen 2020"),
        ("etcd 3.5", "etcd 3.5"),
        ("Omni-Paxos", "Omni-Paxos"),
        ("omnipaxos", "Omni-Paxos"),
        ("protocol aware recovery", "Protocol-aware"),
        ("corruption", "Protocol-aware"),
        ("liveness", "After Cloudflare 2020"),
        ("split brain", "Jepsen 2020"),
        ("split-brain", "Jepsen 2020"),
        ("gray failure", "Roblox 2021"),
        ("grey failure", "Roblox 2021"),
        ("partial partition", "Omni-Paxos"),
        ("stale read", "Jepsen 2014"),
        ("fsync", "Jepsen 2025"),
        ("half dead", "What if a switch"),
        ("lost quorum", "Recover from a lost quorum"),
        ("--force-new-cluster", "Force a recovery of c1"),
    ] {
        let first = found(&index, words).first().map_or("", |entry| &entry.title);
        assert!(first.starts_with(title), "“{words}” finds “{first}”");
    }
}

#[test]
#[ignore = "slow"]
fn each_failure_ends_in_the_sandbox_with_its_faults_as_pins() {
    for entry in scenarios().iter().filter(|entry| entry.shelf() == Some(Shelf::Famous)) {
        let name = entry.name();
        let mut lab = Lab::open("?preset=three");
        lab.run(&format!("#examples-button #story-{name}"));
        for _ in 0..2 * entry.beats() {
            if !lab.app.page.is_sandbox() {
                lab.run("#lesson-next");
            }
        }
        assert!(lab.app.page.is_sandbox() && lab.session().has_pins(), "{name}");
        assert_eq!(lab.app.page.places.lanes, Some(Detail::Nodes), "{name}");
        assert_eq!(lab.session().lanes().now().pins.len(), entry.run().commands.len(), "{name}");
        let world = lab.session().world();
        assert_eq!(world.first_disturbed_us(), Some(world.now_us()), "{name}");
        assert!(lab.session().lanes().now().pins.iter().any(|named| named.pin.command.disturbs()), "{name}");
    }
}
