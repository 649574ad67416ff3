//! Tests of the scenario language.

mod by_hand;
mod captions;
mod conditions;
mod earlier;
mod editions;
mod environment;
mod errors;
mod lasting;
mod lessons;
mod levels;
mod library;
mod manager;
mod mistakes;
mod orders;
mod plain_words;
mod practice;
mod raft;
mod round_trip;
mod run_rules;
mod setups;
mod short_ways;
mod slides;
mod stories;
mod tasks;
mod typed;
mod warnings;
