//! People look for the short way. The tasks of the course must not fall for it.

use recraft_history::Moment;
use recraft_lesson::Part;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_scenario::library::Entry;
use recraft_scenario::task::{Judge, Verdict};
use recraft_scenario::{parse, play};
use recraft_sim::command::{Command, TimedCommand};

/// In these tasks, one action is an answer. Under load, a follower can lag so much that it needs a snapshot. To cut the
/// leader off is the move that the lesson before “A leader without power” teaches.
const ONE_ACTION: [&str; 4] = ["carried-out-twice", "leader-without-power", "send-a-snapshot", "two-leaders"];

fn tasks() -> Vec<Entry> {
    Entry::all().into_iter().filter(|entry| entry.part() == Some(Part::Tasks)).collect()
}

fn one_action() -> Vec<Command> {
    let of = |node: u32| {
        let node = NodeId(node);
        let alone: NodeSet = [node].into_iter().collect();
        [
            Command::Crash { node },
            Command::Timeout { node },
            Command::Pause { node },
            Command::Partition { groups: vec![alone] },
        ]
    };
    (1..=6).flat_map(of).chain([Command::Heal, Command::Load { clients: 3, pause_us: 20_000 }]).collect()
}

#[test]
#[ignore = "slow"]
fn no_task_is_solved_by_waiting_or_by_one_simple_action() {
    let mut solved = Vec::new();
    for entry in tasks() {
        let judge = Judge::new(entry.scenario()).expect("a task of the course");
        let begins_us = judge.begins().at_us;
        for command in [None].into_iter().chain(one_action().into_iter().map(Some)) {
            let mut run = judge.start().clone();
            run.commands.extend(command.clone().map(|command| TimedCommand { at_us: begins_us, command }));
            if judge.judge(&run, Moment::after(begins_us + 6_000_000)).is_solved() {
                solved.push((entry.name().to_owned(), format!("{command:?}")));
            }
        }
    }
    let without_power: Vec<_> = solved.iter().filter(|(name, _)| name == "leader-without-power").collect();
    assert!(
        matches!(without_power[..], [(_, command)] if command.contains("Partition")),
        "{without_power:?}"
    );
    solved.retain(|(name, command)| !ONE_ACTION.contains(&name.as_str()) || command == "None");
    assert!(solved.is_empty(), "{solved:#?}");
}

/// The verdict on a run that goes on like this after the start of a task.
fn verdict(task: &str, lines: &str) -> Verdict {
    let all = tasks();
    let entry = all.iter().find(|entry| entry.name() == task).expect("a task of the course");
    let text = entry.text();
    let (start, _) = text.split_once("\ntask ").expect("a task");
    let report = play(&parse(&format!("{start}\n{lines}\n")).expect("the lines have no errors"));
    let end = Moment { at_us: report.world.now_us(), given: report.run.commands.len() };
    Judge::new(entry.scenario()).expect("a task of the course").judge(&report.run, end)
}

#[test]
fn a_write_is_lost_only_if_clients_cannot_read_it_any_more() {
    for lines in [
        // For a moment, no running node has applied the value. But the new leader has the entry.
        "k1 puts apple = 1\nuntil key apple = 1 in c1\ncrash the leader of c1\nafter 3s",
        // The client itself deletes the key.
        "k1 puts apple = 1\nuntil k1 is answered\nk1 deletes apple\nafter 3s",
    ] {
        let verdict = verdict("lose-a-write", lines);
        assert!(!verdict.is_solved(), "{lines}: {verdict}");
    }
}

#[test]
fn a_split_must_have_the_halves_that_the_task_names() {
    let split = |halves: &str, node: &str| {
        let lines = format!("split c1 into {halves}\nuntil {node} is in c3\n{node} times out\nafter 1s");
        verdict("split-without-a-pause", &lines).is_solved()
    };
    assert!(split("n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m", "n4"));
    assert!(!split("n1 n2 n3 n4 n5 with keys up to m | n6 with keys from m", "n6"));
}

#[test]
fn a_follower_in_a_goal_is_any_follower() {
    let verdict = |action: &str| {
        let text = format!(
            "recraft scenario 1\nnodes 5\nuntil everything is settled\n\
             task \"Stop a follower.\"\n\
             goal \"A follower is down\" when a follower of c1 is down otherwise \"All followers run\"\n\
             solution\n{action}\nafter 10ms\n"
        );
        let scenario = parse(&text).expect("no errors");
        recraft_scenario::task::solve(&scenario).expect("it can be played").expect("a solution").1
    };
    for node in 1..=5 {
        let verdict = verdict(&format!("crash n{node}"));
        assert!(verdict.is_solved(), "n{node}: {verdict}");
    }
    let none = verdict("after 10ms").to_string();
    assert!(none.contains("All followers run"), "{none}");
}
