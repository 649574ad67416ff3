//! A challenge that starts from an earlier state of the story. The script does not have this state at the caption, so the stage
//! shows the branch of an attempt even before the first press.

use std::borrow::Cow;

use recraft_history::History;

use super::Open;
use crate::Session;

impl Session {
    /// Shows the start of a flashback if the story stands at its caption. Call this only when a request is complete, because
    /// leaving an attempt passes through that moment.
    pub(crate) fn show_flashback(&mut self) {
        if self.is_in_attempt() {
            return;
        }
        let Some(Open::Challenge(challenge)) = self.open_move() else { return };
        if !challenge.is_flashback() {
            return;
        }
        let begins = challenge.begins();
        self.open_challenge_branch(&challenge, begins, &[]);
        if self.is_in_attempt() {
            self.history.play_to(begins.at_us);
            self.go_back(begins);
        }
    }

    /// Returns from the start of a flashback to its caption, so that Play and the timeline move through the story.
    pub(crate) fn leave_flashback(&mut self) {
        if self.waits_at_flashback() {
            self.leave_attempt();
        }
    }

    /// The history that a link contains. At the start of a flashback, it is that of the story, so that others get the challenge.
    pub fn history_to_share(&self) -> Cow<'_, History> {
        let Some(player) = &self.player else { return Cow::Borrowed(&self.history) };
        if !self.waits_at_flashback() {
            return Cow::Borrowed(&self.history);
        }
        let mut story = self.history.clone();
        story.switch(player.reading.branch);
        story.seek(player.moment_of(player.reading.place));
        story.remove(self.history.branch().id());
        Cow::Owned(story)
    }

    /// Whether the stage shows the start of a flashback, and nothing has happened there.
    pub(crate) fn waits_at_flashback(&self) -> bool {
        let Some(Open::Challenge(challenge)) = self.open_move() else { return false };
        let begins = challenge.begins();
        challenge.is_flashback()
            && !self.playback.is_moving()
            && self.history.moment() == begins
            && self.history.branch().commands().count() == begins.given
    }
}
