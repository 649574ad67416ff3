//! The side column: when it opens and closes, and what it shows.

use recraft_lesson::Part;
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::types::ClusterId;
use recraft_session::{Action, Editor, Selection};

use super::lab::Lab;
use crate::keep;
use crate::msg::{Column, ColumnTab, Dialog, Msg, Section, Tab};

#[test]
fn a_selection_opens_the_column_and_takes_it_away_again() {
    let mut lab = Lab::led("five");
    assert!(!lab.has("side"));
    lab.run("1");
    assert!(lab.text("card-title").starts_with("n1") && lab.has("tab-events"));
    lab.run("Escape");
    assert!(!lab.has("side"));
    assert_eq!(keep::PANELS.get(), None);
    lab.run("1 #tab-events #tab-state");
    lab.send(Msg::Act(Action::Select(None)));
    assert!(!lab.has("side"));
}

#[test]
fn details_keeps_the_column_open_until_the_user_closes_it() {
    for (opens, closes) in [("#details", "#details"), ("v", "v"), ("v", "#column-close")] {
        let mut lab = Lab::led("five");
        lab.run(&format!("{opens} 1 Escape Escape"));
        assert_eq!(lab.text("card-title"), "This run");
        assert!(Lab::in_tab(1, "?preset=three").has("side"), "another tab has the same choice");
        keep::use_tab(0);
        lab.run(&format!("1 {closes}"));
        assert!(!lab.has("side") && lab.session().selection().is_none());
        assert_eq!(keep::PANELS.get().as_deref(), Some("off"));
    }
}

#[test]
fn the_url_decides_over_the_stored_choice_and_an_embedded_lab_has_no_column() {
    let mut lab = Lab::open("?preset=three&panels=1");
    assert!(lab.has("side"));
    lab.run("v v");
    assert!(!Lab::in_tab(1, "?preset=three&panels=0").has("side"));

    let mut lab = Lab::open("embed?preset=three&panels=1&controls=all");
    lab.run("v 1 w k");
    assert!(!lab.has("side") && !lab.has("run-timeline") && lab.app.page.places.dialog.is_none());
    assert!(["start", "back", "next", "go", "undo", "speed", "layout"].iter().all(|id| lab.has(id)));
}

#[test]
fn a_story_has_its_own_choice_and_a_kept_column_makes_presses_select() {
    let mut lab = Lab::open("?preset=three");
    lab.run("v");
    lab.send(Msg::OpenScenario("chapter-1".into()));
    lab.wait();
    assert!(!lab.has("side") && lab.app.hides_timeline());
    while !lab.session().takes_presses() {
        lab.run("Enter");
    }
    assert!(lab.app.page.takes_presses());
    lab.run("v");
    assert!(lab.has("tab-state") && !lab.app.hides_timeline() && !lab.app.page.takes_presses());
    lab.run("v #sandbox-button");
    assert!(lab.has("side"), "the choice for the Sandbox is back");
}

#[test]
fn a_selection_turns_the_column_to_state_unless_it_is_made_in_the_events() {
    let mut lab = Lab::led("five");
    let tab = |lab: &Lab| lab.app.page.places.column_tab();
    lab.run("#details #tab-settings 2");
    assert_eq!(tab(&lab), ColumnTab::State);

    lab.run("#tab-events");
    let event = Selection::Event(lab.session().feed().lines[0].event.seq);
    lab.send(Msg::Act(Action::Select(Some(event))));
    assert_eq!((tab(&lab), lab.session().selection()), (ColumnTab::Events, Some(event)));
    lab.run("#lanes-toggle #lane-n1");
    assert!(lab.has("lane-card") && tab(&lab) == ColumnTab::State);
}

#[test]
fn rules_has_at_most_one_open_section_above_its_lines() {
    let mut lab = Lab::led("five");
    let open =
        |lab: &Lab| Section::ALL.into_iter().filter(|&it| lab.app.page.shows_section(it)).collect::<Vec<_>>();
    lab.run("#details #tab-rules");
    assert!(open(&lab).is_empty() && lab.has("line-last-term"));
    lab.run("#section-checks #section-search #section-checks");
    assert_eq!(open(&lab), [Section::Checks]);
    assert!(lab.has("line-last-term"));
    lab.run("#tab-state #section-data #section-quorums");
    assert_eq!(open(&lab), [Section::Quorums, Section::Data]);
}

#[test]
fn an_embedded_lab_shows_the_deliberate_mistakes_in_a_dialog() {
    let mut lab = Lab::open("embed?scenario=vote-for-stale-log&controls=all");
    lab.run("#see-mistaken");
    assert_eq!(lab.app.page.places.dialog, Some(Dialog::Mistakes));
    assert!(Mistake::ALL.iter().all(|mistake| lab.has(&format!("mistake-{mistake}"))));
}

