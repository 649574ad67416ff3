//! The words of the rulebook's lines.

use recraft_checks::Property;
use recraft_i18n::t;
use recraft_rules::book::{Group, Harm, Line, Part};

use super::checks::meaning;
use super::settings::missing_rule;

/// Encloses the words of a line that its switch strikes out.
pub const STRUCK: &str = "~~";

/// The line itself. Names from the papers are in backticks, and [`STRUCK`] marks what the switch removes.
#[must_use]
pub fn text(line: Line) -> &'static str {
    match line {
        Line::KeepTerm => t!("`currentTerm` ~~survives a restart~~."),
        Line::KeepVote => t!("`votedFor` ~~survives a restart~~."),
        Line::KeepLog => t!("`log[]` ~~survives a restart~~."),
        Line::StepDown => t!("On seeing a higher term, adopt it ~~and become a follower~~."),
        Line::FreshVote => t!("~~Start each new term with `votedFor` empty.~~"),
        Line::OldTerm => t!("~~Refuse or ignore messages from a lower term.~~"),
        Line::Apply => t!("Apply entries in order, as far as `commitIndex`."),
        Line::OneVote => t!("~~Vote for at most one candidate per term.~~"),
        Line::LastTerm => t!("Refuse a log that is behind yours. ~~Compare `lastLogTerm` first.~~"),
        Line::LastIndex => t!("~~If the terms are equal, compare `lastLogIndex`.~~"),
        Line::PreviousEntry => t!("~~Refuse unless your entry at `prevLogIndex` has `prevLogTerm`.~~"),
        Line::DeleteConflicts => t!("~~From the first conflict on, delete your entries.~~"),
        Line::KeepMatches => t!("Add what you lack. ~~Without a conflict, delete nothing.~~"),
        Line::CommitLimit => t!("Follow `leaderCommit`, ~~but not past this message’s last entry~~."),
        Line::RandomTimeout => {
            t!("After a ~~random~~ timeout, start a new term, vote for yourself and ask for votes.")
        }
        Line::HearLeader => t!("~~Restart the timer when you hear from the leader.~~"),
        Line::WaitAfterVote => t!("~~Restart the timer when you grant a vote.~~"),
        Line::MajorityVotes => t!("Lead once you have ~~more than~~ half of the votes."),
        Line::GiveWay => t!("As a candidate, give way to a leader of your term."),
        Line::Heartbeats => t!("~~Send heartbeats when there is nothing else to send.~~"),
        Line::Answer => t!("Append each command. Answer once it is applied."),
        Line::StepBack => t!("Send entries from `nextIndex` on. ~~After a mismatch, step back.~~"),
        Line::MatchIndex => t!("Raise `matchIndex`, ~~but only to the end of the accepted message~~."),
        Line::MajorityCopies => t!("Commit an entry ~~once a majority has it~~."),
        Line::OwnTerm => t!("Count copies ~~only for entries of `currentTerm`~~."),
        Line::OneChange => t!("~~Wait until the previous change is committed~~ (P1)."),
        Line::CommitFirst => t!("~~First commit an entry of your own term~~ (P3)."),
        Line::LargerQuorum => t!(
            "Change many members at once, ~~with a quorum that overlaps every old one~~ (P2′). Then return to a majority."
        ),
        Line::JointCommit => t!("Commit `C_joint` ~~with a quorum of the whole cluster~~."),
        Line::JointElection => {
            t!("Once it has `C_joint`, a candidate needs a majority ~~of every subcluster~~.")
        }
        Line::JointFirst => t!("Append `C_new` ~~only after `C_joint` is committed~~."),
        Line::StayJoint => t!("~~Keep elections joint until `C_new` is committed.~~"),
        Line::OwnSide => {
            t!("Commit `C_new` with a majority of the leader’s subcluster. ~~Wait for no other nodes.~~")
        }
        Line::KeepPromise => t!("Promise by committing `C_TX`, ~~then start no other change~~."),
        Line::AllYes => t!("The coordinator decides ~~after a no, or once all have said yes~~."),
        Line::NeverAlone => t!("After promising, ask for the outcome. ~~Never decide alone.~~"),
        Line::AllSnapshots => t!("~~Collect every cluster’s snapshot before you lead or acknowledge.~~"),
        Line::TermZero => t!("Once `C_new` is committed, enter the next epoch ~~at term 0~~."),
        Line::EpochVotes => t!("~~Refuse candidates from other epochs.~~"),
        Line::EpochEntries => t!("~~Refuse entries from other epochs.~~"),
        Line::PullLimit => t!("If you are behind, pull committed entries, ~~but only up to `C_new`~~."),
        Line::ApplyOnce => t!("~~Apply a repeated command only once.~~"),
        Line::ConfirmRead => t!("~~Before you answer a read, confirm that you are still the leader.~~"),
        Line::EndLease => t!("~~After a pause of your process, give up your lease.~~"),
        Line::KeepEntries => t!("Compact the log, ~~but keep the entries that followers still need~~."),
        Line::SnapshotHeartbeats => t!("~~Keep sending heartbeats while a snapshot is on its way.~~"),
        Line::IgnoreRemoved => t!("~~Ignore the term of a node that was removed.~~"),
        Line::FreshMember => t!("~~Do not count what a node acknowledged before it left.~~"),
        Line::KeepBoundary => t!("~~Keep an old epoch’s entries until all its members have left it.~~"),
        Line::RememberPast => t!("~~Tell new members which clusters their cluster came from.~~"),
    }
}

