//! Keeps messages, logs and titles readable where they meet. A message that stands at a caption steps aside along its way. One that
//! moves must keep its speed, so only its look changes.

use crate::geometry::{Point, Rect};
use crate::scene::{FlightMark, FlightState, Mark, Obstacle, Scene, Title, Words};
use crate::view::{Grip, View};

/// A message steps aside by these shares of its way. The nearest comes first.
const STEPS: [f32; 10] = [0.08, -0.08, 0.16, -0.16, 0.24, -0.24, 0.32, -0.32, 0.4, -0.4];

/// Marks each message that crosses a log or a text. The scene must have its titles, but not yet the labels of its messages.
pub(super) fn pass(view: &View, scene: &mut Scene) {
    let mut obstacles: Vec<(Rect, Obstacle)> = scene
        .titles()
        .flat_map(Title::areas)
        .chain(scene.words().map(Words::bounds))
        .map(|area| (area, Obstacle::Text))
        .collect();
    let logs = scene.marks.iter().filter(|mark| matches!(mark, Mark::Strip(_)));
    obstacles.extend(logs.filter_map(Mark::node_area).map(|area| (area, Obstacle::Log)));
    let is_at_caption = view.tidy || (!view.runs && scene.cue.your_move.is_some());
    for mark in &mut scene.marks {
        let Mark::Flight(flight) = mark else { continue };
        if matches!(view.grip, Grip::Flight(id, _) if id == flight.id) {
            continue;
        }
        flight.obstacle = obstacle_at(flight.at, flight.size, &obstacles);
        if flight.obstacle.is_some() && is_at_caption && flight.fare == FlightState::Flying {
            step_aside(flight, &obstacles);
        }
        if flight.obstacle == Some(Obstacle::Text) && (flight.selected || flight.hovered) {
            flight.obstacle = None;
        }
    }
}

fn obstacle_at(at: Point, size: f32, obstacles: &[(Rect, Obstacle)]) -> Option<Obstacle> {
    let symbol = Rect::square(at, size);
    obstacles.iter().find(|(area, _)| area.overlaps(&symbol)).map(|(_, obstacle)| *obstacle)
}

fn step_aside(flight: &mut FlightMark, obstacles: &[(Rect, Obstacle)]) {
    let path = flight.path;
    for step in STEPS {
        let share = (flight.share + step).clamp(0.0, 1.0);
        let at = path.at(share);
        let is_clear_of_ends = at.distance(path.from).min(at.distance(path.to)) > 1.5 * flight.size;
        if is_clear_of_ends && obstacle_at(at, flight.size, obstacles).is_none() {
            flight.share = share;
            flight.at = at;
            flight.heading = path.heading(share);
            flight.obstacle = None;
            return;
        }
    }
}
