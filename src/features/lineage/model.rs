//! The lineage: all clusters of the run as a graph, with a column for each epoch.

use recraft_checks::lineage::ClusterRecord;
use recraft_history::{Mark, MarkKind};
use recraft_protocol::types::{Epoch, NodeSet};
use recraft_scene::kin::Kin;
use recraft_telling::words::lists::{all_of, ranges};
use recraft_telling::words::sentence;
use recraft_words::punctuation::signs;
use recraft_words::{NodeNames, t, tn};

use crate::session::Session;
use crate::session::past::event;

#[derive(Clone, Debug, PartialEq)]
pub struct Lineage {
    /// Parents come before their children.
    pub clusters: Vec<Life>,
    /// How many epochs there are.
    pub epochs: Epoch,
    /// The height of the graph in rows.
    pub rows: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Life {
    /// What the simulator knows of it. Its epoch is also its column.
    pub record: ClusterRecord,
    /// Its position, in rows from the top.
    pub row: f64,
    pub hue: u16,
    /// Its current members, or the last known ones if it has ended.
    pub members: NodeSet,
    /// How its members have changed since it started, for example "n6 and n7 joined".
    pub changes: Option<String>,
    pub keys: String,
    pub says: String,
    /// The steps of its membership changes.
    pub ticks: Vec<Tick>,
}

/// One or more steps of a membership change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tick {
    /// The time of the first step.
    pub at_us: u64,
    /// Its position in the life of the cluster, in thousandths.
    pub part: u64,
    pub says: String,
}

/// Steps that are closer than this many thousandths become one tick. The user must be able to click each
/// tick.
const APART: u64 = 140;

impl Lineage {
    pub fn of(session: &Session) -> Self {
        let world = session.world();
        let kin = Kin::of_all(world.lineage());
        let mut records: Vec<(&ClusterRecord, f64)> = world
            .lineage()
            .iter()
            .map(|record| (record, kin.get(&record.cluster).map_or(0.5, |kin| kin.order)))
            .collect();
        records.sort_by(|a, b| {
            (a.0.epoch.cmp(&b.0.epoch)).then(a.1.total_cmp(&b.1)).then(a.0.cluster.cmp(&b.0.cluster))
        });
        let count = |epoch: Epoch| records.iter().filter(|(record, _)| record.epoch == epoch).count();
        let widest = records.iter().map(|(record, _)| count(record.epoch)).max().unwrap_or(0);
        let mut clusters: Vec<Life> = Vec::new();
        for (record, order) in &records {
            // At the height of its relatives, but below the previous cluster in the same column.
            let free = clusters
                .last()
                .filter(|above| above.record.epoch == record.epoch)
                .map(|above| above.row + 1.0);
            let row = (order * widest as f64 - 0.5).max(free.unwrap_or(0.0));
            clusters.push(life(record, row, session));
        }
        Self {
            epochs: clusters.last().map_or(0, |life| life.record.epoch + 1),
            rows: clusters.iter().map(|life| life.row + 1.0).fold(0.0, f64::max),
            clusters,
        }
    }
}

fn life(record: &ClusterRecord, row: f64, session: &Session) -> Life {
    let view = session.world().cluster(record.cluster).filter(|view| !view.ended);
    let members = view.map_or_else(|| record.members.clone(), |view| view.configuration.members);
    let changes = changes(&record.members, &members, session.names());
    let keys = ranges(&record.ranges);
    let from = match record.parents.as_slice() {
        [] => t!("existed from the beginning").to_owned(),
        [parent] => t!("split from {parent}", parent),
        parents => t!("merged from {parents}", parents = all_of(parents)),
    };
    let end = match record.ended_us {
        Some(us) => t!("ended at {us} ms", us = us / 1000),
        None => t!("still running").to_owned(),
    };
    let id = record.cluster.to_string();
    let epoch = t!("epoch {epoch}", epoch = record.epoch);
    let of = t!("members {members}", members = session.names().list(&members));
    let parts = [Some(&id), Some(&epoch), Some(&from), Some(&of), changes.as_ref(), Some(&keys), Some(&end)];
    let says = parts.into_iter().flatten().map(String::as_str).collect::<Vec<_>>().join(signs().comma);
    Life {
        record: record.clone(),
        row,
        hue: session.hue_of(record.cluster),
        members,
        changes,
        keys,
        says,
        ticks: ticks(record, session),
    }
}

