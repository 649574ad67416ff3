//! Who handed in what, and what each student has reached.

use std::cmp::Reverse;

use recraft_protocol::table::{SmallSet, Table};
use recraft_script::task::Verdict;
use recraft_share::hand_in::{Answer, HandIn};
use recraft_sim::code;
use recraft_words::{t, tn};

use crate::course::{Assignment, Course, meant};
use crate::judged::{Done, Job, Judged};
use crate::{ClassList, Found};

/// The marks of a class.
#[derive(Clone, Debug, Default)]
pub struct Marks {
    pub students: Vec<Student>,
    /// The students who handed in the same run of the same task: the assignment, and their names.
    pub equal: Vec<(usize, Vec<String>)>,
}

#[derive(Clone, Debug, Default)]
pub struct Student {
    /// The name in the class list, or the name that the student typed, or the name of the file.
    pub name: String,
    /// The number or mail address that the student typed.
    pub id: String,
    pub files: Vec<String>,
    /// What the student reached in each assignment.
    pub marks: Vec<Mark>,
    /// What the teacher should know about the student's files.
    pub remarks: Vec<String>,
    /// The line in the class list.
    pub row: Option<usize>,
}

#[derive(Clone, Debug, Default)]
pub struct Mark {
    pub verdict: Option<Verdict>,
    /// The number of runs that the student handed in. The best one counts.
    pub runs: usize,
    /// Runs with too many events, which were not played to their end.
    pub endless: usize,
    /// The number of right answers, if the student answered any question.
    pub right: Option<usize>,
    /// The answers to a quiz whose questions cannot be made again.
    pub foreign: usize,
    /// The answers in the student's own words.
    pub words: Vec<String>,
}

impl Student {
    /// Whether any run or answer was found.
    #[must_use]
    pub fn has_work(&self) -> bool {
        self.marks.iter().any(|mark| mark.runs > 0 || mark.right.is_some())
    }
}

impl Mark {
    #[must_use]
    pub fn is_solved(&self) -> bool {
        self.verdict.as_ref().is_some_and(Verdict::is_solved)
    }

    fn answer(&mut self, assignment: &Assignment, answers: &[Answer]) {
        if answers.iter().all(|answer| *answer == Answer::Nothing) {
            return;
        }
        let is_right = |(answer, right): &(&Answer, &Option<u32>)| match (answer, right) {
            (Answer::Choice(choice), Some(right)) => choice == right,
            _ => false,
        };
        let right = answers.iter().zip(&assignment.right).filter(is_right).count();
        self.right = self.right.max(Some(right));
        self.words.extend(answers.iter().filter_map(|answer| match answer {
            Answer::Words(words) => Some(words.clone()),
            _ => None,
        }));
    }
}

/// Finds out who is who, and which runs must be judged.
pub(crate) fn sort_out(
    course: &Course,
    found: Vec<Found>,
    class: Option<&ClassList>,
) -> (Vec<Student>, Vec<Job>) {
    let (mut students, mut jobs) = (Vec::<Student>::new(), Vec::new());
    let mut known = Table::new();
    // The students whose own number or mail address stands in a hand-in. Another number does not belong to them.
    let ids = found.iter().filter_map(|one| class.zip(one.what.as_ref().ok()));
    let claimed: SmallSet<usize> = ids.flat_map(|(class, hand_in)| class.with_id(&hand_in.id)).collect();
    for found in found {
        let person = Person::of(&found, class, &claimed);
        let marks = || vec![Mark::default(); course.len()];
        let student = *known.or_insert_with(person.key, || {
            students.push(Student {
                name: person.name,
                marks: marks(),
                row: person.row,
                ..Student::default()
            });
            students.len() - 1
        });
        let own = &mut students[student];
        let Found { place, what, .. } = found;
        if !own.files.contains(&place) {
            own.files.push(place);
        }
        own.remarks.extend(person.remark);
        let hand_in = what.unwrap_or_else(|why| {
            own.remarks.push(why);
            HandIn::default()
        });
        let id = hand_in.id.trim();
        if own.id.is_empty() {
            id.clone_into(&mut own.id);
        } else if !id.is_empty() && !id.eq_ignore_ascii_case(&own.id) {
            own.remarks.push(t!(
                "Hand-ins with this name have two numbers: {first} and {id}.",
                first = own.id,
                id
            ));
        }
        for work in hand_in.works {
            let Some(assignment) = meant(course, &work.of, work.played.as_ref()) else {
                own.remarks.push(t!("“{name}” is not one of these tasks.", name = work.of));
                continue;
            };
            own.marks[assignment].answer(&course[assignment], &work.answers);
            let run = work.played.map(|played| Done::Run(Box::new(played)));
            let quiz = (!work.practised.is_empty()).then_some(Done::Quiz(work.practised));
            jobs.extend(run.or(quiz).map(|done| Job { student, assignment, done }));
        }
    }
    for student in &mut students {
        let mut said = SmallSet::new();
        student.remarks.retain(|remark| said.insert(remark.clone()));
        // Nothing shows that these are not two people.
        if student.id.is_empty() && student.row.is_none() && student.files.len() > 1 {
            let files = student.files.join(", ");
            student
                .remarks
                .push(t!("Several files have this name: {files}. Are they from one student?", files));
        }
    }
    let missing = class.into_iter().flat_map(|class| (0..class.rows.len()).map(move |row| (class, row)));
    for (class, row) in missing.filter(|(_, row)| !known.contains_key(&Key::Row(*row))) {
        let marks = vec![Mark::default(); course.len()];
        let remarks = vec![t!("No hand-in.").to_owned()];
        students.push(Student {
            name: class.name(row),
            marks,
            remarks,
            row: Some(row),
            ..Student::default()
        });
    }
    (students, jobs)
}

