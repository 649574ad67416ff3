//! Can these logs occur?

use std::collections::BTreeSet;

use recraft_log_solver::{Cell, Reason, State, Verdict, decide};

use crate::complete::{after_term, all_clusters, packed, unpacked};
use crate::logs;

fn state(text: &str) -> State {
    State { logs: logs(text), ..State::default() }
}

fn answer(state: &State) -> String {
    match decide(state) {
        Verdict::Possible(history) if history.is_lowest => format!("yes {}", history.term),
        Verdict::Possible(_) => "yes".into(),
        Verdict::Impossible(_) => "no".into(),
        Verdict::Unknown => "unknown".into(),
    }
}

#[test]
fn all_small_states_of_three_nodes_have_their_verdicts_and_terms() {
    let lines = include_str!("three-nodes.txt").lines().filter_map(|line| line.split_once(" => "));
    assert_eq!(lines.clone().count(), 1_540);
    for (text, expected) in lines {
        assert_eq!(answer(&state(text)), expected, "{text}");
    }
}

#[test]
fn four_and_five_nodes_agree_with_a_complete_search() {
    let short = logs("/ 1 / 2 / 3 / 4 / 1 1 / 1 2 / 1 3 / 1 4 / 2 2 / 2 3 / 2 4 / 3 3 / 3 4 / 4 4");
    let short: Vec<u32> = short.iter().map(|log| packed(log)).collect();
    for nodes in [4, 5] {
        let mut by_term = vec![BTreeSet::from([vec![0; nodes]])];
        for term in 1..=7 {
            by_term.push(after_term(&by_term[term - 1], term as u32, if term <= 5 { 2 } else { 0 }));
        }
        for cluster in all_clusters(&short, nodes) {
            let first = by_term.iter().position(|reached| reached.contains(&cluster));
            let expected = first.map_or_else(|| "no".into(), |term| format!("yes {term}"));
            assert_eq!(
                answer(&State { logs: unpacked(&cluster), ..State::default() }),
                expected,
                "{cluster:x?}"
            );
        }
    }
}

#[test]
fn some_logs_need_a_ghost_and_some_reasons_need_the_search() {
    let Verdict::Possible(history) = decide(&state("1 / 1 / 2 / 3 6 / 3 8 / 5 / 3 8")) else {
        panic!("no history")
    };
    assert!(history.reigns.iter().any(|reign| reign.log.contains(&4)));
    let verdict = decide(&state("1 / 1 / 2 3 / 2 4"));
    assert!(matches!(verdict, Verdict::Impossible(Reason::ArrivedTooEarly(lost)) if lost.term == 2));
}

#[test]
fn entry_2_of_figure_8_is_committed_only_with_an_entry_of_term_4() {
    let entry = Cell { node: 0, index: 2 };
    let committed = |text| State { committed: Some(entry), ..state(text) };
    let c = "1 2 4 / 1 2 / 1 2 / 1 / 1 3";
    assert_eq!(answer(&state(c)), "yes 4");
    assert_eq!(decide(&committed(c)), Verdict::Impossible(Reason::NotCommitted(entry)));
    assert_eq!(answer(&committed("1 2 4 / 1 2 4 / 1 2 4 / 1 / 1 3")), "yes 4");
}

#[test]
fn a_leader_must_have_won_the_last_term() {
    let led_by = |leader| answer(&State { leader: Some(leader), ..state("1 1 2 / 1 1 / 1") });
    assert_eq!([0, 1, 2, 3].map(led_by), ["yes 2", "yes 3", "no", "unknown"]);
}

#[test]
fn what_is_too_large_is_unknown() {
    for text in ["1 /".repeat(9), "1 ".repeat(101), "4294967295".into()] {
        assert_eq!(answer(&state(&text)), "unknown");
    }
}
