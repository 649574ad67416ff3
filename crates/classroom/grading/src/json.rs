//! The marks for autograders.

use serde_json::{Value, json};

use crate::table::{self, Points, remarks};
use crate::{ClassMarks, Course, Student};

/// One result for one student, and a list for several.
#[must_use]
pub fn json(course: &Course, marks: &ClassMarks, points: Points) -> String {
    if marks.students.iter().filter(|student| student.has_work()).count() < 2 {
        return json_of_one(course, marks, points);
    }
    let results = marks.students.iter().map(|student| result(course, student, points));
    format!("{:#}\n", Value::Array(results.collect()))
}

/// What autograders such as Gradescope read from `results.json`: always one object. A submission is one student, also with
/// files beside the code.
#[must_use]
pub fn json_of_one(course: &Course, marks: &ClassMarks, points: Points) -> String {
    let (with_work, others): (Vec<&Student>, Vec<&Student>) =
        marks.students.iter().partition(|student| student.has_work());
    let others =
        others.iter().flat_map(|other| other.remarks.iter().map(|why| format!("{}: {why}", other.name)));
    let nothing = |why: String| json!({ "score": 0, "output": why, "tests": [] });
    let value = match (&with_work[..], &marks.students[..]) {
        ([only], _) => {
            let mut only = (*only).clone();
            only.remarks.extend(others);
            result(course, &only, points)
        }
        ([], [only]) => result(course, only, points),
        ([], _) => nothing(
            ["There is no hand-in.".to_owned()].into_iter().chain(others).collect::<Vec<_>>().join(" "),
        ),
        (several, _) => {
            let names = several.iter().map(|student| &*student.name).collect::<Vec<_>>().join(", ");
            nothing(format!(
                "This submission has the codes of several students: {names}. Hand in only your own code."
            ))
        }
    };
    format!("{value:#}\n")
}

fn result(course: &Course, student: &Student, points: Points) -> Value {
    let mut tests = Vec::new();
    for (one, mark) in course.iter().zip(&student.marks) {
        let mut test = |name: String, score: u32, max: u32, output: String| {
            let status = if score == max { "passed" } else { "failed" };
            tests.push(
                json!({ "name": name, "score": score, "max_score": max, "status": status, "output": output }),
            );
        };
        if one.judge.is_some() {
            let said = mark.verdict.as_ref().filter(|verdict| verdict.is_solved()).map(ToString::to_string);
            let output: Vec<String> = said.into_iter().chain(remarks(one, mark)).collect();
            test(one.title.clone(), u32::from(mark.is_solved()) * points.task, points.task, output.join(" "));
        }
        if mark.questions > 0 {
            let right = mark.right.unwrap_or(0) as u32;
            let all = mark.questions as u32;
            let output = format!("{right} of {all} answers are right.");
            test(format!("{}: questions", one.title), right * points.answer, all * points.answer, output);
        }
    }
    if student.is_unclear {
        tests.clear();
    }
    let score = if student.is_unclear { 0 } else { table::points(student, points) };
    json!({ "name": student.name, "score": score, "output": student.remarks.join(" "), "tests": tests })
}
