//! Draws ballots in their trays, and the arrows from voters to their candidate.

use std::f32::consts::{FRAC_PI_2, FRAC_PI_4, FRAC_PI_8, TAU};

use crate::geometry::{Point, Rect, pt};
use crate::palette::{Ink, Tone};
use crate::scene::{Align, Ballot, BallotForm, Ballots, Tray, VoteArrow};

use super::{Brush, Font, Stroke};

/// The number of dashes around a ballot that is not given.
const DASHES: f32 = 10.0;

pub(super) fn ballots(ballots: &Ballots, brush: &mut dyn Brush) {
    let size = ballots.size;
    for pair in ballots.trays.windows(2) {
        and(pair[0].frame, pair[1].frame, size, brush);
    }
    for tray in &ballots.trays {
        brush.begin();
        stadium(tray.frame, brush);
        let mut face = Font::middle(Ink::Muted, size);
        if tray.lacks_votes {
            brush.fill(Ink::Patience, 1.0);
            brush.stroke(Stroke::new(Ink::PatienceLine, 0.14 * size));
            face = Font::middle(Ink::PatienceWord, size).bold();
        } else {
            brush.fill(Ink::OnSolid, 1.0);
            brush.stroke(Stroke::new(Ink::Faint, 1.5));
        }
        for one in &tray.ballots {
            ballot(one, tray, ballots.hue, size, brush);
        }
        brush.text(&tray.sentence, tray.sentence_area(size).centre(), face);
    }
}

/// A box whose ends are half circles.
pub(super) fn stadium(frame: Rect, brush: &mut dyn Brush) {
    let radius = frame.h.min(frame.w) / 2.0;
    let y = frame.centre().y;
    brush.move_to(pt(frame.x + radius, y - radius));
    for (middle, from) in [(pt(frame.right() - radius, y), -FRAC_PI_2), (pt(frame.x + radius, y), FRAC_PI_2)]
    {
        let at = |angle: f32, distance: f32| middle.plus(Point::unit(angle).times(distance));
        brush.line_to(at(from, radius));
        // An arc would be a separate part of the path.
        for eighth in 1..=4_u8 {
            let to = from + f32::from(eighth) * FRAC_PI_4;
            brush.quad_to(at(to - FRAC_PI_8, radius / libm::cosf(FRAC_PI_8)), at(to, radius));
        }
    }
    brush.close();
}

fn ballot(ballot: &Ballot, tray: &Tray, hue: u16, size: f32, brush: &mut dyn Brush) {
    let radius = tray.form.radius(size);
    let left = ballot.x - tray.form.width(&ballot.name, size) / 2.0;
    let at = pt(left + radius, tray.frame.centre().y);
    if ballot.is_given {
        brush.disc(at, radius, Ink::cluster(hue, 0, Tone::Solid), 1.0);
    } else {
        let dash = TAU * radius / DASHES;
        brush.disc(at, radius - 0.75, Ink::OnSolid, 1.0);
        brush.stroke(Stroke::new(Ink::Down, 1.5).dashed(0.4 * dash, 0.6 * dash));
    }
    if tray.form == BallotForm::NameInside {
        let ink = if ballot.is_given { Ink::OnSolid } else { Ink::Muted };
        return brush.text(&ballot.name, at, Font::middle(ink, size).bold());
    }
    if ballot.is_given {
        brush.begin();
        brush.tick(at, 0.52 * radius);
        brush.stroke(Stroke::new(Ink::OnSolid, 0.19 * radius));
    }
    let ink = if ballot.is_given { Ink::cluster(hue, 2, Tone::Word) } else { Ink::Muted };
    let face = Font { size, bold: true, align: Align::Start, ink };
    brush.text(&ballot.name, pt(at.x + radius + 0.35 * size, at.y), face);
}

/// The black plate that joins two trays.
fn and(left: Rect, right: Rect, size: f32, brush: &mut dyn Brush) {
    let y = left.centre().y;
    let (from, to) = (pt(left.right(), y), pt(right.x, y));
    brush.begin();
    brush.line(from, to);
    brush.stroke(Stroke::new(Ink::Text, 2.0));
    let plate = Ballots::and_between(left, right, size);
    brush.plate(plate, 0.6 * size, Ink::Text, 1.0);
    brush.text(Ballots::and(), plate.centre(), Font::middle(Ink::Stage, size).bold());
}

pub(super) fn vote_arrow(arrow: &VoteArrow, unit: f32, brush: &mut dyn Brush) {
    let path = arrow.path;
    let back = path.heading(1.0).times(-(0.17 * unit).max(6.0));
    let aside = back.left().times(0.75);
    brush.begin();
    for piece in arrow.pieces() {
        brush.move_to(piece.from);
        brush.quad_to(piece.control, piece.to);
    }
    brush.move_to(path.to.plus(back).plus(aside));
    brush.line_to(path.to);
    brush.line_to(path.to.plus(back).minus(aside));
    brush.stroke(Stroke::new(Ink::cluster(arrow.hue, 0, Tone::Solid), (0.05 * unit).max(2.0)));
}
