//! The rulebook: its page, its list in the side column, and the ways that lead to both.

use recraft_protocol::message::{AppendRefusal, Body};
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::rules::Rule;
use recraft_rules::book::{Line, LineSet, Protocol, function_without};
use recraft_scenario::library::{Entry, course};
use recraft_scene::view::RuleNotes;
use recraft_session::{Action, Beside, LessonStep, RulebookPage, Selection, Travel};
use recraft_sim::command::Command;
use recraft_sim::flight::Cargo;

use super::lab::Lab;
use crate::activity::Activity;
use crate::browser;
use crate::features::lessons::course as chapters;
use crate::features::sharing::address::{OnStage, Purpose};
use crate::features::sharing::model::{IncomingRun, shared};
use crate::msg::{Chapter, LessonsMsg, Msg, RulebookMsg, Tab};

impl Lab {
    fn rulebook_page(&self) -> RulebookPage {
        self.app.page.activity().rulebook().expect("the rulebook is open")
    }

    fn off_in_run(&self) -> LineSet {
        self.session().rulebook().off
    }

    fn is_safe(&self) -> bool {
        self.session().world().checks().first_violation().is_none()
    }

    /// Presses Next until the last caption is shown.
    fn read_captions(&mut self) {
        while self.text("lesson-next") == "Next" {
            self.run("#lesson-next");
        }
    }

    fn lit(&self) -> Vec<usize> {
        self.app.live_lines().lights.iter().map(|(line, _)| line.number()).collect()
    }

    /// What Search would offer about rules.
    fn offered_rules(&self) -> Vec<Msg> {
        let entries = self
            .app
            .entries(&[])
            .into_iter()
            .filter(|entry| entry.kind == "Rule" || entry.about.contains("rulebook"));
        entries.map(|entry| entry.does).collect()
    }
}

#[test]
fn one_press_starts_a_failing_run_and_one_more_at_its_end_replays_it_safely() {
    let mut lab = Lab::open("?rules");
    assert!(lab.session().playback().is_playing());
    lab.run("#line-last-term");
    assert_eq!(browser::place(), "?rules=last-term");
    assert!(lab.is_safe());
    lab.read_captions();
    assert!(!lab.is_safe() && lab.text("run-verdict").starts_with("Violated: Leader completeness."));
    assert_eq!(lab.text("lesson-next"), "Replay with line 9 on");

    lab.run("Enter");
    assert_eq!(browser::place(), "?rules=with-last-term");
    lab.read_captions();
    assert!(lab.is_safe() && lab.off_in_run().is_empty());
    assert_eq!(lab.text("run-verdict"), "This time, every safety check holds.");
    lab.run("#lesson-next");
    assert_eq!(lab.rulebook_page(), RulebookPage::without(Line::LastIndex));
    lab.run("back");
    assert_eq!((lab.rulebook_page(), browser::place().as_str()), (RulebookPage::default(), "?rules"));
}

#[test]
#[ignore = "slow"]
fn the_main_button_leads_through_every_line_and_says_what_each_run_shows() {
    let mut lab = Lab::open("?rules=keep-term");
    for line in Line::ALL.into_iter().filter(|line| line.has_switch()) {
        for is_on in [false, true] {
            assert_eq!(lab.rulebook_page().run().map(|run| (run.line, run.is_on)), Some((line, is_on)));
            lab.read_captions();
            assert_eq!(lab.text("run-verdict").starts_with("Violated"), !lab.is_safe(), "{line:?}");
            assert!(is_on || !lab.lit().contains(&line.number()), "{line:?}");
            lab.run("#lesson-next");
        }
    }
    assert_eq!(lab.rulebook_page(), RulebookPage::default());
}

#[test]
fn each_part_has_a_run_that_shows_its_lines_at_work() {
    let mut lab = Lab::open("?rules");
    let end_of_run = |lab: &Lab| lab.session().history().run().play(10_000_000);
    assert_eq!(end_of_run(&lab).clusters()[0].commit, 31);
    lab.run("#part-2 reload");
    let end = end_of_run(&lab);
    assert_eq!(end.clusters().iter().map(|view| view.cluster.0).collect::<Vec<_>>(), [4]);
    assert!(lab.has("line-joint-commit"));
}

