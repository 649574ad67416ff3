//! The texts of this crate for users.

pub mod answer;
mod dropped;
pub mod history;
pub mod leaders;
mod majority;
mod members;
pub mod messages;
mod reading;
pub mod timeline;
pub mod waiting;

use std::fmt;

use recraft_i18n::full_width::narrowed;
use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};

pub use reading::{caveats, notice, notices, remarks};

use crate::event::{Cause, MessageKind, What};
use crate::read::{Attempt, Format, Hint, Problem, Unreadable};
use crate::rules::{self, Broken, Rule};
use crate::trace::Trace;

#[must_use]
pub fn format(format: Format) -> &'static str {
    match format {
        Format::Common => t!("common trace format"),
        Format::EtcdTrace => t!("trace of etcd's Raft library"),
        Format::Lab => t!("log of a course"),
        Format::Production => t!("server log"),
        Format::Maelstrom => t!("messages of Maelstrom"),
        Format::ModelChecker => t!("counterexample of a model checker (TLC, Apalache, Quint)"),
    }
}

#[must_use]
pub fn message(kind: &MessageKind) -> String {
    match kind {
        MessageKind::Vote => "RequestVote".into(),
        MessageKind::VoteResponse => t!("a vote").into(),
        MessageKind::PreVote => "PreVote".into(),
        MessageKind::PreVoteResponse => t!("a response to PreVote").into(),
        MessageKind::Append => "AppendEntries".into(),
        MessageKind::AppendResponse => t!("an acknowledgement").into(),
        MessageKind::Snapshot => "InstallSnapshot".into(),
        MessageKind::TimeoutNow => "TimeoutNow".into(),
        MessageKind::Other(name) => name.to_string(),
    }
}

/// What a rule demands, in one sentence.
#[must_use]
pub fn rule(rule: Rule) -> &'static str {
    match rule {
        Rule::OneLeader => t!("Each term has at most one leader."),
        Rule::ElectedByMajority => t!("A leader has the votes of a majority."),
        Rule::OneVote => t!("A node votes at most once in each term."),
        Rule::UpToDateCandidate => {
            t!("A node votes only for a candidate whose log is at least as up to date as its own.")
        }
        Rule::TermNeverDecreases => t!("The term of a node never decreases."),
        Rule::CommitNeverDecreases => t!("The commit index of a running node never decreases."),
        Rule::CommittedStays => t!("A committed entry is never overwritten or deleted."),
        Rule::CommittedByMajority => t!("A leader commits an entry only when a majority has it."),
        Rule::CommitsOwnTerm => t!("A leader commits by counting only entries of its own term."),
        Rule::LogsMatch => t!("If two logs share an entry, all entries before it are the same."),
        Rule::SameCommits => t!("All nodes commit the same entry at each index."),
        Rule::ReadsSeeWrites => t!("A read sees every write that was acknowledged before it."),
        Rule::OnceOnly => t!("A request takes effect at most once."),
        Rule::AcknowledgedStays => {
            t!("A node keeps the entries that it has acknowledged, until a later leader replaces them.")
        }
        Rule::RefusesOldLeader => t!("A node refuses the entries of a leader from an earlier term."),
        Rule::ChecksPreviousEntry => t!("A node accepts entries only if it has the entry before them."),
    }
}

/// Whether a rule can be checked with logs of this kind, if they contain enough.
#[must_use]
pub const fn can_be_checked(rule: Rule, format: Format) -> bool {
    format.shows_entries()
        || matches!(
            rule,
            Rule::OneLeader
                | Rule::ElectedByMajority
                | Rule::OneVote
                | Rule::UpToDateCandidate
                | Rule::TermNeverDecreases
        )
}

/// A sentence for all rules that logs of this kind can never prove.
#[must_use]
pub fn never_checked(rules: usize) -> String {
    tn!(
        rules,
        "{count} rule is about entries and clients. Logs of this kind do not contain them.",
        "{count} rules are about entries and clients. Logs of this kind do not contain them."
    )
}

/// What must be logged so that a rule can be checked.
#[must_use]
pub fn missing(rule: Rule, trace: &Trace) -> &'static str {
    let format = trace.format;
    match rule {
        _ if trace.only_messages => messages::unchecked(rule),
        Rule::AcknowledgedStays | Rule::RefusesOldLeader | Rule::ChecksPreviousEntry => {
            messages::unchecked(rule)
        }
        Rule::OneLeader => t!("Log when a node becomes leader, with its term."),
        Rule::ElectedByMajority => {
            t!("Log the votes, when a node becomes a candidate and leader, and the members of the cluster.")
        }
        Rule::OneVote => t!("Log each vote, with the candidate and the term."),
        Rule::UpToDateCandidate => {
            t!("Log each vote, and the last entry (index and term) of the voter and of the candidate.")
        }
        Rule::TermNeverDecreases => t!("Log the term of each node."),
        _ if !can_be_checked(rule, format) => t!("Logs of this kind do not contain the entries."),
        Rule::CommitNeverDecreases => t!("Log the commit index of each node."),
        Rule::CommittedStays | Rule::LogsMatch | Rule::SameCommits => {
            t!("Log the entries that each node writes to its log (index and term), and its commit index.")
        }
        Rule::CommittedByMajority => {
            t!(
                "Log every change of each log and commit index, and the members of the cluster. Then set “complete” in the first line."
            )
        }
        Rule::CommitsOwnTerm => t!("Log the commit index of the leader, and the terms of its entries."),
        Rule::ReadsSeeWrites => {
            t!("Log the requests and the responses of the clients, with keys and values.")
        }
        Rule::OnceOnly => t!("Log requests that append to a value, and the values that clients read."),
    }
}

