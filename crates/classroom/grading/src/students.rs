//! Who handed in what, and what each student has reached.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use recraft_i18n::punctuation::{signs, with_colon};
use recraft_i18n::{t, tn};
use recraft_protocol::edition::Edition;
use recraft_protocol::table::{SmallSet, Table};
use recraft_scenario::chapters::present_name;
use recraft_scenario::task::Verdict;
use recraft_share::hand_in::{Answer, Work};
use recraft_sim::order::Order;
use recraft_sim::{codec, codec_of_record};

use crate::answers::AnswerSheet;
use crate::counting::assigned_works;
use crate::course::{Assignment, Chosen, Course, assignment_named, assignments_like};
use crate::judged::{Done, Job, Judged};
use crate::lookup::Lookup;
use crate::names::extends_name;
use crate::owner::{Owner, Owners, typed};
use crate::table::one_line;
use crate::{Class, Found};

/// So many students can share a game as friends. If more do, and they are most of the class, the teacher has shared it.
const FRIENDS_MAX: usize = 3;

/// The marks of a class.
#[derive(Clone, Debug, Default)]
pub struct ClassMarks {
    pub students: Vec<Student>,
    pub equal: Vec<EqualRuns>,
    /// The cases that the teacher must decide, or has decided.
    pub unclear: Vec<Unclear>,
    /// The names of the works that every hand-in says were asked for. Empty if the hand-ins disagree.
    pub assigned: Vec<String>,
    /// The title of each work that was handed in but does not count, or else its name.
    pub(crate) titles: Table<String, String>,
}

/// A hand-in that can belong to several students, or hand-ins that contradict each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unclear {
    /// The files, and what does not fit.
    pub what: String,
    pub question: String,
    /// There are none for the owner of a hand-in without a class list.
    pub choices: Vec<String>,
    /// What the teacher has chosen.
    pub chosen: Option<u32>,
}

codec_of_record!(Unclear { what, question, choices, chosen });

impl Unclear {
    pub(crate) fn new(what: String, question: &str, choices: Vec<String>, class: Class<'_>) -> Self {
        let mut case = Self { what, question: question.into(), choices, chosen: None };
        let key = case.key();
        let decision = class.chosen.iter().find(|(decided, _)| *decided == key).map(|&(_, choice)| choice);
        case.chosen = decision.filter(|&choice| (choice as usize) < case.choices.len());
        case
    }

    /// Names the case in [`Class::chosen`]. A decision holds as long as the case has the same text and the same choices.
    #[must_use]
    pub fn key(&self) -> String {
        format!("{}\n{}", self.what, self.choices.join("\n"))
    }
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
    /// What the teacher should check in the student's files.
    pub(crate) doubts: Vec<String>,
    /// The file of each hand-in that could be read.
    pub(crate) hand_ins: Vec<String>,
    pub(crate) sheets: Vec<AnswerSheet>,
    /// The names of the lessons, tasks and quizzes that the student has handed in, but that do not count.
    pub(crate) other_works: SmallSet<String>,
    /// The line in the class list.
    pub row: Option<usize>,
    /// Whether the row gives no points yet: its owner is unclear, or its hand-ins contradict each other.
    pub is_unclear: bool,
    /// Whether it is the latter.
    pub(crate) has_conflict: bool,
}

#[derive(Clone, Debug, Default)]
pub struct StudentMark {
    pub verdict: Option<Verdict>,
    /// The number of runs that the student handed in. The best one counts.
    pub runs: usize,
    /// Runs with too many events, which were not played to their end.
    pub endless: usize,
    /// Whether a hand-in of the student names this work, even if it has nothing in it.
    pub(crate) is_handed_in: bool,
    /// Whether the student has answered another version of the teacher's text.
    pub(crate) had_other_questions: bool,
    /// How many other students have handed in the same run.
    pub(crate) equal_runs: usize,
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