#[test]
fn the_arrow_keys_go_from_caption_to_caption() {
    let mut lab = Lab::open("?rules=keep-term");
    lab.run("ArrowRight ArrowRight ArrowLeft");
    let card = lab.session().lesson().unwrap();
    assert_eq!((card.place, lab.session().history().moment()), (1, card.lesson.script.beats[1].at));
}

#[test]
fn a_line_that_only_costs_time_says_so() {
    let mut lab = Lab::open("?rules=wait-after-vote");
    lab.read_captions();
    assert!(lab.text("run-verdict").starts_with("This run stays safe. The line only saves time."));
}

#[test]
pub(super) fn a_link_restores_the_lines_the_run_and_its_step() {
    let mut lab = Lab::open("?rules");
    lab.run("#line-last-term #part-2 #line-joint-election #lesson-next");
    let stage = OnStage::of(&lab.app.page);
    let link = stage.address(Purpose::Short).place("");
    assert_eq!(link, "?rules=last-term,joint-election&step=2");
    assert_eq!(stage.code_block(true).unwrap(), "```recraft scenario=without-joint-election\n```\n");
    let figure = stage.for_figure(stage.address(Purpose::Short)).place("");
    assert_eq!(figure, "?scenario=without-joint-election&step=2");
    let seen = |lab: &Lab| (lab.rulebook_page(), lab.text("lesson-says"), lab.session().world().state_hash());
    let before = seen(&lab);
    lab.run("reload");
    assert_eq!(seen(&lab), before);
    for url in [link.clone(), link.replace(',', "%2C")] {
        let opened = Lab::open(&url);
        assert_eq!(seen(&opened), before);
        assert!(opened.has("line-joint-election"));
    }
}

#[test]
fn a_wrong_name_in_a_link_is_reported_and_the_others_count() {
    let lab = Lab::open("?rules=one-vote,last-trem");
    assert_eq!(lab.rulebook_page(), RulebookPage::without(Line::OneVote));
    lab.assert_says("such as “last-term”");
}

#[test]
fn a_run_that_needs_another_line_plays_with_that_line_on_and_says_so() {
    let lab = Lab::open("?rules=keep-term,last-term");
    assert_eq!(lab.off_in_run(), [Line::KeepTerm, Line::LastTerm].into());
    assert!(lab.text("other-lines").starts_with("Line 1 is off in this run, too."));

    let mut lab = Lab::open("?rules=fresh-vote,last-term");
    assert_eq!(lab.off_in_run(), [Line::LastTerm].into());
    assert!(lab.text("other-lines").starts_with("You have also switched off line 5."));
    lab.run("#search-without");
    assert_eq!(lab.off_in_run(), [Line::FreshVote, Line::LastTerm].into());
    assert!(lab.app.page.is_sandbox());
    assert_eq!(lab.text("variant"), "With your changes to lines 5, 9.");
}

#[test]
fn on_a_phone_the_way_back_to_the_list_keeps_the_switch() {
    let mut lab = Lab::open("?rules");
    lab.run("narrow #line-one-vote #all-rules");
    assert_eq!(lab.rulebook_page(), RulebookPage { off: [Line::OneVote].into(), beside: Beside::Cluster });
    assert!(!lab.session().playback().is_playing());
    assert_eq!(browser::place(), "?rules=one-vote");
}

#[test]
fn the_page_leaves_the_users_own_run_as_it_was() {
    let mut lab = Lab::led("three");
    lab.run("1 c");
    let own = lab.session().world().state_hash();
    lab.run("#rules-button #line-keep-log 1 c v");
    assert!(!lab.session().is_changed() && !lab.has("side"));
    lab.run("#sandbox-button");
    assert_eq!((lab.session().world().state_hash(), lab.off_in_run()), (own, LineSet::EMPTY));
}

