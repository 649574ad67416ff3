//! Texts about logs: entries that are proposed, appended, deleted and committed.

use recraft_i18n::{NodeNames, t};
use recraft_protocol::io::{ClientReply, ClientResult};
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::machine::Response;
use recraft_protocol::observation::{CommitEvidence, Observation};
use recraft_protocol::types::{Index, NodeId};

use super::lists::{all_of, entries, nodes, quorum, time};
use super::reconfiguration::config_entry;
use super::refusals::append_refusal;
use super::{Sentence, SentenceKind};

/// The sentence for an observation of this group.
pub(super) fn sentence(node: NodeId, observation: &Observation, names: &NodeNames) -> Sentence {
    match observation {
        Observation::Proposed { entry } => proposed(node, entry, names),
        Observation::Appended { from, first, last } => Sentence::detail(
            SentenceKind::Log,
            nodes([node, *from]),
            t!(
                "{node} appends {entries} from {from}",
                node = names.of(node),
                entries = entries(*first, *last),
                from = names.of(from)
            ),
        ),
        Observation::Truncated { first, last } => Sentence::major(
            SentenceKind::Log,
            nodes([node]),
            t!(
                "{node} deletes {entries}: the leader's log is different there",
                node = names.of(node),
                entries = entries(*first, *last)
            ),
        ),
        Observation::AppendRefused { from, reason } => Sentence::minor(
            SentenceKind::Log,
            nodes([node, *from]),
            t!(
                "{node} refuses {from}'s entries: {reason}",
                node = names.of(node),
                from = names.of(from),
                reason = append_refusal(reason, *from, names)
            ),
        ),
        Observation::Committed { index, how } => committed(node, *index, how, names),
        Observation::ClientAnswered(ClientReply { client, seq, result }) => Sentence::detail(
            SentenceKind::Client,
            nodes([node]),
            t!(
                "{node} responds to request {seq} of {client}: {answer}",
                node = names.of(node),
                seq,
                client,
                answer = client_result(result, names)
            ),
        ),
        Observation::RuleFailed { reason } => Sentence::major(
            SentenceKind::Fault,
            nodes([node]),
            t!(
                "{node} gets no answer from the changed rule, so all nodes decide by the rules of the papers: {what}",
                node = names.of(node),
                what = reason.what
            ),
        ),
        Observation::Restarted { at, last } => Sentence::major(
            SentenceKind::Fault,
            nodes([node]),
            t!(
                "{node} restarts with the data on its disk: {time}, log up to entry {index}; it must learn again what is committed",
                node = names.of(node),
                time = time(*at),
                index = last.index
            ),
        ),
        _ => unreachable!("not an observation of this group"),
    }
}

fn proposed(node: NodeId, entry: &Entry, names: &NodeNames) -> Sentence {
    let index = entry.id.index;
    let text = match &entry.payload {
        Payload::Noop => t!(
            "{node} starts {time} with a no-op entry ({index}): by counting, a leader can commit only entries of its own term",
            node = names.of(node),
            time = time(entry.id.at),
            index
        ),
        Payload::Command(command) => {
            t!(
                "{node} appends entry {index} for {client}: {operation}",
                node = names.of(node),
                index,
                client = command.client,
                operation = command.operation
            )
        }
        Payload::Config(config) => t!(
            "{node} appends entry {index}: {config_entry}",
            node = names.of(node),
            index,
            config_entry = config_entry(config, names)
        ),
    };
    Sentence::detail(SentenceKind::Log, nodes([node]), text)
}

fn committed(node: NodeId, index: Index, how: &CommitEvidence, names: &NodeNames) -> Sentence {
    match how {
        CommitEvidence::Counted { holders, quorum: need } => {
            let mut involved = vec![node];
            involved.extend(holders.iter().filter(|&holder| holder != node));
            let text = recraft_i18n::tn!(
                holders.len(),
                "{node} commits up to entry {index}: {holders} has it ({quorum} needed)",
                "{node} commits up to entry {index}: {holders} have it ({quorum} needed)",
                node = names.of(node),
                index,
                holders = all_of(names.each(holders.iter())),
                quorum = quorum(need, names)
            );
            Sentence::minor(SentenceKind::Commit, involved, text)
        }
        CommitEvidence::ToldBy(leader) => Sentence::detail(
            SentenceKind::Commit,
            nodes([node, *leader]),
            t!(
                "{node} commits up to entry {index}: {leader} reported it as committed",
                node = names.of(node),
                index,
                leader = names.of(leader)
            ),
        ),
        CommitEvidence::NotifiedBy(other) => Sentence::minor(
            SentenceKind::Commit,
            nodes([node, *other]),
            t!(
                "{node} commits up to entry {index}: {other} notified it that the epoch ended there",
                node = names.of(node),
                index,
                other = names.of(other)
            ),
        ),
        CommitEvidence::PulledFrom(other) => Sentence::minor(
            SentenceKind::CatchUp,
            nodes([node, *other]),
            t!(
                "{node} commits up to entry {index}: it pulled these entries from {other}",
                node = names.of(node),
                index,
                other = names.of(other)
            ),
        ),
    }
}

/// The response to a client, in words.
pub(crate) fn client_result(result: &ClientResult, names: &NodeNames) -> String {
    match result {
        // A read does not always add an entry.
        ClientResult::Applied { response: response @ Response::Value(_), entry } => {
            t!("{response}, as of entry {index}", response = response_words(response), index = entry.index)
        }
        ClientResult::Applied { response, entry } => {
            t!(
                "{response}, committed as entry {index}",
                response = response_words(response),
                index = entry.index
            )
        }
        ClientResult::NotLeader { leader: Some(leader) } => {
            t!("not the leader; ask {leader}", leader = names.of(leader))
        }
        ClientResult::NotLeader { leader: None } => t!("not the leader; ask another node").to_owned(),
        ClientResult::WrongShard { owner: Some((cluster, members)) } => {
            t!("the key belongs to {cluster} ({members})", cluster, members = names.list(members))
        }
        ClientResult::WrongShard { owner: None } => t!("the key belongs to another cluster").to_owned(),
        ClientResult::Merging => t!("the cluster is merging; try again").to_owned(),
    }
}

/// The number of characters of a value that are shown. Values with many appends become long, and their end is
/// the new part.
pub const VALUE_SHOWN: usize = 64;

/// The response of the key-value store, in words.
fn response_words(response: &Response) -> String {
    match response {
        Response::Done => t!("done").to_owned(),
        Response::Value(Some(value)) => t!("the value is {value}", value = value.abridged(VALUE_SHOWN)),
        Response::Value(None) => t!("the key has no value").to_owned(),
        Response::Unchanged(Some(value)) => {
            t!("unchanged: the value is {value}", value = value.abridged(VALUE_SHOWN))
        }
        Response::Unchanged(None) => t!("unchanged: the key has no value").to_owned(),
        Response::WrongShard => t!("the key belongs to another cluster").to_owned(),
        Response::Superseded => t!("a newer request from this client has already been applied").to_owned(),
    }
}
