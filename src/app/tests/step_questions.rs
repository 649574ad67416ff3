//! The card of each step answers a question.

use std::collections::BTreeSet;

use recraft_explain::words::steps::step_name;
use recraft_i18n::NUMBERS;
use recraft_protocol::types::NodeId;
use recraft_scene::lanes::{Bar, Detail};
use recraft_search::explore::{Campaign, Knobs};
use recraft_sim::command::Command;

use super::lab::Lab;
use crate::msg::{LaneItem, LanesMsg, Msg};

const N2: NodeId = NodeId(2);

impl Lab {
    /// Opens the card of a step. Returns its question, and the lines of the answer.
    pub(super) fn ask_about(&mut self, step: &str) -> String {
        let bar = self.picture().steps().find(|bar| bar.labels[0] == step).expect(step).clone();
        self.send(Msg::Lanes(LanesMsg::Open(LaneItem::Step(bar))));
        self.wait();
        format!("{}\n{}", self.text("why-question"), self.answer().join("\n"))
    }

    /// A split in which a node gets a fault when its log has this length. The repair comes much later.
    fn missed_split(entries: u64, fault: Command, repair: Command) -> Self {
        let mut lab = Self::led("five");
        let node = fault.node().unwrap();
        lab.run("#offer-split");
        while lab.session().world().server(node).unwrap().node_or_disk().log().last().index < entries {
            lab.play_for_ms(1);
        }
        lab.command(fault);
        lab.play_for_ms(15_000);
        lab.command(repair);
        lab.play_for_ms(400);
        lab
    }
}

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    let mut rest = text;
    for part in parts {
        rest =
            rest.split_once(part).unwrap_or_else(|| panic!("“{part}” is missing or too early in:\n{text}")).1;
    }
}

#[test]
fn a_node_that_missed_a_split_has_one_story_from_its_crash_to_its_last_entry() {
    let mut lab = Lab::missed_split(1, Command::Crash { node: N2 }, Command::Restart { node: N2 });
    let story = lab.ask_about("Pulled");
    assert_in_order(
        &story,
        &[
            "How does n2 catch up?",
            "1.00 s n2 is down",
            "c1 has ended",
            "n2 runs again",
            "hears of epoch 1",
            "has pulled everything up to N",
            "has received entry 4",
            "is up to date",
        ],
    );
}

#[test]
fn a_node_that_has_the_end_of_a_split_needs_only_a_notice() {
    let node = NodeId(5);
    let mut lab = Lab::missed_split(3, Command::Pause { node }, Command::Resume { node });
    let story = lab.ask_about("Late notice");
    assert_in_order(&story, &["n5 is paused", "n5 runs again", "n5 has N, and learns from", "is up to date"]);
}

#[test]
fn the_cut_of_another_node_does_not_hide_a_restart() {
    let mut lab = Lab::led("five");
    lab.command(Command::Crash { node: N2 });
    lab.command(lab.session().world().isolation(NodeId(4)));
    lab.run("#offer-write");
    lab.play_for_ms(1_000);
    lab.command(Command::Restart { node: N2 });
    lab.play_for_ms(100);
    assert_in_order(
        &lab.ask_about("Catch-up"),
        &["n2 is down", "lacks a committed entry", "2.00 s n2 runs again"],
    );
}

#[test]
fn a_cut_is_told_even_if_it_ends_before_the_commit() {
    let mut lab = Lab::led("five");
    lab.command(lab.session().world().isolation(N2));
    lab.run("#offer-split");
    lab.play_for_ms(15);
    lab.command(Command::Heal);
    lab.play_for_ms(100);
    assert_in_order(
        &lab.ask_about("Catch-up"),
        &["n2 cannot exchange messages", "No link of n2", "lacks a committed entry"],
    );
}

