//! Small situations in which nodes ask the rules, and what an answer does there. Each situation can exist in a cluster.
//! So a rule that relies on the promises of Raft is right here, too.

use std::sync::Arc;

use recraft_protocol::log::{Entry, Log, Payload};
use recraft_protocol::rules::{Append, Decision, Fact, Me, Rule};
use recraft_protocol::types::{EpochTerm, Index, LogId, NodeId, NodeSet};

use crate::raft::WORDS;

/// How many situations there are for each rule.
pub(crate) const SITUATIONS: u64 = 400;

/// What an answer does. Different answers can have the same effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    Answer(Decision),
    /// The follower then has this log.
    Log(Vec<LogId>),
}

/// Numbers that look random, but are the same each time.
struct Dice(u64);

impl Dice {
    /// A number from 0 to `most`.
    fn up_to(&mut self, most: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % (most + 1)
    }

    fn is(&mut self) -> bool {
        self.up_to(1) == 1
    }

    /// A later term. Sometimes it is in the next epoch, which begins with term 0.
    fn after(&mut self, at: EpochTerm) -> EpochTerm {
        if self.up_to(4) == 0 {
            EpochTerm::new(at.epoch + 1, 0)
        } else {
            EpochTerm::new(at.epoch, at.term + 1 + self.up_to(1) as u32)
        }
    }

    fn nodes(&mut self, of: &NodeSet) -> NodeSet {
        of.iter().filter(|_| self.is()).collect()
    }

    /// Votes of these nodes. A candidate has its own vote.
    fn votes(&mut self, of: &NodeSet) -> NodeSet {
        let mut votes = self.nodes(of);
        of.first().into_iter().for_each(|own| _ = votes.insert(own));
        votes
    }

    fn members(&mut self, from: u32) -> NodeSet {
        (from..=from + self.up_to(5) as u32).map(NodeId).collect()
    }
}

/// The logs of two nodes.
struct Logs {
    mine: Log,
    theirs: Log,
    /// They are equal up to this index. After it, they have no term in common, because a term has only one leader.
    common: Index,
    /// A term that is later than all entries.
    now: EpochTerm,
}

fn append(log: &mut Log, at: EpochTerm) {
    let id = LogId { at, index: log.last().index + 1 };
    log.push(Arc::new(Entry { id, payload: Payload::Noop }));
}

impl Logs {
    fn new(dice: &mut Dice) -> Self {
        let mut now = EpochTerm::new(0, 1 + dice.up_to(1) as u32);
        let mut mine = Log::default();
        for _ in 0..dice.up_to(4) {
            append(&mut mine, now);
            if dice.up_to(2) == 0 {
                now = dice.after(now);
            }
        }
        let (common, mut theirs) = (mine.last().index, mine.clone());
        for _ in 0..dice.up_to(3) {
            let log = if dice.is() { &mut mine } else { &mut theirs };
            (0..=dice.up_to(1)).for_each(|_| append(log, now));
            now = dice.after(now);
        }
        Self { mine, theirs, common, now }
    }

    /// The other node has become leader, and has added an entry of its term.
    fn led(mut self) -> Self {
        append(&mut self.theirs, self.now);
        self
    }
}

