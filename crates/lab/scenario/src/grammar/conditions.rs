//! The conditions that a scenario can expect or wait for.

use recraft_protocol::rules::Rule;
use recraft_sim::codec::LASTS_US_MAX;
use winnow::stream::Location;

use crate::expected::TokenKind;
use crate::lex::{
    Line, Read, first_of, has, has_or_had, has_sign, maybe, note_span, number, one_word, sign, spanned, text,
    time, words,
};
use crate::model::{Amount, ClientFact, ClusterFact, Condition, End, EntryOf, IT, NodeFact, Pool, Who};
use crate::source::SpanKind;

use super::names::{message_kind, property, refusal, stage};
use super::nodes::{
    client, cluster, clusters, count, log, node_set, nothing, ranges, subjects, transaction, who,
};

/// A condition, and how long it must be true: `c1 has no leader for 2s`.
pub(super) fn lasting(line: &mut Line<'_>) -> Read<(Condition, u64)> {
    let condition = condition(line)?;
    let duration = |line: &mut Line<'_>| {
        let _ = has_sign(line, ",");
        words(line, "for").and_then(|()| time(line))
    };
    Ok((condition, maybe(line, duration).unwrap_or(0).min(LASTS_US_MAX)))
}

/// Conditions joined by `and` and `or`. As usual, `and` comes before `or`.
pub(super) fn condition(line: &mut Line<'_>) -> Read<Condition> {
    spanned(line, SpanKind::Condition, |line| {
        joined(line, "or", |line| joined(line, "and", single, Condition::All), Condition::Any)
    })
}

