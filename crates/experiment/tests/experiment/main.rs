//! Tests of experiments.

mod editions;
mod experiments;
mod leader_names;
mod verdicts;
