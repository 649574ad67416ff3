//! The speed of simulated time relative to real time, in fixed steps.

use recraft_i18n::t;

/// One of the fixed speeds, as its place in [`LADDER`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Speed(usize);

/// Simulated seconds per real second, as fractions.
const LADDER: [(u32, u32); 16] = [
    (1, 1000),
    (1, 500),
    (1, 200),
    (1, 100),
    (1, 50),
    (1, 20),
    (1, 10),
    (1, 5),
    (1, 2),
    (1, 1),
    (2, 1),
    (5, 1),
    (10, 1),
    (20, 1),
    (50, 1),
    (100, 1),
];

impl Speed {
    pub const COUNT: usize = LADDER.len();

    /// The speed at this place, counted from the slowest. The fastest one if the place is too high.
    pub fn rung(place: usize) -> Self {
        Self(place.min(LADDER.len() - 1))
    }

    pub fn all() -> impl Iterator<Item = Self> {
        (0..LADDER.len()).map(Self)
    }

    /// The speed nearest to this number of simulated seconds per real second.
    pub fn nearest(factor: f64) -> Self {
        let distance = |&(_, rung): &(usize, f64)| (rung.ln() - factor.max(1e-6).ln()).abs();
        let rungs = LADDER.iter().map(|&(up, down)| f64::from(up) / f64::from(down)).enumerate();
        let nearest = rungs.min_by(|a, b| distance(a).total_cmp(&distance(b)));
        Self(nearest.map_or(Self::default().0, |(place, _)| place))
    }

    /// Its place, counted from the slowest speed.
    pub const fn place(self) -> usize {
        self.0
    }

    /// Simulated seconds per real second.
    pub fn factor(self) -> f64 {
        let (up, down) = LADDER[self.0];
        f64::from(up) / f64::from(down)
    }

    pub fn faster(self) -> Self {
        Self::rung(self.0 + 1)
    }

    pub fn slower(self) -> Self {
        Self(self.0.saturating_sub(1))
    }

    /// In symbols, for narrow places.
    pub fn signs(self) -> String {
        match LADDER[self.0] {
            (up, 1) => format!("{up}×"),
            (up, down) => format!("{up}/{down}×"),
        }
    }

    /// In words, relative to a real network.
    pub fn words(self) -> String {
        match LADDER[self.0] {
            (1, 1) => t!("real time").into(),
            (1, down) => t!("{down}× slower", down),
            (up, _) => t!("{up}× faster", up),
        }
    }
}

impl Default for Speed {
    /// Slow enough to follow single messages.
    fn default() -> Self {
        Self(5)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speeds_are_in_ascending_order() {
        for place in 1..Speed::COUNT {
            assert!(Speed::rung(place).factor() > Speed::rung(place - 1).factor());
        }
        assert_eq!(Speed::rung(99).faster(), Speed::rung(99));
        assert_eq!(Speed::rung(0).slower(), Speed::rung(0));
    }

    #[test]
    fn a_factor_selects_the_nearest_speed() {
        assert_eq!(Speed::nearest(0.1).words(), "10× slower");
        assert_eq!(Speed::nearest(1.2).words(), "real time");
        assert_eq!(Speed::nearest(1e9), Speed::rung(99));
        assert_eq!(Speed::nearest(0.0), Speed::rung(0));
        for place in 0..Speed::COUNT {
            assert_eq!(Speed::nearest(Speed::rung(place).factor()).place(), place);
        }
    }
}
