//! Whether the stage shows rings or the board, and whether it has a caption. The lesson or scenario decides, unless the reader
//! has chosen.

use recraft_lesson::Layout;

use super::Page;
use crate::activity::Activity;
use crate::msg::Dialog;

impl Page {
    pub fn layout(&self) -> Layout {
        match (self.places.logs, self.activity().layout(&self.session)) {
            // A turn on the board needs its logs.
            (Some(false), _) if !self.session.sees_only_own_node() => Layout::Ring,
            (Some(true), Layout::Ring) => Layout::Logs,
            (_, own) => own,
        }
    }

    pub const fn is_first_screen(&self) -> bool {
        matches!(self.activity(), Activity::FirstScreen)
    }

    pub const fn is_rulebook(&self) -> bool {
        self.activity().rulebook().is_some()
    }

    /// Whether the stage has a run without captions or a task, with which the user can do anything.
    pub fn is_sandbox(&self) -> bool {
        let has_own_layout = self.is_first_screen() || self.is_rulebook();
        self.has_run() && !has_own_layout && !self.session.has_lesson() && !self.session.has_task()
    }

    /// Whether the stage shows all terms and the names of messages. Embedded labs and lectures keep the picture that their
    /// authors have seen.
    pub fn shows_protocol(&self) -> bool {
        self.is_sandbox() && self.embedded.is_none() && !self.presents_slide()
    }

    /// Whether a press on the stage is a move. While the column is kept open, it selects, and only the targets make moves.
    pub fn takes_presses(&self) -> bool {
        self.has_run()
            && (!self.places.is_kept_open || self.is_first_screen())
            && self.session.takes_presses()
    }

    /// Whether the page consists of the picture and a caption below it. Embedded labs and the presenter view have their own
    /// layouts.
    pub fn has_caption_below(&self) -> bool {
        self.session.guide().has_card() && self.is_whole_page()
    }

    pub const fn is_whole_page(&self) -> bool {
        self.embedded.is_none() && !self.places.presenting
    }

    /// Whether this is a figure with few controls. A task needs the others, too.
    pub fn has_few_controls(&self) -> bool {
        self.embedded.as_ref().is_some_and(|options| options.few) && !self.session.has_task()
    }

    /// Whether this is a figure that shows the chart of an experiment in place of the stage.
    pub fn is_chart_figure(&self) -> bool {
        self.embedded.is_some() && self.places.dialog == Some(Dialog::WhatIf)
    }

    /// If the reader goes back to the layout of the caption, the next captions decide again.
    pub fn choose_layout(&mut self, logs: bool) {
        let has_logs = self.activity().layout(&self.session) != Layout::Ring;
        self.places.logs = (logs != has_logs).then_some(logs);
    }
}
