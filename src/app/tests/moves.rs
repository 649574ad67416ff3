//! The reader presses: in guided moves, in challenges and in tasks.

use std::rc::Rc;

use recraft_lesson::{Lesson, Spot, Verb, YourMove};
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_scenario::lesson::script;
use recraft_scenario::library::Entry;
use recraft_scenario::moves::{Choice, instruction};
use recraft_scenario::task::Judge;
use recraft_scenario::{parse, play};
use recraft_scene::view::View;
use recraft_session::input::{Effect, InputContext, Source, resolve};
use recraft_session::{
    Action, LessonStep, MoveCard, MoveKind, MoveStep, Outcome, Preset, ReaderState, Session, TaskPlayer, Tool,
};
use recraft_sim::command::Command;

use crate::activity::Activity;
use crate::features::introductions::STORIES;
use crate::features::sharing::address::OnStage;
use crate::features::sharing::worksheet::Sheet;
use crate::features::stage::picture::still;
use crate::page::library::scenario;

const CHAPTER: &str = "chapter-1";
const SPLIT: &str = "watch-a-split";
const MERGE: &str = "watch-a-merge";

fn lesson(name: &str) -> Rc<Lesson> {
    scenario(name).expect("the story").lesson().clone()
}

/// A story at its step with this number, from 1.
fn at(name: &str, step: usize) -> Session {
    let mut session = Session::new(Preset::Five, 1);
    session.play_lesson(lesson(name), step - 1);
    session
}

fn act(session: &mut Session, action: Action) {
    match resolve(action.into(), Source::Button, &InputContext::of(session)) {
        Effect::Act(action) => session.act(action),
        // These tests stay in the story itself.
        Effect::TakeSideRoad(_) => session.act(Action::Lesson(LessonStep::Next)),
        other => assert_eq!(other, Effect::Ignore),
    }
    assert_eq!(session.complaint(), None);
}

fn step(session: &mut Session, step: MoveStep) {
    act(session, Action::Move(step));
}

fn press(session: &mut Session, nodes: &[u32]) {
    for node in nodes {
        step(session, MoveStep::Press(Spot::Node(NodeId(*node))));
    }
}

/// Watches until time stands still and does not start by itself.
fn watch(session: &mut Session) {
    while session.playback().is_moving() || session.starts_soon() {
        session.advance(50.0);
    }
}

fn next(session: &mut Session) {
    act(session, Action::Lesson(LessonStep::Next));
    watch(session);
}

fn card(session: &Session) -> MoveCard {
    session.move_card().expect("a move")
}

fn outcome(session: &Session) -> Option<Outcome> {
    card(session).challenge?.outcome
}

fn can_show(session: &Session) -> bool {
    matches!(session.reader_state(), ReaderState::Challenge { can_show: true, .. })
}

fn is_won(session: &Session) -> bool {
    matches!(outcome(session), Some(Outcome::Won))
}

fn hint(session: &Session) -> String {
    card(session).challenge.and_then(|own| own.hint).unwrap_or_default()
}

fn place(session: &Session) -> usize {
    session.lesson().expect("a lesson").place
}

/// Whether the reader is at this step, in exactly the run of the script.
fn assert_on_script(session: &Session, name: &str, step: usize) {
    let script = at(name, step);
    assert_eq!((place(session), session.history().moment()), (step - 1, script.history().moment()));
    assert_eq!(session.world().state_hash(), script.world().state_hash());
    assert!(!session.is_changed(), "no branch is left");
}

#[test]
fn chapter_1_has_24_steps_of_which_15_are_moves_or_decisions() {
    let beats = &lesson(CHAPTER).script.beats;
    let moves = beats.iter().filter(|beat| beat.your_move().is_some()).count();
    let questions = at(CHAPTER, 1).lesson().unwrap().questions();
    assert_eq!((beats.len(), moves + questions), (24, 15));
}

