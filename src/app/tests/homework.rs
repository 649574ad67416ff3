//! Chapters as homework: from the teacher's link through stories and quizzes to the marks.

use recraft_scenario::chapters::{ChapterWork, Chapters};
use recraft_scenario::library::{Entry, course};
use recraft_session::{Action, LessonStep, ReaderState};
use recraft_share::hand_in::{Answer, MARK, Work, read};
use recraft_worker::Piece;

use super::lab::Lab;
use crate::browser;
use crate::features::tasks::work::Works;
use crate::keep::Merged;
use crate::msg::{Chapter, Dialog, HandInMsg, MarksMsg, Msg, TeachersMsg};
use crate::page::library::scenarios;

/// One hand-in for each chapter, from a page that named chapters by their titles. They are in English, Spanish and Chinese.
const EARLIER_HAND_INS: &str = include_str!("../../../crates/apps/cli/tests/chapter-hand-ins.txt");

pub(super) fn on_stage(lab: &Lab) -> String {
    lab.app.page.activity().chapter_work().map_or_default(ChapterWork::name)
}

/// Chooses an answer to the open question.
pub(super) fn answer(lab: &mut Lab, is_right: bool) {
    let card = lab.session().lesson().unwrap();
    let choice = (0..).find(|&choice| card.lesson.script.is_right(card.place, choice) == is_right).unwrap();
    lab.run(&format!("#choice-{choice}"));
}

/// Follows the main button until `is_there`, and answers each question on the way.
pub(super) fn follow(lab: &mut Lab, is_right: bool, is_there: impl Fn(&Lab) -> bool) {
    for _ in 0..400 {
        if is_there(lab) {
            return;
        }
        match lab.session().reader_state() {
            ReaderState::Question => answer(lab, is_right),
            // After a wrong decision, a node must decide again.
            ReaderState::Turn { .. } => answer(lab, true),
            _ => {}
        }
        lab.run("Enter");
    }
    panic!("the reader is stuck at {}", lab.page_text());
}

fn hands_in(lab: &Lab) -> bool {
    lab.app.page.places.dialog == Some(Dialog::HandIn)
}

/// The code in the open dialog. Empty if it offers none.
pub(super) fn code(lab: &mut Lab, name: &str) -> String {
    lab.send(Msg::HandIn(HandInMsg::Name(name.into())));
    lab.send(Msg::HandIn(HandInMsg::Id(name.into())));
    lab.app.hand_in.code().to_owned()
}

/// A teacher's page with the marks for these codes.
pub(super) fn marks(codes: &[&str]) -> Lab {
    let mut teacher = Lab::open("?preset=three");
    add_files(&mut teacher, codes);
    teacher
}

/// Each file is named after the beginning of its code.
pub(super) fn add_files(teacher: &mut Lab, codes: &[&str]) {
    teacher.send(Msg::Marks(MarksMsg::Unpacking));
    teacher.wait();
    let piece = |text: &&str| Piece::Text {
        place: format!("{}.txt", &text[MARK.len()..][..8]),
        sender: String::new(),
        text: (*text).to_owned(),
    };
    teacher.send(Msg::Marks(MarksMsg::Unpacked(Ok(codes.iter().map(piece).collect()))));
    teacher.wait();
}

