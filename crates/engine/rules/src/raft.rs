//! The rules of Raft and ReCraft, as programs that a node asks.

use std::fmt;
use std::sync::{Arc, OnceLock};

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_protocol::rules::{Append, Decision, Fact, Me, NoAnswer, Rule, Rules};
use recraft_protocol::types::{EpochTerm, Index, LogId, NodeId, NodeSet};

use crate::book::Rulebook;
use crate::flaw::Flaw;
use crate::likeness::Likeness;
use crate::run::Trace;
use crate::{Call, Program, Symbol, Value, Words};

/// The text of a rule in the papers. It has the same answers as the protocol.
#[must_use]
pub const fn text_of(rule: Rule) -> &'static str {
    match rule {
        Rule::Vote => include_str!("../text/vote.js"),
        Rule::Wins => include_str!("../text/wins.js"),
        Rule::ForgetsVote => include_str!("../text/forgetsVote.js"),
        Rule::RestartsTimer => include_str!("../text/restartsTimer.js"),
        Rule::Accepts => include_str!("../text/accepts.js"),
        Rule::Keep => include_str!("../text/keep.js"),
        Rule::RetryAfter => include_str!("../text/retryAfter.js"),
        Rule::Acknowledges => include_str!("../text/acknowledges.js"),
        Rule::LearnsCommit => include_str!("../text/learnsCommit.js"),
        Rule::Reached => include_str!("../text/reached.js"),
        Rule::Commits => include_str!("../text/commits.js"),
        Rule::Survives => include_str!("../text/survives.js"),
        Rule::Applies => include_str!("../text/applies.js"),
        Rule::MayRead => include_str!("../text/mayRead.js"),
        Rule::WinsDuringSplit => include_str!("../text/winsDuringSplit.js"),
        Rule::QuorumAfterAdding => include_str!("../text/quorumAfterAdding.js"),
        Rule::MayReconfigure => include_str!("../text/mayReconfigure.js"),
        Rule::CommitsDuringSplit => include_str!("../text/commitsDuringSplit.js"),
        Rule::PullsUpTo => include_str!("../text/pullsUpTo.js"),
        Rule::DecidesMerge => include_str!("../text/decidesMerge.js"),
        Rule::StartsMerged => include_str!("../text/startsMerged.js"),
    }
}

/// The words that rules get as arguments: of `restartsTimer`, `survives`, `commitsDuringSplit` and `decidesMerge`.
pub(crate) const WORDS: [&[&str]; 4] = [
    &["heard from leader", "granted vote", "refused vote", "heard from old leader", "client request"],
    &["term", "votedFor", "log"],
    &["C_joint", "C_new"],
    &["coordinator", "participant"],
];

const FIELDS: [&str; 12] = [
    "id",
    "term",
    "index",
    "votedFor",
    "commit",
    "last",
    "configuration",
    "log",
    "previous",
    "entries",
    "committedInTerm",
    "confirmedByQuorum",
];

/// The difference between the same term in two epochs.
pub(crate) const EPOCH: u64 = 1_000_000_000;

/// No rule has more arguments.
const ARGUMENTS_MAX: usize = 4;

/// The steps of one answer. The longest answers of the right rules need some hundreds.
const STEPS: usize = 10_000;

/// The names of the fields of all arguments. `None` if the program never mentions the name.
#[derive(Debug)]
struct Fields {
    id: Option<Symbol>,
    term: Option<Symbol>,
    index: Option<Symbol>,
    voted_for: Option<Symbol>,
    commit: Option<Symbol>,
    last: Option<Symbol>,
    configuration: Option<Symbol>,
    log: Option<Symbol>,
    previous: Option<Symbol>,
    entries: Option<Symbol>,
    committed_in_term: Option<Symbol>,
    confirmed_by_quorum: Option<Symbol>,
}

/// Rules that replace those of the protocol. Rules that the text does not contain stay as they are.
pub struct ChangedRules {
    text: Arc<str>,
    pub(crate) program: Program,
    /// For each rule, its function in the text.
    pub(crate) functions: [Option<usize>; Rule::ALL.len()],
    fields: Fields,
    /// What each rule is like. It is computed only when it is needed, because the comparison takes milliseconds.
    pub(crate) compared: OnceLock<Vec<(Rule, Likeness)>>,
    /// What the text does to the lines of the rulebook. Each picture of a run asks for it.
    pub(crate) lines: OnceLock<Rulebook>,
}

/// Shows only the text, from which the rest follows. Code that prints the syntax tree would be part of every page.
impl fmt::Debug for ChangedRules {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("ChangedRules").field(&self.text).finish()
    }
}