/// The line without any marks.
#[must_use]
pub fn plain_text(line: Line) -> String {
    text(line).replace(STRUCK, "").replace('`', "")
}

/// What happens without the line, as a sentence. `None` if the lab has not tried it.
#[must_use]
pub fn result(line: Line) -> Option<String> {
    let result = match line {
        Line::KeepTerm
        | Line::KeepLog
        | Line::LastIndex
        | Line::KeepMatches
        | Line::MatchIndex
        | Line::MajorityCopies
        | Line::EpochEntries => t!("a confirmed write is lost"),
        Line::KeepVote
        | Line::StepDown
        | Line::OneVote
        | Line::MajorityVotes
        | Line::TermZero
        | Line::EpochVotes => t!("two leaders in one term"),
        Line::FreshVote => t!("no leader after a crash"),
        Line::OldTerm | Line::LastTerm | Line::OwnTerm | Line::StayJoint => t!("a committed write is lost"),
        Line::Apply => t!("the store would never change"),
        Line::PreviousEntry | Line::DeleteConflicts | Line::CommitLimit | Line::PullLimit => {
            t!("nodes apply different entries")
        }
        Line::RandomTimeout => t!("no leader if the timers start together"),
        Line::HearLeader | Line::SnapshotHeartbeats => t!("leaders never last"),
        Line::WaitAfterVote | Line::IgnoreRemoved => t!("an extra election, but nothing breaks"),
        Line::Heartbeats => t!("idle leaders never last"),
        Line::Answer => t!("the leader would do nothing"),
        Line::StepBack => t!("a follower never catches up"),
        Line::KeepEntries => t!("a follower never catches up while writes continue"),
        Line::OneChange | Line::CommitFirst | Line::LargerQuorum => t!("a committed change is lost"),
        Line::JointCommit | Line::JointElection | Line::JointFirst => t!("a leader misses the split"),
        Line::OwnSide => t!("a partition stalls the split"),
        Line::KeepPromise => t!("two clusters own the same keys"),
        Line::AllYes => t!("a merge of three clusters aborts"),
        Line::NeverAlone => t!("one cluster merges, and one aborts"),
        Line::AllSnapshots => t!("confirmed writes are lost"),
        Line::FreshMember => t!("a committed entry has only one copy"),
        Line::ApplyOnce => t!("a write takes effect twice"),
        Line::ConfirmRead | Line::EndLease => t!("a client reads an old value"),
        Line::KeepBoundary | Line::RememberPast => t!("a lagging node never catches up"),
        Line::GiveWay => return None,
    };
    Some(t!("Without it: {result}.", result))
}

