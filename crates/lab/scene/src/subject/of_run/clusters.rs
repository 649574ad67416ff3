//! The clusters of a run, and the merges between them.

use recraft_explain::account::yes_votes;
use recraft_explain::doing::{has_agreed_to_split, has_promised};
use recraft_explain::membership::Membership;
use recraft_explain::waiting::waiting_for;
use recraft_protocol::config::Stage;
use recraft_protocol::types::ClusterId;

use crate::facts::{ClusterFacts, SceneFacts};
use crate::proposal::Proposal;
use crate::subject::{Cluster, Merge, MergePhase};
use crate::view::View;

pub(super) fn all(facts: &SceneFacts, view: &View) -> Vec<Cluster> {
    let present = facts.clusters.iter().map(|cluster| with_nodes(facts, cluster, view));
    let others = facts.kin.keys().filter(|id| facts.cluster(**id).is_none());
    present.chain(others.map(|id| named(facts, *id))).collect()
}

/// What is known of any cluster, even before it exists and after it has ended.
fn named(facts: &SceneFacts, id: ClusterId) -> Cluster {
    Cluster {
        epoch: facts.lineage.get(id).map(|record| record.epoch),
        ..Cluster::named(id, id.to_string(), facts.hue(id))
    }
}

fn with_nodes(facts: &SceneFacts, cluster: &ClusterFacts, view: &View) -> Cluster {
    let id = cluster.id;
    let lasts = cluster.nodes.iter().filter_map(|node| facts.node(node)).map(|node| node.log.last().index);
    // The board has no place for captions.
    let has_rings = view.board.is_none();
    Cluster {
        log_end: Some(lasts.max().unwrap_or(0)),
        committed: Some(facts.committed_up_to(id)),
        lacks_leader: cluster.leader.is_none(),
        without_quorum: if view.asks { Vec::new() } else { facts.without_quorum(id) },
        can_forget_split: !has_agreed_to_split(facts, cluster),
        waiting: if has_rings && view.captions { waiting_for(facts.world, id) } else { None },
        ..named(facts, id)
    }
}

/// Whether all members have entered one merged cluster, and a leader has committed an entry there. No crash undoes this.
pub(super) fn is_merge_settled(facts: &SceneFacts, membership: &Membership) -> bool {
    let Some(&cluster) = membership.values().next() else { return false };
    let is_merged = facts.lineage.get(cluster).is_some_and(|record| record.parents.len() > 1);
    let mut members = membership.keys().filter_map(|id| facts.node(*id));
    // The first entry of a merged cluster is committed from the start.
    is_merged
        && facts.committed_up_to(cluster) > 1
        && members.all(|node| node.cluster.is_none_or(|own| own == cluster))
}

/// The merges that are not complete. They come from the configurations, which survive crashes. So a merge stays until there
/// is a decision, whichever node crashes.
pub(super) fn merges(facts: &SceneFacts) -> Vec<Merge> {
    let mut merges: Vec<Merge> = Vec::new();
    // Both clusters can know of a merge. The one that is further counts.
    let mut add = |coordinator: ClusterId, other: ClusterId, phase: MergePhase| match merges
        .iter_mut()
        .find(|known| known.coordinator == coordinator && known.other == other)
    {
        Some(known) => known.phase = known.phase.max(phase),
        None => merges.push(Merge { coordinator, other, phase }),
    };
    if let Some(Proposal::Merge(coordinator, others)) = facts.proposal {
        for other in others {
            add(*coordinator, *other, MergePhase::Asked);
        }
    }
    for cluster in &facts.clusters {
        match &cluster.configuration.stage {
            Stage::MergePrepared(plan) if plan.coordinator == cluster.id => {
                let leader = cluster.leader.and_then(|leader| facts.node(leader)?.node);
                let yes = leader.map_or_default(yes_votes);
                // Only a leader asks, and only after its own promise is committed.
                if leader.is_none() || !has_promised(facts, cluster) {
                    continue;
                }
                for part in plan.participants.iter().filter(|part| part.cluster != cluster.id) {
                    let phase =
                        if yes.contains(&part.cluster) { MergePhase::Agreed } else { MergePhase::Asked };
                    add(cluster.id, part.cluster, phase);
                }
            }
            Stage::MergePrepared(plan) => add(plan.coordinator, cluster.id, MergePhase::Asked),
            Stage::MergeLeaving(decision) => {
                let Some((first, others)) = decision.participants.split_first() else { continue };
                for other in others {
                    add(first.cluster, other.cluster, MergePhase::Decided);
                }
            }
            _ => {}
        }
    }
    merges
}
