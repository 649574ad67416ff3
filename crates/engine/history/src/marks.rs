//! Marks: the important moments of a branch. The charts show them, and the search uses them to find the
//! next election, for example.
//!
//! Each kind has its own list. If a list becomes too long, every two neighbours are joined into one mark, and
//! later marks are joined in the same way. So rare events stay exact, however many frequent events there are.
//! Old and new events have the same precision.

use recraft_protocol::config::ConfigEntry;
use recraft_protocol::io::AdminRequest;
use recraft_protocol::observation::{CommitEvidence, Observation};
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm, NodeId};
use recraft_sim::baseline::Step;
use recraft_sim::command::{Command, CommandKind};
use recraft_sim::event::{Event, What};

use super::Moment;

pub const MARKS_MAX: usize = 512;
/// How many times of leaders are kept at most.
const REIGNS_MAX: usize = 1_024;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MarkKind {
    /// A node starts an election.
    Candidacy,
    Election,
    /// The votes of a term were split, so no candidate got enough.
    SplitVote,
    /// A leader counted an entry as committed.
    Commit,
    /// A membership change is requested or continues, or a node joins or leaves.
    Members,
    /// A split is requested or committed.
    Split,
    /// A merge is requested, decided, or completed on a node.
    Merge,
    /// A node enters an epoch.
    Epoch,
    /// You caused a fault or acted by hand: crashes, partitions, losses, timers and messages.
    Fault,
    /// You undid a fault: you restarted a node, restored a link or healed the network.
    Mend,
    Command,
    /// A safety property is violated.
    Violation,
}

/// The kinds of marks at which playing or a search stops.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MarkKinds(pub &'static [MarkKind]);

impl MarkKinds {
    pub const NONE: Self = Self(&[]);
    /// An election has ended, with a leader or with split votes.
    pub const ELECTIONS: Self = Self(&[MarkKind::Election, MarkKind::SplitVote]);
    pub const COMMITS: Self = Self(&[MarkKind::Commit]);
    pub const RECONFIGURATIONS: Self =
        Self(&[MarkKind::Members, MarkKind::Split, MarkKind::Merge, MarkKind::Epoch]);
    /// All commands.
    pub const COMMANDS: Self = Self(&[MarkKind::Fault, MarkKind::Mend, MarkKind::Command]);
    /// A safety property is violated.
    pub const VIOLATIONS: Self = Self(&[MarkKind::Violation]);

    /// Whether an event is of one of these kinds.
    pub(super) fn has(self, event: &Event) -> bool {
        kind_of(&event.what).is_some_and(|kind| self.0.contains(&kind))
    }
}

/// An important event. In a list that was thinned, a mark can stand for several events of the same kind in a
/// row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimelineMark {
    /// The simulated time of the first event, in microseconds.
    pub first_us: u64,
    /// The number of the first event.
    pub first_seq: u64,
    /// The number of the last event, or a later number if a fork has cut the mark.
    pub last_seq: u64,
    /// How many events the mark stands for, at most.
    pub count: u32,
    /// The node of the first event.
    pub node: Option<NodeId>,
    /// The cluster of the first event.
    pub cluster: Option<ClusterId>,
}

impl TimelineMark {
    fn joined(self, later: Self) -> Self {
        Self { last_seq: later.last_seq, count: self.count.saturating_add(later.count), ..self }
    }
}

/// The time in which a node is the leader of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reign {
    pub cluster: ClusterId,
    pub at: EpochTerm,
    pub node: NodeId,
    /// When the node became leader, in simulated microseconds.
    pub from_us: u64,
    /// When it crashed or stepped down. `None` while it leads. Another node can become leader earlier.
    pub until_us: Option<u64>,
}

#[derive(Clone, Debug, Default)]
pub struct TimelineMarks {
    tracks: Table<MarkKind, Vec<TimelineMark>>,
    reigns: Vec<Reign>,
}

impl TimelineMarks {
    /// The marks of a kind, in order.
    #[must_use]
    pub fn of(&self, kind: MarkKind) -> &[TimelineMark] {
        self.tracks.get(&kind).map_or(&[], Vec::as_slice)
    }

    /// The times of the leaders, in the order in which they started.
    #[must_use]
    pub fn reigns(&self) -> &[Reign] {
        &self.reigns
    }