#[test]
#[ignore = "slow"]
fn the_presses_of_each_guided_move_lead_to_the_next_step_of_the_script_in_any_order() {
    let mut count = 0;
    let side_roads = [
        "why-a-leader-is-busy",
        "why-a-split-is-hard",
        "why-an-epoch",
        "why-a-merge-needs-promises",
        "why-no-manager",
    ];
    for name in STORIES.into_iter().chain(side_roads) {
        for (place, beat) in lesson(name).script.beats.iter().enumerate() {
            let Some(YourMove::Guided(presses)) = beat.your_move() else { continue };
            let mut session = at(name, place + 1);
            for press in presses.iter().rev() {
                let scene = still(&Activity::Example, &session, &View::sized(390.0, 540.0));
                assert!(
                    press.spot == Spot::Button || scene.area_of(press.spot).is_some(),
                    "{name} {place}: {press:?}"
                );
                assert!(!session.playback().is_moving());
                step(&mut session, MoveStep::Press(press.spot));
            }
            watch(&mut session);
            assert_on_script(&session, name, place + 2);
            count += 1;
        }
    }
    assert_eq!(count, 56);
}

#[test]
fn a_wrong_press_changes_nothing_and_a_first_press_shows_at_once() {
    let mut session = at(CHAPTER, 11);
    press(&mut session, &[2]);
    assert_eq!((card(&session).misses, card(&session).presses.len()), (1, 2));
    assert_on_script(&session, CHAPTER, 11);

    press(&mut session, &[5, 5]);
    let term =
        |session: &Session, node| session.world().server(NodeId(node)).unwrap().node_or_disk().at().term;
    assert_eq!((term(&session, 1), term(&session, 5), card(&session).misses), (2, 3, 2));
    assert!(!session.lesson().unwrap().left);
    act(&mut session, Action::Lesson(LessonStep::Back));
    assert_on_script(&session, CHAPTER, 11);
}

#[test]
fn a_key_or_a_line_makes_the_same_move_as_a_press() {
    let mut session = at(CHAPTER, 1);
    act(&mut session, Action::Do(Command::Crash { node: NodeId(1) }));
    watch(&mut session);
    assert_on_script(&session, CHAPTER, 2);

    let mut session = at(CHAPTER, 18);
    step(&mut session, MoveStep::Cut(NodeSet::from_iter([NodeId(2)])));
    assert_on_script(&session, CHAPTER, 18);
    step(&mut session, MoveStep::Cut(NodeSet::from_iter([NodeId(1)])));
    watch(&mut session);
    assert_on_script(&session, CHAPTER, 19);
}

#[test]
fn time_waits_for_a_second_after_each_press_and_for_run_after_a_key() {
    let mut session = at(CHAPTER, 10);
    let begins_us = session.world().now_us();
    for node in [1, 2] {
        press(&mut session, &[node]);
        session.advance(900.0);
    }
    step(&mut session, MoveStep::Wait);
    session.advance(5_000.0);
    assert_eq!(session.world().now_us(), begins_us);
    press(&mut session, &[3]);
    session.advance(1_000.0);
    assert!(session.playback().is_moving());
    watch(&mut session);
    assert!(is_won(&session) && card(&session).presses.is_empty());
}

#[test]
fn an_attempt_that_only_rests_goes_on_with_the_next_press() {
    let mut session = at(CHAPTER, 10);
    for node in [4, 1] {
        press(&mut session, &[node]);
        watch(&mut session);
        assert_eq!(outcome(&session), Some(Outcome::NotWon("They can still save.".into())));
    }
    press(&mut session, &[2]);
    watch(&mut session);
    assert!(is_won(&session));
    step(&mut session, MoveStep::Undo);
    assert_eq!((is_won(&session), card(&session).challenge.unwrap().actions), (false, 2));
    assert_eq!(session.history().branches().count(), 2);
}

#[test]
fn the_split_keeps_the_cut_and_the_and_and_gives_a_hint_only_for_a_wrong_cut() {
    let mut session = at(SPLIT, 4);
    press(&mut session, &[4, 6, 5]);
    watch(&mut session);
    assert!(matches!(outcome(&session), Some(Outcome::NotWon(text)) if text.starts_with("Still one apple")));
    assert!(hint(&session).starts_with("The side of n1"));
    assert_eq!(card(&session).challenge.unwrap().actions, 1, "a cut is one action");

    press(&mut session, &[3]);
    watch(&mut session);
    assert!(matches!(outcome(&session), Some(Outcome::NotWon(text)) if text.contains("fails at the")));
    assert!(hint(&session).starts_with("The side of n1"), "this cut is a part of the solution");

    step(&mut session, MoveStep::Press(Spot::And));
    step(&mut session, MoveStep::Press(Spot::And));
    assert!(session.world().settings().mistakes.is_empty());
    step(&mut session, MoveStep::Press(Spot::And));
    watch(&mut session);
    assert!(is_won(&session) && !can_show(&session));
}

