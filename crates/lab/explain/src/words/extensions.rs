//! Texts about Raft's extensions: Pre-Vote, leadership transfer, reads without log entries, and log
//! compaction.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::observation::{Observation, ReadGround, TransferFailure};
use recraft_protocol::types::NodeId;

use super::lists::{nodes, quorum};
use super::{Sentence, SentenceKind};

/// The sentence for an observation of this group.
pub(super) fn sentence(node: NodeId, observation: &Observation, names: &NodeNames) -> Sentence {
    match observation {
        Observation::AskedForPreVotes { quorum: need } => Sentence::minor(
            SentenceKind::Election,
            nodes([node]),
            t!(
                "{node} asks for pre-votes to see whether it could win an election; it needs {quorum}",
                node = names.of(node),
                quorum = quorum(need, names)
            ),
        ),
        Observation::PreVoteGranted { to } => Sentence::detail(
            SentenceKind::Election,
            nodes([node, *to]),
            t!(
                "{node} gives {to} a pre-vote: it has not heard from a leader lately, and {to}'s log is at least as up to date as its own",
                node = names.of(node),
                to = names.of(to)
            ),
        ),
        Observation::HeldBack { leader } => held_back(node, *leader, names),
        Observation::HandedOver { to } => Sentence::major(
            SentenceKind::Election,
            nodes([node, *to]),
            t!(
                "{node} tells {to} to start an election immediately: {to}'s log is complete",
                node = names.of(node),
                to = names.of(to)
            ),
        ),
        Observation::TransferGivenUp { to, why } => Sentence::major(
            SentenceKind::Election,
            nodes([node, *to]),
            match why {
                TransferFailure::TimedOut => {
                    t!(
                        "{node} stays leader: {to} did not take over within an election timeout",
                        node = names.of(node),
                        to = names.of(to)
                    )
                }
                TransferFailure::NotMember => {
                    t!(
                        "{node} stays leader: {to} is no longer a member, so it cannot take over",
                        node = names.of(node),
                        to = names.of(to)
                    )
                }
            },
        ),
        Observation::LeadershipConfirmed { index, how } => confirmed(node, *index, *how, names),
        Observation::Compacted { last, entries } => Sentence::minor(
            SentenceKind::Log,
            nodes([node]),
            t!(
                "{node} takes a snapshot, which replaces {entries} applied entries, up to entry {index}",
                node = names.of(node),
                entries,
                index = last.index
            ),
        ),
        Observation::ChunkReceived { from, last, items } => Sentence::detail(
            SentenceKind::Log,
            nodes([node, *from]),
            t!(
                "{node} has received {items} items of {from}'s snapshot at entry {index}",
                node = names.of(node),
                items,
                from = names.of(from),
                index = last.index
            ),
        ),
        Observation::BoundaryReleased { cluster } => Sentence::minor(
            SentenceKind::Log,
            nodes([node]),
            t!(
                "{node} deletes the old entries of {cluster}: every node has moved on, so they are no longer needed",
                node = names.of(node),
                cluster
            ),
        ),
        _ => unreachable!("not an observation of this group"),
    }
}

fn held_back(node: NodeId, leader: Option<NodeId>, names: &NodeNames) -> Sentence {
    let text = match leader {
        Some(leader) => t!(
            "{node} does not start an election: it has just heard from {leader}, which may still have a lease",
            node = names.of(node),
            leader = names.of(leader)
        ),
        None => t!(
            "{node} does not start an election: it has just heard from a leader, which may still have a lease",
            node = names.of(node)
        ),
    };
    Sentence::minor(SentenceKind::Election, nodes([node]), text)
}

fn confirmed(node: NodeId, index: u64, how: ReadGround, names: &NodeNames) -> Sentence {
    let why = match how {
        ReadGround::Round(round) => t!("a quorum responded to its heartbeat round {round}", round),
        ReadGround::Lease => t!("its lease is still valid").to_owned(),
    };
    Sentence::detail(
        SentenceKind::Client,
        nodes([node]),
        t!(
            "{node} is still the leader: {why}; it can answer reads as of entry {index}",
            node = names.of(node),
            why,
            index
        ),
    )
}
