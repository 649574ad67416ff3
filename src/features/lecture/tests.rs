//! The lectures of the lab.

use recraft_history::lesson::Says;
use recraft_script::slide::Slide;

use crate::activity::QuestionLink;
use crate::page::library::{Library, scenario};

use super::list::Lecture;
use super::target::{Opens, Target};
use super::view::about;

const RAFT: &str = include_str!("../../../lectures/raft.md");
const RECRAFT: &str = include_str!("../../../lectures/recraft.md");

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

/// A new caption in a lesson moves its later steps. Then correct the numbers in the lecture.
#[test]
fn each_part_of_a_lesson_begins_and_ends_at_its_caption() {
    let library = Library::of_project();
    let mut parts = String::new();
    for Target { opens, start } in [targets(RAFT), targets(RECRAFT)].concat() {
        let (Opens::Lesson(name) | Opens::Named(name)) = opens else { continue };
        let Some(entry) = library.lesson(&name).or_else(|| scenario(&name)) else { continue };
        for step in [start.step, start.last].into_iter().flatten() {
            let words = match &entry.lesson().script.beats[step - 1].says {
                Says::Caption { text, .. } | Says::Question { text, .. } => text,
                Says::Answer { because, .. } => because.as_ref().unwrap(),
            };
            let beginning: Vec<&str> = words.split(' ').take(7).collect();
            parts += &format!("{name} {step}: {}\n", beginning.join(" "));
        }
    }
    assert_eq!(parts, include_str!("parts.txt"));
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
