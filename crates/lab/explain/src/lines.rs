//! Which lines of the rulebook a node has acted under.
//!
//! This is read from observations and messages, so it needs no hook in the protocol. A line that only holds something back has
//! neither, and is not found.

use recraft_protocol::config::{ConfigEntry, Stage};
use recraft_protocol::io::{ClientResult, Refusal};
use recraft_protocol::log::Payload;
use recraft_protocol::message::{AppendRefusal, Body, Message, VoteRefusal};
use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::node::Node;
use recraft_protocol::observation::{CommitEvidence, Leadership, Observation, StepDown};
use recraft_protocol::types::NodeId;
use recraft_rules::book::{Line, LineSet, Rulebook};
use recraft_sim::delivery::{Handling, Receiver};
use recraft_sim::event::{Event, What};
use recraft_sim::flight::{Cargo, Endpoint};
use recraft_sim::traffic::Timestamp;
use recraft_sim::world::World;

use crate::broken_promises::broken_promises;
use crate::fate::{Irrelevance, Reaction, Reason};

/// How many of the latest events and messages [`uses`] reads. A cluster under load has thousands in each second.
const RECENT_MAX: usize = 1_000;

/// A node has acted under a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Use {
    pub line: Line,
    pub node: NodeId,
    pub at: Timestamp,
}

/// The latest use of each line after a point of the run, in the order of the lines.
#[must_use]
pub fn uses(world: &World, after: Timestamp) -> Vec<Use> {
    let mut latest: [Option<Use>; Line::ALL.len()] = [None; Line::ALL.len()];
    let mut note = |lines: LineSet, node: NodeId, at: Timestamp| {
        if at <= after {
            return;
        }
        for line in lines.iter() {
            let known = &mut latest[line as usize];
            if known.is_none_or(|known| known.at < at) {
                *known = Some(Use { line, node, at });
            }
        }
    };
    let first_seq = after.seq.max(world.last_seq().saturating_sub(RECENT_MAX as u64));
    let events: Vec<&Event> = world.events_since(first_seq).collect();
    for (index, event) in events.iter().enumerate() {
        if let What::Observed { node, .. } = event.what {
            let lines = of_event_among(&events, index, world).without_all(broken_promises(event, world));
            note(lines, node, Timestamp { us: event.at_us, seq: event.seq });
        }
    }
    for sent in world.traffic().iter().rev().take(RECENT_MAX) {
        let Cargo::Message(message) = &sent.cargo else { continue };
        note(of_sending(message), message.from, sent.at);
        // A paused node has not read the message yet.
        if let Some(arrived) = sent.arrived()
            && world.receiver(Endpoint::Node(message.to)) == Receiver::Running
            && let Some(receiver) = running(world, message.to)
        {
            note(of_reply(message, receiver), message.to, arrived);
        }
    }
    latest.into_iter().flatten().collect()
}

/// The lines behind an event of this world. For a refusal, this is only the line that decided it.
#[must_use]
pub fn of_event(event: &Event, world: &World) -> LineSet {
    let events: Vec<&Event> =
        world.events_since(event.seq.saturating_sub(STEP_EVENTS)).take(RECENT_MAX).collect();
    let lines = match events.iter().position(|own| own.seq == event.seq) {
        Some(index) if events.len() < RECENT_MAX => of_event_among(&events, index, world),
        _ => of_step(event, &events, None),
    };
    lines.without_all(broken_promises(event, world))
}

/// How many events before and after an event can belong to the same step.
const STEP_EVENTS: u64 = 16;

/// The lines under which the receiver handles a message. For a refusal, this is only the line that decided it.
#[must_use]
pub fn of_message(cargo: &Cargo, handling: &Handling) -> LineSet {
    let Some(step) = &handling.node else { return LineSet::EMPTY };
    let mut lines = match Reaction::of(cargo, handling) {
        Reaction::Refuses { reason, .. } => {
            return match reason {
                Reason::Vote(reason) => of_vote_refusal(reason),
                Reason::Append(reason) => of_append_refusal(reason),
                Reason::Merge(reason) => of_refusal(&reason),
                Reason::Client(_) | Reason::Returning => LineSet::EMPTY,
            };
        }
        Reaction::Ignores(Some(Irrelevance::OlderTerm)) => return [Line::OldTerm].into(),
        Reaction::Accepts => [Line::PreviousEntry, Line::HearLeader].into(),
        _ => LineSet::EMPTY,
    };
    if let Cargo::Message(message) = cargo {
        lines = lines.union(of_reply(message, &step.before));
    }
    let events: Vec<&Event> = handling.events.iter().collect();
    for event in &events {
        lines = lines.union(of_step(event, &events, Some(&step.before.configuration().stage)));
    }
    lines
}