#[test]
fn the_editor_opens_with_the_switch_applied_and_stays_on_the_page() {
    let mut lab = Lab::open("?rules=keep-log,one-vote,last-term");
    lab.run("#edit-line");
    assert_eq!(lab.value("rule-code"), function_without(Rule::Vote, [Line::OneVote, Line::LastTerm].into()));
    lab.run("#rule-empty");
    assert_eq!(lab.rulebook_page().beside, Beside::Code);
    assert_eq!(lab.text("line-last-index"), "edited");
    lab.fill("rule-code", "function vote(me, candidate) { return true; }");
    lab.run("#rule-check");
    lab.wait();
    assert!(!lab.is_safe());
    assert_eq!(lab.text("line-last-index"), "edited", "three switches write the same function");
    lab.run("#rule-close");
    assert!(lab.rulebook_page().beside == Beside::Cluster && !lab.has("rule-code"));
    assert_eq!(lab.off_in_run(), [Line::KeepLog, Line::OneVote, Line::LastTerm].into());
}

#[test]
fn a_run_of_a_line_is_a_built_in_scenario_that_loads_on_request() {
    for url in ["embed?scenario=without-last-term", "?scenario=without-last-term"] {
        let mut lab = Lab::open(url);
        assert!(matches!(lab.app.page.activity(), Activity::Library(_)) && lab.session().has_lesson());
        lab.run("#lesson-next #lesson-next");
        assert_eq!(lab.text("mistaken").split('.').next(), Some("Rules off: compare the last terms"));
    }
    assert!(Lab::open("embed?scenario=with-last-term").session().has_lesson());
}

#[test]
fn a_switch_in_the_column_changes_the_run_and_one_undo_takes_it_back() {
    let mut lab = Lab::led("three");
    lab.run("#details #tab-rules #line-keep-vote #line-keep-term");
    assert_eq!(lab.session().protocol(), Protocol::without([Line::KeepTerm, Line::KeepVote].into()));
    lab.run("#line-keep-log");
    assert_eq!(lab.off_in_run(), LineSet::of_function(Rule::Survives));
    lab.run("Undo");
    assert_eq!(lab.off_in_run(), [Line::KeepTerm, Line::KeepVote].into());
    for reset in ["#all-on", "Undo #tab-settings #plain"] {
        lab.run(reset);
        assert_eq!(lab.session().protocol(), Protocol::default(), "{reset}");
    }
}

#[test]
fn a_switch_in_the_past_outlasts_the_later_ones() {
    let mut lab = Lab::led("three");
    lab.run("#details #tab-rules #line-last-term #line-step-down #line-keep-term");
    let end_us = lab.session().world().now_us();
    lab.send(Msg::Act(Action::Travel(Travel::Start)));
    lab.run("#line-previous-entry #line-one-vote #line-keep-vote");
    lab.app.page.session.play_to(end_us + 1);
    let numbers: Vec<usize> = lab.off_in_run().iter().map(Line::number).collect();
    assert_eq!(numbers, [1, 2, 4, 8, 9, 11]);
}

#[test]
fn a_timer_gets_its_value_back_when_its_line_is_switched_on() {
    let mut lab = Lab::led("three");
    lab.run("#details #tab-settings #section-extensions #like-etcd #tab-rules");
    let before = lab.session().protocol();
    lab.run("#line-heartbeats #line-random-timeout #tab-state");
    assert!(lab.text("mistaken").starts_with("Rules off: random timeouts; send heartbeats."));
    lab.run("#tab-rules #all-on");
    assert_eq!(lab.session().protocol(), before);
}

#[test]
fn an_attempt_at_a_rule_task_is_not_named_after_the_line_that_it_lacks() {
    let mut lab = Lab::open("?lesson=write-the-commit-rule");
    lab.run("#task-rule");
    lab.fill("rule-code", "function commits(me, entry) { return true; }");
    lab.run("#rule-use");
    assert!(lab.text("mistaken").starts_with("Changed rules: commits."), "{}", lab.text("mistaken"));
    assert_eq!(lab.app.stage.view(&lab.app.page).rule_notes, RuleNotes::Functions);
}

