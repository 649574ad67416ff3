//! What is wrong in a violation of a safety property, in one sentence.

use recraft_checks::{Contradiction, RecoveryBlame, Returned, Violation};
use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::log::Payload;
use recraft_protocol::machine::{Command, Operation};
use recraft_protocol::types::{ClusterId, LogId};
use recraft_protocol::value::Value;

use super::lists::{all_of, ranges as keys, time};
use super::reconfiguration::config_short;
use super::recovery;

/// The end of a long value is enough to recognise it.
const VALUE_MAX: usize = 48;
/// At most this many possible values are named.
const VALUES_NAMED: usize = 3;

/// The sentence with the name that the property has in scenarios.
#[must_use]
pub fn with_name(violation: &Violation, names: &NodeNames) -> String {
    let property = violation.property.to_string();
    let detail = with_cause(violation, names);
    t!("{property} is violated: {detail}", property, detail)
}

/// What is wrong, and whether a forced recovery has caused it.
#[must_use]
pub fn with_cause(violation: &Violation, names: &NodeNames) -> String {
    let what = &*violation.what;
    let cause = match violation.recovery {
        _ if what.is_about_recovery() => return detail(what, names),
        None => return detail(what, names),
        Some(RecoveryBlame::Certain) => t!("caused by a forced recovery"),
        Some(RecoveryBlame::Possible) => t!("possibly caused by a forced recovery"),
    };
    with_brackets(after_recovery(what, names), cause)
}

/// Like [`detail`], but one of the two facts can belong to a history that a recovery has given up.
fn after_recovery(what: &Contradiction, names: &NodeNames) -> String {
    match what {
        Contradiction::TwoLeaders { leaders: [one, other], cluster, at } => t!(
            "{other} won {time} of {cluster}, which {one} had already won",
            other = names.of(other),
            time = time(*at),
            cluster,
            one = names.of(one)
        ),
        Contradiction::NotCommitted { client, operation } => t!(
            "{client} was told that “{operation}” is done, but another history of its cluster lacks it",
            client,
            operation
        ),
        _ => detail(what, names),
    }
}

