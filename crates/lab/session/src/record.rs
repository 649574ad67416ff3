//! What the panels show of the run so far. It grows while the run continues, and starts again after a jump.

use recraft_explain::diagnosis::Diagnosis;
use recraft_history::{History, Measurement, WINDOW};
use recraft_protocol::table::Table;
use recraft_protocol::types::ClusterId;
use recraft_scene::kin::Kin;
use recraft_scene::spacetime::Lives;

use super::aids::Aids;
use super::feed::Feed;
use super::node_state::NodeChanges;
use super::pins::Pins;

#[derive(Default)]
pub(crate) struct Record {
    /// How many jumps of the history it has seen. `None` if it has not read the run yet.
    leaps: Option<u64>,
    pub feed: Feed,
    /// The colour of each cluster.
    kin: Table<ClusterId, Kin>,
    pub lives: Lives,
    /// Which clusters are stuck. It takes too long to find this out for each refresh of the panels.
    pub diagnosis: Diagnosis,
    /// The state of the selected node before and after its last event.
    pub node_changes: NodeChanges,
    pub pins: Pins,
    pub aids: Aids,
    /// See [`super::Session::summed_up`].
    pub summed_up: Option<(u64, u64)>,
    /// Measures the run for the charts. `None` until the user opens them.
    pub measurement: Option<Box<Measurement>>,
}

impl Record {
    /// The record of a run that is opened now.
    pub(crate) fn new(history: &History) -> Self {
        let is_new = history.world().now_us() == 0;
        Self { leaps: is_new.then(|| history.leaps()), ..Self::default() }
    }

    /// Takes in what has happened since the last call. Returns whether the run has jumped to another moment. After a jump, the event list stays
    /// empty until [`Self::refresh`].
    pub(crate) fn catch_up(&mut self, history: &History) -> bool {
        let leapt = self.leaps.replace(history.leaps()) != Some(history.leaps());
        if leapt {
            self.feed.forgotten = true;
            self.lives.clear();
            self.diagnosis = Diagnosis::default();
            self.node_changes = NodeChanges::default();
        } else if !self.feed.forgotten {
            self.feed.take(history.world().events_since(self.feed.last_seq()), history.world().names());
        }
        let lineage = history.world().lineage();
        if leapt || lineage.iter().count() != self.kin.len() {
            self.kin = Kin::of_all(lineage);
        }
        leapt
    }

    pub(crate) fn hue_of(&self, cluster: ClusterId) -> u16 {
        self.kin.get(&cluster).map_or(250, Kin::hue)
    }

    /// Builds the event list again after a jump. Only the panels need this, so a frame does not do it.
    pub(crate) fn refresh(&mut self, history: &History) {
        if self.feed.forgotten {
            let from = history.world().last_seq().saturating_sub(WINDOW);
            self.feed.build_again(
                history.story(),
                history.world().events_since(from),
                history.world().names(),
            );
        }
    }
}
