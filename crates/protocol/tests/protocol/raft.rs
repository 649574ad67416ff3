//! Plain Raft (Ongaro and Ousterhout, 2014). The stories in `crates/lab/scenario/tests/raft` test most of it.

use recraft_protocol::io::ClientResult;

use crate::harness::{Bench, n};

#[test]
fn a_follower_refuses_a_command_and_names_the_leader() {
    let mut bench = Bench::new(3, 0);
    bench.elect(1);
    bench.put(2, "a", "1");
    assert_eq!(bench.last_reply(), &ClientResult::NotLeader { leader: Some(n(1)) });
}

#[test]
fn a_single_node_becomes_leader_and_commits_alone() {
    let mut bench = Bench::new(1, 0);
    bench.elect(1);
    bench.put(1, "a", "1");
    assert!(matches!(bench.last_reply(), ClientResult::Applied { .. }));
}
