//! Searches for advice: it repairs all faults in a copy of the world, and then leaves out the repairs that are not needed.

use recraft_protocol::config::Stage;
use recraft_protocol::node::Node;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{ClusterId, NodeSet};
use recraft_rules::book::Line;
use recraft_sim::steps::Phase;
use recraft_sim::world::World;

use super::risk::{has_lost_data, is_risky, safe_to_repair};
use super::trial::{Trial, after_repair, commits, with_partners};
use super::{Fault, cut_off_clients};

/// In how many further trials advice must work. People follow it a while later, so it must not depend on luck.
const CONFIRMATIONS: u64 = 32;
/// After this many messages and timers, no further trial begins. The advice then works, but may repair more than is needed.
const EFFORT_MAX: u64 = 150_000;

/// What frees a stuck cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remedy {
    Repair(Vec<Fault>),
    /// After these repairs, a node that lacks committed entries can become leader.
    RiskyRepair(Vec<Fault>),
    /// It stays stuck even without any fault.
    Nothing,
    /// The trials have not proved anything.
    Unknown,
}

impl Remedy {
    pub(super) fn search(world: &World, cluster: ClusterId) -> Self {
        let all = Fault::all(world);
        let safe = safe_to_repair(world, cluster, all.clone());
        // The lab warns against restarting a node that has lost data, so it advises that only if nothing else helps.
        let mut intact = safe.clone();
        intact.retain(|fault| !matches!(fault, Fault::Down(node) if world.has_lost_data(*node)));
        if intact != safe
            && let remedy @ Self::Repair(_) = Self::among(world, cluster, intact).with_risk(world, cluster)
        {
            return remedy;
        }
        if safe != all
            && let remedy @ Self::Repair(_) = Self::among(world, cluster, safe)
        {
            return remedy.with_risk(world, cluster);
        }
        Self::among(world, cluster, all).with_risk(world, cluster)
    }

    fn with_risk(self, world: &World, cluster: ClusterId) -> Self {
        match self {
            Self::Repair(faults) if is_risky(world, cluster, &faults) => Self::RiskyRepair(faults),
            other => other,
        }
    }

    /// Searches among the repairs of these faults.
    fn among(world: &World, cluster: ClusterId, all: Vec<Fault>) -> Self {
        let mut search =
            Search { world, cluster, is_patient: true, clusters: with_partners(world, cluster), effort: 0 };
        let mut verdict = search.attempt(world, &all);
        // If a partner in a merge is beyond repair, the cluster itself may still be freed.
        if verdict != Some(true) && search.clusters.len() > 1 {
            search.clusters = SmallSet::from_iter([cluster]);
            verdict = search.attempt(world, &all);
        }
        match verdict {
            Some(true) if !all.is_empty() => {}
            // Without lost data, a healthy cluster always recovers. The trial has only not seen it.
            Some(false) if has_lost_data(world) => return Self::Nothing,
            _ => return Self::Unknown,
        }
        let fewest = search.needed(all.clone(), Search::helps_now);
        if fewest == all || search.helps_later(&fewest) {
            return Self::Repair(fewest);
        }
        Self::Repair(
            search.needed(all, |search, faults| search.helps_now(faults) && search.helps_later(faults)),
        )
    }
}

/// Whether a cluster recovers within the usual wait if all faults are repaired.
pub(super) fn has_quick_repair(world: &World, cluster: ClusterId) -> bool {
    let mut search =
        Search { world, cluster, is_patient: false, clusters: with_partners(world, cluster), effort: 0 };
    search.attempt(world, &Fault::all(world)) == Some(true)
}

struct Search<'a> {
    world: &'a World,
    cluster: ClusterId,
    /// Whether trials wait for slow messages, disks and timers. They stop doing so as soon as a quick repair is known.
    is_patient: bool,
    /// The clusters that must work again.
    clusters: SmallSet<ClusterId>,
    /// The work of all trials so far.
    effort: u64,
}

