//! The faults that a user can repair, and the commands that do it.

use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::settings::{Delay, Settings, Timing};
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;
use recraft_sim::environment::{Change, Environment};
use recraft_sim::setup::NetworkSetup;
use recraft_sim::world::{USUAL_PPM, World};

/// Something in which a world differs from a healthy one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A rule is changed or switched off.
    Rules,
    Timing(Timing),
    /// A node has a clock speed or an election timeout of its own.
    Clock(NodeId),
    /// Links or disks have settings of their own.
    Environment,
    Latency(Delay),
    Loss {
        ppm: u32,
    },
    Down(NodeId),
    /// The network is partitioned, or links are cut.
    Cut {
        is_partition: bool,
    },
    Paused(NodeId),
    ManagerDown,
    /// The world is held, or some messages are.
    Held,
}

impl Fault {
    /// All faults of a world. Those that a user would rather keep, such as chosen settings, come first.
    pub(super) fn all(world: &World) -> Vec<Self> {
        let mut faults = Vec::new();
        let settings = world.settings();
        if !world.follows_the_papers() {
            faults.push(Self::Rules);
        }
        if settings.timing != Timing::default() {
            faults.push(Self::Timing(settings.timing));
        }
        for node in world.everyone().iter() {
            let second_us = u64::from(USUAL_PPM);
            if world.by_clock(node, second_us) != second_us || world.settings_of(node) != *settings {
                faults.push(Self::Clock(node));
            }
        }
        if *world.environment() != Environment::default() {
            faults.push(Self::Environment);
        }
        let network = world.network();
        if network.latency.max_us > NetworkSetup::default().latency.max_us {
            faults.push(Self::Latency(network.latency));
        }
        if network.loss_ppm > 0 {
            faults.push(Self::Loss { ppm: network.loss_ppm });
        }
        // The search leaves out the first repairs first, so a node that has kept its data is preferred.
        let (damaged, whole): (Vec<_>, Vec<_>) =
            world.servers().rev().partition(|server| world.has_lost_data(server.id()));
        for server in damaged.into_iter().chain(whole) {
            // A node that a forced recovery has excluded must stay down.
            let is_kept_down =
                world.manager().has_stopped(server.id()) || world.is_excluded(server.node_or_disk());
            if !server.is_up() && !is_kept_down {
                faults.push(Self::Down(server.id()));
            }
        }
        if world.partition().is_some() || world.cut_links().next().is_some() {
            faults.push(Self::Cut { is_partition: world.cut_links().next().is_none() });
        }
        faults.extend(world.everyone().iter().rev().filter(|node| world.is_paused(*node)).map(Self::Paused));
        if !world.manager().is_up() {
            faults.push(Self::ManagerDown);
        }
        if world.holds_anything() {
            faults.push(Self::Held);
        }
        faults
    }

    /// The commands that remove this fault from a world.
    #[must_use]
    pub fn repair(self, world: &World) -> Vec<Command> {
        let settings = *world.settings();
        let network = world.network();
        match self {
            Self::Rules => vec![
                Command::SetRules { text: String::new() },
                Command::SetSettings { settings: Settings { mistakes: Mistakes::NONE, ..settings } },
            ],
            Self::Timing(_) => {
                vec![Command::SetSettings { settings: Settings { timing: Timing::default(), ..settings } }]
            }
            Self::Clock(node) => {
                vec![
                    Command::SetClock { node, speed_ppm: USUAL_PPM },
                    Command::SetElectionTimeout { node, timeout: None },
                ]
            }
            Self::Environment => vec![Command::SetEnvironment { change: Change::Usual }],
            Self::Latency(_) => {
                let latency = NetworkSetup::default().latency;
                vec![Command::SetNetwork { network: NetworkSetup { latency, ..network } }]
            }
            Self::Loss { .. } => {
                vec![Command::SetNetwork { network: NetworkSetup { loss_ppm: 0, ..network } }]
            }
            Self::Down(node) => vec![Command::Restart { node }],
            Self::Cut { .. } => vec![Command::Heal],
            Self::Paused(node) => vec![Command::Resume { node }],
            Self::ManagerDown => vec![Command::RestartManager],
            Self::Held => vec![Command::Release],
        }
    }
}
