//! Presents a lecture: opens each item through the feature that it belongs to, and leads from one item to the next.

use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_session::input::{Intent, LectureContext, SlideStep, Source, StepRange};
use recraft_session::link::Start;
use recraft_session::{Action, LessonStep};

use super::App;
use crate::activity::{Arrival, Opening};
use crate::browser;
use crate::features::lecture::adding::InFront;
use crate::features::lecture::presentation::{Entrance, LogsAnswer, Presentation, Shows, Trail};
use crate::features::lecture::sheet::{BACK, BAR, NEXT, SHEET};
use crate::features::lecture::target::{Opens, Target};
use crate::features::lessons::drawing::seed_of_game;
use crate::features::stage::questions::is_fresh_slide;
use crate::features::start_logs::ShownLogs;
use crate::msg::{Dialog, LessonsMsg, PresentationMsg, StartLogsMsg};
use crate::page::library::Loading;

impl App {
    pub fn is_lecturing(&self) -> bool {
        self.lectures.is_presented(&self.page)
    }

    /// Whether answers, solved tasks and progress are noted. A lecture shows answers, and must not spoil a student's homework.
    pub fn counts(&self) -> bool {
        self.page.activities.counts()
    }

    fn is_opening(&self) -> bool {
        let awaits_library = self.waits_for_library.is_some();
        self.page.awaits_run
            || awaits_library
            || self.sharing.is_coming()
            || self.page.activities.is_returning()
    }

    pub fn add_to_lecture(&mut self) {
        self.page.finish_replays();
        if self.lectures.shows(&self.page).is_some_and(Shows::hides_the_stage) {
            return self.lectures.say(t!("This slide is already in the lecture.").into(), &self.page);
        }
        // Until then, the stage has a run that the lecturer has not asked for.
        if self.is_opening() {
            return self
                .lectures
                .say(t!("The page is still loading. Add this slide when you see it.").into(), &self.page);
        }
        let in_front = if self.page.places.dialog == Some(Dialog::WhatIf) {
            Some(InFront::Experiment { title: self.what_if.title(), link: self.what_if.link() })
        } else {
            match self.start_logs.link(&self.page) {
                Ok(logs) => logs.map(InFront::Logs),
                Err(why) => return self.lectures.say(why.into(), &self.page),
            }
        };
        self.lectures.add(in_front, &mut self.page);
    }

    pub fn update_presentation(&mut self, msg: PresentationMsg) {
        match msg {
            PresentationMsg::Linked(text) => self.present_linked(text),
            PresentationMsg::At(index) => self.open_item(index, Entrance::Beginning),
        }
    }

    /// Does nothing if the lecture has no item at this index.
    pub fn open_item(&mut self, index: usize, entrance: Entrance) {
        if index >= self.lectures.items().len() {
            return;
        }
        self.clear_stage();
        let shows = Shows::Opening(entrance);
        if let Some(slide) = self.lectures.slide_entry(index, &shows) {
            self.page.enter_slide(slide);
        }
        // The first screen and the log of another cluster have pages of their own, without a presenter view.
        if !self.page.has_run() || self.page.is_first_screen() {
            self.page.start(Default::default(), None);
            self.hear_events();
        }
        let trail = self
            .lectures
            .presentation
            .take()
            .map_or_else(|| Trail::new(&self.page), |presentation| presentation.trail);
        self.lectures.presentation = Some(Presentation { index, shows, answer: LogsAnswer::Hidden, trail });
        self.lectures.scrolls_to = Some(entrance);
        self.page.places.presenting = true;
        self.page.places.presenter_panel = None;
        self.course.ending = None;
        // Later items must not need the network.
        self.page.fetch_library();
        match self.lectures.target() {
            None => self.show_in_lecture(Shows::Text),
            Some(Err(why)) => self.show_in_lecture(Shows::Refused(why)),
            Some(Ok(target)) => {
                self.lectures.store_position(&mut self.page);
                if target.needs_library() && self.page.library.loading() != Loading::Done {
                    self.carry_out_or_wait(LessonsMsg::OpenLectureItem);
                } else {
                    self.open_target();
                }
            }
        }
    }

    /// Stops and closes everything that belongs to the item before.
    pub fn clear_stage(&mut self) {
        self.waits_for_library = None;
        self.sharing.forget_coming();
        self.page.activities.stop_returning();
        self.page.awaits_run = false;
        self.page.activities.await_arrival(Arrival::default());
        self.page.session.pause();
        self.page.notice = None;
        self.page.places.open(None);
        self.start_logs.close(&mut self.page);
    }

