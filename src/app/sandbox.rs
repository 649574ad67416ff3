//! The ways into the Sandbox: with the user's own run, with the run of a lesson, or with a new one.

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_protocol::settings::Settings;
use recraft_scene::lanes::Detail;
use recraft_session::branches::protocol_changes;
use recraft_session::{Action, Preset, Travel};

use super::App;
use crate::activity::{Activity, Opening};
use crate::features::this_run::earlier;
use crate::keep;
use crate::msg::{Dialog, LanesMsg, Msg, RulebookMsg, RulesMsg, StageMsg, StartLogsMsg};

/// Whether a visit begins in the Sandbox, and not on the first screen.
pub fn returns_to_sandbox() -> bool {
    keep::BEGINS_IN_SANDBOX.get().is_some()
}

pub fn return_to_sandbox(returns: bool) {
    keep::BEGINS_IN_SANDBOX.set(if returns { Some("on") } else { None });
}

/// Whether a message needs a part of the page that the first screen does not have.
pub fn needs_sandbox(msg: &Msg) -> bool {
    match msg {
        Msg::Act(action) => !matches!(action, Action::OpenOwnRun | Action::Move(_) | Action::TogglePlay),
        Msg::Open(Some(dialog)) | Msg::OpenAt(dialog, _) => dialog.is_about_run(),
        Msg::Show(_)
        | Msg::Inspect(_)
        | Msg::ShowColumn(_)
        | Msg::ShowAt(..)
        | Msg::ShowSpeed
        | Msg::Details(_)
        | Msg::Present(_)
        | Msg::AddToLecture
        | Msg::Presentation(_)
        | Msg::Legend
        | Msg::OtherLayout
        | Msg::Rules(RulesMsg::Open(_))
        | Msg::Rulebook(RulebookMsg::See(..))
        | Msg::StartLogs(StartLogsMsg::Open | StartLogsMsg::OpenLink(_))
        | Msg::Stage(StageMsg::Terms | StageMsg::Winners | StageMsg::Safe) => true,
        _ => false,
    }
}

/// The same for the page of the rulebook, whose run can be shared.
pub fn leaves_rulebook(msg: &Msg) -> bool {
    match msg {
        Msg::Open(Some(Dialog::Share | Dialog::Code)) | Msg::OpenAt(Dialog::Share, _) => false,
        Msg::Lanes(LanesMsg::RandomFaults | LanesMsg::AddNote) => true,
        _ => needs_sandbox(msg),
    }
}

impl App {
    /// Whether the stage has the run that the tab Sandbox stands for. A run of the lab becomes the user's own when they change it.
    pub fn shows_own_run(&self) -> bool {
        let page = &self.page;
        if !page.is_sandbox() {
            return false;
        }
        if page.session.is_changed() {
            return true;
        }
        if matches!(page.activity(), Activity::Library(_)) || self.what_if.is_watching(page) {
            return false;
        }
        // What is left of a lesson or a log will do, as long as the user has no other run.
        let is_left_over = matches!(page.activity(), Activity::Example) || page.lost_log().is_some();
        !is_left_over || page.activities.sandbox_run().is_none()
    }

    /// The user has pressed Sandbox. This opens their own run, or a new one. The run of a lesson has pins that they never placed.
    pub fn enter_sandbox(&mut self) {
        self.prepare_sandbox();
        if self.shows_own_run() {
            return;
        }
        self.what_if.stay_closed();
        if let Some(kept) = self.page.activities.sandbox_run() {
            return self.go_back(kept.visit.number);
        }
        if self.page.is_first_screen() {
            self.leave_first_screen();
        } else {
            self.page.start(Preset::default(), None);
            self.page.let_time_run();
        }
        earlier::offer(&mut self.page);
    }

    /// Hands the run of a lesson to the Sandbox. Time goes on from the same moment.
    pub fn enter_sandbox_with_run(&mut self) {
        self.prepare_sandbox();
        self.page.take_run_to_sandbox();
        self.page.let_time_run();
    }

    fn prepare_sandbox(&mut self) {
        return_to_sandbox(true);
        self.waits_for_library = None;
        self.page.places.open(None);
    }

    /// Hands the run of a story to the Sandbox, paused at its first fault, so that this pin is in view.
    pub fn enter_sandbox_with_pins(&mut self) {
        return_to_sandbox(true);
        let fault_us = self.page.session.world().first_disturbed_us();
        self.page.take_run_to_sandbox();
        if let Some(fault_us) = fault_us {
            self.page.act(Action::Travel(Travel::To(fault_us)));
        }
        // On a phone, open lanes or the buttons of the board would leave little of the stage.
        if self.page.device.is_narrow() {
            self.page.choose_layout(false);
        } else {
            self.page.on.emit(Msg::Lanes(LanesMsg::Show(Detail::Nodes)));
        }
        self.page.places.focus("play");
    }

    /// The reader wants to change a node of a story, and to see what follows.
    pub fn play_in_sandbox(&mut self) {
        if self.is_in_puzzle() {
            return self.page.complain(t!("Finish the puzzle first. The Sandbox would show its mistake."));
        }
        self.enter_sandbox_with_run();
        self.page.session.leave_script();
        self.page.session.act(Action::SetAutoSpeed);
        self.page.let_time_run();
    }

    /// Starts a new run. It plays at once if the one before it was playing.
    pub fn start_run(&mut self, preset: Preset, seed: Option<u64>) {
        self.page.places.close_lineage();
        let was_playing = self.page.session.playback().is_playing();
        if seed.is_some() && self.page.session.origin.title.is_none() {
            // Only the seed changes, so the old seed brings the old run back.
            self.page.start_with(preset, seed, self.page.session.world().setup().chance);
        } else {
            self.page.start(preset, seed);
        }
        let mut kept = protocol_changes(&Settings::default(), self.page.session.world().settings());
        if let Some(code) = self.page.session.world().changed_rules() {
            kept.extend(
                code.rulebook()
                    .off
                    .iter()
                    .filter(|line| line.mistake().is_none())
                    .map(|line| t!("line {number} off", number = line.number())),
            );
        }
        if !kept.is_empty() {
            self.page.complain(t!(
                "The new run keeps your settings: {settings}.",
                settings = kept.join(signs().comma)
            ));
        }
        if was_playing {
            self.page.let_time_run();
        }
    }

    fn is_in_puzzle(&self) -> bool {
        self.page.session.lesson().is_some_and(|card| card.hides_mistake())
    }

    /// Goes on with the run of the first screen in the Sandbox.
    pub fn leave_first_screen(&mut self) {
        let is_paused = self.first_screen.is_paused_by_reader(&self.page.session);
        self.page.open(Opening::Sandbox);
        if !is_paused {
            self.page.let_time_run();
        }
        self.refresh();
    }
}
