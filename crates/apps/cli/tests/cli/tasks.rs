//! A task takes the moves that its lesson teaches, and no way around its idea.

use std::fs;

use super::{err, file, recraft, root};

/// What `recraft check` says if these lines are the solution of a task. It is empty if they solve it.
fn complaint(task: &str, lines: &str) -> String {
    let text = fs::read_to_string(root().join(format!("content/tasks/{task}.scenario"))).expect("a task");
    let (task_text, _) = text.split_once("\nsolution\n").expect("a solution");
    err(&recraft(&["check", "--quiet", &file(task, &format!("{task_text}\nsolution\n{lines}\n"))]))
}

#[test]
fn a_leader_that_is_cut_off_has_no_power() {
    let task = "leader-without-power";
    assert_eq!(complaint(task, "partition boss\nafter 2s"), "");
    assert!(
        complaint(task, "partition boss\nafter 100ms")
            .contains("must stay true for 1s. Let the run continue")
    );
    assert!(complaint(task, "crash a follower of c1\nafter 2s").contains("Instead: n4 can commit entries"));
}

#[test]
fn only_a_working_participant_waits_for_a_decision() {
    let (task, prepared) = ("leave-a-cluster-waiting", "merge c1 with c2\nuntil c2 stage merge-prepared");
    assert_eq!(complaint(task, &format!("{prepared}\ncrash n1 n2\nafter 6s")), "");
    assert!(
        complaint(task, "partition n1 n2 n3\nmerge c2 with c1\nafter 6s")
            .contains("c1 has not started a merge")
    );
    assert!(complaint(task, &format!("{prepared}\ncrash n4 n5\nafter 6s")).contains("c2 cannot commit"));
}

#[test]
fn a_rule_without_an_answer_is_named() {
    let lines = "rules \"function vote(me, candidate) { return me.nothing; }\"\nafter 2s";
    let said = complaint("write-the-vote-rule", lines);
    assert!(said.contains("the rule `vote` had no answer"), "{said}");
}

#[test]
fn a_task_that_needs_no_action_gets_a_warning() {
    let check = |more: &str| {
        let text = format!("recraft scenario 1\nnodes 5\ntask \"Elect.\"\ngoal c1 has a leader\n{more}");
        err(&recraft(&["check", &file("idle", &text)]))
    };
    assert!(check("").contains("line 3: warning: this task solves itself"));
    assert!(
        check("goal n1 is down\n").contains("line 4: warning: the run reaches this goal without any action")
    );
    assert!(!check("at most 10ms\n").contains("warning"));
}
