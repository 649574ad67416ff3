//! A whole run in outline: the steps of each cluster, the states of each node, and the requests.
//!
//! The world forgets old events and steps. [`Tracks`] follow it from outside, and keep only what changes rarely. So they can
//! cover a run of hours, and any part of it is found by a binary search. The lanes are drawn from them.

mod cut_off;
mod requests;
mod track;

use std::ops::Range;

use recraft_checks::Contradiction;
use recraft_checks::lineage::Lineage;
use recraft_protocol::observation::Observation;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId, Term};

use crate::command::Command;
use crate::event::What;
use crate::run::Moment;
use crate::server::Server;
use crate::steps::{News, Phase, StepKind};
use crate::world::World;

use cut_off::cut_off_nodes;
pub use requests::{Ending, Goal, Request};
pub use track::Span;
use track::Track;

/// News has no duration, but needs room in a row of steps. It gets at most this time.
const NEWS_US: u64 = 10_000;
/// No picture has room for more marks of one kind in a row.
const POINTS_MAX: usize = 400;

/// A [named step](crate::steps) without its details.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepName {
    Phase(Phase),
    Overwrite,
    CatchUp,
    Snapshot,
    Pull,
    Notice,
    SplitVote,
    RefusedPreVote,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeState {
    pub cluster: Option<ClusterId>,
    pub status: Status,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Running,
    /// It believes that it is the leader.
    Leading,
    Paused,
    Down,
}

/// What a node has asked the others for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bid {
    PreVotes,
    Votes,
}

#[derive(Clone, Debug, Default)]
pub struct Tracks {
    end: Moment,
    /// The number of the last event that has been read.
    seq: u64,
    /// How many named steps have been read.
    step_count: u64,
    first_disturbed_us: Option<u64>,
    lineage: Lineage,
    phases: Table<ClusterId, Track<Phase>>,
    news: Table<ClusterId, Track<StepName>>,
    states: Table<NodeId, Track<NodeState>>,
    /// The terms in which a node has led.
    led_terms: Table<NodeId, Track<Term>>,
    cut_offs: Table<NodeId, Track<bool>>,
    bids: Table<NodeId, Track<Bid>>,
    violations: Track<()>,
    /// When a check first found that committed data is lost, or when its last disk lost it.
    first_loss: Option<Moment>,
    /// When a disk fault has left it open whether inherited data is lost (`true`), and when that data is safe again.
    doubts: Vec<(Moment, bool)>,
    requests: Vec<Request>,
    /// The indexes of the reconfigurations among them that have not ended.
    open_changes: Vec<usize>,
}

impl Tracks {
    /// The tracks of a world that has not been played yet.
    pub fn new(world: &World) -> Self {
        let mut tracks = Self::default();
        tracks.note_all_nodes(world);
        tracks.follow(world);
        tracks
    }

    /// Adds what has happened since the last call. Call it after each step and command. It ignores a world in the past.
    pub fn follow(&mut self, world: &World) {
        self.end = self.end.max(moment_of(world));
        if world.last_seq() > self.seq {
            for event in world.events_since(self.seq) {
                self.note_event(&event.what, world);
                self.note_request(&event.what, world);
            }
            self.seq = world.last_seq();
            self.first_disturbed_us = world.first_disturbed_us();
            self.follow_changes(world);
        }
        if world.steps().count() > self.step_count {
            self.note_steps(world);
        }
    }

    /// The tracks as they were at an earlier moment, which this world is at.
    #[must_use]
    pub fn until(&self, world: &World) -> Self {
        let end = moment_of(world);
        let mut tracks = Self {
            end,
            seq: world.last_seq(),
            step_count: world.steps().count(),
            first_disturbed_us: world.first_disturbed_us(),
            lineage: world.lineage().clone(),
            ..self.clone()
        };
        tracks.phases.values_mut().for_each(|track| track.forget_after(end));
        tracks.news.values_mut().for_each(|track| track.forget_after(end));
        tracks.states.retain(|node, _| world.server(*node).is_some());
        tracks.states.values_mut().for_each(|track| track.forget_after(end));
        tracks.led_terms.values_mut().for_each(|track| track.forget_after(end));
        tracks.cut_offs.values_mut().for_each(|track| track.forget_after(end));
        tracks.bids.values_mut().for_each(|track| track.forget_after(end));
        tracks.violations.forget_after(end);
        tracks.first_loss.take_if(|loss| *loss > end);
        tracks.doubts.retain(|(moment, _)| *moment <= end);
        tracks.rewind_requests();
        tracks
    }

