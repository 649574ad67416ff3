//! How the rules decided an event.

use recraft_history::History;
use recraft_protocol::observation::Observation;
use recraft_protocol::rules::{Decision, Rule};
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;

/// The number of the first vote of a node for another one.
fn first_vote(history: &History) -> u64 {
    let is_vote =
        |what: &What| matches!(what, What::Observed { observation: Observation::VoteGranted { .. }, .. });
    history.world().events().find(|event| is_vote(&event.what)).expect("a vote").seq
}

#[test]
fn the_rule_behind_an_event_is_known_with_its_values() {
    let mut history = History::with_spacing(Run::new(Setup::one_cluster(3, 1)), 8);
    history.play_to(2_000_000);
    let asked = history.decisions(first_vote(&history));
    let vote = asked.iter().find(|asked| asked.rule == Rule::Vote).expect("the rule was asked");
    assert_eq!((&vote.answer, vote.papers), (&Ok(Decision::Is(true)), Decision::Is(true)));
    let lines = vote.lines();
    assert_eq!(lines[1].seen, [("me.votedFor".to_owned(), "null".to_owned())]);
    let logs = [("candidate.last.index", "0"), ("me.last.index", "0")];
    assert_eq!(lines[3].seen, logs.map(|(written, value)| (written.to_owned(), value.to_owned())));
    assert!(lines[3].decides && !lines[1].decides && !lines[2].decides);
    assert!(history.decisions(u64::MAX).is_empty());
}

#[test]
fn a_changed_rule_shows_its_own_text() {
    let mut history = History::new(Run::new(Setup::one_cluster(3, 1)));
    let text = "function vote(me, candidate) { return candidate.id > 0; }";
    history.act(Command::SetRules { text: text.into() }).unwrap();
    history.play_to(2_000_000);
    let asked = history.decisions(first_vote(&history));
    let vote = asked.iter().find(|asked| asked.rule == Rule::Vote).expect("the rule was asked");
    assert_eq!(&*vote.text, text);
    assert!(vote.lines()[0].decides);
}
