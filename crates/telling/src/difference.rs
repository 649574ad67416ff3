//! What differs between two runs. Each sentence has only values that were measured in them, and names no cause.

use std::cmp::Reverse;

use recraft_protocol::machine::Operation;
use recraft_sim::order::Order;
use recraft_sim::tracks::{Goal, Request, Tracks};
use recraft_words::{t, tn};

use crate::words::lists::duration;

/// How much a sentence matters. Later variants matter more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    Same,
    /// A difference in time, or one that counts like this many microseconds.
    Time(u64),
    ClientOutcome,
    ReconfigurationOutcome,
    Safety,
}

/// People who reconfigure a cluster mostly ask about that, so its time counts this many times.
const RECONFIGURATION_FACTOR: u64 = 4;
/// One more election counts like this difference in time.
const ELECTION_US: u64 = 100_000;

/// Compares two runs before `end_us`, which both must reach. There is at least one sentence, and the most important is first.
pub fn differences(before: &Tracks, now: &Tracks, end_us: u64) -> Vec<String> {
    let mut found = Vec::new();
    found.extend(safety(before, now, end_us));
    for (old, new) in pairs(before, now, end_us) {
        found.extend(request(old, new, end_us));
    }
    found.extend(leaderless(before, now, end_us));
    found.extend(elections(before, now, end_us));
    // Of two requests with the same weight, the later one is closer to what the user is doing.
    found.reverse();
    found.order_by_key(|(weight, _)| Reverse(*weight));
    if found.is_empty() {
        return vec![t!(
            "In the first {end}, both runs have the same number of elections and the same time without a working leader.",
            end = duration(end_us)
        )];
    }
    found.into_iter().map(|(_, sentence)| sentence).collect()
}

fn safety(before: &Tracks, now: &Tracks, end_us: u64) -> Option<(Weight, String)> {
    let first = |tracks: &Tracks| tracks.violations(&(0..end_us)).first().copied().map(duration);
    let end = duration(end_us);
    let sentence = match (first(before), first(now)) {
        (None, None) => return None,
        (None, Some(at)) => {
            t!("Now a safety check fails at {at}. Before, none had failed by {end}.", at, end)
        }
        (Some(at), None) => {
            t!("Now no safety check has failed by {end}. Before, one failed at {at}.", end, at)
        }
        (Some(before), Some(at)) if before == at => t!("A safety check fails at {at} in both runs.", at),
        (Some(before), Some(now)) => {
            t!("A safety check fails in both runs: now at {now}, before at {before}.", now, before)
        }
    };
    Some((Weight::Safety, sentence))
}

/// Says whether two requests of different runs are the same one.
type Rule = dyn Fn(&Request, &Request) -> bool;

/// Finds each request in the other run: at the same time if possible, or else in order.
fn pairs<'a>(
    before: &'a Tracks,
    now: &'a Tracks,
    end_us: u64,
) -> Vec<(Option<&'a Request>, Option<&'a Request>)> {
    let begun = |tracks: &'a Tracks| tracks.requests().iter().filter(|request| request.began.at_us < end_us);
    let mut unpaired: Vec<&Request> = begun(before).collect();
    let mut pairs: Vec<(Option<&Request>, &Request)> = begun(now).map(|new| (None, new)).collect();
    let has_same_time = |one: &Request, other: &Request| one.began.at_us == other.began.at_us;
    let rules: [&Rule; 3] = [
        &move |one, other| is_alike(&one.goal, &other.goal) && has_same_time(one, other),
        &|one, other| is_alike(&one.goal, &other.goal),
        &move |one, other| has_other_members(&one.goal, &other.goal) && has_same_time(one, other),
    ];
    for rule in rules {
        for (old, new) in pairs.iter_mut().filter(|(old, _)| old.is_none()) {
            *old = unpaired.iter().position(|other| rule(other, new)).map(|index| unpaired.remove(index));
        }
    }
    let missing = unpaired.into_iter().map(|old| (Some(old), None));
    pairs.into_iter().map(|(old, new)| (old, Some(new))).chain(missing).collect()
}

/// New clusters can have other numbers in the other run.
fn is_alike(one: &Goal, other: &Goal) -> bool {
    match (one, other) {
        (Goal::Split(_, one), Goal::Split(_, other)) | (Goal::Merge(_, one), Goal::Merge(_, other)) => {
            one == other
        }
        _ => one == other,
    }
}

