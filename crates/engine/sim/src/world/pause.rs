//! Paused processes. A paused node keeps its memory and does nothing, like a frozen machine or a process that
//! collects garbage.
//!
//! All inputs wait, in order. When the process resumes, the node handles them at once. If a timer ran out
//! during the pause, it counts only if no earlier input has set it again. The clock of the machine goes on,
//! so the node knows that it was paused.

use recraft_protocol::io::Input;
use recraft_protocol::types::NodeId;

use crate::command::CommandError;
use crate::event::What;
use crate::world::World;

/// How many inputs wait for a paused process at most. Further messages are lost, as when the buffer of a
/// socket is full.
const WAITING_MAX: usize = 1_000;

impl World {
    #[must_use]
    pub fn is_paused(&self, node: NodeId) -> bool {
        self.paused.contains_key(&node)
    }

    /// Whether so many inputs wait for a paused process or for its disk that further messages are lost.
    pub(super) fn is_clogged(&self, node: NodeId) -> bool {
        self.paused.get(&node).map_or(0, Vec::len) + self.disks.waiting(node) >= WAITING_MAX
    }

    pub(super) fn pause(&mut self, node: NodeId) -> Result<(), CommandError> {
        self.running(node)?;
        self.paused.insert(node, Vec::new());
        Ok(())
    }

    pub(super) fn resume(&mut self, node: NodeId) -> Result<(), CommandError> {
        if !self.existing(node)?.is_up() {
            return Err(CommandError::NodeDown(node));
        }
        let waiting = self.paused.remove(&node).ok_or(CommandError::NodeUp(node))?;
        if let Some(server) = self.servers.get_mut(node) {
            server.node.note_pause();
        }
        for input in waiting {
            if let Input::Admin(request) = &input
                && let Some((command, error)) = self.comes_too_late(node, request)
            {
                self.record(|| What::CommandFailed { command, error });
                continue;
            }
            let is_set_again = matches!(input, Input::Timer(timer) if self.is_timer_set(node, timer));
            if !is_set_again {
                self.feed(node, input);
            }
        }
        Ok(())
    }

    /// Checks that a node is up and not paused.
    pub(super) fn running(&self, node: NodeId) -> Result<(), CommandError> {
        if !self.existing(node)?.is_up() {
            return Err(CommandError::NodeDown(node));
        }
        if self.is_paused(node) { Err(CommandError::NodePaused(node)) } else { Ok(()) }
    }
}
