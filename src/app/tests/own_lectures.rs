//! A teacher's lectures are safe, the URL names their slides, and a student's homework counts after them.

use crate::browser;
use crate::features::lecture::list::ITEMS_MAX;
use crate::keep::{self, TypedText};
use crate::msg::{Dialog, LectureMsg, LessonsMsg, Msg};

use super::lab::Lab;

const SANDBOX: &str = "?preset=three";
const HOMEWORK: &str = "?lesson=02-leader-election";

fn type_text(lab: &mut Lab, text: &str) {
    lab.send(Msg::Lecture(LectureMsg::Type(text.into())));
}

fn writing(text: &str) -> Lab {
    let mut lab = Lab::open(SANDBOX);
    lab.open_dialog(Dialog::Lecture);
    type_text(&mut lab, text);
    lab
}

fn titles(lab: &Lab) -> String {
    lab.app.lectures.items().iter().map(|item| item.title.as_str()).collect::<Vec<_>>().join(", ")
}

/// The titles of the slides of each lecture that this tab lists.
fn lectures_of(lab: &mut Lab) -> Vec<String> {
    lab.open_dialog(Dialog::Lecture);
    lab.run("#lecture-of-raft");
    let mut lectures = Vec::new();
    while lab.give(&format!("#lecture-own-{}", lectures.len())) {
        lectures.push(titles(lab));
    }
    lectures
}

fn stored_lectures() -> Vec<String> {
    lectures_of(&mut Lab::in_tab(9, SANDBOX))
}

fn step(lab: &Lab) -> usize {
    lab.session().lesson().unwrap().place + 1
}

#[test]
fn looking_at_a_lecture_changes_none() {
    writing("# Mine").run("#lecture-of-raft Escape m");
    let mut lab = Lab::in_tab(0, "?lecture=raft");
    let ready = titles(&lab);
    lab.run("Escape m p");
    assert_eq!(titles(&lab), ready);
    assert_eq!(stored_lectures(), ["Mine, Three nodes, Five nodes"]);
}

#[test]
fn a_change_of_a_ready_lecture_makes_a_copy() {
    let mut lab = writing("# Mine");
    lab.run("#lecture-of-raft #moment-remove-1");
    assert_eq!(stored_lectures(), ["Mine".into(), titles(&lab)]);
}

#[test]
fn neither_the_same_title_nor_typing_over_replaces_a_lecture() {
    let mut lab = writing("# Week\n# A");
    for _ in 0..2 {
        lab.send(Msg::Lecture(LectureMsg::Open(Some("# Week\n# From a file".into()))));
    }
    assert_eq!(lab.text("lecture-open"), "Week (2)");
    type_text(&mut lab, "# C");
    assert_eq!(stored_lectures(), ["Week, A", "Week, From a file", "C"]);
}

#[test]
fn each_removal_can_be_undone_also_in_a_later_visit() {
    let removals = "#moment-remove-1 #moment-remove-0 #lecture-remove";
    let mut lab = writing("# A\n# B\n# C");
    lab.run(removals);
    assert_eq!(titles(&lab), "");
    lab.run("#lecture-put-back Undo #lecture-put-back Undo");
    assert_eq!(titles(&lab), "A, B, C");
    lab.run(removals);
    let mut lab = Lab::in_tab(1, SANDBOX);
    lab.open_dialog(Dialog::Lecture);
    lab.run("#lecture-restore-0 #lecture-restore-0 #lecture-restore-0");
    assert_eq!(titles(&lab), "A, B, C");
}

#[test]
fn removed_slides_are_deleted_only_after_a_confirmation() {
    let mut lab = writing("# A\n# B");
    lab.run("#moment-remove-0 #lecture-delete #lecture-keep #lecture-delete Undo");
    assert_eq!(titles(&lab), "A, B");
    lab.run("#moment-remove-0 #lecture-delete #lecture-confirm-deletion Undo");
    assert_eq!(lab.text("lecture-removed"), "");
    assert_eq!(stored_lectures(), ["B"]);
}