#[test]
fn after_a_lost_merge_the_next_press_starts_again() {
    let mut session = at(MERGE, 2);
    press(&mut session, &[3]);
    watch(&mut session);
    assert!(matches!(outcome(&session), Some(Outcome::NotWon(text)) if text.contains("merged anyway")));
    press(&mut session, &[4, 5]);
    assert!(session.world().server(NodeId(3)).unwrap().is_up());
    watch(&mut session);
    assert!(is_won(&session));
}

#[test]
fn the_main_button_shows_each_solution_and_then_the_story_goes_on_as_it_is_written() {
    for (name, number) in [(CHAPTER, 10), (CHAPTER, 17), (CHAPTER, 24), (SPLIT, 4), (MERGE, 2)] {
        let mut session = at(name, number);
        press(&mut session, &[2]);
        next(&mut session);
        assert!(is_won(&session) && card(&session).shows_solution, "{name} {number}");
        next(&mut session);
        assert_on_script(&session, name, number + 1);
    }
}

#[test]
fn a_saved_session_keeps_its_caption_if_that_has_moved_to_another_moment() {
    for other in [1, 9] {
        // In the earlier version, step 7 stood at the moment of another step.
        let mut earlier = (*lesson(CHAPTER)).clone();
        let beats = &mut earlier.script.beats;
        let moment = beats[other - 1].at;
        for beat in &mut beats[other.min(7) - 1..other.max(7)] {
            beat.at = moment;
        }
        let mut session = Session::new(Preset::Five, 1);
        session.play_lesson(Rc::new(earlier), 6);
        let saved = session.save();
        let mut back = at(CHAPTER, 1);
        assert!(back.prepare_for(&saved, |_| None));
        let history = saved.replay(Some(&back)).finish();
        back.restore(saved, history);
        assert_on_script(&back, CHAPTER, 7);
    }
}

#[test]
fn the_run_of_an_attempt_replays_it_and_a_saved_session_keeps_its_verdict() {
    let mut session = at(SPLIT, 4);
    press(&mut session, &[1, 2]);
    watch(&mut session);
    let replayed = session.run().play(session.world().now_us());
    assert_eq!(replayed.state_hash(), session.world().state_hash());

    let saved = session.save();
    let mut back = at(SPLIT, 1);
    assert!(back.prepare_for(&saved, |_| None));
    let history = saved.replay(Some(&back)).finish();
    back.restore(saved, history);
    assert_eq!(back.move_card(), session.move_card());
    step(&mut back, MoveStep::Press(Spot::And));
    watch(&mut back);
    assert!(is_won(&back));
}

#[test]
fn the_last_step_of_the_five_minutes_is_a_toy_in_which_time_runs_at_once() {
    let mut session = at("raft-in-five-minutes", 12);
    let leader = |session: &Session| session.world().clusters()[0].leader;
    let first = leader(&session).unwrap();
    assert_eq!((card(&session).kind, can_show(&session)), (MoveKind::Toy, false));
    press(&mut session, &[first.0]);
    assert!(session.playback().is_moving());
    watch(&mut session);
    assert!(leader(&session).is_some_and(|second| second != first));
    assert!(card(&session).presses.iter().any(|press| press.verb == Verb::Restart));
}

#[test]
fn a_command_that_is_no_move_leaves_the_story() {
    let mut session = at(CHAPTER, 10);
    press(&mut session, &[1]);
    act(&mut session, Action::Do(Command::Timeout { node: NodeId(2) }));
    assert!(session.lesson().unwrap().left && session.move_card().is_none() && !session.starts_soon());
}

fn task(name: &str) -> Session {
    let entry = Entry::all().into_iter().find(|entry| entry.name() == name).expect("the task");
    let mut session = Session::new(Preset::Five, 1);
    session.play_task(TaskPlayer::new(Judge::new(entry.scenario()).unwrap()));
    session
}

