//! The cards, the comparison and the guidance in states that have several causes at once.

use recraft_history::edit::PinId;
use recraft_protocol::types::NodeId;
use recraft_scene::lanes::{Detail, Lane, PinKey};
use recraft_search::explore::{Campaign, Knobs};
use recraft_sim::command::Command;
use recraft_sim::downtime::{Total, totals_by_keys};
use recraft_telling::words::downtime::total;

use super::lab::Lab;
use crate::msg::{LaneItem, LanesMsg, Msg};
use crate::session::{Action, PinAction, Selection};

const TWO_CLUSTERS: &str =
    "recraft scenario 1\nseed 3\nchance keyed\ncluster c1 of n1 n2 n3 with keys up to m
    cluster c2 of n4 n5 n6 with keys from m\nat 0ms n1 times out\nn4 times out\n";
const FIVE: &str = "recraft scenario 1\nseed 3\nchance keyed\nnodes 5\nat 0ms n1 times out\n";

impl Lab {
    fn at_ms(scenario: &str, ms: u64) -> Self {
        let mut lab = Self::with_scenario(scenario);
        lab.send(Msg::Lanes(LanesMsg::Show(Detail::Nodes)));
        lab.send(Msg::Lanes(LanesMsg::Fit(true)));
        lab.send(Msg::Lanes(LanesMsg::GoTo(ms * 1_000)));
        lab.wait();
        lab
    }

    fn open_item(&mut self, item: LaneItem) {
        self.send(Msg::Lanes(LanesMsg::Open(item)));
        self.wait();
    }

    fn pin_named(&self, label: &str) -> PinId {
        self.session().lanes_now().pins.iter().rfind(|named| named.label == label).expect(label).pin.id
    }

    fn open_pin(&mut self, label: &str) {
        self.open_item(LaneItem::Pin(self.pin_named(label)));
    }

    /// The row of the run without the pins that have these words.
    fn row_without(&self, words: &str) -> String {
        let mut rows = self.controls().into_iter().filter(|(id, _)| id.starts_with("without-"));
        rows.find(|(_, row)| row.text.starts_with(words)).expect(words).1.text
    }

    fn drawn_pins(&self) -> Vec<String> {
        self.picture().present_pins().map(|(mark, _)| mark.label.clone()).collect()
    }
}

#[test]
fn a_request_that_a_leader_holds_back_does_not_travel() {
    let mut lab = Lab::at_ms(include_str!("hard_states/transfer.scenario"), 1_500);
    lab.open_pin("write");
    assert!(lab.text("why-cause-0").starts_with("n3 is down."));
    assert_eq!(
        lab.answer()[..2],
        [
            "15 ms The request travels to n1.",
            "301 ms n1 holds the request back while it tries to transfer its leadership."
        ]
    );
}

#[test]
fn a_request_that_is_held_does_not_travel() {
    let held =
        "at 300ms k1 puts apple = red at n1\nat 305ms hold request from k1\nat 600ms deliver request from k1";
    let mut lab = Lab::at_ms(&format!("{FIVE}{held}"), 1_000);
    lab.open_pin("write");
    assert_eq!(lab.text("why-cause-0"), "Messages are held.");
    assert_eq!(lab.answer()[..2], ["5 ms The request travels to n1.", "295 ms A message of k1 is held."]);

    // A message that stays held has nothing to do with the next request.
    let held = "at 300ms k1 puts apple = red at n1\nat 305ms hold request from k1\nat 1s k1 gets apple";
    let mut lab = Lab::at_ms(&format!("{FIVE}{held}"), 1_500);
    lab.open_pin("read");
    assert!(
        !lab.has("why-cause-0") && lab.answer()[0].ends_with("The request travels to n1."),
        "{:?}",
        lab.answer()
    );
}

