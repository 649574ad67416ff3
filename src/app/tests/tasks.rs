//! Plays tasks as a student does: with forbidden and wasted actions, Undo, and another attempt.

use recraft_lesson::Part;
use recraft_protocol::types::NodeId;
use recraft_scenario::library::{Entry, course};
use recraft_scenario::parse;
use recraft_scenario::task::Judge;
use recraft_session::{Action, Preset, Session, Speed, TaskCard, TaskPlayer, TaskStep, Travel};
use recraft_sim::command::Command;

use super::lab::Lab;
use crate::features::offers::model::Offers;
use crate::msg::Msg;

const TASK: &str = r#"recraft scenario 1
nodes 5
seed 3
until c1 has a leader
until everything is settled

task "Stop the cluster."
allow crash, restart
at most 3 actions
goal c1 has no leader for 2s
hint "How many nodes are a majority?"
hint "Three."
"#;

fn begin() -> Session {
    let judge = Judge::new(&parse(TASK).expect("a scenario")).expect("a task");
    let mut session = Session::new(Preset::Five, 1);
    session.play_task(TaskPlayer::new(judge));
    session
}

fn card(session: &Session) -> TaskCard {
    session.task().expect("a task")
}

fn play(session: &mut Session, us: u64) {
    let until_us = session.world().now_us() + us;
    session.act(Action::SetSpeed(Speed::nearest(1.0)));
    session.act(Action::TogglePlay);
    while session.playback().is_moving() && session.world().now_us() < until_us {
        session.advance(16.0);
    }
    session.pause();
}

fn crash(session: &mut Session, node: u32) {
    session.act(Action::Do(Command::Crash { node: NodeId(node) }));
}

fn solve(session: &mut Session) {
    (1..=3).for_each(|node| crash(session, node));
    play(session, 5_000_000);
    assert!(card(session).is_solved, "{:?}", card(session));
}

#[test]
fn before_its_start_a_task_is_not_solved() {
    let mut session = begin();
    session.act(Action::Travel(Travel::To(1_000)));
    let early = card(&session);
    assert!(early.is_early && !early.is_solved, "{early:?}");
    play(&mut session, 1_000_000);
    solve(&mut session);
}

#[test]
fn a_forbidden_command_never_becomes_a_part_of_the_run() {
    let mut session = begin();
    let before = session.run();
    for action in [
        Action::Do(session.isolation(NodeId(2))),
        Action::Do(Command::Timeout { node: NodeId(2) }),
        Action::Do(Command::AddSpare { node: session.next_node() }),
    ] {
        session.act(action.clone());
        let why = session.complaint().expect("a reason");
        assert!(why.starts_with("This task does not allow you to"), "{action:?}: {why}");
        assert!(session.refusal(&action).is_some());
    }
    let offers = Offers::of(&session).expect("there is a leader");
    assert!(offers.fault.is_possible() && !offers.cut.is_possible() && !offers.write.is_possible());
    assert_eq!((session.run(), card(&session).left()), (before, Some(3)));
}

#[test]
fn undone_actions_do_not_count() {
    let mut session = begin();
    crash(&mut session, 4);
    // This is not possible, so it is not an action.
    session.act(Action::Do(Command::Crash { node: NodeId(4) }));
    assert!(session.complaint().is_some());
    assert_eq!(card(&session).actions.len(), 1);
    session.act(Action::Do(Command::Restart { node: NodeId(4) }));
    crash(&mut session, 5);
    assert_eq!((card(&session).left(), card(&session).has_failed()), (Some(0), false));
    crash(&mut session, 1);
    assert!(session.complaint().is_some_and(|why| why.starts_with("You have no actions left.")));
    (0..3).for_each(|_| session.act(Action::Travel(Travel::Undo)));
    assert_eq!(card(&session).left(), Some(3));
    session.act(Action::Travel(Travel::Undo));
    assert_eq!(session.complaint(), Some("There is nothing to undo."), "the start belongs to the task");
    solve(&mut session);
}

