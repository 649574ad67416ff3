//! A lecture: a list of items, which one key steps through. An item is a URL of the lab, or a heading with a few lines. The page
//! calls it a *slide*.
//!
//! One lecture is open: the user's own, a ready one, or one from a link. Its text is the only thing that the user changes.
//! `src/app/lecture.rs` opens its items, and `crates/lab/session/src/input/lecture.rs` takes the steps inside an item.
//!
//! | File | Job |
//! | --- | --- |
//! | `list`, `reader`, `line`, `comments` | divide the text into items, and write it |
//! | `formatting`, `warnings` | the Markdown of an item, and what a slide cannot show |
//! | `target` | what the URL of an item opens |
//! | `saved`, `editing` | the user's own lectures, and their changes |
//! | `adding` | turns what is on the stage into an item |
//! | `presentation`, `origin`, `stored_position` | where the lecturer is, in the URL and after a reload |
//! | `view`, `chooser` | the dialog |
//! | `sheet` | what the room sees besides the stage: items with text, and the bar |

pub mod adding;
mod chooser;
mod comments;
mod editing;
mod formatting;
mod front_matter;
mod line;
pub mod list;
pub mod origin;
pub mod presentation;
mod reader;
mod saved;
pub mod sheet;
mod stored_position;
pub mod target;
#[cfg(test)]
mod tests;
pub mod view;
mod warnings;

use recraft_i18n::t;
use recraft_share::{BODY_MAX, Packing, text};

use crate::browser::{self, Timeout, Way};
use crate::features::sharing::LECTURE_LINK;
use crate::features::sharing::view::Link;
use crate::keep::Merged;
use crate::msg::{LectureMsg, Msg};
use crate::page::Page;
use crate::ui::words::file_part;

use adding::Added;
use editing::Removal;
use formatting::Formatting;
use list::{Lecture, LectureItem};
use origin::Origin;
use presentation::{Entrance, Presentation};
use saved::{LectureId, SavedLectures};

/// How long the page says that it has added an item.
const NOTE_MS: u32 = 4_000;

#[derive(Default)]
pub struct Lectures {
    saved: Merged<SavedLectures>,
    /// Whether `saved` and `chosen` have been read. Most visitors never need them.
    is_loaded: bool,
    /// The lecture that this tab works on. Read it through [`Self::chosen_id`], because it may have been removed.
    chosen: Option<LectureId>,
    /// Which lecture is open. `None` until the user needs one.
    origin: Option<Origin>,
    text: String,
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
    /// The end of a text to which the next rendering must scroll.
    pub scrolls_to: Option<Entrance>,
    pub formatting: Formatting,
    /// The indexes of the items whose text does not fit on a slide.
    overflowing: Vec<usize>,
    /// The removals since the dialog opened.
    removals: Vec<Removal>,
    /// Whether the dialog asks the user to confirm that the removed slides and lectures should be deleted.
    asks_to_delete: bool,
    /// The lectures whose text the user has replaced on the way to the open one. Undo in the field can return to each.
    typed_over: Vec<LectureId>,
    /// The last item, if this page has added it from the stage.
    added: Option<Added>,
    note: Option<Note>,
    /// The link for students. `None` until a lecture is open.
    pub link: Option<Link>,
    /// How many links have been made. Only the latest one is for the present text.
    links: u32,
}

/// What the last button has done, if that cannot be seen.
struct Note {
    text: String,
    _ends: Timeout,
}

const fn message(msg: LectureMsg) -> Msg {
    Msg::Lecture(msg)
}

/// `None` if there is no ready lecture with this name, or if the library has not loaded.
pub fn ready_text(name: &str, page: &Page) -> Option<String> {
    page.library.lectures().iter().find(|entry| entry.name() == name).map(|entry| entry.source().into())
}

impl Lectures {
    pub fn items(&self) -> &[LectureItem] {
        &self.lecture.items
    }

    /// The title of the open lecture, without Markdown.
    fn title(&self) -> String {
        self.formatting.plain(self.lecture.title())
    }

    /// Whether the user has worked on a lecture on this page.
    pub const fn is_in_use(&self) -> bool {
        self.own_id().is_some() && !self.lecture.items.is_empty()
    }

    /// Stores the changes to the user's lectures. Returns whether they will all survive a reload.
    pub fn prepare_reload(&self) -> bool {
        if !self.is_loaded {
            // The tab can still have changes from before the last reload, which must not be overwritten.
            return true;
        }
        self.saved.store_in_tab()
    }

    /// Whether the lecture has the keys and the screen.
    pub const fn is_presented(&self, page: &Page) -> bool {
        self.presentation.is_some() && page.places.presenting
    }