    fn note_event(&mut self, what: &What, world: &World) {
        match what {
            What::Observed { node, observation } => {
                match observation {
                    Observation::StoodForElection { .. } => {
                        self.bids.or_default(*node).push(self.end, Bid::Votes);
                    }
                    Observation::AskedForPreVotes { .. } => {
                        self.bids.or_default(*node).push(self.end, Bid::PreVotes);
                    }
                    // Under load, these are nearly all events. They change no state.
                    Observation::Appended { .. } | Observation::Committed { .. } => return,
                    _ => {}
                }
                if let Some(server) = world.server(*node) {
                    self.note_node(server, world);
                }
                if matches!(self.doubts.last(), Some((_, true))) && world.has_inherited_data_on_disk() {
                    self.doubts.push((self.end, false));
                }
            }
            What::Commanded { .. } | What::Crashed { .. } | What::Managed { .. } => {
                self.note_all_nodes(world);
                let harms_disk = matches!(
                    what,
                    What::Commanded { command: Command::LoseDisk { .. } | Command::LoseEntries { .. } }
                );
                if harms_disk && !world.has_inherited_data_on_disk() {
                    self.doubts.push((self.end, true));
                }
                if harms_disk && world.has_lost_committed_data() {
                    self.first_loss.get_or_insert(self.end);
                }
            }
            What::Violated { violation } => {
                self.violations.push(self.end, ());
                let replaces_no_request = match *violation.what {
                    Contradiction::DifferentCommits { cluster, entries: [first, _], .. } => {
                        !world.have_requests(cluster, first.index..=world.checks().ever_committed(cluster))
                    }
                    _ => false,
                };
                if violation.what.loses_data() && !replaces_no_request {
                    self.first_loss.get_or_insert(self.end);
                }
            }
            _ => {}
        }
    }

    fn note_all_nodes(&mut self, world: &World) {
        for server in world.servers() {
            self.note_node(server, world);
        }
        self.note_cut_offs(world);
    }

    fn note_cut_offs(&mut self, world: &World) {
        let cut_off = cut_off_nodes(world);
        for server in world.servers() {
            self.cut_offs.or_default(server.id()).change(self.end, cut_off.contains(server.id()));
        }
    }

    fn note_node(&mut self, server: &Server, world: &World) {
        let status = match server.node() {
            None => Status::Down,
            Some(_) if world.is_paused(server.id()) => Status::Paused,
            Some(node) if node.is_leader() => Status::Leading,
            Some(_) => Status::Running,
        };
        let state = NodeState { cluster: server.node_or_disk().cluster(), status };
        self.states.or_default(server.id()).change(self.end, state);
        if status == Status::Leading {
            self.led_terms.or_default(server.id()).change(self.end, server.node_or_disk().at().term);
        }
    }

    fn note_steps(&mut self, world: &World) {
        let count = world.steps().count();
        let latest: Vec<_> = world.steps().iter().rev().take((count - self.step_count) as usize).collect();
        for step in latest.into_iter().rev() {
            match &step.kind {
                StepKind::Phase(phase) => self.phases.or_default(step.cluster).push(self.end, *phase),
                StepKind::News(news) => {
                    if let Some(name) = name_of(news) {
                        self.news.or_default(step.cluster).push(self.end, name);
                    }
                }
            }
        }
        self.step_count = count;
        // A step can change the members, and with them the majority.
        self.note_cut_offs(world);
        if self.lineage != *world.lineage() {
            self.lineage = world.lineage().clone();
        }
    }

    /// How far the tracks reach.
    pub const fn end_us(&self) -> u64 {
        self.end.at_us
    }

    pub(crate) const fn first_disturbed_us(&self) -> Option<u64> {
        self.first_disturbed_us
    }

    pub const fn lineage(&self) -> &Lineage {
        &self.lineage
    }

    pub fn nodes(&self) -> impl ExactSizeIterator<Item = NodeId> {
        self.states.keys().copied()
    }

    pub fn requests(&self) -> &[Request] {
        &self.requests
    }

    /// The phases of a cluster in a time, up to the end of the cluster.
    pub fn phases(&self, cluster: ClusterId, time: &Range<u64>) -> Vec<Span<Phase>> {
        let mut phases = self.phases.get(&cluster).map_or_default(|track| track.spans(time));
        phases.retain(|span| span.value != Phase::Ended);
        phases
    }

    /// The phase of a cluster just before this time, and all that begin at it, even if they are replaced at once.
    #[must_use]
    pub fn phase_changes(&self, cluster: ClusterId, us: u64) -> Vec<Phase> {
        let Some(track) = self.phases.get(&cluster) else { return Vec::new() };
        let before = track.spans(&(us.saturating_sub(1)..us)).into_iter().map(|span| span.value);
        before.chain(track.points(&(us..us + 1), POINTS_MAX).map(|(_, phase)| phase)).collect()
    }

