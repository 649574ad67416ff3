//! After a win against a wrong rule, its switch replays the same attack with the rule on.

use recraft_lesson::{Press, Spot, Verb};
use recraft_protocol::mistakes::Mistakes;
use recraft_scenario::moves::Challenge;
use recraft_sim::command::Command;

use crate::Session;

impl Session {
    /// The mistakes that the attempt relies on.
    pub(super) fn mistakes_of_attempt(&self, challenge: &Challenge) -> Mistakes {
        challenge.mistakes(&self.moves.attempt.actions)
    }

    /// Whether the stage shows the attempt without its mistakes. The branch says so, and so a reload keeps it.
    pub(super) fn has_rule_on(&self, challenge: &Challenge) -> bool {
        if !self.is_in_attempt() || self.mistakes_of_attempt(challenge).is_empty() {
            return false;
        }
        self.history.branch().commands().nth(challenge.begins().given) == Some(&challenge.rules_on())
    }

    /// `None` if the attempt has won against the correct protocol.
    pub(super) fn press_of_rule_switch(&self, challenge: &Challenge) -> Option<Press> {
        let mistakes = self.mistakes_of_attempt(challenge);
        if mistakes.is_empty() {
            return None;
        }
        let mut settings = *self.world().settings();
        settings.mistakes = if self.has_rule_on(challenge) { mistakes } else { Mistakes::default() };
        Some(Press { verb: Verb::SwitchRule, spot: Spot::Rule, command: Command::SetSettings { settings } })
    }

    /// Plays the attempt from its beginning, with the rule on or off again.
    pub(super) fn switch_rule(&mut self, challenge: &Challenge) {
        let attempt = self.moves.attempt.clone();
        let (fork, run) = if self.has_rule_on(challenge) {
            (challenge.begins(), challenge.play(&attempt.actions))
        } else {
            (challenge.fork_without_mistakes(), challenge.play_with_rules_on(&attempt.actions))
        };
        // The two versions can differ before the caption, so each one branches off the script.
        self.leave_attempt();
        self.moves.attempt = attempt;
        self.open_challenge_branch(challenge, fork, &run.commands);
        if !self.is_in_attempt() {
            return;
        }
        self.history.play_to(challenge.begins().at_us);
        self.expect(run.outlook);
        self.run_to_end();
    }
}
