//! The cards, the comparison and the guidance in states that have several causes at once.

mod broken_rules;
mod causes;
mod differences;
mod effects;
mod quorums;

use recraft_explain::words::downtime::total;
use recraft_history::edit::PinId;
use recraft_protocol::types::NodeId;
use recraft_scene::lanes::{Detail, Lane, PinKey};
use recraft_search::explore::{Campaign, Knobs};
use recraft_session::{Action, PinAction, Selection};
use recraft_sim::command::Command;
use recraft_sim::downtime::{Total, totals_by_keys};

use super::lab::Lab;
use crate::msg::{LaneItem, LanesMsg, Msg};

const TWO_CLUSTERS: &str =
    "recraft scenario 1\nseed 3\nchance keyed\ncluster c1 of n1 n2 n3 with keys up to m
    cluster c2 of n4 n5 n6 with keys from m\nat 0ms n1 times out\nn4 times out\n";
const FIVE: &str = "recraft scenario 1\nseed 3\nchance keyed\nnodes 5\nat 0ms n1 times out\n";
const THREE: &str = "recraft scenario 1\nchance keyed\nnodes 3\nat 0ms n1 times out\n";

fn with_seed(start: &str, seed: u64, rest: &str) -> String {
    format!("{}{rest}", start.replace("seed 3\n", "").replace("chance", &format!("seed {seed}\nchance")))
}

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
        self.session().lanes().now().pins.iter().rfind(|named| named.label == label).expect(label).pin.id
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
        lab.session().pins().differences()[0],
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
        lab.session().pins().differences()[0],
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
    assert_eq!(
        lab.text("why-question"),
        "Why does the downtime of keys before m last 220 ms, starting at 360 ms?"
    );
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
        lab.session().pins().differences()[0].clone()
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
    let (_, worst) = lab.session().aids().fault_map().unwrap().worst.clone().unwrap();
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
    let (_, worst) = lab.session().aids().fault_map().unwrap().worst.as_ref().unwrap();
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
        let Some(why) = lab.session().aids().why() else { continue };
        let end_us = why.own.as_ref().unwrap().end_us;
        let early_fault_us = lab.session().lanes().now().tracks.early_fault_us(end_us);
        for pin in why.variants.iter().map(|variant| variant.without[0]).collect::<Vec<_>>() {
            let row = lab.text(&format!("without-{}", pin.0));
            lab.run(&format!("#without-{}", pin.0));
            let off =
                lab.session().lanes().now().pins.iter().filter(|named| !named.pin.is_on && !named.is_hidden);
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

#[test]
fn the_advice_to_restart_a_node_without_its_data_comes_with_the_warning() {
    let rest = "at 200ms k1 puts apple = red\nat 400ms n2 loses its disk\nat 450ms n1 loses its disk";
    let mut lab = Lab::at_ms(&with_seed(THREE, 5, rest), 500);
    lab.ask_about("Stuck");
    let card = lab.page_text();
    assert!(card.contains("Restarting n1 can lose committed data") && lab.has("why-repair"), "{card}");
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
fn an_election_counts_the_failed_term_that_has_deposed_the_last_leader() {
    let rest = "set transfer on\nat 300ms pause n3\nat 320ms transfer leadership of c1 to n3
        at 330ms k1 puts a = 1 at n1\nat 900ms resume n3\nat 920ms k2 puts b = 1";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 55, rest), 2_000);
    let election = lab.picture().steps().filter(|bar| bar.labels[0] == "Election").last().unwrap().clone();
    lab.open_item(LaneItem::Step(election));
    assert!(lab.answer()[0].ends_with("2 terms pass without a winner."), "{:?}", lab.answer());
}

#[test]
fn a_lost_no_op_is_no_lost_data() {
    let all =
        "at 500ms n1 loses its disk\nn2 loses its disk\nn3 loses its disk\nat 800ms restart n1 n2\nat 2s";
    let mut lab = Lab::at_ms(&with_seed(THREE, 84, &format!("at 250ms k1 puts a = 1 at n1\n{all}")), 2_000);
    lab.open_item(LaneItem::Downtime(500_000));
    assert!(lab.text("without-nothing").contains("committed data is lost"));
    assert!(lab.row_without("let k1").contains("no data is lost"), "{}", lab.row_without("let k1"));

    let most = "at 200ms crash n3\nat 250ms k1 puts a = 1 at n1\nat 500ms n1 loses its last entry\nn2 loses its last entry
        at 800ms restart n1\nat 900ms restart n2\nat 2s\nexpect violation state-machine-safety";
    let mut lab = Lab::at_ms(&with_seed(THREE, 85, most), 2_000);
    lab.open_item(LaneItem::Downtime(500_000));
    assert!(lab.text("without-nothing").contains("committed data is lost"));
    assert!(lab.row_without("let k1").contains("a safety check fails"), "{}", lab.row_without("let k1"));
}

#[test]
fn of_the_worst_outcome_the_worst_case_is_that_with_the_longest_downtime() {
    let rest =
        "at 200ms place k1 beside n1\nat 300ms partition n1 | n2 n3 n4 n5\nat 320ms k1 puts apple = red at n1
        at 900ms crash n1";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 21, rest), 1_200);
    lab.open_pin("partition");
    let map = lab.session().aids().fault_map().unwrap();
    let (_, worst) = map.worst.as_ref().unwrap();
    let alike =
        map.rows.iter().flat_map(|(_, regions)| regions).filter(|region| region.outcome == worst.outcome);
    assert_eq!(
        alike.map(|region| region.added_downtime_us.unwrap()).max().unwrap(),
        worst.cost.downtime_us.unwrap() - worst.usual.downtime_us.unwrap()
    );
}

#[test]
fn an_election_leaves_out_what_an_isolated_node_has_tried_before() {
    let mut lab = Lab::at_ms(&with_seed(FIVE, 176, "at 200ms cut off n5\nat 1200ms crash n1"), 2_000);
    lab.ask_about("n3 leads");
    assert!(lab.answer().iter().all(|line| line.starts_with("1.")), "{:?}", lab.answer());
}
