//! Places the labels of messages beside their symbols, in the room that all other labels have left. If you select a message
//! or point at it, its label always appears.
//!
//! Messages move, so their labels could flicker. Therefore a label keeps its side as long as it can. And while time passes,
//! a label that has lost its place does not come back.

use recraft_explain::glyph::Glyph;
use recraft_protocol::table::Table;
use recraft_sim::flight::{Endpoint, FlightId};
use recraft_sim::order::Order;

use crate::geometry::{Point, Rect, pt};
use crate::scene::{FlightMark, Mark, Scene};
use crate::view::{Labels, View};

use super::space::Space;

/// Where a label is, seen from its message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Side {
    /// The side to which the path curves.
    Outer,
    Inner,
    Above,
    Below,
    Left,
    Right,
    /// Diagonally beside it: to the right or left, and so many lines down or up.
    Corner(i8, i8),
}

impl Side {
    /// The best comes first.
    const ALL: [Self; 6] = [Self::Outer, Self::Inner, Self::Above, Self::Below, Self::Left, Self::Right];
    /// The name of a request tries these too, because its message often stands between its sender and other messages.
    const CORNERS: [Self; 8] = [
        Self::Corner(1, -1),
        Self::Corner(-1, -1),
        Self::Corner(1, 1),
        Self::Corner(-1, 1),
        Self::Corner(1, -2),
        Self::Corner(-1, -2),
        Self::Corner(1, 2),
        Self::Corner(-1, 2),
    ];
}

/// What has become of a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    Shown(Side),
    /// It was shown, and has lost its place.
    Displaced,
}

/// The labels of the last frame.
#[derive(Clone, Debug, Default)]
pub(crate) struct LabelSides(Table<FlightId, Fate>);

/// Places each label, or removes it.
pub(super) fn place(mut space: Space, view: &View, sides: &mut LabelSides, scene: &mut Scene) {
    let before = std::mem::take(&mut sides.0);
    let symbols: Vec<(FlightId, Rect)> =
        scene.flights().map(|flight| (flight.id, Rect::square(flight.at, 0.8 * flight.size))).collect();
    space.take(scene.flights().filter_map(FlightMark::hold_box));
    // In a lesson, the messages are few enough to be seen, and a number would read as a part of their words.
    let has_counts = !scene.cue.is_sparing;
    let mut flights = labelled(scene);
    let was_shown = |flight: &FlightMark| matches!(before.get(&flight.id), Some(Fate::Shown(_)));
    flights.order_by_key(|flight| (rank(flight), !was_shown(flight)));
    let mut counts: Table<(Option<Endpoint>, String), usize> = Table::new();
    for label in flights.iter().filter_map(|flight| Some((flight.label_group, flight.label.clone()?))) {
        *counts.or_insert_with(label, || 0) += 1;
    }

    let mut shown: Vec<(Option<Endpoint>, String)> = Vec::new();
    let texts: Vec<Option<String>> = flights.iter_mut().map(|flight| flight.label.take()).collect();
    // A corner is farther from its message, so every label tries the sides before any tries the corners.
    let names = (0..flights.len()).filter(|nth| flights[*nth].label_group.is_some());
    let at_corners: Vec<(usize, &[Side])> = names.map(|nth| (nth, &Side::CORNERS[..])).collect();
    for (nth, places) in (0..flights.len()).map(|nth| (nth, &Side::ALL[..])).chain(at_corners) {
        let flight = &mut *flights[nth];
        let Some(mut text) = texts[nth].clone().filter(|_| flight.label.is_none()) else { continue };
        let is_wanted = is_looked_at(flight) || view.labels == Labels::All;
        // Messages that say the same have one label. But votes can go to different candidates, so only ballots count them.
        let is_vote = flight.glyph == Glyph::Vote;
        let count = counts.get(&(flight.label_group, text.clone())).copied().unwrap_or(1);
        if has_counts && count > 1 && !is_wanted && !is_vote {
            text = format!("{count} \u{d7} {text}");
        }
        let fate = before.get(&flight.id).copied();
        let last_side = if let Some(Fate::Shown(side)) = fate { Some(side) } else { None };
        let area = |side: Side| flight.label_box(&text, middle(flight, &text, side));
        let is_free = |side: &Side| {
            let area = area(*side);
            space.is_free(&area)
                && !symbols.iter().any(|(id, other)| *id != flight.id && other.overlaps(&area))
        };
        let is_repeated = shown.iter().any(|(group, other)| *group == flight.label_group && *other == text);
        let choices = || last_side.into_iter().chain(places.iter().copied());
        let side = if is_wanted {
            let covered = |side: &Side| space.covered_by(&area(*side));
            choices().find(is_free).or_else(|| choices().min_by(|a, b| covered(a).total_cmp(&covered(b))))
        } else if (is_repeated && !is_vote) || (view.runs && fate == Some(Fate::Displaced)) {
            None
        } else {
            choices().find(is_free)
        };
        if let Some(side) = side {
            let area = area(side);
            space.take([area]);
            sides.0.insert(flight.id, Fate::Shown(side));
            flight.label_at = area.centre();
            flight.label = Some(text.clone());
            shown.push((flight.label_group, text));
        } else if fate.is_some() {
            sides.0.insert(flight.id, Fate::Displaced);
        }
    }
}

/// The messages that would like to have a label. Those that step back lose theirs.
fn labelled(scene: &mut Scene) -> Vec<&mut FlightMark> {
    let are_faint: Vec<bool> = scene.marks.iter().map(|mark| scene.steps_back(mark)).collect();
    let mut flights = Vec::new();
    for (mark, is_faint) in scene.marks.iter_mut().zip(are_faint) {
        let Mark::Flight(flight) = mark else { continue };
        if is_faint {
            flight.label = None;
        } else if flight.label.is_some() {
            flights.push(flight);
        }
    }
    flights
}

const fn is_looked_at(flight: &FlightMark) -> bool {
    flight.selected || flight.hovered
}

/// The order of importance: messages that you select or point at, then configuration changes, then refusals, because only
/// the label gives their reason. Heartbeats are last.
const fn rank(flight: &FlightMark) -> u8 {
    match flight.glyph {
        _ if is_looked_at(flight) => 0,
        _ if flight.news => 1,
        Glyph::VoteRefused => 2,
        Glyph::Heartbeat => 4,
        _ => 3,
    }
}

/// The middle of a label on this side of its message.
fn middle(flight: &FlightMark, text: &str, side: Side) -> Point {
    let size = flight.label_size();
    let up = pt(0.0, 1.5 * flight.size + 0.7 * size);
    let half = flight.label_box(text, flight.at).w / 2.0;
    let aside = match side {
        Side::Outer => flight.heading.left(),
        Side::Inner => flight.heading.left().times(-1.0),
        Side::Left => pt(-1.0, 0.0),
        Side::Right => pt(1.0, 0.0),
        Side::Above => return flight.at.minus(up),
        Side::Below => return flight.at.plus(up),
        Side::Corner(right, down) => {
            return flight.at.plus(pt(f32::from(right) * half, f32::from(down) * (flight.size + 0.6 * size)));
        }
    };
    // Beside a steep path, the label begins or ends at the symbol. It slides there, because the path turns.
    let slide = half * (aside.x / 0.35).clamp(-1.0, 1.0);
    flight.at.plus(aside.times(1.5 * flight.size + 0.45 * size)).plus(pt(slide, 0.0))
}
