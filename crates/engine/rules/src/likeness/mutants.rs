//! Changes each right rule in many small ways. If a changed rule counts as right, it must also be right in many more
//! situations, which are made in another way than those of the judge.

use std::sync::Arc;

use recraft_protocol::log::{Entry, Log, Payload};
use recraft_protocol::rules::{Append, Me};
use recraft_protocol::types::{EpochTerm, NodeId};

use super::*;
use crate::raft::WORDS;

const SITUATIONS: u64 = 10_000;

/// Signs and words, and what can stand in their place.
const SWAPS: [(&str, &[&str]); 19] = [
    (" > ", &[" >= ", " < ", " !== ", " === "]),
    (" >= ", &[" > ", " <= ", " === "]),
    (" <= ", &[" < ", " >= ", " === "]),
    (" === ", &[" !== ", " >= ", " <= "]),
    (" !== ", &[" === ", " > ", " < "]),
    (" && ", &[" || "]),
    (" || ", &[" && "]),
    (" + ", &[" - ", " * "]),
    (" - ", &[" + "]),
    (" / 2", &[" / 3", " / 2.1", " / 1.9", " / 2 + 1", " / 2 - 1", " / 2 + 0.5", " / 2 - 0.5"]),
    (" 1", &[" 0", " 2"]),
    (" 0", &[" 1"]),
    ("min", &["max"]),
    ("max", &["min"]),
    ("floor", &["ceil", "round"]),
    ("true", &["false"]),
    ("false", &["true"]),
    ("term", &["index"]),
    ("index", &["term"]),
];

/// Bounds for the value `X`. One that does not fit the type of the value makes a rule without an answer.
const BOUNDS: [&str; 12] = [
    "(X + 1)",
    "(X - 1)",
    "Math.max(X, 1)",
    "Math.min(X, 4)",
    "Math.min(X, 10)",
    "Math.min(X, 30)",
    "Math.min(X, 1000)",
    "(X % 10)",
    "(X % 1000)",
    "X.slice(0, 3)",
    "X.slice(0, 10)",
    "X.slice(-30)",
];

fn mutants(rule: Rule) -> Vec<String> {
    let (head, body) = text_of(rule).split_once('\n').expect("a function");
    let with =
        |at: usize, old: &str, new: &str| format!("{head}\n{}{new}{}", &body[..at], &body[at + old.len()..]);
    let mut all = Vec::new();
    for (old, news) in SWAPS {
        all.extend(
            body.match_indices(old).flat_map(|(at, _)| news.iter().map(move |new| with(at, old, new))),
        );
    }
    for word in body
        .split(|c: char| !c.is_alphanumeric() && c != '.')
        .filter(|word| word.starts_with(char::is_lowercase))
    {
        let at = word.as_ptr() as usize - body.as_ptr() as usize;
        // `message.entries.length` is a number, and begins with a list.
        for value in word.match_indices('.').map(|(end, _)| &word[..end]).chain([word]) {
            all.extend(BOUNDS.map(|bound| with(at, value, &bound.replace('X', value))));
        }
    }
    all
}

struct Random(u64);

impl Random {
    fn below(&mut self, limit: u64) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        self.0 % limit
    }

    fn among(&mut self, limits: &[u64]) -> u64 {
        let limit = limits[self.below(limits.len() as u64) as usize];
        self.below(limit)
    }

    /// An index up to this one: anywhere, or at the end.
    fn index(&mut self, last: u64) -> u64 {
        last - self.among(&[last + 1, 2, 40]).min(last)
    }

    fn part(&mut self, of: &NodeSet) -> NodeSet {
        let share = 3 + self.below(7);
        of.iter().filter(|_| self.below(10) < share).collect()
    }
}

