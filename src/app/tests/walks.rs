//! Long walks through the course, as a reader makes them. The soak tests repeat them in a browser, for focus and layout.

use recraft_scenario::library::Entry;
use recraft_session::ReaderState;

use super::lab::Lab;
use crate::browser;
use crate::features::lessons::card::pages;
use crate::msg::Dialog;

/// The texts of all steps of a story, as the page shows them.
fn captions(story: &str) -> Vec<String> {
    let entry = Entry::all().into_iter().find(|entry| entry.name() == story).expect(story);
    let beats = entry.lesson().script.beats.iter();
    beats.map(|beat| beat.pieces().iter().map(|piece| piece.text).collect()).collect()
}

#[track_caller]
fn assert_caption(lab: &Lab, words: &str) {
    let caption = lab.text("lesson-says");
    assert!(caption.contains(words), "“{words}” is not in the caption: {caption}");
}

/// Presses the main button until the end of the chapter. A reader who is a node tries one answer after the other.
fn go_to_ending(lab: &mut Lab) {
    let mut decision = 0;
    for _ in 0..200 {
        if lab.app.shown_ending().is_some() {
            return;
        }
        if matches!(lab.session().reader_state(), ReaderState::Turn { .. }) {
            decision = if lab.give(&format!("#choice-{decision}")) { decision + 1 } else { 0 };
            lab.wait();
        } else {
            lab.run("#lesson-next");
        }
    }
    panic!("the chapter does not end: {}", lab.page_text());
}

#[test]
#[ignore = "slow"]
fn the_main_button_leads_from_the_first_screen_to_the_finale() {
    /// What each ending says to a reader who has watched the solution.
    const ENDINGS: [&str; 6] = [
        "This is how it breaks.",
        "This is how an apple gets lost.",
        "This is how a read goes wrong.",
        "This is how it breaks.",
        "This is how a split breaks.",
        "This is how a merge stops.",
    ];
    let mut lab = Lab::open("");
    lab.run("#start");
    for (chapter, ending) in (1..).zip(ENDINGS) {
        go_to_ending(&mut lab);
        assert_eq!(lab.text("chapter-done"), format!("Chapter {chapter} is done"));
        assert!(lab.text("ending").contains(ending), "chapter {chapter}: {}", lab.text("ending"));
        lab.run("#lesson-next");
        if chapter == 4 {
            assert!(lab.controls().contains_key("methods"));
            lab.run("#lesson-next");
        }
        for number in 1..=3 {
            assert_eq!(lab.text("quiz"), format!("Question {number} of 3 in your quiz."));
            lab.run("#choice-0 #lesson-next #lesson-next");
        }
    }
    lab.assert_says("With all the rules on, can you break it?");
    assert_eq!(lab.text("lesson-next"), "Try it in the Sandbox");
    lab.run("#want-more");
    assert_eq!(lab.text("map-done"), "6 of 6 chapters done");
    lab.run("#practise-6");
    assert!(browser::query().contains("practice=15-"), "{}", browser::query());
}

#[test]
fn the_story_of_raft_can_be_read_to_its_end() {
    let mut lab = Lab::open("?preset=three");
    lab.open_dialog(Dialog::Course);
    lab.run("#lesson-raft-in-five-minutes");
    for caption in captions("raft-in-five-minutes") {
        assert_caption(&lab, &caption);
        lab.run("#lesson-next");
    }
    assert!(lab.session().lesson().unwrap().is_over());
}

#[test]
fn the_story_of_a_split_leads_through_its_side_roads_to_the_sandbox() {
    const BUTTONS: [&str; 17] = [
        "Add clients",
        "Show me",
        "Return to the story",
        "Try it",
        "Show me",
        "Go back, and do it right",
        "Next",
        "Show me",
        "Show me",
        "Show me",
        "Show me",
        "Show me",
        "Return to the story",
        "Next",
        "Show me",
        "Show me",
        "Next",
    ];
    let mut story = captions("watch-a-split");
    story.splice(4..4, captions("why-an-epoch"));
    story.splice(2..2, captions("why-a-split-is-hard").split_off(1));
    story.splice(1..1, captions("why-a-leader-is-busy").split_off(1));
    assert_eq!(story.len(), BUTTONS.len());

    let mut lab = Lab::open("?scenario=watch-a-split");
    for (page, (caption, button)) in story.iter().zip(BUTTONS).enumerate() {
        assert_caption(&lab, caption);
        assert_eq!(pages(&lab.session().lesson().unwrap()), (page, BUTTONS.len()));
        assert_eq!(lab.text("lesson-next"), button);
        lab.run("n");
        // At a challenge, the first press shows the solution.
        if lab.controls().contains_key("move-undo") {
            lab.run("n");
        }
    }
    lab.assert_says("What you know now");
    lab.run("#try-it");
    assert!(lab.controls().contains_key("offer-merge"));
}

#[test]
fn the_reader_fails_at_the_and_and_then_gets_two_apples() {
    let mut lab = Lab::open("?scenario=watch-a-split&step=4");
    lab.run("#move-hint");
    assert!(lab.text("hint").contains("The side of n1 needs two nodes of its half."));
    lab.run("#move-n1! #move-n2");
    lab.assert_says("n6 has four votes of six, but it fails at the AND.");
    assert!(lab.text("hint").contains("The side of n1"), "a correct cut brings no new hint");
    lab.run("#move-hint");
    lab.assert_says("A press switches it.");
    lab.run("#move-and");
    lab.assert_says("So in a split, a new leader needs a majority of each half.");
    assert_eq!(lab.text("lesson-next"), "Continue");
    assert!(!lab.controls().contains_key("verdict"), "the checks have words that the reader does not know");
    lab.run("#lesson-next");
    assert_caption(&lab, &captions("why-an-epoch")[0]);
}

#[test]
fn a_merge_outlasts_one_crash_and_a_manager_does_not() {
    let mut lab = Lab::open("?scenario=watch-a-merge&step=2");
    lab.run("#move-n4");
    lab.assert_says("They have merged anyway");
    lab.run("#move-n5! #move-n6");
    lab.assert_says("After two crashes in the same cluster");
    lab.run("#lesson-next");
    let manager = captions("why-no-manager");
    assert_caption(&lab, &manager[1]);
    lab.run("#move-manager");
    assert_caption(&lab, &manager[2]);
    assert_eq!(lab.text("outline-manager"), "The manager is down");
}

/// Opens the figure of the essay that has this title.
fn figure_of_essay(title: &str) -> Lab {
    let essay = include_str!("../../../docs/how-a-cluster-splits.md");
    let (_, rest) = essay.split_once(&format!("title=\"{title}\"\n")).expect(title);
    Lab::with_scenario(rest.split_once("-->").expect("the end of the figure").0)
}

#[test]
fn in_the_essay_the_same_cut_breaks_the_apple_only_without_the_and() {
    let mut lab = figure_of_essay("Any four votes elect a leader");
    lab.run("#move-n4");
    lab.assert_says("Still one apple.");
    lab.run("#move-undo #move-n1! #move-n3");
    lab.assert_says("Both sides own the apple.");

    let mut lab = figure_of_essay("A leader needs votes from both halves");
    lab.run("#move-n1! #move-n3");
    lab.assert_says("four votes of six, but it fails");
    lab.run("#move-and");
    lab.assert_says("That is why both halves must agree.");
}
