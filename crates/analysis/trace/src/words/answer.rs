//! The answer for an engineer on call: is there a leader, since when, who answers, and what the log
//! complains about.

use std::collections::BTreeSet;

use recraft_i18n::punctuation::{signs, two_sentences};
use recraft_i18n::{t, tn};

use crate::event::{Cause, Connection, Event, Node, Role, What};
use crate::leadership::{GapKind, Leadership, Length, Sign};
use crate::trace::Trace;
use crate::words::leaders::{Doubt, doubt, is_leaderless, leaderless_end, length, periods};
use crate::words::members::Members;

/// How many terms are named.
const TERMS: usize = 10;

/// At most a few sentences, however long the log is. `when` names the moment of an event.
#[must_use]
pub fn answer(trace: &Trace, when: &dyn Fn(usize) -> String) -> Vec<String> {
    let gaps = trace.gaps();
    let mut said = vec![now(trace, when)];
    if trace.unread.count > 0 && (leaderless_end(gaps).is_none() || trace.clusters().len() > 1) {
        said.push(tn!(
            trace.unread.count,
            "{count} later line was not understood, so the leader may have changed:",
            "{count} later lines were not understood, so the leader may have changed:"
        ));
        said.extend(trace.unread.lines.iter().map(|line| t!("“{line}”", line)));
    }
    said.extend(super::history::beginnings(trace, when));
    said.extend(outages(trace));
    said.extend(super::majority::main_time(trace, when));
    let last = periods(trace).last().map(|(event, _)| *event);
    let members =
        if trace.clusters().len() > 1 { Members::default() } else { Members::of(trace, last.unwrap_or(0)) };
    said.extend(members.sentences(trace));
    let mut causes = complaints(trace, last);
    if members.is_any_missed() || members.all_answer || has_recovered(trace, last) {
        causes.remove(&Cause::NoConnection);
    }
    said.extend(causes.iter().map(|cause| complaint(*cause).to_owned()));
    said.extend(super::messages::questions(trace, when));
    said.extend(super::waiting::waiting(trace, when));
    said.extend(super::messages::unclear(trace));
    said
}

/// Who leads at the end, or since when nobody does.
fn now(trace: &Trace, when: &dyn Fn(usize) -> String) -> String {
    let Leadership { elections, gaps } = trace.leadership();
    let rivals = elections.iter().filter(|election| !election.rivals.is_empty());
    let tests = trace.events().iter().filter_map(|event| event.facts.rivals_in);
    let contested = set_of(rivals.map(|election| election.term).chain(tests.map(Some)));
    if !contested.is_empty() {
        let terms: Vec<String> = contested.iter().take(TERMS).flatten().map(ToString::to_string).collect();
        return t!(
            "The log shows several leaders at once in term {terms}.",
            terms = terms.join(signs().list)
        );
    }
    let end = leaderless_end(gaps);
    let in_order = || elections.iter().filter(|election| election.sign != Sign::Past);
    let leaders = || in_order().filter_map(|election| Some((election.leader?, election.sign)));
    let Some(((last, event), sign)) = leaders().max_by_key(|((_, event), _)| *event) else {
        return match end {
            Some(_) if trace.complete => t!("No node became leader.").into(),
            Some(_) => t!("No node became leader, as far as this log shows.").into(),
            None => t!("This log does not show who was leader.").into(),
        };
    };
    let clusters = trace.clusters().len();
    if clusters > 1 {
        let without = set_of(gaps.iter().filter(|gap| is_leaderless(gap)).map(|gap| gap.cluster));
        let led =
            elections.iter().filter(|election| election.leader.is_some()).map(|election| election.cluster);
        let led = set_of(led.filter(|cluster| !without.contains(cluster))).len();
        return tn!(
            led,
            "{count} of {clusters} clusters has a known leader at the end of the log.",
            "{count} of {clusters} clusters have a known leader at the end of the log.",
            clusters
        );
    }
    let node = trace.full_name(last);
    let first = &trace.events()[event];
    let open = gaps.iter().find(|gap| gap.until.is_none());
    let now = match (end.or(open), sign) {
        (Some(gap), _) if end.is_none() => {
            let other = trace.full_name(trace.events()[gap.from].node);
            let time = when(gap.from);
            match doubt(trace, gap) {
                Doubt::Asks => {
                    t!(
                        "Perhaps {node} still leads, but another node has asked for votes since {time}.",
                        node,
                        time
                    )
                }
                Doubt::HasNoLeader => {
                    t!(
                        "Perhaps {node} still leads, but {other} has had no leader since {time}.",
                        node,
                        other,
                        time
                    )
                }
                Doubt::LaterTerm => t!(
                    "The last known leader was {node}. {other} has been in a later term since {time}.",
                    node,
                    other,
                    time
                ),
            }
        }
        (Some(gap), _) if trace.complete => {
            t!("There has been no leader since {time}. The last one was {node}.", time = when(gap.from), node)
        }
        // Perhaps another node is leader, and its lines are missing.
        (Some(gap), _) => {
            t!("No leader is known since {time}. The last one was {node}.", time = when(gap.from), node)
        }
        (None, Sign::Vote) => t!("The leader is probably {node}.", node),
        (None, _) if trace.unread.count > 0 || is_forgotten(trace, last) => {
            let shows = |event: &Event| {
                event.facts.leader == Some(last)
                    || (event.node == last && event.facts.role == Some(Role::Leader))
            };
            let latest = trace.events().iter().rposition(shows).unwrap_or(event);
            t!("{node} was the leader at {time}.", node, time = when(latest))
        }
        (None, _) if first.node == last && first.facts.role == Some(Role::Leader) => {
            t!("The leader is {node}, since {time}.", node, time = when(event))
        }
        (None, _) => t!("The leader is {node}, at least since {time}.", node, time = when(event)),
    };
    let mut all: Vec<_> = leaders().map(|((node, event), _)| (event, node)).collect();
    all.sort_unstable();
    match all.windows(2).filter(|pair| pair[0].1 != pair[1].1).count() {
        0 => now,
        changes => {
            let changes = tn!(changes, "The leader changed once.", "The leader changed {count} times.");
            two_sentences(now, changes)
        }
    }
}

