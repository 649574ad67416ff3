//! A world with commands, which these tests and those of the picture use.

use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::{Command, Part};
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

pub(crate) struct Run {
    pub(crate) world: World,
}

impl Run {
    pub(crate) fn of(setup: Setup) -> Self {
        Self { world: World::new(setup) }
    }

    pub(crate) fn nodes(count: u32) -> Self {
        Self::of(Setup::one_cluster(count, 7))
    }

    /// A cluster that has elected a leader.
    pub(crate) fn with_leader(count: u32) -> Self {
        let mut run = Self::nodes(count);
        run.until(|world| leader(world, 1).is_some());
        run
    }

    pub(crate) fn command(&mut self, command: Command) {
        self.world.command(command).expect("a command that can be carried out");
    }

    pub(crate) fn run_ms(&mut self, ms: u64) {
        self.world.run_until(self.world.now_us() + ms * 1000);
    }

    /// Steps until the condition is true. One minute of simulated time must be enough.
    pub(crate) fn until(&mut self, condition: impl Fn(&World) -> bool) {
        let end = self.world.now_us() + 60_000_000;
        while !condition(&self.world) {
            assert!(self.world.step() && self.world.now_us() < end, "it never came to pass");
        }
    }
}

pub(crate) fn leader(world: &World, cluster: u32) -> Option<NodeId> {
    world.cluster(ClusterId(cluster))?.leader
}

/// Splits nine nodes into three clusters of three nodes, as in Figure 3 of the paper.
pub(crate) fn split_into_thirds() -> Command {
    let part = |members, start, end| Part { members, ranges: KeyRanges::of([KeyRange::new(start, end)]) };
    Command::Split {
        cluster: ClusterId(1),
        into: vec![
            part(NodeSet::from([1, 2, 3]), "", "h"),
            part(NodeSet::from([4, 5, 6]), "h", "p"),
            part(NodeSet::from([7, 8, 9]), "p", ""),
        ],
    }
}

/// Three clusters with three nodes each. Each cluster has a leader.
pub(crate) fn three_clusters() -> Run {
    let mut run = Run::with_leader(9);
    run.run_ms(200);
    run.command(split_into_thirds());
    run.until(|world| {
        let clusters = world.clusters();
        clusters.len() == 3 && clusters.iter().all(|cluster| cluster.leader.is_some())
    });
    run.run_ms(300);
    run
}
