//! When each request of a client or an administrator began, and how it ended.

use recraft_protocol::io::AdminRequest;
use recraft_protocol::machine::Operation;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClientId, ClusterId, LogId, NodeId, NodeSet};

use super::Tracks;
use crate::client::FIRST_LOAD_CLIENT;
use crate::command::Command;
use crate::event::What;
use crate::progress::{Change, Progress, QueuedChange, final_members};
use crate::run::Moment;
use crate::world::World;

/// A request of one of the user's clients, a reconfiguration that a leader has accepted or has had in its queue, or a job of the
/// manager. It always begins with its command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub goal: Goal,
    /// When it was commanded.
    pub began: Moment,
    /// When the client got its response, or when the reconfiguration was committed and all its keys could be written again.
    pub finished: Option<Moment>,
    change: Option<Change>,
    /// The first entry of the reconfiguration, once its leader has accepted it.
    entry: Option<LogId>,
    /// The reconfiguration, if its leader could not handle it at once.
    queued: Option<QueuedChange>,
    /// When it left the leader's queue.
    dequeued: Option<Moment>,
    /// When the reconfiguration was committed, aborted or dropped.
    decided: Option<(Moment, Progress)>,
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
    Split,
    Merge,
    Members(NodeSet),
}

impl Request {
    const fn new(goal: Goal, began: Moment) -> Self {
        Self {
            goal,
            began,
            finished: None,
            change: None,
            entry: None,
            queued: None,
            dequeued: None,
            decided: None,
        }
    }

    /// A reconfiguration whose first entry is `id`. `None` for other requests of an administrator.
    fn of_change(
        request: &AdminRequest,
        id: LogId,
        leader: NodeId,
        world: &World,
        now: Moment,
    ) -> Option<Self> {
        let node = world.server(leader)?.node_or_disk();
        let members = final_members(node.configuration());
        let goal = match request {
            AdminRequest::Split { .. } => Goal::Split,
            AdminRequest::Merge { .. } => Goal::Merge,
            AdminRequest::ChangeMembers { add, remove } => Goal::Members(members.union(add).without(remove)),
            _ => return None,
        };
        let change = Change::accepted(request, id, node.cluster()?, members)?;
        Some(Self { change: Some(change), ..Self::new(goal, now) })
    }

    /// The aim is read at the command, because a leader that resumes can be deposed in the step in which it accepts the request.
    fn of_queued(queued: QueuedChange, world: &World, now: Moment) -> Option<Self> {
        let node = world.server(queued.leader)?.node_or_disk();
        // The real index is known only at the acceptance.
        let next = LogId { at: node.at(), index: node.log().last().index + 1 };
        let request = Self::of_change(&queued.request, next, queued.leader, world, now)?;
        Some(Self { queued: Some(queued), ..request })
    }

    /// The index of its command among those of the run.
    #[must_use]
    pub const fn command_index(&self) -> Option<usize> {
        self.began.given.checked_sub(1)
    }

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

    /// The first entry of a reconfiguration of this cluster. `None` unless a leader has accepted it.
    #[must_use]
    pub fn first_entry_in(&self, cluster: ClusterId) -> Option<LogId> {
        if self.change.as_ref()?.clusters[0] == cluster { self.entry } else { None }
    }

    /// The reconfiguration, while it waits for its leader.
    fn waiting(&self) -> Option<&QueuedChange> {
        if self.dequeued.is_some() { None } else { self.queued.as_ref() }
    }

    /// A dropped change can still wait for a deposed leader. It stays open, or its late acceptance would count as a new request.
    fn is_open_change(&self) -> bool {
        let is_running = matches!(self.ending(u64::MAX), Ending::Open | Ending::Unwritable);
        self.change.is_some() && (is_running || self.waiting().is_some())
    }

    fn accept_from_queue(&mut self, id: LogId, world: &World, now: Moment) {
        let (Some(change), Some(queued)) = (&mut self.change, &self.queued) else { return };
        change.note_acceptance(id, queued.leader, world);
        if let Some(members) = change.members() {
            self.goal = Goal::Members(members.clone());
        }
        self.entry = Some(id);
        self.dequeued = Some(now);
    }

