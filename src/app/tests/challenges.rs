//! Challenges on the whole page: what an attempt keeps, when a hint comes, and the switch of a wrong rule.

use recraft_protocol::types::{NodeId, NodeSet};
use recraft_scenario::moves::{Ending, cut_around};

use super::lab::Lab;

const START: &str = "recraft scenario 1\nseed 3\nnodes 5\nuntil n1 leads\nuntil everything is settled\n";
const RULES: &str =
    "allow partition, crash\nat most 3 actions\ngoal \"They cannot save\" when c1 cannot commit for 500ms\n";
const CUT_CRASH_CUT: &str = "#move-n2 #tool-crash #move-n3 #tool-cutoff #move-n4";

fn own_challenge() -> Lab {
    Lab::with_scenario(&format!(
        "{START}your move \"Stop them.\"\n{RULES}solution\npartition n2 n4\ncrash n3\nend\nsay \"Done.\""
    ))
}

fn open(story: &str, step: usize) -> Lab {
    Lab::open(&format!("?scenario={story}&step={step}"))
}

fn last_challenge(story: &str) -> Lab {
    let beat = open(story, 1).session().lesson().unwrap().challenges.last_place().unwrap();
    open(story, beat + 1)
}

fn is_up(lab: &Lab, node: u32) -> bool {
    lab.session().world().server(NodeId(node)).unwrap().is_up()
}

#[test]
fn the_same_presses_solve_a_challenge_and_a_task() {
    let task = || Lab::with_scenario(&format!("{START}task \"Stop them.\"\n{RULES}"));
    for open in [own_challenge as fn() -> Lab, task] {
        let mut lab = open();
        lab.run(&format!("reduce-motion {CUT_CRASH_CUT} #move-run"));
        assert_eq!(lab.text("move-result") + &lab.text("task-news"), "Solved");
    }
}

#[test]
fn the_reader_is_told_to_press_run_only_if_time_does_not_start_by_itself() {
    let task = || Lab::with_scenario(&format!("{START}task \"Stop them.\"\n{RULES}"));
    for open in [own_challenge as fn() -> Lab, task] {
        for (inputs, is_told) in [
            ("reduce-motion", false),
            ("reduce-motion #move-n2", true),
            ("reduce-motion #move-n2 #move-run", false),
            ("#move-n2!", false),
        ] {
            let mut lab = open();
            lab.run(inputs);
            let how = lab.text("move-how");
            assert_eq!(how.ends_with("Time waits until you press Run"), is_told, "{inputs}");
            assert_eq!(lab.session().move_cue().unwrap().awaits_run, is_told, "{inputs}");
            assert!(
                !is_told || how.starts_with("Press a node"),
                "the next press still needs its instruction"
            );
        }
    }
}

#[test]
fn after_the_last_action_only_run_is_left() {
    let rules = "allow crash\nat most 1 actions\ngoal \"Another leads\" when c1 has a leader other than n1\n";
    let mut lab = Lab::with_scenario(&format!(
        "{START}your move \"Replace n1.\"\n{rules}solution\ncrash n1\nend\nsay \"Done.\""
    ));
    lab.run("reduce-motion #move-n1");
    assert_eq!(lab.text("move-how"), "Press Run to see what happens.");
}

#[test]
fn a_task_that_a_press_has_ended_does_not_wait_for_run() {
    for rules in [
        "goal \"n1 is down\" when n1 is down",
        "goal \"n2 is down\" when n2 is down\nnever \"Not n1.\" when n1 is down",
    ] {
        let mut lab = Lab::with_scenario(&format!("{START}task \"Crash one.\"\nallow crash\n{rules}"));
        lab.run("reduce-motion #move-n1");
        assert!(!is_up(&lab, 1));
        assert!(!lab.session().move_cue().is_some_and(|cue| cue.awaits_run), "{rules}");
    }
}

#[test]
fn a_replay_after_a_win_does_not_ask_for_the_missing_run_button() {
    let mut lab = open("chapter-1", 24);
    lab.run("reduce-motion #move-n1 #move-n2 #move-run #move-rule!");
    assert!(!lab.has("move-run") && !lab.session().move_cue().unwrap().awaits_run);
    lab.wait();
    assert_eq!(lab.text("move-result"), "The attack fails");
}

#[test]
fn a_changed_cut_says_that_it_undoes_later_actions() {
    let mut lab = own_challenge();
    lab.run(&format!("{CUT_CRASH_CUT}!"));
    assert!(is_up(&lab, 3));
    assert_eq!(lab.text("move-result"), "Time has gone back, so your later actions are undone.");
    lab.wait();
    assert!(
        lab.text("move-result").contains("undone"),
        "a reader who looked at the picture can still read it"
    );
}

