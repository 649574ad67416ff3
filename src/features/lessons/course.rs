//! The course: six chapters with stories, levels and lessons. Each of these is a *stop*.
//!
//! The *path* has one story for each chapter, which every reader takes. The other stops are the *depth* of their chapter, and are
//! optional.

use std::rc::Rc;

use recraft_i18n::t;
use recraft_rules::book::Line;
use recraft_scenario::chapters::ChapterWork;
use recraft_scenario::library::Entry;
use recraft_scenario::practice::quiz::Quiz;

use crate::activity::Activity;
use crate::features::introductions::{EARLIER_MERGE, EARLIER_SPLIT, RAFT, STORIES};
use crate::msg::Chapter;
use crate::page::library::{Library, scenario};

/// The titles under which earlier versions of the lab have stored the progress in a story.
pub const STORED_TITLES: [(&str, &str); 4] = [
    ("All of Raft in five minutes", RAFT),
    ("Todo Raft en cinco minutos", RAFT),
    ("Watch a cluster split", EARLIER_SPLIT),
    ("Ver cómo se divide un clúster", EARLIER_SPLIT),
];

/// The lessons and tasks of the course, then the scenarios with captions.
#[cfg(test)]
pub fn english() -> Vec<Rc<recraft_lesson::Lesson>> {
    use recraft_scenario::library::course;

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

/// The stop of a chapter on the path. Its last challenge gives the chapter its ending.
pub const fn story(chapter: Chapter) -> &'static str {
    match chapter {
        Chapter::Elect => "chapter-1",
        Chapter::Copy => "chapter-2",
        Chapter::Keep => "chapter-3",
        Chapter::Members => "chapter-4",
        Chapter::Split => "chapter-5",
        Chapter::Merge => "chapter-6",
    }
}

/// The story that the chapter had in earlier versions of the lab. The map does not show it.
pub const fn earlier_story(chapter: Chapter) -> Option<&'static str> {
    match chapter {
        Chapter::Elect | Chapter::Copy | Chapter::Keep | Chapter::Members => None,
        Chapter::Split => Some(EARLIER_SPLIT),
        Chapter::Merge => Some(EARLIER_MERGE),
    }
}

/// The stops with which readers finished the chapter in earlier versions of the lab.
pub const fn earlier_path(chapter: Chapter) -> &'static [&'static str] {
    match chapter {
        Chapter::Elect | Chapter::Copy | Chapter::Keep | Chapter::Members => depth(chapter),
        Chapter::Split => &[EARLIER_SPLIT, "level-5-in-a-split"],
        Chapter::Merge => &[EARLIER_MERGE, "level-6-in-a-merge"],
    }
}

pub const fn depth(chapter: Chapter) -> &'static [&'static str] {
    match chapter {
        Chapter::Elect => {
            &["level-1-one-vote", RAFT, "01-what-consensus-is-for", "02-leader-election", "03-split-votes"]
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
            "level-5-in-a-split",
            "14-epochs",
            "15-splitting-a-cluster",
            "16-when-a-split-fails",
            "19-who-catches-up-and-how",
            "22-puzzle-the-split-nobody-knew-of",
        ],
        Chapter::Merge => &[
            "level-6-in-a-merge",
            "17-merging-clusters",
            "18-when-the-coordinator-dies",
            "23-puzzle-the-impatient-participant",
        ],
    }
}

/// The stops and tasks of a chapter that add most to its story. The map folds the others away as revision.
pub const fn fresh(chapter: Chapter) -> &'static [&'static str] {
    match chapter {
        Chapter::Elect => &["03-split-votes", "two-leaders"],
        Chapter::Copy => &["05-repairing-logs", "06-the-commit-rule", "level-4-leader"],
        Chapter::Keep => &["20-puzzle-two-leaders", "10-snapshots"],
        Chapter::Members => &["12-one-at-a-time-and-joint", "replace-all-members"],
        Chapter::Split => &["16-when-a-split-fails", "19-who-catches-up-and-how", "catch-up-by-pull"],
        Chapter::Merge => &["18-when-the-coordinator-dies", "leave-a-cluster-waiting"],
    }
}

