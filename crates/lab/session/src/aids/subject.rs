//! Finds the question that belongs to the item of a card.

use std::cmp::Reverse;

use recraft_explain::why::Question;
use recraft_history::edit::{Editor, Pin, PinId, Rerun};
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::log::Payload;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClusterId, Index, LogId, NodeId};
use recraft_sim::command::Command;
use recraft_sim::downtime::{pieces, stretches_of};
use recraft_sim::event::What;
use recraft_sim::steps::phase::latest_leader;
use recraft_sim::steps::{Phase, Reconfiguration, StepKind};
use recraft_sim::tracks::{Bid, Request, Span, Status, StepName, Tracks};
use recraft_sim::world::World;

use super::Aids;
use super::probe::Start;
use super::why::{Bar, Case, Others, Why};
use crate::Selection;
use crate::pins::RunLanes;

/// What a card explains. It does not depend on the cursor, so the user can follow the answer through time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Pin(PinId),
    /// A node that is leader at this time.
    Crown(NodeId, u64),
    Entry(ClusterId, LogId),
    /// The step of a cluster at this time.
    Step(ClusterId, u64),
    /// The keys that cannot be written at this time.
    Downtime(u64),
}

impl Subject {
    /// The card of a node or a working cluster begins with its state, so these have no subject.
    pub fn of(item: Selection, world: &World) -> Option<Self> {
        match item {
            Selection::Entry(cluster, id) => Some(Self::Entry(cluster, id)),
            Selection::Cluster(cluster) if Phase::of(world, cluster) == Phase::Stuck => {
                Some(Self::Step(cluster, world.now_us()))
            }
            _ => None,
        }
    }

    pub(super) fn why(self, lanes: RunLanes<'_>) -> Option<Why> {
        let editor = lanes.history.editor().ok()?;
        let lanes = lanes.of_run();
        let run = KnownRun { editor: &editor, tracks: lanes.tracks, end_us: lanes.end_us };
        let case = match self {
            Self::Pin(id) => run.request(|pin| pin.id == id)?,
            Self::Crown(node, us) => run.crown(node, us)?,
            Self::Entry(cluster, id) => run.entry(cluster, id),
            Self::Step(cluster, us) => run.step(cluster, us)?,
            Self::Downtime(us) => run.downtime(us)?,
        };
        Some(Why::new(editor, lanes.tracks.clone(), lanes.end_us, case))
    }
}

impl Aids {
    /// The card of a client explains its latest request. That of a stuck cluster explains its present state, until it is free.
    pub(super) fn follow_selection(
        &mut self,
        selection: Option<Selection>,
        has_editor: bool,
        lanes: RunLanes<'_>,
    ) {
        let world = lanes.history.world();
        let now_us = world.now_us();
        let mut past = lanes
            .of_run()
            .pins
            .iter()
            .map(|named| &named.pin)
            .filter(|pin| pin.works() && pin.at_us <= now_us);
        let subject = match (selection, self.subject) {
            (Some(Selection::Client(client)), _) => {
                past.rfind(|pin| pin.command.client() == Some(client)).map(|pin| Subject::Pin(pin.id))
            }
            (Some(Selection::Cluster(cluster)), Some(Subject::Step(_, us)))
                if Phase::of(world, cluster) == Phase::Stuck =>
            {
                Some(Subject::Step(cluster, past.map(|pin| pin.at_us).fold(us.min(now_us), u64::max)))
            }
            (Some(cluster @ Selection::Cluster(_)), _) if !has_editor => Subject::of(cluster, world),
            _ => return,
        };
        self.inquire(subject);
    }
}

struct KnownRun<'a> {
    editor: &'a Editor,
    tracks: &'a Tracks,
    end_us: u64,
}

