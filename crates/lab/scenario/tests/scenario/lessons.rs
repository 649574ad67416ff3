//! The lessons of the course. Their runs are played on a history, as the page does.

use std::rc::Rc;

use recraft_history::{History, Moment};
use recraft_lesson::{Beat, BeatText, Lesson, Link, Part, Shown, Spot, VIEWS, YourMove};
use recraft_scenario::library::{Entry, course, library, line_runs};
use recraft_scenario::model::{Instruction, Scenario};
use recraft_scenario::player::{Player, Telling};
use recraft_scenario::rulebook::LineRun;
use recraft_scenario::{holds, play};
use recraft_sim::world::World;

/// The lessons and tasks of the course, the scenarios of the library, and the runs of the rulebook.
fn all_entries() -> Vec<Entry> {
    [course, library, line_runs].into_iter().flat_map(|chosen| chosen(Entry::all())).collect()
}

/// All of them that people read: the course, and the scenarios with captions.
pub(crate) fn all_lessons() -> Vec<Rc<Lesson>> {
    let mut entries = all_entries();
    entries.retain(|entry| entry.part().is_some() || entry.beats() > 0);
    entries.iter().map(Entry::lesson).cloned().collect()
}

fn lessons() -> Vec<Entry> {
    all_entries().into_iter().filter(|entry| entry.part().is_some_and(|part| part != Part::Tasks)).collect()
}

/// A history at the end of the lesson.
pub(crate) fn played(lesson: &Lesson) -> History {
    let mut history = History::new(lesson.script.run.clone());
    history.play_to(lesson.script.end.at_us);
    history
}

#[test]
fn every_scenario_goes_as_it_expects() {
    for entry in all_entries() {
        assert!(play(entry.scenario()).passed(), "{}", entry.name());
        assert_eq!(entry.beats(), entry.lesson().script.beats.len(), "{}", entry.name());
    }
}

#[test]
fn every_part_has_complete_lessons_of_4_to_10_minutes() {
    let lessons = lessons();
    assert!(lessons.len() >= 16);
    assert!(lessons.is_sorted_by_key(|lesson| (lesson.part(), lesson.name().to_owned())));
    for part in &Part::ALL[..3] {
        assert!(lessons.iter().filter(|lesson| lesson.part() == Some(*part)).count() >= 4, "{part:?}");
    }
    for lesson in &lessons {
        let (name, learned) = (lesson.name(), &lesson.scenario().learned);
        assert!(!lesson.title().is_empty() && lesson.about().ends_with(['.', '?']), "{name}");
        assert!(!learned.is_empty() && learned.iter().all(|says| says.ends_with('.')), "{name}");
        let minutes = if lesson.part() == Some(Part::Levels) { 2..=3 } else { 4..=10 };
        assert!(minutes.contains(&lesson.minutes()), "{name} takes {} minutes", lesson.minutes());
    }
}

fn is_there(world: &World, shown: Shown) -> bool {
    match shown {
        Shown::Node(node) => world.server(node).is_some(),
        Shown::Cluster(cluster) => {
            world.lineage().get(cluster).is_some() && !world.lineage().has_ended(cluster)
        }
        Shown::Client(client) => world.client(client).is_some(),
        Shown::Sign(_) | Shown::Index(_) | Shown::Kind(_) | Shown::Layout(_) | Shown::Grouped(_) => true,
    }
}

