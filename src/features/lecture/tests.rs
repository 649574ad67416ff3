//! The lectures of the lab.

use recraft_lesson::BeatText;
use recraft_slide::Slide;

use super::list::Lecture;
use super::target::{Opens, Target};
use super::view::about;
use crate::activity::QuestionLink;
use crate::page::library::{Library, scenario};

const RAFT: &str = include_str!("../../../content/lectures/raft.md");
const RECRAFT: &str = include_str!("../../../content/lectures/recraft.md");

fn targets(text: &str) -> Vec<Target> {
    let items = Lecture::read(text).unwrap().items;
    items.iter().filter_map(|item| item.address()).map(|place| Target::read(place).unwrap()).collect()
}

#[test]
fn each_item_can_open_and_a_change_of_the_order_keeps_the_text() {
    let library = Library::of_project();
    for text in [RAFT, RECRAFT] {
        let lecture = Lecture::read(text).unwrap();
        assert_eq!(lecture.text(), text);
        for item in &lecture.items {
            assert!(about(item, &library).is_ok(), "{}: {:?}", item.title, about(item, &library));
        }
        for target in targets(text) {
            let Opens::Question(link) = &target.opens else { continue };
            let question = QuestionLink::read(link).unwrap();
            assert!(question.question(library.template(question.kind).unwrap()).is_some(), "{link}");
        }
    }
}

/// The words of each screen, with their Markdown. A chart has only its title, and so have both screens of a question about logs.
fn screens(lecture: &str) -> Vec<String> {
    let mut screens: Vec<String> = Vec::new();
    for line in lecture.lines() {
        match targets(line).pop() {
            Some(Target { opens: Opens::Named(name), start }) if let Some(scene) = scenario(&name) => {
                let (_link_to_lesson, beats) = scene.lesson().script.beats.split_last().unwrap();
                assert_eq!(
                    (start.step, start.last),
                    (None, Some(beats.len())),
                    "show all other steps of {name}"
                );
                screens.extend(beats.iter().map(|beat| words_of(&beat.says)));
            }
            Some(Target { opens: Opens::Logs(_), .. }) => screens.extend([line.into(), line.into()]),
            Some(_) => screens.push(line.into()),
            None if line.starts_with('#') => screens.push(line.into()),
            None => *screens.last_mut().unwrap() += line,
        }
    }
    screens
}

fn words_of(says: &BeatText) -> String {
    match says {
        BeatText::Caption { text, .. } => text.clone(),
        BeatText::Question { text, choices, .. } => format!("{text} {}", choices.join(" ")),
        BeatText::Answer { because, .. } => because.clone().unwrap(),
    }
}

#[test]
fn a_lecture_has_about_one_screen_for_each_minute() {
    for (lecture, minutes) in [(RAFT, 45), (RECRAFT, 40)] {
        let screens = screens(lecture);
        assert!(screens[0].contains(&format!("in {minutes} minutes")));
        assert!(screens.len().abs_diff(minutes) <= minutes / 10, "{} in {minutes} minutes", screens.len());
    }
}

/// A screen that explains a term shows it in bold.
#[test]
fn the_first_screen_with_a_term_of_the_papers_explains_it() {
    let raft = "node, cluster, leader, term, log, entry, state machine, consensus, follower, candidate, RequestVote, majority, \
        AppendEntries, heartbeat, split vote, Election Safety, index, commit, Log Matching, up to date, Leader Completeness";
    let recraft = "split, quorum, epoch, subcluster, pull, merge, coordinator, two-phase commit, joint consensus, longest gap";
    for (lecture, terms) in [(RAFT, raft), (RECRAFT, recraft)] {
        let screens = screens(lecture);
        for term in terms.split(", ") {
            let first = screens.iter().find(|screen| screen.contains(term)).expect(term);
            assert!(first.contains(&format!("**{term}")), "{term}: {first}");
        }
    }
}

#[test]
fn the_first_logs_cannot_exist_and_the_second_ones_have_a_history() {
    let mut has_history = Vec::new();
    for target in targets(RAFT) {
        if let Opens::Logs(logs) = target.opens {
            let slide = Slide::read(&logs.text).unwrap();
            has_history.push(slide.history(slide.least_term()).is_ok());
        }
    }
    assert_eq!(has_history, [false, true]);
}
