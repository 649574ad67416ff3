//! How far the reader has come in the course, and what comes next.

use recraft_protocol::table::Table;

use crate::keep::{self, Merge, MergedKey};
use crate::msg::Chapter;

use super::course::{STORED_TITLES, all_stops, chapter_of, earlier_path, story};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reached {
    Beat(usize),
    /// The reader has seen the end at least once.
    End,
}

/// The reader's progress in each lesson that was started. It is stored only in the browser.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    reached: Table<String, Reached>,
}

impl Merge for Progress {
    const KEY: MergedKey = keep::PROGRESS;

    /// Reads `NAME=BEAT` or `NAME=end`, separated by semicolons.
    fn read(kept: &str) -> Self {
        let pairs = kept.split(';').filter_map(|pair| pair.split_once('='));
        let reached = |text: &str| match text {
            "end" => Some(Reached::End),
            beat => beat.parse().ok().map(Reached::Beat),
        };
        let reached = pairs.filter_map(|(name, text)| Some((name.to_owned(), reached(text)?))).collect();
        let mut progress = Self { reached };
        for (title, story) in STORED_TITLES {
            progress.adopt(title, story);
        }
        progress
    }

    /// A finished lesson stays finished.
    fn merge(&mut self, stored: Self) {
        for (name, reached) in stored.reached.iter() {
            if self.of(name) != Some(Reached::End) {
                self.reached.insert(name.clone(), *reached);
            }
        }
    }

    fn write(&self) -> Option<String> {
        let pairs = self.reached.iter().map(|(name, reached)| match reached {
            Reached::Beat(beat) => format!("{name}={beat}"),
            Reached::End => format!("{name}=end"),
        });
        Some(pairs.collect::<Vec<_>>().join(";"))
    }
}

/// The name under which the progress in a lesson is stored. The title of a teacher's text can have any character.
pub fn key_of(name: &str) -> String {
    name.replace(['=', ';'], " ")
}

impl Progress {
    /// The progress in this lesson, if the reader has started it.
    pub fn of(&self, name: &str) -> Option<Reached> {
        self.reached.get(name).copied()
    }

    /// Notes that the lesson has reached this beat. `end` is the last beat. Returns whether the progress has
    /// changed. A finished lesson stays finished.
    pub fn note(&mut self, name: &str, beat: usize, end: usize) -> bool {
        let now = if beat >= end { Reached::End } else { Reached::Beat(beat) };
        let before = self.of(name);
        if before == Some(Reached::End) || before == Some(now) {
            return false;
        }
        self.reached.insert(name.to_owned(), now);
        true
    }

    /// Takes what is stored under the title of a story, as earlier versions of the lab did it.
    fn adopt(&mut self, title: &str, name: &str) {
        if let (Some(reached), None) = (self.of(title), self.of(name)) {
            self.reached.insert(name.to_owned(), reached);
        }
    }

    pub fn is_done(&self, name: &str) -> bool {
        self.of(name) == Some(Reached::End)
    }

    /// Whether the reader has come beyond the first step.
    pub fn has_read(&self, name: &str) -> bool {
        self.of(name).is_some_and(|reached| reached != Reached::Beat(0))
    }

    pub fn has_begun(&self) -> bool {
        all_stops().any(|stop| self.has_read(stop))
    }

    /// Whether the story of the chapter is done. A chapter that was finished in an earlier version stays finished.
    pub fn has_finished(&self, chapter: Chapter) -> bool {
        self.is_done(story(chapter)) || earlier_path(chapter).iter().all(|stop| self.is_done(stop))
    }

    /// The story of the first unfinished chapter, from the one that the reader has read last.
    /// What they have skipped comes at the end.
    pub fn next_stop(&self, latest: Option<&'static str>) -> Option<&'static str> {
        let latest = latest.or_else(|| all_stops().filter(|stop| self.has_read(stop)).last());
        let from = latest.and_then(chapter_of);
        let later = Chapter::ALL.into_iter().skip_while(|&chapter| Some(chapter) != from);
        later.chain(Chapter::ALL).find(|&chapter| !self.has_finished(chapter)).map(story)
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
    use super::*;
    use crate::features::introductions::{EARLIER_MERGE, EARLIER_SPLIT, RAFT};
    use crate::features::lessons::course::path;

    #[test]
    fn the_next_stop_is_the_started_one_or_the_next_unfinished_one() {
        let next = |stored: &str, latest| Progress::read(stored).next_stop(latest);
        assert_eq!(next("", None), Some("chapter-1"));
        assert_eq!(next("chapter-1=end;stop-a-cluster=0", None), Some("chapter-2"));
        assert_eq!(next("05-repairing-logs=3", None), Some("chapter-2"));
        assert_eq!(next("05-repairing-logs=3;chapter-5=2", Some("chapter-5")), Some("chapter-5"));
        assert_eq!(next("chapter-5=end;14-epochs=2", Some("14-epochs")), Some("chapter-6"));
        assert_eq!(next("chapter-5=0", None), Some("chapter-1"));
        assert_eq!(next("chapter-6=end", Some("chapter-6")), Some("chapter-1"));
        let last = path().last();
        let all: Vec<String> = path().map(|stop| format!("{stop}=end")).collect();
        assert_eq!(next(&all.join(";"), last), None);
    }

    #[test]
    fn a_chapter_that_was_finished_without_its_story_stays_finished() {
        let first = "level-1-one-vote=end;raft-in-five-minutes=end;01-what-consensus-is-for=end;02-leader-election=end";
        assert!(!Progress::read(first).has_finished(Chapter::Elect));
        let progress = Progress::read(&format!("{first};03-split-votes=end"));
        assert!(progress.has_finished(Chapter::Elect) && !progress.has_finished(Chapter::Copy));
        assert_eq!(progress.next_stop(Some("03-split-votes")), Some("chapter-2"));
    }

    #[test]
    fn the_earlier_stories_keep_their_chapters_finished_and_lead_to_the_present_ones() {
        let begun = Progress::read("watch-a-split=2");
        assert!(begun.has_begun() && !begun.has_finished(Chapter::Split));
        assert_eq!(begun.next_stop(Some(EARLIER_SPLIT)), Some("chapter-5"));
        assert!(!Progress::read("watch-a-split=end").has_finished(Chapter::Split));

        let split = Progress::read("watch-a-split=end;level-5-in-a-split=end");
        assert!(split.has_finished(Chapter::Split) && !split.has_finished(Chapter::Merge));
        assert_eq!(split.next_stop(Some("level-5-in-a-split")), Some("chapter-6"));

        let merge = Progress::read("watch-a-merge=end;level-6-in-a-merge=end");
        assert!(merge.has_finished(Chapter::Merge));
        assert_eq!(merge.next_stop(Some(EARLIER_MERGE)), Some("chapter-1"));
    }

    #[test]
    fn a_story_that_was_stored_under_its_title_counts() {
        let progress = Progress::read("All of Raft in five minutes=end");
        assert!(progress.has_begun() && progress.is_done(RAFT));
    }

    #[test]
    fn saved_progress_is_read_and_invalid_parts_are_ignored() {
        let mut progress = Progress::default();
        assert!(progress.note("01-a", 3, 9) && progress.note("02-b", 9, 9));
        assert_eq!(Progress::read(&progress.write().unwrap()), progress);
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