#[test]
fn a_cancelled_merge_was_aborted_and_the_headline_names_all_nodes_that_are_down() {
    let mut lab = Lab::at_ms(include_str!("hard_states/cancelled-merge.scenario"), 2_000);
    lab.open_pin("cancel");
    lab.run("#pin-switch");
    assert_eq!(
        lab.session().differences()[0],
        "The merge at 320 ms has not finished by 3.00 s. Before, it was aborted at 822 ms."
    );
    lab.send(Msg::Lanes(LanesMsg::GoTo(500_000)));
    assert!(lab.text("now-why").contains("n4, n5 and n6 are down."), "{}", lab.text("now-why"));
}

#[test]
fn a_refused_merge_begins_with_the_vote_and_the_step_of_another_request_has_its_own_card() {
    let mut lab = Lab::at_ms(include_str!("hard_states/refused-merge.scenario"), 2_000);
    lab.open_pin("merge");
    assert!(
        lab.text("why-cause-0")
            .starts_with("c2 votes no (P1: the configuration in entry 2 is not committed yet).")
    );
    assert!(lab.ask_about("Grow").starts_with("Why does the membership change take 760 ms?"));
    lab.open_pin("members");
    lab.run("#pin-switch #pin-switch");
    assert_eq!(
        lab.session().differences()[0],
        "The merge at 320 ms is aborted at 398 ms. Before, it took 1.01 s."
    );
}

#[test]
fn a_row_names_both_directions_of_a_link_and_pins_without_an_effect_are_folded() {
    let mut lab = Lab::at_ms(include_str!("hard_states/bridge.scenario"), 2_500);
    lab.open_pin("write");
    assert!(lab.text("why-cause-0").starts_with("The links n1 ↔ n3, n1 ↔ n4 and n1 ↔ n5 are cut."));
    assert!(lab.row_without("cut both directions between n1 and n5").contains("takes 59 ms"));
    assert_eq!(lab.text("without-unchanged"), "3 pins change none of this");
}

#[test]
fn a_node_that_never_gets_a_committed_entry_is_not_up_to_date() {
    let mut lab = Lab::at_ms(include_str!("hard_states/two-disks.scenario"), 2_500);
    let story = lab.ask_about("Catch-up");
    assert!(
        story.ends_with("n5 has caught up, but it lacks the entry that c1 first committed at index 2."),
        "{story}"
    );
}

#[test]
fn the_pause_of_a_coordinator_is_the_cause_of_its_card_and_of_the_downtime() {
    let mut lab = Lab::at_ms(include_str!("hard_states/paused-coordinator.scenario"), 2_200);
    lab.ask_about("n1 cannot commit");
    assert!(lab.text("why-cause-0").starts_with("n1, the leader, is paused."));
    assert_eq!(
        lab.text("without-nothing"),
        "With all pins: downtime 524 ms (keys before m) and 263 ms (keys from m)"
    );
    assert!(
        lab.row_without("pause n1").ends_with("downtime 258 ms (keys before m) and 226 ms (keys from m)"),
        "{}",
        lab.row_without("pause n1")
    );
    lab.open_pin("write");
    assert_eq!(lab.answer()[1], "400 ms k1 waits for n1, which is paused.");
    lab.open_pin("merge");
    assert_eq!(lab.text("why-question"), "Why does the merge take 650 ms?");
    assert_eq!(
        lab.text("why-downtime"),
        "Downtime of keys before m: 524 ms. Downtime of keys from m: 263 ms."
    );
}

#[test]
fn the_lane_of_the_downtime_names_its_keys_and_leads_to_its_cause() {
    let mut lab = Lab::at_ms(include_str!("hard_states/paused-coordinator.scenario"), 2_200);
    let (row, _) = lab.picture().rows.iter().find(|(row, _)| row.lane == Lane::Downtime).unwrap();
    let labels: Vec<&str> = row.bars[2..].iter().map(|bar| &*bar.labels[0]).collect();
    assert_eq!(labels, ["keys before m · 220 ms", "keys before m · 39 ms", "all keys · 263 ms"]);
    lab.run("#lane-downtime #downtime-2");
    assert_eq!(lab.text("why-question"), "Why does the downtime from 360 ms last 220 ms?");
    assert!(lab.text("why-cause-0").starts_with("n1, the leader, is paused."));
}