fn joined(
    line: &mut Line<'_>,
    by: &str,
    part: fn(&mut Line<'_>) -> Read<Condition>,
    join: fn(Vec<Condition>) -> Condition,
) -> Read<Condition> {
    let first = part(line)?;
    if !has(line, by) {
        return Ok(first);
    }
    let mut parts = vec![first, part(line)?];
    while has(line, by) {
        parts.push(part(line)?);
    }
    Ok(join(parts))
}

/// One condition, with or without `not`.
fn single(line: &mut Line<'_>) -> Read<Condition> {
    let not = has(line, "not");
    let condition = first_of(
        line,
        &[
            committed, of_all, of_entry, of_checks, of_request, of_rule, of_key, of_merge, of_message,
            of_client, of_cluster, of_several, of_node,
        ],
    )?;
    Ok(if not { Condition::Not(Box::new(condition)) } else { condition })
}

/// `4`, `at least 4`, `at most 4`
fn amount<T: std::str::FromStr>(line: &mut Line<'_>, what: TokenKind) -> Read<Amount<T>> {
    if has(line, "at least") {
        number(line, what).map(Amount::AtLeast)
    } else if has(line, "at most") {
        number(line, what).map(Amount::AtMost)
    } else {
        number(line, what).map(Amount::Exactly)
    }
}

/// A noun after a number.
pub(super) fn one_or_more(line: &mut Line<'_>, one: &str, more: &str) -> Read<()> {
    if has(line, more) { Ok(()) } else { words(line, one) }
}

/// `committed n2 4`
fn committed(line: &mut Line<'_>) -> Read<Condition> {
    words(line, "committed")?;
    Ok(Condition::Node { node: who(line)?, fact: NodeFact::Committed(amount(line, TokenKind::Index)?) })
}

fn of_all(line: &mut Line<'_>) -> Read<Condition> {
    if maybe(line, |line| words(line, "the new clusters serve")).is_some() {
        return Ok(Condition::NewClustersServe);
    }
    if has(line, "clusters") {
        return clusters(line).map(Condition::Clusters);
    }
    if has(line, "logs of") {
        let cluster = cluster(line)?;
        let can_occur = has(line, "can occur");
        if can_occur || has(line, "cannot occur") {
            return Ok(Condition::Cluster { cluster, fact: ClusterFact::LogsCanOccur(can_occur) });
        }
        words(line, "agree")?;
        return Ok(Condition::Cluster { cluster, fact: ClusterFact::LogsAgree });
    }
    if has_or_had(line, "everything is settled", "everything at rest") {
        Ok(Condition::Settled)
    } else {
        nothing()
    }
}

/// `the last entry of n1 can be lost`, `entry 3 of n1 can survive`
fn of_entry(line: &mut Line<'_>) -> Read<Condition> {
    let entry = entry_of(line)?;
    words(line, "can")?;
    let is_lost = one_word(line, &[("be lost", true), ("survive", false)])?;
    Ok(Condition::Entry { entry, is_lost })
}

fn entry_of(line: &mut Line<'_>) -> Read<EntryOf> {
    if has(line, "the last entry of") {
        return who(line).map(|node| EntryOf { node, index: None });
    }
    words(line, "entry")?;
    let index = number(line, TokenKind::Index)?;
    words(line, "of")?;
    Ok(EntryOf { node: who(line)?, index: Some(index) })
}

fn of_checks(line: &mut Line<'_>) -> Read<Condition> {
    if has(line, "no violation") {
        return Ok(Condition::NoViolation);
    }
    words(line, "violation")?;
    property(line).map(Condition::Violation)
}

fn of_request(line: &mut Line<'_>) -> Read<Condition> {
    if has(line, "accepted") {
        return Ok(Condition::Accepted);
    }
    words(line, "refused")?;
    Ok(Condition::Refused(maybe(line, refusal)))
}

/// `rule vote is right`
fn of_rule(line: &mut Line<'_>) -> Read<Condition> {
    words(line, "rule")?;
    let rules = Rule::ALL.map(|rule| (rule.name(), rule));
    let rule = one_word(line, &rules)?;
    words(line, "is right")?;
    Ok(Condition::Rule(rule))
}

/// `key x = 1 in c2`, `key x is absent in n3`
fn of_key(line: &mut Line<'_>) -> Read<Condition> {
    words(line, "key")?;
    let key = text(line, TokenKind::Key)?;
    let value = if has(line, "is absent") {
        None
    } else {
        sign(line, "=")?;
        Some(text(line, TokenKind::Value)?)
    };
    words(line, "in")?;
    if let Some(cluster) = maybe(line, cluster) {
        return Ok(Condition::Key { key, value, cluster });
    }
    Ok(Condition::Node { node: who(line)?, fact: NodeFact::Key { key, value } })
}

/// `merge tx1 committed in c2`
fn of_merge(line: &mut Line<'_>) -> Read<Condition> {
    words(line, "merge")?;
    let txid = transaction(line)?;
    let committed = one_word(line, &[("committed", true), ("aborted", false)])?;
    words(line, "in")?;
    Ok(Condition::Merge { txid, committed, cluster: cluster(line)? })
}

/// `n3 sends install-snapshot to n1`, `k1 sends request`
fn of_message(line: &mut Line<'_>) -> Read<Condition> {
    let from = end_of_way(line, who)?;
    sends(line, from)
}

fn sends(line: &mut Line<'_>, from: End) -> Read<Condition> {
    words(line, "sends")?;
    let kind = message_kind(line)?;
    let to = if has(line, "to") { Some(end_of_way(line, who)?) } else { None };
    Ok(Condition::Sends { from, kind, to })
}

/// The sender or the receiver of a message. `node` reads a node, because orders can name it in more ways than conditions.
pub(super) fn end_of_way(line: &mut Line<'_>, node: fn(&mut Line<'_>) -> Read<Who>) -> Read<End> {
    if has(line, "the manager") {
        return Ok(End::Manager);
    }
    if let Some(client) = maybe(line, client) {
        return Ok(End::Client(client));
    }
    node(line).map(End::Node)
}

/// `k1 is answered`, `k1 waits`, `k1 reads v`
fn of_client(line: &mut Line<'_>) -> Read<Condition> {
    let client = client(line)?;
    let fact = if has(line, "is answered") {
        ClientFact::IsAnswered
    } else if has(line, "waits") {
        ClientFact::Waits
    } else {
        words(line, "reads")?;
        ClientFact::Reads(if has(line, "nothing") { None } else { Some(text(line, TokenKind::Value)?) })
    };
    Ok(Condition::Client { client, fact })
}

