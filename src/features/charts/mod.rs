//! The charts of the run: throughput, latency and availability.

pub mod model;
pub mod table;
pub mod view;
