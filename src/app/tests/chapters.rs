//! Chapters 5 and 6 on the whole page: their flashbacks, the counter, the finale, and the ways to them.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_session::{Action, Travel};

use super::lab::Lab;
use crate::features::introductions::offered_scenarios;
use crate::features::lessons::card::pages;
use crate::msg::Msg;

/// The step of chapter 5 with its first puzzle.
const PUZZLE: usize = 24;

/// Answers the three questions after a chapter, and goes on.
const QUIZ: &str = "#choice-0 Enter Enter #choice-0 Enter Enter #choice-0 Enter Enter";

fn open(story: &str, step: usize) -> Lab {
    Lab::open(&format!("?scenario={story}&step={step}"))
}

fn step(lab: &Lab) -> usize {
    pages(&lab.session().lesson().unwrap()).0 + 1
}

fn cluster_of_n1(lab: &Lab) -> u32 {
    lab.session().world().server(NodeId(1)).unwrap().node_or_disk().cluster().unwrap().0
}

#[test]
fn a_flashback_shows_its_start_however_the_reader_comes_to_it() {
    let start = open("chapter-5", PUZZLE).session().lesson().unwrap().lesson.script.world_at(PUZZLE - 1);
    for (from, inputs) in [
        (PUZZLE, ""),
        (PUZZLE - 1, "#lesson-next"),
        (PUZZLE + 1, "#lesson-back"),
        (PUZZLE, "reload"),
        (PUZZLE, "#move-n4 #move-undo"),
        (PUZZLE, "#move-run #move-undo"),
        (PUZZLE, "#move-hint"),
        (PUZZLE, "#lessons-button #continue"),
    ] {
        let mut lab = open("chapter-5", from);
        lab.run(inputs);
        assert_eq!(
            (step(&lab), lab.session().world().state_hash()),
            (PUZZLE, start.state_hash()),
            "{inputs}"
        );
        // Nothing has happened yet, so there is nothing to keep or to undo.
        assert!(!lab.session().is_changed(), "{inputs}");
        lab.run("#lesson-back");
        assert_eq!((step(&lab), cluster_of_n1(&lab)), (PUZZLE - 1, 2), "{inputs}");
        assert_eq!(lab.session().history().branches().count(), 1, "{inputs}");
    }
}

#[test]
fn at_the_start_of_a_flashback_play_and_the_timeline_move_through_the_story() {
    let mut lab = Lab::open(&format!("embed?scenario=chapter-5&step={PUZZLE}"));
    lab.send(Msg::Act(Action::Travel(Travel::Start)));
    assert!(step(&lab) == 1 && !lab.session().is_in_attempt());

    let mut lab = open("chapter-5", PUZZLE);
    lab.app.page.session.act(Action::TogglePlay);
    assert_eq!(step(&lab), PUZZLE + 1);

    let mut lab = open("chapter-5", PUZZLE);
    let third = lab.session().lesson().unwrap().lesson.script.beats[2].at;
    lab.app.page.session.reach(third.at_us + 1);
    assert!(step(&lab) == 3 && !lab.session().is_in_attempt());
}

#[test]
fn an_attempt_at_a_flashback_outlasts_a_reload() {
    let mut lab = open("chapter-5", PUZZLE);
    lab.run("#move-n1! #move-n3");
    let won = lab.session().world().state_hash();
    lab.run("reload");
    assert_eq!((lab.text("move-result").as_str(), lab.session().world().state_hash()), ("Solved", won));
}

#[test]
fn with_the_rule_on_each_puzzle_of_the_split_says_why_the_attack_fails() {
    for (step, attack, reason) in [
        (PUZZLE, "#move-n1! #move-n3", "J is not committed"),
        (PUZZLE + 1, "#move-n1! #move-n2", "only one is from the half of n1"),
    ] {
        let mut lab = open("chapter-5", step);
        lab.run(attack);
        assert_eq!(lab.text("try-rule"), "Switch the rule on, and compare.");
        lab.run("#move-rule");
        assert_eq!(lab.text("move-result"), "The attack fails");
        assert!(lab.text("lesson-says").contains(reason), "{}", lab.text("lesson-says"));
    }
}

#[test]
fn the_nodes_that_win_the_second_puzzle_of_the_split_do_not_win_the_first() {
    let mut lab = open("chapter-5", PUZZLE);
    lab.run("#move-n1! #move-n2");
    assert!(
        lab.text("move-result").contains("a running node still knows the plan"),
        "{}",
        lab.text("lesson")
    );
}