/// All stops and tasks of a chapter's depth, each task after its stop.
pub fn material(chapter: Chapter) -> impl Iterator<Item = &'static str> {
    depth(chapter).iter().flat_map(|stop| std::iter::once(stop).chain(tasks(stop))).copied()
}

/// The failure of a real system that shows what a chapter is about. The library has none of a merge.
pub const fn famous_failure(chapter: Chapter) -> Option<&'static str> {
    match chapter {
        Chapter::Elect => Some("raft-liveness-2020"),
        Chapter::Copy => Some("corrupt-log-2018"),
        Chapter::Keep => Some("etcd-stale-read-2014"),
        Chapter::Members => Some("redis-raft-2020"),
        // Every request had to pass one slow leader.
        Chapter::Split => Some("roblox-2021"),
        Chapter::Merge => None,
    }
}

/// The title of a story or a quiz.
pub fn title_of_work(work: ChapterWork) -> String {
    let name = work.name();
    match Quiz::named(&name) {
        Some(quiz) => quiz.title(),
        None => scenario(&name).map_or(name, |story| story.title().to_owned()),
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

/// The stops of the path in their order.
pub fn path() -> impl Iterator<Item = &'static str> + Clone {
    Chapter::ALL.into_iter().map(story)
}

pub fn is_on_path(stop: &str) -> bool {
    path().any(|own| own == stop)
}

/// The stops of a chapter: first its story, then its earlier one, then its depth.
fn stops(chapter: Chapter) -> impl Iterator<Item = &'static str> {
    std::iter::once(story(chapter)).chain(earlier_story(chapter)).chain(depth(chapter).iter().copied())
}

pub fn all_stops() -> impl Iterator<Item = &'static str> {
    Chapter::ALL.into_iter().flat_map(stops)
}

pub fn chapter_of(stop: &str) -> Option<Chapter> {
    Chapter::ALL.into_iter().find(|&chapter| stops(chapter).any(|own| own == stop))
}

/// The path leads past the depth. The depth of a chapter leads back to the path, in the next chapter.
pub fn stop_after(stop: &str) -> Option<&'static str> {
    if is_on_path(stop) {
        path().skip_while(|&own| own != stop).nth(1)
    } else {
        all_stops().skip_while(|&own| own != stop).nth(1)
    }
}

/// The stop on the stage, or the one below which the task on the stage hangs. What a teacher has written is no stop.
pub fn stop_of(activity: &Activity) -> Option<&'static str> {
    match activity {
        Activity::Course(name) => {
            all_stops().find(|stop| stop == name || tasks(stop).contains(&name.as_str()))
        }
        Activity::Library(name) => STORIES.into_iter().find(|story| story == name),
        _ => None,
    }
}

/// The lines of the rulebook that the story of a chapter teaches.
pub const fn taught_lines(chapter: Chapter) -> &'static [Line] {
    match chapter {
        Chapter::Elect => &[Line::OneVote, Line::MajorityVotes, Line::StepDown],
        Chapter::Copy => &[Line::MajorityCopies, Line::LastIndex],
        Chapter::Keep => &[Line::KeepLog, Line::ApplyOnce, Line::ConfirmRead],
        Chapter::Members => &[Line::LargerQuorum],
        Chapter::Split => &[Line::JointElection, Line::JointFirst, Line::EpochVotes],
        Chapter::Merge => &[Line::KeepPromise, Line::NeverAlone, Line::AllSnapshots],
    }
}

#[cfg(test)]
mod tests {
    use recraft_lesson::{Beat, BeatText};
    use recraft_scenario::library::course;

    use super::*;
    use crate::features::lessons::ending::Epilogue;
    use crate::page::library::scenario;

    /// These limits do not count the side roads.
    #[test]
    fn the_stories_are_short() {
        for (name, minutes, steps) in [(RAFT, 5, 12), (EARLIER_SPLIT, 3, 8), (EARLIER_MERGE, 2, 8)] {
            let entry = scenario(name).unwrap();
            assert!(entry.minutes() <= minutes, "{name} takes {} minutes", entry.minutes());
            assert!(entry.beats() <= steps, "{name} has {} steps", entry.beats());
            let leads_on =
                |beat: &Beat| matches!(&beat.says, BeatText::Caption { see, .. } if !see.is_empty());
            assert!(entry.lesson().script.beats.iter().any(leads_on), "{name}");
        }
    }

