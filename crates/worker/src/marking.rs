//! Marks for the hand-ins of a class, as `recraft grade` gives them.

use recraft_marks::table::{self, Points};
use recraft_marks::{Assignment, ClassList, Finder, Host, Piece, grade};
use recraft_script::parse;
use recraft_sim::{code_of_choice, code_of_record};
use recraft_words::t;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marking {
    /// The name of the task, the lesson or the quiz in hand-ins.
    pub name: String,
    pub subject: Subject,
    pub pieces: Vec<Piece>,
    /// The text of the class list.
    pub class: Option<String>,
    /// What a solved task and a right answer are worth.
    pub points: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    Scenario(String),
    Quiz {
        title: String,
        /// The name and the text of each question's template.
        templates: Vec<(String, String)>,
    },
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marked {
    /// The cells of the table. The first row is its head.
    pub rows: Vec<Vec<String>>,
    /// The sentences below it.
    pub remarks: Vec<String>,
    pub csv: String,
    pub excel: String,
    /// The class list with the points, if there is one.
    pub gradebook: Option<String>,
}

code_of_record!(Marking { name, subject, pieces, class, points });
code_of_choice!(Subject { 0 => Scenario(text), 1 => Quiz { title, templates } });
code_of_record!(Marked { rows, remarks, csv, excel, gradebook });

pub(crate) fn mark(Marking { name, subject, pieces, class, points }: Marking) -> Result<Marked, String> {
    let assignment = match subject {
        Subject::Quiz { title, templates } => Some(Assignment::quiz(name, title, templates)),
        Subject::Scenario(text) => {
            parse(&text).map_or(Ok(None), |scenario| Assignment::new(&name, &scenario))?
        }
    };
    let course = vec![assignment.ok_or(t!("This scenario has no task and no questions."))?];
    let class = class.map(|text| ClassList::read(text.as_bytes())).transpose();
    let class = class.map_err(|why| t!("The class list cannot be read: {why}.", why))?;
    let mut finder = Finder::default();
    pieces.into_iter().for_each(|piece| finder.look_into(piece));
    // The page stops a worker by ending it.
    let marks = grade(
        &course,
        finder.finish(),
        class.as_ref(),
        Host { threads: 1, stops: || false, tells: |_, _| () },
    );
    let points = Points { task: points, answer: points };
    let mut remarks = table::equal_runs(&course, &marks);
    remarks.push(marks.summary(&course));
    Ok(Marked {
        rows: table::cells(&course, &marks),
        remarks,
        csv: table::csv(&course, &marks, points, ','),
        excel: table::csv(&course, &marks, points, ';'),
        gradebook: class.map(|class| table::gradebook(&course, &marks, &class, None, points)),
    })
}