#[test]
fn the_run_stops_at_the_goal_and_can_be_watched_again() {
    let mut session = begin();
    crash(&mut session, 5);
    session.act(Action::Task(TaskStep::Again));
    assert_eq!((card(&session).left(), session.history().branches().count()), (Some(3), 2));
    solve(&mut session);
    assert!(!session.playback().is_moving() && session.history().is_at_head(), "it stops at the goal");
    let (end, hash, used) = (session.history().moment(), session.world().full_hash(), card(&session).actions);
    assert_eq!(used.len(), 3);
    // Now everything is allowed, and nothing of it belongs to the solution.
    session.act(Action::Do(session.isolation(NodeId(4))));
    assert_eq!(session.complaint(), None);
    play(&mut session, 500_000);
    assert_eq!(card(&session).actions, used);

    session.act(Action::Task(TaskStep::Again));
    assert!(!card(&session).is_solved && card(&session).has_solution);
    session.act(Action::Task(TaskStep::Watch));
    assert!(card(&session).shows_replay && card(&session).actions.is_empty());
    let mut real_ms = 0.0;
    while session.playback().is_moving() {
        session.advance(16.0);
        real_ms += 16.0;
        assert!(real_ms < 60_000.0, "the replay does not end");
    }
    assert!(real_ms > 2_000.0, "a replay of {real_ms} ms is too fast to follow");
    assert_eq!((session.history().moment(), session.world().full_hash()), (end, hash));
    assert!(card(&session).is_solved && !card(&session).shows_replay);
}

#[test]
fn a_solution_can_be_restored_only_if_it_solves_the_task() {
    let mut session = begin();
    let unsolved = session.attempt().expect("an attempt");
    solve(&mut session);
    let solved = session.attempt().expect("a solution");
    let mut later = begin();
    later.restore_solution(unsolved);
    assert!(!card(&later).has_solution);
    later.restore_solution(solved.clone());
    assert!(card(&later).has_solution && later.attempt() == Some(solved));
    later.act(Action::Task(TaskStep::Watch));
    assert!(card(&later).shows_replay);
}

#[test]
fn an_unfinished_attempt_continues_after_a_reload() {
    let mut session = begin();
    crash(&mut session, 5);
    play(&mut session, 300_000);
    let attempt = session.attempt().expect("an attempt");
    let mut later = begin();
    later.continue_attempt(attempt.clone());
    assert_eq!((later.world().full_hash(), card(&later).left()), (session.world().full_hash(), Some(2)));
    later.act(Action::Travel(Travel::Undo));
    assert_eq!(card(&later).left(), Some(3));
    later.act(Action::Task(TaskStep::Again));
    let fresh = later.attempt().expect("an attempt");
    assert!(card(&later).actions.is_empty() && later.own_requests() == 0);
    // The attempt belongs to another task now.
    let mut other = attempt;
    other.run.setup.seed += 1;
    later.continue_attempt(other);
    assert_eq!(later.attempt(), Some(fresh));
}

#[test]
fn the_next_write_is_offered_with_the_first_value_after_start_again() {
    let text = TASK.replace("allow crash, restart\n", "");
    let judge = Judge::new(&parse(&text).expect("a scenario")).expect("a task");
    let mut session = Session::new(Preset::Five, 1);
    session.play_task(TaskPlayer::new(judge));
    let write = |session: &Session| Offers::of(session).expect("there is a leader").write;
    let first = write(&session);
    session.act(first.does.clone().expect("it is allowed"));
    assert_ne!(write(&session), first);
    session.act(Action::Task(TaskStep::Again));
    assert_eq!(write(&session), first);
}

#[test]
fn an_attempt_counts_as_solved_if_marking_plays_it_to_its_goal() {
    let mut session = begin();
    assert_eq!(session.attempt_counts_as_solved(), Some(false));
    (1..=3).for_each(|node| crash(&mut session, node));
    play(&mut session, 1_000_000);
    assert!(!card(&session).has_solution);
    assert_eq!(session.attempt_counts_as_solved(), Some(true));
    session.act(Action::Task(TaskStep::Again));
    assert!(card(&session).counts_as_solved && !card(&session).has_solution);
    let mut later = begin();
    later.restore_solution(session.attempt().expect("an attempt"));
    assert!(card(&later).has_solution);
}

#[test]
fn a_hand_in_that_ends_just_before_the_goal_is_shown_as_a_solution() {
    let mut session = begin();
    solve(&mut session);
    let solved = session.attempt().expect("a solution");
    let mut early = solved.clone();
    early.end.at_us -= 1_000_000;
    let mut teacher = begin();
    teacher.show_attempt(early);
    assert!(card(&teacher).shows_replay && teacher.attempt() == Some(solved));
}

/// The commands of the author's solution for a task of the course.
pub(super) fn solution_of(name: &str) -> Vec<Command> {
    let entry = Entry::all().into_iter().find(|entry| entry.name() == name).unwrap();
    let begins = Judge::new(entry.scenario()).unwrap().begins();
    let (solved, _) = recraft_scenario::task::solve(entry.scenario()).unwrap().unwrap();
    solved.run.commands.into_iter().skip(begins.given).map(|timed| timed.command).collect()
}

