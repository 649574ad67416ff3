//! Arranges trays in the strip below the clusters. If there is room, each ballot is below its voter. Otherwise the trays
//! stand side by side in the middle.

use recraft_sim::order::Order;

use crate::geometry::{Rect, limited};
use crate::scene::{BallotForm, Ballots, Tray};

/// The room between two ballots, and at each end of a tray, relative to the text size.
const BETWEEN: f32 = 0.45;
/// The room between the trays of two candidates, relative to the text size.
const APART: f32 = 1.2;
/// Trays that stand side by side are so much wider than they must be, if there is room.
const ROOMY: f32 = 1.3;

/// A tray with the room that it needs.
struct Slot<'a> {
    tray: &'a mut Tray,
    /// The width of each ballot, with the room around it.
    pitch: f32,
    /// The room at each end of the tray.
    end: f32,
    least_width: f32,
    /// The room that it needs after the tray before it.
    gap: f32,
}

impl<'a> Slot<'a> {
    fn new(tray: &'a mut Tray, gap: f32, size: f32) -> Self {
        let widths = tray.ballots.iter().map(|ballot| tray.form.width(&ballot.name, size));
        let between = if tray.form == BallotForm::NameBeside { BETWEEN * size } else { 2.0 };
        let pitch = widths.fold(0.0, f32::max) + between;
        let end = (tray.frame.h / 2.0 - tray.form.radius(size)).max(0.0);
        // A sentence may be a little wider than its tray.
        let sentence = tray.sentence_area(size).w - BETWEEN * size;
        let least_width = (pitch * tray.ballots.len() as f32 + 2.0 * end).max(sentence);
        Self { tray, pitch, end, least_width, gap }
    }

    /// The frame in which the tray is below its voters.
    fn below_voters(&self, strip: Rect) -> Rect {
        let first = self.tray.ballots.first().map_or(strip.x, |ballot| ballot.x);
        let last = self.tray.ballots.last().map_or(strip.x, |ballot| ballot.x);
        let w = (last - first + self.pitch + 4.0 * self.end).max(self.least_width).min(strip.w);
        let x = limited(f32::midpoint(first, last) - w / 2.0, strip.x, strip.right() - w);
        Rect { x, w, ..self.tray.frame }
    }

    /// Puts the tray into a frame. The ballots stay in their columns if they can, or else stand in the order of their names.
    fn settle(&mut self, frame: Rect) {
        self.tray.frame = frame;
        let (from, to) = (frame.x + self.end, frame.right() - self.end);
        let ballots = &mut self.tray.ballots;
        let half = self.pitch / 2.0;
        let are_inside = ballots.iter().all(|ballot| (from + half..=to - half).contains(&ballot.x));
        if are_inside && ballots.windows(2).all(|pair| pair[1].x - pair[0].x >= self.pitch) {
            return;
        }
        ballots.order_by_key(|ballot| ballot.voter);
        let pitch = (to - from) / ballots.len() as f32;
        for (place, ballot) in ballots.iter_mut().enumerate() {
            ballot.x = from + pitch * (place as f32 + 0.5);
        }
    }
}

/// Gives the trays their places from left to right. Their ballots must be in the columns of their voters, and in this order.
/// `None` if the strip is too narrow.
pub(super) fn arranged(mut all: Vec<Ballots>, strip: Rect) -> Option<Vec<Ballots>> {
    let mut slots: Vec<Slot> = Vec::new();
    for ballots in &mut all {
        let size = ballots.size;
        for (place, tray) in ballots.trays.iter_mut().enumerate() {
            let gap = if place > 0 {
                and_gap(size)
            } else if slots.is_empty() {
                0.0
            } else {
                APART * size
            };
            slots.push(Slot::new(tray, gap, size));
        }
    }
    let gaps: f32 = slots.iter().map(|slot| slot.gap).sum();
    let least: f32 = slots.iter().map(|slot| slot.least_width).sum();
    if least + gaps > strip.w {
        return None;
    }
    let mut frames: Vec<Rect> = slots.iter().map(|slot| slot.below_voters(strip)).collect();
    let are_apart =
        (1..frames.len()).all(|place| frames[place].x - frames[place - 1].right() >= slots[place].gap);
    if !are_apart {
        let stretch = ((strip.w - gaps) / least).min(ROOMY);
        let mut x = strip.centre().x - (stretch * least + gaps) / 2.0;
        for (frame, slot) in frames.iter_mut().zip(&slots) {
            *frame = Rect { x: x + slot.gap, w: stretch * slot.least_width, ..*frame };
            x = frame.right();
        }
    }
    for (slot, frame) in slots.iter_mut().zip(frames) {
        slot.settle(frame);
    }
    Some(all)
}

/// The least distance between two trays of one candidate.
pub(super) fn and_gap(size: f32) -> f32 {
    Ballots::and_width(size) + 0.7 * size
}
