//! Opens the log of any Raft cluster, and shows what it proves: the leaders, the first broken rule, and the lines
//! of the file beside the stage. The log of a server opens with its timeline. The page plays a log like a run: see [`crate::log_session`].

mod ask;
mod node;
mod outage;
mod phrases;
mod sample;
mod timeline;
mod verdict;
pub mod view;

use recraft_i18n::t;
use recraft_scene::svg::svg;
use recraft_session::{Action, Travel};
use recraft_share::{Packing, text};
use recraft_trace::plain;
use recraft_worker::{Answer, LogFile, Request};
use yew::AttrValue;

use crate::activity::Opening;
use crate::browser::{Given, Way, address, pack, save, show_within};
use crate::features::stage::Stage;
use crate::keep;
use crate::log_session::{Log, LogSession, name_of_pasted};
use crate::msg::{Dialog, LogMsg, Msg};
use crate::page::Page;
use crate::page::places::DialogEvent;
use crate::work::{Job, News, WorkFailure};

pub use ask::asking;
pub use outage::can_play_outage;
use phrases::Writing;
pub use sample::sample_button;
pub use timeline::TIMELINE;

/// The largest file that is read, in bytes.
pub const FILE_MAX: u32 = 60_000_000;
/// The prefix of a log in a link.
pub const LINK: &str = "log=";
/// The longest log that a link can contain, in bytes.
pub const LINKED_MAX: usize = 2_000_000;
/// The id of the line that contains the current event.
const CURRENT: &str = "trace-current";

#[derive(Default)]
pub struct LogReader {
    /// The text in the field for lines.
    typed: String,
    /// Whether the file of the sample log is on its way.
    awaits_sample: bool,
    /// The files that the worker reads.
    reading: Vec<LogFile>,
    job: Option<Job>,
    /// Whether no worker could start, so that the page reads them itself.
    is_reading_here: bool,
    /// Why the last files could not be read, and these files.
    refused: Option<AttrValue>,
    refused_files: Vec<LogFile>,
    /// The phrases that the user writes now.
    writing: Option<Writing>,
    /// What has become of the files, until the application has passed it on.
    pub outcome: Option<Result<(), String>>,
    /// The link to the lab with this log.
    pub link: Option<AttrValue>,
    /// The event to whose line the list was last scrolled.
    scrolled_to: Option<usize>,
    asking: outage::Asking,
    timeline: timeline::Handling,
    /// Whether a blank run has taken the place of a log, and only a dialog has said so.
    must_explain_run: bool,
}

/// What the page says if it has a blank run in the place of a log.
fn open_again(names: &str) -> String {
    if names.is_empty() {
        t!("The browser does not keep logs. Read the pasted lines again.").into()
    } else {
        t!("The browser does not keep logs. Open this log again: {names}", names)
    }
}

impl LogReader {
    /// Has what the user had typed before a reload.
    pub fn stored() -> Self {
        let typed = keep::PASTED_LOG.text().unwrap_or_default();
        Self { typed, asking: outage::Asking::stored(), ..Self::default() }
    }

    pub fn update(&mut self, msg: LogMsg, page: &mut Page, stage: &Stage) {
        match msg {
            LogMsg::Open(files) => self.open(files, page),
            LogMsg::Sample => self.fetch_sample(page),
            LogMsg::SampleFetched(file) => self.open_sample(file.as_deref(), page),
            LogMsg::Type(text) => {
                if text.len() <= keep::TEXTS_MAX {
                    keep::PASTED_LOG.set_text(&text);
                } else {
                    keep::PASTED_LOG.forget();
                }
                self.typed = text;
            }
            LogMsg::ReadTyped => {
                self.open(vec![(name_of_pasted().into(), Some(self.typed.clone()))], page);
            }
            LogMsg::Read(sent) => {
                if let Some(news) = sent.to(&mut self.job) {
                    self.receive(news, page);
                }
            }
            LogMsg::Line(line) => {
                let log = page.log();
                let event = log.and_then(|shown| shown.log.event_at(shown.event(), line));
                if let Some(event) = event {
                    page.act(Action::Travel(Travel::ToEvent(event as u64)));
                }
            }
            LogMsg::Outage(msg) => self.asking.update(msg, page),
            LogMsg::Timeline(msg) => self.timeline.update(msg, page),
            LogMsg::Stop => self.stop(),
            LogMsg::TryPhrases(text) => self.try_phrases(text, page),
            LogMsg::UsePhrases => self.use_phrases(page),
            LogMsg::Linked(link) => self.link = link,
            LogMsg::Save => _ = save("log.svg", "image/svg+xml", &svg(&stage.scene)),
            LogMsg::Close => {
                page.activities
                    .came_from()
                    .iter()
                    .for_each(|kept| page.on.emit(Msg::GoBack(kept.visit.number)));
            }
        }
    }