/// The membership changes of a cluster, up to the end of the played part. So the user can also go to later
/// ones.
fn ticks(record: &ClusterRecord, session: &Session) -> Vec<Tick> {
    let branch = session.history().branch();
    let until_us = branch.lineage().get(record.cluster).and_then(|record| record.ended_us);
    let lasts_us = until_us.unwrap_or(branch.head().at_us).saturating_sub(record.born_us).max(1);
    let hidden_from_us = session.hidden_from_us().unwrap_or(u64::MAX);
    let is_shown = |mark: &&Mark| mark.cluster == Some(record.cluster) && mark.first_us < hidden_from_us;
    let steps = branch.marks().of(MarkKind::Members).iter().filter(is_shown);
    let mut ticks: Vec<(Tick, u32)> = Vec::new();
    for mark in steps {
        let part = (mark.first_us.saturating_sub(record.born_us) * 1_000 / lasts_us).min(1_000);
        match ticks.last_mut().filter(|(tick, _)| part - tick.part.min(part) < APART) {
            Some((_, more)) => *more += mark.count,
            None => {
                let told =
                    event(session.world(), mark.first_seq).map(|event| sentence(event, session.names()).text);
                let says = told.unwrap_or_else(|| t!("a step of a membership change").into());
                ticks.push((Tick { at_us: mark.first_us, part, says }, mark.count - 1));
            }
        }
    }
    let told = |(tick, more): (Tick, u32)| match more {
        0 => tick,
        more => Tick {
            says: tn!(more, "{first}; {count} more step", "{first}; {count} more steps", first = tick.says),
            ..tick
        },
    };
    ticks.into_iter().map(told).collect()
}

/// Which nodes joined and which left.
fn changes(before: &NodeSet, now: &NodeSet, names: &NodeNames) -> Option<String> {
    let (joined, left) = (now.without(before), before.without(now));
    let mut parts = Vec::new();
    if !joined.is_empty() {
        parts.push(t!("{joined} joined", joined = all_of(names.each(joined.iter()))));
    }
    if !left.is_empty() {
        parts.push(t!("{left} left", left = all_of(names.each(left.iter()))));
    }
    (!parts.is_empty()).then(|| parts.join(signs().comma))
}

#[cfg(test)]
mod tests {
    use recraft_protocol::types::ClusterId;
    use recraft_sim::command::Command;

    use super::*;
    use crate::session::{Action, Preset, Travel};

    #[test]
    fn membership_changes_stay_in_the_lineage_after_going_back() {
        let mut session = Session::new(Preset::Five, 5);
        session.history_mut().play_to(2_000_000);
        session.act(Action::Do(Command::AddSpare { node: session.next_node() }));
        let change =
            Command::ChangeMembers { cluster: ClusterId(1), add: [6].into(), remove: NodeSet::default() };
        session.act(Action::Do(change));
        session.history_mut().play_to(6_000_000);
        let life = Lineage::of(&session).clusters.remove(0);
        assert_eq!(life.changes.as_deref(), Some("n6 joined"));
        let [tick] = &life.ticks[..] else { panic!("{:?}", life.ticks) };
        assert_eq!((tick.at_us, tick.part), (2_000_000, 333));
        assert!(tick.says.contains("n6") && tick.says.contains(" more steps"), "{}", tick.says);
        session.act(Action::Travel(Travel::To(tick.at_us)));
        let before = Lineage::of(&session).clusters.remove(0);
        assert_eq!(before.ticks[0].at_us, tick.at_us);
        assert_eq!(session.world().now_us(), tick.at_us);
    }
}
