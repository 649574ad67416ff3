//! Marks for the hand-ins of a class, as `recraft grade` gives them.

use recraft_marks::table::{self, Points};
use recraft_marks::tally::{Tally, tallies};
use recraft_marks::{
    Assignment, Class, ClassList, Finder, Gradebook, Host, Piece, Unclear, grade, gradebook,
};
use recraft_script::parse;
use recraft_sim::{code_of_choice, code_of_record};
use recraft_words::t;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marking {
    /// The tasks, lessons and quizzes, each with its name in hand-ins.
    pub subjects: Vec<(String, Subject)>,
    pub pieces: Vec<Piece>,
    /// The text of the class list.
    pub class: Option<String>,
    /// What the teacher has chosen in each unclear case.
    pub chosen: Vec<Option<u32>>,
    /// The column of the class list for the points, if the teacher has chosen one.
    pub column: Option<String>,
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
    /// How many cases are still unclear.
    pub warning: Option<String>,
    pub unclear: Vec<Unclear>,
    /// The other sentences above it.
    pub remarks: Vec<String>,
    pub tallies: Vec<Tally>,
    /// The names of what students have also handed in.
    pub other_works: Vec<String>,
    pub csv: String,
    pub excel: String,
    /// The class list with the points, if there is one.
    pub gradebook: Option<Gradebook>,
}

code_of_record!(Marking { subjects, pieces, class, chosen, column, points });
code_of_choice!(Subject { 0 => Scenario(text), 1 => Quiz { title, templates } });
code_of_record!(Marked { rows, warning, unclear, remarks, tallies, other_works, csv, excel, gradebook });

pub(crate) fn mark(
    Marking { subjects, pieces, class, chosen, column, points }: Marking,
) -> Result<Marked, String> {
    let mut course = Vec::new();
    for (name, subject) in subjects {
        let assignment = match subject {
            Subject::Quiz { title, templates } => Some(Assignment::quiz(name.clone(), title, templates)),
            Subject::Scenario(text) => {
                parse(&text).map_or(Ok(None), |scenario| Assignment::new(&name, &scenario))?
            }
        };
        course.push(
            assignment.ok_or_else(|| t!("“{name}” has no task and no questions, or it has errors.", name))?,
        );
    }
    let class = class.map(|text| ClassList::read(text.as_bytes())).transpose();
    let class = class.map_err(|why| t!("The class list cannot be read: {why}.", why))?;
    let mut finder = Finder::default();
    pieces.into_iter().for_each(|piece| finder.look_into(piece));
    // The page stops a worker by ending it.
    let host = Host { threads: 1, stops: || false, tells: |_, _| () };
    let marks =
        grade(&course, finder.finish(), class.as_ref().map(|list| Class { list, chosen: &chosen }), host);
    let points = Points { task: points, answer: points };
    let remarks = [marks.summary(&course)].into_iter().chain(class.iter().filter_map(ClassList::remark));
    Ok(Marked {
        rows: table::cells(&course, &marks),
        warning: marks.warning(),
        remarks: remarks.chain(table::equal_runs(&course, &marks)).collect(),
        tallies: tallies(&course, &marks),
        csv: table::csv(&course, &marks, points, ','),
        excel: table::csv(&course, &marks, points, ';'),
        gradebook: class.map(|class| gradebook(&course, &marks, &class, column.as_deref(), points)),
        other_works: marks.other_works.into_vec(),
        unclear: marks.unclear,
    })
}
