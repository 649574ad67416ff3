//! The tabs of the header, the pages behind them, and what these offer.

use recraft_protocol::types::NodeId;
use recraft_session::Action;
use recraft_sim::command::Command;

use super::lab::Lab;
use crate::activity::Activity;
use crate::browser::simulated::BROWSER;
use crate::features::lecture::list::Lecture;
use crate::msg::{Dialog, LogMsg, Msg, TeachersMsg, WhatIfMsg};

fn is_found(lab: &Lab, title: &str) -> bool {
    lab.app.entries(&[]).iter().any(|entry| entry.title == title)
}

#[test]
fn sandbox_returns_to_the_own_run_from_an_example_with_or_without_captions() {
    for example in ["figure-8", "vote-for-stale-log"] {
        for work in ["", "1 c"] {
            let mut lab = Lab::open("?preset=three&seed=7");
            lab.run(work);
            let own = lab.session().run();
            lab.run(&format!("#examples-button #story-{example}"));
            assert!(lab.app.page.activity().has_name(example) && lab.app.page.places.dialog.is_none());
            lab.run("#sandbox-button");
            assert_eq!(lab.session().run(), own, "{example} {work}");
        }
    }
}

#[test]
fn sandbox_never_opens_the_script_of_a_lesson() {
    let lessons = ["", "?scenario=chapter-1&step=10", "?lesson=02-leader-election&step=4"];
    for (url, begins) in lessons.into_iter().zip(["#start", "#move-n2", ""]) {
        for way_out in ["#sandbox-button", "#lesson-close", "#lessons-button #page-sandbox-button"] {
            let mut lab = Lab::open(url);
            lab.run(&format!("{begins} {way_out}"));
            assert!(matches!(lab.app.page.activity(), Activity::Free), "{url} {way_out}");
            assert_eq!(lab.session().run().commands, [], "{url} {way_out}");
        }
    }
}

#[test]
fn a_changed_example_is_not_the_own_run_until_it_is_taken_to_the_sandbox() {
    let mut lab = Lab::open("?preset=three&seed=7");
    lab.run("1 c");
    let own = lab.session().run();
    lab.run("#examples-button #story-election");
    lab.send(Msg::Act(Action::Do(Command::Crash { node: NodeId(2) })));
    lab.run("#examples-button #story-merge #sandbox-button");
    assert_eq!(lab.session().run(), own);
    lab.run("#examples-button #story-figure-8 #lesson-close #sandbox-button");
    assert_eq!(lab.session().run(), own);
    lab.run("#examples-button #story-merge v #to-sandbox 1 c");
    let taken = lab.session().run().setup;
    lab.run("#teach-button #page-sandbox-button");
    assert!(taken != own.setup && lab.session().run().setup == taken);
}

#[test]
fn sandbox_returns_to_the_latest_run_even_if_only_an_earlier_one_has_commands() {
    let mut lab = Lab::open("?preset=three&seed=7");
    lab.run("1 c #new-seven #examples-button #story-figure-8 #sandbox-button");
    assert_eq!(lab.session().world().servers().count(), 7);
}

#[test]
fn teach_keeps_the_chosen_work_behind_a_dialog() {
    let mut lab = Lab::open("?lesson=02-leader-election");
    lab.open_dialog(Dialog::Teach);
    lab.send(Msg::Teachers(TeachersMsg::Work("level-1-one-vote".into())));
    lab.run("#page-help-button Escape");
    lab.assert_says("each student plays another game of this level");
}

#[test]
fn an_open_question_cannot_be_tried_in_the_sandbox() {
    for (url, is_offered) in [("?practice=10:1-18", false), ("?scenario=merge", true)] {
        let mut lab = Lab::open(url);
        lab.run("v");
        assert_eq!(lab.has("to-sandbox"), is_offered, "{url}");
    }
}

#[test]
fn a_dialog_leads_back_to_its_page_and_the_back_button_closes_both() {
    let mut lab = Lab::open("?preset=three");
    for close in ["Escape", "#sheet-close"] {
        lab.run(&format!("#teach-button #teachers-marks {close}"));
        assert_eq!(lab.app.page.places.dialog, Some(Dialog::Teach));
        lab.run(close);
        assert_eq!(lab.app.page.places.dialog, None);
    }
    lab.run("#examples-button #open-log back");
    assert_eq!((lab.app.page.places.dialog, lab.app.page.places.page()), (None, None));
}

