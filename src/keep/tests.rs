use std::collections::BTreeSet;

use recraft_protocol::rules::Rule;
use recraft_sim::rng::Rng;

use super::test_storage::{clear, make_full, use_tab};
use super::*;

fn editor_in(tab: usize) -> TypedText {
    use_tab(tab);
    TypedText::open(LESSON_TEXT, "blank".into())
}

fn earlier(editor: &TypedText) -> Vec<&str> {
    editor.earlier().map(String::as_str).collect()
}

#[test]
fn only_a_text_of_the_user_is_kept_when_another_one_replaces_it() {
    let mut editor = editor_in(0);
    editor.replace("a lesson".into());
    assert!(!editor.has_earlier(), "the user has written nothing yet");
    editor.set("a lesson of my own".into());
    editor.replace("the record".into());
    editor.set("the record".into());
    let mut editor = editor_in(0);
    editor.replace("another lesson".into());
    assert_eq!(earlier(&editor), ["a lesson of my own"]);
    editor.bring_back();
    assert_eq!((editor.as_str(), editor.has_earlier()), ("a lesson of my own", false));
    editor.replace("once more".into());
    editor.set("once more!".into());
    editor.bring_back();
    assert_eq!((editor.as_str(), earlier(&editor)), ("a lesson of my own", vec!["once more!"]));
    editor.show("a decision".into());
    assert_eq!(editor_in(0).as_str(), "a lesson of my own");
}

#[test]
fn two_tabs_keep_their_texts_and_offer_only_the_latest_one_of_the_other() {
    let (mut first, mut second) = (editor_in(0), editor_in(1));
    for round in 1..=3 {
        use_tab(1);
        second.set(format!("second {round}"));
        use_tab(0);
        first.set(format!("first {round}"));
    }
    let shown = [0, 1, 2].map(|tab| {
        let editor = editor_in(tab);
        format!("{}, before: {}", editor.as_str(), earlier(&editor).join(" and "))
    });
    assert_eq!(
        shown,
        ["first 3, before: second 3", "second 3, before: first 3", "first 3, before: second 3"]
    );
}

#[test]
fn no_sequence_of_typing_replacing_reloading_and_closing_in_three_tabs_loses_a_text() {
    for seed in 0..300 {
        clear();
        let mut rng = Rng::new(seed);
        let mut tabs = [0, 1, 2];
        let mut editors = tabs.map(editor_in);
        let mut own = BTreeSet::new();
        for step in 3..60 {
            let place = (rng.next_u64() % 3) as usize;
            let editor = &mut editors[place];
            use_tab(tabs[place]);
            match rng.next_u64() % 7 {
                0 | 1 => {
                    own.remove(editor.as_str());
                    editor.set(format!("{} {step}", editor.as_str()));
                    own.insert(editor.as_str().to_owned());
                }
                2 => editor.replace(format!("template {}", step % 3)),
                3 => editor.show("blank".into()),
                4 => editor.bring_back(),
                5 => *editor = editor_in(tabs[place]),
                _ => {
                    tabs[place] = step;
                    *editor = editor_in(step);
                }
            }
        }
        let mut next_visit = editor_in(99);
        for _ in 0..60 {
            own.remove(next_visit.as_str());
            next_visit.bring_back();
        }
        assert!(own.is_empty(), "seed {seed}: {own:?}");
    }
}

#[test]
fn a_full_storage_costs_no_text_of_another_tab_and_none_of_this_page() {
    let mut first = editor_in(0);
    editor_in(1).set("second".into());
    use_tab(0);
    make_full(true);
    first.set("first".into());
    first.replace("blank".into());
    make_full(false);
    let mut third = editor_in(2);
    assert_eq!(third.as_str(), "second");
    third.set("second, continued".into());
    first.refresh();
    assert_eq!(earlier(&first), ["second, continued", "first"]);
}

#[test]
fn only_a_typed_text_that_is_not_stored_calls_for_a_warning() {
    let mut editor = editor_in(0);
    editor.set("stored".to_owned());
    make_full(true);
    editor.replace("an example".to_owned());
    assert!(!has_unstored_work());
    editor.set("an example, and more".to_owned());
    assert!(has_unstored_work());
}

#[test]
fn the_storage_gets_the_latest_texts_that_fit() {
    let texts = ["a".repeat(TEXTS_MAX - 10), "b".repeat(20), "c".into()];
    assert_eq!(those_that_fit(&texts), [&texts[0], "c"]);
}

#[test]
fn a_damaged_value_is_none_and_an_old_one_does_not_stay_in_a_full_storage() {
    let value = ("¿Y si…?".to_owned(), u64::MAX);
    LOGS_FORM.set_value(&value);
    assert_eq!(LOGS_FORM.value(), Some(value.clone()));
    let text = LOGS_FORM.text().unwrap();
    for damaged in ["", "€", &text[..1], &format!("{text}x")] {
        LOGS_FORM.set_text(damaged);
        assert_eq!(LOGS_FORM.value::<(String, u64)>(), None);
    }
    make_full(true);
    LOGS_FORM.set_value(&value);
    assert_eq!(LOGS_FORM.text(), None);
}

#[derive(Debug, Default, PartialEq)]
struct Letters(BTreeSet<char>);

impl Merge for Letters {
    const KEY: MergedKey = WORK;

    fn read(text: &str) -> Self {
        Self(text.chars().collect())
    }

    fn write(&self) -> Option<String> {
        Some(self.0.iter().collect())
    }

    fn merge(&mut self, stored: Self) {
        self.0.extend(stored.0);
    }
}

#[test]
fn an_older_tab_adds_to_what_is_stored_and_brings_nothing_back_that_was_deleted() {
    let (mut older, mut newer) = (Merged::<Letters>::stored(), Merged::<Letters>::stored());
    newer.change(|letters| letters.0.insert('a'));
    make_full(true);
    older.change(|letters| letters.0.insert('b'));
    make_full(false);
    older.change(|letters| letters.0.insert('c'));
    assert_eq!(*Merged::<Letters>::stored(), Letters::read("abc"));

    THEME.set(Some("dark"));
    TypedText::open(rule_text(Rule::Vote), String::new()).set("mine".into());
    forget_student();
    older.change(|letters| letters.0.insert('d'));
    assert_eq!(*Merged::<Letters>::stored(), Letters::default());
    assert_eq!(TypedText::open(rule_text(Rule::Vote), String::new()).as_str(), "");
    assert_eq!(THEME.get().as_deref(), Some("dark"));
}

#[test]
fn another_tab_forgets_the_student_before_but_only_once() {
    let rule = || TypedText::open(rule_text(Rule::Vote), String::new());
    for _ in 0..2 {
        let student = Student::take_tab();
        rule().set("mine".into());
        assert!(!Student::take_tab().has_left() && rule().as_str() == "mine");
        use_tab(1);
        forget_student();
        use_tab(0);
        assert!(student.has_left() && !Student::take_tab().has_left());
        assert_eq!(rule().as_str(), "");
    }
}

#[test]
fn a_text_is_kept_when_the_user_types_over_it() {
    editor_in(0).set("the lesson of the first tab".into());
    let mut editor = editor_in(1);
    editor.set("the lesson of the second tab".into());
    assert!(!editor.has_earlier());
    editor.set("x".into());
    editor.set(String::new());
    assert_eq!(earlier(&editor), ["the lesson of the second tab"]);
}
