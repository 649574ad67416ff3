//! Scrolls to what a rendering has brought onto the page.

use recraft_rules::book::Line;
use recraft_session::{Editor, Selection};

use super::App;
use crate::browser;
use crate::features::column::PANEL;
use crate::features::rulebook::list::row_id;
use crate::msg::{Column, ColumnTab};

/// What the page showed after the last rendering.
#[derive(Clone, Copy, Default)]
pub struct Rendered {
    selection: Option<Selection>,
    editor: Option<Editor>,
    column: Option<Column>,
    is_kept_open: bool,
    line: Option<Line>,
    edited_line: Option<Line>,
    has_task_result: bool,
}

impl App {
    /// Call this after a rendering, when the elements exist.
    pub fn scroll_to_news(&mut self) {
        let before = self.rendered;
        let now = Rendered {
            selection: self.page.session.selection(),
            editor: self.page.session.editor(),
            column: self.page.places.column,
            is_kept_open: self.page.places.is_kept_open,
            line: self.rulebook.seen().or(self
                .page
                .activity()
                .rulebook()
                .and_then(|shown| Some(shown.run()?.line))),
            edited_line: self.rulebook.in_editor(),
            has_task_result: self
                .panels
                .task
                .as_ref()
                .is_some_and(|task| task.is_solved || task.has_failed()),
        };
        self.rendered = now;
        if (now.selection != before.selection || now.editor != before.editor)
            && self.page.places.column_tab() == ColumnTab::State
        {
            browser::scroll_to_start(PANEL);
        }
        // A very small window scrolls as a whole, and has the column below the stage.
        if now.is_kept_open && !before.is_kept_open && self.page.device.is_narrow() {
            browser::show("side");
        }
        if let Some(Column::Section(section)) = now.column
            && now.column != before.column
        {
            browser::show_section(section.id());
        }
        if let Some(line) = now.line
            && (now.line != before.line || now.edited_line != before.edited_line)
        {
            browser::show(&row_id(line));
        }
        // The keyboard focus may have moved the result out of view. But an embedded lab must not scroll the page around it.
        if now.has_task_result && !before.has_task_result && self.page.embedded.is_none() {
            browser::show("task-news");
        }
    }
}