    fn beats_of(story: &str) -> Vec<Beat> {
        scenario(story).unwrap().lesson().script.beats.clone()
    }

    /// Whether the reader can be wrong at this step.
    fn is_decision(beat: &Beat) -> bool {
        beat.is_challenge() || matches!(&beat.says, BeatText::Question { choices, .. } if choices.len() > 1)
    }

    /// The largest number of steps in a row for which `is_meant` is true.
    fn longest_series(story: &str, is_meant: impl Fn(&Beat) -> bool) -> usize {
        beats_of(story).split(|beat| !is_meant(beat)).map(<[Beat]>::len).max().unwrap()
    }

    #[test]
    fn on_the_path_the_reader_acts_at_least_at_every_third_step() {
        for story in path() {
            let only_reads = |beat: &Beat| beat.your_move().is_none() && !is_decision(beat);
            assert!(longest_series(story, only_reads) <= 2, "{story}");
        }
    }

    #[test]
    fn in_a_split_and_a_merge_the_reader_decides_at_least_at_every_third_step() {
        for chapter in [Chapter::Split, Chapter::Merge] {
            assert_eq!(longest_series(story(chapter), |beat| !is_decision(beat)), 2, "{chapter:?}");
        }
    }

    #[test]
    fn on_the_path_the_reader_never_only_obeys_three_times_in_a_row() {
        for story in path() {
            assert!(longest_series(story, |beat| !beat.presses().is_empty()) <= 2, "{story}");
        }
    }

    #[test]
    fn the_path_has_at_most_150_pages_and_no_side_roads() {
        let beats: Vec<Beat> = path().flat_map(beats_of).collect();
        let epilogues = Chapter::ALL.into_iter().filter_map(Epilogue::of).count();
        let pages = beats.len() + Chapter::ALL.len() + epilogues;
        assert!((120..=150).contains(&pages), "{pages}");
        assert!(beats.iter().all(|beat| beat.side_road().is_none()));
    }

    #[test]
    fn every_story_level_lesson_and_task_is_in_exactly_one_chapter() {
        let course = course(Entry::all());
        let mut all: Vec<&str> = course.iter().map(Entry::name).chain(STORIES).collect();
        let mut on_map: Vec<&str> = all_stops().chain(all_stops().flat_map(tasks).copied()).collect();
        all.sort_unstable();
        on_map.sort_unstable();
        assert_eq!(on_map, all);
    }

    #[test]
    fn each_chapter_offers_two_or_three_things_of_its_own_and_a_famous_failure_that_exists() {
        for chapter in Chapter::ALL {
            assert!((2..=3).contains(&fresh(chapter).len()), "{chapter:?}");
            assert!(
                fresh(chapter).iter().all(|name| material(chapter).any(|own| own == *name)),
                "{chapter:?}"
            );
            if let Some(name) = famous_failure(chapter) {
                assert_eq!(scenario(name).unwrap().shelf(), Some(recraft_scenario::library::Shelf::Famous));
            }
        }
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
    fn the_path_leads_past_the_depth_and_the_depth_leads_back_to_it() {
        let after = |activity| stop_of(&activity).and_then(stop_after);
        assert_eq!(after(Activity::Library("chapter-1".into())), Some("chapter-2"));
        assert_eq!(after(Activity::Library("chapter-5".into())), Some("chapter-6"));
        assert_eq!(after(Activity::Library("chapter-6".into())), None);
        assert_eq!(after(Activity::Library(EARLIER_SPLIT.into())), Some("level-5-in-a-split"));
        assert_eq!(after(Activity::Course("level-5-in-a-split".into())), Some("14-epochs"));
        assert_eq!(after(Activity::Course("22-puzzle-the-split-nobody-knew-of".into())), Some("chapter-6"));
        assert_eq!(after(Activity::Course("level-1-one-vote".into())), Some(RAFT));
        assert_eq!(after(Activity::Library(RAFT.into())), Some("01-what-consensus-is-for"));
        assert_eq!(after(Activity::Course("no-winner".into())), Some("chapter-2"));
        assert_eq!(after(Activity::Course("23-puzzle-the-impatient-participant".into())), None);
        assert_eq!(after(Activity::Library("election".into())), None);
    }
}
