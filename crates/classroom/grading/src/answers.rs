//! Which answers count if a student has handed in several times.
//!
//! The browser keeps the first answer to each question, so a later hand-in only adds answers. Two different answers to one
//! question mean that the student began again, and nothing in the codes says which came first.

use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_protocol::edition::Edition;

use crate::course::Chosen;
use crate::table::one_line;
use crate::{Class, Course, Student, Unclear};

/// The answers of one hand-in to one lesson or quiz.
#[derive(Clone, Debug)]
pub(crate) struct AnswerSheet {
    /// The number of the hand-in among those of the student.
    pub(crate) hand_in: usize,
    /// The index of the lesson or quiz in the course.
    pub(crate) assignment: usize,
    /// `None` in a quiz.
    pub(crate) edition: Option<Edition>,
    pub(crate) chosen: Vec<Option<Chosen>>,
}

impl AnswerSheet {
    fn answer(&self, question: usize) -> Option<&Chosen> {
        self.chosen.get(question)?.as_ref()
    }
}

fn count_right(chosen: &[Option<Chosen>]) -> usize {
    chosen.iter().flatten().filter(|chosen| chosen.is_right).count()
}

/// The answers in these sheets of one assignment, and whether any two contradict each other. Such a question gets the answer of
/// the hand-in `first`, or else none.
fn combine(sheets: &[&AnswerSheet], first: Option<usize>) -> (Vec<Option<Chosen>>, bool) {
    let first = sheets.iter().find(|sheet| Some(sheet.hand_in) == first);
    let mut combined = Vec::new();
    let mut has_conflict = false;
    for question in 0..sheets.iter().map(|sheet| sheet.chosen.len()).max().unwrap_or(0) {
        let mut answers = sheets.iter().filter_map(|sheet| sheet.answer(question));
        let mut answer = answers.next();
        if answers.any(|other| Some(other) != answer) {
            has_conflict = true;
            answer = first.and_then(|first| first.answer(question));
        }
        combined.push(answer.cloned());
    }
    (combined, has_conflict)
}

impl Student {
    /// Gives the student's marks their answers. Returns the case for the teacher if the hand-ins contradict each other.
    pub(crate) fn settle_answers(&mut self, course: &Course, class: Class<'_>) -> Option<Unclear> {
        if !self.take_answers(course, None) {
            return None;
        }
        let has_answers = |hand_in: &usize| self.sheets.iter().any(|sheet| sheet.hand_in == *hand_in);
        let hand_ins: Vec<usize> = (0..self.hand_ins.len()).filter(has_answers).collect();
        let choices: Vec<String> = hand_ins.iter().map(|&hand_in| self.label_of(hand_in)).collect();
        let why = t!(
            "The hand-ins of {name} answer the same question differently, and only the first answer counts: {files}.",
            name = one_line(&self.name, 60),
            files = choices.join(signs().list)
        );
        let case = Unclear::new(why.clone(), t!("Which came first?"), choices, class);
        if let Some(choice) = case.chosen {
            self.take_answers(course, Some(hand_ins[choice as usize]));
            let file = &case.choices[choice as usize];
            self.doubts.push(t!("The hand-ins have different answers. You chose {file} as the first.", file));
        } else {
            self.is_unclear = true;
            self.has_conflict = true;
            self.doubts.insert(0, t!("Unclear: {why}", why));
        }
        Some(case)
    }

    /// Returns whether any answers contradict each other.
    fn take_answers(&mut self, course: &Course, first: Option<usize>) -> bool {
        let mut has_conflict = false;
        for (index, (assignment, mark)) in course.iter().zip(&mut self.marks).enumerate() {
            let sheets: Vec<&AnswerSheet> =
                self.sheets.iter().filter(|sheet| sheet.assignment == index).collect();
            if sheets.is_empty() {
                continue;
            }
            let (chosen, differ) = combine(&sheets, first);
            has_conflict |= differ;
            // With the most questions, no student has more right answers than questions.
            let editions = sheets.iter().filter_map(|sheet| sheet.edition);
            mark.edition = editions.max_by_key(|&edition| (assignment.questions(Some(edition)), edition));
            mark.right = Some(count_right(&chosen));
            mark.chosen = chosen;
        }
        has_conflict
    }

    /// The file of a hand-in, with its number of right answers.
    fn label_of(&self, hand_in: usize) -> String {
        let own = self.sheets.iter().filter(|sheet| sheet.hand_in == hand_in);
        tn!(
            own.map(|sheet| count_right(&sheet.chosen)).sum::<usize>(),
            "{file} ({count} right answer)",
            "{file} ({count} right answers)",
            file = one_line(&self.hand_ins[hand_in], 200)
        )
    }
}
