//! Situations in which nodes ask the rules, and what an answer does there. Each situation can exist in a cluster.
//! So a rule that relies on the promises of Raft is right here, too.

use std::ops::Range;
use std::sync::Arc;

use recraft_protocol::log::{Entry, Log, Payload};
use recraft_protocol::rules::{Append, Decision, Fact, Me, Rule};
use recraft_protocol::types::{EpochTerm, Index, LogId, NodeId, NodeSet};

use crate::raft::WORDS;

/// The situations of each rule. The small ones make good examples. The others have long logs, long messages, high terms and
/// large clusters: there, a rule is wrong that works only up to some size.
pub(crate) const SMALL: Range<u64> = 0..400;
pub(crate) const LARGE: Range<u64> = SMALL.end..1_400;

/// The largest cluster. The ids of another cluster begin after so many.
const MEMBERS_MAX: u64 = 80;

/// What an answer does. Different answers can have the same effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    Answer(Decision),
    /// The follower then has this log.
    Log(Vec<LogId>),
}

/// Numbers that look random, but are the same each time.
struct Dice {
    state: u64,
    is_large: bool,
}

impl Dice {
    /// A number from 0 to `most`.
    fn up_to(&mut self, most: u64) -> u64 {
        self.state =
            self.state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.state >> 33) % (most + 1)
    }

    /// A number from 0 to `small`, or in a large situation to `large`. Each order of magnitude is as likely as the others.
    fn size(&mut self, small: u64, large: u64) -> u64 {
        if !self.is_large {
            return self.up_to(small);
        }
        let halvings = self.up_to(u64::from((large / small).ilog2()));
        self.up_to(large >> halvings)
    }

    /// A number from 0 to `most`. In a large situation, it is often near `most`.
    fn near(&mut self, most: u64) -> u64 {
        if self.is_large && self.up_to(3) > 0 {
            most.saturating_sub(self.size(2, 200))
        } else {
            self.up_to(most)
        }
    }

    fn is(&mut self) -> bool {
        self.up_to(1) == 1
    }

    /// A later term. Sometimes it is in the next epoch, which begins with term 0.
    fn after(&mut self, at: EpochTerm) -> EpochTerm {
        if self.up_to(4) == 0 {
            EpochTerm::new(at.epoch + 1, 0)
        } else {
            EpochTerm::new(at.epoch, at.term + 1 + self.size(1, 4) as u32)
        }
    }

    fn nodes(&mut self, of: &NodeSet) -> NodeSet {
        of.iter().filter(|_| self.is()).collect()
    }

    /// Votes of these nodes. A candidate has its own vote.
    fn votes(&mut self, of: &NodeSet) -> NodeSet {
        let mut votes = self.nodes(of);
        if self.is_large && self.is() {
            // Just enough, or just too few.
            votes = of.iter().take(of.len() / 2 + self.up_to(2) as usize).collect();
        }
        if let Some(own) = of.first() {
            votes.insert(own);
        }
        votes
    }

    fn members(&mut self, from: u32) -> NodeSet {
        (from..=from + self.size(5, MEMBERS_MAX - 1) as u32).map(NodeId).collect()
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
        let mut now = EpochTerm::new(0, 1 + dice.size(1, 1_000_000) as u32);
        let mut mine = Log::default();
        let term_length = if dice.is_large { dice.size(2, 1_000) } else { 2 };
        let least = if dice.is_large && dice.up_to(19) == 0 { 1_000 } else { 0 };
        for _ in 0..least + dice.size(4, 600) {
            append(&mut mine, now);
            if dice.up_to(term_length) == 0 {
                now = dice.after(now);
            }
        }
        let common = mine.last().index;
        let mut theirs = mine.clone();
        for _ in 0..dice.up_to(3) {
            let log = if dice.is() { &mut mine } else { &mut theirs };
            (0..=dice.size(1, 200)).for_each(|_| append(log, now));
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
    let mut dice =
        Dice { state: nth.wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ 0x5eed, is_large: LARGE.contains(&nth) };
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
            let candidate = NodeId(2 + dice.size(1, MEMBERS_MAX) as u32);
            let other = |dice: &mut Dice| NodeId(1 + dice.size(2, MEMBERS_MAX) as u32);
            let voted_for = if dice.is() { None } else { Some(other(&mut dice)) };
            let voted_for = voted_for.map(|other| if dice.is_large && dice.is() { candidate } else { other });
            let me = Me { voted_for, ..me(&mine, now, dice.up_to(common)) };
            let mut theirs = if dice.up_to(5) == 0 { mine.last() } else { theirs.last() };
            // A leader that is cut off can append any number of entries in its term.
            if dice.is_large && theirs.index > 0 && dice.up_to(2) == 0 {
                theirs.index += (1 + dice.up_to(8)) * 10_u64.pow(dice.up_to(12) as u32);
            }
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
            let term = dice.near(u64::from(now.term) + 2) as u32;
            ask(&[Fact::Me(me), Fact::Time(EpochTerm::new(now.epoch, term))])
        }
        Rule::RestartsTimer => ask(&[Fact::Word(WORDS[0][nth as usize % WORDS[0].len()])]),
        Rule::Survives => ask(&[Fact::Word(WORDS[1][nth as usize % WORDS[1].len()])]),
        Rule::Accepts | Rule::RetryAfter | Rule::Keep | Rule::Acknowledges | Rule::LearnsCommit => {
            let Logs { mut mine, theirs, common, now } = Logs::new(&mut dice).led();
            let last = theirs.last().index;
            let previous = match rule {
                Rule::Accepts if dice.is_large && dice.is() => dice.near(last.min(common + 1)),
                Rule::Accepts => dice.up_to(last),
                // The follower has refused this entry.
                Rule::RetryAfter => common + 1 + dice.up_to(last - common - 1),
                _ => dice.near(common),
            };
            let entries: Vec<_> = theirs.slice(previous + 1, previous + dice.size(3, 400)).cloned().collect();
            let message = Append {
                previous: theirs.id(previous).unwrap_or_default(),
                entries: &entries,
                commit: dice.near(last),
            };
            // These rules are asked when the follower has the new entries.
            if let Rule::Acknowledges | Rule::LearnsCommit = rule
                && let Some(new) = entries.iter().position(|entry| !mine.holds(entry.id))
            {
                mine.truncate(entries[new].id.index);
                entries[new..].iter().for_each(|entry| mine.push(entry.clone()));
            }
            ask(&[Fact::Me(me(&mine, now, dice.near(common))), Fact::Append(message)])
        }
        Rule::Reached => {
            let count = 1 + dice.size(5, MEMBERS_MAX - 1);
            let last = if dice.is_large { dice.size(12, 1_000_000_000) } else { 12 };
            ask(&[Fact::Indexes((0..count).map(|_| dice.near(last)).collect())])
        }
        Rule::Commits => {
            let Logs { theirs, common, now, .. } = Logs::new(&mut dice).led();
            let commit = dice.up_to(common);
            let reached = commit + 1 + dice.near(theirs.last().index - commit - 1);
            let entry = theirs.id(reached).unwrap_or_default();
            ask(&[Fact::Me(me(&theirs, now, commit)), Fact::Entry(entry)])
        }
        Rule::Applies => ask(&request(&mut dice)),
        Rule::MayRead => {
            ask(&[Fact::Reader { committed_in_term: nth & 1 == 1, confirmed_by_quorum: nth & 2 == 2 }])
        }
        Rule::WinsDuringSplit => ask(&election_in_a_split(&mut dice)),
        Rule::QuorumAfterAdding => {
            let old = 1 + dice.size(5, MEMBERS_MAX) as usize;
            let members = (1..=(old as u64 + 1 + dice.size(4, MEMBERS_MAX)) as u32).map(NodeId).collect();
            ask(&[Fact::Nodes(members), Fact::Number(old as u64 / 2 + 1)])
        }
        Rule::MayReconfigure => {
            let Logs { theirs, now, .. } = Logs::new(&mut dice).led();
            let last = theirs.last().index;
            let commit = dice.near(last);
            let configuration = dice.near(last);
            ask(&[Fact::Me(Me { configuration, ..me(&theirs, now, commit) })])
        }
        Rule::CommitsDuringSplit => ask(&entry_in_a_split(&mut dice)),
        Rule::PullsUpTo => ask(&pull(&mut dice)),
        Rule::DecidesMerge => ask(&votes_on_a_merge(&mut dice)),
        Rule::StartsMerged => {
            let clusters = 2 + dice.size(6, 60);
            ask(&[1 + dice.near(clusters - 1), clusters].map(Fact::Number))
        }
    }
}

