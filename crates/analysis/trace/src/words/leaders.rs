//! The sentences about leaders: who was leader when, when there was none, and why.

use recraft_i18n::punctuation::{signs, two_sentences};
use recraft_i18n::{decimal_mark, t, tn};

use crate::event::{Node, Role, Term, What};
use crate::leadership::{Election, Gap, GapKind, Length, Reason, Sign};
use crate::obstacle::{Obstacle, obstacle};
use crate::trace::Trace;

/// A line in the list of leaders.
#[derive(Clone, Copy, Debug)]
pub enum Period<'a> {
    Leader(&'a Election, Node),
    /// Another node leads the same term.
    Rival(&'a Election, Node),
    NoLeader(&'a Gap),
}

/// The leaders and the times without a leader, each with its first event, in order.
#[must_use]
pub fn periods<'a>(trace: &'a Trace) -> Vec<(usize, Period<'a>)> {
    let elections = trace.elections();
    let leader = |election: &'a Election| {
        let (node, event) = election.leader?;
        Some((event, Period::Leader(election, node)))
    };
    let rival = |election: &'a Election| {
        election.rivals.iter().map(move |&(node, event)| (event, Period::Rival(election, node)))
    };
    // A test changes its leaders all the time, but in production each change is an incident.
    let is_told = |gap: &&Gap| gap.is_long() || (!trace.is_test() && gap.kind == GapKind::Sure);
    let gaps = trace.gaps().iter().filter(is_told).map(|gap| (gap.from, Period::NoLeader(gap)));
    let mut periods: Vec<_> =
        elections.iter().filter_map(leader).chain(elections.iter().flat_map(rival)).chain(gaps).collect();
    // If only the new leader shows that there was none, both have the same event.
    let ends_here =
        |period: &Period<'_>| matches!(period, Period::NoLeader(gap) if gap.until == Some(gap.from));
    periods.sort_by_key(|(event, period)| (*event, !ends_here(period)));
    periods
}

#[must_use]
pub fn leads(trace: &Trace, node: Node, term: Option<Term>) -> String {
    let node = trace.name(node);
    match term {
        Some(term) => t!("{node} leads term {term}", node, term),
        None => t!("{node} leads", node),
    }
}

/// The leader of an election.
#[must_use]
pub fn leader(trace: &Trace, election: &Election, node: Node) -> String {
    let name = trace.name(node);
    let witness = election.leader.map(|(_, event)| trace.events()[event].node);
    if let (Sign::Ends, Some(witness)) = (election.sign, witness)
        && witness != node
    {
        // A follower misses its leader only after a timeout.
        let leads = leads(trace, node, election.term);
        return t!("{leads}, until {witness} misses it", leads, witness = trace.name(witness));
    }
    match (election.sign, election.term) {
        (Sign::Begins, term) => leads(trace, node, term),
        (Sign::Ends, Some(term)) => t!("{node} leads term {term} until here", node = name, term),
        (Sign::Ends, None) => t!("{node} leads until here", node = name),
        (Sign::Vote, Some(term)) => t!("{node} probably leads term {term}", node = name, term),
        (Sign::Vote, None) => t!("{node} probably leads", node = name),
        (Sign::Past, Some(term)) => t!("{node} was leader earlier, in term {term}", node = name, term),
        (Sign::Past, None) => t!("{node} was leader earlier", node = name),
    }
}

/// The periods that fit on a screen: the first ones, the last ones, and the longest time without a leader. Also returns
/// how many are left out.
#[must_use]
pub fn excerpt(mut periods: Vec<(usize, Period<'_>)>) -> (Vec<(usize, Period<'_>)>, usize) {
    const FIRST: usize = 4;
    const LAST: usize = 8;
    let count = periods.len();
    let length = |place: &usize| match periods[*place].1 {
        Period::NoLeader(gap) => gap.length.map(|length| length.min_us),
        _ => None,
    };
    let longest = (0..count).max_by_key(length);
    let mut places = 0..count;
    periods.retain(|_| {
        let place = places.next().unwrap_or(0);
        place < FIRST || place + LAST >= count || Some(place) == longest
    });
    let left_out = count - periods.len();
    (periods, left_out)
}

