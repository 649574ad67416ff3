//! What is true about a run, and the sentences about it.
//!
//! The page, the command line and the figures take every text about the protocol from this crate. It reads the
//! world, but it knows nothing about pictures.
//!
//! - [`facts`] has the facts about the present state. They are computed from the world once for each frame.
//! - [`claims`] are the statements that the lab can make about a cluster. An [`account`] chooses those that describe its
//!   present step, and [`now`] chooses the account for the headline. [`waiting`] shortens an account to one line.
//! - [`diagnosis`] plays copies of the world, to find out whether a cluster is stuck and what frees it.
//! - [`why`] follows a replay, and explains a request, a crown, an entry or a stuck cluster.
//! - [`fate`] says what the receiver of a message does with it, and which field decides this.
//! - [`reach`] computes who can commit and elect, for the conditions of scenarios.
//! - [`chances`] computes who could win an election, and which entries could disappear.
//! - [`committed`] says which entries are committed, whichever node knows it, and which of them are lost.
//! - [`harm`] says which logs have lost a committed entry through a violation, and which still have it.
//! - [`data`] says what clients ask and get, and what each node keeps.
//! - [`doing`] says in a few words what each group of nodes needs or does.
//! - [`learners`] says which nodes do not vote.
//! - [`managing`] says what the external manager does, and [`promise`] what a promise to merge has just prevented.
//! - [`words`] says what happened, and why. It also has the legend and the names of messages and settings.
//! - [`outline`] is the picture in words, and [`pace`] says how slowly time must pass for a reader to follow.
//! - [`node_log`] reads the log of a node across epoch boundaries.
//! - [`target`] names an item of a run, so that a text can point at it.
//!
//! A text about nodes takes the names of its run, as an argument or from its facts.
//!
//! Texts never guess: they use observations, the state of the nodes, and the quorums of the protocol itself.

pub mod account;
mod broken_promises;
pub mod chances;
pub mod claims;
pub mod committed;
pub mod crashes;
pub mod csv;
pub mod data;
pub mod diagnosis;
pub mod difference;
mod digest;
pub mod doing;
pub mod facts;
pub mod fate;
pub mod glyph;
pub mod harm;
pub mod learners;
pub mod lines;
mod loyalty;
pub mod managing;
pub mod membership;
pub mod node_log;
pub mod now;
pub mod outline;
pub mod pace;
pub mod promise;
pub mod reach;
pub mod safety;
pub mod target;
pub mod waiting;
pub mod why;
pub mod words;
