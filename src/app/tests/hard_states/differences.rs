//! What Before and Now says after an edit.

use recraft_protocol::types::NodeId;
use recraft_session::{Action, PinAction};
use recraft_sim::tracks::{Ending, Goal};

use super::{FIVE, THREE, TWO_CLUSTERS, with_seed};
use crate::app::tests::lab::Lab;
use crate::msg::{LaneItem, Msg};

impl Lab {
    fn first_difference_without(&mut self, label: &str) -> String {
        self.open_pin(label);
        self.run("#pin-switch");
        self.session().pins().differences()[0].clone()
    }
}

#[test]
fn data_that_is_no_longer_lost_is_reported_with_what_is_still_wrong() {
    let rest = "at 200ms crash n3\nat 300ms k1 puts apple = red\nat 500ms crash n1 n2
        at 900ms force members of c1 to n3\nrestart n3\nexpect violation nothing-lost";
    assert_eq!(
        Lab::at_ms(&with_seed(THREE, 21, rest), 2_400).first_difference_without("recovery"),
        "Now no data is lost by 3.00 s, but some keys are still not writable."
    );
    let rest = "at 300ms partition n1 n2 n3 | n4 n5\nat 700ms crash n4 n5\nforce members of c1 to n4 n5\nrestart n4 n5
        at 1200ms k1 puts apple = red at n1\nat 1800ms heal\nat 2600ms\nexpect violation committed-on-quorum
        expect violation nothing-lost\nexpect violation state-machine-safety";
    assert_eq!(
        Lab::at_ms(&with_seed(FIVE, 22, rest), 2_600).first_difference_without("partition"),
        "Now a safety check fails at 1.25 s. Before, committed data was lost at 1.26 s."
    );
}

#[test]
fn a_run_in_which_a_check_fails_is_never_said_to_lose_nothing() {
    // Without the first pin, two leaders share a term, and a confirmed write is gone though no entry is replaced.
    let rest = "at 300ms partition n1 n2 n3 | n4 n5\nat 500ms crash n4 n5\nforce members of c1 to n4 n5\nrestart n4 n5
        at 520ms k1 puts apple = red at n4\nat 530ms k2 puts b = 1 at n1\nat 1200ms heal\nat 1300ms k3 gets b at n4
        at 2000ms\nexpect violation leader-completeness\nexpect violation state-machine-safety
        expect violation linearizability\nexpect violation committed-on-quorum";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 6, rest), 2_000);
    lab.run("#pin-0 #pin-switch");
    assert_eq!(
        lab.session().pins().differences()[0],
        "Now a safety check fails at 572 ms. Before, committed data was lost at 727 ms."
    );
    lab.run("#pin-switch");
    assert_eq!(
        lab.session().pins().differences()[0],
        "Now committed data is lost at 727 ms. Before, a safety check failed at 572 ms."
    );
}

#[test]
fn a_long_downtime_of_other_keys_does_not_hide_a_difference() {
    let rest = "at 300ms split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m
        at 340ms partition n1 n2 n3 | n4 n5 n6\nat 1500ms heal";
    let mut lab = Lab::at_ms(&with_seed(&FIVE.replace("nodes 5", "nodes 6"), 16, rest), 2_600);
    assert_eq!(
        lab.first_difference_without("split"),
        "The downtime of keys before m is 1.44 s instead of 25 ms. The downtime of keys from m is 1.44 s instead of 1.73 s."
    );
}

#[test]
fn a_request_that_ends_alike_in_both_runs_says_so() {
    let rest = "at 300ms crash n4 n5\nmerge c1 with c2\nat 1s crash n3";
    let mut lab = Lab::at_ms(&format!("{TWO_CLUSTERS}{rest}"), 2_000);
    lab.first_difference_without("crash");
    assert_eq!(
        lab.session().pins().differences().last().unwrap(),
        "The merge at 300 ms has not finished by 3.00 s. That was so before, too."
    );
}