/// Whether the log of this leader is missing, and the last member that has named it has stopped or started since.
fn is_forgotten(trace: &Trace, leader: Node) -> bool {
    let Some(named) = trace.events().iter().rposition(|event| event.facts.leader == Some(leader)) else {
        return false;
    };
    let has_log = trace.last_state().nodes[leader.place()].event.is_some();
    let witness = trace.events()[named].node;
    let was_away =
        |event: &Event| event.node == witness && matches!(event.what, What::Restarted | What::Crashed);
    trace.is_excerpt() && !has_log && trace.events()[named + 1..].iter().any(was_away)
}

/// The sum of the times without a leader, if there are several. The list of leaders can be too long to show them all.
fn outages(trace: &Trace) -> Option<String> {
    if trace.is_test() || trace.clusters().len() > 1 {
        return None;
    }
    let mut count = 0;
    let mut sum = Length::exactly(0);
    let first_leader = trace.leadership().first_leader()?;
    for gap in trace.gaps().iter().filter(|gap| gap.until > Some(first_leader) && gap.kind == GapKind::Sure) {
        let length = gap.length?;
        count += 1;
        sum.min_us = sum.min_us.saturating_add(length.min_us);
        sum.max_us = sum.max_us.zip(length.max_us).map(|(sum_us, us)| sum_us.saturating_add(us));
    }
    if count < 2 {
        return None;
    }
    Some(t!("The cluster had no leader {count} times, for {time} in total.", count, time = length(sum)?))
}

/// Whether there is a leader, and the complaints about connections have ended with the last change, or when a server
/// came back. [`Members`] looks at the complaints that name a member.
fn has_recovered(trace: &Trace, last_change: Option<usize>) -> bool {
    let Some(last_change) = last_change else { return false };
    if trace.gaps().iter().any(|gap| gap.until.is_none()) {
        return false;
    }
    let since = trace.events()[last_change..].iter().rev();
    let is_back = |event: &Event| {
        event.what == What::Restarted || matches!(event.facts.connection, Some(Connection::Opened(_)))
    };
    let mut since = since.take_while(|event| !is_back(event));
    since.all(|event| event.facts.cause != Some((Cause::NoConnection, None)))
}

/// What the log complains about within a minute of the last change. Other complaints are usual, except a lost log.
fn complaints(trace: &Trace, last: Option<usize>) -> BTreeSet<Cause> {
    const NEAR_US: u64 = 60_000_000;
    let time = |event: usize| trace.events()[event].time_us;
    let is_near = |event: usize| {
        last.and_then(|last| Some(time(last)?.abs_diff(time(event)?))).is_none_or(|us| us <= NEAR_US)
    };
    let causes = trace.events().iter().enumerate().filter_map(|(at, event)| Some((at, event.facts.cause?.0)));
    set_of(causes.filter(|(at, cause)| *cause == Cause::LostLog || is_near(*at)).map(|(_, cause)| cause))
}

/// `collect` would first keep and sort all items, although most of them are equal.
fn set_of<T: Ord>(items: impl Iterator<Item = T>) -> BTreeSet<T> {
    let mut set = BTreeSet::new();
    set.extend(items);
    set
}

/// What the log complains about.
fn complaint(cause: Cause) -> &'static str {
    match cause {
        Cause::NoMemory => t!("A machine had no memory left, and killed the server."),
        Cause::LostLog => {
            t!("A server has stopped, because it has lost entries that the leader has committed.")
        }
        Cause::BadCertificate => t!("The log complains about a certificate."),
        Cause::OtherCluster => t!("The log complains that a server has another cluster ID."),
        Cause::RemovedMember => t!("Members were removed from the cluster."),
        Cause::SlowDisk => t!("The log complains about a slow disk or processor."),
        Cause::OtherClock => t!("The log complains that the clocks of the machines differ."),
        Cause::NoConnection => t!("The log complains that servers cannot be reached."),
    }
}
