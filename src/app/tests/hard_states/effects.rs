//! Replays check the causes of a card: which faults and settings have an effect, and in which order.

use super::{FIVE, THREE, with_seed};
use crate::app::tests::lab::Lab;
use crate::msg::LaneItem;

fn causes_of_write(start: &str, rest: &str) -> Vec<String> {
    let mut lab = Lab::at_ms(&with_seed(start, 3, rest), 2_500);
    lab.open_pin("write");
    lab.causes()
}

/// The causes of the first downtime after this time.
fn causes_of_downtime(start: &str, rest: &str, from_ms: u64) -> Vec<String> {
    let mut lab = Lab::at_ms(&with_seed(start, 3, rest), 3_000);
    let downtimes = lab.session().lanes().now().tracks.downtimes(&(0..3_000_000));
    let first = downtimes.iter().find(|downtime| downtime.time.start >= from_ms * 1_000).unwrap();
    lab.open_item(LaneItem::Downtime(first.time.start));
    lab.causes()
}

#[test]
fn a_crash_within_a_downtime_that_has_another_cause_is_dropped() {
    let rest = "at 300ms pause n2 n3 n4\nat 400ms crash n5\nat 600ms restart n5\nat 900ms resume n2 n3 n4";
    assert_eq!(causes_of_downtime(FIVE, rest, 300), ["n2, n3 and n4 are paused."]);
    let rest = "at 300ms crash n2 n3 n4\nat 400ms crash n5\nat 900ms restart n2 n3 n4 n5";
    assert_eq!(causes_of_downtime(FIVE, rest, 300), ["n2, n3 and n4 are down."]);
}

#[test]
fn faults_that_hide_each_other_are_named_together() {
    let rest = "at 300ms crash n2 n3 n4\npartition n1 | n5\nat 900ms restart n2 n3 n4\nheal";
    assert_eq!(causes_of_downtime(FIVE, rest, 300), ["n2, n3 and n4 are down."]);
    let rest = "at 300ms pause n2 n3\npartition n1 | n2 | n3\nat 900ms resume n2 n3\nheal";
    assert_eq!(
        causes_of_downtime(THREE, rest, 300),
        [
            "n2 and n3 are paused. A partition separates these groups: {n1}, {n2} and {n3}. Removing only one of these changes little."
        ]
    );
    let rest = "at 300ms crash n2 n3 n4 n5\nat 900ms restart n2 n3 n4 n5";
    assert_eq!(causes_of_downtime(FIVE, rest, 300), ["n2, n3, n4 and n5 are down."]);
}

#[test]
fn the_cause_with_the_greatest_effect_comes_first() {
    let rest = "at 300ms crash n2 n3\nat 400ms partition n1 | n2 | n3\nrestart n2 n3\nat 1500ms heal";
    assert_eq!(
        causes_of_downtime(THREE, rest, 300)[..2],
        ["A partition separates these groups: {n1}, {n2} and {n3}.", "n2 and n3 are down."]
    );
}

#[test]
fn a_link_that_loses_all_messages_is_not_cut() {
    let rest = "at 200ms crash n3\nat 300ms set link n2 -> n1 loss 100%";
    assert_eq!(causes_of_downtime(THREE, rest, 300), ["n3 is down.", "The link n2 → n1 loses all messages."]);
}

#[test]
fn a_slow_link_is_a_cause_together_with_the_crash_that_makes_the_quorum_need_it() {
    let slow = "at 200ms set link n2 -> n1 latency 250ms\n";
    let write = "at 1s k1 puts apple = red at n1";
    assert_eq!(
        causes_of_write(THREE, &format!("{slow}at 300ms crash n3\n{write}")),
        ["Messages on the link n2 → n1 take 250 ms.", "n3 is down."]
    );
    assert!(causes_of_write(THREE, &format!("{slow}{write}")).is_empty());
}

#[test]
fn the_links_between_regions_are_a_cause_and_a_crash_that_changes_nothing_is_not() {
    let start = FIVE.replace(
        "at 0ms",
        "region east n1 n2 | west n3 n4 n5\nset links between regions latency 70ms to 80ms\nset clients in west\nat 0ms",
    );
    for rest in
        ["at 600ms k1 puts apple = red at n1", "at 1100ms crash n2\nat 1150ms k2 puts pear = green at n1"]
    {
        assert_eq!(causes_of_write(&start, rest), ["Messages between regions take 70–80 ms."]);
    }
}

#[test]
fn settings_of_the_setup_are_causes() {
    let with = |setting: &str| THREE.replace("at 0ms", &format!("set {setting}\nat 0ms"));
    assert_eq!(
        causes_of_downtime(&with("heartbeat 400ms"), "", 100)[0],
        "The election timeout is 150–300 ms, with a heartbeat every 400 ms."
    );
    assert_eq!(
        causes_of_write(&with("latency 40ms to 50ms"), "at 1s k1 puts apple = red at n1"),
        ["Messages take 40–50 ms."]
    );
    assert_eq!(
        causes_of_write(&with("loss 30%"), "at 1s k1 puts apple = red at n1"),
        ["The network loses 30 % of all messages."]
    );
}

#[test]
fn a_clock_or_a_timeout_that_deposes_a_leader_is_a_cause() {
    assert_eq!(
        causes_of_downtime(THREE, "at 300ms set n2 clock 1000%", 300)[0],
        "The clock of n2 needs 100 ms to count one second."
    );
    assert_eq!(
        causes_of_downtime(THREE, "at 300ms set n2 election timeout 20ms", 300)[0],
        "The election timeout of n2 is 20 ms."
    );
}

