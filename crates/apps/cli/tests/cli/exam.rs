//! `recraft exam`: the variants, the key, and replaced questions.

use crate::{err, out, recraft};

/// The texts between these two marks.
fn between<'a>(text: &'a str, begin: &str, end: &str) -> Vec<&'a str> {
    text.split(begin).skip(1).filter_map(|rest| rest.split(end).next()).collect()
}

#[test]
fn an_exam_has_other_questions_in_each_variant_and_one_key_for_each() {
    let exam = |more: &[&str]| {
        let arguments = ["exam", "--questions", "2", "--variants", "2", "--kinds", "03-winner", "08-repair"];
        out(&recraft(&[&arguments[..], more].concat()))
    };
    let page = exam(&["--lab", "https://lab.example/"]);
    let pictures = between(&page, "<img src=\"", "\"");
    assert_eq!(pictures.len(), 4);
    assert_ne!(pictures[0], pictures[2], "both variants ask about the same run");
    let keys = between(&page, "<section class=\"key\"", "</section>");
    assert_eq!(keys.iter().map(|key| key.matches("<li><b>").count()).collect::<Vec<_>>(), [2, 2]);
    assert_eq!(page.matches("https://lab.example/#").count(), 4, "each question has a link");
    assert_eq!(exam(&[]), exam(&[]), "the same seed makes the same exam");
    let replaced = exam(&["--replace", "B1"]);
    let others = between(&replaced, "<img src=\"", "\"");
    let same: Vec<bool> = pictures.iter().zip(&others).map(|(one, other)| one == other).collect();
    assert_eq!(same, [true, true, false, true]);
}

#[test]
fn wrong_names_get_an_answer_that_helps() {
    let wrong = |arguments: &[&str]| {
        let output = recraft(arguments);
        assert_eq!(output.status.code(), Some(2));
        err(&output)
    };
    assert!(wrong(&["exam", "--kinds", "winner"]).contains("03-winner"));
    assert!(wrong(&["exam", "--replace", "Z9"]).contains("from A1 to D10"));
}

#[test]
fn an_exam_can_ask_only_about_raft_and_has_a_field_for_the_student_number() {
    let exam =
        |more: &[&str]| out(&recraft(&[&["exam", "--variants", "1", "--questions", "17"], more].concat()));
    let (all, raft) = (exam(&[]), exam(&["--only-raft"]));
    for word in ["ReCraft", "Joint consensus", "merge"] {
        let has = |page: &str| {
            between(page, "<h1>", "</h1>")
                .iter()
                .chain(&between(page, "</h2><p>", "</p>"))
                .any(|text| text.contains(word))
        };
        assert!(has(&all) && !has(&raft), "{word}");
    }
    let legend = |page: &str| between(page, "<dd>", "</dd>").concat();
    assert!(legend(&raft).contains("A grey block is a snapshot."), "{}", legend(&raft));
    for word in ["merge", "split", "epoch", "C_joint"] {
        assert!(!legend(&raft).contains(word), "{word}");
    }
    for word in ["Click", "Press", "selected"] {
        assert!(!legend(&all).contains(word) && !legend(&raft).contains(word), "{word}");
    }
    assert_eq!(raft.matches("Student number: <span>").count(), 2, "on the variant, and on its sheet");
}
