//! What the lanes need beyond the played part: the pins, the forecast, and the run before the latest edit.
//!
//! All this takes replays. So it is made again when the commands change, and not while time passes.

use recraft_explain::difference::Comparison;
use recraft_history::edit::PREVIEW_US;
use recraft_history::{Branch, BranchId, Forecast, History};
use recraft_scene::lanes::NamedPin;
use recraft_sim::tracks::Tracks;

use super::Pins;
use super::pairs::{Side, pair_requests};
use super::reading::Attempt;
use super::words::named;

pub(super) struct Overview {
    key: Key,
    until_us: u64,
    pub(super) now: BranchOverview,
    pub(super) before: Option<BranchOverview>,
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

pub(super) struct BranchOverview {
    pub(super) forecast: Tracks,
    /// `None` while the last command is further ahead than a forecast reaches, and while the pins are being read.
    pub(super) pins: Option<Vec<NamedPin>>,
}

impl Pins {
    /// What differs between Before and Now, the most important first.
    pub fn differences(&self) -> &[String] {
        self.overview.as_ref().map_or(&[], |overview| &overview.differences)
    }

    /// Whether the pins are missing because the last command is too far ahead, or because they are still being read.
    pub fn are_awaited(&self) -> bool {
        self.overview.as_ref().is_some_and(|overview| overview.now.pins.is_none())
    }

    /// Begins the forecasts that the overview of a changed history will need.
    pub(crate) fn forecasts_for(&self, history: &History, has_pins: bool) -> Vec<Forecast> {
        if !has_pins {
            return Vec::new();
        }
        let before = self.before_in(history, has_pins);
        let until_us = end_of_overview_us(history, before);
        let branches = before.into_iter().chain([history.branch()]);
        branches.map(|branch| Forecast::new(branch, until_us)).collect()
    }

    /// The branch of this history that the lanes call Before.
    pub(super) fn before_in<'a>(&self, history: &'a History, has_pins: bool) -> Option<&'a Branch> {
        let compared = self.compared.filter(|&id| id != history.branch().id());
        match compared.and_then(|id| history.get(id)) {
            None if has_pins => history.before(),
            compared => compared,
        }
    }
}

/// Brings the overview up to date with the history.
pub(crate) struct OverviewUpdate<'a> {
    pub(super) pins: &'a mut Pins,
    pub(super) history: &'a History,
    pub(super) has_pins: bool,
    /// Whether time is passing.
    pub(super) is_moving: bool,
}

impl<'a> OverviewUpdate<'a> {
    fn before_branch(&self) -> Option<&'a Branch> {
        self.pins.before_in(self.history, self.has_pins)
    }

    fn key(&self) -> Key {
        let branch = self.history.branch();
        Key {
            branch: branch.id(),
            commands: branch.commands().count(),
            before: self.before_branch().map(Branch::id),
            has_pins: self.has_pins,
        }
    }

    pub(super) fn is_current(&self) -> bool {
        self.pins.overview.as_ref().is_some_and(|known| known.key == self.key())
    }

    pub(crate) fn refresh(&mut self) {
        self.refresh_with(Vec::new());
    }

    /// `forecasts` must be complete, and of the present history.
    pub(crate) fn refresh_with(&mut self, mut forecasts: Vec<Forecast>) {
        let branch = self.history.branch();
        let before = self.before_branch();
        let key = self.key();
        let until_us = if key.has_pins { end_of_overview_us(self.history, before) } else { 0 };
        if let Some(known) = &self.pins.overview {
            let must_look_for_pins = known.now.pins.is_none()
                && !self.pins.are_being_read()
                && branch.head().at_us >= known.now.forecast.end_us();
            let can_compare_more =
                known.before.as_ref().is_some_and(|before| before.forecast.end_us() >= known.until_us);
            // A sentence that changed while the run plays could not be read.
            let must_compare_more = can_compare_more && until_us > known.until_us && !self.is_moving;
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
                names: self.history.world().names(),
            }
            .differences();
        }
        self.pins.overview = Some(Overview { key, until_us, now, before, differences });
        self.add_pins();
    }

    /// Finds the pins that the overview lacks. If that takes a long replay, this only begins it.
    pub(super) fn add_pins(&mut self) {
        let Some(mut overview) = self.pins.overview.take() else { return };
        let mut reading = None;
        let now = Some((self.history.branch(), &mut overview.now));
        for (branch, part) in now.into_iter().chain(self.before_branch().zip(overview.before.as_mut())) {
            // An editor replays to the last command, and in a link this can be a day ahead.
            let is_in_reach = branch.is_edited() || horizon_us(branch) <= part.forecast.end_us() + PREVIEW_US;
            if !self.has_pins {
                part.pins = Some(Vec::new());
            } else if part.pins.is_none() && is_in_reach && reading.is_none() {
                match Attempt::of(branch, self.history) {
                    Attempt::Known => {
                        let editor = self.history.editor_of(branch).ok();
                        part.pins = editor.map(|editor| named(editor.pins(), self.history.world().names()));
                    }
                    Attempt::Unfinished(unfinished) => reading = Some(unfinished),
                    Attempt::TooLong => {}
                }
            }
        }
        self.pins.overview = Some(overview);
        self.pins.reading = reading;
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
