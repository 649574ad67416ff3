//! Checks what is said about the future: it lets copies of the world run on, sends writes, and follows the advice.

use recraft_explain::account::Account;
use recraft_explain::claims::{Claim, Topic};
use recraft_explain::diagnosis::{Diagnosis, Fault, Remedy};
use recraft_explain::facts::Facts;
use recraft_protocol::config::Stage;
use recraft_protocol::io::{Input, Output, Timer};
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::quorum::Quorum;
use recraft_protocol::types::{ClientId, EpochTerm, NodeId};
use recraft_sim::command::Command;
use recraft_sim::flight::Endpoint;
use recraft_sim::placement::Clients;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use super::witness::Witness;

const WRITER: ClientId = ClientId(50);
const SECOND_US: u64 = 1_000_000;

/// Whether a condition becomes true within this time. It is tested every 20 ms.
fn becomes(world: &mut World, within_us: u64, condition: impl Fn(&World) -> bool) -> bool {
    let end_us = world.now_us() + within_us;
    while world.now_us() < end_us {
        world.run_until(world.now_us() + 20_000);
        if condition(world) {
            return true;
        }
    }
    false
}

fn repair(world: &mut World, faults: &[Fault]) {
    for fault in faults {
        for command in fault.repair(world) {
            let _ = world.command(command);
        }
    }
}

const fn is_reason(claim: &Claim) -> bool {
    matches!(
        claim,
        Claim::Up { .. }
            | Claim::Reach { .. }
            | Claim::Down(_)
            | Claim::Paused(_)
            | Claim::CutLinks(_)
            | Claim::DiskLoss { .. }
            | Claim::Stranded { .. }
            | Claim::Cause(_)
    )
}