/// Each part is a tool and the nodes that the student presses with it, or `heal`. After `;`, they wait until time rests.
fn solve(name: &str, presses: &str) -> Session {
    let mut session = task(name);
    let leader = session.world().clusters()[0].leader.map_or(0, |leader| leader.0);
    let others: Vec<u32> = (1..=5).filter(|node| *node != leader).collect();
    for part in presses.split(';') {
        for word in part.split_whitespace() {
            match word {
                "crash" => step(&mut session, MoveStep::Choose(Tool::Crash)),
                "cut" => step(&mut session, MoveStep::Choose(Tool::CutOff)),
                "timer" => step(&mut session, MoveStep::Choose(Tool::EndTimer)),
                "write" => step(&mut session, MoveStep::Choose(Tool::Write)),
                "read" => step(&mut session, MoveStep::Choose(Tool::Read)),
                "heal" => step(&mut session, MoveStep::Give(Command::Heal)),
                "leader" => press(&mut session, &[leader]),
                "a" | "b" | "c" | "d" => press(&mut session, &[others["abcd".find(word).unwrap()]]),
                "reply" => {
                    let is_reply = |press: &&recraft_lesson::Press| {
                        let Spot::Message(id) = press.spot else { return false };
                        matches!(
                            session.world().flight(id).unwrap().to,
                            recraft_sim::flight::Endpoint::Client(_)
                        )
                    };
                    let spot = card(&session).presses.iter().find(is_reply).expect("a target").spot;
                    step(&mut session, MoveStep::Press(spot));
                }
                number => press(&mut session, &[number.parse().unwrap()]),
            }
        }
        watch(&mut session);
    }
    session
}

#[test]
fn each_task_without_forms_can_be_solved_with_presses_by_a_student_who_waits_in_between() {
    let solutions = [
        ("no-winner", "1 2 3"),
        ("carried-out-twice", "reply"),
        ("leader-without-power", "a; b; c"),
        ("lose-a-write", "cut c; d; write leader; crash leader a heal timer c"),
        ("overwritten-entry", "cut leader; write leader; heal"),
        ("read-an-old-value", "cut leader; write a; read leader"),
        ("stop-a-cluster", "1; 2; 3"),
        ("two-leaders", "leader"),
    ];
    for (name, presses) in solutions {
        let session = solve(name, presses);
        assert!(session.task().unwrap().is_solved, "{name}: {:?}", session.task());
        assert_eq!(session.attempt_counts_as_solved(), Some(true));
    }
    let tasks = Entry::all().into_iter().filter(|entry| entry.scenario().task.is_some());
    assert_eq!(tasks.filter(|entry| task(entry.name()).is_task_by_hand()).count(), solutions.len());
}

#[test]
fn in_a_task_further_presses_change_a_cut_as_one_action() {
    let session = solve("overwritten-entry", "a; b; a");
    let card = session.task().unwrap();
    assert_eq!(card.actions.len(), 1);
    assert_eq!(card.actions[0].1.at_us, session.task_begins().unwrap().at_us);
    assert_eq!(session.world().partition().unwrap()[0].len(), 1);
}

fn own_task(text: &str) -> Session {
    let mut session = Session::new(Preset::Five, 1);
    session.play_task(TaskPlayer::new(Judge::new(&parse(text).unwrap()).unwrap()));
    session
}

/// Without a majority, elections come all the time, so one can fall into the last frame.
#[test]
fn a_task_runs_to_its_end_with_frames_of_any_length() {
    let text = "recraft scenario 1\nnodes 5\nuntil c1 has a leader\ntask \"Stop.\"\nallow crash\ngoal c1 has no leader for 2s";
    for frame_ms in 20..=50 {
        let mut session = own_task(text);
        act(&mut session, Action::SetAutoSpeed);
        press(&mut session, &[1, 2, 3]);
        while session.playback().is_moving() || session.starts_soon() {
            session.advance(f64::from(frame_ms));
        }
        assert!(session.task().unwrap().is_solved, "with frames of {frame_ms} ms");
    }
}

const OWN_START: &str =
    "recraft scenario 1\nshow only what is named\nseed 3\nnodes 5\nuntil everything is settled\n";

/// A teacher's lesson with these lines, at its first step.
fn own_lesson(lines: &str) -> Session {
    let text = format!("{OWN_START}{lines}");
    let lesson = Lesson::of(script(play(&parse(&text).unwrap())));
    let mut session = Session::new(Preset::Five, 1);
    session.play_lesson(Rc::new(Lesson { text: text.as_str().into(), ..lesson }), 0);
    session
}

