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

use crate::order::Order;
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
        changes.order_by_key(|us| *us);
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

    /// The time of a fault that comes before all keys could be written for the first time.
    #[must_use]
    pub fn early_fault_us(&self, end_us: u64) -> Option<u64> {
        let fault_us = self.first_disturbed_us()?;
        if fault_us < end_of_start_us(&self.downtimes(&(0..end_us))) { Some(fault_us) } else { None }
    }

    /// The downtimes that count when runs are compared. The wait for the first leaders does not, unless it never ends. Otherwise, a
    /// setting that slows down the first election would hide what it saves later. If any of the runs has an
    /// [early fault](Self::early_fault_us), all of them count from there.
    #[must_use]
    pub fn counted_downtimes(&self, early_fault_us: Option<u64>, end_us: u64) -> Vec<Downtime> {
        if let Some(fault_us) = early_fault_us {
            return self.downtimes(&(fault_us..end_us));
        }
        let mut all = self.downtimes(&(0..end_us));
        let start_us = end_of_start_us(&all);
        all.retain(|downtime| downtime.time.start >= start_us || start_us == end_us);
        all
    }

    /// During a merge, an old cluster can still serve keys that the new one already owns.
    fn unwritable_keys(&self, pieces: &[KeyRange], at_us: u64) -> KeyRanges {
        let takes_writes = |record: &&ClusterRecord| {
            let is_live = record.born_us <= at_us && record.ended_us.is_none_or(|ended_us| at_us < ended_us);
            is_live
                && self
                    .phases(record.cluster, &(at_us..at_us + 1))
                    .iter()
                    .any(|span| span.value.takes_writes())
        };
        let serving: Vec<&ClusterRecord> = self.lineage().iter().filter(takes_writes).collect();
        let is_served = |piece: &KeyRange| serving.iter().any(|record| record.ranges.contains(&piece.start));
        KeyRanges::of(pieces.iter().filter(|piece| !is_served(piece)).cloned())
    }
}

/// When all keys can be written for the first time.
fn end_of_start_us(downtimes: &[Downtime]) -> u64 {
    let mut end_us = 0;
    for downtime in downtimes {
        if downtime.time.start == end_us {
            end_us = downtime.time.end;
        }
    }
    end_us
}

/// The ranges of keys that have the same total, in order. `counts` chooses among the unbroken times of a key. Keys without any
/// downtime are left out.
#[must_use]
pub fn totals_by_keys(
    lineage: &Lineage,
    downtimes: &[Downtime],
    end_us: u64,
    counts: &dyn Fn(&str, &Range<u64>) -> bool,
) -> Vec<(KeyRanges, Total)> {
    let mut totals: Vec<(KeyRanges, Total)> = Vec::new();
    for piece in pieces(lineage) {
        let mut own = Total::default();
        for time in stretches_of(&piece.start, downtimes).iter().filter(|time| counts(&piece.start, time)) {
            own = Total { is_open: time.end == end_us, us: own.us + time.end - time.start };
        }
        let piece = KeyRanges::of([piece]);
        match totals.iter_mut().find(|(_, known)| *known == own) {
            Some((keys, _)) => *keys = keys.union(&piece),
            None if own.us > 0 => totals.push((piece, own)),
            None => {}
        }
    }
    totals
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
