//! What a reload brings back: the experiment of this tab, and whether its sheet was open. The runs are played again.

use recraft_experiment::Quantity;
use recraft_protocol::edition::Edition;
use recraft_script::with_edition;
use recraft_sim::{code, code_of_record};

use crate::msg::{Dialog, Pane, WhatIfMsg};
use crate::page::Page;

use super::{Watched, WhatIf, message};

/// Its name in the tab's storage. The number must go up with each change of [`Stored`].
const NAME: &str = "what-if-1";

#[derive(Debug, PartialEq)]
struct Stored {
    text: String,
    is_open: bool,
    quantity: Option<Quantity>,
    source: Option<u64>,
    watched: Option<Watched>,
}

code_of_record!(Stored { text, is_open, quantity, source, watched });
code_of_record!(Watched { from, visit, words, is_away });

impl Stored {
    fn text(&self) -> String {
        code::write(self).into_iter().map(char::from).collect()
    }

    /// `None` if the text is damaged.
    fn read(text: &str) -> Option<Self> {
        let bytes: Vec<u8> = text.chars().map(u8::try_from).collect::<Result<_, _>>().ok()?;
        code::read_own(&bytes).ok()
    }
}

/// What has come back after a reload, and is still waiting.
#[derive(Default)]
pub(super) struct Restored {
    /// The sheet opens when this visit is back on the stage.
    pub(super) reopens_in: Option<u32>,
    /// Whether the text has not been played yet.
    pub(super) is_unplayed: bool,
    /// The visit that is on the stage instead of a log. There, **What if?** leads to the experiment of that log.
    pub(super) replaces_log: Option<u32>,
    /// The measure that was shown before the reload.
    pub(super) quantity: Option<Quantity>,
}

impl WhatIf {
    /// Call this after a reload. `visit` is the one that comes back to the stage.
    pub fn restore(&mut self, page: &Page, visit: u32) {
        let Some(stored) = page.recall_beside(NAME).and_then(|text| Stored::read(&text)) else { return };
        self.texts.put(stored.text);
        self.source = stored.source;
        self.watched = stored.watched;
        self.restored = Restored {
            reopens_in: if stored.is_open { Some(visit) } else { None },
            is_unplayed: true,
            replaces_log: None,
            quantity: stored.quantity,
        };
    }

    /// The same if no visit comes back. A reload forgets a log, but not the experiment that was made from it.
    pub fn restore_without_run(&mut self, page: &Page) {
        self.restore(page, page.activities.now().number);
        if self.restored.is_unplayed {
            self.restored.replaces_log = Some(page.activities.now().number);
        }
        if self.restored.reopens_in.take().is_some() {
            page.on.emit(message(WhatIfMsg::Pane(Pane::Sentences)));
        }
    }

    /// Call this after each change of something that [`Stored`] has.
    pub(super) fn store(&self, page: &mut Page) {
        // While the run is coming back, the sheet is still closed. A second reload must open it all the same.
        if page.awaits_run || self.texts.present().is_empty() {
            return;
        }
        // While a worker turns a run into an experiment, the text is still that of the one before.
        let has_its_text = self.played.is_some() || self.job.is_none();
        let stored = Stored {
            text: with_edition(self.texts.present(), Edition::LATEST),
            is_open: page.places.dialog == Some(Dialog::WhatIf),
            quantity: self.played.as_ref().map(|played| played.chart.quantity).or(self.restored.quantity),
            source: if has_its_text { self.source } else { None },
            watched: self.watched.clone(),
        };
        page.remember_beside(NAME, &stored.text());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_stored_state_comes_back_unless_it_is_damaged() {
        let watched = Watched { from: 1, visit: 2, words: "“ñ”, seed 3".into(), is_away: true };
        let stored = Stored {
            text: "title \"¿Y si…?\"".into(),
            is_open: true,
            quantity: Some(Quantity::Elections),
            source: Some(u64::MAX),
            watched: Some(watched),
        };
        let text = stored.text();
        assert_eq!(Stored::read(&text), Some(stored));
        for damaged in ["", "€", &text[..5], &format!("{text}x")] {
            assert_eq!(Stored::read(damaged), None);
        }
    }
}
