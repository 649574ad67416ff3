//! Marks for what students hand in.
//!
//! 1. [`containers`] takes the texts out of mails, documents, tables and zips, and [`Finder`] finds the codes in them.
//! 2. [`Course`] has the tasks and lessons of the teacher, and [`ClassList`] the students.
//! 3. [`grade`] decides who is who, plays each run again, and collects the [`Marks`].
//! 4. [`table`] writes them as text, as CSV and for learning platforms.
//!
//! One bad file never costs another student the mark: whatever cannot be read is a remark. Each run has a limit, which is
//! a number of events and not a time, so all machines give the same marks.

mod class;
pub mod containers;
mod course;
mod found;
#[cfg(feature = "files")]
mod json;
mod judged;
mod students;
pub mod table;

pub use class::ClassList;
pub use course::{Assignment, Course};
pub use found::{Finder, Found, Piece};
#[cfg(feature = "files")]
pub use json::json;
pub use judged::EVENTS_MAX;
pub use students::{Mark, Marks, Student};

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

/// Gives the marks. Students are in the order of the class list, and then in that of their names.
#[must_use]
pub fn grade(course: &Course, found: Vec<Found>, class: Option<&ClassList>, host: Host) -> Marks {
    let (mut students, jobs) = students::sort_out(course, found, class);
    let verdicts = judged::judged(course, &jobs, host);
    students::note(course, &mut students, &jobs, verdicts)
}
