//! The fields of a message, each beside the value that its receiver has for it.

use std::fmt::Display;

use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::config::Outcome;
use recraft_protocol::entries::Entries;
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::message::{AppendRefusal, Body, MergeVote, Message, NO_ROUND};
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, Epoch, EpochTerm, LogId, NodeId, TxId};
use recraft_sim::delivery::Handling;
use recraft_sim::flight::Cargo;

use super::{Comparison, Reaction, deciding_variable, obeys_terms, progress};
use crate::words::lists::all_of;
use crate::words::log::client_result;
use crate::words::messages::body_content;
use crate::words::papers::Variable;
use crate::words::reconfiguration::{config_letter, config_short};
use crate::words::refusals::{abort_reason, refusal};

/// How many entries of a message are listed. The others are only counted.
const ENTRIES_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    pub name: Name,
    pub value: Value,
    /// What the receiver has just before it handles the message.
    pub own: Option<Own>,
    pub is_deciding: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Name {
    Paper(Variable),
    /// A translated word, for a field that the Raft paper does not name.
    Plain(&'static str),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    Text(String),
    /// The first entries, and the number of the others.
    Entries(Vec<CarriedEntry>, usize),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CarriedEntry {
    pub id: LogId,
    /// The letter of its cell on the stage, if it has one.
    pub letter: Option<&'static str>,
    pub content: String,
    pub term: String,
}

/// A value of the receiver.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Own {
    pub value: String,
    /// The receiver's variable, if its name is not that of the field.
    pub variable: Option<Variable>,
}

/// The fields of a message. With a step, they have the receiver's values, too. Plain Raft has no epochs, so the caller
/// says whether the run has reached a second one.
#[must_use]
pub fn fields(cargo: &Cargo, handling: Option<&Handling>, has_epochs: bool, names: &NodeNames) -> Vec<Field> {
    let mut list = match cargo {
        Cargo::Message(message) => {
            let receiver = handling.and_then(|handling| handling.node.as_ref()).map(|node| &node.before);
            let reader = Reader { message, receiver, names };
            let mut list = reader.time(has_epochs);
            list.extend(reader.body());
            list
        }
        Cargo::Request(command) => vec![
            plain(t!(in "field of a message": "client"), command.client),
            plain(t!(in "field of a message": "number"), command.seq),
            plain(t!(in "field of a message": "operation"), &command.operation),
        ],
        Cargo::Reply(reply) => vec![
            plain(t!(in "field of a message": "client"), reply.client),
            plain(t!(in "field of a message": "number"), reply.seq),
            plain(t!(in "field of a message": "result"), client_result(&reply.result, names)),
        ],
        Cargo::Order(..) | Cargo::Done(..) => Vec::new(),
    };
    if let Some(handling) = handling {
        mark_deciding(&mut list, cargo, handling, names);
    }
    list
}

fn mark_deciding(list: &mut [Field], cargo: &Cargo, handling: &Handling, names: &NodeNames) {
    let Some(variable) = deciding_variable(cargo, handling) else { return };
    let is_it = |field: &&mut Field| {
        field.name == Name::Paper(variable)
            || field.own.as_ref().is_some_and(|own| own.variable == Some(variable))
    };
    let Some(field) = list.iter_mut().find(is_it) else { return };
    field.is_deciding = true;
    // A node that is not in the sender's cluster compares with what it remembers of that cluster.
    if let Reaction::Refuses { comparison: Some(comparison), .. } = Reaction::of(cargo, handling)
        && let Cargo::Message(message) = cargo
    {
        let (value, variable) = match comparison {
            Comparison::Term { own, .. } => (own.to_string(), Some(Variable::CurrentTerm)),
            Comparison::Epoch { own, .. } => (own.to_string(), None),
            Comparison::EndedEpoch { .. } => (t!(in "epoch": "has ended").to_owned(), None),
            Comparison::Vote { voted_for, .. } => (names.of(voted_for), Some(Variable::VotedFor)),
            Comparison::LastEntry { sent, own } | Comparison::RemovingEntry { sent, own }
                if sent.at == own.at =>
            {
                (own.index.to_string(), None)
            }
            Comparison::LastEntry { own, .. }
            | Comparison::RemovingEntry { own, .. }
            | Comparison::PreviousEntry { own, .. } => (term_of(own, message.at.epoch), None),
            Comparison::ShortLog { last, .. } => (log_end(last), None),
        };
        field.own = Some(Own { value, variable });
    }
}

fn field(name: Name, value: impl Display) -> Field {
    Field { name, value: Value::Text(value.to_string()), own: None, is_deciding: false }
}

fn paper(variable: Variable, value: impl Display) -> Field {
    field(Name::Paper(variable), value)
}

fn plain(name: &'static str, value: impl Display) -> Field {
    field(Name::Plain(name), value)
}

impl Field {
    /// Adds the receiver's value.
    fn beside(self, variable: Option<Variable>, value: Option<impl Display>) -> Self {
        Self { own: value.map(|value| Own { value: value.to_string(), variable }), ..self }
    }
}

/// The term of an entry. Terms begin again in each epoch, so an entry from another epoch names it.
fn term_of(id: LogId, epoch: Epoch) -> String {
    if id.at.epoch == epoch || id.index == 0 { id.at.term.to_string() } else { term_in_epoch(id.at) }
}

fn term_in_epoch(at: EpochTerm) -> String {
    with_brackets(at.term, t!("epoch {epoch}", epoch = at.epoch))
}

fn log_end(last: u64) -> String {
    if last == 0 { t!("log is empty").to_owned() } else { t!("log ends at {index}", index = last) }
}

fn transaction(txid: TxId) -> Field {
    plain(t!(in "field of a message": "transaction"), txid)
}

fn cluster(cluster: ClusterId) -> Field {
    plain(t!(in "field of a message": "cluster"), cluster)
}

fn reason(text: impl Display) -> Field {
    plain(t!(in "field of a message": "reason"), text)
}

/// Reads a message between nodes, together with its receiver.
struct Reader<'a> {
    message: &'a Message,
    receiver: Option<&'a Node>,
    names: &'a NodeNames,
}

