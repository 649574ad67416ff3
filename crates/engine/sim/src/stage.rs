//! A stage: nodes that start with terms, votes and logs, for example those of a figure in a textbook.
//!
//! By default, every node starts empty. A [`NodeStage`] describes the log, the term and the vote of a node,
//! and how much of its log it knows to be committed. It can leave some things out. An entry with only a term
//! is a no-op entry. Each operation belongs to a special client of the cluster ([`staged_client`]), and the
//! index of its entry is the number of the request.
//!
//! A stage must not contradict itself. `recraft_log_solver` decides this, and [`StageFault`] names the problem. The check does not
//! ask whether a leader could really have created these logs.
//!
//! One node of a cluster can start as its leader. It has no no-op entry, so that its log is the one of the figure.

use std::sync::Arc;

use recraft_checks::Checker;
use recraft_log_solver::{Contradiction, Member, check_alone, check_leader, check_pair};
use recraft_protocol::config::Configuration;
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::machine::{Command, Operation};
use recraft_protocol::node::Node;
use recraft_protocol::settings::Settings;
use recraft_protocol::table::Table;
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, Index, LogId, NodeId, NodeSet, Term};
use serde::{Deserialize, Serialize};

use crate::setup::{ClusterSetup, Setup};

/// The client to which the operations in the staged logs of a cluster belong. Each cluster has another one,
/// because a client can have only one open request. For c1, it is k0.
#[must_use]
pub const fn staged_client(cluster: ClusterId) -> ClientId {
    ClientId(if cluster.0 == 1 { 0 } else { u32::MAX - cluster.0 })
}
pub const STAGED_ENTRIES_MAX: usize = 1_000;
/// The size of each value in the initial data, in bytes.
const VALUE_BYTES: u64 = 10_000;
/// The maximum amount of initial data, in bytes.
pub const DATA_MAX: u64 = STAGED_ENTRIES_MAX as u64 * VALUE_BYTES;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct NodeStage {
    pub term: Term,
    /// The node for which it voted in this term.
    #[serde(default)]
    pub vote: Option<NodeId>,
    /// Its log, starting with index 1.
    #[serde(default)]
    pub log: Vec<StagedEntry>,
    /// The highest index that the node knows to be committed.
    #[serde(default)]
    pub commit: Index,
    /// Whether it starts as the leader of its term. A majority must have voted for it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub leads: bool,
}

impl NodeStage {
    #[must_use]
    pub fn as_member(&self, id: NodeId) -> Member {
        let log = self.log.iter().map(|entry| entry.term).collect();
        Member { id, term: self.term, vote: self.vote, log, commit: self.commit, leads: self.leads }
    }
}

/// These nodes with their start states. A node that the stage does not name is empty.
#[must_use]
pub fn members(nodes: &NodeSet, stage: &Table<NodeId, NodeStage>) -> Vec<Member> {
    let empty = NodeStage::default();
    nodes.iter().map(|id| stage.get(&id).unwrap_or(&empty).as_member(id)).collect()
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct StagedEntry {
    /// The term of the leader that created the entry.
    pub term: Term,
    /// The operation of a client, or `None` for a no-op entry.
    #[serde(default)]
    pub operation: Option<Operation>,
}

/// Why the stage of a node is not valid.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum StageFault {
    /// The node is not a member of any cluster at the start.
    NotMember,
    /// The node has voted for a node that is not a member of its cluster.
    VoteForStranger(NodeId),
    /// The log has more than [`STAGED_ENTRIES_MAX`] entries.
    LogTooLong,
    /// No cluster can be in this state.
    Contradiction(Contradiction),
}

/// Checks a stage.
///
/// # Errors
/// Names the first node with a problem, and the problem.
pub(crate) fn check(
    stage: &Table<NodeId, NodeStage>,
    clusters: &[ClusterSetup],
) -> Result<(), (NodeId, StageFault)> {
    for (&id, node) in stage.iter() {
        let home = clusters.iter().find(|cluster| cluster.members.contains(id));
        let home = home.ok_or((id, StageFault::NotMember))?;
        check_node(id, node, home, stage).map_err(|fault| (id, fault))?;
    }
    for (&id, node) in stage.iter().filter(|(_, node)| node.leads) {
        for home in clusters.iter().filter(|cluster| cluster.members.contains(id)) {
            check_leader(&node.as_member(id), &members(&home.members, stage))
                .map_err(|why| (id, StageFault::Contradiction(why)))?;
        }
    }
    Ok(())
}

