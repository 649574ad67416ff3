//! Passes what has happened to the features that listen, and leads back to what has left the stage.
//!
//! Events come from the activity and its session ([`Event`]), from the dialogs ([`DialogEvent`]), and from links that have been
//! read ([`LinkOutcome`]). Their sources cannot call the listeners, so the events wait until the page takes them.

use recraft_i18n::t;

use crate::activity::Event;
use crate::browser;
use crate::features::lecture::origin::SlideUrl;
use crate::features::sharing::LinkOutcome;
use crate::msg::{Dialog, LessonsMsg};
use crate::page::places::DialogEvent;

use super::{App, sandbox};

impl App {
    /// Returns whether there were any. Frames leave their events for later, so call this before anything opens.
    pub fn hear_events(&mut self) -> bool {
        let mut has_heard = false;
        // A listener can cause more events: an earlier attempt comes back when its task begins.
        loop {
            let events = self.page.activities.take_events(&mut self.page.session);
            if events.is_empty() {
                break;
            }
            has_heard = true;
            for event in events {
                self.hear(event);
            }
        }
        // Until the run of an address is there, the stage has another one.
        if !self.page.awaits_run {
            self.page.places.follow_story(self.page.session.guide().is_story());
        }
        if has_heard {
            if self.counts() {
                self.course.report(&mut self.page, self.hand_in.works());
            }
            self.page.store_work();
        }
        if let Some(event) = self.page.places.take_event() {
            self.hear_dialog(event);
            has_heard = true;
        }
        has_heard
    }

    fn hear(&mut self, event: Event) {
        let page = &mut self.page;
        if event == Event::Opened {
            self.stage.begin_again();
            self.lanes.begin_again();
            self.start_logs.close(page);
            self.hands = Default::default();
            self.reader.begin_again(page);
            self.what_if.hear_opened(page);
            self.first_screen.hear_opened(page);
            self.rulebook.hear_opened(page);
            self.hear_opened_in_lecture();
        }
        if matches!(event, Event::Opened | Event::TaskBegun) {
            self.rules.follow_task(&mut self.page);
        }
        let counts = self.counts();
        let page = &mut self.page;
        if matches!(event, Event::BeatReached | Event::Changed) {
            // A name that disappears does not say that the pointer has left it.
            self.stage.pointed = None;
        }
        self.you.hear(event, page);
        if !counts {
            return;
        }
        let before =
            matches!(event, Event::Answered { .. } | Event::Solved).then(|| self.hand_in.works().to_vec());
        self.hand_in.hear(event, page);
        if let Some(quiz) = self.practice.hear(event, page, self.hand_in.works()) {
            self.hand_in.keep(quiz.clone());
        }
        if let Some(before) = before {
            self.note_new_work(&before);
        }
        if event == Event::Opened {
            self.hear_opened_as_homework();
        }
    }

    fn hear_dialog(&mut self, event: DialogEvent) {
        if matches!(
            event,
            DialogEvent::Opened(Dialog::Share | Dialog::Code | Dialog::Worksheet | Dialog::WhatIf)
        ) {
            self.page.finish_replays();
        }
        self.sharing.stop_recording(&mut self.page);
        self.what_if.hear_dialog(event, &mut self.page);
        self.reader.hear_dialog(event, &mut self.page);
        self.first_screen.hear_dialog(event, &mut self.page);
        let DialogEvent::Opened(dialog) = event else { return };
        if dialog.is_page() {
            self.page.enter_page();
            self.page.fetch_library();
        }
        match dialog {
            Dialog::Share | Dialog::Code | Dialog::Worksheet => self.sharing.begin(&mut self.page),
            Dialog::Course => {
                if self.page.embedded.is_none() {
                    sandbox::return_to_sandbox(false);
                }
                self.course.open_map(self.hand_in.works());
            }
            Dialog::Search => {
                self.page.fetch_library();
                self.english.fetch(&self.page);
            }
            Dialog::HandIn => self.open_hand_in(),
            Dialog::Marks => {
                self.page.fetch_library();
                self.marks.open(&self.page);
            }
            Dialog::Teach => self.teachers.open(&self.page),
            Dialog::Lecture => {
                self.page.fetch_library();
                self.lectures.open_dialog(&mut self.page);
            }
            Dialog::WhatIf => self.hear_experiment_in_lecture(),
            Dialog::Writing => {
                self.page.fetch_library();
                self.editor.open(&self.page);
            }
            _ => {}
        }
    }

    /// Takes the runs, the progress, the answers and the lectures that other tabs have stored. An open hand-in gets all of them.
    pub fn take_stored_work(&mut self) {
        self.page.read_lasting_runs();
        self.course.read_progress();
        self.hand_in.refresh();
        self.lectures.refresh(&mut self.page);
        self.practice.refresh(self.hand_in.works(), &self.page.library);
        if self.page.places.dialog == Some(Dialog::HandIn) {
            self.prepare_hand_in();
        }
    }

    /// Tells the user or the embedding page what has become of a link.
    pub fn hear_end_of_link(&mut self) {
        let of_log = self.reader.outcome.take().map(|read| match read {
            Ok(()) => LinkOutcome::Arrived,
            Err(why) => LinkOutcome::Unreadable(why),
        });
        let Some(outcome) = of_log.or_else(|| self.sharing.outcome.take()) else { return };
        self.page.awaits_run = false;
        let why = match &outcome {
            LinkOutcome::Arrived => None,
            LinkOutcome::Refused(why) | LinkOutcome::Unreadable(why) => Some(why.as_str()),
            LinkOutcome::GivenUp => Some(t!("You have stopped it.")),
        };
        if why.is_some_and(|why| self.refuse_item(why)) {
            return;
        }
        match (outcome, self.embedding.link.take()) {
            (outcome, Some(waits)) => self.answer_link(&waits, outcome),
            // The dialog says why.
            (LinkOutcome::Unreadable(_), None) if self.page.embedded.is_none() => {
                self.page.places.open(Some(Dialog::Trace));
            }
            (LinkOutcome::Refused(why) | LinkOutcome::Unreadable(why), None) => self.page.refuse(why),
            (LinkOutcome::Arrived | LinkOutcome::GivenUp, None) => {}
        }
    }

    /// Brings back the visit with this number.
    pub fn go_back(&mut self, number: u32) {
        let kept = self.page.activities.kept(number);
        if kept.is_some_and(|kept| kept.visit.activity.needs_library()) {
            self.carry_out_or_wait(LessonsMsg::GoBack(number));
        } else {
            self.page.go_back(number);
        }
    }

    pub fn go_to_own_run(&mut self) {
        if let Some(own) = self.page.activities.own_run() {
            self.go_back(own.visit.number);
        }
    }

    /// The browser's Back or Forward button has led to this entry of its history.
    pub fn go_to_entry(&mut self, entry: &str) {
        self.waits_for_library = None;
        if let Some(url) = SlideUrl::read(&browser::place()) {
            return self.return_to_slide(url, entry);
        }
        self.leave_lecture();
        if let Some(number) = self.page.visit_at(entry) {
            self.go_back(number);
        }
    }
}
