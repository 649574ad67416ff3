//! The runs that outlast their tab.
//!
//! A stored run never changes. A tab stores its next version under a new key, and then deletes the one before. So two tabs that
//! go on from the same version cannot overwrite each other: both results stay.

use std::hash::Hasher;

use recraft_sim::codec_of_record;
use recraft_sim::hash::StableHasher;
use recraft_sim::order::Order;

use super::{RUNS, Storage, get, keys, set};
use crate::browser;

/// How many runs are kept.
pub const RUNS_MAX: usize = 10;
/// How many characters all of them may have together. Answers and lectures need room, too.
pub const RUN_CHARACTERS_MAX: usize = 1_000_000;

/// Names one version of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunKey {
    /// When it was stored, in milliseconds since 1970.
    pub stored_at_ms: u64,
    characters: usize,
    hash: u64,
}

codec_of_record!(RunKey { stored_at_ms, characters, hash });

impl RunKey {
    fn read(key: &str) -> Option<Self> {
        let mut numbers = key.strip_prefix(RUNS)?.split('-');
        Some(Self {
            stored_at_ms: numbers.next()?.parse().ok()?,
            characters: numbers.next()?.parse().ok()?,
            hash: numbers.next()?.parse().ok()?,
        })
    }

    fn write(self) -> String {
        format!("{RUNS}{}-{}-{}", self.stored_at_ms, self.characters, self.hash)
    }

    /// Whether the run was stored with this text.
    pub fn is_of(self, text: &str) -> bool {
        self.hash == hash_of(text)
    }

    /// `None` if the run has been deleted or replaced.
    pub fn text(self) -> Option<String> {
        get(Storage::Local, &self.write())
    }

    pub fn forget(self) {
        set(Storage::Local, &self.write(), None);
    }
}

fn hash_of(text: &str) -> u64 {
    let mut hasher = StableHasher::default();
    hasher.write(text.as_bytes());
    hasher.finish()
}

/// All stored runs, the latest first.
pub fn run_keys() -> Vec<RunKey> {
    let mut all: Vec<RunKey> = keys(Storage::Local).iter().filter_map(|key| RunKey::read(key)).collect();
    all.order_by_key(|key| (key.stored_at_ms, key.hash));
    all.reverse();
    all
}

/// Stores a run in place of its `earlier` version, and deletes the oldest runs beyond the limits. `None` if the run is too long, or
/// the browser does not take it. Nothing is deleted then.
pub fn store_run(text: &str, earlier: Option<RunKey>) -> Option<RunKey> {
    let others = run_keys();
    // The clock can have been set back, and the new run must not count as the oldest.
    let next_ms = others.first().map_or(0, |latest| latest.stored_at_ms.saturating_add(1));
    let key = RunKey {
        stored_at_ms: browser::wall_clock_ms().max(next_ms),
        characters: text.chars().count(),
        hash: hash_of(text),
    };
    if key.characters > RUN_CHARACTERS_MAX || !set(Storage::Local, &key.write(), Some(text)) {
        return None;
    }
    let (mut count, mut characters) = (1, key.characters);
    for other in others {
        let is_replaced = Some(other) == earlier;
        if is_replaced || count == RUNS_MAX || other.characters > RUN_CHARACTERS_MAX - characters {
            other.forget();
        } else {
            count += 1;
            characters += other.characters;
        }
    }
    Some(key)
}
