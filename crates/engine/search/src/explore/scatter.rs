//! A short storm for a run that a user is watching. It has few commands, so that each one can be a pin.

use recraft_protocol::machine::Operation;
use recraft_protocol::types::ClientId;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::rng::Rng;
use recraft_sim::world::World;

use super::hunt::Goal;
use super::plan::Plan;
use super::{Explorer, RandomAction, seed_of};

/// The actions, and how often each one is chosen.
const ACTIONS: [(RandomAction, u64); 7] = [
    (RandomAction::Crash, 6),
    (RandomAction::Restart, 10),
    (RandomAction::Depose, 3),
    (RandomAction::Partition, 2),
    (RandomAction::Heal, 8),
    (RandomAction::Bounce, 1),
    (RandomAction::ComeBack, 2),
];
/// An action can be impossible, such as a restart while all nodes are up. Then another one is drawn, at most this often.
const DRAWS_MAX: usize = 8;
/// After this percentage of the actions, a client writes. Without writes, there would be nothing to lose.
const WRITE_PERCENT: u64 = 40;
const VALUES: [&str; 4] = ["green", "blue", "yellow", "red"];
/// How many storms are tried at most, and how much work they may take together.
const STORMS_MAX: u64 = 40;
const EFFORT_MAX: u64 = 60_000;

/// Random faults and writes to these keys for the next five seconds, and the repairs at their end.
///
/// If a rule is broken, it tries several storms, and prefers one in which a check fails. In a very busy world, the storm is shorter.
#[must_use]
pub fn random_faults(world: &World, keys: &[String], seed: u64) -> Vec<TimedCommand> {
    let plan = Plan::of_actions(world.setup().clone(), ACTIONS.to_vec());
    let storm = |nth| {
        let mut explorer = Explorer::replaying(plan.setup.clone(), Goal::AnythingWrong);
        explorer.world = world.clone().without_record();
        explorer.rng = Rng::new(seed_of(seed, nth));
        explorer.scatter(&plan, keys);
        explorer.repair_since(world);
        explorer
    };
    let mut explorer = storm(0);
    let mut effort = 0;
    for nth in 1..STORMS_MAX {
        effort += explorer.world.effort() - world.effort();
        if world.follows_the_papers() || explorer.violation().is_some() || effort >= EFFORT_MAX {
            break;
        }
        explorer = storm(nth);
    }
    explorer.run.commands
}

impl Explorer {
    fn scatter(&mut self, plan: &Plan, keys: &[String]) {
        let end_us = self.world.now_us() + plan.storm_us;
        let effort_max = self.world.effort() + EFFORT_MAX;
        let mut next_us = self.world.now_us() + 10_000;
        let mut writes = 0;
        while self.play_within(next_us.min(end_us), effort_max) && next_us < end_us {
            if let Some(command) = (0..DRAWS_MAX).find_map(|_| self.some_fault(plan)) {
                self.command(command);
            }
            if self.rng.percent(WRITE_PERCENT) {
                self.write(keys, VALUES[writes % VALUES.len()]);
                writes += 1;
            }
            next_us += self.rng.between(10_000, plan.pause_us);
        }
    }

    /// Plays to a time. Returns `false` if that was too much work.
    fn play_within(&mut self, until_us: u64, effort_max: u64) -> bool {
        while self.world.next_event_us().is_some_and(|due_us| due_us <= until_us) {
            if self.world.effort() >= effort_max {
                return false;
            }
            self.world.step();
        }
        self.world.run_until(until_us);
        true
    }

    fn some_fault(&mut self, plan: &Plan) -> Option<Command> {
        let has_links = self.world.servers().nth(1).is_some();
        match plan.next_deed(&mut self.rng)? {
            RandomAction::Crash => self.crash(plan),
            RandomAction::Restart => self.some_node(false).map(|node| Command::Restart { node }),
            RandomAction::Depose if has_links => self.depose(),
            RandomAction::Partition if has_links => {
                let mut partition = self.partition();
                if let Command::Partition { groups } = &mut partition {
                    groups.retain(|group| !group.is_empty());
                }
                Some(partition)
            }
            RandomAction::Heal if self.world.partition().is_some() => Some(Command::Heal),
            RandomAction::Bounce => self.bounce(),
            RandomAction::ComeBack => self.come_back(),
            _ => None,
        }
    }

    fn write(&mut self, keys: &[String], value: &str) {
        let is_free =
            |client: &ClientId| self.world.client(*client).is_none_or(|view| view.outstanding.is_none());
        if let Some(client) = [1, 2].map(ClientId).into_iter().find(is_free)
            && let Some(key) = self.rng.pick(keys)
        {
            self.command(Command::Request {
                client,
                operation: Operation::Put { key: key.as_str().into(), value: value.into() },
            });
        }
    }

    /// Ends the crashes and the partition that have begun since `start`. Like each heal, this also restores older cuts.
    fn repair_since(&mut self, start: &World) {
        if self.world.partition().is_some() && self.world.partition() != start.partition() {
            self.command(Command::Heal);
        }
        for server in start.servers().filter(|server| server.is_up()) {
            self.command(Command::Restart { node: server.id() });
        }
    }
}
