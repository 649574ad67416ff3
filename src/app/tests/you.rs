//! The user is a node: in the levels, and in a run of their own.

use std::rc::Rc;

use recraft_explain::words::lists::all_of;
use recraft_i18n::NUMBERS;
use recraft_lesson::{Layout, Lesson, Part, Shown};
use recraft_protocol::types::NodeId;
use recraft_scenario::harm::{self, Finding};
use recraft_scenario::library::Entry;
use recraft_scene::name_look::NameLook;
use recraft_scene::view::Sees;
use recraft_session::{
    Action, Event, Guide, HarmSearch, LessonStep, Preset, Session, Travel, WrongAnswer, YouCard, YouStep,
};
use recraft_share::hand_in;
use recraft_sim::chance::Chance;
use recraft_sim::command::Command;
use recraft_sim::turn::{Answer, Turn};

use super::panels_of;
use crate::activity::{Activities, Activity, Opening, Returned, Setting, Shelves};
use crate::features::introductions::EARLIER_SPLIT;
use crate::features::stage::cue::cue;
use crate::features::tasks::work::on_stage;
use crate::features::you::level::LEVELS;
use crate::features::you::verdict;
use crate::msg::Tab;
use crate::page::library::scenario;
use crate::ui::names::look;

fn levels() -> Vec<Rc<Entry>> {
    Entry::all().into_iter().filter(|entry| entry.part() == Some(Part::Levels)).map(Rc::new).collect()
}

fn game(level: &Entry, seed: u64) -> Session {
    let mut session = Session::new(Preset::Five, 1);
    session.play_lesson(level.game(seed).expect("a level").lesson().clone(), 0);
    session
}

fn rest(session: &mut Session) {
    for _ in 0..100_000 {
        if !session.playback().is_moving() {
            return;
        }
        session.advance(50.0);
    }
    panic!("the run does not stop");
}

/// Goes on to the next turn of a level. `None` at its end.
fn next_turn(session: &mut Session) -> Option<Rc<Turn>> {
    loop {
        match session.you_card() {
            Some(YouCard::Turn(turn)) => return Some(turn),
            _ if session.lesson()?.is_over() => return None,
            _ => session.act(Action::Lesson(LessonStep::Next)),
        }
        rest(session);
    }
}

fn answer(session: &mut Session, turn: &Turn, is_right: bool) {
    let place = turn.answers().iter().position(|answer| (*answer == turn.right) == is_right);
    session.act(Action::You(YouStep::Answer(place.expect("there is such an answer"))));
}

/// Does what the worker does, and plays the result.
fn search(session: &mut Session) -> Finding {
    let Some(WrongAnswer { run, node, right }) = session.answer_to_judge() else {
        panic!("a wrong answer needs a search");
    };
    let finding = harm::judge(&run, node, right);
    session.show_harm(finding.clone());
    rest(session);
    finding
}

#[test]
fn the_verdict_names_who_lost_the_entry_and_the_stage_lights_them() {
    let level = levels().into_iter().find(|level| level.name() == "level-4-leader").expect("level 4");
    let mut session = game(&level, 1);
    let turn = next_turn(&mut session).expect("a turn");
    let has_entry = |session: &Session, node| {
        let log = session.world().server(node).expect("a node").node_or_disk().log();
        log.id(2) == Some(turn.entry)
    };
    let holders: Vec<NodeId> =
        session.world().everyone().iter().filter(|node| has_entry(&session, *node)).collect();
    answer(&mut session, &turn, false);
    search(&mut session);
    let losers: Vec<NodeId> = holders.into_iter().filter(|node| !has_entry(&session, *node)).collect();
    let Some(YouCard::Decided { choice, steps }) = session.you_card() else { panic!("a verdict") };
    let text = verdict::words(&choice, steps).text;
    assert!(text.starts_with("You committed x = 2. Then "), "{text}");
    assert!(text.ends_with(&format!("overwrote it on {}.", all_of(NUMBERS.each(&losers)))), "{text}");
    let cue = cue(&Activity::Course(level.name().into()), &session, Default::default());
    assert!(cue.names(Shown::Index(2)) && losers.iter().all(|node| cue.names(Shown::Node(*node))));
    assert_eq!(look("x = 2", Shown::Index(2), &session), NameLook::Harm);
}