/// What probably happened, if the meaning of some lines was guessed correctly.
#[must_use]
pub fn suspicion(trace: &Trace, broken: &Broken) -> String {
    let what = &broken.what;
    if trace.only_messages {
        return what.clone(); // It has certainly happened.
    }
    // The sentence can begin with the name of a node, which stays as it is.
    let is_name = trace.nodes().iter().any(|name| what.starts_with(&**name));
    let mut rest = what.chars();
    let what = match rest.next() {
        Some(first) if !is_name => first.to_lowercase().chain(rest).collect(),
        _ => what.clone(),
    };
    t!("It looks as if {what}", what)
}

/// Why this is only a suspicion.
#[must_use]
pub fn doubt(trace: &Trace, broken: &Broken) -> &'static str {
    if rules::dropped::can_explain(trace, broken.rule, &broken.events, broken.at()) {
        t!("An event or a field that was left out can explain this.")
    } else if trace.only_messages {
        messages::doubt(broken)
    } else if broken.events.iter().any(|&event| trace.events()[event].facts.is_guessed) {
        t!("The meaning of these lines was guessed. Check them.")
    } else {
        t!("The log does not show whether these nodes belong to the same cluster.")
    }
}

/// The most frequent reason why this happens.
#[must_use]
pub fn cause(trace: &Trace, broken: &Broken) -> &'static str {
    if let Some(cause) = trace.only_messages.then(|| messages::cause(trace, broken)).flatten() {
        return cause;
    }
    let restarts = |event: &usize| trace.events()[*event].what == What::Restarted;
    let restarted = broken.events.iter().any(restarts);
    match broken.rule {
        Rule::CommittedStays if restarted => {
            t!(
                "The entry was gone when the node started again. Usually it was not on disk yet, or the node does not read its whole log from there."
            )
        }
        Rule::OneLeader
            if trace
                .events()
                .iter()
                .any(|event| matches!(event.facts.cause, Some((Cause::RemovedMember, _)))) =>
        {
            t!(
                "Members were removed from the cluster. Perhaps each part has removed the other one, and has a majority of its own."
            )
        }
        Rule::OneLeader => {
            t!("Usually a node votes twice in a term, or a candidate counts a vote from an earlier term.")
        }
        Rule::ElectedByMajority => {
            t!(
                "Usually the majority is calculated incorrectly, or a vote is counted twice or in a later term."
            )
        }
        Rule::OneVote if restarted => {
            t!(
                "The node forgot its vote when it started again. Usually the vote is not on disk, or the node does not read it from there."
            )
        }
        Rule::OneVote => {
            t!(
                "Usually the vote is not on disk when the node sends it, or the node forgets it within the term."
            )
        }
        Rule::UpToDateCandidate => {
            t!(
                "Usually the lengths of the logs are compared first. The term of the last entry must come first."
            )
        }
        Rule::TermNeverDecreases => {
            t!("Usually the term is not on disk, or the node takes over the term of an old message.")
        }
        Rule::CommitNeverDecreases => {
            t!(
                "Usually the node takes over the commit index of a late message, although it has a higher one."
            )
        }
        Rule::RefusesOldLeader => {
            t!("Usually the node does not compare the term of the message with its own term.")
        }
        Rule::ChecksPreviousEntry => {
            t!("Usually the node does not compare the previous entry, or does not do so for heartbeats.")
        }
        Rule::CommittedStays | Rule::AcknowledgedStays => {
            t!(
                "Usually the node deletes entries because of a late message, although they do not conflict with it."
            )
        }
        Rule::CommittedByMajority => {
            t!(
                "Usually the majority is calculated incorrectly, or the leader counts a response to an older message."
            )
        }
        Rule::CommitsOwnTerm => {
            t!(
                "Usually the leader does not compare the term of the entry with its own term before it raises the commit index."
            )
        }
        Rule::LogsMatch => {
            t!(
                "Usually a follower does not compare the entry before the new ones, or does not delete the entries that conflict."
            )
        }
        Rule::SameCommits => {
            t!("Usually a follower commits entries that it has not compared with the log of the leader yet.")
        }
        Rule::ReadsSeeWrites => {
            t!("Usually a node answers a read without asking a majority whether it is still the leader.")
        }
        Rule::OnceOnly => {
            t!(
                "Usually a client sends a request again, and the cluster does not notice that it has applied it already."
            )
        }
    }
}

