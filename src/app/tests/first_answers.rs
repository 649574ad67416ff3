//! Whatever a student does between the answers and the hand-in, the marks are those of the first answers to the homework.

use std::collections::{BTreeMap, BTreeSet};

use recraft_grading::{Assignment, Class, Course, Found, Host, Points, Worth, grade};
use recraft_scenario::library::Entry;
use recraft_scenario::practice::quiz::Quiz;
use recraft_session::{Action, LessonStep, ReaderState, TaskStep, Travel};
use recraft_share::hand_in::read;
use recraft_sim::rng::Rng;
use recraft_soak as soak;

use super::homework::{answer, code, marks};
use super::lab::Lab;
use super::tasks::solution_of;
use crate::browser::Value;
use crate::browser::simulated::BROWSER;
use crate::msg::{Chapter, Dialog, LessonsMsg, Msg};

/// A teacher's link, and the names that the teacher gives to `recraft grade`.
const HOMEWORK: [(&str, &[&str]); 3] = [
    ("?chapters=4&ask=number", &["chapter-4", "practice-chapter-4"]),
    ("?lesson=02-leader-election&ask=name", &["02-leader-election"]),
    ("?practice=3:1-3&ask=mail", &["practice-3:1-3"]),
];
const OTHER_LESSONS: [&str; 4] = ["chapter-1", "chapter-4", "02-leader-election", "03-split-votes"];
const MOVES: usize = 14;

struct Student {
    lab: Lab,
    link: &'static str,
    chance: Rng,
    tabs: usize,
    /// Whether the first answer was right, by the name of the work and the number of the question.
    first: BTreeMap<(String, usize), bool>,
}

impl Student {
    /// The work and the number of the open question.
    fn question(&self) -> Option<(String, usize)> {
        let activity = self.lab.app.page.activity();
        match activity.question() {
            Some(question) => Some((format!("practice-{}", question.link), question.in_quiz?)),
            None => Some((activity.counts_as(self.lab.session())?, self.lab.session().lesson()?.place)),
        }
    }

    /// Goes on with whatever is on the stage, up to its next answer.
    fn work(&mut self) {
        for _ in 0..25 {
            if self.lab.app.page.places.dialog.is_some() || self.lab.session().lesson().is_none() {
                return;
            }
            match self.lab.session().reader_state() {
                ReaderState::Question if self.lab.has("choice-0") => {
                    let is_right = self.chance.below(2) == 0;
                    if let Some(question) = self.question() {
                        self.first.entry(question).or_insert(is_right);
                    }
                    answer(&mut self.lab, is_right);
                    return self.lab.run("Enter");
                }
                ReaderState::Turn { .. } => {
                    if let Some(question) = self.question() {
                        self.first.entry(question).or_insert(true);
                    }
                    answer(&mut self.lab, true);
                }
                _ => {}
            }
            self.lab.run("Enter");
        }
    }

    fn open_tab(&mut self, url: &str) {
        self.tabs += 1;
        BROWSER.with_borrow_mut(|browser| browser.earlier.clear());
        self.lab = Lab::in_tab(self.tabs, url);
    }

    fn send(&mut self, msg: LessonsMsg) {
        self.lab.send(Msg::Lessons(msg));
        self.lab.wait();
    }

    fn wander(&mut self) {
        self.lab.send(Msg::Open(None));
        match self.chance.below(13) {
            0 => self.lab.run("reload"),
            1 if BROWSER.with_borrow(|browser| !browser.earlier.is_empty()) => self.lab.run("back"),
            2 => self.open_tab("?preset=three"),
            3 => self.open_tab(&crate::browser::place()),
            4 => self.open_tab(self.link),
            5 => self.send(LessonsMsg::Continue),
            6 => self.send(LessonsMsg::DoWork(Chapter::Members.quiz())),
            7 => {
                let other = OTHER_LESSONS[self.chance.below(OTHER_LESSONS.len() as u64) as usize];
                self.send(LessonsMsg::Begin(other.into()));
            }
            // The URL of a chapter opens its first step, so its questions come again.
            8 => self.open_tab("?scenario=chapter-4"),
            9 | 10 if self.lab.app.page.activity().name_in_course().is_some() => {
                self.lab.send(Msg::Act(Action::Lesson(LessonStep::Again)));
                self.lab.wait();
            }
            _ => {
                self.lab.open_dialog(Dialog::Course);
                self.lab.run("#homework-0");
            }
        }
    }
}

