//! Places nodes on an ellipse, clockwise from the lower left. So the first nodes are at the left, where they
//! also stand after a split. A few nodes have equal angles, which looks regular. More nodes have equal distances
//! along the ellipse, which gives them more room. Very many nodes are on several ellipses inside each other.

use std::f32::consts::{FRAC_PI_2, TAU};

use crate::geometry::{Point, pt};

/// The places of `count` nodes with equal angles.
#[must_use]
pub(super) fn even(count: usize, half: Point) -> Vec<Point> {
    let towards = |place: usize| Point::unit(TAU * (place as f32 + 0.5) / count as f32 + FRAC_PI_2);
    (0..count).map(towards).map(|towards| pt(towards.x * half.x, towards.y * half.y)).collect()
}

/// The places of four nodes on a flat ellipse, with more room between the rows than [`even`] leaves.
#[must_use]
pub(super) fn steep(half: Point) -> Vec<Point> {
    let (x, y) = (0.55 * half.x, 0.835 * half.y);
    vec![pt(-x, y), pt(-x, -y), pt(x, -y), pt(x, y)]
}

/// The places of `count` nodes with equal distances, on `rings` ellipses around the origin. `half` has the
/// half axes of the largest one.
#[must_use]
pub(super) fn ring(count: usize, rings: usize, half: Point) -> Vec<Point> {
    let table = arc_table(half);
    let scales = scales(rings);
    let ring_of = deal(count, scales);
    let mut first: Vec<Option<f32>> = vec![None; scales.len()];
    let mut placed = vec![0_usize; scales.len()];
    let mut places = Vec::with_capacity(count);
    for (number, &ring) in ring_of.iter().enumerate() {
        let on_ring = ring_of.iter().filter(|&&other| other == ring).count();
        let start = *first[ring].get_or_insert(number as f32 / count as f32);
        let share = (start + placed[ring] as f32 / on_ring as f32 + 0.5 + 0.5 / count as f32).fract();
        placed[ring] += 1;
        let towards = Point::unit(angle_at(&table, share));
        places.push(pt(towards.x * half.x, towards.y * half.y).times(scales[ring]));
    }
    places
}

/// Assigns nodes to rings in turn. Longer rings get more nodes.
fn deal(count: usize, scales: &[f32]) -> Vec<usize> {
    let total: f32 = scales.iter().sum();
    let mut debt = vec![0.0_f32; scales.len()];
    (0..count)
        .map(|_| {
            for (owed, scale) in debt.iter_mut().zip(scales) {
                *owed += scale / total;
            }
            let ring = (0..scales.len()).rev().max_by(|&a, &b| debt[a].total_cmp(&debt[b])).unwrap_or(0);
            debt[ring] -= 1.0;
            ring
        })
        .collect()
}

const fn scales(rings: usize) -> &'static [f32] {
    match rings {
        0 | 1 => &[1.0],
        2 => &[1.0, 0.5],
        3 => &[1.0, 0.66, 0.32],
        _ => &[1.0, 0.75, 0.5, 0.25],
    }
}

const SAMPLES: usize = 180;

/// The share of an ellipse's circumference between its top and each of [`SAMPLES`] angles.
fn arc_table(half: Point) -> Vec<f32> {
    let at = |i: usize| {
        let towards = Point::unit(TAU * i as f32 / SAMPLES as f32 - FRAC_PI_2);
        pt(towards.x * half.x, towards.y * half.y)
    };
    let mut sums = vec![0.0];
    for i in 0..SAMPLES {
        sums.push(sums[i] + at(i).distance(at(i + 1)));
    }
    let total = sums[SAMPLES].max(1e-6);
    sums.iter().map(|sum| sum / total).collect()
}

/// The angle that belongs to a share of the circumference.
fn angle_at(table: &[f32], share: f32) -> f32 {
    let next = table.partition_point(|&behind| behind <= share).clamp(1, SAMPLES);
    let (low, high) = (table[next - 1], table[next]);
    let within = if high > low { (share - low) / (high - low) } else { 0.0 };
    TAU * (next as f32 - 1.0 + within) / SAMPLES as f32 - FRAC_PI_2
}

#[cfg(test)]
mod tests {
    use super::*;

    const HALF: Point = pt(160.0, 100.0);

    #[test]
    fn nodes_start_at_the_lower_left_and_continue_clockwise() {
        for count in 3..12 {
            for places in [ring(count, 1, HALF), even(count, HALF)] {
                let turn = |at: &Point| (at.angle() - FRAC_PI_2 + TAU) % TAU;
                let turns: Vec<f32> = places.iter().map(turn).collect();
                assert!(turns.is_sorted(), "{count}: {turns:?}");
                let (first, last) = (places[0], places[count - 1]);
                assert!(first.x < 0.0 && (first.x + last.x).abs() < 0.5, "{count}: {first:?} {last:?}");
            }
        }
    }

    #[test]
    fn nodes_are_evenly_spaced_on_the_ellipse() {
        let places = ring(9, 1, HALF);
        let off = places.iter().map(|at| libm::hypotf(at.x / HALF.x, at.y / HALF.y));
        assert!(off.into_iter().all(|off| (off - 1.0).abs() < 1e-3));
        let steps: Vec<f32> = (0..9).map(|i| places[i].distance(places[(i + 1) % 9])).collect();
        let (least, most) = steps.iter().fold((f32::MAX, 0.0_f32), |(l, m), &s| (l.min(s), m.max(s)));
        assert!(most < 1.1 * least, "{steps:?}");
    }
}