#[test]
fn a_downtime_that_moves_to_other_keys_is_no_cure() {
    let mut lab = Lab::at_ms(&format!("{TWO_CLUSTERS}at 300ms crash n1"), 1_500);
    let pin = lab.pin_named("crash");
    lab.send(Msg::Act(Action::Pin(PinAction::Adjust { pin, at_us: 300_000, node: Some(NodeId(4)) })));
    lab.wait();
    assert_eq!(
        lab.session().pins().differences()[0],
        "The downtime of keys before m is 0 ms instead of 238 ms. The downtime of keys from m is 226 ms instead of 0 ms."
    );
}

#[test]
fn a_lost_no_op_hides_neither_inherited_data_nor_that_of_another_cluster() {
    let lose = |nodes: &[u8]| {
        nodes.iter().map(|node| format!("n{node} loses its disk\n")).collect::<Vec<_>>().concat()
    };
    let write = "at 200ms k1 puts z = 1 at n4";
    let merged = format!(
        "{write}\nat 400ms merge c1 with c2\nat 1100ms k2 puts a = 1\nat 1600ms {}",
        lose(&[1, 2, 3, 4, 5, 6])
    );
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 184, &merged), 2_000);
    let first = lab.first_difference_without("write");
    assert!(!first.contains("lost"), "{first}");
    assert!(!lab.text("now-why").contains("only no-ops"), "{}", lab.text("now-why"));

    let apart = format!("{write}\nat 400ms {}at 900ms {}", lose(&[1, 2, 3]), lose(&[4, 5, 6]));
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 175, &apart), 1_500);
    assert_eq!(lab.session().lanes().now().tracks.first_loss_us(1_500_000), Some(900_000));
    lab.run("#pin-3 #pin-switch");
    assert!(
        !lab.session().pins().differences()[0].contains("lost"),
        "{:?}",
        lab.session().pins().differences()
    );
}

#[test]
fn a_membership_change_that_leads_to_other_members_still_starts() {
    let mut lab =
        Lab::at_ms(&with_seed(FIVE, 167, "at 300ms remove n5 from c1\nat 700ms remove n4 from c1"), 1_200);
    lab.run("#pin-1 #pin-switch");
    let differences = lab.session().pins().differences().concat();
    assert!(differences.contains("The change to 4 members at 700 ms takes"), "{differences}");
    assert!(!differences.contains("700 ms no longer starts"), "{differences}");
}

#[test]
fn a_new_cluster_without_a_whole_disk_is_never_said_to_lose_nothing() {
    let write = "at 200ms k1 puts z = 1 at n4";
    let disks = "n4 loses its disk\nn5 loses its disk\nn6 loses its disk";
    let stale = format!(
        "{write}\nat 300ms crash n3\nat 400ms merge c1 with c2\nat 1400ms n1 loses its disk\nn2 loses its disk\n{disks}"
    );
    let collecting = format!(
        "{write}\nat 400ms merge c1 with c2\nat 450ms cut n4 -> n2 n3, n5 -> n1 n2 n3, n6 -> n1 n2 n3
        at 490ms cut n4 -> n1\nat 1s {disks}\nat 1100ms heal"
    );
    for (seed, rest) in [(544, stale), (563, collecting)] {
        let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, seed, &rest), 2_000);
        assert!(!lab.text("now-why").contains("only no-ops"), "{}", lab.text("now-why"));
        lab.open_pin("merge");
        assert!(lab.text("without-nothing").contains("data may be lost"), "{}", lab.text("without-nothing"));
        let first = lab.first_difference_without("merge");
        assert!(first.ends_with("Before, some may have been lost, too."), "{first}");
        lab.run("#pin-switch");
        assert!(lab.session().pins().differences()[0].starts_with("Now some data may still be lost."));
    }

    // The doubt ends when the merged cluster has all of its data.
    let harmless = format!("{write}\nat 400ms merge c1 with c2\nat 530ms n3 loses its disk");
    let lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 544, &harmless), 2_000);
    let tracks = lab.session().lanes().now().tracks;
    assert_eq!([531_000, 2_000_000].map(|us| tracks.may_have_lost_data(us)), [true, false]);
}