/// The points that `recraft grade` gives for these names.
fn on_command_line(names: &[&str], code: &str) -> Option<Points> {
    let assignment = |name: &&str| {
        if let Some(quiz) = Quiz::named(name) {
            return Assignment::quiz(
                (*name).into(),
                quiz.title(),
                quiz.texts(&Entry::all_templates()).unwrap(),
            );
        }
        let entry = Entry::all().into_iter().find(|entry| entry.name() == *name).unwrap();
        Assignment::new(name, entry.scenario()).unwrap().unwrap()
    };
    let course: Course = names.iter().map(assignment).collect();
    let found =
        Found { place: "a.txt".into(), sender: String::new(), what: Ok(read(code).remove(0).unwrap()) };
    let host = Host { threads: 1, stops: || false, tells: |_, _| () };
    Worth::each(Points::whole(1)).earned(&grade(&course, vec![found], Class::default(), host).students[0])
}

/// The number of right answers in the last result that the script of a SCORM module has heard about this work.
fn told_to_platform(name: &str) -> usize {
    let right = |result: &Value| {
        let Value::Record(fields) = result else { return None };
        let Some((_, Value::List(answers))) = fields.iter().find(|(field, _)| *field == "answers") else {
            return None;
        };
        let count = answers.iter().filter(|answer| **answer == Value::Flag(true)).count();
        fields.contains(&("name", Value::text(name))).then_some(count)
    };
    BROWSER.with_borrow(|browser| browser.results.iter().rev().find_map(right)).unwrap_or(0)
}

/// Whether the script of a SCORM module has heard that this task is solved. It keeps the point from then on.
fn is_solved_on_platform(name: &str) -> bool {
    let is_solved = |result: &Value| {
        let Value::Record(fields) = result else { return false };
        fields.contains(&("name", Value::text(name))) && fields.contains(&("completed", Value::Flag(true)))
    };
    BROWSER.with_borrow(|browser| browser.results.iter().any(is_solved))
}

#[test]
#[ignore = "slow"]
fn a_task_earns_its_point_on_a_platform_exactly_if_it_does_in_a_hand_in() {
    const TASKS: [&str; 3] = ["stop-a-cluster", "write-the-vote-rule", "split-without-a-pause"];
    let mut outcomes = BTreeSet::new();
    for seed in (0..soak::size(18, 180)).map(|nth| soak::seed(1).wrapping_add(nth)) {
        let name = TASKS[seed as usize % TASKS.len()];
        let link = format!("?lesson={name}&ask=name");
        let solution = solution_of(name);
        let mut chance = Rng::new(seed);
        let mut lab = Lab::open(&link);
        for tab in 1..=8 {
            let done = lab.session().task().unwrap().actions.len();
            match chance.below(9) {
                0 => lab.send(Msg::Act(Action::Task(TaskStep::Again))),
                1 => lab.send(Msg::Act(Action::Travel(Travel::Undo))),
                2 => lab.run("reload"),
                3 => lab = Lab::in_tab(tab, &link),
                4 => lab.wait(),
                _ if done < solution.len() => lab.send(Msg::Act(Action::Do(solution[done].clone()))),
                _ => {}
            }
        }
        lab.open_dialog(Dialog::HandIn);
        let is_solved = on_command_line(&[name], &code(&mut lab, "Ada")) == Some(Points::whole(1));
        assert_eq!(is_solved_on_platform(name), is_solved, "{name}, seed {seed}");
        outcomes.insert(is_solved);
    }
    assert_eq!(outcomes.len(), 2);
}

#[test]
#[ignore = "slow"]
fn the_page_the_command_line_and_a_module_count_the_first_answers_to_the_homework() {
    let mut all_points = 0;
    for seed in (0..soak::size(9, 90)).map(|nth| soak::seed(1).wrapping_add(nth)) {
        let (link, names) = HOMEWORK[seed as usize % HOMEWORK.len()];
        let mut student =
            Student { lab: Lab::open(link), link, chance: Rng::new(seed), tabs: 0, first: BTreeMap::new() };
        for _ in 0..MOVES {
            student.work();
            student.wander();
        }
        student.lab.open_dialog(Dialog::HandIn);
        let code = code(&mut student.lab, "Ada");
        let counts =
            |((work, _), is_right): &(&(String, usize), &bool)| **is_right && names.contains(&&**work);
        let points = student.first.iter().filter(counts).count();
        all_points += points;

        let told: usize = names.iter().map(|name| told_to_platform(name)).sum();
        assert_eq!(told, points, "SCORM, seed {seed}");
        assert_eq!(on_command_line(names, &code), Some(Points::whole(points as u32)), "seed {seed}");
        let mut teacher = marks(&[&code]);
        teacher.run("#marks-csv");
        let csv = BROWSER.with_borrow(|browser| browser.saved.clone());
        assert!(csv.contains(&format!(r#""Ada","Ada","{points}","#)), "seed {seed}, {points} points: {csv}");
    }
    assert!(all_points > 5, "{all_points}");
}
