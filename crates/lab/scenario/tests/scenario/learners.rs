//! `promote`, what `set like etcd` adds from edition 5 on, and the messages about refusals.

use recraft_protocol::edition::Edition;
use recraft_scenario::{parse, play, write};

use crate::stories::{must_fail, must_pass};

const START: &str = "nodes 3\nspares n4 n5\nn1 times out\nuntil everything is settled\n";

fn like_etcd(steps: &str) -> String {
    format!("set like etcd\n{START}{steps}")
}

#[test]
fn like_etcd_has_learners_and_the_transfer_of_leadership() {
    let steps = "add learner n4 to c1\nuntil everything is settled\npromote n4 in c1\nuntil everything is settled\n\
                 expect c1 members n1 to n4\ntransfer leadership of c1 to n4\nuntil n4 leads";
    must_pass(&like_etcd(steps));
    must_pass(&format!("{START}set like etcd\nset heartbeat 50ms\n{steps}"));
    must_pass(&like_etcd("set learners off\nadd learner n4 to c1\nexpect refused switched-off"));
}

#[test]
fn like_etcd_adds_nothing_to_an_earlier_edition() {
    let refused = "add learner n4 to c1\nexpect refused switched-off\ntransfer leadership of c1 to n2\nexpect refused switched-off";
    for text in [like_etcd(refused), format!("{START}set like etcd\nset heartbeat 50ms\n{refused}")] {
        let named = must_pass(&format!("edition 4\n{text}"));
        let scenario = parse(&format!("recraft scenario 1\n{text}")).expect("it can be read");
        let earlier = scenario.in_edition(Edition::PATIENCE);
        assert_eq!(play(&earlier).run, named.run);
        assert_eq!(earlier.in_edition(Edition::LATEST).setup, scenario.setup);
    }
    must_pass(&format!("set like etcd\nedition 4\n{START}{refused}"));
    for settings in ["learners on, like etcd", "like etcd, learners on", "like etcd, extensions all"] {
        must_pass(&format!("edition 4\nset {settings}\n{START}add learner n4 to c1\nexpect accepted"));
    }
}

#[test]
fn like_etcd_refuses_to_promote_a_learner_that_has_not_caught_up() {
    let behind = "crash n4\nadd learner n4 to c1\nafter 1s\n";
    let why = must_fail(&like_etcd(&format!("{behind}promote n4 in c1")));
    assert!(why.contains("n4 has not caught up: as far as the leader knows, it has 0 of 2 entries"), "{why}");
    let advice = why.split('`').nth(1).expect("it names a line");
    let steps = format!(
        "{behind}promote n4 in c1\nexpect refused learner-not-ready\nrestart n4\n{advice}\npromote n4 in c1\nexpect accepted"
    );
    let report = must_pass(&like_etcd(&steps));
    let saved = parse(&write(&report.run, report.world.now_us())).expect("it can be read");
    assert_eq!(play(&saved).world.full_hash(), report.world.full_hash());

    must_pass(&like_etcd(&format!("{behind}add n4 to c1\nexpect accepted")));
    must_pass(&format!(
        "edition 4\nset learners on\n{START}{behind}promote n4 in c1 if caught up\nexpect refused"
    ));
    let plain = format!("set learners on\n{START}{behind}");
    must_pass(&format!(
        "{plain}promote n4 in c1 if caught up\nexpect refused\npromote n4 in c1\nexpect accepted"
    ));
}

#[test]
fn the_leader_promotes_a_learner_only_after_its_acknowledgement() {
    let added = "add learner n4 to c1\nuntil n4 has the last entry of the leader of c1\n";
    must_pass(&like_etcd(&format!("{added}promote n4 in c1\nexpect accepted")));
    for promotion in ["try promote n4 in c1", "hold everything\npromote n4 in c1"] {
        let report = must_pass(&like_etcd(&format!("{added}{promotion}\nexpect refused learner-not-ready")));
        let saved = parse(&write(&report.run, report.world.now_us())).expect("it can be read");
        assert_eq!(play(&saved).run, report.run);
        must_pass(&format!("edition 5\n{}", like_etcd(&format!("{added}{promotion}\nexpect accepted"))));
    }
}

#[test]
fn promote_waits_for_an_acknowledgement_that_is_late_or_lost() {
    for trouble in
        ["set disk 5ms\nload 3 clients, pausing 5ms", "set loss 20%", "set link n4 -> n1 latency 3s"]
    {
        let steps = format!(
            "{trouble}\nadd learner n4 to c1\nafter 40ms\nuntil n4 has the last entry of the leader of c1 within 60s\npromote n4 in c1\nexpect not refused learner-not-ready"
        );
        for seed in 1..=20 {
            must_pass(&format!("seed {seed}\n{}", like_etcd(&steps)));
        }
    }
}

#[test]
fn promote_refuses_other_nodes_than_learners_from_edition_5_on() {
    for settings in ["", "set learners on\n", "set like etcd\n"] {
        for node in ["n2", "n4"] {
            must_pass(&format!("{settings}{START}promote {node} in c1\nexpect refused not-learner"));
        }
        must_pass(&format!("edition 4\n{settings}{START}promote n4 in c1\nexpect accepted"));
    }
    assert!(must_fail(&format!("{START}promote n9 in c1\nexpect refused")).contains("n9"));
}

#[test]
fn a_refusal_names_the_line_that_is_missing() {
    for (request, line) in [
        ("add learner n4 to c1", "set learners on"),
        ("transfer leadership of c1 to n2", "set transfer on"),
        ("set learners on\npromote n4 in c1", "add learner n4 to c1"),
    ] {
        let why = must_fail(&format!("{START}{request}"));
        assert!(why.contains(&format!("write `{line}` before it")), "{why}");
    }
    assert!(!must_fail(&format!("{START}promote n2 in c1")).contains("add learner"), "n2 is a member");
}

#[test]
fn expect_refused_needs_no_reason() {
    must_pass(&format!(
        "{START}remove n2 n3 from c1\nexpect refused\nexpect refused and n1 leads\nexpect not accepted"
    ));
    assert_eq!(must_fail(&format!("{START}add n4 to c1\nexpect refused")), "it was accepted");
    let errors =
        parse("recraft scenario 1\nnodes 3\nexpect refused to-many-removed").expect_err("a wrong reason");
    assert!(errors[0].to_string().contains("too-many-removed"), "{}", errors[0]);
}
