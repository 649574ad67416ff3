//! Connects [`recraft_session::input`] to the page: fills its context, and carries out its effects. Nothing here decides what a press means.

use recraft_session::input::{
    Cover, Destination, Effect, InputContext, Intent, REACTION_MS, SlideStep, Source, resolve,
};
use recraft_session::{Action, LessonCard, LessonStep, MoveStep, ReaderState, question_counts};

use super::App;
use crate::activity::Activity;
use crate::browser::{self, Timeout};
use crate::features::examples::is_famous;
use crate::features::lecture::presentation::Shows;
use crate::features::lecture::sheet::SHEET;
use crate::features::presenter::bar::BAR;
use crate::features::stage::questions::{Answers, is_fresh_slide};
use crate::features::this_run::earlier;
use crate::msg::{Dialog, LessonsMsg, StartLogsMsg};
use crate::page::opening::FORWARD;

/// When the card of the lesson last changed, in real milliseconds.
pub struct CardChanges {
    beat_ms: f64,
    /// The last change that came by itself, because the run reached a beat. The step onto a challenge counts, too, because one
    /// press too many would play its solution.
    arrival_ms: f64,
    arrival_mark: Option<Timeout>,
}

impl CardChanges {
    pub const NONE: Self =
        Self { beat_ms: f64::NEG_INFINITY, arrival_ms: f64::NEG_INFINITY, arrival_mark: None };

    pub fn note(&mut self, before: &LessonCard, now: &LessonCard, state: ReaderState) {
        if now.place == before.place {
            return;
        }
        self.beat_ms = browser::now_ms();
        let begins_challenge = now.place > before.place && matches!(state, ReaderState::Challenge { .. });
        if begins_challenge || (before.moving && !now.moving) {
            self.arrival_ms = self.beat_ms;
            self.arrival_mark = Some(browser::mark_arrival(REACTION_MS as u32));
        }
    }
}

impl App {
    /// Handles a press of the reader, or a request of the embedding page.
    pub fn input(&mut self, intent: Intent, source: Source) {
        if matches!(intent, Intent::Move(MoveStep::Press(_))) {
            self.page.pressed_ms = Some(browser::now_ms());
        }
        self.update_grading(source);
        let effect = resolve(intent, source, &self.input_context());
        // The panel of a selected item would take room from the next picture.
        if effect.leaves_caption() && self.hides_timeline() {
            self.page.session.act(Action::Select(None));
        }
        self.perform(effect);
    }

    /// Handles a press that stands for several actions. One Undo takes all its commands back.
    pub fn input_all(&mut self, actions: Vec<Action>) {
        let command_of =
            |action: &Action| if let Action::Do(command) = action { Some(command.clone()) } else { None };
        let commands: Option<Vec<_>> = actions.iter().map(command_of).collect();
        match commands {
            Some(commands) if commands.len() > 1 => {
                self.input(Action::DoAll(commands).into(), Source::Button);
            }
            _ => {
                for action in actions {
                    self.input(action.into(), Source::Button);
                }
            }
        }
    }

    pub fn input_context(&self) -> InputContext {
        let now_ms = browser::now_ms();
        let slide = self.slide_step();
        InputContext {
            is_practice: self.page.activity().question().is_some(),
            after: self.destination(),
            cover: self.cover(),
            is_presenting: self.page.places.presenting,
            has_deleted_run: earlier::offers_undo(&self.page),
            is_bar_focused: browser::has_focused_button(BAR),
            slide,
            has_history: slide == Some(SlideStep::Safe) && self.start_logs.history(&self.page).is_ok(),
            lecture: self.lecture_context(),
            since_arrival_ms: now_ms - self.card_changes.arrival_ms,
            since_beat_ms: now_ms - self.card_changes.beat_ms,
            ..InputContext::of(&self.page.session)
        }
    }

    fn cover(&self) -> Option<Cover> {
        if self.lectures.is_blank(&self.page) {
            return Some(Cover::Blank);
        }
        if self.page.places.dialog.is_some() || self.start_logs.is_editing() {
            return Some(Cover::Dialog);
        }
        let shows = self.lectures.shows(&self.page);
        if let Some(is_explained) = self.start_logs.question() {
            return Some(Cover::ImpossibleLogs {
                is_explained,
                is_item: shows == Some(&Shows::ImpossibleLogs),
            });
        }
        match shows? {
            Shows::Stage => None,
            Shows::Opening(_) | Shows::Interrupted => Some(Cover::Loading),
            Shows::Text | Shows::Chart | Shows::ImpossibleLogs | Shows::Refused(_) => Some(Cover::Sheet),
        }
    }

