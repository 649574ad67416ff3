//! Connects the homework with the URL, with Learn and with the dialog that hands it in.

use recraft_scenario::chapters::Chapters;
use recraft_scenario::practice::quiz;
use recraft_session::link::Start;
use recraft_share::hand_in::Work;

use super::App;
use crate::browser;
use crate::features::lessons::assignment::Assignment;
use crate::features::tasks::hand_in::Due;
use crate::features::tasks::work::is_empty;
use crate::keep;
use crate::msg::{Dialog, HandInMsg, HomeworkMsg, LessonsMsg};
use crate::page::browser_tab::options;

impl App {
    /// Takes the homework of the browser, and the chapters that the URL asks for.
    pub fn begin_homework(&mut self, start: &Start, is_reload: bool) {
        if self.page.embedded.is_some() {
            return;
        }
        let homework = &mut self.course.homework;
        homework.chapters_of_url = start.chapters;
        // A learning platform collects the work itself, unless its link asks for a hand-in.
        if !self.course.is_assigned || start.asks.is_some() {
            homework.join_person();
        }
        let is_restored = is_reload && homework.restore(&self.page);
        if let (Some(chapters), Some(_), false) = (start.chapters, start.asks, is_restored) {
            homework.choose(Assignment::of_chapters(chapters, &browser::place()), &self.page);
        }
    }

    /// What has opened is homework if its URL asks for a hand-in. Only a teacher's link leads to a quiz outside the chapters.
    pub fn hear_opened_as_homework(&mut self) {
        let url = browser::place();
        let has = |name: &str| options(&url).any(|option| option.starts_with(name));
        let is_whole_link = has("ask=") && !has("chapters=");
        let is_set = is_whole_link || (self.page.activity().is_teachers_quiz() && !self.course.is_assigned);
        if !is_set || self.page.embedded.is_some() {
            return;
        }
        let Some(opened) = Assignment::on_stage(&self.page, &url) else { return };
        // Without `ask=`, the URL knows less than the teacher's link did.
        let known = if is_whole_link { None } else { self.course.homework.named(&opened.name) };
        self.course.homework.choose(known.cloned().unwrap_or(opened), &self.page);
    }

    /// Homework with an answer or a solution that it lacked `before` must be handed in again.
    pub fn note_new_work(&mut self, before: &[Work]) {
        for work in self.hand_in.works().iter().filter(|work| !before.contains(work)) {
            self.course.homework.note_new_work(&work.of);
        }
    }

    pub fn update_homework(&mut self, name: &str, msg: HomeworkMsg) {
        let homework = &mut self.course.homework;
        let Some(assignment) = homework.named(name).cloned() else { return };
        if msg == HomeworkMsg::Remove {
            homework.remove(name, &self.page);
            return self.page.places.focus("continue");
        }
        homework.choose(assignment.clone(), &self.page);
        if msg == HomeworkMsg::HandIn {
            self.page.places.open(Some(Dialog::HandIn));
        } else if let Some(chapters) = assignment.chapters() {
            self.continue_chapters(chapters);
        } else if let Some((_, fragment)) = assignment.url.split_once('#') {
            self.sharing.open_link(&mut self.page, fragment);
        } else if let Some(quiz) = name.strip_prefix(quiz::NAME) {
            self.carry_out_or_wait(LessonsMsg::Practise(Some(quiz.into())));
        } else {
            // The link can give the whole class one game of a level. A game that has begun goes on.
            if self.course.progress.place(name) == 0 {
                let Start { seed, edition, .. } = assignment.start();
                (self.course.seed, self.course.edition) = (seed, edition);
            }
            self.carry_out_or_wait(LessonsMsg::OpenNamed(name.into()));
        }
    }

    /// Opens the first unfinished part of these chapters, or else their last quiz.
    pub fn continue_chapters(&mut self, chapters: Chapters) {
        if let Some(work) = self.course.first_open(chapters, self.hand_in.works()).or(chapters.works().last())
        {
            self.carry_out_or_wait(LessonsMsg::DoWork(work));
        }
    }

    /// The homework that **Hand in** gives. Once that is handed in, it gives way to what a URL has opened.
    fn assignment_to_hand_in(&self) -> Option<&Assignment> {
        let homework = &self.course.homework;
        let is_linked = self.course.may_be_set_work(self.page.activity()) && self.has_work_on_stage();
        let active = homework.active_at(self.page.name_in_hand_ins().as_ref());
        if is_linked { active } else { active.or_else(|| homework.latest()) }
    }

    fn has_work_on_stage(&self) -> bool {
        self.page.name_in_hand_ins().is_some()
    }

    /// Whether the dialog has anything to hand in.
    pub fn can_hand_in(&self) -> bool {
        self.course.homework.latest().is_some() || self.has_work_on_stage()
    }

    /// Whether the header offers to hand in. Elsewhere, Learn and Search do.
    pub fn offers_hand_in(&self) -> bool {
        (self.course.homework.active().is_some() || self.page.asks.is_some()) && self.has_work_on_stage()
    }

    /// The dialog has opened. A teacher's own text comes from a link or a file, so a student who works on it in a new tab has chosen it.
    pub fn open_hand_in(&mut self) {
        let has_work = self.hand_in.work_on_stage(&self.page).is_some_and(|work| !is_empty(&work));
        let is_chosen =
            has_work && self.page.activity().asker().is_some() && !self.course.homework.is_chosen_in_tab();
        self.hand_in.open(is_chosen);
        self.take_stored_work();
    }

    pub fn prepare_hand_in(&mut self) {
        let of_homework =
            self.page.name_in_hand_ins().and_then(|name| self.course.homework.pending_with(&name));
        let on_stage = of_homework.cloned().or_else(|| Assignment::on_stage(&self.page, ""));
        let due = self.assignment_to_hand_in().map(|assignment| Due {
            assignment: assignment.clone(),
            is_finished: self.course.has_finished(assignment, self.hand_in.works()),
            is_handed_in: self.course.homework.is_handed_in(&assignment.name),
        });
        self.hand_in.prepare(&mut self.page, due, on_stage);
    }

    pub fn update_hand_in(&mut self, msg: HandInMsg) {
        match msg {
            HandInMsg::Afresh => {
                keep::forget_student();
                self.page.leave_tab();
                self.begin_for_next_student();
            }
            HandInMsg::Instead(_) => {
                self.hand_in.update(msg);
                self.prepare_hand_in();
            }
            _ => {
                if let Some(name) = self.hand_in.update(msg) {
                    self.course.homework.note_handed_in(&name);
                }
            }
        }
    }

    /// Loads the page again, at the beginning of the homework. The URL can name a quiz, where first answers are final.
    pub fn begin_for_next_student(&self) {
        if let Some(assignment) = self.course.homework.active() {
            browser::replace_entry(None, &assignment.url);
        }
        browser::reload();
    }
}
