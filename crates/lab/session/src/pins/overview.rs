//! What the lanes need beyond the played part: the pins, the forecast, and the run before the latest edit.
//!
//! All this takes replays. So it is made again when the commands change, and not while time passes.

use recraft_explain::difference::Comparison;
use recraft_history::edit::PREVIEW_US;
use recraft_history::{Branch, BranchId, Forecast, History};
use recraft_scene::lanes::{NamedPin, Source};
use recraft_sim::tracks::Tracks;

use super::pairs::{Side, pair_requests};
use super::reading::Attempt;
use super::words::named;
use crate::Session;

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
    /// `None` while the last command is further ahead than a forecast reaches, and while the pins are being read.
    pins: Option<Vec<NamedPin>>,
}

impl Session {
    fn key_of_overview(&self) -> Key {
        let branch = self.history.branch();
        Key {
            branch: branch.id(),
            commands: branch.commands().count(),
            before: self.before_branch().map(Branch::id),
            has_pins: self.has_pins(),
        }
    }

    pub(super) fn has_current_overview(&self) -> bool {
        self.record.pins.overview.as_ref().is_some_and(|known| known.key == self.key_of_overview())
    }

    pub(crate) fn refresh_overview(&mut self) {
        self.refresh_overview_with(Vec::new());
    }

    /// `forecasts` must be complete, and of the present history.
    pub(crate) fn refresh_overview_with(&mut self, mut forecasts: Vec<Forecast>) {
        let branch = self.history.branch();
        let before = self.before_branch();
        let key = self.key_of_overview();
        let until_us = if key.has_pins { end_of_overview_us(&self.history, before) } else { 0 };
        if let Some(known) = &self.record.pins.overview {
            let must_look_for_pins = known.now.pins.is_none()
                && !self.is_reading_pins()
                && branch.head().at_us >= known.now.forecast.end_us();
            let can_compare_more =
                known.before.as_ref().is_some_and(|before| before.forecast.end_us() >= known.until_us);
            // A sentence that changed while the run plays could not be read.
            let must_compare_more =
                can_compare_more && until_us > known.until_us && !self.playback.is_moving();
            if known.key == key && !must_look_for_pins && !must_compare_more {
                return;
            }
        }
        let mut overview_of = |branch: &Branch| {
            let is_its =
                |forecast: &mut Forecast| forecast.branch() == branch.id() && forecast.until_us() == until_us;
            let prepared = forecasts.extract_if(.., is_its).next();
            let forecast = prepared.map_or_else(|| branch.forecast(until_us), Forecast::into_tracks);
            BranchOverview { forecast, pins: None }
        };
        let now = overview_of(branch);
        let before = before.map(overview_of);
        let mut differences = Vec::new();
        if let Some((old_branch, old)) = self.before_branch().zip(before.as_ref()) {
            let end_us = old.forecast.end_us().min(now.forecast.end_us());
            let requests =
                pair_requests(&Side::of(old_branch, &old.forecast), &Side::of(branch, &now.forecast), end_us);
            differences = Comparison {
                before: &old.forecast,
                now: &now.forecast,
                end_us,
                requests,
                names: self.names(),
            }
            .differences();
        }
        self.record.pins.overview = Some(Overview { key, until_us, now, before, differences });
        self.add_pins_to_overview();
    }

    /// Finds the pins that the overview lacks. If that takes a long replay, this only begins it.
    pub(super) fn add_pins_to_overview(&mut self) {
        let Some(mut overview) = self.record.pins.overview.take() else { return };
        let mut reading = None;
        let now = Some((self.history.branch(), &mut overview.now));
        for (branch, part) in now.into_iter().chain(self.before_branch().zip(overview.before.as_mut())) {
            // An editor replays to the last command, and in a link this can be a day ahead.
            let is_in_reach = branch.is_edited() || horizon_us(branch) <= part.forecast.end_us() + PREVIEW_US;
            if !self.has_pins() {
                part.pins = Some(Vec::new());
            } else if part.pins.is_none() && is_in_reach && reading.is_none() {
                match self.try_reading_pins(branch) {
                    Attempt::Known => {
                        let editor = self.history.editor_of(branch).ok();
                        part.pins = editor.map(|editor| named(editor.pins(), self.names()));
                    }
                    Attempt::Unfinished(unfinished) => reading = Some(unfinished),
                    Attempt::TooLong => {}
                }
            }
        }
        self.record.pins.overview = Some(overview);
        self.record.pins.reading = reading;
    }

    /// Begins the forecasts that the overview of a changed history will need.
    pub(crate) fn forecasts_for(&self, history: &History) -> Vec<Forecast> {
        if !self.has_pins() {
            return Vec::new();
        }
        let before = self.before_in(history);
        let until_us = end_of_overview_us(history, before);
        let branches = before.into_iter().chain([history.branch()]);
        branches.map(|branch| Forecast::new(branch, until_us)).collect()
    }

    /// The branch whose lanes the user has unfolded above those of the present one.
    pub fn compared_branch(&self) -> Option<BranchId> {
        let other = self.history.get(self.record.pins.compared?)?.id();
        if other == self.history.branch().id() { None } else { Some(other) }
    }

    /// The branch that the lanes call Before.
    pub fn before_branch(&self) -> Option<&Branch> {
        self.before_in(&self.history)
    }

    fn before_in<'a>(&self, history: &'a History) -> Option<&'a Branch> {
        let compared = self.record.pins.compared.filter(|&id| id != history.branch().id());
        match compared.and_then(|id| history.get(id)) {
            None if self.has_pins() => history.before(),
            compared => compared,
        }
    }

    /// What differs between Before and Now, the most important first.
    pub fn differences(&self) -> &[String] {
        self.record.pins.overview.as_ref().map_or(&[], |overview| &overview.differences)
    }

    /// Whether the pins are missing because the last command is too far ahead, or because they are still being read.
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
        let source = self.lanes_of_run();
        Source { pins: self.pins_of_unfinished_edit().unwrap_or(source.pins), ..source }
    }

    /// The same without the effect of a held pin or of an unfinished edit.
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

/// Two runs are compared as far as the user has seen one of them, up to a whole second.
fn end_of_overview_us(history: &History, before: Option<&Branch>) -> u64 {
    let own_us = horizon_us(history.branch());
    let Some(before) = before else { return own_us };
    let seen_us = history.furthest_us().max(before.head().at_us);
    own_us.max(horizon_us(before)).max(seen_us).next_multiple_of(1_000_000)
}

/// How far the lanes look ahead.
fn horizon_us(branch: &Branch) -> u64 {
    branch.commands().next_back().map_or(0, |last| last.at_us + PREVIEW_US)
}
