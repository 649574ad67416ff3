//! Texts about the cost of a forced recovery, and about what is in its way.

use recraft_checks::RecoveryCost;
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::machine::Command;
use recraft_protocol::types::ClusterId;
use recraft_sim::command::Obstacle;

use super::lists::all_of;
use super::violations::operation_words;

/// Under load, a recovery can lose thousands of writes. A text names at most this many.
const WRITES_NAMED: usize = 8;

/// Says which confirmed writes a recovery would lose.
#[must_use]
pub fn lost(cost: Option<&RecoveryCost>) -> String {
    let Some(cost) = cost else {
        return t!("Confirmed writes may be lost. The lab cannot list them, because this cluster has had conflicting histories.").into();
    };
    if cost.lost.is_empty() {
        return t!("No confirmed write will be lost.").into();
    }
    tn!(
        cost.lost.len(),
        "{count} confirmed write will be lost: {writes}.",
        "{count} confirmed writes will be lost: {writes}.",
        writes = writes(&cost.lost)
    )
}

/// Says what a recovery would do to the writes that are not confirmed.
#[must_use]
pub fn unconfirmed(cost: &RecoveryCost) -> Vec<String> {
    let mut sentences = Vec::new();
    if !cost.unanswered.is_empty() {
        sentences.push(tn!(
            cost.unanswered.len(),
            "{count} committed write will be dropped, although its confirmation may still arrive: {writes}.",
            "{count} committed writes will be dropped, although their confirmations may still arrive: {writes}.",
            writes = writes(&cost.unanswered)
        ));
    }
    if !cost.adopted.is_empty() {
        sentences.push(tn!(
            cost.adopted.len(),
            "{count} uncommitted write will be committed: {writes}.",
            "{count} uncommitted writes will be committed: {writes}.",
            writes = writes(&cost.adopted)
        ));
    }
    sentences
}

/// Says why a cluster cannot be recovered now, and what to do instead.
pub(super) fn obstacle(cluster: ClusterId, obstacle: Obstacle, names: &NodeNames) -> String {
    match obstacle {
        Obstacle::NotStarted => {
            t!("{cluster} does not exist yet; recover the cluster that plans it", cluster)
        }
        Obstacle::CommittedSplit => t!(
            "{cluster} has committed the plan of its split, so a new cluster can start without the others; bring back a majority of each new cluster to finish the split, or go back to before it",
            cluster
        ),
        Obstacle::OpenMerge { coordinator } => t!(
            "{coordinator} is coordinating a merge with {cluster}; cancel that merge first, or try to recover {coordinator} if it has lost its quorum",
            coordinator,
            cluster
        ),
        Obstacle::WaitingParticipant(participant) => t!(
            "{participant} has the plan of a merge that only {cluster} can decide; bring back a quorum of {cluster} to finish or cancel the merge, or go back to before it",
            participant,
            cluster
        ),
        Obstacle::DecidedMerge { unfinished } => t!(
            "the merge can no longer be cancelled, and {unfinished} has not finished it; bring back a quorum of {unfinished}, or go back to before the merge",
            unfinished
        ),
        Obstacle::RunningNode(node) => t!(
            "{node} is running, and can still carry out the split or merge in its log; crash it first, or choose it as a survivor",
            node = names.of(node)
        ),
        Obstacle::Manager => t!(
            "the manager is changing {cluster}; restart the manager or the nodes that it waits for, or go back to before the change",
            cluster
        ),
        Obstacle::Edition => t!(
            "a split or a merge of {cluster} is unfinished, and this run's edition of the protocol cannot drop its plan; use edition 7 or later, or go back to before the plan",
            cluster
        ),
    }
}

pub(super) fn writes(writes: &[Command]) -> String {
    let mut named: Vec<String> =
        writes.iter().take(WRITES_NAMED).map(|write| operation_words(&write.operation)).collect();
    if writes.len() > WRITES_NAMED {
        named.push(tn!(writes.len() - WRITES_NAMED, "{count} more write", "{count} more writes"));
    }
    all_of(named)
}
