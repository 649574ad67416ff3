//! The reasons for refused votes, entries and requests, and for aborted merges. Each text comes after a
//! colon.
//!
//! A reason describes the message, not its sender, which may have moved on to a later term or epoch since it sent it.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::config::AbortReason;
use recraft_protocol::io::Refusal;
use recraft_protocol::message::{AppendRefusal, VoteRefusal};
use recraft_protocol::types::{LogId, NodeId};

use super::lists::time;

/// Why a vote for `candidate` was refused.
#[must_use]
pub fn vote_refusal(reason: &VoteRefusal, voter: NodeId, candidate: NodeId, names: &NodeNames) -> String {
    match reason {
        VoteRefusal::StaleTerm => t!("the request is from an older term").to_owned(),
        VoteRefusal::AlreadyVoted { voted_for } => {
            t!("it has already voted for {voted_for} in this term", voted_for = names.of(voted_for))
        }
        VoteRefusal::LogBehind { mine, theirs } => more_up_to_date(*mine, *theirs),
        VoteRefusal::LeaderAlive { leader } if *leader == Some(voter) => {
            t!("it is the leader itself").to_owned()
        }
        VoteRefusal::LeaderAlive { leader: Some(leader) } => {
            t!("it has just heard from {leader}, the leader", leader = names.of(leader))
        }
        VoteRefusal::LeaderAlive { leader: None } => t!("it has just heard from a leader").to_owned(),
        VoteRefusal::LowerEpoch => t!("the request is from an epoch that has ended").to_owned(),
        VoteRefusal::ChangedRule => t!("its changed rule says no").to_owned(),
        VoteRefusal::HigherEpoch { mine } => {
            t!(
                "nodes do not vote across epochs; it is still in epoch {mine} itself and pulls the entries that it missed",
                mine
            )
        }
        VoteRefusal::Removed { by } => {
            t!(
                "a committed configuration (entry {index}) no longer includes {candidate}",
                index = by.index,
                candidate = names.of(candidate)
            )
        }
    }
}

fn more_up_to_date(mine: LogId, theirs: LogId) -> String {
    if mine.at == theirs.at {
        t!(
            "its own log is longer (last index {mine}, not {theirs})",
            mine = mine.index,
            theirs = theirs.index
        )
    } else if mine.at.epoch == theirs.at.epoch {
        t!(
            "its own log is newer (last term {mine}, not {theirs})",
            mine = mine.at.term,
            theirs = theirs.at.term
        )
    } else {
        t!(
            "its own log is newer (last entry from {mine}, not {theirs})",
            mine = time(mine.at),
            theirs = time(theirs.at)
        )
    }
}

/// Why entries of `leader` were refused.
#[must_use]
pub fn append_refusal(reason: &AppendRefusal, leader: NodeId, names: &NodeNames) -> String {
    match reason {
        AppendRefusal::StaleTerm => t!("they were sent in an older term").to_owned(),
        AppendRefusal::LowerEpoch => t!("they were sent in an epoch that has ended").to_owned(),
        AppendRefusal::HigherEpoch { mine } => {
            t!(
                "it is still in epoch {mine} and does not accept entries from another epoch; it pulls the entries that it missed",
                mine
            )
        }
        AppendRefusal::Mismatch { at, try_after } => {
            t!(
                "its log does not contain {leader}'s entry {at}; {leader} should try again after entry {try_after}",
                leader = names.of(leader),
                at,
                try_after
            )
        }
        AppendRefusal::MissingParts { held, of } => {
            t!(
                "it has {held} of {of} merge snapshots, and cannot acknowledge entries until it has all of them",
                held,
                of
            )
        }
        AppendRefusal::NeedsSnapshot => t!("it needs a snapshot first").to_owned(),
    }
}

