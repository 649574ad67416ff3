//! The rule that the reader looks at or changes, and the search for a run that breaks it.

use std::rc::Rc;

use recraft_explain::words::lists::sentence;
use recraft_explain::words::recap::recap;
use recraft_explain::words::rules::{rule_subject, wrong_rule};
use recraft_explain::words::{SentenceKind, checks, violations};
use recraft_i18n::{NUMBERS, t};
use recraft_protocol::rules::Rule;
use recraft_rules::book::{LineSet, function_without};
use recraft_rules::{ChangedRules, Flaw, RuleCall, likeness, text_of};
use recraft_search::explore::hunt::{Find, Found};
use recraft_search::explore::rule_check::{Effort, RuleCheck};
use recraft_search::search_job::{Report, SearchJob};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;

use crate::keep::{self, TypedText};

/// A decision of the run on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Decided {
    /// What happened, and its simulated time in microseconds.
    pub event: String,
    pub at_us: u64,
    /// The deliberate mistake that has decided in the place of the text.
    pub mistake: Option<recraft_protocol::mistakes::AnyMistake>,
    pub asked: RuleCall,
}

/// What is known about the changed rule.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Checked {
    #[default]
    No,
    /// So many random runs have been played.
    Runs(u64),
    /// A run breaks this promise of Raft, and the search makes it shorter.
    Shrinking(String),
    /// This run breaks a promise of Raft.
    Broken(Broken),
    /// None of these runs has failed.
    Unbroken(Effort),
    /// There is no result, for this reason.
    Failed(String),
}

/// A run that the changed rule breaks.
#[derive(Clone, Debug, PartialEq)]
pub struct Broken {
    pub find: Rc<Find>,
    /// The broken promise, in one sentence.
    pub promise: String,
    /// Whether it is one of the short runs, which fit on the board.
    pub is_short: bool,
    /// What happens in a short run, up to the moment that shows the failure.
    pub recap: Vec<String>,
}

impl Broken {
    fn of(find: &Find, check: &RuleCheck) -> Self {
        let is_short = check.is_short(find);
        let recap = if is_short { recap(&find.run.play(find.at_us)) } else { Vec::new() };
        Self { find: Rc::new(find.clone()), promise: promise(find), is_short, recap }
    }

