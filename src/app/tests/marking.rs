//! What a teacher does in the dialog for marks, in any order.

use recraft_share::hand_in::{Answer, HandIn, Work};
use recraft_worker::Piece;

use super::homework::{add_files, marks};
use super::lab::Lab;
use crate::browser::simulated::BROWSER;
use crate::msg::{Dialog, LessonsMsg, MarksMsg, Msg};

/// The story of a chapter with these choices, and its quiz without any.
fn chapter(number: u32, choices: &[u32]) -> Vec<Work> {
    let answers = choices.iter().copied().map(Answer::choice).collect();
    vec![
        Work { of: format!("chapter-{number}"), answers, ..Work::default() },
        Work { of: format!("practice-chapter-{number}"), ..Work::default() },
    ]
}

fn code(name: &str, works: Vec<Work>, extra: usize) -> String {
    HandIn { name: name.into(), id: name.into(), works, extra, ..HandIn::default() }.write().unwrap()
}

/// The name, the points and the maximum of each student in the saved CSV.
fn saved(teacher: &mut Lab) -> Vec<[String; 3]> {
    teacher.run("#marks-csv");
    let cells = |line: &str| {
        let cells: Vec<&str> = line.trim_matches('"').split("\",\"").collect();
        [cells[0], cells[2], cells[3]].map(str::to_owned)
    };
    BROWSER.with_borrow(|browser| browser.saved.lines().skip(1).map(cells).collect())
}

/// The right choices for the three questions of chapter 4.
fn right() -> Vec<u32> {
    let script = &crate::page::library::scenario("chapter-4").unwrap().lesson().script.clone();
    let right_at = |beat| (0..4).find(|&choice| script.is_right(beat, choice));
    (0..script.beats.len()).filter_map(right_at).map(|choice| choice as u32).collect()
}

#[test]
fn the_hand_ins_say_what_counts_whatever_is_on_the_stage() {
    let ada = code("Ada", chapter(4, &right()), 0);
    let ben = code("Ben", [chapter(4, &right()[..1]), chapter(5, &[0])].concat(), 2);
    for url in ["?lesson=02-leader-election", "?scenario=chapter-5", "?practice=3", "?lesson=stop-a-cluster"]
    {
        let mut teacher = Lab::open(url);
        add_files(&mut teacher, &[&ben, &ada]);
        assert_eq!(saved(&mut teacher), [["Ada", "3", "6"], ["Ben", "1", "6"]], "{url}");
        let table = teacher.text("marks-table");
        assert!(table.contains("3 / 6") && table.contains("Not counted: “Split a cluster”"), "{table}");
    }
}

#[test]
fn hand_ins_for_other_chapters_raise_a_question_in_either_order() {
    let codes = [code("Ada", chapter(4, &right()), 0), code("Ben", chapter(5, &[]), 0)];
    for first in 0..2 {
        let mut teacher = marks(&[&codes[first]]);
        add_files(&mut teacher, &[&codes[1 - first]]);
        assert!(teacher.has("marks-question") && !teacher.has("marks-csv"));
        teacher.run("#marks-remove");
        add_files(&mut teacher, &[&codes[0]]);
        assert_eq!(saved(&mut teacher), [["Ada", "3", "6"]]);
    }
}

#[test]
fn files_codes_and_links_add_to_those_before() {
    let [ada, ben, cy, di] = ["Ada", "Ben", "Cy", "Di"].map(|name| code(name, chapter(4, &right()), 0));
    let mut teacher = marks(&[&ada]);
    add_files(&mut teacher, &[&ada, &ben]);
    teacher.fill("marks-paste", "Dear teacher");
    teacher.assert_says("There is no hand-in code in this text.");
    teacher.fill("marks-paste", &format!("https://lab.example/#work={cy}"));
    assert_eq!(teacher.value("marks-paste"), "");
    teacher.send(Msg::Lessons(LessonsMsg::ShowWork(format!("work={di}"))));
    teacher.wait();
    assert_eq!(saved(&mut teacher), ["Ada", "Ben", "Cy", "Di"].map(|name| [name, "3", "6"]));
}

#[test]
fn the_typed_points_are_used_or_there_are_no_marks() {
    let mut teacher = marks(&[&code("Ada", chapter(4, &right()), 0)]);
    for (typed, points, possible) in [("0.5", "1.5", "3"), ("2,5", "7.5", "15")] {
        teacher.fill("marks-points", typed);
        assert_eq!(saved(&mut teacher), [["Ada", points, possible]]);
    }
    for typed in ["0", "", "-1", "0.125"] {
        teacher.fill("marks-points", typed);
        assert!(teacher.has("marks-points-problem") && !teacher.has("marks-csv"), "{typed}");
    }
}

#[test]
fn different_answers_give_no_points_until_the_teacher_says_which_came_first() {
    let right = right();
    let first = code("Ada", chapter(4, &[u32::from(right[0] == 0)]), 0);
    let mut teacher = marks(&[&first, &code("Ada", chapter(4, &right), 0)]);
    assert_eq!(saved(&mut teacher), [["? Ada", "", "6"]]);
    teacher.run("#marks-case-0-0");
    // This hand-in raises a case that comes before Ada's.
    let place = "Cy Marsh_7_assignsubmission_file/a.txt".into();
    let other = Piece::Text { place, sender: String::new(), text: code("Zed", chapter(4, &[]), 0) };
    teacher.send(Msg::Marks(MarksMsg::Unpacking));
    teacher.send(Msg::Marks(MarksMsg::Unpacked(Ok(vec![other]))));
    teacher.wait();
    assert_eq!(saved(&mut teacher), [["? Zed", "", "6"], ["Ada", "2", "6"]]);
}

#[test]
fn the_title_of_a_lesson_of_the_lab_does_not_select_its_answers() {
    let copy = Work { of: "Electing a leader".into(), answers: vec![Answer::choice(0)], ..Work::default() };
    let original = Work { of: "02-leader-election".into(), ..copy.clone() };
    let both = marks(&[&code("Ada", vec![copy.clone()], 0), &code("Ben", vec![original], 0)]);
    assert!(both.text("marks-question").contains("a copy of “Electing a leader” (1 student)"));
    assert!(
        both.text("marks").contains("What counts“Electing a leader” (2 students)"),
        "{}",
        both.text("marks")
    );
    let teacher = marks(&[&code("Ada", vec![copy], 0)]);
    assert!(teacher.text("marks-question").contains("add your file") && !teacher.has("marks-csv"));
}

#[test]
fn an_open_text_is_the_key_only_by_choice_and_never_replaces_a_file() {
    let text = |right: &str| {
        format!(
            "recraft scenario 1\ntitle \"Week 1\"\nnodes 3\nask \"?\" choices \"a\" | \"b\" answer \"{right}\"\n"
        )
    };
    let work = Work { of: "Week 1".into(), answers: vec![Answer::choice(0)], ..Work::default() };
    let mut teacher = Lab::with_scenario(&text("b"));
    add_files(&mut teacher, &[&code("Ada", vec![work], 0)]);
    assert!(teacher.text("marks").contains("The text that is open") && !teacher.has("marks-csv"));
    let file = Piece::Text { place: "week-1.scenario".into(), sender: String::new(), text: text("a") };
    teacher.send(Msg::Marks(MarksMsg::Own(Ok(vec![file]))));
    teacher.run("wait Escape");
    teacher.open_dialog(Dialog::Marks);
    assert_eq!(saved(&mut teacher), [["Ada", "1", "1"]]);
}
