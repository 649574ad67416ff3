//! What the page does when another activity comes onto the stage: the keyboard focus, the dialog, and what it says. The
//! activity itself is in [`crate::activity`].

use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::t;
use recraft_lesson::Layout;
use recraft_protocol::edition::Edition;
use recraft_scenario::library::Entry;
use recraft_scenario::with_edition;
use recraft_session::link::{Start, chance_of_new_runs};
use recraft_session::{Preset, RulebookPage};
use recraft_sim::chance::Chance;
use recraft_worker::PlayedScenario;

use super::Page;
use super::library::{named_scenarios, scenario};
use super::narrator::Narrator;
use crate::activity::{Activity, Asker, Opened, Opening, Returned, Shelves, StartAt, Written};
use crate::browser;
use crate::msg::{EditorMsg, Msg, SharingMsg, WhatIfMsg};
use crate::ui::notice::HOME;

/// The button of a lesson that goes on.
pub const FORWARD: &str = "lesson-next";

/// The notice when a lesson ends while the user's own run is kept.
pub fn lesson_closed() -> &'static str {
    t!("You closed the lesson. Its run stays here. Your own run is kept as you left it.")
}

/// The notice after a reload. People who open a URL again can expect a new run.
pub fn run_is_back() -> &'static str {
    t!("Your own run is back, as you left it. It is paused.")
}

fn earlier_edition_passes(edition: Edition) -> String {
    t!(
        "This scenario passes in edition {edition} of the protocol. If it was written for that edition, add the line “edition {edition}”.",
        edition
    )
}

impl Page {
    /// Opens another activity. If it cannot begin, the page says why.
    pub fn open(&mut self, opening: Opening) {
        let Opened { renews, problem } = match self.activities.open(opening, &mut self.session) {
            Ok(opened) => opened,
            Err(why) => return self.refuse(why),
        };
        let was_in_dialog = self.places.dialog.is_some();
        self.begin_again();
        self.enter_address(renews);
        // The controls for these are in the menu and in the views, and the user may want to press them again.
        if self.is_chart_figure() || !matches!(self.activity(), Activity::Free | Activity::Example) {
            self.places.open(None);
        }
        let is_page = self.embedded.is_none();
        match self.activity() {
            Activity::Course(_) | Activity::Practice(_) => self.focus_forward(),
            // An embedded lab must not take the keyboard focus from the page around it.
            Activity::Log(_) if is_page => self.focus_forward(),
            Activity::Library(_) | Activity::Rulebook(_) if is_page && self.session.has_lesson() => {
                self.focus_forward();
            }
            Activity::Written(_) if is_page && was_in_dialog && self.session.has_lesson() => {
                self.focus_forward();
            }
            _ => {}
        }
        if let Some(problem) = problem.or(self.address_problem.take()) {
            self.complain(problem);
        }
    }

    /// Goes on with the run of a lesson or task in the Sandbox. The browser's Back button leads to the lesson again.
    pub fn take_run_to_sandbox(&mut self) {
        let layout = self.layout();
        let has_own_run = self.activities.own_run().is_some();
        self.open(Opening::Sandbox);
        self.choose_layout(layout != Layout::Ring);
        if has_own_run {
            self.offer_own_run();
        }
    }

    /// Starts a new run. `None` means a random seed.
    pub fn start(&mut self, preset: Preset, seed: Option<u64>) {
        self.start_with(preset, seed, chance_of_new_runs(self.embedded.is_some()));
    }

    /// Starts the preset that a URL names.
    pub fn start_from_url(&mut self, start: &Start) {
        self.start_with(start.preset, start.seed, start.chance_of_run(self.embedded.is_some()));
    }

    pub fn start_with(&mut self, preset: Preset, seed: Option<u64>, chance: Chance) {
        self.open(Opening::Preset { preset, seed: seed.unwrap_or_else(browser::fresh_seed), chance });
    }

    /// Opens a scenario of the library at its beginning. Returns whether there is one with this name.
    pub fn open_library(&mut self, name: &str) -> bool {
        self.open_library_in(name, None)
    }

    /// The same in an edition of the protocol. Without one, it is the latest.
    pub fn open_library_in(&mut self, name: &str, edition: Option<Edition>) -> bool {
        let Some(entry) = scenario(name) else { return false };
        self.open(Opening::Library(entry.as_played(edition.unwrap_or_default(), 0)));
        true
    }

    /// Opens the page of the rulebook. The run of a line needs the library.
    pub fn open_rulebook(&mut self, shown: RulebookPage) {
        self.open(Opening::Rulebook(shown, shown.file().and_then(|name| scenario(&name))));
        // A narrow page shows the list without this run.
        if shown.run().is_none() && !self.device.is_narrow() {
            self.let_time_run();
        }
        self.fetch_library();
    }

    /// Opens the chart of a ready experiment. The run on the stage stays.
    pub fn open_experiment(&mut self, entry: &Entry) {
        self.on.emit(Msg::WhatIf(WhatIfMsg::Open(entry.source().into())));
        self.awaits_run = false;
        self.refused = None;
    }