#[test]
#[ignore = "slow"]
fn a_link_with_chapters_leads_to_a_marked_class_list() {
    for (link, points) in [("1-3", [4, 5, 6]), ("4-6", [3, 7, 6])] {
        let url = format!("?chapters={link}&ask=number");
        let mut ada = Lab::open(&url);
        follow(&mut ada, true, hands_in);
        assert!(!ada.text("hand-in-works").contains("more question"), "{}", ada.text("hand-in-works"));
        let all_right = code(&mut ada, "Ada");

        // Ben gets the first quiz wrong, and gives up.
        let mut ben = Lab::open(&url);
        follow(&mut ben, true, |lab| on_stage(lab).starts_with("practice"));
        follow(&mut ben, false, |lab| !on_stage(lab).starts_with("practice"));
        ben.open_dialog(Dialog::HandIn);
        assert!(ben.text("hand-in-works").contains(&format!("Answer {} more questions", points[1])));
        let partly = code(&mut ben, "Ben");

        let teacher = marks(&[&all_right, &partly]);
        let table = teacher.text("marks-table");
        let (of_ada, of_ben) = table.split_once("Ben").expect(&table);
        for most in points {
            assert!(of_ada.contains(&format!("{most} of {most}")), "{table}");
        }
        assert_eq!(of_ada.matches("Quiz for chapter").count(), 3, "{table}");
        assert!(!of_ada.contains("0 of"), "{table}");
        assert_eq!(of_ben.matches("0 of").count(), 5, "{table}");
        assert!(of_ada.contains(&format!("{0} / {0}", points.iter().sum::<u32>() + 9)), "{table}");
        assert_eq!(teacher.text("marks-hardest").matches("1 of 2 wrong in “Quiz for chapter").count(), 3);
    }
}

#[test]
#[ignore = "slow"]
fn whatever_can_be_handed_in_can_be_marked() {
    let lessons = course(Entry::all()).into_iter().map(|entry| format!("?lesson={}", entry.name()));
    let examples = scenarios().into_iter().map(|entry| format!("?scenario={}", entry.name()));
    let quizzes = Chapters::ALL.numbers().map(|chapter| format!("?practice=chapter-{chapter}"));
    let mut marked = 0;
    for url in lessons.chain(examples).chain(quizzes).chain(["?practice=2:3-4".into()]) {
        let mut student = Lab::open(&url);
        if url.contains("practice") {
            student.run("#choice-0 Enter");
        }
        student.open_dialog(Dialog::HandIn);
        let code = code(&mut student, "Ada");
        if !code.is_empty() {
            let teacher = marks(&[&code]);
            assert!(teacher.text("marks-table").contains("Ada"), "{url}: {}", teacher.text("marks"));
            marked += 1;
        }
    }
    assert!(marked > 70, "{marked}");
}

#[test]
fn a_hand_in_that_names_its_chapter_by_a_spanish_title_is_marked() {
    let mut teacher = marks(&[EARLIER_HAND_INS.lines().nth(4).unwrap()]);
    // A teacher's own text can have this title, too.
    assert!(teacher.has("marks-question"));
    teacher.send(Msg::Marks(MarksMsg::Count(0)));
    teacher.wait();
    assert!(teacher.text("marks-table").contains(" of 7"), "{}", teacher.text("marks"));
}

#[test]
fn answers_that_are_stored_under_a_title_count_for_the_chapter() {
    Lab::open("?preset=three");
    let answers = vec![Answer::choice(1), Answer::choice(0), Answer::Nothing];
    let work = Work { of: "变更成员".into(), answers, ..Work::default() };
    Merged::<Works>::stored().change(|works| works.note(work.clone()));
    let mut lab = Lab::in_tab(1, "?chapters=4&ask=name");
    lab.open_dialog(Dialog::HandIn);
    lab.send(Msg::HandIn(HandInMsg::Everything(true)));
    let works = read(&code(&mut lab, "Ada")).remove(0).unwrap().works;
    assert_eq!(works[0], Work { of: "chapter-4".into(), ..work });
    assert_eq!(works.len(), 2, "the story and its quiz");
}

#[test]
fn a_question_of_a_chapter_waits_for_an_answer_only_in_homework() {
    for (url, place) in [
        ("?scenario=chapter-5", 3),
        ("?scenario=chapter-5&ask=number", 2),
        ("?chapters=5&ask=name", 2),
        ("?chapters=5", 3),
    ] {
        let mut lab = Lab::open(url);
        lab.run("n n n");
        assert_eq!(lab.session().lesson().unwrap().place, place, "{url}");
    }
}

