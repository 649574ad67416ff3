//! Recognises a text by what it does: its answers have the same effect as those of the right rule, or of a usual wrong
//! answer, in many situations.

use std::ops::Range;

use recraft_protocol::rules::{Decision, Fact, NoAnswer, Rule, Rules};
use recraft_protocol::types::{LogId, NodeSet};

use crate::flaw::Flaw;
use crate::raft::{ChangedRules, text_of};
use crate::run::is_exhausted;
use crate::situations::{LARGE, SMALL, effect, in_situation};
use crate::usual::{self, Usual};
use crate::witness::readable_term;

/// What a text of a rule is like.
#[derive(Clone, Debug)]
pub enum Likeness {
    /// Its answers have the same effect as those of the papers in all situations.
    Right,
    /// It answers like this wrong text.
    Usual(&'static Usual),
    /// It is wrong in another way, for example in this situation. Without one, the text cannot be read.
    Other(Option<Example>),
}

/// A situation in which a text is wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Example {
    /// The arguments of the rule, such as `me.term` and `3`.
    pub given: Vec<(String, String)>,
    /// The wrong answer, or why there is none.
    pub answer: Result<Decision, NoAnswer>,
    /// The answer of the papers.
    pub papers: Decision,
}

impl ChangedRules {
    /// What the text of this rule is like. `None` if the text does not contain this rule.
    #[must_use]
    pub fn likeness(&self, rule: Rule) -> Option<&Likeness> {
        let compare = || self.rules().map(|rule| (rule, likeness(rule, self.text()))).collect();
        self.compared.get_or_init(compare).iter().find(|(of, _)| *of == rule).map(|(_, likeness)| likeness)
    }

    /// Why this rule has no answer, at least in one of the small situations. Then readers should not use it.
    #[must_use]
    pub fn flaw(&self, rule: Rule) -> Option<Flaw> {
        SMALL.into_iter().find_map(|nth| {
            in_situation(rule, nth, |facts| self.answer(rule, kind(rule), facts, false)?.0.err())
        })
    }
}

/// Compares a text with the right one, and with the usual wrong ones.
#[must_use]
pub fn likeness(rule: Rule, text: &str) -> Likeness {
    let own = ChangedRules::read(text).ok().filter(|own| own.replaces(rule));
    let Some((own, papers)) = own.zip(ChangedRules::read(text_of(rule)).ok()) else {
        return Likeness::Other(None);
    };
    // The example with the fewest values. Large situations count only if no small one shows the mistake.
    let example = |situations: Range<u64>| {
        let all = differences(rule, situations, &own, &papers);
        all.min_by_key(|example| example.given.iter().map(|(_, value)| value.len()).sum::<usize>())
    };
    let Some(example) = example(SMALL).or_else(|| example(LARGE)) else { return Likeness::Right };
    let is_like = |usual: &&Usual| {
        let is_same = |wrong| differences(rule, SMALL.start..LARGE.end, &own, &wrong).next().is_none();
        usual.rule == rule && ChangedRules::read(usual.text).is_ok_and(is_same)
    };
    usual::ALL.iter().find(is_like).map_or(Likeness::Other(Some(example)), Likeness::Usual)
}

/// The situations in which the answer of one text has another effect than that of a known text.
fn differences(
    rule: Rule,
    situations: Range<u64>,
    own: &ChangedRules,
    known: &ChangedRules,
) -> impl Iterator<Item = Example> {
    situations.filter_map(move |nth| {
        in_situation(rule, nth, |facts| {
            let papers = known.ask(rule, kind(rule), facts, false)?.0.ok()?;
            match own.answer(rule, kind(rule), facts, false)?.0 {
                Ok(answer) if effect(rule, facts, answer) == effect(rule, facts, papers) => return None,
                // A right rule can be too slow for a large situation.
                Err(flaw) if LARGE.contains(&nth) && is_exhausted(&flaw) => return None,
                _ => {}
            }
            Some(Example {
                given: given(rule, facts),
                answer: own.ask(rule, kind(rule), facts, false)?.0,
                papers,
            })
        })
    })
}

