//! What the lanes need beyond the played part: the pins, the forecast, and the run before the latest edit.
//!
//! All this takes replays. So it is made again when the commands change, and not while time passes.

use recraft_history::edit::PREVIEW_US;
use recraft_history::{Branch, BranchId};
use recraft_scene::lanes::{NamedPin, Source};
use recraft_sim::tracks::Tracks;
use recraft_telling::difference::differences;

use super::words::named;
use crate::session::Session;

pub(super) struct Overview {
    key: Key,
    until_us: u64,
    now: BranchOverview,
    before: Option<BranchOverview>,
    differences: Vec<String>,
}

/// Everything on which an overview depends.
#[derive(PartialEq)]
struct Key {
    branch: BranchId,
    commands: usize,
    before: Option<BranchId>,
    has_pins: bool,
}

struct BranchOverview {
    forecast: Tracks,
    /// `None` while the last command is further ahead than a forecast reaches.
    pins: Option<Vec<NamedPin>>,
}

impl Session {
    pub(in crate::session) fn refresh_overview(&mut self) {
        let branch = self.history.branch();
        let before = self.before_branch();
        let key = Key {
            branch: branch.id(),
            commands: branch.commands().count(),
            before: before.map(Branch::id),
            has_pins: self.has_pins(),
        };
        let until_us = if key.has_pins { self.end_of_overview_us(before) } else { 0 };
        if let Some(known) = &self.record.pins.overview {
            let must_look_for_pins =
                known.now.pins.is_none() && branch.head().at_us >= known.now.forecast.end_us();
            let can_compare_more =
                known.before.as_ref().is_some_and(|before| before.forecast.end_us() >= known.until_us);
            // A sentence that changed while the run plays could not be read.
            let must_compare_more =
                can_compare_more && until_us > known.until_us && !self.playback.is_moving();
            if known.key == key && !must_look_for_pins && !must_compare_more {
                return;
            }
        }
        let now = self.overview_of(branch, until_us);
        let before = before.map(|before| self.overview_of(before, until_us));
        let differences = before.as_ref().map_or_else(Vec::new, |before| {
            let end_us = before.forecast.end_us().min(now.forecast.end_us());
            differences(&before.forecast, &now.forecast, end_us)
        });
        self.record.pins.overview = Some(Overview { key, until_us, now, before, differences });
    }

    /// Two runs are compared as far as the user has seen one of them, up to a whole second.
    fn end_of_overview_us(&self, before: Option<&Branch>) -> u64 {
        let own_us = horizon_us(self.history.branch());
        let Some(before) = before else { return own_us };
        let seen_us = self.history.furthest_us().max(before.head().at_us);
        own_us.max(horizon_us(before)).max(seen_us).next_multiple_of(1_000_000)
    }

    fn overview_of(&self, branch: &Branch, until_us: u64) -> BranchOverview {
        let forecast = branch.forecast(until_us);
        if !self.has_pins() {
            return BranchOverview { forecast, pins: Some(Vec::new()) };
        }
        // An editor replays to the last command, and in a link this can be a day ahead.
        let is_in_reach = branch.is_edited() || horizon_us(branch) <= forecast.end_us() + PREVIEW_US;
        let editor = if is_in_reach { self.history.editor_of(branch).ok() } else { None };
        BranchOverview { forecast, pins: editor.map(|editor| named(editor.pins(), self.names())) }
    }

    /// The branch whose lanes the user has unfolded above those of the present one.
    pub fn compared_branch(&self) -> Option<BranchId> {
        let other = self.history.get(self.record.pins.compared?)?.id();
        if other == self.history.branch().id() { None } else { Some(other) }
    }

    /// The branch that the lanes call Before.
    pub fn before_branch(&self) -> Option<&Branch> {
        match self.compared_branch() {
            Some(other) => self.history.get(other),
            None if self.has_pins() => self.history.before(),
            None => None,
        }
    }

    /// What differs between Before and Now, the most important first.
    pub fn differences(&self) -> &[String] {
        self.record.pins.overview.as_ref().map_or(&[], |overview| &overview.differences)
    }

    /// Whether the pins are missing because the last command is too far ahead.
    pub fn awaits_pins(&self) -> bool {
        self.record.pins.overview.as_ref().is_some_and(|overview| overview.now.pins.is_none())
    }

    /// What the lanes show of the present branch. During a drag, this is the run with the pin where it is held.
    pub fn lanes_now(&self) -> Source<'_> {
        if let Some(trial) = self.trial() {
            let tracks = &trial.tracks;
            return Source {
                tracks,
                pins: &trial.pins,
                names: self.names(),
                played_us: u64::MAX,
                end_us: tracks.end_us(),
            };
        }
        self.lanes_of_run()
    }

    /// The same without the effect of a held pin.
    pub fn lanes_of_run(&self) -> Source<'_> {
        self.source(self.history.branch(), self.record.pins.overview.as_ref().map(|overview| &overview.now))
    }

    pub fn lanes_before(&self) -> Option<Source<'_>> {
        let before = self.record.pins.overview.as_ref()?.before.as_ref()?;
        Some(Source { played_us: u64::MAX, ..self.source(self.before_branch()?, Some(before)) })
    }

    fn source<'a>(&'a self, branch: &'a Branch, overview: Option<&'a BranchOverview>) -> Source<'a> {
        let played_us = branch.head().at_us;
        let tracks = match overview {
            Some(overview) if overview.forecast.end_us() > played_us => &overview.forecast,
            _ => branch.tracks(),
        };
        let pins = overview.and_then(|overview| overview.pins.as_deref()).unwrap_or_default();
        let end_us = tracks.end_us().min(self.hidden_from_us().unwrap_or(u64::MAX));
        Source { tracks, pins, names: self.names(), played_us, end_us }
    }
}

/// How far the lanes look ahead.
fn horizon_us(branch: &Branch) -> u64 {
    branch.commands().next_back().map_or(0, |last| last.at_us + PREVIEW_US)
}
