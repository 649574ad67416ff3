//! The commands of a scenario.

use recraft_i18n::t;
use recraft_protocol::io::Timer;
use recraft_rules::ChangedRules;
use recraft_sim::command::{Command, Part};
use recraft_sim::environment::Change;
use recraft_sim::flight::FlightId;
use recraft_sim::placement::Clients;
use recraft_sim::turn::Answer;
use winnow::stream::Location;

use crate::expected::TokenKind;
use crate::lex::{
    Line, Read, first_of, has, has_or_had, has_sign, maybe, note_span, number, numbered, one_word, percent,
    quoted, sign, spanned, time, words, wrong,
};
use crate::model::{Group, Handling, Link, Order, Place, Which};
use crate::source::SpanKind;

use super::conditions::{end_of_way, one_or_more};
use super::environment;
use super::names::message_kind;
use super::nodes::{
    chosen, client, cluster, clusters, group, node_id, node_set, nothing, operation, ranges, separated,
    stretch, transaction,
};
use super::settings::delay;

/// One command. Changes of settings are read elsewhere, because they depend on the present settings.
pub(super) fn order(line: &mut Line<'_>) -> Read<Order> {
    first_of(
        line,
        &[
            environment::of_region,
            environment::regions,
            of_group,
            compact,
            manager,
            rules,
            partition,
            isolate,
            link,
            clock,
            by_hand,
            messages,
            decide,
            fire,
            load,
            request,
            placement,
            add_spare,
            change,
            add_or_remove,
            promote,
            demote,
            force,
            managed,
            split,
            merge,
            cancel,
            transfer,
            talk,
            of_node,
        ],
    )
}

fn manager(line: &mut Line<'_>) -> Read<Order> {
    let command = one_word(line, &[("crash", Command::CrashManager), ("restart", Command::RestartManager)])?;
    spanned(line, SpanKind::Object, |line| words(line, "the manager"))?;
    Ok(Order::Plain(command))
}

/// `rules "function vote(me, candidate) { return true; }"`, `rules of the papers`
fn rules(line: &mut Line<'_>) -> Read<Order> {
    words(line, "rules")?;
    if has(line, "of the papers") {
        return Ok(Order::Plain(Command::SetRules { text: String::new() }));
    }
    let from = line.current_token_start();
    let text = quoted(line)?;
    match ChangedRules::read(&text) {
        Ok(_) => Ok(Order::Plain(Command::SetRules { text })),
        Err(flaw) => {
            let (row, column) = flaw.at.place(&text);
            let what = t!("line {row}, column {column} of the rules: {what}", row, column, what = flaw.what);
            wrong(line, from, what)
        }
    }
}

fn of_group(line: &mut Line<'_>) -> Read<Order> {
    let orders = [
        ("crash", Order::Crash as fn(Group) -> Order),
        ("restart", Order::Restart),
        ("pause", Order::Pause),
        ("resume", Order::Resume),
    ];
    let order = one_word(line, &orders)?;
    group(line).map(order)
}

/// `compact n1 up to index 3`
fn compact(line: &mut Line<'_>) -> Read<Order> {
    words(line, "compact")?;
    Ok(Order::Compact { nodes: group(line)?, up_to: up_to(line)? })
}

fn partition(line: &mut Line<'_>) -> Read<Order> {
    if has(line, "heal") {
        return Ok(Order::Plain(Command::Heal));
    }
    words(line, "partition")?;
    sides(line, group).map(Order::Partition)
}

/// The sides of a partition or of a split: `nothing`, or items with `|` between them.
fn sides<T>(line: &mut Line<'_>, side: fn(&mut Line<'_>) -> Read<T>) -> Read<Vec<T>> {
    spanned(line, SpanKind::Object, |line| {
        if has(line, "nothing") { Ok(Vec::new()) } else { separated(line, "|", side) }
    })
}

/// `cut off n1`, `reconnect n1`
fn isolate(line: &mut Line<'_>) -> Read<Order> {
    let cut_off = one_word(line, &[("cut off", true), ("reconnect", false)])?;
    Ok(Order::Isolate { nodes: group(line)?, cut_off })
}

fn link(line: &mut Line<'_>) -> Read<Order> {
    let cut = has(line, "cut");
    if !cut && !has_or_had(line, "restore", "mend") {
        return nothing();
    }
    let from = line.current_token_start();
    let mut links = vec![links_of(line)?];
    while has_sign(line, ",") | has(line, "and") {
        links.push(links_of(line)?);
    }
    note_span(line, from, SpanKind::Object);
    Ok(Order::Links { cut, links })
}

