//! A student loses a point only through an answer or a confirmed skip, and the page says when an answer does not count.

use recraft_history::Stop;
use recraft_session::{Action, LessonStep, ReaderState, Selection, Travel};
use recraft_share::hand_in::Answer;
use recraft_sim::rng::Rng;
use recraft_soak as soak;

use super::lab::Lab;
use crate::msg::{Dialog, Msg};

const LESSON: &str = "?lesson=02-leader-election";
const OWN_LESSON: &str = "recraft scenario 1\nnodes 3\n\
    ask \"Who leads?\" choices \"A node\" when c1 has a leader | \"No node\" when not c1 has a leader\n\
    n1 times out\nuntil everything is settled\nreveal\nsay \"Done.\"";

/// None of these chooses an answer or confirms a skip.
const CARELESS: &str = "Enter n r Space PageDown PageUp b ArrowRight ArrowLeft . , Home End Undo Redo [ ] c t p v Escape reload \
    #lesson-next #lesson-next #lesson-back #lesson-skip #play #hall-play #next-step #watch-again #you-watch";
const OF_HOST: &str =
    "host:play host:step=caption host:step=next host:step=milestone host:step=7 host:position=6";
const DELIBERATE: &str = "#choice-0 #choice-1 #choice-0 #choice-1 #skip-question #skip-question";
const INPUTS_PER_RUN: usize = 60;

/// The stored choice for each question so far.
fn handed_in(lab: &Lab) -> Vec<Option<u32>> {
    let Some(work) = lab.app.hand_in.works().first() else { return Vec::new() };
    let of_lesson = work.answers.iter().map(|answer| match answer {
        Answer::Choice { choice, .. } | Answer::Decided { choice, .. } => Some(*choice),
        _ => None,
    });
    of_lesson.chain(work.practised.iter().map(|practised| practised.answer)).collect()
}

/// What the timeline, the views and the search can send.
fn jump(chance: &mut Rng) -> Action {
    match chance.below(7) {
        0 => Action::Travel(Travel::To(chance.below(2_000_000))),
        1 => Action::Travel(Travel::ToEvent(chance.below(300))),
        2 => Action::Travel(Travel::On(Stop::Anything)),
        3 => Action::Select(Some(Selection::Event(chance.below(300)))),
        4 => Action::Select(Some(Selection::Node(recraft_protocol::types::NodeId(1)))),
        5 => Action::Lesson(LessonStep::To(chance.below(3) as usize)),
        _ => Action::SkipAhead,
    }
}

/// Whether one more press could lead out of the lesson or the quiz.
fn is_finished(lab: &Lab) -> bool {
    if lab.app.page.activity().question().is_some() {
        return lab.controls().contains_key("quiz-hand-in");
    }
    lab.session().lesson().unwrap().is_over()
}

/// Goes through the whole work, and chooses an answer to each question.
fn finish_calmly(lab: &mut Lab) {
    lab.send(Msg::Present(false));
    lab.wait();
    // The first step only leads back to the script.
    lab.send(Msg::Acts(vec![Action::Lesson(LessonStep::Again); 2]));
    lab.wait();
    let mut decision = 0;
    for _ in 0..200 {
        match lab.session().reader_state() {
            _ if is_finished(lab) => return,
            ReaderState::Question => lab.run("#choice-0 n"),
            ReaderState::Turn { .. } => {
                decision = if lab.give(&format!("#choice-{decision}")) { decision + 1 } else { 0 };
                lab.wait();
            }
            _ => lab.run("Enter"),
        }
    }
    panic!("the work does not end");
}

