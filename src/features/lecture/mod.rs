//! A lecture: a list of items, through which one key leads. An item is an address of the lab, or a heading with a few lines.
//!
//! The text of the lecture is the only thing that the user changes. `src/app/lecture.rs` opens its items, and
//! `src/input/lecture.rs` takes the steps inside an item.
//!
//! | File | Job |
//! | --- | --- |
//! | `list`, `line` | read and write the text |
//! | `target` | what the address of an item opens |
//! | `adding` | turns what is on the stage into an item |
//! | `presentation` | where the lecturer is while presenting |
//! | `view` | the dialog with the list |
//! | `sheet` | what the room sees besides the stage: items with text, and the bar |

pub mod adding;
mod line;
pub mod list;
pub mod presentation;
pub mod sheet;
pub mod target;
#[cfg(test)]
mod tests;
pub mod view;

use recraft_share::{BODY_MAX, Packing, text};
use recraft_words::t;

use crate::browser::{self, Timeout, Way};
use crate::features::sharing::LECTURE_LINK;
use crate::features::sharing::view::Link;
use crate::keep::{self, TypedText};
use crate::msg::{Dialog, LectureMsg, Msg};
use crate::page::Page;
use crate::ui::words::file_part;

use adding::Added;
use list::{Lecture, LectureItem};
use presentation::Presentation;

/// How long the page says that it has added an item.
const NOTE_MS: u32 = 4_000;

#[derive(Default)]
pub struct Lectures {
    /// `None` until the user needs a lecture.
    typed: Option<TypedText>,
    /// What the text says. It is empty while there is a `problem`.
    lecture: Lecture,
    /// The limit that the text exceeds.
    problem: Option<String>,
    /// `None` unless the lecture is being presented, or waits for the presenter view to come back.
    pub presentation: Option<Presentation>,
    /// The visit that was on the stage when the lecturer made the screen black.
    blank_visit: Option<u32>,
    /// Whether the dialog shows the text in place of the list.
    shows_text: bool,
    /// Whether the new heading must be selected when the field is there, so that typing replaces it.
    must_select_heading: bool,
    removed: Option<Removed>,
    /// The last item, if this page has added it from the stage.
    added: Option<Added>,
    note: Option<Note>,
    /// `None` until the dialog has opened.
    link: Option<Link>,
    /// How many links have been made. Only the latest one is for the present text.
    links: u32,
}

/// The item that the user has removed last.
struct Removed {
    place: usize,
    item: LectureItem,
}

/// What the last button has done, if that cannot be seen.
struct Note {
    text: String,
    _ends: Timeout,
}

const fn message(msg: LectureMsg) -> Msg {
    Msg::Lecture(msg)
}

impl Lectures {
    pub fn items(&self) -> &[LectureItem] {
        &self.lecture.items
    }

    /// Whether the user has worked on a lecture on this page.
    pub const fn is_in_use(&self) -> bool {
        self.typed.is_some() && !self.lecture.items.is_empty()
    }

    /// Whether the lecture has the keys and the screen.
    pub const fn is_presented(&self, page: &Page) -> bool {
        self.presentation.is_some() && page.places.presenting
    }

    fn typed(&mut self) -> &mut TypedText {
        self.typed.get_or_insert_with(|| TypedText::open(keep::LECTURE_TEXT, String::new()))
    }

    fn text(&self) -> &str {
        self.typed.as_ref().map_or("", TypedText::as_str)
    }

    /// Call this after each change of the text.
    fn read(&mut self) {
        let read = Lecture::read(self.typed().as_str());
        self.problem = read.as_ref().err().cloned();
        self.lecture = read.unwrap_or_default();
    }

    pub fn open_dialog(&mut self, page: &mut Page) {
        page.session.pause();
        self.typed().refresh();
        self.read();
        self.removed = None;
        self.shows_text = self.problem.is_some();
        if let Some(presentation) = &self.presentation {
            page.places.focus(view::item_id(presentation.place));
        }
        self.make_link(page);
    }

    /// Takes another lecture. The one that the user has written can be brought back.
    ///
    /// # Errors
    /// Says which limit it exceeds. Nothing has changed then.
    pub fn take(&mut self, text: String, page: &mut Page) -> Result<(), String> {
        Lecture::read(&text)?;
        self.end(page);
        self.typed().replace(text);
        self.shows_text = false;
        self.follow_text(page);
        Ok(())
    }

