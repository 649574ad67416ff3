//! A person can be a node. It is their *turn* when a message arrives about which the node must decide something.
//!
//! A node handles a message in one step, and cannot stop halfway. So a copy of the node takes the step first, with the rules of
//! the papers. What the copy was asked is the question, and what it answered is the right answer.

use std::sync::{Arc, Mutex, PoisonError};

use recraft_protocol::io::Output;
use recraft_protocol::message::{Body, Candidacy, Message};
use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::quorum::Count;
use recraft_protocol::rules::{Decision, Fact, NoAnswer, Rule, Rules};
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{Index, LogId, NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use crate::flight::FlightId;

/// What a person decides in the place of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Answer {
    Vote(bool),
    /// Whether the log fits the entries of the leader.
    Accept(bool),
    /// The last entry of its own log that a follower keeps.
    Keep(Index),
    Commit(bool),
    /// Whether the votes are enough.
    Lead(bool),
}

impl Answer {
    /// What it says to a rule. `None` if it answers another question.
    const fn to(self, rule: Rule) -> Option<Decision> {
        match (self, rule) {
            (Self::Vote(yes), Rule::Vote)
            | (Self::Accept(yes), Rule::Accepts)
            | (Self::Commit(yes), Rule::Commits)
            | (Self::Lead(yes), Rule::Wins | Rule::WinsDuringSplit) => Some(Decision::Is(yes)),
            (Self::Keep(index), Rule::Keep) => Some(Decision::Number(index)),
            _ => None,
        }
    }

    /// Whether both answer the same question.
    #[must_use]
    pub fn is_like(self, other: Self) -> bool {
        std::mem::discriminant(&self) == std::mem::discriminant(&other)
    }

    #[must_use]
    pub const fn is_no(self) -> bool {
        matches!(self, Self::Vote(false) | Self::Accept(false) | Self::Commit(false) | Self::Lead(false))
    }
}

/// A question for the person who is a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Turn {
    pub flight: FlightId,
    pub message: Message,
    /// The node just before the message arrives.
    pub me: Node,
    /// The entry that the question is about: the last one of a candidate, the one before the entries of a leader, or the one that
    /// a quorum has.
    pub entry: LogId,
    /// The answer of the papers.
    pub right: Answer,
}

impl Turn {
    /// The questions that a message asks, in their order. Heartbeats and repeated messages ask none.
    pub(crate) fn all(flight: FlightId, message: &Message, me: &Node) -> Vec<Self> {
        if !is_news(message, me) {
            return Vec::new();
        }
        let asked = AskedRules::when_received(message, me);
        let questions = match message.body {
            Body::RequestVote { last, .. } => Vec::from_iter(asked.about_vote(last, me)),
            Body::Append { previous, .. } => asked.about_entries(previous, message, me),
            Body::AppendAccepted { matched, .. } => {
                Vec::from_iter(asked.about_commit(message.from, matched, me))
            }
            Body::VoteGranted => Vec::from_iter(asked.about_victory(me)),
            _ => Vec::new(),
        };
        let turn = |Question { entry, right }| Self {
            flight,
            message: message.clone(),
            me: me.clone(),
            entry,
            right,
        };
        questions.into_iter().map(turn).collect()
    }

    /// The answers to choose from. Of a long log, only a few indexes are among them.
    #[must_use]
    pub fn answers(&self) -> Vec<Answer> {
        let yes_or_no = match self.right {
            Answer::Vote(_) => Answer::Vote,
            Answer::Accept(_) => Answer::Accept,
            Answer::Commit(_) => Answer::Commit,
            Answer::Lead(_) => Answer::Lead,
            Answer::Keep(right) => {
                let first = self.entry.index;
                let last = self.me.log().last().index;
                let is_offered =
                    |index: &Index| *index <= first + 2 || [right, self.sent(), last].contains(index);
                return (first..=last).filter(is_offered).map(Answer::Keep).collect();
            }
        };
        vec![yes_or_no(true), yes_or_no(false)]
    }

    /// The index of the last entry that a leader has sent.
    #[must_use]
    pub fn sent(&self) -> Index {
        match &self.message.body {
            Body::Append { entries, .. } => self.entry.index + entries.len() as Index,
            _ => self.entry.index,
        }
    }

    /// How much of its log a leader knows a node to have, after it has read the message.
    #[must_use]
    pub fn matched(&self, node: NodeId) -> Index {
        match self.message.body {
            _ if node == self.me.id() => self.me.log().last().index,
            Body::AppendAccepted { matched, .. } if node == self.message.from => matched,
            _ => known_match(&self.me, node),
        }
    }

    /// The votes that a candidate has, with the one in the message.
    #[must_use]
    pub fn votes(&self) -> NodeSet {
        match (self.me.role(), self.right) {
            (Role::Candidate { votes, .. }, Answer::Lead(_)) => {
                votes.iter().chain([self.message.from]).collect()
            }
            _ => NodeSet::new(),
        }
    }
}

/// The part of a [`Turn`] that depends on the kind of the message.
struct Question {
    entry: LogId,
    right: Answer,
}

/// What the rules of the papers were asked while a copy of the node handled a message.
struct AskedRules(Vec<Asked>);

impl AskedRules {
    fn when_received(message: &Message, me: &Node) -> Self {
        let mut copy = me.clone();
        // The right answer is that of the papers, even in a run with deliberate mistakes.
        copy.set_settings(Settings { mistakes: Mistakes::default(), ..*me.settings() });
        let notes = Arc::new(Notes::default());
        copy.receive(message, &mut Output { rules: Some(notes.clone()), ..Output::default() });
        let mut asked = notes.0.lock().unwrap_or_else(PoisonError::into_inner);
        Self(std::mem::take(&mut asked))
    }