    pub fn open_dialog(&mut self, page: &mut Page) {
        page.session.pause();
        self.load();
        self.formatting.load(page);
        if let Some(presentation) = &self.presentation {
            page.places.focus(view::item_id(presentation.index));
        } else {
            self.choose_and_open(self.chosen_id(), page);
        }
        self.refresh(page);
        self.removals.clear();
        self.asks_to_delete = false;
        self.shows_text = self.problem.is_some();
    }

    pub fn update(&mut self, msg: LectureMsg, page: &mut Page) {
        match msg {
            LectureMsg::Packed { title, address } => {
                self.append(LectureItem::of_address(&title, &address), page);
            }
            LectureMsg::AddHeading => {
                let heading = LectureItem::of_heading(t!("A heading"));
                if self.change_items(page, |items| items.push(heading)).is_some() {
                    self.shows_text = true;
                    self.must_select_heading = true;
                    page.places.focus(view::TEXT);
                }
            }
            LectureMsg::Move { from, to } => self.move_item(from, to, page),
            LectureMsg::Remove(index) => self.remove_item(index, page),
            LectureMsg::RemoveLecture => self.remove_lecture(page),
            LectureMsg::Undo => self.undo(page),
            LectureMsg::RestoreItem(nth) => {
                self.removals.clear();
                self.restore_item(nth, page);
            }
            LectureMsg::RestoreLecture(id) => {
                self.removals.clear();
                self.restore_lecture(id, page);
            }
            LectureMsg::AskToDelete => {
                self.asks_to_delete = true;
                page.places.focus(chooser::CANCEL_DELETION);
            }
            LectureMsg::CancelDeletion => {
                self.asks_to_delete = false;
                page.places.focus(chooser::DELETE);
            }
            LectureMsg::DeleteRemoved => self.delete_removed(page),
            LectureMsg::ShowText(shows) => self.shows_text = shows || self.problem.is_some(),
            LectureMsg::Type(text) => self.type_text(text, page),
            LectureMsg::New => self.choose_and_open(self.saved.unused_id(), page),
            LectureMsg::Copy => _ = self.save_copy(self.text.clone(), page),
            LectureMsg::OpenOwn(id) => self.choose_and_open(id, page),
            LectureMsg::OpenReady(name) => {
                if let Some(text) = ready_text(&name, page) {
                    self.open(Origin::Ready(name), text, page);
                    self.shows_text = false;
                    self.added = None;
                }
            }
            LectureMsg::Open(None) => self.say(list::too_long(), page),
            LectureMsg::Open(Some(text)) => self.open_file(&text, page),
            LectureMsg::Save => self.save(page),
            LectureMsg::Linked(number, link) => {
                if number == self.links {
                    self.link = Some(link.map_or(Link::TooLong, |link| Link::Made(link.into())));
                }
            }
            LectureMsg::ParserLoaded(parser) => {
                self.formatting.receive(parser, &self.lecture.items);
                if page.is_at_slide() {
                    // This also updates the title of the browser's tab, which can still contain Markdown.
                    self.store_position(page);
                }
            }
            LectureMsg::Overflowing(indexes) => self.overflowing = indexes,
            LectureMsg::End => self.end(page),
            LectureMsg::EndNote => self.note = None,
        }
    }

    pub fn after_rendering(&mut self, page: &Page) {
        if std::mem::take(&mut self.must_select_heading) {
            // A field counts in units of UTF-16.
            let length = |text: &str| text.encode_utf16().count() as u32;
            let end = length(self.text.trim_end());
            browser::select_in(view::TEXT, end.saturating_sub(length(t!("A heading"))), end);
        }
        match self.scrolls_to.take() {
            Some(Entrance::End) => browser::scroll_to_end(sheet::SHEET),
            Some(_) => browser::scroll_to_start(sheet::SHEET),
            None => {}
        }
        self.measure_probes(page);
    }

    /// Makes this the text of the open lecture, without saving it.
    fn show_text(&mut self, text: String, page: &mut Page) {
        let read = Lecture::read(&text);
        self.text = text;
        self.asks_to_delete = false;
        self.problem = read.as_ref().err().cloned();
        self.shows_text |= self.problem.is_some();
        let before = std::mem::replace(&mut self.lecture, read.unwrap_or_default());
        self.formatting.load(page);
        self.formatting.parse(&self.lecture.items);
        self.follow_shown(&before.items, page);
        self.make_link(page);
    }

    fn save(&mut self, page: &Page) {
        let title: String = self.title().chars().take(60).collect();
        let said = if browser::save(&format!("{}.md", file_part(&title)), "text/markdown", &self.text) {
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
        if let Some(ready) = page.library.lectures().iter().find(|ready| ready.source() == self.text) {
            self.link = Some(Link::Made(format!("{address}?lecture={}", ready.name()).into()));
            return;
        }
        self.link = Some(Link::Coming);
        let number = self.links;
        let on = page.on.clone();
        let content = list::without_comments(&self.text).into_bytes();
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
