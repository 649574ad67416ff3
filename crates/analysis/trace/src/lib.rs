//! Traces of any Raft cluster.
//!
//! A *trace* contains what a cluster did, as far as it was logged. This crate reads traces in several
//! formats. It computes the state of the cluster at each event, and checks the rules of Raft. It does not
//! depend on the browser or on the simulation of ReCraft Lab.
//!
//! # Map
//!
//! | Step | Question | Module |
//! | --- | --- | --- |
//! | 1 | What does each line say, and what was left out? | [`read`], with the sentences in the folder `formats`. [`wire`] reads bare messages |
//! | 2 | What happened, and in which state was each node? | [`event`], [`state`] and [`log`], kept in a [`Trace`] |
//! | 3 | Was a rule broken? | [`rules`] |
//! | 4 | Who led when? | `leadership`, which gives the one [`Leadership`] that all later steps use |
//! | 5 | Who was down when? | [`timeline`], only for the logs of servers |
//! | 6 | Why did no node win, and can the lab replay the outage? | [`obstacle()`] and [`incident`] |
//! | 7 | How do we say it? | [`words`] and [`wall_clock`] |
//!
//! [`mod@format`] writes the common format.

mod change;
mod clock;
pub mod event;
pub mod format;
pub mod incident;
mod leadership;
pub mod log;
mod names;
mod obstacle;
mod origin;
mod plain;
pub mod read;
mod report;
pub mod rules;
pub mod state;
pub mod timeline;
mod trace;
pub mod wall_clock;
pub mod wire;
pub mod words;

pub use change::Change;
pub use leadership::{
    Election, Failure, Gap, GapKind, Leadership, Length, Onset, OnsetKind, Reason, Sign, Timers,
};
pub use obstacle::{Obstacle, obstacle};
pub use plain::plain;
pub use read::{Format, Source, System, open};
pub use report::Report;
pub use trace::{ClusterState, Trace};
