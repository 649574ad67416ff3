//! The question that people have about a server log: who was leader when, when was there none, and why.

use recraft_trace::rules::{broken, check, suspected};
use recraft_trace::words::answer::answer;
use recraft_trace::words::leaders::{self, Period};
use recraft_trace::{Length, Source, Trace, plain};

use crate::story::open;

fn read(files: &[&str]) -> Trace {
    let texts: Vec<String> = files.iter().map(|text| plain(text.as_bytes().to_vec())).collect();
    let names = ["one.log", "two.log"];
    let sources: Vec<Source<'_>> =
        names.iter().zip(&texts).map(|(name, text)| Source { name, text }).collect();
    open(&sources).unwrap_or_else(|unreadable| panic!("{unreadable}"))
}

/// The leaders and the times without one, in words. No rule may be called broken.
fn story(files: &[&str]) -> Vec<String> {
    let trace = read(files);
    let findings = check(&trace);
    assert_eq!(broken(&findings).chain(suspected(&findings)).next(), None, "{files:?}");
    let one = |(_, period)| match period {
        Period::Leader(election, node) => {
            let why = election.replaced.map(|(old, reason)| leaders::reason(trace.name(old), reason));
            let why = why.map_or_default(|why| format!(": {why}"));
            leaders::leader(&trace, election, node) + &why
        }
        Period::Rival(election, node) => leaders::also_leads(&trace, node, election.term),
        Period::NoLeader(gap) => leaders::no_leader(&trace, gap),
    };
    leaders::periods(&trace).into_iter().map(one).collect()
}

/// The answer for somebody who is called at night. Moments are the numbers of events.
fn said(files: &[&str]) -> Vec<String> {
    let trace = read(files);
    answer(&trace, &|event| format!("event {event}"))
}

#[test]
fn a_follower_can_name_the_leader() {
    let etcd = "2026-01-01 10:00:00.1 I | raft: raft.node: b2 elected leader a1 at term 30\n";
    assert_eq!(story(&[etcd]), ["a1 leads term 30"]);
    let kafka = "[2026-01-01 10:00:00,100] INFO [RaftManager id=2] Completed transition to FollowerState(epoch=8, leader=3, voters=[1, 2, 3]) from Unattached(epoch=8)\n";
    assert_eq!(story(&[kafka]), ["3 leads term 8"]);
}

#[test]
fn a_leader_needs_no_term() {
    let consul =
        "    2026/01/01 10:00:00 [INFO] raft: Node at 10.0.0.1:8300 [Leader] entering Leader state\n";
    assert_eq!(story(&[consul]), ["10.0.0.1:8300 leads"]);
    assert_eq!(story(&["000200 VOTE S1 become leader\n"]), ["S1 leads"]);
}

#[test]
fn a_cluster_that_never_gets_a_leader_has_none() {
    let log = "\
2026-01-01T10:00:00.0Z a1 became pre-candidate at term 1
2026-01-01T10:00:02.0Z a1 became pre-candidate at term 1
";
    assert_eq!(story(&[log]), ["no known leader until the end of the log"]);
    let trace = read(&[log]);
    let gaps = trace.gaps();
    let why = leaders::no_progress(&trace, &gaps[0]);
    assert_eq!(why.as_deref(), Some("2 elections were started, and no node won."));
}

