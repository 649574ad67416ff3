//! When each request of a client or an administrator began, and how it ended.

use recraft_protocol::io::AdminRequest;
use recraft_protocol::machine::Operation;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClientId, ClusterId, LogId, NodeId, NodeSet};

use super::Tracks;
use crate::client::FIRST_LOAD_CLIENT;
use crate::command::Command;
use crate::event::What;
use crate::progress::{Change, Progress, QueuedChange};
use crate::run::Moment;
use crate::world::World;

/// A request of one of the user's clients, or a reconfiguration that a leader has accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub goal: Goal,
    /// When it was commanded.
    pub began: Moment,
    /// When it was noted. A leader that is paused or waits for its disk accepts a reconfiguration only later.
    noted: Moment,
    /// When the client got its response, or when the reconfiguration was committed and all its keys could be written again.
    pub finished: Option<Moment>,
    change: Option<Change>,
    /// When the reconfiguration was committed, aborted or dropped.
    decided: Option<(Moment, Progress)>,
}

/// The time in which a reconfiguration waits until its leader handles it.
#[derive(Clone, Debug)]
pub(super) struct QueueTime {
    change: QueuedChange,
    began: Moment,
    ended: Option<Moment>,
}

/// What has become of a request up to some time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Open,
    /// The reconfiguration is committed, but some of its keys cannot be written yet.
    Unwritable,
    Took {
        us: u64,
    },
    Aborted {
        at_us: u64,
    },
    Dropped {
        at_us: u64,
    },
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
    /// What has become of it before `end_us`.
    #[must_use]
    pub fn ending(&self, end_us: u64) -> Ending {
        if let Some(finished) = self.finished
            && finished.at_us < end_us
        {
            return Ending::Took { us: finished.at_us - self.began.at_us };
        }
        match self.decided {
            Some((Moment { at_us, .. }, progress)) if at_us < end_us => match progress {
                Progress::Open => Ending::Open,
                Progress::Finished => Ending::Unwritable,
                Progress::Aborted => Ending::Aborted { at_us },
                Progress::Dropped => Ending::Dropped { at_us },
            },
            _ => Ending::Open,
        }
    }

    fn is_open_change(&self) -> bool {
        self.change.is_some() && matches!(self.ending(u64::MAX), Ending::Open | Ending::Unwritable)
    }

    fn follow_change(&mut self, world: &World, now: Moment) {
        let Some(change) = &self.change else { return };
        if self.decided.is_none() {
            match change.progress(world) {
                Progress::Open => return,
                progress => self.decided = Some((now, progress)),
            }
        }
        if self.ending(u64::MAX) == Ending::Unwritable && change.cluster_without_writes(world).is_none() {
            self.finished = Some(now);
        }
    }
}

impl Tracks {
    pub(super) fn note_request(&mut self, what: &What, world: &World) {
        match what {
            What::Commanded {
                command: Command::Request { client, operation } | Command::RequestAt { client, operation, .. },
            } if *client < FIRST_LOAD_CLIENT => {
                self.begin(Goal::Response(*client, operation.clone()), self.end, None);
            }
            What::Commanded { command } => {
                if let Some(change) = QueuedChange::of(command, world) {
                    self.queue.push(QueueTime { change, began: self.end, ended: None });
                }
            }
            What::ClientAnswered { client, operation, .. } if *client < FIRST_LOAD_CLIENT => {
                let goal = Goal::Response(*client, operation.clone());
                if let Some(request) = self.requests.iter_mut().rfind(|request| request.goal == goal) {
                    request.finished.get_or_insert(self.end);
                }
            }
            What::Observed { node, observation: Observation::RequestAccepted { request, id } } => {
                if let Some((goal, change)) = accepted(request, *id, *node, world) {
                    self.open_changes.push(self.requests.len());
                    let began = self.end_wait(*node, request).unwrap_or(self.end);
                    self.begin(goal, began, Some(change));
                }
            }
            _ => {}
        }
    }

    /// Ends the oldest wait of this request, and returns when it began. `None` if the request has not waited.
    fn end_wait(&mut self, leader: NodeId, request: &AdminRequest) -> Option<Moment> {
        let is_its_wait = |wait: &&mut QueueTime| {
            wait.ended.is_none() && wait.change.leader == leader && wait.change.request == *request
        };
        let wait = self.queue.iter_mut().find(is_its_wait)?;
        wait.ended = Some(self.end);
        Some(wait.began)
    }

    pub(super) fn follow_changes(&mut self, world: &World) {
        // These were refused, or lost in a crash.
        for wait in
            self.queue.iter_mut().filter(|wait| wait.ended.is_none() && wait.change.copies(world) == 0)
        {
            wait.ended = Some(self.end);
        }
        self.open_changes.retain(|&index| {
            self.requests[index].follow_change(world, self.end);
            self.requests[index].is_open_change()
        });
    }

    /// Forgets what has happened to the requests after the end of the tracks.
    pub(super) fn rewind_requests(&mut self) {
        let end = self.end;
        self.requests.retain(|request| request.noted <= end);
        self.queue.retain(|wait| wait.began <= end);
        for wait in &mut self.queue {
            wait.ended.take_if(|ended| *ended > end);
        }
        self.open_changes.clear();
        for (index, request) in self.requests.iter_mut().enumerate() {
            request.finished.take_if(|finished| *finished > end);
            request.decided.take_if(|(decided, _)| *decided > end);
            if request.is_open_change() {
                self.open_changes.push(index);
            }
        }
    }

    fn begin(&mut self, goal: Goal, began: Moment, change: Option<Change>) {
        self.requests.push(Request { goal, began, noted: self.end, finished: None, change, decided: None });
    }
}

fn accepted(request: &AdminRequest, id: LogId, leader: NodeId, world: &World) -> Option<(Goal, Change)> {
    let node = world.server(leader)?.node_or_disk();
    let members = &node.configuration().members;
    let goal = match request {
        AdminRequest::Split { subs } => Goal::Split(subs.first()?.cluster, members.clone()),
        AdminRequest::Merge { into, .. } => Goal::Merge(*into, members.clone()),
        AdminRequest::ChangeMembers { add, remove } => Goal::Members(members.union(add).without(remove)),
        _ => return None,
    };
    Some((goal, Change::accepted(request, id, node.cluster()?, members)?))
}
