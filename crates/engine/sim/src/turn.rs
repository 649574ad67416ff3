//! A person can be a node. It is their *turn* when the node must decide something, because a message arrives or a timer
//! runs out.
//!
//! A node handles a message in one step, and cannot stop halfway. So a copy of the node takes the step first, with the rules of
//! the papers. What the copy was asked is the question, and what it answered is the right answer.

use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

use recraft_protocol::io::{Input, Output, Timer};
use recraft_protocol::message::{Body, Candidacy, Message};
use recraft_protocol::mistakes::Mistakes;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::quorum::Count;
use recraft_protocol::rules::{Decision, Fact, NoAnswer, Rule, Rules};
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{ClusterId, EpochTerm, Index, LogId, NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use crate::command::Command;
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
    /// Whether a cluster decides a merge without waiting any longer. If it does not know all votes, it cancels the merge.
    Alone(bool),
    /// Whether a member of a merged cluster starts with the data that it has.
    Start(bool),
}

impl Answer {
    /// What it says to a rule. `None` if it answers another question.
    const fn to(self, rule: Rule) -> Option<Decision> {
        match (self, rule) {
            (Self::Vote(yes), Rule::Vote)
            | (Self::Accept(yes), Rule::Accepts)
            | (Self::Commit(yes), Rule::Commits)
            | (Self::Alone(yes), Rule::DecidesMerge)
            | (Self::Start(yes), Rule::StartsMerged)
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
        matches!(
            self,
            Self::Vote(false)
                | Self::Accept(false)
                | Self::Commit(false)
                | Self::Lead(false)
                | Self::Alone(false)
                | Self::Start(false)
        )
    }

    #[must_use]
    pub const fn is_about_merge(self) -> bool {
        matches!(self, Self::Alone(_) | Self::Start(_))
    }
}

/// What makes the node decide.
#[derive(Clone, Debug, PartialEq)]
pub enum Cause {
    Message { flight: FlightId, message: Message },
    Timer(Timer),
}

/// One of the clusters that have merged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OldCluster {
    pub cluster: ClusterId,
    /// Whether the node has its data.
    pub is_here: bool,
}

impl OldCluster {
    /// Empty unless the node collects the data of a merge.
    #[must_use]
    pub fn all(node: &Node) -> Vec<Self> {
        let disk = node.durable();
        let old = |cluster| {
            let is_own = disk.passed.get(&cluster).is_some_and(|passed| !passed.released);
            Self { cluster, is_here: is_own || disk.parts.contains_key(&cluster) }
        };
        disk.exchange.iter().flat_map(|decision| &decision.participants).map(|it| old(it.cluster)).collect()
    }
}

/// A question for the person who is a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Turn {
    pub cause: Cause,
    /// The node just before the message arrives, or the timer runs out.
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
        let asked = RuleDecisions::when_handled(Input::Message(message.clone()), me);
        let questions = match message.body {
            Body::RequestVote { last, .. } => Vec::from_iter(asked.about_vote(last, me)),
            Body::Append { previous, .. } => asked.about_entries(previous, message, me),
            Body::AppendAccepted { matched, .. } => {
                Vec::from_iter(asked.about_commit(message.from, matched, me))
            }
            Body::VoteGranted => Vec::from_iter(asked.about_victory(me)),
            Body::PartSnapshot { .. } => Vec::from_iter(asked.about_merge()),
            _ => Vec::new(),
        };
        let turn = |Question { entry, right }| Self {
            cause: Cause::Message { flight, message: message.clone() },
            me: me.clone(),
            entry,
            right,
        };
        questions.into_iter().map(turn).collect()
    }

    /// The question that a timer asks when it runs out.
    pub(crate) fn at_timer(timer: Timer, me: &Node) -> Option<Self> {
        let Question { entry, right } = RuleDecisions::when_handled(Input::Timer(timer), me).about_merge()?;
        Some(Self { cause: Cause::Timer(timer), me: me.clone(), entry, right })
    }

    /// The command that gives this answer.
    #[must_use]
    pub const fn command(&self, answer: Answer) -> Command {
        match self.cause {
            Cause::Message { flight, .. } => Command::Decide { flight, answer },
            Cause::Timer(timer) => Command::DecideAtTimer { node: self.me.id(), timer, answer },
        }
    }

    #[must_use]
    pub const fn flight(&self) -> Option<FlightId> {
        match self.cause {
            Cause::Message { flight, .. } => Some(flight),
            Cause::Timer(_) => None,
        }
    }

    const fn message(&self) -> Option<&Message> {
        match &self.cause {
            Cause::Message { message, .. } => Some(message),
            Cause::Timer(_) => None,
        }
    }

    /// What the message says.
    #[must_use]
    pub fn body(&self) -> Option<&Body> {
        self.message().map(|message| &message.body)
    }

    /// The node from which the question comes. That of a timer comes from the node itself.
    #[must_use]
    pub fn sender(&self) -> NodeId {
        self.message().map_or(self.me.id(), |message| message.from)
    }

    /// The epoch and term of the sender.
    #[must_use]
    pub fn at(&self) -> EpochTerm {
        self.message().map_or(self.me.at(), |message| message.at)
    }

    /// The clusters that have merged. The data in the message is here, too.
    #[must_use]
    pub fn old_clusters(&self) -> Vec<OldCluster> {
        let mut all = OldCluster::all(&self.me);
        if let Some(Body::PartSnapshot { snapshot, .. }) = self.body() {
            for old in &mut all {
                old.is_here |= old.cluster == snapshot.cluster;
            }
        }
        all
    }

    /// The answers to choose from. Of a long log, only a few indexes are among them.
    #[must_use]
    pub fn answers(&self) -> Vec<Answer> {
        let yes_or_no = match self.right {
            Answer::Vote(_) => Answer::Vote,
            Answer::Accept(_) => Answer::Accept,
            Answer::Commit(_) => Answer::Commit,
            Answer::Lead(_) => Answer::Lead,
            Answer::Alone(_) => Answer::Alone,
            Answer::Start(_) => Answer::Start,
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
        match self.body() {
            Some(Body::Append { entries, .. }) => self.entry.index + entries.len() as Index,
            _ => self.entry.index,
        }
    }

    /// How much of its log a leader knows a node to have, after it has read the message.
    #[must_use]
    pub fn matched(&self, node: NodeId) -> Index {
        match self.body() {
            _ if node == self.me.id() => self.me.log().last().index,
            Some(&Body::AppendAccepted { matched, .. }) if node == self.sender() => matched,
            _ => known_match(&self.me, node),
        }
    }

    /// The votes that a candidate has, with the one in the message.
    #[must_use]
    pub fn votes(&self) -> NodeSet {
        match (self.me.role(), self.right) {
            (Role::Candidate { votes, .. }, Answer::Lead(_)) => votes.iter().chain([self.sender()]).collect(),
            _ => NodeSet::new(),
        }
    }
}

