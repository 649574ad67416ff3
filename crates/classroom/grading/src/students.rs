//! Who handed in what, and what each student has reached.

use std::cmp::Reverse;

use recraft_i18n::punctuation::{signs, with_colon};
use recraft_i18n::{t, tn};
use recraft_protocol::edition::Edition;
use recraft_protocol::table::{SmallSet, Table};
use recraft_scenario::chapters::present_name;
use recraft_scenario::task::Verdict;
use recraft_share::hand_in::{Answer, HandIn};
use recraft_sim::codec;

use crate::course::{Assignment, Chosen, Course, assignment_of};
use crate::judged::{Done, Job, Judged};
use crate::owner::{Owner, Owners, Unclear, typed};
use crate::table::one_line;
use crate::{Class, Found};

/// So many students can share a game as friends. If more do, and they are most of the class, the teacher has shared it.
const FRIENDS_MAX: usize = 3;

/// The marks of a class.
#[derive(Clone, Debug, Default)]
pub struct ClassMarks {
    pub students: Vec<Student>,
    pub equal: Vec<EqualRuns>,
    /// The hand-ins whose owner the teacher must choose, or has chosen.
    pub unclear: Vec<Unclear>,
}

/// Students who handed in the same run of a task, the same quiz, or the same game of a level.
#[derive(Clone, Debug)]
pub struct EqualRuns {
    /// Its place in the course.
    pub assignment: usize,
    pub names: Vec<String>,
}

#[derive(Clone, Debug, Default)]
pub struct Student {
    /// The name in the class list, or the name that the student typed, or the name of the file.
    pub name: String,
    /// The number or mail address that the student typed.
    pub id: String,
    pub files: Vec<String>,
    /// What the student reached in each assignment.
    pub marks: Vec<StudentMark>,
    /// What the teacher should know about the student's files.
    pub remarks: Vec<String>,
    /// The names of the lessons, tasks and quizzes that the student has handed in, but that do not count.
    pub(crate) other_works: SmallSet<String>,
    /// The line in the class list.
    pub row: Option<usize>,
    /// Whether this is only a hand-in whose owner is unclear. It gives no points yet.
    pub is_unclear: bool,
}

#[derive(Clone, Debug, Default)]
pub struct StudentMark {
    pub verdict: Option<Verdict>,
    /// The number of runs that the student handed in. The best one counts.
    pub runs: usize,
    /// Runs with too many events, which were not played to their end.
    pub endless: usize,
    /// Whether the student has handed in several different sets of answers to a lesson. The best one counts.
    pub(crate) has_other_answers: bool,
    /// The number of right answers, if the student answered any question.
    pub right: Option<usize>,
    /// The number of questions in the student's edition. Without a choice, it is that of the [class](ClassMarks::edition).
    pub questions: usize,
    /// The edition in which the student chose the answers to a lesson.
    pub(crate) edition: Option<Edition>,
    /// What the student chose for each question.
    pub(crate) chosen: Vec<Option<Chosen>>,
    /// The seeds of the student's games of a level, unless the teacher has fixed them.
    seeds: SmallSet<u64>,
    /// The answers to a quiz whose questions cannot be made again.
    pub foreign: usize,
    /// The answers in the student's own words.
    pub words: Vec<String>,
}

impl Student {
    /// Whether any run or answer was found.
    #[must_use]
    pub fn has_work(&self) -> bool {
        self.marks.iter().any(StudentMark::has_work)
    }
}

impl StudentMark {
    pub(crate) const fn has_work(&self) -> bool {
        self.runs > 0 || self.right.is_some()
    }

    #[must_use]
    pub fn is_solved(&self) -> bool {
        self.verdict.as_ref().is_some_and(Verdict::is_solved)
    }

