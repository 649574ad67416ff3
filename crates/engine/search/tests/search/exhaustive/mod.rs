//! Tests of the exhaustive search.

mod mistakes;
mod search;
