//! Texts about the external manager of the stop-and-coordinate baseline: what it does, and its messages.

use recraft_i18n::{NodeNames, t, tn};
use recraft_sim::baseline::{Done, Order, Step, Unfit};

use super::lists::{all_of, nodes};
use super::{Sentence, SentenceKind};

/// The sentence for a step of the manager.
pub(super) fn sentence(step: &Step, names: &NodeNames) -> Sentence {
    let major = |text: String| Sentence::major(SentenceKind::Config, Vec::new(), text);
    match step {
        Step::Crashed => Sentence::major(
            SentenceKind::Fault,
            Vec::new(),
            t!("The manager crashes: until it is back, it gives no new orders to stop or start nodes").into(),
        ),
        Step::Restarted => Sentence::major(
            SentenceKind::Fault,
            Vec::new(),
            t!("The manager is back and continues from its journal").into(),
        ),
        Step::NodeStopped { node } => Sentence::minor(
            SentenceKind::Config,
            nodes([*node]),
            t!(
                "{node} is stopped by the manager: it does nothing until the manager starts it again",
                node = names.of(node)
            ),
        ),
        Step::Ended { clusters } => major(tn!(
            clusters.len(),
            "{clusters} has stopped permanently: a quorum of its nodes has stopped, so the most up-to-date of their logs has every committed entry",
            "{clusters} have stopped permanently: a quorum of each has stopped, so the most up-to-date log in each has every committed entry",
            clusters = all_of(clusters.iter())
        )),
        Step::Collected { cluster, bytes } => {
            major(t!("The manager has received the data of {cluster} ({bytes} bytes)", cluster, bytes))
        }
        Step::NodeBegan { node, cluster } => Sentence::minor(
            SentenceKind::Config,
            nodes([*node]),
            t!("{node} starts fresh in {cluster}, as told by the manager", node = names.of(node), cluster),
        ),
        Step::NodeRetired { node } => Sentence::minor(
            SentenceKind::Config,
            nodes([*node]),
            t!("{node} no longer belongs to a cluster, as told by the manager", node = names.of(node)),
        ),
        Step::NodeResumed { node } => Sentence::minor(
            SentenceKind::Config,
            nodes([*node]),
            t!("{node} continues as before, as told by the manager", node = names.of(node)),
        ),
        Step::Published { clusters } => major(t!(
            "The manager tells clients about {clusters}: a majority of each has started",
            clusters = all_of(clusters.iter())
        )),
        Step::GaveUp { why } => {
            major(t!("The manager gives up, and the clusters continue as before: {why}", why = unfit(*why)))
        }
    }
}

/// The reason why the manager cannot end a cluster.
fn unfit(why: Unfit) -> String {
    match why {
        Unfit::GoneOn => t!("the nodes now belong to other clusters").to_owned(),
        Unfit::Changing(cluster) => t!("another change of {cluster} is in progress", cluster),
        Unfit::PartsMissing(cluster) => t!("{cluster} is still collecting its merge snapshots", cluster),
    }
}

/// The manager's command to a machine.
pub(super) fn order(order: &Order) -> &'static str {
    match order {
        Order::Stop => t!("stop"),
        Order::Send => t!("send your data"),
        Order::Begin { .. } => t!("start fresh"),
        Order::Retire { .. } => t!("leave the cluster"),
        Order::Resume => t!("continue"),
    }
}

/// The response of a machine to the manager.
pub(super) fn done(done: &Done) -> &'static str {
    match done {
        Done::Stopped(_) => t!("stopped"),
        Done::State(..) => t!("my data"),
        Done::Finished => t!("done"),
    }
}
