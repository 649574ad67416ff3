//! Scrolls to what a rendering has brought onto the page.

use crate::browser;
use crate::msg::Tab;
use crate::page::device::Width;
use crate::session::{Editor, Selection};

use super::App;
use super::dock::tab_on;

/// What the page showed after the last rendering.
#[derive(Clone, Copy, Default)]
pub struct Rendered {
    selection: Option<Selection>,
    editor: Option<Editor>,
    has_task_result: bool,
}

impl App {
    /// Call this after a rendering, when the elements exist.
    pub fn scroll_to_news(&mut self) {
        let before = self.rendered;
        let now = Rendered {
            selection: self.page.session.selection(),
            editor: self.page.session.editor(),
            has_task_result: self
                .panels
                .task
                .as_ref()
                .is_some_and(|task| task.is_solved || task.has_failed()),
        };
        self.rendered = now;
        if now.selection != before.selection || now.editor != before.editor {
            self.scroll_to_selected();
        }
        // The keyboard focus may have moved the result out of view. But an embedded lab must not scroll the page around it.
        if now.has_task_result && !before.has_task_result && self.page.embedded.is_none() {
            browser::show("task-news");
        }
    }

    /// The inspector scrolls back to its beginning.
    fn scroll_to_selected(&self) {
        let width = self.page.device.width();
        if width != Width::Narrow {
            browser::scroll_to_start("side");
        } else if tab_on(self.page.places.tab, width) == Tab::Inspector {
            browser::scroll_to_start("panel");
        }
    }
}