#[must_use]
pub fn also_leads(trace: &Trace, node: Node, term: Option<Term>) -> String {
    let term = term.map_or_else(|| "?".to_owned(), |term| term.to_string());
    t!("{node} leads term {term}, too", node = trace.name(node), term)
}

/// A duration in at most two units.
fn span(us: u64) -> String {
    // The chart of an experiment shows the same lengths, and rounds them, too.
    let ms = us.saturating_add(500) / 1_000;
    let s = ms / 1_000;
    let tenths = (us + 50_000) / 100_000;
    match s {
        0 if (1..950).contains(&us) => format!("0{}{} ms", decimal_mark(), ((us + 50) / 100).max(1)),
        0 => format!("{ms} ms"),
        1..100 => format!("{}{}{} s", tenths / 10, decimal_mark(), tenths % 10),
        100..3_600 => format!("{} min {} s", s / 60, s % 60),
        3_600..172_800 => format!("{} h {} min", s / 3_600, s / 60 % 60),
        _ => format!("{} d {} h", s / 86_400, s / 3_600 % 24),
    }
}

/// A length, or its bounds. `None` if nothing is known about it.
pub(crate) fn length(Length { min_us, max_us }: Length) -> Option<String> {
    let min = span(min_us);
    match max_us {
        None if min_us == 0 => None,
        None => Some(t!("at least {min}", min)),
        Some(0) => Some(t!("less than {max}", max = span(1_000))),
        Some(max_us) if span(max_us) == min => Some(min),
        Some(max_us) if min_us == 0 => Some(t!("at most {max}", max = span(max_us))),
        Some(max_us) => Some(t!("{min} to {max}", min, max = span(max_us))),
    }
}

/// Why a leader perhaps does not lead any more: what another node does.
pub(crate) enum Doubt {
    Asks,
    HasNoLeader,
    LaterTerm,
}

pub(crate) fn doubt(trace: &Trace, gap: &Gap) -> Doubt {
    let event = &trace.events()[gap.from];
    let role = trace.state(gap.from).nodes[event.node.place()].role;
    if matches!(role, Some(Role::Candidate | Role::PreCandidate)) || event.what != What::Changed {
        Doubt::Asks
    } else if event.facts.has_lost_leader {
        Doubt::HasNoLeader
    } else {
        Doubt::LaterTerm
    }
}

/// A time without a leader.
#[must_use]
pub fn no_leader(trace: &Trace, gap: &Gap) -> String {
    match (gap.kind, gap.until, gap.length.and_then(length)) {
        // Only a follower names the next leader, and perhaps it was cut off.
        (GapKind::Doubtful, Some(until), time) => {
            let node = trace.events()[until].node;
            match time {
                Some(time) if node == trace.events()[gap.from].node => {
                    t!("{node} had no leader for {time}", node = trace.name(node), time)
                }
                Some(time) => t!("no known leader for {time}", time),
                None => t!("no known leader").into(),
            }
        }
        (GapKind::Doubtful, None, _) => match doubt(trace, gap) {
            Doubt::Asks => {
                t!("another node asks for votes, and the log does not show whether the leader still works")
            }
            Doubt::HasNoLeader => {
                t!("a node has no leader, and the log does not show whether the leader still works")
            }
            Doubt::LaterTerm => t!("a node is in a later term, and the log does not show its leader"),
        }
        .into(),
        (_, None, _) if trace.complete => t!("no leader until the end of the log").into(),
        // Perhaps another node is leader, and its lines are missing.
        (_, None, _) => t!("no known leader until the end of the log").into(),
        (.., Some(time)) if gap.length.is_some_and(|length| length.max_us.is_none()) => {
            t!("no leader for {time}, and the log does not show since when", time)
        }
        (.., Some(time)) => t!("no leader for {time}", time),
        _ => t!("no leader").into(),
    }
}

