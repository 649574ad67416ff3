//! Limits the memory of the page.
//!
//! The memory that a run needs depends on its nodes, restarts and writes. So the limit is on the memory, not
//! on the length of the run.
//!
//! The memory of a WebAssembly program never shrinks. It grows only when no free memory is left in it. So the
//! memory counts as full only when it grows beyond the limit, not while it stays large. After you delete a
//! branch or open another run, time can continue.

/// While time passes, the program uses about this many bytes at most.
pub const HELD_MAX: usize = 250_000_000;

/// The size of the program's memory at the last check.
#[derive(Clone, Copy, Debug, Default)]
pub struct Memory {
    held: usize,
}

impl Memory {
    /// Notes the current size. Returns whether the memory has grown beyond the limit.
    pub const fn is_full(&mut self, held: usize) -> bool {
        let grown = held > self.held;
        self.held = held;
        grown && held > HELD_MAX
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn memory_is_full_only_when_it_grows_beyond_the_limit() {
        let mut memory = Memory::default();
        let full = [1, HELD_MAX, HELD_MAX, HELD_MAX + 1, HELD_MAX + 1, HELD_MAX + 1, HELD_MAX + 2]
            .map(|held| memory.is_full(held));
        assert_eq!(full, [false, false, false, true, false, false, true]);
    }
}