#[test]
fn a_partition_is_the_cause_of_a_merge_and_of_a_write_that_wait() {
    let mut lab = Lab::at_ms(&format!("{TWO_CLUSTERS}at 300ms partition n1 n2 n3\nmerge c1 with c2"), 2_000);
    lab.open_pin("merge");
    assert!(lab.text("why-cause-0").starts_with("A partition separates n1, n2 and n3 from n4, n5 and n6."));

    let mut lab = Lab::at_ms(&format!("{TWO_CLUSTERS}at 300ms partition n4 | n5\nk1 puts pear = red"), 2_000);
    lab.open_pin("write");
    assert!(lab.text("why-cause-0").starts_with("A partition separates these groups: {n4}, {n5} and {n6}."));
}

#[test]
fn a_subcluster_that_cannot_hear_of_its_split_names_the_partition() {
    let split = "at 300ms partition n4 n5\nsplit c1 into n1 n2 n3 with keys up to m | n4 n5 with keys from m\nat 600ms k1 puts pear = red";
    let mut lab = Lab::at_ms(&format!("{FIVE}{split}"), 2_000);
    lab.open_pin("write");
    assert!(
        lab.text("why-cause-0").starts_with("A partition separates n1, n2 and n3 from n4 and n5."),
        "{}",
        lab.text("why-cause-0")
    );
}

#[test]
fn a_cut_that_has_nothing_to_do_with_a_transfer_is_no_cause() {
    let transfer =
        "set pre-vote on\nset transfer on\nat 200ms cut off n5\nat 1s transfer leadership of c1 to n2";
    let mut lab = Lab::at_ms(&format!("{FIVE}{transfer}"), 2_000);
    lab.open_item(LaneItem::Downtime(1_000_000));
    assert!(
        lab.text("why-cause-0").starts_with("n1 is transferring leadership to n2."),
        "{}",
        lab.text("why-cause-0")
    );
}

#[test]
fn the_first_difference_is_about_the_keys_and_the_data_that_an_edit_has_hit() {
    let first_after = |scenario: String, presses: &str| {
        let mut lab = Lab::at_ms(&scenario, 2_000);
        lab.run(presses);
        lab.session().differences()[0].clone()
    };
    assert_eq!(
        first_after(
            format!("{TWO_CLUSTERS}at 300ms crash n4 n5\nat 1s crash n1"),
            "#pin-3 #pin-switch #pin-switch"
        ),
        "Now the downtime of keys from m begins at 300 ms, and has not ended by 3.00 s."
    );
    assert_eq!(
        first_after(
            format!("{TWO_CLUSTERS}at 300ms crash n4 n5\nat 1s crash n1 n2"),
            "#pin-5 #pin-switch #pin-4 #pin-switch"
        ),
        "The downtime of keys before m is 0 ms instead of 236 ms."
    );
    let disks = "at 200ms k1 puts x = 1\nat 500ms n1 loses its disk\nn2 loses its disk\nn3 loses its disk";
    assert_eq!(
        first_after(format!("{}{disks}", FIVE.replace("nodes 5", "nodes 3")), "#pin-4 #pin-switch"),
        "Now no data is lost by 3.00 s. Before, committed data was lost at 500 ms."
    );
    let early = first_after(
        "recraft scenario 1\nseed 3\nchance keyed\nnodes 5\nat 10ms crash n5".into(),
        "#pin-0 #pin-switch",
    );
    assert!(early.ends_with("in both runs."), "{early}");
}

#[test]
fn a_merge_whose_cluster_never_serves_has_no_duration() {
    let mut lab =
        Lab::at_ms(&format!("{TWO_CLUSTERS}at 300ms merge c1 with c2\nat 500ms crash n1 n2 n4"), 2_000);
    lab.open_pin("merge");
    assert_eq!(lab.text("why-question"), "Why are some keys still not writable at 2.50 s, after the merge?");
    assert!(lab.text("why-cause-0").starts_with("n1, n2 and n4 are down."));
}

