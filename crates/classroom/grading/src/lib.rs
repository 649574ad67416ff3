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

mod class;
pub mod counting;
mod course;
pub mod exam;
mod found;
mod gradebook;
#[cfg(feature = "files")]
mod json;
mod judged;
mod names;
mod owner;
mod reading;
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
pub use owner::Unclear;
pub use reading::Reading;
pub use students::{ClassMarks, EqualRuns, Student, StudentMark};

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

/// The students of a class, and what the teacher has decided.
#[derive(Clone, Copy, Debug)]
pub struct Class<'a> {
    pub list: &'a ClassList,
    /// For each [unclear case](ClassMarks::unclear): the place of the teacher's choice.
    pub chosen: &'a [Option<u32>],
}

/// Gives the marks. Students are in the order of the class list, and then in that of their names. Unclear hand-ins come first.
#[must_use]
pub fn grade(course: &Course, mut found: Vec<Found>, class: Option<Class<'_>>, host: Host) -> ClassMarks {
    for hand_in in found.iter_mut().filter_map(|found| found.what.as_mut().ok()) {
        hand_in.id = recraft_i18n::full_width::narrowed(&hand_in.id);
    }
    let (mut marks, jobs) = students::assign_hand_ins(course, found, class);
    let verdicts = judged::judge_all(course, &jobs, host);
    students::add_verdicts(course, &mut marks, &jobs, verdicts);
    marks
}