#[test]
fn a_challenge_draws_the_client_that_the_reader_must_press() {
    let session =
        own_lesson("your move \"Write.\"\nallow write\ngoal key a = 1 in c1\nsolution\nk1 puts a = 1\nend\n");
    let scene = still(&Activity::Example, &session, &View::sized(390.0, 540.0));
    let [request] = &card(&session).presses[..] else { panic!("one target") };
    assert!(matches!(request.spot, Spot::Client(_)) && scene.area_of(request.spot).is_some());
}

#[test]
fn half_of_a_cut_into_three_sides_joins_no_nodes_that_it_will_part() {
    let mut session =
        own_lesson("your move \"Cut.\"\npartition n1 | n2 n3 | n4 n5\nafter 1s\nsay \"Done.\"\n");
    let Spot::Node(other) = card(&session).presses.last().unwrap().spot else { panic!("a node") };
    press(&mut session, &[1, other.0]);
    let sides = session.world().partition().unwrap();
    assert!(sides.contains(&NodeSet::from_iter([NodeId(1)])), "{sides:?}");
}

#[test]
fn a_task_keeps_its_forms_if_a_press_could_mean_several_keys() {
    let is_by_hand = |goal: &str| {
        own_task(&format!("{OWN_START}task \"Write.\"\nallow write\ngoal {goal}\n")).is_task_by_hand()
    };
    assert!(is_by_hand("key x = 1 in c1 and key x = 1 in n2"));
    assert!(!is_by_hand("key x = 1 in c1 and key y = 2 in c1"));
    assert!(!is_by_hand("key x = 1 in c1 and key y = 2 in n2"));
    assert!(!is_by_hand("key x = 1 in n1 and key x = 2 in n2"));
}

#[test]
fn a_press_writes_the_value_that_the_goal_names() {
    for place in ["c1", "n2"] {
        let lines = format!("allow write\ngoal key a = 7 in {place}\n");
        let mut task = own_task(&format!("{OWN_START}task \"Write.\"\n{lines}"));
        let mut lesson = own_lesson(&format!("your move \"Write.\"\n{lines}end\n"));
        for session in [&mut task, &mut lesson] {
            press(session, &[1]);
            watch(session);
        }
        assert!(task.task().unwrap().is_solved && is_won(&lesson), "in {place}");
    }
}

#[test]
fn in_the_sandbox_the_run_of_a_story_goes_on_without_its_script() {
    // At step 3, everything is on hold.
    for step in [3, 9] {
        let mut session = at(CHAPTER, step).alone();
        session.leave_script();
        let given = session.history().moment().given;
        session.reach(session.world().now_us() + 3_000_000);
        assert_eq!((session.hold(), session.history().moment().given), (None, given), "step {step}");
        assert_eq!(session.world().clusters()[0].leader, Some(NodeId(4)), "step {step}");
    }
}

#[test]
fn a_worksheet_has_the_caption_of_a_move() {
    let session = at(CHAPTER, 18);
    let sheet = Sheet::of(OnStage { activity: &Activity::Example, session: &session, logs: None });
    assert!(sheet.question.contains("Cut n1 off from the others. What happens next?"), "{}", sheet.question);
}

#[test]
fn a_lost_task_is_still_lost_after_a_reload_and_in_a_later_visit() {
    let text = "recraft scenario 1\nseed 3\nnodes 5\nuntil everything is settled\n\
        task \"Stop them.\"\nallow crash\nat most 2 actions\ngoal c1 has no leader for 2s";
    let mut session = own_task(text);
    press(&mut session, &[1, 2]);
    for has_ended in [false, true] {
        assert_eq!(card(&session).rests, has_ended);
        let mut reloaded = own_task(text);
        reloaded.restore(session.save(), session.history().clone());
        assert_eq!(card(&reloaded).rests, has_ended);
        let mut later = own_task(text);
        later.continue_attempt(session.attempt().unwrap());
        assert_eq!(card(&later).rests, has_ended);
        watch(&mut session);
    }
}

#[test]
fn the_instruction_of_a_challenge_names_its_clients_too() {
    let session = at("chapter-3", lesson("chapter-3").script.beats.len());
    let choice = Choice::Free { tool: Some(Verb::CutOff) };
    let text = instruction(&card(&session).presses, choice, session.names()).unwrap().text;
    assert_eq!(text, "Press a node to cut it off. You can also press a client");
}
