//! The inspector's card of a node.

use std::rc::Rc;

use recraft_explain::account::caution;
use recraft_explain::facts::plain_raft;
use recraft_explain::node_log::NodeLog;
use recraft_explain::words::roles;
use recraft_i18n::t;
use recraft_protocol::io::Timer;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{ClusterId, LogId, NodeId, NodeSet};
use recraft_scenario::task::ActionKind;
use recraft_session::acts::Act;
use recraft_session::feed::FeedLine;
use recraft_session::{NodeChanges, Selection, Session, Variables};
use recraft_sim::command::Command;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use super::{Asking, DATA_MAX, RECENT_MAX, has_epochs};
use crate::features::data::model::Stored;

/// How many entries at the end of the log are shown.
const CELLS_MAX: u64 = 8;

#[derive(Clone, Debug, PartialEq)]
pub struct NodeCard {
    pub id: NodeId,
    pub up: bool,
    /// Its role, for example "leader". A node can also be down or paused.
    pub title: &'static str,
    pub is_leader: bool,
    /// Whether the run is plain Raft. Then the name of the only cluster is not shown.
    pub plain: bool,
    /// The role explained in a sentence.
    pub meaning: &'static str,
    /// Why it is dangerous to let it run with its disk.
    pub caution: Option<String>,
    pub hue: Option<u16>,
    pub cluster: Option<ClusterId>,
    pub variables: Variables,
    /// The same before its last event.
    pub before: Option<Variables>,
    /// Whether the run has a second epoch.
    pub has_epochs: bool,
    /// Whether its disk was deleted, and nothing has been written since.
    pub has_empty_disk: bool,
    /// The end of its log.
    pub cells: Vec<LogCell>,
    /// The leader, as far as this node knows.
    pub leader: Option<NodeId>,
    /// The answer of each voter. Empty unless it is a candidate or a pre-candidate.
    pub votes: Vec<(NodeId, Vote)>,
    /// How many other members and learners its cluster has.
    pub peer_count: usize,
    /// The nodes that are down. This node does not know them.
    pub down: NodeSet,
    /// The timer that runs out next, with the remaining microseconds.
    pub timer: Option<(&'static str, u64)>,
    pub acts: Vec<Act>,
    pub waits: Vec<String>,
    /// The other nodes. The first flag says whether the link to that node is cut, the second whether the link
    /// back is cut.
    pub links: Vec<(NodeId, bool, bool)>,
    /// Its data. Like the commit index, it is only in memory, so there is none while the node is down.
    pub data: Option<Stored>,
    /// All parts of its state, and what its last event has changed.
    pub state: NodeChanges,
    /// Its last events, latest first.
    pub recent: Vec<Rc<FeedLine>>,
    pub asking: Asking,
    /// Why the task on the stage does not allow cutting a link.
    pub no_cut: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogCell {
    pub id: LogId,
    /// The hue of the cluster in which the entry was appended.
    pub hue: u16,
    /// Whether the node knows that the entry is committed.
    pub is_committed: bool,
}

/// What a candidate has heard from a voter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vote {
    Granted,
    Refused,
    /// In a Pre-Vote.
    Promised,
    /// The voter may have refused all the same. Only a real candidate notes refusals, and only those of its own term.
    Missing,
}

impl NodeCard {
    pub fn new(server: &Server, session: &Session) -> Self {
        let world = session.world();
        let node = server.node_or_disk();
        let config = node.configuration();
        Self {
            asking: Asking::of(session, &config.ranges, Some(server.id())),
            no_cut: session
                .task_refuses(ActionKind::of(&Command::CutLink { from: node.id(), to: node.id() })),
            id: server.id(),
            up: server.is_up(),
            title: roles::title_of(server, world),
            is_leader: server.node().is_some_and(Node::is_leader),
            plain: plain_raft(world),
            meaning: meaning(server, world),
            caution: caution(server.id(), world).map(|claim| claim.words(session.names())),
            hue: node.cluster().map(|cluster| session.hue_of(cluster)),
            cluster: node.cluster(),
            variables: Variables::of(server),
            before: session.node_changes().variables_before(server.id()).cloned(),
            has_epochs: has_epochs(world),
            has_empty_disk: has_empty_disk(server, world),
            cells: cells(server, session),
            leader: if server.is_up() { node.leader() } else { None },
            votes: server.node().map_or_else(Vec::new, votes),
            peer_count: (config.members.len() + config.learners.len()).saturating_sub(1),
            down: world.servers().filter(|other| !other.is_up()).map(Server::id).collect(),
            timer: timer(server, world.now_us()),
            acts: session.acts(Some(Selection::Node(server.id()))),
            waits: session.waits_of_node(server.id()),
            links: links(server.id(), world),
            data: server.node().map(|node| Stored::of(node, DATA_MAX)),
            state: session.node_changes().clone(),
            recent: recent(server.id(), session),
        }
    }
}

fn has_empty_disk(server: &Server, world: &World) -> bool {
    let disk = server.node_or_disk();
    world.has_lost_data(server.id())
        && disk.cluster().is_none()
        && disk.at().term == 0
        && disk.log().last().index == 0
}

fn meaning(server: &Server, world: &World) -> &'static str {
    if has_empty_disk(server, world) {
        return t!("Its disk is empty. It has lost its term, its vote and its log.");
    }
    match server.node() {
        None => {
            t!("It is not running. Its term, vote and log are still on disk; everything in memory is lost.")
        }
        Some(node) => roles::meaning(node, world),
    }
}