#[test]
fn the_undo_key_ignores_the_removals_of_an_earlier_visit() {
    let mut lab = writing("# A\n# B");
    lab.run("#moment-remove-0 reload");
    lab.open_dialog(Dialog::Lecture);
    lab.run("Undo");
    assert_eq!(titles(&lab), "B");
}

#[test]
fn two_tabs_add_to_one_lecture() {
    let mut first = Lab::open(HOMEWORK);
    first.run("m");
    Lab::in_tab(1, SANDBOX).run("m");
    keep::use_tab(0);
    first.run("n m");
    first.send(Msg::Start { preset: Default::default(), seed: None });
    first.run("m");
    assert!(first.app.lectures.items()[0].address().unwrap().ends_with("last=2"));
    assert!(titles(&first).ends_with(", Three nodes, Five nodes"));
    assert_eq!(stored_lectures(), [titles(&first)]);
}

#[test]
fn a_tab_follows_the_other_one_or_keeps_both_versions() {
    let mut first = writing("# A");
    let mut second = Lab::in_tab(1, SANDBOX);
    second.open_dialog(Dialog::Lecture);
    type_text(&mut second, "# AB");
    first.send(Msg::OtherTab);
    assert_eq!(titles(&first), "AB");
    type_text(&mut second, "# ABC");
    type_text(&mut first, "# ABD");
    assert_eq!(stored_lectures(), ["ABC", "ABD"]);
}

#[test]
fn a_full_storage_is_reported_and_loses_nothing_when_it_has_room_again() {
    let mut first = writing("# A");
    keep::make_full(true);
    type_text(&mut first, "# AB");
    assert!(first.text("lecture").contains("Your changes are not saved"));
    keep::make_full(false);
    Lab::in_tab(1, SANDBOX).run("m");
    first.send(Msg::OtherTab);
    first.run("#moment-down-0");
    assert!(!first.text("lecture").contains("Your changes are not saved"));
    assert_eq!(stored_lectures(), ["Three nodes, A", "AB"]);
}

#[test]
fn the_texts_of_the_earlier_editor_become_lectures_once() {
    let mut lab = Lab::open(SANDBOX);
    let mut typed = TypedText::open(keep::LECTURE_TEXT, String::new());
    typed.set("# Earlier".into());
    typed.replace("# Latest".into());
    keep::make_full(true);
    assert_eq!(stored_lectures(), ["Earlier", "Latest"]);
    keep::make_full(false);
    keep::use_tab(0);
    lab.open_dialog(Dialog::Lecture);
    type_text(&mut lab, "# Latest!");
    lab.run("reload");
    assert_eq!(lectures_of(&mut lab), ["Earlier", "Latest!"]);
}

#[test]
fn back_and_forward_step_through_the_slides() {
    let mut lab = Lab::with_lecture(&format!("# A\n{HOMEWORK}&last=2\n# C\n?preset=five"));
    lab.run("PageDown PageDown PageDown PageDown");
    for (input, number) in
        [("reload", 4), ("back", 3), ("back", 2), ("back", 1), ("forward", 2), ("reload", 2)]
    {
        lab.run(input);
        assert_eq!(browser::place(), format!("?lecture=my-7&slide={number}"));
        assert!(lab.text("lecture-list").starts_with(&format!("{number} of 4")));
        assert_eq!(lab.text("lecture-sheet"), ["A", "", "C", ""][number - 1]);
    }
    assert_eq!(step(&lab), 2);
    lab.run("back back");
    assert_eq!(browser::place(), SANDBOX);
    assert!(!lab.app.page.places.presenting && lab.app.counts());
    lab.run("forward forward forward");
    assert_eq!(lab.text("lecture-sheet"), "C");
    lab.run("forward Escape #lecture-end reload");
    assert!(lab.app.lectures.presentation.is_none());
}

