//! The lanes on the whole page: drags, cards, Before and Now.

use recraft_history::edit::PinId;
use recraft_protocol::config::Stage;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scene::geometry::{Point, pt};
use recraft_scene::hand::{Phase, Pointer};
use recraft_scene::lanes::{Lane, Picture};
use recraft_scene::palette::Theme;
use recraft_session::branches::branches;
use recraft_session::{Action, Preset, Selection, Travel};
use recraft_sim::command::Command;
use recraft_sim::world::World;

use super::lab::Lab;
use crate::browser::now_ms;
use crate::msg::{LanesMsg, Msg, Tab};

pub const SLOW_WRITE: &str = include_str!("slow-write.scenario");
/// The pins of that scenario.
pub const CRASH_OF_N1: PinId = PinId(3);
const RESTART_OF_N1: PinId = PinId(5);

impl Lab {
    /// A preset after its first second.
    pub fn led(preset: &str) -> Self {
        let mut lab = Self::open(&format!("?preset={preset}&seed=3&chance=keyed"));
        lab.play_for_ms(1_000);
        lab
    }

    pub fn play_for_ms(&mut self, ms: u64) {
        let until_us = self.session().world().now_us() + 1_000 * ms;
        self.app.page.session.play_to(until_us);
        self.wait();
    }

    pub fn command(&mut self, command: Command) {
        self.send(Msg::Act(Action::Do(command)));
    }

    pub fn leader(&self) -> NodeId {
        self.session().world().clusters()[0].leader.expect("a leader")
    }

    pub const fn picture(&self) -> &Picture {
        &self.app.lanes.picture
    }

    pub fn point(&mut self, phase: Phase, at: Point) {
        self.send(Msg::Lanes(LanesMsg::Point(
            phase,
            Pointer { id: 1, at, coarse: false, shift: false, at_ms: 0.0 },
        )));
        self.send(Msg::Frame(now_ms()));
    }

    pub fn tap(&mut self, at: Point) {
        self.point(Phase::Down, at);
        self.point(Phase::Up, at);
    }

    pub fn on_lane(&self, node: NodeId, us: u64) -> Point {
        let (_, frame) =
            self.picture().rows.iter().rfind(|(row, _)| row.lane == Lane::Node(node)).expect("a lane");
        pt(self.picture().axis.x(us) + 3.0, frame.centre().y)
    }

    pub fn start_of(&self, step: &str) -> u64 {
        self.picture().steps().find(|bar| bar.labels[0] == step).expect(step).from_us
    }

    pub fn time_of(&self, pin: PinId) -> u64 {
        self.session().lanes().pin(pin).expect("a pin").pin.at_us
    }
}

#[test]
fn three_actions_crash_a_leader_between_the_steps_of_a_split_or_a_merge() {
    for (offer, step) in [("#offer-split", "End (N)"), ("#offer-merge", "Promised")] {
        let mut lab = Lab::led("five");
        assert!(lab.picture().is_slim);
        if offer == "#offer-merge" {
            lab.run("#offer-split");
            lab.play_for_ms(1_000);
        }
        let leader = lab.leader();
        lab.run(offer);
        let at_us = lab.start_of(step);
        assert!(at_us > lab.session().history().branch().head().at_us, "it is still to come");
        lab.tap(lab.on_lane(leader, at_us));
        lab.run("#crash");
        let last = lab.session().run().commands.pop().unwrap();
        assert_eq!((last.at_us, last.command), (at_us, Command::Crash { node: leader }));
    }
}

