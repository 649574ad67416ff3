//! Places the labels of messages next to their symbols. Labels must not cover each other, other symbols or
//! nodes. If there is not enough room, the least important labels are left out. If you select a message or
//! point at it, its label appears.

use crate::geometry::{Point, Rect, pt};
use crate::scene::{BoardMark, Face, FlightMark, Mark, Scene, Strip};
use crate::view::{Labels, View};
use recraft_telling::glyph::Glyph;

/// Places each label, or removes it if there is no room.
pub(super) fn labels(view: &View, scene: &mut Scene) {
    let discs = scene.nodes().map(|node| Rect::square(node.at, 0.9 * node.radius));
    let logs = scene.strips().filter_map(cells).chain(scene.board().flat_map(BoardMark::areas));
    let crowns = scene.nodes().filter(|node| matches!(node.face, Face::Leader { .. }));
    let crowns =
        crowns.map(|node| Rect::square(node.at.minus(pt(0.0, 1.1 * node.radius)), 0.4 * node.radius));
    let clients = scene.clients().map(|client| Rect::square(client.at, client.size));
    let nodes: Vec<Rect> = discs.chain(logs).chain(crowns).chain(clients).collect();
    // Nothing may cover a bridge, because it shows how far the merge is.
    let bridges = scene.bridges().map(|bridge| bridge.frame);
    let signs = scene.flights().map(|flight| Rect::square(flight.at, 0.8 * flight.size));
    let signs = signs.chain(scene.flights().filter_map(FlightMark::hold_box));
    let signs: Vec<Rect> = signs.chain(bridges).collect();
    let stage = scene.frame();
    let mut flights: Vec<(usize, &mut FlightMark)> = scene
        .marks
        .iter_mut()
        .filter_map(|mark| if let Mark::Flight(flight) = mark { Some(flight) } else { None })
        .enumerate()
        .filter(|(_, flight)| flight.label.is_some())
        .collect();
    flights.sort_by_key(|(place, flight)| (rank(flight), *place));
    let mut taken: Vec<Rect> = Vec::new();
    let mut shown = Vec::new();
    let all: Vec<String> = flights.iter().filter_map(|(_, flight)| flight.label.clone()).collect();
    for (own, flight) in flights {
        let Some(mut text) = flight.label.clone() else { continue };
        let wanted = looked_at(flight) || view.labels == Labels::All;
        // Messages that say the same have one label.
        let count = all.iter().filter(|other| **other == text).count();
        if count > 1 && !wanted {
            text = format!("{count} \u{d7} {text}");
            flight.label = (!shown.contains(&text)).then(|| text.clone());
            if flight.label.is_none() {
                continue;
            }
        }
        let frames = places(flight).map(|at| (at, flight.label_box(&text, at)));
        let others = || signs.iter().enumerate().filter(|&(place, _)| place != own).map(|(_, sign)| sign);
        let open = |frame: &Rect| {
            stage.contains(frame, 0.0) && !taken.iter().chain(others()).any(|other| other.overlaps(frame))
        };
        let clear = |frame: &Rect| open(frame) && !nodes.iter().any(|node| node.overlaps(frame));
        let free = frames.iter().find(|(_, frame)| clear(frame));
        // A label that the user wants is shown even if it covers something.
        let place = if wanted { free.or(frames.first()) } else { free };
        match place {
            Some(&(at, frame)) => {
                taken.push(frame);
                shown.push(text);
                flight.label_at = at;
            }
            None => flight.label = None,
        }
    }
}

/// The area of a node's log.
fn cells(strip: &Strip) -> Option<Rect> {
    let (first, last) = (strip.cells.first()?, strip.cells.last()?);
    Some(Rect::new(first.x, strip.y, last.x + last.w - first.x, strip.h))
}

const fn looked_at(flight: &FlightMark) -> bool {
    flight.selected || flight.hovered
}

/// The order of importance: messages that you select or point at, then configuration changes. Heartbeats are
/// last.
fn rank(flight: &FlightMark) -> u8 {
    match flight.glyph {
        _ if looked_at(flight) => 0,
        _ if flight.news => 1,
        Glyph::Heartbeat => 3,
        _ => 2,
    }
}

/// Possible places for the middle of a label, the best first. The best place is on the side to which the path
/// curves. Then come the other side, above and below.
fn places(flight: &FlightMark) -> [Point; 4] {
    let size = flight.label_size();
    let side = flight.heading.left();
    let half = flight.label.as_ref().map_or(0.0, |text| crate::text::width(text, size) / 2.0 + 0.3 * size);
    let across = 1.5 * flight.size;
    let up = 1.5 * flight.size + 0.7 * size;
    let beside = |side: Point| {
        let middle = flight.at.plus(side.times(across + 0.45 * size));
        match side.x {
            x if x > 0.35 => middle.plus(pt(half, 0.0)),
            x if x < -0.35 => middle.minus(pt(half, 0.0)),
            _ => middle,
        }
    };
    [beside(side), beside(side.times(-1.0)), flight.at.minus(pt(0.0, up)), flight.at.plus(pt(0.0, up))]
}
