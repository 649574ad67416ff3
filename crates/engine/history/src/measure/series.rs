//! Throughput and latency over time. The simulated time is divided into buckets.
//!
//! A [`Series`] reads only the new requests of its [`Meter`], so it is cheap to keep up to date. There are at most
//! [`BUCKETS_MAX`] buckets. If a run becomes longer, every two buckets are joined. Latencies are stored in a histogram,
//! from which a quantile is exact to 5 %. A request counts for the cluster that owns its key at the time of the response.

use recraft_checks::lineage::Lineage;
use recraft_protocol::table::{SmallSet, Table};
use recraft_protocol::types::ClusterId;
use serde::Serialize;

use super::{Latencies, Meter};

pub const BUCKETS_MAX: usize = 600;

/// What happened in a short time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bucket {
    /// How many requests got a response, for each cluster that owned the key.
    pub answered: Table<ClusterId, u32>,
    /// The clusters that sent no response, although a client was waiting for one at the end of the bucket.
    pub starved: SmallSet<ClusterId>,
    /// The latencies of the requests with a response.
    pub latencies: Latencies,
}

impl Bucket {
    /// How many requests got a response.
    #[must_use]
    pub fn done(&self) -> u32 {
        self.latencies.total()
    }

    fn join(&mut self, other: &Self) {
        for (&cluster, count) in other.answered.iter() {
            *self.answered.or_default(cluster) += count;
        }
        // The joined bucket is without a response only if neither part has one.
        self.starved.extend(other.starved.iter().copied());
        self.starved.retain(|cluster| !self.answered.contains_key(cluster));
        self.latencies.join(&other.latencies);
    }
}

/// A column of a chart of the service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Column {
    /// Responses per second, for each cluster or for each part of the keys.
    pub rates: Vec<u64>,
    /// The median and the 99th percentile of the latency, in microseconds.
    pub latency_us: Option<(u64, u64)>,
}

impl Column {
    /// All responses per second.
    #[must_use]
    pub fn rate(&self) -> u64 {
        self.rates.iter().sum()
    }
}

/// The totals for a part of the run. The rate is always a number, never NaN, so two summaries can be
/// compared.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Summary {
    /// How many requests got a response.
    pub answered: u64,
    /// How many requests got a response per second.
    pub per_second: f64,
    /// The median latency, in microseconds. `None` without any response.
    pub median_us: Option<u64>,
    /// The latency of the 99th percentile, in microseconds.
    pub p99_us: Option<u64>,
}

impl Eq for Summary {}

/// The buckets of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Series {
    bucket_us: u64,
    buckets: Vec<Bucket>,
    /// How many responses of the meter it has read.
    responses: usize,
    now_us: u64,
}

impl Series {
    /// A series that has read nothing. Each bucket has `bucket_us` microseconds.
    #[must_use]
    pub fn new(bucket_us: u64) -> Self {
        Self { bucket_us: bucket_us.max(1), buckets: Vec::new(), responses: 0, now_us: 0 }
    }

    #[must_use]
    pub const fn bucket_us(&self) -> u64 {
        self.bucket_us
    }

    /// The time up to which it has read.
    #[must_use]
    pub const fn now_us(&self) -> u64 {
        self.now_us
    }

    /// The buckets from the start of the run. The last one may not be complete.
    #[must_use]
    pub fn buckets(&self) -> &[Bucket] {
        &self.buckets
    }

    /// Reads what the meter has seen since the last call. `lineage` is that of the world at which it looks. The buckets
    /// do not depend on how often you call this.
    pub fn read(&mut self, meter: &Meter, lineage: &Lineage) {
        for request in &meter.answered_requests()[self.responses..] {
            self.pass(request.until_us, meter, lineage);
            let bucket = self.last_bucket();
            bucket.latencies.add(request.us());
            if let Some(owner) = owner_of(lineage, &request.about, request.until_us) {
                *bucket.answered.or_default(owner) += 1;
            }
        }
        self.responses = meter.answered_requests().len();
        self.pass(meter.now_us(), meter, lineage);
    }

    fn last_bucket(&mut self) -> &mut Bucket {
        if self.buckets.is_empty() {
            self.buckets.push(Bucket::default());
        }
        let last = self.buckets.len() - 1;
        &mut self.buckets[last]
    }

    /// Moves the time forward, and closes complete buckets.
    fn pass(&mut self, us: u64, meter: &Meter, lineage: &Lineage) {
        self.now_us = self.now_us.max(us);
        while (self.now_us / self.bucket_us) as usize >= self.buckets.len().max(1) {
            let end_us = self.buckets.len().max(1) as u64 * self.bucket_us;
            let bucket = self.last_bucket();
            for owner in meter.keys_awaited_before(end_us).filter_map(|key| owner_of(lineage, key, end_us)) {
                if !bucket.answered.contains_key(&owner) {
                    bucket.starved.insert(owner);
                }
            }
            if self.buckets.len() >= BUCKETS_MAX {
                self.coarsen();
            } else {
                self.buckets.push(Bucket::default());
            }
        }
    }