#[test]
fn the_scissors_wait_until_the_reader_leaves_the_script() {
    let mut session = game(&levels()[0], 1);
    let turn = next_turn(&mut session).expect("a turn");
    assert_eq!(session.guide(), Guide::Script);
    answer(&mut session, &turn, false);
    assert_eq!(session.guide(), Guide::Script, "a wrong answer belongs to the level");

    session.play_lesson(scenario(EARLIER_SPLIT).expect("the story").lesson().clone(), 0);
    assert_eq!(session.guide(), Guide::Script);
    session.act(Action::Do(Command::Crash { node: NodeId(2) }));
    assert_ne!(session.guide(), Guide::Script);
}

#[test]
fn all_levels_can_be_finished_and_only_first_answers_count() {
    let levels = levels();
    assert_eq!((levels.len(), levels[0].name()), (LEVELS, "level-1-one-vote"));
    for level in &levels {
        let (mut session, mut traps, mut turns) = (game(level, 5), 0, 0);
        while let Some(turn) = next_turn(&mut session) {
            turns += 1;
            if turn.right.is_no() {
                traps += 1;
                answer(&mut session, &turn, false);
                assert!(!session.sees_only_own_node() && session.world().checks().violations().count() <= 2);
                let Finding::Harm(harm) = search(&mut session) else { panic!("{} has harm", level.name()) };
                assert!(session.world().checks().violations().any(|it| it.property == harm.property));
                assert!(
                    matches!(session.you_card(), Some(YouCard::Decided { steps, .. }) if steps == harm.steps.len())
                );
                let layout = Activity::Course(level.name().into()).layout(&session);
                assert_eq!(layout == Layout::Ring, harm.for_clients.is_some());
                // A link has the wrong answer and its harm.
                let replayed = session.run().world_at(session.history().moment());
                assert_eq!(replayed.state_hash(), session.world().state_hash());
                session.act(Action::You(YouStep::Again));
                assert_eq!(session.you_card(), Some(YouCard::Turn(turn.clone())));
            }
            answer(&mut session, &turn, true);
        }
        assert_eq!(session.world().checks().violations().count(), 0);
        assert_eq!(session.lesson().map(|card| (card.right, card.questions())), Some((turns - traps, turns)));
        let work = on_stage(&Activity::Course(level.name().into()), &session).expect("a level is work");
        assert!(work.answers.iter().all(|answer| matches!(answer, hand_in::Answer::Decided { seed: 5, .. })));
    }
}

#[test]
fn until_the_answer_the_outline_has_only_what_the_node_knows() {
    let mut session = game(&levels()[1], 1);
    assert!(session.sees_only_own_node(), "the first caption shows no other log");
    let turn = next_turn(&mut session).expect("a turn");
    let outline = panels_of(&mut session, Tab::Events).outline;
    let (_, known) = outline.alone.clone().expect("the node");
    assert!(outline.clusters.is_empty() && outline.messages.is_empty());
    assert!(known.starts_with("You are n3") && known.contains("asks for your vote"), "{known}");
    answer(&mut session, &turn, true);
    assert_eq!(panels_of(&mut session, Tab::Events).outline.clusters[0].nodes.len(), 5);
}

#[test]
fn only_a_wrong_answer_asks_for_a_search_and_each_way_out_ends_it() {
    let of_search = |session: &mut Session| {
        let mut events = session.take_events();
        events.retain(|event| matches!(event, Event::AnsweredWrongly | Event::HarmSearchEnded));
        events
    };
    let ways_out = [
        Action::You(YouStep::StopSearch),
        Action::You(YouStep::Again),
        Action::You(YouStep::Other),
        Action::You(YouStep::Stop),
        Action::Lesson(LessonStep::Close),
    ];
    for way_out in ways_out {
        let mut session = game(&levels()[3], 2);
        let turn = next_turn(&mut session).expect("a turn");
        answer(&mut session, &turn, true);
        assert_eq!(of_search(&mut session), []);
        session.act(Action::You(YouStep::Other));
        assert_eq!(of_search(&mut session), [Event::AnsweredWrongly]);
        assert!(session.waits_for_harm());
        session.act(way_out.clone());
        assert_eq!(of_search(&mut session), [Event::HarmSearchEnded], "{way_out:?}");
        assert!(!session.waits_for_harm(), "{way_out:?}");
    }
}

