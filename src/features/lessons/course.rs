//! The course: its lessons, and the reader's progress.

use std::rc::Rc;

use recraft_history::lesson::Part;
use recraft_protocol::table::Table;
use recraft_script::library::Entry;
use recraft_words::t;

/// The lessons and tasks of the course, then the scenarios with captions.
#[cfg(test)]
pub fn english() -> Vec<Rc<recraft_history::lesson::Lesson>> {
    let course = recraft_script::library::course(Entry::all()).into_iter().map(Rc::new);
    let scenarios = crate::page::library::scenarios().into_iter().filter(|entry| entry.beats() > 0);
    course.chain(scenarios).map(|entry| entry.lesson().clone()).collect()
}

/// The title of a part of the course, and its audience.
pub fn part_title(part: Part) -> (&'static str, &'static str) {
    match part {
        Part::Raft => ("Raft", t!("If you are new to consensus")),
        Part::Recraft => ("ReCraft", t!("If you already know Raft")),
        Part::Puzzles => (t!("Puzzles"), t!("One rule is broken on purpose. Can you find out which?")),
        Part::Tasks => (t!("Tasks"), t!("Reach a goal with a few actions")),
        Part::Levels => (t!("You are n3"), t!("Be a node, and decide in its place")),
    }
}

/// The tasks that belong to each lesson, by the number of the lesson. A lesson ends with its first task. The list shows
/// the tasks in this order.
const TASKS: [(&str, &str); 21] = [
    ("01", "stop-a-cluster"),
    ("02", "two-leaders"),
    ("03", "no-winner"),
    ("04", "leader-without-power"),
    ("05", "overwritten-entry"),
    ("05", "write-the-repair-rule"),
    ("06", "lose-a-write"),
    ("06", "write-the-commit-rule"),
    ("07", "write-the-vote-rule"),
    ("08", "carried-out-twice"),
    ("09", "read-an-old-value"),
    ("10", "send-a-snapshot"),
    ("11", "replace-all-members"),
    ("12", "replace-all-members"),
    ("13", "replace-all-members"),
    ("14", "split-without-a-pause"),
    ("15", "split-without-a-pause"),
    ("16", "catch-up-by-pull"),
    ("17", "leave-a-cluster-waiting"),
    ("18", "leave-a-cluster-waiting"),
    ("19", "catch-up-by-pull"),
];

/// The name of the task that belongs to this lesson.
pub fn task_of(lesson: &str) -> Option<&'static str> {
    let number = lesson.split('-').next()?;
    TASKS.iter().find(|(of, _)| *of == number).map(|(_, task)| *task)
}

/// The number of the last lesson to which this task belongs.
pub fn lesson_of(task: &str) -> Option<&'static str> {
    TASKS.iter().rfind(|(_, name)| *name == task).map(|(of, _)| *of)
}