#[test]
fn a_drag_is_shown_at_once_and_becomes_one_edit_that_survives_a_reload() {
    let mut lab = Lab::with_scenario(SLOW_WRITE);
    let original = lab.session().run();
    let axis = lab.picture().axis.clone();
    let outage_us = lab.time_of(RESTART_OF_N1) - lab.time_of(CRASH_OF_N1);
    lab.point(Phase::Down, lab.on_lane(NodeId(1), lab.time_of(CRASH_OF_N1)));
    lab.point(Phase::Move, lab.on_lane(NodeId(2), 700_000));
    let target =
        lab.session().pins().snap_targets().iter().find(|target| target.words == "when J is committed");
    let at_us = target.expect("the run without the crash commits J").at_us;
    let near = lab.on_lane(NodeId(3), at_us).plus(pt(4.0, 0.0));
    lab.point(Phase::Move, near);
    let outcome = "For the split, with this seed and no later commands: some keys cannot be written.";
    assert_eq!(lab.text("lanes-note"), format!("At 522.5 ms, when J is committed: crash n3. {outcome}"));
    assert_eq!((lab.session().run(), &lab.picture().axis), (original.clone(), &axis));
    let shown = (lab.session().shown_world().state_hash(), lab.text("now-what"));

    lab.point(Phase::Up, near);
    assert_eq!((lab.session().world().state_hash(), lab.text("now-what")), shown);
    assert_eq!([CRASH_OF_N1, RESTART_OF_N1].map(|pin| lab.time_of(pin)), [at_us, at_us + outage_us]);
    let edited = (lab.session().run(), lab.text("lanes-note"));
    lab.run("reload");
    assert_eq!((lab.session().run(), lab.text("lanes-note")), edited);
    lab.run("Undo");
    assert_eq!(lab.session().run(), original);
    lab.run("reload Redo");
    assert_eq!(lab.session().run(), edited.0);
}

#[test]
fn a_click_and_a_cancelled_drag_change_nothing() {
    let mut lab = Lab::with_scenario(SLOW_WRITE);
    let pin = lab.on_lane(NodeId(1), lab.time_of(CRASH_OF_N1));
    lab.tap(pin);
    assert_eq!(lab.text("pin-switch"), "Switch off");
    // The lanes have made room for the card.
    let pin = lab.on_lane(NodeId(1), lab.time_of(CRASH_OF_N1));
    let away = pin.plus(pt(80.0, 0.0));
    lab.point(Phase::Down, pin);
    lab.point(Phase::Move, away);
    lab.run("Escape");
    lab.point(Phase::Up, away);
    assert_eq!((lab.session().history().branches().count(), lab.session().shown_world().now_us()), (1, 0));
}

#[test]
fn a_pin_that_is_switched_off_is_measured_and_its_repair_says_why_it_is_hollow() {
    let mut lab = Lab::with_scenario(SLOW_WRITE);
    lab.run("#pin-1 #pin-switch #lanes-before reload");
    let note = lab.text("lanes-note");
    assert!(note.starts_with("The downtime is 458 ms instead of 1.20 s."), "{note}");
    assert!(note.contains("The split at 489 ms takes 502 ms instead of 1.24 s."), "{note}");
    assert_eq!(lab.session().pins().differences()[4], "The write at 925 ms takes 515 ms instead of 1.09 s.");
    assert!(lab.text("outline-lanes").contains("crash n5. This command is switched off."));
    lab.run("#lanes-later #lanes-later #pin-6");
    assert_eq!(lab.text("pin-idle"), "It does not work here: n5 is already running.");
    let svg = lab.app.lanes.svg(&lab.app.page, Theme::Light);
    for text in [">Before", ">Now<", ">Stuck · ", ">crash<", ">515 ms<"] {
        assert!(svg.contains(text), "{text}");
    }
}

#[test]
fn several_presses_of_later_are_one_edit() {
    let mut lab = Lab::with_scenario(SLOW_WRITE);
    let original = lab.session().run();
    lab.run("#pin-3 #pin-later");
    let first_us = lab.time_of(CRASH_OF_N1);
    let world = lab.session().run().play(first_us);
    let has_end = |world: &World| {
        matches!(
            world.server(NodeId(1)).unwrap().node_or_disk().configuration().stage,
            Stage::SplitLeaving(_)
        )
    };
    assert!(has_end(&world) && !has_end(&lab.session().run().play(first_us - 1)), "n1 has just appended N");
    lab.run("#pin-later #pin-earlier");
    assert_eq!((lab.time_of(CRASH_OF_N1), lab.session().history().branches().count()), (first_us, 2));
    let branch = branches(lab.session().history()).pop().unwrap();
    assert_eq!(branch.name, "At another time: crash n1");
    lab.run("#lanes-undo");
    assert_eq!(lab.session().run(), original);
}

