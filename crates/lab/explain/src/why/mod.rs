//! Answers "why?" about a request, a crown, an entry, a lagging node, a step or a downtime.
//!
//! An [`Inquiry`] follows a replay of the run, and notes what holds its subject up as [`Cause`]s, and what it sees as
//! [`Finding`]s. Like all [claims](crate::claims), they
//! are data, and `tests/explain/claims` checks each kind in random runs. The same inquiry in a run without one command gives
//! another [`Verdict`], which shows what this command has changed.

mod catch_up;
mod cause;
mod change;
mod crown;
mod downtime;
mod entry;
mod findings;
mod phases;
mod request;
mod step;

use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, Index, LogId, NodeId};
use recraft_sim::event::What;
use recraft_sim::progress::Pending;
use recraft_sim::steps::phase::followers;
use recraft_sim::tracks::StepName;
use recraft_sim::world::World;

use cause::Causes;
pub use cause::{Cause, Links};
pub use findings::{Finding, Recovery, Trigger, Verdict, Wait};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Question {
    /// Where does the time of the latest command go? It must be a request.
    Request,
    /// Why does this node become leader at this time? Ask before its election.
    Crown { node: NodeId, at_us: u64 },
    /// Who leads the cluster with this key now, or next? In another run, the cluster can have another number.
    Leader { key: String },
    /// What becomes of an entry? Ask before it exists. The answer ends with its commit, unless it `may_be_lost`.
    Entry { cluster: ClusterId, id: LogId, may_be_lost: bool },
    /// How does this node catch up? Ask before it lags. The answer ends when it is up to date, but not before this time.
    CatchUp { node: NodeId, at_us: u64 },
    /// What does this cluster lack in its present step? If it is stuck, what frees it?
    Step { cluster: ClusterId, step: StepName },
    /// Why can this key not be written now, and for how long? The answer does not end before `until_us`: between two commands
    /// with the same time, the key can be writable for no time at all.
    Downtime { key: String, until_us: u64 },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub verdict: Verdict,
    /// The most important first, each with the time at which it first held. Empty if nothing has held the subject up.
    pub causes: Vec<(u64, Cause)>,
    /// What can also have held it up, such as a slow link. Each is a fact, but a cause only if a replay without it is faster.
    pub suspects: Vec<(u64, Cause)>,
    /// In order of time. For a request or a downtime, each line lasts until the next one, and the last one until `end_us`.
    pub lines: Vec<TimedFinding>,
    /// How far the inquiry has followed the run.
    pub end_us: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedFinding {
    pub at_us: u64,
    pub finding: Finding,
}

/// The part of an inquiry that depends on its question.
trait Observer {
    /// Sees the events of one step, and the world after it, and notes the causes. Returns the verdict as soon as there is one.
    fn observe(&mut self, events: &[&What], world: &World, causes: &mut Causes) -> Option<Verdict>;

    /// The verdict if the run ends before that.
    fn verdict_at_end(&self, _world: &World) -> Verdict {
        Verdict::Unfinished
    }

    fn lines(&self, _end_us: u64) -> Vec<TimedFinding> {
        Vec::new()
    }
}

pub struct Inquiry {
    observer: Box<dyn Observer>,
    causes: Causes,
    /// The number of the last event that it has seen.
    seq: u64,
}

impl Inquiry {
    /// `None` if the question makes no sense in this world.
    #[must_use]
    pub fn new(question: &Question, world: &World) -> Option<Self> {
        let observer: Box<dyn Observer> = match *question {
            Question::Request => return Self::of_request(world),
            Question::Crown { node, at_us } => Box::new(crown::Election::new(node, at_us)),
            Question::Leader { ref key } => Box::new(crown::NextLeader(key.clone())),
            Question::Entry { cluster, id, may_be_lost } => {
                Box::new(entry::Life::new(cluster, id, may_be_lost, world))
            }
            Question::CatchUp { node, at_us } => Box::new(catch_up::LaggingNode::new(node, at_us)),
            Question::Step { cluster, step } => Box::new(step::State::new(cluster, step, world)?),
            Question::Downtime { ref key, until_us } => {
                Box::new(downtime::UnwritableKey::new(key, world.now_us()..until_us))
            }
        };
        Some(Self { observer, causes: Causes::default(), seq: world.last_seq() })
    }

    fn of_request(world: &World) -> Option<Self> {
        let (seq, command) = world.events().rev().find_map(|event| match &event.what {
            What::Commanded { command } => Some((event.seq, command)),
            _ => None,
        })?;
        let observer: Box<dyn Observer> = match Pending::of(command, world)? {
            Pending::Client(client, request) => {
                Box::new(request::Attempts::new(client, request.seq, request.operation.key()))
            }
            Pending::Change(change) => Box::new(change::Course::new(change, command, world)),
        };
        Some(Self { observer, causes: Causes::default(), seq })
    }

    /// Call this at once, and then after each step and command, until it returns the answer.
    pub fn follow(&mut self, world: &World) -> Option<Answer> {
        let events: Vec<&What> = world.events_since(self.seq).map(|event| &event.what).collect();
        self.seq = world.last_seq();
        let verdict = self.observer.observe(&events, world, &mut self.causes)?;
        Some(self.answer(verdict, world))
    }

    /// The answer for a run that ends here.
    #[must_use]
    pub fn answer_at_end(&self, world: &World) -> Answer {
        let answer = self.answer(self.observer.verdict_at_end(world), world);
        Answer { causes: self.causes.list_while_open(), ..answer }
    }

    fn answer(&self, verdict: Verdict, world: &World) -> Answer {
        let causes = self.causes.list();
        let mut suspects = self.causes.suspects.clone();
        suspects.retain(|(_, suspect)| !causes.iter().any(|(_, cause)| cause.covers(suspect)));
        Answer {
            verdict,
            causes,
            suspects,
            lines: self.observer.lines(world.now_us()),
            end_us: world.now_us(),
        }
    }
}

impl Answer {
    /// How long each line of a request lasts, in milliseconds. They are rounded so that they add up to the whole time.
    #[must_use]
    pub fn waits_ms(&self) -> Vec<u64> {
        let Some(first) = self.lines.first() else { return Vec::new() };
        let times_us = self.lines.iter().map(|line| line.at_us).chain([self.end_us]);
        let borders_ms: Vec<u64> = times_us.map(|us| (us - first.at_us) / 1_000).collect();
        borders_ms.windows(2).map(|pair| pair[1] - pair[0]).collect()
    }
}

/// Whether a leader is paused, or reaches too few nodes that accept its term. A changed rule can have another quorum.
fn lacks_quorum(leader: &Node, world: &World) -> bool {
    !world.changes_commit_quorum()
        && (world.is_paused(leader.id()) || !world.commits_with(leader, &followers(leader, world)))
}

/// The same for an entry in its log, which nodes can have acknowledged before they failed.
fn lacks_quorum_for(index: Index, leader: &Node, world: &World) -> bool {
    lacks_quorum(leader, world)
        && (world.is_paused(leader.id())
            || !world.commits_entry_with(leader, index, &followers(leader, world)))
}
