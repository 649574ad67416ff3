//! A movement with a fixed duration. So items that belong together start and arrive together.
//!
//! Springs ([`crate::spring`]) are for values that follow a moving target. When the places on the stage
//! change, the target changes only once. This is easiest to follow if everything starts slowly, and stops
//! slowly at the same moment.

/// The duration of a movement, in seconds.
const WAY_S: f32 = 0.6;

/// Numbers that change gradually into other numbers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Travel<const N: usize> {
    from: [f32; N],
    to: [f32; N],
    passed_s: f32,
}

impl<const N: usize> Travel<N> {
    pub(crate) const fn at(place: [f32; N]) -> Self {
        Self { from: place, to: place, passed_s: WAY_S }
    }

    /// How much of the way is done, from 0 to 1.
    pub(crate) fn progress(&self) -> f32 {
        let share = (self.passed_s / WAY_S).clamp(0.0, 1.0);
        share * share * (3.0 - 2.0 * share)
    }

    pub(crate) fn now(&self) -> [f32; N] {
        let eased = self.progress();
        std::array::from_fn(|i| self.from[i] + (self.to[i] - self.from[i]) * eased)
    }

    /// Moves towards `to` for `dt` seconds. Returns whether it has arrived. A new target starts a new
    /// movement from the present place.
    pub(crate) fn advance(&mut self, to: [f32; N], dt: f32) -> bool {
        if to != self.to {
            *self = Self { from: self.now(), to, passed_s: 0.0 };
        }
        self.passed_s = (self.passed_s + dt).min(WAY_S);
        self.passed_s >= WAY_S
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_movement_starts_and_ends_slowly() {
        let mut travel = Travel::at([0.0, 10.0]);
        let places: Vec<f32> = (0..12)
            .map(|_| {
                travel.advance([100.0, 10.0], 0.05);
                travel.now()[0]
            })
            .collect();
        assert!((places[5] - 50.0).abs() < 0.1 && places[11] == 100.0, "{places:?}");
        assert!(places[0] < 3.0 && places[10] > 97.0 && places.is_sorted(), "{places:?}");
    }

    #[test]
    fn a_new_target_is_reached_from_the_present_position() {
        let mut travel = Travel::at([0.0]);
        assert!(!travel.advance([100.0], 0.3));
        assert!(!travel.advance([0.0], 0.0));
        assert!((travel.now()[0] - 50.0).abs() < 0.1);
        assert!(travel.advance([0.0], 0.6) && travel.now() == [0.0]);
    }
}
