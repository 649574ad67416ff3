//! Plays lessons as a reader does: with Next and Back, with the timeline, and with changes to the run in
//! between.

use std::rc::Rc;

use recraft_lesson::{BeatText, Lesson, Link};
use recraft_protocol::types::NodeId;
use recraft_scene::compose::still_at;
use recraft_scene::lanes::Detail;
use recraft_scene::view::View;
use recraft_session::Preset;
use recraft_session::input::{InputContext, Intent, KeyMeaning, meaning_of_key};
use recraft_session::{Action, LessonCard, LessonStep, Selection, Session, Travel};
use recraft_sim::chance::Chance;

use super::lab::Lab;
use crate::features::lanes::letters::letters;
use crate::features::lessons::course::english;
use crate::features::search::found;
use crate::features::timeline::model::Timeline;
use crate::msg::{Dialog, Msg};
use crate::page::library::scenario;

fn begin(lesson: &Rc<Lesson>) -> Session {
    let mut session = Session::new(Preset::Five, 1);
    session.play_lesson(lesson.clone(), 0);
    session
}

fn card(session: &Session) -> LessonCard {
    session.lesson().expect("a lesson is being told")
}

/// Plays to the next beat, and returns how many real milliseconds this took.
fn next(session: &mut Session) -> f64 {
    session.act(Action::Lesson(LessonStep::Next));
    let mut real_ms = 0.0;
    while session.playback().is_moving() {
        session.advance(16.0);
        real_ms += 16.0;
        assert!(real_ms < 60_000.0, "it never comes to the next beat");
    }
    real_ms
}

fn chosen_by(session: &Session, key: &str) -> Option<usize> {
    match meaning_of_key(key, &InputContext::of(session)) {
        KeyMeaning::Input(Intent::Choose(index), _) => Some(index),
        _ => None,
    }
}

#[test]
#[ignore = "slow"]
fn next_and_back_visit_every_beat_with_the_same_states() {
    for lesson in english() {
        let script = &lesson.script;
        let mut session = begin(&lesson);
        let mut hashes = Vec::new();
        for (place, beat) in script.beats.iter().enumerate() {
            assert_eq!(card(&session).place, place, "{}", lesson.name);
            if beat.flashback().is_some() {
                assert_eq!(
                    session.world().full_hash(),
                    script.world_at(place).full_hash(),
                    "{}",
                    lesson.name
                );
            } else {
                assert_eq!(session.history().moment(), beat.at, "{} beat {place}", lesson.name);
            }
            hashes.push(session.world().full_hash());
            session.refresh();
            let listed = session.feed().last_seq();
            assert_eq!(listed, session.world().last_seq(), "{} beat {place}: the events lag", lesson.name);
            let real_ms = next(&mut session);
            assert!(real_ms < 9_000.0, "{} beat {place} plays for {real_ms} ms", lesson.name);
        }
        assert_eq!(card(&session).place, script.beats.len());
        for place in (0..script.beats.len()).rev() {
            session.act(Action::Lesson(LessonStep::Back));
            assert_eq!(
                (card(&session).place, session.world().full_hash()),
                (place, hashes[place]),
                "{}",
                lesson.name
            );
        }
    }
}

fn lesson_2() -> Rc<Lesson> {
    english().swap_remove(1)
}

#[test]
fn captions_highlight_items_and_questions_accept_an_answer() {
    let mut session = begin(&lesson_2());
    let mut highlighted = 0;
    let mut questions = 0;
    while card(&session).place < card(&session).lesson.script.beats.len() {
        let now = card(&session);
        highlighted += now.lesson.script.cue_at(now.place).named.len();
        match &now.lesson.script.beats[now.place].says {
            BeatText::Question { choices, .. } => {
                assert_eq!((now.choices(), now.chosen), (choices.as_slice(), None));
                session.act(Action::Lesson(LessonStep::Choose(1)));
                let then = card(&session);
                assert_eq!((then.choices(), then.chosen), (choices.as_slice(), Some(1)));
                questions += 1;
            }
            BeatText::Answer { .. } => assert_eq!(now.chosen, Some(1)),
            BeatText::Caption { .. } => assert!(now.choices().is_empty()),
        }
        next(&mut session);
    }
    assert!(highlighted > 10 && questions >= 4, "{highlighted} {questions}");
}

