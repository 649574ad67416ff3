//! Texts about the deliberate mistakes.
//!
//! The title of a mistake says what the nodes do wrong, such as "Voting for an outdated log".

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_protocol::mistakes::{AnyMistake, Mistake, Mistakes};

use super::SentenceKind;

/// The group in which a mistake is shown.
#[must_use]
pub const fn subject(mistake: Mistake) -> SentenceKind {
    match mistake {
        Mistake::VoteForStaleLog
        | Mistake::ForgetVoteAtRestart
        | Mistake::MajorityOffByOne
        | Mistake::FollowRemovedNode => SentenceKind::Election,
        Mistake::CommitOldTermByCounting
        | Mistake::ForgetLogAtRestart
        | Mistake::SnapshotsForHeartbeats
        | Mistake::CompactWithoutFollowers => SentenceKind::Log,
        Mistake::ChangeBeforeCommitInTerm
        | Mistake::AddWithoutLargerQuorum
        | Mistake::CountEarlierMembership
        | Mistake::ForgetPast => SentenceKind::Config,
        Mistake::ElectSplitWithOldQuorum
        | Mistake::ElectByAppendedSplitNew
        | Mistake::CommitJointWithOneSub
        | Mistake::CarryTermAcrossBoundary
        | Mistake::LeaveJointEarly
        | Mistake::PullPastBoundary
        | Mistake::VoteAcrossEpochs
        | Mistake::AppendAcrossEpochs
        | Mistake::DropBoundaryEarly => SentenceKind::Split,
        Mistake::ResumeWithoutExchange | Mistake::DecideAlone | Mistake::TwoMergesAtOnce => {
            SentenceKind::Merge
        }
        Mistake::ReadFromDeposedLeader | Mistake::RetryWithoutSessions | Mistake::KeepLeaseThroughPause => {
            SentenceKind::Client
        }
    }
}

/// The titles of these mistakes, for use within a sentence.
#[must_use]
pub fn mistakes_words(mistakes: Mistakes) -> String {
    let titles: Vec<String> =
        mistakes.iter_all().map(|mistake| mistake_title(mistake).to_ascii_lowercase()).collect();
    // Names from the papers keep their capital letters.
    titles.join(signs().semicolon).replace("c_", "C_")
}

/// The title of a mistake.
#[must_use]
pub fn mistake_title(mistake: impl Into<AnyMistake>) -> &'static str {
    match mistake.into() {
        AnyMistake::Listed(mistake) => listed_title(mistake),
        AnyMistake::LeadInHigherTerm => t!("Staying leader in a higher term"),
        _ => t!("Accepting messages from a lower term"),
    }
}

fn listed_title(mistake: Mistake) -> &'static str {
    match mistake {
        Mistake::CommitOldTermByCounting => t!("Committing entries of older terms by counting"),
        Mistake::VoteForStaleLog => t!("Voting for an outdated log"),
        Mistake::ForgetVoteAtRestart => t!("Forgetting the vote after a restart"),
        Mistake::ForgetLogAtRestart => t!("Forgetting the log after a restart"),
        Mistake::MajorityOffByOne => t!("Using a majority that is one vote too small"),
        Mistake::ChangeBeforeCommitInTerm => t!("Changing members too early in a term"),
        Mistake::AddWithoutLargerQuorum => t!("Adding several nodes with a plain majority"),
        Mistake::ElectSplitWithOldQuorum => t!("Using the old election quorum in a split"),
        Mistake::ElectByAppendedSplitNew => t!("Electing separately before C_new commits"),
        Mistake::CommitJointWithOneSub => t!("Committing C_joint with one subcluster"),
        Mistake::CarryTermAcrossBoundary => t!("Carrying a term across the epoch boundary"),
        Mistake::LeaveJointEarly => t!("Appending C_new too early"),
        Mistake::PullPastBoundary => t!("Pulling entries past the epoch boundary"),
        Mistake::VoteAcrossEpochs => t!("Voting across epochs"),
        Mistake::AppendAcrossEpochs => t!("Accepting entries across epochs"),
        Mistake::ResumeWithoutExchange => t!("Serving clients before the merged data is complete"),
        Mistake::DecideAlone => t!("Deciding a merge alone"),
        Mistake::TwoMergesAtOnce => t!("Preparing two merges at once"),
        Mistake::DropBoundaryEarly => t!("Deleting the end of an epoch too early"),
        Mistake::ReadFromDeposedLeader => t!("Reading from a deposed leader"),
        Mistake::RetryWithoutSessions => t!("Applying a repeated command twice"),
        Mistake::CountEarlierMembership => t!("Counting an acknowledgement from an earlier membership"),
        Mistake::KeepLeaseThroughPause => t!("Keeping the lease while the process is paused"),
        Mistake::SnapshotsForHeartbeats => t!("Sending snapshots instead of heartbeats"),
        Mistake::ForgetPast => t!("Forgetting the past of a cluster"),
        Mistake::FollowRemovedNode => t!("Giving way to a removed node"),
        Mistake::CompactWithoutFollowers => t!("Deleting entries that followers still need"),
    }
}

