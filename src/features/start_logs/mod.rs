//! Start from logs: the user types or pastes the rows of a slide, and the board follows each key. The run on the stage stays
//! as it is until they ask for these logs, or for their history.

pub mod model;
pub mod view;

use recraft_words::t;

use crate::browser::select_in;
use crate::keep::{self, TypedText};
use crate::msg::{Msg, SharingMsg, StartLogsMsg};
use crate::page::Page;
use crate::page::opening::FORWARD;

use model::Draft;

/// The id of the text field.
const FIELD: &str = "logs-text";

#[derive(Default)]
pub struct StartLogs {
    /// It stays after Cancel, so that nobody loses what they have typed.
    draft: Option<Draft>,
    /// The text of the draft, with the texts that the user has typed before.
    typed: TypedText,
    is_open: bool,
    /// Whether the text must be selected when the field is there, so that one paste replaces it.
    must_select_text: bool,
}

impl StartLogs {
    /// `None` while the editor is closed.
    pub fn draft(&self) -> Option<&Draft> {
        if self.is_open { self.draft.as_ref() } else { None }
    }

    pub fn has_earlier_text(&self) -> bool {
        self.typed.has_earlier()
    }

    pub fn update(&mut self, msg: StartLogsMsg, page: &mut Page) {
        match (msg, &mut self.draft) {
            (StartLogsMsg::Open, _) => self.open(page),
            (StartLogsMsg::Close, _) => {
                self.is_open = false;
                page.places.focus(if page.places.presenting { "hall-start" } else { "layout" });
            }
            (StartLogsMsg::Type(text), Some(draft)) => {
                draft.set_text(text);
                self.store();
            }
            (StartLogsMsg::BringBack, Some(draft)) => {
                self.typed.bring_back();
                draft.set_text(self.typed.as_str().to_owned());
                self.store();
                page.places.focus(FIELD);
            }
            (StartLogsMsg::Crown(node), Some(draft)) => {
                draft.crown(node);
                self.store();
            }
            (StartLogsMsg::Term(term), Some(draft)) => {
                draft.set_term(term);
                self.store();
            }
            (StartLogsMsg::Show, Some(draft)) => {
                // The editor stays until the run is there, so that the old run does not appear between them.
                if let Some(text) = draft.scenario() {
                    page.on.emit(Msg::Sharing(SharingMsg::OpenText { text, plays: false }));
                }
            }
            (StartLogsMsg::History, Some(draft)) if self.is_open => {
                if let Ok(text) = draft.history.clone() {
                    play(text, page);
                }
            }
            (StartLogsMsg::History, Some(draft)) if draft.is_shown_in(&page.session) => {
                match draft.history.clone() {
                    Ok(text) => play(text, page),
                    Err(why) => page.complain(why),
                }
            }
            (StartLogsMsg::History, _) => match Draft::of(&page.session) {
                Draft { is_example: true, .. } => page.complain(t!(
                    "The lab finds a history only for short logs without snapshots or changes of members."
                )),
                Draft { history: Ok(text), .. } => play(text, page),
                Draft { history: Err(why), .. } => page.complain(why),
            },
            (_, None) => {}
        }
    }

    fn open(&mut self, page: &mut Page) {
        if !page.has_run() {
            page.complain(t!("Close the log first. Then you can start from logs of your own."));
            return;
        }
        if page.activity().hides_the_answer(&page.session) {
            page.complain(t!("Answer the question first."));
            return;
        }
        page.session.pause();
        page.places.open(None);
        if self.draft.is_none() {
            self.restore(page);
        }
        let fresh = Draft::of(&page.session);
        // What the user has typed stays, unless another run has changed the logs since then.
        let text = page.session.origin.text.as_deref();
        let stays = |kept: &Draft| {
            kept.began_like(&fresh)
                || kept.is_shown_in(&page.session)
                || text.is_some_and(|text| kept.has_as_history(text))
        };
        let draft = match self.draft.take() {
            Some(kept) if stays(&kept) => kept,
            _ => fresh,
        };
        self.typed.show(draft.text.clone());
        self.draft = Some(draft);
        self.is_open = true;
        self.must_select_text = true;
        page.places.focus(FIELD);
    }

    fn store(&mut self) {
        if let Some(draft) = &self.draft {
            self.typed.set(draft.text.clone());
            keep::LOGS_FORM.set_value(&draft.form());
        }
    }

    /// Takes the draft of this tab from before a reload. That of another tab or visit is only an earlier text.
    fn restore(&mut self, page: &Page) {
        self.typed = TypedText::open(keep::LOGS_TEXT, String::new());
        if let Some(form) = keep::LOGS_FORM.value() {
            self.draft = Some(Draft::restored(self.typed.as_str().to_owned(), form, &page.session));
        }
    }

    /// Another activity is on the stage.
    pub fn close(&mut self, page: &mut Page) {
        if std::mem::take(&mut self.is_open) {
            let play = if page.places.presenting { "hall-play" } else { "play" };
            page.places.focus(if page.session.has_lesson() { FORWARD } else { play });
        }
    }

    /// Call this after a rendering.
    pub fn select_text(&mut self) {
        if std::mem::take(&mut self.must_select_text) {
            select_in(FIELD, 0, u32::MAX);
        }
    }
}

fn play(text: String, page: &Page) {
    page.on.emit(Msg::Sharing(SharingMsg::OpenText { text, plays: true }));
}
