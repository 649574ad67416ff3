//! Where a trace comes from. This decides what its events prove, and what is worth telling.
//!
//! A [`Format`] is only a syntax. No file names its origin, so this module concludes it from the format.

use crate::read::Format;
use crate::trace::Trace;

#[derive(Clone, Copy)]
struct Origin {
    is_test: bool,
    is_excerpt: bool,
}

impl Origin {
    const fn of(format: Format) -> Self {
        match format {
            Format::Production => Self { is_test: false, is_excerpt: true },
            Format::Common | Format::EtcdTrace | Format::Lab | Format::Maelstrom | Format::ModelChecker => {
                Self { is_test: true, is_excerpt: false }
            }
        }
    }
}

impl Trace {
    /// Whether the cluster ran in a test. A test causes faults on purpose, its program can have mistakes, and the reader can
    /// change this program. Otherwise, the cluster served users, and each time without a leader is an incident.
    #[must_use]
    pub const fn is_test(&self) -> bool {
        Origin::of(self.format).is_test
    }

    /// Whether the trace shows only a part of what happened. It can begin at any moment, it can lack whole nodes, and it has
    /// few of the messages. So a missing event proves nothing.
    #[must_use]
    pub const fn is_excerpt(&self) -> bool {
        Origin::of(self.format).is_excerpt
    }
}