#[test]
fn time_runs_after_a_right_rule_and_waits_after_a_wrong_one() {
    for name in ["write-the-vote-rule", "write-the-commit-rule", "write-the-repair-rule"] {
        let mut lab = Lab::open(&format!("?lesson={name}"));
        let begins_us = lab.session().world().now_us();
        let text = "function vote(me, candidate) { return true; }".into();
        lab.send(Msg::Act(Action::Do(Command::SetRules { text })));
        lab.wait();
        assert_eq!(lab.session().world().now_us(), begins_us, "{name}");
        lab.send(Msg::Act(Action::Task(TaskStep::Again)));
        for command in solution_of(name) {
            lab.send(Msg::Act(Action::Do(command)));
        }
        // With reduced motion, time does not start by itself.
        assert!(card(lab.session()).counts_as_solved, "{name}");
        lab.wait();
        assert!(card(lab.session()).is_solved, "{name}: {:?}", card(lab.session()));
    }
}

#[test]
fn hints_come_one_by_one() {
    let mut session = begin();
    for shown in [0, 1, 0] {
        session.act(Action::Task(TaskStep::Hint));
        assert_eq!(card(&session).hint, Some(shown));
    }
}

#[test]
fn nothing_can_be_changed_before_the_task_begins() {
    let mut session = begin();
    session.act(Action::Travel(Travel::To(1_000)));
    assert!(card(&session).is_early);
    crash(&mut session, 1);
    assert!(session.complaint().is_some_and(|why| why.contains("has not begun")));
    session.act(Action::Travel(Travel::Start));
    assert!(!card(&session).is_early);
}

#[test]
fn every_task_of_the_course_can_begin_and_is_not_solved() {
    let mut tasks = course(Entry::all());
    tasks.retain(|entry| entry.part() == Some(Part::Tasks));
    assert!(!tasks.is_empty());
    for entry in tasks {
        let task = TaskPlayer::new(Judge::new(entry.scenario()).expect("it can begin"));
        let mut session = Session::new(Preset::Five, 1);
        session.play_task(task);
        assert!(!card(&session).is_solved, "{} is solved at its start", entry.name());
    }
}

#[test]
fn in_a_task_with_forms_time_runs_after_each_action() {
    let mut lab = Lab::open("?lesson=catch-up-by-pull");
    let six = NodeId(6);
    let split = parse(
        "recraft scenario 1\nnodes 6\nuntil everything is settled\nsplit c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m",
    );
    let split = recraft_scenario::play(&split.unwrap()).run.commands.pop().unwrap().command;
    for command in [Command::Crash { node: six }, split, Command::Restart { node: six }] {
        let before_us = lab.session().world().now_us();
        lab.send(Msg::Act(Action::Do(command)));
        lab.wait();
        assert!(lab.session().world().now_us() > before_us && !lab.session().playback().is_moving());
    }
    assert!(card(lab.session()).is_solved);
}

#[test]
fn after_a_pause_a_task_with_forms_stops_at_the_same_place() {
    let mut undisturbed = Lab::open("?lesson=split-without-a-pause");
    undisturbed.run("#offer-split");
    undisturbed.wait();
    let stop_us = undisturbed.session().world().now_us();
    assert!(undisturbed.session().world().now_us() > undisturbed.session().task_begins().unwrap().at_us);

    // With reduced motion, too, Play comes before time has started.
    for has_started in [false, true] {
        let mut lab = Lab::open("?lesson=split-without-a-pause");
        let split = undisturbed.session().history().last_command().unwrap().command.clone();
        lab.send(Msg::Act(Action::Do(split)));
        if has_started {
            while !lab.session().is_running() {
                lab.play_frames(1);
            }
            lab.play_frames(3);
            lab.send(Msg::Act(Action::TogglePlay));
        }
        assert!(!lab.session().is_running() && lab.session().world().now_us() < stop_us);
        lab.send(Msg::Act(Action::TogglePlay));
        lab.wait();
        assert!(!lab.session().is_running());
        assert_eq!(lab.session().world().now_us(), stop_us);

        // From there, Play is an ordinary Play.
        lab.send(Msg::Act(Action::TogglePlay));
        assert!(lab.session().playback().is_playing());
    }
}

#[test]
fn in_a_task_with_forms_time_stops_where_the_next_action_is_due() {
    for name in ["split-without-a-pause", "leave-a-cluster-waiting"] {
        let mut lab = Lab::open(&format!("?lesson={name}"));
        for command in solution_of(name) {
            lab.send(Msg::Act(Action::Do(command)));
            lab.wait();
        }
        assert!(card(lab.session()).is_solved, "{name}: {:?}", card(lab.session()));
    }
}