/// `n1 -> n2`, `n1 <-> n2 n3`
fn links_of(line: &mut Line<'_>) -> Read<Link> {
    let from = chosen(line)?;
    let both = has_sign(line, "<->");
    if !both {
        sign(line, "->")?;
    }
    let mut to = stretch(line)?;
    while let Some(more) = maybe(line, stretch) {
        to.extend(more);
    }
    Ok(Link { from, to, both })
}

/// `set n3 clock 50%`, `set n3 election timeout 1s to 2s`
fn clock(line: &mut Line<'_>) -> Read<Order> {
    words(line, "set")?;
    let nodes = group(line)?;
    if has(line, "clock") {
        return Ok(Order::Clock { nodes, speed_ppm: percent(line)? });
    }
    words(line, "election timeout")?;
    let timeout = if has(line, "like the others") { None } else { Some(delay(line)?) };
    Ok(Order::ElectionTimeout { nodes, timeout })
}

fn messages(line: &mut Line<'_>) -> Read<Order> {
    let handlings = [
        ("drop", Handling::Drop),
        ("delay", Handling::Delay(0)),
        ("duplicate", Handling::Duplicate),
        ("hold", Handling::Catch),
        ("deliver", Handling::Deliver(None)),
    ];
    let handling = one_word(line, &handlings)?;
    let which = which(line)?;
    let handling = match handling {
        Handling::Drop if matches!(which, Which::All { place: None, .. }) && has(line, "for") => {
            return Ok(Order::DropFor { which, for_us: time(line)? });
        }
        Handling::Delay(_) => {
            words(line, "by")?;
            Handling::Delay(time(line)?)
        }
        Handling::Deliver(_) if has_or_had(line, "now", "at once") => Handling::Arrive,
        Handling::Deliver(_) => Handling::Deliver(up_to(line)?),
        other => other,
    };
    Ok(Order::Messages { handling, which })
}

/// `decide request-vote to n3: vote yes`, `decide m12: keep 2`, `decide at merge timer of n3: alone yes`
fn decide(line: &mut Line<'_>) -> Read<Order> {
    words(line, "decide")?;
    if has(line, "at") {
        return Ok(Order::DecideAtTimer {
            timer: timer_of(line)?,
            node: chosen(line)?,
            answer: answer(line)?,
        });
    }
    let which = which(line)?;
    Ok(Order::Messages { handling: Handling::Decide(answer(line)?), which })
}

fn answer(line: &mut Line<'_>) -> Read<Answer> {
    sign(line, ":")?;
    let answer = if has(line, "keep") {
        Answer::Keep(number(line, TokenKind::Index)?)
    } else {
        let questions = [
            ("vote", Answer::Vote as fn(bool) -> Answer),
            ("accept", Answer::Accept),
            ("commit", Answer::Commit),
            ("lead", Answer::Lead),
            ("alone", Answer::Alone),
            ("start", Answer::Start),
        ];
        one_word(line, &questions)?(one_word(line, &[("yes", true), ("no", false)])?)
    };
    Ok(answer)
}

fn up_to(line: &mut Line<'_>) -> Read<Option<u64>> {
    if has(line, "up to index") { number(line, TokenKind::Index).map(Some) } else { Ok(None) }
}

fn which(line: &mut Line<'_>) -> Read<Which> {
    if let Some(id) = maybe(line, |line| numbered(line, "m", TokenKind::Message)) {
        return Ok(Which::One(FlightId(u64::from(id))));
    }
    let place = if has(line, "the") { Some(place(line)?) } else { None };
    let any =
        if place.is_some() { has(line, "message") } else { has(line, "everything") || has(line, "messages") };
    let kind = if any { None } else { Some(message_kind(line)?) };
    let from = if has(line, "from") { Some(end_of_way(line, chosen)?) } else { None };
    let to = if has(line, "to") { Some(end_of_way(line, chosen)?) } else { None };
    Ok(Which::All { kind, from, to, place })
}

fn place(line: &mut Line<'_>) -> Read<Place> {
    let places = [
        ("first", Place::After(0)),
        ("second", Place::After(1)),
        ("third", Place::After(2)),
        ("last", Place::Last),
    ];
    one_word(line, &places)
}

