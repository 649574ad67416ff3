//! A sketch: the few steps of a short run, as a teacher would tell them.
//!
//! A step does not name a time or a message. So a sketch still makes sense after one of its steps is deleted.

use recraft_protocol::quorum::majority;
use recraft_protocol::rules::Rule;
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::rng::Rng;
use recraft_sim::setup::Setup;

use crate::explore::mistakes::knobs_for_rule;

use super::rounds::Rounds;

/// The time from sender to receiver, in microseconds. It is the same for all messages, so a sketch can count hops.
pub(super) const HOP_US: u64 = 10_000;
/// The node that wins the first term, before the first step.
pub(super) const FIRST_LEADER: NodeId = NodeId(1);
/// Figure 8 of the Raft paper needs three or four more leaders, one after the other.
const ROUNDS_MAX: u64 = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Sketch {
    pub(super) setup: Setup,
    pub(super) steps: Vec<Step>,
    /// Whether the network heals after the last step, a majority is up, and a client writes.
    pub(super) ends_with_write: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Step {
    /// The node starts elections, until it wins or has tried a few times. A winner has not reached any follower yet.
    Elect(NodeId),
    /// The node starts one election. The next step follows when its requests are halfway.
    Timeout(NodeId),
    /// A client sends a write to this node.
    Write(NodeId),
    Read(NodeId),
    Crash(NodeId),
    Restart(NodeId),
    /// A partition separates these nodes from the others. It replaces an earlier partition.
    CutOff(NodeSet),
    Heal,
    /// The next message to this node arrives after later ones.
    Delay(NodeId),
    /// Time passes, for so many hops.
    Wait(u64),
    /// The cluster splits into two halves.
    Split,
    /// All spare nodes become members.
    AddSpares,
}

impl Sketch {
    /// The sketch at this place of a series with fixed nodes. The first ones have no fault, or only a minority that stays down.
    pub(super) fn with_fixed_nodes(nodes: u32, changed: &[Rule], place: u64, seed: u64) -> Self {
        let mut rng = Rng::new(seed);
        let mut setup = setup(nodes, &mut rng);
        // Some rules are only asked with an extension, and others only matter with one.
        let extensions = rng.pick(changed).and_then(|&rule| knobs_for_rule(rule).extensions);
        setup.settings.extensions = extensions.unwrap_or_default();
        let minority = nodes - majority(nodes as usize) as u32;
        let crash = |node| Step::Crash(NodeId(node));
        let steps = match place {
            0 => Vec::new(),
            1 => (nodes - minority + 1..=nodes).map(crash).collect(),
            2 => (1..=minority).map(crash).collect(),
            _ => {
                // Few rounds come first, because their examples are easier to follow.
                let rounds = rng.between(1, ROUNDS_MAX.min(1 + place / 30));
                Rounds::new(&setup, rng).draw(rounds)
            }
        };
        Self { setup, steps, ends_with_write: true }
    }

    /// Six nodes split into two clusters of three. One node crashes before the end.
    pub(super) fn of_split(seed: u64) -> Self {
        let mut rng = Rng::new(seed);
        Self {
            setup: setup(6, &mut rng),
            steps: with_a_crash(Step::Split, 6, &mut rng),
            ends_with_write: true,
        }
    }

    /// Three nodes add one or two others. One node crashes before the end.
    pub(super) fn of_growth(seed: u64) -> Self {
        let mut rng = Rng::new(seed);
        let mut setup = setup(3, &mut rng);
        setup.spares = (4..=rng.between(4, 5) as u32).map(NodeId).collect();
        Self { setup, steps: with_a_crash(Step::AddSpares, 3, &mut rng), ends_with_write: true }
    }
}

fn setup(nodes: u32, rng: &mut Rng) -> Setup {
    let mut setup = Setup::one_cluster(nodes, rng.below(1_000));
    setup.network.latency = Delay::exactly(HOP_US);
    setup
}

fn with_a_crash(change: Step, members: u32, rng: &mut Rng) -> Vec<Step> {
    let victim = if rng.percent(50) { FIRST_LEADER } else { NodeId(members) };
    vec![change, Step::Wait(rng.below(6)), Step::Crash(victim)]
}
