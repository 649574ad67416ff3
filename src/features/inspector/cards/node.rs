//! The inspector's card of a node.

use std::rc::Rc;

use recraft_protocol::io::Timer;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{ClusterId, EpochTerm, Index, NodeId};
use recraft_script::task::ActionKind;
use recraft_sim::command::Command;
use recraft_sim::server::Server;
use recraft_sim::world::World;
use recraft_telling::facts::plain_raft;
use recraft_telling::words::roles;
use recraft_words::t;

use crate::features::data::model::Stored;
use crate::session::acts::Act;
use crate::session::feed::Line;
use crate::session::{NodeChanges, Selection, Session};

use super::{Asking, DATA_MAX, RECENT_MAX};

#[derive(Clone, Debug, PartialEq)]
pub struct NodeCard {
    pub id: NodeId,
    pub up: bool,
    /// Its role, for example "leader of c1".
    pub role: String,
    /// Whether the run is plain Raft. Then the name of the only cluster is not shown.
    pub plain: bool,
    /// The role explained in a sentence.
    pub meaning: &'static str,
    pub hue: Option<u16>,
    pub cluster: Option<ClusterId>,
    /// Its epoch and term.
    pub at: EpochTerm,
    /// The node for which it voted in this term.
    pub voted_for: Option<NodeId>,
    /// The leader, as far as this node knows.
    pub leader: Option<NodeId>,
    pub last: Index,
    /// The commit index. It is only in memory, so it is unknown while the node is down.
    pub commit: Option<Index>,
    /// The timer that runs out next, with the remaining microseconds.
    pub timer: Option<(&'static str, u64)>,
    pub acts: Vec<Act>,
    pub waits: Vec<String>,
    /// The other nodes. The first flag says whether the link to that node is cut, the second whether the link
    /// back is cut.
    pub links: Vec<(NodeId, bool, bool)>,
    /// On a leader: how much of the log the other nodes have.
    pub peers: Vec<Peer>,
    /// Its data. Like the commit index, it is only in memory, so there is none while the node is down.
    pub data: Option<Stored>,
    /// All parts of its state, and what its last event has changed.
    pub state: NodeChanges,
    /// Its last events, latest first.
    pub recent: Vec<Rc<Line>>,
    pub asking: Asking,
    /// Why the task on the stage does not allow cutting a link.
    pub no_cut: Option<String>,
}

/// How much of the log another node has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Peer {
    pub node: NodeId,
    /// The highest index at which its log is known to match the leader's log.
    pub matched: Index,
    /// Whether it is running. The leader does not know this.
    pub up: bool,
}

impl NodeCard {
    pub fn new(server: &Server, session: &Session) -> Self {
        let world = session.world();
        let node = server.node_or_disk();
        Self {
            asking: Asking::of(session, &node.configuration().ranges, Some(server.id())),
            no_cut: session
                .task_refuses(ActionKind::of(&Command::CutLink { from: node.id(), to: node.id() })),
            id: server.id(),
            up: server.is_up(),
            role: role(server, world),
            plain: plain_raft(world),
            meaning: meaning(server, world),
            hue: node.cluster().map(|cluster| session.hue_of(cluster)),
            cluster: node.cluster(),
            at: node.at(),
            voted_for: node.voted_for(),
            leader: if server.is_up() { node.leader() } else { None },
            last: node.log().last().index,
            commit: server.is_up().then(|| node.commit()),
            timer: timer(server, world.now_us()),
            acts: session.acts(Some(Selection::Node(server.id()))),
            waits: session.waits_of_node(server.id()),
            links: links(server.id(), world),
            peers: server.node().map_or_else(Vec::new, |node| peers(node, world)),
            data: server.node().map(|node| Stored::of(node, DATA_MAX)),
            state: session.node_changes().clone(),
            recent: recent(server.id(), session),
        }
    }
}

fn role(server: &Server, world: &World) -> String {
    let node = server.node_or_disk();
    let title = roles::title_of(server, world);
    if plain_raft(world) {
        return title.into();
    }
    match node.cluster() {
        None => title.into(),
        Some(cluster) if server.is_up() && node.is_leader() => t!("{title} of {cluster}", title, cluster),
        Some(cluster) => t!("{title}, in {cluster}", title, cluster),
    }
}

fn meaning(server: &Server, world: &World) -> &'static str {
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

fn peers(node: &Node, world: &World) -> Vec<Peer> {
    let Role::Leader(leading) = node.role() else { return Vec::new() };
    let up = |node: NodeId| world.server(node).is_some_and(Server::is_up);
    let all = leading.progress.iter();
    all.map(|(&node, progress)| Peer { node, matched: progress.matched, up: up(node) }).collect()
}

/// The latest events of a node. All lost messages share one line. An isolated leader loses several in each
/// heartbeat, and they would hide its other events.
fn recent(id: NodeId, session: &Session) -> Vec<Rc<Line>> {
    let mut recent: Vec<Rc<Line>> = Vec::new();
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
