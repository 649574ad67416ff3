//! The data of one node, messages that are lost for a while, and the words of the page's buttons.

use recraft_scenario::{Report, parse, play};

fn played(steps: &str) -> Report {
    play(
        &parse(&format!("recraft scenario 1\nnodes 3\n{steps}"))
            .unwrap_or_else(|errors| panic!("{}", errors[0])),
    )
}

fn failures(report: &Report) -> Vec<&str> {
    report.told.iter().filter_map(|told| told.failure()).collect()
}

#[test]
fn a_node_that_is_cut_off_has_old_data_until_it_is_reconnected() {
    let report = played(
        "n1 times out\nuntil everything is settled\ncut off n3\ncut off n3\nk1 puts x = 1 at n1\nuntil key x = 1 in n2
        expect key x is absent in n3\nexpect key x = 1 in n3\nreconnect n3\nreconnect n3\nuntil key x = 1 in n3",
    );
    assert_eq!(failures(&report), ["n3 is already cut off", "in n3, x is absent", "n3 is not cut off"]);
}

#[test]
fn messages_are_dropped_for_a_while_and_the_scenario_continues() {
    let report = played(
        "set pre-vote on, check quorum on\nn1 times out\nuntil everything is settled
        drop append from the leader of c1 to n3 for 2s\nk1 puts x = 1 at n1\nuntil key x = 1 in n2 within 500ms
        expect key x is absent in n3 for 1400ms\nuntil key x = 1 in n3 within 1s",
    );
    assert_eq!(failures(&report), [""; 0]);
    assert_eq!(report.run.play(report.world.now_us()).state_hash(), report.world.state_hash());
}

#[test]
fn a_whole_scenario_can_show_the_terms() {
    for (setup, shows) in [("showing terms\n", true), ("", false)] {
        let report = played(&format!("{setup}say \"a\""));
        assert!(recraft_scenario::lesson::script(report).shows_terms_at(0) == shows);
    }
}