    /// The moment that the stage shows, in simulated microseconds. In a long run, the reader needs the last step to see what
    /// matters.
    pub fn shown_us(&self) -> u64 {
        if self.is_short { self.find.at_us } else { self.find.at_us.saturating_sub(1) }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Rules {
    pub rule: Rule,
    /// The text as the reader has changed it.
    pub text: TypedText,
    /// Whether the text was opened for a task that asks for this rule.
    pub is_for_task: bool,
    /// Whether the reader changes the text, or only reads it.
    pub edits: bool,
    pub decided: Option<Decided>,
    pub checked: Checked,
    /// How many hints the reader has asked for.
    pub hints: usize,
    /// How many checks of this text have found nothing. Each one plays other runs.
    pub tried: u64,
}

impl Rules {
    /// A rule, with the text that the reader has written earlier.
    pub fn of(rule: Rule) -> Self {
        Self::with_text(rule, TypedText::open(keep::rule_text(rule), text_of(rule).to_owned()))
    }

    fn with_text(rule: Rule, text: TypedText) -> Self {
        let edits = text.as_str() != text_of(rule);
        Self {
            rule,
            text,
            is_for_task: false,
            edits,
            decided: None,
            checked: Checked::No,
            hints: 0,
            tried: 0,
        }
    }

    /// A rule in a task, where the text of the papers is the solution. It appears only if the reader has typed it, and is
    /// their work then. Without a text of theirs, the editor has the code `of_run`, or else an empty function.
    pub fn for_task(rule: Rule, of_run: Option<&str>) -> Self {
        let empty = recraft_rules::without_body(rule);
        let mut text = TypedText::open(keep::rule_text(rule), empty.clone());
        if !text.is_own() {
            text.show(of_run.map_or(empty, str::to_owned));
        }
        Self { is_for_task: true, edits: true, ..Self::with_text(rule, text) }
    }

    /// Changes the text. What was known about the old one does not count any more.
    pub fn change_text(&mut self, change: impl FnOnce(&mut TypedText)) {
        let before = self.text.as_str().to_owned();
        change(&mut self.text);
        if self.text.as_str() != before {
            self.checked = Checked::No;
            self.tried = 0;
        }
    }

    pub fn is_changed(&self) -> bool {
        self.text.as_str() != text_of(self.rule)
    }

    /// Whether the reader has written the text. The papers' function is not theirs, with or without some of its lines.
    pub fn has_own_text(&self) -> bool {
        let written_by_switches = LineSet::of_function(self.rule).subsets();
        !written_by_switches.into_iter().any(|off| function_without(self.rule, off) == self.text.as_str())
    }

    /// What is wrong with the text, so that it cannot decide, at least in some small situations.
    pub fn flaw(&self) -> Option<Flaw> {
        let rules = match ChangedRules::read(self.text.as_str()) {
            Ok(rules) => rules,
            Err(flaw) => return Some(flaw),
        };
        let is_there = rules.rules().any(|rule| rule == self.rule);
        if is_there {
            return rules.flaw(self.rule);
        }
        let what = t!("The function “{name}” is missing.", name = self.rule.name());
        Some(Flaw { at: Default::default(), what })
    }

    /// The search for a run that this text breaks.
    pub fn search_job(&self) -> SearchJob {
        SearchJob::RuleCheck(self.check())
    }

    fn check(&self) -> RuleCheck {
        // The same text always has the same result.
        RuleCheck::new(self.text.as_str(), 1 + self.tried)
    }

    pub const fn is_checking(&self) -> bool {
        matches!(self.checked, Checked::Runs(_) | Checked::Shrinking(_))
    }

    /// Handles a report of the search. Returns the run to show, when it is as short as possible.
    pub fn handle_report(&mut self, report: &Report) -> Option<Broken> {
        match report {
            _ if !self.is_checking() => {}
            Report::Looked(runs) => self.checked = Checked::Runs(*runs),
            Report::Found { find, last: true } => {
                let broken = Broken::of(find, &self.check());
                self.checked = Checked::Broken(broken.clone());
                return Some(broken);
            }
            Report::Found { find, .. } => self.checked = Checked::Shrinking(promise(find)),
            Report::Nothing { .. } => {
                self.tried += 1;
                self.checked = Checked::Unbroken(self.check().effort().times(self.tried));
            }
            _ => {}
        }
        None
    }

    /// What this text does wrong, if it is one of the usual mistakes. Or that it is like the rule of the papers.
    pub fn explanation(&self) -> String {
        wrong_rule(self.rule, &likeness(self.rule, self.text.as_str())).unwrap_or_else(|| {
            t!("In more than a thousand situations, it also answers like the rule of the papers.").into()
        })
    }

    /// Five nodes that decide by this text from the beginning. Clients show what the rules of the log do.
    pub fn run_from_the_start(&self) -> Run {
        let mut run = Run::new(Setup::one_cluster(5, 3));
        run.commands.push(TimedCommand {
            at_us: 0,
            command: Command::SetRules { text: self.text.as_str().to_owned() },
        });
        if rule_subject(self.rule) != SentenceKind::Election {
            let command = Command::Load { clients: 2, pause_us: 400_000 };
            run.commands.push(TimedCommand { at_us: 500_000, command });
        }
        run
    }

    pub fn without_body(&self) -> String {
        recraft_rules::without_body(self.rule)
    }
}

fn promise(find: &Find) -> String {
    match &find.what {
        Found::Violated(property) => {
            let world = find.run.play(find.at_us);
            let violation = world.checks().status(*property).violations.first();
            let detail =
                violation.map_or_else(String::new, |violation| violations::detail(&violation.what, NUMBERS));
            format!("“{}”. {}", checks::title(*property), sentence(&detail, NUMBERS))
        }
        Found::Lost(what) | Found::Stuck(what) => sentence(what, NUMBERS),
        Found::Shown(_) => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use recraft_rules::Likeness;

    use super::*;

    /// Checks a text to the end.
    fn check(rule: Rule, text: &str) -> Rules {
        let mut rules = Rules::of(rule);
        rules.text.set(text.to_owned());
        rules.checked = Checked::Runs(0);
        let job = rules.search_job();
        job.play(&mut |report| _ = rules.handle_report(&report));
        rules
    }

    #[test]
    fn a_wrong_rule_is_found_and_explained() {
        let rules = check(Rule::Vote, "function vote(me, candidate) { return true; }");
        let Checked::Broken(broken) = &rules.checked else { panic!("{:?}", rules.checked) };
        assert!(broken.promise.starts_with("“No double vote”. n"), "{}", broken.promise);
        assert!(rules.explanation().contains("every candidate"), "{}", rules.explanation());
        assert!(broken.find.run.commands.len() <= 5, "{:?}", broken.find.run.commands);
    }

    #[test]
    fn a_rule_that_waits_for_all_nodes_is_refuted_with_one_crash() {
        let rules = check(Rule::Reached, "function reached(matched) { return Math.min(...matched); }");
        let Checked::Broken(broken) = &rules.checked else { panic!("{:?}", rules.checked) };
        assert_eq!(
            broken.promise,
            "2 of 3 nodes are up and connected, and that is a majority. But a client gets no response to “put x = 1” in 30 seconds."
        );
        assert_eq!(
            broken.recap,
            ["n1 wins term 1.", "n1 commits entry 1.", "n3 crashes.", "A client sends “put x = 1” to n1."]
        );
        assert!(rules.explanation().contains("If one node is down"), "{}", rules.explanation());
    }

    #[test]
    fn an_unusual_mistake_is_explained_with_an_example() {
        let mut rules = Rules::of(Rule::Commits);
        rules.text.set(
            "function commits(me, entry) { return entry.term === me.term && entry.index % 2 === 0; }".into(),
        );
        let explanation = rules.explanation();
        assert!(explanation.starts_with("An example: me.term = "), "{explanation}");
        assert!(explanation.ends_with("answers “No”, and the rule of the papers “Yes”."), "{explanation}");
    }

    #[test]
    fn a_missing_body_is_a_text_that_can_decide() {
        for rule in Rule::ALL {
            let mut rules = Rules::of(rule);
            rules.text.show(rules.without_body());
            assert_eq!(rules.flaw(), None, "{}", rules.text.as_str());
            let is_right = matches!(likeness(rule, rules.text.as_str()), Likeness::Right);
            assert!(!is_right && rules.is_changed(), "{}", rules.text.as_str());
        }
    }

    #[test]
    fn without_the_rule_for_votes_there_is_no_leader() {
        let mut rules = Rules::of(Rule::Vote);
        let led = |rules: &Rules| rules.run_from_the_start().play(5_000_000).clusters()[0].leader.is_some();
        assert!(led(&rules));
        rules.text.set(rules.without_body());
        assert!(!led(&rules));
    }

    #[test]
    fn a_text_without_the_rule_says_so() {
        let mut rules = Rules::of(Rule::Vote);
        rules.text.set("function wins(votes, members) { return true; }".into());
        assert_eq!(rules.flaw().unwrap().what, "The function “vote” is missing.");
        rules.text.set("function vote(me) {\n  return x;\n}".into());
        let flaw = rules.flaw().unwrap();
        assert_eq!(flaw.at.place(rules.text.as_str()), (2, 10));
    }
}
