//! The course: six chapters, and the one path through their stories, levels and lessons. Each of these is a *stop*.

use std::rc::Rc;

use recraft_script::library::Entry;
use recraft_words::t;

use crate::activity::Activity;
use crate::features::introductions::{FIRST_LEVEL, MERGE, RAFT, SPLIT};
use crate::msg::Chapter;
use crate::page::library::{Library, scenario};

/// The stops that are scenarios of the library.
pub const STORIES: [&str; 3] = [RAFT, SPLIT, MERGE];

/// The titles under which earlier versions of the lab have stored the progress in a story.
pub const STORED_TITLES: [(&str, &str); 4] = [
    ("All of Raft in five minutes", RAFT),
    ("Todo Raft en cinco minutos", RAFT),
    ("Watch a cluster split", SPLIT),
    ("Ver cómo se divide un clúster", SPLIT),
];

/// The lessons and tasks of the course, then the scenarios with captions.
#[cfg(test)]
pub fn english() -> Vec<Rc<recraft_history::lesson::Lesson>> {
    use recraft_script::library::course;

    let course = course(Entry::all()).into_iter().map(Rc::new);
    let scenarios = crate::page::library::scenarios().into_iter().filter(|entry| entry.beats() > 0);
    course.chain(scenarios).map(|entry| entry.lesson().clone()).collect()
}

/// A stop or a task.
pub fn entry(name: &str, library: &Library) -> Option<Rc<Entry>> {
    if STORIES.contains(&name) { scenario(name) } else { library.lesson(name) }
}

pub fn title(chapter: Chapter) -> &'static str {
    match chapter {
        Chapter::Elect => t!("Elect a leader"),
        Chapter::Copy => t!("Copy the log"),
        Chapter::Keep => t!("Keep the data"),
        Chapter::Members => t!("Change members"),
        Chapter::Split => t!(in "chapter": "Split"),
        Chapter::Merge => t!(in "chapter": "Merge"),
    }
}

pub const fn stops(chapter: Chapter) -> &'static [&'static str] {
    match chapter {
        Chapter::Elect => {
            &[FIRST_LEVEL, RAFT, "01-what-consensus-is-for", "02-leader-election", "03-split-votes"]
        }
        Chapter::Copy => &[
            "04-replication",
            "level-2-whose-log",
            "05-repairing-logs",
            "level-3-follower",
            "level-4-leader",
            "06-the-commit-rule",
            "21-puzzle-the-lost-write",
        ],
        Chapter::Keep => &[
            "07-crashes-and-disks",
            "20-puzzle-two-leaders",
            "08-exactly-once",
            "09-reading",
            "10-snapshots",
        ],
        Chapter::Members => &[
            "11-changing-members-the-wrong-way",
            "12-one-at-a-time-and-joint",
            "13-recraft-membership-change",
        ],
        Chapter::Split => &[
            SPLIT,
            "14-epochs",
            "15-splitting-a-cluster",
            "level-5-in-a-split",
            "16-when-a-split-fails",
            "19-who-catches-up-and-how",
            "22-puzzle-the-split-nobody-knew-of",
        ],
        Chapter::Merge => &[
            MERGE,
            "17-merging-clusters",
            "level-6-in-a-merge",
            "18-when-the-coordinator-dies",
            "23-puzzle-the-impatient-participant",
        ],
    }
}

/// The tasks that hang below a stop.
pub fn tasks(stop: &str) -> &'static [&'static str] {
    match stop {
        "01-what-consensus-is-for" => &["stop-a-cluster"],
        "02-leader-election" => &["two-leaders"],
        "03-split-votes" => &["no-winner"],
        "04-replication" => &["leader-without-power"],
        "05-repairing-logs" => &["overwritten-entry", "write-the-repair-rule"],
        "06-the-commit-rule" => &["lose-a-write", "write-the-commit-rule"],
        "07-crashes-and-disks" => &["write-the-vote-rule"],
        "08-exactly-once" => &["carried-out-twice"],
        "09-reading" => &["read-an-old-value"],
        "10-snapshots" => &["send-a-snapshot"],
        "13-recraft-membership-change" => &["replace-all-members"],
        "15-splitting-a-cluster" => &["split-without-a-pause"],
        "18-when-the-coordinator-dies" => &["leave-a-cluster-waiting"],
        "19-who-catches-up-and-how" => &["catch-up-by-pull"],
        _ => &[],
    }
}