#[test]
fn the_line_that_ends_the_time_of_a_leader_names_it() {
    let end = "no known leader until the end of the log";
    let stepped_down = "\
2026-01-01 10:00:00.1 W | raft: a1 stepped down to follower since quorum is not active
2026-01-01 10:00:00.1 I | raft: a1 became follower at term 2
2026-01-01 10:00:00.1 I | raft: raft.node: a1 lost leader a1 at term 2
";
    assert_eq!(story(&[stepped_down]), ["a1 leads term 2 until here", end]);
    let resigned = "[2026-01-01 10:00:00,100] INFO [RaftManager id=0] Completed transition to ResignedState(localId=0, epoch=8, voters=[0, 1, 2]) from Leader(localId=0, epoch=8)\n";
    assert_eq!(story(&[resigned]), ["0 leads term 8 until here", end]);
    // A follower does not know whether the leader still works.
    let lost = "\
2026-01-01 10:00:00.1 I | raft: a1 became candidate at term 9
2026-01-01 10:00:00.1 I | raft: raft.node: a1 lost leader b2 at term 9
";
    let doubt = "another node asks for votes, and the log does not show whether the leader still works";
    assert_eq!(story(&[lost]), ["b2 leads, until a1 misses it", doubt]);
    let between = "\
2026-01-01 10:00:00.1 I | raft: raft.node: a1 elected leader b2 at term 2
2026-01-01 12:00:00.1 I | raft: raft.node: a1 lost leader c3 at term 9
2026-01-01 12:00:01.1 I | raft: raft.node: a1 elected leader b2 at term 9
";
    assert_eq!(
        story(&[between]),
        ["b2 leads term 2", "c3 leads, until a1 misses it", "a1 had no leader for 1.0 s", "b2 leads term 9"]
    );
}

#[test]
fn a_long_list_of_leaders_is_cut_in_the_middle() {
    let line = |second: u64, role: &str, term: u64| {
        let (minutes, seconds) = (second / 60, second % 60);
        format!("2026-01-01T10:{minutes:02}:{seconds:02}Z a1 became {role} at term {term}\n")
    };
    let pause = |term| if term == 50 { 9 } else { 1 };
    let log: String = (1..100_u64)
        .map(|term| {
            let begin = term * 10 + pause(term);
            line(term * 10, "follower", term) + &line(begin, "leader", term)
        })
        .collect();
    let trace = read(&[&log]);
    let all = leaders::periods(&trace);
    let (shown, left_out) = leaders::excerpt(all.clone());
    assert_eq!((shown.len(), left_out), (13, all.len() - 13));
    let Period::NoLeader(longest) = shown[4].1 else { panic!("{shown:?}") };
    assert_eq!(
        longest.length,
        Some(Length { min_us: 8_000_000, max_us: Some(10_000_000) }),
        "9 s, in whole seconds"
    );
}

#[test]
fn a_killed_process_leads_no_more() {
    for killed in [
        "-- Reboot --",
        "Jan 01 10:00:09 host systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL",
        "Jan 01 10:00:09 host kernel: Out of memory: Killed process 12 (etcd) total-vm:8400kB",
    ] {
        let log = format!("Jan 01 10:00:00 host etcd[12]: a1 became leader at term 2\n{killed}\n");
        assert_eq!(
            story(&[&log]),
            ["a1 leads term 2", "no known leader until the end of the log"],
            "{killed}"
        );
    }
}

#[test]
fn a_refusal_can_show_that_a_leader_works() {
    let log = "2026-01-01 10:00:00.1 I | raft: b2 [logterm: 3, index: 62, vote: a1] ignored MsgVote from c3 [logterm: 2, index: 42] at term 3: lease is not expired\n";
    assert_eq!(story(&[log]), ["a1 probably leads term 3"]);
}

#[test]
fn the_answer_names_what_the_log_complains_about() {
    let log = "\
2026-01-01 10:00:00.1 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 74.3ms)
2026-01-01 10:00:01.1 I | raft: a1 became candidate at term 9
2026-01-01 10:00:01.2 I | raft: a1 became leader at term 9
";
    assert_eq!(
        said(&[log]),
        ["The leader is a1, since event 2.", "The log complains about a slow disk or processor.",]
    );
}

