//! Whether logs can occur: the reason against them, or their history.
//!
//! The reader has typed these logs with the numbers of their nodes, and the history becomes a scenario. So there are no names.

use recraft_i18n::punctuation::{signs, two_sentences, with_brackets};
use recraft_i18n::{NUMBERS, t, tn};
use recraft_log_solver::{Cell, Delivery, History, LostElection, Reason, Reign};
use recraft_protocol::types::{NodeId, Term};

use crate::safety::Rows;

use super::lists::all_of;

/// Of a longer log, a sentence has only the end.
const QUOTED_MAX: usize = 8;

#[must_use]
pub fn from_term(history: &History) -> String {
    let term = history.term;
    if history.is_lowest {
        t!("These logs can exist, from term {term} on.", term)
    } else {
        t!("These logs can exist in term {term}, and perhaps earlier.", term)
    }
}

/// Why the logs cannot occur, in whole sentences.
#[must_use]
pub fn reason(reason: &Reason, rows: &Rows) -> String {
    let name = |cell: &Cell| rows.nodes[cell.node];
    match reason {
        Reason::TermFalls(cell) => {
            t!(
                "The terms of {node} go down at entry {index}.",
                node = NUMBERS.of(name(cell)),
                index = cell.index
            )
        }
        Reason::TwoBeginnings { term, one, other } => t!(
            "Term {term} has only one leader, but {one} and {other} differ before its first entry.",
            term,
            one = NUMBERS.of(name(one)),
            other = NUMBERS.of(name(other))
        ),
        Reason::NoWinner(lost) => {
            let why = tn!(
                lost.ahead.len(),
                "But {logs} already existed on another node, which would have refused.",
                "But {logs} already existed, each on another node. These nodes would have refused.",
                logs = logs_ahead(lost, rows)
            );
            lost_election(lost, &why, rows)
        }
        Reason::ArrivedTooEarly(lost) => {
            let why = t!(
                "Some entries had to arrive before that, because no later leader could bring them. So too many logs were ahead, for example {logs}.",
                logs = logs_ahead(lost, rows)
            );
            lost_election(lost, &why, rows)
        }
        Reason::CannotLead { leader, ahead } => t!(
            "{leader} cannot be the leader: it does not get the votes of {nodes}.",
            leader = NUMBERS.of(rows.nodes[*leader]),
            nodes = all_of(NUMBERS.each(ahead.iter().map(name)))
        ),
        Reason::NotCommitted(cell) => t!(
            "Entry {index} cannot be committed: no leader can have had it on a majority, together with an entry of its own term.",
            index = cell.index
        ),
    }
}

fn lost_election(lost: &LostElection, why: &str, rows: &Rows) -> String {
    let term = lost.term;
    let candidate = match &rows.logs[lost.first.node][..lost.first.index - 1] {
        [] => t!("No node can have won term {term}. The candidate had an empty log.", term),
        log => {
            t!("No node can have won term {term}. The candidate had the log {log}.", term, log = quoted(log))
        }
    };
    let all = rows.nodes.len();
    let votes = t!("That leaves {votes} of {all} votes.", votes = all - lost.ahead.len(), all);
    two_sentences(two_sentences(candidate, why), votes)
}

fn logs_ahead(lost: &LostElection, rows: &Rows) -> String {
    let log = |cell: &Cell| {
        with_brackets(quoted(&rows.logs[cell.node][..cell.index]), NUMBERS.of(rows.nodes[cell.node]))
    };
    all_of(lost.ahead.iter().map(log))
}

fn quoted(log: &[Term]) -> String {
    let left_out = log.len().saturating_sub(QUOTED_MAX);
    let terms: Vec<String> = log[left_out..].iter().map(Term::to_string).collect();
    format!("[{}{}]", if left_out > 0 { "… " } else { "" }, terms.join(" "))
}

/// The log with which a leader asked for votes. Its voters did not see the entries that it has appended since then.
#[must_use]
pub fn log_at_election(leader: NodeId, log: &[Term]) -> String {
    let node = NUMBERS.of(leader);
    if log.is_empty() {
        t!("At the election, the log of {node} was empty.", node)
    } else {
        t!("At the election, {node} had only {log}.", node, log = quoted(log))
    }
}

/// The election of a leader, and what it appends.
#[must_use]
pub fn election(reign: &Reign, rows: &Rows) -> String {
    let leader = rows.nodes[reign.leader];
    let term = reign.term;
    let voters = (0..rows.nodes.len()).filter(|node| !reign.refusers.contains(node));
    let votes = if reign.refusers.is_empty() {
        t!("all nodes").to_owned()
    } else {
        all_of(NUMBERS.each(voters.map(|node| rows.nodes[node])))
    };
    match reign.log.len() - reign.inherited() {
        0 => t!(
            "{leader} wins term {term} with the votes of {votes}, and does not append anything.",
            leader = NUMBERS.of(leader),
            term,
            votes
        ),
        new => tn!(
            new,
            "{leader} wins term {term} with the votes of {votes}, and appends {count} entry.",
            "{leader} wins term {term} with the votes of {votes}, and appends {count} entries.",
            leader = NUMBERS.of(leader),
            term,
            votes
        ),
    }
}

#[must_use]
pub fn delivery(delivery: &Delivery, reign: &Reign, rows: &Rows) -> String {
    let leader = rows.nodes[reign.leader];
    let nodes = all_of(NUMBERS.each(delivery.to.iter().map(|&node| rows.nodes[node])));
    if delivery.up_to == reign.log.len() {
        t!("{leader} copies its whole log to {nodes}.", leader = NUMBERS.of(leader), nodes)
    } else {
        t!(
            "{leader} copies its log to {nodes}, but only up to index {index}.",
            leader = NUMBERS.of(leader),
            nodes,
            index = delivery.up_to
        )
    }
}

/// All elections and deliveries as one text.
#[must_use]
pub fn history(history: &History, rows: &Rows) -> String {
    let mut sentences = Vec::new();
    for reign in &history.reigns {
        sentences.push(election(reign, rows));
        sentences.extend(reign.deliveries.iter().map(|one| delivery(one, reign, rows)));
    }
    sentences.join(signs().space)
}
