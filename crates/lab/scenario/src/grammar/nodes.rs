//! The items that a line names: nodes, clusters, clients, keys, operations and entries.

use recraft_i18n::{NUMBERS, t};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::machine::Operation;
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClientId, ClusterId, EpochTerm, NodeId, NodeSet, TxId};
use recraft_sim::environment::{NAME_MAX, is_region_name};
use winnow::error::EmptyError;
use winnow::stream::{Location, Stream};

use crate::expected::{Expected, TokenKind};
use crate::lex::{
    Line, Read, digits, first_of, has, has_sign, maybe, missing, next_word, note_span, number, numbered,
    quoted, sign, spanned, text, word_as, words, wrong,
};
use crate::model::{EntryContent, Group, Pattern, Pick, Pool, Who};
use crate::source::SpanKind;

use super::conditions;

/// The largest number of nodes in one list.
const LIST_MAX: u32 = 1_000;

pub(super) fn node_id(line: &mut Line<'_>) -> Read<NodeId> {
    written_id(line).map(|node| meant(line, node))
}

fn written_id(line: &mut Line<'_>) -> Read<NodeId> {
    let from = line.current_token_start();
    let node = NodeId(numbered(line, "n", TokenKind::Node)?);
    note_span(line, from, SpanKind::Node(node));
    Ok(node)
}

/// The node that a name means after `mix names`.
fn meant(line: &Line<'_>, node: NodeId) -> NodeId {
    line.state.swapped.borrow().get(&node).copied().unwrap_or(node)
}

pub(super) fn cluster(line: &mut Line<'_>) -> Read<ClusterId> {
    spanned(line, SpanKind::Cluster, |line| numbered(line, "c", TokenKind::Cluster)).map(ClusterId)
}

pub(super) fn client(line: &mut Line<'_>) -> Read<ClientId> {
    numbered(line, "k", TokenKind::Client).map(ClientId)
}

pub(super) fn transaction(line: &mut Line<'_>) -> Read<TxId> {
    numbered(line, "tx", TokenKind::Transaction).map(TxId)
}

/// A node: `n3`, a name that the scenario gave to a node, `the leader of c1`, `a follower of c1`.
pub(super) fn who(line: &mut Line<'_>) -> Read<Who> {
    first_of(line, &[|line| node_id(line).map(Who::Node), by_role, by_name])
}

fn by_role(line: &mut Line<'_>) -> Read<Who> {
    if has(line, "the node of") {
        let cluster = cluster(line)?;
        return words(line, "with the latest log").map(|()| Who::LatestOf(cluster));
    }
    if has(line, "the leader of") {
        return cluster(line).map(Who::LeaderOf);
    }
    words(line, "a follower of")?;
    cluster(line).map(Who::FollowerOf)
}

fn by_name(line: &mut Line<'_>) -> Read<Who> {
    let notes = line.state;
    let from = line.current_token_start();
    let written = next_word(line);
    let names = notes.names.borrow();
    let known = |word: &str| {
        let similar = || names.iter().find(|name| notes.is_same(word, name));
        names.contains(word).then(|| word.to_owned()).or_else(|| similar().cloned())
    };
    let name = word_as(line, TokenKind::NameOfNode, known)?;
    notes.spell(from, written, &name);
    Ok(Who::Named(name))
}

/// A node or several nodes of an order: the seed can choose them.
pub(super) fn chosen(line: &mut Line<'_>) -> Read<Who> {
    first_of(line, &[who, |line| pick(line).map(Who::Picked)])
}

/// `any node of c1`, `2 to 3 nodes of c1 except n1`, `any of n1 to n3`, `every node of c1 that can win`
pub(super) fn pick(line: &mut Line<'_>) -> Read<Pick> {
    let from = line.current_token_start();
    let count = if has(line, "any") {
        Some((1, 1))
    } else if has(line, "every") {
        None
    } else {
        Some(between(line)?)
    };
    let neighbours = count.is_some() && has(line, "neighbours in");
    let of = if neighbours || has(line, "nodes of") || has(line, "node of") {
        Pool::NodesOf(cluster(line)?)
    } else {
        words(line, "of").and_then(|()| subjects(line)).map(Pool::These)?
    };
    let has_except = has(line, "except");
    if let (Some((least, most)), Pool::These(among)) = (count, &of)
        && least == most
    {
        note_span(line, from, SpanKind::SomeOf { count: least, among: among.clone(), has_except });
    }
    let except = if has_except { subjects(line)? } else { Group::new() };
    let that = if has(line, "that") { Some(Box::new(conditions::of_it(line)?)) } else { None };
    Ok(Pick { count, of, neighbours, except, that })
}

