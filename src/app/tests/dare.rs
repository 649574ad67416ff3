//! The reader tries to break the split.

use recraft_history::lesson::Says;
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;

use crate::features::dare::{Outcome, PLACE};
use crate::features::introductions::SPLIT;
use crate::page::library::scenario;
use crate::session::{Action, LessonStep, Preset, Session};

fn at_the_dare() -> Session {
    let mut session = Session::new(Preset::Five, 1);
    session.play_lesson(scenario(SPLIT).expect("the story").lesson().clone(), PLACE);
    session
}

fn try_it(session: &mut Session, rule_off: bool) -> Outcome {
    session.act(Action::Lesson(LessonStep::Dare { rule_off }));
    while session.playback().is_moving() {
        session.advance(100.0);
    }
    Outcome::of(session.world())
}

#[test]
fn the_candidate_fails_at_the_and_and_wins_without_it() {
    let mut session = at_the_dare();
    let card = session.lesson().expect("a card");
    assert!(matches!(card.says(), Some(Says::Caption { text, .. }) if text.contains("two apples?")));
    let fails = "n6 has 4 votes of 6, but it fails at the AND.\nIt needs 2 from n1, n2 and n3, and has only the vote of n3.";
    assert_eq!(try_it(&mut session, false).words().text, fails);
    assert!(session.world().checks().first_violation().is_none());
    assert!(try_it(&mut session, true).is_won());
    assert!(session.world().checks().first_violation().is_some());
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
        assert!(!try_it(&mut session, false).is_won(), "{side:b} {crashed:?}");
        assert!(session.world().checks().first_violation().is_none(), "{side:b} {crashed:?}");
    }
}