/// Checks a node alone, and against the members before it.
fn check_node(
    id: NodeId,
    node: &NodeStage,
    home: &ClusterSetup,
    stage: &Table<NodeId, NodeStage>,
) -> Result<(), StageFault> {
    if let Some(vote) = node.vote.filter(|&vote| !home.members.contains(vote)) {
        return Err(StageFault::VoteForStranger(vote));
    }
    if node.log.len() > STAGED_ENTRIES_MAX {
        return Err(StageFault::LogTooLong);
    }
    let member = node.as_member(id);
    check_alone(&member).map_err(StageFault::Contradiction)?;
    for (&other, its) in stage.iter().filter(|(other, _)| **other < id && home.members.contains(**other)) {
        let equal = node.log.iter().zip(&its.log).take_while(|(own, its)| own == its).count();
        check_pair(&member, &its.as_member(other), equal).map_err(StageFault::Contradiction)?;
    }
    Ok(())
}

/// Completes the stage with the election of this leader. The members enter its term, unless they are in `keep_term`. Each
/// node of this term that has no other vote, and whose log was not ahead, has voted for the leader.
pub fn elect(leader: NodeId, members: &NodeSet, keep_term: &NodeSet, stage: &mut Table<NodeId, NodeStage>) {
    let Some(leader) = stage.get(&leader).map(|own| own.as_member(leader)) else { return };
    for id in members.iter() {
        let node = stage.or_insert_with(id, NodeStage::default);
        if !keep_term.contains(id) {
            node.term = node.term.max(leader.term);
        }
        if node.term == leader.term && node.as_member(id).could_vote_for(&leader) {
            node.vote.get_or_insert(leader.id);
        }
    }
}

/// The checks for a run with this setup. Committed operations in the staged logs have already taken effect.
/// The other operations in them may still take effect.
pub(crate) fn checker(setup: &Setup) -> Checker {
    let mut checker = Checker::default();
    for cluster in &setup.clusters {
        let nodes = || cluster.members.iter().filter_map(|node| setup.stage.get(&node));
        let Some(ahead) = nodes().max_by_key(|node| node.commit) else { continue };
        let committed = usize::try_from(ahead.commit).unwrap_or(usize::MAX);
        for operation in ahead.log.iter().take(committed).filter_map(|entry| entry.operation.as_ref()) {
            checker.assume(operation);
        }
        let mut open = Table::new();
        for node in nodes() {
            let entries = node.log.iter().enumerate().skip(committed);
            open.extend(entries.map(|(place, entry)| ((place, entry.term), entry.operation.as_ref())));
        }
        for (operation, nth) in open.into_iter().filter_map(|(_, operation)| operation).zip(1..) {
            checker.asked(staged_client(cluster.cluster), nth, operation, 0);
        }
    }
    checker
}

/// Creates a member of `cluster` with this stage. It corrects impossible values: it raises terms that go
/// down, and ignores everything after the end of the log.
pub fn node(
    id: NodeId,
    cluster: ClusterId,
    config: Configuration,
    stage: &NodeStage,
    settings: Settings,
) -> Node {
    let mut disk = Node::member(id, cluster, config, settings).into_durable();
    for (place, staged) in stage.log.iter().take(STAGED_ENTRIES_MAX).enumerate() {
        let index = place as Index + 1;
        let term = staged.term.max(disk.log.last().at.term);
        let payload = staged.operation.clone().map_or(Payload::Noop, |operation| {
            Payload::Command(Command { client: staged_client(cluster), seq: index, operation })
        });
        disk.log.push(Arc::new(Entry { id: LogId { at: EpochTerm::new(0, term), index }, payload }));
    }
    disk.at = EpochTerm::new(0, stage.term.max(disk.log.last().at.term));
    disk.voted_for = stage.vote;
    let node = Node::from_disk(id, disk, settings).knowing_committed(stage.commit);
    if stage.leads { node.in_office() } else { node }
}