/// The members of the subcluster with this number, counted from 0.
fn subcluster(dice: &mut Dice, nth: u64) -> NodeSet {
    dice.members(1 + (nth * if dice.is_large { MEMBERS_MAX } else { 9 }) as u32)
}

fn election_in_a_split(dice: &mut Dice) -> [Fact<'static>; 2] {
    let more = if dice.is_large { dice.size(1, 14) } else { 0 };
    let all: Vec<NodeSet> = (0..2 + more).map(|nth| subcluster(dice, nth)).collect();
    // With many subclusters, one of them decides. The others have given just enough votes.
    let decides = dice.is_large.then(|| dice.up_to(1 + more) as usize);
    let mut votes = NodeSet::default();
    for (nth, members) in all.iter().enumerate() {
        votes = votes.union(&match decides {
            Some(decides) if decides != nth => members.iter().take(members.len() / 2 + 1).collect(),
            None if nth > 0 => dice.nodes(members),
            _ => dice.votes(members),
        });
    }
    [Fact::Nodes(votes), Fact::Groups(all)]
}

fn entry_in_a_split(dice: &mut Dice) -> [Fact<'static>; 4] {
    let (own, other) = (subcluster(dice, 0), subcluster(dice, 1));
    let have = dice.votes(&own).union(&dice.nodes(&other));
    let step = Fact::Word(WORDS[2][usize::from(dice.is())]);
    [step, Fact::Nodes(have), Fact::Nodes(own.union(&other)), Fact::Nodes(own)]
}

fn request(dice: &mut Dice) -> [Fact<'static>; 2] {
    let request = 1 + dice.size(4, 1_000_000);
    let newest = if dice.is_large {
        dice.near(request + 2) + dice.size(1, 1_000) * dice.up_to(1)
    } else {
        dice.up_to(5)
    };
    [request, newest].map(Fact::Number)
}

fn pull(dice: &mut Dice) -> [Fact<'static>; 2] {
    let boundary = 2 + dice.size(2_000, 1_000_000_000);
    let later = if dice.is() { dice.up_to(2) } else { dice.up_to(2_000) };
    [boundary, boundary + later].map(Fact::Number)
}

fn votes_on_a_merge(dice: &mut Dice) -> [Fact<'static>; 4] {
    let clusters = 2 + dice.size(6, 60);
    let is_coordinator = dice.up_to(3) > 0;
    let no = u64::from(is_coordinator && dice.is());
    // Each cluster knows its own yes. The coordinator is asked when another vote has arrived.
    let yes = if is_coordinator { 2 - no + dice.near(clusters - 2) } else { 1 };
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
