//! Students choose their own words. If their meaning is guessed, a rule is never called broken.

use recraft_trace::rules::{broken, check, suspected};
use recraft_trace::{Format, Source, Trace, words};

use crate::story::open;

fn read(text: &str) -> Trace {
    let trace = open(&[Source { name: "lab", text }]).unwrap_or_else(|unreadable| panic!("{unreadable}"));
    assert_eq!(trace.format, Format::Lab, "{text}");
    trace
}

/// The leader of each election, with its term. No rule may look broken.
fn leaders(text: &str) -> Vec<String> {
    let trace = read(text);
    let findings = check(&trace);
    assert_eq!(broken(&findings).chain(suspected(&findings)).next(), None, "{text}");
    let elections = trace.elections();
    let one = |election: &recraft_trace::Election| {
        let term = election.term.map_or_else(|| "?".to_owned(), |term| term.to_string());
        format!("{term}: {}", election.leader.map_or("nobody", |(node, _)| trace.name(node)))
    };
    elections.iter().map(one).collect()
}

#[test]
fn guessed_lines_give_a_question() {
    let words = "000100 LEAD S1 becomes leader at T2\n000200 LEAD S2 becomes leader at T2\n";
    let trace = read(words);
    let findings = check(&trace);
    assert_eq!(broken(&findings).count(), 0);
    let suspicion = suspected(&findings).next().expect("it looks wrong");
    assert_eq!(suspicion.events, [0, 1]);
    assert_eq!(words::suspicion(&trace, suspicion), "It looks as if S1 and S2 were both leader in term 2.");
    // The file says what its words mean.
    let told = read(&format!("{words}phrase: becomes leader = leader\n"));
    assert_eq!(broken(&check(&told)).count(), 1);
    // This is the sentence of a course.
    let known = words.replace("becomes leader at T2", "Achieved Majority for T2 (3), converting to Leader");
    assert_eq!(broken(&check(&read(&known))).count(), 1);
}

#[test]
fn the_template_of_a_course_can_have_a_column_for_the_term() {
    let log = "\
000011 T0001 VOTE S0 Follower->Candidate, For T2
000027 T0002 VOTE S1 <- S0, Vote granted
001056 T0002 LEAD S0 Become Leader in T2
";
    assert_eq!(leaders(log), ["2: S0"]);
    let both = log.replace("001056", "000090") + "001056 T0002 LEAD S1 Become Leader in T2\n";
    assert_eq!(broken(&check(&read(&both))).count(), 1, "these sentences are known");
}

#[test]
fn a_candidate_can_log_its_old_term() {
    for (log, leader) in [
        ("000011 VOTE S0 Follower -> Candidate, For T1->T2\n001056 LEAD S0 Become Leader in T2\n", "2: S0"),
        (
            "001901 TIMR S2 convert to candidate, calling election T: 0\n001908 LEAD S2 convert to leader at T: 1\n",
            "1: S2",
        ),
        (
            "000524 VOTE S1 T1 voted for S2 T1\n004086 ELEC S1 T1 starting new election.\n004088 VOTE S1 T2 set state to leader.\n",
            "2: S1",
        ),
    ] {
        assert_eq!(leaders(log), [leader], "{log}");
    }
}

#[test]
fn lines_can_begin_in_several_ways() {
    for log in [
        "2026/08/08 16:33:58 6038 TIMR S6 election time out, restart election at T2\n2026/08/08 16:33:58 6038 LEAD  S6  has 4 votes,Convert to LEADER at T2\n",
        "2026/08/29 20:26:15 [raft 6, term 2] : startElection\n2026/08/29 20:26:15 [raft 6, term 2] : become new leader\n",
        "069152 TERM S6 follower is starting an election for term 2\n069190 TERM S6 is elected for term 2\n",
    ] {
        assert_eq!(leaders(log), ["2: S6"], "{log}");
    }
}

#[test]
fn each_run_has_its_own_servers() {
    let first_lines = "\
000005 VOTE S0 starts election at T1
Test (2A): initial election ...
000009 LEAD S0 becomes leader at T1
  ... Passed --   3.0  3   36    4360    0
000005 VOTE S2 starts election at T1
Test (2A): election after network failure ...
000009 LEAD S2 becomes leader at T1
";
    assert_eq!(leaders(first_lines), ["1: S0", "1: S2"]);
    assert_eq!(read(first_lines).clusters().len(), 2);
    let killed = "\
069063 TERM S2 becomes follower at term 12
  ... Passed --  60.1  3 1361  505445  325
Test (2D): install snapshots ...
069152 TERM S1 becomes candidate at term 12
069390 TERM S1 becomes candidate at term 1
069395 LEAD S1 becomes leader at term 1
";
    assert_eq!(leaders(killed), ["1: S1"]);
}

#[test]
fn the_columns_of_a_log_are_not_mixed_up() {
    for log in [
        "004600 LOG2 S3 log = [{0 0 0} {1 1 -1} {2 1 11} {3 4 -1}]\n004625 LOG2 S1 log = [{0 0 0} {1 1 -1} {2 1 11} {3 1 12}]\n",
        "094678 LOG2 S5 Logs: [{14 a 420} {14 b 421} {22 c 422}]\n095241 INFO S5 commitIndex: 422\n095273 LOG2 S5 Logs: [{22 c 422} {25 d 423}]\n",
    ] {
        assert_eq!(leaders(log), Vec::<String>::new());
    }
}

#[test]
fn the_log_can_show_why_no_node_wins() {
    let term = |term| {
        format!(
            "000{term}10 VOTE S0 starts election at T{term}
000{term}11 VOTE S2 refuses vote to S0 at T{term}
000{term}12 TIMR S2 resets election timer\n"
        )
    };
    let trace = read(&(term(1) + &term(2)));
    let gaps = trace.gaps();
    let why = words::leaders::no_progress(&trace, &gaps[0]).expect("the log shows it");
    assert_eq!(
        why,
        "2 elections were started, and no node won. S2 started its election timer again when it refused a vote. Restart the timer only when the node votes, or hears from the leader of its term."
    );
}