/// Makes the facts of a situation in which nodes ask this rule.
pub(crate) fn in_situation<T>(rule: Rule, nth: u64, ask: impl FnOnce(&[Fact<'_>]) -> T) -> T {
    let mut dice = Dice(nth.wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ 0x5eed);
    dice.up_to(1);
    let me = |log, at, commit| Me {
        id: NodeId(1),
        at,
        voted_for: None,
        commit,
        last: Log::last(log),
        configuration: 0,
        log,
    };
    match rule {
        Rule::Vote => {
            let Logs { mine, theirs, common, now } = Logs::new(&mut dice);
            let candidate = NodeId(2 + dice.up_to(1) as u32);
            let voted_for = if dice.is() { None } else { Some(NodeId(1 + dice.up_to(2) as u32)) };
            let me = Me { voted_for, ..me(&mine, now, dice.up_to(common)) };
            let theirs = if dice.up_to(5) == 0 { mine.last() } else { theirs.last() };
            ask(&[Fact::Me(me), Fact::Candidate(candidate, theirs)])
        }
        Rule::Wins => {
            let members = dice.members(1);
            ask(&[Fact::Nodes(dice.votes(&members)), Fact::Nodes(members)])
        }
        Rule::ForgetsVote => {
            let Logs { mine, common, now, .. } = Logs::new(&mut dice);
            let voted_for = Some(NodeId(1 + dice.up_to(2) as u32));
            let me = Me { voted_for, ..me(&mine, now, dice.up_to(common)) };
            let term = dice.up_to(u64::from(now.term) + 2) as u32;
            ask(&[Fact::Me(me), Fact::Time(EpochTerm::new(now.epoch, term))])
        }
        Rule::RestartsTimer => ask(&[Fact::Word(WORDS[0][nth as usize % WORDS[0].len()])]),
        Rule::Survives => ask(&[Fact::Word(WORDS[1][nth as usize % WORDS[1].len()])]),
        Rule::Accepts | Rule::RetryAfter | Rule::Keep | Rule::Acknowledges | Rule::LearnsCommit => {
            let Logs { mut mine, theirs, common, now } = Logs::new(&mut dice).led();
            let last = theirs.last().index;
            let previous = match rule {
                Rule::Accepts => dice.up_to(last),
                // The follower has refused this entry.
                Rule::RetryAfter => common + 1 + dice.up_to(last - common - 1),
                _ => dice.up_to(common),
            };
            let entries: Vec<_> = theirs.slice(previous + 1, previous + dice.up_to(3)).cloned().collect();
            let message = Append {
                previous: theirs.id(previous).unwrap_or_default(),
                entries: &entries,
                commit: dice.up_to(last),
            };
            // These rules are asked when the follower has the new entries.
            if let Rule::Acknowledges | Rule::LearnsCommit = rule
                && let Some(new) = entries.iter().position(|entry| !mine.holds(entry.id))
            {
                mine.truncate(entries[new].id.index);
                entries[new..].iter().for_each(|entry| mine.push(entry.clone()));
            }
            ask(&[Fact::Me(me(&mine, now, dice.up_to(common))), Fact::Append(message)])
        }
        Rule::Reached => {
            let count = 1 + dice.up_to(5);
            ask(&[Fact::Indexes((0..count).map(|_| dice.up_to(12)).collect())])
        }
        Rule::Commits => {
            let Logs { theirs, common, now, .. } = Logs::new(&mut dice).led();
            let commit = dice.up_to(common);
            let reached = commit + 1 + dice.up_to(theirs.last().index - commit - 1);
            let entry = theirs.id(reached).unwrap_or_default();
            ask(&[Fact::Me(me(&theirs, now, commit)), Fact::Entry(entry)])
        }
        Rule::Applies => ask(&[Fact::Number(1 + dice.up_to(4)), Fact::Number(dice.up_to(5))]),
        Rule::MayRead => {
            ask(&[Fact::Reader { committed_in_term: nth & 1 == 1, confirmed_by_quorum: nth & 2 == 2 }])
        }
        Rule::WinsDuringSplit => {
            let (one, other) = (dice.members(1), dice.members(10));
            let votes = dice.votes(&one).union(&dice.nodes(&other));
            ask(&[Fact::Nodes(votes), Fact::Groups(vec![one, other])])
        }
        Rule::QuorumAfterAdding => {
            let old = 1 + dice.up_to(5) as usize;
            let members = (1..=(old as u64 + 1 + dice.up_to(4)) as u32).map(NodeId).collect();
            ask(&[Fact::Nodes(members), Fact::Number(old as u64 / 2 + 1)])
        }
        Rule::MayReconfigure => {
            let Logs { theirs, now, .. } = Logs::new(&mut dice).led();
            let last = theirs.last().index;
            let (commit, configuration) = (dice.up_to(last), dice.up_to(last));
            ask(&[Fact::Me(Me { configuration, ..me(&theirs, now, commit) })])
        }
        Rule::CommitsDuringSplit => ask(&entry_in_a_split(&mut dice)),
        Rule::PullsUpTo => ask(&pull(&mut dice)),
        Rule::DecidesMerge => ask(&votes_on_a_merge(&mut dice)),
        Rule::StartsMerged => {
            let clusters = 2 + dice.up_to(6);
            ask(&[1 + dice.up_to(clusters - 1), clusters].map(Fact::Number))
        }
    }
}

fn entry_in_a_split(dice: &mut Dice) -> [Fact<'static>; 4] {
    let (own, other) = (dice.members(1), dice.members(10));
    let have = dice.votes(&own).union(&dice.nodes(&other));
    let step = Fact::Word(WORDS[2][usize::from(dice.is())]);
    [step, Fact::Nodes(have), Fact::Nodes(own.union(&other)), Fact::Nodes(own)]
}

fn pull(dice: &mut Dice) -> [Fact<'static>; 2] {
    let boundary = 2 + dice.up_to(2_000);
    let later = if dice.is() { dice.up_to(2) } else { dice.up_to(2_000) };
    [boundary, boundary + later].map(Fact::Number)
}

fn votes_on_a_merge(dice: &mut Dice) -> [Fact<'static>; 4] {
    let (clusters, is_coordinator) = (2 + dice.up_to(6), dice.up_to(3) > 0);
    let no = u64::from(is_coordinator && dice.is());
    // Each cluster knows its own yes. The coordinator is asked when another vote has arrived.
    let yes = if is_coordinator { 2 - no + dice.up_to(clusters - 2) } else { 1 };
    let [yes, no, clusters] = [yes, no, clusters].map(Fact::Number);
    [Fact::Word(WORDS[3][usize::from(!is_coordinator)]), yes, no, clusters]
}

/// What the answer does in a situation.
pub(crate) fn effect(rule: Rule, facts: &[Fact<'_>], answer: Decision) -> Effect {
    let answer = match (rule, facts, answer) {
        (Rule::Keep, [Fact::Me(me), Fact::Append(message)], Decision::Number(keep)) => {
            return Effect::Log(kept(me.log, message.entries, keep));
        }
        // Every entry before the one that was refused is good, but the leader should not go back further than the
        // beginning of a term.
        (Rule::RetryAfter, [Fact::Me(me), Fact::Append(message)], Decision::Number(after)) => {
            let at = message.previous.index;
            let end = at.min(me.last.index);
            let begin = me.log.id(end).map_or(0, |id| me.log.start_of_time(end, id.at));
            let is_good = after < at && after >= begin.saturating_sub(1).max(me.commit);
            Decision::Number(if is_good { at - 1 } else { after })
        }
        // The commit index never goes back.
        (Rule::LearnsCommit, [Fact::Me(me), _], Decision::Number(commit)) => {
            Decision::Number(commit.max(me.commit))
        }
        (Rule::QuorumAfterAdding, [Fact::Nodes(members), _], Decision::Number(quorum)) => {
            Decision::Number(quorum.clamp(1, members.len() as u64))
        }
        _ => answer,
    };
    Effect::Answer(answer)
}

/// The log of a follower that keeps its entries up to this one, and then appends the new ones.
fn kept(log: &Log, entries: &[Arc<Entry>], keep: Index) -> Vec<LogId> {
    let mut ids: Vec<LogId> = log.iter().map(|entry| entry.id).take_while(|id| id.index <= keep).collect();
    for entry in entries.iter().filter(|entry| entry.id.index > keep) {
        if entry.id.index == ids.last().map_or(0, |id| id.index) + 1 {
            ids.push(entry.id);
        }
    }
    ids
}