#[test]
fn a_question_is_answered_with_the_number_that_the_reader_sees() {
    let mut session = begin(&lesson_2());
    let (mut numbers, mut texts, mut at_once) = (0, 0, 0);
    while card(&session).place < card(&session).lesson.script.beats.len() {
        let now = card(&session);
        let chosen = ["1", "2", "3", "5", "a", "b", "c"].map(|key| chosen_by(&session, key));
        if !now.is_open() {
            assert_eq!(chosen, [None; 7], "nothing is asked");
        } else if now.choices() == ["2", "3", "5"] {
            assert_eq!(chosen[..4], [None, Some(0), Some(1), Some(2)]);
            numbers += 1;
        } else {
            assert_eq!(chosen[..3], [Some(0), Some(1), (now.choices().len() > 2).then_some(2)]);
            texts += 1;
        }
        assert_eq!(chosen[4..], [None; 3], "B always goes back");
        at_once += usize::from(now.is_open() && now.answers_at_once());
        next(&mut session);
    }
    assert!(numbers == 1 && texts >= 3 && at_once == 1, "{numbers} {texts} {at_once}");
}

#[test]
#[ignore = "slow"]
fn the_page_hides_what_happens_after_an_open_question() {
    let (mut questions, mut seen_again) = (0, 0);
    for lesson in english() {
        let mut session = begin(&lesson);
        let end_us = lesson.script.end.at_us;
        for beat in &lesson.script.beats {
            let now_us = session.world().now_us();
            let line = Timeline::of(&session);
            if matches!(beat.says, BeatText::Question { .. }) && end_us > now_us {
                questions += 1;
                assert_eq!((line.head_us, line.past, line.redo), (now_us, false, None), "{}", lesson.name);
                let rows = session.lanes().now().rows(Detail::Clusters, &(0..u64::MAX));
                assert!(
                    rows.iter().flat_map(|row| &row.bars).all(|bar| bar.until_us <= now_us),
                    "{}",
                    lesson.name
                );
                assert!(
                    rows.iter().flat_map(|row| &row.signs).all(|(at_us, _)| *at_us < now_us),
                    "{}",
                    lesson.name
                );
            }
            next(&mut session);
        }
        // A reader who goes back knows the answers already.
        session.act(Action::Lesson(LessonStep::Again));
        assert_eq!(Timeline::of(&session).head_us, end_us, "{}", lesson.name);
        seen_again += 1;
    }
    assert!(questions > 60 && seen_again > 40, "{questions} {seen_again}");
}

#[test]
fn a_question_is_open_until_the_run_answers_it() {
    let mut session = begin(&lesson_2());
    while !card(&session).asks() || card(&session).answers_at_once() {
        next(&mut session);
    }
    assert!(card(&session).is_open());
    session.act(Action::Lesson(LessonStep::Choose(0)));
    assert!(card(&session).is_open(), "what was chosen may be chosen again");
    session.act(Action::Lesson(LessonStep::Next));
    assert!(card(&session).moving && !card(&session).is_open());
}

#[test]
fn next_returns_to_the_lesson_after_a_user_command() {
    let mut session = begin(&lesson_2());
    for _ in 0..4 {
        next(&mut session);
    }
    let (before, hash) = (card(&session), session.world().full_hash());
    assert!(!before.left);
    session.act(Action::Do(recraft_sim::command::Command::Crash { node: NodeId(1) }));
    session.act(Action::TogglePlay);
    for _ in 0..50 {
        session.advance(50.0);
    }
    assert!(card(&session).left && card(&session).cue().named.is_empty());
    assert_eq!(card(&session).place, before.place);
    session.act(Action::Lesson(LessonStep::Next));
    assert_eq!((card(&session), session.world().full_hash()), (before, hash));
    next(&mut session);
    assert!(!card(&session).left);
}

#[test]
fn next_returns_to_the_lesson_after_its_branch_was_deleted() {
    let mut session = begin(&lesson_2());
    next(&mut session);
    let (before, hash) = (card(&session), session.world().full_hash());
    let script = session.history().branch().id();
    session.act(Action::Do(recraft_sim::command::Command::Crash { node: NodeId(2) }));
    session.act(Action::Travel(Travel::Remove(script)));
    assert!(card(&session).left);
    session.act(Action::Lesson(LessonStep::Next));
    assert_eq!((card(&session), session.world().full_hash()), (before, hash));
}

