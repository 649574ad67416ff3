//! One more hand-in never changes the mark of another student silently. This tries all classes of up to three students.

use recraft_grading::counting;
use recraft_grading::{
    Assignment, Class, ClassList, ClassMarks, Course, Filling, Found, Host, Points, Worth, grade, gradebook,
};
use recraft_protocol::edition::Edition;
use recraft_scenario::library::Entry;
use recraft_scenario::practice::question;
use recraft_scenario::practice::quiz::Quiz;
use recraft_scenario::{parse, with_edition};
use recraft_share::hand_in::{Answer, HandIn, Practised, Work};

/// It has five questions in edition 3, and six in edition 4.
const LEVEL_TEXT: &str = include_str!("../../../../apps/cli/tests/saved/own-level.scenario");
const LEVEL: &str = "level";
const QUIZ: &str = "practice-1:1";
const LONGER_QUIZ: &str = "practice-2:1";
const LIST: &str =
    "Name,Number,Grade [Total Pts: 10 Score]\nAda A,101,\nBen B,102,\nCy C,103,\nMate M,104,\n";
const NAMES: [&str; 3] = ["Ada A", "Ben B", "Cy C"];

/// The hand-ins that a student can send, still without a name.
fn hand_ins() -> Vec<HandIn> {
    let kind = Entry::all_practice().remove(0);
    let asked = question(&kind.text(), 1).expect("a question");
    let right = Practised {
        template: kind.name().into(),
        seed: asked.seed(),
        edition: asked.edition(),
        fingerprint: asked.fingerprint(),
        answer: Some(asked.right as u32),
    };
    let quiz = |of: &str| Work { of: of.into(), practised: vec![right.clone()], ..Work::default() };
    let level = |edition| Work {
        of: LEVEL.into(),
        answers: vec![Answer::Decided { seed: 5, choice: 0, edition }; 5],
        ..Work::default()
    };
    let alone = |works| HandIn { works, ..HandIn::default() };
    vec![
        alone(vec![quiz(QUIZ)]),
        alone(vec![quiz(LONGER_QUIZ)]),
        alone(vec![level(Edition::RECOVERY)]),
        alone(vec![level(Edition::LATEST)]),
        alone(vec![quiz(QUIZ), level(Edition::LATEST)]),
        HandIn { extra: 1, ..alone(vec![quiz(QUIZ), level(Edition::LATEST)]) },
        alone(vec![quiz("unknown")]),
        HandIn { id: "104".into(), ..alone(vec![level(Edition::RECOVERY)]) },
    ]
}

fn course(names: &[&str]) -> Course {
    let assignment = |name: &&str| match Quiz::named(name) {
        Some(quiz) => {
            let templates = quiz.texts(&Entry::all_practice()).expect("its kinds exist");
            Some(Assignment::quiz((*name).into(), quiz.title(), templates))
        }
        None if *name == LEVEL => {
            Assignment::new(LEVEL, &parse(LEVEL_TEXT).expect("a level")).expect("it begins")
        }
        None => None,
    };
    names.iter().filter_map(assignment).collect()
}

/// A hand-in with a number is one of a team with this student. The teacher gives it to both.
fn marks(course: &Course, list: &ClassList, students: &[(usize, &HandIn)]) -> ClassMarks {
    let mut found = Vec::new();
    for &(row, hand_in) in students {
        let mut hand_in = hand_in.clone();
        if hand_in.id.is_empty() {
            hand_in.name = NAMES[row].into();
        } else {
            hand_in.id = format!("{}, {}", 101 + row, hand_in.id);
        }
        found.push(Found { place: format!("{row}.txt"), sender: String::new(), what: Ok(hand_in) });
    }
    let host = Host { threads: 1, stops: || false, tells: |_, _| () };
    let class = Class { list: Some(list), ..Class::default() };
    let cases = grade(&Course::new(), found.clone(), class, host).unclear;
    let chosen: Vec<(String, u32)> = cases.into_iter().map(|case| (case.key(), 0)).collect();
    grade(course, found, Class { chosen: &chosen, ..class }, host)
}

struct Outcome {
    /// The mark of each student in two gradebooks: with a maximum of 10, and with a new column.
    lines: Vec<(String, String)>,
    warns: bool,
}

/// `None` if the teacher is asked what counts.
fn outcome(named: &Course, list: &ClassList, students: &[(usize, &HandIn)]) -> Option<Outcome> {
    let assumed;
    let course = if named.is_empty() {
        assumed = course(&[marks(named, list, students).assigned.first()?]);
        &assumed
    } else {
        named
    };
    let marks = marks(course, list, students);
    let text = |column| {
        let filling = Filling { column: Some(column), worth: Worth::each(Points::whole(1)), thresholds: &[] };
        gradebook(course, &marks, list, filling).text.expect("the column takes points")
    };
    let cell = |line: &str, column| line.split(',').nth(column).expect("a cell").to_owned();
    let lines = text("Grade")
        .lines()
        .zip(text("New").lines())
        .skip(1)
        .map(|(scaled, plain)| (cell(scaled, 2), cell(plain, 3)))
        .collect();
    Some(Outcome { lines, warns: !counting::maximums_by_majority(course, &marks).is_empty() })
}

#[test]
#[ignore = "slow"]
fn one_more_hand_in_changes_no_other_mark_without_a_question_or_a_warning() {
    let list = ClassList::read(LIST).expect("a list");
    let hand_ins = hand_ins();
    let mut classes = Vec::new();
    for first in 0..hand_ins.len() {
        for second in first..hand_ins.len() {
            classes.push(vec![first, second]);
            classes.extend((second..hand_ins.len()).map(|third| vec![first, second, third]));
        }
    }
    let (mut asked, mut warned, mut same) = (0, 0, 0);
    for named in [&[][..], &[QUIZ], &[LEVEL], &[QUIZ, LEVEL]] {
        let course = course(named);
        for class in &classes {
            let students: Vec<_> = class.iter().map(|&kind| &hand_ins[kind]).enumerate().collect();
            let Some(after) = outcome(&course, &list, &students) else {
                asked += 1;
                continue;
            };
            for new in 0..students.len() {
                let mut others = students.clone();
                others.remove(new);
                let before = outcome(&course, &list, &others).expect("fewer hand-ins raise no new question");
                for (row, _) in others {
                    if before.lines[row] == after.lines[row] {
                        same += 1;
                    } else {
                        assert!(
                            after.warns,
                            "{named:?}, {class:?}: {:?} became {:?}",
                            before.lines[row], after.lines[row]
                        );
                        warned += 1;
                    }
                }
            }
        }
    }
    assert!(asked > 0 && warned > 0 && same > 10 * warned, "{asked}, {warned}, {same}");
}

#[test]
fn a_file_that_was_saved_after_an_update_marks_earlier_answers_in_their_own_edition() {
    let list = ClassList::read(LIST).expect("a list");
    let earlier = &hand_ins()[2];
    let table = |text: &str| {
        let level = Assignment::new(LEVEL, &parse(text).expect("a level")).expect("it begins");
        let course = Course::from_iter(level);
        let filling =
            Filling { column: Some("Grade"), worth: Worth::each(Points::whole(1)), thresholds: &[] };
        gradebook(&course, &marks(&course, &list, &[(0, earlier)]), &list, filling)
            .text
            .expect("it has points")
    };
    assert_eq!(table(&with_edition(LEVEL_TEXT, Edition::LATEST)), table(LEVEL_TEXT));
}