/// For a rule that returns a number: one that it can return without thinking.
const fn plain_number(rule: Rule) -> Option<&'static str> {
    Some(match rule {
        Rule::Keep => "me.last.index",
        Rule::Acknowledges => "message.previous.index",
        Rule::RetryAfter | Rule::LearnsCommit => "me.commit",
        Rule::Reached | Rule::QuorumAfterAdding | Rule::PullsUpTo => "1",
        _ => return None,
    })
}

/// An answer of the kind that this rule has.
const fn kind(rule: Rule) -> Decision {
    if plain_number(rule).is_some() { Decision::Number(0) } else { Decision::Is(false) }
}

/// The function without its body, for readers who write the rule themselves. It has an answer, so that a run can show what
/// happens without the rule.
#[must_use]
pub fn without_body(rule: Rule) -> String {
    let head = text_of(rule).lines().next().unwrap_or_default();
    format!("{head}\n  return {};\n}}\n", plain_number(rule).unwrap_or("false"))
}

/// The arguments of a rule for readers. They do not say which of them the right text looks at.
fn given(rule: Rule, facts: &[Fact<'_>]) -> Vec<(String, String)> {
    let head = text_of(rule).split(['(', ')']).nth(1).unwrap_or_default();
    let mut all = Vec::new();
    for (name, fact) in head.split(", ").zip(facts) {
        let mut add = |field: &str, value: String| all.push((format!("{name}{field}"), value));
        let entry = |id: LogId| format!("{{ index: {}, term: {} }}", id.index, readable_term(id.at));
        let nodes = |nodes: &NodeSet| format!("{:?}", nodes.iter().map(|node| node.0).collect::<Vec<_>>());
        let entries = |ids: &mut dyn Iterator<Item = LogId>| {
            // Of a long row of entries with one term, only its ends.
            let ids: Vec<LogId> = ids.collect();
            let rows = ids.chunk_by(|one, next| one.at == next.at).map(|row| match row {
                [first, _, _, .., last] => format!("{}, …, {}", entry(*first), entry(*last)),
                _ => row.iter().copied().map(entry).collect::<Vec<_>>().join(", "),
            });
            format!("[{}]", rows.collect::<Vec<_>>().join(", "))
        };
        match fact {
            Fact::Me(me) => {
                add(".term", readable_term(me.at));
                match rule {
                    Rule::Vote => {
                        add(
                            ".votedFor",
                            me.voted_for.map_or_else(|| "null".into(), |node| node.0.to_string()),
                        );
                        add(".last", entry(me.last));
                    }
                    Rule::ForgetsVote => {}
                    _ => {
                        add(".commit", me.commit.to_string());
                        add(".log", entries(&mut me.log.iter().map(|entry| entry.id)));
                    }
                }
                if rule == Rule::MayReconfigure {
                    add(".configuration", me.configuration.to_string());
                }
            }
            Fact::Candidate(id, last) => {
                add(".id", id.0.to_string());
                add(".last", entry(*last));
            }
            Fact::Append(message) => {
                add(".previous", entry(message.previous));
                add(".entries", entries(&mut message.entries.iter().map(|entry| entry.id)));
                add(".commit", message.commit.to_string());
            }
            Fact::Time(at) => add(".term", readable_term(*at)),
            Fact::Entry(id) => add("", entry(*id)),
            Fact::Nodes(of) => add("", nodes(of)),
            Fact::Groups(groups) => {
                add("", format!("[{}]", groups.iter().map(nodes).collect::<Vec<_>>().join(", ")));
            }
            Fact::Indexes(indexes) => add("", format!("{indexes:?}")),
            Fact::Number(number) => add("", number.to_string()),
            Fact::Word(word) => add("", format!("\"{word}\"")),
            Fact::Reader { committed_in_term, confirmed_by_quorum } => {
                add(".committedInTerm", committed_in_term.to_string());
                add(".confirmedByQuorum", confirmed_by_quorum.to_string());
            }
        }
    }
    all
}

#[cfg(test)]
mod mutants;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn the_right_texts_and_each_usual_mistake_are_recognised() {
        for rule in Rule::ALL {
            assert!(matches!(likeness(rule, text_of(rule)), Likeness::Right), "{}", rule.name());
        }
        for wrong in &usual::ALL {
            let found = likeness(wrong.rule, wrong.text);
            assert!(
                matches!(found, Likeness::Usual(usual) if usual.text == wrong.text),
                "{}: {found:?}",
                wrong.text
            );
        }
    }

    #[test]
    fn another_text_with_the_same_answers_is_recognised_too() {
        let vote = "function vote(me, candidate) {
            const isFree = !me.votedFor || me.votedFor === candidate.id;
            const isNewer = candidate.last.term > me.last.term
              || (candidate.last.term === me.last.term && candidate.last.index >= me.last.index);
            return isFree && isNewer;
          }";
        assert!(matches!(likeness(Rule::Vote, vote), Likeness::Right));
        let longest = "function vote(me, candidate) {
            if (me.votedFor && me.votedFor !== candidate.id) return false;
            if (me.last.index > candidate.last.index) return false;
            return true;
          }";
        let Likeness::Usual(usual) = likeness(Rule::Vote, longest) else { panic!() };
        assert!(usual.explanation().contains("length"), "{}", usual.explanation());
        assert!(matches!(
            likeness(Rule::Vote, "function vote(me) { while (true) {} }"),
            Likeness::Other(Some(_))
        ));
    }

    /// Other ways to write a right rule. They rely on what Raft promises.
    const RIGHT: [(Rule, &str); 14] = [
        (
            Rule::Vote,
            "function vote({ votedFor, last: mine }, { id, last }) {
               return (votedFor ?? id) === id && (last.term - mine.term || last.index - mine.index) >= 0;
             }",
        ),
        (
            Rule::Wins,
            "const majority = (all) => Math.floor(all.length / 2) + 1;
             const wins = (votes, members) => votes.length >= majority(members);",
        ),
        // With a long log and a long message, this has too few steps.
        (
            Rule::Keep,
            "function keep(me, message) {
               const has = (entry) => me.log.some(own => own.index === entry.index && own.term === entry.term);
               const first = message.entries.find(entry => !has(entry));
               return first === undefined ? me.last.index : first.index - 1;
             }",
        ),
        (
            Rule::Vote,
            "function vote(me, candidate) {
               if (me.votedFor !== null && me.votedFor !== candidate.id) return false;
               if (me.last.index === 0) return true;
               if (candidate.last.index === 0) return false;
               if (candidate.last.term === me.last.term) return candidate.last.index >= me.last.index;
               return candidate.last.term > me.last.term;
             }",
        ),
        (
            Rule::Accepts,
            "function accepts(me, message) { return me.log.some(e => e.index === message.previous.index && e.term === message.previous.term); }",
        ),
        (
            Rule::Accepts,
            "function accepts(me, message) { return message.previous.index <= me.last.index && me.log[message.previous.index].term === message.previous.term; }",
        ),
        (
            Rule::Keep,
            "function keep(me, message) {
               const last = message.entries.at(-1);
               if (last === undefined || me.log[last.index]?.term === last.term) return me.last.index;
               return message.previous.index;
             }",
        ),
        (Rule::RetryAfter, "function retryAfter(me, message) { return message.previous.index - 1; }"),
        (
            Rule::RetryAfter,
            "function retryAfter(me, message) {
               let at = Math.min(message.previous.index, me.last.index);
               const term = me.log[at].term;
               while (at > me.commit && me.log[at].term === term) at--;
               return at;
             }",
        ),
        (
            Rule::LearnsCommit,
            "function learnsCommit(me, message) {
               if (message.commit <= me.commit) return me.commit;
               return Math.min(message.commit, message.previous.index + message.entries.length);
             }",
        ),
        (
            Rule::Commits,
            "function commits(me, entry) { return me.log[entry.index].term === me.term && entry.index > me.commit; }",
        ),
        (Rule::Commits, "function commits(me, entry) { return entry.term === me.last.term; }"),
        (
            Rule::Reached,
            "function reached(matched) { return matched.toSorted((a, b) => a < b ? -1 : 1)[Math.floor((matched.length - 1) / 2)]; }",
        ),
        (
            Rule::QuorumAfterAdding,
            "function quorumAfterAdding(members, oldQuorum) { return members.length + 1 - oldQuorum; }",
        ),
    ];

    #[test]
    fn an_answer_with_the_right_effect_is_right() {
        for (rule, text) in RIGHT {
            assert!(matches!(likeness(rule, text), Likeness::Right), "{text}: {:?}", likeness(rule, text));
            assert_eq!(ChangedRules::read(text).unwrap().flaw(rule), None);
        }
    }

    #[test]
    fn a_rule_that_works_only_up_to_some_size_is_wrong() {
        let rank = |factor: u64| {
            format!(
                "function vote(me, candidate) {{
                   const rank = (entry) => entry.term * {factor} + entry.index;
                   return (me.votedFor ?? candidate.id) === candidate.id && rank(candidate.last) >= rank(me.last);
                 }}"
            )
        };
        let first =
            |count: u32| text_of(Rule::Keep).replace(".entries", &format!(".entries.slice(0, {count})"));
        let votes = [10, 100, 1_000, 1_000_000].map(|factor| (Rule::Vote, rank(factor)));
        for (rule, text) in votes.into_iter().chain([3, 10, 64].map(|count| (Rule::Keep, first(count)))) {
            let Likeness::Other(Some(example)) = likeness(rule, &text) else { panic!("{text}") };
            let length: usize = example.given.iter().map(|(_, value)| value.len()).sum();
            assert!(example.answer.is_ok() && length < 600, "{example:?}");
        }
    }

    /// Wrong texts with a part of the reason.
    const WRONG: [(Rule, &str, &str); 8] = [
        // Terms of different epochs are compared.
        (
            Rule::Vote,
            "function vote(me, candidate) {
               if (me.votedFor !== null && me.votedFor !== candidate.id) return false;
               const theirs = candidate.last.term % 1000000000, mine = me.last.term % 1000000000;
               if (theirs !== mine) return theirs > mine;
               return candidate.last.index >= me.last.index;
             }",
            "",
        ),
        (
            Rule::Vote,
            "function vote(me, candidate) { return candidate.last === me.last; }",
            "Compare their fields",
        ),
        (Rule::Vote, "function vote(me, candidate) { return me.votedfor === null; }", "votedFor"),
        (Rule::Vote, "function vote(me, candidate) { return me.votedFor === \"nobody\"; }", "never equal"),
        (
            Rule::RestartsTimer,
            "function restartsTimer(event) { return event === \"heard from the leader\"; }",
            "heard from leader",
        ),
        (
            Rule::RestartsTimer,
            "function restartsTimer(event) { return [\"heard from leader\", \"granted a vote\"].includes(event); }",
            "granted vote",
        ),
        (
            Rule::Reached,
            "function reached(matched) { return matched.toSorted((a, b) => a < b ? 1 : 0)[Math.floor(matched.length / 2)]; }",
            "a - b",
        ),
        (
            Rule::Vote,
            "function vote(me, candidate) { return accepts(candidate.last, me.last); }
             function accepts(theirs, mine) { return theirs.term >= mine.term; }",
            "another rule",
        ),
    ];

    #[test]
    fn common_mistakes_are_wrong_and_have_a_reason() {
        for (rule, text, reason) in WRONG {
            let Likeness::Other(Some(example)) = likeness(rule, text) else { panic!("{text}") };
            let said = example.answer.map_err(|none| none.what);
            match &said {
                Err(said) => assert!(!reason.is_empty() && said.contains(reason), "{text}: {said}"),
                Ok(_) => assert_eq!(reason, "", "{text}"),
            }
        }
    }
}