/// Why the leader refused a reconfiguration, and what the user can do. The text names the precondition that
/// is not met (P1, P2', P3).
#[must_use]
pub fn refusal(reason: &Refusal, names: &NodeNames) -> String {
    match reason {
        Refusal::NotLeader { leader: Some(leader) } => {
            t!("it is not the leader; ask {leader}", leader = names.of(leader))
        }
        Refusal::NotLeader { leader: None } => {
            t!("it is not the leader, and does not know one; wait for an election").to_owned()
        }
        Refusal::UncommittedConfiguration { index } => {
            t!("P1: the configuration in entry {index} is not committed yet; wait until it is", index)
        }
        Refusal::ReconfigurationInProgress => {
            t!("P1: another reconfiguration is in progress; wait until it has finished").to_owned()
        }
        Refusal::MergeInProgress { txid } => {
            t!("P1: merge {txid} is in progress; wait until it has finished, or cancel it", txid)
        }
        Refusal::NothingCommittedInTerm => {
            t!("P3: the leader has not committed an entry in its own term yet; try again in a moment")
                .to_owned()
        }
        Refusal::TooManyRemoved { removed, quorum } => t!(
            "P2': if you remove {removed} nodes at once, an old quorum of {quorum} and a new quorum might not overlap; remove at most {limit} at a time",
            removed,
            quorum,
            limit = quorum.saturating_sub(1)
        ),
        Refusal::NobodyHeardFrom(cluster) => t!(
            "the leader has not heard from any member of {cluster} in this term, so {cluster} might start with no node that has the data; restart or reconnect one",
            cluster
        ),
        Refusal::NoChange => t!("nothing would change").to_owned(),
        Refusal::AlreadyMember(node) => t!("{node} is already a member", node = names.of(node)),
        Refusal::NotMember(node) => t!("{node} is not a member", node = names.of(node)),
        Refusal::NoMembersLeft => t!("no members would be left").to_owned(),
        Refusal::TooFewSubClusters => t!("a split needs at least two subclusters").to_owned(),
        Refusal::EmptySubCluster(cluster) => t!("{cluster} would have no members or no keys", cluster),
        Refusal::InTwoSubClusters(node) => {
            t!(
                "{node} is in two subclusters; unlike a split in TiKV, ReCraft's split gives each node to only one",
                node = names.of(node)
            )
        }
        Refusal::InNoSubCluster(node) => {
            t!("{node} is not in any subcluster; assign it to one", node = names.of(node))
        }
        Refusal::RangesDoNotPartition => {
            t!("together, the subclusters must own every key of the cluster exactly once").to_owned()
        }
        Refusal::BadParticipants => {
            t!("a merge needs at least one other cluster, and each cluster can be named only once").to_owned()
        }
        Refusal::RangesOverlap(cluster) => {
            t!("{cluster} owns some of the same keys as another cluster", cluster)
        }
        Refusal::WrongCluster { actual: Some(actual) } => t!("it now belongs to {actual}", actual),
        Refusal::WrongCluster { actual: None } => t!("it does not belong to any cluster").to_owned(),
        Refusal::WrongEpoch { actual } => {
            t!("the cluster is now in epoch {actual}; request the merge again", actual)
        }
        Refusal::TransactionOver(txid) => t!("{txid} has already been decided", txid),
        Refusal::UnknownTransaction(txid) => t!("it does not know {txid}", txid),
        Refusal::ChangedRule => t!("its changed rule says no").to_owned(),
        Refusal::SwitchedOff => t!("this extension is switched off; switch it on first").to_owned(),
        Refusal::TransferInProgress { to } => {
            t!("it is transferring leadership to {to}; wait until that has finished", to = names.of(to))
        }
        Refusal::HasLearners(learners) => {
            t!(
                "learners cannot take part in a split or a merge; remove {learners} or make them members first",
                learners = names.list(learners)
            )
        }
        Refusal::NotLearner(node) => t!("{node} is not a learner", node = names.of(node)),
    }
}

/// Why a merge was aborted.
#[must_use]
pub fn abort_reason(reason: &AbortReason, names: &NodeNames) -> String {
    match reason {
        AbortReason::VotedNo(cluster) => t!("{cluster} voted no", cluster),
        AbortReason::Cancelled => t!("it was cancelled before it was decided").to_owned(),
        AbortReason::UnknownMember(node) => {
            t!("{node} is not a member of any of these clusters", node = names.of(node))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use recraft_i18n::NUMBERS;
    use recraft_protocol::types::EpochTerm;

    #[test]
    fn a_refused_vote_explains_how_the_logs_differ() {
        let id = |term, index| LogId { at: EpochTerm::new(0, term), index };
        let refusal = |mine, theirs| {
            vote_refusal(&VoteRefusal::LogBehind { mine, theirs }, NodeId(1), NodeId(4), NUMBERS)
        };
        assert_eq!(refusal(id(2, 7), id(2, 5)), "its own log is longer (last index 7, not 5)");
        assert_eq!(refusal(id(3, 4), id(2, 9)), "its own log is newer (last term 3, not 2)");
    }

    #[test]
    fn a_refused_removal_names_the_rule_and_the_limit() {
        let text = refusal(&Refusal::TooManyRemoved { removed: 3, quorum: 3 }, NUMBERS);
        assert!(text.starts_with("P2'") && text.ends_with("remove at most 2 at a time"), "{text}");
    }
}
