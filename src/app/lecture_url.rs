//! Opens the slide that a URL names: from a bookmark or a link, after a reload, and with the browser's Back and Forward buttons.

use recraft_i18n::t;

use crate::browser;
use crate::features::lecture::list::Lecture;
use crate::features::lecture::origin::{Origin, SlideUrl};
use crate::features::lecture::presentation::Entrance;
use crate::features::lecture::ready_text;
use crate::msg::{Dialog, LessonsMsg};
use crate::page::library::unknown;

use super::App;

impl App {
    pub fn open_slide_url(&mut self, url: SlideUrl) {
        self.lectures.formatting.load(&self.page);
        match url.origin {
            Origin::Ready(name) => self.carry_out_or_wait(LessonsMsg::Lecture { name, index: url.index }),
            Origin::Link(fragment) => self.sharing.open_link(&mut self.page, &fragment),
            Origin::Own(id) => match self.lectures.own_text(id) {
                Some(text) => self.present_text(url, text),
                None => self.page.refuse(t!(
                    "This lecture was removed, or it is saved in another browser. Ask its author for the link under “For your students”."
                )),
            },
        }
    }

    pub fn present_ready(&mut self, name: String, index: usize) {
        match ready_text(&name, &self.page) {
            Some(text) => self.present_text(SlideUrl { origin: Origin::Ready(name), index }, text),
            None => self.page.refuse(unknown(&name, self.page.library.lectures())),
        }
    }

    /// Presents the text that a link has brought.
    pub fn present_linked(&mut self, text: String) {
        match SlideUrl::read(&browser::place()) {
            Some(url @ SlideUrl { origin: Origin::Link(_), .. }) => self.present_text(url, text),
            _ if self.page.embedded.is_some() => self.page.refuse(not_in_figure()),
            // The user has gone to another URL meanwhile.
            _ => {}
        }
    }

    fn present_text(&mut self, url: SlideUrl, text: String) {
        if self.page.embedded.is_some() {
            return self.page.refuse(not_in_figure());
        }
        if let Err(why) = Lecture::read(&text) {
            return self.page.refuse(why);
        }
        self.lectures.open(url.origin, text, &mut self.page);
        self.page.awaits_run = false;
        let Some(last) = self.lectures.items().len().checked_sub(1) else {
            return self.page.places.open(Some(Dialog::Lecture));
        };
        if browser::entry().is_some() {
            // Back has led here. Without its name, the entry is reused, even if the lecture has become shorter.
            browser::replace_entry(None, &browser::place());
        }
        self.open_item(url.index.min(last), Entrance::Beginning);
        if url.index > last {
            let text =
                t!("This lecture has no slide {number}, so you see its last one.", number = url.index + 1);
            self.lectures.say(text, &self.page);
        }
    }

    /// Back or Forward has led to this slide. It continues at its step, if the visit that `entry` names is still there.
    pub fn return_to_slide(&mut self, url: SlideUrl, entry: &str) {
        // A page has an entry of its own, so that Back closes it.
        if self.page.places.page().is_some() && self.page.is_at_slide() {
            return self.page.places.open(None);
        }
        let Some(visit) = self.page.visit_of(entry) else { return self.open_slide_url(url) };
        let is_on_stage = visit == self.page.activities.now().number;
        let exists = is_on_stage || self.page.activities.kept(visit).is_some();
        if !exists || !self.lectures.has_shown(&url, visit) {
            return self.open_slide_url(url);
        }
        self.clear_stage();
        self.page.places.presenting = true;
        self.lectures.return_to(url.index, &mut self.page);
        if is_on_stage {
            self.resume_lecture();
        } else {
            self.go_back(visit);
        }
    }

    /// Back or Forward has led out of the lecture.
    pub fn leave_lecture(&mut self) {
        if self.lectures.presentation.is_some() {
            self.clear_stage();
            self.lectures.end(&mut self.page);
        }
    }
}

pub(super) fn not_in_figure() -> &'static str {
    t!("A figure cannot show a lecture. Open this URL in the whole lab.")
}
