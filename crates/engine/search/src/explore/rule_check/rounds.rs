//! Draws the steps of a sketch, round by round. In a round, something fails, and usually another node tries to become leader.

use recraft_protocol::settings::Reads;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::rng::Rng;
use recraft_sim::setup::Setup;

use crate::explore::storm::one_of;

use super::sketch::{FIRST_LEADER, Step};

/// It does not play the steps, so it only guesses which node is the leader.
pub(super) struct Rounds {
    rng: Rng,
    nodes: NodeSet,
    /// Whether reads do not go through the log. Otherwise, they show nothing that writes do not show.
    has_reads: bool,
    /// The latest candidate. It is the leader, if it has won.
    leader: NodeId,
    down: NodeSet,
    cut_off: NodeSet,
    steps: Vec<Step>,
}

impl Rounds {
    pub(super) fn new(setup: &Setup, rng: Rng) -> Self {
        Self {
            rng,
            nodes: setup.nodes().collect(),
            has_reads: setup.settings.extensions.reads != Reads::ThroughLog,
            leader: FIRST_LEADER,
            down: NodeSet::new(),
            cut_off: NodeSet::new(),
            steps: Vec::new(),
        }
    }

    pub(super) fn draw(mut self, rounds: u64) -> Vec<Step> {
        if rounds >= 3 && self.rng.percent(50) {
            self.add_duel(rounds);
            return self.steps;
        }
        if self.rng.percent(30) {
            self.add_missed_write();
        }
        for _ in 0..rounds {
            self.add_round();
        }
        self.steps
    }

    /// Leaders take turns, and each is cut off before its entries are safe. This is the pattern of Figure 8.
    fn add_duel(&mut self, rounds: u64) {
        let mut rival = None;
        for _ in 0..rounds {
            let old_leader = self.leader;
            self.add_partition(old_leader);
            if rival.is_none() && self.rng.percent(70) {
                self.steps.extend([Step::Write(old_leader), Step::Wait(1)]);
            }
            let candidate = if self.rng.percent(70) { rival } else { None };
            let Some(candidate) = candidate.or_else(|| self.some_candidate()) else { return };
            self.leader = candidate;
            self.steps.push(Step::Elect(candidate));
            if self.rng.percent(if rival.is_none() { 30 } else { 70 }) {
                self.steps.push(Step::Wait(2 * self.rng.between(1, 3)));
            }
            rival = Some(old_leader);
        }
    }

    /// The last node misses a write that the others commit.
    fn add_missed_write(&mut self) {
        let node = NodeId(self.nodes.len() as u32);
        self.steps.extend([Step::Crash(node), Step::Write(self.leader), Step::Wait(4), Step::Restart(node)]);
    }

    fn add_round(&mut self) {
        let old_leader = self.leader;
        if self.rng.percent(80) {
            self.steps.extend(self.down.iter().map(Step::Restart));
            self.down = NodeSet::new();
        }
        self.add_fault();
        while self.rng.percent(30) {
            self.add_request(Step::Write(old_leader));
        }
        match self.rng.below(10) {
            0..7 => self.add_election(),
            7..9 => self.add_race(),
            _ => {}
        }
        if self.rng.percent(25) {
            self.add_request(Step::Write(self.leader));
        }
        if self.has_reads && self.rng.percent(70) {
            let asked = if self.rng.percent(50) { old_leader } else { self.leader };
            self.add_request(Step::Read(asked));
        }
    }

    fn add_fault(&mut self) {
        let victim = if self.rng.percent(70) { self.leader } else { self.some_node() };
        match self.rng.below(10) {
            0..5 => self.add_partition(victim),
            5..7 => {
                self.down.insert(victim);
                self.steps.push(Step::Crash(victim));
            }
            7 => self.add_bounce(),
            8 => {
                self.cut_off = NodeSet::new();
                self.steps.push(Step::Heal);
            }
            _ => {
                let receiver = self.some_node();
                self.steps.push(Step::Delay(receiver));
            }
        }
    }

    /// Cuts off this node, and perhaps others with it. They are at most half of the nodes.
    fn add_partition(&mut self, node: NodeId) {
        self.cut_off = NodeSet::from_iter([node]);
        while self.cut_off.len() < self.nodes.len() / 2 && self.rng.percent(60) {
            let other = self.some_node();
            self.cut_off.insert(other);
        }
        self.steps.push(Step::CutOff(self.cut_off.clone()));
    }

    /// A node crashes and restarts at once.
    fn add_bounce(&mut self) {
        let node = self.some_node();
        self.down.remove(node);
        self.steps.extend([Step::Crash(node), Step::Restart(node)]);
    }

    fn add_election(&mut self) {
        let Some(candidate) = self.some_candidate() else { return };
        self.leader = candidate;
        self.steps.push(Step::Elect(candidate));
        // The entries of a new leader often reach no node. Otherwise, it has some round trips.
        if self.rng.percent(55) {
            self.steps.push(Step::Wait(2 * self.rng.between(1, 4)));
        }
    }

    /// Two nodes ask for votes in the same term. A voter may restart between their requests.
    fn add_race(&mut self) {
        let Some(first) = self.some_candidate() else { return };
        let mut others = self.nodes.without(&self.down);
        others.remove(first);
        others.remove(self.leader);
        let Some(second) = one_of(&mut self.rng, others.iter()) else { return };
        self.leader = first;
        self.steps.extend([Step::Timeout(first), Step::Timeout(second)]);
        if self.rng.percent(60) {
            self.add_bounce();
        }
        self.steps.push(Step::Wait(2));
    }

    fn add_request(&mut self, request: Step) {
        self.steps.push(request);
        self.steps.push(Step::Wait(self.rng.between(1, 5)));
    }

    /// A follower on the larger side of the network.
    fn some_candidate(&mut self) -> Option<NodeId> {
        let mut candidates = self.nodes.without(&self.down).without(&self.cut_off);
        candidates.remove(self.leader);
        one_of(&mut self.rng, candidates.iter())
    }

    fn some_node(&mut self) -> NodeId {
        NodeId(self.rng.between(1, self.nodes.len() as u64) as u32)
    }
}
