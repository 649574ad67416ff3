//! A hand-in counts the same in every language: in that of the student, and in that of the teacher.

use recraft_grading::{Assignment, Class, Course, Found, Host, Points, Worth, grade};
use recraft_scenario::library::{Entry, course, practice};
use recraft_scenario::practice::question;
use recraft_scenario::practice::quiz::Quiz;
use recraft_share::hand_in::{HandIn, Practised, Work, read};

/// Students have made these in English, for all lessons, levels and tasks, and for the quiz.
const HAND_INS: &str = include_str!("../../../../apps/cli/tests/saved/hand-ins.txt");
const QUIZ: &str = "practice-34";
const HOST: Host = Host { threads: 1, stops: || false, tells: |_, _| () };

fn found(hand_in: HandIn) -> Found {
    Found { place: format!("{}.txt", hand_in.name), sender: String::new(), what: Ok(hand_in) }
}

/// The points of each student, as the page gives them in this language.
fn points_in(language: &str) -> Vec<Points> {
    let scenarios = recraft_translations::speak(language).expect("a language");
    let templates = Quiz::named(QUIZ).expect("a name").texts(&practice(Entry::read(&scenarios)));
    let mut all = vec![Assignment::quiz(QUIZ.into(), QUIZ.into(), templates.expect("a quiz"))];
    for entry in course(Entry::read(&scenarios)) {
        let assignment = Assignment::new(entry.name(), entry.scenario()).expect("it begins");
        all.extend(assignment.map(|assignment| assignment.with_earlier_texts(entry.earlier_texts())));
    }
    let hand_ins = read(HAND_INS).into_iter().map(|hand_in| found(hand_in.expect("it can be read")));
    let marks = grade(&all.into_iter().collect(), hand_ins.collect(), Class::default(), HOST);
    let worth = Worth { task: Points::whole(1_000), answer: Points::whole(1) };
    marks.students.iter().map(|student| worth.earned(student).expect("it is clear")).collect()
}

/// What a student hands in after a right answer to each kind of question.
fn answers_in(language: &str) -> Vec<Practised> {
    let scenarios = recraft_translations::speak(language).expect("a language");
    let answer = |kind: &Entry| {
        let asked = question(&kind.text(), 1).expect("a question");
        Practised {
            template: kind.name().into(),
            seed: asked.seed(),
            edition: asked.edition(),
            fingerprint: asked.fingerprint(),
            answer: Some(asked.right as u32),
        }
    };
    practice(Entry::read(&scenarios)).iter().map(answer).collect()
}

#[test]
#[ignore = "slow"]
fn teachers_give_the_same_points_in_every_language() {
    let english = points_in("en");
    assert!(english.len() > 1 && !english.contains(&Points::ZERO), "{english:?}");
    for language in ["es", "zh"] {
        assert_eq!(points_in(language), english, "{language}");
    }
}

#[test]
#[ignore = "slow"]
fn students_hand_in_the_same_answers_in_every_language() {
    let english = answers_in("en");
    assert!(!english.is_empty());
    for language in ["es", "zh"] {
        assert_eq!(answers_in(language), english, "{language}");
    }
}

#[test]
fn a_student_number_can_have_full_width_digits() {
    let course: Course = [Assignment::quiz(QUIZ.into(), QUIZ.into(), Vec::new())].into_iter().collect();
    let works = vec![Work { of: QUIZ.into(), ..Work::default() }];
    let hand_in = HandIn { name: "张三".into(), id: "Ａ１０１".into(), works, ..HandIn::default() };
    assert_eq!(grade(&course, vec![found(hand_in)], Class::default(), HOST).students[0].id, "A101");
}