impl Reader<'_> {
    fn time(&self, has_epochs: bool) -> Vec<Field> {
        let at = self.message.at;
        // A spare node has no term or epoch in the sender's cluster, and the messages of a pull or a merge count in any term.
        let own = self
            .receiver
            .filter(|node| node.cluster().is_some() && obeys_terms(&self.message.body))
            .map(Node::at);
        let mut list = Vec::new();
        if has_epochs || at.epoch > 0 || self.receiver.is_some_and(|node| node.at().epoch > 0) {
            list.push(paper(Variable::Epoch, at.epoch).beside(None, own.map(|own| own.epoch)));
        }
        let term = paper(Variable::Term, at.term);
        list.push(match own {
            Some(own) if own.epoch != at.epoch => term.beside(None, Some(term_in_epoch(own))),
            Some(own) if self.member().is_some() => term.beside(Some(Variable::CurrentTerm), Some(own.term)),
            None if self.receiver.is_some() && !obeys_terms(&self.message.body) => {
                term.beside(None, Some(t!("not compared")))
            }
            _ => term,
        });
        list
    }

    /// The receiver, if it is in the sender's cluster. Otherwise its log and its vote are not about the same thing.
    fn member(&self) -> Option<&Node> {
        self.receiver.filter(|node| node.cluster().is_some() && node.cluster() == self.message.cluster)
    }

    fn term(&self, id: LogId) -> String {
        term_of(id, self.message.at.epoch)
    }

    fn entry(&self, name: &'static str, id: LogId) -> Field {
        plain(name, t!("{index}, term {term}", index = id.index, term = self.term(id)))
    }

    fn last_entry(&self, id: LogId) -> Field {
        self.entry(t!(in "field of a message": "last entry"), id)
    }

    fn body(&self) -> Vec<Field> {
        let names = self.names;
        match &self.message.body {
            Body::RequestVote { last, .. } => self.request_vote(*last),
            Body::VoteGranted | Body::PreVoteGranted => vec![paper(Variable::VoteGranted, true)],
            Body::VoteRefused { .. } => {
                vec![paper(Variable::VoteGranted, false), self.refusal()]
            }
            Body::TimeoutNow => Vec::new(),
            Body::Append { previous, entries, commit, round, .. } => {
                self.append(*previous, entries, *commit, *round)
            }
            Body::AppendAccepted { matched, round, .. } => self.append_accepted(*matched, *round),
            Body::AppendRefused { reason } => self.append_refused(reason),
            Body::InstallSnapshot { snapshot, offset, done, .. } => vec![
                paper(Variable::LastIncludedIndex, snapshot.last.index)
                    .beside(None, self.member().map(|node| log_end(node.log().last().index))),
                paper(Variable::LastIncludedTerm, self.term(snapshot.last)),
                paper(Variable::Offset, offset),
                paper(Variable::Done, done),
            ],
            Body::ChunkAccepted { last, next } => {
                vec![self.last_entry(*last), plain(t!(in "field of a message": "items received"), next)]
            }
            Body::SnapshotTaken { last } => vec![self.beside_next_index(self.last_entry(*last))],
            Body::NotifyCommit { cluster: id, boundary } => {
                vec![self.own_cluster(*id), self.entry(t!(in "field of a message": "boundary"), *boundary)]
            }
            Body::PullLog { cluster: id, from, has_state } => vec![
                cluster(*id),
                plain(t!(in "field of a message": "first index"), from),
                plain(t!(in "field of a message": "has state"), has_state),
            ],
            Body::PulledLog { cluster: id, entries } => vec![self.own_cluster(*id), self.entries(entries)],
            Body::PulledSnapshot { snapshot } => {
                vec![self.own_cluster(snapshot.cluster), self.last_entry(snapshot.last)]
            }
            Body::PullUnknown { cluster: id } => vec![self.own_cluster(*id)],
            Body::Prepare2PC { plan, .. } => vec![
                transaction(plan.txid),
                plain(t!(in "glossary": "coordinator"), plan.coordinator),
                plain(
                    t!(in "field of a message": "participants"),
                    all_of(plan.participants.iter().map(|it| it.cluster)),
                ),
                plain(t!(in "field of a message": "new cluster"), plan.into),
            ],
            Body::MergeVote { txid, cluster: id, vote } => self.merge_vote(*txid, *id, vote),
            Body::Commit2PC { txid, outcome } => self.outcome(*txid, outcome),
            Body::Commit2PCAck { txid, cluster: id } => vec![transaction(*txid), cluster(*id)],
            Body::MergeRedirect { txid, cluster: id, leader } => vec![
                transaction(*txid),
                cluster(*id),
                plain(
                    t!(in "field of a message": "leader"),
                    leader.map_or_else(|| t!("unknown").to_owned(), |it| names.of(it)),
                ),
            ],
            Body::QueryOutcome { txid, coordinator } => {
                vec![transaction(*txid), plain(t!(in "glossary": "coordinator"), coordinator)]
            }
            Body::PullSnapshot { part, decision } => {
                vec![plain(t!(in "field of a message": "wanted cluster"), part), transaction(decision.txid)]
            }
            Body::PartSnapshot { txid, snapshot } => {
                vec![transaction(*txid), cluster(snapshot.cluster), self.last_entry(snapshot.last)]
            }
            Body::HoldsEveryPart { txid } => vec![transaction(*txid)],
            Body::Removed(left) => vec![
                self.entry(t!(in "field of a message": "removing entry"), left.by),
                plain(t!(in "field of a message": "remaining members"), names.list(&left.members)),
            ],
            Body::AskThese(left) => vec![
                self.entry(t!(in "field of a message": "removing entry"), left.by),
                plain(t!(in "field of a message": "nodes to ask"), names.list(&left.members)),
            ],
            Body::AskPassed { cluster: id, until } => {
                vec![cluster(*id), plain(t!(in "field of a message": "next epoch"), until)]
            }
            Body::HavePassed { cluster: id } | Body::ReleaseBoundary { cluster: id } => vec![cluster(*id)],
        }
    }

    /// The cluster that the sender takes the receiver to be in.
    fn own_cluster(&self, id: ClusterId) -> Field {
        cluster(id).beside(None, self.receiver.and_then(Node::cluster))
    }

    fn request_vote(&self, last: LogId) -> Vec<Field> {
        let own = self.member().map(|node| node.log().last());
        let vote = self.member().map(|node| {
            let voted_for =
                node.voted_for().map_or_else(|| t!("none").to_owned(), |it: NodeId| self.names.of(it));
            // A vote from another term says nothing about this election.
            if node.voted_for().is_some() && node.at() != self.message.at {
                with_brackets(voted_for, t!("term {term}", term = node.at().term))
            } else {
                voted_for
            }
        });
        vec![
            paper(Variable::CandidateId, self.names.of(self.message.from))
                .beside(Some(Variable::VotedFor), vote),
            paper(Variable::LastLogIndex, last.index).beside(None, own.map(|own| own.index)),
            paper(Variable::LastLogTerm, self.term(last)).beside(None, own.map(|own| self.term(own))),
        ]
    }

    fn append(&self, previous: LogId, entries: &Entries, commit: u64, round: u32) -> Vec<Field> {
        let log = self.member().map(Node::log);
        let own_term = log.map(|log| match log.id(previous.index) {
            Some(own) => self.term(own),
            None if previous.index < log.base().index => t!("in its snapshot").to_owned(),
            None => t!("no entry").to_owned(),
        });
        let mut list = vec![
            paper(Variable::PrevLogIndex, previous.index)
                .beside(None, log.map(|log| log_end(log.last().index))),
            paper(Variable::PrevLogTerm, self.term(previous)).beside(None, own_term),
            self.entries(entries),
            paper(Variable::LeaderCommit, commit)
                .beside(Some(Variable::CommitIndex), self.member().map(Node::commit)),
        ];
        list.extend(round_of(round));
        list
    }

    fn entries(&self, entries: &Entries) -> Field {
        if entries.is_empty() {
            return paper(Variable::Entries, t!(in "entries": "none"));
        }
        let carried = |entry: &Entry| CarriedEntry {
            id: entry.id,
            letter: entry.config().and_then(config_letter),
            content: match &entry.payload {
                Payload::Noop => t!("no-op").to_owned(),
                Payload::Command(command) => command.operation.to_string(),
                Payload::Config(config) => config_short(config).to_owned(),
            },
            term: t!("term {term}", term = self.term(entry.id)),
        };
        let first = entries.iter().take(ENTRIES_MAX).map(|entry| carried(entry)).collect();
        let value = Value::Entries(first, entries.len().saturating_sub(ENTRIES_MAX));
        Field { name: Name::Paper(Variable::Entries), value, own: None, is_deciding: false }
    }

    fn append_accepted(&self, matched: u64, round: u32) -> Vec<Field> {
        let known = self.member().and_then(|node| progress(node, self.message.from));
        let matched = plain(t!(in "field of a message": "matched"), matched)
            .beside(Some(Variable::MatchIndex), known.map(|known| known.matched));
        let mut list = vec![paper(Variable::Success, true), matched];
        list.extend(round_of(round));
        list
    }

    fn append_refused(&self, why: &AppendRefusal) -> Vec<Field> {
        let mut list = vec![paper(Variable::Success, false), self.refusal()];
        if let AppendRefusal::Mismatch { try_after, .. } = why {
            list.push(self.beside_next_index(plain(t!(in "field of a message": "try after"), try_after)));
        }
        list
    }

    /// The reason in a reply that says no. It is a whole clause, because the card is about the other node.
    fn refusal(&self) -> Field {
        reason(body_content(self.message, self.names))
    }

    fn beside_next_index(&self, field: Field) -> Field {
        let known = self.member().and_then(|node| progress(node, self.message.from));
        field.beside(Some(Variable::NextIndex), known.map(|known| known.next))
    }

    fn merge_vote(&self, txid: TxId, id: ClusterId, vote: &MergeVote) -> Vec<Field> {
        let name = t!(in "field of a message": "vote");
        let mut list = vec![transaction(txid), cluster(id)];
        match vote {
            MergeVote::Yes(_) => list.push(plain(name, t!("yes"))),
            MergeVote::No(why) => list.extend([plain(name, t!("no")), reason(refusal(why, self.names))]),
        }
        list
    }

    fn outcome(&self, txid: TxId, outcome: &Outcome) -> Vec<Field> {
        let name = t!(in "field of a message": "outcome");
        let mut list = vec![transaction(txid)];
        match outcome {
            Outcome::Committed(_) => list.push(plain(name, t!(in "outcome of a merge": "commit"))),
            Outcome::Aborted(why) => {
                list.extend([
                    plain(name, t!(in "outcome of a merge": "abort")),
                    reason(abort_reason(why, self.names)),
                ]);
            }
        }
        list
    }
}

/// The round of heartbeats, which only reads need.
fn round_of(round: u32) -> Option<Field> {
    if round == NO_ROUND { None } else { Some(plain(t!(in "field of a message": "round"), round)) }
}
