//! The line `data` beside start states, and the line that an invalid setup is blamed on.

use recraft_protocol::edition::Edition;
use recraft_protocol::types::NodeId;
use recraft_scenario::{parse, play};

const WITH_LEADER: &str = "recraft scenario 1
nodes 3
spares n4
data 800000 bytes
set bandwidth 100000 bytes per second
n1 starts as leader, with term 1, log 1
k1 puts x = 1
until everything is settled
add n4 to c1
expect not n4 has a snapshot for 5s
until n4 has a snapshot within 20s
";

#[test]
fn data_counts_when_a_node_starts_as_leader() {
    let scenario = parse(WITH_LEADER).unwrap();
    let report = play(&scenario);
    assert!(report.passed() && scenario.warnings.is_empty(), "{:?}", report.told);
    let logs: Vec<_> = scenario.setup.stage.values().map(|node| (node.log.len(), node.commit)).collect();
    assert_eq!(logs, [(81, 80), (80, 80), (80, 80)]);
}

#[test]
fn earlier_editions_start_such_a_cluster_without_its_data() {
    let without_data = parse(&WITH_LEADER.replace("data 800000 bytes", "edition 3")).unwrap().setup;
    let named = parse(&WITH_LEADER.replace("nodes 3", "edition 3\nnodes 3")).unwrap();
    let latest = parse(WITH_LEADER).unwrap();
    assert_eq!(named.setup, without_data);
    assert_eq!(latest.in_edition(Edition::RECOVERY).setup, without_data);
    assert_eq!(latest.clone().as_of(Edition::RECOVERY).setup, without_data);
    assert_eq!(named.in_edition(Edition::LATEST).setup, latest.setup);
}

#[test]
fn one_node_can_still_lag_behind_the_data() {
    let stage =
        parse("recraft scenario 1\nnodes 3\ndata 50000 bytes\nn3 starts with term 1").unwrap().setup.stage;
    assert_eq!((stage[&NodeId(1)].log.len(), stage[&NodeId(3)].log.len()), (5, 0));
}

#[test]
fn data_without_room_in_the_logs_gets_a_warning() {
    let scenario = parse(&WITH_LEADER.replace("800000", "10000000")).unwrap();
    assert!(matches!(&scenario.warnings[..], [warning] if warning.line == 4), "{:?}", scenario.warnings);
}

#[test]
fn an_invalid_setup_is_blamed_on_its_own_line() {
    for (setup, line) in [
        ("nodes 1000\nspares n1001", 2),
        ("nodes 0", 2),
        ("nodes 3\nspares n4 to n200", 3),
        ("nodes 3\nspares n2", 3),
        ("nodes 3\ncluster c2 of n4", 3),
        ("nodes 3\nset heartbeat 0ms\nset latency 1ms to 2ms", 3),
        ("nodes 3\nset heartbeat 9ms\nset latency 5ms to 1ms", 4),
    ] {
        let errors = parse(&format!("recraft scenario 1\n{setup}\nset pre-vote on\ncrash n1")).unwrap_err();
        assert_eq!(errors[0].line, line, "{setup}: {}", errors[0]);
    }
}
