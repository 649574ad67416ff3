//! The marks for autograders.

use serde_json::{Value, json};

use crate::table::{self, Points, remarks};
use crate::{Course, Marks, Student};

/// What autograders such as Gradescope read from `results.json`. For several students, it is a list.
#[must_use]
pub fn json(course: &Course, marks: &Marks, points: Points) -> String {
    // A submission is one student, also with files beside the code.
    let with_work: Vec<&Student> = marks.students.iter().filter(|student| student.has_work()).collect();
    let mut results: Vec<Value> = if let [only] = with_work[..] {
        let mut only = only.clone();
        let others = marks.students.iter().filter(|student| !student.has_work());
        only.remarks.extend(
            others.flat_map(|other| other.remarks.iter().map(|why| format!("{}: {why}", other.name))),
        );
        vec![result(course, &only, points)]
    } else {
        marks.students.iter().map(|student| result(course, student, points)).collect()
    };
    let value = match results.len() {
        0 => json!({ "score": 0, "output": "There is no hand-in.", "tests": [] }),
        1 => results.remove(0),
        _ => Value::Array(results),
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
        if one.questions() > 0 {
            let (right, all) = (mark.right.unwrap_or(0) as u32, one.questions() as u32);
            let output = format!("{right} of {all} answers are right.");
            test(format!("{}: questions", one.title), right * points.answer, all * points.answer, output);
        }
    }
    let score = table::points(student, points);
    json!({ "name": student.name, "score": score, "output": student.remarks.join(" "), "tests": tests })
}