/// The line in a few words, for the corner of the stage.
#[must_use]
pub fn short_name(line: Line) -> &'static str {
    match line {
        Line::KeepTerm => t!("remember your term"),
        Line::FreshVote => t!("a new vote in each term"),
        Line::OneVote => t!("one vote per term"),
        Line::LastTerm => t!("compare the last terms"),
        Line::LastIndex => t!("compare the lengths of the logs"),
        Line::PreviousEntry => t!("check the previous entry"),
        Line::DeleteConflicts => t!("delete conflicting entries"),
        Line::KeepMatches => t!("keep matching entries"),
        Line::CommitLimit => t!("commit only checked entries"),
        Line::RandomTimeout => t!("random timeouts"),
        Line::HearLeader => t!("a leader restarts your timer"),
        Line::WaitAfterVote => t!("wait after a vote"),
        Line::MajorityVotes => t!("win with more than half"),
        Line::Heartbeats => t!("send heartbeats"),
        Line::StepBack => t!("step back after a mismatch"),
        Line::MatchIndex => t!("count only checked entries"),
        Line::MajorityCopies => t!("commit with a majority"),
        Line::OneChange => t!("one change at a time"),
        Line::OwnSide => t!("one subcluster commits N"),
        Line::AllYes => t!("wait for every answer"),
        _ => line.mistake().map_or_default(missing_rule),
    }
}

/// Where the line differs from the papers, or what its run does not show.
#[must_use]
pub fn caveat(line: Line) -> Option<&'static str> {
    Some(match line {
        Line::CommitLimit => t!("The harm needs a message that carries only some of the missing entries."),
        Line::OwnTerm => {
            t!("The harm needs a message that carries the old entry without the leader’s no-op entry.")
        }
        Line::RandomTimeout => t!(
            "This comes from §5.2 of the Raft paper, not from its Figure 2. The run starts all timers at the same moment."
        ),
        Line::HearLeader => t!(
            "In the lab, a candidate or leader that steps down also restarts its timer. Figure 2 of the Raft paper does not ask for this."
        ),
        Line::WaitAfterVote => t!(
            "The run needs specially chosen timers to show any difference. In the lab, stepping down also restarts the timer."
        ),
        Line::GiveWay => t!("The lab has no switch for this line."),
        Line::LargerQuorum => t!("The switch affects only additions, not removals."),
        Line::StayJoint => t!(
            "This is the lab’s own choice. The authors’ early pseudo-code lets each subcluster elect alone once it has C_new."
        ),
        Line::AllYes => t!("The lab cannot merge without every yes, so an early decision can only abort."),
        Line::AllSnapshots => t!(
            "When a merged cluster resumes is the lab’s own choice. Without this line, a node loads no snapshot, not even its own."
        ),
        Line::TermZero => t!(
            "Term 0 is the lab’s own choice. The authors’ etcd fork keeps the term. Here, the harm arises because only the leader keeps it."
        ),
        Line::EpochVotes => t!("The harm arises because a node cannot record a vote for another epoch."),
        Line::EpochEntries => t!(
            "This is the lab’s own choice. The harm arises because the lab’s nodes delete everything after C_new when they enter an epoch."
        ),
        Line::JointCommit => t!("The authors’ etcd fork needs a majority of every subcluster instead."),
        Line::EndLease => t!("The lab’s leaders time their leases in heartbeats, not by a clock."),
        Line::SnapshotHeartbeats => {
            t!("The harm needs a snapshot that takes longer than an election timeout.")
        }
        Line::IgnoreRemoved => {
            t!("The switch affects only replies. A removed node’s vote requests are still refused.")
        }
        Line::FreshMember => {
            t!("The harm needs a node that loses its log in between, here by joining another cluster.")
        }
        _ => return None,
    })
}

/// The file of the project that implements a line for which readers cannot edit a function.
#[must_use]
pub const fn source_file(line: Line) -> &'static str {
    match line {
        Line::StepDown | Line::RandomTimeout => "crates/protocol/src/node/election.rs",
        Line::OldTerm | Line::IgnoreRemoved => "crates/protocol/src/node/dispatch.rs",
        Line::Apply => "crates/protocol/src/node/commit.rs",
        Line::GiveWay => "crates/protocol/src/node/append.rs",
        Line::Heartbeats | Line::Answer | Line::FreshMember => "crates/protocol/src/node/replication.rs",
        Line::JointFirst | Line::KeepPromise => "crates/protocol/src/node/reconfigure.rs",
        Line::TermZero | Line::KeepBoundary => "crates/protocol/src/node/boundary.rs",
        Line::EpochVotes | Line::EpochEntries => "crates/protocol/src/node/across.rs",
        Line::KeepEntries => "crates/protocol/src/node/compaction.rs",
        Line::SnapshotHeartbeats => "crates/protocol/src/node/send_snapshot.rs",
        Line::RememberPast => "crates/protocol/src/node/catch_up.rs",
        _ => "crates/protocol/src/node/mod.rs",
    }
}

