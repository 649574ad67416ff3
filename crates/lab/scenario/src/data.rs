//! The line `data`: committed entries at the beginning of the logs.

use recraft_protocol::table::Table;
use recraft_protocol::types::{Index, NodeId};
use recraft_sim::edition::LabCorrection;
use recraft_sim::setup::Setup;
use recraft_sim::stage::data;
use recraft_sim::stage::{NodeStage, STAGED_ENTRIES_MAX};

/// What a scenario says about the start states. The edition decides how the data joins them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StartData {
    pub(crate) bytes: u64,
    /// The start states without the data.
    pub(crate) stage: Table<NodeId, NodeStage>,
}

impl StartData {
    /// Gives the setup its start states with the data. Returns whether the logs had room for all of it.
    ///
    /// A node with a start state of its own keeps exactly this state, so that it can lag behind the others. But if all
    /// members have one, as with a leader from the start, no node would have the data. Then it comes before their entries.
    pub(crate) fn put_into(&self, setup: &mut Setup) -> bool {
        let with_data = data(&setup.clusters, self.bytes);
        let mut stage = self.stage.clone();
        let mut has_room = true;
        for cluster in &setup.clusters {
            let members = &cluster.members;
            let Some(filled) = members.first().and_then(|node| with_data.get(&node)) else { continue };
            let all_have_a_state = members.iter().all(|node| self.stage.contains_key(&node));
            if !all_have_a_state || !LabCorrection::DataBeforeStartStates.is_in(setup.edition) {
                for node in members.iter() {
                    stage.or_insert_with(node, || filled.clone());
                }
                continue;
            }
            let longest = members.iter().map(|node| self.stage[&node].log.len()).max().unwrap_or(0);
            let count = filled.log.len().min(STAGED_ENTRIES_MAX.saturating_sub(longest));
            has_room &= count == filled.log.len();
            for node in members.iter() {
                let own = &self.stage[&node];
                stage.insert(
                    node,
                    NodeStage {
                        term: own.term.max(filled.term),
                        log: [&filled.log[..count], &own.log].concat(),
                        commit: own.commit.saturating_add(count as Index),
                        ..*own
                    },
                );
            }
        }
        setup.stage = stage;
        has_room
    }
}
