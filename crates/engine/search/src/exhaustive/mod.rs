//! Exhaustive search: checks every possible run of a small world.
//!
//! # What it is
//!
//! The [random explorer](crate::explore) plays long runs of large worlds, and each run has only one order of
//! events. This search takes a small world, and limits how often each thing can happen. Then it tries *every*
//! order of these things: messages arrive, are lost or duplicated, timers run out, and nodes crash and
//! restart. Clients and administrators send requests, too. It checks the safety properties in each state. If
//! it ends without a violation, there is none within the limits. If it finds one, it returns a shortest way
//! to it. You can read this way, and play it in the simulated world ([`recraft::Trace::run`]).
//!
//! A small world has no clock. Any timer that is set can run out at any moment, and a message can take any
//! time. So the result does not depend on clocks.
//!
//! The search cannot check that something must happen at some time (liveness). There is one exception. If
//! nothing can happen any more, a node must not wait for data that all other nodes have deleted.
//!
//! # How it works
//!
//! - [`model`]: what the search needs to know about a system. A system has hosts that share no state, and
//!   things happen to one host at a time.
//! - [`recraft`]: the model of Raft and ReCraft. Its hosts are the nodes of the protocol itself.
//! - `parts`: stores each host, message and memory once, and gives it a number. It also stores the result of
//!   each message, timer or crash at each host. A small world has few of these parts, but very many states
//!   that consist of them.
//! - `successors` and [`search`]: a state is a short list of such numbers. The search is breadth-first. After
//!   it has found the successors of a state, it keeps only the 64-bit [fingerprint](fingerprint) of the state
//!   and the way to it.
//! - [`fingerprint`]: states that differ only in the names of equal nodes count as the same state.
//!
//! The search runs in short pieces ([`search::Search::advance`]) on one thread. So a worker of the page can
//! report its progress and stop.
//!
//! # What the search leaves out, and why this is safe
//!
//! - If a message would have no effect now, the search does not deliver it yet, because it may have an effect
//!   later. Delivering it now cannot make anything new possible.
//! - The search removes responses that are too late to ever have an effect.
//! - A state remembers of its past only what the properties need ([`recraft::Memory`]): the leaders, the
//!   committed entries and the ends of epochs. It does not repeat what the nodes themselves show. It
//!   remembers responses to clients only in worlds in which clients read.
//!
//! # What the search can miss
//!
//! The search treats two states with the same fingerprint as one. For `n` states, the probability of a false
//! match is at most `n² / 2⁶⁵`. This is one in four hundred million for a hundred thousand states, and one in
//! four thousand for a hundred million ([`search::Search::chance_of_collision`]). Also, when a node repeats a
//! request, the order of names decides which node it asks next. Symmetry ignores this order
//! ([`recraft::Scope::symmetry`]).

pub mod fingerprint;
pub mod model;
mod parts;
pub mod recraft;
pub mod search;
mod successors;
mod table;