#[test]
fn lines_4_and_6_stay_off_in_a_link_a_reload_and_a_new_run() {
    let off = LineSet::from([Line::StepDown, Line::OldTerm, Line::LastTerm]);
    let mut lab = Lab::led("three");
    lab.run("#details #tab-rules #line-step-down #line-old-term #line-last-term");
    let mut incoming = IncomingRun::read(&shared(lab.session(), false, None).unwrap(), &[]).unwrap();
    while !incoming.go_on() {}
    let mut opened = lab.session().blank();
    assert!(incoming.open_in(&mut opened));
    assert_eq!(opened.rulebook().off, off);
    lab.run("reload");
    assert_eq!(lab.off_in_run(), off);
    lab.send(Msg::Start { preset: lab.session().preset(), seed: None });
    assert_eq!(lab.off_in_run(), off);
}

#[test]
fn the_readers_own_function_joins_the_switches_and_marks_its_lines() {
    let mut lab = Lab::led("three");
    lab.run("#details #tab-rules #line-keep-term #line-one-vote-text #code-one-vote");
    lab.fill("rule-code", "function vote(me, candidate) { return candidate.id === 1; }");
    lab.run("#rule-use #rule-close");
    assert_eq!(lab.session().rulebook().edited, LineSet::of_function(Rule::Vote));
    assert_eq!((lab.off_in_run(), lab.text("line-last-term").as_str()), ([Line::KeepTerm].into(), "edited"));
    lab.run("#line-last-term #rule-restore #rule-close");
    assert_eq!(lab.session().protocol(), Protocol::without([Line::KeepTerm].into()));
}

#[test]
fn the_lights_show_the_last_step_or_what_has_led_to_a_caption() {
    let mut lab = Lab::open("?preset=three&seed=3");
    lab.run("#details #tab-rules");
    assert_eq!(lab.lit(), [0; 0]);
    lab.run("ArrowRight");
    assert_eq!(lab.lit(), [15]);

    let mut lab = Lab::open("?rules=with-last-term");
    assert_eq!(lab.lit(), [0; 0]);
    lab.run("#lesson-next");
    assert!(lab.lit().contains(&9), "{:?}", lab.lit());
}

#[test]
fn a_message_that_is_refused_for_its_epoch_leads_to_line_40() {
    let mut lab = Lab::open("?rules=with-epoch-entries");
    lab.read_captions();
    lab.run("#to-sandbox");
    let traffic = lab.session().world().traffic().clone();
    let refusal = traffic.iter().find(|sent| {
        matches!(&sent.cargo, Cargo::Message(message)
            if matches!(message.body, Body::AppendRefused { reason: AppendRefusal::HigherEpoch { .. } }))
    });
    let refusal = refusal.unwrap();
    let refused = traffic
        .iter()
        .find(|sent| sent.to == refusal.from && sent.arrived().is_some_and(|at| at.us == refusal.at.us));
    lab.send(Msg::Inspect(Selection::Flight(refused.unwrap().id)));
    assert_eq!(lab.text("deciding-lines"), "40 Refuse entries from other epochs. our choice");
    lab.run("#see-epoch-entries");
    assert!(lab.has("needed-epoch-entries"));
}

#[test]
fn a_refused_vote_leads_to_its_line_with_the_values() {
    let mut lab = Lab::open("?rules=with-last-term");
    lab.read_captions();
    lab.run("#to-sandbox");
    let seq = lab.session().world().events().find(|event| event.name() == "vote-refused").unwrap().seq;
    lab.send(Msg::Act(Action::Select(Some(Selection::Event(seq)))));
    lab.run("#see-rule");
    assert!(lab.text("row-last-term").contains("candidate.last.term = 1"), "{}", lab.text("row-last-term"));
}

