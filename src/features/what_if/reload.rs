//! What is kept of an experiment. A reload brings back its texts, and whether its sheet was open. The runs are played again.
//!
//! An experiment that the user has changed also outlasts the tab. In a later visit, undo leads to it.

use recraft_experiment::Quantity;
use recraft_protocol::edition::Edition;
use recraft_scenario::with_edition;
use recraft_sim::codec_of_record;
use recraft_sim::setup::UNRECORDED_EDITION_OF_TEXTS;

use crate::keep::{self, TypedText};
use crate::msg::{Dialog, Pane, WhatIfMsg};
use crate::page::Page;

use super::model::Texts;
use super::{Watched, WhatIf, message};

/// Tabs have it under [`keep::WHAT_IF`], so a change needs a new key.
struct Stored {
    sheet: Sheet,
    /// The steps for undo, the latest first.
    earlier: Vec<String>,
    unplayed_typing: Option<String>,
    is_changed: bool,
    of_log: Option<u32>,
}

/// Earlier versions stored only this part, under [`keep::WHAT_IF_1`]. So it must not change.
struct Sheet {
    text: String,
    is_open: bool,
    quantity: Option<Quantity>,
    source: Option<u64>,
    watched: Option<Watched>,
}

codec_of_record!(Stored { sheet, earlier, unplayed_typing, is_changed, of_log });
codec_of_record!(Sheet { text, is_open, quantity, source, watched });
codec_of_record!(Watched { from, visit, words, is_away });

impl Stored {
    fn of_first_form(sheet: Sheet) -> Self {
        Self { sheet, earlier: Vec::new(), unplayed_typing: None, is_changed: true, of_log: None }
    }
}

/// What has come back after a reload, and is still waiting.
#[derive(Default)]
pub(super) struct Restored {
    /// The sheet opens when this visit is back on the stage.
    pub(super) reopens_in: Option<u32>,
    /// The measure that was shown before the reload.
    pub(super) quantity: Option<Quantity>,
}

/// A stored text must end the same way in a later version of the lab.
fn with_its_edition(text: &str) -> String {
    with_edition(text, Edition::LATEST)
}

/// A worker writes a text again, with other empty space.
fn is_same(one: &str, other: &str) -> bool {
    one.split_whitespace().eq(other.split_whitespace())
}

impl WhatIf {
    /// `None` in an embedded lab, which keeps nothing.
    fn own(&mut self, page: &Page) -> Option<&mut TypedText> {
        if page.embedded.is_some() {
            return None;
        }
        Some(self.own.get_or_insert_with(|| TypedText::open(keep::EXPERIMENT_TEXT, String::new())))
    }

    /// Stores a change of the user. Their first one must not take the place of the experiment that they have changed before.
    pub(super) fn keep_change(&mut self, text: &str, page: &Page) {
        let is_first = !std::mem::replace(&mut self.is_changed, true);
        let Some(own) = self.own(page) else { return };
        if is_first {
            own.show(String::new());
        }
        own.set(with_its_edition(text));
    }

    /// Stores the text to which undo has led. The undone one stays, too: the user may only have looked for another experiment.
    pub(super) fn keep_undo(&mut self, page: &Page) {
        if std::mem::take(&mut self.is_changed) {
            let present = self.texts.present().to_owned();
            self.keep_change(&present, page);
        }
    }

    /// Lets undo lead to the experiments that the user has changed in other tabs and in earlier visits.
    pub(super) fn add_own_experiments(&mut self, page: &Page) {
        let Some(own) = self.own(page) else { return };
        own.refresh();
        let stored = std::iter::once(own.as_str()).chain(own.earlier().map(String::as_str));
        // Each stored text names its edition, unless an early version has stored it.
        let stored: Vec<String> = stored
            .filter(|text| !text.is_empty())
            .map(|text| with_edition(text, UNRECORDED_EDITION_OF_TEXTS))
            .collect();
        let known: Vec<String> = self.texts.latest_first().map(|text| with_its_edition(text)).collect();
        for text in stored {
            if !known.iter().any(|known| is_same(known, &text)) {
                self.texts.add_oldest(text);
            }
        }
    }

    /// Makes this the present text. The one before it stays for undo.
    pub(super) fn put(&mut self, text: String, page: &Page) {
        if self.texts.present().is_empty() {
            self.add_own_experiments(page);
        }
        self.texts.put(text);
        self.awaits_text = false;
    }

    /// Call this after a reload. `visit` is the one that comes back to the stage.
    pub fn restore(&mut self, page: &Page, visit: u32) {
        let stored = page.beside_visits(keep::WHAT_IF).and_then(|stored| stored.value::<Stored>());
        let stored =
            stored.or_else(|| page.beside_visits(keep::WHAT_IF_1)?.value().map(Stored::of_first_form));
        let Some(Stored { sheet, earlier, unplayed_typing, is_changed, of_log }) = stored else { return };
        // At another address, the user can have changed another experiment in this tab.
        let latest = with_its_edition(unplayed_typing.as_ref().unwrap_or(&sheet.text));
        if is_changed
            && let Some(own) = self.own(page)
            && !is_same(own.as_str(), &latest)
        {
            own.show(latest);
        }
        self.texts = Texts::of(std::iter::once(sheet.text).chain(earlier));
        self.is_changed = is_changed;
        self.of_log = of_log;
        self.source = sheet.source;
        self.watched = sheet.watched;
        self.restored =
            Restored { reopens_in: if sheet.is_open { Some(visit) } else { None }, quantity: sheet.quantity };
        if let Some(typed) = unplayed_typing {
            self.keep_change(&typed, page);
            self.put(typed, page);
            self.pane = Pane::Text;
        }
    }

    /// The same if no visit comes back: after a log from a link, or a log in an earlier version of the lab.
    pub fn restore_without_run(&mut self, page: &Page) {
        self.restore(page, page.activities.now().number);
        if !self.texts.present().is_empty() {
            self.of_log = Some(page.activities.now().number);
        }
        if self.restored.reopens_in.take().is_some() {
            page.on.emit(message(WhatIfMsg::Pane(self.pane)));
        }
    }

    /// Call this after each change of something that [`Stored`] has.
    pub(super) fn store(&self, page: &mut Page) {
        // While the run is coming back, the sheet is still closed. A second reload must open it all the same.
        if page.awaits_run || self.texts.present().is_empty() {
            return;
        }
        let sheet = Sheet {
            text: with_its_edition(self.texts.present()),
            is_open: page.places.dialog == Some(Dialog::WhatIf),
            quantity: self.played.as_ref().map(|played| played.chart.quantity).or(self.restored.quantity),
            source: if self.awaits_text { None } else { self.source },
            watched: self.watched.clone(),
        };
        let earlier = keep::those_that_fit(self.texts.latest_first().skip(1));
        let stored = Stored {
            sheet,
            earlier: earlier.into_iter().map(with_its_edition).collect(),
            unplayed_typing: self.unplayed_typing.clone(),
            is_changed: self.is_changed,
            of_log: self.of_log,
        };
        if let Some(place) = page.beside_visits_mut(keep::WHAT_IF) {
            place.set_value(&stored);
        }
    }
}