/// The lessons of a part, in the order of the course.
pub fn lessons_of(part: Part, lessons: &[Rc<Entry>]) -> Vec<&Rc<Entry>> {
    let mut found: Vec<_> = lessons.iter().filter(|lesson| lesson.part() == Some(part)).collect();
    if part == Part::Tasks {
        let place =
            |task: &Entry| TASKS.iter().position(|(_, name)| *name == task.name()).unwrap_or(TASKS.len());
        found.sort_by_key(|lesson| place(lesson));
    }
    found
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reached {
    Beat(usize),
    /// The reader has seen the end at least once.
    End,
}

/// The reader's progress in each lesson that was started. It is stored only in the browser.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(Table<String, Reached>);

impl Progress {
    /// Reads what [`write`](Self::write) has stored: `NAME=BEAT` or `NAME=end`, separated by semicolons.
    /// Anything else is ignored.
    pub fn read(kept: &str) -> Self {
        let pairs = kept.split(';').filter_map(|pair| pair.split_once('='));
        let reached = |text: &str| match text {
            "end" => Some(Reached::End),
            beat => beat.parse().ok().map(Reached::Beat),
        };
        Self(pairs.filter_map(|(name, text)| Some((name.to_owned(), reached(text)?))).collect())
    }

    /// Takes the progress in a stored text. A finished lesson stays finished.
    pub fn add(&mut self, kept: &str) {
        for (name, reached) in Self::read(kept).0.iter() {
            if self.of(name) != Some(Reached::End) {
                self.0.insert(name.clone(), *reached);
            }
        }
    }

    pub fn write(&self) -> String {
        let pairs = self.0.iter().map(|(name, reached)| match reached {
            Reached::Beat(beat) => format!("{name}={beat}"),
            Reached::End => format!("{name}=end"),
        });
        pairs.collect::<Vec<_>>().join(";")
    }

    /// The progress in this lesson, if the reader has started it.
    pub fn of(&self, name: &str) -> Option<Reached> {
        self.0.get(name).copied()
    }

    /// Notes that the lesson has reached this beat. `end` is the last beat. Returns whether the progress has
    /// changed. A finished lesson stays finished.
    pub fn note(&mut self, name: &str, beat: usize, end: usize) -> bool {
        let now = if beat >= end { Reached::End } else { Reached::Beat(beat) };
        let before = self.of(name);
        if before == Some(Reached::End) || before == Some(now) {
            return false;
        }
        self.0.insert(name.to_owned(), now);
        true
    }

    /// The beat at which to continue. New and finished lessons start at the beginning.
    pub fn place(&self, name: &str) -> usize {
        match self.of(name) {
            Some(Reached::Beat(beat)) => beat,
            Some(Reached::End) | None => 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use recraft_history::lesson::{Beat, Says};
    use recraft_script::library::course;

    use super::*;
    use crate::features::introductions;
    use crate::page::library::scenario;

    /// The page promises these times, and one idea in each step.
    #[test]
    fn both_introductions_are_as_short_as_the_page_says() {
        for (name, minutes, steps) in [(introductions::RAFT, 5, 12), (introductions::SPLIT, 2, 8)] {
            let entry = scenario(name).unwrap();
            assert!(entry.minutes() <= minutes, "{name} takes {} minutes", entry.minutes());
            let beats = &entry.lesson().script.beats;
            assert!(beats.len() <= steps, "{name} has {} steps", beats.len());
            let leads_on = |beat: &Beat| matches!(&beat.says, Says::Caption { see, .. } if !see.is_empty());
            assert!(beats.iter().any(leads_on));
        }
    }

    #[test]
    fn each_task_belongs_to_a_lesson() {
        let lessons: Vec<Rc<Entry>> = course(Entry::all()).into_iter().map(Rc::new).collect();
        let names: Vec<&str> = lessons_of(Part::Tasks, &lessons).iter().map(|task| task.name()).collect();
        for (number, task) in TASKS {
            assert!(names.contains(&task), "there is no task {task}");
            assert!(lessons.iter().any(|lesson| lesson.name().starts_with(number)), "{number}");
            assert!(task_of(&format!("{number}-")).is_some(), "{number}");
        }
        assert!(names.iter().all(|name| lesson_of(name).is_some()), "{names:?}");
        assert_eq!(names[..2], ["stop-a-cluster", "two-leaders"]);
    }

    #[test]
    fn saved_progress_is_read_and_invalid_parts_are_ignored() {
        let mut progress = Progress::default();
        assert!(progress.note("01-a", 3, 9) && progress.note("02-b", 9, 9));
        assert_eq!(Progress::read(&progress.write()), progress);
        let odd = Progress::read(";=;x;01-a=3;y=-1;z=1e9;02-b=end;=");
        assert_eq!(odd, progress);
    }

    #[test]
    fn a_finished_lesson_stays_finished_and_opens_at_its_start() {
        let mut progress = Progress::default();
        assert_eq!(progress.place("a"), 0);
        assert!(progress.note("a", 4, 9) && !progress.note("a", 4, 9));
        assert_eq!(progress.place("a"), 4);
        assert!(progress.note("a", 9, 9) && !progress.note("a", 2, 9));
        assert_eq!((progress.of("a"), progress.place("a")), (Some(Reached::End), 0));
    }
}