impl Search<'_> {
    /// Leaves out faults for as long as it helps to repair the rest. Large groups go first, so that a hundred faults do not need a
    /// hundred full trials.
    fn needed(&mut self, mut faults: Vec<Fault>, helps: fn(&mut Self, &[Fault]) -> bool) -> Vec<Fault> {
        let mut size = faults.len();
        while size > 1 {
            size = size.div_ceil(2);
            let mut start = 0;
            while start < faults.len() && self.effort < EFFORT_MAX {
                let mut fewer = faults.clone();
                fewer.drain(start..faults.len().min(start + size));
                if !fewer.is_empty() && helps(self, &fewer) {
                    faults = fewer;
                } else {
                    start += size;
                }
            }
        }
        faults
    }

    fn helps_now(&mut self, faults: &[Fault]) -> bool {
        !self.leaves_members_apart(faults)
            && !self.leaves_it_to_one_election(faults)
            && self.attempt(self.world, faults) == Some(true)
    }

    /// Whether a line stays off without which a single election decides: a split vote can last for ever, and so can a winner that
    /// never repairs its followers. No number of trials rules that out.
    fn leaves_it_to_one_election(&self, repaired: &[Fault]) -> bool {
        let off = self.world.changed_rules().map_or_default(|code| code.rulebook().off);
        (off.contains(Line::FreshVote) || off.contains(Line::StepBack)) && !repaired.contains(&Fault::Rules)
    }

    /// Whether a single link between two active members stays cut. Then the outcome can depend on which of them wins an
    /// election, and no number of trials rules that out. The same holds for a partition while nodes have the N of a split, because
    /// each of them needs another quorum to commit it.
    fn leaves_members_apart(&self, repaired: &[Fault]) -> bool {
        let is_leaving = |node: &Node| matches!(node.configuration().stage, Stage::SplitLeaving(_));
        let ends_split = self.world.nodes_in(self.cluster).any(is_leaving);
        if self.world.cut_links().next().is_none() && !ends_split {
            return false;
        }
        let after = after_repair(self.world, repaired);
        let mut members = NodeSet::new();
        for view in self.clusters.iter().filter_map(|&cluster| after.cluster(cluster)) {
            members = members.union(&view.configuration.members);
        }
        let active = members.intersection(&after.active_nodes().map(Node::id).collect());
        if ends_split {
            return active.iter().any(|from| active.iter().any(|to| !after.can_reach(from, to)));
        }
        after.cut_links().any(|(from, to)| active.contains(from) && active.contains(to))
    }

    /// Whether these repairs also help at later moments, and with other random numbers.
    fn helps_later(&mut self, faults: &[Fault]) -> bool {
        let mut waiting = Trial::new(self.world, self.cluster, &[]);
        for nth in 0..CONFIRMATIONS {
            if self.effort >= EFFORT_MAX {
                break;
            }
            waiting.advance();
            if self.attempt(&waiting.world.clone().reseeded(nth), faults) == Some(false) {
                return false;
            }
        }
        true
    }

    fn attempt(&mut self, start: &World, repaired: &[Fault]) -> Option<bool> {
        let mut trial = Trial::new(start, self.cluster, repaired);
        let verdict = recover(&mut trial, start, &self.clusters, self.is_patient);
        self.effort += trial.world.effort() - start.effort();
        // With a broken rule, a repair can do harm. Then the advice must restore the rule.
        if trial.world.checks().violations().count() > start.checks().violations().count() {
            return Some(false);
        }
        if verdict == Some(true) && !trial.is_late() {
            self.is_patient = false;
        }
        verdict
    }
}

/// Whether these clusters finish their reconfigurations and answer a write in a trial. If they split or merge, all their
/// new clusters must do so. No waiting client may stay cut off from their leaders. `None` if the trial was too much work.
fn recover(
    trial: &mut Trial,
    start: &World,
    clusters: &SmallSet<ClusterId>,
    is_patient: bool,
) -> Option<bool> {
    if trial.world.is_held() || clusters.iter().any(|&cluster| trial.lacks_quorum(cluster)) {
        return Some(false);
    }
    while trial.advance() {
        if !trial.has_settled_since(start.now_us()) {
            continue;
        }
        let world = &trial.world;
        let mut heirs: SmallSet<ClusterId> =
            clusters.iter().flat_map(|&cluster| world.lineage().descendants(cluster).into_vec()).collect();
        heirs.retain(|&heir| !world.lineage().has_ended(heir));
        let is_done = |&heir: &ClusterId| {
            matches!(Phase::under_leader(world, heir), Some(Phase::Leading { .. }))
                && commits(start, world, heir)
        };
        if heirs.iter().all(is_done) {
            let mut leaders = heirs.iter().filter_map(|&heir| Phase::of(world, heir).working_leader());
            if leaders.any(|leader| cut_off_clients(world, leader).next().is_some()) {
                return Some(false);
            }
            if heirs.iter().all(|&heir| trial.answers_write(heir)) {
                return Some(true);
            }
            break;
        }
        if heirs.iter().any(|&heir| trial.is_hopeless(heir)) || (!is_patient && trial.is_late()) {
            return Some(false);
        }
    }
    if trial.has_waited_enough() { Some(false) } else { None }
}