fn fire(line: &mut Line<'_>) -> Read<Order> {
    words(line, "fire")?;
    Ok(Order::Fire { timer: timer_of(line)?, node: chosen(line)? })
}

fn timer_of(line: &mut Line<'_>) -> Read<Timer> {
    let timers = [
        ("election", Timer::Election),
        ("heartbeat", Timer::Heartbeat),
        ("pull", Timer::Pull),
        ("merge", Timer::Merge),
        ("leader alive", Timer::LeaderAlive),
    ];
    let timer = one_word(line, &timers)?;
    words(line, "timer of")?;
    Ok(timer)
}

fn by_hand(line: &mut Line<'_>) -> Read<Order> {
    let commands = [("hold everything", Command::Hold), ("release everything", Command::Release)];
    one_word(line, &commands).map(Order::Plain)
}

fn load(line: &mut Line<'_>) -> Read<Order> {
    words(line, "load off")?;
    Ok(Order::Plain(Command::Load { clients: 0, pause_us: 10_000 }))
}

/// `load 3 clients in west, pausing 30ms`. With a region, these are two commands.
pub(super) fn start_load(line: &mut Line<'_>) -> Read<Vec<Order>> {
    words(line, "load")?;
    let clients = number(line, TokenKind::Clients)?;
    words(line, "clients")?;
    let region = maybe(line, environment::place_of_clients);
    let _ = has_sign(line, ",");
    words(line, "pausing")?;
    let load = Order::Plain(Command::Load { clients, pause_us: time(line)? });
    Ok(region
        .map(|name| environment::change(Change::Clients { region: Some(name) }))
        .into_iter()
        .chain([load])
        .collect())
}

fn request(line: &mut Line<'_>) -> Read<Order> {
    let client = client(line)?;
    let operation = operation(line)?;
    if has(line, "at") {
        return Ok(Order::AskAt { client, node: chosen(line)?, operation });
    }
    Ok(Order::Plain(Command::Request { client, operation }))
}

/// `place k1 beside n2`, `place the load beside the leader of c1`, `place k1 anywhere`
fn placement(line: &mut Line<'_>) -> Read<Order> {
    words(line, "place")?;
    let clients = spanned(line, SpanKind::Object, |line| {
        if has(line, "the load") { Ok(Clients::Load) } else { client(line).map(Clients::One) }
    })?;
    if has(line, "anywhere") {
        return Ok(Order::Plain(Command::PlaceClients { clients, beside: None }));
    }
    words(line, "beside")?;
    Ok(Order::PlaceClients { clients, beside: spanned(line, SpanKind::Nodes, chosen)? })
}

fn add_spare(line: &mut Line<'_>) -> Read<Order> {
    words(line, "add spare")?;
    node_id(line).map(|node| Order::Plain(Command::AddSpare { node }))
}

fn change(line: &mut Line<'_>) -> Read<Order> {
    words(line, "change")?;
    let learners = one_word(line, &[("members", false), ("learners", true)])?;
    words(line, "of")?;
    let cluster = cluster(line)?;
    sign(line, ":")?;
    let from = line.current_token_start();
    let add = if has(line, "add") { group(line)? } else { Vec::new() };
    let _ = has_sign(line, ",");
    let remove = if has(line, "remove") { group(line)? } else { Vec::new() };
    note_span(line, from, SpanKind::Changes);
    Ok(Order::Change { cluster, add, remove, learners })
}

fn add_or_remove(line: &mut Line<'_>) -> Read<Order> {
    let adding = one_word(line, &[("add", true), ("remove", false)])?;
    let from = line.current_token_start();
    let learners = has(line, "learners") || has(line, "learner");
    let nodes = group(line)?;
    note_span(line, from, SpanKind::Object);
    words(line, if adding { "to" } else { "from" })?;
    let cluster = cluster(line)?;
    let (add, remove) = if adding { (nodes, Vec::new()) } else { (Vec::new(), nodes) };
    Ok(Order::Change { cluster, add, remove, learners })
}

/// `promote n4 in c1`, `promote n4 in c1 if caught up`: a learner becomes a member.
fn promote(line: &mut Line<'_>) -> Read<Order> {
    words(line, "promote")?;
    let nodes = group(line)?;
    words(line, "in")?;
    let cluster = cluster(line)?;
    Ok(Order::Promote { cluster, nodes, if_caught_up: has(line, "if caught up"), is_like_etcd: false })
}

