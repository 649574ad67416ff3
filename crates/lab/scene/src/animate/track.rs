//! Reduces a movement to a few moments. Between them, the values change evenly.

/// The time of a keyframe in milliseconds, and its sample.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Keyframe {
    pub(super) at: f32,
    pub(super) sample: usize,
}

/// If a value changes by more than this between two scenes, it jumps instead of moving.
const LEAP: f32 = 24.0;

/// The eye notices less of an error in a thing that moves. So the tolerance is this many times larger between two rests.
const ON_THE_WAY: f32 = 3.0;

/// If a value stays the same for this long, it is a rest, in milliseconds.
const REST_MS: f32 = 240.0;

/// The first and the last sample of a rest, but not before `begin`.
fn rest_of(stands: &[usize], place: usize, begin: usize) -> (usize, usize) {
    let held = stands[place];
    (held.max(begin), stands.partition_point(|&other| other <= held) - 1)
}

/// The moments that are needed to describe the samples with this `tolerance`. Each sample has the number of
/// its scene, and `time` returns the start of a scene. If nothing changes, there are no moments.
pub(super) fn keyframes(
    samples: &[(usize, &[f32])],
    tolerance: f32,
    time: impl Fn(usize) -> f32,
) -> Vec<Keyframe> {
    let off = |a: &[f32], b: &[f32]| a.iter().zip(b).fold(0.0_f32, |most, (a, b)| most.max((a - b).abs()));
    if samples
        .windows(2)
        .all(|pair| off(pair[0].1, samples[0].1) <= tolerance && off(pair[1].1, samples[0].1) <= tolerance)
    {
        return Vec::new();
    }
    // Ignore changes that are too small to see.
    let mut held = 0;
    let stands: Vec<usize> = (0..samples.len())
        .map(|place| {
            if off(samples[held].1, samples[place].1) > tolerance {
                held = place;
            }
            held
        })
        .collect();
    let samples: Vec<(usize, &[f32])> =
        samples.iter().zip(&stands).map(|(sample, &held)| (sample.0, samples[held].1)).collect();
    let samples = &samples[..];
    let mut keyframes: Vec<Keyframe> = Vec::new();
    let mut begin = 0;
    while begin < samples.len() {
        let goes_on = |end: &usize| {
            let (before, after) = (samples[end - 1], samples[*end]);
            after.0 == before.0 + 1 && off(before.1, after.1) <= LEAP
        };
        let end = begin + (begin + 1..samples.len()).take_while(goes_on).count();
        // Before a jump, the old value stays until the jump.
        if let Some(last) = keyframes.last().copied() {
            keyframes.push(Keyframe { at: time(samples[begin].0), ..last });
        }
        let mut kept = vec![begin];
        // Keep both ends of a rest. Otherwise, the rest would become a slow movement.
        let rests = |place: &usize| {
            let (from, to) = (rest_of(&stands, *place, begin), rest_of(&stands, *place + 1, begin));
            let lasts =
                |(from, to): (usize, usize)| time(samples[to.min(end)].0) - time(samples[from].0) >= REST_MS;
            from != to && (lasts(from) || lasts(to))
        };
        let ends: Vec<usize> =
            (begin..end).filter(rests).flat_map(|place| [place, place + 1]).chain([end]).collect();
        for place in ends {
            let from = kept[kept.len() - 1];
            if place > from {
                simplify(samples, (from, place), ON_THE_WAY * tolerance, &time, &mut kept);
            }
        }
        keyframes.extend(
            kept.into_iter().map(|place| Keyframe { at: time(samples[place].0), sample: stands[place] }),
        );
        begin = end + 1;
    }
    keyframes
}

/// Adds the samples that are needed. All others are near the straight lines between them (algorithm of Ramer,
/// Douglas and Peucker).
fn simplify(
    samples: &[(usize, &[f32])],
    (from, to): (usize, usize),
    tolerance: f32,
    time: &impl Fn(usize) -> f32,
    kept: &mut Vec<usize>,
) {
    if from == to {
        return;
    }
    let (begin, end) = (time(samples[from].0), time(samples[to].0));
    let error = |place: usize| {
        let part = (time(samples[place].0) - begin) / (end - begin).max(f32::EPSILON);
        let ends = samples[from].1.iter().zip(samples[to].1);
        ends.zip(samples[place].1)
            .fold(0.0_f32, |most, ((a, b), value)| most.max((a + (b - a) * part - value).abs()))
    };
    let worst = (from + 1..to).map(|place| (place, error(place))).max_by(|a, b| a.1.total_cmp(&b.1));
    match worst {
        Some((place, error)) if error > tolerance => {
            simplify(samples, (from, place), tolerance, time, kept);
            simplify(samples, (place, to), tolerance, time, kept);
        }
        _ => kept.push(to),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn moments_of(values: &[(usize, f32)]) -> Vec<(f32, usize)> {
        let numbers: Vec<(usize, [f32; 1])> = values.iter().map(|&(frame, value)| (frame, [value])).collect();
        let samples: Vec<(usize, &[f32])> =
            numbers.iter().map(|(frame, value)| (*frame, &value[..])).collect();
        keyframes(&samples, 0.2, |frame| frame as f32 / 10.0)
            .into_iter()
            .map(|keyframe| (keyframe.at, keyframe.sample))
            .collect()
    }

    #[test]
    fn a_bend_adds_a_third_moment_to_a_steady_movement() {
        let even: Vec<(usize, f32)> = (0..9).map(|frame| (frame, 2.0 * frame as f32)).collect();
        assert_eq!(moments_of(&even), [(0.0, 0), (0.8, 8)]);
        let bent: Vec<(usize, f32)> = (0..9).map(|frame| (frame, 2.0 * frame.min(4) as f32)).collect();
        assert_eq!(moments_of(&bent), [(0.0, 0), (0.4, 4), (0.8, 4)]);
    }

    #[test]
    fn nearly_constant_values_have_no_moments() {
        assert!(moments_of(&[(0, 5.0), (1, 5.1), (2, 5.0)]).is_empty() && moments_of(&[(3, 1.0)]).is_empty());
    }

    #[test]
    fn a_jump_happens_at_a_single_moment() {
        assert_eq!(moments_of(&[(0, 0.0), (1, 0.0), (2, 500.0)]), [(0.0, 0), (0.1, 0), (0.2, 0), (0.2, 2)]);
    }
}
