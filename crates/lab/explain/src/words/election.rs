//! Texts about elections: candidates, votes and leaders.

use recraft_i18n::punctuation::signs;
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::observation::{Leadership, Observation, StepDown};
use recraft_protocol::quorum::Quorum;
use recraft_protocol::types::{EpochTerm, NodeId, NodeSet};
use recraft_sim::ballot::SplitVote;

use super::lists::{all_of, nodes, quorum, still_asked, time};
use super::refusals::vote_refusal;
use super::{Importance, Sentence, SentenceKind};

/// The sentence for an observation of this group.
pub(super) fn sentence(node: NodeId, observation: &Observation, names: &NodeNames) -> Sentence {
    match observation {
        Observation::StoodForElection { at, quorum: need } => Sentence::major(
            SentenceKind::Election,
            nodes([node]),
            t!(
                "{node} starts an election for {time}: its election timer ran out; it needs votes from {quorum}",
                node = names.of(node),
                time = time(*at),
                quorum = quorum(need, names)
            ),
        ),
        Observation::VoteGranted { to, at } => Sentence::minor(
            SentenceKind::Election,
            nodes([node, *to]),
            t!(
                "{node} votes for {to} in {time}: it has not voted in this term yet, and {to}'s log is at least as up to date as its own",
                node = names.of(node),
                to = names.of(to),
                time = time(*at)
            ),
        ),
        Observation::VoteRefused { to, reason } => Sentence::minor(
            SentenceKind::Election,
            nodes([node, *to]),
            t!(
                "{node} refuses to vote for {to}: {reason}",
                node = names.of(node),
                to = names.of(to),
                reason = vote_refusal(reason, node, *to, names)
            ),
        ),
        Observation::VoteReceived { from, votes, quorum } => received(node, *from, votes, quorum, names),
        Observation::BecameLeader { at, how } => leads(node, *at, how, names),
        Observation::SteppedDown { led, reason } => stepped_down(node, *led, reason, names),
        Observation::TermRaised { to, because_of } => Sentence::detail(
            SentenceKind::Election,
            nodes([node, *because_of]),
            t!(
                "{node} moves to {time}: it received a message with that term from {because_of}",
                node = names.of(node),
                time = time(*to),
                because_of = names.of(because_of)
            ),
        ),
        _ => unreachable!("not an observation of this group"),
    }
}

/// The sentence for a split vote.
pub(super) fn split_vote(vote: &SplitVote, names: &NodeNames) -> Sentence {
    let got = |(candidate, votes): &(NodeId, NodeSet)| {
        tn!(
            votes.len(),
            "{candidate} has {count} vote",
            "{candidate} has {count} votes",
            candidate = names.of(candidate)
        )
    };
    let text = t!(
        "Split vote in {time}: {votes}, and no candidate has enough",
        time = time(vote.at),
        votes = vote.votes.iter().map(got).collect::<Vec<_>>().join(signs().comma)
    );
    let candidates = vote.votes.iter().map(|(candidate, _)| *candidate);
    Sentence::major(SentenceKind::Election, candidates.collect(), text).of(vote.cluster)
}

fn received(node: NodeId, from: NodeId, votes: &NodeSet, quorum: &Quorum, names: &NodeNames) -> Sentence {
    let text = match quorum.missing(votes) {
        0 => t!(
            "{node} gets the vote of {from}: with votes from {votes}, it has enough",
            node = names.of(node),
            from = names.of(from),
            votes = all_of(names.each(votes.iter()))
        ),
        more => t!(
            "{node} gets the vote of {from}; {more} more needed (no vote yet from {still_asked})",
            node = names.of(node),
            from = names.of(from),
            more,
            still_asked = all_of(names.each(still_asked(quorum, votes).iter()))
        ),
    };
    Sentence::minor(SentenceKind::Election, nodes([node, from]), text)
}

fn leads(node: NodeId, at: EpochTerm, how: &Leadership, names: &NodeNames) -> Sentence {
    match how {
        Leadership::Elected { votes } => {
            let mut involved = vec![node];
            involved.extend(votes.iter().filter(|&voter| voter != node));
            let text = t!(
                "{node} becomes leader in {time}: votes from {votes}",
                node = names.of(node),
                time = time(at),
                votes = all_of(names.each(votes.iter()))
            );
            Sentence::major(SentenceKind::Election, involved, text)
        }
        Leadership::CarriedAcross { boundary } => Sentence::major(
            SentenceKind::Split,
            nodes([node]),
            t!(
                "{node} stays leader in epoch {epoch} without an election: it appended C_new (entry {index}) itself and was still the leader when that entry committed",
                node = names.of(node),
                epoch = at.epoch,
                index = boundary.index
            ),
        ),
    }
}

fn stepped_down(node: NodeId, led: bool, reason: &StepDown, names: &NodeNames) -> Sentence {
    let (others, text) = match reason {
        StepDown::HigherTerm { from, at } => (
            Some(*from),
            t!(
                "{node} steps down: {from} is in a later term, {time}",
                node = names.of(node),
                from = names.of(from),
                time = time(*at)
            ),
        ),
        StepDown::LeaderSeen { leader } => (
            Some(*leader),
            t!(
                "{node} becomes a follower again: {leader} is the leader in this term",
                node = names.of(node),
                leader = names.of(leader)
            ),
        ),
        StepDown::EpochEnded if !led => {
            (None, t!("{node} gives up its election: its epoch has ended", node = names.of(node)))
        }
        StepDown::EpochEnded => {
            (None, t!("{node} is no longer the leader: its epoch has ended", node = names.of(node)))
        }
        StepDown::LaterEpochSeen { from, at } => (
            Some(*from),
            t!(
                "{node} steps down: {from} is already in epoch {epoch}; {node} pulls the entries that it missed",
                node = names.of(node),
                from = names.of(from),
                epoch = at.epoch
            ),
        ),
        StepDown::QuorumLost => (
            None,
            t!(
                "{node} steps down: it has not heard from a quorum for an election timeout",
                node = names.of(node)
            ),
        ),
        StepDown::Removed => {
            (None, t!("{node} steps down: its own removal is committed", node = names.of(node)))
        }
    };
    let mut involved = vec![node];
    involved.extend(others);
    // A split or a merge has its own events, so this event is less important.
    let is_step = led && !matches!(reason, StepDown::EpochEnded);
    let importance = if is_step { Importance::Major } else { Importance::Minor };
    Sentence::new(SentenceKind::Election, importance, involved, text)
}