    /// The larger share of right answers is better, because editions can differ in their number of questions.
    fn keep_best(&mut self, assignment: &Assignment, edition: Option<Edition>, chosen: Vec<Option<Chosen>>) {
        let right = chosen.iter().flatten().filter(|chosen| chosen.is_right).count();
        let questions = assignment.questions(edition);
        if self.right.is_none_or(|best| (right * self.questions, right) > (best * questions, best)) {
            self.right = Some(right);
            self.questions = questions;
            self.edition = edition;
            self.chosen = chosen;
        }
    }

    fn answer(&mut self, assignment: &Assignment, answers: &[Answer]) {
        if answers.iter().all(|answer| *answer == Answer::Nothing) {
            return;
        }
        let chosen = assignment.choices(answers);
        // The second hand-in can be that of another person with the same name.
        self.has_other_answers |= self.right.is_some() && chosen != self.chosen;
        self.keep_best(assignment, assignment.edition_of(answers), chosen);
        if let Some(seed) = assignment.drawn_seed(answers) {
            self.seeds.insert(seed);
        }
        self.words.extend(answers.iter().filter_map(|answer| match answer {
            Answer::Words(words) => Some(words.clone()),
            _ => None,
        }));
    }
}

/// What makes a student one student.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Identity {
    Row(usize),
    Id(String),
    Name(String),
    /// An unclear hand-in has a line of its own.
    Case(usize),
}

/// The marks so far, and the runs that must be judged.
struct Register<'a> {
    course: &'a Course,
    class: Option<Class<'a>>,
    marks: ClassMarks,
    jobs: Vec<Job>,
    known: Table<Identity, usize>,
    /// The lines of the class list to which an unclear hand-in can belong, with its file.
    possible_owners: Vec<(usize, String)>,
}

/// Finds out who is who, and which runs must be judged.
pub(crate) fn assign_hand_ins(
    course: &Course,
    found: Vec<Found>,
    class: Option<Class<'_>>,
) -> (ClassMarks, Vec<Job>) {
    let owners = Owners::new(&found, class.map(|class| class.list));
    let mut register = Register {
        course,
        class,
        marks: ClassMarks::default(),
        jobs: Vec::new(),
        known: Table::new(),
        possible_owners: Vec::new(),
    };
    for found in found {
        for student in register.students_of(&found, owners.of(&found)) {
            register.add(student, found.clone());
        }
    }
    for row in 0..class.map_or(0, |class| class.list.rows.len()) {
        let student = register.student(Identity::Row(row), "");
        let own = &mut register.marks.students[student];
        let files = register.possible_owners.iter().filter(|(other, _)| *other == row);
        own.remarks.extend(files.map(|(_, file)| t!("Unclear: {file} may belong to this student.", file)));
        if own.files.is_empty() && own.remarks.is_empty() {
            own.remarks.push(t!("No hand-in.").to_owned());
        }
    }
    for student in &mut register.marks.students {
        let mut said = SmallSet::new();
        student.remarks.retain(|remark| said.insert(remark.clone()));
        // Nothing shows that these are not two people.
        if student.id.is_empty() && student.row.is_none() && student.files.len() > 1 {
            let files = student.files.join(signs().list);
            student
                .remarks
                .push(t!("Several files have this name: {files}. Are they from one student?", files));
        }
    }
    (register.marks, register.jobs)
}