    /// Opens a scenario with everything that its author has written.
    pub fn open_scenario(&mut self, mut played: PlayedScenario, asker: Asker, start: StartAt) {
        if played.is_experiment {
            self.on.emit(Msg::WhatIf(WhatIfMsg::Open(played.text.clone())));
            // On the whole page, the run on the stage stays. An embedded lab has none yet, and shows the first run.
            if self.embedded.is_none() {
                self.awaits_run = false;
                return;
            }
            played.failings.clear();
        }
        let flaws = played.failings.clone();
        self.open(Opening::Written(Box::new(Written { played, asker }), start));
        self.say_failure();
        self.flaws = flaws;
    }

    /// Says so if the scenario on the stage does not go as it expects. Its captions may be untrue.
    fn say_failure(&mut self) {
        let Activity::Written(written) = self.activity() else { return };
        let PlayedScenario { failings, passes_in, .. } = &written.played;
        let Some(first) = failings.first() else { return };
        if self.embedded.is_some() {
            return;
        }
        let failure = t!(
            "The run did not go as the lesson expects. Line {line}: {what}.",
            line = first.line,
            what = first.what
        );
        let text = match *passes_in {
            // An unexpected violation has no line.
            Some(edition) if failings.len() == 1 => earlier_edition_passes(edition),
            Some(edition) => two_sentences(failure, earlier_edition_passes(edition)),
            None => failure,
        };
        self.complain(text);
    }

    /// The button for the notice about a scenario that passes only in an earlier edition: that edition, and what the press does.
    pub fn offer_of_edition(&self, notice: &str) -> Option<(Edition, Msg)> {
        let Activity::Written(written) = self.activity() else { return None };
        let edition = written.played.passes_in?;
        if !notice.ends_with(&earlier_edition_passes(edition)) {
            return None;
        }
        let text = written.played.text.clone();
        if written.asker == Asker::Author {
            return Some((edition, Msg::Editor(EditorMsg::PlayIn { text, edition })));
        }
        let text = with_edition(&text, edition);
        Some((edition, Msg::Sharing(SharingMsg::OpenText { text, plays: false })))
    }

    /// Adds the captions of this lesson or scenario to the run of a link.
    pub fn recognise(&mut self, entry: &Entry) {
        // The link to a moment of a scenario says more than its name.
        if self.activities.recognise(entry, &mut self.session) && entry.part().is_some() {
            self.rename_address();
        }
    }

    /// If the run on the stage breaks a rule that the reader has written for a task: the number of that task's visit.
    pub fn task_behind_counterexample(&self) -> Option<u32> {
        let task = self.activities.came_from()?;
        if self.session.origin.attempted_rule.is_some() { Some(task.visit.number) } else { None }
    }

    /// Brings the visit with this number back.
    pub fn go_back(&mut self, number: u32) {
        let shelves = Shelves {
            course: self.library.lessons(),
            library: &named_scenarios(),
            templates: self.library.templates(),
        };
        self.activities.go_back(number, shelves, &self.session);
        self.come_back();
    }

    /// Continues to bring a visit back. Returns whether it has arrived.
    pub fn come_back(&mut self) -> bool {
        let closes_log = !self.has_run();
        let starts = self.awaits_run;
        match self.activities.go_on(&mut self.session) {
            None => return false,
            Some(Returned::Partly(share)) => {
                self.complain(t!(
                    "Playing your run up to where you left it: {share} %. Close this message to stop.",
                    share
                ));
                self.frames.request();
                return false;
            }
            Some(Returned::Whole) => {}
        }
        self.begin_again();
        self.enter_address(false);
        let says = if !self.is_sandbox() || self.lost_log().is_some() {
            None
        } else if closes_log {
            Some(t!("The log is closed. The run is as you left it."))
        } else {
            Some(run_is_back())
        };
        if let Some(text) = says {
            if !starts {
                self.narrator = Narrator::saying(self.session.world().last_seq(), text);
            } else if self.activities.has_work(&self.session) {
                self.complain(text);
            }
        }
        // Once the user has changed the run, it is no longer the scenario's.
        if self.session.text().is_some() {
            self.say_failure();
        }
        if let Some(problem) = self.address_problem.take() {
            self.complain(problem);
        }
        self.places.open(None);
        if !starts || self.session.has_lesson() {
            self.focus_forward();
        }
        true
    }

    /// The user does not want to wait for the visit that is coming back.
    pub fn stop_returning(&mut self) {
        if self.activities.is_returning() {
            self.activities.stop_returning();
            self.awaits_run = false;
            self.enter_address(false);
        }
    }

    fn focus_forward(&mut self) {
        self.places.focus(if self.session.has_lesson() { FORWARD } else { "play" });
    }

    fn begin_again(&mut self) {
        // The layout in the address is for what the address opens, and that of a figure is for all its runs.
        let is_free = matches!(self.activity(), Activity::Free | Activity::Example);
        if self.embedded.is_none() && !self.awaits_run && !is_free {
            self.places.logs = None;
        }
        if self.is_first_screen() || self.is_rulebook() {
            self.places.presenting = false;
        }
        (self.has_opened, self.awaits_run) = (true, false);
        (self.notice, self.refused) = (None, None);
        self.flaws.clear();
        // A task is read out when it opens.
        let heard = self.session.world().last_seq();
        self.narrator = self.session.task().map_or_default(|task| Narrator::saying(heard, task.text));
        self.frames.request();
    }

    /// After a lesson, says where the user's own run is.
    pub(super) fn offer_own_run(&mut self) {
        if self.activities.own_run().is_some() {
            self.complain(lesson_closed());
            self.places.focus(HOME);
        } else {
            self.places.focus("play");
        }
    }
}