/// Logs with this much data, spread over the keys.
#[must_use]
pub fn data(clusters: &[ClusterSetup], bytes: u64) -> Table<NodeId, NodeStage> {
    const LETTERS: &[u8] = b"abcdefghijklmnopqrstuvwxyz0123456789";
    let value = Text::from("d".repeat(VALUE_BYTES as usize));
    let entry = |nth: usize| {
        let key = format!("{}d{nth}", char::from(LETTERS[nth % LETTERS.len()]));
        Operation::Put { key: key.into(), value: value.clone() }
    };
    let values = (bytes.min(DATA_MAX) / VALUE_BYTES) as usize;
    let mut stage = Table::new();
    if values == 0 {
        return stage;
    }
    for cluster in clusters {
        let log: Vec<StagedEntry> = (0..values)
            .map(entry)
            .filter(|operation| cluster.ranges.contains(operation.key()))
            .map(|operation| StagedEntry { term: 1, operation: Some(operation) })
            .collect();
        let commit = log.len() as u64;
        let node = NodeStage { term: 1, vote: None, log, commit, leads: false };
        stage.extend(cluster.members.iter().map(|id| (id, node.clone())));
    }
    stage
}

#[cfg(test)]
mod tests {
    use recraft_protocol::machine::Response;

    use super::*;
    use crate::setup::SetupError;
    use crate::world::World;

    fn log(terms: &[Term]) -> Vec<StagedEntry> {
        terms.iter().map(|&term| StagedEntry { term, operation: None }).collect()
    }

    fn staged(nodes: &[(u32, NodeStage)]) -> Setup {
        let stage = nodes.iter().map(|(id, node)| (NodeId(*id), node.clone())).collect();
        Setup { stage, ..Setup::one_cluster(3, 1) }
    }

    fn fault(nodes: &[(u32, NodeStage)]) -> Option<StageFault> {
        match staged(nodes).check() {
            Err(SetupError::Stage { fault, .. }) => Some(fault),
            Err(other) => panic!("{other:?}"),
            Ok(()) => None,
        }
    }

