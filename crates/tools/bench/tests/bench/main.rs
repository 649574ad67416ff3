//! Compares the results of the project with those of other programs.

mod agreement;
mod linearizability;