impl KnownRun<'_> {
    /// The latest request that works and meets a condition.
    fn request(&self, is_meant: impl Fn(&Pin) -> bool) -> Option<Case> {
        let pin = self.editor.pins().iter().rfind(|pin| pin.works() && is_meant(pin))?;
        if pin.command.client().is_none() && pin.command.reconfigured_clusters().is_empty() {
            return None;
        }
        let start = Start { question: Question::Request, at_us: pin.at_us, pin: Some(pin.id) };
        Some(Case { others: Others::Question(start.clone()), own: start, bar: None })
    }

    fn crown(&self, node: NodeId, us: u64) -> Option<Case> {
        let states = self.tracks.states(node, &(0..us + 1));
        let cluster = states.last()?.value.cluster?;
        let in_office = states.iter().rev().take_while(|span| {
            span.value.cluster == Some(cluster)
                && matches!(span.value.status, Status::Leading | Status::Paused)
        });
        let at_us = in_office.filter(|span| span.value.status == Status::Leading).last()?.from_us;
        let began_us = self.start_of_election(node, cluster, at_us);
        let own = Start::at(began_us.saturating_sub(1), Question::Crown { node, at_us });
        Some(Case {
            own,
            others: Others::Question(Start::at(at_us, Question::Leader { key: self.key_of(cluster)? })),
            bar: None,
        })
    }

    /// The earliest thing that can have led to a victory at `won_us`: the end of the last leader, the first candidacy against
    /// it, or a forced recovery.
    fn start_of_election(&self, winner: NodeId, cluster: ClusterId, won_us: u64) -> u64 {
        let last_bid_us = |node, end_us| self.tracks.bids(node, &(0..end_us)).last().map(|(us, _)| *us);
        let phases = self.tracks.phases(cluster, &(0..won_us));
        let led = phases.iter().rev().find_map(|span| Some((span.value.working_leader()?, span.until_us)));
        let Some((leader, until_us)) = led else { return 0 };
        let mut start_us = until_us.min(last_bid_us(winner, won_us + 1).unwrap_or(won_us));

        let stood_us = last_bid_us(leader, until_us).unwrap_or(0);
        let tenure = phases
            .iter()
            .find(|span| span.from_us >= stood_us && span.value.working_leader() == Some(leader));
        let since_us = tenure.map_or(until_us, |span| span.from_us);
        for node in self.tracks.nodes() {
            let bids = self.tracks.bids(node, &(since_us..until_us + 1));
            // A candidate that is cut off deposes no leader.
            let is_heard = |us: u64| self.tracks.cut_offs(node, &(us..us + 1)).is_empty();
            if let Some((us, _)) = bids.iter().find(|(us, bid)| *bid == Bid::Votes && is_heard(*us)) {
                start_us = start_us.min(*us);
            }
        }

        let is_recovery = |pin: &&Pin| {
            pin.works()
                && pin.at_us <= won_us
                && matches!(pin.command, Command::ForceMembers { cluster: own, .. } if own == cluster)
        };
        self.editor.pins().iter().rfind(is_recovery).map_or(start_us, |pin| start_us.min(pin.at_us))
    }

    fn entry(&self, cluster: ClusterId, id: LogId) -> Case {
        let may_be_lost = !self.tracks.violations(&(0..self.end_us + 1)).is_empty();
        let before_us = self.editor.time_before(|world| {
            world.checks().entry(cluster, id).is_some()
                || world.lineage().has_ended(cluster)
                || world.committed_up_to(cluster) >= id.index
        });
        let start = Start::at(before_us, Question::Entry { cluster, id, may_be_lost });
        Case { others: Others::Question(start.clone()), own: start, bar: None }
    }

    /// Each step has a question. If it leads to nothing that can be followed, the card says what the cluster waits for.
    fn step(&self, cluster: ClusterId, us: u64) -> Option<Case> {
        let steps = self.tracks.steps(cluster, &(0..self.end_us + 1));
        let step = steps.iter().find(|step| (step.from_us..step.until_us).contains(&us))?;
        let case = match step.value {
            StepName::Overwrite => self.overwritten(cluster, step.from_us).map(|id| self.entry(cluster, id)),
            StepName::CatchUp | StepName::Snapshot | StepName::Pull | StepName::Notice => {
                self.catch_up(cluster, step.from_us)
            }
            StepName::Phase(Phase::Leading { leader }) => self.crown(leader, us),
            StepName::Phase(Phase::Reconfiguring { step, index, .. }) => {
                self.change(cluster, step, index, us)
            }
            StepName::Phase(Phase::Leaderless | Phase::PreVote | Phase::Election { .. })
            | StepName::SplitVote => {
                let later = self.tracks.phases(cluster, &(us..self.end_us + 1));
                later.iter().find_map(|span| self.crown(span.value.working_leader()?, span.from_us))
            }
            StepName::Phase(_) | StepName::RefusedPreVote => None,
        };
        case.or_else(|| self.state(cluster, step, us))
    }

    fn state(&self, cluster: ClusterId, step: &Span<StepName>, us: u64) -> Option<Case> {
        let question = Question::Step { cluster, step: step.value };
        if !matches!(step.value, StepName::Phase(Phase::Stuck | Phase::Stalled { .. })) {
            return Some(Case { own: Start::at(us, question), others: Others::Nothing, bar: None });
        }
        // A command within an outage can change what the cluster lacks, so the question begins at the latest one.
        let commands = self.editor.pins().iter().filter(|pin| pin.works() && pin.at_us <= us);
        let at_us = commands.map(|pin| pin.at_us).fold(step.from_us, u64::max);
        Some(Case { own: Start::at(at_us, question), others: Others::Downtime, bar: None })
    }

    /// The request to which the entry of a step belongs. Other requests can name the same cluster at the same time.
    fn change(&self, cluster: ClusterId, step: Reconfiguration, index: Index, us: u64) -> Option<Case> {
        match step {
            // A change of the learners is no request, and must not get the answer of an earlier one.
            Reconfiguration::Members => None,
            Reconfiguration::Membership(_) | Reconfiguration::Joint => {
                let command = self.membership_change(cluster, index, us)?.command_index()?;
                let pin = self.editor.pins().iter().filter(|pin| pin.is_in_run).nth(command)?;
                // The latest request can also be a split or a merge, whose card would not explain this step.
                self.request(|other| other.id == pin.id && other.command.changes_members())
            }
            _ => {
                let rerun = self.played_to(us);
                let entry = latest_leader(rerun.world(), cluster)?.log().get(index)?.config()?;
                self.request(|pin| pin.has_planned(entry))
            }
        }
    }

    /// The change with the entry at `index`. It is the last one that begins in the leader's log up to there.
    fn membership_change(&self, cluster: ClusterId, index: Index, us: u64) -> Option<&Request> {
        let rerun = self.played_to(us);
        let log = latest_leader(rerun.world(), cluster)?.log();
        let mut changes = Vec::new();
        for request in self.tracks.requests() {
            let Some(first) = request.first_entry_in(cluster) else { continue };
            if first.index <= index && log.id(first.index).is_none_or(|id| id == first) {
                changes.push((first, request));
            }
        }
        let (_, request) = changes.into_iter().max_by_key(|(first, _)| *first)?;
        Some(request)
    }

    /// Of the keys that cannot be written at this time, it follows those that have stopped last, and of those the ones that resume
    /// first. This is closest to the bar, and the other keys have a card at an earlier or a later bar.
    fn downtime(&self, us: u64) -> Option<Case> {
        let downtimes = self.tracks.downtimes(&(0..self.end_us));
        let present = downtimes.iter().find(|downtime| downtime.time.contains(&us))?;
        let mut stretches = Vec::new();
        for piece in
            pieces(self.tracks.lineage()).into_iter().filter(|piece| present.keys.contains(&piece.start))
        {
            let time = stretches_of(&piece.start, &downtimes).into_iter().find(|time| time.contains(&us))?;
            stretches.push((time, piece));
        }
        let (time, first) = stretches.iter().min_by_key(|(time, _)| (Reverse(time.start), time.end))?;
        let alike = stretches.iter().filter(|(own, _)| own == time);
        let keys = KeyRanges::of(alike.map(|(_, piece)| piece.clone()));
        let question = Question::Downtime { key: first.start.clone(), until_us: time.end };
        let bar = Bar { time: present.time.clone(), followed: keys };
        Some(Case { own: Start::at(time.start, question), others: Others::Downtime, bar: Some(bar) })
    }

    fn played_to(&self, us: u64) -> Rerun {
        let mut rerun = self.editor.rerun(&[], us);
        while rerun.step(us).is_some() {}
        rerun
    }

    fn catch_up(&self, cluster: ClusterId, at_us: u64) -> Option<Case> {
        let rerun = self.played_to(at_us);
        let node = rerun.world().steps().iter().rev().find_map(|step| match &step.kind {
            StepKind::News(news) if step.cluster == cluster => news.lagging_node(),
            _ => None,
        })?;
        // Only the replay shows when the lag began.
        let own = Start::at(0, Question::CatchUp { node, at_us });
        Some(Case { own, others: Others::Nothing, bar: None })
    }

    /// The entry that a node deletes at this time. Of several, it is the first one with any content.
    fn overwritten(&self, cluster: ClusterId, at_us: u64) -> Option<LogId> {
        let mut rerun = self.editor.rerun(&[], at_us);
        if at_us > 0 {
            while rerun.step(at_us - 1).is_some() {}
        }
        let before = rerun.world().clone();
        while rerun.step(at_us).is_some() {}
        let events: Vec<&What> =
            rerun.world().events_since(before.last_seq()).map(|event| &event.what).collect();
        events.iter().enumerate().find_map(|(position, what)| {
            let What::Observed { node, observation: Observation::Truncated { first, last } } = **what else {
                return None;
            };
            let log = before.nodes_in(cluster).find(|own| own.id() == node)?.log();
            // A leader that resumes can append an entry, and lose it at once.
            let appended = events[..position].iter().filter_map(|what| match what {
                What::Observed { node: own, observation: Observation::Proposed { entry } }
                    if *own == node =>
                {
                    Some(entry)
                }
                _ => None,
            });
            let deleted = log.slice(first, last).chain(appended.filter(|entry| entry.id.index >= first));
            Some(deleted.min_by_key(|entry| entry.payload == Payload::Noop)?.id)
        })
    }

    fn key_of(&self, cluster: ClusterId) -> Option<String> {
        Some(self.tracks.lineage().get(cluster)?.ranges.ranges().first()?.start.as_str().into())
    }
}
