//! Why?, the fault map, notes, random faults and Shorten on the whole page.

use recraft_lesson::BeatText;
use recraft_protocol::io::Timer;
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::types::{ClientId, ClusterId, NodeId};
use recraft_scene::geometry::pt;
use recraft_scene::hand::Phase;
use recraft_scene::lanes::Lane;
use recraft_search::fault_map::Outcome;
use recraft_session::{Action, PinAction, Selection};
use recraft_sim::command::Command;

use super::lab::Lab;
use super::lanes::{CRASH_OF_N1, SLOW_WRITE};
use crate::msg::{Dialog, LaneItem, LanesMsg, Msg};

impl Lab {
    pub(super) fn slow_write() -> Self {
        let mut lab = Self::with_scenario(SLOW_WRITE);
        lab.send(Msg::Lanes(LanesMsg::GoTo(1_000_000)));
        lab
    }

    fn click_on(&mut self, lane: Lane, us: u64) {
        self.send(Msg::Lanes(LanesMsg::GoTo(us)));
        let (_, frame) = self.picture().rows.iter().rfind(|(row, _)| row.lane == lane).expect("a lane");
        self.tap(pt(self.picture().axis.x(us) + 3.0, frame.y + 5.0));
        self.wait();
    }

    pub(super) fn answer(&self) -> Vec<String> {
        let lines =
            (0..).map(|index| self.text(&format!("why-line-{index}"))).take_while(|line| !line.is_empty());
        lines.map(|line| line.trim().to_owned()).collect()
    }

    fn has_regions(&self) -> bool {
        self.picture().rows.iter().any(|(row, _)| !row.regions.is_empty())
    }

    pub(super) fn write_note(&mut self, at_us: u64, text: &str) {
        self.click_on(Lane::Steps, at_us);
        self.run("#add-note");
        let Some(LaneItem::Note(id)) = self.app.lanes.selected else { panic!("no card of a note") };
        self.send(Msg::Lanes(LanesMsg::WriteNote(id, text.into())));
    }
}

#[test]
fn one_click_divides_a_slow_write_into_waits_that_add_up() {
    let mut lab = Lab::slow_write();
    lab.click_on(Lane::Client(ClientId(1)), 1_500_000);
    assert_eq!(lab.text("why-question"), "Why does the write take 1094 ms?");
    let waits = [
        "325 ms k1 waits for n1, which is down.",
        "75 ms k1 waits for a response from n1.",
        "176 ms n2 and n4 reply that they know no leader. k1 itself pauses for 120 ms of this time.",
        "400 ms k1 waits for n5, which is down.",
        "62 ms n3 and n4 redirect k1.",
        "11 ms The request travels to n2.",
        "31 ms n2 has appended the request, and waits until it is committed.",
        "14 ms The response travels to k1.",
    ];
    assert_eq!(lab.answer(), waits);
    for (id, time) in
        [("without-3", "takes 59 ms"), ("without-2", "takes 483 ms"), ("without-1", "takes 515 ms")]
    {
        assert!(lab.text(id).contains(time), "{}", lab.text(id));
    }
    lab.run("#why-line-2");
    assert_eq!(lab.session().world().now_us(), 1_325_129);
    lab.send(Msg::Act(Action::Select(Some(Selection::Client(ClientId(1))))));
    assert_eq!(lab.answer(), waits, "the card of the client has the same answer");
    lab.run("#without-1");
    assert_eq!(lab.text("why-question"), "Why does the write take 515 ms?");
}

#[test]
fn the_card_of_the_overwrite_in_figure_8_gives_the_term_rule() {
    let mut lab = Lab::with_scenario(include_str!("figure-8.scenario"));
    lab.click_on(Lane::Steps, lab.start_of("Overwrite"));
    assert_eq!(lab.text("why-question"), "Why is entry 3 overwritten?");
    let answer = lab.answer().join("\n");
    for part in [
        "n1 has no quorum",
        "Entry 3 is from term 1, so n1 can commit it only together with an entry of term 3.",
        "n1, n2, n3 and n4 have the entry",
        "765 ms n5 overwrites the entry on n4.",
        "770 ms Still to come: n5 overwrites the entry on n2.",
        "770 ms n5 overwrites the entry on n3.",
    ] {
        assert!(answer.contains(part), "{part} is not in {answer}");
    }
}

