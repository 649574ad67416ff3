//! Searches for advice: it repairs all faults in a copy of the world, and then leaves out the repairs that are not needed.

use recraft_protocol::config::Stage;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::ClusterId;
use recraft_sim::steps::Phase;
use recraft_sim::world::World;

use super::Fault;
use super::trial::{Trial, commits};

/// In how many further trials advice must work. People follow it a while later, so it must not depend on luck.
const CONFIRMATIONS: u64 = 8;
/// After this many messages and timers, no further trial begins. The advice then works, but may repair more than is needed.
const EFFORT_MAX: u64 = 150_000;

/// What frees a stuck cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remedy {
    Repair(Vec<Fault>),
    /// It stays stuck even without any fault.
    Nothing,
    /// The trials have not proved anything.
    Unknown,
}

impl Remedy {
    pub(super) fn search(world: &World, cluster: ClusterId) -> Self {
        let all = Fault::all(world);
        let mut search = Search { world, clusters: with_partners(world, cluster), effort: 0 };
        let mut verdict = search.attempt(world, &all);
        // If a partner in a merge is beyond repair, the cluster itself may still be freed.
        if verdict != Some(true) && search.clusters.len() > 1 {
            search.clusters = SmallSet::from_iter([cluster]);
            verdict = search.attempt(world, &all);
        }
        match verdict {
            Some(true) if !all.is_empty() => {}
            Some(false) => return Self::Nothing,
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

struct Search<'a> {
    world: &'a World,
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
        self.attempt(self.world, faults) == Some(true)
    }

    /// Whether these repairs also help at later moments, and with other random numbers.
    fn helps_later(&mut self, faults: &[Fault]) -> bool {
        let mut waiting = Trial::new(self.world, &[]);
        for nth in 0..CONFIRMATIONS {
            if self.effort >= EFFORT_MAX {
                break;
            }
            for _ in 0..=nth {
                waiting.advance();
            }
            if self.attempt(&waiting.world.clone().reseeded(nth), faults) == Some(false) {
                return false;
            }
        }
        true
    }

    fn attempt(&mut self, start: &World, repaired: &[Fault]) -> Option<bool> {
        let mut trial = Trial::new(start, repaired);
        let verdict = recover(&mut trial, start, &self.clusters);
        self.effort += trial.world.effort() - start.effort();
        verdict
    }
}

/// A cluster, and those with which a node plans to merge it. A merge that lacks one of them ends only if another happens to vote no.
fn with_partners(world: &World, cluster: ClusterId) -> SmallSet<ClusterId> {
    let mut clusters = SmallSet::from_iter([cluster]);
    for server in world.servers() {
        if let Stage::MergePrepared(plan) = &server.node_or_disk().configuration().stage
            && plan.participant(cluster).is_some()
            && !world.is_aborted(plan.txid)
        {
            clusters.extend(plan.participants.iter().map(|part| part.cluster));
        }
    }
    clusters
}

/// Whether these clusters finish their reconfigurations and answer a write in a trial. If they split or merge, all their
/// new clusters must do so. `None` if the trial was too much work.
fn recover(trial: &mut Trial, start: &World, clusters: &SmallSet<ClusterId>) -> Option<bool> {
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
            if heirs.iter().all(|&heir| trial.answers_write(heir)) {
                return Some(true);
            }
            break;
        }
        if heirs.iter().any(|&heir| trial.is_hopeless(heir)) {
            return Some(false);
        }
    }
    if trial.has_waited_enough() { Some(false) } else { None }
}
