//! When each request of a client or an administrator began, and when it finished.

use recraft_protocol::config::ConfigEntry;
use recraft_protocol::io::AdminRequest;
use recraft_protocol::machine::Operation;
use recraft_protocol::observation::Observation;
use recraft_protocol::quorum::majority;
use recraft_protocol::types::{ClientId, ClusterId, LogId, NodeId, NodeSet};

use super::Tracks;
use crate::client::FIRST_LOAD_CLIENT;
use crate::command::Command;
use crate::event::What;
use crate::run::Moment;
use crate::world::World;

/// A request of one of the user's clients, or a reconfiguration that a leader has accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub goal: Goal,
    pub began: Moment,
    /// When the client got its response, or when the last entry of the reconfiguration was committed.
    pub finished: Option<Moment>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    Response(ClientId, Operation),
    /// With one of the new clusters, and the members of the old one.
    Split(ClusterId, NodeSet),
    /// With the new cluster, and the members of the coordinator.
    Merge(ClusterId, NodeSet),
    Members(NodeSet),
}

impl Request {
    /// How long it took, if it finished before `end_us`.
    pub fn took_us(&self, end_us: u64) -> Option<u64> {
        let finished_us = self.finished?.at_us;
        if finished_us < end_us { Some(finished_us - self.began.at_us) } else { None }
    }
}

impl Tracks {
    pub(super) fn note_request(&mut self, what: &What, world: &World) {
        match what {
            What::Commanded {
                command: Command::Request { client, operation } | Command::RequestAt { client, operation, .. },
            } if *client < FIRST_LOAD_CLIENT => self.begin(Goal::Response(*client, operation.clone())),
            What::ClientAnswered { client, operation, .. } if *client < FIRST_LOAD_CLIENT => {
                self.finish(&Goal::Response(*client, operation.clone()));
            }
            What::Observed { node, observation: Observation::RequestAccepted { request, .. } } => {
                if let Some(goal) = goal_of(request, *node, world) {
                    self.begin(goal);
                }
            }
            What::Observed {
                observation:
                    Observation::ConfigurationCommitted {
                        entry: ConfigEntry::Membership { members, quorum, target, .. },
                        id,
                    },
                ..
            } if members == target && *quorum == majority(members.len()) => {
                self.finish_change(*id, members);
            }
            _ => {}
        }
    }

    /// Finishes the splits and merges whose old clusters have all ended.
    pub(super) fn finish_epochs(&mut self) {
        let lineage = &self.lineage;
        for request in &mut self.requests {
            if let Goal::Split(new, _) | Goal::Merge(new, _) = request.goal
                && let Some(record) = lineage.get(new)
                && record.parents.iter().all(|parent| lineage.has_ended(*parent))
            {
                request.finished.get_or_insert(self.end);
            }
        }
    }

    /// Only the first commit of an entry counts: a node that restarts or catches up commits old entries again.
    fn finish_change(&mut self, id: LogId, members: &NodeSet) {
        if self.committed_changes.iter().all(|(_, known, nodes)| *known != id || nodes != members) {
            self.committed_changes.push((self.end, id, members.clone()));
            self.finish(&Goal::Members(members.clone()));
        }
    }

    fn begin(&mut self, goal: Goal) {
        self.requests.push(Request { goal, began: self.end, finished: None });
    }

    fn finish(&mut self, goal: &Goal) {
        if let Some(request) = self.requests.iter_mut().rfind(|request| request.goal == *goal) {
            request.finished.get_or_insert(self.end);
        }
    }
}

fn goal_of(request: &AdminRequest, leader: NodeId, world: &World) -> Option<Goal> {
    let members = &world.server(leader)?.node_or_disk().configuration().members;
    match request {
        AdminRequest::Split { subs } => Some(Goal::Split(subs.first()?.cluster, members.clone())),
        AdminRequest::Merge { into, .. } => Some(Goal::Merge(*into, members.clone())),
        AdminRequest::ChangeMembers { add, remove } => {
            Some(Goal::Members(members.union(add).without(remove)))
        }
        _ => None,
    }
}