#[test]
fn an_entry_that_a_resumed_leader_loses_at_once_has_its_card() {
    let scenario = "recraft scenario 1\nseed 3\nchance keyed\nnodes 3\nat 0ms n1 times out\nat 300ms pause n1
        k1 puts apple = red at n1\nat 1500ms resume n1";
    let story = Lab::at_ms(scenario, 2_000).ask_about("Overwrite");
    assert!(
        story.starts_with("Why is entry 2 overwritten?") && story.contains("n1 appends the entry"),
        "{story}"
    );
}

#[test]
fn the_worst_crash_of_a_merge_takes_three_actions_and_gives_the_run_that_it_has_promised() {
    let mut lab = Lab::at_ms(&format!("{TWO_CLUSTERS}at 300ms merge c1 with c2"), 300);
    lab.run("#pin-2 #map-show");
    let (_, worst) = lab.session().fault_map().unwrap().worst.clone().unwrap();
    let [now, before] =
        [worst.cost, worst.usual].map(|cost| total(Total { is_open: false, us: cost.downtime_us.unwrap() }));
    let change = format!("downtime is {now} instead of {before}");
    assert!(lab.text("map-worst-words").contains(&change), "{}", lab.text("map-worst-words"));
    assert!(lab.page_text().contains("The merge takes"));
    lab.run("#map-worst");
    assert_eq!(lab.session().run().commands[3].at_us, worst.time.start);
    assert!(lab.text("lanes-note").contains(&change), "{}", lab.text("lanes-note"));

    // With a selected crash, the button moves that pin.
    let mut lab = Lab::at_ms(&format!("{TWO_CLUSTERS}at 300ms merge c1 with c2\nat 310ms crash n6"), 300);
    lab.run("#pin-3 #map-worst");
    let [.., crash] = &lab.session().run().commands[..] else { panic!("no commands") };
    let (_, worst) = lab.session().fault_map().unwrap().worst.as_ref().unwrap();
    assert_eq!((lab.session().run().commands.len(), crash.at_us), (4, worst.time.start));
}

#[test]
fn a_forced_recovery_is_one_pin_that_moves_and_is_left_out_as_a_whole() {
    let mut lab = Lab::at_ms(include_str!("hard_states/recovery.scenario"), 3_500);
    let saved = lab.session().run();
    let at_ms = |lab: &Lab, ms: u64| {
        lab.session().run().commands.iter().filter(|timed| timed.at_us == ms * 1_000).count()
    };
    assert_eq!((at_ms(&lab, 1_000), lab.drawn_pins().len()), (5, saved.commands.len() - 4));
    lab.open_pin("write");
    assert!(lab.row_without("force c1 to continue with only n4 and n5").contains("not finished"));
    assert!(!lab.page_text().contains("crash n4"));

    let pin = lab.pin_named("recovery");
    lab.send(Msg::Act(Action::Pin(PinAction::Adjust { pin, at_us: 1_200_000, node: None })));
    lab.run("reload");
    assert_eq!((at_ms(&lab, 1_000), at_ms(&lab, 1_200)), (0, 5));
    lab.open_pin("recovery");
    lab.run("#pin-switch");
    assert_eq!(at_ms(&lab, 1_200), 0);
    assert!(lab.picture().present_pins().any(|(mark, _)| mark.id == PinKey::Command(pin)));
    lab.run("Undo Undo");
    assert_eq!(lab.session().run(), saved);
}

#[test]
fn after_a_lossy_recovery_the_headline_goes_on_and_the_bar_offers_to_wipe_the_old_nodes() {
    let scenario = "recraft scenario 1\nseed 3\nnodes 3\nat 0ms n1 times out\nat 100ms crash n3\nk1 puts apple = red at n1
        at 500ms crash n1 n2\nforce members of c1 to n3\nrestart n3\nexpect violation nothing-lost";
    let mut lab = Lab::at_ms(scenario, 2_000);
    assert_eq!(lab.text("now-what"), "The forced recovery has lost data");
    assert!(
        lab.text("now-why").contains("Now: n3 leads term 2. n1 and n2 are excluded"),
        "{}",
        lab.text("now-why")
    );
    for node in ["n1", "n2"] {
        assert!(lab.text("offer-fault").starts_with(&format!("Delete the disk of {node}")));
        lab.run("#offer-fault");
    }
    assert!(lab.text("offer-fault").starts_with("Crash the leader"));
    assert!(lab.text("now-why").ends_with("Now: n3 leads term 2."));
}