    /// Joins every two buckets.
    fn coarsen(&mut self) {
        let mut joined: Vec<Bucket> = Vec::with_capacity(BUCKETS_MAX);
        for (place, bucket) in self.buckets.iter().enumerate() {
            match joined.last_mut() {
                Some(last) if place % 2 == 1 => last.join(bucket),
                _ => joined.push(bucket.clone()),
            }
        }
        self.buckets = joined;
        self.bucket_us *= 2;
    }

    /// The totals from `from_us` to `until_us`, rounded to whole buckets.
    #[must_use]
    pub fn between(&self, from_us: u64, until_us: u64) -> Summary {
        let place = |us: u64| (us.div_ceil(self.bucket_us) as usize).min(self.buckets.len());
        let until = place(until_us);
        let buckets = &self.buckets[place(from_us).min(until)..until];
        let mut latencies = Latencies::default();
        for bucket in buckets {
            latencies.join(&bucket.latencies);
        }
        let seconds = (buckets.len() as u64 * self.bucket_us) as f64 / 1e6;
        Summary {
            answered: u64::from(latencies.total()),
            per_second: if seconds > 0.0 { f64::from(latencies.total()) / seconds } else { 0.0 },
            median_us: latencies.quantile(50),
            p99_us: latencies.quantile(99),
        }
    }
}

/// The cluster that owned the key at this time. If there are several, it is the latest one.
fn owner_of(lineage: &Lineage, key: &str, at_us: u64) -> Option<ClusterId> {
    let records = lineage.iter().filter(|record| record.born_us <= at_us && record.ranges.contains(key));
    records.max_by_key(|record| (record.epoch, record.cluster)).map(|record| record.cluster)
}

#[cfg(test)]
mod tests {
    use super::*;
    use recraft_protocol::types::NodeId;
    use recraft_sim::command::Command;
    use recraft_sim::presets::figure_3_parts;
    use recraft_sim::setup::Setup;
    use recraft_sim::world::World;

    /// Nine nodes under load. Their cluster splits after three seconds.
    fn split(read_every_us: u64, until_us: u64, series: &mut Series) -> World {
        let mut world = World::new(Setup::one_cluster(9, 4));
        let load = Command::Load { clients: 8, pause_us: 20_000 };
        world.command(load).unwrap();
        let mut meter = Meter::default();
        let mut split_started = false;
        while world.now_us() < until_us {
            let next_us = (world.now_us() + read_every_us).min(until_us);
            meter.play_until(&mut world, next_us);
            if !split_started && world.now_us() >= 3_000_000 {
                split_started = true;
                let into = figure_3_parts();
                world.command(Command::Split { cluster: ClusterId(1), into }).unwrap();
            }
            series.read(&meter, world.lineage());
        }
        world
    }

    #[test]
    fn responses_are_counted_once_at_any_reading_interval() {
        let mut often = Series::new(100_000);
        let mut seldom = Series::new(100_000);
        let world = split(10_000, 6_000_000, &mut often);
        split(1_500_000, 6_000_000, &mut seldom);
        assert_eq!(often, seldom);
        let done: u64 = often.buckets().iter().map(|bucket| u64::from(bucket.done())).sum();
        assert_eq!(done, world.statistics().client_answers);
        assert!(done > 300, "{done}");
        assert_eq!(often.between(0, 6_000_000).answered, done);
        let clusters: SmallSet<ClusterId> =
            often.buckets().iter().flat_map(|bucket| bucket.answered.keys().copied()).collect();
        assert_eq!(clusters.len(), 4, "{clusters:?}");
    }

    #[test]
    fn a_long_run_uses_coarser_buckets_without_losing_requests() {
        let mut fine = Series::new(10_000);
        let mut coarse = Series::new(1_000);
        split(100_000, 5_000_000, &mut fine);
        split(100_000, 5_000_000, &mut coarse);
        assert!(coarse.buckets().len() <= BUCKETS_MAX && coarse.bucket_us() == 16_000);
        assert_eq!(coarse.between(0, 5_100_000).answered, fine.between(0, 5_100_000).answered);
    }

    #[test]
    fn a_cluster_without_a_quorum_keeps_clients_waiting() {
        let mut world = World::new(Setup::one_cluster(3, 4));
        world.command(Command::Load { clients: 6, pause_us: 20_000 }).unwrap();
        let mut meter = Meter::default();
        meter.play_until(&mut world, 3_000_000);
        for node in [1, 2] {
            world.command(Command::Crash { node: NodeId(node) }).unwrap();
        }
        meter.play_until(&mut world, 5_000_000);
        let mut series = Series::new(100_000);
        series.read(&meter, world.lineage());
        let starved = series.buckets().iter().filter(|bucket| !bucket.starved.is_empty()).count();
        assert!((17..=21).contains(&starved), "{starved}");
    }
}