/// Whether the line includes a choice that the ReCraft paper does not make.
#[must_use]
pub const fn is_own_choice(line: Line) -> bool {
    matches!(line, Line::StayJoint | Line::AllSnapshots | Line::TermZero | Line::EpochEntries)
}

/// What a safety property demands, in fewer words than its definition.
#[must_use]
pub fn demand(property: Property) -> &'static str {
    match property {
        Property::ElectionSafety => t!("A term must never have two leaders."),
        Property::LeaderCompleteness => t!("A new leader must have every committed entry."),
        Property::StateMachineSafety => t!("All nodes must apply the same entry at each index."),
        Property::CommittedOnQuorum => t!("Enough nodes must have each committed entry."),
        Property::RangeOwnership => t!("Each key must belong to only one cluster."),
        Property::TwoPhaseAgreement => t!("All clusters must agree on the outcome of a merge."),
        Property::NothingLost => t!("A confirmed write must never be lost."),
        Property::ExactlyOnce => t!("A command must take effect only once."),
        Property::Linearizability => t!("A read must see every write that was confirmed before it."),
        _ => meaning(property),
    }
}

/// What a run without a violation costs. `None` for a violation, which the checks describe.
#[must_use]
pub fn cost(harm: Harm) -> Option<&'static str> {
    match harm {
        Harm::Safety => None,
        Harm::Progress => Some(t!("This run stays safe. The line is needed to make progress.")),
        Harm::Time => Some(t!("This run stays safe. The line only saves time.")),
    }
}

#[must_use]
pub fn part_name(part: Part) -> &'static str {
    match part {
        Part::Raft => "Raft",
        Part::Recraft => "ReCraft",
        Part::More => t!(in "rules": "More"),
    }
}

/// The heading of a group, and a few words after it.
#[must_use]
pub fn group_title(group: Group) -> (&'static str, Option<&'static str>) {
    match group {
        Group::OnDisk => (t!("On disk"), None),
        Group::EveryNode => (t!("Every node"), None),
        Group::RequestVote => ("RequestVote", Some(t!("the voter"))),
        Group::AppendEntries => ("AppendEntries", Some(t!("the follower"))),
        Group::Followers => (t!("Followers and candidates"), None),
        Group::Leader => (t!(in "rules": "The leader"), None),
        Group::BeforeChange => (t!("Before any change"), None),
        Group::Membership => (t!(in "rules": "Membership"), None),
        Group::Split => (t!(in "rules": "Split"), Some(t!("one cluster becomes several"))),
        Group::Merge => (t!(in "rules": "Merge"), Some(t!("several become one"))),
        Group::Epochs => (t!(in "rules": "Epochs"), Some(t!("one for each split or merge"))),
        Group::Clients => (t!(in "rules": "Clients"), None),
        Group::Snapshots => (t!(in "rules": "Snapshots"), None),
        Group::Lagging => (t!("Removed and lagging nodes"), None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_switch_strikes_out_words_in_every_language() {
        for language in ["en", "es", "zh"] {
            if language != "en" {
                recraft_translations::speak(language).unwrap();
            }
            for line in Line::ALL {
                let marks = if line.has_switch() { 2 } else { 0 };
                assert_eq!(text(line).matches(STRUCK).count(), marks, "{}", text(line));
                assert_eq!(!short_name(line).is_empty(), line.has_switch(), "{line:?}");
                assert!(result(line).is_some() || caveat(line).is_some(), "{line:?} needs a reason");
                assert!(!is_own_choice(line) || caveat(line).is_some(), "{line:?}");
            }
        }
    }
}