/// `demote n3 in c1`: a member becomes a learner.
fn demote(line: &mut Line<'_>) -> Read<Order> {
    words(line, "demote")?;
    let nodes = group(line)?;
    words(line, "in")?;
    Ok(Order::Demote { cluster: cluster(line)?, nodes })
}

/// `force members of c1 to n3 n4`
fn force(line: &mut Line<'_>) -> Read<Order> {
    words(line, "force members of")?;
    let cluster = cluster(line)?;
    words(line, "to")?;
    Ok(Order::ForceMembers { cluster, members: group(line)? })
}

/// Commands for the external manager of the baseline.
fn managed(line: &mut Line<'_>) -> Read<Order> {
    words(line, "stop and")?;
    if has(line, "merge") {
        let clusters = clusters(line)?;
        let members = if has(line, "keeping") { Some(node_set(line)?) } else { None };
        return Ok(Order::Plain(Command::ManagedMerge { clusters, members }));
    }
    words(line, "split")?;
    let cluster = cluster(line)?;
    Ok(Order::Plain(Command::ManagedSplit { cluster, into: parts(line)? }))
}

fn split(line: &mut Line<'_>) -> Read<Order> {
    words(line, "split")?;
    let cluster = cluster(line)?;
    Ok(Order::Plain(Command::Split { cluster, into: parts(line)? }))
}

fn parts(line: &mut Line<'_>) -> Read<Vec<Part>> {
    words(line, "into")?;
    sides(line, part)
}

fn part(line: &mut Line<'_>) -> Read<Part> {
    let members = node_set(line)?;
    words(line, "with")?;
    Ok(Part { members, ranges: ranges(line)? })
}

fn merge(line: &mut Line<'_>) -> Read<Order> {
    words(line, "merge")?;
    let coordinator = cluster(line)?;
    words(line, "with")?;
    let others = clusters(line)?;
    let members = if has(line, "keeping") { Some(node_set(line)?) } else { None };
    Ok(Order::Plain(Command::Merge { coordinator, others, members }))
}

fn cancel(line: &mut Line<'_>) -> Read<Order> {
    words(line, "cancel merge")?;
    let txid = transaction(line)?;
    words(line, "of")?;
    Ok(Order::Plain(Command::CancelMerge { cluster: cluster(line)?, txid }))
}

fn transfer(line: &mut Line<'_>) -> Read<Order> {
    words(line, "transfer leadership of")?;
    let cluster = cluster(line)?;
    words(line, "to")?;
    Ok(Order::Transfer { cluster, to: chosen(line)? })
}

fn talk(line: &mut Line<'_>) -> Read<Order> {
    words(line, "let")?;
    let nodes = group(line)?;
    words(line, "talk")?;
    Ok(Order::Talk(nodes))
}

/// `n1 times out`, `n1 starts an election, reaching n2`, `n1 replicates to n2`.
fn of_node(line: &mut Line<'_>) -> Read<Order> {
    let node = spanned(line, SpanKind::Nodes, chosen)?;
    if has(line, "times out") {
        return Ok(Order::TimeOut(vec![node]));
    }
    if has(line, "loses its disk") {
        return Ok(Order::LoseDisk(vec![node]));
    }
    if has(line, "loses its last") {
        return Ok(Order::LoseEntries { node, count: last_entries(line)? });
    }
    if has_or_had(line, "starts an election", "stands") {
        let _ = has_sign(line, ",");
        words(line, "reaching")?;
        let reaching = group(line)?;
        let without = |line: &mut Line<'_>| {
            let _ = has_sign(line, ",");
            words(line, "without a no-op")
        };
        let without_no_op = maybe(line, without).is_some();
        return Ok(Order::Elect { nodes: vec![node], reaching, without_no_op });
    }
    if has(line, "skips its next no-op") {
        return Ok(Order::SkipNoOp(vec![node]));
    }
    if has(line, "replicates to") {
        let to = group(line)?;
        return Ok(Order::Replicate { from: node, to, up_to: up_to(line)? });
    }
    nothing()
}

/// `entry`, `3 entries`
fn last_entries(line: &mut Line<'_>) -> Read<u64> {
    if has(line, "entry") {
        return Ok(1);
    }
    let count = number(line, TokenKind::Entries)?;
    one_or_more(line, "entry", "entries")?;
    Ok(count)
}
