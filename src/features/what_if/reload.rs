//! What a reload brings back: the experiment of this tab, and whether its sheet was open. The runs are played again.

use recraft_experiment::Quantity;
use recraft_protocol::edition::Edition;
use recraft_script::with_edition;
use recraft_sim::{code, code_of_record};

use crate::msg::Dialog;
use crate::page::Page;

use super::{Watched, WhatIf, show};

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

/// How far the experiment has come back, and what is stored of it.
#[derive(Default)]
pub(super) struct Reload {
    /// Whether the sheet opens as soon as the run is back on the stage.
    reopens: bool,
    /// Whether the text has come back, but has not been played yet.
    pub(super) is_waiting: bool,
    /// The measure that was shown before the reload.
    pub(super) quantity: Option<Quantity>,
    /// Whether the stored state may be old.
    pub(super) has_changed: bool,
    was_open: bool,
}

impl WhatIf {
    /// Call this after a reload.
    pub fn restore(&mut self, page: &Page) {
        let Some(stored) = page.recall_beside(NAME).and_then(|text| Stored::read(&text)) else { return };
        self.texts.put(stored.text);
        self.source = stored.source;
        self.watched = stored.watched;
        self.reload = Reload {
            reopens: stored.is_open,
            is_waiting: true,
            quantity: stored.quantity,
            has_changed: false,
            was_open: stored.is_open,
        };
    }

    /// Plays the restored experiment when its sheet opens, and stores each change.
    pub(super) fn outlast_reload(&mut self, page: &mut Page) {
        if std::mem::take(&mut self.reload.reopens) {
            show(page);
        }
        let is_open = page.places.dialog == Some(Dialog::WhatIf);
        if is_open && self.reload.is_waiting {
            self.read(page);
        }
        let was_open = std::mem::replace(&mut self.reload.was_open, is_open);
        let has_changed = std::mem::take(&mut self.reload.has_changed) || was_open != is_open;
        if has_changed && !self.texts.present().is_empty() {
            // While a worker turns a run into an experiment, the text is still that of the one before.
            let has_its_text = self.played.is_some() || self.job.is_none();
            let stored = Stored {
                text: with_edition(self.texts.present(), Edition::LATEST),
                is_open,
                quantity: self.played.as_ref().map(|played| played.chart.quantity).or(self.reload.quantity),
                source: if has_its_text { self.source } else { None },
                watched: self.watched.clone(),
            };
            page.remember_beside(NAME, &stored.text());
        }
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
