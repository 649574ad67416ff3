//! "The leader is X" is about the end of the log. It needs more than the last line that was understood.

use recraft_trace::Source;
use recraft_trace::rules::{broken, check, suspected};
use recraft_trace::words::answer::answer;

use crate::story::open;

/// The answer, with the numbers of lines as moments. Each line gets a time, one minute after the line before it.
fn said(lines: &[&str]) -> String {
    let timed = |(line, minute): (&&str, u32)| format!("2026-01-01 10:{minute:02}:00,000 {line}\n");
    let text: String = lines.iter().zip(0..).map(timed).collect();
    let trace =
        open(&[Source { name: "log", text: &text }]).unwrap_or_else(|unreadable| panic!("{unreadable}"));
    let findings = check(&trace);
    assert_eq!(broken(&findings).chain(suspected(&findings)).next(), None, "{text}");
    answer(&trace, &|event| format!("line {}", trace.events()[event].line.number)).join(" ")
}

fn expect(lines: &[&str], begin: &str) {
    let said = said(lines);
    assert!(said.starts_with(begin), "{lines:#?}\n{said}");
}

#[test]
fn later_lines_that_are_not_understood_are_shown() {
    let (leads, unknown) = ("a1 became leader at term 2", "a1 gives up its leadership");
    assert_eq!(
        said(&[leads, "raft.node: b2 elected leader a1 at term 2", unknown]),
        "a1 was the leader at line 2. 1 later line was not understood, so the leader may have changed: \
         “2026-01-01 10:02:00,000 a1 gives up its leadership”"
    );
    for harmless in [
        "compacted the store",
        "agent.leader: started routine",
        "request done leader-id=a1",
        r#"{"msg":"trace[7] put","steps":[]}"#,
    ] {
        assert_eq!(said(&[unknown, leads, harmless]), "The leader is a1, since line 2.");
    }
    let kafka =
        "INFO [RaftManager id=1] Completed transition to Leader(localId=1, epoch=8) from Candidate(epoch=8)";
    expect(&[kafka, "INFO [Partition orders-0 broker=1] is the leader of this partition"], "The leader is 1");
    expect(&[kafka, "INFO [RaftManager id=1] resigns"], "1 was the leader at line 1.");
}

#[test]
fn a_line_that_repeats_an_election_counts_only_if_it_comes_much_later() {
    let leads = "raft: Node at 10.0.0.1:8300 [Leader] entering Leader state";
    let repeats = "consul: New leader elected: two";
    expect(&[&format!("{leads}\n2026-01-01 10:00:00,900 {repeats}")], "The leader is 10.0.0.1:8300");
    expect(&[leads, repeats], "10.0.0.1:8300 was the leader at line 1.");
}

#[test]
fn a_leader_that_steps_down_leads_no_more() {
    let jraft = "Node <g/n:1> become leader of group, term=3, conf=n:1,n:2,n:3, oldConf=.";
    let zeebe = "[raft-server-2-system-partition-1] RaftServer{system-partition-1} - ";
    let ratis = "[s0@group-1-LeaderElection1] INFO Server:9 - s0@group-1: changes role from CANDIDATE to LEADER at term 2 for x";
    let kafka =
        "[RaftManager id=1] Completed transition to Leader(localId=1, epoch=8) from Candidate(epoch=8)";
    let rabbit = "<0.1.0> queue 'x' in vhost '/': ";
    for (leader, begins, ends) in [
        (
            "n:1",
            jraft,
            "Node <g/n:1> steps down when alive nodes don't satisfy quorum, term=3, deadNodes=n:2,n:3.",
        ),
        ("n:1", jraft, "onLeaderStop: status=Status[EHIGHERTERMRESPONSE<10008>: a higher term]."),
        ("n:1", jraft, "Node <g/n:1> shutdown, currTerm=3 state=STATE_LEADER."),
        ("2", &format!("{zeebe}Transitioning to LEADER"), &format!("{zeebe}Transitioning to INACTIVE")),
        (
            "2",
            &format!("{zeebe}Transitioning to LEADER"),
            &format!("{zeebe}Suspected network partition after 3 failures from 0, stepping down"),
        ),
        (
            "s0",
            ratis,
            "[s0@group-1-LeaderStateImpl] WARN - s0@group-1-LeaderStateImpl: Lost leadership on term: 2. Election timeout: 300ms.",
        ),
        (
            "s0",
            ratis,
            "INFO Server: s0@group-1: change Leader from s0 to null at term 3 for updateCurrentTerm",
        ),
        ("s0", ratis, "INFO Server: s0@group-1: shutdown"),
        (
            "1",
            kafka,
            "[RaftManager id=1] Did not receive fetch request from the majority of the voters within 3000ms.",
        ),
        (
            "this server",
            "Self is new JetStream cluster metadata leader",
            "JetStream cluster no metadata leader",
        ),
        ("this server", "raft_group0 - gaining leadership", "raft_group0 - losing leadership"),
        (
            "this server",
            "RaftInstance: Server is elected as leader for term 4",
            "RaftInstance: will yield the leadership of this node",
        ),
        (
            "this server",
            &format!("{rabbit}candidate -> leader in term: 3 machine version: 7"),
            &format!("{rabbit}leader saw heartbeat_rpc from {{x,b}} for term 4 abdicates term: 3!"),
        ),
    ] {
        expect(&[begins], &format!("The leader is {leader}, since line 1."));
        expect(&[begins, ends], &format!("No leader is known since line 2. The last one was {leader}."));
    }
}

