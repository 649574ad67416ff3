//! Error messages about the setup of a scenario.

use recraft_logs::{Contradiction, Election, NotLeader};
use recraft_protocol::quorum::{Count, Quorum};
use recraft_protocol::types::NodeId;
use recraft_sim::command::CommandError;
use recraft_sim::setup::SetupError;
use recraft_sim::stage::{STAGED_ENTRIES_MAX, StageFault};
use recraft_telling::chances::Chance;
use recraft_telling::words::outside::command_error;
use recraft_words::t;

/// Why a run cannot start with this setup.
#[must_use]
pub fn setup_error(error: &SetupError) -> String {
    match error {
        SetupError::NoNodes => t!("there are no nodes; add a line such as `nodes 5`").into(),
        SetupError::TooManyNodes { limit } => command_error(&CommandError::TooManyNodes { limit: *limit }),
        SetupError::NamedTwice(node) => {
            t!("{node} is listed twice; a node belongs to one cluster, or is spare", node)
        }
        SetupError::ClusterNamedTwice(cluster) => t!("cluster {cluster} is defined twice", cluster),
        SetupError::EmptyCluster(cluster) => t!("{cluster} has no members or no keys", cluster),
        SetupError::RangesOverlap(one, other) => {
            t!(
                "{one} and {other} own the same keys; give each its own, for example `with keys up to m` and `with keys from m`",
                one,
                other
            )
        }
        SetupError::BadTiming(what) => command_error(&CommandError::BadTiming(*what)),
        SetupError::Stage { node, fault } => stage_fault(*node, fault),
    }
}

/// Why a line of a scenario cannot be carried out. A text cannot select anything, so it gets no such advice.
pub(crate) fn line_error(error: &CommandError) -> String {
    let words = command_error(error);
    let advises_to_select = matches!(
        error,
        CommandError::UnknownNode(_) | CommandError::UnknownCluster(_) | CommandError::UnknownFlight(_)
    );
    match words.split_once(';') {
        Some((fact, _advice)) if advises_to_select => fact.to_owned(),
        _ => words,
    }
}

fn stage_fault(node: NodeId, fault: &StageFault) -> String {
    match fault {
        StageFault::NotMember => t!("{node} does not belong to any cluster, so it has no log", node),
        StageFault::VoteForStranger(vote) => {
            t!("{node} cannot have voted for {vote}, which is not in its cluster", node, vote)
        }
        StageFault::LogTooLong => {
            t!("{node}'s log has more than {limit} entries", node, limit = STAGED_ENTRIES_MAX)
        }
        StageFault::Contradiction(why) => contradiction(node, why),
    }
}

fn contradiction(node: NodeId, why: &Contradiction) -> String {
    match why {
        Contradiction::TermFalls(1) => t!("{node}'s log: the first term must be 1, not 0", node),
        Contradiction::TermFalls(index) => {
            t!("{node}'s log: entry {index} has a lower term than the one before it", node, index)
        }
        Contradiction::TermBehindLog(term) => {
            t!("{node} must have reached term {term}: its log has an entry of that term", node, term)
        }
        Contradiction::CommitBeyondLog(index) => {
            t!("{node} cannot have committed entry {index}: its log is shorter", node, index)
        }
        Contradiction::LogsDiverge { other, at } => t!(
            "the logs of {node} and {other} cannot differ at entry {at}, because this entry or a later one has the same index and term in both",
            node,
            other,
            at
        ),
        Contradiction::CommittedDiffer { other, at } => {
            t!("{node} and {other} have committed different entries at index {at}", node, other, at)
        }
        Contradiction::NotLeader { term, why } => {
            t!("{node} cannot be the leader of term {term}. {why}", node, term, why = not_leader(node, why))
        }
    }
}

/// Whole sentences.
fn not_leader(node: NodeId, why: &NotLeader) -> String {
    match why {
        NotLeader::TermZero => t!("The first election starts term 1.").into(),
        NotLeader::Rival(other) => t!("{other} starts as leader, too.", other),
        NotLeader::LacksOwn { other, at } => {
            t!(
                "Entry {at} of {other} has this term or a later one, but {node} does not have it.",
                at,
                other,
                node
            )
        }
        NotLeader::LacksCommitted { other, at } => {
            t!("{other} has committed entry {at}, but {node} does not have it.", other, at, node)
        }
        NotLeader::NoMajority(election) => {
            let Election { votes, later, longer, members } = (**election).clone();
            Chance { candidate: node, votes, later, longer, quorum: Quorum(vec![Count::majority(&members)]) }
                .account()
        }
    }
}