    fn contradiction(nodes: &[(u32, NodeStage)]) -> Option<Contradiction> {
        match fault(nodes)? {
            StageFault::Contradiction(contradiction) => Some(contradiction),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn nodes_start_with_the_state_from_the_stage() {
        let put = Operation::Put { key: "x".into(), value: "1".into() };
        let mut entries = log(&[1, 1, 2]);
        entries[1].operation = Some(put);
        let one = NodeStage { term: 3, vote: Some(NodeId(2)), log: entries, commit: 2, leads: false };
        let setup = staged(&[(1, one)]);
        assert_eq!(setup.check(), Ok(()));
        let world = World::new(setup);
        let node = world.server(NodeId(1)).and_then(|server| server.node()).unwrap();
        let terms: Vec<Term> = node.log().iter().map(|entry| entry.id.at.term).collect();
        assert_eq!((terms, node.at().term, node.voted_for()), (vec![1, 1, 2], 3, Some(NodeId(2))));
        assert_eq!((node.commit(), node.applied()), (2, 2));
        assert_eq!(node.machine().data["x"], "1");
        assert_eq!(world.checks().violations().count(), 0);
    }

    #[test]
    fn an_invalid_stage_is_refused_with_a_reason() {
        let node = |term, terms: &[Term], commit| NodeStage {
            term,
            vote: None,
            log: log(terms),
            commit,
            leads: false,
        };
        assert_eq!(fault(&[(9, node(1, &[], 0))]), Some(StageFault::NotMember));
        assert_eq!(contradiction(&[(1, node(2, &[2, 1], 0))]), Some(Contradiction::TermFalls(2)));
        assert_eq!(contradiction(&[(1, node(2, &[0], 0))]), Some(Contradiction::TermFalls(1)));
        assert_eq!(contradiction(&[(1, node(2, &[1, 3], 0))]), Some(Contradiction::TermBehindLog(3)));
        assert_eq!(contradiction(&[(1, node(2, &[1], 2))]), Some(Contradiction::CommitBeyondLog(2)));
        let stranger = NodeStage { vote: Some(NodeId(7)), ..node(1, &[], 0) };
        assert_eq!(fault(&[(1, stranger)]), Some(StageFault::VoteForStranger(NodeId(7))));
        assert_eq!(fault(&[(1, node(5, &[1; 1_001], 0))]), Some(StageFault::LogTooLong));
    }

    #[test]
    fn logs_that_contradict_each_other_are_refused() {
        let node =
            |terms: &[Term], commit| NodeStage { term: 9, vote: None, log: log(terms), commit, leads: false };
        assert_eq!(fault(&[(1, node(&[1, 1, 4, 4], 2)), (2, node(&[1, 1, 2, 3, 3], 2))]), None);
        let diverging = [(1, node(&[1, 2, 4], 0)), (2, node(&[1, 3, 4], 0))];
        assert_eq!(contradiction(&diverging), Some(Contradiction::LogsDiverge { other: NodeId(1), at: 2 }));
        let committed = [(1, node(&[1, 2], 2)), (2, node(&[1, 3], 2))];
        assert_eq!(
            contradiction(&committed),
            Some(Contradiction::CommittedDiffer { other: NodeId(1), at: 2 })
        );
        let mut other = node(&[1], 0);
        other.log[0].operation = Some(Operation::Get { key: "x".into() });
        let payloads = [(1, node(&[1], 0)), (2, other)];
        assert_eq!(contradiction(&payloads), Some(Contradiction::LogsDiverge { other: NodeId(1), at: 1 }));
    }

    /// Whether the checks accept these reads of one client, one after the other.
    fn accepts(setup: &Setup, reads: &[(&str, Option<&str>)]) -> bool {
        let mut checker = checker(setup);
        for (&(key, value), nth) in reads.iter().zip(1..) {
            let read = Operation::Get { key: key.into() };
            checker.asked(ClientId(1), nth, &read, 2 * nth);
            let response = Response::Value(value.map(Into::into));
            checker.answered((ClientId(1), nth), &read, &response, 2 * nth + 1, 0);
        }
        checker.violations().next().is_none()
    }

    #[test]
    fn only_committed_initial_entries_must_take_effect() {
        let put = |key: &str, value: &str| StagedEntry {
            term: 1,
            operation: Some(Operation::Put { key: key.into(), value: value.into() }),
        };
        let log = vec![put("a", "1"), put("a", "2"), put("b", "3")];
        let setup = staged(&[(1, NodeStage { term: 1, vote: None, log, commit: 1, leads: false })]);
        assert!(accepts(&setup, &[("a", Some("1"))]) && accepts(&setup, &[("a", Some("2"))]));
        assert!(!accepts(&setup, &[("a", Some("2")), ("a", Some("1"))]));
        assert!(!accepts(&setup, &[("a", None)]));
        assert!(accepts(&setup, &[("b", None), ("b", Some("3"))]));
    }

    #[test]
    fn json_preserves_setups_with_and_without_a_stage() {
        let put = Operation::Put { key: "x".into(), value: "1".into() };
        let entry = StagedEntry { term: 1, operation: Some(put) };
        let setup = staged(&[(
            2,
            NodeStage { term: 4, vote: Some(NodeId(3)), log: vec![entry], commit: 1, leads: false },
        )]);
        let json = serde_json::to_string(&setup).unwrap();
        assert_eq!(serde_json::from_str::<Setup>(&json).unwrap(), setup);
        let plain = serde_json::to_string(&Setup::one_cluster(3, 1)).unwrap();
        assert!(!plain.contains("stage"));
        assert_eq!(serde_json::from_str::<Setup>(&plain).unwrap(), Setup::one_cluster(3, 1));
    }

    #[test]
    fn a_world_runs_even_with_an_invalid_stage() {
        let invalid =
            NodeStage { term: 0, vote: Some(NodeId(7)), log: log(&[5, 1, 0]), commit: 99, leads: false };
        let mut world = World::new(staged(&[(1, invalid)]));
        world.run_until(1_000_000);
        assert!(world.server(NodeId(1)).is_some());
    }
}
