//! The random decisions before a run: its nodes, its network, its extensions and its possible faults.

use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::settings::{Delay, Extensions, MembershipScheme, Reads, Settings};
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::rng::Rng;
use recraft_sim::setup::{ClusterSetup, NetworkSetup, Setup};
use recraft_sim::world::Load;

use crate::explore::knobs::Knobs;
use crate::explore::random_action::RandomAction;
use crate::explore::surroundings::Surroundings;

#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub(super) setup: Setup,
    pub(super) load: Load,
    /// How long the stormy phase lasts, in microseconds.
    pub(super) storm_us: u64,
    /// The longest pause between two actions, in microseconds.
    pub(super) pause_us: u64,
    /// The maximum percentage of nodes that are down at the same time.
    pub(super) down_percent: u64,
    actions: Vec<(RandomAction, u64)>,
    /// Whether the clusters must keep going while nodes are away or gone.
    pub(super) keeps_going: bool,
    /// The generator for regions, links and disks, if the run has them.
    pub(super) surroundings: Option<Surroundings>,
}

impl Plan {
    pub(super) fn draw(knobs: &Knobs, rng: &mut Rng) -> Self {
        let on = |(action, weight): (&RandomAction, &u64)| (*action, *weight);
        let actions = knobs.weights.iter().map(on);
        let actions =
            actions.filter(|(action, _)| !action.may_be_off() || rng.percent(knobs.action_percent)).collect();
        let network = draw_network(knobs, rng);
        let settings = Settings {
            extensions: knobs.extensions.unwrap_or_else(|| draw_extensions(knobs.extension_percent, rng)),
            mistakes: knobs.mistakes,
            ..Settings::default()
        };
        let clients = knobs.clients.draw(rng) as u32;
        let edition = knobs.edition.unwrap_or_default();
        let mut setup = Setup { edition, settings, chance: knobs.chance, ..draw_setup(knobs, rng, network) };
        // These decisions have their own generator. So all others stay the same as before.
        let mut lasting = Rng::new(!setup.seed);
        if lasting.percent(knobs.slow_percent) {
            setup.network.bytes_per_second = Some(knobs.bytes_per_second.draw(&mut lasting));
        }
        if knobs.disks_and_leases {
            setup.settings.extensions.reads = Reads::Lease;
        }
        Self {
            surroundings: Surroundings::draw(knobs, setup.seed),
            keeps_going: lasting.percent(knobs.keep_going_percent),
            setup,
            load: Load { clients, pause_us: knobs.client_pause_us.draw(rng) },
            storm_us: knobs.storm_us.draw(rng),
            pause_us: knobs.pause_us.draw(rng),
            down_percent: knobs.down_percent.draw(rng),
            actions,
        }
    }

    /// A plan for a run that already exists.
    pub(super) fn of_actions(setup: Setup, actions: Vec<(RandomAction, u64)>) -> Self {
        Self {
            setup,
            load: Load::default(),
            storm_us: 5_000_000,
            pause_us: 900_000,
            down_percent: 50,
            actions,
            keeps_going: false,
            surroundings: None,
        }
    }

    pub(super) fn next_deed(&self, rng: &mut Rng) -> Option<RandomAction> {
        let total: u64 = self.actions.iter().map(|(_, weight)| weight).sum();
        let mut drawn = rng.below(total);
        for &(action, weight) in &self.actions {
            if drawn < weight {
                return Some(action);
            }
            drawn -= weight;
        }
        None
    }
}

fn draw_network(knobs: &Knobs, rng: &mut Rng) -> NetworkSetup {
    let min_us = knobs.latency_us.draw(rng);
    let max_us = min_us + knobs.latency_more_us.draw(rng);
    NetworkSetup {
        latency: Delay { min_us, max_us },
        loss_ppm: if rng.percent(knobs.lossy_percent) { knobs.loss_ppm.draw(rng) as u32 } else { 0 },
        duplication_ppm: if rng.percent(knobs.doubling_percent) {
            knobs.duplication_ppm.draw(rng) as u32
        } else {
            0
        },
        bytes_per_second: None,
    }
}

/// A random part of Raft's extensions. Sessions stay on, because a repeated command could take effect twice
/// without them.
fn draw_extensions(percent: u64, rng: &mut Rng) -> Extensions {
    let plain = Extensions::default();
    let mut on = || rng.percent(percent);
    let [fast_backup, window, batch, compacts, chunks] = std::array::from_fn(|_| on());
    let [reads, pre_vote, check_quorum, transfer, learners, membership] = std::array::from_fn(|_| on());
    Extensions {
        fast_backup,
        window: if window { rng.between(2, 8) as u32 } else { plain.window },
        batch: if batch { rng.between(1, 8) as u32 } else { plain.batch },
        compact_after: compacts.then(|| rng.between(1, 40) as u32),
        chunk: chunks.then(|| rng.between(1, 16) as u32),
        reads: match rng.below(2) {
            _ if !reads => Reads::ThroughLog,
            0 => Reads::ReadIndex,
            _ => Reads::Lease,
        },
        pre_vote,
        check_quorum,
        transfer,
        learners,
        membership: match rng.below(3) {
            0 if membership => MembershipScheme::OneAtATime,
            1 if membership => MembershipScheme::Joint,
            _ => MembershipScheme::ReCraft,
        },
        ..plain
    }
}

/// A setup with one to three clusters and some spare nodes. The clusters have neighbouring key ranges.
fn draw_setup(knobs: &Knobs, rng: &mut Rng, network: NetworkSetup) -> Setup {
    let size = knobs.members.draw(rng) as u32;
    let several = rng.percent(knobs.several_clusters_percent);
    let most = u64::from(size / 2).min(knobs.clusters_max.min(3));
    let count = if several { rng.between(2.min(most), most).max(1) as u32 } else { 1 };
    let borders = ["", "i", "r", ""];
    let mut members: Vec<NodeId> = (1..=size).map(NodeId).collect();
    rng.shuffle(&mut members);
    let clusters = (0..count).map(|nth| {
        let end = if nth + 1 == count { "" } else { borders[nth as usize + 1] };
        ClusterSetup {
            cluster: ClusterId(nth + 1),
            members: members.iter().skip(nth as usize).step_by(count as usize).copied().collect(),
            ranges: KeyRanges::of([KeyRange::new(borders[nth as usize], end)]),
        }
    });
    let mut setup = Setup { clusters: clusters.collect(), network, ..Setup::one_cluster(1, rng.next_u64()) };
    setup.spares = (size + 1..=size + knobs.spares.draw(rng) as u32).map(NodeId).collect();
    setup
}
