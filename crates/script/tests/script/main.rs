//! Tests of the scenario language.

mod by_hand;
mod captions;
mod conditions;
mod earlier;
mod errors;
mod lasting;
mod lessons;
mod library;
mod manager;
mod mistakes;
mod orders;
mod practice;
mod raft;
mod round_trip;
mod short_ways;
mod stories;
mod tasks;
mod typed;