    fn first(&self, rule: Rule) -> Option<&Asked> {
        self.0.iter().find(|asked| asked.rule == rule)
    }

    fn about_vote(&self, last_of_candidate: LogId, me: &Node) -> Option<Question> {
        let vote = self.first(Rule::Vote)?;
        // A node that was removed compares with more than its log, and the player cannot see that.
        if vote.entry != me.log().last() {
            return None;
        }
        Some(Question { entry: last_of_candidate, right: Answer::Vote(vote.is_yes()) })
    }

    /// Whether the entries fit, and then which of its own entries behind `previous` the follower keeps.
    fn about_entries(&self, previous: LogId, message: &Message, me: &Node) -> Vec<Question> {
        let mut questions = Vec::new();
        if let Some(accepts) = self.first(Rule::Accepts)
            && !has_all(message, me)
        {
            questions.push(Question { entry: previous, right: Answer::Accept(accepts.is_yes()) });
        }
        if let Some(Asked { own: Decision::Number(index), .. }) = self.first(Rule::Keep)
            && me.log().last().index > previous.index
        {
            questions.push(Question { entry: previous, right: Answer::Keep(*index) });
        }
        questions
    }

    fn about_commit(&self, follower: NodeId, matched: Index, me: &Node) -> Option<Question> {
        let commits = self.first(Rule::Commits)?;
        // A follower that was known to have this entry has asked the question before.
        let newly_matched = known_match(me, follower) + 1..=matched;
        if !newly_matched.contains(&commits.entry.index) {
            return None;
        }
        Some(Question { entry: commits.entry, right: Answer::Commit(commits.is_yes()) })
    }

    fn about_victory(&self, me: &Node) -> Option<Question> {
        let question = |wins| Question { entry: LogId::NONE, right: Answer::Lead(wins) };
        if let Some(wins) = self.first(Rule::WinsDuringSplit) {
            return Some(question(wins.is_yes()));
        }
        // No rule can replace a quorum that is not a majority.
        if self.first(Rule::Wins).is_none() || !me.election_quorum().0.iter().all(Count::is_majority) {
            return None;
        }
        // A joint configuration asks the rule once for each of its majorities.
        Some(question(self.0.iter().filter(|asked| asked.rule == Rule::Wins).all(Asked::is_yes)))
    }
}

fn known_match(leader: &Node, node: NodeId) -> Index {
    let Role::Leader(leading) = leader.role() else { return 0 };
    leading.progress.get(&node).map_or(0, |progress| progress.matched)
}

/// Whether the node has all entries of the message already.
fn has_all(message: &Message, me: &Node) -> bool {
    let Body::Append { entries, .. } = &message.body else { return false };
    entries.last().is_none_or(|entry| me.log().holds(entry.id))
}

/// Whether the node has not seen what the message says. To ask the same again would only bore the player.
fn is_news(message: &Message, me: &Node) -> bool {
    match &message.body {
        Body::RequestVote { how, .. } => {
            *how != Candidacy::PreVote && (me.at(), me.voted_for()) != (message.at, Some(message.from))
        }
        Body::Append { previous, entries, .. } => {
            let is_repeated =
                has_all(message, me) && entries.last().map(|entry| entry.id) == Some(me.log().last());
            !entries.is_empty() && !is_repeated && previous.index >= me.log().base().index
        }
        Body::AppendAccepted { matched, .. } => *matched > known_match(me, message.from),
        Body::VoteGranted => true,
        _ => false,
    }
}

#[derive(Debug)]
struct Asked {
    rule: Rule,
    /// The answer of the papers.
    own: Decision,
    /// The entry that the rule was asked about, or else the last one of the node.
    entry: LogId,
}

impl Asked {
    fn is_yes(&self) -> bool {
        self.own == Decision::Is(true)
    }
}

/// Notes what the rules of the papers are asked, and changes nothing.
#[derive(Debug, Default)]
struct Notes(Mutex<Vec<Asked>>);

impl Rules for Notes {
    // A node takes other ways if it is asked for other rules.
    fn replaces(&self, rule: Rule) -> bool {
        use Rule as R;
        matches!(rule, R::Vote | R::Accepts | R::Keep | R::Commits | R::Wins | R::WinsDuringSplit)
    }

    fn decide(&self, rule: Rule, own: Decision, facts: &[Fact<'_>]) -> Result<Decision, NoAnswer> {
        let entry = match facts {
            [.., Fact::Entry(entry)] => *entry,
            [Fact::Me(me), ..] => me.last,
            _ => LogId::NONE,
        };
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push(Asked { rule, own, entry });
        Ok(own)
    }
}

/// The answers of a person for one message. The rules of the run decide the rest.
#[derive(Debug)]
pub(crate) struct Answered {
    pub(crate) answers: Vec<Answer>,
    pub(crate) others: Option<Arc<dyn Rules>>,
}

impl Answered {
    fn answer(&self, rule: Rule) -> Option<Decision> {
        self.answers.iter().find_map(|answer| answer.to(rule))
    }
}

impl Rules for Answered {
    fn replaces(&self, rule: Rule) -> bool {
        self.answer(rule).is_some() || self.others.as_ref().is_some_and(|others| others.replaces(rule))
    }

    fn decide(&self, rule: Rule, own: Decision, facts: &[Fact<'_>]) -> Result<Decision, NoAnswer> {
        match (self.answer(rule), &self.others) {
            (None, Some(others)) => others.decide(rule, own, facts),
            (answer, _) => Ok(answer.unwrap_or(own)),
        }
    }
}