/// What the nodes do wrong, and what can happen because of it.
#[must_use]
pub fn mistake_meaning(mistake: impl Into<AnyMistake>) -> &'static str {
    match mistake.into() {
        AnyMistake::Listed(mistake) => listed_meaning(mistake),
        AnyMistake::LeadInHigherTerm => {
            t!("A leader adopts a higher term without stepping down, so that term can have two leaders.")
        }
        _ => t!("Nodes obey a deposed leader, so it can overwrite committed entries."),
    }
}

fn listed_meaning(mistake: Mistake) -> &'static str {
    match mistake {
        Mistake::CommitOldTermByCounting => {
            t!(
                "An entry of an older term counts as committed as soon as a majority has it, although a later leader can still overwrite it (Raft paper, Figure 8)."
            )
        }
        Mistake::VoteForStaleLog => {
            t!("Nodes vote without checking the candidate's log, so a leader can lack committed entries.")
        }
        Mistake::ForgetVoteAtRestart => {
            t!("The vote is not saved on disk, so a node can vote twice in the same term after a restart.")
        }
        Mistake::ForgetLogAtRestart => {
            t!("The log is not saved on disk, so entries that a quorum had can be lost.")
        }
        Mistake::MajorityOffByOne => {
            t!(
                "Two quorums might not overlap: a term can have two leaders, and two different entries can be committed at the same index."
            )
        }
        Mistake::ChangeBeforeCommitInTerm => {
            t!(
                "A leader changes the members before it has committed an entry of its own term. This is the bug that was found in 2015 in single-server changes (P3)."
            )
        }
        Mistake::AddWithoutLargerQuorum => {
            t!("Without the larger quorum in between, the old and the new majority might not overlap (P2′).")
        }
        Mistake::ElectSplitWithOldQuorum => {
            t!(
                "With C_joint in the log, a majority of the whole cluster elects a leader, although a majority of every subcluster is needed."
            )
        }
        Mistake::ElectByAppendedSplitNew => {
            t!(
                "A subcluster elects its own leader as soon as C_new is in its log, although C_new can still be overwritten."
            )
        }
        Mistake::CommitJointWithOneSub => {
            t!(
                "A majority of one subcluster commits C_joint, although a quorum of the whole cluster is needed."
            )
        }
        Mistake::CarryTermAcrossBoundary => {
            t!(
                "A leader that did not append C_new stays leader after the split, although another leader may have been elected in its term."
            )
        }
        Mistake::LeaveJointEarly => t!("C_new is appended before C_joint is committed."),
        Mistake::PullPastBoundary => t!("A lagging node receives entries from after the end of its epoch."),
        Mistake::VoteAcrossEpochs => t!("Nodes vote for candidates from another epoch."),
        Mistake::AppendAcrossEpochs => t!("Nodes accept entries from leaders of another epoch."),
        Mistake::ResumeWithoutExchange => {
            t!("The merged cluster serves clients before its nodes have the data of the other clusters.")
        }
        Mistake::DecideAlone => {
            t!(
                "A prepared participant of a merge that does not hear the decision decides by itself, perhaps differently from the others."
            )
        }
        Mistake::TwoMergesAtOnce => {
            t!("A cluster votes yes on a second merge while the first one is undecided.")
        }
        Mistake::DropBoundaryEarly => {
            t!(
                "A node deletes what lagging nodes need as soon as it has crossed the epoch boundary itself, so they may never catch up."
            )
        }
        Mistake::ReadFromDeposedLeader => {
            t!(
                "A leader answers reads without checking that it is still the leader, so clients can read outdated data."
            )
        }
        Mistake::RetryWithoutSessions => {
            t!("If a client sends a command again, the command is applied twice.")
        }
        Mistake::CountEarlierMembership => {
            t!(
                "A node leaves the cluster, loses its log, and is added again. Then an old acknowledgement from it arrives, and the leader counts it."
            )
        }
        Mistake::KeepLeaseThroughPause => {
            t!(
                "A paused leader does not notice that time passes. After the pause, it still answers reads under its lease, although the other nodes may have elected another leader."
            )
        }
        Mistake::SnapshotsForHeartbeats
        | Mistake::ForgetPast
        | Mistake::FollowRemovedNode
        | Mistake::CompactWithoutFollowers => meaning_of_delay(mistake),
    }
}

