//! Conditions that must be true for some time, or never, and lines that run several times.

use recraft_protocol::types::NodeId;
use recraft_scenario::parse;
use recraft_sim::command::Command;

use crate::stories::{must_fail, must_pass, play_text};

const LED: &str = "nodes 3\nn1 times out\nuntil everything is settled\n";

#[test]
fn an_expectation_can_last_for_some_time() {
    let report = must_pass(&format!("{LED}at 2s\nexpect n1 leads for 5s"));
    assert_eq!(report.world.now_us(), 7_000_000);
    let why = must_fail(&format!("{LED}crash n1\nexpect c1 has no leader for 5s"));
    assert!(why.starts_with("at ") && why.contains("is the leader of c1"), "{why}");
    let broken = play_text(&format!("{LED}at 2s\nexpect n2 leads for 5s"));
    assert!(!broken.passed() && broken.world.now_us() == 7_000_000);
}

#[test]
fn until_can_wait_until_a_condition_has_lasted() {
    let report = must_pass(&format!("{LED}at 2s\nuntil n1 leads for 3s"));
    assert_eq!(report.world.now_us(), 5_000_000);
    let report = must_pass(&format!("{LED}at 2s crash n1\nuntil c1 has a leader for 1s within 10s"));
    assert!(report.world.now_us() > 3_000_000);
    assert!(must_fail(&format!("{LED}until n1 leads for 3s within 2s")).contains("not for long enough"));
}

#[test]
fn what_must_never_happen_is_watched_to_the_end() {
    must_pass(&format!("{LED}expect never n2 leads\nafter 3s"));
    let report =
        play_text(&format!("{LED}expect never n1 is down\nat 2s crash n1\nafter 1s restart n1\nafter 1s"));
    let failures: Vec<_> = report.told.iter().filter_map(|told| Some((told.line, told.failure()?))).collect();
    assert_eq!(failures, [(5, "this happened at 2s")]);
    // A short time without a leader is allowed.
    must_pass(&format!("{LED}expect never c1 has no leader for 2s\ncrash n1\nafter 5s"));
    must_fail(&format!("{LED}expect never c1 has no leader for 2s\ncrash n1 n2\nafter 5s"));
    must_fail(
        "nodes 3\nexpect never n1 leads\nhold everything\nn1 starts an election, reaching n2\ncrash n1",
    );
}

#[test]
fn lines_can_run_several_times() {
    let report = must_pass(&format!(
        "{LED}repeat 3 times\n  repeat 2 times:\n    k1 appends a to x\n    until k1 is answered\n  end\n  crash n3\n  restart n3\nend\n\
         until everything is settled\nexpect key x = aaaaaa in c1"
    ));
    assert_eq!(report.run.commands.len(), 1 + 6 + 6);
}

#[test]
fn a_repeated_setting_keeps_the_settings_before_it() {
    let report = must_pass("nodes 3\nrepeat 2 times\nset pre-vote on\nafter 1ms\nset heartbeat 40ms\nend");
    let last = report.run.commands.iter().rev().nth(1).map(|timed| &timed.command);
    let Some(Command::SetSettings { settings }) = last else { panic!("{last:?}") };
    assert_eq!(settings.timing.heartbeat_us, 40_000);
}

#[test]
fn a_wrong_repeat_is_an_error_with_its_line() {
    let error = |text: &str| {
        let errors = parse(&format!("recraft scenario 1\nnodes 3\n{text}")).expect_err("it is wrong");
        (errors.len(), errors[0].line, errors[0].problem.to_string())
    };
    assert_eq!(error("repeat 3 times\nheal"), (1, 3, "this `repeat` has no `end`".into()));
    assert_eq!(error("heal\nend"), (1, 4, "there is no `repeat` before this `end`".into()));
    assert_eq!(error("repeat 0 times\nend").2, "the lines must run at least once");
    assert_eq!(error("repeat 9999999 times\nheal\nend").2, "`repeat` can add at most 10000 lines");
    assert_eq!(error("repeat 99 times\nheel\nend"), (1, 4, "found `heel`; did you mean `heal`?".into()));
}

#[test]
fn names_of_older_scenarios_stay_names() {
    must_pass(
        "nodes 5\nlet end be n1\nlet never be n2\nlet any be n3\nlet for be n4\nend times out\nuntil end leads\n\
         expect never follows\nexpect any follows\nexpect n5 follows\nexpect for is up",
    );
}

#[test]
fn a_slow_clock_delays_every_timer_of_its_node() {
    // The leader sends its heartbeats so late that the others start elections.
    must_pass(&format!("{LED}set n1 clock 5%\nuntil c1 has a leader other than n1 within 2s"));
    let report =
        must_pass(&format!("{LED}set n1 clock 5%\nafter 100ms\nset n1 clock 100%\nexpect n1 leads for 3s"));
    let usual = must_pass(&format!("{LED}after 100ms"));
    assert_eq!(report.run.commands.len(), usual.run.commands.len() + 2);
    assert!(must_fail("nodes 3\nset n1 clock 0%").contains("the speed of a clock"));
}

#[test]
fn a_node_can_have_its_own_election_timeout() {
    for seed in 1..6 {
        let report = must_pass(&format!(
            "seed {seed}\nnodes 5\nset n1 n2 election timeout 5s to 6s\nset n4 election timeout 50ms\nuntil c1 has a leader\nexpect n4 leads\n\
             set heartbeat 40ms\ncrash n3 n4\nuntil c1 has a leader\nexpect n5 leads\nset n1 election timeout like the others"
        ));
        let leader = report.world.clusters()[0].leader;
        assert_eq!(leader, Some(NodeId(5)));
    }
}