#[test]
fn a_bookmark_opens_its_slide_or_says_why_not() {
    writing("# A\n# B\n# C");
    assert_eq!(Lab::in_tab(1, "?lecture=my-7&slide=2").text("lecture-sheet"), "B");
    assert!(Lab::in_tab(2, "?lecture=my-7&slide=9").text("lecture-note").contains("no slide 9"));
    assert!(Lab::open("?lecture=my-7").text("notice").contains("another browser"));
    assert!(Lab::open("?theme=dark&slide=3&lecture=raft").text("lecture-list").starts_with("3 of"));
    assert_eq!(browser::place(), "?lecture=raft&slide=3&theme=dark");
}

#[test]
fn a_reload_keeps_the_answer_at_logs() {
    let mut lab = Lab::with_lecture("?last=2#logs=1+2/1/1\n#logs=1+2/2+2/1");
    lab.run("PageDown reload reload");
    assert!(lab.app.stage.answers(&lab.app.page).winners);
    lab.run("PageDown reload");
    assert_eq!(lab.app.start_logs.question(), Some(false));
    lab.run("PageDown reload reload");
    assert_eq!(lab.app.start_logs.question(), Some(true));
}

#[test]
fn no_points_is_visible_exactly_where_it_holds() {
    let expect = |lab: &Lab, counts: bool| {
        assert_eq!(lab.app.is_graded_lesson(), counts);
        assert_eq!(lab.text("no-points").is_empty(), counts);
        // The browser takes the same URL for a reload.
        assert_eq!(browser::place() == HOMEWORK, counts);
    };
    let mut lab = Lab::with_lecture(HOMEWORK);
    for inputs in ["PageDown", "Escape", "reload"] {
        lab.run(inputs);
        expect(&lab, false);
    }
    lab.run("#lecture-for-points");
    expect(&lab, true);
    assert_eq!(step(&lab), 1);
    lab.run("back");
    expect(&lab, false);
    // Choosing another lecture ends this one, but its lesson stays on the stage.
    lab.run("#lecture-list #lecture-of-raft Escape reload");
    expect(&lab, false);
    lab.send(Msg::Lessons(LessonsMsg::Begin("02-leader-election".into())));
    expect(&lab, true);
}

#[test]
fn the_list_and_the_text_mark_what_a_slide_cannot_show() {
    let mut lab = writing("# A\n![Log](log.png)\n# B\n<!-- S3 →");
    assert!(lab.text("moment-0").contains("cannot show pictures"));
    lab.run("#lecture-as-text");
    assert!(lab.text("lecture-warnings").contains("Slide 2: A comment is not closed."));
}

#[test]
fn a_lesson_of_a_lecture_cannot_be_handed_in() {
    let mut lab = Lab::with_lecture(HOMEWORK);
    lab.run("Escape");
    lab.send(Msg::Open(Some(Dialog::HandIn)));
    assert!(!lab.controls().contains_key("hand-in-name"));
    assert!(lab.text("hand-in-no-points").contains("no points"));
    lab.run("Escape #lecture-for-points");
    lab.send(Msg::Open(Some(Dialog::HandIn)));
    assert!(lab.controls().contains_key("hand-in-name"));
}

#[test]
fn undo_in_the_text_returns_to_the_lecture_that_was_typed_over() {
    let text = "# Week three\n# Elections";
    let mut lab = writing(text);
    for replacement in ["", "# Other", ""] {
        type_text(&mut lab, replacement);
        type_text(&mut lab, text);
    }
    // Delete all, paste, and undo twice.
    for step in ["", "# A pasted text with many words", "", text] {
        type_text(&mut lab, step);
    }
    type_text(&mut lab, &format!("{text}!"));
    assert_eq!(stored_lectures(), ["Week three, Elections!", "Other", "A pasted text with many words"]);
}

#[test]
fn a_later_step_ends_no_slide_of_another_lecture() {
    let mut lab = Lab::open("?lecture=raft");
    let count = lab.app.lectures.items().len();
    lab.send(Msg::Lessons(LessonsMsg::Begin("02-leader-election".into())));
    lab.run("wait m PageDown #lecture-list #lecture-add");
    assert_eq!(lab.app.lectures.items().len(), count + 1, "{}", lab.text("lecture-note"));
}

