//! Searches for runs that break a rule.
//!
//! - The [explorer](explore) plays random runs with many faults. It looks for violations, and checks whether
//!   the run settles after the faults end. `recraft explore` (`crates/apps/cli`) does this on all cores.
//! - The [exhaustive] search visits every state of a small world.
//! - A [fault map](fault_map) tries one fault at every node and moment of a request.
//! - A [comparison](compare) plays the same change with ReCraft and with an external manager.
//! - A comparison of two [editions] looks for the kinds of runs that a correction has made worse.
//! - A [search job](search_job) is one of the two searches, in the background of the page.

mod codec;
pub mod compare;
pub mod editions;
pub mod exhaustive;
pub mod explore;
pub mod fault_map;
pub mod form;
pub mod search_job;