#[test]
fn a_setting_from_the_search_leaves_the_presenter_view() {
    let mut lab = Lab::open("?preset=three&present=1&panels=1");
    assert!(!lab.has("side") && !lab.has("run-timeline"));
    lab.send(Msg::ShowAt(Column::Section(Section::Extensions), "ext-0".into()));
    assert!(!lab.app.page.places.presenting && lab.has("ext-0"));
}

#[test]
fn the_settings_do_not_give_a_puzzle_away() {
    let mut lab = Lab::open("?lesson=02-leader-election&panels=1");
    let puzzles = lab.app.page.library.lessons().iter().filter(|entry| entry.part() == Some(Part::Puzzles));
    let name = puzzles.map(|entry| entry.name().to_owned()).next().expect("a puzzle");
    lab = Lab::open(&format!("?lesson={name}&panels=1"));
    assert!(lab.session().is_puzzle());
    for tab in ["#tab-rules", "#section-checks #section-search", "#tab-settings"] {
        lab.run(tab);
        lab.assert_says("Finish the puzzle first.");
        assert!(!lab.has("mistake-vote-for-stale-log") && !lab.has("plain") && !lab.has("variant"));
    }
}

#[test]
fn the_key_for_a_write_opens_the_form_of_the_run() {
    let mut lab = Lab::led("five");
    lab.run("#details #tab-rules w");
    assert!(lab.has("key-section") && lab.session().selection().is_none());
}

#[test]
fn members_opens_the_editor_of_the_cluster_that_write_addresses() {
    let mut lab = Lab::led("five");
    lab.run("#offer-split");
    lab.play_for_ms(2_000);
    lab.run("#offer-members");
    assert_eq!(lab.session().selection(), Some(Selection::Cluster(ClusterId(2))));
    assert_eq!(lab.session().editor(), Some(Editor::Members));
}

#[test]
fn a_cut_that_prevents_the_first_election_can_be_healed_in_the_bar() {
    let mut lab = Lab::open("?preset=three&seed=3");
    lab.run("1 i 2 i Escape");
    lab.play_for_ms(1_000);
    lab.run("#offer-cut");
    assert!(!lab.session().is_cut());
}

#[test]
fn the_messages_in_flight_lead_to_their_cards() {
    let mut lab = Lab::led("five");
    lab.run("#offer-write #next-step #details #section-flights");
    let flights: Vec<_> = lab.session().world().flights().map(|flight| flight.id).collect();
    assert!(flights.len() >= 4 && flights.iter().all(|id| lab.has(&format!("flight-{id}"))));
    lab.run(&format!("#flight-{}", flights[0]));
    assert_eq!(lab.session().selection(), Some(Selection::Flight(flights[0])));
}

#[test]
fn a_narrow_page_has_one_sheet_at_a_time() {
    let mut lab = Lab::led("five");
    let is_open = |lab: &Lab| (lab.has("side"), lab.app.page.shows_open_timeline());
    lab.run("narrow");
    assert!(["new-run", "share-button", "speed-menu", "offer-members"].iter().all(|id| !lab.has(id)));
    lab.run("#lanes-toggle #level-messages 1");
    assert_eq!(is_open(&lab), (true, false));
    assert!(!lab.has("tab-state"), "the card of a selected item has no tabs");
    lab.run("Escape");
    assert_eq!(is_open(&lab), (false, true));
    lab.run("#details 1 #details");
    assert_eq!(is_open(&lab), (true, false));
    assert!(["new-run", "share-button", "speed-menu", "offer-members"].iter().all(|id| lab.has(id)));
    lab.send(Msg::Show(Tab::Charts));
    assert_eq!(is_open(&lab), (false, true));
}

#[test]
fn a_stuck_cluster_offers_a_recovery_in_the_place_of_members() {
    let mut lab = Lab::led("three");
    assert_eq!(lab.text("offer-members"), "Members…");
    lab.run("1 c 2 c Escape");
    lab.play_for_ms(1_000);
    assert_eq!(lab.text("offer-members"), "Force recovery…");
    lab.run("#offer-members");
    assert_eq!(lab.session().editor(), Some(Editor::Recovery));
}

#[test]
fn new_run_offers_each_number_of_nodes() {
    let mut lab = Lab::led("five");
    lab.run("#new-seven");
    assert_eq!(lab.session().world().servers().count(), 7);
}

#[test]
fn the_title_of_the_extensions_counts_those_that_are_on() {
    let mut lab = Lab::led("five");
    lab.run("#details #tab-settings #section-extensions");
    assert_eq!(lab.text("section-extensions"), "Raft extensionsnone");
    lab.fill("ext-0", "");
    assert_eq!(lab.text("section-extensions"), "Raft extensions1");
}