#[test]
fn a_request_that_is_switched_off_is_not_compared_with_a_later_one() {
    let rest = "at 300ms merge c1 with c2\nat 900ms try merge c1 with c2\nat 950ms crash n4 n5";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 561, rest), 2_200);
    lab.run("#pin-2 #pin-switch");
    let differences = lab.session().pins().differences();
    assert!(
        differences
            .contains(&"The merge at 900 ms has not finished by 3.00 s. Before, it did not start.".into()),
        "{differences:?}"
    );
}

#[test]
fn the_headline_names_a_lost_write_before_a_lost_no_op() {
    let disks = (1..=6).map(|node| format!("n{node} loses its disk\n")).collect::<Vec<_>>().concat();
    let lab = Lab::at_ms(&format!("{TWO_CLUSTERS}at 200ms k1 puts z = 1 at n4\nat 500ms {disks}"), 600);
    assert!(lab.text("now-what").ends_with("of c2"), "{}", lab.text("now-what"));
}

#[test]
fn a_lost_configuration_is_neither_lost_data_nor_a_no_op() {
    let rest = "at 300ms remove n3 from c1\nat 600ms n1 loses its disk\nn2 loses its disk\nn3 loses its disk";
    let lab = Lab::at_ms(&with_seed(THREE, 1, rest), 700);
    assert!(lab.session().world().lost_entries().is_some());
    assert_eq!(lab.session().lanes().now().tracks.first_loss_us(700_000), None);
    assert!(!lab.text("now").contains("no-op"), "{}", lab.text("now"));
}

#[test]
fn of_two_equal_requests_to_a_paused_leader_only_the_first_finishes() {
    let rest =
        "at 400ms pause n1\nat 410ms remove n5 from c1\nat 430ms remove n5 from c1\nat 470ms resume n1";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 98, rest), 1_000);
    let requests = lab.session().lanes().now().tracks.requests().to_vec();
    assert!(matches!(requests[0].ending(1_000_000), Ending::Took { .. }));
    assert_eq!(requests[1].ending(1_000_000), Ending::Dropped { at_us: 470_000 });
    lab.run("#pin-2");
    assert!(lab.text("why-question").starts_with("Why does the membership change take"));
    lab.run("#pin-3");
    assert_eq!(lab.text("why-question"), "Why does the cluster drop the membership change?");
    assert_eq!(lab.text("why-cause-0"), "n1 refuses: P1: the configuration in entry 2 is not committed yet.");
    assert!(!lab.has("why-cause-1"));
}

#[test]
fn a_promotion_that_waits_for_a_paused_leader_counts_from_its_pin() {
    let start = THREE.replace("nodes 3", "nodes 3\nspares n4\nset learners on");
    let rest =
        "at 300ms add learner n4 to c1\nat 720ms pause n1\nat 730ms promote n4 in c1\nat 780ms resume n1";
    let mut lab = Lab::at_ms(&with_seed(&start, 818, rest), 1_500);
    assert_eq!(lab.session().lanes().now().tracks.requests()[0].began.at_us, 730_000);
    lab.run("#pin-3");
    assert_eq!(lab.text("why-question"), "Why does the membership change take 78 ms?");
    assert_eq!(lab.text("why-cause-0"), "n1, the leader, is paused.");
}

/// All that Before and Now says after a pin is switched off.
fn differences_without(start: &str, rest: &str, pin: u32) -> Vec<String> {
    let mut lab = Lab::at_ms(&with_seed(start, 7, rest), 2_500);
    lab.run(&format!("#pin-{pin} #pin-switch"));
    lab.session().pins().differences().to_vec()
}

