//! Forced recoveries at random moments of random runs. `crates/lab/scenario/tests/scenario/recovery.rs` has the single cases.

use recraft_checks::{Contradiction, RecoveryBlame};
use recraft_protocol::types::{ClusterId, NodeSet};
use recraft_search::explore::Campaign;
use recraft_sim::command::Command;
use recraft_sim::environment::Change;
use recraft_sim::rng::Rng;
use recraft_sim::run::Run;
use recraft_sim::setup::NetworkSetup;
use recraft_sim::world::World;

use crate::stage::{SECOND, order};

struct Recovery {
    world: World,
    cluster: ClusterId,
    survivors: NodeSet,
    /// Whether an excluded node knows a later term than some survivor. Then the survivors may use this term again.
    may_reuse_term: bool,
    /// Whether the survivors lack a committed entry.
    lacks_entries: bool,
}

fn crash(world: &mut World, nodes: &NodeSet) {
    for node in nodes.iter() {
        let _ = world.command(Command::Crash { node });
    }
}

/// Stops all nodes in the middle of a run, and forces some of them as members. `None` if the world refuses that.
fn recover(run: &Run, rng: &mut Rng) -> Option<Recovery> {
    let mut world = World::new(run.setup.clone());
    for timed in &run.commands[..rng.below(run.commands.len() as u64) as usize] {
        world.run_until(timed.at_us);
        let _ = world.command(timed.command.clone());
    }
    let _ = world.command(Command::Release);
    order(&mut world, Command::Heal);
    order(&mut world, Command::SetNetwork { network: NetworkSetup::default() });
    // Slow disks and links can prevent every election.
    order(&mut world, Command::SetEnvironment { change: Change::Usual });
    let view = rng.pick(&world.clusters())?.clone();
    let cluster = view.cluster;
    let survivors: NodeSet = view.nodes.iter().filter(|_| rng.below(3) == 0).collect();
    // In half of the runs, the survivors miss a second of writes.
    if rng.below(2) == 0 {
        crash(&mut world, &survivors);
        order(&mut world, Command::Load { clients: 3, pause_us: 20_000 });
        world.run_until(world.now_us() + SECOND);
    }
    let everyone = world.everyone();
    crash(&mut world, &everyone);
    let view = world.cluster(cluster)?;
    let lacks_entries = !world.complete_nodes(cluster).any(|node| survivors.contains(node.id()));
    let may_reuse_term =
        survivors.iter().any(|node| world.server(node).unwrap().durable().at.term < view.term);
    world.command(Command::ForceMembers { cluster, members: survivors.clone() }).ok()?;
    Some(Recovery { world, cluster, survivors, may_reuse_term, lacks_entries })
}

#[test]
#[ignore = "slow"]
fn the_survivors_always_commit_again_and_only_the_recovery_does_harm() {
    let campaign = Campaign::new(97, 200);
    let mut harmless = 0;
    let mut lossy = 0;
    for nth in 0..campaign.runs {
        let Some(recovery) = recover(&campaign.explore(nth).run, &mut Rng::new(nth)) else { continue };
        let Recovery { mut world, cluster, survivors, may_reuse_term, lacks_entries } = recovery;
        let committed = world.committed_up_to(cluster);
        for node in survivors.iter() {
            order(&mut world, Command::Restart { node });
        }
        world.run_until(world.now_us() + 5 * SECOND);
        assert!(world.committed_up_to(cluster) > committed, "run {nth}");
        assert_eq!(world.cluster(cluster).unwrap().configuration.members, survivors, "run {nth}");
        if !may_reuse_term {
            for violation in world.checks().violations() {
                let is_lost_data = matches!(
                    *violation.what,
                    Contradiction::LostInRecovery { .. }
                        | Contradiction::Unexplained { .. }
                        | Contradiction::NotCommitted { .. }
                );
                assert!(lacks_entries && is_lost_data, "run {nth}: {violation:?}");
            }
        }
        match world.checks().first_violation() {
            Some(_) => lossy += 1,
            None => harmless += 1,
        }

        for node in world.everyone().iter() {
            let _ = world.command(Command::Restart { node });
        }
        world.run_until(world.now_us() + 2 * SECOND);
        assert!(world.flights().count() < 2_000, "run {nth}");
        let blames: Vec<Option<RecoveryBlame>> = world.checks().violations().map(|it| it.recovery).collect();
        assert!(!blames.contains(&None), "run {nth}");
    }
    assert!(harmless > 30 && lossy > 3, "{harmless} were harmless, and {lossy} were not");
}