/// The part of a [`Turn`] that depends on the kind of the message.
struct Question {
    entry: LogId,
    right: Answer,
}

/// What the rules of the papers were asked while a copy of the node handled a message or a timer.
struct RuleDecisions(Vec<RuleDecision>);

impl RuleDecisions {
    fn when_handled(input: Input, me: &Node) -> Self {
        let mut copy = me.clone();
        // The right answer is that of the papers, even in a run with deliberate mistakes.
        copy.set_settings(Settings { mistakes: Mistakes::default(), ..*me.settings() });
        let notes = Arc::new(Notes::default());
        copy.handle(input, &mut Output { rules: Some(notes.clone()), ..Output::default() });
        let mut asked = notes.0.lock().unwrap_or_else(PoisonError::into_inner);
        Self(std::mem::take(&mut asked))
    }

    fn first(&self, rule: Rule) -> Option<&RuleDecision> {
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
        if let Some(RuleDecision { own: Decision::Number(index), .. }) = self.first(Rule::Keep)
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

    fn about_merge(&self) -> Option<Question> {
        let right = match self.first(Rule::DecidesMerge) {
            Some(decides) => Answer::Alone(decides.is_yes()),
            None => Answer::Start(self.first(Rule::StartsMerged)?.is_yes()),
        };
        Some(Question { entry: LogId::NONE, right })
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
        Some(question(self.0.iter().filter(|asked| asked.rule == Rule::Wins).all(RuleDecision::is_yes)))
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
        Body::VoteGranted | Body::PartSnapshot { .. } => true,
        _ => false,
    }
}

#[derive(Debug)]
struct RuleDecision {
    rule: Rule,
    /// The answer of the papers.
    own: Decision,
    /// The entry that the rule was asked about, or else the last one of the node.
    entry: LogId,
}

impl RuleDecision {
    fn is_yes(&self) -> bool {
        self.own == Decision::Is(true)
    }
}

/// Notes what the rules of the papers are asked, and changes nothing.
#[derive(Default)]
struct Notes(Mutex<Vec<RuleDecision>>);

/// [`Rules`] requires this. A derived form would put the code that prints every decision into the page, which never uses it.
impl fmt::Debug for Notes {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Notes")
    }
}

impl Rules for Notes {
    // A node takes other ways if it is asked for other rules.
    fn replaces(&self, rule: Rule) -> bool {
        use Rule as R;
        matches!(
            rule,
            R::Vote
                | R::Accepts
                | R::Keep
                | R::Commits
                | R::Wins
                | R::WinsDuringSplit
                | R::DecidesMerge
                | R::StartsMerged
        )
    }

    fn decide(&self, rule: Rule, own: Decision, facts: &[Fact<'_>]) -> Result<Decision, NoAnswer> {
        let entry = match facts {
            [.., Fact::Entry(entry)] => *entry,
            [Fact::Me(me), ..] => me.last,
            _ => LogId::NONE,
        };
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push(RuleDecision { rule, own, entry });
        Ok(own)
    }
}

/// The answers of a person for one message or timer. The rules of the run decide the rest.
pub(crate) struct Answered {
    pub(crate) answers: Vec<Answer>,
    pub(crate) others: Option<Arc<dyn Rules>>,
}

/// It is not derived, for the same reason as that of [`Notes`].
impl fmt::Debug for Answered {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Answered")
    }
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