#[test]
fn a_node_with_a_lost_disk_gets_a_warning_before_it_is_restarted() {
    let mut lab = Lab::at_ms(include_str!("hard_states/deleted-disk.scenario"), 600);
    let warning = "Restarting n5 can lose committed data";
    assert!(lab.text("now-why").contains(warning));
    lab.run("#offer-fault");
    assert_eq!(lab.session().selection(), Some(Selection::Node(NodeId(5))));
    assert!(lab.text("node-caution").starts_with(warning) && !lab.page_text().contains("still on disk"));
    lab.run("#crash");
    assert_eq!(lab.session().run().commands.last().unwrap().command, Command::Restart { node: NodeId(5) });
    assert!(!lab.has("node-caution"));
}

/// Presses each row, and looks at what has happened to the run.
#[test]
#[ignore = "slow"]
fn in_random_runs_a_row_names_exactly_what_it_removes_and_promises_its_downtime() {
    let mut checked = 0;
    for nth in 0..recraft_soak::size(3, 30) {
        let mut run =
            Campaign { seed: recraft_soak::seed(1), runs: nth + 1, knobs: Knobs::default() }.explore(nth).run;
        run.commands
            .retain(|timed| timed.at_us < 2_000_000 && !matches!(timed.command, Command::Load { .. }));
        let cuts = [(1, 2), (2, 1)].map(|(from, to)| Command::CutLink { from: NodeId(from), to: NodeId(to) });
        let mut lab = Lab::open("?preset=three");
        lab.app.page.session.load(run, 2_000_000);
        cuts.into_iter().for_each(|cut| lab.command(cut));
        let crashes = lab
            .session()
            .world()
            .active_nodes()
            .map(|node| Command::Crash { node: node.id() })
            .collect::<Vec<_>>();
        crashes.into_iter().take(3).for_each(|crash| lab.command(crash));
        lab.send(Msg::Lanes(LanesMsg::Show(Detail::Nodes)));
        lab.open_item(LaneItem::Downtime(2_000_000));
        let Some(why) = lab.session().why() else { continue };
        let end_us = why.own.as_ref().unwrap().end_us;
        let early_fault_us = lab.session().lanes_now().tracks.early_fault_us(end_us);
        for pin in why.variants.iter().map(|variant| variant.without[0]).collect::<Vec<_>>() {
            let row = lab.text(&format!("without-{}", pin.0));
            lab.run(&format!("#without-{}", pin.0));
            let off =
                lab.session().lanes_now().pins.iter().filter(|named| !named.pin.is_on && !named.is_hidden);
            let label = match off.collect::<Vec<_>>()[..] {
                [only] => only.title.clone(),
                [one, _] if let Command::CutLink { from, to } = one.pin.command => {
                    format!("cut both directions between {} and {}", from.min(to), from.max(to))
                }
                ref other => panic!("run {nth}: “{row}” removes {other:?}"),
            };
            let tracks = lab.session().history().branch().forecast(end_us);
            let downtimes = tracks.counted_downtimes(
                early_fault_us.into_iter().chain(tracks.early_fault_us(end_us)).min(),
                end_us,
            );
            let totals = totals_by_keys(tracks.lineage(), &downtimes, end_us, &|_, _| true);
            let has_figures = totals.iter().all(|(_, own)| row.contains(&total(*own)))
                || (totals.len() > 3 && row.ends_with(&total(Total::of(&downtimes, end_us))));
            assert!(
                row.starts_with(&format!("{label} at ")) && has_figures,
                "run {nth}: {row} | {label} | {totals:?}"
            );
            checked += 1;
            lab.run("Undo");
            lab.open_item(LaneItem::Downtime(2_000_000));
        }
    }
    assert!(checked > 5, "{checked}");
}

