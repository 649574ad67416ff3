//! Ctrl-C. The first time, the program stops early and prints the results so far. The second time, it exits
//! immediately.

use std::sync::atomic::{AtomicBool, Ordering};

static ASKED: AtomicBool = AtomicBool::new(false);

/// Starts to handle Ctrl-C. If this is not possible, Ctrl-C simply ends the program.
pub(crate) fn listen() {
    let asked = || {
        if ASKED.swap(true, Ordering::Relaxed) {
            std::process::exit(130);
        }
    };
    let _ = ctrlc::set_handler(asked);
}

/// Whether the user has pressed Ctrl-C.
pub(crate) fn asked() -> bool {
    ASKED.load(Ordering::Relaxed)
}
