//! Connects the library, the course and practice. A message that needs the library waits until it is loaded.

use recraft_i18n::t;
use recraft_session::{Action, Grading, LessonStep, RulebookPage};

use super::App;
use crate::features::introductions::STORIES;
use crate::features::lessons::course;
use crate::features::tasks::handed_in;
use crate::msg::{Chapter, Dialog, LessonsMsg};
use crate::page::Page;
use crate::page::library::{Loading, named_scenarios, unknown};

fn not_loaded(page: &Page) -> &'static str {
    if page.embedded.is_some() {
        t!("This figure could not be loaded. Check your connection, then reload the page.")
    } else {
        t!("The lessons could not be loaded. Check your connection, then open “Learn” again.")
    }
}

impl App {
    pub fn update_lessons(&mut self, msg: LessonsMsg) {
        self.carry_out_or_wait(msg);
        self.respond_to_held();
    }

    /// The same, but the requests of an embedding page stay held.
    pub fn carry_out_or_wait(&mut self, msg: LessonsMsg) {
        let page = &mut self.page;
        let works = self.hand_in.works();
        match msg {
            LessonsMsg::Fetch => page.fetch_library(),
            LessonsMsg::Fetched(file) => self.receive_library(file.as_deref()),
            LessonsMsg::Begin(name) if STORIES.contains(&name.as_str()) => {
                self.course.begin(&name, page, works);
            }
            LessonsMsg::DoWork(work) if !work.is_quiz => self.course.begin(&work.name(), page, works),
            LessonsMsg::Review(chapter, step) => {
                let question = page.activities.now().number;
                page.open_library(course::story(chapter));
                page.activities.lead_back_to(question);
                self.go_to_beat(step - 1);
            }
            LessonsMsg::Finale => {
                if self.course.ending.is_none() {
                    page.open_library(course::story(Chapter::Merge));
                    self.go_to_beat(usize::MAX);
                }
                self.course.show_epilogue(&mut self.page);
            }
            LessonsMsg::Homework(name, msg) => self.update_homework(&name, msg),
            LessonsMsg::Continue if let Some(quiz) = self.course.next_quiz(works) => {
                self.carry_out_or_wait(LessonsMsg::DoWork(quiz));
            }
            LessonsMsg::Continue if let Some(stop) = self.course.next_stop() => {
                self.carry_out_or_wait(LessonsMsg::Begin(stop.into()));
            }
            LessonsMsg::WantMore(chapter) => {
                page.places.open(Some(Dialog::Course));
                // The map opens at what comes next.
                self.hear_events();
                self.course.show_depth(chapter, &mut self.page);
            }
            LessonsMsg::TryChallenge => self.course.try_challenge(page),
            LessonsMsg::AtEnding(msg) => {
                if let Some(ending) = self.course.shown_ending(page) {
                    ending.update(msg, page);
                }
            }
            LessonsMsg::Rulebook(shown) if shown.run().is_none() => {
                self.waits_for_library = None;
                self.rulebook.open(shown, page);
            }
            _ if page.library.loading() != Loading::Done => {
                self.waits_for_library = Some(msg);
                page.fetch_library();
            }
            LessonsMsg::Recognise => {
                if let Some(entry) = page.library.with_run(&page.session.history().run()) {
                    page.recognise(&entry);
                }
            }
            LessonsMsg::Begin(name) => self.course.begin(&name, page, works),
            LessonsMsg::OpenNamed(name) => {
                if let Err(why) = self.open_named(&name) {
                    self.page.refuse(why);
                }
            }
            LessonsMsg::ShowChapter(chapter) => self.course.show_chapter(chapter, page),
            LessonsMsg::Continue | LessonsMsg::PractiseEverything => self.practice.begin(&[], page, works),
            LessonsMsg::PractiseChapter(chapter) => self.practice.begin(course::depth(chapter), page, works),
            LessonsMsg::Rulebook(shown) => self.rulebook.open(shown, page),
            LessonsMsg::SeeRule(line) => {
                let story = page.activities.now().number;
                self.rulebook.open(RulebookPage::without(line), page);
                page.activities.lead_back_to(story);
            }
            LessonsMsg::DoWork(quiz) => {
                self.practice.ask(Some(course::story(Chapter::of(quiz))), page, works);
            }
            LessonsMsg::GoBack(number) => page.go_back(number),
            LessonsMsg::Practise(question) => self.practice.ask(question.as_deref(), page, works),
            LessonsMsg::Lecture { name, index } => self.present_ready(name, index),
            LessonsMsg::OpenLectureItem => self.open_target(),
            LessonsMsg::ShowWork(text) => handed_in::show(&text, page),
        }
    }

    /// Goes to a beat of the story that has just opened, or to its end. The questions before it can still be answered.
    fn go_to_beat(&mut self, place: usize) {
        let Some(card) = self.page.session.lesson() else { return };
        self.page.session.set_grading(Grading::Suspended);
        self.page.act(Action::Lesson(LessonStep::To(card.lesson.place_of(place))));
        self.hear_events();
    }

    fn receive_library(&mut self, file: Option<&str>) {
        self.page.library.receive(file);
        self.lectures.refresh(&mut self.page);
        self.marks.hear_library(&self.page);
        let Some(waiting) = self.waits_for_library.take() else { return };
        if file.is_some() {
            self.carry_out_or_wait(waiting);
        } else if matches!(waiting, LessonsMsg::OpenLectureItem) {
            self.refuse_item(t!(
                "The lessons could not be loaded. Check your connection, then open this slide again."
            ));
        } else if matches!(waiting, LessonsMsg::Rulebook(_)) {
            if !self.page.is_rulebook() {
                self.rulebook.open(RulebookPage::default(), &mut self.page);
            }
            self.page.complain(t!(
                "The run of this line could not be loaded. Check your connection, then try again."
            ));
        } else if !matches!(waiting, LessonsMsg::Recognise) {
            self.page.refuse(not_loaded(&self.page));
        }
    }

    /// Opens the scenario, lesson, level, task or experiment with this name. Only scenarios are there before the library is
    /// loaded.
    pub fn open_named(&mut self, name: &str) -> Result<(), String> {
        let page = &mut self.page;
        if page.open_library_in(name, self.course.edition) {
            self.course.edition = None;
            return Ok(());
        }
        if page.library.lesson(name).is_some() {
            self.course.begin(name, page, self.hand_in.works());
            return Ok(());
        }
        if let Some(experiment) = page.library.experiment(name) {
            page.open_experiment(&experiment);
            return Ok(());
        }
        if page.library.loading() == Loading::Failed {
            Err(not_loaded(page).into())
        } else if page.embedded.is_some() {
            Err(unknown(
                name,
                &[&named_scenarios(), page.library.lessons(), page.library.experiments()].concat(),
            ))
        } else {
            Err(t!("This link asks for a scenario that is not in the library. “More scenarios…” lists the ones that are.").into())
        }
    }
}