#[test]
fn homework_continues_at_the_first_question_without_an_answer() {
    let mut reader = Lab::open("?scenario=chapter-4");
    reader.send(Msg::Act(Action::Lesson(LessonStep::To(12))));
    reader.wait();
    let mut student = Lab::in_tab(1, "?chapters=4-6&ask=number");
    assert!(student.session().needs_choice() || student.session().reader_state() == ReaderState::Question);
    assert_eq!(student.session().lesson().unwrap().place, 3);
    answer(&mut student, true);
    student.run("Enter reload");
    assert_eq!(browser::place(), "?scenario=chapter-4&chapters=4-6&ask=number");
    student.open_dialog(Dialog::HandIn);
    assert!(student.text("hand-in-works").contains("Change members Answer 2 more questions"));
    student.run("#hand-in-open-practice-chapter-6");
    assert_eq!(on_stage(&student), "practice-chapter-6");
}

#[test]
fn a_wrong_answer_leads_to_the_step_that_teaches_it_and_back() {
    let mut lab = Lab::open("?practice=chapter-5&chapters=5&ask=name");
    answer(&mut lab, true);
    lab.run("Enter");
    assert!(!lab.has("review"));
    lab.run("Enter");
    answer(&mut lab, false);
    let question = lab.app.page.activity().question().unwrap();
    let (_, step) = question.teaching_step().unwrap();
    lab.run("Enter #review");
    assert_eq!((on_stage(&lab).as_str(), lab.session().lesson().unwrap().place + 1), ("chapter-5", step));
    lab.run("#lesson-return");
    assert_eq!(lab.text("quiz"), "Question 2 of 3 in your quiz.");
    lab.run("Enter");
    assert_eq!(lab.text("quiz"), "Question 3 of 3 in your quiz.");
}

#[test]
fn learn_leads_back_to_a_quiz_that_a_teacher_has_set() {
    for (questions, away) in [(3, "#sandbox-button"), (4, "#lessons-button #practise"), (5, "#lesson-close")]
    {
        let mut lab = Lab::open(&format!("?practice={questions}"));
        follow(&mut lab, true, |lab| lab.app.page.activity().question().unwrap().in_quiz == Some(1));
        let question = lab.app.page.activity().question().cloned();
        lab.run(&format!("{away} #lessons-button #homework-0"));
        assert_eq!(lab.app.page.activity().question().cloned(), question, "{away}");
        follow(&mut lab, true, |lab| lab.app.practice.work().unwrap().practised.len() == 2);
    }
}

/// The names of the works in the code of the open dialog.
fn handed_in(lab: &mut Lab) -> Vec<String> {
    read(&code(lab, "Ada")).remove(0).unwrap().works.into_iter().map(|work| work.of).collect()
}

const FOURTH: [&str; 2] = ["chapter-4", "practice-chapter-4"];

#[test]
fn hand_in_gives_the_homework_until_the_student_chooses_something_else() {
    let mut lab = Lab::open("?chapters=4&ask=number");
    follow(&mut lab, true, hands_in);
    lab.run("Escape #lessons-button #continue");
    assert_eq!(on_stage(&lab), "chapter-5");
    lab.run("#header-hand-in");
    assert_eq!(handed_in(&mut lab), FOURTH);
    lab.run("#hand-in-instead");
    assert_eq!(handed_in(&mut lab), ["chapter-5", "practice-chapter-5"]);
    lab.run("#hand-in-save Escape #header-hand-in");
    assert_eq!(handed_in(&mut lab), FOURTH);

    let mut next_day = Lab::in_tab(1, "?preset=three");
    next_day.run("#lessons-button");
    assert!(next_day.text("homework").contains("Chapter 4"));
    next_day.run("#homework-hand-in-0");
    assert!(next_day.has("hand-in-id"));
    next_day.run("#hand-in-save Escape");
    assert!(!next_day.has("homework"));
    let mut later = Lab::in_tab(2, "?preset=three");
    later.open_dialog(Dialog::HandIn);
    assert_eq!(handed_in(&mut later), FOURTH);
}

