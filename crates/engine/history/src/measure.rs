//! Measures what clients get from a run: gaps, downtime, the time without a leader, elections, latency and throughput.
//!
//! Only the [`Meter`] looks at the world. It notes each request, and gives the exact [`Figures`] for any part of the run.
//! Experiments, the charts of the page and the command line all use it, so they agree.
//!
//! A [`Series`] sorts the requests of a meter into short intervals, for curves and rates.

mod faults;
mod latencies;
mod meter;
mod outages;
mod series;
mod stretches;

pub use faults::AfterFault;
pub use latencies::Latencies;
pub use meter::{Figures, Lasted, Meter, Silence, rank};
pub use series::{BUCKETS_MAX, Bucket, Column, Series, Summary};