#[test]
fn two_actions_compare_a_finished_run_with_another_setting() {
    let mut lab = Lab::led("five");
    lab.command(Command::CutLink { from: lab.leader(), to: NodeId(5) });
    lab.play_for_ms(5_000);
    lab.run("#lane-settings #with-pre-vote");
    assert_eq!(lab.text("lanes-note"), "The downtime is 0 ms instead of 18 ms. n1 now stays leader.");
    assert_eq!(lab.session().run().commands.len(), 2);

    let mut lab = Lab::led("three");
    for node in [4, 5].map(NodeId) {
        lab.command(Command::AddSpare { node });
    }
    lab.command(Command::ChangeMembers { cluster: ClusterId(1), add: [4, 5].into(), remove: [].into() });
    lab.play_for_ms(1_000);
    lab.run("#lane-settings #with-joint");
    assert!(
        lab.text("lanes-note").starts_with("The change to 5 members at 1.00 s takes"),
        "{}",
        lab.text("lanes-note")
    );
    lab.send(Msg::Start { preset: Preset::Five, seed: None });
    assert!(lab.text("notice").contains("joint consensus"), "a new run names the settings that it keeps");
}

#[test]
fn a_command_in_the_past_keeps_the_later_ones_except_in_a_figure() {
    for (url, count) in [("?preset=five", 2), ("embed?preset=five", 1)] {
        let mut lab = Lab::open(url);
        lab.play_for_ms(1_000);
        lab.command(Command::Crash { node: NodeId(1) });
        lab.send(Msg::Act(Action::Travel(Travel::To(500_000))));
        lab.command(Command::Crash { node: NodeId(2) });
        assert_eq!(lab.session().run().commands.len(), count, "{url}");
    }
}

#[test]
fn figures_and_lessons_have_neither_pins_nor_a_future() {
    for url in ["embed?preset=five", "?scenario=chapter-2&step=3", "?lesson=level-2-whose-log"] {
        let mut lab = Lab::open(url);
        lab.command(Command::Crash { node: NodeId(2) });
        let now = lab.session().lanes().now();
        assert!(lab.picture().is_slim && now.pins.is_empty() && now.end_us <= now.played_us, "{url}");
    }
}

#[test]
fn many_nodes_and_the_lineage_fold_into_clusters() {
    let mut lab = Lab::led("five-by-five");
    lab.run("#offer-fault");
    let lanes = lab.picture().rows.iter().filter(|(row, _)| matches!(row.lane, Lane::Cluster(_)));
    assert_eq!(lanes.map(|(row, _)| row.pins.len()).collect::<Vec<_>>(), [1, 0, 0, 0, 0]);

    let lab = Lab::with_scenario(&format!("{SLOW_WRITE}\nsay \"Two clusters.\" see view lineage"));
    let mut labels =
        lab.picture().rows.iter().flat_map(|(row, _)| &row.bars).map(|bar| bar.labels[0].as_str());
    assert!(labels.any(|label| label == "epoch 1 · keys from n · split from c1"));
}

#[test]
#[ignore = "slow"]
fn a_long_run_scrolls_to_both_ends_and_its_load_has_no_lanes() {
    let mut lab = Lab::led("five");
    lab.command(Command::Load { clients: 1, pause_us: 200_000 });
    for _ in 0..80 {
        lab.run("#offer-fault");
        lab.play_for_ms(1_000);
    }
    assert!(lab.picture().rows.iter().all(|(row, _)| !matches!(row.lane, Lane::Client(_))));
    let now_us = lab.session().world().now_us();
    assert!(lab.picture().hides()[0] && lab.picture().time_in_view().contains(&now_us));
    lab.run(&"#lanes-earlier ".repeat(50));
    assert_eq!(lab.picture().time_in_view().start, 0);
    lab.run(&"#lanes-later ".repeat(50));
    assert!(lab.picture().time_in_view().contains(&now_us));
}

