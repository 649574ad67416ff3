//! Compares ReCraft Lab with other programs, for correctness and for speed.
//!
//! - `tests/bench/agreement.rs`: the project's exhaustive search and an independent model checker, [`stateright`],
//!   must count the same states. [`checked`] describes the small worlds for `stateright`, and
//!   `recraft_search::exhaustive` describes them for the project's search. [`actors`] runs `stateright`'s own
//!   example in the project's search.
//! - `tests/bench/linearizability.rs`: both must give the same verdict on the histories of clients.
//!   `cargo xtask test comparisons` runs these tests.
//! - `cargo run --profile native -p recraft-bench` prints ratios. Both numbers of a ratio are measured in the
//!   same run on the same machine. [`replication`] compares the protocol with TiKV's `raft`. [`simulator`]
//!   compares the simulator with and without its checks. [`searching`] compares the search with `stateright`.
//!   [`what_if`] compares an experiment with the random search.

pub mod actors;
pub mod checked;
pub mod marking;
pub mod raft_actor;
pub mod replication;
pub mod searching;
pub mod simulator;
pub mod what_if;