#[must_use]
pub fn reason(leader: &str, reason: Reason) -> String {
    match reason {
        Reason::Removed => t!("{leader} was removed from the cluster", leader),
        Reason::Transferred => t!("{leader} transferred the leadership", leader),
        Reason::Stopped => t!("{leader} had stopped", leader),
        Reason::Emptied => t!("{leader} started again without its data", leader),
        Reason::NoMajority => t!("a majority did not respond to {leader}", leader),
        Reason::LeftBehind => t!("{leader} may still have led the old cluster", leader),
        Reason::Unreachable => t!("nothing arrived from {leader}", leader),
    }
}

/// The time without a leader that lasts until the end of the log.
#[must_use]
pub fn leaderless_end(gaps: &[Gap]) -> Option<&Gap> {
    gaps.iter().find(|gap| is_leaderless(gap))
}

/// Whether there is no leader from this time to the end of the log.
pub(crate) fn is_leaderless(gap: &Gap) -> bool {
    gap.until.is_none() && gap.kind != GapKind::Doubtful
}

/// Why no node became leader, as far as the log shows it.
#[must_use]
pub fn no_progress(trace: &Trace, gap: &Gap) -> Option<String> {
    if let Some(winners) = super::waiting::silent_winners(trace, gap) {
        return Some(winners);
    }
    if let Some(cause) = super::majority::in_gap(trace, gap) {
        return Some(if gap.elections == 0 { cause } else { two_sentences(cause, failed_elections(gap)) });
    }
    if gap.until.is_some() && gap.elections == 0 {
        return None;
    }
    let found = obstacle(trace, gap);
    let has_winner = matches!(found, Some(Obstacle::VotesNotCounted { .. }));
    let elections = if gap.elections > 0 && !has_winner { Some(failed_elections(gap)) } else { None };
    let name = |node| trace.name(node);
    let why = found.map(|obstacle| match obstacle {
        Obstacle::TimerRestarted { node } => {
            t!("{node} started its election timer again when it refused a vote.", node = name(node))
        }
        Obstacle::LogBehind { candidate, voter } => t!(
            "{voter} refused its vote, because the log of {candidate} is behind.",
            voter = name(voter),
            candidate = name(candidate)
        ),
        Obstacle::VotesNotCounted { candidate, term } => t!(
            "{candidate} got the votes of a majority in term {term}, but did not become leader.",
            candidate = name(candidate),
            term
        ),
        Obstacle::SplitVotes => {
            t!("Several nodes asked for votes in the same term, so the votes were split.").into()
        }
        Obstacle::GaveUp { candidate } => {
            t!("{candidate} did not win, and did not start another election.", candidate = name(candidate))
        }
        Obstacle::Refused { candidate } => {
            t!("Other nodes refused to vote for {candidate}.", candidate = name(candidate))
        }
    });
    // The authors of a program in production know this.
    let check = if trace.is_test() { found.and_then(advice).map(ToOwned::to_owned) } else { None };
    let words: Vec<String> = elections.into_iter().chain(why).chain(check).collect();
    (!words.is_empty()).then(|| words.join(signs().space))
}

fn failed_elections(gap: &Gap) -> String {
    tn!(
        gap.elections,
        "{count} election was started, and no node won it.",
        "{count} elections were started, and no node won."
    )
}

/// What to check in the program.
fn advice(obstacle: Obstacle) -> Option<&'static str> {
    Some(match obstacle {
        Obstacle::TimerRestarted { .. } => {
            t!("Restart the timer only when the node votes, or hears from the leader of its term.")
        }
        Obstacle::VotesNotCounted { .. } => t!("Check how it counts votes, and how many it needs."),
        Obstacle::SplitVotes => t!("Check that each election timeout is a new random number."),
        Obstacle::GaveUp { .. } => t!("Check that a candidate starts its election timer again."),
        Obstacle::LogBehind { .. } | Obstacle::Refused { .. } => return None,
    })
}