#[test]
fn the_beat_follows_the_timeline() {
    let lesson = lesson_2();
    let mut session = begin(&lesson);
    session.act(Action::Travel(Travel::To(lesson.script.end.at_us)));
    let shown = lesson.script.beats.get(card(&session).place).map_or(lesson.script.end, |beat| beat.at);
    assert_eq!(shown, lesson.script.end);
    session.act(Action::Travel(Travel::Start));
    assert_eq!(card(&session).place, 0);
    let middle = &lesson.script.beats[lesson.script.beats.len() / 2];
    session.act(Action::Travel(Travel::To(middle.at.at_us + 1)));
    let shown = &lesson.script.beats[card(&session).place];
    assert_eq!(shown.at.at_us, middle.at.at_us);
}

#[test]
fn playback_stops_at_each_beat_and_can_pause_between_beats() {
    let mut session = begin(&lesson_2());
    while card(&session).place < 5 {
        let before = card(&session).place;
        session.act(Action::TogglePlay);
        while session.playback().is_moving() {
            session.advance(16.0);
        }
        assert_eq!(card(&session).place, before + 1);
    }
    while !card(&session).moving {
        session.act(Action::TogglePlay);
    }
    session.advance(16.0);
    session.act(Action::TogglePlay);
    assert!(!session.playback().is_moving());
    session.act(Action::Lesson(LessonStep::Next));
    assert!(session.playback().is_moving());
    session.act(Action::Lesson(LessonStep::Next));
    let hurried = (0..).take_while(|_| {
        session.advance(16.0);
        session.playback().is_moving()
    });
    assert!(hurried.count() < 50, "who presses Next twice does not wait");
    let place = card(&session).place;
    while !card(&session).moving {
        session.act(Action::Lesson(LessonStep::Next));
    }
    let from = card(&session).place;
    session.act(Action::Lesson(LessonStep::Next));
    session.act(Action::Lesson(LessonStep::Next));
    assert!(!card(&session).moving, "who presses it three times is there at once");
    assert!(from >= place && card(&session).place == from + 1);
}

#[test]
fn stepping_through_events_does_not_skip_a_beat() {
    let mut session = begin(&lesson_2());
    let mut seen = vec![0];
    for _ in 0..400 {
        session.act(Action::NextEvent);
        while session.playback().is_moving() {
            session.advance(50.0);
        }
        if seen.last() != Some(&card(&session).place) {
            seen.push(card(&session).place);
        }
    }
    let lesson = lesson_2();
    let mut moments: Vec<_> = lesson.script.beats.iter().map(|beat| beat.at).collect();
    moments.push(lesson.script.end);
    moments.dedup();
    let seen_moments: Vec<_> = seen
        .iter()
        .map(|&place| lesson.script.beats.get(place).map_or(lesson.script.end, |beat| beat.at))
        .collect();
    assert_eq!(seen_moments, moments[..seen_moments.len()]);
    assert!(seen_moments.len() > 5, "{seen:?}");
}

#[test]
fn closing_a_lesson_keeps_its_run() {
    let lesson = lesson_2();
    let mut session = begin(&lesson);
    next(&mut session);
    session.act(Action::Select(Some(Selection::Node(NodeId(1)))));
    let hash = session.world().full_hash();
    session.act(Action::Lesson(LessonStep::Close));
    assert!(session.lesson().is_none());
    assert_eq!(session.world().full_hash(), hash);
    session.play_lesson(lesson.clone(), 3);
    session.load(lesson.script.run.clone(), 0);
    assert!(session.lesson().is_none());
}

#[test]
fn a_library_scenario_has_captions_and_links_to_its_lesson() {
    let captions = english().into_iter().find(|lesson| lesson.name == "figure-8").expect("it has captions");
    let figure_8 = scenario("figure-8").expect("it is in the library");
    let mut session = Session::new(Preset::Five, 1);
    session.load(figure_8.run().clone(), 0);
    session.add_captions(captions.clone());
    assert!(card(&session).lesson == captions);
    assert_eq!((card(&session).place, session.history().moment()), (0, captions.script.beats[0].at));
    while card(&session).place < captions.script.beats.len() {
        next(&mut session);
    }
    let end = card(&session);
    assert!(end.links().contains(&&Link::Lesson("06-the-commit-rule".into())), "{:?}", end.links());

    session.load(figure_8.run().clone(), 0);
    session.act(Action::Do(recraft_sim::command::Command::Crash { node: NodeId(2) }));
    session.add_captions(captions.clone());
    assert!(session.lesson().is_none(), "the reader has changed the run");
    session.start(Preset::Three, 1, Chance::Shared);
    session.add_captions(captions);
    assert!(session.lesson().is_none(), "another run is on the stage");
}

