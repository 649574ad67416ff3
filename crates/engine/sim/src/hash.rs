//! A hasher for the states of runs. Its result is the same on every machine.
//!
//! It mixes in 64-bit words. Each word is combined with the state by xor. Then the state is multiplied by an
//! odd constant, and the two halves of the 128-bit product are combined. This is the step of wyhash and
//! similar functions. Rust's derived `Hash` uses `usize` and `isize` for lengths and enum variants. They are
//! widened to 64 bits, so that the 32-bit words of WebAssembly do not change the result. Strings and byte
//! slices are read as little-endian. The hasher is not safe against attackers.
//!
//! It is not taken from a library, because links need the same hash for ever.

use std::hash::{Hash, Hasher};

const START: u64 = 0x243f_6a88_85a3_08d3;
const FACTOR: u64 = 0x9e37_79b9_7f4a_7c15;

#[derive(Clone, Debug)]
pub struct StableHasher {
    state: u64,
}

impl Default for StableHasher {
    fn default() -> Self {
        Self { state: START }
    }
}

/// Mixes a word into a state.
// It has many callers. WebAssembly has no 128-bit product, so each copy would be long.
#[cfg_attr(target_arch = "wasm32", inline(never))]
pub const fn mix(state: u64, word: u64) -> u64 {
    let wide = (state ^ word) as u128 * FACTOR as u128;
    (wide as u64) ^ ((wide >> 64) as u64) ^ state.rotate_left(29)
}

impl StableHasher {
    fn word(&mut self, word: u64) {
        self.state = mix(self.state, word);
    }
}

impl Hasher for StableHasher {
    fn finish(&self) -> u64 {
        let mut z = self.state;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    fn write(&mut self, bytes: &[u8]) {
        self.word(bytes.len() as u64);
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.word(u64::from_le_bytes(word));
        }
    }

    fn write_u8(&mut self, i: u8) {
        self.word(u64::from(i));
    }

    fn write_u16(&mut self, i: u16) {
        self.word(u64::from(i));
    }

    fn write_u32(&mut self, i: u32) {
        self.word(u64::from(i));
    }

    fn write_u64(&mut self, i: u64) {
        self.word(i);
    }

    fn write_usize(&mut self, i: usize) {
        self.word(i as u64);
    }
}

#[must_use]
pub fn stable_hash(value: &impl Hash) -> u64 {
    let mut hasher = StableHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Hash)]
    enum Shape {
        Point,
        Line { from: u32, to: u32 },
        Path(Vec<u8>, String),
    }

    #[test]
    fn hashes_are_the_same_on_every_machine() {
        let shapes = [Shape::Point, Shape::Line { from: 1, to: 2 }, Shape::Path(vec![1, 2, 3], "abc".into())];
        let hashes: Vec<u64> = shapes.iter().map(stable_hash).collect();
        assert_eq!(hashes, KNOWN);
    }

    const KNOWN: [u64; 3] =
        [17_612_857_710_183_867_488, 10_842_261_280_360_578_533, 14_519_210_418_552_610_299];

    #[test]
    fn hashes_depend_on_the_order_of_the_values() {
        assert_ne!(stable_hash(&(1u32, 2u32)), stable_hash(&(2u32, 1u32)));
        assert_ne!(stable_hash(&("ab", "c")), stable_hash(&("a", "bc")));
    }
}