/// Gives random input at random times. Afterwards, the student can still answer each question that they have not skipped.
fn check(open: impl Fn() -> Lab, questions: usize) {
    for nth in 0..soak::size(3, 12) {
        let seed = soak::seed(nth);
        let mut chance = Rng::new(seed);
        let mut lab = open();
        let mut inputs: Vec<&str> = CARELESS.split(' ').collect();
        if lab.app.page.embedded.is_some() {
            inputs.retain(|input| *input != "reload");
            inputs.extend(OF_HOST.split(' '));
        }
        if nth % 3 > 0 {
            inputs.extend(DELIBERATE.split(' '));
        }
        let mut given = Vec::new();
        while given.len() < INPUTS_PER_RUN && !is_finished(&lab) {
            let input = inputs[chance.below(inputs.len() as u64) as usize];
            if chance.below(6) == 0 {
                let action = jump(&mut chance);
                given.push(format!("{action:?}"));
                lab.send(Msg::Act(action));
            } else if lab.give(input) {
                given.push(input.to_owned());
            }
            if input == "reload" || chance.below(2) == 0 {
                lab.wait();
            } else {
                lab.play_frames(chance.below(10) as usize);
            }
        }
        let count = |prefix: &str| given.iter().filter(|input| input.starts_with(prefix)).count();
        let answered = |lab: &Lab| handed_in(lab).iter().flatten().count();
        assert!(answered(&lab) <= count("#choice"), "seed {seed} has an answer without a choice: {given:?}");
        finish_calmly(&mut lab);
        assert_eq!(answered(&lab) + count("#skip-question"), questions, "seed {seed}: {given:?}");
    }
}

#[test]
#[ignore = "slow"]
fn random_input_costs_no_point_in_a_lesson() {
    check(|| Lab::open(LESSON), 4);
}

#[test]
#[ignore = "slow"]
fn random_input_costs_no_point_after_a_link_to_a_later_step() {
    let open = || {
        let mut lab = Lab::open(&format!("{LESSON}&step=8"));
        lab.run("#lessons-button #lesson-02-leader-election");
        lab
    };
    check(open, 4);
    check(|| Lab::open(&format!("{LESSON}&step=8")), 4);
}

#[test]
fn a_question_that_a_presenter_has_passed_still_waits_for_the_student() {
    let mut lab = Lab::open(LESSON);
    lab.run("p End n n p");
    assert_eq!(lab.text("not-counted"), "You have not answered 4 questions yet.");
    lab.run("Home End n");
    assert_eq!(lab.session().lesson().unwrap().place, 3);
}

#[test]
#[ignore = "slow"]
fn random_input_costs_no_point_in_an_embedded_lesson() {
    check(|| Lab::open(&format!("embed{LESSON}")), 4);
}

#[test]
fn random_input_costs_no_point_in_the_lesson_of_a_teacher() {
    check(|| Lab::with_scenario(OWN_LESSON), 1);
}

#[test]
#[ignore = "slow"]
fn random_input_costs_no_point_in_a_level() {
    check(|| Lab::open("?lesson=level-1-one-vote&seed=1"), 3);
}

#[test]
#[ignore = "slow"]
fn random_input_costs_no_point_in_a_quiz() {
    check(|| Lab::open("?practice=3"), 3);
}

#[test]
fn the_card_the_end_and_the_hand_in_name_a_skipped_question() {
    let mut lab = Lab::open(LESSON);
    lab.run("End #skip-question b #choice-1 n");
    assert_eq!(lab.text("not-counted"), "This answer does not count, because you skipped the question.");
    lab.send(Msg::Open(Some(Dialog::HandIn)));
    let missing = lab.text("hand-in-missing");
    assert!(
        missing.starts_with("You skipped 1 question,") && missing.ends_with("not answered 3 questions yet.")
    );
    lab.run("Escape");
    finish_calmly(&mut lab);
    assert!(lab.text("not-counted").starts_with("You skipped 1 question,"));

    // The advice of this note works, and the run waits only at the question that still counts.
    lab.run("#lessons-button #lesson-02-leader-election End #choice-1 End");
    assert_eq!(handed_in(&lab), [Some(1), Some(0), Some(0), Some(0)]);
    assert_eq!(lab.text("notice"), "");
}

#[test]
fn a_second_answer_says_that_it_does_not_count() {
    for url in [LESSON, "?practice=2"] {
        let mut lab = Lab::open(url);
        lab.run("End #choice-0 n");
        assert_eq!(lab.text("not-counted"), "");
        lab.run("b #choice-1 n");
        assert_eq!(
            lab.text("not-counted"),
            "This answer does not count. Your hand-in has your first answer."
        );
    }
}

#[test]
fn one_key_too_many_does_not_close_the_lesson_of_a_teacher() {
    let mut lab = Lab::with_scenario(OWN_LESSON);
    finish_calmly(&mut lab);
    lab.run("n");
    assert_eq!(lab.app.page.places.dialog, Some(Dialog::HandIn));
    assert!(lab.session().has_lesson());
}
