//! Kinship: the colour of each cluster, and its place in a list of all clusters. Both depend only on its lineage.
//!
//! A cluster that exists from the start gets one of eight colours. After a split, the colours of
//! the new clusters are on both sides of their parent's colour. But no cluster gets the colour of an earlier one,
//! because logs show entries of earlier clusters in their colours. The colours are on a wheel without red and
//! orange, which mark violations and the selection.

use recraft_protocol::table::Table;
use recraft_protocol::types::ClusterId;

/// The origin of a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ancestry {
    pub cluster: ClusterId,
    /// Its parents. A cluster that exists from the start has none.
    pub parents: Vec<ClusterId>,
    /// Its number among the clusters with the same parents, counted from 0, and the number of these clusters.
    pub place: (usize, usize),
}

/// The colour and the place of a cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Kin {
    /// The place of its colour on the wheel: see [`hue_at`].
    pub wheel: f32,
    /// Its place among all clusters, between 0 and 1. After a split, the new clusters share the part of their
    /// parent. A merged cluster is in the middle of its parents.
    pub order: f64,
    /// Its share of all places.
    share: f64,
}

impl Kin {
    /// Its colour, as a hue in degrees.
    #[must_use]
    pub fn hue(&self) -> u16 {
        hue_at(self.wheel)
    }
}

/// A merged cluster is a little before the middle of its parents. So it never has the same place as a cluster
/// between them.
const ASIDE: f64 = 1e-3;

const WHEEL_START: f32 = 112.0;
const WHEEL: f32 = 250.0;
/// The colours of the first clusters, as places on the wheel. Neighbours in this list are very different.
const STARTS: [f32; 8] = [138.0, 38.0, 208.0, 84.0, 238.0, 172.0, 4.0, 110.0];
/// The distance on the wheel between a cluster and its children.
const STEP: f32 = 42.0;
/// If two colours are nearer than this, it is hard to see the difference.
const TOO_NEAR: f32 = 22.0;
/// The distances that are tried between a new colour and the earlier ones.
const APART: [f32; 3] = [STEP, 32.0, TOO_NEAR];

/// The hue in degrees at a place on the wheel. The place may be outside the wheel's range.
#[must_use]
pub fn hue_at(wheel: f32) -> u16 {
    (WHEEL_START + wheel.rem_euclid(WHEEL)).round() as u16 % 360
}

/// The kinship of all clusters of a run. Parents must come before their children.
pub(crate) fn kinship(ancestries: &[Ancestry]) -> Table<ClusterId, Kin> {
    let mut kin: Table<ClusterId, Kin> = Table::new();
    let mut taken: Vec<f32> = Vec::new();
    for ancestry in ancestries {
        let parents: Vec<Kin> =
            ancestry.parents.iter().filter_map(|parent| kin.get(parent).copied()).collect();
        let mut own = match parents.as_slice() {
            [] => first(ancestry.place),
            [parent] => child(*parent, ancestry.place),
            parents => merged(parents),
        };
        if !parents.is_empty() {
            own.wheel = kept_apart(own.wheel, &taken);
        }
        taken.push(own.wheel);
        kin.insert(ancestry.cluster, own);
    }
    kin
}

/// The colour of the cluster with this number among the first clusters. Numbers start at 0.
#[must_use]
pub fn hue_of_first(place: usize) -> u16 {
    first((place, 1)).hue()
}

fn first((place, count): (usize, usize)) -> Kin {
    let share = 1.0 / count.max(1) as f64;
    Kin { wheel: STARTS[place % STARTS.len()], order: (place as f64 + 0.5) * share, share }
}

fn child(parent: Kin, (place, count): (usize, usize)) -> Kin {
    let share = parent.share / count.max(1) as f64;
    let order = parent.order - parent.share / 2.0 + (place as f64 + 0.5) * share;
    // The steps are -1, +1, +2 for three children, and -2, -1, +1, +2 for four. So no child has its parent's
    // colour.
    let below = count / 2;
    let steps = if place < below { place as f32 - below as f32 } else { (place - below) as f32 + 1.0 };
    Kin { wheel: parent.wheel + steps * STEP, order, share }
}

