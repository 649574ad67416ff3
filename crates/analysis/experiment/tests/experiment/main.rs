//! Tests of experiments.

mod drawing;
mod editions;
mod experiments;
mod forms;
mod leader_names;
mod real_outages;
mod real_programs;
mod verdicts;