#[test]
fn the_answer_names_the_machine_and_the_members_that_do_not_answer() {
    let log = "\
Jan 01 10:00:00 one etcd[12]: a1 became leader at term 2
Jan 01 10:00:05 one etcd[12]: a1 stepped down to follower since quorum is not active
Jan 01 10:00:05 one etcd[12]: a1 became follower at term 2
Jan 01 10:00:06 one etcd[12]: a1 became candidate at term 3
Jan 01 10:00:06 one etcd[12]: a1 [logterm: 2, index: 9] sent MsgVote request to b2 at term 3
Jan 01 10:00:06 one etcd[12]: a1 [logterm: 2, index: 9] sent MsgVote request to c3 at term 3
Jan 01 10:00:07 one etcd[12]: a1 received MsgVoteResp rejection from b2 at term 3
";
    assert_eq!(
        said(&[log]),
        [
            "No leader is known since event 1. The last one was one (a1).",
            "one (a1) gets no response from c3."
        ]
    );
}

#[test]
fn phrases_add_to_the_sentences_of_a_known_program() {
    let log = "2026-01-01T10:00:00Z a1 became leader at term 2\n2026-01-01T10:00:09Z a1 lost the crown\n";
    assert_eq!(story(&[log]), ["a1 leads term 2"]);
    let end = "no known leader until the end of the log";
    for phrase in ["lost the crown = follower", "{me} lost the ... = follower"] {
        let told = format!("{log}phrase: {phrase}\n");
        assert_eq!(story(&[&told]), ["a1 leads term 2", end], "{phrase}");
        let other = format!("phrase: {phrase}\n2026-01-01T10:00:00Z b2 became follower at term 2\n");
        assert_eq!(story(&[log, &other])[1], end, "it counts for all files");
    }
}

