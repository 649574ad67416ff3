//! The editor for lessons and scenarios: its text, the worker's results for it, and how to play it.

pub mod model;
pub mod view;

use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_scenario::with_edition;
use recraft_worker::{Answer, Request};

use crate::activity::Asker;
use crate::browser::{self, Timeout};
use crate::features::sharing::model::NewLink;
use crate::keep::{self, TypedText};
use crate::msg::{Dialog, EditorMsg, Msg, SharingMsg, StartAt};
use crate::page::Page;
use crate::page::opening::FORWARD;
use crate::ui::place::{before, place_of};
use crate::work::{Job, News};
use model::{BYTES_MAX, Diagnosis, Writing, blank, with_head};
use view::WRITING;

/// How long after the last key press the text is checked.
const PAUSE_MS: u32 = 250;
/// After this long, the editor says that it is playing the text.
const PATIENCE_MS: u32 = 1_000;

#[derive(Default)]
pub struct Editor {
    pub writing: Writing,
    /// The worker's current job for the text.
    job: Option<Job>,
    /// Whether the text has changed since the last job started.
    stale: bool,
    /// Whether the job plays the text. That can take minutes.
    plays: bool,
    pause: Option<Timeout>,
    /// Whether the stored text has been loaded.
    opened: bool,
}

impl Editor {
    pub fn update(&mut self, msg: EditorMsg, page: &mut Page) {
        match msg {
            EditorMsg::Typed(text) => self.typed(text, page),
            EditorMsg::Look => self.look_over(page),
            EditorMsg::Answered(sent) => {
                if let Some(news) = sent.to(&mut self.job) {
                    self.handle_report(news, page);
                }
            }
            EditorMsg::Put(word) => {
                let spaced = format!("{word} ");
                let text = browser::put_before_caret(WRITING, self.writing.offered.typed, &spaced);
                if let Some(text) = text {
                    self.typed(text, page);
                }
            }
            EditorMsg::Offers => _ = browser::focus("offer-0"),
            EditorMsg::GoTo(flaw) => {
                let from = place_of(self.writing.text.as_str(), flaw.line, flaw.column);
                browser::select_in(WRITING, from, from + flaw.width);
            }
            EditorMsg::Begin(text) => self.put_text(text, page),
            EditorMsg::Opened(Some(text)) if text.len() <= BYTES_MAX => self.put_text(text, page),
            EditorMsg::Opened(_) => {
                let why = t!(
                    "This file cannot be opened. It does not exist, it is not a text file, or it is larger than {limit} kB.",
                    limit = BYTES_MAX / 1000
                );
                self.writing.diagnosis = Diagnosis::Unseen(why);
            }
            EditorMsg::BringBack => {
                self.writing.text.bring_back();
                self.show_replaced(page);
            }
            EditorMsg::Record => self.record(page),
            EditorMsg::Save => {
                let writing = &self.writing;
                if !browser::save(&writing.file_name(), "text/plain", &writing.to_export()) {
                    self.writing.diagnosis = Diagnosis::Unseen(
                        t!("This browser does not allow the page to save files. Copy the text instead.")
                            .into(),
                    );
                }
            }
            EditorMsg::Link => {
                let on = page.on.clone();
                let page = browser::address();
                NewLink::scenario(&self.writing.to_export(), Edition::LATEST).pack(move |link| {
                    let copied = move |done| on.emit(Msg::Editor(EditorMsg::Linked(done)));
                    browser::copy(&format!("{page}#{link}"), copied);
                });
            }
            EditorMsg::Linked(true) => self.writing.is_copied = true,
            EditorMsg::Linked(false) => {
                self.writing.diagnosis = Diagnosis::Unseen(
                    t!("This browser does not allow the page to copy. Play the lesson, then choose “Share”.")
                        .into(),
                );
            }
            EditorMsg::Play => self.play(page),
            EditorMsg::PlayIn { text, edition } => {
                self.open(page);
                let corrected = with_edition(&text, edition);
                if self.writing.text.as_str() == text {
                    self.typed(corrected, page);
                    self.play(page);
                } else {
                    // The author has written on since then.
                    page.on.emit(Msg::Sharing(SharingMsg::OpenText { text: corrected, plays: false }));
                }
            }
        }
    }

    fn play(&mut self, page: &Page) {
        let text = self.writing.text.as_str().to_owned();
        self.ask(&Request::Play { text, edition: None }, page);
        self.look_after(PATIENCE_MS, page);
    }

