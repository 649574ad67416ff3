//! Names of kinds of messages, refusals, stages and safety properties. Each is the name from the project's
//! documentation, in small letters with hyphens.

use std::fmt::{self, Debug, Display, Write};

use recraft_checks::Property;
use recraft_protocol::message::Body;
use recraft_sim::flight::Cargo;

use crate::expected::{Expected, TokenKind};
use crate::lex::{Line, Read, missing, word_as};

/// The reasons of refusals, and the names of the preconditions that they belong to.
const REFUSALS: &[&str] = &[
    "P1",
    "P2",
    "P3",
    "not-leader",
    "uncommitted-configuration",
    "reconfiguration-in-progress",
    "merge-in-progress",
    "nothing-committed-in-term",
    "too-many-removed",
    "no-change",
    "already-member",
    "not-member",
    "no-members-left",
    "too-few-sub-clusters",
    "empty-sub-cluster",
    "nobody-heard-from",
    "in-two-sub-clusters",
    "in-no-sub-cluster",
    "ranges-do-not-partition",
    "bad-participants",
    "ranges-overlap",
    "wrong-cluster",
    "wrong-epoch",
    "transaction-over",
    "unknown-transaction",
    "switched-off",
    "transfer-in-progress",
    "has-learners",
    "not-learner",
    "learner-not-ready",
];

const STAGES: &[&str] =
    &["stable", "changing", "joint", "split-entering", "split-leaving", "merge-prepared", "merge-leaving"];

pub(super) fn message_kind(line: &mut Line<'_>) -> Read<String> {
    named(line, TokenKind::KindOfMessage, &kinds_of_messages())
}

/// All kinds of messages: those between nodes, and those of clients and of the manager.
#[must_use]
pub fn kinds_of_messages() -> Vec<String> {
    let others = [REQUEST, REPLY, ORDER, DONE].map(str::to_owned);
    Body::NAMES.iter().map(|name| kind_named(name)).chain(others).collect()
}

pub(super) fn refusal(line: &mut Line<'_>) -> Read<String> {
    one_of(line, TokenKind::Reason, REFUSALS)
}

pub(super) fn stage(line: &mut Line<'_>) -> Read<String> {
    one_of(line, TokenKind::Stage, STAGES)
}

pub(super) fn property(line: &mut Line<'_>) -> Read<Property> {
    named(line, TokenKind::Property, &Property::ALL)
}

fn one_of(line: &mut Line<'_>, what: TokenKind, names: &[&str]) -> Read<String> {
    named(line, what, names).map(str::to_owned)
}

/// Reads the name of one of these. If there is none, every name is expected, so that the error can suggest
/// the right one.
pub(super) fn named<T: Clone + Display>(line: &mut Line<'_>, what: TokenKind, all: &[T]) -> Read<T> {
    let read = word_as(line, what, |word| all.iter().find(|one| one.to_string() == word).cloned());
    if read.is_err() {
        for one in all {
            let _ = missing::<()>(line, Expected::Word(one.to_string()));
        }
    }
    read
}

const REQUEST: &str = "request";
const REPLY: &str = "reply";
const ORDER: &str = "order";
const DONE: &str = "done";

/// The kind of a message, as a scenario names it.
pub(crate) fn kind_of(cargo: &Cargo) -> String {
    match cargo {
        Cargo::Message(message) => kind_named(message.body.name()),
        Cargo::Request(_) => REQUEST.into(),
        Cargo::Reply(_) => REPLY.into(),
        Cargo::Order(..) => ORDER.into(),
        Cargo::Done(..) => DONE.into(),
    }
}

/// The kind of message with this name in the protocol.
fn kind_named(name: &str) -> String {
    match name {
        "Prepare2PC" => "prepare".into(),
        "Commit2PC" => "outcome".into(),
        "Commit2PCAck" => "outcome-ack".into(),
        name => kebab(&format_args!("{name}")),
    }
}

/// The name of an enum's variant, in small letters with hyphens: `Body::RequestVote { … }` is `request-vote`.
#[must_use]
pub fn kebab(value: &impl Debug) -> String {
    let mut name = Kebab(String::new());
    // The writer returns an error after the name, to skip the rest. This error is expected.
    let _ = write!(name, "{value:?}");
    name.0
}

struct Kebab(String);

impl Write for Kebab {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        for c in text.chars() {
            if !c.is_alphanumeric() {
                return Err(fmt::Error);
            }
            if c.is_ascii_uppercase() && !self.0.is_empty() {
                self.0.push('-');
            }
            self.0.push(c.to_ascii_lowercase());
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use recraft_protocol::io::Refusal;
    use recraft_protocol::types::TxId;

    #[test]
    fn variant_names_use_lower_case_and_hyphens() {
        assert_eq!(kebab(&Property::ElectionSafety), "election-safety");
        assert_eq!(kebab(&Refusal::TransactionOver(TxId(1))), "transaction-over");
        assert_eq!(kebab(&Body::AppendAccepted { matched: 3, round: 0, membership: 0 }), "append-accepted");
        assert_eq!(
            kebab(&Body::QueryOutcome { txid: TxId(1), coordinator: recraft_protocol::types::ClusterId(1) }),
            "query-outcome"
        );
    }
}