#[test]
fn the_letters_of_figure_3_are_on_the_timeline_and_go_to_their_captions() {
    let all = english();
    let figure = all.iter().find(|lesson| lesson.name == "figure-3").expect("the scenario");
    let mut session = begin(figure);
    // A question near the beginning hides them until it is answered.
    session.act(Action::Lesson(LessonStep::To(figure.script.beats.len())));
    let told: String = letters(&session).iter().map(|letter| letter.letter).collect();
    assert_eq!(told, "abcdefgh");
    for letter in letters(&session) {
        session.act(Action::Lesson(LessonStep::To(letter.beat)));
        assert_eq!(session.world().now_us(), letter.at_us);
        let Some(BeatText::Caption { text, .. }) = card(&session).says().cloned() else {
            panic!("a caption")
        };
        assert!(text.starts_with(&format!("({})", letter.letter)), "{text}");
        let shown = letters(&session).into_iter().find(|letter| letter.is_shown);
        assert_eq!(shown.map(|shown| shown.letter), Some(letter.letter));
    }
}

/// Plays a lesson up to the side road that breaks a rule, and then to the last page of the side road.
fn on_side_road(session: &mut Session) -> usize {
    while session.side_road_ahead().is_none_or(|name| name == "why-a-leader-is-busy") {
        next(session);
    }
    let (place, name) = (card(session).place, session.side_road_ahead().unwrap());
    let now_us = session.world().now_us();
    assert!(session.take_side_road(&scenario(&name).unwrap().lesson().script));
    assert_eq!(session.world().now_us(), now_us, "the side road goes on from here");
    while session.playback().is_moving() {
        session.advance(16.0);
    }
    while !card(session).ends_side_road() {
        next(session);
    }
    assert!(session.world().checks().first_violation().is_some());
    place
}

#[test]
fn no_node_moves_when_a_side_road_begins() {
    let places = |session: &Session| {
        let scene = still_at(session.world(), &View::sized(1280.0, 500.0), &card(session).cue());
        scene.nodes().map(|node| (node.at, node.radius)).collect::<Vec<_>>()
    };
    let mut lessons = english();
    lessons.extend(["watch-a-split", "watch-a-merge"].map(|name| scenario(name).unwrap().lesson().clone()));
    let mut roads = 0;
    for lesson in lessons {
        for (place, beat) in lesson.script.beats.iter().enumerate() {
            let Some((name, _)) = beat.side_road() else { continue };
            let mut session = begin(&lesson);
            session.play_lesson(lesson.clone(), place);
            let before = places(&session);
            assert!(session.take_side_road(&scenario(name).unwrap().lesson().script));
            assert_eq!(places(&session), before, "{name}");
            roads += 1;
        }
    }
    assert!(roads >= 2);
}

#[test]
fn after_a_side_road_time_runs_back_and_the_lesson_goes_on() {
    let reading = english().into_iter().find(|lesson| lesson.name == "09-reading").unwrap();
    for lesson in [scenario("watch-a-split").unwrap().lesson().clone(), reading] {
        let mut session = begin(&lesson);
        let place = on_side_road(&mut session);
        assert_eq!(card(&session).lesson.title, lesson.title);
        let mut times = vec![session.world().now_us()];
        session.act(Action::Lesson(LessonStep::Next));
        while card(&session).fork.is_some() {
            session.advance(20.0);
            times.push(session.world().now_us());
        }
        assert!(times.len() == 31 && times.windows(2).all(|pair| pair[0] > pair[1]), "{times:?}");
        while session.playback().is_moving() {
            session.advance(16.0);
        }
        assert_eq!((card(&session).lesson, card(&session).place), (lesson.clone(), place + 1));
        assert_eq!(session.history().run(), lesson.script.run);
        assert!(session.world().checks().first_violation().is_none());
    }
}

