//! Tests of the searches.

mod exhaustive;
mod fault_map;
mod pins;