/// The deliberate mistakes that the nodes really make: those that no function overrides or makes in their place.
#[must_use]
pub fn made_mistakes(world: &World) -> Mistakes {
    let mistakes = world.settings().mistakes;
    let Some(code) = world.changed_rules() else { return mistakes };
    let off = Rulebook::of(world.settings(), Some(code)).off;
    let applies = |line: Line| off.contains(line) && !code.rulebook().off.contains(line);
    Mistakes::of(mistakes.iter_all().filter(|&mistake| Line::of_mistake(mistake).is_none_or(applies)))
}

fn running(world: &World, node: NodeId) -> Option<&Node> {
    world.server(node)?.node()
}

/// The lines behind one of the latest events. The node's present stage is that of the event, unless it has changed since.
fn of_event_among(events: &[&Event], index: usize, world: &World) -> LineSet {
    let event = events[index];
    let What::Observed { node, observation } = &event.what else { return LineSet::EMPTY };
    let changes_stage = |later: &&Event| {
        use Observation as O;
        matches!(&later.what, What::Observed {
            node: own,
            observation: O::ConfigurationAppended { .. } | O::ConfigurationUndone { .. } | O::EpochEntered { .. },
        } if own == node)
    };
    let is_election =
        matches!(observation, Observation::StoodForElection { .. } | Observation::VoteReceived { .. });
    let mut stage = None;
    if is_election && !events[index..].iter().any(changes_stage) {
        stage = running(world, *node).map(|node| &node.configuration().stage);
    }
    let reach = STEP_EVENTS as usize;
    of_step(event, &events[index.saturating_sub(reach)..events.len().min(index + reach)], stage)
}

/// The lines behind an event. `around` has the other events of its step.
fn of_step(event: &Event, around: &[&Event], stage: Option<&Stage>) -> LineSet {
    let What::Observed { node, observation } = &event.what else { return LineSet::EMPTY };
    let commits =
        around.iter().filter(|other| other.at_us == event.at_us).filter_map(|other| match &other.what {
            What::Observed { node: own, observation: Observation::Committed { how, .. } } if own == node => {
                Some(how)
            }
            _ => None,
        });
    let has_counted = || commits.clone().any(|how| matches!(how, CommitEvidence::Counted { .. }));
    // Pulled entries do not come from AppendEntries.
    if matches!(observation, Observation::Truncated { .. } | Observation::Appended { .. })
        && commits.clone().any(|how| matches!(how, CommitEvidence::PulledFrom(_)))
    {
        return [Line::PullLimit].into();
    }
    let of_reconfiguration = match (observation, stage) {
        (
            Observation::StoodForElection { .. } | Observation::VoteReceived { .. },
            Some(Stage::SplitEntering(_)),
        ) => [Line::JointElection].into(),
        (
            Observation::StoodForElection { .. } | Observation::VoteReceived { .. },
            Some(Stage::SplitLeaving(_)),
        ) => [Line::StayJoint].into(),
        (Observation::ConfigurationCommitted { entry: ConfigEntry::SplitJoint(_), .. }, _)
            if has_counted() =>
        {
            [Line::JointCommit].into()
        }
        (Observation::ConfigurationCommitted { entry: ConfigEntry::SplitNew(_), .. }, _) if has_counted() => {
            [Line::OwnSide].into()
        }
        _ => LineSet::EMPTY,
    };
    of_observation(observation).union(of_reconfiguration)
}