#[test]
fn a_row_counts_the_downtime_as_the_comparison_after_its_press_does() {
    let mut lab = Lab::at_ms(&format!("{FIVE}at 100ms crash n5\nat 1s k1 puts apple = red"), 1_500);
    lab.open_pin("write");
    let row = lab.text("without-0");
    lab.run("#without-0");
    let (_, downtime) = row.split_once("downtime ").unwrap();
    assert!(
        downtime != "0 ms" && lab.text("lanes-note").starts_with(&format!("The downtime is {downtime}")),
        "{row}"
    );
}

const THREE: &str = "recraft scenario 1\nchance keyed\nnodes 3\nat 0ms n1 times out\n";

fn with_seed(start: &str, seed: u64, rest: &str) -> String {
    format!("{}{rest}", start.replace("seed 3\n", "").replace("chance", &format!("seed {seed}\nchance")))
}

impl Lab {
    fn causes(&self) -> Vec<String> {
        let ids = (0..).map(|index| format!("why-cause-{index}"));
        ids.take_while(|id| self.has(id)).map(|id| self.text(&id)).collect()
    }

    fn first_difference_without(&mut self, label: &str) -> String {
        self.open_pin(label);
        self.run("#pin-switch");
        self.session().differences()[0].clone()
    }
}

#[test]
fn an_aborted_merge_has_no_downtime_and_a_write_waits_for_the_split_that_has_aborted_it() {
    let rest = "at 300ms merge c1 with c2\nat 320ms split c2 into n4 n5 with keys from m to t | n6 n7 with keys from t
        at 380ms k1 puts zebra = red";
    let mut lab = Lab::at_ms(&with_seed(&TWO_CLUSTERS.replace("n6 with", "n6 n7 with"), 26, rest), 1_600);
    lab.open_pin("merge");
    assert_eq!(lab.text("why-question"), "Why is the merge aborted?");
    assert!(!lab.has("why-downtime"));
    lab.open_pin("write");
    assert!(lab.causes()[0].starts_with("The split of c2 stops writes"));
}

#[test]
fn what_is_over_before_a_client_tries_again_is_no_cause_of_its_wait() {
    let rest = "set transfer on\nat 300ms transfer leadership of c1 to n2\nat 305ms crash n2\nat 320ms k1 puts apple = red";
    let mut lab = Lab::at_ms(&with_seed(THREE, 13, rest), 1_500);
    lab.open_pin("write");
    assert_eq!(lab.causes(), ["n2 is down."]);
}

#[test]
fn a_manager_that_is_down_and_a_slow_voter_are_causes() {
    let rest = "at 300ms stop and merge c1 and c2\nat 340ms crash the manager\nat 400ms k1 puts apple = red
        at 1200ms restart the manager";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 7, rest), 2_400);
    lab.open_pin("write");
    assert!(lab.causes().contains(&"The manager is down.".into()), "{:?}", lab.causes());

    let rest = "at 250ms set n2 disk 200ms\nat 900ms pause n1";
    let mut lab = Lab::at_ms(&with_seed(THREE, 28, rest), 2_600);
    lab.open_item(LaneItem::Downtime(900_000));
    assert!(lab.causes().contains(&"n2 waits for a slow disk.".into()), "{:?}", lab.causes());
}

#[test]
fn the_advice_to_restart_a_node_without_its_data_comes_with_the_warning() {
    let rest = "at 200ms k1 puts apple = red\nat 400ms n2 loses its disk\nat 450ms n1 loses its disk";
    let mut lab = Lab::at_ms(&with_seed(THREE, 5, rest), 500);
    lab.ask_about("Stuck");
    let card = lab.page_text();
    assert!(card.contains("Restarting n1 can lose committed data") && lab.has("why-repair"), "{card}");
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
        "Now a safety check fails at 1.25 s. Before, committed data was lost at 1.25 s."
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
        lab.session().differences()[0],
        "Now a safety check fails at 572 ms. Before, committed data was lost at 727 ms."
    );
    lab.run("#pin-switch");
    assert_eq!(
        lab.session().differences()[0],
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
        lab.session().differences().last().unwrap(),
        "The merge at 300 ms has not finished by 3.00 s. That was so before, too."
    );
}

