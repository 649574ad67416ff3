//! Runs with the external manager that went wrong once.

use recraft_scenario::{parse, play};

/// The manager moves n7 and n9 from c3 to c6, although they have missed c4. When n4 comes back, it still is in c3.
/// The run names messages by their numbers, which belong to its edition.
const OLD_MEMBER: &str = r#"recraft scenario 1

edition 3
seed 13173066674563162913
cluster c1 of n1 n2 n3 n4 n5 n6 n7 n8 n9 with all keys
spares n10 n11
set window 2
set reads by lease
set pre-vote on
set latency 758us to 10.928ms, loss 7.9508%, duplication 0%

at 0s
load 5 clients, pausing 83.455ms

at 600ms
stop and split c1 into n1 n3 n5 n6 n8 with keys up to b | n2 n4 n7 n9 with keys from b

at 1.148729s
crash n4

at 1.160935s
duplicate m421

at 1.29807s
stop and merge c3 c2

at 2.263447s
delay m597 by 183.76ms

at 2.466532s
stop and split c4 into n1 n2 n3 n5 n8 with keys up to j | n4 n6 n7 n9 with keys from j

at 2.713279s
drop m668

at 3.437237s
stop and merge c6 c5 keeping n2 n4

at 4.322151s
drop m819

at 4.678573s
crash the manager

at 5.600318s
restart n4

at 6.035647s
crash n8

at 6.30559s
expect no violation
"#;

/// The nodes had voted in c3, and would vote there again in the same term.
#[test]
fn a_node_that_missed_a_merge_does_not_vote_in_its_old_cluster_again() {
    let report = play(&parse(OLD_MEMBER).expect("a scenario"));
    assert!(report.passed(), "{:?}", report.world.checks().first_violation());
}
