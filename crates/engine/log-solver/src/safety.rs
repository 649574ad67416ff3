//! Which entries no sequence of elections and deliveries can overwrite.
//!
//! An entry is lost if a node without it becomes leader. It is not enough to ask who can win now, because a delivery can
//! make a log *less* up to date. In `1 2 5 / 1 2 5 / 1 4 / 3 / empty`, the first node can win, and replace `1 4` by `1 2`.
//! Then the node with `3` has three votes.

use recraft_protocol::types::Term;

use crate::log::{Log, ahead_of, can_win, rank, wins_despite};
use crate::reason::beginnings;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Safety {
    /// A node with the most up-to-date log. It can win, so it has all safe entries.
    pub holder: usize,
    /// So many entries at the start of its log are safe. No other entry of any log is.
    pub length: usize,
    /// What can overwrite the entry after them. If the logs differ there, this is about the entry that most nodes have.
    pub threat: Option<Threat>,
}

/// A node that can become leader without an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Threat {
    pub node: usize,
    /// A node that has the entry.
    pub victim: usize,
    /// Otherwise, other leaders must first overwrite entries of its voters.
    pub can_win_now: bool,
}

/// All nodes count, because a node that is down can return. `None` if the logs contradict each other.
#[must_use]
pub fn safe_entries(logs: &[Log]) -> Option<Safety> {
    beginnings(logs).ok()?;
    let holder = most_up_to_date(0..logs.len(), logs)?;
    let log = &logs[holder];
    let threat_to = |place: usize| {
        // Entries with the same index and term follow the same entries.
        let without = (0..logs.len()).filter(|&node| logs[node].get(place) != Some(&log[place]));
        let node = most_up_to_date(without, logs)?;
        if !can_ever_win(node, log, logs) {
            return None;
        }
        Some(Threat { node, victim: holder, can_win_now: can_win(&logs[node], logs) })
    };
    for length in 0..log.len() {
        if let Some(threat) = threat_to(length) {
            let threat = match more_widespread(holder, length, logs) {
                // The most up-to-date log can always win.
                Some(victim) => Threat { node: holder, victim, can_win_now: true },
                None => threat,
            };
            return Some(Safety { holder, length, threat: Some(threat) });
        }
    }
    Some(Safety { holder, length: log.len(), threat: None })
}

/// A node whose entry after the first `length` entries of `holder` is on more nodes than that of `holder`. Such an entry looks
/// safest, so it is the one that needs a reason.
fn more_widespread(holder: usize, length: usize, logs: &[Log]) -> Option<usize> {
    let safe = &logs[holder][..length];
    let next = |node: usize| logs[node].strip_prefix(safe)?.first();
    let copies = |node: usize| (0..logs.len()).filter(|&other| next(other) == next(node)).count();
    let most = (0..logs.len()).rev().filter(|&node| next(node).is_some()).max_by_key(|&node| copies(node))?;
    if copies(most) > copies(holder) { Some(most) } else { None }
}

/// Of equal logs, this is the first one.
fn most_up_to_date(nodes: impl DoubleEndedIterator<Item = usize>, logs: &[Log]) -> Option<usize> {
    nodes.rev().max_by_key(|&node| rank(&logs[node]))
}

/// Whether a node can win with its present log, now or later. `best` is the most up-to-date log.
///
/// Until then, each leader is ahead of it. Compare the parts of their logs that are not ahead. If all possible leaders have the
/// same part, they only replace what follows it. So they stay ahead, and are enough to block the election.
///
/// If two of them differ, one has an entry in this part that the other lacks. The first one wins, and appends an entry, so that
/// it can win again. The other one wins, and copies its log to the rest. Then the first one wins, and overwrites these logs with
/// only its part. Now all but itself vote for the node.
fn can_ever_win(node: usize, best: &[Term], logs: &[Log]) -> bool {
    let own = &logs[node];
    let ahead = ahead_of(own, logs);
    if wins_despite(ahead.len(), logs) {
        return true;
    }
    let differs = |&other: &usize| part_not_ahead(&logs[other], own) != part_not_ahead(best, own);
    // Each rival is further ahead, so this ends.
    let rival = most_up_to_date(ahead.into_iter().filter(differs), logs);
    rival.is_some_and(|rival| can_ever_win(rival, best, logs))
}

/// The longest prefix of a log with which a node would vote for this candidate.
fn part_not_ahead<'a>(log: &'a [Term], candidate: &[Term]) -> &'a [Term] {
    let term = rank(candidate).term;
    let earlier = log.partition_point(|&own| own < term);
    let not_later = log.partition_point(|&own| own <= term);
    &log[..candidate.len().clamp(earlier, not_later)]
}