#[must_use]
#[expect(clippy::too_many_lines, reason = "one sentence for each variant")]
pub fn detail(what: &Contradiction, names: &NodeNames) -> String {
    use Contradiction as C;
    match what {
        C::TwoLeaders { leaders: [one, other], cluster, at } => {
            t!(
                "{one} and {other} are both leaders of {cluster} in {time}",
                one = names.of(one),
                other = names.of(other),
                cluster,
                time = time(*at)
            )
        }
        C::LeaderLostEntry { leader, at, lost, .. } => {
            t!(
                "{leader}, the leader in {time}, has lost {lost}",
                leader = names.of(leader),
                time = time(*at),
                lost = entry(*lost)
            )
        }
        C::LeaderLacksCommitted { leader, entry, content, .. } => t!(
            "{what} was committed, but the new leader {leader} does not have it",
            what = known_as(*entry, content.as_ref()),
            leader = names.of(leader)
        ),
        C::NoQuorum { leader, cluster, entry: id, lost_by, .. } if !lost_by.is_empty() => tn!(
            lost_by.len(),
            "{leader} committed {entry} in {cluster} without a quorum, because the disk of {nodes} had already lost it",
            "{leader} committed {entry} in {cluster} without a quorum, because the disks of {nodes} had already lost it",
            leader = names.of(leader),
            entry = entry(*id),
            cluster,
            nodes = all_of(names.each(lost_by.iter()))
        ),
        C::NoQuorum { leader, cluster, entry: id, holders, members, .. } => tn!(
            holders.len(),
            "{leader} committed {entry} in {cluster}, but only {holders} has it, and {cluster} has {members} nodes",
            "{leader} committed {entry} in {cluster}, but only {holders} have it, and {cluster} has {members} nodes",
            leader = names.of(leader),
            entry = entry(*id),
            cluster,
            holders = all_of(names.each(holders.iter())),
            members = members.len()
        ),
        C::TwoVotes { node, votes: [one, other], cluster, at } => t!(
            "{node} voted for {one} and for {other} in {time} of {cluster}",
            node = names.of(node),
            one = names.of(one),
            other = names.of(other),
            time = time(*at),
            cluster
        ),
        C::DifferentEntries { entry: id, cluster, nodes: [one, other] } => {
            t!(
                "{one} and {other} have different content in {entry} of {cluster}",
                one = names.of(one),
                other = names.of(other),
                entry = entry(*id),
                cluster
            )
        }
        C::DifferentEntriesBefore { entry: id, cluster, nodes: [one, other] } => t!(
            "{one} and {other} have different entries before {entry} of {cluster}",
            one = names.of(one),
            other = names.of(other),
            entry = entry(*id),
            cluster
        ),
        C::DifferentCommits { cluster, nodes: [one, other], entries: [first, second] } => t!(
            "in {cluster}, {one} committed {first}, but {other} committed {second} at the same place",
            cluster,
            one = names.of(one),
            first = entry(*first),
            other = names.of(other),
            second = entry(*second)
        ),
        C::MergeEndedTwice { txid, nodes: [one, other], cluster, committed } => {
            let other = match cluster {
                Some(cluster) => t!("{node} in {cluster}", node = names.of(other), cluster),
                None => names.of(other),
            };
            match committed {
                [true, true] => {
                    t!(
                        "{txid} was decided one way for {one} and another for {other}",
                        txid,
                        one = names.of(one),
                        other
                    )
                }
                [true, false] => {
                    t!(
                        "{txid} was committed for {one} and aborted for {other}",
                        txid,
                        one = names.of(one),
                        other
                    )
                }
                [false, _] => t!(
                    "{txid} was aborted for {one} and committed for {other}",
                    txid,
                    one = names.of(one),
                    other
                ),
            }
        }
        C::WentBack { node, times: [before, now], cluster: None } => {
            t!(
                "{node} went back from {before} to {now}",
                node = names.of(node),
                before = time(*before),
                now = time(*now)
            )
        }
        C::WentBack { node, times: [before, now], cluster: Some(cluster) } => {
            let (before, now) = (time(*before), time(*now));
            t!(
                "{node} had reached {before} in {cluster}, but is back at {now}",
                node = names.of(node),
                before,
                cluster,
                now
            )
        }
        C::WentBackAtBoundary { node, times: [before, now], left } => {
            let (before, now) = (time(*before), time(*now));
            t!(
                "{node} went back from {before} to {now} when it left {left}",
                node = names.of(node),
                before,
                now,
                left
            )
        }
        C::DifferentBoundaries { left, nodes: [one, other], boundaries: [first, second] } => t!(
            "{one} left {left} after {first}, but {other} left it after {second}",
            one = names.of(one),
            left,
            first = entry(*first),
            other = names.of(other),
            second = entry(*second)
        ),
        C::WrongSuccessor { node, left, boundary, clusters: [right, wrong] } => t!(
            "{boundary} of {left} sends {node} to {right}, but it went to {wrong}",
            boundary = entry(*boundary),
            left,
            node = names.of(node),
            right = or_none(*right),
            wrong = or_none(*wrong)
        ),
        C::ManagerMovedBoundary { cluster, boundaries: [first, second] } => {
            let (first, second) = (entry(*first), entry(*second));
            t!("{cluster} ended with {first}, but the manager ended it with {second}", cluster, first, second)
        }
        C::CommittedAfterBoundary { node, cluster, entry: id, boundary } => t!(
            "{node} has committed {entry} in {cluster}, which ended with {boundary}",
            node = names.of(node),
            entry = entry(*id),
            cluster,
            boundary = entry(*boundary)
        ),
        C::CommittedBeforeParentEnded { node, cluster, entry: id, parent } => t!(
            "{node} has committed {entry} in {cluster}, but {parent}, the cluster that it came from, has not ended",
            node = names.of(node),
            entry = entry(*id),
            cluster,
            parent
        ),
        C::RangesOverlap { clusters: [one, other], ranges: [its, others] } => t!(
            "{one} ({its}) and {other} ({others}) overlap",
            one,
            its = keys(its),
            other,
            others = keys(others)
        ),
        C::KeysLost { ranges: [first, now] } => {
            t!("together, the clusters own {now}, but at the start they owned {first}", now, first)
        }
        C::WrongRanges { node, cluster, ranges: [has, owned] } => t!(
            "{node} of {cluster} has {has}, but its cluster owns {owned}",
            node = names.of(node),
            cluster,
            has = keys(has),
            owned = keys(owned)
        ),
        C::Unexplained { client, operation, answer, possible, others } => t!(
            "{client} sent “{operation}” and was told that {answer}, but the value was {values} before, and {others}",
            client,
            operation,
            answer = told(answer),
            values = values(possible),
            others = in_progress(*others)
        ),
        C::NotCommitted { client, operation } => t!(
            "{client} was told that “{operation}” is done, but it was never committed, or only in place of another committed entry",
            client,
            operation
        ),
        C::AppliedTwice { node, cluster, entry: id, key, value } => t!(
            "{node} of {cluster} has applied a command twice up to {entry}: {key} is {value}",
            node = names.of(node),
            cluster,
            entry = entry(*id),
            key,
            value = shown(value.as_ref())
        ),
        C::WrongValue { node, cluster, entry: id, key, value } => t!(
            "{node} of {cluster} has the wrong data after {entry}: {key} is {value}",
            node = names.of(node),
            cluster,
            entry = entry(*id),
            key,
            value = shown(value.as_ref())
        ),
        C::WrongValueAtStart { node, cluster, key, values: [has, committed] } => t!(
            "{node} of {cluster} starts with {key} = {has}, but the committed entries give {committed}",
            node = names.of(node),
            cluster,
            key,
            has = shown(has.as_ref()),
            committed = shown(committed.as_ref())
        ),
        C::LostInRecovery { cluster, source, writes } => tn!(
            writes.len(),
            "the forced recovery of {cluster} kept the log of {source}, which lacks {count} confirmed write ({writes})",
            "the forced recovery of {cluster} kept the log of {source}, which lacks {count} confirmed writes ({writes})",
            cluster,
            source = names.of(source),
            writes = recovery::writes(writes)
        ),
        C::ExcludedLeaderCommits { cluster, leader } => t!(
            "{leader} committed entries with the old members of {cluster}, although a forced recovery had excluded it",
            leader = names.of(leader),
            cluster
        ),
    }
}

