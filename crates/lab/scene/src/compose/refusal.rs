//! Puts a no-entry sign beside a leader whose promise forbids a request.

use crate::geometry::pt;
use crate::layout::LEAST_LETTERS;
use crate::motion::Motion;
use crate::palette::Ink;
use crate::scene::{Mark, Words};
use crate::subject::Subject;

use super::labels::{Placer, Rank};

pub(super) fn refusal(subject: &Subject, motion: &Motion, placer: &mut Placer) {
    let Some(forbidden) = subject.forbidden else { return };
    let Some((leader, radius)) = motion.at(forbidden.leader) else { return };
    let mut choices = Vec::new();
    for size in [motion.seen().title_size, LEAST_LETTERS] {
        let words = Words { bold: true, ..Words::new(forbidden.words, leader, size, Ink::Text) };
        let plate = words.plate_with_sign();
        let centred = leader.plus(leader.minus(plate.centre()));
        let aside = 1.25 * radius + plate.w / 2.0;
        let above = 1.5 * radius + plate.h / 2.0;
        let below = 2.0 * radius + plate.h / 2.0;
        for by in [pt(aside, 0.0), pt(-aside, 0.0), pt(0.0, -above), pt(0.0, below)] {
            choices.push(Mark::Refusal(Words { at: centred.plus(by), ..words.clone() }));
        }
    }
    placer.offer(Rank::Status, choices);
}
