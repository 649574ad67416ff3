//! Regions, bad links, disks that take time, and impatient clients in random runs.
//!
//! These decisions have their own generator. So a run without them is the same as if they did not exist.

use recraft_protocol::settings::Delay;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::environment::{Change, LinkSetup, Region, Site};
use recraft_sim::rng::Rng;

use super::storm::one_of;
use super::{Explorer, Knobs};

const SALT: u64 = 0x7265_6769_6f6e_7321;
const NAMES: [&str; 3] = ["east", "middle", "west"];

#[derive(Clone, Debug)]
pub(super) struct Surroundings {
    rng: Rng,
    needs_disks: bool,
}

impl Surroundings {
    pub(super) fn draw(knobs: &Knobs, seed: u64) -> Option<Self> {
        let mut rng = Rng::new(seed ^ SALT);
        let needs_disks = knobs.disks_and_leases;
        (rng.percent(knobs.environment_percent) || needs_disks).then_some(Self { rng, needs_disks })
    }

    fn delay(&mut self, least_us: u64, most_us: u64) -> Delay {
        let min_us = self.rng.between(least_us, most_us);
        Delay { min_us, max_us: self.rng.between(min_us, 2 * min_us) }
    }

    /// Gives the commands at the start of a run.
    pub(super) fn arrange(&mut self, explorer: &mut Explorer) {
        let mut regions = NAMES.map(|name| Region { name: name.into(), nodes: NodeSet::new() });
        for node in explorer.world.everyone().iter() {
            regions[self.rng.below(NAMES.len() as u64) as usize].nodes.insert(node);
        }
        let far = LinkSetup { latency: Some(self.delay(5_000, 35_000)), ..LinkSetup::default() };
        let disk = Change::Disk { node: None, write: Some(self.delay(200, 12_000)) };
        let changes = [
            (100, Change::Regions { regions: regions.into() }),
            (if self.needs_disks { 100 } else { 70 }, disk),
            (50, Change::BetweenRegions { setup: far }),
            (50, Change::Clients { region: Some(NAMES[0].into()) }),
            (50, Change::Patience { us: self.rng.between(60_000, 1_000_000) }),
            (50, Change::HeartbeatsSkipDisk { on: true }),
            (50, Change::FirstElectionAtOnce { on: true }),
        ];
        for (percent, change) in changes {
            if self.rng.percent(percent) {
                explorer.command(Command::SetEnvironment { change });
            }
        }
    }

    /// Sometimes gives a command in the stormy phase.
    pub(super) fn disturb(&mut self, explorer: &mut Explorer) {
        if let Some(command) = self.rng.percent(25).then(|| self.command(explorer)).flatten() {
            explorer.command(command);
        }
    }

    fn command(&mut self, explorer: &Explorer) -> Option<Command> {
        let world = &explorer.world;
        let nodes: Vec<NodeId> = world.everyone().iter().collect();
        let leader = one_of(&mut self.rng, world.clusters().into_iter().filter_map(|view| view.leader));
        let node = *self.rng.pick(&nodes)?;
        let other = *self.rng.pick(&nodes)?;
        let node = match leader {
            Some(leader) if self.rng.percent(50) => leader,
            _ => node,
        };
        let region = (*self.rng.pick(&NAMES)?).to_owned();
        let change = match self.rng.below(10) {
            0 => return Some(Command::CrashRegion { region }),
            1..4 => return Some(Command::RestartRegion { region }),
            4 | 5 => Change::Disk { node: Some(node), write: Some(self.delay(20_000, 400_000)) },
            6 | 7 => Change::Disk { node: Some(*world.environment().disks.keys().next()?), write: None },
            _ => {
                let setup = LinkSetup {
                    latency: Some(self.delay(1_000, 150_000)),
                    loss_ppm: Some(self.rng.below(800_000) as u32),
                    bytes_per_second: self.rng.percent(30).then(|| self.rng.between(2_000, 50_000)),
                };
                Change::Link {
                    from: Site::Node(node),
                    to: Site::Node(other),
                    both: self.rng.percent(50),
                    setup,
                }
            }
        };
        Some(Command::SetEnvironment { change })
    }
}