#[test]
fn a_server_that_is_cut_off_does_not_end_the_time_of_a_leader() {
    let log = "\
Apr 24 23:00:02 one consul[1]: raft: Node at 10.0.0.1:8300 [Leader] entering Leader state in term 21
Apr 24 23:22:24 two consul[2]: raft: Node at 10.0.0.2:8300 [Candidate] entering Candidate state in term 22
Apr 24 23:22:24 three consul[3]: raft: Rejecting vote request from 10.0.0.2:8300 since we have a leader: 10.0.0.1:8300
Apr 24 23:22:26 two consul[2]: raft: Node at 10.0.0.2:8300 [Candidate] entering Candidate state in term 23
";
    // Until its own timer runs out, a follower says the same about a leader that was killed.
    let doubt = "another node asks for votes, and the log does not show whether the leader still works";
    assert_eq!(story(&[log]), ["10.0.0.1:8300 leads term 21", doubt]);
    let later = "Apr 24 23:23:24 three consul[3]: raft: Rejecting vote request from 10.0.0.2:8300 since we have a leader: 10.0.0.1:8300\n";
    assert_eq!(story(&[&format!("{log}{later}")]), ["10.0.0.1:8300 leads term 21"]);
    let pre_vote = r#"
2026-01-01T10:00:00.5Z [INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader-address=10.0.0.2:8300
2026-01-01T10:09:20.0Z [INFO]  agent.server.raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=5
2026-01-01T10:09:20.1Z [INFO]  agent.server.raft: pre-vote campaign failed, waiting for election timeout: term=4 tally=1 refused=2 votesNeeded=2
2026-01-01T10:09:21.5Z [INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader-address=10.0.0.2:8300
"#;
    assert_eq!(story(&[pre_vote]), ["10.0.0.2:8300 leads"]);
}

#[test]
fn the_time_without_a_leader_begins_when_the_leader_stops() {
    let log = |level| {
        format!(
            "[2026/01/01 10:00:00.000 +08:00] [INFO] [raft.go:771] [\"a1 became leader at term 2\"]
[2026/01/01 10:00:01.000 +08:00] [{level}] [main.go:61] [\"bad version\"]
[2026/01/01 10:01:01.000 +08:00] [INFO] [raft.go:706] [\"a1 became follower at term 2\"]
[2026/01/01 10:01:01.001 +08:00] [INFO] [raft.go:389] [\"newRaft a1 [peers: [a1], term: 2, commit: 20, applied: 0, lastindex: 20, lastterm: 2]\"]
[2026/01/01 10:01:05.000 +08:00] [INFO] [raft.go:771] [\"a1 became leader at term 3\"]
"
        )
    };
    let killed = story(&[&log("FATAL")]);
    assert_eq!(killed, ["a1 leads term 2", "no leader for 64.0 s", "a1 leads term 3: a1 had stopped"]);
    assert_eq!(story(&[&log("ERROR")])[1], "no leader for 4.0 s to 65.0 s");
}

#[test]
fn a_new_disk_begins_a_new_cluster() {
    let log = "\
2026-01-01T10:00:00Z a1 became leader at term 6
2026-01-01T10:00:00Z b2 became follower at term 6
2026-01-01T11:00:00Z a1 became follower at term 0
2026-01-01T11:00:00Z newRaft a1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]
2026-01-01T11:00:00Z a1 became follower at term 1
2026-01-01T11:00:01Z a1 became leader at term 2
";
    assert_eq!(
        story(&[log]).last().map(String::as_str),
        Some("a1 leads term 2: a1 started again without its data")
    );
}

#[test]
fn the_order_of_files_does_not_matter() {
    let one = r#"2026-01-01T10:00:00.1Z [INFO]  nomad.raft: entering candidate state: node="Node at 10.0.0.1:4647 [Candidate]" term=5
2026-01-01T10:00:00.2Z [INFO]  nomad.raft: entering leader state: leader="Node at 10.0.0.1:4647 [Leader]"
2026-01-01T10:00:00.5Z [INFO]  nomad.raft: entering follower state: follower="Node at 10.0.0.1:4647 [Follower]" leader=
"#;
    let two = r#"2026-01-01T10:00:00.7Z [INFO]  nomad.raft: entering candidate state: node="Node at 10.0.0.2:4647 [Candidate]" term=6
2026-01-01T10:00:00.8Z [INFO]  nomad.raft: entering leader state: leader="Node at 10.0.0.2:4647 [Leader]"
"#;
    let expected = ["10.0.0.1:4647 leads term 5", "no leader for 300 ms", "10.0.0.2:4647 leads term 6"];
    assert_eq!(story(&[one, two]), expected);
    assert_eq!(story(&[two, one]), expected);
    assert_eq!(story(&[&(two.to_owned() + one)]), expected, "both in one file");
}

#[test]
fn the_times_of_a_log_are_in_order() {
    let new_year = "\
Dec 31 23:59:59 host consul[1]: raft: Node at 10.0.0.1:8300 [Leader] entering Leader state in term 21
Jan 01 00:00:03 host consul[1]: raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state in term 22
Jan 01 00:00:04 host consul[1]: raft: Node at 10.0.0.1:8300 [Leader] entering Leader state in term 22
";
    let expected =
        ["10.0.0.1:8300 leads term 21", "no leader for at most 2.0 s", "10.0.0.1:8300 leads term 22"];
    assert_eq!(story(&[new_year]), expected);
    let cut_off = "\
Mar 16 20:31:00 host k3s[1]: {\"ts\":\"2026-03-16T20:31:00.1-0700\",\"msg\":\"a1 became leader at term 5\"}
Mar 16 20:31:00 host k3s[1]: {\"ts\":\"2026-03-16T20:31:00.1-0700\",\"msg\":\"a1 became follower at term 6\"}
Mar 16 20:31:00 host k3s[1]: {\"ts\":\"
";
    assert_eq!(story(&[cut_off]), ["a1 leads term 5", "no known leader until the end of the log"]);
}

#[test]
fn the_names_of_nodes_can_be_ambiguous() {
    let pods = r#"[pod/vault-0/vault] 2026-01-16T18:06:00.8Z [INFO]  storage.raft: entering candidate state: node="Node at [::]:8201 [Candidate]" term=7
[pod/vault-1/vault] 2026-01-16T18:06:05.4Z [INFO]  storage.raft: entering candidate state: node="Node at [::]:8201 [Candidate]" term=5
[pod/vault-1/vault] 2026-01-16T18:06:05.5Z [INFO]  storage.raft: entering leader state: leader="Node at [::]:8201 [Leader]"
"#;
    assert_eq!(story(&[pods])[1], "vault-1 leads term 5");
    let groups = "\
zero1     | I0325 20:01:55.563296      16 log.go:34] 1 became leader at term 3
alpha1    | I0325 20:01:56.300339      17 log.go:34] 1 became follower at term 2
alpha1    | I0325 20:01:57.400339      17 log.go:34] 1 became leader at term 3
alpha2    | I0325 20:01:57.900339      17 log.go:34] 2 became follower at term 3
";
    assert_eq!(story(&[groups]), ["zero1 leads term 3", "alpha1 leads term 3"]);
    let trace = read(&[groups]);
    assert_eq!((trace.nodes().len(), trace.clusters().len()), (3, 2));
    let regions = "\
2026/02/24 16:25:58.779 raft.rs:783: [INFO] [region 2] 3 became leader at term 9
2026/02/24 16:25:58.781 raft.rs:783: [INFO] [region 16] 17 became leader at term 9
";
    assert_eq!(story(&[regions]), ["3 leads term 9", "17 leads term 9"]);
}

#[test]
fn a_server_of_nats_is_the_same_node_in_each_file() {
    let one = "\
[7] 2026/03/02 08:32:08.1 [DBG] RAFT [AAAA - _meta_] Sending out voteRequest {term:11 lastTerm:9 lastIndex:151 candidate:AAAA reply:}
[7] 2026/03/02 08:32:08.3 [DBG] RAFT [AAAA - _meta_] Switching to leader
[7] 2026/03/02 08:32:09.1 [DBG] RAFT [AAAA - S-R3F-x] Switching to follower
";
    let two = "[8] 2026/03/02 08:32:08.2 [DBG] RAFT [BBBB - _meta_] Received a voteRequest &{term:11 lastTerm:9 lastIndex:151 candidate:AAAA reply:x}\n";
    assert_eq!(story(&[one, two]), ["AAAA _meta_ leads term 11"]);
    assert_eq!(read(&[one, two]).nodes().len(), 3);
}

#[test]
fn the_members_of_a_region_of_tikv_are_known() {
    let log = r#"[2026/07/09 16:25:23.107 +08:00] [INFO] [raft.rs:2660] ["switched to configuration"] [config="Configuration { voters: Configuration { incoming: Configuration { voters: {4, 5, 6} }, outgoing: Configuration { voters: {} } }, learners: {7}, learners_next: {}, auto_leave: false }"] [raft_id=4] [region_id=2]
"#;
    let trace = read(&[log]);
    let config = trace.state(0).nodes[0].config.clone().expect("the members are known");
    assert_eq!((config.voters.len(), config.outgoing.len(), config.learners.len()), (3, 0, 1));
}

#[test]
fn a_log_can_be_inside_another_file() {
    let line = "2026-01-01 10:00:00.1 I | raft: a1 became leader at term 7";
    let object = serde_json::json!([{ "line": line, "fields": { "pod": "etcd-0" } }]);
    for text in [
        serde_json::to_string_pretty(&object).expect("it is JSON"),
        object.to_string(),
        format!("<html><body><pre>{line}\n</pre></body></html>"),
        line.replace(' ', "\u{a0}"),
        format!("{}\n{}\n", &line[..50], &line[50..]),
        r#"{"__REALTIME_TIMESTAMP":"1772440328109000","MESSAGE":"a1 became leader at term 7"}"#.to_owned(),
    ] {
        assert_eq!(story(&[&text]), ["a1 leads term 7"], "{text}");
    }
}

#[test]
fn a_leader_can_lose_its_majority() {
    let log = r#"
2026-01-01T10:00:00.0Z [INFO]  agent.server.raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"
2026-01-01T10:10:00.0Z [WARN]  agent.server.raft: failed to contact quorum of nodes, stepping down
2026-01-01T10:10:00.0Z [INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader-address= leader-id=
2026-01-01T10:10:10.0Z [INFO]  agent.server.raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=6
2026-01-01T10:10:10.0Z [INFO]  agent.server.raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"
"#;
    let why = "10.0.0.1:8300 leads term 6: a majority did not respond to 10.0.0.1:8300";
    assert_eq!(story(&[log]), ["10.0.0.1:8300 leads", "no leader for 10.0 s", why]);
}

#[test]
fn a_follower_can_log_that_it_has_lost_its_leader() {
    let log = "\
2026-01-01 10:00:00.0 I | raft: raft.node: a1 elected leader b2 at term 6
2026-01-01 10:01:00.0 I | raft: raft.node: a1 lost leader b2 at term 7
2026-01-01 10:01:10.0 I | raft: raft.node: a1 elected leader c3 at term 7
2026-01-01 10:02:00.0 I | raft: raft.node: a1 changed leader from c3 to b2 at term 8
";
    let expected = ["b2 leads term 6", "a1 had no leader for 10.0 s", "c3 leads term 7", "b2 leads term 8"];
    assert_eq!(story(&[log]), expected);
}

#[test]
fn other_programs_log_their_leaders_too() {
    for (log, leader) in [
        (
            "2026-01-01 10:00:00.1+00:00 [notice] <0.1.0> queue 'x' in vhost '/': candidate -> leader in term: 3 machine version: 7\n",
            "this server leads term 3",
        ),
        (
            "INFO  2026-01-01 00:54:53,562 [shard 0:rs  ] raft - [group_id:4, {kafka/x/0}] vote_stm.cc:443 - became the leader term: 1\n",
            "this server leads term 1",
        ),
        (
            "2026.01.01 10:00:00.1 <Information> RaftInstance: [VOTE INIT] my id 5, my role candidate, term 2, log idx 3\n2026.01.01 10:00:00.2 <Information> RaftInstance: [BECOME LEADER] appended new config at 5\n",
            "5 leads term 2",
        ),
        (
            "[1] 2026/01/01 17:02:55.861398 [INF] Self is new JetStream cluster metadata leader\n",
            "this server leads",
        ),
    ] {
        assert_eq!(story(&[log]), [leader], "{log}");
    }
}

#[test]
fn the_leaders_of_openraft_come_from_its_votes() {
    let at = |second: u32, text: &str| {
        format!("2026-01-01T10:00:0{second}.100000Z  INFO openraft::engine::handler::vote_handler: {text}\n")
    };
    let one = [
        at(0, "vote is changing from <T0-N0:-> to <T1-N1:->"),
        at(1, "become leader id=1"),
        at(5, "vote is changing from <T1-N1:Q> to <T2-N2:->"),
        at(5, "quit leader id=1"),
    ];
    let two = [
        at(0, "vote is changing from <T0-N0:-> to <T1-N1:->"),
        at(5, "vote is changing from <T1-N1:Q> to <T2-N2:->"),
        at(6, "become leader id=2"),
    ];
    assert_eq!(
        story(&[&one.concat(), &two.concat()]),
        ["1 leads term 1", "no leader for 1.0 s", "2 leads term 2"]
    );
    let in_span = "2026-01-01T10:00:00.1Z  INFO RaftCore{id=3 cluster=foo}:main: openraft::engine: vote is changing from <T1-N1:-> to <T4-N7:Q>\n";
    assert_eq!(story(&[in_span]), ["7 leads term 4"]);
}

#[test]
fn the_leaders_of_scylladb_have_the_term_of_their_election() {
    let id = "c3a1f0de-0000-4000-8000-000000000001";
    let log = format!(
        "\
TRACE 2026-01-01 10:00:00,100 [shard 0:main] raft - {id} [term: 3, index: 5, last log term: 2, prevote] sent vote request to b2
TRACE 2026-01-01 10:00:00,200 [shard 0:main] raft - {id} [term: 3, index: 5, last log term: 2] sent vote request to b2
TRACE 2026-01-01 10:00:00,300 [shard 0:main] raft - fsm::become_leader() {id} stable index: 5 last index: 6
"
    );
    assert_eq!(story(&[&log]), [format!("{id} leads term 3")]);
}

#[test]
fn one_file_can_contain_two_clusters() {
    let log =
        "2026-01-01T10:00:00Z a1 became leader at term 2\n2026-01-01T10:00:01Z b2 became leader at term 2\n";
    let votes = "2026-01-01T10:00:00Z a1 received MsgVoteResp from b2 at term 1\n";
    let is_broken = |text: &str| broken(&check(&read(&[text]))).next().is_some();
    assert!(!is_broken(log), "nothing shows that they belong together");
    assert!(is_broken(&format!("{votes}{log}")));
}

#[test]
fn a_shard_of_dragonboat_is_a_cluster() {
    let log = "\
2026-01-01 10:00:00.100000 I | raft: [f-idx:1,l-idx:3,logterm:1,commit:3,applied:3] [00128:00001] term 2 became a candidate
2026-01-01 10:00:00.200000 I | raft: [f-idx:1,l-idx:4,logterm:2,commit:3,applied:3] [00128:00001] term 2 became the leader
2026-01-01 10:00:07.200000 W | raft: [f-idx:1,l-idx:4,logterm:2,commit:3,applied:3] [00128:00001] term 2 stepped down, no longer has quorum
2026-01-01 10:00:07.200100 I | raft: [f-idx:1,l-idx:4,logterm:2,commit:3,applied:3] [00128:00001] term 2 became a follower
2026-01-01 10:00:09.200000 I | raft: [f-idx:1,l-idx:5,logterm:3,commit:3,applied:3] [00128:00002] term 3 became the leader
";
    assert_eq!(
        story(&[log]),
        ["1 leads term 2", "no leader for 2.0 s", "2 leads term 3: a majority did not respond to 1"]
    );
}

#[test]
fn a_second_leader_of_a_term_is_a_line_of_its_own() {
    let log = "\
2026-01-01T10:00:00.1Z a1 became leader at term 2
2026-01-01T10:00:01.1Z b2 became leader at term 2
";
    let trace = read(&[log]);
    assert_eq!(said(&[log])[0], "The log shows several leaders at once in term 2.");
    let periods = leaders::periods(&trace);
    assert!(matches!(periods[..], [(0, Period::Leader(..)), (1, Period::Rival(..))]), "{periods:?}");
}

/// Why no node won, in the log of a course with three servers.
fn obstacle(lines: &str) -> String {
    let trace = read(&[lines]);
    let gaps = trace.gaps();
    leaders::no_progress(&trace, &gaps[0]).unwrap()
}

#[test]
fn the_obstacle_of_an_election_is_named_with_what_to_check() {
    let asks = "\
000100 VOTE S1 Converting to Candidate, calling election T:1
000101 VOTE S1 -> S0 Sending Vote Request
000101 VOTE S1 -> S2 Sending Vote Request
";
    let counts =
        obstacle(&format!("{asks}000120 VOTE S1 <- S0 Got vote at T1\n000300 TIMR S1 Waiting at T1\n"));
    assert!(
        counts.contains("S1 got the votes of a majority in term 1, but did not become leader."),
        "{counts}"
    );
    let waits = obstacle(&format!("{asks}030200 TIMR S1 Still waiting at T1\n"));
    assert!(waits.contains("S1 did not win, and did not start another election."), "{waits}");
    let short = obstacle(&format!("{asks}000300 TIMR S1 Waiting at T1\n"));
    assert!(!short.contains("another election"), "the log ends too early to say this: {short}");
}

#[test]
fn a_slow_request_does_not_show_a_slow_disk() {
    let log = "\
Jan 01 10:00:00 one etcd[12]: a1 became leader at term 2
Jan 01 10:00:01 one etcd[12]: read-only range request with result \"error:etcdserver: leader changed\" took too long (2s) to execute
";
    assert_eq!(said(&[log]), ["The leader is one (a1), since event 0."]);
}