impl Register<'_> {
    /// The place of a student, who can be new. The class list has a better name than the typed one.
    fn student(&mut self, identity: Identity, name: &str) -> usize {
        let row = if let Identity::Row(row) = identity { Some(row) } else { None };
        let students = &mut self.marks.students;
        *self.known.or_insert_with(identity, || {
            let name =
                self.class.zip(row).map_or_else(|| name.to_owned(), |(class, row)| class.list.name(row));
            students.push(Student {
                name,
                row,
                marks: vec![StudentMark::default(); self.course.len()],
                ..Student::default()
            });
            students.len() - 1
        })
    }

    /// The students who get a hand-in.
    fn students_of(&mut self, found: &Found, owner: Owner) -> Vec<usize> {
        let (name, id) = typed(found);
        let name = if name.is_empty() { found.place.clone() } else { name };
        let doubt = match owner {
            Owner::Listed(row) => return vec![self.student(Identity::Row(row), "")],
            Owner::Unlisted => {
                let identity = if id.is_empty() {
                    Identity::Name(name.to_lowercase())
                } else {
                    Identity::Id(id.to_lowercase())
                };
                let student = self.student(identity, &name);
                if self.class.is_some() {
                    self.marks.students[student].remarks.push(t!("Not in the class list.").into());
                }
                return vec![student];
            }
            Owner::Unclear(doubt) => doubt,
        };
        let case = self.marks.unclear.len();
        let (choices, mut rows): (Vec<_>, Vec<_>) =
            self.class.iter().flat_map(|class| doubt.choices(class.list)).unzip();
        let chosen = self
            .class
            .and_then(|class| *class.chosen.get(case)?)
            .filter(|&place| (place as usize) < rows.len());
        let what = with_colon(one_line(&found.place, 200), one_line(&doubt.why, 400));
        self.marks.unclear.push(Unclear { what, choices, chosen });
        if let Some(chosen) = chosen {
            let students: Vec<usize> = rows
                .swap_remove(chosen as usize)
                .into_iter()
                .map(|row| self.student(Identity::Row(row), ""))
                .collect();
            for &student in &students {
                self.marks.students[student]
                    .remarks
                    .push(t!("You gave {file} to this student.", file = found.place));
            }
            return students;
        }
        self.possible_owners.extend(doubt.rows.iter().map(|&row| (row, found.place.clone())));
        let student = self.student(Identity::Case(case), &name);
        let own = &mut self.marks.students[student];
        own.is_unclear = true;
        own.remarks = vec![t!("Unclear: {why}", why = doubt.why)];
        vec![student]
    }

    fn add(&mut self, student: usize, Found { place, what, .. }: Found) {
        let own = &mut self.marks.students[student];
        let course = self.course;
        if !own.files.contains(&place) {
            own.files.push(place);
        }
        let hand_in = what.unwrap_or_else(|why| {
            own.remarks.push(why.to_string());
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
            let Some(assignment) = assignment_of(course, &work.of, work.played.as_ref()) else {
                own.remarks.push(t!("“{name}” is not one of these tasks.", name = work.of));
                own.other_works.insert(present_name(&work.of));
                continue;
            };
            own.marks[assignment].answer(&course[assignment], &work.answers);
            if let Some(played) = work.played {
                self.jobs.push(Job { student, assignment, done: Done::Run(Box::new(played)) });
            } else if !work.practised.is_empty() {
                self.jobs.push(Job { student, assignment, done: Done::Quiz(work.practised) });
            }
        }
    }
}

/// Adds the verdicts to the marks, and finds equal runs.
pub(crate) fn add_verdicts(course: &Course, marks: &mut ClassMarks, jobs: &[Job], verdicts: Vec<Judged>) {
    let students = &mut marks.students;
    for (job, judged) in jobs.iter().zip(verdicts) {
        let mark = &mut students[job.student].marks[job.assignment];
        mark.runs += 1;
        match judged {
            Judged::Nothing => {}
            Judged::Endless => mark.endless += 1,
            Judged::Quiz { foreign, chosen } => {
                mark.keep_best(&course[job.assignment], None, chosen);
                mark.foreign = mark.foreign.max(foreign);
            }
            Judged::Run(verdict) => {
                let is_best = mark.verdict.as_ref().is_none_or(|best| rank(&verdict) > rank(best));
                if is_best {
                    mark.verdict = Some(verdict);
                }
            }
        }
    }
    marks.equal = equal_runs(course, jobs, students);
    for assignment in 0..course.len() {
        marks.equal.extend(equal_games(assignment, students));
    }
    // Unclear hand-ins come first, then the class list, and then the other students by their names.
    let mut sorted = Table::new();
    for (place, student) in students.drain(..).enumerate() {
        let row = (!student.is_unclear).then_some(student.row.unwrap_or(usize::MAX));
        sorted.insert((row, student.name.to_lowercase(), place), student);
    }
    *students = sorted.values_mut().map(std::mem::take).collect();
    for (place, assignment) in course.iter().enumerate() {
        // Only now is it known which edition most students used.
        let of_class = marks.edition(place);
        for student in &mut marks.students {
            let mark = &mut student.marks[place];
            mark.questions = assignment.questions(mark.edition.or(of_class));
        }
    }
}