    pub fn update(&mut self, msg: LectureMsg, page: &mut Page) {
        match msg {
            LectureMsg::Packed { title, address } => {
                self.append(LectureItem::of_address(&title, &address), page);
            }
            LectureMsg::AddHeading => {
                if self.push(LectureItem::of_heading(t!("A heading")), page) {
                    self.shows_text = true;
                    self.must_select_heading = true;
                    page.places.focus(view::TEXT);
                }
            }
            LectureMsg::Move { from, to } => self.move_item(from, to, page),
            LectureMsg::Remove(place) => self.remove(place, page),
            LectureMsg::PutBack => self.put_back(page),
            LectureMsg::ShowText(shows) => self.shows_text = shows || self.problem.is_some(),
            LectureMsg::Type(text) => {
                self.typed().set(text);
                self.follow_text(page);
            }
            LectureMsg::BringBack => {
                self.end(page);
                self.typed().bring_back();
                self.follow_text(page);
            }
            LectureMsg::Open(None) => self.say(list::too_long(), page),
            LectureMsg::Open(Some(text)) => match self.take(text, page) {
                Ok(()) => {
                    page.places.open(Some(Dialog::Lecture));
                    if self.text().contains(char::REPLACEMENT_CHARACTER) {
                        self.say(t!("Some letters of this file cannot be read. Save it as UTF-8, and open it again.").into(), page);
                    }
                }
                Err(why) => self.say(why, page),
            },
            LectureMsg::Save => self.save(page),
            LectureMsg::Linked(number, link) => {
                if number == self.links {
                    self.link = Some(link.map_or(Link::TooLong, |link| Link::Made(link.into())));
                }
            }
            LectureMsg::EndNote => self.note = None,
        }
    }

    /// Call this after a rendering.
    pub fn select_heading(&mut self) {
        if std::mem::take(&mut self.must_select_heading) {
            // A field counts in units of UTF-16.
            let length = |text: &str| text.encode_utf16().count() as u32;
            let end = length(self.text().trim_end());
            browser::select_in(view::TEXT, end.saturating_sub(length(t!("A heading"))), end);
        }
    }

    /// The text has changed in any way, so the places of the items mean something else now.
    fn follow_text(&mut self, page: &mut Page) {
        let shown = self.item().cloned();
        self.read();
        self.follow_shown(shown.as_ref(), page);
        self.removed = None;
        self.added = None;
        self.make_link(page);
    }

    fn change_list(&mut self, page: &mut Page, change: impl FnOnce(&mut Vec<LectureItem>)) {
        let mut changed = self.lecture.clone();
        change(&mut changed.items);
        self.typed().set(changed.text());
        self.follow_text(page);
    }

    /// Adds an item at the end. Returns whether there is room for it.
    fn push(&mut self, item: LectureItem, page: &mut Page) -> bool {
        self.read();
        let mut longer = self.lecture.clone();
        longer.items.push(item);
        let text = longer.text();
        if let Some(why) = self.problem.clone().or_else(|| Lecture::read(&text).err()) {
            self.say(why, page);
            return false;
        }
        // The other items keep their places, so a lecture that is being presented goes on.
        self.typed().set(text);
        self.lecture = longer;
        self.store_place(page);
        self.make_link(page);
        true
    }

    fn move_item(&mut self, from: usize, to: usize, page: &mut Page) {
        if from.max(to) >= self.items().len() {
            return;
        }
        self.change_list(page, |items| {
            let item = items.remove(from);
            items.insert(to, item);
        });
        // The focus goes with the item, so that the next press moves it on.
        page.places.focus(view::mover_id(to, to < from));
    }

    fn remove(&mut self, place: usize, page: &mut Page) {
        let Some(item) = self.items().get(place).cloned() else { return };
        self.change_list(page, |items| _ = items.remove(place));
        self.removed = Some(Removed { place, item });
        page.places.focus(view::PUT_BACK);
    }

    fn put_back(&mut self, page: &mut Page) {
        let Some(Removed { place, item }) = self.removed.take() else { return };
        self.change_list(page, |items| items.insert(place, item));
        page.places.focus(view::item_id(place));
    }

    fn save(&mut self, page: &Page) {
        let title: String = self.lecture.title().chars().take(60).collect();
        let said = if browser::save(&format!("{}.md", file_part(&title)), "text/markdown", self.text()) {
            t!("Saved to your downloads.")
        } else {
            t!("This browser does not allow the page to save files.")
        };
        self.say(said.into(), page);
    }

    pub fn say(&mut self, text: String, page: &Page) {
        let on = page.on.clone();
        let ends = Timeout::new(NOTE_MS, move || on.emit(message(LectureMsg::EndNote)));
        self.note = Some(Note { text, _ends: ends });
    }

    /// A lecture of the lab has a name, which is short and opens in each student's language.
    fn make_link(&mut self, page: &Page) {
        self.links += 1;
        let address = browser::address();
        if let Some(ready) = page.library.lectures().iter().find(|ready| ready.source() == self.text()) {
            self.link = Some(Link::Made(format!("{address}?lecture={}", ready.name()).into()));
            return;
        }
        self.link = Some(Link::Coming);
        let number = self.links;
        let on = page.on.clone();
        let content = self.text().as_bytes().to_vec();
        browser::pack(Way::Pack, content.clone(), BODY_MAX, move |packed| {
            let code = match packed {
                Ok(packed) => text::write(Packing::Deflated, &packed),
                Err(_) => text::write(Packing::Plain, &content),
            };
            let fits = code.len() <= recraft_share::TEXT_MAX;
            let link = if fits { Some(format!("{address}#{LECTURE_LINK}{code}")) } else { None };
            on.emit(message(LectureMsg::Linked(number, link)));
        });
    }
}