#[test]
fn each_tab_hands_in_the_homework_of_its_link() {
    let mut first = Lab::open("?lesson=02-leader-election&ask=mail");
    first.run("#lessons-button #lesson-chapter-1");
    assert_eq!(browser::place(), "?scenario=chapter-1", "this URL is no link to other homework");
    first.run("reload #header-hand-in");
    assert_eq!(handed_in(&mut first), ["02-leader-election"]);
    assert!(first.has("hand-in-id") && first.has("hand-in-unfinished"));

    let mut second = Lab::in_tab(1, "?chapters=4&ask=name");
    second.run("#header-hand-in");
    assert_eq!(handed_in(&mut second), FOURTH);
    second.run("Escape #lessons-button #homework-1 #header-hand-in");
    assert_eq!(handed_in(&mut second), ["02-leader-election"]);
    second.run("Escape #lessons-button #homework-remove-0");
    assert!(second.text("homework").contains("Chapter 4") && !second.has("homework-1"));
}

#[test]
fn a_new_answer_makes_homework_due_again() {
    let mut lab = Lab::open("?chapters=4&ask=name");
    lab.run("#header-hand-in");
    code(&mut lab, "Ada");
    lab.run("#hand-in-save Escape #lessons-button");
    for _ in 0..2 {
        assert!(
            lab.has("homework"),
            "a code without answers does not count, and neither does an outdated one"
        );
        lab.run("#homework-hand-in-0 Escape #continue");
        let before = lab.app.hand_in.works().to_vec();
        follow(&mut lab, true, |lab| lab.app.hand_in.works() != before);
        lab.run("#lessons-button #homework-hand-in-0 #hand-in-save Escape");
        assert!(!lab.has("homework"));
        lab.run("#continue");
        let before = lab.app.hand_in.works().to_vec();
        follow(&mut lab, true, |lab| lab.app.hand_in.works() != before);
        lab.run("#lessons-button");
    }
}

#[test]
fn a_part_of_other_homework_is_handed_in_with_the_rest_of_it() {
    let both = ["chapter-3", "practice-chapter-3", "chapter-4", "practice-chapter-4"];
    Lab::open("?chapters=3-4&ask=name");
    let mut linked = Lab::in_tab(1, "?lesson=02-leader-election&ask=name");
    linked.run("#lessons-button #lesson-chapter-4 #header-hand-in #hand-in-instead");
    assert_eq!(handed_in(&mut linked), both);
    let mut plain = Lab::in_tab(2, "?scenario=chapter-4");
    plain.run("#header-hand-in");
    assert_eq!(handed_in(&mut plain), both);
}

#[test]
fn learn_opens_the_game_that_the_link_has_set() {
    Lab::open("?lesson=level-2-whose-log&seed=4711&ask=name");
    let mut later = Lab::in_tab(1, "?preset=three");
    later.run("#lessons-button #homework-0");
    assert_eq!(later.session().seed(), 4711);
}

#[test]
fn the_same_task_in_another_cluster_is_other_work() {
    let name = |nodes: u32| {
        let task = "task \"Stop it.\"\nallow crash\ngoal \"It stops\" when c1 cannot commit for 1s";
        let text = format!("recraft scenario 1\nnodes {nodes}\nuntil everything is settled\n{task}\n");
        Lab::with_scenario(&text).app.page.name_in_hand_ins().unwrap()
    };
    assert!(name(5) == name(5) && name(5) != name(7));
}

/// The table of marks for a student who has answered the first question of `had`, if the teacher marks with `file`.
fn marked_with(had: &str, file: &str) -> String {
    let mut student = Lab::with_scenario(had);
    follow(&mut student, true, |lab| !lab.app.hand_in.works().is_empty());
    student.open_dialog(Dialog::HandIn);
    let mut teacher = marks(&[&code(&mut student, "Ada")]);
    let file = Piece::Text { place: "mine.scenario".into(), sender: String::new(), text: file.into() };
    teacher.send(Msg::Marks(MarksMsg::Own(Ok(vec![file]))));
    teacher.wait();
    teacher.text("marks-table")
}