#[test]
fn a_new_answer_ends_the_search_for_an_earlier_one() {
    let (mut session, turn) = being(2);
    answer(&mut session, &turn, false);
    session.act(Action::Travel(Travel::Undo));
    session.take_events();
    answer(&mut session, &turn, false);
    let mut events = session.take_events();
    events.retain(|event| *event != Event::Changed);
    assert_eq!(events, [Event::HarmSearchEnded, Event::AnsweredWrongly]);
}

#[test]
fn a_room_can_try_the_other_answer_and_return() {
    let mut session = game(&levels()[3], 2);
    let turn = next_turn(&mut session).expect("a turn");
    answer(&mut session, &turn, true);
    session.act(Action::You(YouStep::Other));
    assert!(
        matches!(session.you_card(), Some(YouCard::Decided { choice, .. }) if choice.answer == Answer::Commit(true))
    );
    session.act(Action::You(YouStep::StopSearch));
    assert!(!session.waits_for_harm());
    session.act(Action::You(YouStep::Other));
    assert_eq!(session.lesson().map(|card| (card.left, card.right)), Some((false, 1)));
}

#[test]
fn a_level_comes_back_with_its_seed_and_its_answers() {
    let (course, mut activities) = (levels(), Activities::new(Setting::Page));
    let mut session = Session::new(Preset::Five, 1);
    let entry = Rc::new(course[0].game(77).expect("a level"));
    activities.open(Opening::Course { entry, place: 0 }, &mut session).expect("it begins");
    let turn = next_turn(&mut session).expect("a turn");
    answer(&mut session, &turn, true);
    let (number, next) = (activities.now().number, next_turn(&mut session).expect("a second turn"));
    activities
        .open(Opening::Preset { preset: Preset::Five, seed: 1, chance: Chance::Shared }, &mut session)
        .expect("it begins");
    activities.go_back(number, Shelves { course: &course, ..Shelves::default() }, &session);
    while activities.go_on(&mut session) != Some(Returned::Whole) {}
    assert_eq!(session.you_card(), Some(YouCard::Turn(next)));
    assert_eq!(session.lesson().map(|card| card.right), Some(1));
}

#[test]
fn a_wrong_answer_comes_back_with_its_harm_at_its_moment_and_can_be_taken_back() {
    let course = levels();
    for level in &course {
        let mut activities = Activities::new(Setting::Page);
        let mut session = Session::new(Preset::Five, 1);
        let entry = Rc::new(level.game(7).expect("a level"));
        activities.open(Opening::Course { entry, place: 0 }, &mut session).expect("it begins");
        let turn = next_turn(&mut session).expect("a turn");
        answer(&mut session, &turn, false);
        search(&mut session);
        rest(&mut session);
        let (card, saved) = (session.you_card(), session.save());

        let number = activities.now().number;
        let stored = activities.texts(&session).next().expect("a text");
        let mut activities = Activities::new(Setting::Page);
        assert!(activities.read(&stored));
        activities.go_back(number, Shelves { course: &course, ..Shelves::default() }, &session);
        while activities.go_on(&mut session) != Some(Returned::Whole) {}
        search(&mut session);
        rest(&mut session);
        assert_eq!((session.you_card(), session.save()), (card, saved), "{}", level.name());
        session.act(Action::You(YouStep::Again));
        assert_eq!(session.you_card(), Some(YouCard::Turn(turn)));
    }
}

fn being(node: u32) -> (Session, Rc<Turn>) {
    let mut session = Session::new(Preset::Five, 3);
    session.act(Action::You(YouStep::Be(NodeId(node))));
    rest(&mut session);
    let Some(YouCard::Turn(turn)) = session.you_card() else { panic!("n{node} is asked") };
    (session, turn)
}