#[test]
fn a_link_names_only_a_view_that_is_open() {
    let mut lab = Lab::led("five");
    lab.send(Msg::Show(Tab::Rules));
    assert_eq!(lab.app.page.places.open_view(), Some(Tab::Rules));
    lab.run("#column-close");
    assert_eq!(lab.app.page.places.open_view(), None);
}

#[test]
fn a_comparison_covers_what_was_played_and_ends_with_the_next_command() {
    let mut lab = Lab::led("five");
    lab.run("#offer-fault");
    lab.play_for_ms(5_000);
    lab.run("#pin-0 #pin-later #pin-switch #pin-switch");
    assert!(
        lab.text("lanes-note").starts_with("The downtime is 240 ms instead of 0 ms."),
        "{}",
        lab.text("lanes-note")
    );
    assert_eq!(lab.session().lanes_before().unwrap().end_us, 6_000_000);
    lab.play_for_ms(7_000);
    assert_eq!(lab.session().lanes_before().unwrap().end_us, 9_000_000);
    lab.run("#offer-write");
    assert!(lab.session().before_branch().is_none());
}

#[test]
fn the_sentence_puts_the_outcome_of_a_split_first_but_does_not_repeat_the_edit() {
    for (presses, sentence) in [
        ("#pin-2 #pin-switch", "The downtime is 221 ms instead of 1.20 s."),
        ("#pin-2 #pin-switch #pin-switch", "The downtime is 1.20 s instead of 221 ms."),
    ] {
        let mut lab = Lab::with_scenario(SLOW_WRITE);
        lab.run(presses);
        assert_eq!(lab.session().pins().differences()[0], sentence);
    }
    let mut lab = Lab::with_scenario(&SLOW_WRITE.replace("restart n5", ""));
    lab.run("#pin-5 #pin-switch");
    assert_eq!(
        lab.session().pins().differences()[0],
        "The split at 489 ms has not finished by 4.00 s. Before, it took 1.24 s."
    );
}

#[test]
fn the_sentence_puts_a_failed_safety_check_before_everything_else() {
    let mut lab = Lab::led("three");
    lab.run("#offer-write");
    lab.play_for_ms(500);
    for node in (1..=3).map(NodeId) {
        lab.command(Command::LoseEntries { node, count: 1 });
        lab.command(Command::Restart { node });
    }
    lab.run("#pin-1 #pin-switch #pin-3 #pin-switch");
    lab.send(Msg::Act(Action::Travel(Travel::Compare(Some(recraft_history::BranchId(1))))));
    assert!(
        lab.text("lanes-note")
            .starts_with("Now no data is lost by 4.00 s. Before, committed data was lost at"),
        "{}",
        lab.text("lanes-note")
    );
}

#[test]
fn both_directions_of_a_link_are_one_edit() {
    let mut lab = Lab::led("five");
    lab.run("#offer-write Home");
    lab.send(Msg::Act(Action::Select(Some(Selection::Link(NodeId(1), NodeId(2))))));
    lab.run("#link-both");
    assert_eq!((lab.session().world().cut_links().count(), lab.session().run().commands.len()), (2, 3));
    lab.run("#pin-2 #pin-later");
    assert_eq!([PinId(1), PinId(2)].map(|pin| lab.time_of(pin)), [100_000; 2]);
    lab.run("Undo Undo End");
    assert_eq!(lab.session().run().commands.len(), 1);
    lab.send(Msg::Act(Action::ToggleLink(NodeId(1), NodeId(2))));
    for (key, count) in [("Undo", 0), ("Redo", 2)] {
        lab.run(key);
        assert_eq!(lab.session().world().cut_links().count(), count);
    }
}

#[test]
fn next_step_alone_leads_to_a_cluster_that_can_split() {
    let mut lab = Lab::open("?preset=five&seed=3&chance=keyed");
    lab.run("n n n #offer-split");
    assert!(matches!(lab.session().run().commands.pop().unwrap().command, Command::Split { .. }));
}
