use recraft_protocol::table::Table;

/// A histogram of latencies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Latencies {
    /// The number of requests, by the result of [`place_of`].
    counts: Table<u16, u32>,
    total: u32,
}

/// The place of a latency in the histogram. Each power of two has sixteen places.
fn place_of(us: u64) -> u16 {
    let us = us.max(16);
    let octave = 63 - us.leading_zeros();
    let within = (us >> (octave - 4)) & 15;
    (octave as u16) << 4 | within as u16
}

/// The latency in the middle of a place.
const fn middle_of(place: u16) -> u64 {
    let octave = place >> 4;
    let within = (place & 15) as u64;
    let step = 1u64 << (octave - 4);
    (16 + within) * step + step / 2
}

impl Latencies {
    pub(super) fn add(&mut self, us: u64) {
        *self.counts.or_default(place_of(us)) += 1;
        self.total += 1;
    }

    /// Adds all latencies of another histogram.
    pub fn join(&mut self, other: &Self) {
        for (&place, count) in other.counts.iter() {
            *self.counts.or_default(place) += count;
        }
        self.total += other.total;
    }

    /// The latency of this percentile, in microseconds. `None` without any requests.
    #[must_use]
    pub fn quantile(&self, percent: u32) -> Option<u64> {
        let rank = (u64::from(self.total) * u64::from(percent)).div_ceil(100).max(1);
        let mut seen = 0;
        let mut places = self.counts.iter();
        let place = places.find(|(_, count)| {
            seen += u64::from(**count);
            seen >= rank
        });
        place.map(|(&place, _)| middle_of(place))
    }

    #[must_use]
    pub const fn total(&self) -> u32 {
        self.total
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantiles_are_accurate_to_within_five_percent() {
        let mut latencies = Latencies::default();
        (1..=1_000).for_each(|ms| latencies.add(ms * 1_000));
        for (percent, us) in [(1, 10_000), (50, 500_000), (99, 990_000), (100, 1_000_000)] {
            let measured = latencies.quantile(percent).unwrap();
            assert!(measured.abs_diff(us) * 20 <= us, "{percent} %: {measured}, not {us}");
        }
        assert_eq!(Latencies::default().quantile(50), None);
    }
}