#[test]
fn the_step_in_which_a_new_leader_continues_a_split_names_it() {
    let mut lab = Lab::led("five");
    lab.run("#offer-split");
    lab.play_for_ms(25);
    lab.command(Command::Crash { node: lab.leader() });
    lab.wait();
    let takeovers: Vec<&Bar> =
        lab.picture().steps().filter(|bar| bar.labels[0].contains("takes over")).collect();
    let [takeover] = takeovers[..] else { panic!("{takeovers:?}") };
    let takeover = takeover.clone();
    lab.send(Msg::Lanes(LanesMsg::GoTo(takeover.from_us)));
    assert_eq!(takeover.labels[0], format!("{} takes over: Plan (J)", lab.leader()));
}

#[test]
fn a_setting_from_the_middle_of_a_run_can_be_taken_back() {
    let mut lab = Lab::led("five");
    let mut settings = *lab.session().world().settings();
    for is_on in [true, false, true] {
        settings.extensions.pre_vote = is_on;
        lab.command(Command::SetSettings { settings });
        lab.play_for_ms(100);
    }
    lab.run("#offer-cut #lane-settings");
    assert_eq!(lab.text("with-pre-vote"), "Pre-Vote off");
    lab.run("#with-pre-vote");
    assert!(!lab.session().world().settings().extensions.pre_vote);
}

#[test]
fn a_refused_pre_vote_names_its_reason_and_the_cut_link() {
    let mut lab = Lab::led("five");
    lab.command(Command::CutLink { from: lab.leader(), to: N2 });
    lab.run("#lane-settings #with-pre-vote");
    lab.play_for_ms(1_300);
    assert_in_order(
        &lab.ask_about("Pre-vote refused"),
        &["Why is the pre-vote refused?", "recently alive", "n2"],
    );
}

#[test]
#[ignore = "slow"]
fn each_step_of_random_runs_has_a_question_with_an_answer() {
    let mut seen = BTreeSet::new();
    for nth in 0..6 {
        let run = Campaign { seed: 1, runs: nth + 1, knobs: Knobs::default() }.explore(nth).run;
        let mut lab = Lab::open("?preset=three");
        let end_us = run.last_command_us();
        lab.app.page.session.load(run, end_us);
        lab.send(Msg::Lanes(LanesMsg::Show(Detail::Nodes)));
        let tracks = lab.session().lanes().now().tracks.clone();
        for record in tracks.lineage().iter() {
            let mut asked = BTreeSet::new();
            for step in tracks.steps(record.cluster, &(0..end_us)) {
                let name = step_name(step.value, NUMBERS);
                if !asked.insert(name.clone()) {
                    continue;
                }
                let bar = Bar {
                    from_us: step.from_us,
                    until_us: step.until_us,
                    cluster: Some(record.cluster),
                    ..Bar::default()
                };
                lab.send(Msg::Lanes(LanesMsg::Open(LaneItem::Step(bar))));
                lab.wait();
                assert!(
                    lab.text("why-question").ends_with('?')
                        && (lab.has("why-cause-0") || lab.has("why-line-0")),
                    "run {nth}, {}: {step:?}",
                    record.cluster
                );
                seen.insert(name);
            }
        }
    }
    for name in ["Pulled", "Catch-up", "Snapshot", "Data exchange", "Grow", "Overwrite", "Stuck"] {
        assert!(seen.contains(name), "{name} is not in {seen:?}");
    }
}

#[test]
fn a_refused_pre_vote_keeps_its_answer_when_the_candidate_has_given_up() {
    let mut lab = Lab::with_scenario(
        "recraft scenario 1\nnodes 3\nset pre-vote on\nat 0ms n1 times out\nat 300ms n2 times out",
    );
    lab.send(Msg::Lanes(LanesMsg::Show(Detail::Nodes)));
    lab.play_for_ms(700);
    assert_in_order(
        &lab.ask_about("Pre-vote refused"),
        &["Why is the pre-vote refused?", "n3 has refused a pre-vote for n2.", "recently alive"],
    );
}
