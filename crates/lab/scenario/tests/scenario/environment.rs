//! Regions, single links, disks, the place and the patience of clients, and the first election of a new cluster.

use recraft_history::measure::{Figures, Lasted, Meter};
use recraft_scenario::{Report, parse, play, write};
use recraft_sim::codec::{read_run, write_run};
use recraft_sim::flight::Endpoint;

/// Plays three nodes with exact latencies. n1 leads, and the `steps` follow.
fn played(setup: &str, steps: &str) -> Report {
    let text = format!(
        "recraft scenario 1\nnodes 3\nset latency 1ms\n{setup}\nn1 times out\nuntil n1 leads\nwait 310ms\n{steps}"
    );
    let report = play(&parse(&text).unwrap_or_else(|errors| panic!("{}", errors[0])));
    assert!(report.passed(), "{:?}", report.told);
    report
}

/// How long one write of a client takes, in microseconds.
fn write_takes(setup: &str) -> u64 {
    // An entry waits while a heartbeat has no answer. So the write comes later than that.
    let report = played(setup, "wait 15ms\nk1 puts x = 1 at n1\nuntil k1 is answered");
    report.world.now_us() - report.run.last_command_us()
}

fn figures(report: &Report) -> Figures {
    report.measured.expect("it measures").figures
}

#[test]
fn the_most_specific_link_decides() {
    assert_eq!(write_takes(""), 4_000);
    let regions = "region east n1 | west n2 n3\nset links between regions latency 5ms";
    assert_eq!(write_takes(regions), 12_000);
    assert_eq!(write_takes(&format!("{regions}\nset link east -> west latency 7ms")), 14_000);
    assert_eq!(
        write_takes(&format!(
            "{regions}\nset link n1 <-> n2 latency 2ms\nset link east <-> west latency 7ms"
        )),
        6_000
    );
    assert_eq!(
        write_takes(&format!(
            "{regions}\nset link n1 <-> n2 latency 2ms\nset link n1 <-> n2 like the others"
        )),
        12_000
    );
    assert_eq!(write_takes(&format!("{regions}\nset clients in west")), 20_000);
    assert_eq!(write_takes(&format!("{regions}\nset clients in west, usual environment")), 4_000);
}

#[test]
fn a_link_loses_messages_in_one_direction() {
    let report = played(
        "set pre-vote on",
        "set link n1 -> n2 loss 100%\nwait 1s\nexpect n1 leads and n2 is a pre-candidate",
    );
    let lost = report.world.events().filter_map(|event| match event.what {
        recraft_sim::event::What::MessageLost {
            from: Endpoint::Node(from), to: Endpoint::Node(to), ..
        } => Some((from.0, to.0)),
        _ => None,
    });
    let lost: Vec<(u32, u32)> = lost.collect();
    assert!(lost.len() > 15 && lost.iter().all(|link| *link == (1, 2)), "{lost:?}");
}

#[test]
fn a_region_fails_as_one() {
    played(
        "region east n1 n2 | west n3",
        "crash region east\nexpect n1 is down and n2 is down and n3 is up\nrestart n2\nrestart region east\nexpect n1 is up\npartition east\nexpect not n1 reaches n3\ncrash east\nexpect n2 is down",
    );
    let report = play(&parse("recraft scenario 1\nnodes 3\ncrash region east").unwrap());
    assert_eq!(report.told[0].failure(), Some("there is no region east; put nodes into it first"));
}

#[test]
fn a_commit_costs_two_writes_in_a_row() {
    assert_eq!(write_takes("set disk 5ms"), 4_000 + 2 * 5_000);
    assert_eq!(write_takes("set disk 5ms, n2 disk 1ms"), 4_000 + 5_000 + 1_000);
}

#[test]
fn a_crash_during_a_write_loses_only_the_input() {
    played(
        "",
        "set n1 disk 50ms\nk1 puts x = 1 at n1\nwait 20ms\nexpect n1 log is 1 and n2 log is 1\ncrash n1\nrestart n1\nwait 60ms\nexpect n1 log is 1",
    );
    played(
        "",
        "set n1 disk 50ms\nk1 puts x = 1 at n1\nwait 20ms\npause n1\nwait 40ms\nexpect n1 log is 1\nresume n1\nuntil k1 is answered within 100ms",
    );
}

#[test]
fn a_very_slow_leader_is_replaced_unless_its_heartbeats_skip_the_disk() {
    let steps = |more: &str| {
        format!("load 2 clients, pausing 10ms\nwait 100ms\nmeasure elections within 5s\nset n1 disk 2s{more}")
    };
    assert!(figures(&played("", &steps(""))).elections > 0);
    let stays = figures(&played("", &steps(", heartbeats skip the disk on")));
    assert_eq!((stays.elections, stays.without_leader.us), (0, 0));
    assert!(stays.longest_gap.unwrap().us > 1_900_000, "{stays:?}");
}