fn timer(server: &Server, now_us: u64) -> Option<(&'static str, u64)> {
    let names = [
        (Timer::Election, t!("Election timeout")),
        (Timer::Heartbeat, t!("Next heartbeat")),
        (Timer::Pull, t!("Next pull attempt")),
        (Timer::Merge, t!("Next merge attempt")),
    ];
    let running = names.into_iter().filter_map(|(timer, name)| Some((name, server.timer(timer)?.due_us)));
    running.min_by_key(|&(_, due_us)| due_us).map(|(name, due_us)| (name, due_us.saturating_sub(now_us)))
}

fn links(id: NodeId, world: &World) -> Vec<(NodeId, bool, bool)> {
    let cut = |from, to| world.cut_links().any(|link| link == (from, to));
    let others = world.servers().map(Server::id).filter(|&other| other != id);
    others.map(|other| (other, cut(id, other), cut(other, id))).collect()
}

fn cells(server: &Server, session: &Session) -> Vec<LogCell> {
    let log = NodeLog::of(server.durable());
    let commit = server.node().map_or(0, Node::commit);
    let first = log.last().saturating_sub(CELLS_MAX) + 1;
    (first..=log.last())
        .filter_map(|index| log.at(index))
        .map(|page| LogCell {
            id: page.entry.id,
            hue: session.hue_of(page.cluster),
            is_committed: page.entry.id.index <= commit,
        })
        .collect()
}

fn votes(node: &Node) -> Vec<(NodeId, Vote)> {
    let vote = |voter| match node.role() {
        Role::Candidate { votes, .. } if votes.contains(voter) => Some(Vote::Granted),
        Role::Candidate { refusals, .. } if refusals.contains(voter) => Some(Vote::Refused),
        Role::PreCandidate { votes } if votes.contains(voter) => Some(Vote::Promised),
        Role::Candidate { .. } | Role::PreCandidate { .. } => Some(Vote::Missing),
        Role::Spare | Role::Follower { .. } | Role::Leader(_) => None,
    };
    let voters = node.configuration().election_quorum().voters();
    voters.iter().filter_map(|voter| Some((voter, vote(voter)?))).collect()
}

/// The latest events of a node. All lost messages share one line. An isolated leader loses several in each
/// heartbeat, and they would hide its other events.
fn recent(id: NodeId, session: &Session) -> Vec<Rc<FeedLine>> {
    let mut recent: Vec<Rc<FeedLine>> = Vec::new();
    let mut lost = 0;
    for line in session.feed().lines.iter().rev().filter(|line| line.first_node() == Some(id)) {
        lost += usize::from(line.is_loss());
        if line.is_loss() && lost > 1 {
            continue;
        }
        if recent.len() == RECENT_MAX {
            break;
        }
        recent.push(line.clone());
    }
    if lost > 1
        && let Some(newest) = recent.iter_mut().find(|line| line.is_loss())
    {
        let text = t!("{line} ({count} more before it)", line = newest.sentence().text, count = lost - 1);
        *newest = Rc::new(newest.with_text(text));
    }
    recent
}