    /// Reads these files, and shows them as one log.
    pub fn open(&mut self, files: Given, page: &mut Page) {
        self.stop();
        if let Some((name, _)) = files.iter().find(|(_, text)| text.is_none()) {
            let limit = FILE_MAX / 1_000_000;
            return self.refuse(t!("“{name}” is too large. A log can have at most {limit} MB.", name, limit));
        }
        // Pasted text can have colours, too.
        let file = |(name, text): (String, Option<String>)| LogFile {
            name,
            text: plain(text.unwrap_or_default().into_bytes()),
        };
        let files = files.into_iter().map(file).collect();
        let request = Request::ReadLog { files, phrases: phrases::remembered() };
        page.start_job(&mut self.job, &request, |sent| Msg::Log(LogMsg::Read(sent)));
        if let Request::ReadLog { files, .. } = request {
            self.reading = files;
        }
    }

    /// Stops reading.
    pub fn stop(&mut self) {
        (self.reading, self.job, self.refused) = (Vec::new(), None, None);
        (self.refused_files, self.writing) = (Vec::new(), None);
        self.is_reading_here = false;
        self.awaits_sample = false;
    }

    fn refuse(&mut self, why: String) {
        self.refused = Some(why.clone().into());
        self.outcome = Some(Err(why));
    }

    fn receive(&mut self, news: News, page: &mut Page) {
        let files = std::mem::take(&mut self.reading);
        match news {
            // Some pages do not allow workers.
            Err(WorkFailure::NoWorkers | WorkFailure::NotLoaded) if !self.is_reading_here => {
                let request = Request::ReadLog { files: files.clone(), phrases: phrases::remembered() };
                self.job = Some(page.read_log_here(&request, |sent| Msg::Log(LogMsg::Read(sent))));
                (self.reading, self.is_reading_here) = (files, true);
            }
            Ok(Answer::LogRead(read)) => match Log::read(files, &read, &phrases::remembered()) {
                Some(log) => {
                    page.open(Opening::Log(Box::new(LogSession::new(log))));
                    self.outcome = Some(Ok(()));
                    self.restore_phrases(page);
                }
                None => self.refuse(WorkFailure::BrokeDown.words().into()),
            },
            Ok(Answer::Failed(why)) => {
                self.refused_files = files;
                self.restore_phrases(page);
                self.refuse(why);
            }
            Ok(_) => self.refuse(WorkFailure::BrokeDown.words().into()),
            Err(failure) => self.refuse(failure.words().into()),
        }
    }

    /// Another activity is on the stage. If it is a log that is short enough, this makes a link with all of it.
    pub fn begin_again(&mut self, page: &mut Page) {
        (self.link, self.scrolled_to) = (None, None);
        self.asking.close();
        self.timeline = timeline::Handling::default();
        self.must_explain_run = page.lost_log().is_some();
        if self.must_explain_run {
            page.places.open(Some(Dialog::Trace));
        }
        let text = page.log().and_then(|shown| shown.log.text());
        let Some(text) = text.filter(|text| text.len() <= LINKED_MAX) else { return };
        let on = page.on.clone();
        pack(Way::Pack, text.into(), recraft_share::TEXT_MAX / 2, move |packed| {
            let text = packed.ok().map(|packed| text::write(Packing::Deflated, &packed));
            let link = text.map(|text| format!("{}#{LINK}{text}", address()).into());
            on.emit(Msg::Log(LogMsg::Linked(link)));
        });
    }

    pub fn hear_dialog(&mut self, event: DialogEvent, page: &mut Page) {
        if event == DialogEvent::Closed
            && std::mem::take(&mut self.must_explain_run)
            && let Some(advice) = page.lost_log().map(open_again)
        {
            page.complain(advice);
        }
    }

    /// Scrolls to the line of the event. Only when the event has changed, so that the user can read other lines.
    pub fn scroll(&mut self, page: &Page) {
        let event = match page.log() {
            Some(shown) if shown.shows_events() => Some(shown.event()),
            _ => None,
        };
        if std::mem::replace(&mut self.scrolled_to, event) != event && event.is_some() {
            show_within(CURRENT);
        }
    }
}
