//! Whether the stage shows rings or the board. The lesson or scenario decides, unless the reader has chosen.

use recraft_history::lesson::Layout;

use super::Page;

impl Page {
    pub fn layout(&self) -> Layout {
        match (self.places.logs, self.activity().layout(&self.session)) {
            // The ring cannot hide what a node does not know.
            (Some(false), _) if !self.session.sees_only_own_node() => Layout::Ring,
            (Some(true), Layout::Ring) => Layout::Logs,
            (_, own) => own,
        }
    }

    /// If the reader goes back to the layout of the caption, the next captions decide again.
    pub fn choose_layout(&mut self, logs: bool) {
        let has_logs = self.activity().layout(&self.session) != Layout::Ring;
        self.places.logs = (logs != has_logs).then_some(logs);
    }
}