#[test]
fn a_crown_names_its_timer_and_votes_also_while_the_user_follows_its_lines() {
    let mut lab = Lab::led("five");
    let old = lab.leader();
    lab.run("#offer-fault");
    lab.play_for_ms(1_000);
    let new = lab.leader();
    lab.run(&format!("{} #why-crown #why-cause-0", new.0));
    assert_eq!(lab.session().world().now_us(), 1_000_000);
    assert_eq!(lab.text("why-question"), format!("Why does {new} become leader?"));
    assert_eq!(lab.text("why-cause-0"), format!("1.00 s {old}, the leader, is down."));
    let answer = lab.answer().join("\n");
    for part in ["runs out first".into(), format!("vote for {new}"), format!("{old}, which is down")] {
        assert!(answer.contains(&part), "{part} is not in {answer}");
    }
    assert!(lab.text("without-0").contains(&format!("{old} leads")));
}

#[test]
fn a_stuck_step_names_the_missing_quorum_and_a_tried_repair() {
    let mut lab = Lab::slow_write();
    lab.click_on(Lane::Steps, 800_000);
    let answer = lab.answer().join("\n");
    assert!(
        answer.contains("1 of {n1, n2, n5} is up")
            && answer.contains("Restart n1. This has worked in a replay."),
        "{answer}"
    );
    assert!(lab.text("without-2").ends_with("downtime 221 ms"), "{}", lab.text("without-2"));
    lab.run("#why-repair");
    assert!(
        lab.session().world().server(NodeId(1)).unwrap().is_up() && lab.session().world().now_us() >= 800_000
    );
    assert!(!lab.text("why-question").contains("stuck"));
}

#[test]
fn the_map_of_the_slow_write_has_its_borders_at_538_and_555_ms() {
    let mut lab = Lab::slow_write();
    lab.send(Msg::Lanes(LanesMsg::Open(LaneItem::Pin(CRASH_OF_N1))));
    lab.wait();
    let rows = &lab.session().aids().fault_map().expect("a map").rows;
    let starts = |index: usize| {
        rows[index]
            .1
            .iter()
            .map(|region| ((region.time.start + 500) / 1_000, region.outcome))
            .collect::<Vec<_>>()
    };
    assert_eq!(starts(0), [(490, Outcome::AllKeysStop), (555, Outcome::SomeKeysStop)]);
    assert_eq!(starts(1), [(490, Outcome::AllKeysStop), (538, Outcome::SomeKeysStop)]);
    assert_eq!(starts(4), []);
    let mut run = lab.session().run();
    run.commands.truncate(3);
    for (fault, regions) in rows {
        for region in regions {
            for at_us in [region.time.start, region.time.end - 1] {
                let mut world = run.play(at_us);
                world.command(Command::Crash { node: fault.node().unwrap() }).unwrap();
                world.run_until(10_000_000);
                let working = world.everyone().iter().filter(|node| world.can_commit(*node)).count();
                assert_eq!(
                    region.outcome,
                    [Outcome::AllKeysStop, Outcome::SomeKeysStop][working],
                    "{fault:?} at {at_us}"
                );
            }
        }
    }
}

