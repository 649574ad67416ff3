//! The runs that outlast their tab: those of the Sandbox that the user has changed.

use recraft_session::{Saved, Session};
use recraft_sim::codec_of_choice;

use super::stored::{read_run, text_of_run};
use super::{Activities, Activity, Kept, Visit};
use crate::keep::{self, RUN_CHARACTERS_MAX, RUNS_MAX, RunKey};

/// Whether the run of a visit outlasts the tab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lasting {
    /// It comes from a log, which can be private, or from a task, whose attempts are stored as homework.
    Never,
    /// It will as soon as the user changes it in the Sandbox.
    NotYet,
    Stored(RunKey),
}

codec_of_choice!(Lasting { 0 => Never, 1 => NotYet, 2 => Stored(key) });

impl Visit {
    pub const fn run_key(&self) -> Option<RunKey> {
        if let Lasting::Stored(key) = self.lasting { Some(key) } else { None }
    }

    /// Stores the run if it outlasts the tab, and has changed since the last time. Returns `false` if the browser refuses.
    fn store_run(&mut self, run: &Saved) -> bool {
        let is_sandbox = !run.is_guided()
            && matches!(
                self.activity,
                Activity::Free | Activity::Example | Activity::Library(_) | Activity::Written(_)
            );
        if self.lasting == Lasting::Never || !is_sandbox || !run.is_changed_by_user() {
            return true;
        }
        let mut text = text_of_run(run);
        if text.chars().count() > RUN_CHARACTERS_MAX / RUNS_MAX {
            text = text_of_run(&run.without_undo());
        }
        if self.run_key().is_some_and(|key| key.is_of(&text)) {
            return true;
        }
        let Some(key) = keep::store_run(&text, self.run_key()) else { return false };
        self.lasting = Lasting::Stored(key);
        true
    }
}

impl Activities {
    /// Lets the run on the stage go with the tab.
    pub const fn make_private(&mut self) {
        self.now.lasting = Lasting::Never;
    }

    /// Whether a run that the lab makes from what is on the stage must go with the tab.
    pub fn stage_is_private(&self, session: &Session) -> bool {
        let is_log = !self.now.activity.has_run() || self.lost_log(session).is_some();
        let is_homework = session.has_task() || self.now.activity.student().is_some();
        is_log || is_homework || self.now.lasting == Lasting::Never
    }

    /// Stores the runs that outlast the tab. Returns whether the browser has taken all of them.
    pub fn store_lasting_runs(&mut self, session: &Session) -> bool {
        let mut is_stored = true;
        for kept in &mut self.kept {
            is_stored &= kept.visit.store_run(&kept.run);
        }
        is_stored &= self.now.store_run(&session.save());
        is_stored
    }

    /// Lets the run on the stage be stored again if another tab has replaced or deleted it. Call this only when the user leaves the
    /// tab. Otherwise, two tabs whose runs do not fit together would push each other's run out without end.
    pub fn reclaim_run(&mut self) {
        if self.now.run_key().is_some_and(|key| !keep::run_keys().contains(&key)) {
            self.now.lasting = Lasting::NotYet;
        }
    }

    /// Takes the runs that other tabs and earlier visits have stored.
    pub fn read_lasting_runs(&mut self) {
        let own: Vec<RunKey> = self.visits_mut().filter_map(|visit| visit.run_key()).collect();
        let mut known = std::mem::take(&mut self.of_other_tabs);
        for key in keep::run_keys() {
            if own.contains(&key) {
                continue;
            }
            if let Some(index) = known.iter().position(|kept| kept.visit.run_key() == Some(key)) {
                self.of_other_tabs.push(known.swap_remove(index));
            } else if let Some(run) = key.text().and_then(|text| read_run(&text)) {
                self.visits += 1;
                let visit =
                    Visit { lasting: Lasting::Stored(key), ..Visit::new(self.visits, Activity::Free) };
                self.of_other_tabs.push(Kept { visit, has_work: true, run });
            }
        }
    }

    /// The runs of other tabs and earlier visits, the latest first.
    pub fn runs_of_other_tabs(&self) -> &[Kept] {
        &self.of_other_tabs
    }

    /// All runs that the user can go back to. Those of this tab come first.
    pub fn earlier_runs(&self) -> impl Iterator<Item = &Kept> {
        self.runs().chain(&self.of_other_tabs)
    }

    /// Makes a run of another tab one of this tab, if the visit with this number is one.
    pub(super) fn adopt(&mut self, number: u32) {
        if let Some(index) = self.of_other_tabs.iter().position(|kept| kept.visit.number == number) {
            self.kept.insert(0, self.of_other_tabs.remove(index));
        }
    }

    /// Deletes one of the earlier runs. Until the page is closed, [`Self::restore_deleted_run`] brings it back.
    pub fn delete_run(&mut self, number: u32) {
        self.adopt(number);
        let Some(index) = self.kept.iter().position(|kept| kept.visit.number == number) else { return };
        let mut kept = self.kept.remove(index);
        if let Some(key) = kept.visit.run_key() {
            key.forget();
            kept.visit.lasting = Lasting::NotYet;
        }
        self.deleted.push(kept);
    }

    pub const fn has_deleted_run(&self) -> bool {
        !self.deleted.is_empty()
    }

    pub fn restore_deleted_run(&mut self) {
        if let Some(kept) = self.deleted.pop() {
            self.kept.insert(0, kept);
        }
    }
}
