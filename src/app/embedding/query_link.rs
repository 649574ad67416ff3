//! Opens a link that names its run in the query, such as `?preset=five&seed=3`, for the embedding page.
//!
//! `assets/element/link.js` follows the same rules for the attribute `link`.

use recraft_session::Action;
use recraft_session::acts::LOAD_PAUSE_US;
use recraft_session::link::Start;
use recraft_sim::command::Command;

use super::api::Refusal;
use crate::activity::Arrival;
use crate::app::App;
use crate::msg::LessonsMsg;

/// The lesson or scenario that a query names. A figure has no rulebook and no homework, so it shows the run of the last
/// rule, or the story of the first chapter.
pub(super) fn name_in(start: &Start) -> Option<String> {
    if let Some(name) = start.lesson.as_ref().or(start.story.as_ref()) {
        return Some(name.clone());
    }
    if let Some(run) = start.rules.iter().flatten().last() {
        return Some(run.name());
    }
    Some(start.chapters?.works().next()?.name())
}

impl App {
    pub(super) fn open_query(&mut self, start: &Start) -> Result<(), Refusal> {
        self.page.activities.await_arrival(Arrival::of(start));
        self.course.seed = start.seed;
        self.course.edition = start.edition;
        let opened = self.open_run_of(start);
        // What the link has not used must not apply to the next run.
        self.page.activities.await_arrival(Arrival::default());
        self.course.seed = None;
        self.course.edition = None;
        opened.map_err(|why| Refusal::new("unknown", why))?;
        if let Some(speed) = start.speed {
            self.page.session.act(Action::SetSpeed(speed));
        }
        Ok(())
    }

    fn open_run_of(&mut self, start: &Start) -> Result<(), String> {
        if start.practice.is_some() {
            let visit = self.page.activities.now().number;
            self.carry_out_or_wait(LessonsMsg::Practise(start.practice.clone()));
            if self.page.activities.now().number == visit {
                let why = self.page.notice.take().or(self.page.refused.clone());
                return Err(why.unwrap_or_default().to_string());
            }
            return Ok(());
        }
        if let Some(name) = name_in(start) {
            return self.open_named(&name);
        }
        self.page.start_from_url(start);
        if start.load > 0 {
            self.page.session.act(Action::Do(Command::Load { clients: start.load, pause_us: LOAD_PAUSE_US }));
        }
        Ok(())
    }
}