    /// Opens the URL of the item. [`Self::hear_opened_in_lecture`] goes on when it has arrived.
    pub fn open_target(&mut self) {
        let (Some(entrance), Some(Ok(target))) = (self.entrance(), self.lectures.target()) else { return };
        if let Some(why) = target.problem(&self.page.library) {
            return self.show_in_lecture(Shows::Refused(why));
        }
        let Target { opens, start } = target;
        let page = &mut self.page;
        let visit = page.activities.now().number;
        page.places.logs = None;
        page.activities.await_arrival(Arrival::of(&start));
        match opens {
            Opens::Link(fragment) => return self.sharing.open_link(page, &fragment),
            Opens::Logs(logs) => {
                match self.start_logs.show_link(&logs, page) {
                    Ok(ShownLogs::AsRun) => {}
                    Ok(ShownLogs::AsQuestion) => {
                        self.start_logs.update(StartLogsMsg::Answer(entrance == Entrance::End), page);
                        self.show_in_lecture(Shows::ImpossibleLogs);
                    }
                    Err(why) => self.show_in_lecture(Shows::Refused(why)),
                }
                return;
            }
            Opens::Named(name) if let Some(entry) = page.library.experiment(&name) => {
                return page.open_experiment(&entry);
            }
            Opens::Named(name) if page.open_library(&name) => {}
            Opens::Named(name) | Opens::Lesson(name) => self.open_lesson_afresh(&name, &start),
            Opens::Question(link) => self.practice.ask(Some(&link), page, self.hand_in.works()),
            Opens::Preset => page.start_from_url(&start),
        }
        if self.page.activities.now().number == visit {
            let why = self.page.notice.take().unwrap_or_default();
            self.show_in_lecture(Shows::Refused(why.to_string()));
        }
    }

    /// A lecture is the same for everyone, wherever this reader has stopped in the lesson before.
    fn open_lesson_afresh(&mut self, name: &str, start: &Start) {
        let Some(entry) = self.page.library.lesson(name) else { return };
        let seed =
            start.seed.unwrap_or_else(|| seed_of_game(&entry, std::iter::repeat_with(browser::fresh_seed)));
        self.page.open(Opening::of_course(&entry, start.edition.unwrap_or(Edition::LATEST), seed, 0));
    }

    /// `None` unless an item is on its way.
    fn entrance(&self) -> Option<Entrance> {
        if let Shows::Opening(entrance) = self.lectures.presentation.as_ref()?.shows {
            Some(entrance)
        } else {
            None
        }
    }

    /// Returns whether an item was on its way. Then the lecture says why it cannot open.
    pub fn refuse_item(&mut self, why: &str) -> bool {
        if self.entrance().is_none() {
            return false;
        }
        self.page.notice = None;
        self.show_in_lecture(Shows::Refused(why.into()));
        true
    }

    fn show_in_lecture(&mut self, shows: Shows) {
        let has_sheet = matches!(shows, Shows::Text | Shows::Refused(_));
        if shows != Shows::Stage {
            // It was meant for the URL, which has not opened an activity.
            self.page.activities.await_arrival(Arrival::default());
        }
        self.lectures.show(shows, &mut self.page);
        // Who walks with the buttons keeps the focus on them. Screen readers read a text when it gets the focus.
        match browser::focused_id() {
            Some(id) if id == NEXT || id == BACK => self.page.places.focus(id),
            _ => self.page.places.focus(if has_sheet { SHEET } else { BAR }),
        }
    }

    /// Another activity is on the stage.
    pub fn hear_opened_in_lecture(&mut self) {
        let entrance = self.entrance();
        let is_presented = self.is_lecturing();
        let visit = self.page.activities.now().number;
        let Some(presentation) = &mut self.lectures.presentation else { return };
        if entrance.is_none() && visit == presentation.trail.visit {
            // It has come back after a reload.
            if let LogsAnswer::Step(step) = presentation.answer {
                self.show_slide(step);
            }
            return self.resume_lecture();
        }
        let is_own_work = visit <= presentation.trail.before && self.page.activities.counts();
        if entrance.is_none() && (!is_presented || is_own_work || !self.page.has_run()) {
            return self.lectures.end(&mut self.page);
        }
        self.page.note_lecture_visit(visit);
        presentation.trail.visit = visit;
        presentation.trail.began_us = self.page.session.world().now_us();
        match entrance {
            Some(Entrance::Beginning | Entrance::End) => {
                presentation.trail.note_item(presentation.index);
                self.apply_options();
            }
            // The list of earlier runs can lead to the visit of any item.
            None if let Some(index) = presentation.trail.index_of(visit) => presentation.index = index,
            None | Some(Entrance::History) => presentation.trail.note_detour(presentation.index),
        }
        self.show_in_lecture(Shows::Stage);
        if entrance == Some(Entrance::End) {
            self.go_to_last_step();
        }
    }

    fn apply_options(&mut self) {
        let Some(Ok(Target { start, .. })) = self.lectures.target() else { return };
        if start.logs.is_some() {
            self.page.places.logs = start.logs;
        }
        if let Some(speed) = start.speed {
            self.page.act(Action::SetSpeed(speed));
        }
        if start.play {
            self.input(Intent::Play, Source::Button);
        }
    }

    /// An experiment has opened. If an item waits for it, the room sees only its chart.
    pub fn hear_experiment_in_lecture(&mut self) {
        if self.entrance().is_some() {
            self.page.places.open(None);
            self.show_in_lecture(Shows::Chart);
        }
    }

    /// The presenter view has ended. The lecture waits for it, until the user opens something else.
    pub fn interrupt_lecture(&mut self) {
        let Some(presentation) = &self.lectures.presentation else { return };
        if presentation.shows != Shows::Stage {
            self.clear_stage();
            self.lectures.show(Shows::Interrupted, &mut self.page);
        }
    }

