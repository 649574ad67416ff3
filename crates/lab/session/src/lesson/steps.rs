//! Next, Back, and the other steps of the reader of a lesson.

use recraft_history::Moment;

use super::pace::{HURRY_MS, STRETCH_MS, Stretch};
use crate::Session;
use crate::action::LessonStep;
use crate::moves::Moves;

impl Session {
    pub(crate) fn step_lesson(&mut self, step: LessonStep) {
        // Who closes the captions keeps the run that they see.
        if step != LessonStep::Close {
            self.leave_attempt();
        }
        let on_script = self.on_script();
        let is_moving = self.playback.is_moving();
        let Some(player) = &mut self.player else { return };
        match step {
            LessonStep::Close => {
                self.player = None;
                self.moves = Moves::default();
                self.stop_being_a_node();
            }
            LessonStep::Choose(choice) => player.choose(choice, &mut self.outbox),
            _ if !on_script => self.come_back(),
            LessonStep::Next if player.is_rewinding() => self.skip_rewinding(),
            LessonStep::Next if is_moving => self.hurry(),
            LessonStep::Next => self.play_to_next_beat(),
            LessonStep::Skip => {
                player.skip(&mut self.outbox);
                self.play_to_next_beat();
            }
            LessonStep::Back if player.begins_side_road(is_moving) => self.go_home(),
            LessonStep::Back => {
                // On the way to the next beat, the shown one is still the one behind.
                let back =
                    if is_moving { player.reading.place } else { player.reading.place.saturating_sub(1) };
                self.go_to_place(back);
            }
            LessonStep::Again => self.go_to_place(0),
            LessonStep::Replay => {
                self.go_to_place(0);
                self.play_to_next_beat();
            }
            LessonStep::To(place) => self.go_to_place(place),
        }
    }

    /// Plays on to the next beat.
    pub(crate) fn play_to_next_beat(&mut self) {
        let now = self.history.moment();
        let Some(player) = &mut self.player else { return };
        if player.ends_side_road() {
            return self.begin_rewinding();
        }
        let next = (player.reading.place + 1).min(player.last());
        let to = player.moment_of(next);
        // The message of a turn arrives in the next microsecond. There is nothing to watch.
        let is_turn = player.beat().is_some_and(|beat| beat.you().is_some());
        if to.at_us > now.at_us && !is_turn {
            player.stretch = Some(Stretch { from_us: now.at_us, to_us: to.at_us });
            self.playback.glide_within(now.at_us, to.at_us, STRETCH_MS);
            if self.plays_guided_move() {
                // What the reader has pressed must not disappear for a frame.
                self.play_to(now.at_us);
            }
            return;
        }
        player.reading.place = next;
        self.stand_at(to);
    }

    /// The reader has pressed Next on the way to a beat. The first time, the run plays faster. The second time, it jumps.
    fn hurry(&mut self) {
        let now_us = self.world().now_us();
        let Some(player) = &mut self.player else { return };
        let Some(to) = player.later() else { return self.playback.pause() };
        if player.stretch.take().is_some() {
            self.playback.glide_within(now_us, to.at_us, HURRY_MS);
        } else {
            self.stand_at(to);
        }
    }

    fn stand_at(&mut self, to: Moment) {
        self.playback.pause();
        self.history.seek(to);
        self.catch_up_with_cursor();
    }

    pub(crate) fn go_to_place(&mut self, place: usize) {
        let Some(player) = &mut self.player else { return };
        player.reading.place = place;
        let to = player.moment_of(place);
        self.stand_at(to);
    }

    /// Goes back to the place where the user left the script.
    pub(crate) fn come_back(&mut self) {
        let Some(player) = &self.player else { return };
        let place = player.reading.place;
        self.playback.pause();
        if self.history.switch(player.reading.branch) {
            self.go_to_place(place);
        } else {
            // The history keeps only so many branches.
            self.resume(player.clone());
        }
    }
}