#[test]
fn a_held_crash_has_a_map_and_a_changed_run_never_shows_the_old_one() {
    let mut lab = Lab::slow_write();
    lab.send(Msg::Lanes(LanesMsg::GoTo(506_795)));
    lab.point(Phase::Down, lab.on_lane(NodeId(1), 510_000));
    lab.point(Phase::Move, lab.on_lane(NodeId(3), 510_000));
    lab.wait();
    assert!(
        lab.has_regions()
            && lab.text("lanes-note").ends_with("no later commands: some keys cannot be written."),
        "{}",
        lab.text("lanes-note")
    );
    lab.run("Escape");
    assert!(!lab.has_regions());

    let mut lab = Lab::led("five");
    lab.run("#offer-split #pin-0 #map-show");
    assert!(lab.has_regions() && !lab.text("map-legend").contains("no key can be written"));
    lab.run("#map-down!");
    assert!(!lab.has_regions() && lab.text("map-legend").is_empty());
    lab.wait();
    assert!(lab.text("map-legend").contains("no key can be written"));
    assert!(lab.text("map-question").contains("is down. What becomes of the split if another node crashes?"));
    lab.run("#map-down #map-cut");
    assert!(lab.text("map-legend").contains("dropped"));
}

#[test]
fn notes_outlast_a_reload_and_become_the_captions_of_a_figure() {
    let texts = ["Three of five are up: \"stuck\" \\ <b> {x} # ``` 分裂", "n1 is back."];
    let mut lab = Lab::slow_write();
    lab.write_note(1_300_000, texts[1]);
    lab.write_note(800_000, texts[0]);
    lab.write_note(900_000, " ");
    lab.run("Escape #note-1 #note-remove");
    assert_eq!(lab.session().notes().len(), 1);
    lab.run("b Undo reload");
    let notes = lab.session().notes().to_vec();
    assert_eq!(notes.iter().map(|note| &*note.text).collect::<Vec<_>>(), texts);
    lab.send(Msg::Open(Some(Dialog::Share)));
    lab.wait();
    let block = lab.app.sharing.form.code_block.clone();
    let reader =
        Lab::with_scenario(block.strip_prefix("```recraft step=1\n").unwrap().strip_suffix("```\n").unwrap());
    let script = &reader.session().lesson().unwrap().lesson.script;
    assert!(block.contains("\nshow only what is named\n"), "{block}");
    assert_eq!((&script.run, script.beats.len()), (&lab.session().run(), 2));
    for (beat, note) in script.beats.iter().zip(&notes) {
        assert!(
            beat.at.at_us == note.at_us
                && matches!(&beat.says, BeatText::Caption { text, .. } if *text == note.text),
            "{beat:?}"
        );
    }
}

#[test]
fn random_faults_are_one_edit_and_shorten_keeps_the_failure() {
    let mut lab = Lab::led("five");
    lab.run("#lanes-toggle #random-faults");
    let first = lab.session().run();
    assert!(first.commands.len() > 5 && lab.text("shorten").is_empty());
    lab.run("Undo #random-faults");
    assert_ne!(lab.session().run(), first);
    lab.run("Undo");
    assert_eq!(lab.session().run().commands, []);

    let mut settings = *lab.session().world().settings();
    settings.mistakes = [Mistake::VoteForStaleLog].into_iter().collect();
    lab.command(Command::SetSettings { settings });
    lab.run("#random-faults");
    let long = lab.session().run();
    lab.run("#shorten");
    let first =
        lab.session().lanes().now().pins.iter().find(|named| named.pin.settings_change().is_none()).unwrap();
    assert!(
        lab.picture().time_in_view().contains(&first.pin.at_us) && lab.text("notice").contains(&first.label)
    );
    assert!(lab.session().lanes().now().pins.len() < long.commands.len());
    assert!(lab.session().world().checks().first_violation().is_some());
    lab.run("Undo");
    assert_eq!(lab.session().run(), long);
}

#[test]
fn lessons_tasks_and_figures_have_no_aids() {
    let task = crate::features::editor::model::blank_task();
    let lesson = crate::features::editor::model::blank();
    let labs: [&dyn Fn() -> Lab; 3] =
        [&|| Lab::with_scenario(&task), &|| Lab::with_scenario(&lesson), &|| {
            Lab::open("embed?preset=three&seed=1")
        }];
    for open in labs {
        let mut lab = open();
        lab.play_for_ms(500);
        let run = lab.session().run();
        lab.send(Msg::Act(Action::Select(Some(Selection::Node(NodeId(1))))));
        for node in lab.session().world().everyone().iter() {
            lab.send(Msg::ExplainCrown(node));
            assert!(lab.session().aids().why().is_none());
        }
        lab.send(Msg::Act(Action::Pin(PinAction::RandomFaults)));
        assert_eq!(lab.session().run(), run);
        lab.send(Msg::Details(true));
        assert!(["random-faults", "add-note"].iter().all(|id| lab.text(id).is_empty()));
    }
}