#[test]
fn stopped_nodes_refuse_a_request_and_are_no_cause_beside_a_quorum() {
    let rest = "at 300ms stop and merge c1 and c2\nat 305ms crash the manager\nat 400ms k1 puts a = 1
        at 1100ms restart the manager";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 123, rest), 2_400);
    lab.open_pin("write");
    assert!(lab.answer()[0].ends_with("are stopped, and refuse the request."), "{:?}", lab.answer());
    assert!(lab.causes().iter().all(|cause| !cause.contains("are down")), "{:?}", lab.causes());

    let rest = "at 300ms stop and merge c1 and c2\nat 400ms\nuntil the manager sends order to n6
        drop order from the manager to n6\nat 520ms crash the manager\nat 1100ms crash n5";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 5, rest), 2_500);
    lab.open_item(LaneItem::Downtime(1_100_000));
    assert_eq!(lab.causes(), ["n5, the leader, is down."]);
}

#[test]
fn what_begins_after_a_leader_has_appended_a_write_does_not_hold_it_up() {
    let transfer = "set transfer on\nat 280ms k2 puts b = 1\nat 340ms transfer leadership of c1 to n2";
    let recovery = "at 300ms crash n4 n5\nat 500ms k1 puts a = 1 at n1\nat 545ms force members of c1 to n4 n5
        restart n4 n5\nat 1800ms\nexpect violation committed-on-quorum";
    for scenario in [with_seed(THREE, 122, transfer), with_seed(FIVE, 105, recovery)] {
        let mut lab = Lab::at_ms(&scenario, 1_800);
        lab.open_pin("write");
        assert!(!lab.answer().is_empty() && lab.causes().is_empty(), "{:?}", lab.causes());
    }
}

#[test]
fn a_leader_that_is_cut_off_only_says_that_its_cluster_is_merging() {
    let rest = "at 300ms merge c1 with c2\nat 384ms cut off n1\nat 450ms k1 puts a = 1 at n2
        at 660ms try cancel merge tx1 of c1\nat 1300ms heal";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 107, rest), 2_200);
    lab.open_pin("write");
    assert!(
        lab.answer().contains(&"717 ms n1 replies that its cluster is merging.".into()),
        "{:?}",
        lab.answer()
    );
    assert!(lab.causes()[0].starts_with("A partition separates n1 from"), "{:?}", lab.causes());
}

#[test]
fn a_slow_disk_on_the_side_of_the_majority_and_a_slow_exchange_are_causes() {
    let rest = "at 250ms set n3 disk 250ms\nat 400ms partition n1 n2 | n3 n4 n5";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 104, rest), 2_600);
    lab.open_item(LaneItem::Downtime(400_000));
    assert!(lab.causes().contains(&"n3 waits for a slow disk.".into()), "{:?}", lab.causes());

    let start =
        TWO_CLUSTERS.replace("at 0ms", "data 60000 bytes\nset bandwidth 100000 bytes per second\nat 0ms");
    let mut lab = Lab::at_ms(&format!("{start}at 300ms merge c1 with c2"), 3_000);
    lab.open_pin("merge");
    assert!(lab.causes().iter().any(|cause| cause.contains("snapshot")), "{:?}", lab.causes());
}

#[test]
fn a_downtime_that_moves_to_other_keys_is_no_cure() {
    let mut lab = Lab::at_ms(&format!("{TWO_CLUSTERS}at 300ms crash n1"), 1_500);
    let pin = lab.pin_named("crash");
    lab.send(Msg::Act(Action::Pin(PinAction::Adjust { pin, at_us: 300_000, node: Some(NodeId(4)) })));
    lab.wait();
    assert_eq!(
        lab.session().differences()[0],
        "The downtime of keys before m is 0 ms instead of 238 ms. The downtime of keys from m is 226 ms instead of 0 ms."
    );
}