impl ChangedRules {
    /// Reads a text with at least one rule.
    ///
    /// # Errors
    /// Says where the text is wrong, and why.
    pub fn read(text: &str) -> Result<Self, Flaw> {
        let mut program = Program::read_with(text, Words { texts: &WORDS, fields: &FIELDS })?;
        let functions = Rule::ALL.map(|rule| program.function(rule.name()));
        if functions.iter().all(Option::is_none) {
            let names = Rule::ALL.map(Rule::name).join(signs().list);
            let at = program.place(0);
            return Err(Flaw::new(
                at,
                t!("None of these functions is a rule. The rules are: {names}.", names),
            ));
        }
        let replaced = Rule::ALL
            .into_iter()
            .find_map(|rule| program.replaces_by_mistake(rule, functions[rule as usize]?));
        program.refusal = program.refusal.or(replaced);
        let name = |name| program.symbol(name);
        let fields = Fields {
            id: name("id"),
            term: name("term"),
            index: name("index"),
            voted_for: name("votedFor"),
            commit: name("commit"),
            last: name("last"),
            configuration: name("configuration"),
            log: name("log"),
            previous: name("previous"),
            entries: name("entries"),
            committed_in_term: name("committedInTerm"),
            confirmed_by_quorum: name("confirmedByQuorum"),
        };
        Ok(Self {
            text: text.into(),
            program,
            functions,
            fields,
            compared: OnceLock::new(),
            lines: OnceLock::new(),
        })
    }

    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The rules that the text replaces.
    pub fn rules(&self) -> impl Iterator<Item = Rule> {
        Rule::ALL.into_iter().filter(|rule| self.replaces(*rule))
    }

    /// Asks a rule, if the program has it. With `traced`, also returns what the rule has looked at.
    pub(crate) fn ask(&self, rule: Rule, own: Decision, facts: &[Fact<'_>], traced: bool) -> Asking {
        let (answer, trace) = self.answer(rule, own, facts, traced)?;
        let answer = answer.map_err(|Flaw { at, what }| {
            let line = at.place(&self.text).0;
            let written = self.text.get(at.from as usize..at.to as usize);
            let written =
                written.filter(|written| (1..=60).contains(&written.len()) && !written.contains('\n'));
            let what = match written {
                Some(written) => t!("line {line}, “{written}”: {what}", line, written, what),
                None => t!("line {line}: {what}", line, what),
            };
            NoAnswer { rule, from: at.from, to: at.to, what }
        });
        Some((answer, trace))
    }

    /// The same, without the line in the error.
    pub(crate) fn answer(
        &self,
        rule: Rule,
        own: Decision,
        facts: &[Fact<'_>],
        traced: bool,
    ) -> Option<(Result<Decision, Flaw>, Trace)> {
        let function = self.functions[rule as usize]?;
        let mut call = Call::new(&self.program, STEPS);
        if traced {
            call = call.traced();
        }
        let mut arguments = [Value::Undefined; ARGUMENTS_MAX];
        for (argument, fact) in arguments.iter_mut().zip(facts) {
            *argument = self.argument(&mut call, fact);
        }
        let at = self.program.place(function);
        let answer = call.run(function, &arguments);
        let answer = answer.and_then(|value| decision(value, own).map_err(|what| Flaw::new(at, what)));
        Some((answer, call.trace().unwrap_or_default()))
    }

    fn argument<'a>(&'a self, call: &mut Call<'a>, fact: &Fact<'a>) -> Value {
        let fields = &self.fields;
        match fact {
            Fact::Me(me) => self.me(call, me),
            Fact::Candidate(id, last) => {
                let last = self.entry(call, *last);
                call.object([(fields.id, node(*id)), (fields.last, last)])
            }
            Fact::Append(message) => self.message(call, message),
            Fact::Time(at) => call.object([(fields.term, term(*at))]),
            Fact::Entry(entry) => self.entry(call, *entry),
            Fact::Nodes(nodes) => nodes_of(call, nodes),
            Fact::Groups(groups) => {
                let groups: Vec<_> = groups.iter().map(|nodes| nodes_of(call, nodes)).collect();
                call.list(groups)
            }
            Fact::Indexes(indexes) => call.list(indexes.iter().copied().map(index)),
            Fact::Number(number) => index(*number),
            Fact::Word(word) => self.program.symbol(word).map_or(Value::Undefined, Value::Text),
            Fact::Reader { committed_in_term, confirmed_by_quorum } => call.object([
                (fields.committed_in_term, Value::Bool(*committed_in_term)),
                (fields.confirmed_by_quorum, Value::Bool(*confirmed_by_quorum)),
            ]),
        }
    }

    fn entry(&self, call: &mut Call<'_>, id: LogId) -> Value {
        call.object([(self.fields.index, index(id.index)), (self.fields.term, term(id.at))])
    }

    fn me<'a>(&'a self, call: &mut Call<'a>, me: &Me<'a>) -> Value {
        let fields = &self.fields;
        let log = me.log;
        let last = if_named(fields.last, || self.entry(call, me.last));
        let base = log.base().index;
        let end = log.last().index;
        let entry = move |place: usize, name: Symbol| {
            let id = log.id(base + place as Index).unwrap_or_default();
            match Some(name) {
                name if name == fields.index => Some(index(id.index)),
                name if name == fields.term => Some(term(id.at)),
                _ => None,
            }
        };
        let log = if_named(fields.log, || call.log(length(base), length(end - base + 1), entry));
        call.object([
            (fields.id, node(me.id)),
            (fields.term, term(me.at)),
            (fields.voted_for, me.voted_for.map_or(Value::Null, node)),
            (fields.commit, index(me.commit)),
            (fields.last, last),
            (fields.configuration, index(me.configuration)),
            (fields.log, log),
        ])
    }