/// `cluster c2 members n1 n2`
fn of_cluster(line: &mut Line<'_>) -> Read<Condition> {
    let word = has(line, "cluster");
    let cluster = cluster(line)?;
    let fact = if has(line, "has a leader") {
        if has(line, "other than") { ClusterFact::OtherLeader(who(line)?) } else { ClusterFact::HasLeader }
    } else if has(line, "has no leader") {
        ClusterFact::NoLeader
    } else if has(line, "has two leaders") {
        ClusterFact::TwoLeaders
    } else if has(line, "can commit") {
        ClusterFact::CanCommit(true)
    } else if has(line, "survives") {
        let crashes = amount(line, TokenKind::Nodes)?;
        one_or_more(line, "crash", "crashes")?;
        ClusterFact::Survives(crashes)
    } else if has(line, "cannot commit") {
        ClusterFact::CanCommit(false)
    } else if has(line, "has ended") {
        ClusterFact::HasEnded
    } else if has(line, "members") {
        ClusterFact::Members(node_set(line)?)
    } else if has(line, "learners") {
        ClusterFact::Learners(node_set(line)?)
    } else if has(line, "epoch") {
        ClusterFact::Epoch(amount(line, TokenKind::Epoch)?)
    } else if has(line, "quorum") {
        ClusterFact::Quorum(count(line)? as usize)
    } else if has(line, "stage") {
        ClusterFact::Stage(stage(line)?)
    } else if has(line, "owns") || word {
        ClusterFact::Keys(ranges(line)?)
    } else {
        return nothing();
    };
    Ok(Condition::Cluster { cluster, fact })
}

/// `any node of c1 has a snapshot`, `each of n1, n2 and n3 follows n4`
fn of_several(line: &mut Line<'_>) -> Read<Condition> {
    let (every, nodes) = if has(line, "every node of") {
        (true, Pool::NodesOf(cluster(line)?))
    } else if has(line, "any node of") {
        (false, Pool::NodesOf(cluster(line)?))
    } else {
        let from = line.current_token_start();
        let every = one_word(line, &[("any of", false), ("each of", true)])?;
        let among = subjects(line)?;
        if !every {
            note_span(line, from, SpanKind::SomeOf { count: 1, among: among.clone(), has_except: false });
        }
        (every, Pool::These(among))
    };
    Ok(Condition::Among { every, nodes, of_it: Box::new(of_it(line)?) })
}

/// The rest of a condition whose node is [`IT`].
pub(super) fn of_it(line: &mut Line<'_>) -> Read<Condition> {
    let it = || Who::Named(IT.to_owned());
    match maybe(line, |line| sends(line, End::Node(it()))) {
        Some(sends) => Ok(sends),
        None => of_this(line, it()),
    }
}

fn of_node(line: &mut Line<'_>) -> Read<Condition> {
    let node = spanned(line, SpanKind::Nodes, who)?;
    of_this(line, node)
}

fn of_this(line: &mut Line<'_>, node: Who) -> Read<Condition> {
    let fact = first_of(line, &[role, being, chance, log_fact, numbers, configuration, crossing])?;
    Ok(Condition::Node { node, fact })
}

fn role(line: &mut Line<'_>) -> Read<NodeFact> {
    if has(line, "leads") {
        return Ok(NodeFact::Leads);
    }
    if has_or_had(line, "is a candidate", "stands") {
        return Ok(NodeFact::IsCandidate);
    }
    if has(line, "is a pre-candidate") {
        return Ok(NodeFact::IsPreCandidate);
    }
    if has(line, "is a learner") {
        return Ok(NodeFact::IsLearner);
    }
    if has(line, "pulls") {
        return Ok(NodeFact::Pulls);
    }
    if has(line, "has a snapshot") {
        return Ok(NodeFact::HasSnapshot);
    }
    if has(line, "received") {
        let snapshots = amount(line, TokenKind::Number)?;
        return one_or_more(line, "snapshot", "snapshots").map(|()| NodeFact::Received(snapshots));
    }
    if has(line, "has deleted entries") {
        return Ok(NodeFact::HasDeletedEntries);
    }
    words(line, "follows")?;
    Ok(NodeFact::Follows(maybe(line, who)))
}