    pub(super) fn note(&mut self, event: &Event, cluster_of: impl Fn(NodeId) -> Option<ClusterId>) {
        if let What::Crashed { node, .. }
        | What::Observed { node, observation: Observation::SteppedDown { .. } } = &event.what
            && let Some(reign) = self.reigns.iter_mut().rev().find(|reign| reign.node == *node)
        {
            reign.until_us.get_or_insert(event.at_us);
        }
        let Some(kind) = kind_of(&event.what) else { return };
        let node = event.node();
        let cluster = match &event.what {
            What::VoteSplit { vote } => Some(vote.cluster),
            _ => node.and_then(&cluster_of),
        };
        if let (What::Observed { node, observation: Observation::BecameLeader { at, .. } }, Some(cluster)) =
            (&event.what, cluster)
        {
            self.reigns.push(Reign { cluster, at: *at, node: *node, from_us: event.at_us, until_us: None });
            if self.reigns.len() > REIGNS_MAX {
                thin(&mut self.reigns, |kept, _| kept);
            }
        }
        let track = self.tracks.or_default(kind);
        // Each time that a list is thinned, a mark stands for twice as many events.
        let full = track.first().map_or(1, |first| first.count);
        let mark = TimelineMark {
            first_us: event.at_us,
            first_seq: event.seq,
            last_seq: event.seq,
            count: 1,
            node,
            cluster,
        };
        match track.last_mut() {
            Some(last) if last.count < full => *last = last.joined(mark),
            _ => track.push(mark),
        }
        if track.len() > MARKS_MAX {
            thin(track, TimelineMark::joined);
        }
    }

    /// The marks up to a moment. `seq` is the number of the last event at that moment.
    pub(super) fn until(&self, moment: Moment, seq: u64) -> Self {
        let mut until = self.clone();
        for track in until.tracks.values_mut() {
            track.truncate(track.partition_point(|mark| mark.first_seq <= seq));
            if let Some(last) = track.last_mut() {
                last.last_seq = last.last_seq.min(seq);
            }
        }
        until.reigns.truncate(until.reigns.partition_point(|reign| reign.from_us <= moment.at_us));
        for reign in &mut until.reigns {
            reign.until_us = reign.until_us.filter(|&until_us| until_us <= moment.at_us);
        }
        until
    }
}

/// Joins every two neighbours.
fn thin<T: Copy>(list: &mut Vec<T>, joined: impl Fn(T, T) -> T) {
    let half = list.len().div_ceil(2);
    for place in 0..half {
        let first = list[2 * place];
        list[place] = list.get(2 * place + 1).map_or(first, |&second| joined(first, second));
    }
    list.truncate(half);
}

/// The kind of mark for an event, or `None` if the event is not marked.
#[must_use]
pub fn kind_of(what: &What) -> Option<MarkKind> {
    match what {
        What::Observed { observation, .. } => kind_of_observation(observation),
        What::Commanded { command } | What::CommandFailed { command, .. } => Some(kind_of_command(command)),
        What::VoteSplit { .. } => Some(MarkKind::SplitVote),
        What::Violated { .. } => Some(MarkKind::Violation),
        What::Managed { step } => kind_of_step(step),
        What::Crashed { .. }
        | What::EntriesLost { .. }
        | What::MessageLost { .. }
        | What::ClientAsked { .. }
        | What::ClientAnswered { .. } => None,
    }
}

fn kind_of_observation(observation: &Observation) -> Option<MarkKind> {
    use Observation as O;
    Some(match observation {
        O::StoodForElection { .. } => MarkKind::Candidacy,
        O::BecameLeader { .. } => MarkKind::Election,
        O::Committed { how: CommitEvidence::Counted { .. }, .. } => MarkKind::Commit,
        O::RequestAccepted { request, .. } => match request {
            AdminRequest::ChangeMembers { .. } | AdminRequest::ChangeLearners { .. } => MarkKind::Members,
            AdminRequest::Split { .. } => MarkKind::Split,
            AdminRequest::Merge { .. } | AdminRequest::CancelMerge { .. } => MarkKind::Merge,
            AdminRequest::TransferLeadership { .. } => return None,
        },
        // Each node reports a committed configuration. The leader's `Proposed` is enough for one mark.
        O::Proposed { entry } => match entry.config() {
            Some(ConfigEntry::SplitJoint(_) | ConfigEntry::SplitNew(_)) => MarkKind::Split,
            Some(
                ConfigEntry::MergePrepare(_) | ConfigEntry::MergeNew(_) | ConfigEntry::MergeAbort { .. },
            ) => MarkKind::Merge,
            Some(ConfigEntry::Membership { .. } | ConfigEntry::Joint { .. } | ConfigEntry::Learners(_)) => {
                MarkKind::Members
            }
            Some(ConfigEntry::Genesis(_)) | None => return None,
        },
        O::MergeDecided { .. } | O::MergeCompleted { .. } => MarkKind::Merge,
        O::Joined { .. } | O::BecameSpare { .. } => MarkKind::Members,
        O::EpochEntered { .. } => MarkKind::Epoch,
        _ => return None,
    })
}

