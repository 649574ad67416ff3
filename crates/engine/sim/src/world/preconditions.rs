//! Tells whether a command would succeed, without carrying it out. It calls the same checks as the commands themselves.

use recraft_protocol::types::{NodeId, NodeSet};

use crate::command::{Command, CommandError};
use crate::environment::Change;
use crate::world::World;
use crate::world::clients::check_load;

impl World {
    /// What [`World::command`] would return in this state. The page asks this for its buttons several times a second, and
    /// a copy of a large world is expensive. Unlike a command, it does not first handle events that are due in this microsecond.
    ///
    /// `None` if you have to try the command on a copy. For example, only a leader can decide whether it accepts a split.
    #[must_use]
    pub fn predict(&self, command: &Command) -> Option<Result<(), CommandError>> {
        Some(match command {
            Command::Heal => Ok(()),
            Command::Hold => self.check_hold(),
            Command::Release => self.check_release(),
            Command::Partition { groups } => {
                let named: Vec<NodeId> = groups.iter().flat_map(NodeSet::iter).collect();
                self.check_all_exist(&named)
            }
            Command::Load { clients, .. } => check_load(*clients),
            Command::PlaceClients { clients, beside } => self.check_placement(*clients, *beside),
            Command::AddSpare { node } => self.check_spare(*node),
            Command::Crash { node } => self.check_crash(*node),
            Command::Restart { node } => self.check_restart(*node),
            Command::LoseDisk { node } => self.check_disk_fault(*node),
            Command::LoseEntries { node, count } => self.check_lose_entries(*node, *count),
            Command::SetClock { node, speed_ppm } => self.check_clock(*node, *speed_ppm),
            Command::SetElectionTimeout { node, timeout } => self.check_election_timeout(*node, *timeout),
            Command::SetEnvironment { change: change @ Change::Disk { .. } } => self.check_change(change),
            Command::Pause { node }
            | Command::Compact { node, .. }
            | Command::Timeout { node }
            | Command::FireTimer { node, .. } => self.running(*node),
            _ => return None,
        })
    }
}
