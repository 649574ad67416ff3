//! The cards of nodes and clusters, the legend in More's card, and the room that a card takes from the lanes.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scene::geometry::pt;
use recraft_scene::hand::Phase;
use recraft_session::{Action, Selection};
use recraft_sim::command::Command;

use super::lab::Lab;
use crate::msg::Msg;

const FIVE: &str = "?preset=five&seed=3&chance=keyed";

/// n1 leads c1, and has committed a write.
fn after_a_write() -> Lab {
    let mut lab = Lab::open(FIVE);
    lab.run("#next-step #next-step #next-step #offer-write #next-step #next-step");
    lab
}

/// Only n1 has entered c2, at 337 ms.
fn after_a_split() -> Lab {
    let mut lab = after_a_write();
    lab.run("#offer-split #next-step #next-step");
    lab
}

/// The value in the row of a variable, without its name and gloss.
fn value(lab: &Lab, name: &str) -> String {
    let row = lab.text(&format!("variable-{name}"));
    row.rsplit_once('.').map_or_default(|(_, value)| value.to_owned())
}

#[test]
fn the_card_of_a_leader_has_the_state_of_figure_2() {
    let mut lab = after_a_split();
    lab.run("1");
    let names = ["epoch", "currentTerm", "votedFor", "log", "commitIndex", "lastApplied"];
    assert_eq!(
        names.map(|name| value(&lab, name)),
        ["1", "0", "none", "11110terms of entries 1 to 5", "4", "4"]
    );
    assert_eq!([lab.text("peer-n2"), lab.text("peer-n3"), lab.text("peer-n4")], ["n250", "n350", ""]);
    assert_eq!(lab.text("next-timer"), "Next heartbeat in 50 ms");
    assert_eq!(lab.text("actions"), "CrashPause n1Cut offHeartbeatBe n1");
}

#[test]
fn the_epoch_appears_with_the_second_epoch_of_the_run() {
    let mut lab = after_a_write();
    lab.run("5");
    assert_eq!([value(&lab, "epoch"), value(&lab, "currentTerm")], ["", "1"]);
    lab.run("#offer-split #next-step #next-step 5");
    assert_eq!(value(&lab, "epoch"), "0");
}

#[test]
fn a_candidate_shows_its_old_term_and_the_votes() {
    let mut lab = after_a_write();
    lab.run("2 #timeout");
    assert_eq!([value(&lab, "currentTerm"), value(&lab, "votedFor")], ["2 was 1", "n2 was n1"]);
    assert_eq!([lab.text("peer-n2"), lab.text("peer-n3")], ["n2vote granted", "n3no vote so far"]);
}

#[test]
fn a_node_that_is_selected_again_shows_no_old_value() {
    let mut lab = after_a_write();
    lab.run("2 Escape");
    lab.command(Command::Timeout { node: NodeId(2) });
    lab.run("2");
    assert_eq!(value(&lab, "currentTerm"), "2");
}

#[test]
fn a_crash_loses_the_memory_and_a_deleted_disk_is_empty() {
    let mut lab = after_a_write();
    lab.run("2 #crash");
    assert_eq!([value(&lab, "currentTerm"), value(&lab, "commitIndex")], ["1", "lost in the crash"]);
    assert!(!lab.text("variables").contains("empty"));
    lab.run("#lose-disk");
    let state = lab.text("variables");
    assert!(state.contains("Its disk is empty") && !state.contains("still on disk"), "{state}");
    lab.run("1");
    assert!(lab.text("peer-n2").starts_with("n2 down"));
}

#[test]
fn a_long_log_shows_its_last_eight_entries() {
    let mut lab = after_a_write();
    for _ in 0..9 {
        lab.run("#offer-write");
        lab.play_for_ms(200);
    }
    lab.run("1");
    assert_eq!(value(&lab, "log"), "11111111terms of entries 4 to 11");
}

#[test]
fn the_table_of_members_names_the_cluster_of_a_lagging_node() {
    let mut lab = after_a_split();
    lab.send(Msg::Act(Action::Select(Some(Selection::Cluster(ClusterId(2))))));
    assert_eq!([lab.text("member-n1"), lab.text("member-n2")], ["n1leader0none5", "n2follower, in c11n14"]);
}

#[test]
fn the_section_about_a_crown_opens_and_folds() {
    let mut lab = after_a_write();
    lab.run("1 #why-crown");
    assert_eq!(lab.text("why-question"), "Why does n1 become leader?");
    lab.run("#why-crown");
    assert_eq!([lab.text("why-question"), lab.text("why-crown")], ["", "Why is n1 the leader?"]);
}

#[test]
fn the_legend_is_a_section_of_this_run_and_stands_alone_beside_a_caption() {
    let mut lab = after_a_write();
    assert!(!lab.has("legend-button"));
    lab.run("1 k");
    assert!(lab.has("legend") && lab.has("tab-state") && lab.has("seed"));
    lab.run("#column-close");
    assert!(!lab.has("side"));
    lab.run("#details");
    assert!(lab.has("legend"), "the section has stayed open");
    lab.run("#section-legend");
    assert!(!lab.has("legend") && lab.has("seed"));

    let mut lab = Lab::open("?story=figure-8");
    lab.run("#legend-button");
    assert!(lab.has("legend") && !lab.has("tab-state") && !lab.has("seed"));
    lab.run("k");
    assert!(!lab.has("side"));
}

#[test]
fn no_card_opens_while_a_pointer_is_down_in_the_lanes() {
    let mut lab = after_a_split();
    lab.point(Phase::Down, pt(100.0, 5.0));
    lab.run("2");
    assert!(!lab.controls().contains_key("side"));
    lab.point(Phase::Up, pt(150.0, 5.0));
    assert!(lab.controls().contains_key("side"));
}