#[test]
fn captions_point_only_to_things_that_exist_at_that_time() {
    let mut missing = Vec::new();
    for lesson in all_lessons() {
        let mut history = played(&lesson);
        for beat @ Beat { at, says } in &lesson.script.beats {
            history.seek(*at);
            assert_eq!(history.moment(), *at, "{}", lesson.name);
            let earlier = beat.flashback().map(|flashback| flashback.world(&lesson.script.run));
            let world = earlier.as_ref().unwrap_or(history.world());
            let BeatText::Caption { text, shows, your_move, .. } = says else { continue };
            // The stage draws a client that the reader must press, even before its first request.
            let is_target = |shown: Shown| match (shown, your_move) {
                (Shown::Client(client), Some(YourMove::Guided(presses))) => {
                    presses.iter().any(|press| press.spot == Spot::Client(client))
                }
                _ => false,
            };
            let absent = shows.iter().filter(|&&shown| !is_there(world, shown) && !is_target(shown));
            missing.extend(absent.map(|shown| format!("{}: {shown:?}: {text}", lesson.name)));
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}

/// The moments at which the player shows a caption, a question or an answer, each with the hash of the state.
fn moments_told(scenario: &Scenario) -> Vec<(Moment, u64)> {
    let mut player = Player::new(scenario);
    let run = play(scenario).run;
    let is_level = scenario.steps.iter().any(|step| matches!(step.instruction, Instruction::You { .. }));
    let mut moments = Vec::new();
    let mut known = 0;
    while player.step() {
        for told in &player.told()[known..] {
            if !matches!(told.what, Telling::Expected(_) | Telling::Failed(_)) {
                // A turn of a level is in the middle of a step, so the player has already passed it.
                let is_turn = matches!(told.what, Telling::Asked(_) | Telling::Revealed { .. }) && is_level;
                let hash =
                    if is_turn { run.world_at(told.at).full_hash() } else { player.world().full_hash() };
                moments.push((told.at, hash));
            }
        }
        known = player.told().len();
    }
    moments
}

#[test]
fn seeking_restores_the_state_of_every_beat() {
    for entry in lessons() {
        let (told, lesson) = (moments_told(entry.scenario()), entry.lesson());
        let mut history = played(lesson);
        for (at, hash) in told.iter().rev().chain(&told) {
            history.seek(*at);
            assert_eq!(history.world().full_hash(), *hash, "{} at {at:?}", lesson.name);
        }
        let mut moments: Vec<Moment> = lesson.script.beats.iter().map(|beat| beat.at).collect();
        moments.dedup();
        let mut expected: Vec<Moment> = told.into_iter().map(|(at, _)| at).collect();
        expected.dedup();
        assert_eq!(moments, expected, "{}", lesson.name);
    }
}

/// The page shows the answer that the run gives: only the condition of this choice is met.
#[test]
fn the_run_confirms_every_revealed_answer() {
    let mut answered = 0;
    for entry in lessons() {
        let lesson = entry.lesson();
        let mut player = Player::new(entry.scenario());
        let mut history = played(lesson);
        let mut beats =
            lesson.script.beats.iter().filter(|beat| matches!(beat.says, BeatText::Answer { .. }));
        let mut asked = None;
        while let Some(step) = player.next_step() {
            player.step();
            match &step.instruction {
                Instruction::Ask(question) if question.is_open_until_revealed() => asked = Some(question),
                // The answer comes together with the question.
                Instruction::Ask(question) if question.answer.is_some() => {
                    beats.next();
                }
                Instruction::Reveal { .. } => {
                    let beat = beats.next().unwrap();
                    let BeatText::Answer { text, .. } = &beat.says else { unreachable!() };
                    history.seek(beat.at);
                    for choice in &asked.unwrap().choices {
                        let met = holds(history.world(), player.names(), choice.when.as_ref().unwrap());
                        assert_eq!(met, choice.text == *text, "{}: {}", lesson.name, choice.text);
                        answered += 1;
                    }
                }
                _ => {}
            }
        }
    }
    assert!(answered >= 80, "{answered}");
}

fn words(sentence: &str) -> usize {
    sentence.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count()
}

/// Every text that readers see during a run has at most three sentences with 20 words each.
#[test]
fn all_texts_of_a_lesson_are_short() {
    let mut long = Vec::new();
    let of_quiz = |(name, template): &(&str, &str)| {
        let made = recraft_scenario::practice::question(template, 1).expect(name);
        Rc::new(Lesson { name: (*name).into(), ..Lesson::of(recraft_scenario::lesson::script(made.report)) })
    };
    for lesson in
        all_lessons().into_iter().chain(recraft_scenario::library::CHAPTER_QUIZZES.iter().map(of_quiz))
    {
        let Lesson { name, script, about, learned, .. } = &*lesson;
        let said = script.beats.iter().flat_map(|beat| match &beat.says {
            BeatText::Caption { text, .. } => vec![text],
            BeatText::Question { text, choices, .. } => choices.iter().chain([text]).collect(),
            BeatText::Answer { text, because, whys } => because.iter().chain([text]).chain(whys).collect(),
        });
        for text in said.chain(learned).chain([about]) {
            let sentences = text.replace(". ", ".\n").replace("? ", "?\n");
            let words = sentences.lines().map(words).max();
            if sentences.lines().count() > 3 || words > Some(20) {
                long.push(format!("{name}: {text}"));
            }
        }
    }
    assert!(long.is_empty(), "{long:#?}");
}

/// A reader who always takes the longest choice, or the shortest one, must not do better than one who guesses.
#[test]
fn the_length_of_a_choice_does_not_give_the_answer_away() {
    let (mut longest, mut shortest, mut by_chance) = (0.0, 0.0, 0.0_f64);
    let mut striking = Vec::new();
    for entry in lessons().iter().filter(|entry| entry.part() != Some(Part::Levels)) {
        for pair in entry.lesson().script.beats.windows(2) {
            let BeatText::Question { choices, .. } = &pair[0].says else { continue };
            let BeatText::Answer { text, .. } = &pair[1].says else { continue };
            let right = text.chars().count();
            let wrong = || choices.iter().filter(|it| *it != text).map(|it| it.chars().count());
            let (Some(least), Some(most)) = (wrong().min(), wrong().max()) else { continue };
            longest += f64::from(right > most);
            shortest += f64::from(right < least);
            by_chance += 1.0 / f64::from(u8::try_from(choices.len()).expect("a few choices"));
            // A reader notices a difference of more than about one word.
            if right > most + 5 || right + 5 < least {
                striking.push(format!("{}: {text}", entry.name()));
            }
        }
    }
    assert!(striking.is_empty(), "{striking:#?}");
    assert!(by_chance > 35.0, "{by_chance}");
    assert!(longest <= by_chance && shortest <= by_chance, "{longest} and {shortest} against {by_chance}");
}

#[test]
fn links_in_captions_lead_to_existing_targets() {
    let (lessons, library) = (lessons(), library(Entry::all()));
    let line_runs = line_runs(Entry::all());
    let mut links = 0;
    for lesson in all_lessons() {
        let mut own = 0;
        for beat in &lesson.script.beats {
            let BeatText::Caption { see, .. } = &beat.says else { continue };
            for link in see {
                let is_there = match link {
                    Link::Lesson(name) => lessons.iter().any(|lesson| lesson.name() == name),
                    Link::Scenario(name) | Link::SideRoad { name, .. } => {
                        library.iter().chain(&line_runs).any(|entry| entry.name() == name)
                    }
                    Link::View(name) => VIEWS.contains(&name.as_str()),
                    Link::Source { url, .. } => recraft_lesson::source_host(url).is_some(),
                };
                assert!(is_there, "{}: there is no {link}", lesson.name);
                own += usize::from(matches!(link, Link::Lesson(_)));
                links += 1;
            }
        }
        let is_of_rulebook = LineRun::named(&lesson.name).is_some();
        assert!(
            lesson.part.is_some() || is_of_rulebook || own > 0,
            "the scenario {} does not name its lesson",
            lesson.name
        );
    }
    assert!(links > 40, "{links}");
}

/// The reader sees one run, so a side road must begin where its lesson stands.
#[test]
fn side_roads_go_on_from_the_moment_of_their_caption() {
    let (library, mut roads) = (library(Entry::all()), 0);
    for lesson in all_lessons() {
        for beat in &lesson.script.beats {
            let Some((name, _)) = beat.side_road() else { continue };
            let side = &library.iter().find(|entry| entry.name() == name).unwrap().lesson().script;
            let shared = lesson.script.shared_beats(side, beat.at);
            assert!(lesson.script.begins_like(side, beat.at) && shared < side.beats.len(), "{name}");
            // A first caption that the reader must not skip stands a microsecond after the fork.
            let first = side.beats[shared.saturating_sub(1)].at;
            let later_us = u64::from(shared == 0);
            assert_eq!(first, Moment { at_us: beat.at.at_us + later_us, ..beat.at }, "{name}");
            roads += 1;
        }
    }
    assert_eq!(roads, 6);
}

#[test]
fn a_majority_of_the_new_members_does_not_commit_a_joint_entry() {
    let lesson = lessons().into_iter().find(|lesson| lesson.name().starts_with("12-")).expect("lesson 12");
    let last = lesson.lesson().script.beats.iter().rev().find_map(|beat| match &beat.says {
        BeatText::Answer { text, .. } => Some(text.clone()),
        _ => None,
    });
    assert_eq!(last.as_deref(), Some("No: they are not a majority of the old three"));
}
