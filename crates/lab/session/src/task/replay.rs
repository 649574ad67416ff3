//! The replay of a solution. It is a lesson with one step for each action, and continues by itself.

use std::rc::Rc;

use recraft_history::{Branch, Moment};
use recraft_lesson::{Beat, BeatText, Lesson, Script};

use super::Solution;
use crate::Session;
use crate::lesson::LessonPlayer;
use crate::speed::Speed;

impl Session {
    /// Shows the latest solution from its start.
    pub(super) fn watch_solution(&mut self) {
        let Some(task) = &self.task else { return };
        let Some(Solution { run, end }) = task.progress.solution.clone() else { return };
        let is_same_edition = run.setup.edition == self.edition();
        let has_it = |branch: &&Branch| {
            is_same_edition
                && branch.head() >= end
                && branch.commands().take(end.given).eq(run.commands.iter())
        };
        let branch = Some(self.history.branch()).filter(has_it);
        let branch = branch.or_else(|| self.history.branches().find(has_it)).map(Branch::id);
        self.playback.pause();
        match branch {
            Some(branch) => _ = self.history.switch(branch),
            None => {
                self.open_attempt(|_| run.clone());
                self.history.play_to(end.at_us);
            }
        }
        let Some(begins) = self.task_begins() else { return };
        // Actions at the same time are one step. The first step is the beginning.
        let mut steps = vec![begins];
        for (place, timed) in run.commands.iter().enumerate().skip(begins.given) {
            let after = Moment { at_us: timed.at_us, given: place + 1 };
            match steps.last_mut().filter(|step| step.at_us == timed.at_us && step.given > begins.given) {
                Some(step) => *step = after,
                None if timed.at_us > begins.at_us => steps.push(after),
                None => {}
            }
        }
        let says = || BeatText::plain(String::new());
        let beats = steps.into_iter().map(|at| Beat { at, says: says() }).collect();
        let lesson = Lesson::of(Script {
            run,
            beats,
            end,
            layout: Default::default(),
            marks: Default::default(),
            roles: Vec::new(),
        });
        self.player = Some(LessonPlayer::replay(Rc::new(lesson), self.history.branch().id()));
        self.playback.speed = Speed::default();
        self.history.seek(begins);
        self.catch_up_with_cursor();
        self.continue_replay();
    }
}