impl Witness<'_> {
    fn copy(&self) -> World {
        self.world.clone().without_checks().without_record()
    }

    fn released_copy(&self) -> World {
        let mut world = self.copy();
        if world.is_held() {
            world.command(Command::Release).unwrap();
        }
        world
    }

    fn leaders<'w>(&self, world: &'w World) -> impl Iterator<Item = &'w Node> {
        world
            .servers()
            .filter_map(Server::node)
            .filter(|node| node.is_leader() && node.cluster() == Some(self.cluster))
    }

    fn write(&self) -> Operation {
        let key = format!("{}0", self.world.lineage().get(self.cluster).unwrap().ranges.ranges()[0].start);
        Operation::Put { key: key.as_str().into(), value: "1".into() }
    }

    /// Sends a write for a key of the cluster. Returns whether a node applies it in time.
    fn applies_write(&self, world: &mut World, within_us: u64) -> bool {
        world.command(Command::Request { client: WRITER, operation: self.write() }).unwrap();
        becomes(world, within_us, |world| {
            // Without sessions, only the response shows it.
            world.client(WRITER).unwrap().answered > 0
                || world
                    .servers()
                    .filter_map(Server::node)
                    .any(|node| node.machine().sessions.contains_key(&WRITER))
        })
    }

    pub(super) fn commits_no_new_write(&self) -> bool {
        [0, self.seed % 300_000].into_iter().all(|wait_us| {
            let mut world = self.released_copy().reseeded(self.seed ^ wait_us);
            world.run_until(world.now_us() + wait_us);
            !self.applies_write(&mut world, 10 * SECOND_US)
        })
    }

    /// Whether this leader commits a write in its present term.
    pub(super) fn commits_new_entry(&self, node: NodeId) -> bool {
        let before = self.node(node);
        let mut world = self.released_copy();
        world.command(Command::RequestAt { client: WRITER, node, operation: self.write() }).unwrap();
        becomes(&mut world, SECOND_US / 2, |world| {
            self.leaders(world).any(|own| {
                own.id() == node && own.at() == before.at() && own.commit() > before.log().last().index
            })
        })
    }

    pub(super) fn elects_no_leader_in(&self, at: EpochTerm) -> bool {
        !becomes(&mut self.released_copy(), SECOND_US / 2, |world| {
            self.leaders(world).any(|node| node.at() == at)
        })
    }

    /// Whether the next node that wins has needed this quorum, if it does so soon and with its present log.
    pub(super) fn next_leader_needs(&self, quorum: &Quorum) -> bool {
        let mut world = self.released_copy();
        let is_new =
            |node: &&Node| !self.leads(node.id()) && self.node(node.id()).cluster() == Some(self.cluster);
        becomes(&mut world, SECOND_US / 2, |world| self.leaders(world).any(|node| is_new(&node)));
        self.leaders(&world).filter(is_new).all(|winner| {
            let before = self.node(winner.id());
            before.election_quorum() == *quorum || winner.configuration() != before.configuration()
        })
    }

    fn merge_in_progress(&self) -> Option<&Stage> {
        let stage = &self.leader()?.configuration().stage;
        if matches!(stage, Stage::MergePrepared(_)) { Some(stage) } else { None }
    }

    /// Without help, the cluster does not finish its merge, or does not commit anything once its old messages have arrived.
    pub(super) fn stays_stuck(&self) -> bool {
        let mut world = self.released_copy();
        let environment = world.environment();
        let has_own_loss = environment.between_regions.loss_ppm.is_some()
            || environment.links.iter().any(|link| link.setup.loss_ppm.is_some());
        if world.network().loss_ppm == 1_000_000 && !has_own_loss {
            // A single member can still commit by itself, but no client reaches it.
            return self.commits_no_new_write();
        }
        let last = self.nodes().map(|node| node.log().last().index).max().unwrap_or(0).max(1);
        let merge = self.merge_in_progress();
        !becomes(&mut world, 5 * SECOND_US, |world| {
            let works = |leader: &Node| match merge {
                Some(stage) => {
                    leader.committed_configuration().stage == Stage::Stable
                        && leader.configuration().stage != *stage
                }
                None => leader.has_committed_in_term() && leader.commit() > last,
            };
            let has_clients = |leader: &Node| {
                let way = world.environment().way(
                    Endpoint::Client(WRITER),
                    Endpoint::Node(leader.id()),
                    world.network(),
                );
                way.loss_ppm < 1_000_000
            };
            world.lineage().has_ended(self.cluster)
                || self
                    .leaders(world)
                    .any(|leader| works(leader) && world.can_commit(leader.id()) && has_clients(leader))
        })
    }

    /// Follows the advice a moment later, as a person would.
    pub(super) fn is_freed_by(&self, faults: &[Fault]) -> bool {
        let mut world = self.copy().reseeded(self.seed);
        world.run_until(world.now_us() + self.seed % SECOND_US);
        repair(&mut world, faults);
        let has_finished = |world: &World| {
            world.lineage().has_ended(self.cluster)
                || self.leaders(world).any(|leader| leader.configuration().stage == Stage::Stable)
        };
        self.applies_write(&mut world, 60 * SECOND_US) && becomes(&mut world, 60 * SECOND_US, has_finished)
    }

    /// Follows the advice for a waiting client a moment later.
    pub(super) fn is_answered_after(&self, clients: Clients, command: Command) -> bool {
        let Some(before) = self.waiting(clients) else { return false };
        let mut world = self.copy().reseeded(self.seed);
        world.run_until(world.now_us() + self.seed % SECOND_US);
        world.command(command).unwrap();
        becomes(&mut world, 60 * SECOND_US, |world| {
            world.client(before.client).unwrap().answered > before.answered
        })
    }

    /// Whether no node without a committed entry becomes leader of the cluster after these repairs.
    pub(super) fn is_safe_after(&self, faults: &[Fault]) -> bool {
        let mut world = self.copy().reseeded(self.seed);
        repair(&mut world, faults);
        let index = world.checks().ever_committed(self.cluster);
        let Some(entry) = world.checks().committed_entry(self.cluster, index) else { return true };
        let lacks_entry = |node: &Node| {
            !self.leads(node.id())
                && node.at() >= entry.at
                && !node.log().holds(entry)
                && node.log().base().index < index
        };
        !becomes(&mut world, 2 * SECOND_US, |world| self.leaders(world).any(lacks_entry))
    }

    pub(super) fn is_beyond_repair(&self) -> bool {
        let mut faults = vec![
            Fault::Cut { is_partition: true },
            Fault::Held,
            Fault::Loss { ppm: 1 },
            Fault::Rules,
            Fault::ManagerDown,
        ];
        faults.extend(self.world.everyone().iter().flat_map(|node| [Fault::Down(node), Fault::Paused(node)]));
        !self.is_freed_by(&faults)
    }

    /// A cluster that is stuck gets a reason and advice. Any other one applies a write, or is found to be stuck by then.
    pub(super) fn is_told_if_stuck(&self, diagnosis: &Diagnosis) -> bool {
        // What a broken rule has done to the logs may be beyond every repair that the lab knows. Then it gives no advice.
        let is_damaged = self.world.checks().violations().next().is_some()
            || diagnosis.remedy(self.cluster) == Some(&Remedy::Unknown);
        if is_damaged && !self.world.protocol().rulebook().off.is_empty() {
            return true;
        }
        if diagnosis.is_stuck(self.cluster) {
            let Account { topic, claims, .. } = Account::diagnosed(self.world, self.cluster, diagnosis);
            let has_reason = matches!(
                topic,
                Topic::AllDown | Topic::LeaderDown { .. } | Topic::LeaderPaused { .. } | Topic::Manager(_)
            ) || claims.iter().any(is_reason);
            return has_reason
                && claims.iter().any(|claim| matches!(claim, Claim::Advice(_) | Claim::BeyondRepair));
        }
        let mut world = self.released_copy();
        if self.applies_write(&mut world, 60 * SECOND_US) {
            return true;
        }
        let later = Diagnosis::of(&world);
        world.lineage().descendants(self.cluster).iter().any(|&heir| later.is_stuck(heir))
    }

    /// Lets copies of the nodes hold an election. A node that “can win” must win it, unless the text says that it must wait.
    pub(super) fn chance_is_true(&self) -> bool {
        let members = self.members();
        let is_settled = |node: &Node| {
            node.cluster() == Some(self.cluster)
                && node.configuration().members == members
                && node.exchange().is_none()
        };
        // The condition is about the logs and links of one cluster, by the rules of the papers.
        if !self.all(&members, is_settled) || self.world.changed_rules().is_some() {
            return true;
        }
        let facts = Facts::of(self.world);
        let mut chances =
            members.iter().filter(|&node| !self.leads(node)).filter_map(|node| facts.chance(node));
        chances.all(|chance| !chance.wins() || self.wins_election(chance.candidate) != chance.must_wait())
    }

    fn wins_election(&self, id: NodeId) -> bool {
        let is_connected = |node: &&Node| {
            self.is_active(node.id())
                && self.world.can_reach(id, node.id())
                && self.world.can_reach(node.id(), id)
        };
        let mut nodes: Vec<Node> = self.nodes().filter(is_connected).cloned().collect();
        let mut inputs = vec![(id, Input::Timer(Timer::Election)); 3];
        inputs.push((id, Input::Timer(Timer::LeaderAlive)));
        while let Some((to, input)) = inputs.pop() {
            let Some(node) = nodes.iter_mut().find(|node| node.id() == to) else { continue };
            let mut out = Output::default();
            node.handle(input, &mut out);
            if to == id && node.is_leader() {
                return true;
            }
            inputs.extend(out.messages.into_iter().map(|message| (message.to, Input::Message(message))));
        }
        false
    }
}
