//! Marks for what students hand in.
//!
//! 1. `recraft_unpacker` takes the texts out of mails, documents, tables and zips, and [`Finder`] finds the codes in them.
//! 2. [`Course`] has the tasks and lessons of the teacher, and [`ClassList`] the students. [`counting`] says what counts.
//! 3. [`grade`] decides who is who, plays each run again, and collects the [`ClassMarks`].
//! 4. [`table`] writes them as text and as CSV, and [`gradebook`] for learning platforms. [`tally`] counts the answers.
//!
//! [`exam`] makes an exam to print.
//!
//! One bad file never costs another student the mark: whatever cannot be read is a remark. Each run has a limit, which is
//! a number of events and not a time, so all machines give the same marks.

mod answers;
mod class;
pub mod counting;
mod course;
pub mod exam;
mod found;
mod gradebook;
#[cfg(feature = "files")]
mod json;
mod judged;
mod lookup;
mod names;
mod owner;
mod platform;
mod points;
mod reading;
mod remarks;
mod scale;
mod students;
pub mod table;
pub mod tally;

pub use class::{BOM, ClassList};
pub use course::{Assignment, Course};
pub use found::{Finder, Found, NoHandIn, Piece};
pub use gradebook::{Filling, Gradebook, gradebook};
#[cfg(feature = "files")]
pub use json::{json, json_of_one};
pub use judged::EVENTS_MAX;
pub use names::{contradict, extends_name};
pub use points::{Points, Worth};
pub use reading::Reading;
pub use students::{ClassMarks, EqualRuns, Student, StudentMark, Unclear};

/// How the host follows and stops the work.
#[derive(Clone, Copy, Debug)]
pub struct Host {
    /// The number of threads. A browser has one.
    pub threads: usize,
    /// Whether to stop now.
    pub stops: fn() -> bool,
    /// How many runs have been judged, and how many there are.
    pub tells: fn(usize, usize),
}

/// What the teacher knows besides the hand-ins, and has decided.
#[derive(Clone, Copy, Debug, Default)]
pub struct Class<'a> {
    pub list: Option<&'a ClassList>,
    /// The [key](Unclear::key) of each decided case, with the index of the teacher's choice. More hand-ins can change the order
    /// of the cases, so their numbers would not do.
    pub chosen: &'a [(String, u32)],
    /// The names of works, each with the title that remarks use instead.
    pub titles: &'a [(String, String)],
}

/// Gives the marks. Students are in the order of the class list, and then in that of their names. Unclear hand-ins come first.
#[must_use]
pub fn grade(course: &Course, mut found: Vec<Found>, class: Class<'_>, host: Host) -> ClassMarks {
    for hand_in in found.iter_mut().filter_map(|found| found.what.as_mut().ok()) {
        hand_in.id = recraft_i18n::full_width::narrowed(&hand_in.id);
    }
    let (mut marks, jobs) = students::assign_hand_ins(course, found, class);
    let verdicts = judged::judge_all(course, &jobs, host);
    students::add_verdicts(course, &mut marks, &jobs, verdicts, class);
    marks
}
