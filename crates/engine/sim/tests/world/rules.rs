//! Rules that are written in JavaScript, in random runs.

use std::sync::{Arc, Mutex};

use recraft_protocol::rules::{Decision, Fact, NoAnswer, Rule, Rules};
use recraft_protocol::table::Table;
use recraft_rules::{ChangedRules, text_of};
use recraft_search::explore::mistakes::{knobs_for_rules, runs_for_rules};
use recraft_search::explore::{Campaign, ExploredRun, Failure};
use recraft_sim::command::{Command, CommandError};
use recraft_sim::rng::Rng;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;
use recraft_soak as soak;

/// Compares the texts with the answers of the protocol. Sometimes it lets the node do something else, so that the
/// rules also meet states that correct clusters never have.
#[derive(Debug)]
struct Compared {
    texts: ChangedRules,
    asked: Mutex<(Rng, Table<Rule, u64>)>,
    wrong_permille: u64,
}

impl Rules for Compared {
    fn decide(&self, rule: Rule, own: Decision, facts: &[Fact<'_>]) -> Result<Decision, NoAnswer> {
        // In a split, the own answer depends on those of `wins` and `reached`, which can be wrong here.
        if !matches!(rule, Rule::WinsDuringSplit | Rule::CommitsDuringSplit) || self.wrong_permille == 0 {
            assert_eq!(self.texts.decide(rule, own, facts), Ok(own), "{} of {facts:?}", rule.name());
        }
        let (rng, asked) = &mut *self.asked.lock().unwrap();
        *asked.or_insert_with(rule, || 0) += 1;
        if rng.below(1_000) >= self.wrong_permille {
            return Ok(own);
        }
        Ok(match own {
            Decision::Is(yes) => Decision::Is(!yes),
            Decision::Number(number) => Decision::Number(rng.below(number + 3)),
        })
    }
}

/// Plays random runs with rules that answer wrongly now and then. Returns how often each rule was asked.
fn compare(runs: u64, wrong_permille: u64) -> Table<Rule, u64> {
    let mut all = Table::new();
    for rule in Rule::ALL {
        let campaign = Campaign { seed: soak::seed(5), runs, knobs: knobs_for_rules(text_of(rule)) };
        for nth in 0..runs {
            let run = campaign.explore(nth).run;
            let mut world = World::new(run.setup).without_checks();
            let rules = Arc::new(Compared {
                texts: ChangedRules::read(&Rule::ALL.map(text_of).concat()).unwrap(),
                asked: Mutex::new((Rng::new(nth), Table::new())),
                wrong_permille,
            });
            world.decide_by(Some(rules.clone()));
            for timed in run.commands {
                while world.next_event_us().is_some_and(|us| us <= timed.at_us)
                    && world.statistics().events < 30_000
                {
                    world.step();
                }
                if !matches!(timed.command, Command::SetRules { .. }) {
                    let _ = world.command(timed.command);
                }
            }
            for (rule, times) in rules.asked.lock().unwrap().1.iter() {
                *all.or_insert_with(*rule, || 0) += times;
            }
        }
    }
    all
}

#[test]
#[ignore = "slow"]
fn the_texts_have_the_same_answers_as_the_protocol() {
    for wrong_permille in [0, 2, 50] {
        let asked = compare(soak::size(4, 12), wrong_permille);
        println!("{wrong_permille}: {asked:?}");
        let mut rare = Rule::ALL.to_vec();
        rare.retain(|rule| asked.get(rule).is_none_or(|&times| times < 10));
        if soak::has_all_usual_runs() {
            assert_eq!(rare, [], "these rules were hardly asked");
        } else {
            assert!(rare.len() < Rule::ALL.len() / 2, "these rules were hardly asked: {rare:?}");
        }
    }
}

/// The first failing run with these rules, and its number.
fn find(rules: &str, runs: u64) -> Option<(u64, ExploredRun)> {
    let campaign = Campaign { seed: 1, runs, knobs: knobs_for_rules(rules) };
    (0..runs).map(|nth| (nth, campaign.explore(nth))).find(|(_, outcome)| outcome.failure.is_some())
}

#[test]
#[ignore = "slow"]
fn the_right_rules_never_fail() {
    for rule in Rule::ALL {
        assert_eq!(
            find(text_of(rule), 20).map(|(nth, outcome)| (nth, outcome.failure)),
            None,
            "{}",
            rule.name()
        );
    }
}

#[test]
#[ignore = "slow"]
fn random_runs_find_the_usual_wrong_rules() {
    let mut different = Vec::new();
    for wrong in recraft_rules::usual::ALL {
        // The others need no more runs to be as slow as they are.
        let runs = if wrong.is_found { runs_for_rules(wrong.text) } else { 40 };
        let found = find(wrong.text, runs);
        let kind = found.map(|(nth, outcome)| (nth, outcome.failure.map(|failure| failure.kind())));
        println!("{kind:?} {}", wrong.text.replace("\n          ", ""));
        if kind.is_some() != wrong.is_found {
            different.push(wrong.text);
        }
    }
    assert!(different.is_empty(), "{}", different.join("\n"));
}

#[test]
fn a_rule_without_an_answer_ends_the_search() {
    for rules in [
        "function vote(me, candidate) { while (true) {} }",
        "function vote(me, candidate) { return candidate.last.idx > me.last.index; }",
        "function keep(me, message) { return \"all\"; }",
    ] {
        let (nth, outcome) = find(rules, 5).unwrap();
        assert!(nth < 5 && matches!(outcome.failure, Some(Failure::Stuck(_))), "{:?}", outcome.failure);
    }
}

#[test]
fn rules_that_are_not_valid_change_nothing() {
    let mut world = World::new(Setup::one_cluster(3, 1));
    let result = world.command(Command::SetRules { text: "function vote(me) { return x; }".to_owned() });
    assert!(matches!(result, Err(CommandError::BadRules { from: 27, .. })), "{result:?}");
    assert!(world.changed_rules().is_none());
}
