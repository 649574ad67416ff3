//! What you can do to a cluster.

use recraft_i18n::t;
use recraft_protocol::config::Stage;
use recraft_protocol::types::ClusterId;
use recraft_sim::command::Command;
use recraft_sim::steps::Phase;
use recraft_sim::view::ClusterView;

use super::{Act, Entry, entry};
use crate::commands::complaint;
use crate::draft::Draft;
use crate::{Action, Editor, Session};

pub(super) const ACTS: [Entry<ClusterId>; 7] = [
    entry("open-split", None, |session, cluster| {
        let about = t!(
            "Each subcluster continues with its share of the nodes and keys. The leader's subcluster needs no election."
        );
        let act = Act::new(t!("Split {cluster}…", cluster), about, edit(cluster, Editor::Split));
        let is_single = living(session, cluster)?.configuration.members.len() < 2;
        let why_not = is_single.then(|| t!("A cluster with one node cannot split."));
        Some(act.named(t!("Split…")).unless(why_not.or_else(|| busy(session, cluster))))
    }),
    entry("open-merge", None, |session, cluster| {
        living(session, cluster)?;
        let about = t!("Two or more clusters continue as one.");
        let act = Act::new(t!("Merge {cluster}…", cluster), about, edit(cluster, Editor::Merge(None)));
        let why_not =
            other(session, cluster).is_none().then(|| t!("There is no other cluster to merge with."));
        Some(act.named(t!("Merge…")).unless(why_not.or_else(|| busy(session, cluster))))
    }),
    entry("open-members", None, |session, cluster| {
        living(session, cluster)?;
        let about = t!(
            "Add or remove one, two or more nodes at once. ReCraft uses a larger quorum in between, so that old and new quorums always overlap."
        );
        let title = t!("Change the members of {cluster}…", cluster);
        let act = Act::new(title, about, edit(cluster, Editor::Members));
        Some(act.named(t!("Members…")).unless(busy(session, cluster)))
    }),
    entry("open-recovery", None, |session, cluster| {
        living(session, cluster)?;
        let about = t!(
            "Disaster recovery after a lost quorum: force new members on the survivors, as with peers.json. This can lose confirmed writes. Unlike etcd's --force-new-cluster, it commits uncommitted entries."
        );
        let title = t!("Force a recovery of {cluster}…", cluster);
        let why_not =
            session.world().check_recovery(cluster).err().map(|error| complaint(&error, session.names()));
        let act = Act::new(title, about, edit(cluster, Editor::Recovery))
            .named(t!("Force recovery…"))
            .unless(why_not);
        let is_stuck = Phase::of(session.world(), cluster) == Phase::Stuck;
        Some(if is_stuck { act } else { act.rare() })
    }),
    entry("cancel-merge", None, |session, cluster| {
        // The coordinator can cancel a merge until it is decided.
        let Stage::MergePrepared(plan) = living(session, cluster)?.configuration.stage else {
            return None;
        };
        let cancel = Action::Do(Command::CancelMerge { cluster, txid: plan.txid });
        let about = t!("All clusters continue as before. This is possible until the merge is decided.");
        (plan.coordinator == cluster).then(|| Act::new(t!("Cancel the merge"), about, cancel))
    }),
    entry("managed-split", None, |session, cluster| {
        let Some(Command::Split { cluster, into }) = halves(session, cluster) else { return None };
        let split = Action::Do(Command::ManagedSplit { cluster, into });
        Some(Act::new(t!("Split {cluster} with the manager", cluster), by_manager(), split).rare())
    }),
    entry("managed-merge", None, |session, cluster| {
        living(session, cluster)?;
        let other = other(session, cluster)?;
        let merge = Action::Do(Command::ManagedMerge { clusters: vec![cluster, other], members: None });
        let title = t!("Merge {cluster} and {other} with the manager", cluster, other);
        Some(Act::new(title, by_manager(), merge).rare())
    }),
];

fn by_manager() -> &'static str {
    t!("An external manager stops the nodes and starts them again, as before ReCraft. Clients have to wait.")
}

/// Splits a cluster into two equal halves.
pub fn halve(session: &Session, cluster: ClusterId) -> Option<Act> {
    let about = t!("Each half continues with its own nodes and keys.");
    let act = Act::new(t!("Split {cluster}", cluster), about, Action::Do(halves(session, cluster)?));
    Some(act.named(t!(in "button": "Split")))
}

/// Merges two clusters with all their nodes.
pub fn merge(coordinator: ClusterId, other: ClusterId) -> Act {
    let about = t!(
        "The clusters run a two-phase commit themselves. Then they exchange their data and continue as one cluster."
    );
    let command = Command::Merge { coordinator, others: vec![other], members: None };
    Act::new(t!("Merge {coordinator} and {other}", coordinator, other), about, Action::Do(command))
        .named(t!("Merge"))
}

fn halves(session: &Session, cluster: ClusterId) -> Option<Command> {
    Draft::split(cluster, session.world())?.command(session.world())
}

const fn edit(cluster: ClusterId, editor: Editor) -> Action {
    Action::Edit(Some((cluster, editor)))
}

fn living(session: &Session, cluster: ClusterId) -> Option<ClusterView> {
    session.world().cluster(cluster).filter(|view| !view.ended)
}

/// Another cluster that has not ended.
fn other(session: &Session, cluster: ClusterId) -> Option<ClusterId> {
    let clusters = session.world().clusters();
    clusters.iter().find(|view| !view.ended && view.cluster != cluster).map(|view| view.cluster)
}

fn busy(session: &Session, cluster: ClusterId) -> Option<&'static str> {
    let is_busy = living(session, cluster)?.configuration.stage != Stage::Stable;
    is_busy.then(|| t!("A reconfiguration is in progress. The next one has to wait."))
}