/// What could happen now, computed from the state of the nodes.
fn chance(line: &mut Line<'_>) -> Read<NodeFact> {
    if has(line, "can win") {
        return Ok(NodeFact::CanWin);
    }
    if has(line, "can commit") {
        return Ok(NodeFact::CanCommit);
    }
    if has(line, "can get") {
        let votes = amount(line, TokenKind::Number)?;
        return one_or_more(line, "vote", "votes").map(|()| NodeFact::CanGet(votes));
    }
    if has(line, "conflicts with") {
        let other = who(line)?;
        words(line, "in")?;
        let entries = amount(line, TokenKind::Entries)?;
        return one_or_more(line, "entry", "entries").map(|()| NodeFact::Conflicts(other, entries));
    }
    if has(line, "needs a snapshot from") {
        return who(line).map(NodeFact::NeedsSnapshot);
    }
    if has(line, "reaches") {
        return who(line).map(NodeFact::Reaches);
    }
    words(line, "has")?;
    entry_of(line).map(NodeFact::Has)
}

fn being(line: &mut Line<'_>) -> Read<NodeFact> {
    words(line, "is")?;
    let facts = [
        ("spare", NodeFact::IsSpare),
        ("up", NodeFact::IsUp),
        ("down", NodeFact::IsDown),
        ("paused", NodeFact::IsPaused),
    ];
    if let Ok(fact) = one_word(line, &facts) {
        return Ok(fact);
    }
    words(line, "in")?;
    cluster(line).map(NodeFact::IsIn)
}

/// `log is 1 1 2`, `log is like n1`, `log has at most 64 entries`
fn log_fact(line: &mut Line<'_>) -> Read<NodeFact> {
    words(line, "log")?;
    if has(line, "has") {
        let length = amount(line, TokenKind::Entries)?;
        return one_or_more(line, "entry", "entries").map(|()| NodeFact::LogLength(length));
    }
    words(line, "is")?;
    if has(line, "like") {
        return who(line).map(NodeFact::LogLike);
    }
    log(line).map(NodeFact::Log)
}

fn numbers(line: &mut Line<'_>) -> Read<NodeFact> {
    if has(line, "term") {
        return amount(line, TokenKind::Term).map(NodeFact::Term);
    }
    if has(line, "epoch") {
        return amount(line, TokenKind::Epoch).map(NodeFact::Epoch);
    }
    if has_or_had(line, "committed", "has committed") {
        return amount(line, TokenKind::Index).map(NodeFact::Committed);
    }
    words(line, "voted for")?;
    let whom: Option<Who> = if has(line, "nobody") { None } else { Some(who(line)?) };
    Ok(NodeFact::Vote(whom))
}

fn configuration(line: &mut Line<'_>) -> Read<NodeFact> {
    if has(line, "members") {
        return node_set(line).map(NodeFact::Members);
    }
    words(line, "quorum")?;
    count(line).map(|count| NodeFact::Quorum(count as usize))
}

/// `crossed by pull`, `crossed 2 boundaries`
fn crossing(line: &mut Line<'_>) -> Read<NodeFact> {
    words(line, "crossed")?;
    if has(line, "by") {
        if has_or_had(line, "leader", "word of its leader") {
            return Ok(NodeFact::Crossed("told"));
        }
        let ways = [("counting", "counted"), ("notice", "notified"), ("pull", "pulled")];
        return one_word(line, &ways).map(NodeFact::Crossed);
    }
    let many: usize = number(line, TokenKind::Boundaries)?;
    one_or_more(line, "boundary", "boundaries").map(|()| NodeFact::Boundaries(many))
}
