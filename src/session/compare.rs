//! Compares two branches in words: where they first differ, and how each one ends.

use recraft_history::BranchId;
use recraft_history::measure::Figures;
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::EpochTerm;
use recraft_protocol::value::Value;
use recraft_sim::command::TimedCommand;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;
use recraft_telling::words::outside::command_words;
use recraft_telling::words::sentence;
use recraft_words::t;

use crate::session::branches::{branches, change_words};

use super::Session;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compared {
    ids: [BranchId; 2],
    /// Until when both branches are the same, in simulated microseconds.
    pub same_until_us: u64,
    pub sides: [Side; 2],
    /// Keys with different values in the two branches.
    pub keys: Vec<(String, [Option<String>; 2])>,
    /// How many such keys are not listed.
    pub more: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Side {
    pub name: String,
    /// The first command that differs from the other branch, with its time.
    pub command: Option<(u64, String)>,
    /// The first event that differs from the other branch, with its time.
    pub event: Option<(u64, String)>,
    pub until_us: u64,
    /// A line for each cluster at the end: leader, epoch, term and commit index.
    pub clusters: Vec<String>,
    /// How many keys its data has.
    pub keys: usize,
    pub violations: usize,
    /// From where the branches differ to its end.
    pub figures: Figures,
}

const KEYS_MAX: usize = 6;

impl Compared {
    /// Compares the current branch with another.
    pub fn with(session: &Session, other: BranchId) -> Option<Self> {
        let history = session.history();
        let ids = [history.branch().id(), other];
        let comparison = history.compare(ids[0], ids[1])?;
        let names = branches(history);
        let [first, second] = &comparison.ends;
        let mut keys = differences(first, second);
        let more = keys.len().saturating_sub(KEYS_MAX);
        keys.truncate(KEYS_MAX);
        let side = |nth: usize| {
            let end = &comparison.ends[nth];
            let told = |timed: &TimedCommand| {
                let change = history
                    .get(ids[nth])
                    .and_then(|branch| change_words(history, branch, comparison.same_until.given));
                (timed.at_us, change.unwrap_or_else(|| command_words(&timed.command, session.names())))
            };
            Side {
                name: names
                    .iter()
                    .find(|item| item.id == ids[nth])
                    .map_or(String::new(), |item| item.name.clone()),
                command: comparison.commands[nth].as_ref().map(told),
                event: comparison.events[nth]
                    .as_ref()
                    .map(|event| (event.at_us, sentence(event, session.names()).text)),
                until_us: end.now_us(),
                clusters: clusters(end),
                keys: end.checks().must_hold().count(),
                violations: end.checks().violations().count(),
                figures: comparison.figures[nth],
            }
        };
        Some(Self { ids, same_until_us: comparison.same_until.at_us, sides: [side(0), side(1)], keys, more })
    }
}

impl Session {
    /// The branch with which the open comparison compares the current one.
    pub fn compared_branch(&self) -> Option<BranchId> {
        let ([one, other], now) = (self.compared()?.ids, self.history().branch().id());
        let other = if now == one { Some(other) } else { (now == other).then_some(one) };
        other.filter(|&other| self.history().get(other).is_some())
    }
}

fn clusters(end: &World) -> Vec<String> {
    let words = |cluster: &ClusterView| {
        if cluster.ended {
            return t!(
                "{cluster}: epoch {epoch} has ended; the nodes still in it have committed up to {commit}",
                cluster = cluster.cluster,
                epoch = cluster.epoch,
                commit = cluster.commit
            );
        }
        let leader = cluster.leader.map_or_else(
            || t!("no leader").into(),
            |leader| t!("leader {leader}", leader = end.names().of(leader)),
        );
        t!(
            "{cluster}: {leader} in {at}, committed up to {commit}",
            cluster = cluster.cluster,
            leader,
            at = recraft_telling::words::lists::time(EpochTerm { epoch: cluster.epoch, term: cluster.term }),
            commit = cluster.commit
        )
    };
    end.clusters().iter().map(words).collect()
}

/// The keys whose values differ.
fn differences(one: &World, other: &World) -> Vec<(String, [Option<String>; 2])> {
    let data = [one, other].map(|end| end.checks().must_hold().collect::<Table<&str, &Value>>());
    let keys: SmallSet<&str> = data.iter().flat_map(Table::keys).copied().collect();
    let values =
        |&key: &&str| (key.to_owned(), data.each_ref().map(|end| end.get(key).map(ToString::to_string)));
    keys.iter().map(values).filter(|(_, [a, b])| a != b).collect()
}