#[test]
fn a_lesson_without_a_title_is_known_by_its_questions() {
    let text = "recraft scenario 1\nnodes 3\nask \"How many?\" choices \"one\" | \"two\" answer \"two\"\n";
    let table = marked_with(text, text);
    assert!(table.contains("1 / 1") && table.contains("counts as “mine”"), "{table}");
    for other in [text.replace("many", "few"), text.replace("ask", "crash n1\nask")] {
        assert!(marked_with(text, &other).contains("Not counted"), "{other}");
    }
    // The link has no solution, and the file can have other captions.
    let task = format!("{text}task \"Crash n1.\"\nallow crash\ngoal \"Down\" when n1 is down\n");
    let file = format!("{task}solution\ncrash n1\nafter 1s\n").replace("\nask", "\nsay \"Look.\"\nask");
    let table = marked_with(&task, &file);
    assert!(table.contains("1 / 2") && !table.contains("other questions"), "{table}");
}

#[test]
fn a_changed_level_gets_a_remark() {
    let level = include_str!("../../../crates/apps/cli/tests/saved/own-level.scenario");
    let same = marked_with(level, level);
    assert!(same.contains("1 / 6") && !same.contains("other questions"), "{same}");
    assert!(marked_with(level, &level.replace("seed 5", "seed 1")).contains("other questions"));
}

#[test]
fn two_texts_with_one_title_have_their_own_first_answers() {
    let text = |caption: &str, right: &str| {
        format!(
            "recraft scenario 1\ntitle \"My lesson\"\nnodes 3\n\
             ask \"How many?\" choices \"one\" | \"two\" answer \"{right}\"\nsay \"{caption}\"\n"
        )
    };
    Lab::open("?practice=3");
    let mut codes = Vec::new();
    for (tab, (caption, right, choice)) in (1..).zip([("A", "one", 0), ("A", "two", 1), ("B", "one", 0)]) {
        let mut lab = Lab::in_tab(tab, "?preset=three");
        lab.open_text(&text(caption, right));
        // The third text only has another caption than the first.
        answer(&mut lab, tab < 3);
        lab.run("Enter");
        lab.open_dialog(Dialog::HandIn);
        codes.push(code(&mut lab, "Ada"));
        let works = read(&codes[tab - 1]).remove(0).unwrap().works;
        assert_eq!(
            works,
            [Work { of: "My lesson".into(), answers: vec![Answer::choice(choice)], ..Work::default() }]
        );
    }
    for (code, is_other) in codes.iter().zip([false, true, false]) {
        let mut teacher = marks(&[code]);
        let file =
            Piece::Text { place: "mine.scenario".into(), sender: String::new(), text: text("A", "one") };
        teacher.send(Msg::Marks(MarksMsg::Own(Ok(vec![file]))));
        teacher.run("wait #marks-csv");
        assert_eq!(teacher.text("marks-table").contains("other questions or answers"), is_other);
    }
}

#[test]
fn the_next_student_begins_at_the_first_step_of_the_homework() {
    let mut lab = Lab::open("?chapters=4&ask=number");
    follow(&mut lab, true, hands_in);
    lab.run("#hand-in-not-you #hand-in-afresh reload");
    assert_eq!((on_stage(&lab).as_str(), lab.session().lesson().unwrap().place), ("chapter-4", 0));
}

