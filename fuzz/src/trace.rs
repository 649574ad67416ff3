//! Logs of other Raft clusters. A user can open any file.

use recraft_trace::rules::{broken, check as check_rules};
use recraft_trace::{Source, open, plain};

/// Opens the file, reads the state at some of its events, and checks the rules.
pub fn check(data: &[u8]) {
    let text = plain(data.to_vec());
    match open(&[Source { name: "trace", text: &text }]) {
        Err(unreadable) => assert!(!unreadable.to_string().is_empty()),
        Ok(trace) => {
            let events = trace.events().len();
            for event in [0, events / 2, events] {
                assert_eq!(trace.state(event).nodes.len(), trace.nodes().len());
            }
            for broken in broken(&check_rules(&trace)) {
                assert!(broken.events.iter().all(|&event| event < events));
                assert!(!broken.what.is_empty());
            }
            let _ = trace.leadership();
        }
    }
}
