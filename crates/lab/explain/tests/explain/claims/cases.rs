//! Finds the questions that can be asked about a run, each with the moment at which it begins.

use recraft_explain::why::Question;
use recraft_protocol::machine::Operation;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, LogId, NodeId};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::event::What;
use recraft_sim::flight::{Endpoint, FlightId};
use recraft_sim::placement::Clients;
use recraft_sim::progress::QueuedChange;
use recraft_sim::rng::Rng;
use recraft_sim::run::Run;
use recraft_sim::steps::{News, Phase, Step, StepKind};
use recraft_sim::tracks::{StepName, Tracks};
use recraft_sim::world::World;

/// For how long each question is followed.
pub(super) const FOLLOWED_US: u64 = 1_500_000;
/// Questions begin up to this time.
const ASKED_US: u64 = 6_000_000;
pub(super) const CLIENT: ClientId = ClientId(50);

/// A world, and the commands that are still to come.
#[derive(Clone)]
pub(super) struct Playback<'a> {
    pub(super) world: World,
    commands: &'a [TimedCommand],
    /// A message that the first step holds.
    to_hold: Option<FlightId>,
}

impl<'a> Playback<'a> {
    fn new(run: &'a Run) -> Self {
        Self { world: World::new(run.setup.clone()), commands: &run.commands, to_hold: None }
    }

    pub(super) fn step(&mut self, until_us: u64) -> bool {
        if let Some(flight) = self.to_hold.take() {
            _ = self.world.command(Command::Catch { flight });
            return true;
        }
        let event_us = self.world.next_event_us().unwrap_or(u64::MAX);
        if let [next, later @ ..] = self.commands
            && next.at_us < event_us
            && next.at_us <= until_us
        {
            self.world.run_until(next.at_us);
            _ = self.world.command(next.command.clone());
            self.commands = later;
            return true;
        }
        if event_us > until_us {
            self.world.run_until(until_us);
            return false;
        }
        self.world.step()
    }

    /// Several steps can have the same time. A statement about this time must be true at one of them.
    pub(super) fn is_ever_true_at(&self, at_us: u64, holds: impl Fn(&World) -> bool) -> bool {
        let mut moment = self.clone();
        while at_us > moment.world.now_us() && moment.step(at_us - 1) {}
        while !holds(&moment.world) {
            if !moment.step(at_us) {
                return false;
            }
        }
        true
    }
}

/// The tracks of a run, as far as any question follows it.
pub(super) fn tracks_of(run: &Run) -> Tracks {
    let mut playback = Playback::new(run);
    let mut tracks = Tracks::new(&playback.world);
    while playback.step(run.last_command_us().min(ASKED_US) + FOLLOWED_US) {
        tracks.follow(&playback.world);
    }
    // Before and Now finds a request by its command.
    for request in tracks.requests() {
        let timed = &run.commands[request.command_index().unwrap()];
        assert_eq!(timed.at_us, request.began.at_us);
        assert!(timed.command.client().is_some() || timed.command.is_reconfiguration(), "{timed:?}");
    }
    tracks
}

#[derive(Clone)]
pub(super) struct Case<'a> {
    pub(super) start: Playback<'a>,
    pub(super) cluster: ClusterId,
    pub(super) question: Question,
}