/// The better of two verdicts has the greater value.
fn rank(verdict: &Verdict) -> impl Ord + use<> {
    (verdict.is_solved(), verdict.reached.len(), Reverse(verdict.faults.len()), Reverse(verdict.actions))
}

/// The students who handed in the same run of the same task.
fn equal_runs(course: &Course, jobs: &[Job], students: &[Student]) -> Vec<EqualRuns> {
    let mut owners: Table<(usize, Vec<u8>), Vec<usize>> = Table::new();
    for job in jobs {
        let judge = course[job.assignment].judge.as_ref();
        let own = match &job.done {
            Done::Run(played) => {
                // Runs without an action of the student are all equal.
                let has_acted =
                    judge.is_some_and(|judge| played.run.commands.len() > judge.start().commands.len());
                has_acted.then(|| codec::write_run(&played.run.without_names()))
            }
            // Each student begins with another seed.
            Done::Quiz(answers) => answers.first().map(|first| codec::write(&first.seed)),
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
    several.map(|(&(assignment, _), owners)| EqualRuns { assignment, names: names(owners) }).collect()
}

/// The students who handed in the same game of a level, although each one should have got another seed.
fn equal_games(assignment: usize, students: &[Student]) -> Vec<EqualRuns> {
    let mut owners: Table<u64, Vec<String>> = Table::new();
    for student in students {
        for &seed in student.marks[assignment].seeds.iter() {
            owners.or_default(seed).push(student.name.clone());
        }
    }
    let players = students.iter().filter(|student| student.marks[assignment].has_work()).count();
    let is_of_class = |names: &[String]| names.len() > FRIENDS_MAX && 2 * names.len() > players;
    let copied = owners.iter().filter(|(_, names)| names.len() > 1 && !is_of_class(names));
    copied.map(|(_, names)| EqualRuns { assignment, names: names.clone() }).collect()
}

impl ClassMarks {
    /// The edition in which most students answered this assignment. Of several, it is the latest one.
    pub(crate) fn edition(&self, assignment: usize) -> Option<Edition> {
        let mut students: Table<Edition, usize> = Table::new();
        for edition in self.students.iter().filter_map(|student| student.marks[assignment].edition) {
            *students.or_default(edition) += 1;
        }
        students.iter().max_by_key(|&(edition, count)| (*count, *edition)).map(|(edition, _)| *edition)
    }

    /// Says how many cases the teacher has not decided yet, if there are any.
    #[must_use]
    pub fn warning(&self) -> Option<String> {
        let open = self.unclear.iter().filter(|case| case.chosen.is_none()).count();
        (open > 0).then(|| {
            tn!(
                open,
                "{count} hand-in is unclear. No student gets its points yet.",
                "{count} hand-ins are unclear. No student gets their points yet."
            )
        })
    }

    /// How many students have solved each assignment, or answered all its questions.
    #[must_use]
    pub fn summary(&self, course: &Course) -> String {
        let students = || self.students.iter().filter(|student| !student.is_unclear);
        let many = tn!(students().count(), "{count} student", "{count} students");
        let solved = |(place, one): (usize, &Assignment)| {
            let count = |is_it: &dyn Fn(&StudentMark) -> bool| {
                students().filter(|student| is_it(&student.marks[place])).count()
            };
            let title = &one.title;
            if one.judge.is_some() {
                t!("“{title}” solved by {count}", title, count = count(&StudentMark::is_solved))
            } else {
                t!("“{title}” answered by {count}", title, count = count(&|mark| mark.right.is_some()))
            }
        };
        let solved: Vec<String> = course.iter().enumerate().map(solved).collect();
        with_colon(many, solved.join(signs().list))
    }
}