#[test]
fn a_change_that_waits_for_a_deposed_leader_keeps_its_own_aim_and_ending() {
    let rest = "at 500ms pause n1\nat 510ms remove n5 from c1\nat 1200ms remove n4 from c1\nat 2s resume n1";
    assert_eq!(
        differences_without(FIVE, rest, 1)[0],
        "The change to 4 members at 510 ms takes 35 ms. Before, it was dropped at 763 ms."
    );
    assert_eq!(differences_without(FIVE, rest, 2)[1], "The change to 4 members at 510 ms no longer starts.");
    // The commit of an equal request is not its own.
    assert_eq!(
        differences_without(FIVE, &rest.replace("n4", "n5"), 3)[2],
        "The change to 4 members at 510 ms is dropped at 763 ms. That was so before, too."
    );
}

#[test]
fn equal_requests_at_different_times_are_compared_only_after_a_move() {
    let start = FIVE.replace("nodes 5", "nodes 5\nspares n6\nset learners on");
    let rest = "at 505ms add learner n6 to c1\nat 510ms try remove n5 from c1\nat 1200ms remove n5 from c1";
    assert_eq!(
        differences_without(&start, rest, 1)[..2],
        [
            "The change to 4 members at 510 ms takes 35 ms. Before, it did not start.",
            "The change to 4 members at 1.20 s no longer starts."
        ]
    );

    let mut lab = Lab::at_ms(&with_seed(FIVE, 7, "at 500ms remove n5 from c1"), 1_000);
    lab.run("#pin-1 #pin-later");
    assert_eq!(
        lab.session().pins().differences()[0],
        "The change to 4 members at 600 ms takes 31 ms instead of 35 ms."
    );
}

#[test]
fn a_change_that_is_no_longer_refused_comes_before_the_downtime() {
    let rest = "at 500ms pause n1\nat 510ms split c1 into n1 n2 n3 with keys up to m | n4 n5 with keys from m
        at 520ms remove n5 from c1\nat 580ms resume n1";
    assert_eq!(
        differences_without(FIVE, rest, 2)[0],
        "The change to 4 members at 520 ms takes 93 ms. Before, it was dropped at 580 ms."
    );
}

#[test]
fn requests_of_the_same_moment_are_told_apart() {
    let differences = |start: &str, rest: &str| {
        let mut lab = Lab::at_ms(&with_seed(start, 3, rest), 2_000);
        lab.first_difference_without("pause");
        lab.session().pins().differences().join(" ")
    };
    let writes = differences(THREE, "at 300ms pause n1\nat 310ms k1 puts a = 1 at n1\nk2 puts b = 1 at n1");
    assert!(
        writes.contains("The write at 310 ms (k1)") && writes.contains("The write at 310 ms (k2)"),
        "{writes}"
    );
    let changes =
        differences(TWO_CLUSTERS, "at 300ms pause n2\nat 310ms remove n3 from c1\nremove n6 from c2");
    assert!(changes.contains("at 310 ms (c1)") && changes.contains("at 310 ms (c2)"), "{changes}");
}

#[test]
fn a_crash_drops_the_change_that_waits_for_the_leader() {
    let rest = "at 500ms pause n1\nat 510ms remove n3 from c1\nat 520ms crash n2\nat 600ms crash n1";
    let mut lab = Lab::at_ms(&with_seed(THREE, 7, rest), 1_000);
    assert_eq!(
        lab.session().lanes().now().tracks.requests()[0].ending(1_000_000),
        Ending::Dropped { at_us: 600_000 }
    );
    lab.run("#pin-2");
    assert_eq!(lab.text("why-question"), "Why does the cluster drop the membership change?");
    assert_eq!(lab.text("why-cause-0"), "n1 goes down before it handles the request.");
    assert_eq!(lab.text("why-cause-1"), "n1, the leader, is paused.");
    assert!(!lab.has("why-cause-2"));
}

#[test]
fn a_deposed_leader_gets_no_credit_for_the_same_change_of_its_successor() {
    let rest = "at 300ms cut off n1\nat 310ms n2 times out\nat 600ms remove n5 from c1\nat 900ms crash n2
        at 910ms remove n5 from c1";
    let lab = Lab::at_ms(&with_seed(FIVE, 7, rest), 2_000);
    let requests = lab.session().lanes().now().tracks.requests().to_vec();
    assert!(matches!(requests[0].ending(2_000_000), Ending::Took { .. }));
    assert_eq!(requests[1].ending(2_000_000), Ending::Open);
}