fn merged(parents: &[Kin]) -> Kin {
    let mean = |value: fn(&Kin) -> f64| parents.iter().map(value).sum::<f64>() / parents.len() as f64;
    Kin {
        wheel: mean(|kin| f64::from(kin.wheel)) as f32,
        order: mean(|kin| kin.order) - ASIDE,
        share: parents.iter().map(|kin| kin.share).sum(),
    }
}

/// The place nearest to `wheel` that differs enough from all earlier clusters. If there are too many of them, only
/// the latest ones count.
fn kept_apart(wheel: f32, taken: &[f32]) -> f32 {
    let distance = |a: f32, b: f32| {
        let gap = (a - b).rem_euclid(WHEEL);
        gap.min(WHEEL - gap)
    };
    let tries = (0..=(WHEEL / 2.0) as i32).flat_map(|off| [wheel + off as f32, wheel - off as f32]);
    let free = |place: f32, others: &[f32], apart: f32| {
        others.iter().all(|&other| distance(other, place) >= apart - 0.1)
    };
    let latest = (0..taken.len()).flat_map(|first| APART.map(|apart| (&taken[first..], apart)));
    let mut found = latest.filter_map(|(others, apart)| tries.clone().find(|&at| free(at, others, apart)));
    found.next().unwrap_or(wheel)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ancestry(cluster: u32, parents: &[u32], place: (usize, usize)) -> Ancestry {
        Ancestry {
            cluster: ClusterId(cluster),
            parents: parents.iter().copied().map(ClusterId).collect(),
            place,
        }
    }

    #[test]
    fn subclusters_get_hues_on_both_sides_of_the_parent() {
        let kin = kinship(&[ancestry(1, &[], (0, 1)), ancestry(2, &[1], (0, 2)), ancestry(3, &[1], (1, 2))]);
        let (parent, low, high) = (kin[&ClusterId(1)], kin[&ClusterId(2)], kin[&ClusterId(3)]);
        assert!(low.wheel < parent.wheel && parent.wheel < high.wheel);
    }

    #[test]
    fn no_cluster_gets_the_colour_of_an_earlier_one() {
        // c1 splits, and the parts merge again, twice.
        let all = [
            ancestry(1, &[], (0, 1)),
            ancestry(2, &[1], (0, 2)),
            ancestry(3, &[1], (1, 2)),
            ancestry(4, &[2, 3], (0, 1)),
            ancestry(5, &[4], (0, 2)),
            ancestry(6, &[4], (1, 2)),
            ancestry(7, &[5, 6], (0, 1)),
        ];
        let wheels: Vec<f32> = kinship(&all).values().map(|kin| kin.wheel.rem_euclid(WHEEL)).collect();
        for (place, a) in wheels.iter().enumerate() {
            let near = |b: &f32| (a - b).abs().min(WHEEL - (a - b).abs()) < TOO_NEAR;
            assert!(!wheels[..place].iter().any(near), "{wheels:?}");
        }
    }

    #[test]
    fn parents_and_subclusters_have_clearly_different_hues() {
        for count in 2..=5 {
            let mut all = vec![ancestry(1, &[], (0, 1))];
            all.extend((0..count).map(|place| ancestry(2 + place as u32, &[1], (place, count))));
            let kin = kinship(&all);
            let hues: Vec<f32> = kin.values().map(|kin| kin.wheel).collect();
            for (i, a) in hues.iter().enumerate() {
                assert!(hues[..i].iter().all(|b| (a - b).abs() >= TOO_NEAR), "{count} children: {hues:?}");
            }
        }
    }

    #[test]
    fn cluster_hues_avoid_the_warm_signal_colours() {
        for place in 0..1000 {
            let hue = hue_at(place as f32 - 400.0);
            assert!((112..360).contains(&hue) || hue <= 2, "{hue}");
        }
    }
}