/// `2`, `2 to 4`
fn between(line: &mut Line<'_>) -> Read<(u32, u32)> {
    let least = count(line)?;
    Ok((least, if has(line, "to") { count(line)? } else { least }))
}

/// Any number of nodes: `n1 n2 n3`, `n1, n2 and n3`, `n1 to n3`, `nobody`.
pub(super) fn group(line: &mut Line<'_>) -> Read<Group> {
    let item = |line: &mut Line<'_>| {
        first_of(line, &[stretch, |line| pick(line).map(|pick| vec![Who::Picked(pick)])])
    };
    spanned(line, SpanKind::Nodes, |line| {
        if has(line, "nobody") {
            return Ok(Group::new());
        }
        list(line, item).map(|stretches| stretches.into_iter().flatten().collect())
    })
}

pub(super) fn node_set(line: &mut Line<'_>) -> Read<NodeSet> {
    spanned(line, SpanKind::Nodes, |line| {
        if has(line, "nobody") {
            return Ok(NodeSet::new());
        }
        list(line, numbers).map(|stretches| stretches.into_iter().flatten().collect())
    })
}

pub(super) fn stretch(line: &mut Line<'_>) -> Read<Group> {
    match maybe(line, numbers) {
        Some(nodes) => Ok(nodes.into_iter().map(Who::Node).collect()),
        None => who(line).map(|who| vec![who]),
    }
}

fn numbers(line: &mut Line<'_>) -> Read<Vec<NodeId>> {
    let from = line.current_token_start();
    let first = written_id(line)?;
    let upto = |line: &mut Line<'_>| words(line, "to").and_then(|()| written_id(line));
    let last = maybe(line, upto).unwrap_or(first);
    if last < first || last.0 - first.0 >= LIST_MAX {
        return wrong(
            line,
            from,
            t!(
                "{first} to {last} is not a valid range of nodes",
                first = NUMBERS.of(first),
                last = NUMBERS.of(last)
            ),
        );
    }
    Ok((first.0..=last.0).map(|number| meant(line, NodeId(number))).collect())
}

/// Clusters: `c1 and c2`, `c1, c2`, `nobody`.
pub(super) fn clusters(line: &mut Line<'_>) -> Read<Vec<ClusterId>> {
    if has(line, "nobody") { Ok(Vec::new()) } else { list(line, cluster) }
}

/// Words that say something about the items before them. They show that an `and` joins two conditions, not
/// two items of a list.
pub(crate) const VERBS: &[&str] = &[
    "leads",
    "follows",
    "stands",
    "pulls",
    "sends",
    "is",
    "has",
    "log",
    "term",
    "epoch",
    "committed",
    "voted",
    "members",
    "learners",
    "quorum",
    "can",
    "cannot",
    "conflicts",
    "needs",
    "reaches",
    "survives",
    "waits",
    "reads",
    "crossed",
    "received",
    "owns",
    "stage",
];

/// One or more items, separated by blanks, commas or `and`.
pub(super) fn list<T>(line: &mut Line<'_>, item: fn(&mut Line<'_>) -> Read<T>) -> Read<Vec<T>> {
    list_until(line, item, |line| VERBS.contains(&next_word(line)))
}

/// The nodes before a verb: `n1, n2 and n3`.
pub(super) fn subjects(line: &mut Line<'_>) -> Read<Group> {
    list_until(line, stretch, |_| false).map(|stretches| stretches.into_iter().flatten().collect())
}

