//! Checks what a client is said to wait for.
//!
//! A line gives a duration, so one fitting event is not enough: what it names must hold all that time.

use recraft_explain::why::Wait;
use recraft_protocol::io::ClientResult;
use recraft_protocol::log::Payload;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::Observation;
use recraft_protocol::types::NodeId;
use recraft_sim::client::RETRY_PAUSE_US;
use recraft_sim::event::What;
use recraft_sim::flight::{Cargo, Endpoint, Fate, Flight, Loss};
use recraft_sim::world::World;

use super::cases::CLIENT;
use super::findings::Evidence;
use super::witness::Witness;

impl Evidence<'_> {
    /// A line about nodes that are down, paused or without a quorum includes the way to them. For the rest, one of them must be so.
    pub(super) fn lasts(&self, nodes: &[NodeId], wait: Wait, from_us: u64, until_us: u64) -> bool {
        let holds = |world: &World| {
            let is_so = |&node: &NodeId| match wait {
                Wait::Down => !world.server(node).unwrap().is_up(),
                Wait::Paused => world.is_paused(node),
                Wait::NoQuorum => lacks_quorum(node, world),
                _ => true,
            };
            nodes.iter().any(is_so) || world.flights().any(|flight| flight.from == Endpoint::Client(CLIENT))
        };
        self.time_us(from_us, until_us, holds) == until_us - from_us
    }

    /// A pause lasts its usual time, unless its line ends, the world is held, or a copy of the refusal starts it again.
    pub(super) fn confirms_pauses(&self, paused_us: u64, from_us: u64, until_us: u64) -> bool {
        let is_quiet = |world: &World| {
            let asked = world.client(CLIENT).and_then(|view| Some(view.outstanding.as_ref()?.node));
            !world.flights().any(|flight| {
                flight.to == Endpoint::Client(CLIENT) && Some(flight.from) == asked.map(Endpoint::Node)
            })
        };
        let attempts = self
            .events(from_us, until_us)
            .filter(|what| matches!(what, What::ClientAsked { client: CLIENT, .. }));
        let is_exact = |world: &World| !world.is_held() && world.network().duplication_ppm == 0;
        paused_us == 0
            || (paused_us <= self.time_us(from_us, until_us, is_quiet)
                && paused_us <= (attempts.count() as u64 + 1) * RETRY_PAUSE_US)
            || self.time_us(from_us, until_us, is_exact) < until_us - from_us
    }

    pub(super) fn confirms_wait(&self, asked: NodeId, wait: Wait, from_us: u64, until_us: u64) -> bool {
        let always =
            |holds: &dyn Fn(&World) -> bool| self.time_us(from_us, until_us, holds) == until_us - from_us;
        let ever = |holds: &dyn Fn(&World) -> bool| self.time_us(from_us, until_us + 1, holds) > 0;
        let leader = |holds: &dyn Fn(&Node) -> bool| {
            always(&|world| {
                world.active_nodes().any(|node| node.id() == asked && node.is_leader() && holds(node))
            })
        };
        let ends = [Endpoint::Client(CLIENT), Endpoint::Node(asked)];
        match wait {
            Wait::Arrival => always(&|world| {
                world.flights().any(|flight| [flight.from, flight.to] == ends && !flight.is_held())
            }),
            Wait::Response => always(&|world| {
                world.flights().any(|flight| {
                    let is_applied = matches!(&flight.cargo, Cargo::Reply(reply) if matches!(reply.result, ClientResult::Applied { .. }));
                    is_applied && [flight.to, flight.from] == ends && !flight.is_held()
                })
            }),
            Wait::Held => always(&|world| {
                world.flights().any(|flight| flight.is_held() && [flight.from, flight.to].contains(&ends[0]))
            }),
            Wait::Disk => always(&|world| world.write_ends_us(asked).is_some()),
            Wait::Commit => leader(&|node| has_appended(node, self.has_failed_check())),
            Wait::Transfer | Wait::Split => leader(&|node| {
                let Role::Leader(leading) = node.role() else { return false };
                leading.held.iter().any(|command| command.client == CLIENT)
                    && leading.transfer.is_some() == (wait == Wait::Transfer)
            }),
            Wait::Confirmation => leader(
                &|node| matches!(node.role(), Role::Leader(leading) if !leading.reads.pending.is_empty()),
            ),
            Wait::Deposed => {
                always(&|world| world.active_nodes().any(|node| node.id() == asked && !node.is_leader()))
            }
            Wait::Paused => ever(&|world| world.is_paused(asked)),
            Wait::NoQuorum => ever(&|world| lacks_quorum(asked, world)),
            Wait::Stopped => ever(&|world| world.manager().has_stopped(asked)),
            Wait::Silence => {
                let is_refusal = |flight: &Flight| {
                    [flight.to, flight.from] == ends
                        && flight.sent_us >= from_us
                        && flight.fate == Fate::Arrives
                };
                let is_question = |what: &What| matches!(what, What::ClientAsked { client: CLIENT, node, .. } if *node == asked);
                self.events(0, until_us).any(is_question)
                    && always(&|world| {
                        !world.manager().has_stopped(asked) || !world.flights().any(is_refusal)
                    })
            }
            _ => self.events(from_us, until_us).any(|what| ends_attempt(what, wait, asked)),
        }
    }
}

fn lacks_quorum(node: NodeId, world: &World) -> bool {
    let cluster = world.server(node).unwrap().node_or_disk().cluster();
    !world.can_commit(node)
        || cluster.is_none_or(|cluster| !Witness { world, cluster, seed: 0 }.has_quorum(node))
}

/// After a failed check, a node can have applied other entries at the index of the request.
fn has_appended(node: &Node, has_failed_check: bool) -> bool {
    let done = if has_failed_check { node.log().base().index } else { node.applied() };
    let mut open = node.log().slice(done + 1, node.log().last().index);
    open.any(|entry| matches!(&entry.payload, Payload::Command(command) if command.client == CLIENT))
}

fn ends_attempt(what: &What, wait: Wait, asked: NodeId) -> bool {
    let ends = [Endpoint::Client(CLIENT), Endpoint::Node(asked)];
    match (wait, what) {
        (Wait::Crash, What::Crashed { node }) => *node == asked,
        (Wait::Down, What::MessageLost { from, to, why: Loss::ReceiverDown, .. })
        | (Wait::CutOff, What::MessageLost { from, to, why: Loss::Cut, .. })
        | (Wait::Lost, What::MessageLost { from, to, .. }) => ends.contains(from) && ends.contains(to),
        (_, What::Observed { node, observation: Observation::ClientAnswered(reply) })
            if *node == asked && reply.client == CLIENT =>
        {
            matches!(
                (wait, &reply.result),
                (Wait::NoLeaderKnown, ClientResult::NotLeader { leader: None })
                    | (
                        Wait::Redirected,
                        ClientResult::NotLeader { leader: Some(_) } | ClientResult::WrongShard { .. }
                    )
                    | (Wait::Merging, ClientResult::Merging)
            )
        }
        _ => false,
    }
}