    /// Keeps what these answers have besides their choices.
    fn note_seed_and_words(&mut self, assignment: &Assignment, answers: &[Answer]) {
        if let Some(seed) = assignment.drawn_seed(answers) {
            self.seeds.insert(seed);
        }
        for answer in answers {
            if let Answer::Words(words) = answer
                && !self.words.contains(words)
            {
                self.words.push(words.clone());
            }
        }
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
    class: Class<'a>,
    marks: ClassMarks,
    jobs: Vec<Job>,
    known: BTreeMap<Identity, usize>,
}

/// Finds out who is who, and which runs must be judged.
pub(crate) fn assign_hand_ins(
    course: &Course,
    found: Vec<Found>,
    class: Class<'_>,
) -> (ClassMarks, Vec<Job>) {
    let lookup = class.list.map(Lookup::new);
    let owners = Owners::new(&found, lookup.as_ref());
    let marks = ClassMarks { assigned: assigned_works(&found), ..ClassMarks::default() };
    let mut register = Register { course, class, marks, jobs: Vec::new(), known: BTreeMap::new() };
    for found in found {
        for student in register.students_of(&found, owners.of(&found), lookup.as_ref()) {
            let own = &mut register.marks.students[student];
            if !own.is_unclear {
                own.doubts.extend(owners.other_name_with_number(&found, |one, other| {
                    !extends_name(one, other) && !extends_name(other, one)
                }));
            }
            register.add(student, found.clone());
        }
    }
    for row in 0..class.list.map_or(0, |list| list.rows.len()) {
        register.student(Identity::Row(row), "");
    }
    for student in &mut register.marks.students {
        let mut said = SmallSet::new();
        student.doubts.retain(|remark| said.insert(remark.clone()));
        // Nothing shows that these are not two people.
        if student.id.is_empty() && student.row.is_none() && student.files.len() > 1 {
            let files = student.files.join(signs().list);
            student
                .doubts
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
        *self.known.entry(identity).or_insert_with(|| {
            let name = self.class.list.zip(row).map_or_else(|| name.to_owned(), |(list, row)| list.name(row));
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
    fn students_of(&mut self, found: &Found, owner: Owner, lookup: Option<&Lookup<'_>>) -> Vec<usize> {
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
                if lookup.is_some() {
                    self.marks.students[student].doubts.push(t!("Not in the class list.").into());
                }
                return vec![student];
            }
            Owner::Unclear(doubt) => doubt,
        };
        let (choices, mut rows): (Vec<_>, Vec<_>) =
            lookup.iter().flat_map(|lookup| doubt.choices(lookup)).unzip();
        let what = with_colon(one_line(&found.place, 200), one_line(&doubt.why, 400));
        let question = if choices.is_empty() {
            t!("With a class list, you can decide this here.")
        } else {
            t!("Who gets it?")
        };
        let unclear = Unclear::new(what, question, choices, self.class);
        let chosen = unclear.chosen;
        let case = self.marks.unclear.len();
        self.marks.unclear.push(unclear);
        if let Some(chosen) = chosen {
            let students: Vec<usize> = rows
                .swap_remove(chosen as usize)
                .into_iter()
                .map(|row| self.student(Identity::Row(row), ""))
                .collect();
            for &student in &students {
                self.marks.students[student]
                    .doubts
                    .push(t!("You gave {file} to this student.", file = found.place));
            }
            return students;
        }
        for &row in &doubt.rows {
            let possible = self.student(Identity::Row(row), "");
            self.marks.students[possible]
                .doubts
                .push(t!("Unclear: {file} may belong to this student.", file = found.place));
        }
        let student = self.student(Identity::Case(case), &name);
        let own = &mut self.marks.students[student];
        own.is_unclear = true;
        own.doubts = vec![t!("Unclear: {why}", why = doubt.why)];
        vec![student]
    }

    fn add(&mut self, student: usize, Found { place, what, .. }: Found) {
        let own = &mut self.marks.students[student];
        if !own.files.contains(&place) {
            own.files.push(place.clone());
        }
        let hand_in = match what {
            Ok(hand_in) => hand_in,
            Err(why) => return own.doubts.push(why.to_string()),
        };
        own.hand_ins.push(place);
        if hand_in.is_of_shared_browser {
            own.doubts.push(t!("Work from this browser was handed in under another name before, so these can be another student’s answers.").into());
        }
        let id = hand_in.id.trim();
        if own.id.is_empty() {
            id.clone_into(&mut own.id);
        } else if !id.is_empty() && !id.eq_ignore_ascii_case(&own.id) {
            own.doubts.push(t!(
                "Hand-ins with this name have two numbers: {first} and {id}.",
                first = own.id,
                id
            ));
        }
        for (index, work) in hand_in.works.iter().enumerate() {
            let fingerprint =
                hand_in.fingerprints.iter().find(|(name, _)| *name == work.of).map(|&(_, own)| own);
            let is_extra = index >= hand_in.assigned().len();
            for assignment in self.assignments_of(student, work, fingerprint, is_extra) {
                self.add_work(student, assignment, work, fingerprint);
            }
        }
    }

    /// The assignments for which a work counts. A text can lack a title, and a teacher can have changed one. If several fit then,
    /// each one judges the work, so that their order does not matter.
    fn assignments_of(
        &mut self,
        student: usize,
        work: &Work,
        fingerprint: Option<u32>,
        is_extra: bool,
    ) -> Vec<usize> {
        if let Some(named) = assignment_named(self.course, &work.of) {
            return vec![named];
        }
        let own = &mut self.marks.students[student];
        let alike = if is_extra { Vec::new() } else { assignments_like(self.course, work, fingerprint) };
        if alike.is_empty() {
            let name = present_name(&work.of);
            let title = self.class.titles.iter().find(|(known, _)| *known == name).map(|(_, title)| title);
            self.marks.titles.insert(name.clone(), title.unwrap_or(&name).clone());
            own.other_works.insert(name);
        }
        // A text without a title has no other name, so there is nothing to report.
        if work.of.is_empty() {
            return alike;
        }
        for &assignment in &alike {
            own.doubts.push(t!(
                "“{name}” counts as “{title}”, because it has the same questions or the same start.",
                name = one_line(&work.of, 80),
                title = self.course[assignment].title
            ));
        }
        alike
    }

    /// Adds a work of the student's latest hand-in.
    fn add_work(&mut self, student: usize, assignment: usize, work: &Work, fingerprint: Option<u32>) {
        let own = &mut self.marks.students[student];
        let hand_in = own.hand_ins.len() - 1;
        let counted = &self.course[assignment];
        let mark = &mut own.marks[assignment];
        mark.is_handed_in = true;
        if work.answers.iter().any(|answer| *answer != Answer::Nothing) {
            let edition = counted.edition_of(&work.answers);
            mark.note_seed_and_words(counted, &work.answers);
            mark.had_other_questions |= fingerprint.is_some_and(|own| !counted.has_questions(own, edition));
            own.sheets.push(AnswerSheet {
                hand_in,
                assignment,
                edition,
                chosen: counted.choices(&work.answers),
            });
        }
        let job = |done| Job { student, hand_in, assignment, done };
        if let Some(played) = &work.played {
            self.jobs.push(job(Done::Run(Box::new(played.clone()))));
        } else if !work.practised.is_empty() {
            self.jobs.push(job(Done::Quiz(work.practised.clone())));
        }
    }
}

/// Adds the verdicts to the marks, and finds equal runs.
pub(crate) fn add_verdicts(
    course: &Course,
    marks: &mut ClassMarks,
    jobs: &[Job],
    verdicts: Vec<Judged>,
    class: Class<'_>,
) {
    let students = &mut marks.students;
    for (job, judged) in jobs.iter().zip(verdicts) {
        let Job { student, hand_in, assignment, .. } = *job;
        let student = &mut students[student];
        let mark = &mut student.marks[assignment];
        mark.runs += usize::from(matches!(job.done, Done::Run(_)));
        match judged {
            Judged::Nothing => {}
            Judged::Endless => mark.endless += 1,
            Judged::Quiz { foreign, chosen } => {
                mark.foreign = mark.foreign.max(foreign);
                student.sheets.push(AnswerSheet { hand_in, assignment, edition: None, chosen });
            }
            Judged::Run(verdict) => {
                let is_best = mark.verdict.as_ref().is_none_or(|best| rank(&verdict) > rank(best));
                if is_best {
                    mark.verdict = Some(verdict);
                }
            }
        }
    }
    marks.unclear.extend(students.iter_mut().filter_map(|student| student.settle_answers(course, class)));
    let mut equal = equal_runs(course, jobs);
    for assignment in 0..course.len() {
        equal.extend(equal_games(assignment, students).into_iter().map(|group| (assignment, group)));
    }
    for (assignment, group) in equal {
        for &student in &group {
            students[student].marks[assignment].equal_runs = group.len() - 1;
        }
        let names = group.iter().map(|&student| students[student].name.clone()).collect();
        marks.equal.push(EqualRuns { assignment, names });
    }
    // Unclear hand-ins come first, then the class list, and then the other students by their names.
    students.order_by_key(|student| {
        ((!student.is_unclear).then_some(student.row.unwrap_or(usize::MAX)), student.name.to_lowercase())
    });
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

/// The groups of students who handed in the same run of the same task, each after the index of that task.
fn equal_runs(course: &Course, jobs: &[Job]) -> Vec<(usize, Vec<usize>)> {
    let mut owners: BTreeMap<(usize, Vec<u8>), SmallSet<usize>> = BTreeMap::new();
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
            owners.entry((job.assignment, run)).or_default().insert(job.student);
        }
    }
    let several = owners.into_iter().filter(|(_, owners)| owners.len() > 1);
    several.map(|((assignment, _), owners)| (assignment, owners.into_vec())).collect()
}

/// The students who handed in the same game of a level, although each one should have got another seed.
fn equal_games(assignment: usize, students: &[Student]) -> Vec<Vec<usize>> {
    let mut owners: Table<u64, Vec<usize>> = Table::new();
    for (index, student) in students.iter().enumerate() {
        for &seed in student.marks[assignment].seeds.iter() {
            owners.or_default(seed).push(index);
        }
    }
    let players = students.iter().filter(|student| student.marks[assignment].has_work()).count();
    let is_of_class = |group: &[usize]| group.len() > FRIENDS_MAX && 2 * group.len() > players;
    owners
        .iter()
        .map(|(_, group)| group.clone())
        .filter(|group| group.len() > 1 && !is_of_class(group))
        .collect()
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
