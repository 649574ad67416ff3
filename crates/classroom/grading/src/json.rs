//! The marks for autograders.

use serde_json::{Value, json};

use crate::{ClassMarks, Course, Points, Student, Worth, counting, remarks};

/// One result for one student, and a list for several.
#[must_use]
pub fn json(course: &Course, marks: &ClassMarks, worth: Worth) -> String {
    if marks.students.iter().filter(|student| student.has_work()).count() < 2 {
        return json_of_one(course, marks, worth);
    }
    let warnings = counting::warnings(course, marks);
    let results = marks.students.iter().map(|student| result(course, marks, student, worth, &warnings));
    format!("{:#}\n", Value::Array(results.collect()))
}

/// What autograders such as Gradescope read from `results.json`: always one object. A submission is one student, also with
/// files beside the code.
#[must_use]
pub fn json_of_one(course: &Course, marks: &ClassMarks, worth: Worth) -> String {
    let (with_work, others): (Vec<&Student>, Vec<&Student>) =
        marks.students.iter().partition(|student| student.has_work());
    let mut notes = Vec::new();
    for other in others {
        notes.extend(remarks::about_files(marks, other).iter().map(|why| format!("{}: {why}", other.name)));
    }
    let nothing = |why: String| json!({ "score": 0, "output": why, "tests": [] });
    let value = match (&with_work[..], &marks.students[..]) {
        ([only], _) => {
            result(course, marks, only, worth, &[notes, counting::warnings(course, marks)].concat())
        }
        ([], [only]) => result(course, marks, only, worth, &[]),
        ([], _) => nothing([vec!["There is no hand-in.".to_owned()], notes].concat().join(" ")),
        (several, _) => {
            let names = several.iter().map(|student| &*student.name).collect::<Vec<_>>().join(", ");
            nothing(format!(
                "This submission has the codes of several students: {names}. Hand in only your own code."
            ))
        }
    };
    format!("{value:#}\n")
}

/// A whole number has no decimals in JSON.
fn number(points: Points) -> Value {
    points.as_whole().map_or_else(|| json!(points.hundredths as f64 / 100.0), Value::from)
}

/// `notes` follow the student's own remarks.
fn result(course: &Course, marks: &ClassMarks, student: &Student, worth: Worth, notes: &[String]) -> Value {
    let mut tests = Vec::new();
    for (one, mark) in course.iter().zip(&student.marks) {
        let mut remarks = remarks::about_work(one, mark, student);
        let mut test = |name: String, score: Points, max: Points, said: Option<String>| {
            let status = if score == max { "passed" } else { "failed" };
            let output = said.into_iter().chain(remarks.drain(..)).collect::<Vec<_>>().join(" ");
            let (score, max) = (number(score), number(max));
            tests.push(
                json!({ "name": name, "score": score, "max_score": max, "status": status, "output": output }),
            );
        };
        if one.judge.is_some() {
            let said = mark.verdict.as_ref().filter(|verdict| verdict.is_solved()).map(ToString::to_string);
            test(one.title.clone(), worth.task * usize::from(mark.is_solved()), worth.task, said);
        }
        if mark.questions > 0 {
            let right = mark.right.unwrap_or(0);
            let said = format!("{right} of {} answers are right.", mark.questions);
            let name = format!("{}: questions", one.title);
            test(name, worth.answer * right, worth.answer * mark.questions, Some(said));
        }
    }
    let mut output = remarks::about_files(marks, student);
    if student.is_unclear {
        tests.clear();
        output = remarks::doubts(course, marks, student);
    }
    output.extend_from_slice(notes);
    let score = number(worth.earned(student).unwrap_or_default());
    json!({ "name": student.name, "score": score, "output": output.join(" "), "tests": tests })
}
