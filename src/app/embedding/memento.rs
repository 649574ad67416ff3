//! Keeps the run of a figure when its page moves it.
//!
//! A browser reloads a frame that is moved, and a sandboxed frame has no storage. So the lab sends its element a *memento*
//! whenever its run or its time has changed, and the element passes the latest one to the new frame. It is the same text that the whole page stores
//! for a reload.

use recraft_i18n::t;

use super::api::Refusal;
use super::position::Position;
use crate::app::App;
use crate::browser::Value;
use crate::msg::Waits;

/// A request to load a memento, whose run is being replayed.
pub struct PendingRestore {
    /// The number of the visit that was on the stage.
    visit: u32,
    waits: Waits,
}

impl App {
    /// `None` if the figure shows nothing, a log or an experiment. The element loads those again from their source.
    pub fn memento(&self) -> Option<String> {
        let page = &self.page;
        let shows_experiment = page.is_chart_figure() || self.what_if.is_watching(page);
        if page.refused.is_some() || !page.has_run() || shows_experiment {
            return None;
        }
        page.activities.texts(&page.session).next()
    }

    /// Sends the memento to the element if it has changed.
    pub fn report_memento(&mut self) {
        let Some(host) = &self.embedding.host else { return };
        let is_loading = Position::of(&self.page).is_none();
        if is_loading {
            return;
        }
        let memento = self.memento();
        if memento != self.embedding.memento {
            host.tell("memento", &[("memento", memento.clone().map_or(Value::Nothing, Value::Text))]);
            self.embedding.memento = memento;
        }
    }

    /// Begins to replay the run of a memento. [`Self::finish_restore`] responds.
    pub(super) fn restore_memento(&mut self, memento: &str, waits: Waits) -> Result<(), Refusal> {
        let activities = &mut self.page.activities;
        let on_stage = if activities.read(memento) { activities.latest() } else { None };
        let Some(visit) = on_stage.map(|kept| kept.visit.number) else {
            return Err(Refusal::new(
                "field",
                t!("The saved state of this figure is damaged, or comes from a newer lab."),
            ));
        };
        self.stop_opening();
        self.page.awaits_run = true;
        self.embedding.restore = Some(PendingRestore { visit, waits });
        self.go_back(visit);
        Ok(())
    }

    /// Responds to the request with a memento, once its run has arrived or another one has taken its place.
    pub(super) fn finish_restore(&mut self) {
        if self.page.activities.is_returning() {
            return;
        }
        let Some(PendingRestore { visit, waits }) = self.embedding.restore.take() else { return };
        let done = if self.page.activities.now().number == visit {
            // The notice says that the run is back, but for the reader it has never left.
            self.page.notice = None;
            self.show_loaded_run(waits.then)
        } else {
            Err(Refusal::impossible(t!("The run of this figure could not be restored.")))
        };
        self.refresh();
        self.answer(&waits, done);
    }
}