/// What makes a student one student.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Row(usize),
    Id(String),
    Name(String),
}

struct Person {
    key: Key,
    name: String,
    row: Option<usize>,
    remark: Option<String>,
}

impl Person {
    fn of(found: &Found, class: Option<&ClassList>, claimed: &SmallSet<usize>) -> Self {
        let typed = found.what.as_ref().map_or("", |hand_in| hand_in.name.trim());
        let id = found.what.as_ref().map_or("", |hand_in| hand_in.id.trim());
        let typed = typed.split_whitespace().collect::<Vec<_>>().join(" ");
        let name = if typed.is_empty() { found.place.clone() } else { typed.clone() };
        let key = if id.is_empty() { Key::Name(name.to_lowercase()) } else { Key::Id(id.to_lowercase()) };
        let unknown =
            |remark: Option<String>| Self { key: key.clone(), name: name.clone(), row: None, remark };
        let Some(class) = class else { return unknown(None) };
        let (named, in_path) = (class.with_name(&typed), class.in_path(&found.place));
        let both: Vec<usize> = named.iter().copied().filter(|row| in_path.contains(row)).collect();
        let ways = [class.with_id(id), class.with_id(&found.sender), both, named.clone(), in_path];
        let row = ways.iter().find(|rows| rows.len() == 1).map(|rows| rows[0]);
        let is_of_other = |row: &usize| !id.is_empty() && claimed.contains(row) && !ways[0].contains(row);
        let Some(row) = row.filter(|row| !is_of_other(row)) else {
            let why = if named.len() > 1 {
                t!("Several students in the class list have this name.")
            } else {
                t!("Not in the class list.")
            };
            return unknown(Some(why.into()));
        };
        let listed = class.name(row);
        let is_other = !typed.is_empty() && !named.is_empty() && !named.contains(&row);
        let remark =
            is_other.then(|| t!("The number belongs to {listed}, but the name is “{typed}”.", listed, typed));
        Self { key: Key::Row(row), name: listed, row: Some(row), remark }
    }
}

/// Adds the verdicts to the marks, and finds equal runs.
pub(crate) fn note(
    course: &Course,
    students: &mut Vec<Student>,
    jobs: &[Job],
    verdicts: Vec<Judged>,
) -> Marks {
    for (job, judged) in jobs.iter().zip(verdicts) {
        let mark = &mut students[job.student].marks[job.assignment];
        mark.runs += 1;
        match judged {
            Judged::Nothing => {}
            Judged::Endless => mark.endless += 1,
            Judged::Quiz { right, foreign } => {
                (mark.right, mark.foreign) = (mark.right.max(Some(right)), mark.foreign.max(foreign));
            }
            Judged::Run(verdict) => {
                let is_best = mark.verdict.as_ref().is_none_or(|best| worth(&verdict) > worth(best));
                mark.verdict = if is_best { Some(verdict) } else { mark.verdict.take() };
            }
        }
    }
    let equal = equal_runs(course, jobs, students);
    let mut sorted = Table::new();
    for (place, student) in students.drain(..).enumerate() {
        sorted.insert((student.row.unwrap_or(usize::MAX), student.name.to_lowercase(), place), student);
    }
    Marks { students: sorted.values_mut().map(std::mem::take).collect(), equal }
}

/// The better of two verdicts has the greater value.
fn worth(verdict: &Verdict) -> impl Ord + use<> {
    (verdict.is_solved(), verdict.reached.len(), Reverse(verdict.faults.len()), Reverse(verdict.actions))
}

/// The students who handed in the same run of the same task.
fn equal_runs(course: &Course, jobs: &[Job], students: &[Student]) -> Vec<(usize, Vec<String>)> {
    let mut owners: Table<(usize, Vec<u8>), Vec<usize>> = Table::new();
    for job in jobs {
        let judge = course[job.assignment].judge.as_ref();
        let own = match &job.done {
            Done::Run(played) => judge
                .filter(|judge| played.run.commands.len() > judge.start().commands.len())
                .map(|_| code::write_run(&played.run)),
            // Each student begins with another seed.
            Done::Quiz(answers) => answers.first().map(|first| code::write(&first.seed)),
        };
        if let Some(run) = own {
            let owners = owners.or_default((job.assignment, run));
            if !owners.contains(&job.student) {
                owners.push(job.student);
            }
        }
    }
    let several = owners.iter().filter(|(_, owners)| owners.len() > 1);
    let names = |owners: &[usize]| owners.iter().map(|&one| students[one].name.clone()).collect();
    several.map(|(&(assignment, _), owners)| (assignment, names(owners))).collect()
}

impl Marks {
    /// How many students have solved each assignment, or answered all its questions.
    #[must_use]
    pub fn summary(&self, course: &Course) -> String {
        let many = tn!(self.students.len(), "{count} student", "{count} students");
        let solved = |(place, one): (usize, &Assignment)| {
            let count = |is_it: &dyn Fn(&Mark) -> bool| {
                self.students.iter().filter(|student| is_it(&student.marks[place])).count()
            };
            let title = &one.title;
            if one.judge.is_some() {
                t!("“{title}” solved by {count}", title, count = count(&Mark::is_solved))
            } else {
                t!("“{title}” answered by {count}", title, count = count(&|mark| mark.right.is_some()))
            }
        };
        let solved: Vec<String> = course.iter().enumerate().map(solved).collect();
        format!("{many}: {}", solved.join(", "))
    }
}