    fn message(&self, call: &mut Call<'_>, message: &Append<'_>) -> Value {
        let previous = if_named(self.fields.previous, || self.entry(call, message.previous));
        let entries = if_named(self.fields.entries, || {
            let entries: Vec<_> = message.entries.iter().map(|entry| self.entry(call, entry.id)).collect();
            call.list(entries)
        });
        call.object([
            (self.fields.previous, previous),
            (self.fields.entries, entries),
            (self.fields.commit, index(message.commit)),
        ])
    }
}

impl Program {
    /// The reason if a function only helps another one, but has the name of a rule. The parameters of a rule have other
    /// names then.
    fn replaces_by_mistake(&self, rule: Rule, function: usize) -> Option<Flaw> {
        let called = self.functions.get(function).filter(|function| function.is_called)?;
        let names: Vec<&str> = called.names.iter().map(|name| self.text(*name)).collect();
        let of_rule = text_of(rule).split(['(', ')']).nth(1).unwrap_or_default();
        let what = || {
            t!(
                "“{name}” is the name of another rule. Choose another name for this function.",
                name = rule.name()
            )
        };
        (names.join(", ") != of_rule).then(|| Flaw::new(called.at, what()))
    }
}

/// The answer of a rule, and what it has looked at. `None` if the program does not have this rule.
type Asking = Option<(Result<Decision, NoAnswer>, Trace)>;

impl Rules for ChangedRules {
    fn replaces(&self, rule: Rule) -> bool {
        self.functions[rule as usize].is_some()
    }

    fn decide(&self, rule: Rule, own: Decision, facts: &[Fact<'_>]) -> Result<Decision, NoAnswer> {
        self.ask(rule, own, facts, false).map_or(Ok(own), |(answer, _)| answer)
    }
}

/// Makes the value of a field only if the program can look at it.
fn if_named(field: Option<Symbol>, value: impl FnOnce() -> Value) -> Value {
    field.map_or(Value::Undefined, |_| value())
}

fn length(index: Index) -> usize {
    usize::try_from(index).unwrap_or(usize::MAX)
}

fn nodes_of(call: &mut Call<'_>, nodes: &NodeSet) -> Value {
    call.list(nodes.iter().map(node))
}

fn node(node: NodeId) -> Value {
    Value::Number(node.0.into())
}

/// Epoch and term as one number. So a rule for plain Raft is also right across splits and merges.
fn term(at: EpochTerm) -> Value {
    index(u64::from(at.epoch) * EPOCH + u64::from(at.term))
}

#[expect(clippy::cast_precision_loss, reason = "no run has so many entries")]
fn index(index: Index) -> Value {
    Value::Number(index as f64)
}

/// The value as an answer of the same kind as `own`.
fn decision(value: Value, own: Decision) -> Result<Decision, String> {
    match (value, own) {
        (Value::Bool(answer), Decision::Is(_)) => Ok(Decision::Is(answer)),
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the limits are checked")]
        (Value::Number(number), Decision::Number(_))
            if number.fract() == 0.0 && (0.0..1e15).contains(&number) =>
        {
            Ok(Decision::Number(number as u64))
        }
        (_, Decision::Is(_)) => {
            Err(t!("This rule must always return true or false. Check that it cannot end without `return`.")
                .to_owned())
        }
        (_, Decision::Number(_)) => {
            Err(t!("This rule must always return a whole number. Check that it cannot end without `return`.")
                .to_owned())
        }
    }
}