#[test]
fn typing_over_the_name_of_another_student_warns_the_student_and_the_teacher() {
    let mut lab = Lab::open("?chapters=4&ask=number");
    follow(&mut lab, true, |lab| !lab.app.hand_in.works().is_empty());
    lab.run("#header-hand-in");
    code(&mut lab, "Ivy");
    lab.run("#hand-in-save");
    code(&mut lab, "Ivy Box");
    assert!(lab.has("hand-in-earlier"), "the number is another one, too");
    lab.send(Msg::HandIn(HandInMsg::Id("Ivy".into())));
    assert!(!lab.has("hand-in-earlier"), "she has only completed her name");
    lab.send(Msg::HandIn(HandInMsg::Name("Jon".into())));
    assert!(lab.has("hand-in-earlier"), "Jon has left her number in its field");
    let of_jon = code(&mut lab, "Jon");
    assert!(lab.has("hand-in-earlier"));
    assert_eq!(lab.text("hand-in-not-you"), "Not Ivy?");
    lab.run("#hand-in-not-you #hand-in-afresh reload #header-hand-in");
    code(&mut lab, "Jon");
    assert!(!lab.has("hand-in-earlier"));
    assert!(marks(&[&of_jon]).text("marks-table").contains("under another name"));
}

#[test]
fn without_numbers_only_a_longer_form_of_a_name_is_the_same_student() {
    let mut lab = Lab::open("?chapters=4&ask=name");
    follow(&mut lab, true, |lab| !lab.app.hand_in.works().is_empty());
    lab.run("#header-hand-in");
    code(&mut lab, "Wei Li");
    lab.run("#hand-in-save");
    for (name, warns) in [("li, wei", false), ("Wei Ming Li", false), ("Wei Liu", true), ("Lisa Weiss", true)]
    {
        code(&mut lab, name);
        assert_eq!(lab.has("hand-in-earlier"), warns, "{name}");
    }
}

#[test]
fn continue_leads_to_the_quiz_of_a_finished_story() {
    let mut lab = Lab::open("?scenario=chapter-4");
    follow(&mut lab, true, |lab| lab.has("ending"));
    let mut later = Lab::in_tab(1, "?preset=three");
    later.run("#lessons-button #continue");
    assert_eq!(on_stage(&later), "practice-chapter-4");
    follow(&mut later, true, |lab| on_stage(lab) == "chapter-5");
}

#[test]
fn a_finished_quiz_is_reviewed_with_its_answers() {
    let mut lab = Lab::open("?practice=chapter-1");
    for is_right in [true, false, true] {
        answer(&mut lab, is_right);
        lab.run("Enter Enter");
    }
    let answers = lab.app.hand_in.works().to_vec();
    lab.run("#lessons-button #quiz-1");
    for (number, is_right) in (1..).zip([true, false, true]) {
        assert_eq!(lab.app.page.activity().question().unwrap().in_quiz, Some(number - 1));
        assert!(lab.text("quiz").contains("Right answers: 2 of 3."), "{}", lab.text("quiz"));
        lab.assert_says(if is_right { "Correct: " } else { "Your answer: " });
        assert_eq!(lab.has("review"), !is_right);
        lab.run("reload Enter");
    }
    assert!(lab.app.page.activity().question().is_none());
    assert_eq!(lab.app.hand_in.works(), answers);
}

#[test]
fn teach_says_why_it_has_no_link() {
    let mut lab = Lab::open("?preset=three");
    lab.open_dialog(Dialog::Teach);
    for chapter in &Chapter::ALL[..3] {
        assert!(!lab.has("teachers-no-link"));
        lab.send(Msg::Teachers(TeachersMsg::Chapter(*chapter)));
    }
    assert!(lab.text("teachers-no-link").contains("Tick at least one chapter"));
}

#[test]
fn the_epoch_scene_leads_to_its_line_of_the_rulebook_and_back() {
    let mut lab = Lab::open("?scenario=chapter-5&step=17");
    lab.run("#see-rule");
    assert_eq!(browser::place(), "?rules=epoch-votes");
    lab.run("#run-switch #lesson-return");
    assert_eq!((on_stage(&lab).as_str(), lab.session().lesson().unwrap().place), ("chapter-5", 16));
}

#[test]
fn a_link_with_a_chapter_that_does_not_exist_says_which_ones_do() {
    Lab::open("?chapters=5-7").assert_says("the chapters must be numbers from 1 to 6");
}