    /// What follows the lesson or the task. A teacher's own one belongs to another course than ours, so it does not lead to the map.
    fn destination(&self) -> Option<Destination> {
        let page = &self.page;
        let is_figure = page.embedded.is_some();
        if page.session.has_task() && (is_figure || page.activity().name_in_course().is_none()) {
            return None;
        }
        if let Some(shown) = page.activity().rulebook() {
            return shown.next().map(Destination::Rulebook);
        }
        if self.shown_ending().is_some() {
            return Some(self.course.after_ending(page, self.hand_in.works()));
        }
        let has_open_quiz =
            page.activity().question().is_some() && !self.practice.has_finished_quiz(page.activity());
        if !has_open_quiz && let Some(next) = self.course.after_chapter_work(page, self.hand_in.works()) {
            return Some(next);
        }
        if let Some(next) = self.course.next(page) {
            return Some(Destination::Stop { name: next.name().into(), title: next.title().into() });
        }
        Some(match page.activity() {
            Activity::Practice(_) => Destination::Question,
            activity if is_figure && activity.is_scenario() => Destination::Beginning,
            activity if is_famous(activity) => Destination::Pins,
            Activity::Library(_) => Destination::Scenarios,
            Activity::Written(_) if self.is_graded_lesson() => Destination::HandIn,
            Activity::Written(_) => Destination::FreeRun,
            _ => Destination::Map,
        })
    }

    pub fn slide_step(&self) -> Option<SlideStep> {
        if !is_fresh_slide(&self.page) {
            return None;
        }
        Some(match self.stage.answers(&self.page) {
            Answers { safe: true, .. } => SlideStep::Safe,
            Answers { winners: true, .. } => SlideStep::Winners,
            Answers { .. } => SlideStep::Question,
        })
    }

    fn perform(&mut self, effect: Effect) {
        let page = &mut self.page;
        match effect {
            Effect::Ignore => {}
            Effect::AskForChoice => page.complain(question_counts()),
            Effect::RestoreRun => earlier::restore(&mut self.page),
            Effect::Act(Action::OpenOwnRun) => self.go_to_own_run(),
            Effect::Act(skip @ Action::Lesson(LessonStep::Skip)) => {
                page.act(skip);
                // The pressed button has gone with its notice.
                page.places.focus(FORWARD);
            }
            Effect::Act(action) => page.act(action),
            Effect::TakeSideRoad(name) => page.take_side_road(&name),
            Effect::GoTo(destination) => self.go_to_destination(destination),
            Effect::Blank(is_blank) => self.lectures.set_blank(is_blank, page),
            Effect::Uncover => {
                page.places.open(None);
                if self.start_logs.is_editing() {
                    self.start_logs.update(StartLogsMsg::Close, page);
                }
            }
            Effect::ShowSlide(step) => self.show_slide(step),
            Effect::ExplainLogs(explains) => self.start_logs.update(StartLogsMsg::Answer(explains), page),
            Effect::CloseLogs => self.start_logs.close(page),
            Effect::PlayItem => {
                page.act(Action::TogglePlay);
                if !page.playback().is_moving() {
                    self.open_next_item();
                }
            }
            Effect::ScrollSheet { down } => browser::scroll_page(SHEET, down),
            Effect::NextItem => self.open_next_item(),
            Effect::PreviousItem => self.open_previous_item(),
            Effect::FocusInBar { onward } => _ = browser::focus_next_button(BAR, onward),
            Effect::PressInBar => browser::press_focused_button(BAR),
        }
    }

    fn go_to_destination(&mut self, destination: Destination) {
        match destination {
            Destination::Stop { name, .. } => self.update_lessons(LessonsMsg::Begin(name)),
            Destination::Path => self.update_lessons(LessonsMsg::Continue),
            Destination::Work(work) => self.update_lessons(LessonsMsg::DoWork(work)),
            Destination::Finale => self.update_lessons(LessonsMsg::Finale),
            Destination::Epilogue => self.course.show_epilogue(&mut self.page),
            Destination::Sandbox => self.enter_sandbox_with_run(),
            Destination::Pins => self.enter_sandbox_with_pins(),
            Destination::Question => self.update_lessons(LessonsMsg::Practise(None)),
            Destination::Map => self.page.places.open(Some(Dialog::Course)),
            Destination::Scenarios => self.page.places.open(Some(Dialog::Examples)),
            Destination::HandIn => self.page.places.open(Some(Dialog::HandIn)),
            Destination::FreeRun => self.page.act(Action::Lesson(LessonStep::Close)),
            Destination::Rulebook(shown) => self.update_lessons(LessonsMsg::Rulebook(shown)),
            Destination::Beginning => self.page.act(Action::Lesson(LessonStep::Again)),
        }
    }

    /// Shows one answer about the slide, so that each picture has one idea.
    pub fn show_slide(&mut self, step: SlideStep) {
        if step == SlideStep::History {
            self.start_logs.update(StartLogsMsg::History, &mut self.page);
            return self.await_history_in_lecture();
        }
        self.stage
            .show_answers(Answers { winners: step == SlideStep::Winners, safe: step == SlideStep::Safe });
    }
}