    /// Keeps the answer that the room sees at typed logs, for a reload.
    pub fn note_answer_at_logs(&mut self) {
        let answer = match self.lectures.shows(&self.page) {
            Some(Shows::Stage) if !self.is_opening() => {
                self.slide_step().map_or(LogsAnswer::Hidden, LogsAnswer::Step)
            }
            Some(Shows::ImpossibleLogs) if self.start_logs.question() == Some(true) => {
                LogsAnswer::WhyImpossible
            }
            Some(Shows::ImpossibleLogs) if !self.is_opening() => LogsAnswer::Hidden,
            _ => return,
        };
        if let Some(presentation) = &mut self.lectures.presentation
            && presentation.answer != answer
        {
            presentation.answer = answer;
            self.lectures.store_position(&mut self.page);
        }
    }

    /// The presenter view is back.
    pub fn resume_lecture(&mut self) {
        if self.is_lecturing() {
            self.page.fetch_library();
            self.page.places.focus(BAR);
        }
    }

    /// Opens the item again if what it showed is gone, as soon as the room would see that.
    pub fn reopen_interrupted_item(&mut self) {
        let Some(presentation) = &self.lectures.presentation else { return };
        // The lecturer can edit logs that cannot exist, and then cancel.
        let has_lost_logs = presentation.shows == Shows::ImpossibleLogs && self.start_logs.draft().is_none();
        let is_seen =
            self.page.places.presenting && self.page.places.dialog.is_none() && !self.page.awaits_run;
        if is_seen && (presentation.shows == Shows::Interrupted || has_lost_logs) {
            let was_explained = presentation.answer == LogsAnswer::WhyImpossible;
            self.open_item(
                presentation.index,
                if was_explained { Entrance::End } else { Entrance::Beginning },
            );
            self.hear_events();
        }
    }

    /// The history of a slide is on its way, and will take its place.
    pub fn await_history_in_lecture(&mut self) {
        if self.is_lecturing() {
            self.show_in_lecture(Shows::Opening(Entrance::History));
        }
    }

    /// `None` unless a lecture is presented.
    pub fn lecture_context(&self) -> Option<LectureContext> {
        if !self.is_lecturing() {
            return None;
        }
        let presentation = self.lectures.presentation.as_ref()?;
        let session = &self.page.session;
        let has_played =
            session.playback().is_moving() || session.world().now_us() > presentation.trail.began_us;
        let mut context = LectureContext {
            range: StepRange::ALL,
            step: None,
            is_on_side_road: false,
            has_played,
            overflow: browser::overflow(SHEET),
        };
        if let Some(Ok(Target { start, .. })) = self.lectures.target()
            && !presentation.is_on_detour()
        {
            context.range.first = start.step.unwrap_or(context.range.first);
            context.range.last = start.last.unwrap_or(context.range.last);
        }
        if let Some(card) = session.lesson()
            && !card.lesson.script.beats.is_empty()
        {
            context.range.last = context.range.last.min(card.lesson.script.beats.len());
            context.step = Some(card.place + 1);
            context.is_on_side_road = card.fork.is_some();
        }
        Some(context)
    }

    fn go_to_last_step(&mut self) {
        let Some(LectureContext { range, step, .. }) = self.lecture_context() else { return };
        if step.is_some() {
            self.page.act(Action::Lesson(LessonStep::To(range.last.max(range.first) - 1)));
        } else if is_fresh_slide(&self.page) {
            let last =
                [SlideStep::Safe, SlideStep::Winners].into_iter().find(|step| *step as usize <= range.last);
            self.show_slide(last.unwrap_or(SlideStep::Question));
        }
    }

    pub fn open_next_item(&mut self) {
        let Some(presentation) = &self.lectures.presentation else { return };
        let index = presentation.index;
        // A link in a caption has led away from the middle of an item.
        if presentation.is_on_detour()
            && let Some(kept) = self.page.activities.came_from()
        {
            return self.go_back(kept.visit.number);
        }
        if index + 1 == self.lectures.items().len() {
            return self.lectures.say(t!("This is the end of the lecture.").into(), &self.page);
        }
        self.open_item(index + 1, Entrance::Beginning);
    }

    /// Opens the item before this one. After a detour, or if its run has played, this item opens again first.
    pub fn open_previous_item(&mut self) {
        let Some(presentation) = &self.lectures.presentation else { return };
        let index = presentation.index;
        if presentation.shows == Shows::Stage {
            if presentation.is_on_detour() {
                return self.open_item(index, Entrance::End);
            }
            let has_played = self.lecture_context().is_some_and(|context| context.has_played);
            // A run that plays by itself would never let the lecturer pass.
            let plays_by_itself = matches!(self.lectures.target(), Some(Ok(target)) if target.start.play);
            if self.page.is_sandbox() && has_played && !plays_by_itself {
                return self.open_item(index, Entrance::Beginning);
            }
        }
        if let Some(before) = index.checked_sub(1) {
            self.open_item(before, Entrance::End);
        }
    }
}