    /// Prepares the editor: loads the stored text, or a blank lesson.
    pub fn open(&mut self, page: &Page) {
        if std::mem::replace(&mut self.opened, true) {
            self.writing.text.refresh();
        } else {
            self.writing.text = TypedText::open(keep::LESSON_TEXT, blank());
            self.changed(page);
        }
    }

    /// Replaces the text. The user can get the old one back.
    fn put_text(&mut self, text: String, page: &Page) {
        if self.fits(&text) {
            self.writing.text.replace(text);
            self.show_replaced(page);
        }
    }

    fn show_replaced(&mut self, page: &Page) {
        browser::replace_text(WRITING, self.writing.text.as_str());
        self.changed(page);
    }

    fn typed(&mut self, text: String, page: &Page) {
        if self.fits(&text) {
            self.writing.text.set(text);
            self.changed(page);
        }
    }

    /// Whether the text is short enough. If not, the editor says so.
    fn fits(&mut self, text: &str) -> bool {
        let fits = text.len() <= BYTES_MAX;
        if !fits {
            self.writing.diagnosis =
                Diagnosis::Unseen(t!("A lesson can have at most {limit} kB.", limit = BYTES_MAX / 1000));
        }
        fits
    }

    /// Checks the new text soon.
    fn changed(&mut self, page: &Page) {
        self.writing.is_copied = false;
        self.stale = true;
        self.job.take_if(|_| self.plays);
        self.look_after(PAUSE_MS, page);
    }

    fn look_after(&mut self, ms: u32, page: &Page) {
        let on = page.on.clone();
        self.pause = Some(Timeout::new(ms, move || on.emit(Msg::Editor(EditorMsg::Look))));
    }

    /// Asks the worker to check the text. If the worker is busy, the text is checked afterwards.
    fn look_over(&mut self, page: &Page) {
        if self.job.is_none() {
            self.stale = false;
            let text = self.writing.text.as_str().to_owned();
            self.ask(&Request::Check { text }, page);
        } else if self.plays {
            self.writing.diagnosis =
                Diagnosis::Unseen(t!("Playing the scenario… Change the text to stop.").into());
        }
    }

    fn ask(&mut self, request: &Request, page: &Page) {
        self.plays = matches!(request, Request::Play { .. });
        page.start_job(&mut self.job, request, |sent| Msg::Editor(EditorMsg::Answered(sent)));
    }

    fn handle_report(&mut self, news: News, page: &mut Page) {
        match news {
            Ok(answer @ (Answer::Checked(_) | Answer::Warned(_))) => {
                self.writing.diagnosis = match answer {
                    Answer::Warned(warnings) => Diagnosis::Warned(warnings),
                    Answer::Checked(flaws) if !flaws.is_empty() => Diagnosis::Flawed(flaws),
                    _ => Diagnosis::Fine,
                };
                if let Some((text, caret)) = browser::text_and_caret(WRITING) {
                    self.ask(&Request::Complete { before: before(&text, caret).to_owned() }, page);
                    return;
                }
            }
            Ok(Answer::Completed(offered)) => self.writing.offered = offered,
            Ok(Answer::Written(text)) => {
                self.put_text(with_head(&text), page);
                page.places.open(Some(Dialog::Writing));
            }
            // Also if the run did not go as the lesson expects.
            Ok(Answer::Played(played)) => {
                self.pause = None;
                self.writing.diagnosis = if played.failings.is_empty() {
                    Diagnosis::Fine
                } else {
                    Diagnosis::Flawed(played.failings.clone())
                };
                page.open_scenario(played, Asker::Author, StartAt::Beginning);
                page.places.focus(FORWARD);
            }
            Ok(_) => self.writing.diagnosis = Diagnosis::Unseen(t!("The text could not be checked.").into()),
            Err(failure) => self.writing.diagnosis = Diagnosis::Unseen(failure.words().into()),
        }
        if self.stale {
            self.look_over(page);
        }
    }

    /// Writes the run of the current branch as a lesson with a caption for each note.
    fn record(&mut self, page: &Page) {
        let mut run = page.session.history().run();
        let notes = page.session.written_notes();
        let until_us = notes.iter().map(|note| note.at_us).fold(page.session.world().now_us(), u64::max);
        run.commands.retain(|timed| timed.at_us <= until_us);
        self.ask(&Request::Write { run, until_us, notes }, page);
    }
}
