//! One press adds what is on the stage to the lecture. A second press, at a later step of the same lesson, ends the slide there.

use recraft_i18n::t;

use crate::features::sharing::address::{Address, OnStage, Purpose};
use crate::features::sharing::model::NewLink;
use crate::features::start_logs::link::LogsLink;
use crate::msg::LectureMsg;
use crate::page::Page;
use crate::page::browser_tab::without;

use super::list::{Lecture, LectureItem};
use super::target::no_quiz;
use super::{Lectures, message};

/// What is in front of the run.
pub enum InFront {
    Logs(LogsLink),
    Experiment { title: String, link: NewLink },
}

/// The step of a lesson at which the last slide begins.
pub(super) struct Added {
    visit: u32,
    step: usize,
    /// `None` while its link is being made.
    address: Option<String>,
}

impl Lectures {
    pub fn add(&mut self, in_front: Option<InFront>, page: &mut Page) {
        match in_front {
            Some(InFront::Logs(logs)) => {
                self.added = None;
                let title = t!("What do these logs tell us?");
                self.append(LectureItem::of_address(title, &format!("#{}", logs.write())), page);
            }
            Some(InFront::Experiment { title, link }) => {
                self.added = None;
                pack(title, Address { needs_fragment: true, ..Address::default() }, link, page);
            }
            // The lecture would show the answer, which the student has still to give.
            None if page.activity().question().is_some_and(|question| question.in_quiz.is_some()) => {
                self.say(no_quiz().into(), page);
            }
            None if page.has_run() => self.add_run(page),
            None => self.say(t!("The log of another cluster cannot be in a lecture.").into(), page),
        }
    }

    fn add_run(&mut self, page: &mut Page) {
        self.load();
        self.refresh(page);
        let visit = page.activities.now().number;
        let step = step_on_stage(page);
        if let (Some(added), Some(step)) = (&self.added, step)
            && added.visit == visit
            && added.step < step
            && let Some(index) = self.index_of_added(page)
        {
            return self.end_item(index, step, page);
        }
        let mut address = OnStage::of(page).address(Purpose::Short);
        // A slide begins at a caption, and a question with its question.
        if step.is_some() {
            address.options.retain(|(name, _)| !["us", "given"].contains(name));
        } else if page.activity().question().is_some() && !address.needs_fragment {
            address.options.retain(|(name, _)| !["step", "us", "given"].contains(name));
        }
        self.added = step.map(|step| Added { visit, step, address: None });
        let title = page.session.title().to_string();
        if !address.needs_fragment {
            return self.append(LectureItem::of_address(&title, &address.place("")), page);
        }
        if let Ok(link) = NewLink::of(&page.session, false, page.places.open_view()) {
            pack(title, address, link, page);
        } else {
            self.added = None;
            self.say(t!("This run is too long for a lecture. Add an earlier moment of it.").into(), page);
        }
    }

    pub(super) fn append(&mut self, item: LectureItem, page: &mut Page) {
        let title = item.title.clone();
        let address = item.address().map(str::to_owned);
        let Some(changed) = self.change_collected(page, |items| items.push(item)) else {
            self.added = None;
            return;
        };
        let number = changed.items.len();
        let lecture = self.formatting.plain(changed.title());
        let said = if let Some(added) = &mut self.added {
            added.address = address;
            t!(
                "“{title}” is slide {number} of “{lecture}”. To show only a part, add a later step: the slide ends there.",
                title,
                number,
                lecture
            )
        } else {
            t!("“{title}” is slide {number} of “{lecture}”.", title, number, lecture)
        };
        self.say(said, page);
    }

    /// The index of the item that was added last. The user or another tab can have moved or removed it.
    fn index_of_added(&self, page: &Page) -> Option<usize> {
        let address = self.added.as_ref()?.address.as_deref()?;
        let text =
            if self.collects_in_open_lecture(page) { &self.text } else { self.saved.text(self.chosen_id()) };
        let lecture = Lecture::read(text).ok()?;
        lecture.items.iter().rposition(|item| item.address() == Some(address))
    }

    fn end_item(&mut self, index: usize, step: usize, page: &mut Page) {
        let Some(address) = self.added.as_mut().and_then(|added| added.address.as_mut()) else { return };
        let ended = with_last_step(address, step);
        let before = std::mem::replace(address, ended.clone());
        let end = |items: &mut Vec<LectureItem>| {
            if let Some(item) = items.get_mut(index) {
                item.source = item.source.replacen(&before, &ended, 1);
            }
        };
        if self.change_collected(page, end).is_some() {
            self.say(t!("Slide {number} of your lecture now ends with this step.", number = index + 1), page);
        }
    }
}

/// The number of the shown step, if the reader follows a lesson or scenario on its main road.
fn step_on_stage(page: &Page) -> Option<usize> {
    let card = page.session.lesson()?;
    if card.left || card.fork.is_some() || page.activity().question().is_some() {
        return None;
    }
    Some(card.place + 1)
}

fn with_last_step(place: &str, step: usize) -> String {
    let place = without(place, "last=");
    let (query, fragment) = place.split_at(place.find('#').unwrap_or(place.len()));
    let sign = if query.is_empty() { '?' } else { '&' };
    format!("{query}{sign}last={step}{fragment}")
}

fn pack(title: String, address: Address, link: NewLink, page: &Page) {
    let on = page.on.clone();
    link.pack(move |fragment| {
        on.emit(message(LectureMsg::Packed { title, address: address.place(&fragment) }));
    });
}

#[cfg(test)]
mod tests {
    use super::with_last_step;

    #[test]
    fn the_last_step_is_an_option_of_any_address() {
        assert_eq!(with_last_step("?lesson=a&last=3&step=2", 7), "?lesson=a&step=2&last=7");
        assert_eq!(with_last_step("#scenario=AQ&us=5", 7), "?last=7#scenario=AQ&us=5");
    }
}
