//! Start from logs: the user types or pastes the rows of a slide, and the board follows each key. The run on the stage stays
//! as it is until they ask for these logs, or for their history.

pub mod link;
pub mod model;
pub mod question;
pub mod view;

use recraft_i18n::t;
use recraft_scene::view::Crowning;

use crate::browser::{replace_text, select_in};
use crate::keep::{self, TypedText};
use crate::msg::{Msg, SharingMsg, StartLogsMsg};
use crate::page::Page;
use crate::page::opening::FORWARD;

use link::LogsLink;
use model::{Draft, Problem};

/// The id of the text field.
const FIELD: &str = "logs-text";

#[derive(Default)]
pub struct StartLogs {
    /// It stays after Cancel, so that nobody loses what they have typed.
    draft: Option<Draft>,
    /// The text of the draft, with the texts that the user has typed before.
    typed: TypedText,
    mode: Mode,
    /// Whether the text must be selected when the field is there, so that one paste replaces it.
    must_select_text: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Mode {
    #[default]
    Closed,
    Editing,
    /// The board shows logs that cannot exist, without the editor.
    Asking {
        is_answered: bool,
    },
}

/// How logs have come onto the board.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShownLogs {
    /// A worker plays their scenario.
    AsRun,
    AsQuestion,
}

impl StartLogs {
    /// The logs that the board shows in place of the run.
    pub fn draft(&self) -> Option<&Draft> {
        if self.mode == Mode::Closed { None } else { self.draft.as_ref() }
    }

    pub fn is_editing(&self) -> bool {
        self.mode == Mode::Editing
    }

    /// Whether the answer is shown, if the board has logs that cannot exist as a question.
    pub const fn question(&self) -> Option<bool> {
        if let Mode::Asking { is_answered } = self.mode { Some(is_answered) } else { None }
    }

    /// The crowns and the frames on the board of a draft.
    pub fn crowning(&self, draft: &Draft) -> Crowning {
        let crowning = draft.crowning();
        match self.question() {
            None => crowning,
            Some(true) => Crowning { is_final: true, ..crowning },
            Some(false) => Crowning { leader: crowning.leader, is_final: true, ..Crowning::default() },
        }
    }

    /// The address of the typed logs, if the board shows them.
    ///
    /// # Errors
    /// If their text must be corrected first.
    pub fn link(&self, page: &Page) -> Result<Option<LogsLink>, &'static str> {
        let Some(draft) = &self.draft else { return Ok(None) };
        if self.mode == Mode::Closed && !draft.is_shown_in(&page.session) {
            return Ok(None);
        }
        match draft.why_not_shown() {
            Some(why) => Err(why),
            None => Ok(Some(draft.link())),
        }
    }

    /// The scenario that leads to the logs on the board.
    ///
    /// # Errors
    /// Says why there is none.
    pub fn history(&self, page: &Page) -> Result<String, String> {
        if let Some(draft) = &self.draft
            && (self.mode != Mode::Closed || draft.is_shown_in(&page.session))
        {
            return draft.history.clone();
        }
        let draft = Draft::of(&page.session);
        if draft.is_example {
            return Err(t!(
                "The lab finds a history only for short logs without snapshots or changes of members."
            )
            .into());
        }
        draft.history
    }

    /// Shows the logs of an address. What the user has typed before can be brought back.
    ///
    /// # Errors
    /// Says why they cannot be read.
    pub fn show_link(&mut self, logs: &LogsLink, page: &mut Page) -> Result<ShownLogs, String> {
        let mut draft = Draft::of(&page.session);
        draft.is_example = false;
        draft.set_text(logs.text.clone());
        draft.set_term(logs.term);
        match &draft.problem {
            Some(Problem::Unreadable(unreadable)) => return Err(link::refusal(unreadable)),
            // A figure has only runs.
            Some(Problem::Impossible(objection)) if draft.slide.nodes() == 0 || page.embedded.is_some() => {
                return Err(objection.why.clone());
            }
            Some(Problem::Impossible(_)) | None => {}
        }
        if self.draft.is_none() && page.embedded.is_none() {
            self.restore(page);
        }
        self.typed.show(draft.text.clone());
        self.draft = Some(draft);
        Ok(self.show(page))
    }

    fn show(&mut self, page: &mut Page) -> ShownLogs {
        // The editor stays until the run is there, so that the old run does not appear between them.
        if let Some(text) = self.draft.as_ref().and_then(Draft::scenario) {
            page.on.emit(Msg::Sharing(SharingMsg::OpenText { text, plays: false }));
            return ShownLogs::AsRun;
        }
        self.mode = Mode::Asking { is_answered: false };
        page.session.pause();
        page.awaits_run = false;
        page.places.focus(question::FIRST);
        ShownLogs::AsQuestion
    }

    pub fn has_earlier_text(&self) -> bool {
        self.typed.has_earlier()
    }

    pub fn update(&mut self, msg: StartLogsMsg, page: &mut Page) {
        match (msg, &mut self.draft) {
            (StartLogsMsg::Open, _) => self.open(page),
            (StartLogsMsg::Close, _) => {
                self.mode = Mode::Closed;
                page.places.focus(if page.places.presenting { "hall-start" } else { "play" });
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
            (StartLogsMsg::Change(change), Some(draft)) => {
                draft.change(&change);
                // Otherwise, the browser's own Undo would mix the old text with the new one.
                replace_text(FIELD, &draft.text);
                select_in(FIELD, u32::MAX, u32::MAX);
                self.store();
                // The button can go away with its note.
                page.places.focus(FIELD);
            }
            (StartLogsMsg::Crown(_), _) if self.mode != Mode::Editing => {}
            (StartLogsMsg::Crown(node), Some(draft)) => {
                draft.crown(node);
                self.store();
            }
            (StartLogsMsg::Term(term), Some(draft)) => {
                draft.set_term(term);
                self.store();
            }
            (StartLogsMsg::Show, Some(draft)) => {
                if draft.why_not_shown().is_none() {
                    self.show(page);
                }
            }
            (StartLogsMsg::OpenLink(logs), _) => {
                if let Err(why) = self.show_link(&LogsLink::read(&logs), page) {
                    page.refuse(why);
                }
            }
            (StartLogsMsg::Answer(is_answered), _) => {
                if self.question().is_some() {
                    self.mode = Mode::Asking { is_answered };
                }
            }
            (StartLogsMsg::History, _) => match self.history(page) {
                Ok(text) => page.on.emit(Msg::Sharing(SharingMsg::OpenText { text, plays: true })),
                // The editor says why.
                Err(_) if self.is_editing() => {}
                Err(why) => page.complain(why),
            },
            (_, None) => {}
        }
    }

    fn open(&mut self, page: &mut Page) {
        if !page.has_run() {
            page.complain(t!("Close the log first. Then you can start from logs of your own."));
            return;
        }
        if self.question().is_some() {
            return self.edit(page);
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
        self.edit(page);
    }

    fn edit(&mut self, page: &mut Page) {
        self.mode = Mode::Editing;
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
        if std::mem::take(&mut self.mode) != Mode::Closed {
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