#[test]
fn a_node_that_asks_for_votes_does_not_lead() {
    let follows = "raft.node: b2 elected leader a1 at term 6";
    let ignores = |vote: &str, from: &str| {
        format!(
            "b2 [logterm: 6, index: 9, vote: {vote}] ignored MsgPreVote from {from} [logterm: 6, index: 9] at term 6: lease is not expired"
        )
    };
    let rejects = |term| {
        format!(
            "b2 [logterm: 6, index: 9, vote: 0] rejected MsgVote from a1 [logterm: 5, index: 8] at term {term}"
        )
    };
    expect(&[follows, &rejects(7)], "No leader is known since line 2. The last one was a1.");
    expect(&[follows, &rejects(6)], "The leader is a1");
    expect(&[follows, &ignores("a1", "a1")], "No leader is known since line 2.");
    expect(&[&ignores("a1", "a1")], "No leader is known since line 1.");
    expect(&[&ignores("a1", "c3")], "The leader is probably a1.");
    expect(
        &["b2 became pre-candidate at term 6", &ignores("a1", "c3")],
        "Perhaps a1 still leads, but another node has asked",
    );
    expect(&[&ignores("0", "c3")], "This log does not show who was leader.");
}

#[test]
fn a_follower_without_a_leader_casts_doubt() {
    let ratis = |change| format!("INFO Server: om2@group-1: change Leader from {change} for x");
    expect(
        &[&ratis("null to om1 at term 4"), &ratis("om1 to null at term 5")],
        "Perhaps om1 still leads, but om2 has had no leader since line 2.",
    );
    let kafka = |state| format!("[RaftManager id=2] Completed transition to {state} from Other(epoch=1)");
    let follows = kafka("UnattachedState(epoch=8, leaderId=OptionalInt[3], votedKey=Optional.empty)");
    expect(&[&follows], "The leader is 3,");
    expect(
        &[&follows, &kafka("UnattachedState(epoch=9, leaderId=OptionalInt.empty)")],
        "The last known leader was 3. 2 has been in a later term since line 2.",
    );
    for complaint in ["agent: failed to sync: No cluster leader", "a1 no leader at term 3; dropping proposal"]
    {
        expect(&[complaint], "No node became leader, as far as this log shows.");
    }
    expect(
        &["a1 became leader at term 2", "b2 is lonely\nphrase: {me} is lonely = has no leader"],
        "Perhaps a1 still leads, but b2",
    );
}

#[test]
fn only_a_name_can_be_a_leader() {
    for name in ["from=10.0.0.2:8300", "Optional[3", "null", "--"] {
        expect(
            &[&format!("raft: rejecting vote request since we have a leader: {name}")],
            "This log does not show",
        );
    }
    expect(
        &["raft: rejecting vote request since we have a leader: [::1]:8300"],
        "The leader is probably [::1]:8300.",
    );
    expect(
        &["INFO x - 10.0.0.1:9872@group-1: changes role from CANDIDATE to LEADER at term 2 for x"],
        "The leader is 10.0.0.1:9872,",
    );
}

#[test]
fn a_node_can_grant_a_vote_and_a_pre_vote_in_one_term() {
    let grants = |candidate, is_pre_vote| {
        format!(
            "[RaftManager id=2] Vote request VoteRequestData(topics=[TopicData(partitions=[PartitionData(replicaEpoch=8, \
             replicaId={candidate}, preVote={is_pre_vote})])]) with epoch 8 is granted\n"
        )
    };
    said(&[&grants(3, false), &grants(1, true)]);
    let twice = open(&[Source { name: "log", text: &(grants(3, false) + &grants(1, false)) }]).unwrap();
    assert!(broken(&check(&twice)).next().is_some());
}

#[test]
fn a_candidate_has_the_term_of_its_election() {
    for text in [
        "Node <g/n:1> start vote and grant vote self, term=3.",
        "a@g: changes role from FOLLOWER to CANDIDATE at term 3 for x\na@g-LeaderElection1 ELECTION round 0: submit vote requests at term 4 for x",
    ] {
        let trace = open(&[Source { name: "log", text }]).unwrap();
        let elections = trace.elections();
        let terms: Vec<_> = elections.iter().map(|election| election.term.map(|term| term.term)).collect();
        assert_eq!(terms, [Some(4)], "{text}");
    }
}

#[test]
fn one_paste_can_continue_with_another_server() {
    let lines = [
        "raft: entering leader state: leader=\"Node at 10.0.0.1:8300 [Leader]\" term=2",
        "raft: heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:8300",
        "raft: election won: term=3 tally=2",
        "raft: entering leader state: leader=\"Node at 10.0.0.2:8300 [Leader]\"",
    ];
    expect(&lines[..3], "The leader is another server, since line 3. The leader changed once.");
    // With two names in the file, a line without a name can be from either server.
    expect(&lines, "The leader is 10.0.0.2:8300, since line 4. The leader changed once.");
}

#[test]
fn a_lost_log_and_members_without_an_answer_are_named() {
    let lost = said(&[
        "a1 [term: 1] received a MsgHeartbeat message with higher term from b2 [term: 9]",
        "panic: tocommit(40) is out of range [lastIndex(3)]",
    ]);
    assert!(lost.starts_with("b2 was the leader at") && lost.contains("it has lost entries"), "{lost}");
    let silent = said(&[
        "raft: Node at 10.0.0.1:4002 [Candidate] entering Candidate state",
        "raft: Failed to make RequestVote RPC to 10.0.0.1:4004: dial tcp: refused",
        "raft: failed to make requestVote RPC: target=\"{Voter c 10.0.0.1:4006}\" error=EOF",
    ]);
    assert!(silent.contains("10.0.0.1:4002 gets no response from 10.0.0.1:4004, 10.0.0.1:4006."), "{silent}");
}