/// The kind of mark for a step of the baseline's manager, if the step is important.
const fn kind_of_step(step: &Step) -> Option<MarkKind> {
    match step {
        Step::Crashed | Step::GaveUp { .. } => Some(MarkKind::Fault),
        Step::Restarted => Some(MarkKind::Mend),
        Step::Ended { .. } | Step::Published { .. } => Some(MarkKind::Epoch),
        Step::NodeRetired { .. } => Some(MarkKind::Members),
        Step::NodeStopped { .. }
        | Step::Collected { .. }
        | Step::NodeBegan { .. }
        | Step::NodeResumed { .. } => None,
    }
}

const fn kind_of_command(command: &Command) -> MarkKind {
    match command.kind() {
        CommandKind::Fault => MarkKind::Fault,
        CommandKind::Repair => MarkKind::Mend,
        CommandKind::ClientRequest | CommandKind::AdminRequest | CommandKind::Change => MarkKind::Command,
    }
}

/// Whether an event is important, so that it is kept longer than others. All marked events are important
/// except commits, and so are some events that belong to them.
#[must_use]
pub fn is_step(what: &What) -> bool {
    use Observation as O;
    match what {
        What::Observed { observation, .. } => match observation {
            O::HandedOver { .. }
            | O::SteppedDown { led: true, .. }
            | O::Truncated { .. }
            | O::TransferGivenUp { .. }
            | O::Restarted { .. }
            | O::RequestAccepted { .. }
            | O::RequestRefused { .. }
            | O::MergeVoteRefused { .. }
            | O::MergeVotedYes { .. } => true,
            O::Proposed { .. } => false,
            _ => matches!(kind_of_observation(observation), Some(kind) if !matches!(kind, MarkKind::Commit)),
        },
        What::Commanded { command } => command.kind() != CommandKind::ClientRequest,
        What::CommandFailed { .. }
        | What::Crashed { .. }
        | What::EntriesLost { .. }
        | What::VoteSplit { .. }
        | What::Violated { .. }
        | What::Managed { .. } => true,
        What::MessageLost { .. } | What::ClientAsked { .. } | What::ClientAnswered { .. } => false,
    }
}

recraft_sim::codec_of_choice!(MarkKind {
    0 => Candidacy, 1 => Election, 2 => SplitVote, 3 => Commit, 4 => Members, 5 => Split,
    6 => Merge, 7 => Epoch, 8 => Fault, 9 => Mend, 10 => Command, 11 => Violation
});

#[cfg(test)]
mod tests {
    use super::*;

    fn event(seq: u64) -> Event {
        Event {
            seq,
            at_us: seq * 10,
            what: What::Commanded { command: Command::Hold },
            is_overruled: false,
            rules: recraft_sim::event::RunRules::default(),
        }
    }

    fn marks(count: u64) -> TimelineMarks {
        let mut marks = TimelineMarks::default();
        (1..=count).for_each(|seq| marks.note(&event(seq), |_| None));
        marks
    }

    #[test]
    fn a_limited_number_of_marks_covers_all_events() {
        for count in [1, 511, 512, 513, 514, 100_003] {
            let marks = marks(count);
            let faults = marks.of(MarkKind::Fault);
            assert!(faults.len() <= MARKS_MAX && (faults.len() >= MARKS_MAX / 2 || count < 512));
            assert_eq!(faults.iter().map(|mark| u64::from(mark.count)).sum::<u64>(), count);
            assert_eq!((faults[0].first_seq, faults.last().map(|mark| mark.last_seq)), (1, Some(count)));
            assert!(faults.windows(2).all(|pair| pair[0].last_seq + 1 == pair[1].first_seq));
            // Old marks are as precise as new ones. Only the last mark may not be full yet.
            assert!(faults.windows(2).all(|pair| pair[0].count == faults[0].count));
        }
    }

    #[test]
    fn a_mark_is_cut_at_a_fork() {
        let marks = marks(2_000).until(Moment::after(9_990), 999);
        let last = marks.of(MarkKind::Fault).last().copied().unwrap();
        assert_eq!((last.first_seq, last.last_seq), (997, 999));
    }

    #[test]
    fn a_restart_is_not_marked_as_a_fault() {
        let mut marks = TimelineMarks::default();
        let node = NodeId(2);
        for (seq, command) in [Command::Crash { node }, Command::Restart { node }].into_iter().enumerate() {
            let what = What::Commanded { command };
            marks.note(
                &Event {
                    seq: seq as u64 + 1,
                    at_us: 0,
                    what,
                    is_overruled: false,
                    rules: recraft_sim::event::RunRules::default(),
                },
                |_| None,
            );
        }
        let first = |kind| marks.of(kind).iter().map(|mark| mark.first_seq).collect::<Vec<_>>();
        assert_eq!((first(MarkKind::Fault), first(MarkKind::Mend)), (vec![1], vec![2]));
    }
}