/// Whether both are a split or a merge of one cluster, whose members an earlier edit has changed.
fn has_other_members(one: &Goal, other: &Goal) -> bool {
    match (one, other) {
        (Goal::Split(_, one), Goal::Split(_, other)) | (Goal::Merge(_, one), Goal::Merge(_, other)) => {
            !one.intersection(other).is_empty()
        }
        _ => false,
    }
}

fn request(old: Option<&Request>, new: Option<&Request>, end_us: u64) -> Option<(Weight, String)> {
    let request = new.or(old)?;
    let what = subject(request);
    let is_of_client = matches!(request.goal, Goal::Response(..));
    let outcome = if is_of_client { Weight::ClientOutcome } else { Weight::ReconfigurationOutcome };
    let Some(new) = new else { return Some((outcome, t!("{what} no longer starts.", what))) };
    let Some(old) = old else {
        // A new write is usually the edit itself, and not its effect.
        let weight = if is_of_client { Weight::Time(0) } else { outcome };
        return Some((weight, t!("{what} is new in this run.", what)));
    };
    let end = duration(end_us);
    Some(match (old.took_us(end_us), new.took_us(end_us)) {
        (None, None) => (Weight::Same, t!("{what} has not finished by {end} in either run.", what, end)),
        (None, Some(us)) => (
            outcome,
            t!(
                "{what} now takes {now}. Before, it had not finished by {end}.",
                what,
                now = duration(us),
                end
            ),
        ),
        (Some(us), None) => (
            outcome,
            t!(
                "{what} has not finished by {end}. Before, it took {before}.",
                what,
                end,
                before = duration(us)
            ),
        ),
        (Some(before_us), Some(now_us)) => {
            let [before, now] = [before_us, now_us].map(duration);
            if before != now {
                let factor = if is_of_client { 1 } else { RECONFIGURATION_FACTOR };
                let weight = Weight::Time(factor * before_us.abs_diff(now_us));
                (weight, t!("{what} takes {now} instead of {before}.", what, now, before))
            } else if is_of_client {
                return None;
            } else {
                (Weight::Same, t!("{what} takes {now} in both runs.", what, now))
            }
        }
    })
}

fn subject(request: &Request) -> String {
    let at = duration(request.began.at_us);
    match &request.goal {
        Goal::Response(_, Operation::Get { .. }) => t!("The read at {at}", at),
        Goal::Response(..) => t!("The write at {at}", at),
        Goal::Split(..) => t!("The split at {at}", at),
        Goal::Merge(..) => t!("The merge at {at}", at),
        Goal::Members(members) => tn!(
            members.len(),
            "The change to {count} member at {at}",
            "The change to {count} members at {at}",
            at
        ),
    }
}

fn leaderless(before: &Tracks, now: &Tracks, end_us: u64) -> Option<(Weight, String)> {
    let times = [before, now].map(|tracks| leaderless_us(tracks, end_us));
    let [before, now] = times.map(duration);
    if before == now {
        return None;
    }
    let sentence = t!(
        "In the first {end}, the time without a working leader is {now} instead of {before}.",
        end = duration(end_us),
        now,
        before
    );
    Some((Weight::Time(times[0].abs_diff(times[1])), sentence))
}

/// For how long at least one cluster has no leader with a quorum.
fn leaderless_us(tracks: &Tracks, end_us: u64) -> u64 {
    let phases = tracks.lineage().iter().flat_map(|record| tracks.phases(record.cluster, &(0..end_us)));
    let mut gaps: Vec<(u64, u64)> = phases
        .filter(|span| span.value.working_leader().is_none())
        .map(|span| (span.from_us, span.until_us))
        .collect();
    gaps.sort_unstable();
    let mut sum_us = 0;
    let mut counted_until_us = 0;
    for (from_us, until_us) in gaps {
        sum_us += until_us.saturating_sub(from_us.max(counted_until_us));
        counted_until_us = counted_until_us.max(until_us);
    }
    sum_us
}

fn elections(before: &Tracks, now: &Tracks, end_us: u64) -> Option<(Weight, String)> {
    let [before, now] = [before, now].map(|tracks| tracks.elections_before(end_us));
    if before == now {
        return None;
    }
    let sentence = tn!(
        now,
        "In the first {end}, the nodes start {count} election instead of {before}.",
        "In the first {end}, the nodes start {count} elections instead of {before}.",
        end = duration(end_us),
        before
    );
    Some((Weight::Time(before.abs_diff(now) as u64 * ELECTION_US), sentence))
}