#[test]
fn a_reader_can_try_something_on_a_side_road_and_go_back_to_the_lesson() {
    let story = scenario("watch-a-split").unwrap().lesson().clone();
    let mut session = begin(&story);
    let place = on_side_road(&mut session);
    session.act(Action::Travel(Travel::To(session.world().now_us() - 1_000)));
    session.act(Action::Do(recraft_sim::command::Command::Crash { node: NodeId(2) }));
    assert!(card(&session).left);
    next(&mut session);
    next(&mut session);
    assert!(card(&session).ends_side_road() && !card(&session).left);
    session.act(Action::Lesson(LessonStep::Back));
    session.act(Action::Lesson(LessonStep::Back));
    assert_eq!((card(&session).lesson, card(&session).place), (story, place));
    assert_eq!(on_side_road(&mut session), place);
}

#[test]
fn the_stories_of_a_split_and_a_merge_have_at_most_thirty_words_on_a_page() {
    for name in [
        "watch-a-split",
        "why-a-leader-is-busy",
        "why-a-split-is-hard",
        "why-an-epoch",
        "watch-a-merge",
        "why-no-manager",
        "why-a-merge-needs-promises",
    ] {
        for beat in &scenario(name).unwrap().lesson().script.beats {
            let BeatText::Caption { text, .. } = &beat.says else { panic!("{beat:?}") };
            assert!(text.split(' ').count() <= 30, "{text}");
        }
    }
}

#[test]
fn terms_stay_on_the_stage_until_the_next_caption() {
    let mut session = begin(scenario("raft-in-five-minutes").unwrap().lesson());
    let mut needs = Vec::new();
    while !card(&session).is_over() {
        needs.extend(session.needs_terms().then(|| card(&session).place));
        next(&mut session);
    }
    assert_eq!(needs, [3, 6, 7, 8, 10], "three captions, and a question with its answer");
}

#[test]
fn the_answer_counts_with_which_the_reader_first_goes_on() {
    let lesson = english().into_iter().find(|lesson| lesson.name == "05-repairing-logs").expect("it exists");
    let at_question = || {
        let mut session = begin(&lesson);
        while !card(&session).asks() {
            next(&mut session);
        }
        session
    };
    let choose = |session: &mut Session, choice| session.act(Action::Lesson(LessonStep::Choose(choice)));
    let go_on_and_back = |session: &mut Session| {
        next(session);
        session.act(Action::Lesson(LessonStep::Back));
    };
    let mut session = at_question();
    choose(&mut session, 0);
    choose(&mut session, 1);
    go_on_and_back(&mut session);
    choose(&mut session, 0);
    assert_eq!(session.answers()[0], Some(1), "a change counts only before the reason");

    let mut session = at_question();
    go_on_and_back(&mut session);
    choose(&mut session, 1);
    assert_eq!(session.answers()[0], None, "the reader has skipped the question, and seen the answer");
}

#[test]
#[ignore = "slow"]
fn a_key_never_contradicts_the_number_in_its_answer() {
    let keys = |choices: &[&str]| {
        let mut lesson = (*lesson_2()).clone();
        let choices: Vec<String> = choices.iter().map(|&choice| choice.to_owned()).collect();
        let places = 0..choices.len();
        lesson.script.beats[0].says =
            BeatText::Question { text: String::new(), choices, you: None, shows: Vec::new() };
        let card = card(&begin(&Rc::new(lesson)));
        places.filter_map(|place| card.key_of(place)).collect::<String>()
    };
    assert_eq!(keys(&["0", "1", "2"]), "012");
    assert_eq!(keys(&["n2", "n5", "None of them"]), "250");
    assert_eq!(keys(&["Both", "Only the part of n4", "Neither", "Only the part of n1"]), "0491");
    assert_eq!(keys(&["Yes", "No"]), "12");
}

#[test]
fn the_search_tells_lessons_tasks_and_levels_apart() {
    let mut lab = Lab::open("?preset=five");
    lab.send(Msg::Open(Some(Dialog::Search)));
    lab.wait();
    let index = lab.app.search_index();
    for (title, kind) in
        [("What consensus is for", "Lesson"), ("Lose a write", "Task"), ("Whose log?", "Level")]
    {
        let entry = found(&index, title).into_iter().find(|entry| entry.title == title).unwrap();
        assert_eq!(entry.kind, kind, "{title}");
    }
}
