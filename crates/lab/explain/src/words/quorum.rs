//! Says how large the quorum of a cluster is, for the picture and for the outline.

use recraft_i18n::t;
use recraft_protocol::node::Node;
use recraft_protocol::quorum::Quorum;
use recraft_protocol::types::ClusterId;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use super::lists;

/// For the picture, where there is no room for names: "quorum: 2 of 3 and 3 of 4".
#[must_use]
pub fn in_numbers(world: &World, cluster: ClusterId) -> Vec<String> {
    lines(world, cluster, |quorum| {
        // Sentences have a message of their own for this, so that a translation can be shorter here.
        let counts =
            quorum.0.iter().map(|count| t!("{need} of {voters}", need = count.need, voters = count.of.len()));
        counts.reduce(|before, last| t!("{before} and {last}", before, last)).unwrap_or_default()
    })
}

/// The same, but a quorum of several groups names their nodes.
#[must_use]
pub fn with_names(world: &World, cluster: ClusterId) -> Vec<String> {
    lines(world, cluster, |quorum| lists::quorum(quorum, world.names()))
}

/// One line, or two during a split, where elections and commits have different quorums. If two leaders count differently, each
/// has a line. A cluster that has ended has none.
fn lines(world: &World, cluster: ClusterId, words: impl Fn(&Quorum) -> String) -> Vec<String> {
    let Some(view) = world.cluster(cluster) else { return Vec::new() };
    let Some(speaker) = world.server(view.speaker) else { return Vec::new() };
    if view.ended {
        return Vec::new();
    }
    let leaders = leaders(world, cluster);
    if leaders.iter().any(|leader| leader.commit_quorum() != leaders[0].commit_quorum()) {
        let line = |leader: &&Node| {
            let node = world.names().of(leader.id());
            t!("{node} needs {quorum}", node, quorum = words(&leader.commit_quorum()))
        };
        return leaders.iter().map(line).collect();
    }
    // The node is asked, and not its configuration, because a deliberate mistake can change what it counts.
    let node = speaker.node_or_disk();
    let (to_elect, to_commit) = (node.election_quorum(), node.commit_quorum());
    if to_elect == to_commit {
        return vec![t!("quorum: {quorum}", quorum = words(&to_elect))];
    }
    vec![
        t!("to elect: {quorum}", quorum = words(&to_elect)),
        t!("to commit: {quorum}", quorum = words(&to_commit)),
    ]
}

/// The running nodes that believe that they lead this cluster.
fn leaders(world: &World, cluster: ClusterId) -> Vec<&Node> {
    let running = world.servers().filter_map(Server::node);
    running.filter(|node| node.is_leader() && node.cluster() == Some(cluster)).collect()
}