#[test]
fn a_client_tries_again_after_its_patience() {
    for (setup, patience_us) in [("", 400_000), ("set patience 1s", 1_000_000)] {
        let report = played(setup, "crash n3\nk1 puts x = 1 at n3\nuntil k1 is answered");
        let took_us = report.world.now_us() - report.run.last_command_us();
        assert!((patience_us..patience_us + 10_000).contains(&took_us), "{took_us}");
    }
}

#[test]
fn a_new_cluster_can_start_its_first_election_at_once() {
    let split = "nodes 6\nn1 times out\nuntil n1 leads\nwait 200ms\nsplit c1 into n1 n2 n3 with keys up to i | n4 n5 n6 with keys from i";
    let merge = "cluster c1 of n1 n2 n3 with keys up to i\ncluster c2 of n4 n5 n6 with keys from i\nwait 1s\nmerge c1 with c2";
    for change in [split, merge] {
        let took_us = |setting: &str| {
            let text =
                format!("recraft scenario 1\nset latency 1ms\n{setting}\n{change}\nuntil c3 has a leader");
            let report = play(&parse(&text).unwrap());
            assert!(report.passed(), "{:?}", report.told);
            report.world.now_us() - report.run.last_command_us()
        };
        let (by_timer, at_once) = (took_us(""), took_us("set first election at once"));
        assert!(at_once + 100_000 < by_timer, "{at_once} and {by_timer}");
    }
}

#[test]
fn every_change_can_be_saved_as_a_scenario_and_in_a_link() {
    let report = played(
        "region east n1\nregion west n2 n3 | far nobody\nset like etcd, disk 1ms to 2ms, patience 1s, first election at once\n\
         set links between regions latency 3ms to 4ms and loss 0.5%\nset link n1 -> west bandwidth 9000 bytes per second",
        "load 2 clients in far, pausing 9ms\nset the leader of c1 disk 3ms, heartbeats skip the disk on\nwait 99ms\n\
         crash region west\nrestart region west\ntry crash region far\nset n1 disk like the others, disk instant, clients anywhere\n\
         set first election by timer, link east <-> west like the others\nwait 99ms\nregions off\nset usual environment\nwait 99ms",
    );
    let again = play(&parse(&write(&report.run, report.world.now_us())).unwrap());
    assert_eq!((&again.run, again.world.full_hash()), (&report.run, report.world.full_hash()));
    assert_eq!(read_run(&write_run(&report.run)), Ok(report.run));
}

#[test]
fn the_start_of_a_run_is_no_gap() {
    let report = play(&parse("recraft scenario 1\nnodes 3\nseed 8\nmeasure longest gap within 2s\nload 3 clients, pausing 30ms").unwrap());
    let figures = figures(&report);
    assert!(
        figures.longest_gap.unwrap().us < 150_000 && figures.latency_99.unwrap().us > 150_000,
        "{figures:?}"
    );
    assert_eq!((figures.without_leader, figures.elections), (Lasted::default(), 1));
}

#[test]
fn the_figures_of_an_outage_are_exact() {
    let report = played(
        "set pre-vote on",
        "measure longest gap within 1s\ncrash n2 n3\nwait 30ms\nk1 puts x = 1 at n1\nwait 70ms\nrestart n2\nuntil k1 is answered",
    );
    let answer = report.world.requests().iter().next().unwrap().1;
    let waited = Some(Lasted { is_open: false, us: answer.answer.as_ref().unwrap().at_us - answer.since_us });
    let figures = figures(&report);
    assert_eq!((figures.longest_gap, figures.latency_50, figures.requests), (waited, waited, 1));
    assert_eq!(figures.without_leader, Lasted { is_open: false, us: 100_000 });
    // A replay without the record of events measures the same.
    assert_eq!(
        Meter::of(&report.run, report.world.now_us()).between(figures.from_us, figures.until_us),
        figures
    );
}

#[test]
fn a_gap_for_some_keys_counts_while_others_are_served() {
    let text = "recraft scenario 1\ncluster c1 of n1 with keys up to i\ncluster c2 of n2 with keys from i\nwait 1s\n\
        measure longest gap within 1s\ncrash n2\nk1 puts z = 1\nrepeat 20 times\nk2 puts a = 1\nwait 100ms\nend";
    let figures = figures(&play(&parse(text).unwrap()));
    let never = Lasted { is_open: true, us: 2_000_000 };
    assert_eq!(
        (figures.longest_gap, figures.without_leader, figures.latency_99),
        (Some(never), never, Some(never))
    );
    assert!(!figures.latency_50.unwrap().is_open);
}
