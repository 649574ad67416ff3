//! Fuzz targets: the program must accept or refuse any input from outside, but must never panic.
//!
//! Each module has a function `check`, which gets the bytes of a fuzzer and panics if something is wrong. The
//! programs in `targets/` pass it the inputs of LLVM's fuzzer. The tests pass it the corpus that the fuzzer
//! has found, and every input that has ever failed. `README.md` says how to run them.

pub mod json;
pub mod link;
pub mod rules;
pub mod scenario;
pub mod share;
pub mod trace;
pub mod wire;
