//! Notes how the rules decide: which were asked, with which values, and what they answered.

use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

use recraft_i18n::t;
use recraft_protocol::rules::{Decision, Fact, NoAnswer, Rule, Rules};
use recraft_protocol::types::EpochTerm;

use crate::raft::{ChangedRules, EPOCH, text_of};
use crate::run::Trace;

/// A question to a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleCall {
    pub rule: Rule,
    /// The text that decided, or that says why the protocol decided so.
    pub text: Arc<str>,
    /// The answer of the papers.
    pub papers: Decision,
    /// The answer that counted, or why there was none.
    pub answer: Result<Decision, NoAnswer>,
    /// What the text has looked at.
    pub trace: Trace,
}

/// A line of a text, with what a decision has looked at there.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WitnessLine {
    pub text: String,
    /// Expressions and their values, such as `me.term` and `3`.
    pub seen: Vec<(String, String)>,
    /// Whether the answer comes from this line.
    pub decides: bool,
}

impl RuleCall {
    /// The lines of the text.
    #[must_use]
    pub fn lines(&self) -> Vec<WitnessLine> {
        let mut lines: Vec<_> = self
            .text
            .lines()
            .map(|text| WitnessLine { text: text.to_owned(), ..WitnessLine::default() })
            .collect();
        for seen in &self.trace.seen {
            let Some(written) = self.text.get(seen.at.from as usize..seen.at.to as usize) else { continue };
            let Some(line) = lines.get_mut(seen.at.place(&self.text).0 - 1) else { continue };
            let value = readable(&seen.value);
            // A loop can look at the same expression several times.
            match line.seen.iter_mut().find(|(known, _)| known == written) {
                None => line.seen.push((written.to_owned(), value)),
                Some((_, values)) if values.split(", ").any(|known| known == value) => {}
                Some((_, values)) => *values = format!("{values}, {value}"),
            }
        }
        let decides = self.trace.returned.and_then(|at| lines.get_mut(at.place(&self.text).0 - 1));
        if let Some(line) = decides {
            line.decides = true;
        }
        lines
    }
}

/// A value as readers know it. Terms after a split or a merge contain the epoch.
fn readable(value: &str) -> String {
    match value.parse::<u64>() {
        Ok(number) if number >= EPOCH => {
            t!("{term} in epoch {epoch}", term = number % EPOCH, epoch = number / EPOCH)
        }
        _ => value.to_owned(),
    }
}

pub(crate) fn readable_term(at: EpochTerm) -> String {
    readable(&(u64::from(at.epoch) * EPOCH + u64::from(at.term)).to_string())
}

/// Decides like other rules, and notes each question.
pub struct Witness {
    changed: Option<Arc<ChangedRules>>,
    papers: Vec<ChangedRules>,
    asked: Mutex<Vec<RuleCall>>,
}

/// [`Rules`] requires this. A derived form would put the code that prints every call into the page, which never uses it.
impl fmt::Debug for Witness {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Witness")
    }
}

impl Witness {
    /// A witness of the rules that decide now: the changed ones, and otherwise those of the papers.
    #[must_use]
    pub fn new(changed: Option<Arc<ChangedRules>>) -> Self {
        let papers = Rule::ALL.into_iter().filter_map(|rule| ChangedRules::read(text_of(rule)).ok());
        Self { changed, papers: papers.collect(), asked: Mutex::default() }
    }

    /// All questions so far, in their order.
    #[must_use]
    pub fn take(&self) -> Vec<RuleCall> {
        std::mem::take(&mut self.asked.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl Rules for Witness {
    fn decide(&self, rule: Rule, own: Decision, facts: &[Fact<'_>]) -> Result<Decision, NoAnswer> {
        let ask = |rules: &ChangedRules| Some((rules.ask(rule, own, facts, true)?, rules.text().into()));
        let changed = self.changed.as_deref().and_then(ask);
        let is_changed = changed.is_some();
        let asking = changed.or_else(|| self.papers.iter().find_map(ask));
        let Some(((answer, trace), text)) = asking else { return Ok(own) };
        // The text of the papers says why. The protocol decides.
        let answer = if is_changed { answer } else { Ok(own) };
        let asked = RuleCall { rule, text, papers: own, answer: answer.clone(), trace };
        self.asked.lock().unwrap_or_else(PoisonError::into_inner).push(asked);
        answer
    }
}