#[test]
fn only_a_wrong_attempt_brings_a_hint() {
    for (story, step, press) in
        [("chapter-1", 10, "#move-n2"), ("chapter-1", 24, "#move-n1"), ("chapter-3", 22, "#move-n4")]
    {
        let mut lab = open(story, step);
        lab.run(press);
        assert_ne!(lab.text("move-result"), "");
        assert_eq!(lab.text("hint"), "", "{story}, step {step}");
    }
    let mut lab = last_challenge("chapter-2");
    lab.run("#move-n3");
    assert!(lab.text("hint").starts_with("Hint: A new leader"));
}

#[test]
fn a_new_attempt_is_announced_before_and_after_its_first_press() {
    let mut lab = last_challenge("watch-a-merge");
    lab.run("#move-n5");
    assert!(lab.text("lesson-says").ends_with("Your next press starts a new attempt."));
    lab.run("#move-n4!");
    assert!(is_up(&lab, 5));
    assert_eq!(lab.text("move-result"), "New attempt: time has gone back.");
}

#[test]
#[ignore = "slow"]
fn the_switch_replays_each_winning_attack_with_the_rule_on() {
    for story in ["chapter-1", "chapter-2", "chapter-3", "chapter-4", "chapter-5", "watch-a-split"] {
        let mut lab = last_challenge(story);
        assert!(!lab.give("#move-rule"), "{story} is not won yet");
        lab.run("#lesson-next");
        let won = lab.session().world().state_hash();
        for inputs in ["#move-rule", "reload", "#move-again"] {
            lab.run(inputs);
            let world = lab.session().world();
            assert_eq!(lab.text("move-result"), "The attack fails", "{story} after {inputs}");
            assert!(
                world.settings().mistakes.is_empty() && world.checks().first_violation().is_none(),
                "{story}"
            );
        }
        for inputs in ["#move-rule", "#move-rule #move-undo"] {
            lab.run(inputs);
            assert_eq!(lab.session().world().state_hash(), won, "{story} after {inputs}");
        }
        lab.run("#move-rule #lesson-next");
        assert_eq!(lab.session().history().branches().count(), 1, "{story} goes on as it is written");
    }
}

#[test]
#[ignore = "slow"]
fn no_winning_cut_still_wins_with_the_rule_on() {
    for story in ["chapter-1", "chapter-4", "watch-a-split"] {
        let card = last_challenge(story).session().lesson().unwrap();
        let challenge = card.challenges.at(card.place).unwrap();
        let everyone = challenge.world().everyone();
        let mut wins = 0;
        for bits in 1..1_u32 << (everyone.len() - 1) {
            let side: NodeSet = everyone.iter().filter(|node| bits >> (node.0 - 1) & 1 == 1).collect();
            let mut actions = challenge.solution().unwrap().to_vec();
            actions.last_mut().unwrap().command = cut_around(side, challenge.world());
            if challenge.play(&actions).outlook.ending == Ending::Won {
                wins += 1;
                assert_ne!(
                    challenge.play_with_rules_on(&actions).outlook.ending,
                    Ending::Won,
                    "{story}: {actions:?}"
                );
            }
        }
        assert!(wins > 0, "{story}");
    }
}

#[test]
fn the_switch_works_for_a_mistake_in_the_setup_and_stays_during_its_replays() {
    let mut lab = Lab::with_scenario(
        "recraft scenario 1\nset mistake majority-off-by-one\nnodes 5\nn1 times out\nuntil everything is settled\n\
         your move \"Let two nodes save.\"\nallow partition\nmeanwhile\nset heartbeat 40ms\nk1 puts apple = red at n1\n\
         goal \"Saved\" when key apple = red in n1\nsolution\npartition n1 n2\nend",
    );
    lab.run("#move-n1! #move-n2 #move-rule");
    assert_eq!(lab.text("move-result"), "The attack fails");
    lab.run("#move-rule!");
    assert_eq!(lab.text("lesson-next"), "Continue");
    assert!(!lab.give("#move-n1") && lab.give("#move-rule"));
}

#[test]
fn continue_on_the_map_keeps_an_attempt() {
    for detour in ["", "#sandbox-button"] {
        let mut lab = open("chapter-1", 10);
        lab.run(&format!("#move-n2 {detour} #lessons-button #continue"));
        assert!(lab.app.page.places.dialog.is_none() && lab.session().is_in_attempt() && !is_up(&lab, 2));
    }
}

#[test]
fn half_a_guided_move_brings_no_note_about_the_hold() {
    let mut lab = open("chapter-2", 3);
    let target = lab.controls().into_keys().find(|id| id.starts_with("move-m")).unwrap();
    lab.run(&format!("#{target}"));
    assert!(lab.session().is_in_attempt() && lab.session().hold().is_some());
    assert_eq!(lab.session().hold_to_explain(), None);
}

#[test]
fn a_double_enter_does_not_play_the_solution() {
    let mut lab = Lab::open("?scenario=chapter-1&step=23");
    lab.run("Enter! Enter");
    let state = lab.session().reader_state();
    assert_eq!(state, recraft_session::ReaderState::Challenge { has_begun: false, can_show: true });
}
