//! Logs of courses: students choose their own words, and run a test many times.

use recraft_trace::event::{Role, Vote};
use recraft_trace::read::Notice;
use recraft_trace::read::phrases::finder;
use recraft_trace::rules::{Outcome, Rule, check};
use recraft_trace::{Format, Source, Trace};

use crate::story::open;

fn read(text: &str) -> Trace {
    let trace = open(&[Source { name: "lab", text }]).unwrap_or_else(|unreadable| panic!("{unreadable}"));
    assert_eq!(trace.format, Format::Lab);
    trace
}

fn outcome(trace: &Trace, rule: Rule) -> Outcome {
    let finding = check(trace).into_iter().find(|finding| finding.rule == rule);
    finding.expect("all rules have a result").outcome
}

fn breaks_no_rule(trace: &Trace) -> bool {
    !check(trace).iter().any(|finding| matches!(finding.outcome, Outcome::Broken(_)))
}

/// The leader of each election.
fn leaders(trace: &Trace) -> Vec<&str> {
    let leaders = trace.elections().iter().filter_map(|election| election.leader);
    leaders.map(|(node, _)| trace.name(node)).collect()
}

/// An election that this server wins in term 1, with a longer log than the other server.
fn election(time: u32, leader: u32, last: u32) -> String {
    let voter = 1 - leader;
    format!(
        "{time:06} TIMR S{leader} Converting to Candidate, calling election T:1
{time:06} VOTE S{leader} -> S{voter} Sending Vote Request T1 LLI: {last} LLT: {last}
{time:06} VOTE S{voter} Granting Vote to S{leader} at T1
{time:06} VOTE S{leader} <- S{voter} Got vote
{time:06} LEAD S{leader} Converting to Leader T1
{time:06} PERS S{voter} Saved Log [{{a 1}}]\n"
    )
}

#[test]
fn each_run_of_a_test_is_a_cluster() {
    let (one, other) = (election(20_300, 1, 0), election(200, 0, 0));
    let again = election(30_000, 1, 0);
    for text in [
        format!("Test (3A): initial election ...\n{one}PASS\nTest (3A): initial election ...\n{other}PASS\n"),
        format!(
            "=== RUN   TestElection\n{one}--- PASS: TestElection (3.10s)\n=== RUN   TestElection\n{other}"
        ),
        format!("{one}PASS\nok  \traft\t3.2s\n{other}"),
        format!("{one}FAIL\n{again}{other}").replace("S1", "S5"),
        format!("{one}{other}"),
    ] {
        let trace = read(&text);
        assert!(breaks_no_rule(&trace), "{text}");
        assert!(leaders(&trace).len() >= 2, "{text}");
        let times: Vec<_> = trace.events().iter().map(|event| event.time_us).collect();
        assert!(times.is_sorted(), "{times:?}");
    }
}

#[test]
fn files_with_runs_of_the_same_test_are_different_clusters() {
    let file = |leader| format!("Test (3A): initial election ...\n{}", election(200, leader, 0));
    let (one, other) = (file(0), file(1));
    let trace = open(&[Source { name: "one", text: &one }, Source { name: "other", text: &other }]).unwrap();
    assert_eq!((leaders(&trace), breaks_no_rule(&trace)), (vec!["S0", "S1"], true));
}

#[test]
fn lines_can_begin_with_the_server() {
    for (candidate, vote, leader) in [
        (
            "2024/02/20 12:00:01 {Node 1} changes state from Follower to Candidate in term 3",
            "2024/02/20 12:00:01 {Node 2}'s state is {state Follower,term 2,commitIndex 0} before processing requestVoteRequest &{3 1 0 0} and reply requestVoteResponse &{3 true}",
            "2024/02/20 12:00:02 {Node 1} changes state from Candidate to Leader in term 3",
        ),
        (
            "2025/03/11 09:00:00.160000 [1][Candidate][term 3] election timer expired, start election",
            "2025/03/11 09:00:00.164000 [2][Follower][term 3] grant vote to 1",
            "2025/03/11 09:00:00.167000 [1][Leader][term 3] become leader",
        ),
        (
            "Server 1 (term=3): starting election",
            "Server 2 (term=3): voting for server 1",
            "Server 1 (term=3): I am the leader now",
        ),
        (
            "12:00:01.123456 raft.go:12: [S1] begins election for T3",
            "12:00:01.123457 raft.go:34: [S2] accept vote request from S1 T3",
            "12:00:01.123458 raft.go:56: [S1] T3: Candidate -> Leader",
        ),
    ] {
        let trace = read(&format!("{candidate}\n{vote}\n{leader}\n"));
        let elections = trace.elections();
        assert_eq!((elections.len(), elections[0].term.map(|term| term.term)), (1, Some(3)), "{leader}");
        let (leader, _) = elections[0].leader.unwrap_or_else(|| panic!("{leader}"));
        assert_eq!(elections[0].candidates.first().map(|(node, _)| *node), Some(leader), "{candidate}");
        assert_eq!(trace.events()[1].facts.vote, Some(Vote::For(leader)), "{vote}");
    }
}

#[test]
fn a_test_can_say_that_a_term_has_several_leaders() {
    let log = "000100 LEAD S1 becomes leader at T3\n--- FAIL: TestManyElections3A (6.06s)\n    config.go:402: term 3 has 2 (>1) leaders\n";
    let Outcome::Broken(broken) = outcome(&read(log), Rule::OneLeader) else { panic!("it is broken") };
    assert_eq!(broken.what, "The test found several leaders in term 3.");
}