#[test]
fn teach_starts_each_ready_lecture() {
    let mut lab = Lab::open("");
    lab.run("#teach-button");
    let lectures = lab.app.page.library.lectures().to_vec();
    assert!(!lectures.is_empty());
    for lecture in lectures {
        lab.open_dialog(Dialog::Teach);
        lab.run(&format!("#present-{}", lecture.name()));
        assert!(lab.app.is_lecturing() && lab.app.page.places.dialog.is_none());
        assert!(lab.app.lectures.items() == Lecture::read(lecture.source()).unwrap().items);
    }
}

#[test]
fn share_has_the_code_block_of_a_built_in_scenario_until_it_is_changed() {
    let mut lab = Lab::open("");
    lab.run("#examples-button #figure-merge");
    assert_eq!(lab.app.sharing.form.code_block, "```recraft scenario=merge step=1\n```\n");
    lab.run("Escape Enter l #share-button");
    assert_eq!(lab.app.sharing.form.code_block, "```recraft scenario=merge step=2 layout=logs\n```\n");
    lab.run("Escape #examples-button #story-vote-for-stale-log #share-button");
    assert_eq!(lab.app.sharing.form.code_block, "```recraft scenario=vote-for-stale-log\n```\n");
    let mut lab = Lab::open("?scenario=election&step=10");
    lab.run("Enter #share-button");
    assert!(lab.session().lesson().is_some_and(|card| card.is_over()));
    assert_eq!(lab.app.sharing.form.code_block, "```recraft scenario=election step=10\n```\n");
    for name in ["vote-for-stale-log", "merge"] {
        let mut lab = Lab::open(&format!("?scenario={name}"));
        lab.send(Msg::Act(Action::Do(Command::Crash { node: NodeId(2) })));
        lab.run("#share-button");
        assert_eq!(lab.app.sharing.form.code_block, "", "{name}");
    }
}

#[test]
fn share_leads_with_the_link_for_students_until_a_task_has_an_attempt() {
    for (url, inputs, leads) in [
        ("?lesson=stop-a-cluster", "", true),
        ("?lesson=stop-a-cluster", "#move-n1", false),
        ("?practice=10:1-18", "", true),
        ("?lesson=02-leader-election", "", false),
    ] {
        let mut lab = Lab::open(url);
        lab.run(&format!("{inputs} #share-button"));
        assert!(lab.has("for-students"));
        assert_eq!(lab.has("share-students"), !leads, "{url} {inputs}");
    }
}

#[test]
fn hand_in_is_offered_only_where_there_is_work() {
    for (url, is_in_search, is_in_header) in [
        ("?preset=three&ask=number", false, false),
        ("?scenario=merge", false, false),
        ("?lesson=02-leader-election", true, false),
        ("?lesson=02-leader-election&ask=number", true, true),
        ("?lesson=stop-a-cluster&ask=mail", true, true),
    ] {
        let lab = Lab::open(url);
        let offers = (is_found(&lab, "Hand in your work"), lab.has("header-hand-in"));
        assert_eq!(offers, (is_in_search, is_in_header), "{url}");
    }
}

#[test]
fn a_sample_log_that_cannot_be_loaded_says_so() {
    let mut lab = Lab::open("");
    lab.run("#examples-button #sample-log!");
    lab.assert_says("Reading the log…");
    lab.send(Msg::Log(LogMsg::SampleFetched(None)));
    assert!(lab.text("trace-refused").starts_with("The sample log could not be loaded."));
}

#[test]
fn a_finished_experiment_is_not_played_again() {
    let open = |lab: &mut Lab, nodes: u32| {
        let text = format!(
            "recraft scenario 1\nnodes {nodes}\nseeds 2\nmeasure time until c1 has a leader within 3s\n"
        );
        lab.send(Msg::WhatIf(WhatIfMsg::Open(text)));
        // The first job only reads the text.
        for respond in BROWSER.with_borrow_mut(|browser| std::mem::take(&mut browser.responses)) {
            respond();
        }
        lab.send(Msg::Resized);
        let is_played = BROWSER.with_borrow(|browser| !browser.responses.is_empty());
        lab.wait();
        (is_played, lab.page_text())
    };
    let mut lab = Lab::open("?preset=three");
    let (is_played, chart) = open(&mut lab, 3);
    assert!(is_played && open(&mut lab, 5).0, "{chart}");
    assert_eq!(open(&mut lab, 3), (false, chart));
}
