//! `go back to step 2`: a challenge that starts from an earlier state of its story.

use recraft_history::Moment;
use recraft_i18n::t;
use recraft_lesson::Flashback;

use super::{Player, Start, Telling};
use crate::model::FlashbackLines;

impl<'a> Player<'a> {
    /// Plays these lines on a copy of the run. Returns the way to the start of the challenge, and that start.
    pub(crate) fn go_back(&self, lines: &'a FlashbackLines) -> Result<(Flashback, Start), String> {
        let moments = self.moments_of_beats();
        let Some(&fork) = lines.beat.checked_sub(1).and_then(|index| moments.get(index)) else {
            return Err(t!(
                "this challenge is step {own}, so it cannot go back to step {step}; name an earlier step",
                own = moments.len() + 1,
                step = lines.beat
            ));
        };

        let mut start = self.start();
        start.run.commands.truncate(fork.given);
        start.world = start.run.without_names().world_at(fork);
        let mut player = Self::from_start(self.scenario, &start).stopped_by(self.stop);
        for step in &lines.steps {
            player.take_alone(step).map_err(|why| t!("line {line}: {why}", line = step.line, why))?;
        }

        let commands = player.run.commands[fork.given..].to_vec();
        Ok((Flashback { fork, commands, at_us: player.world.now_us() }, player.start()))
    }

    /// The moment of each caption, question and answer so far.
    fn moments_of_beats(&self) -> Vec<Moment> {
        let mut moments = Vec::new();
        for told in &self.told {
            let beats = match &told.what {
                Telling::Asked(question) if question.answer.is_some() => 2,
                Telling::Said { .. } | Telling::Asked(_) | Telling::Revealed { .. } => 1,
                Telling::Expected(_) | Telling::Failed(_) => 0,
            };
            moments.extend(std::iter::repeat_n(told.at, beats));
        }
        moments
    }
}
