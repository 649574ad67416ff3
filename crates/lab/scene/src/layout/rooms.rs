//! Divides the box of a block among its nodes, so that each node has a room of its own.

use recraft_sim::order::Order;

use crate::geometry::{Point, Rect};

/// The rooms for nodes of this radius at these seats. Together they fill `frame`. Columns come before rows, so a node
/// that has a column of its own gets all of it.
pub(super) fn divide(frame: Rect, seats: &[Point], radius: f32) -> Vec<Rect> {
    let parts = if let Some(x) = border(seats.iter().map(|at| at.x), radius) {
        [Rect { w: x - frame.x, ..frame }, Rect { x, w: frame.right() - x, ..frame }]
    } else if let Some(y) = border(seats.iter().map(|at| at.y), radius) {
        [Rect { h: y - frame.y, ..frame }, Rect { y, h: frame.bottom() - y, ..frame }]
    } else {
        return vec![frame];
    };
    let mut rooms = Vec::new();
    for part in parts {
        let own: Vec<Point> = seats.iter().copied().filter(|at| part.holds(*at)).collect();
        if own.len() == seats.len() {
            // The stage is so small that the seats are not in their box.
            return vec![frame];
        }
        rooms.extend(divide(part, &own, radius));
    }
    rooms
}

/// The middle of the first gap between these numbers through which a line can pass without touching a node.
fn border(numbers: impl Iterator<Item = f32>, radius: f32) -> Option<f32> {
    let mut numbers: Vec<f32> = numbers.collect();
    numbers.order_by(f32::total_cmp);
    let gap = numbers.windows(2).find(|pair| pair[1] - pair[0] > 2.2 * radius)?;
    Some(f32::midpoint(gap[0], gap[1]))
}

/// The rooms, grown until they meet in the gaps between blocks. The `head` above a block belongs to it.
pub(super) fn tiles(rooms: &[Rect], head: f32) -> Vec<Rect> {
    let tile = |room: &Rect| {
        let beside =
            || rooms.iter().filter(|other| other.y + 1.0 < room.bottom() && room.y + 1.0 < other.bottom());
        let in_line =
            || rooms.iter().filter(|other| other.x < room.right() - 1.0 && room.x < other.right() - 1.0);
        let left = nearest(beside().map(|other| room.x - other.right())) / 2.0;
        let right = nearest(beside().map(|other| other.x - room.right())) / 2.0;
        let half_without_head = |gap: f32| (gap - head).max(0.0) / 2.0;
        let above = nearest(in_line().map(|other| room.y - other.bottom()));
        let up = above - half_without_head(above);
        let down = half_without_head(nearest(in_line().map(|other| other.y - room.bottom())));
        Rect::new(room.x - left, room.y - up, room.w + left + right, room.h + up + down)
    };
    rooms.iter().map(tile).collect()
}

/// The shortest of these distances that leads forwards, or 0 if there is none.
fn nearest(distances: impl Iterator<Item = f32>) -> f32 {
    distances.filter(|distance| *distance > -1.0).reduce(f32::min).unwrap_or(0.0)
}