#[test]
fn the_name_of_a_mistake_in_search_opens_its_line() {
    let mut lab = Lab::led("three");
    let title = recraft_explain::words::settings::mistake_title(Mistake::DecideAlone);
    let entry = lab.app.entries(&[]).into_iter().find(|entry| entry.kind == "Rule" && entry.title == title);
    lab.send(entry.unwrap().does);
    assert!(lab.has("needed-never-alone") && lab.app.page.places.dialog.is_none());
    lab.run("#needed-never-alone");
    assert_eq!(lab.rulebook_page(), RulebookPage::without(Line::NeverAlone));
}

#[test]
#[ignore = "slow"]
fn puzzles_levels_rule_tasks_and_quizzes_show_no_line() {
    let mut urls = vec!["?practice=10".to_owned()];
    for entry in course(Entry::all()) {
        if ["puzzle", "level-", "write-the"].iter().any(|kind| entry.name().contains(kind)) {
            urls.push(format!("?lesson={}", entry.name()));
        }
    }
    assert_eq!(urls.len(), 1 + 4 + 6 + 3);
    for url in urls {
        let mut lab = Lab::open(&url);
        lab.send(Msg::Details(true));
        lab.send(Msg::Show(Tab::Rules));
        assert!(lab.offered_rules().is_empty() && !lab.has("live-lines"), "{url}");
        assert_eq!(lab.has("rule-code"), url.contains("write-the"), "{url}");
        lab.send(Msg::Rulebook(RulebookMsg::See(Line::KeepVote, None)));
        assert!(!lab.has("live-lines"), "{url}");
        lab.send(Msg::Act(Action::Travel(Travel::ToEvent(lab.session().world().last_seq()))));
        for seq in 1..=lab.session().world().last_seq().min(30) {
            lab.send(Msg::Act(Action::Select(Some(Selection::Event(seq)))));
            assert!(!lab.has("see-rule") || url.contains("write-the"), "{url}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_end_of_each_chapter_leads_to_the_lines_that_it_has_taught() {
    for chapter in Chapter::ALL {
        let mut lab = Lab::open(&format!("?scenario={}", chapters::story(chapter)));
        let end = lab.session().lesson().unwrap().lesson.script.beats.len();
        lab.send(Msg::Act(Action::Lesson(LessonStep::To(end))));
        let line = chapters::taught_lines(chapter)[0];
        lab.run(&format!("#taught-{}", line.name()));
        assert_eq!(lab.rulebook_page(), RulebookPage::without(line));
    }
}

#[test]
fn the_run_that_breaks_an_attempt_at_a_task_hides_the_lines_too() {
    let mut lab = beside_counterexample();
    assert!(matches!(lab.app.page.activity(), Activity::Example));
    assert!(lab.session().why_lines_are_hidden().is_some() && !lab.has("line-own-term"));
    lab.run("reload");
    assert_eq!(lab.text("mistaken").replace(". ", "."), "Changed rules: commits.Back to the task");
    assert_eq!(lab.app.stage.view(&lab.app.page).rule_notes, RuleNotes::Functions);
    lab.run("#see-mistaken");
    assert!(lab.session().task().is_some());
}

#[test]
fn the_editor_of_a_task_has_the_asked_rule_without_its_solution() {
    for (task, rule) in [("write-the-vote-rule", Rule::Vote), ("write-the-commit-rule", Rule::Commits)] {
        let mut lab = Lab::open(&format!("?lesson={task}"));
        let editor = &lab.app.rules.rules;
        assert!(editor.rule == rule && editor.is_changed(), "{task}: {}", editor.text.as_str());
        lab.send(Msg::Lessons(LessonsMsg::OpenNamed("02-leader-election".into())));
        lab.wait();
        assert!(!lab.app.rules.rules.is_changed(), "outside the task, the editor has the rule of the papers");
    }
}

/// The task about commits, after its reader has checked a wrong rule and opened the run that breaks it.
fn beside_counterexample() -> Lab {
    let mut lab = Lab::open("?lesson=write-the-commit-rule");
    lab.run("#task-rule");
    lab.fill("rule-code", "function commits(me, entry) { return true; }");
    lab.run("#rule-check");
    lab.wait();
    lab.run("#rule-show");
    lab
}

#[test]
fn a_student_who_types_exactly_the_rule_of_the_papers_keeps_it() {
    let right = recraft_rules::text_of(Rule::Commits);
    let mut lab = beside_counterexample();
    lab.fill("rule-code", right);
    for step in ["#see-mistaken", "reload", "#task-rule", "#rule-check"] {
        lab.run(step);
        lab.wait();
        assert_eq!(lab.app.rules.rules.text.as_str(), right, "{step}");
    }
    assert!(lab.session().task().is_some_and(|task| task.is_solved));
}

#[test]
fn a_counterexample_leads_back_to_its_own_task() {
    let mut lab = beside_counterexample();
    lab.send(Msg::Lessons(LessonsMsg::OpenNamed("write-the-vote-rule".into())));
    lab.wait();
    lab.run("back");
    lab.fill("rule-code", recraft_rules::text_of(Rule::Commits));
    lab.run("#rule-check");
    lab.wait();
    assert_eq!(lab.app.page.activity().name_in_course(), Some("write-the-commit-rule"));
    assert!(lab.session().task().is_some_and(|task| task.is_solved));
    assert!(lab.page_text().contains("and nothing went wrong."), "{}", lab.page_text());
}

#[test]
fn a_rule_that_is_corrected_beside_its_counterexample_solves_the_task() {
    const TASK: &str = "write-the-commit-rule";
    let Some(Command::SetRules { text: right }) = super::tasks::solution_of(TASK).pop() else {
        panic!("no rule")
    };
    let mut lab = Lab::open(&format!("?lesson={TASK}"));
    lab.run("#task-rule");
    for wrong in ["true", "entry.index > 0"] {
        lab.fill("rule-code", &format!("function commits(me, entry) {{ return {wrong}; }}"));
        lab.run("#rule-check");
        lab.wait();
        assert!(lab.session().task().is_some_and(|task| !task.counts_as_solved));
        lab.run("#rule-show");
        assert!(lab.session().task().is_none() && !lab.has("rule-use"));
    }
    lab.run("reload");
    lab.fill("rule-code", &right);
    lab.run("#rule-check");
    lab.wait();
    assert!(lab.session().task().is_some_and(|task| task.is_solved), "{}", lab.page_text());
}

/// Selects the first RequestVote of a run of three nodes with this code.
fn with_request_for_vote(code: &str) -> Lab {
    let mut lab = Lab::open("?preset=three&seed=1");
    lab.send(Msg::Act(Action::Do(Command::SetRules { text: code.into() })));
    while lab.session().world().flights().next().is_none() {
        lab.run("#next-step");
    }
    let id = lab.session().world().flights().next().unwrap().id;
    lab.send(Msg::Inspect(Selection::Flight(id)));
    lab
}

#[test]
fn a_card_blames_no_single_line_for_the_readers_own_function() {
    let lab = with_request_for_vote("function vote(me, candidate) { return false; }");
    let text = lab.text("deciding-lines");
    assert_eq!(text.matches("edited").count(), LineSet::of_function(Rule::Vote).iter().count(), "{text}");
}

#[test]
fn a_card_knows_a_switch_that_was_made_just_before_the_delivery() {
    let mut lab = with_request_for_vote("");
    let Some(Selection::Flight(flight)) = lab.session().selection() else { panic!("no message is selected") };
    let text = function_without(Rule::Vote, [Line::OneVote].into());
    lab.send(Msg::Act(Action::Do(Command::SetRules { text })));
    lab.send(Msg::Act(Action::Do(Command::Arrive { flight })));
    let fate = lab.session().history().fate(flight).unwrap();
    assert_eq!(fate.rulebook.off, [Line::OneVote].into());
}
