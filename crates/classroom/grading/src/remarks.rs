//! What the teacher should know about a mark. The table, the CSV, the JSON and the gradebook all take it from here.
//!
//! A *doubt* is something to check before the mark is given out. The other remarks only explain lost points.

use recraft_i18n::punctuation::{signs, with_colon};
use recraft_i18n::{t, tn};

use crate::table::one_line;
use crate::tally::no_answer;
use crate::{Assignment, ClassMarks, Course, Student, StudentMark};

/// The doubts about a student's files as a whole.
fn doubts_about_files(marks: &ClassMarks, student: &Student) -> Vec<String> {
    let mut doubts = student.doubts.clone();
    if student.hand_ins.is_empty() {
        return doubts;
    }
    if student.marks.iter().any(|mark| !mark.is_handed_in) {
        doubts.extend(other_works(marks, student));
    } else if !student.has_work() {
        doubts.push(t!("The hand-in has no answers and no runs.").into());
    }
    doubts
}

fn other_works(marks: &ClassMarks, student: &Student) -> Option<String> {
    let quoted = |name| t!("“{line}”", line = one_line(marks.titles.get(name).unwrap_or(name), 80));
    let works: Vec<String> = student.other_works.iter().map(quoted).collect();
    (!works.is_empty()).then(|| t!("Not counted: {works}.", works = works.join(signs().list)))
}

/// The remarks about a student's files as a whole.
pub(crate) fn about_files(marks: &ClassMarks, student: &Student) -> Vec<String> {
    let mut remarks = doubts_about_files(marks, student);
    if student.files.is_empty() && remarks.is_empty() {
        remarks.push(t!("No hand-in.").into());
    }
    if student.marks.iter().all(|mark| mark.is_handed_in) {
        remarks.extend(other_works(marks, student));
    }
    remarks
}

fn doubts_about_work(mark: &StudentMark, student: &Student) -> Vec<String> {
    let mut doubts = Vec::new();
    if !mark.is_handed_in && !student.hand_ins.is_empty() {
        doubts.push(t!("This is not in the hand-in.").into());
    }
    if mark.had_other_questions {
        doubts.push(
            t!(
                "The student had other questions or answers than this text. Mark with the text of their link."
            )
            .into(),
        );
    }
    if mark.endless > 0 {
        doubts.push(t!("A run has too many events, so it was not played to its end.").into());
    }
    if mark.foreign > 0 {
        doubts.push(t!(
            "{count} of the questions cannot be made again, and give no points. Mark with the version of the lab that the student used.",
            count = mark.foreign
        ));
    }
    if mark.equal_runs > 0 {
        doubts.push(tn!(
            mark.equal_runs,
            "{count} other student has the same run.",
            "{count} other students have the same run."
        ));
    }
    doubts
}

/// The remarks about one task, lesson or quiz of a student.
pub(crate) fn about_work(assignment: &Assignment, mark: &StudentMark, student: &Student) -> Vec<String> {
    let mut remarks = Vec::new();
    match &mark.verdict {
        Some(verdict) if !verdict.is_solved() => remarks.push(verdict.to_string()),
        None if assignment.judge.is_some() && mark.is_handed_in && mark.runs == 0 => {
            remarks.push(t!("No run.").into());
        }
        _ => {}
    }
    remarks.extend(doubts_about_work(mark, student));
    let answered = mark.chosen.iter().flatten().filter(|chosen| chosen.text != no_answer()).count();
    let open = mark.questions.saturating_sub(answered + mark.foreign);
    if open > 0 && mark.is_handed_in && !student.has_conflict {
        remarks.push(tn!(open, "{count} question has no answer.", "{count} questions have no answer."));
    }
    if mark.runs > 1 {
        remarks.push(t!("{count} runs, and the best one counts.", count = mark.runs));
    }
    remarks
}

/// All remarks about a student.
pub(crate) fn all(course: &Course, marks: &ClassMarks, student: &Student) -> Vec<String> {
    let of_works = with_titles(course, student, |one, mark| about_work(one, mark, student));
    [about_files(marks, student), of_works].concat()
}

/// Those of them that are doubts.
pub(crate) fn doubts(course: &Course, marks: &ClassMarks, student: &Student) -> Vec<String> {
    let of_works = with_titles(course, student, |_, mark| doubts_about_work(mark, student));
    [doubts_about_files(marks, student), of_works].concat()
}

/// The remarks about each work. If several count, they begin with its title.
fn with_titles(
    course: &Course,
    student: &Student,
    remarks_of: impl Fn(&Assignment, &StudentMark) -> Vec<String>,
) -> Vec<String> {
    let mut all = Vec::new();
    for (one, mark) in course.iter().zip(&student.marks) {
        let remarks = remarks_of(one, mark).join(signs().space);
        if !remarks.is_empty() {
            all.push(if course.len() > 1 { with_colon(&one.title, remarks) } else { remarks });
        }
    }
    all
}