#[test]
fn in_any_run_right_answers_change_nothing_and_undo_asks_again() {
    for node in 1..=5 {
        let (mut session, turn) = being(node);
        session.act(Action::TogglePlay);
        rest(&mut session);
        assert_eq!(session.you_card(), Some(YouCard::Turn(turn.clone())), "the run waits for the answer");
        answer(&mut session, &turn, true);
        assert!(
            matches!(session.you_card(), Some(YouCard::Decided { choice, .. }) if choice.search == HarmSearch::Needless)
        );
        session.act(Action::Travel(Travel::Undo));
        assert_eq!(session.you_card(), Some(YouCard::Turn(turn.clone())));
        answer(&mut session, &turn, true);
        session.act(Action::You(YouStep::GoOn));
        rest(&mut session);
        assert!(matches!(session.you_card(), Some(YouCard::Turn(next)) if next != turn));
        session.act(Action::You(YouStep::Stop));
        session.play_to(2_000_000);
        assert_eq!(session.world().full_hash(), Preset::Five.run(3).play(2_000_000).full_hash());
    }
}

#[test]
fn a_wrong_refusal_is_carried_out_and_is_only_slow() {
    let voter = (1..=5).map(being).find(|(_, turn)| turn.right == Answer::Vote(true));
    let (mut session, turn) = voter.expect("a node votes");
    answer(&mut session, &turn, false);
    let told = panels_of(&mut session, Tab::Events).feed.lines;
    assert!(format!("{told:?}").contains("you decided so"), "{told:?}");
    assert_eq!(search(&mut session), Finding::OnlySlow);
    assert_eq!(session.world().server(turn.me.id()).and_then(|server| server.durable().voted_for), None);
    assert!(matches!(
        session.history().last_command().map(|timed| &timed.command),
        Some(Command::Decide { .. })
    ));
}

#[test]
fn a_reload_keeps_the_role_and_its_question() {
    let (session, turn) = being(2);
    let before = Activities::new(Setting::Page);
    let mut after = Activities::new(Setting::Page);
    assert!(after.read(&before.texts(&session).next().expect("a text")));
    let mut reloaded = Session::new(Preset::Five, 1);
    after.go_back(before.now().number, Shelves::default(), &reloaded);
    while after.go_on(&mut reloaded).expect("it is kept") != Returned::Whole {}
    assert_eq!(reloaded.you_card(), Some(YouCard::Turn(turn)));
}

#[test]
fn the_first_level_neither_draws_nor_names_a_log() {
    let layout = |level: &Rc<Entry>| Activity::Course(level.name().into()).layout(&game(level, 1));
    let in_ring: Vec<bool> = levels().iter().map(|level| layout(level) == Layout::Ring).collect();
    assert_eq!(in_ring, [true, false, false, false, true, true]);
    assert_eq!(Activity::Free.layout(&being(2).0), Layout::Logs, "in a free run, any turn can come");
    for seed in 1..=8 {
        let game = levels()[0].game(seed).expect("a level");
        let texts = format!("{:?}", game.lesson().script.beats);
        assert!(
            [" log", " entry", " index", "candidate"].iter().all(|word| !texts.contains(word)),
            "{texts}"
        );
    }
}

#[test]
fn a_lesson_has_its_ordinary_picture_before_and_after_the_reader_is_a_node() {
    let text = "recraft scenario 1\nnodes 3\nhold everything\nsay \"Before.\"\nn1 times out\nyou are n3\n\
                deliver request-vote to n3\nafter 30ms\nyou are nobody\nsay \"After.\"";
    let report = recraft_scenario::play(&recraft_scenario::parse(text).expect("a scenario"));
    let lesson = Rc::new(Lesson::of(recraft_scenario::lesson::script(report)));
    let mut session = Session::new(Preset::Five, 1);
    for (place, sees) in [None, Some(Sees::OwnNode), Some(Sees::Answer), None, None].into_iter().enumerate() {
        session.play_lesson(lesson.clone(), place);
        assert_eq!(session.you_in_picture().map(|you| you.sees), sees, "beat {place}");
        assert_eq!(session.sees_only_own_node(), sees == Some(Sees::OwnNode), "beat {place}");
        assert_eq!(Activity::Example.layout(&session), Layout::Ring);
    }
}