fn of_observation(observation: &Observation) -> LineSet {
    use Observation as O;
    let lines: &[Line] = match observation {
        O::Restarted { .. } => &[Line::KeepTerm, Line::KeepVote, Line::KeepLog],
        O::TermRaised { .. } => &[Line::StepDown, Line::FreshVote],
        O::SteppedDown { reason: StepDown::HigherTerm { .. }, .. } => &[Line::StepDown],
        O::SteppedDown { reason: StepDown::LeaderSeen { .. }, .. } => &[Line::GiveWay],
        O::VoteGranted { .. } => &[Line::OneVote, Line::LastTerm, Line::WaitAfterVote],
        O::VoteRefused { reason, .. } => return of_vote_refusal(*reason),
        O::AppendRefused { reason, .. } => return of_append_refusal(*reason),
        O::Appended { .. } => &[Line::PreviousEntry, Line::KeepMatches],
        O::Truncated { .. } => &[Line::DeleteConflicts],
        O::Committed { how: CommitEvidence::Counted { .. }, .. } => {
            &[Line::Apply, Line::MajorityCopies, Line::OwnTerm]
        }
        O::Committed { how: CommitEvidence::ToldBy(_), .. } => &[Line::Apply, Line::CommitLimit],
        O::Committed { .. } => &[Line::Apply],
        O::StoodForElection { .. } => &[Line::RandomTimeout],
        O::VoteReceived { .. } | O::BecameLeader { how: Leadership::Elected { .. }, .. } => {
            &[Line::MajorityVotes]
        }
        O::Proposed { entry } => match &entry.payload {
            Payload::Command(_) => &[Line::Answer],
            Payload::Config(ConfigEntry::Membership { .. }) => &[Line::LargerQuorum],
            Payload::Config(ConfigEntry::SplitNew(_)) => &[Line::JointFirst],
            _ => &[],
        },
        O::ClientAnswered(reply) if matches!(reply.result, ClientResult::Applied { .. }) => &[Line::Answer],
        O::RequestAccepted { .. } => &[Line::OneChange, Line::CommitFirst],
        O::RequestRefused { reason, .. } | O::MergeVoteRefused { reason, .. } => return of_refusal(reason),
        O::MergeVotedYes { .. } => &[Line::KeepPromise],
        O::MergeVoteReceived { .. } | O::MergeDecided { .. } => &[Line::AllYes],
        O::OutcomeHeard { .. } => &[Line::NeverAlone],
        O::PartReceived { .. } | O::MergeCompleted { .. } => &[Line::AllSnapshots],
        O::EpochEntered { .. } => &[Line::TermZero],
        O::PullStarted { .. } | O::PullServed { .. } => &[Line::PullLimit],
        O::LeadershipConfirmed { .. } => &[Line::ConfirmRead],
        O::Compacted { .. } => &[Line::KeepEntries],
        O::BoundaryReleased { .. } => &[Line::KeepBoundary],
        _ => &[],
    };
    lines.iter().copied().collect()
}

fn of_vote_refusal(reason: VoteRefusal) -> LineSet {
    match reason {
        VoteRefusal::StaleTerm => [Line::OldTerm].into(),
        VoteRefusal::AlreadyVoted { .. } => [Line::OneVote].into(),
        VoteRefusal::LogBehind { mine, theirs } if mine.at == theirs.at => [Line::LastIndex].into(),
        VoteRefusal::LogBehind { .. } => [Line::LastTerm].into(),
        VoteRefusal::LowerEpoch | VoteRefusal::HigherEpoch { .. } => [Line::EpochVotes].into(),
        VoteRefusal::Removed { .. } => [Line::IgnoreRemoved].into(),
        // No switch refuses more than the papers do, except by comparing only the lengths of the logs.
        VoteRefusal::ChangedRule => [Line::LastIndex].into(),
        VoteRefusal::LeaderAlive { .. } => LineSet::EMPTY,
    }
}

fn of_append_refusal(reason: AppendRefusal) -> LineSet {
    match reason {
        AppendRefusal::StaleTerm => [Line::OldTerm].into(),
        AppendRefusal::LowerEpoch | AppendRefusal::HigherEpoch { .. } => [Line::EpochEntries].into(),
        AppendRefusal::Mismatch { .. } => [Line::PreviousEntry].into(),
        AppendRefusal::MissingParts { .. } => [Line::AllSnapshots].into(),
        AppendRefusal::NeedsSnapshot => LineSet::EMPTY,
    }
}

fn of_refusal(reason: &Refusal) -> LineSet {
    match reason {
        Refusal::UncommittedConfiguration { .. } | Refusal::ReconfigurationInProgress => {
            [Line::OneChange].into()
        }
        Refusal::NothingCommittedInTerm => [Line::CommitFirst].into(),
        Refusal::MergeInProgress { .. } => [Line::KeepPromise].into(),
        Refusal::ChangedRule => [Line::OneChange, Line::CommitFirst].into(),
        _ => LineSet::EMPTY,
    }
}

/// The lines that the sending of a message shows, although no observation does.
fn of_sending(message: &Message) -> LineSet {
    match &message.body {
        Body::Append { entries, .. } if entries.is_empty() => [Line::Heartbeats].into(),
        Body::AppendAccepted { .. } | Body::AppendRefused { reason: AppendRefusal::Mismatch { .. } } => {
            [Line::HearLeader].into()
        }
        Body::QueryOutcome { .. } => [Line::NeverAlone].into(),
        _ => LineSet::EMPTY,
    }
}

/// The lines under which the leader of its term reads a follower's reply.
fn of_reply(message: &Message, receiver: &Node) -> LineSet {
    if !receiver.is_leader() || receiver.at() != message.at || receiver.cluster() != message.cluster {
        return LineSet::EMPTY;
    }
    match message.body {
        Body::AppendAccepted { .. } => [Line::MatchIndex].into(),
        Body::AppendRefused { reason: AppendRefusal::Mismatch { .. } } => [Line::StepBack].into(),
        _ => LineSet::EMPTY,
    }
}