#[test]
fn a_node_that_asks_for_pre_votes_has_an_election_timer() {
    let mut lab = Lab::at_ms(&format!("{FIVE}set pre-vote on\nat 300ms cut off n2"), 1_400);
    assert_eq!(
        lab.session().world().server(NodeId(2)).unwrap().node_or_disk().role().name(),
        "pre-candidate"
    );
    lab.send(Msg::Act(Action::Select(Some(Selection::Node(NodeId(2))))));
    lab.run("#timeout");
    assert_eq!(lab.session().run().commands.last().unwrap().command, Command::Timeout { node: NodeId(2) });
}

#[test]
fn a_manager_whose_orders_are_on_their_way_is_no_cause() {
    let rest = "at 300ms stop and split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m
        at 380ms crash the manager\nat 400ms k1 puts apple = red";
    let mut lab = Lab::at_ms(&with_seed(&FIVE.replace("nodes 5", "nodes 6"), 13, rest), 1_500);
    lab.open_pin("write");
    assert_eq!(
        lab.causes(),
        [
            "The manager has stopped nodes, and has not started all of them again.",
            "c2 has not had a leader yet."
        ]
    );
}

#[test]
fn a_change_that_a_forced_recovery_drops_names_it() {
    let rest = "at 250ms crash n4 n5\nat 300ms add n4 n5 to c1
        at 900ms crash n1 n2 n3\nforce members of c1 to n2 n3\nrestart n2 n3";
    let mut lab = Lab::at_ms(&with_seed(&THREE.replace("nodes 3", "nodes 3\nspares n4 n5"), 6, rest), 1_800);
    lab.open_pin("members");
    let recovery = "A forced recovery leaves only n2 and n3 in the cluster.";
    assert!(lab.causes().contains(&recovery.into()), "{:?}", lab.causes());
}

#[test]
fn a_downtime_that_begins_within_another_has_its_own_cause() {
    let mut lab = Lab::at_ms(&format!("{TWO_CLUSTERS}at 300ms crash n5 n6\nat 600ms crash n1"), 1_500);
    lab.open_item(LaneItem::Downtime(600_000));
    assert_eq!(lab.causes(), ["n1, the leader, is down."]);
    lab.open_item(LaneItem::Downtime(300_000));
    assert_eq!(lab.causes(), ["n5 and n6 are down."]);
    assert!(!lab.text("why-downtime").contains("before m"), "{}", lab.text("why-downtime"));
}

#[test]
fn a_slow_link_that_deposes_a_leader_is_a_cause_of_the_next_election() {
    let rest = "at 250ms set link n1 <-> n2 latency 200ms to 220ms\nat 300ms crash n3\nat 1400ms restart n3";
    let mut lab = Lab::at_ms(&with_seed(THREE, 16, rest), 2_200);
    let election = lab.picture().steps().filter(|bar| bar.labels[0] == "Election").nth(1).unwrap().clone();
    lab.open_item(LaneItem::Step(election));
    assert!(lab.causes()[0].ends_with(" ms Messages from n1 to n2 take up to 220 ms."), "{:?}", lab.causes());
}

#[test]
fn a_node_that_is_down_is_a_cause_if_the_quorum_without_it_is_slow() {
    let rest = "at 250ms set n3 disk 100ms\nat 310ms crash n2\nat 400ms k1 puts apple = red at n1";
    let mut lab = Lab::at_ms(&with_seed(THREE, 22, rest), 1_200);
    lab.open_pin("write");
    assert_eq!(lab.causes(), ["n3 waits for a slow disk.", "n2 is down."]);
}

#[test]
fn of_the_worst_outcome_the_worst_case_is_that_with_the_longest_downtime() {
    let rest =
        "at 200ms place k1 beside n1\nat 300ms partition n1 | n2 n3 n4 n5\nat 320ms k1 puts apple = red at n1
        at 900ms crash n1";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 21, rest), 1_200);
    lab.open_pin("partition");
    let map = lab.session().fault_map().unwrap();
    let (_, worst) = map.worst.as_ref().unwrap();
    let alike =
        map.rows.iter().flat_map(|(_, regions)| regions).filter(|region| region.outcome == worst.outcome);
    assert_eq!(
        alike.map(|region| region.added_downtime_us.unwrap()).max().unwrap(),
        worst.cost.downtime_us.unwrap() - worst.usual.downtime_us.unwrap()
    );
}
