//! Knobs to find deliberate mistakes.
//!
//! Most mistakes have an effect only in rare situations. For example, a leader must return at the right
//! moment, or a message from an earlier epoch must arrive. The knobs for a mistake make its situation likely,
//! and the comments below say how. But the runs are still random, and the normal checks find the violation.
//! For mistakes that are easy to find, the default knobs are enough, without pauses.

use recraft_protocol::mistakes::{AnyMistake, Mistake, Mistakes};
use recraft_protocol::rules::Rule;
use recraft_protocol::settings::{Extensions, Reads};
use recraft_rules::ChangedRules;

use super::knobs::{Knobs, Span};
use super::random_action::RandomAction;

/// The knobs with which a mistake is likely to have an effect.
#[must_use]
pub fn knobs_for(mistake: impl Into<AnyMistake>) -> Knobs {
    let mistake = mistake.into();
    let knobs = match mistake {
        AnyMistake::Listed(listed) => knobs_for_listed(listed),
        _ => Knobs::default().without_pauses(),
    };
    Knobs { mistakes: Mistakes::of([mistake]), ..knobs }
}

fn knobs_for_listed(mistake: Mistake) -> Knobs {
    match mistake {
        Mistake::CommitOldTermByCounting => figure_8(),
        Mistake::ForgetVoteAtRestart => restarts_in_elections(),
        Mistake::ChangeBeforeCommitInTerm => hasty_changes(),
        Mistake::AddWithoutLargerQuorum => growing_clusters(),
        Mistake::ElectSplitWithOldQuorum => severed_splits(),
        Mistake::ElectByAppendedSplitNew | Mistake::LeaveJointEarly | Mistake::CommitJointWithOneSub => {
            struck_splits()
        }
        Mistake::CarryTermAcrossBoundary => contested_splits(),
        Mistake::ReadFromDeposedLeader => deposed_readers(),
        Mistake::CountEarlierMembership => returning_nodes(),
        Mistake::KeepLeaseThroughPause => paused_leaders(),
        Mistake::SnapshotsForHeartbeats | Mistake::CompactWithoutFollowers => slow_snapshots(),
        Mistake::ForgetPast => new_generations(),
        Mistake::FollowRemovedNode => returning_followers(),
        _ => Knobs::default().without_pauses(),
    }
}

/// The knobs with which changed rules are likely to have an effect, if they are wrong.
#[must_use]
pub fn knobs_for_rules(text: &str) -> Knobs {
    let rules = ChangedRules::read(text).map_or_default(|rules| rules.rules().collect::<Vec<_>>());
    let knobs = match rules[..] {
        [rule] => knobs_for_rule(rule),
        _ => Knobs::default().without_pauses(),
    };
    Knobs { rules: text.to_owned(), ..knobs }
}

/// The knobs with which the usual mistakes in a rule are likely to have an effect.
pub(super) fn knobs_for_rule(rule: Rule) -> Knobs {
    match rule {
        Rule::Commits => figure_8(),
        // The leader goes back further than necessary, and sends one entry at a time. So the follower keeps old entries
        // after those that it has compared.
        Rule::Acknowledges | Rule::LearnsCommit => Knobs {
            extensions: Some(Extensions { batch: 1, fast_backup: true, ..Extensions::default() }),
            ..figure_8()
        },
        Rule::Survives => restarts_in_elections(),
        Rule::MayReconfigure => hasty_changes(),
        Rule::QuorumAfterAdding => growing_clusters(),
        Rule::WinsDuringSplit => severed_splits(),
        Rule::CommitsDuringSplit => struck_splits(),
        Rule::PullsUpTo | Rule::DecidesMerge | Rule::StartsMerged => frequent_merges(),
        Rule::MayRead => Knobs {
            extensions: Some(Extensions { reads: Reads::ReadIndex, ..Extensions::default() }),
            ..deposed_readers()
        },
        _ => Knobs::default().without_pauses(),
    }
}

/// How many runs with [`knobs_for_rules`] are enough to find the usual mistakes in these rules.
#[must_use]
pub fn runs_for_rules(text: &str) -> u64 {
    let rules = ChangedRules::read(text).map_or_default(|rules| rules.rules().collect::<Vec<_>>());
    let runs = |rule: &Rule| match rule {
        Rule::MayReconfigure => 1_500,
        Rule::Commits | Rule::Acknowledges | Rule::LearnsCommit | Rule::PullsUpTo => 800,
        _ => 500,
    };
    rules.iter().map(runs).max().unwrap_or_default()
}

