//! Tasks: what the grammar reads, and what the judge says about runs.

use recraft_history::Moment;
use recraft_history::edit::EditError;
use recraft_protocol::types::NodeId;
use recraft_scenario::model::Scenario;
use recraft_scenario::task::{ActionKind, Fault, Judge, solve};
use recraft_scenario::{Problem, parse};
use recraft_sim::chance::Chance;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::run::Run;

const TASK: &str = "recraft scenario 1
title \"Stop it\"
nodes 5
until c1 has a leader

task \"Crash nodes until no client gets a response.\"
allow crash, write
at most 3 actions
at most 20s
goal \"Three nodes are down\" when n1 is down and n2 is down and n3 is down
goal c1 has no leader for 2s
never n5 is down
hint \"How many nodes are a majority?\"
hint \"Two of five can be down.\"

solution
crash n1 n2 n3
after 5s
";

fn scenario(text: &str) -> Scenario {
    parse(text).unwrap_or_else(|errors| panic!("{}", errors[0]))
}

/// The run of the task with these commands, each after so many milliseconds.
fn run(judge: &Judge, commands: &[(u64, Command)]) -> Run {
    let mut run = judge.start().clone();
    let timed = commands.iter().map(|(after_ms, command)| TimedCommand {
        at_us: judge.begins().at_us + after_ms * 1_000,
        command: command.clone(),
    });
    run.commands.extend(timed);
    run
}

fn crash(node: u32) -> Command {
    Command::Crash { node: NodeId(node) }
}

fn after_s(judge: &Judge, s: u64) -> Moment {
    Moment { at_us: judge.begins().at_us + s * 1_000_000, given: usize::MAX }
}

#[test]
fn a_task_has_limits_goals_hints_and_a_solution() {
    let scenario = scenario(TASK);
    let task = scenario.task.as_ref().expect("a task");
    assert_eq!(task.allowed, [ActionKind::Crash, ActionKind::Write]);
    assert_eq!((task.actions_max, task.lasts_us_max), (Some(3), Some(20_000_000)));
    assert_eq!(
        task.goals.iter().map(|goal| goal.text.as_str()).collect::<Vec<_>>(),
        ["Three nodes are down", "c1 has no leader"]
    );
    assert_eq!((task.goals[1].for_us, task.never.len(), task.hints.len()), (2_000_000, 1, 2));
    assert_eq!(
        (scenario.steps.len(), task.solution.len()),
        (1, 2),
        "the solution is not played with the start"
    );
    let text = recraft_scenario::task::without_solution(&scenario.text);
    assert!(text.ends_with("can be down.\"\n"), "{text}");
    let shown = parse(&text).expect("a task without its solution").task.expect("a task");
    assert_eq!((shown.solution_line, shown.goals), (None, task.goals.clone()));
}

#[test]
fn the_solution_solves_the_task() {
    let (_, verdict) = solve(&scenario(TASK)).expect("it can be played").expect("it has a solution");
    assert!(verdict.is_solved(), "{verdict}");
    assert_eq!((verdict.actions, verdict.reached.len()), (3, 2));
    assert_eq!(verdict.reached[1] - verdict.reached[0], 2_000_000, "the second goal lasts two seconds");
}

#[test]
fn the_verdict_does_not_depend_on_when_the_judge_was_asked() {
    let scenario = scenario(TASK);
    let judge = Judge::new(&scenario).expect("a task");
    let whole = run(&judge, &[(100, crash(1)), (100, crash(2)), (900, crash(3)), (4_000, crash(4))]);
    let once = judge.clone().judge(&whole, after_s(&judge, 10));
    assert!(once.is_solved(), "{once}");
    assert_eq!(once.actions, 3, "an action after the last goal does not count");
    let (mut history, begins_us) = (judge.watch(whole), judge.begins().at_us);
    for ms in (0..10_000).step_by(37) {
        history.play_to(begins_us + ms * 1_000);
    }
    assert_eq!(judge.verdict(&history), once);
    history.seek_us(begins_us + 500_000);
    assert_eq!((judge.verdict(&history).actions, judge.verdict(&history).reached.len()), (2, 0));
    history.seek_us(u64::MAX);
    assert_eq!(judge.verdict(&history), once, "it remembers the same after a jump");
    // Two actions are undone, and the run goes on in another way.
    let other = run(&judge, &[(100, crash(1)), (100, crash(4))]);
    let verdict = judge.judge(&other, after_s(&judge, 3));
    assert_eq!((verdict.actions, verdict.reached.len()), (2, 0));
    assert_eq!(verdict.missing.as_ref().map(|missing| missing.why.as_str()), Some("n2 is up"));
}