    /// The phases of a cluster, interrupted by its news.
    pub fn steps(&self, cluster: ClusterId, time: &Range<u64>) -> Vec<Span<StepName>> {
        let mut steps = Vec::new();
        for phase in self.phases(cluster, time) {
            let time = phase.from_us..phase.until_us;
            let mut news = self
                .news
                .get(&cluster)
                .into_iter()
                .flat_map(|track| track.points(&time, POINTS_MAX))
                .peekable();
            let mut rest =
                Span { from_us: time.start, until_us: time.end, value: StepName::Phase(phase.value) };
            while let Some((at_us, value)) = news.next() {
                steps.push(Span { until_us: at_us, ..rest });
                let next_us = news.peek().map_or(time.end, |(next_us, _)| *next_us);
                rest.from_us = next_us.min(at_us + NEWS_US);
                steps.push(Span { from_us: at_us, until_us: rest.from_us, value });
            }
            steps.push(rest);
        }
        steps.retain(|step| step.from_us < step.until_us);
        steps
    }

    pub fn states(&self, node: NodeId, time: &Range<u64>) -> Vec<Span<NodeState>> {
        self.states.get(&node).map_or_default(|track| track.spans(time))
    }

    /// The latest term in which a node has led up to this time.
    #[must_use]
    pub fn led_term(&self, node: NodeId, us: u64) -> Option<Term> {
        self.led_terms.get(&node)?.spans(&(us..us + 1)).last().map(|span| span.value)
    }

    /// The times in which cuts separate a node from a majority of its cluster.
    #[must_use]
    pub fn cut_offs(&self, node: NodeId, time: &Range<u64>) -> Vec<Range<u64>> {
        let spans = self.cut_offs.get(&node).map_or_default(|track| track.spans(time));
        spans.into_iter().filter(|span| span.value).map(|span| span.from_us..span.until_us).collect()
    }

    /// When a node has asked for votes. Of several hundred times, this is a sample.
    pub fn bids(&self, node: NodeId, time: &Range<u64>) -> Vec<(u64, Bid)> {
        self.bids.get(&node).into_iter().flat_map(|track| track.points(time, POINTS_MAX)).collect()
    }

    /// When safety properties were violated. Of several hundred times, this is a sample that has the first one.
    pub fn violations(&self, time: &Range<u64>) -> Vec<u64> {
        self.violations.points(time, POINTS_MAX).map(|(at_us, ())| at_us).collect()
    }

    /// When committed data was first lost, if that was before `end_us`.
    #[must_use]
    pub fn first_loss_us(&self, end_us: u64) -> Option<u64> {
        let at_us = self.first_loss?.at_us;
        if at_us < end_us { Some(at_us) } else { None }
    }

    /// Whether a disk fault before `end_us` may have destroyed data that a cluster has inherited, without a proof either way.
    #[must_use]
    pub fn may_have_lost_data(&self, end_us: u64) -> bool {
        matches!(self.doubts.iter().rfind(|(moment, _)| moment.at_us < end_us), Some((_, true)))
    }

    /// A time around `us` in which no cluster has more than `count` phases on either side. It can reach beyond the end.
    pub fn time_around(&self, us: u64, count: usize) -> Range<u64> {
        let mut time = 0..u64::MAX;
        for track in self.phases.values() {
            let first = track.count_before(us).checked_sub(count).and_then(|index| track.time_of(index));
            let last = track.time_of(track.count_before(us + 1) + count);
            time.start = time.start.max(first.unwrap_or(0));
            time.end = time.end.min(last.unwrap_or(u64::MAX));
        }
        time
    }
}

fn moment_of(world: &World) -> Moment {
    Moment { at_us: world.now_us(), given: world.steps().commands() as usize }
}

/// `None` for news that the requests, the bids or the phases already show.
const fn name_of(news: &News) -> Option<StepName> {
    match news {
        News::Overwrite { .. } => Some(StepName::Overwrite),
        News::CatchUp { .. } => Some(StepName::CatchUp),
        News::Snapshot { .. } => Some(StepName::Snapshot),
        News::Pulled { .. } => Some(StepName::Pull),
        News::Notified { .. } => Some(StepName::Notice),
        News::SplitVote => Some(StepName::SplitVote),
        News::RefusedPreVote { .. } => Some(StepName::RefusedPreVote),
        News::Request { .. }
        | News::Answer(_)
        | News::Pull { .. }
        | News::TransferFailed { .. }
        | News::Challenge { .. }
        | News::Completion { .. } => None,
    }
}
