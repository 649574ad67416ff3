//! How a replay leaves a cause out: it skips the commands of a fault, or it resets a setting.
//!
//! A cause in the protocol, such as a vote against a merge, has neither commands nor a setting, so no replay can leave it out.

use recraft_protocol::settings::{Delay, Settings, Timing};
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_rules::book::Protocol;
use recraft_sim::client::PATIENCE_US;
use recraft_sim::command::Command;
use recraft_sim::environment::{Change, LinkSetup};
use recraft_sim::setup::NetworkSetup;
use recraft_sim::world::{USUAL_PPM, World};

use super::{Cause, Links};

impl Cause {
    /// The same cause for each of its nodes or links. A link that is cut in both directions is one part.
    #[must_use]
    pub fn parts(&self) -> Vec<Self> {
        let each = |nodes: &NodeSet, cause: fn(NodeSet) -> Self| {
            nodes.iter().map(|node| cause(NodeSet::from_iter([node]))).collect()
        };
        match self {
            Self::Down(nodes) => each(nodes, Self::Down),
            Self::Paused(nodes) => each(nodes, Self::Paused),
            Self::SlowDisks(nodes) => each(nodes, Self::SlowDisks),
            Self::LostData(nodes) => each(nodes, Self::LostData),
            Self::CutLinks(links) => {
                let mut parts = Vec::new();
                for &(from, to) in links {
                    if !links.contains(&(to, from)) {
                        parts.push(Self::CutLinks(vec![(from, to)]));
                    } else if from < to {
                        parts.push(Self::CutLinks(vec![(from, to), (to, from)]));
                    }
                }
                parts
            }
            _ => vec![self.clone()],
        }
    }

    /// Joins two [parts](Self::parts) of one cause again.
    #[must_use]
    pub fn with_part(self, part: Self) -> Self {
        match (self, part) {
            (Self::Down(own), Self::Down(more)) => Self::Down(own.union(&more)),
            (Self::Paused(own), Self::Paused(more)) => Self::Paused(own.union(&more)),
            (Self::SlowDisks(own), Self::SlowDisks(more)) => Self::SlowDisks(own.union(&more)),
            (Self::LostData(own), Self::LostData(more)) => Self::LostData(own.union(&more)),
            (Self::CutLinks(own), Self::CutLinks(more)) => Self::CutLinks([own, more].concat()),
            (whole, _) => whole,
        }
    }

    /// Whether a command causes this fault.
    #[must_use]
    pub fn is_begun_by(&self, command: &Command, world: &World) -> bool {
        match (self, command) {
            (Self::LostData(nodes), Command::LoseDisk { node } | Command::LoseEntries { node, .. })
            | (Self::Paused(nodes), Command::Pause { node }) => nodes.contains(*node),
            (Self::LeaderPaused { leader }, Command::Pause { node }) => leader == node,
            (_, Command::Crash { node } | Command::LoseDisk { node } | Command::LoseEntries { node, .. }) => {
                self.has_down(*node)
            }
            (_, Command::CrashRegion { region }) => {
                let region = world.environment().region(region);
                region.is_some_and(|region| region.nodes.iter().any(|node| self.has_down(node)))
            }
            (Self::CutLinks(links), Command::CutLink { from, to }) => links.contains(&(*from, *to)),
            (Self::Partition(_), Command::Partition { .. })
            | (Self::ClientCutOff { .. }, Command::PlaceClients { .. })
            | (Self::Held, Command::Hold | Command::Catch { .. })
            | (Self::ManagerDown, Command::CrashManager) => true,
            _ => false,
        }
    }

    /// Whether a command repairs all of this fault, so that the commands before it have no part in it.
    #[must_use]
    pub fn is_ended_by(&self, command: &Command) -> bool {
        let only = |node: &NodeId| NodeSet::from_iter([*node]);
        match (self, command) {
            (Self::Down(nodes), Command::Restart { node })
            | (Self::Paused(nodes), Command::Resume { node }) => *nodes == only(node),
            (Self::LeaderDown { leader }, Command::Restart { node })
            | (Self::LeaderPaused { leader }, Command::Resume { node }) => leader == node,
            (Self::Partition(_) | Self::CutLinks(_), Command::Heal)
            | (Self::Held, Command::Release)
            | (Self::ManagerDown, Command::RestartManager) => true,
            _ => false,
        }
    }

    fn has_down(&self, node: NodeId) -> bool {
        match self {
            Self::Down(nodes) => nodes.contains(node),
            Self::LeaderDown { leader } => *leader == node,
            _ => false,
        }
    }

