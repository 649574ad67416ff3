//! Texts about epoch boundaries: nodes that cross them, pull missing entries, join or leave.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::observation::{Crossing, Observation};
use recraft_protocol::types::{ClusterId, EpochTerm, LogId, NodeId};

use super::lists::nodes;
use super::{Importance, Sentence, SentenceKind};

/// The sentence for an observation of this group.
pub(super) fn sentence(node: NodeId, observation: &Observation, names: &NodeNames) -> Sentence {
    use Observation as O;
    match observation {
        O::EpochEntered { left, entered, at, boundary, how } => crossed(node, (*left, *entered), *at, *boundary, *how, names),
        O::PullStarted { from, cluster, first, because_of } => Sentence::minor(
            SentenceKind::CatchUp,
            nodes([node, *from]),
            t!("{node} pulls from {from} the committed entries of {cluster}, starting at entry {first}: it has learned that epoch {epoch} exists", node = names.of(node), from = names.of(from), cluster, first, epoch = because_of.epoch),
        )
        .of(*cluster),
        O::PullServed { to, cluster, boundary } => Sentence::minor(
            SentenceKind::CatchUp,
            nodes([node, *to]),
            t!("{node} sends {to} the committed entries of {cluster}, up to its last entry ({index}) and no further", node = names.of(node), to = names.of(to), cluster, index = boundary.index),
        )
        .of(*cluster),
        O::PullUnknown { to, cluster } => Sentence::minor(
            SentenceKind::CatchUp,
            nodes([node, *to]),
            t!("{node} tells {to} that it has no news about {cluster}", node = names.of(node), to = names.of(to), cluster),
        )
        .of(*cluster),
        O::Notified { to, boundary } => Sentence::detail(
            SentenceKind::CatchUp,
            nodes([node, *to]),
            t!("{node} tells {to} that the epoch ended at entry {index}", node = names.of(node), to = names.of(to), index = boundary.index),
        ),
        O::Joined { cluster, last, from } => Sentence::minor(
            SentenceKind::Config,
            nodes([node, *from]),
            t!("{node} takes over the state of {cluster} from {from}, up to entry {index}", node = names.of(node), cluster, from = names.of(from), index = last.index),
        )
        .of(*cluster),
        O::BecameSpare { left } => {
            let text = match left {
                Some(left) => t!("{node} no longer belongs to a cluster: {left} continued without it", node = names.of(node), left),
                None => t!("{node} does not belong to any cluster", node = names.of(node)),
            };
            Sentence::minor(SentenceKind::Config, nodes([node]), text)
        }
        _ => unreachable!("not an observation of this group"),
    }
}

fn crossed(
    node: NodeId,
    (left, entered): (ClusterId, Option<ClusterId>),
    at: EpochTerm,
    boundary: LogId,
    how: Crossing,
    names: &NodeNames,
) -> Sentence {
    let index = boundary.index;
    let (importance, other, reason) = match how {
        Crossing::Counted => {
            (Importance::Major, None, t!("it committed entry {index}, the last entry of {left}", index, left))
        }
        Crossing::Told(leader) => (
            Importance::Minor,
            Some(leader),
            t!(
                "{leader} reported that entry {index}, the last entry of {left}, is committed",
                leader = names.of(leader),
                index,
                left
            ),
        ),
        Crossing::Notified(other) => (
            Importance::Minor,
            Some(other),
            t!(
                "{other} notified it that {left} ended at entry {index}",
                other = names.of(other),
                left,
                index
            ),
        ),
        Crossing::Pulled(other) => (
            Importance::Minor,
            Some(other),
            t!(
                "it pulled the missing entries of {left}, up to entry {index}, from {other}",
                left,
                index,
                other = names.of(other)
            ),
        ),
    };
    let text = match entered {
        Some(cluster) => {
            t!(
                "{node} enters {cluster} in epoch {epoch}: {reason}",
                node = names.of(node),
                cluster,
                epoch = at.epoch,
                reason
            )
        }
        None => t!(
            "{node} leaves {left} and joins no other cluster: {reason}, and the merge does not include {node}",
            node = names.of(node),
            left,
            reason
        ),
    };
    let mut involved = vec![node];
    involved.extend(other);
    let sentence = Sentence::new(SentenceKind::CatchUp, importance, involved, text);
    match entered {
        Some(cluster) => sentence.of(cluster),
        None => sentence,
    }
}