#[test]
fn the_card_of_a_client_follows_its_latest_request_and_names_a_missing_quorum() {
    let mut lab = Lab::led("three");
    lab.run("#offer-write");
    lab.play_for_ms(500);
    lab.send(Msg::Act(Action::Select(Some(Selection::Client(ClientId(1))))));
    assert!(lab.answer().pop().unwrap().ends_with("The response travels to k1."));
    let leader = lab.leader();
    lab.run("#offer-cut #offer-write");
    lab.play_for_ms(60);
    lab.command(Command::Heal);
    let answer = lab.answer();
    assert_eq!(answer[0], format!("60 ms k1 waits for {leader}, which has no quorum."));
    assert!(answer[1].ends_with("waits until it is committed."), "{answer:?}");
    assert!(lab.text("why-cause-0").starts_with(&format!("A partition separates {leader} from")));
}

#[test]
fn a_click_on_the_map_moves_the_selected_fault_and_its_card_says_when_it_is_between_the_steps() {
    let mut lab = Lab::led("five");
    let leader = lab.leader();
    lab.run("#offer-split");
    lab.click_on(Lane::Node(leader), lab.start_of("End (N)"));
    lab.run("#crash #pin-1");
    assert!(lab.text("lanes-note").contains("instead of"), "a fault in the pale future is compared, too");
    assert!(lab.text("between-steps").contains("no gap"));
    lab.click_on(Lane::Node(NodeId(5)), 1_200_000);
    assert_eq!(lab.session().run().commands[1].command, Command::Crash { node: NodeId(5) });
    assert!(lab.has_regions() && lab.text("between-steps").is_empty());
}

#[test]
fn the_card_of_an_entry_leads_out_of_a_scenario_to_its_answer() {
    let mut lab = Lab::open("?scenario=figure-8&step=4");
    let id = lab.session().world().server(NodeId(1)).unwrap().node_or_disk().log().get(2).unwrap().id;
    lab.send(Msg::Act(Action::Select(Some(Selection::Entry(ClusterId(1), id)))));
    lab.run("#why-in-sandbox");
    assert_eq!(lab.text("why-question"), "Why is entry 2 overwritten?");
}

#[test]
fn a_click_on_the_map_of_a_request_offers_that_fault() {
    let mut lab = Lab::led("five");
    lab.run("#offer-split #pin-0 #map-show");
    lab.click_on(Lane::Node(NodeId(5)), 1_100_000);
    assert!(lab.has_regions() && lab.text("map-place").ends_with("some keys cannot be written."));
    lab.run("#map-add");
    assert_eq!(lab.session().run().commands[1].command, Command::Crash { node: NodeId(5) });
    assert!(!lab.has_regions() && lab.start_of("Stuck") >= 1_100_000);
    lab.run("#map-show");
    assert!(lab.text("map-other").contains("leaves out “crash n5”"));
}