/// The possible questions of a run, by their kind.
pub(super) fn cases<'a>(run: &'a Run, rng: &mut Rng) -> [Vec<Case<'a>>; 9] {
    let [
        mut crowns,
        mut entries,
        mut doomed,
        mut changes,
        mut writes,
        mut outages,
        mut lags,
        mut steps,
        mut downtimes,
    ] = [const { Vec::new() }; 9];
    let mut playback = Playback::new(run);
    let first = playback.clone();
    let case = |start: &Playback<'a>, cluster, question| Case { start: start.clone(), cluster, question };
    if !run.setup.stage.is_empty() {
        crowns.push(case(&first, ClusterId(1), Question::Crown { node: NodeId(1), at_us: 0 }));
        for (term, index) in [(1, 1), (7, 7)] {
            let id = LogId { at: EpochTerm::new(0, term), index };
            entries.push(case(
                &first,
                ClusterId(1),
                Question::Entry { cluster: ClusterId(1), id, may_be_lost: false },
            ));
        }
    }
    let mut recent = first.clone();
    let mut seq = 0;
    let mut step_count = 0;
    while playback.step(run.last_command_us().min(ASKED_US)) {
        let world = &playback.world;
        let has_command = world.events_since(seq).any(|event| matches!(event.what, What::Commanded { .. }));
        for event in world.events_since(seq) {
            let What::Observed { node, ref observation } = event.what else { continue };
            let Some(cluster) = world.server(node).unwrap().node_or_disk().cluster() else { continue };
            match observation {
                // A node that resumes can win and step down at once. It never has a crown.
                Observation::BecameLeader { .. }
                    if world.server(node).unwrap().node_or_disk().is_leader() =>
                {
                    crowns.push(case(&first, cluster, Question::Crown { node, at_us: event.at_us }));
                }
                Observation::Proposed { entry } if !entry.ends_epoch() && rng.percent(20) => {
                    let list = if world.can_commit(node) { &mut entries } else { &mut doomed };
                    list.push(case(
                        &recent,
                        cluster,
                        Question::Entry { cluster, id: entry.id, may_be_lost: rng.percent(50) },
                    ));
                }
                Observation::RequestAccepted { .. } if has_command => {
                    changes.push(case(&playback, cluster, Question::Request));
                }
                _ => {}
            }
        }
        seq = world.last_seq();
        for step in world.steps().iter().rev().take((world.steps().count() - step_count) as usize) {
            match question_of(step) {
                Some(question @ Question::CatchUp { .. }) => {
                    lags.push(case(&first, step.cluster, question));
                }
                Some(question) => steps.push(case(&playback, step.cluster, question)),
                None => {}
            }
            if matches!(step.kind, StepKind::Phase(phase) if phase != Phase::Ended && !phase.takes_writes()) {
                let key = &world.lineage().get(step.cluster).unwrap().ranges.ranges()[0].start;
                downtimes.push(case(
                    &playback,
                    step.cluster,
                    Question::Downtime { key: key.clone(), until_us: 0 },
                ));
            }
        }
        step_count = world.steps().count();
        if has_command {
            recent = playback.clone();
            changes.extend(queued_change(world).map(|cluster| case(&playback, cluster, Question::Request)));
            let record = world.lineage().live().last().unwrap();
            let key = record.ranges.ranges()[0].start.as_str();
            let mut write = case(&playback, record.cluster, Question::Request);
            send_request(&mut write.start.world, record.cluster, writes.len() % 2 == 0, rng);
            if rng.percent(3) {
                let sent = write.start.world.flights().find(|flight| flight.from == Endpoint::Client(CLIENT));
                write.start.to_hold = sent.map(|flight| flight.id);
            }
            writes.push(write);
            if Phase::of(world, record.cluster) == Phase::Stuck {
                outages.push(case(
                    &playback,
                    record.cluster,
                    Question::Step { cluster: record.cluster, step: StepName::Phase(Phase::Stuck) },
                ));
                outages.push(case(&playback, record.cluster, Question::Leader { key: key.into() }));
            }
        }
    }
    [crowns, entries, doomed, changes, writes, outages, lags, steps, downtimes]
}

/// The cluster of the last command, if that is a reconfiguration which waits for its leader.
fn queued_change(world: &World) -> Option<ClusterId> {
    let What::Commanded { command } = &world.events().next_back()?.what else { return None };
    QueuedChange::of(command, world)?;
    command.reconfigured_clusters().first().copied()
}

/// Lets the client ask for a key of a cluster. In a partition, it can be placed on one side.
fn send_request(world: &mut World, cluster: ClusterId, is_placed: bool, rng: &mut Rng) {
    if is_placed && let Some(side) = world.partition().and_then(|sides| rng.pick(sides)) {
        world.command(Command::PlaceClients { clients: Clients::One(CLIENT), beside: side.first() }).unwrap();
    }
    let key = world.lineage().get(cluster).unwrap().ranges.ranges()[0].start.as_str().into();
    let operation = if rng.percent(20) { Operation::Get { key } } else { Operation::Delete { key } };
    let request = match world.nodes_in(cluster).find(|node| node.is_leader()) {
        Some(leader) if rng.percent(50) => {
            Command::RequestAt { client: CLIENT, node: leader.id(), operation }
        }
        _ => Command::Request { client: CLIENT, operation },
    };
    world.command(request).unwrap();
}

fn question_of(step: &Step) -> Option<Question> {
    let Step { cluster, at_us, .. } = *step;
    match step.kind {
        StepKind::Phase(phase @ (Phase::Stalled { .. } | Phase::Transfer { .. })) => {
            Some(Question::Step { cluster, step: StepName::Phase(phase) })
        }
        StepKind::Phase(_) => None,
        StepKind::News(News::RefusedPreVote { .. }) => {
            Some(Question::Step { cluster, step: StepName::RefusedPreVote })
        }
        StepKind::News(ref news) => Some(Question::CatchUp { node: news.lagging_node()?, at_us }),
    }
}