/// The file name of the lesson that explains the rule.
#[must_use]
pub const fn lesson(rule: Rule) -> &'static str {
    match rule {
        Rule::OneLeader | Rule::ElectedByMajority | Rule::RefusesOldLeader => "02-leader-election",
        Rule::UpToDateCandidate
        | Rule::LogsMatch
        | Rule::SameCommits
        | Rule::AcknowledgedStays
        | Rule::ChecksPreviousEntry => "05-repairing-logs",
        Rule::CommitsOwnTerm => "06-the-commit-rule",
        Rule::OneVote | Rule::TermNeverDecreases | Rule::CommittedStays => "07-crashes-and-disks",
        Rule::OnceOnly => "08-exactly-once",
        Rule::ReadsSeeWrites => "09-reading",
        Rule::CommitNeverDecreases | Rule::CommittedByMajority => "04-replication",
    }
}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.hint == Some(Hint::Merged) {
            return f.write_str(&hint(Hint::Merged));
        }
        if self.attempts.is_empty() {
            return f.write_str(t!("The file is empty. Choose a file with the log of a Raft cluster."));
        }
        let line: String = self.line.chars().take(LINE_MAX).collect();
        writeln!(f, "{}", t!("No known format fits this file. Its first line is “{line}”.", line))?;
        let mut others = Vec::new();
        let mut line = 0;
        for attempt in &self.attempts {
            match why(attempt) {
                Some(why) => writeln!(f, "- {why}")?,
                None => {
                    others.push(format(attempt.format));
                    line = attempt.line.max(line);
                }
            }
        }
        if !others.is_empty() {
            let formats = others.join(signs().semicolon);
            writeln!(
                f,
                "{}",
                t!("These formats were tried, and line {line} does not fit: {formats}.", line, formats)
            )?;
        }
        if let Some(hint) = self.hint {
            return f.write_str(&self::hint(hint));
        }
        f.write_str(t!("Check that the file contains the lines about elections, terms and votes. You can also write your log in the common trace format."))
    }
}

/// How to get a log that can be read.
fn hint(hint: Hint) -> String {
    let text = match hint {
        Hint::FullWidth(sign) => return full_width(&sign.to_string()),
        Hint::Etcd => t!(
            "This is a log of etcd without elections. Elections are at the level “info”: start etcd with --log-level=info. Then open the log from the time of the problem."
        ),
        Hint::HashiCorp => t!(
            "This is a log of Consul, Nomad or Vault without elections. Only servers log them. Use “consul monitor -log-level=debug” on a server, or the same command of Nomad or Vault."
        ),
        Hint::Kafka => t!(
            "This is a log of Kafka without changes of role. Open the log of a controller, and set the level of “org.apache.kafka.raft” to INFO."
        ),
        Hint::Merged => t!(
            "This file has the lines of several servers, and does not show which server wrote which line. Open one file for each server, all at once."
        ),
        Hint::Nats => t!(
            "This is a log of NATS without elections. They are only in the debug log: start the server with --debug."
        ),
        Hint::Packed => t!("This file is compressed. Unpack it, and open the log."),
        Hint::Tlc => t!(
            "This is the text output of TLC. Run TLC again with “-dumpTrace json trace.json”, and open the file trace.json."
        ),
    };
    text.to_owned()
}

/// The longest part of a line in an error message, in characters.
const LINE_MAX: usize = 160;

/// Why a format does not fit. `None` if the file does not look like this format at all.
fn why(attempt: &Attempt) -> Option<String> {
    let format = format(attempt.format);
    let line = attempt.line;
    Some(match &attempt.problem {
        Problem::Field(field) => {
            t!("{format}: line {line} has no valid field “{field}”", format, line, field)
        }
        Problem::Version(version) => {
            t!("{format}: line {line} says version {version}, which is too new", format, line, version)
        }
        Problem::Variables => {
            t!("{format}: the states have no variable for the term. Choose the variables by hand", format)
        }
        Problem::Other => return None,
    })
}

fn full_width(sign: &str) -> String {
    t!(
        "This log has full-width characters, such as “{sign}” for “{plain}”. The lab may not understand these lines. Use the original file.",
        sign,
        plain = narrowed(sign)
    )
}

/// The numbers of nodes, events and messages in a trace, in one sentence.
#[must_use]
pub fn summary(trace: &Trace) -> String {
    let (received, missing) = trace.deliveries();
    let nodes = tn!(trace.nodes().len(), "{count} node", "{count} nodes");
    let events = tn!(trace.events().len(), "{count} event", "{count} events");
    // An excerpt contains only a few of the messages.
    if received + missing == 0 || trace.is_excerpt() {
        return t!("{format}: {nodes}, {events}", format = format(trace.format), nodes, events);
    }
    tn!(
        received,
        "{format}: {nodes}, {events}, {count} message received, {missing} sent but never received",
        "{format}: {nodes}, {events}, {count} messages received, {missing} sent but never received",
        format = format(trace.format),
        nodes,
        events,
        missing
    )
}