#[test]
fn a_run_against_the_rules_does_not_solve_the_task() {
    let judge = Judge::new(&scenario(TASK)).expect("a task");
    let faults = |commands: &[(u64, Command)]| {
        let run = run(&judge, commands);
        let end = after_s(&judge, 25);
        let verdict = judge.judge(&run, end);
        assert!(!verdict.is_solved());
        verdict.faults
    };
    let pause = Command::Pause { node: NodeId(4) };
    assert!(matches!(
        faults(&[(0, pause), (1, crash(1)), (2, crash(2))])[..],
        [Fault::Forbidden { kind: ActionKind::Pause, .. }, Fault::TooLate { .. }]
    ));
    let four = [(0, crash(4)), (1, crash(1)), (2, crash(2)), (3, crash(3))];
    assert_eq!(faults(&four), [Fault::TooManyActions { limit: 3 }]);
    let fifth = [(0, crash(5)), (1, crash(1)), (2, crash(2))];
    assert!(
        matches!(&faults(&fifth)[..], [Fault::Never { text, .. }, Fault::TooLate { .. }] if text == "n5 is down")
    );
    // A second crash of the same node is not possible, so it is not an action.
    let again = [(0, crash(1)), (1, crash(1)), (2, crash(2)), (3, crash(3))];
    let verdict = judge.judge(&run(&judge, &again), after_s(&judge, 25));
    assert!(verdict.is_solved(), "{verdict}");
}

#[test]
fn the_run_of_a_task_cannot_be_edited() {
    let judge = Judge::new(&scenario(TASK)).expect("a task");
    assert_eq!(judge.watch(judge.start().clone()).editor().err(), Some(EditError::InTask));
}

#[test]
fn a_run_that_begins_in_another_way_is_not_a_run_of_the_task() {
    let judge = Judge::new(&scenario(TASK)).expect("a task");
    let solved = run(&judge, &[(0, crash(1)), (0, crash(2)), (0, crash(3))]);
    let end = after_s(&judge, 10);
    let chance = solved.clone().with_chance(Chance::Keyed);
    assert!(!judge.is_attempt(&chance));
    let (mut seed, mut setup, mut early) = (solved.clone(), solved.clone(), solved);
    seed.setup.seed += 1;
    setup.setup.settings.extensions.pre_vote = true;
    early.commands[0].at_us = 0;
    for (run, fault) in [
        (seed, Fault::OtherSeed),
        (setup, Fault::OtherSetup),
        (chance, Fault::OtherSetup),
        (early, Fault::ChangedStart),
    ] {
        let verdict = judge.judge(&run, end);
        assert_eq!((verdict.is_solved(), &verdict.faults[..]), (false, &[fault][..]));
    }
}

#[test]
fn errors_in_a_task_say_what_fits_there() {
    let error = |old: &str, new: &str| {
        let errors = parse(&TASK.replace(old, new)).expect_err("an error");
        let problem = match &errors[0].problem {
            Problem::Wrong(what) => what.clone(),
            other => other.to_string(),
        };
        (errors[0].line, problem)
    };
    assert_eq!(error("allow crash", "allow crush"), (7, "found `crush`; did you mean `crash`?".into()));
    let (line, what) = error("hint \"Two", "crash n1\nhint \"Two");
    assert!(line == 14 && what.contains("`solution`") && what.contains("`goal`"), "{line}: {what}");
    assert_eq!(error("at most 20s", "at most 4 actions"), (9, "this limit was already set".into()));
    let text = "recraft scenario 1\nnodes 3\ntask \"Do something.\"\n";
    let errors = parse(text).expect_err("there is no goal");
    assert_eq!(errors[0].line, 3);
    assert!(errors[0].to_string().contains("no goal"), "{}", errors[0]);
}

#[test]
fn a_wrong_rule_is_explained_in_the_verdict() {
    let scenario = parse(include_str!("../../../../../content/tasks/write-the-vote-rule.scenario")).unwrap();
    let judge = Judge::new(&scenario).unwrap();
    let verdict = |text: &str| {
        let (mut run, begins) = (judge.start().clone(), judge.begins());
        run.commands
            .push(TimedCommand { at_us: begins.at_us, command: Command::SetRules { text: text.into() } });
        judge.judge(&run, Moment::after(begins.at_us + 3_000_000))
    };
    let longest = verdict(
        "function vote(me, candidate) {
           if (me.votedFor && me.votedFor !== candidate.id) return false;
           return candidate.last.index >= me.last.index;
         }",
    );
    let missing = longest.missing.as_ref().unwrap();
    assert!(missing.why.contains("only the length of the logs"), "{}", missing.why);
    assert!(!longest.to_string().contains(".."), "{longest}");
    assert!(!longest.is_solved());
    // Another text with the same answers is right, too.
    let own = verdict(
        "function vote(me, candidate) {
           const isFree = !me.votedFor || me.votedFor === candidate.id;
           const isNewer = candidate.last.term > me.last.term
             || (candidate.last.term === me.last.term && candidate.last.index >= me.last.index);
           return isFree && isNewer;
         }",
    );
    assert!(own.is_solved(), "{own:?}");
    // The rules of the papers are no own text.
    assert!(!verdict("").is_solved());
}

#[test]
fn a_task_allows_the_loss_of_entries_only_if_it_names_it() {
    let allows = |line: &str| {
        let text = format!("recraft scenario 1\nnodes 3\ntask \"Stop it.\"\n{line}\ngoal c1 has no leader");
        parse(&text).unwrap().task.unwrap().allows(ActionKind::LoseEntries)
    };
    assert!(!allows("") && !allows("allow crash, lose disk"));
    assert!(allows("allow crash, lose entries"));
}