/// "entry 2 of term 1". People see entries on the stage with their number and term.
fn entry(id: LogId) -> String {
    t!("entry {index} of {time}", index = id.index, time = time(id.at))
}

/// An entry by what a client wrote with it, if it is a write.
#[must_use]
pub fn known_as(id: LogId, content: Option<&Payload>) -> String {
    match content {
        Some(Payload::Command(Command { operation, .. })) => operation_words(operation),
        Some(Payload::Config(config)) => with_brackets(config_short(config), entry(id)),
        Some(Payload::Noop) | None => entry(id),
    }
}

pub(super) fn operation_words(operation: &Operation) -> String {
    match operation {
        Operation::Put { key, value } => {
            t!("{key} = {value}", key, value = Value::from(value.as_str()).abridged(VALUE_MAX))
        }
        _ => t!("“{operation}”", operation),
    }
}

fn or_none(cluster: Option<ClusterId>) -> String {
    cluster.map_or(t!("no cluster").into(), |cluster| cluster.to_string())
}

fn told(answer: &Returned) -> String {
    match answer {
        Returned::Done => t!("it was done").into(),
        Returned::Read(value) => t!("it is {value}", value = shown(value.as_ref())),
        Returned::Unchanged(value) => t!("it is {value} instead", value = shown(value.as_ref())),
    }
}

fn values(possible: &[Option<Value>]) -> String {
    let more = if possible.len() > VALUES_NAMED { " …" } else { "" };
    let named: Vec<String> = possible.iter().take(VALUES_NAMED).map(|value| shown(value.as_ref())).collect();
    named.join(" / ") + more
}

fn in_progress(others: usize) -> String {
    if others == 0 {
        return t!("no other request was in progress").into();
    }
    tn!(others, "{count} other request was in progress", "{count} other requests were in progress")
}

fn shown(value: Option<&Value>) -> String {
    value.map_or(t!("absent").into(), |value| format!("{:?}", value.abridged(VALUE_MAX)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use recraft_i18n::NUMBERS;

    #[test]
    fn only_the_end_of_a_long_value_is_shown() {
        assert_eq!((shown(None), shown(Some(&"x".into()))), ("absent".into(), "\"x\"".into()));
        let long = shown(Some(&"0123456789".repeat(9).as_str().into()));
        assert!(long.starts_with("\"…2345") && long.ends_with("789\""), "{long}");
    }

    #[test]
    fn a_lost_write_is_named_by_its_key_and_value() {
        use recraft_protocol::types::{ClientId, EpochTerm, NodeId};
        let at = EpochTerm::new(0, 1);
        let operation = Operation::Put { key: "apple".into(), value: "1".into() };
        let lost = |content| Contradiction::LeaderLacksCommitted {
            leader: NodeId(4),
            at: EpochTerm::new(0, 2),
            cluster: ClusterId(1),
            by: NodeId(1),
            entry: LogId { at, index: 2 },
            content,
        };
        let write = Payload::Command(Command { client: ClientId(1), seq: 1, operation });
        assert_eq!(
            detail(&lost(Some(write)), NUMBERS),
            "apple = 1 was committed, but the new leader n4 does not have it"
        );
        assert_eq!(
            detail(&lost(Some(Payload::Noop)), NUMBERS),
            "entry 2 of term 1 was committed, but the new leader n4 does not have it"
        );
    }
}
