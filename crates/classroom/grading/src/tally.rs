//! For each question, how many students chose which answer.

use recraft_i18n::punctuation::{signs, with_colon};
use recraft_i18n::t;
use recraft_i18n::wide::is_in_word;
use recraft_scenario::parse;
use recraft_sim::codec_of_record;
use recraft_sim::order::Order as _;

use crate::course::{AnswerKey, Chosen};
use crate::table::one_line;
use crate::{Assignment, ClassMarks, Course, remarks};

/// The answers of a class to one question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The title of the lesson or the quiz.
    pub of: String,
    pub question: String,
    pub answers: Vec<Share>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Share {
    pub answer: String,
    pub is_right: bool,
    pub students: u32,
}

codec_of_record!(Tally { of, question, answers });
codec_of_record!(Share { answer, is_right, students });

/// In a quiz, each student has another run. So the right answers count together, and so do the wrong ones that name a node.
pub(crate) fn of_quiz(choice: &str, is_right: bool) -> String {
    let is_node = |word: &str| word.strip_prefix('n').is_some_and(|number| number.parse::<u32>().is_ok());
    if is_right {
        right_answer().into()
    } else if choice.split(|c| !is_in_word(c)).any(is_node) {
        t!("A wrong answer that names a node").into()
    } else {
        choice.to_owned()
    }
}

/// The tally marks the right choice of the class's edition. If the student's edition had another one, the answer counts
/// apart.
fn counts_as<'a>(key: &AnswerKey, place: usize, chosen: &'a Chosen) -> &'a str {
    let right = key.right.get(place).copied().flatten();
    let right = right.and_then(|right| key.asked[place].choices.get(right as usize));
    match (chosen.is_right, right == Some(&chosen.text)) {
        (true, false) => right_answer(),
        (false, true) => wrong_answer(),
        _ => &chosen.text,
    }
}

pub(crate) fn right_answer() -> &'static str {
    t!("The right answer")
}

pub(crate) fn no_answer() -> &'static str {
    t!("No answer")
}

pub(crate) fn wrong_answer() -> &'static str {
    t!("A wrong answer")
}

/// The questions, each with its known answers and no students yet.
fn questions(assignment: &Assignment, key: &AnswerKey) -> Vec<(String, Vec<Share>)> {
    let share = |answer: &str, is_right| Share { answer: answer.to_owned(), is_right, students: 0 };
    let of_lesson = key.asked.iter().zip(&key.right).map(|(asked, right)| {
        let choices =
            asked.choices.iter().zip(0..).map(|(choice, place)| share(choice, Some(place) == *right));
        (asked.text.clone(), choices.collect())
    });
    let of_quiz = assignment.templates.iter().map(|(name, text)| {
        let title = parse(text).ok().and_then(|template| template.title);
        (title.unwrap_or_else(|| name.clone()), vec![share(right_answer(), true)])
    });
    of_lesson.chain(of_quiz).collect()
}

/// The questions with choices, in their order.
#[must_use]
pub fn tallies(course: &Course, marks: &ClassMarks) -> Vec<Tally> {
    let mut all = Vec::new();
    for (place, assignment) in course.iter().enumerate() {
        let taken = || {
            marks
                .students
                .iter()
                .filter(|student| !student.is_unclear)
                .map(|student| &student.marks[place])
                .filter(|mark| mark.right.is_some())
        };
        let key = assignment.key_for_tally(marks.edition(place));
        for (nth, (question, mut answers)) in questions(assignment, &key).into_iter().enumerate() {
            if answers.is_empty() {
                continue;
            }
            for mark in taken() {
                let chosen = mark.chosen.get(nth).and_then(Option::as_ref);
                let chosen = chosen.map_or(no_answer(), |chosen| counts_as(&key, nth, chosen));
                match answers.iter_mut().find(|share| share.answer == chosen) {
                    Some(share) => share.students += 1,
                    None => {
                        let is_right = chosen == right_answer();
                        answers.push(Share { answer: chosen.to_owned(), is_right, students: 1 });
                    }
                }
            }
            all.push(Tally {
                of: assignment.title.clone(),
                question: format!("{}. {question}", nth + 1),
                answers,
            });
        }
    }
    all
}

impl Tally {
    /// How many students have chosen a wrong answer. Those without an answer do not count.
    #[must_use]
    pub fn wrong(&self) -> u32 {
        let is_wrong = |share: &&Share| !share.is_right && share.answer != no_answer();
        self.answers.iter().filter(is_wrong).map(|share| share.students).sum()
    }

    /// Names the question, and says how many students got it wrong.
    #[must_use]
    pub fn summary(&self) -> String {
        t!(
            "{count} of {all} wrong in “{title}”: {question}",
            count = self.wrong(),
            all = self.answers.iter().map(|share| share.students).sum::<u32>(),
            title = one_line(&self.of, 80),
            question = one_line(&self.question, 400)
        )
    }
}

/// The few questions with the most wrong answers, the worst first.
#[must_use]
pub fn hardest(tallies: &[Tally]) -> Vec<&Tally> {
    const SHOWN: usize = 3;
    let mut wrong: Vec<&Tally> = tallies.iter().filter(|tally| tally.wrong() > 0).collect();
    wrong.order_by_key(|tally| std::cmp::Reverse(tally.wrong()));
    wrong.truncate(SHOWN);
    wrong
}

/// The tallies for the terminal.
#[must_use]
pub fn text(course: &Course, marks: &ClassMarks) -> String {
    let mut text = String::new();
    let mut title = String::new();
    for Tally { of, question, answers } in tallies(course, marks) {
        if of != title {
            text += &format!("{}\n", one_line(&of, 200));
            title = of;
        }
        text += &format!("  {}\n", one_line(&question, 400));
        for Share { answer, is_right, students } in answers {
            text +=
                &format!("  {students:>5} {} {}\n", if is_right { '✓' } else { ' ' }, one_line(&answer, 200));
        }
    }
    text
}

/// A line for each student about whose answers there is a doubt.
#[must_use]
pub fn doubts(course: &Course, marks: &ClassMarks) -> Vec<String> {
    let mut lines = Vec::new();
    for student in &marks.students {
        let doubts = remarks::doubts(course, marks, student).join(signs().space);
        if !doubts.is_empty() {
            lines.push(one_line(&with_colon(&student.name, doubts), usize::MAX));
        }
    }
    lines
}