/// A list that ends before an `and` if `is_next` says that the item after it belongs to the next part.
fn list_until<T>(
    line: &mut Line<'_>,
    item: fn(&mut Line<'_>) -> Read<T>,
    is_next: fn(&Line<'_>) -> bool,
) -> Read<Vec<T>> {
    let next = |line: &mut Line<'_>| {
        has_sign(line, ",");
        let and = has(line, "and");
        let item = item(line)?;
        if and && is_next(line) { nothing() } else { Ok(item) }
    };
    let mut items = vec![item(line)?];
    while let Some(more) = maybe(line, next) {
        items.push(more);
    }
    Ok(items)
}

/// Items with a symbol between them.
pub(super) fn separated<T>(
    line: &mut Line<'_>,
    by: &str,
    item: fn(&mut Line<'_>) -> Read<T>,
) -> Read<Vec<T>> {
    let mut items = vec![item(line)?];
    while has_sign(line, by) {
        items.push(item(line)?);
    }
    Ok(items)
}

/// Keys: `all keys`, `no keys`, `keys up to h`, `keys from h to p`, `keys from p`, joined by `and`.
pub(super) fn ranges(line: &mut Line<'_>) -> Read<KeyRanges> {
    spanned(line, SpanKind::Keys, keys)
}

fn keys(line: &mut Line<'_>) -> Read<KeyRanges> {
    if has(line, "all keys") {
        return Ok(KeyRanges::everything());
    }
    if has(line, "no keys") {
        return Ok(KeyRanges::default());
    }
    words(line, "keys")?;
    let mut ranges = vec![range(line)?];
    let next = |line: &mut Line<'_>| words(line, "and").and_then(|()| range(line));
    while let Some(range) = maybe(line, next) {
        ranges.push(range);
    }
    Ok(KeyRanges::of(ranges))
}

fn range(line: &mut Line<'_>) -> Read<KeyRange> {
    let key = |line: &mut Line<'_>| text(line, TokenKind::Key);
    if has(line, "up to") {
        return key(line).map(|end| KeyRange { start: String::new(), end: Some(end) });
    }
    words(line, "from")?;
    let start = key(line)?;
    let end = if has(line, "to") { Some(key(line)?) } else { None };
    Ok(KeyRange { start, end })
}

/// The operation of a client: `puts x = 1`, `gets x`, `appends v to x`, `deletes x`, `sets x = 2 if it is 1`.
pub(super) fn operation(line: &mut Line<'_>) -> Read<Operation> {
    if has_verb(line, "put") {
        return assignment(line).map(|(key, value)| Operation::Put { key, value });
    }
    if has_verb(line, "get") {
        return shared(line, TokenKind::Key).map(|key| Operation::Get { key });
    }
    if has_verb(line, "append") {
        let value = shared(line, TokenKind::Value)?;
        words(line, "to")?;
        return shared(line, TokenKind::Key).map(|key| Operation::Append { key, value });
    }
    if has_verb(line, "delete") {
        return shared(line, TokenKind::Key).map(|key| Operation::Delete { key });
    }
    if !has_verb(line, "set") {
        return nothing();
    }
    let (key, value) = assignment(line)?;
    words(line, "if it is")?;
    let expected = if has(line, "absent") { None } else { Some(shared(line, TokenKind::Value)?) };
    Ok(Operation::CompareAndSet { key, expected, value })
}

/// Reads a verb if it comes next, with or without the `s` of the third person.
fn has_verb(line: &mut Line<'_>, verb: &str) -> bool {
    has(line, &format!("{verb}s")) || has(line, verb)
}

fn shared(line: &mut Line<'_>, what: TokenKind) -> Read<Text> {
    text(line, what).map(Text::from)
}

fn assignment(line: &mut Line<'_>) -> Read<(Text, Text)> {
    let key = shared(line, TokenKind::Key)?;
    sign(line, "=")?;
    Ok((key, shared(line, TokenKind::Value)?))
}

/// A log: `empty`, or entries such as `1 1 2(x = 1) 1.0(noop)`.
pub(super) fn log(line: &mut Line<'_>) -> Read<Vec<Pattern>> {
    if has(line, "empty") {
        return Ok(Vec::new());
    }
    let mut entries = vec![entry(line)?];
    while let Some(entry) = maybe(line, entry) {
        entries.push(entry);
    }
    Ok(entries)
}

fn entry(line: &mut Line<'_>) -> Read<Pattern> {
    let start = line.checkpoint();
    let at = word_as(line, TokenKind::TermOfEntry, time_of_entry)?;
    // After a term, `2(` begins the content of an entry.
    let says = if has_sign(line, "(") { Some(says(line)?) } else { None };
    if says.is_some() && !has_sign(line, ")") {
        line.reset(&start);
        return missing(line, Expected::word(")"));
    }
    Ok(Pattern { at, says })
}

fn time_of_entry(word: &str) -> Option<EpochTerm> {
    match word.split_once('.') {
        Some((epoch, term)) => Some(EpochTerm::new(digits(epoch)?, digits(term)?)),
        None => Some(EpochTerm::new(0, digits(word)?)),
    }
}

fn says(line: &mut Line<'_>) -> Read<EntryContent> {
    if has(line, "noop") {
        return Ok(EntryContent::Noop);
    }
    if has(line, "config") {
        return Ok(EntryContent::Config);
    }
    if let Some(operation) = maybe(line, operation) {
        return Ok(EntryContent::Operation(operation));
    }
    assignment(line).map(|(key, value)| EntryContent::Operation(Operation::Put { key, value }))
}

/// A new name for a node.
pub(super) fn new_name(line: &mut Line<'_>) -> Read<String> {
    let from = line.current_token_start();
    let letters = |word: &str| {
        let first = word.chars().next().is_some_and(char::is_alphabetic);
        (first && word.chars().all(char::is_alphanumeric)).then(|| word.to_owned())
    };
    let name = spanned(line, SpanKind::Name, |line| word_as(line, TokenKind::NewName, letters))?;
    unless_reserved(line, from, name)
}

/// The name of a region, such as `us-east-1a`. It can be in quotation marks.
pub(super) fn region_name(line: &mut Line<'_>) -> Read<String> {
    let from = line.current_token_start();
    let name = spanned(line, SpanKind::Name, |line| {
        if line.starts_with('"') {
            return quoted(line);
        }
        word_as(line, TokenKind::Region, |word| Some(word.to_owned()))
    })?;
    if name.ends_with('-') && line.starts_with('>') {
        return wrong(line, from, t!("put a space before `->`").into());
    }
    if !is_region_name(&name) {
        let what = t!(
            "the name of a region starts with a letter, and has at most {limit} letters, digits and hyphens, as in `us-east-1a`",
            limit = NAME_MAX
        );
        return wrong(line, from, what);
    }
    unless_reserved(line, from, name)
}

/// Fails for a name that the language uses itself. The name begins at `from`.
fn unless_reserved(line: &Line<'_>, from: usize, name: String) -> Read<String> {
    let is_taken =
        |letter: &str| name.strip_prefix(letter).is_some_and(|rest| rest.chars().all(|c| c.is_ascii_digit()));
    if RESERVED.contains(&name.as_str()) || ["n", "c", "k", "m", "tx"].into_iter().any(is_taken) {
        return wrong(line, from, t!("`{name}` already has a meaning; choose another name", name));
    }
    Ok(name)
}

/// Words that can follow a node, or can replace a node. They cannot be names.
const RESERVED: &[&str] = &[
    "nobody",
    "and",
    "to",
    "from",
    "add",
    "remove",
    "keeping",
    "with",
    "the",
    "a",
    "talk",
    "be",
    "up",
    "reaching",
    "not",
    "no",
    "key",
    "cluster",
    "clusters",
    "committed",
    "violation",
    "refused",
    "accepted",
    "everything",
    "merge",
    "logs",
    "empty",
    "is",
    "keys",
    "all",
    "or",
    "within",
];

pub(super) fn count(line: &mut Line<'_>) -> Read<u32> {
    let from = line.current_token_start();
    match number::<u32>(line, TokenKind::Nodes)? {
        many if many > LIST_MAX => {
            wrong(line, from, t!("there can be at most {limit} nodes", limit = LIST_MAX))
        }
        few => Ok(few),
    }
}

/// Fails without a note about what was expected.
pub(super) const fn nothing<T>() -> Read<T> {
    Err(EmptyError)
}
