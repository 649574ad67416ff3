//! Downtime: the time in which some keys cannot be written.
//!
//! A key can be written while its cluster [takes writes](Phase::takes_writes): its leader would append a write at once, and reaches
//! a quorum that accepts it. So a leader that is cut off serves nobody, whatever it believes. The lanes, Before and Now, the
//! answers to "why?" and the fault map all use this definition.
//!
//! It depends only on the nodes, so a run needs no clients. A client usually waits longer, because it must still find the
//! leader. That wait is a *gap*, which the charts and experiments measure.

use std::ops::Range;

use recraft_checks::lineage::{ClusterRecord, Lineage};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::ClusterId;

use crate::steps::Phase;
use crate::tracks::Tracks;
use crate::world::World;

/// A time in which exactly these keys cannot be written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Downtime {
    pub time: Range<u64>,
    pub keys: KeyRanges,
}

/// For how long at least one key could not be written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Total {
    /// Whether it still grows at the end. Then it ranks above all others.
    pub is_open: bool,
    pub us: u64,
}

impl Total {
    /// `end_us` is the end of the time in which the downtimes were looked for.
    #[must_use]
    pub fn of(downtimes: &[Downtime], end_us: u64) -> Self {
        Self {
            is_open: downtimes.last().is_some_and(|last| last.time.end == end_us),
            us: downtimes.iter().map(|downtime| downtime.time.end - downtime.time.start).sum(),
        }
    }
}

impl World {
    #[must_use]
    pub fn takes_writes(&self, cluster: ClusterId) -> bool {
        !self.lineage().has_ended(cluster)
            && Phase::under_leader(self, cluster).is_some_and(Phase::takes_writes)
    }

    /// Whether some keys cannot be written at present.
    #[must_use]
    pub fn has_downtime(&self) -> bool {
        self.lineage().live().any(|record| !self.takes_writes(record.cluster))
    }
}

impl Tracks {
    /// The downtimes in a part of the run, in order and cut to it. A new one begins whenever the keys change.
    #[must_use]
    pub fn downtimes(&self, time: &Range<u64>) -> Vec<Downtime> {
        let mut changes = Vec::new();
        for record in self.lineage().iter() {
            let phases = self.phases(record.cluster, time);
            for alike in phases.chunk_by(|one, next| one.value.takes_writes() == next.value.takes_writes()) {
                changes.extend([alike[0].from_us, alike[alike.len() - 1].until_us]);
            }
        }
        changes.sort_unstable();
        changes.dedup();
        let pieces = pieces(self.lineage());
        let mut downtimes: Vec<Downtime> = Vec::new();
        for pair in changes.windows(2) {
            let keys = self.unwritable_keys(&pieces, pair[0]);
            match downtimes.last_mut() {
                _ if keys.is_empty() => {}
                Some(last) if last.time.end == pair[0] && last.keys == keys => last.time.end = pair[1],
                _ => downtimes.push(Downtime { time: pair[0]..pair[1], keys }),
            }
        }
        downtimes
    }

    /// The downtimes that count when runs are compared. The wait for the first leaders does not, unless a fault comes before them or
    /// it never ends. Otherwise, a setting that slows down the first election would hide what it saves later.
    #[must_use]
    pub fn counted_downtimes(&self, end_us: u64) -> Vec<Downtime> {
        let all = self.downtimes(&(0..end_us));
        let mut start_us = 0;
        for downtime in &all {
            if downtime.time.start == start_us {
                start_us = downtime.time.end;
            }
        }
        match self.first_disturbed_us() {
            Some(fault_us) if fault_us < start_us => self.downtimes(&(fault_us..end_us)),
            _ if start_us == end_us => all,
            _ => all.into_iter().filter(|downtime| downtime.time.start >= start_us).collect(),
        }
    }

    /// During a merge, an old cluster can still serve keys that the new one already owns.
    fn unwritable_keys(&self, pieces: &[KeyRange], at_us: u64) -> KeyRanges {
        let takes_writes = |record: &&ClusterRecord| {
            self.phases(record.cluster, &(at_us..at_us + 1)).iter().any(|span| span.value.takes_writes())
        };
        let serving: Vec<&ClusterRecord> = self.lineage().iter().filter(takes_writes).collect();
        let is_served = |piece: &KeyRange| serving.iter().any(|record| record.ranges.contains(&piece.start));
        KeyRanges::of(pieces.iter().filter(|piece| !is_served(piece)).cloned())
    }
}

/// The unbroken times in which a key cannot be written.
#[must_use]
pub fn stretches_of(key: &str, downtimes: &[Downtime]) -> Vec<Range<u64>> {
    let own: Vec<&Downtime> = downtimes.iter().filter(|downtime| downtime.keys.contains(key)).collect();
    own.chunk_by(|one, next| one.time.end == next.time.start)
        .map(|joined| joined[0].time.start..joined[joined.len() - 1].time.end)
        .collect()
}

/// The keys of a run, cut at every border that a cluster has had.
#[must_use]
pub fn pieces(lineage: &Lineage) -> Vec<KeyRange> {
    let mut borders: SmallSet<&str> = SmallSet::new();
    for range in lineage.iter().flat_map(|record| record.ranges.ranges()) {
        borders.insert(&range.start);
        borders.extend(range.end.as_deref());
    }
    let borders = borders.into_vec();
    let mut pieces = Vec::new();
    for (index, start) in borders.iter().enumerate() {
        if lineage.iter().any(|record| record.ranges.contains(start)) {
            pieces.push(KeyRange::new(start, borders.get(index + 1).unwrap_or(&"")));
        }
    }
    pieces
}
