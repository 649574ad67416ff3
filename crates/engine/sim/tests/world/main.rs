//! Tests of the simulated world, with one test for each situation.

mod by_hand;
mod clients;
mod codec;
mod editions;
mod elections;
mod faults;
mod figure_3;
mod forced_recovery;
mod hashes;
mod hunt;
mod lost_entries;
mod managed;
mod membership;
mod merges;
mod mistakes;
mod pipelining;
mod predictions;
mod random;
mod record;
mod replay;
mod rule_check;
mod rules;
mod splits;
mod stage;
