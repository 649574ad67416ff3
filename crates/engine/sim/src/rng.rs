//! The random generator. It gives the same numbers on every machine.
//!
//! It is xoshiro256++ by Blackman and Vigna (public domain), with a seed from SplitMix64, as its authors
//! recommend. It uses only 64-bit words, so runs in WebAssembly and native runs get the same numbers.
//!
//! It is not taken from `rand_xoshiro`, because saved runs need the same numbers for ever, and a library would save few lines.

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Rng {
    state: [u64; 4],
}

impl Rng {
    /// The generator for a seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        let mut sequence = seed;
        Self { state: core::array::from_fn(|_| split_mix(&mut sequence)) }
    }

    /// The next 64 bits.
    pub fn next_u64(&mut self) -> u64 {
        let [a, b, c, d] = &mut self.state;
        let drawn = a.wrapping_add(*d).rotate_left(23).wrapping_add(*a);
        let shifted = *b << 17;
        *c ^= *a;
        *d ^= *b;
        *b ^= *c;
        *a ^= *d;
        *c ^= shifted;
        *d = d.rotate_left(45);
        drawn
    }

    /// A random number below `bound`, or 0 if the bound is 0.
    pub fn below(&mut self, bound: u64) -> u64 {
        let drawn = self.next_u64();
        if bound >> 32 == 0 {
            // The same number as below. WebAssembly has no fast multiplication of 128 bits.
            return ((drawn >> 32) * bound + (((drawn & 0xffff_ffff) * bound) >> 32)) >> 32;
        }
        ((u128::from(drawn) * u128::from(bound)) >> 64) as u64
    }

    /// A random number from `low` to `high`, including both. Returns `low` if `high` is smaller.
    pub fn between(&mut self, low: u64, high: u64) -> u64 {
        if high <= low { low } else { low + self.below((high - low).saturating_add(1)) }
    }

    /// Returns `true` in this many of a million cases. If `ppm` is 0, it does not draw a number.
    pub fn chance_ppm(&mut self, ppm: u32) -> bool {
        ppm > 0 && self.below(1_000_000) < u64::from(ppm)
    }

    /// Returns `true` in this many of a hundred cases.
    pub fn percent(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }

    /// A random item of `choices`, or `None` if there are none.
    pub fn pick<'a, T>(&mut self, choices: &'a [T]) -> Option<&'a T> {
        let place = self.below(choices.len() as u64);
        choices.get(place as usize)
    }

    /// Puts `items` into a random order.
    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            let other = self.below(last as u64 + 1) as usize;
            items.swap(last, other);
        }
    }
}

/// One step of SplitMix64. It also gives the seed of each run in a series.
pub fn split_mix(sequence: &mut u64) -> u64 {
    *sequence = sequence.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let mut z = *sequence;
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_generator_gives_the_published_reference_values() {
        // Reference values of xoshiro256++ 1.0 for the state 1, 2, 3, 4.
        let mut rng = Rng { state: [1, 2, 3, 4] };
        let drawn: Vec<u64> = (0..4).map(|_| rng.next_u64()).collect();
        assert_eq!(drawn, [41_943_041, 58_720_359, 3_588_806_011_781_223, 3_591_011_842_654_386]);
    }

    #[test]
    fn only_equal_seeds_give_equal_numbers() {
        let stream = |seed| {
            let mut rng = Rng::new(seed);
            [rng.next_u64(), rng.next_u64(), rng.next_u64()]
        };
        assert_eq!(stream(7), stream(7));
        assert_ne!(stream(7), stream(8));
    }

    #[test]
    fn numbers_stay_within_their_bounds_and_reach_both_ends() {
        let mut rng = Rng::new(1);
        let drawn: Vec<u64> = (0..200).map(|_| rng.between(3, 6)).collect();
        assert_eq!((drawn.iter().min(), drawn.iter().max()), (Some(&3), Some(&6)));
        assert_eq!((rng.below(0), rng.between(9, 2)), (0, 9));
    }

    #[test]
    fn a_bounded_number_is_the_upper_half_of_a_wide_product() {
        let mut rng = Rng::new(2);
        for bound in [1, 7, 1_000_000, (1 << 32) - 1, 1 << 32, u64::MAX].repeat(200) {
            let product = u128::from(rng.clone().next_u64()) * u128::from(bound);
            assert_eq!(u128::from(rng.below(bound)), product >> 64);
        }
    }

    #[test]
    fn shuffling_keeps_every_item() {
        let mut items: Vec<u32> = (0..20).collect();
        Rng::new(3).shuffle(&mut items);
        assert_ne!(items, (0..20).collect::<Vec<_>>());
        items.sort_unstable();
        assert_eq!(items, (0..20).collect::<Vec<_>>());
    }
}
