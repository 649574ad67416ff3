//! The answer to “Which entries are safe?”.

use recraft_explain::facts::Facts;
use recraft_explain::safety::SafeEntries;
use recraft_i18n::NUMBERS;
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;
use recraft_sim::setup::Setup;
use recraft_sim::stage::{NodeStage, StagedEntry};

use crate::run::Run;

fn account(logs: &[&[u32]], down: &[u32]) -> String {
    let mut setup = Setup::one_cluster(logs.len() as u32, 1);
    for (log, node) in logs.iter().zip(1..) {
        let log = log.iter().map(|&term| StagedEntry { term, operation: None }).collect();
        setup.stage.insert(NodeId(node), NodeStage { term: 5, log, ..NodeStage::default() });
    }
    let mut run = Run::of(setup);
    for &node in down {
        run.command(Command::Crash { node: NodeId(node) });
    }
    SafeEntries::of(&run.world, &Facts::of(&run.world)).unwrap().account(NUMBERS)
}

#[test]
fn the_answer_says_why_an_entry_on_a_majority_is_not_safe() {
    assert_eq!(
        account(&[&[1, 2, 4], &[1, 3], &[1, 3], &[1, 3], &[1, 3]], &[1]),
        "Entry 1 of n1 is safe. Entry 2 of term 3 is on 4 of 5 nodes, but it is not safe. n1 lacks it, and can win with the \
         votes of n1, n2, n3, n4 and n5. A voter compares only the last entries, and that of n1 has a later term. n1 is \
         down, but it can restart."
    );
    // Figure 8 (c) of the Raft paper.
    let figure_8 = account(&[&[1, 2, 4], &[1, 2], &[1, 2], &[1], &[1, 3]], &[]);
    assert!(
        figure_8.contains("Entry 2 of term 2 is on 3 of 5 nodes, but it is not safe. n5 lacks it"),
        "{figure_8}"
    );
}

#[test]
fn the_answer_names_a_node_that_is_down_only_if_its_vote_is_needed() {
    let logs: [&[u32]; 5] = [&[1, 2], &[1], &[1], &[1], &[1]];
    let begins =
        "Entry 1 of n1 is safe. n2 lacks entry 2 of n1, and can win with the votes of n2, n3 and n4.";
    assert_eq!(account(&logs, &[5]), begins);
    assert_eq!(account(&logs, &[4, 5]), format!("{begins} n4 is down, but it can restart."));
}