    /// The leader has refused the waiting reconfiguration, or has lost it.
    fn drop_from_queue(&mut self, now: Moment) {
        self.dequeued = Some(now);
        self.decided.get_or_insert((now, Progress::Dropped));
    }

    fn follow_change(&mut self, world: &World, now: Moment) {
        if self.waiting().is_some_and(|queued| queued.copies(world) == 0) {
            self.drop_from_queue(now);
        }
        let Some(change) = &self.change else { return };
        if self.decided.is_none() {
            let progress = if self.waiting().is_some() {
                change.progress_without_commit(world)
            } else {
                change.progress(world)
            };
            if progress == Progress::Open {
                return;
            }
            self.decided = Some((now, progress));
        }
        if self.ending(u64::MAX) == Ending::Unwritable && change.cluster_without_writes(world).is_none() {
            self.finished = Some(now);
        }
    }
}

impl Tracks {
    pub(super) fn note_request(&mut self, what: &What, world: &World) {
        if self.note_answer_to_queued(what, world) {
            return;
        }
        match what {
            What::Commanded {
                command: Command::Request { client, operation } | Command::RequestAt { client, operation, .. },
            } if *client < FIRST_LOAD_CLIENT => {
                self.requests.push(Request::new(Goal::Response(*client, operation.clone()), self.end));
            }
            What::Commanded { command: Command::ManagedSplit { .. } } => self.begin_job(Goal::Split, world),
            What::Commanded { command: Command::ManagedMerge { .. } } => self.begin_job(Goal::Merge, world),
            What::Commanded { command } => {
                if let Some(queued) = QueuedChange::of(command, world)
                    && let Some(request) = Request::of_queued(queued, world, self.end)
                {
                    self.begin_change(request);
                }
            }
            What::ClientAnswered { client, operation, .. } if *client < FIRST_LOAD_CLIENT => {
                let goal = Goal::Response(*client, operation.clone());
                if let Some(request) = self.requests.iter_mut().rfind(|request| request.goal == goal) {
                    request.finished.get_or_insert(self.end);
                }
            }
            What::Observed { node, observation: Observation::RequestAccepted { request, id } } => {
                if let Some(request) = Request::of_change(request, *id, *node, world, self.end) {
                    self.begin_change(Request { entry: Some(*id), ..request });
                }
            }
            _ => {}
        }
    }

    /// Returns whether the event is the answer to a waiting reconfiguration. Of equal ones, the leader answers the oldest.
    fn note_answer_to_queued(&mut self, what: &What, world: &World) -> bool {
        for &index in &self.open_changes {
            let request = &mut self.requests[index];
            match request.waiting().and_then(|queued| queued.answer_in(what)) {
                Some(Ok(id)) => request.accept_from_queue(id, world, self.end),
                Some(Err(_)) => request.drop_from_queue(self.end),
                None => continue,
            }
            return true;
        }
        false
    }

    pub(super) fn follow_changes(&mut self, world: &World) {
        self.open_changes.retain(|&index| {
            self.requests[index].follow_change(world, self.end);
            self.requests[index].is_open_change()
        });
    }

    /// Forgets what has happened to the requests after the end of the tracks.
    pub(super) fn rewind_requests(&mut self) {
        let end = self.end;
        self.requests.retain(|request| request.began <= end);
        self.open_changes.clear();
        for (index, request) in self.requests.iter_mut().enumerate() {
            request.finished.take_if(|finished| *finished > end);
            if request.dequeued.take_if(|dequeued| *dequeued > end).is_some() {
                request.entry = None;
            }
            request.decided.take_if(|(decided, _)| *decided > end);
            if request.is_open_change() {
                self.open_changes.push(index);
            }
        }
    }

    fn begin_job(&mut self, goal: Goal, world: &World) {
        self.begin_change(Request { change: Change::of_manager(world), ..Request::new(goal, self.end) });
    }

    fn begin_change(&mut self, request: Request) {
        self.open_changes.push(self.requests.len());
        self.requests.push(request);
    }
}