#[test]
fn two_changes_that_a_leader_handles_in_one_step_keep_their_own_ends() {
    let start = THREE.replace("nodes 3", "nodes 2\nspares n3");
    let rest = "at 500ms pause n1\nat 520ms remove n2 from c1\nat 540ms add n3 to c1\nat 580ms resume n1";
    let mut lab = Lab::at_ms(&with_seed(&start, 11, rest), 1_000);
    let requests = lab.session().lanes().now().tracks.requests().to_vec();
    assert_eq!(requests[1].goal, Goal::Members([NodeId(1), NodeId(3)].into_iter().collect()));
    assert_eq!(requests[0].ending(1_000_000), Ending::Took { us: 60_000 });
    assert!(matches!(requests[1].ending(1_000_000), Ending::Took { .. }));
    lab.run("#pin-2");
    assert_eq!(lab.text("why-question"), "Why does the membership change take 60 ms?");
    lab.run("#pin-3");
    assert_eq!(lab.text("why-question"), "Why does the membership change take 128 ms?");
}

#[test]
fn a_step_does_not_get_the_card_of_a_change_that_was_refused_meanwhile() {
    let start = THREE.replace("nodes 3", "nodes 3\nspares n4 n5 n6");
    let rest = "at 500ms add n4 n5 to c1\nat 505ms pause n1\nat 520ms add n6 to c1\nat 560ms resume n1";
    let card = Lab::at_ms(&with_seed(&start, 11, rest), 1_000).ask_about("Resize quorum");
    assert!(card.starts_with("Why does the membership change take 147 ms?"), "{card}");
}

#[test]
fn a_pin_is_one_request_even_if_it_leads_to_quite_other_members() {
    let rest = "at 500ms remove n3 from c1\nat 505ms try remove n2 from c1\nat 1200ms remove n1 from c1";
    let differences = differences_without(THREE, rest, 1).concat();
    assert!(differences.contains("The change to 1 member at 1.20 s takes"), "{differences}");
    assert!(!differences.contains("1.20 s no longer starts"), "{differences}");
}

#[test]
fn the_first_commit_of_its_own_leader_does_not_drop_a_waiting_change() {
    let text = "recraft scenario 1\ntitle \"x\"\nseed 11\nchance keyed\nnodes 1\nspares n2\nn1 starts as leader, with term 2, log 1
        set n1 disk 50ms\nat 500ms k1 puts x = 1 at n1\nat 540ms add n2 to c1";
    let lab = Lab::at_ms(text, 1_000);
    let ending = lab.session().lanes().now().tracks.requests()[1].ending(1_000_000);
    assert!(matches!(ending, Ending::Took { .. }), "{ending:?}");
}

#[test]
fn two_changes_with_the_same_time_are_not_compared_with_each_other() {
    let start = THREE.replace("nodes 3", "nodes 3\nspares n4 n5");
    let differences = differences_without(&start, "at 450ms add n4 to c1\ntry add n4 n5 to c1", 1);
    assert!(differences[0].starts_with("The change to 5 members at 450 ms takes"), "{differences:?}");
    assert!(!differences[0].contains("instead of"), "{differences:?}");
}

#[test]
fn a_request_that_moves_past_a_membership_change_still_starts() {
    let mut lab =
        Lab::at_ms(&with_seed(FIVE, 7, "at 400ms remove n5 from c1\nat 480ms remove n4 from c1"), 1_000);
    lab.run("#pin-1 #pin-later #pin-later #pin-later");
    let differences = lab.session().pins().differences().concat();
    assert!(
        differences.contains("The change to 3 members at") && !differences.contains("no longer starts"),
        "{differences}"
    );

    let rest = "at 400ms remove n3 from c1\nat 480ms merge c1 with c2";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 7, rest), 1_000);
    lab.run("#pin-3 #pin-earlier #pin-earlier #pin-earlier");
    let differences = lab.session().pins().differences().concat();
    assert!(differences.contains("The merge at 300 ms takes"), "{differences}");
    assert!(!differences.contains("The merge at 480 ms"), "{differences}");
}