    /// How long this setting can still have an effect after its reset: a message arrives late, and then a timer runs out. `None`
    /// if the cause is not a setting.
    #[must_use]
    pub fn aftermath_us(&self, world: &World) -> Option<u64> {
        let own_us = match self {
            Self::Latency { latency, .. } => latency.max_us,
            Self::Timing(timing) => timing.election.max_us,
            Self::SlowDisks(nodes) => {
                let writes = nodes.iter().filter_map(|node| world.environment().disk_of(node));
                writes.map(|write| write.max_us).max().unwrap_or(0)
            }
            Self::Loss { .. }
            | Self::Clock { .. }
            | Self::ElectionTimeout { .. }
            | Self::ClientTimeout { .. } => 0,
            // A broken rule can damage a log for good.
            Self::LineOff(_) | Self::EditedRules => return Some(u64::MAX),
            _ => return None,
        };
        Some(2 * (own_us + world.settings().timing.election.max_us))
    }

    /// The commands that give this setting its usual value. Empty if it has that value.
    #[must_use]
    pub fn reset(&self, world: &World) -> Vec<Command> {
        let environment = world.environment();
        let network = world.network();
        let settings = *world.settings();
        let usual = NetworkSetup::default();
        let set = |change| Command::SetEnvironment { change };
        match self {
            Self::Latency { links: Links::All, .. } if network.latency.max_us > usual.latency.max_us => {
                vec![Command::SetNetwork { network: NetworkSetup { latency: usual.latency, ..network } }]
            }
            Self::Loss { links: Links::All, .. } if network.loss_ppm > 0 => {
                vec![Command::SetNetwork { network: NetworkSetup { loss_ppm: 0, ..network } }]
            }
            Self::Latency { links, .. } => links.reset(world, |setup| LinkSetup { latency: None, ..setup }),
            Self::Loss { links, .. } => links.reset(world, |setup| LinkSetup { loss_ppm: None, ..setup }),
            Self::SlowDisks(nodes) => {
                // A disk without a time of its own would take that of all disks.
                let write = environment.disk.map(|_| Delay::exactly(1));
                let slow = nodes.iter().filter(|&node| environment.disk_of(node) != write);
                slow.map(|node| set(Change::Disk { node: Some(node), write })).collect()
            }
            Self::Timing(_) => {
                let timing = Timing { retry_us: settings.timing.retry_us, ..Timing::default() };
                change_protocol(world, |protocol| protocol.settings = Settings { timing, ..settings })
            }
            Self::Clock { node, .. } if world.by_clock(*node, USUAL_PPM.into()) != u64::from(USUAL_PPM) => {
                vec![Command::SetClock { node: *node, speed_ppm: USUAL_PPM }]
            }
            Self::ElectionTimeout { node, .. } if world.settings_of(*node) != settings => {
                vec![Command::SetElectionTimeout { node: *node, timeout: None }]
            }
            Self::ClientTimeout { .. } if environment.patience_us != PATIENCE_US => {
                vec![set(Change::Patience { us: PATIENCE_US })]
            }
            Self::LineOff(line) => change_protocol(world, |protocol| protocol.switch(*line, true)),
            Self::EditedRules => change_protocol(world, |protocol| {
                protocol.code = Protocol::without(protocol.rulebook().off).code;
            }),
            _ => Vec::new(),
        }
    }
}

fn change_protocol(world: &World, change: impl FnOnce(&mut Protocol)) -> Vec<Command> {
    let before = world.protocol();
    let mut after = before.clone();
    change(&mut after);
    let mut commands = Vec::new();
    if after.settings != before.settings {
        commands.push(Command::SetSettings { settings: after.settings });
    }
    if after.code != before.code {
        commands.push(Command::SetRules { text: after.code });
    }
    commands
}

impl Links {
    /// The commands that leave these links only the values which `rest` keeps.
    fn reset(&self, world: &World, rest: fn(LinkSetup) -> LinkSetup) -> Vec<Command> {
        let environment = world.environment();
        let mut commands = Vec::new();
        let mut replace = |present: LinkSetup, change: &dyn Fn(LinkSetup) -> Change| {
            if rest(present) != present {
                // A change cannot remove a single value, only all of them.
                let setups = [LinkSetup::default(), rest(present)];
                commands.extend(setups.map(|setup| Command::SetEnvironment { change: change(setup) }));
            }
        };
        match self {
            Self::All => {}
            Self::BetweenRegions => {
                replace(environment.between_regions, &|setup| Change::BetweenRegions { setup });
            }
            Self::Between { from, to, both } => {
                let directions = if *both { vec![(from, to), (to, from)] } else { vec![(from, to)] };
                for (from, to) in directions {
                    let change =
                        |setup| Change::Link { from: from.clone(), to: to.clone(), both: false, setup };
                    replace(environment.link(from, to), &change);
                }
            }
        }
        commands
    }
}