#[test]
fn a_state_can_contain_the_log() {
    let line =
        |server, entry| format!("000100 PERS S{server} saved state T:2 VF:1 LOG: [{{a 1}} {{{entry} 1}}]\n");
    let trace = read(&(line(0, "b") + &line(1, "c")));
    assert!(matches!(outcome(&trace, Rule::LogsMatch), Outcome::Broken(_)));
}

#[test]
fn an_empty_log_has_no_old_entries() {
    for empty in ["[]", "[{<nil> 0}]"] {
        let trace = read(&format!("000100 PERS S0 saved log [{{a 1}}]\n000101 PERS S0 saved log {empty}\n"));
        assert_eq!(trace.state(1).nodes[0].log.last(), Some(0), "{empty}");
    }
}

#[test]
fn a_lower_commit_index_is_wrong_if_the_line_names_the_old_one() {
    let commit =
        |text| read(&format!("000109 CMIT S1 commitIndex 1\n000110 CMIT S1 commitIndex 5\n{text}\n"));
    let trace = commit("000111 CMIT S1 updating commitIndex 5 -> 3");
    assert!(matches!(outcome(&trace, Rule::CommitNeverDecreases), Outcome::Broken(_)));
    // The server may have restarted.
    let trace = commit("000111 CMIT S1 updating commitIndex to 3");
    assert_eq!(outcome(&trace, Rule::CommitNeverDecreases), Outcome::Unknown);
    let trace = commit("000111 CMIT S1 updating commitIndex 5 -> 6");
    assert_eq!(outcome(&trace, Rule::CommitNeverDecreases), Outcome::Holds { checked: 2 });
}

#[test]
fn words_for_a_role_are_understood() {
    for (text, role) in [
        ("won election with 2 votes, leader for T1", Some(Role::Leader)),
        ("is now leader at T1", Some(Role::Leader)),
        ("I am the leader now", Some(Role::Leader)),
        ("Candidate -> Leader", Some(Role::Leader)),
        ("changes state from Candidate to Leader", Some(Role::Leader)),
        ("promoted to leader", Some(Role::Leader)),
        ("transition to leader", Some(Role::Leader)),
        ("got vote from S2, becoming leader", Some(Role::Leader)),
        ("begins election", Some(Role::Candidate)),
        ("attempting election", Some(Role::Candidate)),
        ("learned that S2 became leader", None),
        ("elected leader S2", None),
        ("thinks that S2 is the leader", None),
        ("did not become leader", None),
        ("starting election timer", None),
    ] {
        let trace = read(&format!("000100 INFO S1 {text}\n"));
        assert_eq!(trace.events()[0].facts.role, role, "{text}");
    }
}

#[test]
fn words_for_a_vote_are_understood() {
    for (text, votes) in [
        ("giving vote to S2", true),
        ("accept vote request from S2", true),
        ("votes for S2", true),
        ("vote for S2", true),
        ("vote granted: false, to S2", false),
        ("received votes from S2", false),
        ("asks S2 for votes", false),
        ("already voted for S0, refuses S2", false),
    ] {
        let trace = read(&format!("000100 VOTE S1 {text}\n"));
        assert_eq!(trace.events()[0].facts.vote.is_some(), votes, "{text}");
    }
}

#[test]
fn a_notice_names_a_line_with_unknown_words() {
    let (vote, crown) =
        ("000100 VOTE S0 votes for S1 at T1\n", "000101 LEAD S1 Takes the leadership at T1\n");
    let text = format!("000099 INFO S1 Counts its peers\n{vote}{crown}");
    let expected = [Notice::NotUnderstood(2, "S1 Takes the leadership at T1".to_owned())];
    assert_eq!(read(&text).notices, expected);
    assert_eq!(read(&format!("{text}phrase: takes leadership = leader")).notices, []);
    assert_eq!(read(vote).notices, []);
}

#[test]
fn three_dots_stand_for_any_text_in_a_phrase_without_holes() {
    let fits = |phrase: &str, line: &str| finder(&format!("{phrase} = leader")).unwrap()(line).is_some();
    assert!(fits("has won ... election", "S1 has won its third and last election"));
    assert!(fits("... has won|taken ... election ...", "S1 has taken the election"));
    assert!(!fits("has won ... election", "election: S1 has won nothing"), "the order counts");
    assert!(!fits("won ... won", "S1 has won"), "a word counts only once");
    assert!(fits("赢得...选举", "节点赢得了第三次选举") && !fits("选举...赢得", "节点赢得了第三次选举"));

    let log = "000100 VOTE S1 asks for votes in T2\n000200 LEAD S1 has carried its first ballot in T2\n";
    assert_eq!(leaders(&read(log)), [""; 0]);
    assert_eq!(leaders(&read(&format!("{log}phrase: has carried ... ballot = leader"))), ["S1"]);
}

#[test]
fn the_host_in_a_system_log_is_not_a_server_of_a_course() {
    let text =
        "2026-12-20T07:00:38+0000 node1 etcd[9]: 2026-12-20 07:00:38.1 I | raft: a1 became leader at term 2";
    let trace = open(&[Source { name: "journal", text }]).expect("it is a log of etcd");
    assert_eq!((trace.format, leaders(&trace)), (Format::Production, vec!["a1"]));
}
