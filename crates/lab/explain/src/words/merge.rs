//! Texts about merges: votes, the decision, and the exchange of merge snapshots.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::config::Outcome;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::NodeId;

use super::lists::nodes;
use super::refusals::{abort_reason, refusal};
use super::{Sentence, SentenceKind};

/// The sentence for an observation of this group.
pub(super) fn sentence(node: NodeId, observation: &Observation, names: &NodeNames) -> Sentence {
    use Observation as O;
    match observation {
        O::MergeVoteRefused { txid, coordinator, reason } => Sentence::major(
            SentenceKind::Merge,
            nodes([node, *coordinator]),
            t!("{node} votes no on {txid}: {reason}", node = names.of(node), txid, reason = refusal(reason, names)),
        ),
        O::MergeVotedYes { txid, coordinator } => Sentence::major(
            SentenceKind::Merge,
            nodes([node, *coordinator]),
            t!(
                "{node} votes yes on {txid}: C_TX is committed in its cluster, which is now prepared",
                node = names.of(node),
                txid
            ),
        ),
        O::MergeVoteReceived { txid, cluster, yes } => {
            let text = if *yes {
                t!("{node} receives the vote of {cluster} on {txid}: yes", node = names.of(node), cluster, txid)
            } else {
                t!("{node} receives the vote of {cluster} on {txid}: no", node = names.of(node), cluster, txid)
            };
            Sentence::minor(SentenceKind::Merge, nodes([node]), text).of(*cluster)
        }
        O::MergeDecided { txid, outcome } => decided(node, &txid.to_string(), outcome, names),
        O::OutcomeHeard { txid, from, aborted } => {
            let text = match aborted {
                None => t!("{node} learns from {from} that {txid} is committed", node = names.of(node), from = names.of(from), txid),
                Some(reason) => {
                    t!(
                        "{node} learns from {from} that {txid} is aborted: {reason}",
                        node = names.of(node),
                        from = names.of(from),
                        txid,
                        reason = abort_reason(reason, names)
                    )
                }
            };
            Sentence::minor(SentenceKind::Merge, nodes([node, *from]), text)
        }
        O::Sealed { cluster, last } => Sentence::minor(
            SentenceKind::Merge,
            nodes([node]),
            t!(
                "{node} seals the data of {cluster} at entry {index}: it no longer changes, and the new log of the merged cluster starts from it",
                node = names.of(node),
                cluster,
                index = last.index
            ),
        )
        .of(*cluster),
        O::PartReceived { cluster, held, of } => Sentence::minor(
            SentenceKind::Merge,
            nodes([node]),
            t!("{node} receives the snapshot of {cluster}: it now has {held} of {of}", node = names.of(node), cluster, held, of),
        ),
        O::MergeCompleted { cluster } => Sentence::minor(
            SentenceKind::Merge,
            nodes([node]),
            t!(
                "{node} has all merge snapshots: it can now start an election and acknowledge entries in {cluster}",
                node = names.of(node),
                cluster
            ),
        )
        .of(*cluster),
        _ => unreachable!("not an observation of this group"),
    }
}

fn decided(node: NodeId, txid: &str, outcome: &Outcome, names: &NodeNames) -> Sentence {
    let text = match outcome {
        Outcome::Committed(decision) => {
            t!(
                "{node} decides {txid}: all clusters voted yes, so they merge into {into} in epoch {epoch}",
                node = names.of(node),
                txid,
                into = decision.into,
                epoch = decision.epoch
            )
        }
        Outcome::Aborted(reason) => {
            t!(
                "{node} decides {txid}: the clusters do not merge, because {reason}",
                node = names.of(node),
                txid,
                reason = abort_reason(reason, names)
            )
        }
    };
    Sentence::major(SentenceKind::Merge, nodes([node]), text)
}
