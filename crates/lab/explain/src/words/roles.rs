//! Texts about the roles of nodes.

use recraft_i18n::t;
use recraft_protocol::node::{Node, Role};
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::learners::learners;

/// The name of a role.
#[must_use]
pub fn title(role: &Role) -> &'static str {
    match role {
        Role::Spare => t!("spare"),
        Role::Follower { .. } => t!("follower"),
        Role::PreCandidate { .. } => t!("pre-candidate"),
        Role::Candidate { .. } => t!("candidate"),
        Role::Leader(_) => t!("leader"),
    }
}

/// The role of a server, or that it is down or paused.
#[must_use]
pub fn title_of(server: &Server, world: &World) -> &'static str {
    match server.node() {
        None => t!("down"),
        Some(node) if world.is_paused(node.id()) => t!("paused"),
        Some(node) if learners(world).contains(node.id()) => t!("learner"),
        Some(node) => title(node.role()),
    }
}

/// What a node does in its role, in a sentence or two.
#[must_use]
pub fn meaning(node: &Node, world: &World) -> &'static str {
    if learners(world).contains(node.id()) {
        return t!(
            "It receives entries from the leader, but it does not vote. It does not count for the quorum."
        );
    }
    match node.role() {
        Role::Spare => t!("It does not belong to any cluster. You can add it to one."),
        Role::Follower { .. } => {
            t!(
                "It receives entries from the leader. If it does not hear from a leader in time, it starts an election."
            )
        }
        Role::PreCandidate { .. } => {
            t!(
                "It asks the others whether they would vote for it. It starts an election only if a quorum would (Pre-Vote)."
            )
        }
        Role::Candidate { .. } => {
            t!("It asks the others for their votes, and becomes leader when it has votes from a quorum.")
        }
        Role::Leader(_) => {
            t!(
                "It receives commands, sends them to the followers, and commits an entry when a quorum has it. Its heartbeats stop the others from starting an election."
            )
        }
    }
}
