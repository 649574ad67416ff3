//! After `you are n3`, each decision of this node is a question. The run itself goes on with the right answer.

use recraft_explain::words::turn::{is_about_logs, label, question, reason, situation};
use recraft_i18n::NUMBERS;
use recraft_lesson::{RingTurn, Shown};

use super::{Player, Telling};
use crate::model::{Choice, Question};

impl Player<'_> {
    /// Takes the next step of the world, which is due at this time. Before it, asks what the reader decides there.
    pub(super) fn step_with_turns(&mut self, due_us: u64) {
        let line = self.scenario.steps[..self.next].last().map_or(0, |step| step.line);
        let mut answer = None;
        self.world.run_until(due_us.saturating_sub(1));
        while let Some(turn) = self.you.and_then(|you| self.world.next_turn(you)) {
            if turn.right.is_about_merge() && !self.asks_in_merges {
                break;
            }
            if let Some(answer) = answer.take() {
                self.tell(line, answer);
            }
            let offer = |answer| Choice { text: label(&turn, answer, NUMBERS), when: None, among: None };
            let asked = Question {
                text: format!("{} {}", situation(&turn, NUMBERS), question(&turn, NUMBERS)),
                choices: turn.answers().into_iter().map(offer).collect(),
                you: self.you,
                without_logs: (!is_about_logs(&turn)).then(|| RingTurn::of(&turn)),
                shows: self.scenario.kept.iter().copied().map(Shown::Kind).collect(),
                ..Question::default()
            };
            self.tell(line, Telling::Asked(asked));
            if self.try_to(turn.command(turn.right)).is_err() {
                break;
            }
            let because = Some(reason(&turn, NUMBERS));
            let right = label(&turn, turn.right, NUMBERS);
            answer = Some(Telling::Revealed { answer: right, because, whys: Vec::new() });
        }
        self.world.step();
        if let Some(answer) = answer {
            self.tell(line, answer);
        }
    }
}