/// The logs of some leaders, one after the other. Each has taken a beginning of an earlier log, and has appended entries.
fn history(random: &mut Random) -> Vec<Log> {
    let mut logs = vec![Log::default()];
    let mut at = EpochTerm::new(0, random.among(&[1, 20, 50_000]) as u32);
    for _ in 0..2 + random.below(4) {
        at = if random.below(8) == 0 {
            EpochTerm::new(at.epoch + 1, 0)
        } else {
            EpochTerm::new(at.epoch, at.term + 1)
        };
        let mut log = logs[random.index(logs.len() as u64 - 1) as usize].clone();
        log.truncate(random.index(log.last().index) + 1);
        for _ in 0..=random.among(&[1, 3, 3, 20, 20, 100, 100, 600]) {
            log.push(Arc::new(Entry {
                id: LogId { at, index: log.last().index + 1 },
                payload: Payload::Noop,
            }));
        }
        logs.push(log);
    }
    logs
}

fn about_logs(rule: Rule, random: &mut Random, ask: &mut dyn FnMut(&[Fact<'_>])) {
    let logs = history(random);
    let leader = &logs[logs.len() - 1];
    let mut mine = logs[random.below(logs.len() as u64) as usize].clone();
    mine.truncate(random.index(mine.last().index) + 1);
    let common = mine.iter().take_while(|entry| leader.holds(entry.id)).count() as u64;
    let at = leader.last().at;
    let last = leader.last().index;
    let commit = random.index(common);
    let previous = match rule {
        Rule::RetryAfter if common == last => return,
        Rule::RetryAfter => common + 1 + random.below(last - common),
        Rule::Accepts => random.index(last),
        _ => random.index(common),
    };
    let entries: Vec<_> =
        leader.slice(previous + 1, previous + random.among(&[3, 20, 200])).cloned().collect();
    if let Rule::Acknowledges | Rule::LearnsCommit = rule {
        for entry in &entries {
            if !mine.holds(entry.id) {
                mine.truncate(entry.id.index);
                mine.push(entry.clone());
            }
        }
    }
    let log = if let Rule::Commits | Rule::MayReconfigure = rule { leader } else { &mine };
    let candidate = NodeId(2 + random.among(&[2, 40]) as u32);
    let voted_for =
        [None, Some(candidate), Some(NodeId(1 + random.among(&[3, 40]) as u32))][random.below(3) as usize];
    let me =
        Me { id: NodeId(1), at, voted_for, commit, last: log.last(), configuration: random.index(last), log };
    let other = match rule {
        Rule::Vote => Fact::Candidate(candidate, logs[random.below(logs.len() as u64) as usize].last()),
        Rule::ForgetsVote => {
            Fact::Time(EpochTerm::new(at.epoch, random.index(u64::from(at.term) + 1) as u32))
        }
        Rule::Commits if commit == last => return,
        Rule::Commits => Fact::Entry(leader.id(commit + 1 + random.below(last - commit)).expect("an entry")),
        _ => Fact::Append(Append {
            previous: leader.id(previous).unwrap_or_default(),
            entries: &entries,
            commit: random.index(last),
        }),
    };
    ask(&[Fact::Me(me), other]);
}

fn situation(rule: Rule, random: &mut Random, ask: &mut dyn FnMut(&[Fact<'_>])) {
    let mut next = 1;
    let mut cluster = |random: &mut Random| -> NodeSet {
        let first = next;
        next += 1 + random.among(&[3, 9, 50]) as u32;
        (first..next).map(NodeId).collect()
    };
    // A candidate has its own vote, and a leader has its own entries.
    let with_own =
        |random: &mut Random, of: &NodeSet| random.part(of).union(&[NodeId(1)].into_iter().collect());
    let own = cluster(random);
    let count = 2 + random.among(&[2, 8, 40]);
    let high = 2 + random.among(&[5, 100, 100_000]);
    let mut word = |group: usize| WORDS[group][random.below(WORDS[group].len() as u64) as usize];
    let words = [word(0), word(1), word(2), word(3)];
    let number = Fact::Number;
    match rule {
        Rule::Wins => ask(&[Fact::Nodes(with_own(random, &own)), Fact::Nodes(own)]),
        Rule::RestartsTimer => ask(&[Fact::Word(words[0])]),
        Rule::Survives => ask(&[Fact::Word(words[1])]),
        Rule::Reached => ask(&[Fact::Indexes(own.iter().map(|_| random.index(high)).collect())]),
        Rule::Applies => ask(&[number(1 + random.index(high)), number(random.index(high + 1))]),
        Rule::MayRead => {
            ask(&[Fact::Reader {
                committed_in_term: high.is_multiple_of(2),
                confirmed_by_quorum: count.is_multiple_of(2),
            }]);
        }
        Rule::WinsDuringSplit => {
            let all: Vec<NodeSet> =
                [own].into_iter().chain((0..=count % 5).map(|_| cluster(random))).collect();
            let votes =
                all.iter().fold(NodeSet::default(), |votes, members| votes.union(&with_own(random, members)));
            ask(&[Fact::Nodes(votes), Fact::Groups(all)]);
        }
        Rule::CommitsDuringSplit => {
            let all = own.union(&cluster(random));
            ask(&[
                Fact::Word(words[2]),
                Fact::Nodes(with_own(random, &all)),
                Fact::Nodes(all),
                Fact::Nodes(own),
            ]);
        }
        Rule::QuorumAfterAdding => {
            ask(&[Fact::Nodes(own.union(&cluster(random))), number(own.len() as u64 / 2 + 1)]);
        }
        Rule::PullsUpTo => ask(&[number(high), number(high + random.among(&[2, 50_000]))]),
        Rule::DecidesMerge if words[3] == "participant" => {
            ask(&[Fact::Word(words[3]), number(1), number(0), number(count)]);
        }
        Rule::DecidesMerge => {
            let votes = 2 + random.index(count - 2);
            let no = random.below(2);
            ask(&[Fact::Word(words[3]), number(votes - no), number(no), number(count)]);
        }
        Rule::StartsMerged => ask(&[number(1 + random.index(count - 1)), number(count)]),
        _ => about_logs(rule, random, ask),
    }
}

#[test]
#[ignore = "slow"]
fn each_mutant_that_answers_differently_somewhere_is_refused() {
    let mut refused = 0;
    let mut missed = Vec::new();
    for rule in Rule::ALL {
        let papers = ChangedRules::read(text_of(rule)).unwrap();
        let mut accepted: Vec<ChangedRules> =
            mutants(rule).iter().filter_map(|text| ChangedRules::read(text).ok()).collect();
        accepted.retain(|mutant| mutant.flaw(rule).is_none());
        refused += accepted.len();
        accepted.retain(|mutant| differences(rule, SMALL.start..LARGE.end, mutant, &papers).next().is_none());
        refused -= accepted.len();
        let mut random = Random(0x1234_5678_9abc_def1);
        for _ in 0..SITUATIONS {
            situation(rule, &mut random, &mut |facts| {
                let does = |rules: &ChangedRules| {
                    let answer = rules.answer(rule, kind(rule), facts, false).expect("it has the rule").0;
                    answer.map(|answer| effect(rule, facts, answer))
                };
                // With hundreds of nodes, even the right text has too few steps.
                let right = match does(&papers) {
                    Err(flaw) if is_exhausted(&flaw) => return,
                    right => right.expect("the right rule has an answer"),
                };
                let differs = |mutant: &mut ChangedRules| {
                    does(mutant).map_or_else(|flaw| !is_exhausted(&flaw), |own| own != right)
                };
                missed.extend(accepted.extract_if(.., differs).map(|mutant| mutant.text().to_owned()));
            });
        }
    }
    assert!(missed.is_empty(), "these count as right:\n{}", missed.join("\n"));
    assert!(refused > 500, "only {refused} mutants have an answer and are wrong");
}
