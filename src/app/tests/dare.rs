//! The reader tries to break the split.

use recraft_history::lesson::Says;
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;

use crate::features::dare::{PLACE, outcome};
use crate::features::introductions::SPLIT;
use crate::page::library::scenario;
use crate::session::{Action, LessonStep, Preset, Session};

fn at_the_dare() -> Session {
    let mut session = Session::new(Preset::Five, 1);
    session.play_lesson(scenario(SPLIT).expect("the story").lesson().clone(), PLACE);
    session
}

fn try_it(session: &mut Session, rule_off: bool) -> (bool, String) {
    session.act(Action::Lesson(LessonStep::Dare { rule_off }));
    while session.playback().is_moving() {
        session.advance(100.0);
    }
    outcome(session.world())
}

#[test]
fn the_candidate_fails_at_the_and_and_wins_without_it() {
    let mut session = at_the_dare();
    let card = session.lesson().expect("a card");
    assert!(
        matches!(card.says(), Some(Says::Caption { text, .. }) if text.ends_with("Can you get two apples?"))
    );
    let fails = "n6 fails at the AND. It has 4 of six votes, but it needs 2 of n1, n2, n3, and has 1.";
    assert_eq!(try_it(&mut session, false), (false, fails.to_owned()));
    assert!(session.world().checks().first_violation().is_none());
    let (has_won, text) = try_it(&mut session, true);
    assert!(has_won && session.world().checks().first_violation().is_some(), "{text}");
    session.act(Action::Lesson(LessonStep::Next));
    assert_eq!(session.lesson(), Some(card));
    assert!(session.world().settings().mistakes.is_empty());
}

#[test]
fn with_the_rule_no_cut_and_no_crash_gives_two_apples() {
    for (side, crashed) in
        (1..32_u32).flat_map(|side| [None, Some(1), Some(4)].map(|crashed| (side, crashed)))
    {
        let mut session = at_the_dare();
        let group = (1..=5).filter(|node| side >> (node - 1) & 1 == 1).map(NodeId).collect();
        session.act(Action::Do(Command::Partition { groups: vec![group] }));
        crashed.into_iter().for_each(|node| session.act(Action::Do(Command::Crash { node: NodeId(node) })));
        assert!(!try_it(&mut session, false).0, "{side:b} {crashed:?}");
        assert!(session.world().checks().first_violation().is_none(), "{side:b} {crashed:?}");
    }
}