/// The task that the end of a lesson offers. Some lessons share the task of a later one.
pub fn offered_task(lesson: &str) -> Option<&'static str> {
    match lesson {
        "11-changing-members-the-wrong-way" | "12-one-at-a-time-and-joint" => Some("replace-all-members"),
        "14-epochs" => Some("split-without-a-pause"),
        "16-when-a-split-fails" => Some("catch-up-by-pull"),
        "17-merging-clusters" => Some("leave-a-cluster-waiting"),
        _ => tasks(lesson).first().copied(),
    }
}

/// The stops of a chapter, each with its tasks after it.
pub fn items(chapter: Chapter) -> impl Iterator<Item = &'static str> {
    stops(chapter).iter().flat_map(|&stop| std::iter::once(stop).chain(tasks(stop).iter().copied()))
}

/// All stops in their order.
pub fn path() -> impl Iterator<Item = &'static str> + Clone {
    Chapter::ALL.into_iter().flat_map(stops).copied()
}

pub fn chapter_of(stop: &str) -> Option<Chapter> {
    Chapter::ALL.into_iter().find(|&chapter| stops(chapter).contains(&stop))
}

pub fn stop_after(stop: &str) -> Option<&'static str> {
    path().skip_while(|&own| own != stop).nth(1)
}

/// The stop on the stage, or the one below which the task on the stage hangs. What a teacher has written is never on the path.
pub fn stop_of(activity: &Activity) -> Option<&'static str> {
    match activity {
        Activity::Course(name) => path().find(|stop| stop == name || tasks(stop).contains(&name.as_str())),
        Activity::Library(name) => STORIES.into_iter().find(|story| story == name),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use recraft_history::lesson::{Beat, Says};
    use recraft_script::library::course;

    use super::*;
    use crate::page::library::scenario;

    /// These limits do not count the side roads.
    #[test]
    fn the_stories_are_short() {
        for (name, minutes, steps) in [(RAFT, 5, 12), (SPLIT, 2, 8), (MERGE, 2, 8)] {
            let entry = scenario(name).unwrap();
            assert!(entry.minutes() <= minutes, "{name} takes {} minutes", entry.minutes());
            assert!(entry.beats() <= steps, "{name} has {} steps", entry.beats());
            let leads_on = |beat: &Beat| matches!(&beat.says, Says::Caption { see, .. } if !see.is_empty());
            assert!(entry.lesson().script.beats.iter().any(leads_on), "{name}");
        }
    }

    #[test]
    fn every_story_level_lesson_and_task_is_in_exactly_one_chapter() {
        let course = course(Entry::all());
        let mut all: Vec<&str> = course.iter().map(Entry::name).chain(STORIES).collect();
        let mut on_map: Vec<&str> = Chapter::ALL.into_iter().flat_map(items).collect();
        all.sort_unstable();
        on_map.sort_unstable();
        assert_eq!(on_map, all);
    }

    #[test]
    fn every_kind_of_practice_is_in_the_chapter_of_its_lesson() {
        let mut numbers: [Vec<u32>; 6] = Default::default();
        for kind in Entry::all_practice() {
            let chapter = chapter_of(kind.scenario().after.as_deref().unwrap()).unwrap();
            numbers[chapter.number() - 1].push(kind.name()[..2].parse().unwrap());
        }
        assert_eq!(
            numbers,
            [&[1, 2, 5][..], &[3, 4, 6, 7, 8, 18], &[9, 10, 11, 17], &[12, 13], &[14, 16], &[15]]
        );
    }

    #[test]
    fn the_path_leads_on_after_a_task_and_into_the_next_chapter() {
        let after = |activity| stop_of(&activity).and_then(stop_after);
        assert_eq!(after(Activity::Course(FIRST_LEVEL.into())), Some(RAFT));
        assert_eq!(after(Activity::Library(RAFT.into())), Some("01-what-consensus-is-for"));
        assert_eq!(after(Activity::Course("no-winner".into())), Some("04-replication"));
        assert_eq!(after(Activity::Course("23-puzzle-the-impatient-participant".into())), None);
        assert_eq!(after(Activity::Library("election".into())), None);
    }
}