#[test]
fn a_lecture_above_its_limit_has_a_file_but_no_link() {
    let mut lab = writing(&"# A\n".repeat(ITEMS_MAX));
    lab.wait();
    assert!(lab.text("lecture").contains("With this link"));
    type_text(&mut lab, &"# A\n".repeat(ITEMS_MAX + 1));
    lab.wait();
    assert!(!lab.text("lecture").contains("With this link"));
    assert!(lab.controls().contains_key("lecture-save"));
}

#[test]
fn a_slide_is_named_by_its_words() {
    let mut lab = Lab::with_lecture(&format!("# *Why* [Raft](https://x.example)? ##\n{SANDBOX}\nNo heading"));
    assert!(lab.text("lecture-list").ends_with("Why Raft?"));
    lab.run("#lecture-list #moment-remove-2");
    assert!(lab.text("moment-0").contains("Why Raft?"));
    assert!(lab.text("lecture").contains("“No heading” is removed."));
    lab.run("#moment-remove-0");
    assert!(lab.text("lecture").contains("“Why Raft?” is removed."));
}

#[test]
fn with_a_full_storage_a_reload_presents_the_latest_text() {
    let mut lab = writing("# A\n# B");
    keep::make_local_full();
    type_text(&mut lab, "# A\n# B\n# C");
    lab.run("#moment-2 reload reload");
    assert_eq!(lab.text("lecture-sheet"), "C");
    assert!(lab.app.lectures.prepare_reload());
    assert_eq!(lectures_of(&mut lab), ["A, B, C"]);
}

#[test]
fn the_language_stays_if_the_reload_would_lose_a_lecture() {
    let mut lab = writing("# A");
    keep::make_full(true);
    type_text(&mut lab, "# AB");
    lab.send(Msg::Language("es".into()));
    assert!(lab.text("notice").contains("would lose your lecture"));
    assert_eq!(titles(&lab), "AB");
}

#[test]
fn the_title_of_a_lecture_appears_without_its_markdown() {
    let mut lab = writing("# *Week* [3](https://course.example)");
    assert_eq!([lab.text("lecture-open"), lab.text("lecture-title")], ["Week 3"; 2]);
    lab.run("#lecture-copy");
    assert!(lab.text("lecture-note").contains("“Week 3” has not changed"));
}

#[test]
fn a_change_of_a_lecture_that_another_tab_has_removed_makes_a_new_one() {
    let mut first = writing("# A");
    let mut second = Lab::in_tab(1, SANDBOX);
    second.open_dialog(Dialog::Lecture);
    second.run("#lecture-remove");
    type_text(&mut first, "# AB");
    assert!(first.text("lecture-note").contains("“A” was removed in another tab"));
    assert_eq!(stored_lectures(), ["AB"]);
}

#[test]
fn the_title_of_a_slide_with_a_url_appears_without_its_markdown() {
    for (url, id) in [("#logs=1+2/1/1", "lecture-question"), ("?lesson=none", "lecture-sheet")] {
        let lab = Lab::with_lecture(&format!("[Is *x* in C_joint, C_new or <b>?]({url})"));
        for id in [id, "lecture-list"] {
            assert!(lab.text(id).contains("Is x in C_joint, C_new or <b>?"), "{id}: {}", lab.text(id));
        }
    }
}

#[test]
fn a_second_press_after_an_answer_ends_the_slide_there() {
    let mut lab = Lab::open("?scenario=chapter-6&step=8");
    lab.run("m #choice-0 n m");
    assert_eq!(lab.text("lecture-note"), "Slide 1 of your lecture now ends with this step.");
}

#[test]
fn a_link_to_homework_stays_in_its_sentence_and_gets_a_code() {
    for link in ["?chapters=4-6", "https://example.org/lab/?lesson=catch-up-by-pull&ask=number"] {
        let lab = Lab::with_lecture(&format!("# Homework\n\nSolve [this]({link}) by Friday."));
        assert!(lab.text("lecture-list").starts_with("1 of 1"));
        assert!(lab.text("lecture-sheet").contains("Solve this by Friday."));
        assert!(lab.text("slide-codes").ends_with(&link[link.find('?').unwrap()..]));
    }
}