#[test]
#[ignore = "slow"]
fn the_counter_runs_only_forward_and_the_caption_stays_while_the_picture_moves() {
    for story in ["chapter-5", "chapter-6"] {
        let mut lab = open(story, 1);
        let mut moved = 0;
        while lab.app.shown_ending().is_none() {
            let (before, caption) = (step(&lab), lab.text("lesson-says"));
            if !lab.give("#lesson-next") {
                // The reader is a node, and waits.
                assert!(lab.give("2"));
            }
            lab.play_frames(1);
            if lab.session().lesson().unwrap().moving {
                assert_eq!((step(&lab), lab.text("lesson-says")), (before, caption));
                moved += 1;
            }
            lab.wait();
            let card = lab.session().lesson().unwrap();
            assert!((before..=before + 1).contains(&(card.place + 1)), "{story}, after step {before}");
        }
        assert!(moved >= 10, "{story}: {moved}");
    }
}

#[test]
fn chapter_4_ends_with_a_comparison_of_the_methods_and_its_quiz_and_leads_on_to_the_split() {
    let mut lab = open("chapter-4", 19);
    lab.run("#lesson-next #lesson-next #lesson-next");
    assert_eq!(lab.text("lesson-next"), "Compare the methods");
    lab.run("#lesson-next");
    assert!(lab.text("methods").contains("4 to 5"));
    lab.run("#lesson-next");
    lab.run(QUIZ);
    assert!(lab.app.page.activity().has_name("chapter-5"));
}

#[test]
fn the_finale_hands_the_merged_cluster_to_the_sandbox() {
    let mut lab = open("chapter-6", 19);
    lab.run("#move-n1 #lesson-next #move-n2! #move-n3 #lesson-next");
    assert!(lab.text("ending-words").contains("You stopped the merge."));
    lab.run("#lesson-next");
    lab.run(QUIZ);
    assert!(lab.text("ending-words").contains("With all the rules on, can you break it?"));
    lab.run("#lesson-next!");

    let world = lab.session().world();
    let merged = world.cluster(ClusterId(4)).unwrap();
    assert!(lab.app.page.is_sandbox() && lab.session().playback().is_playing());
    assert!(merged.leader.is_some() && merged.configuration.members == world.everyone());
    assert!(world.servers().all(recraft_sim::server::Server::is_up));
    assert!(world.settings().mistakes.is_empty() && !world.is_held() && world.partition().is_none());
}

#[test]
fn a_friends_link_to_the_last_puzzle_leads_to_the_path_and_not_to_the_finale() {
    let mut lab = open("chapter-6", 20);
    lab.run("#move-n5! #move-n6 #lesson-next");
    assert_eq!(lab.text("lesson-next"), "Start: Elect a leader");
}

#[test]
fn the_page_offers_the_new_chapters_and_the_earlier_stories_still_open() {
    let mut lab = Lab::open("");
    lab.run("#start-split");
    assert!(lab.app.page.activity().has_name("chapter-5"));

    lab.run("#lessons-button");
    let on_map = |name: &str| lab.controls().contains_key(&format!("lesson-{name}"));
    assert!(["chapter-5", "chapter-6", "level-5-in-a-split", "level-6-in-a-merge"].into_iter().all(on_map));
    for (earlier, caption) in
        [("watch-a-split", "Two leaders would help."), ("watch-a-merge", "merge again, slowly")]
    {
        assert!(!on_map(earlier) && offered_scenarios().iter().all(|entry| entry.name() != earlier));
        assert!(open(earlier, 2).text("lesson-says").contains(caption), "{earlier}");
    }
}

#[test]
fn a_reload_stays_on_an_ending_or_its_epilogue() {
    let mut lab = open("chapter-4", 19);
    lab.run("#lesson-next #lesson-next #lesson-next reload");
    assert_eq!(lab.text("lesson-next"), "Compare the methods");
    lab.run("#lesson-next reload reload");
    assert!(lab.text("methods").contains("4 to 5"));
    lab.run("#lesson-next back");
    assert_eq!(lab.text("lesson-next"), "Compare the methods");
}

#[test]
fn the_url_of_a_chapter_keeps_the_stored_step_until_the_reader_moves() {
    for (inputs, continues_at) in
        [("", 7), ("reload", 7), ("#lesson-next", 2), ("#lesson-next #lesson-back", 1)]
    {
        open("chapter-1", 7);
        let mut linked = Lab::in_tab(1, "?scenario=chapter-1");
        assert_eq!(step(&linked), 1);
        linked.run(inputs);
        let mut later = Lab::in_tab(2, "?preset=three");
        later.run("#lessons-button #continue");
        assert_eq!(step(&later), continues_at, "{inputs}");
    }
}
