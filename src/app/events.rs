//! Passes the [events](Event) of the activity to the features that listen, and leads back to what has left the stage.

use crate::activity::{Event, Shelves};
use crate::msg::LessonsMsg;

use super::App;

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
            events.into_iter().for_each(|event| self.hear(event));
        }
        if has_heard {
            self.lessons.report(&mut self.page);
            self.page.store_work();
        }
        has_heard
    }

    fn hear(&mut self, event: Event) {
        let page = &mut self.page;
        if event == Event::Opened {
            self.stage.begin_again();
            self.start_logs.close(page);
            self.hands = Default::default();
            self.reader.begin_again(page);
        }
        self.hand_in.hear(event, page);
        if let Some(quiz) = self.lessons.practice.hear(event, page, self.hand_in.works()) {
            self.hand_in.keep(quiz.clone());
        }
    }

    /// Brings back the visit with this number.
    pub fn go_back(&mut self, number: u32) {
        let kept = self.page.activities.kept(number);
        if kept.is_some_and(|kept| kept.visit.activity.needs_course()) {
            self.lessons.update(LessonsMsg::GoBack(number), &mut self.page, self.hand_in.works());
        } else {
            self.page.go_back(number, Shelves::default());
        }
    }

    pub fn go_to_own_run(&mut self) {
        if let Some(own) = self.page.activities.own_run() {
            self.go_back(own.visit.number);
        }
    }

    /// The browser's Back or Forward button has led to this entry of its history.
    pub fn go_to_entry(&mut self, entry: &str) {
        self.lessons.stop_waiting();
        if let Some(number) = self.page.visit_at(entry) {
            self.go_back(number);
        }
    }
}