/// How many runs with [`knobs_for`] are enough to find the mistake with any seed. The number has a safety
/// margin.
#[must_use]
pub const fn runs_for(mistake: Mistake) -> u64 {
    match mistake {
        Mistake::CountEarlierMembership => 15_000,
        Mistake::ChangeBeforeCommitInTerm | Mistake::CarryTermAcrossBoundary => 1_500,
        Mistake::CommitOldTermByCounting | Mistake::PullPastBoundary | Mistake::AppendAcrossEpochs => 800,
        Mistake::ElectSplitWithOldQuorum
        | Mistake::ReadFromDeposedLeader
        | Mistake::KeepLeaseThroughPause
        | Mistake::SnapshotsForHeartbeats
        | Mistake::ForgetPast
        | Mistake::FollowRemovedNode
        | Mistake::CompactWithoutFollowers
        | Mistake::AddWithoutLargerQuorum
        | Mistake::ElectByAppendedSplitNew
        | Mistake::VoteAcrossEpochs
        | Mistake::TwoMergesAtOnce
        | Mistake::DecideAlone => 300,
        Mistake::VoteForStaleLog
        | Mistake::ForgetVoteAtRestart
        | Mistake::ForgetLogAtRestart
        | Mistake::MajorityOffByOne
        | Mistake::CommitJointWithOneSub
        | Mistake::LeaveJointEarly
        | Mistake::ResumeWithoutExchange
        | Mistake::DropBoundaryEarly
        | Mistake::RetryWithoutSessions => 100,
    }
}

/// Figure 8 of the Raft paper. Leaders that reach only a part of the cluster change often, and a leader with
/// an old entry returns. Messages carry one entry, so that followers can acknowledge the old entry before the
/// new leader's own entry.
fn figure_8() -> Knobs {
    let actions = [
        (RandomAction::Crash, 8),
        (RandomAction::Restart, 20),
        (RandomAction::Heal, 15),
        (RandomAction::Timeout, 20),
        (RandomAction::Depose, 20),
        (RandomAction::Partition, 20),
        (RandomAction::ComeBack, 60),
    ];
    Knobs {
        pause_us: Span::new(20_000, 120_000),
        clients: Span::new(1, 4),
        client_pause_us: Span::new(1_000, 30_000),
        down_percent: Span::new(60, 80),
        extensions: Some(Extensions { batch: 1, ..Extensions::default() }),
        ..Knobs::plain(Span::new(5, 5), &actions)
    }
}

/// Nodes crash and restart at once during elections.
fn restarts_in_elections() -> Knobs {
    let actions = [
        (RandomAction::Restart, 4),
        (RandomAction::Heal, 10),
        (RandomAction::Timeout, 30),
        (RandomAction::Bounce, 40),
    ];
    Knobs {
        pause_us: Span::new(5_000, 40_000),
        storm_us: Span::new(2_000_000, 4_000_000),
        ..Knobs::plain(Span::new(3, 5), &actions)
    }
}

/// Four members, leaders that are cut off, and requests for changes at once. Two leaders can then each remove
/// a different node, and the majorities of the two new configurations may not overlap. The runs are short, so
/// that many different starts are tried.
fn hasty_changes() -> Knobs {
    let actions = [
        (RandomAction::Restart, 4),
        (RandomAction::Heal, 8),
        (RandomAction::Timeout, 14),
        (RandomAction::Partition, 16),
        (RandomAction::Hurry, 40),
        (RandomAction::ComeBack, 20),
    ];
    Knobs {
        pause_us: Span::new(10_000, 80_000),
        storm_us: Span::new(2_000_000, 4_000_000),
        latency_us: Span::new(5_000, 25_000),
        clients: Span::new(0, 1),
        ..Knobs::plain(Span::new(4, 4), &actions)
    }
}

/// Two or three members and many spare nodes. If several nodes are added at once, the old and the new
/// majority may not overlap.
fn growing_clusters() -> Knobs {
    let actions = [
        (RandomAction::Crash, 4),
        (RandomAction::Restart, 12),
        (RandomAction::Heal, 6),
        (RandomAction::Timeout, 12),
        (RandomAction::Depose, 12),
        (RandomAction::Partition, 10),
        (RandomAction::ChangeMembers, 20),
        (RandomAction::Strike, 14),
    ];
    Knobs {
        spares: Span::new(3, 5),
        pause_us: Span::new(20_000, 150_000),
        ..Knobs::plain(Span::new(2, 3), &actions)
    }
}

/// Many splits. Their leaders crash or are cut off before the end.
fn struck_splits() -> Knobs {
    let actions = [
        (RandomAction::Restart, 12),
        (RandomAction::Heal, 10),
        (RandomAction::Timeout, 16),
        (RandomAction::Depose, 10),
        (RandomAction::Partition, 10),
        (RandomAction::Split, 16),
        (RandomAction::Merge, 6),
        (RandomAction::Strike, 40),
    ];
    Knobs { pause_us: Span::new(5_000, 60_000), ..Knobs::plain(Span::new(5, 7), &actions) }
}

/// Clusters split and merge again and again. Some nodes and clusters learn of it late.
fn frequent_merges() -> Knobs {
    let actions = [
        (RandomAction::Restart, 12),
        (RandomAction::Heal, 20),
        (RandomAction::Partition, 8),
        (RandomAction::Split, 20),
        (RandomAction::Merge, 30),
        (RandomAction::Strike, 8),
    ];
    Knobs::plain(Span::new(4, 7), &actions)
}