#[test]
fn a_request_that_takes_the_place_of_an_equal_one_has_not_moved() {
    let mut lab =
        Lab::at_ms(&with_seed(FIVE, 7, "at 500ms remove n5 from c1\nat 1200ms try remove n5 from c1"), 2_500);
    lab.run("#pin-1 #pin-switch");
    assert_eq!(
        lab.session().pins().differences()[0],
        "The change to 4 members at 1.20 s takes 31 ms. Before, it did not start."
    );
    lab.run("#pin-switch");
    assert_eq!(
        lab.session().pins().differences()[..2],
        [
            "The change to 4 members at 1.20 s no longer starts.",
            "The change to 4 members at 500 ms takes 35 ms."
        ]
    );
}

#[test]
fn a_change_that_was_dropped_anyway_is_no_news_when_it_no_longer_starts() {
    let rest = "at 500ms pause n1\nat 520ms add n2 to c1\nat 580ms resume n1";
    assert_eq!(
        differences_without(FIVE, rest, 1),
        ["The downtime is 0 ms instead of 80 ms.", "The change to 5 members at 520 ms no longer starts."]
    );
}

#[test]
fn a_job_of_the_manager_is_compared_like_any_other_split_or_merge() {
    let rest = "at 400ms stop and merge c1 and c2\nat 420ms crash the manager\nat 900ms restart the manager";
    assert_eq!(
        differences_without(TWO_CLUSTERS, rest, 3),
        ["The downtime is 342 ms instead of 839 ms.", "The merge at 400 ms takes 359 ms instead of 857 ms."]
    );
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 7, rest), 2_500);
    lab.run("#pin-2 #pin-later #pin-later #pin-later #pin-later");
    assert_eq!(lab.session().pins().differences()[0], "The merge at 400 ms no longer starts.");
}

#[test]
fn a_job_that_the_manager_gives_up_is_aborted() {
    let rest = "at 400ms stop and merge c1 and c2\nremove n3 from c1";
    assert_eq!(
        differences_without(TWO_CLUSTERS, rest, 3)[0],
        "The merge at 400 ms takes 359 ms. Before, it was aborted at 433 ms."
    );
}

#[test]
fn a_row_says_which_reconfiguration_is_missing_from_its_downtime() {
    let rest = "at 300ms remove n5 from c1\nat 500ms stop and split c1 into n1 n2 with keys up to m | n3 n4 with keys from m";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 7, rest), 2_500);
    lab.open_item(LaneItem::Downtime(600_000));
    assert!(
        lab.row_without("change c1: remove n5")
            .ends_with("the split at 500 ms does not start · downtime 0 ms")
    );

    let rest = "at 300ms remove n5 from c1\nat 310ms try remove n4 from c1\nat 500ms crash n1";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 7, rest), 2_500);
    lab.open_item(LaneItem::Downtime(600_000));
    assert!(
        lab.row_without("change c1: remove n5").contains("the membership change at 310 ms starts · downtime")
    );
}

#[test]
fn the_card_of_a_downtime_leaves_out_other_clusters() {
    let rest = "at 400ms pause n1\nat 420ms pause n4\nat 470ms resume n1";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 7, rest), 2_500);
    lab.open_item(LaneItem::Downtime(410_000));
    assert_eq!(lab.text("why-downtime"), "Downtime of keys before m: 70 ms.");
}

#[test]
fn a_row_leaves_out_a_reconfiguration_that_takes_effect_in_neither_run() {
    let rest = "at 500ms pause n1\nat 520ms add n2 to c1\nat 580ms resume n1";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 7, rest), 2_500);
    lab.open_item(LaneItem::Downtime(550_000));
    assert_eq!(lab.row_without("pause n1"), "pause n1 at 500 ms downtime 0 ms");
}
