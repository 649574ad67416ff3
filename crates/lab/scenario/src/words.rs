//! Error messages about the setup of a scenario.

use recraft_explain::chances::Prospect;
use recraft_explain::words::outside::command_error;
use recraft_explain::words::past::log_at_election;
use recraft_i18n::node_names::{BadName, NODE_NAME_MAX, NameFault};
use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::{NUMBERS, t};
use recraft_log_solver::{Contradiction, Election, NotLeader};
use recraft_protocol::quorum::{Count, Quorum};
use recraft_protocol::types::NodeId;
use recraft_sim::command::CommandError;
use recraft_sim::setup::SetupError;
use recraft_sim::stage::{STAGED_ENTRIES_MAX, StageFault};

/// Why a run cannot start with this setup.
#[must_use]
pub fn setup_error(error: &SetupError) -> String {
    match error {
        SetupError::NoNodes => t!("there are no nodes; add a line such as `nodes 5`").into(),
        SetupError::TooManyNodes { limit } => {
            command_error(&CommandError::TooManyNodes { limit: *limit }, NUMBERS)
        }
        SetupError::NamedTwice(node) => {
            t!("{node} is listed twice; a node belongs to one cluster, or is spare", node = NUMBERS.of(node))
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
        SetupError::BadTiming(what) => command_error(&CommandError::BadTiming(*what), NUMBERS),
        SetupError::Stage { node, fault } => stage_fault(*node, fault),
        SetupError::BadName(bad) => bad_name(bad),
    }
}

pub(crate) fn bad_name(bad: &BadName) -> String {
    let node = NUMBERS.of(bad.node);
    match &bad.fault {
        NameFault::Length => t!("a name must have 1 to {limit} characters", limit = NODE_NAME_MAX),
        NameFault::ControlCharacter => {
            t!("a name cannot have a line break or another control character").into()
        }
        NameFault::Second => t!("{node} already has a name", node),
        NameFault::Taken { other, name } => {
            t!("{other} and {node} cannot both have the name `{name}`", other = NUMBERS.of(other), node, name)
        }
        NameFault::NumberOf(other) => {
            t!(
                "{node} can have the name `{other}` only if {other} gets another name",
                node,
                other = NUMBERS.of(other)
            )
        }
    }
}

/// Why a line of a scenario cannot be carried out. A text cannot select anything, so it gets no such advice.
pub(crate) fn line_error(error: &CommandError) -> String {
    let words = command_error(error, NUMBERS);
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
        StageFault::NotMember => {
            t!("{node} does not belong to any cluster, so it has no log", node = NUMBERS.of(node))
        }
        StageFault::VoteForStranger(vote) => {
            t!(
                "{node} cannot have voted for {vote}, which is not in its cluster",
                node = NUMBERS.of(node),
                vote = NUMBERS.of(vote)
            )
        }
        StageFault::LogTooLong => {
            t!(
                "{node}'s log has more than {limit} entries",
                node = NUMBERS.of(node),
                limit = STAGED_ENTRIES_MAX
            )
        }
        StageFault::Contradiction(why) => contradiction(node, why),
    }
}

fn contradiction(node: NodeId, why: &Contradiction) -> String {
    match why {
        Contradiction::TermFalls(1) => {
            t!("{node}'s log: the first term must be 1, not 0", node = NUMBERS.of(node))
        }
        Contradiction::TermFalls(index) => {
            t!(
                "{node}'s log: entry {index} has a lower term than the one before it",
                node = NUMBERS.of(node),
                index
            )
        }
        Contradiction::TermBehindLog(term) => {
            t!(
                "{node} must have reached term {term}: its log has an entry of that term",
                node = NUMBERS.of(node),
                term
            )
        }
        Contradiction::CommitBeyondLog(index) => {
            t!(
                "{node} cannot have committed entry {index}: its log is shorter",
                node = NUMBERS.of(node),
                index
            )
        }
        Contradiction::LogsDiverge { other, at } => t!(
            "the logs of {node} and {other} cannot differ at entry {at}, because this entry or a later one has the same index and term in both",
            node = NUMBERS.of(node),
            other = NUMBERS.of(other),
            at
        ),
        Contradiction::CommittedDiffer { other, at } => {
            t!(
                "{node} and {other} have committed different entries at index {at}",
                node = NUMBERS.of(node),
                other = NUMBERS.of(other),
                at
            )
        }
        Contradiction::NotLeader { term, why } => {
            t!(
                "{node} cannot be the leader of term {term}. {why}",
                node = NUMBERS.of(node),
                term,
                why = not_leader(node, why)
            )
        }
    }
}

/// Whole sentences.
fn not_leader(node: NodeId, why: &NotLeader) -> String {
    match why {
        NotLeader::TermZero => t!("The first election starts term 1.").into(),
        NotLeader::Rival(other) => t!("{other} starts as leader, too.", other = NUMBERS.of(other)),
        NotLeader::LacksOwn { other, at } => {
            t!(
                "Entry {at} of {other} has this term or a later one, but {node} does not have it.",
                at,
                other = NUMBERS.of(other),
                node = NUMBERS.of(node)
            )
        }
        NotLeader::LacksCommitted { other, at } => {
            t!(
                "{other} has committed entry {at}, but {node} does not have it.",
                other = NUMBERS.of(other),
                at,
                node = NUMBERS.of(node)
            )
        }
        NotLeader::NoMajority(election) => {
            let Election { votes, later, longer, members, earlier_log } = (**election).clone();
            let account = Prospect {
                candidate: node,
                votes,
                later,
                longer,
                loyal: Default::default(),
                quorum: Quorum(vec![Count::majority(&members)]),
            }
            .account(NUMBERS);
            match earlier_log {
                Some(log) => two_sentences(log_at_election(node, &log), account),
                None => account,
            }
        }
    }
}
