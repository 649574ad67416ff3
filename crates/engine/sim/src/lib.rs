//! The simulated world: complete runs of Raft and ReCraft with a simulated clock.
//!
//! # The idea
//!
//! *A run is a seed and a list of timed commands.* A [`Setup`](setup::Setup) contains the nodes at the start,
//! the network and the seed. A [`Command`](command::Command) is something that you do to the run after that.
//! Together, they are a [`Run`](run::Run). You can save it, share it and play it again. It is the same run
//! each time, bit for bit, natively and in WebAssembly. So nothing in this crate reads a clock, asks the
//! machine for random numbers or iterates over a hash map.
//!
//! # The parts
//!
//! - [`World`](world::World) is the whole state, and moves from one step to the next. Copies are cheap, so a
//!   history can keep many of them.
//! - A [`Server`](server::Server) is a node of the protocol with its timers. While it is down, it has only
//!   its disk.
//! - A [`Flight`](flight::Flight) is a message on its way. Each message has its own latency, so a later
//!   message can arrive first. A message can be lost, duplicated, delayed or dropped. A cut link stops it in
//!   the middle of its way.
//! - With a [stage](stage), nodes start with terms, votes and logs, for example those of a figure in a paper.
//!   You can also [hold](command::Command::Hold) the world, and play a scenario by hand, message by message.
//! - A person can be a node. When it is their [turn], their answer replaces a rule for one message.
//! - [`Clients`](client) have a session and one open request. They find the cluster that owns a key with
//!   hints or by trying. If they get no response, they send the request again.
//! - The [chance] of a run says how it draws its timeouts and latencies from the seed.
//! - The [environment] has regions, links with their own latency, and disks that take time.
//! - The [codec] writes runs compactly, for links and for workers. Its encoding has a version and a maximum length.
//! - An [`Event`](event::Event) is an entry in the record of the run, with the reasons of the nodes. A
//!   [`ClusterView`](view::ClusterView) is the present state of a cluster, as its nodes show it. The
//!   [`Lineage`](recraft_checks::lineage::Lineage) says which cluster came from which.
//! - The [steps] divide the run of each cluster into named parts, such as an election or the plan of a split.
//! - [Downtime](downtime) is the time in which some keys cannot be written.
//! - [`Traffic`](traffic::Traffic) is the record of all messages: sender, receiver, content, time, and
//!   whether they arrived.
//! - A [`Delivery`](delivery::Delivery) is what became of one message, with the step of its receiver.
//! - The [checks](recraft_checks) look at the nodes from outside after every step. A violation is only data to
//!   display: it does not cause a panic.
//! - The [baseline] stops clusters and reconfigures them from outside, for a comparison with ReCraft.
//!
//! `crates/engine/search` looks for violations in many runs.
//!
//! # What is simplified
//!
//! - A node handles an input and writes to its disk in one step. A disk that takes time is a pause before this step. A
//!   crash can happen only between two inputs.
//! - Disks do not lose any stored data, unless you delete it. Nodes do not lie.
//! - An administrator's request reaches the leader at once and is never lost. The [`World`](world::World)
//!   knows the leader, and chooses the ids of new clusters and transactions. (A client's request travels like
//!   any other message.)
//! - A client reaches every node that is up, unless you [place](placement) it beside one. Even then, it can look up the
//!   present clusters.

pub mod ballot;
pub mod baseline;
pub mod chance;
pub mod client;
pub mod codec;
pub mod command;
pub mod delivery;
pub mod downtime;
pub mod edition;
pub mod environment;
pub mod event;
pub mod flight;
pub mod hash;
mod leader_search;
pub mod like;
mod network;
pub mod order;
pub mod placement;
pub mod presets;
pub mod progress;
mod queue;
pub mod requests;
pub mod rng;
pub mod run;
pub mod server;
mod servers;
pub mod setup;
pub mod stage;
pub mod statistics;
pub mod steps;
pub mod tracks;
pub mod traffic;
pub mod turn;
pub mod view;
pub mod world;
