//! Divides the time of a split, a merge or a membership change into the phases of its cluster.

use recraft_protocol::types::ClusterId;
use recraft_sim::event::What;
use recraft_sim::progress::{Change, Pending, Progress};
use recraft_sim::steps::Phase;
use recraft_sim::world::World;

use super::{Finding, Line, Observer, Verdict};

pub(super) struct Phases {
    clusters: Vec<ClusterId>,
    pending: Pending,
    began_us: u64,
    lines: Vec<Line>,
}

impl Phases {
    pub(super) fn new(change: Change, began_us: u64) -> Self {
        Self {
            clusters: change.clusters.clone(),
            pending: Pending::Change(change),
            began_us,
            lines: Vec::new(),
        }
    }
}

impl Observer for Phases {
    fn observe(&mut self, events: &[&What], world: &World) -> Option<Verdict> {
        let at_us = world.now_us();
        match self.pending.progress(world) {
            Progress::Finished => return Some(Verdict::Took { us: at_us - self.began_us }),
            Progress::Aborted => return Some(Verdict::Aborted),
            Progress::Dropped => return Some(Verdict::Dropped),
            Progress::Open if events.is_empty() && !self.lines.is_empty() => return None,
            Progress::Open => {}
        }
        // After the coordinator has ended, a merge waits for the other clusters.
        let cluster = *self.clusters.iter().find(|cluster| !world.lineage().has_ended(**cluster))?;
        let phase = Phase::of(world, cluster);
        let quorum = match phase {
            Phase::Reconfiguring { leader, .. } if !world.changes_commit_quorum() => {
                Some(world.server(leader)?.node()?.commit_quorum())
            }
            _ => None,
        };
        let finding = Finding::Phase { cluster, phase, quorum };
        self.lines.pop_if(|last| last.at_us == at_us);
        if self.lines.last().is_none_or(|last| last.finding != finding) {
            self.lines.push(Line { at_us, finding });
        }
        None
    }

    fn lines(&self) -> Vec<Line> {
        self.lines.clone()
    }
}
