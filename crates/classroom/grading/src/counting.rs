//! What counts, and what else the students have handed in.
//!
//! Everything that counts raises the maximum of every student. So the teacher decides it, with a link or by hand, and never a
//! student or a majority.

use recraft_i18n::punctuation::{signs, two_sentences};
use recraft_i18n::{t, tn};
use recraft_protocol::table::{SmallSet, Table};
use recraft_scenario::chapters::ChapterWork;
use recraft_share::hand_in::HandIn;
use recraft_sim::codec_of_record;
use recraft_sim::order::Order;

use crate::table::one_line;
use crate::{ClassMarks, Course, Found, Worth};

/// A remark names so many works that do not count.
const SHOWN_MAX: usize = 10;

/// A task, a lesson or a quiz, and how many students have handed it in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandedIn {
    /// Its name in hand-ins.
    pub name: String,
    pub students: usize,
}

codec_of_record!(HandedIn { name, students });

/// The title of a work, with the number of students who have handed it in.
#[must_use]
pub fn label(title: &str, students: usize) -> String {
    tn!(students, "“{title}” ({count} student)", "“{title}” ({count} students)", title = one_line(title, 80))
}

/// What the teacher's link has asked for: one work, or chapters. A hand-in lists all of these, also those that its student has
/// not begun. Nothing if two hand-ins disagree.
pub(crate) fn assigned_works(found: &[Found]) -> Vec<String> {
    let names = |hand_in: &HandIn| hand_in.assigned().iter().map(|work| work.of.clone()).collect();
    let mut all = found.iter().filter_map(|found| found.what.as_ref().ok()).map(names);
    let first: Vec<String> = all.next().unwrap_or_default();
    // Earlier codes do not tell extra work from the rest.
    let is_of_link = first.len() == 1 || first.iter().all(|name| ChapterWork::named(name).is_some());
    if is_of_link && all.all(|other| other == first) { first } else { Vec::new() }
}

/// The works that count, in the order of the course.
#[must_use]
pub fn counted(course: &Course, marks: &ClassMarks) -> Vec<HandedIn> {
    let students =
        |place: usize| marks.students.iter().filter(|student| student.marks[place].is_handed_in).count();
    course
        .iter()
        .enumerate()
        .map(|(place, one)| HandedIn { name: one.name.clone(), students: students(place) })
        .collect()
}

/// The other works in the hand-ins. Those of the most students come first, and chapters keep their order.
#[must_use]
pub fn not_counted(marks: &ClassMarks) -> Vec<HandedIn> {
    let mut students = Table::<String, usize>::new();
    for name in marks.students.iter().flat_map(|student| student.other_works.iter()) {
        *students.or_default(name.clone()) += 1;
    }
    let mut works: Vec<HandedIn> =
        students.iter().map(|(name, &students)| HandedIn { name: name.clone(), students }).collect();
    works.order_by_key(|work| (std::cmp::Reverse(work.students), ChapterWork::named(&work.name)));
    works
}

/// The names of some works in a row, each with its number of students.
#[must_use]
pub fn listed(works: &[HandedIn]) -> String {
    listed_as(works, |name| name)
}

fn listed_as<'a>(works: &'a [HandedIn], title: impl Fn(&'a String) -> &'a String) -> String {
    let mut labels: Vec<String> =
        works.iter().take(SHOWN_MAX).map(|work| label(title(&work.name), work.students)).collect();
    if works.len() > SHOWN_MAX {
        labels.push("…".into());
    }
    labels.join(signs().list)
}

/// Says what counts, and what it is worth.
#[must_use]
pub fn remark(course: &Course, marks: &ClassMarks, worth: Worth) -> String {
    let mut works = Vec::new();
    for (place, one) in course.iter().enumerate() {
        let points = worth.of(one, one.questions(marks.edition(place)));
        let title = one_line(&one.title, 80);
        works.push(match points.as_whole() {
            Some(count) => tn!(count, "“{title}” ({count} point)", "“{title}” ({count} points)", title),
            None => t!("“{title}” ({points} points)", title, points = points.to_string()),
        });
    }
    let counted = t!("Counted: {works}.", works = works.join(signs().list));
    match &not_counted(marks)[..] {
        [] => counted,
        others => {
            let works = listed_as(others, |name| marks.titles.get(name).unwrap_or(name));
            two_sentences(counted, t!("Not counted: {works}.", works))
        }
    }
}

/// What can lower or change the marks of a whole class, although the teacher may not want it.
#[must_use]
pub fn warnings(course: &Course, marks: &ClassMarks) -> Vec<String> {
    let mut warnings = Vec::new();
    let all = marks.students.iter().filter(|student| !student.hand_ins.is_empty()).count();
    for (one, work) in course.iter().zip(counted(course, marks)) {
        if work.students == 0 && all > 0 {
            warnings.push(t!(
                "“{title}” counts for every student, but no hand-in contains it.",
                title = one_line(&one.title, 80)
            ));
        } else if work.students < all && 2 * work.students <= all {
            warnings.push(t!(
                "“{title}” counts for every student, but it is in only {count} of {all} hand-ins.",
                title = one_line(&one.title, 80),
                count = work.students,
                all
            ));
        }
    }
    warnings.extend(maximums_by_majority(course, marks));
    warnings
}

/// A student without answers, and a column without a maximum, get the number of questions that most students had. One more
/// hand-in can change that majority, so the teacher is told wherever it decides something.
#[must_use]
pub fn maximums_by_majority(course: &Course, marks: &ClassMarks) -> Vec<String> {
    let mut warnings = Vec::new();
    for (place, one) in course.iter().enumerate() {
        let with_work = marks.students.iter().filter(|student| student.has_work());
        let mut maximums = SmallSet::new();
        for student in with_work {
            maximums.insert(one.questions(student.marks[place].edition));
        }
        if maximums.len() > 1 {
            warnings.push(t!(
                "“{title}” has other questions in other editions. Where a common maximum is needed, it is that of most students: {count} questions.",
                title = one_line(&one.title, 80),
                count = one.questions(marks.edition(place))
            ));
        }
    }
    warnings
}