#[test]
fn a_line_that_is_off_is_a_cause_only_if_it_has_an_effect() {
    let rest = "at 300ms pause n1\nat 310ms k1 puts apple = red at n1\nat 690ms k2 puts apple = green at n2
        at 780ms resume n1\nat 1200ms crash n1\nat 1300ms k3 puts pear = green at n3";
    let start = THREE.replace("at 0ms", "set mistake accept-lower-term\nat 0ms");
    let line = "Line 6 is switched off: “Refuse or ignore messages from a lower term.”";
    assert_eq!(causes_of_write(&start, rest)[..2], ["n1 is down.", line]);
    assert_eq!(causes_of_downtime(&start, "at 300ms crash n1", 300), ["n1, the leader, is down."]);
}

#[test]
fn the_crash_of_a_paused_node_is_a_cause() {
    let rest = "at 400ms pause n1\nat 450ms crash n1\nat 460ms crash n3\nat 1s restart n1 n3";
    assert_eq!(causes_of_downtime(THREE, rest, 400), ["n1 and n3 are down.", "n1, the leader, is paused."]);
}

#[test]
fn a_paused_leader_is_named_once() {
    let rest = "at 300ms pause n1\nat 350ms pause n2\nat 1200ms resume n1 n2";
    assert_eq!(causes_of_downtime(THREE, rest, 300), ["n1 and n2 are paused."]);
}

#[test]
fn the_card_of_a_bar_names_the_keys_that_it_follows() {
    let scenario = "recraft scenario 1\nseed 3\nchance keyed\ncluster c1 of n1 n2 n3 with keys up to h
        cluster c2 of n4 n5 n6 with keys from h to p\ncluster c3 of n7 n8 n9 with keys from p
        at 0ms n1 times out\nn4 times out\nn7 times out\nat 290ms cut n7 -> n1\nat 300ms merge c1 with c2 and c3
        at 400ms k1 puts kiwi = green\nat 900ms heal";
    let mut lab = Lab::at_ms(scenario, 2_400);
    let downtimes = lab.session().lanes().now().tracks.downtimes(&(500_000..2_400_000));
    lab.open_item(LaneItem::Downtime(downtimes[1].time.start));
    assert_eq!(
        lab.text("why-question"),
        "Why does the downtime of keys h to p last 227 ms, starting at 1.03 s?"
    );
    assert!(lab.text("why-bar").starts_with("The bar at 1.03 s shows only 1.5 ms of this"));
}

#[test]
fn a_partition_that_only_cuts_off_crashed_nodes_does_not_hide_their_crashes() {
    let rest = "at 300ms partition n1 | n2 | n3\nat 320ms crash n2 n3\nat 350ms k1 puts apple = red at n1
        at 1s heal\nrestart n2 n3";
    assert_eq!(
        causes_of_write(THREE, rest),
        [
            "n2 and n3 are down. A partition separates these groups: {n1}, {n2} and {n3}. Removing only one of these changes little."
        ]
    );
}

#[test]
fn a_cut_that_would_only_matter_without_the_other_faults_is_dropped() {
    let rest =
        "at 300ms crash n5\nat 350ms crash n4\nat 400ms pause n3\nat 420ms cut n2 -> n3\nat 600ms crash n1";
    let start = FIVE.replace("at 0ms", "set link n1 <-> n2 loss 20%\nat 0ms");
    let mut lab = Lab::at_ms(&with_seed(&start, 5, rest), 2_000);
    lab.open_item(LaneItem::Downtime(400_000));
    assert_eq!(lab.causes(), ["n3 is paused.", "n4 and n5 are down."]);
}

#[test]
fn links_that_only_move_a_downtime_are_no_cause_by_themselves() {
    let scenario = "recraft scenario 1\nseed 5\nchance keyed\ncluster c1 of n1 n2 n3 with keys up to m
        cluster c2 of n4 n5 n6 with keys from m\nregion east n1 n2 n3 | west n4 n5 n6
        set links between regions latency 100ms to 120ms\nat 0ms n1 times out\nn4 times out\nat 290ms crash n6
        at 300ms merge c1 with c2\nat 600ms k1 puts pear = red";
    let mut lab = Lab::at_ms(scenario, 2_400);
    let downtimes = lab.session().lanes().now().tracks.downtimes(&(500_000..2_400_000));
    lab.open_item(LaneItem::Downtime(downtimes[1].time.start));
    assert!(lab.text("why-question").contains("keys from m last 580 ms"), "{}", lab.text("why-question"));
    assert_eq!(
        lab.causes()[0],
        "Messages between regions take 100–120 ms. n6 is down. Removing only one of these changes little."
    );
}

#[test]
fn a_slow_disk_or_a_crash_is_a_cause_if_it_makes_the_quorum_need_a_poor_link() {
    let with = |settings: &str| THREE.replace("at 0ms", &format!("{settings}\nat 0ms"));
    let write = "at 600ms k1 puts apple = red at n1";
    assert_eq!(
        causes_of_write(&with("set n2 disk 120ms\nset link n3 -> n1 latency 140ms to 150ms"), write),
        ["Messages on the link n3 → n1 take 140–150 ms.", "n2 waits for a slow disk."]
    );
    let lossy = with("set loss 30%, latency 20ms to 30ms");
    let mut lab = Lab::at_ms(&with_seed(&lossy, 5, &format!("at 500ms crash n3\n{write}")), 2_500);
    lab.open_pin("write");
    assert!(lab.causes().contains(&"n3 is down.".to_owned()), "{:?}", lab.causes());
}