#[test]
fn a_fault_from_the_map_gives_the_run_that_the_map_has_promised() {
    for kind in ["#map-crash", "#map-cut"] {
        let mut lab = Lab::led("five");
        lab.run(&format!("#offer-split #pin-0 #map-show {kind}"));
        let alone = lab.session().aids().fault_map().unwrap().rows.clone();
        lab.play_for_ms(30);
        lab.run("Escape #offer-cut");
        lab.command(Command::Crash { node: NodeId(2) });
        let own = lab.session().run();
        // One moment is before the user's faults, and one after them.
        for at_us in [1_010_000, 1_040_000] {
            lab.run(&format!("#pin-0 #map-show {kind}"));
            assert_eq!(lab.session().aids().fault_map().unwrap().rows, alone);
            lab.send(Msg::Lanes(LanesMsg::Aim(Some(NodeId(2)), at_us)));
            assert!(lab.text("map-place").ends_with(": completed."));
            lab.run("#map-add");
            let run = lab.session().run();
            assert_eq!(run.commands.iter().map(|timed| timed.at_us).collect::<Vec<_>>(), [1_000_000, at_us]);
            let end = run.play(3_000_000);
            assert_eq!(end.everyone().iter().filter(|node| end.can_commit(*node)).count(), 2);
            lab.run("Undo");
            assert_eq!(lab.session().run(), own);
        }
    }
}

#[test]
fn a_click_on_the_lane_of_the_notes_adds_one_there() {
    let mut lab = Lab::slow_write();
    lab.write_note(800_000, "Stuck");
    lab.click_on(Lane::Notes, 1_500_000);
    let [_, second] = lab.session().notes() else { panic!("no second note") };
    assert!(second.at_us > 1_400_000 && lab.app.lanes.selected == Some(LaneItem::Note(second.id)));
}

#[test]
fn a_fault_from_the_map_stops_the_load_and_replaces_a_lost_disk() {
    let mut lab = Lab::led("five");
    lab.command(Command::Load { clients: 2, pause_us: 30_000 });
    lab.run("#offer-split");
    lab.play_for_ms(10);
    lab.command(Command::LoseDisk { node: NodeId(3) });
    lab.run("#pin-1 #map-show");
    lab.send(Msg::Lanes(LanesMsg::Aim(Some(NodeId(2)), 1_020_000)));
    lab.run("#map-add");
    let later: Vec<_> =
        lab.session().run().commands.into_iter().skip(2).map(|timed| (timed.at_us, timed.command)).collect();
    assert_eq!(
        later,
        [
            (1_000_000, Command::Load { clients: 0, pause_us: 30_000 }),
            (1_020_000, Command::Crash { node: NodeId(2) })
        ]
    );
}

#[test]
fn the_card_of_an_entry_does_not_call_it_committed_before_it_is() {
    let mut lab = Lab::led("five");
    lab.run("#offer-split");
    let id = lab.session().world().server(lab.leader()).unwrap().node_or_disk().log().last();
    lab.send(Msg::Act(Action::Select(Some(Selection::Entry(ClusterId(1), id)))));
    assert_eq!(lab.text("why-question"), "Entry 2 is not committed yet. What must still happen?");
    assert!(
        lab.answer()[1].contains("Still to come") && lab.answer()[2].contains("needs 3 of 5"),
        "{:?}",
        lab.answer()
    );
    lab.run("#why-line-2");
    assert!(lab.text("why-question").starts_with("Why is entry 2 committed at"));
}

#[test]
fn a_map_keeps_steps_by_hand_only_if_it_keeps_their_hold() {
    let step = Command::FireTimer { node: NodeId(2), timer: Timer::Election };
    let left_out = |lab: &Lab| -> Vec<Command> {
        let session = lab.session();
        assert!(session.aids().mapped_request(session.lanes()).is_some());
        session
            .aids()
            .left_out_of_map()
            .iter()
            .map(|&id| session.lanes().pin(id).unwrap().pin.command.clone())
            .collect()
    };
    let mut held_later = Lab::led("five");
    held_later.run("#offer-split");
    let split = held_later.session().run().commands[0].command.clone();
    held_later.command(Command::Hold);
    held_later.command(step.clone());
    held_later.run("#pin-0 #map-show");
    assert_eq!(left_out(&held_later), [Command::Hold, step.clone()]);

    let mut held_before = Lab::led("five");
    held_before.command(Command::Hold);
    held_before.command(split);
    held_before.command(step);
    held_before.run("#pin-1 #map-show");
    assert_eq!(left_out(&held_before), []);
}