/// Splits during which a partition separates the subclusters. So each subcluster must continue without the
/// others.
fn severed_splits() -> Knobs {
    let actions = [
        (RandomAction::Restart, 4),
        (RandomAction::Heal, 14),
        (RandomAction::Timeout, 16),
        (RandomAction::Split, 20),
        (RandomAction::Merge, 8),
        (RandomAction::Sever, 60),
        (RandomAction::Strike, 10),
    ];
    Knobs { pause_us: Span::new(5_000, 40_000), ..Knobs::plain(Span::new(5, 7), &actions) }
}

/// Splits into subclusters that are large enough for real elections. Nodes that have the last entry of the
/// epoch start elections against the leader that appended it. Soon after the split, leaders are cut off. So a
/// term that is carried into the next epoch can meet the same term from an election there. The runs are
/// short, because later terms are no longer equal.
fn contested_splits() -> Knobs {
    let actions = [
        (RandomAction::Restart, 1),
        (RandomAction::Heal, 10),
        (RandomAction::Timeout, 40),
        (RandomAction::Depose, 60),
        (RandomAction::Split, 20),
        (RandomAction::ComeBack, 60),
        (RandomAction::Ambush, 60),
    ];
    Knobs {
        pause_us: Span::new(20_000, 150_000),
        storm_us: Span::new(1_000_000, 4_000_000),
        clients: Span::new(1, 2),
        ..Knobs::plain(Span::new(6, 7), &actions)
    }
}

/// Nodes move between small clusters while other nodes are down, and old messages arrive late. So an old
/// acknowledgement can change the result.
fn returning_nodes() -> Knobs {
    let actions = [
        (RandomAction::Restart, 6),
        (RandomAction::Strand, 15),
        (RandomAction::Move, 80),
        (RandomAction::DelayMoving, 80),
    ];
    Knobs {
        several_clusters_percent: 100,
        clusters_max: 2,
        storm_us: Span::new(1_000_000, 3_000_000),
        pause_us: Span::new(5_000, 30_000),
        latency_us: Span::new(2_000, 15_000),
        latency_more_us: Span::new(0, 20_000),
        clients: Span::new(2, 4),
        client_pause_us: Span::new(1_000, 10_000),
        down_percent: Span::new(40, 60),
        extensions: Some(Extensions { batch: 1, ..Extensions::default() }),
        ..Knobs::plain(Span::new(4, 6), &actions)
    }
}

/// Leaders are cut off without a majority, while many clients use the same keys.
fn deposed_readers() -> Knobs {
    let actions = [
        (RandomAction::Restart, 1),
        (RandomAction::Heal, 8),
        (RandomAction::Timeout, 20),
        (RandomAction::Depose, 20),
    ];
    Knobs {
        pause_us: Span::new(200_000, 800_000),
        clients: Span::new(8, 16),
        client_pause_us: Span::new(1_000, 10_000),
        ..Knobs::plain(Span::new(3, 5), &actions)
    }
}

/// Leaders with a lease are cut off and paused. Meanwhile, the other nodes elect a leader, and clients write.
/// When an old leader continues, clients read from it.
fn paused_leaders() -> Knobs {
    let actions = [
        (RandomAction::Restart, 1),
        (RandomAction::Heal, 4),
        (RandomAction::Timeout, 10),
        (RandomAction::Pause, 20),
        (RandomAction::ReadFromOldLeader, 40),
    ];
    Knobs {
        pause_us: Span::new(100_000, 600_000),
        clients: Span::new(4, 12),
        client_pause_us: Span::new(1_000, 20_000),
        extensions: Some(Extensions { reads: Reads::Lease, ..Extensions::default() }),
        ..Knobs::plain(Span::new(3, 5), &actions)
    }
}

/// Only the clusters that must keep going: nothing else happens.
fn lasting_faults(members: Span) -> Knobs {
    Knobs {
        storm_us: Span::new(100_000, 500_000),
        latency_us: Span::new(500, 5_000),
        latency_more_us: Span::new(0, 5_000),
        doubling_percent: 0,
        keep_going_percent: 100,
        ..Knobs::plain(members, &[])
    }
}

/// Followers are away for a while, and then need a snapshot that takes longer than an election timeout.
fn slow_snapshots() -> Knobs {
    Knobs {
        slow_percent: 100,
        bytes_per_second: Span::new(500, 5_000),
        extensions: Some(Extensions { compact_after: Some(4), ..Extensions::default() }),
        ..lasting_faults(Span::new(3, 5))
    }
}

/// Spare nodes replace all members but one, which has slept through a split.
fn new_generations() -> Knobs {
    Knobs { spares: Span::new(3, 5), ..lasting_faults(Span::new(4, 6)) }
}

/// Followers are cut off and removed, and then return.
fn returning_followers() -> Knobs {
    lasting_faults(Span::new(3, 5))
}

/// Whether a mistake violates no safety property, but keeps somebody waiting.
#[must_use]
pub const fn only_delays(mistake: Mistake) -> bool {
    matches!(
        mistake,
        Mistake::DropBoundaryEarly
            | Mistake::SnapshotsForHeartbeats
            | Mistake::ForgetPast
            | Mistake::FollowRemovedNode
            | Mistake::CompactWithoutFollowers
    )
}