/// The meaning of a mistake that only keeps somebody waiting.
fn meaning_of_delay(mistake: Mistake) -> &'static str {
    match mistake {
        Mistake::SnapshotsForHeartbeats => {
            t!(
                "A follower that needs a snapshot gets no heartbeats. If the snapshot takes longer than an election timeout, the follower starts elections, and the leader steps down again and again."
            )
        }
        Mistake::ForgetPast => {
            t!(
                "New members do not learn from which clusters theirs comes, and which merges it has aborted. When all older members are gone, other nodes wait forever."
            )
        }
        Mistake::FollowRemovedNode => {
            t!(
                "A node that has missed its removal returns with a higher term. The leader steps down, although this node is no longer a member."
            )
        }
        _ => {
            t!(
                "The leader deletes entries before slow followers have them. While clients write, such a follower gets one snapshot after the other."
            )
        }
    }
}

/// The rule that a mistake switches off, in a few words.
#[must_use]
pub fn missing_rule(mistake: impl Into<AnyMistake>) -> &'static str {
    match mistake.into() {
        AnyMistake::Listed(mistake) => listed_rule(mistake),
        AnyMistake::LeadInHigherTerm => t!("step down in a higher term"),
        _ => t!("refuse lower terms"),
    }
}

fn listed_rule(mistake: Mistake) -> &'static str {
    match mistake {
        Mistake::CommitOldTermByCounting => t!("count only entries of your own term"),
        Mistake::VoteForStaleLog => t!("no votes for an older log"),
        Mistake::ForgetVoteAtRestart => t!("remember your vote"),
        Mistake::ForgetLogAtRestart => t!("remember your log"),
        Mistake::MajorityOffByOne => t!("more than half must agree"),
        Mistake::ChangeBeforeCommitInTerm => t!("first commit, then change members"),
        Mistake::AddWithoutLargerQuorum => t!("add members in two steps"),
        Mistake::ElectSplitWithOldQuorum => t!("the AND in elections"),
        Mistake::ElectByAppendedSplitNew => t!("joint elections until N is committed"),
        Mistake::CommitJointWithOneSub => t!("a majority must have J"),
        Mistake::CarryTermAcrossBoundary => t!("start each epoch at term 0"),
        Mistake::LeaveJointEarly => t!("first commit J, then N"),
        Mistake::PullPastBoundary => t!("help only up to the end of the epoch"),
        Mistake::VoteAcrossEpochs => t!("no votes for other epochs"),
        Mistake::AppendAcrossEpochs => t!("no entries from other epochs"),
        Mistake::ResumeWithoutExchange => t!("first get all data, then answer"),
        Mistake::DecideAlone => t!("only the coordinator decides"),
        Mistake::TwoMergesAtOnce => t!("no other change after a promise"),
        Mistake::DropBoundaryEarly => t!("keep the data that others need"),
        Mistake::ReadFromDeposedLeader => t!("ask the others before a read"),
        Mistake::RetryWithoutSessions => t!("apply each write once"),
        Mistake::CountEarlierMembership => t!("forget answers of removed nodes"),
        Mistake::KeepLeaseThroughPause => t!("after a pause, ask the others"),
        Mistake::SnapshotsForHeartbeats => t!("heartbeats beside a snapshot"),
        Mistake::ForgetPast => t!("remember where a cluster comes from"),
        Mistake::FollowRemovedNode => t!("ignore the terms of removed nodes"),
        Mistake::CompactWithoutFollowers => t!("keep the entries that followers need"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn every_mistake_has_a_unique_title_and_meaning() {
        let titles: BTreeSet<_> = AnyMistake::all().map(mistake_title).collect();
        let meanings: BTreeSet<_> = AnyMistake::all().map(mistake_meaning).collect();
        assert_eq!((titles.len(), meanings.len()), (AnyMistake::all().count(), AnyMistake::all().count()));
        for wanted in [
            SentenceKind::Election,
            SentenceKind::Log,
            SentenceKind::Config,
            SentenceKind::Split,
            SentenceKind::Merge,
            SentenceKind::Client,
        ] {
            assert!(Mistake::ALL.into_iter().any(|mistake| subject(mistake) == wanted), "{wanted:?}");
        }
        for mistake in AnyMistake::all() {
            let first = mistake_title(mistake).split(' ').next().unwrap();
            assert!(first.ends_with("ing"), "“Deliberate mistakes: {}”", mistake_title(mistake));
            assert!(mistake_meaning(mistake).ends_with('.'), "{}", mistake_meaning(mistake));
            assert!(missing_rule(mistake).len() < 40, "{}", missing_rule(mistake));
        }
    }
}
