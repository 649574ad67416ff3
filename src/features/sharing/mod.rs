//! Links, files, pictures and recordings of the run, and shared runs that are opened. See `recraft_share`.

pub mod address;
pub mod files;
pub mod html;
pub mod model;
mod notes;
pub mod qr;
pub mod recording;
pub mod span;
pub mod students;
pub mod view;
pub mod worksheet;

use std::rc::Rc;

use recraft_i18n::t;
use recraft_scene::lanes::Detail;
use recraft_scene::view::View;
use recraft_session::Action;
use recraft_session::link::parse;
use recraft_share::scenario::{BEGINS as SCENARIO_LINK, ScenarioLink};
use recraft_share::{BODY_MAX, LinkError, Packing, Shared, TEXT_MAX, WORTH_PACKING, library, text};
use yew::Callback;

use crate::activity::Opening;
use crate::browser::{self, Listener, Timeout, Way, on_drop, on_fragment, pack};
use crate::features::log_reader::{FILE_MAX as LOG_MAX, LINK as LOG_LINK, LINKED_MAX};
use crate::features::marks;
use crate::features::start_logs::link::BEGINS as TYPED_LOGS_LINK;
use crate::msg::Dialog;
use crate::msg::{LessonsMsg, Linked, LogMsg, Msg, PresentationMsg, SharingMsg, StartAt, StartLogsMsg};
use crate::page::Page;
use crate::page::library::scenario_with;
use crate::work::Job;
use address::Address;

use address::{OnStage, Purpose};
use model::{IncomingRun, NewLink, branches_note};
use recording::Recording;
use span::Span;
use view::{Form, Link};

/// How the part after `#` begins in a link to a run.
pub const RUN_LINK: &str = "r=";
/// How it begins in a link to a lecture.
pub const LECTURE_LINK: &str = "lecture=";
/// How it begins in a link to what a student has handed in.
pub const WORK_LINK: &str = "work=";

/// The address of a page that `recraft open` has written, and the file in it: the name of a log, and then its lines.
const LOG_INSIDE: &str = "log-inside";
const FILE_INSIDE: &str = "./log-inside.txt";

/// The runs that links of the first releases refer to.
const LIBRARY_RUNS: &str = "./library-runs.txt";

/// Whether the address asks for a shared run, log, scenario or lecture that it contains.
pub fn is_expected() -> bool {
    let (start, _) = parse(&browser::query());
    if start.ignores_run {
        return false;
    }
    let fragment = browser::fragment();
    [RUN_LINK, LOG_LINK, SCENARIO_LINK, WORK_LINK, LOG_INSIDE, LECTURE_LINK, TYPED_LOGS_LINK]
        .iter()
        .any(|begin| fragment.starts_with(begin))
}

/// The largest scenario that can be opened, in bytes.
pub const FILE_MAX: u32 = 1_000_000;

/// What has become of the latest link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkOutcome {
    /// Its run is on the stage.
    Arrived,
    /// It cannot be opened. The text says why.
    Refused(String),
    /// Its log cannot be read. The text says why.
    Unreadable(String),
    /// Another run was opened before this one was there.
    GivenUp,
}

/// The state of sharing, and of opening shared runs.
#[derive(Default)]
pub struct Sharing {
    /// The choices in the dialog.
    pub form: Rc<Form>,
    /// The news of the latest link, until the application has passed them on.
    pub outcome: Option<LinkOutcome>,
    /// How many links have been made or opened.
    links: u32,
    /// A shared run that is being played up to its moment.
    coming: Option<IncomingRun>,
    /// Whether the shared run plays after it has arrived.
    plays_on: bool,
    /// The worker's job of writing or reading a file.
    pub filing: Option<Job>,
    /// The worker's job of turning the notes into captions.
    captioning: Option<Job>,
    /// Runs out when that job has taken so long that the page must say so.
    patience: Option<Timeout>,
    /// The name of the file that is being opened.
    pub opening: String,
    /// The moment at which the scenario in the file or link will be shown.
    start: StartAt,
    pub recording: Option<Recording>,
    _fragment: Option<Listener>,
    _drops: Option<[Listener; 2]>,
}

impl Sharing {
    /// The state at the start of the page. From now on, links in the address and dropped files are opened.
    /// `plays_on` says whether the first shared run plays at once.
    pub fn new(on: &Callback<Msg>, plays_on: bool) -> Self {
        let address = on.clone();
        let drops = on.clone();
        let hand_ins = on.clone();
        Self {
            plays_on,
            _fragment: on_fragment(move || address.emit(Msg::Sharing(SharingMsg::Address))),
            _drops: on_drop(
                LOG_MAX,
                move |given| drops.emit(Msg::Sharing(SharingMsg::Given(given))),
                move |event| marks::view::take(event, &hand_ins),
            ),
            ..Self::default()
        }
    }

    /// Whether a shared run is being played up to its moment.
    pub const fn is_coming(&self) -> bool {
        self.coming.is_some()
    }

    /// Whether a shared run or a recording needs more frames.
    pub const fn is_busy(&self) -> bool {
        self.coming.is_some() || self.recording.is_some()
    }
}

impl Sharing {
    /// `view` is what the stage shows, for pictures of it.
    pub fn update(&mut self, msg: SharingMsg, page: &mut Page, view: &View) {
        match msg {
            SharingMsg::FromTheBeginning(is) => {
                self.form_mut().from_the_beginning = is;
                self.make_link(page);
            }
            SharingMsg::Packed(number, _) | SharingMsg::ForStudents(number, _) if number != self.links => {}
            SharingMsg::ForStudents(_, link) => self.form_mut().for_students = Some(link.into()),
            SharingMsg::Packed(_, link) => self.show_link(&link, page),
            SharingMsg::OpenText { text, plays } => {
                self.opening = t!("A scenario").into();
                self.plays_on = plays;
                self.open_scenario(page, text, None, StartAt::Beginning);
            }
            SharingMsg::Captions(has_captions) => {
                self.form_mut().has_captions = has_captions;
                self.make_link(page);
            }
            SharingMsg::Captioned(sent) => {
                if let Some(news) = sent.to(&mut self.captioning) {
                    self.finish_link_with_notes(news, page);
                }
            }
            SharingMsg::Dark(dark) => self.form_mut().dark = dark,
            SharingMsg::Scale(scale) => self.form_mut().scale = scale.clamp(1, 4),
            SharingMsg::Span(us) => self.form_mut().span.span_us = us,
            SharingMsg::Svg => self.save_svg(page, view),
            SharingMsg::Png => self.save_png(page, view),
            SharingMsg::Record(video) => self.start_recording(page, video, view),
            SharingMsg::Stop => self.stop_recording(page),
            SharingMsg::Recorded(video) => self.recorded(video),
            SharingMsg::Saved(saved) => self.say_saved(saved),
            SharingMsg::File => self.write_file(page),
            SharingMsg::Given(given) => self.open_files(page, given),
            SharingMsg::Filed(sent) => {
                if let Some(news) = sent.to(&mut self.filing) {
                    self.filed(page, news);
                }
            }
            SharingMsg::Slow => self.say_slow(page),
            SharingMsg::Address => self.open_url(page),
            SharingMsg::Unpacked(number, ..) | SharingMsg::LibraryRuns(number, ..)
                if number != self.links => {}
            SharingMsg::LibraryRuns(_, content, file) => {
                let coming = file
                    .ok_or(LinkError::NoLibrary)
                    .and_then(|file| IncomingRun::read(&content, &library::read(&file)));
                match coming {
                    Ok(coming) => self.expect(page, coming),
                    Err(bad) => self.refuse(&bad),
                }
            }
            SharingMsg::Unpacked(_, linked, content) => {
                let opened = content.and_then(|content| self.open_content(page, linked, content));
                opened.unwrap_or_else(|bad| self.refuse(&bad));
            }
        }
    }

    /// Opens what the URL has after its `#`.
    fn open_url(&mut self, page: &mut Page) {
        page.note_url();
        // The browser's Back button has changed the address, and the page brings its run back.
        if page.knows_address() {
            return;
        }
        let fragment = browser::fragment();
        if fragment.starts_with(WORK_LINK) {
            page.on.emit(Msg::Lessons(LessonsMsg::ShowWork(fragment)));
        } else if fragment.starts_with(LOG_INSIDE) {
            let on = page.on.clone();
            browser::fetch(FILE_INSIDE, move |file| {
                let file = file.unwrap_or_default();
                let (name, text) = file.split_once('\n').unwrap_or((t!("The log"), ""));
                on.emit(Msg::Log(LogMsg::Open(vec![(name.into(), Some(text.into()))])));
            });
        } else if let Some(logs) = fragment.strip_prefix(TYPED_LOGS_LINK) {
            page.on.emit(Msg::StartLogs(StartLogsMsg::OpenLink(logs.into())));
        } else if is_expected() {
            self.open_link(page, &fragment);
        }
    }

    /// `fragment` is the link of the run, without its `#`.
    fn show_link(&mut self, fragment: &str, page: &Page) {
        let stage = OnStage::of(page);
        let (for_link, for_html) = if self.form.from_the_beginning {
            (Purpose::Beginning, Purpose::ShortBeginning)
        } else {
            (Purpose::Link, Purpose::Short)
        };
        let address_for =
            |purpose| if self.form.has_captions { Address::of_run() } else { stage.address(purpose) };
        let figure = html::Figure {
            title: &page.session.title(),
            address: &stage.for_figure(address_for(for_html)),
            fragment,
        };
        let address = address_for(for_link);
        let form = self.form_mut();
        form.html = figure.html(browser::home(), &browser::address()).into();
        form.fragment =
            if fragment.len() > TEXT_MAX { Link::TooLong } else { Link::Made(fragment.to_owned().into()) };
        form.link = form.link_to(&address);
        form.omission = address.omission;
    }

    fn open_content(&mut self, page: &mut Page, linked: Linked, content: Vec<u8>) -> Result<(), LinkError> {
        let text = |content| String::from_utf8(content).map_err(|_| LinkError::Spoilt);
        match linked {
            Linked::Run if Shared::needs_library(&content) => {
                let on = page.on.clone();
                let number = self.links;
                browser::fetch(LIBRARY_RUNS, move |file| {
                    on.emit(Msg::Sharing(SharingMsg::LibraryRuns(number, content, file)));
                });
            }
            Linked::Run => self.expect(page, IncomingRun::read(&content, &[])?),
            Linked::Scenario { edition, start } => {
                self.opening = t!("A scenario").into();
                self.open_scenario(page, text(content)?, Some(edition), start);
            }
            Linked::Log => {
                let log = vec![(t!("The log").into(), Some(text(content)?))];
                page.on.emit(Msg::Log(LogMsg::Open(log)));
            }
            Linked::Lecture => page.on.emit(Msg::Presentation(PresentationMsg::Linked(text(content)?))),
        }
        Ok(())
    }

    fn form_mut(&mut self) -> &mut Form {
        Rc::make_mut(&mut self.form)
    }

    /// Prepares the dialog for sharing. Pauses the run, because a link shares one moment.
    pub fn begin(&mut self, page: &mut Page) {
        page.session.pause();
        let span = Span::of(&page.session);
        let branches = branches_note(&page.session);
        let students_get = students::what_they_get(OnStage::of(page));
        let notes = page.session.written_notes().len();
        // A QR code and a worksheet are about this moment.
        let has_captions = notes > 0 && page.places.dialog == Some(Dialog::Share);
        self.form = Rc::new(Form {
            span,
            notes,
            has_captions,
            branches,
            students_get,
            is_for_students: students::is_main(page),
            dark: self.form.dark,
            ..Form::default()
        });
        self.make_link(page);
    }

    fn make_link(&mut self, page: &mut Page) {
        self.links += 1;
        let number = self.links;
        let from_the_beginning = self.form.from_the_beginning;
        self.form_mut().say("");
        students::make_link(page, number);
        self.captioning = None;
        if self.form.has_captions {
            self.form_mut().code_block = "".into();
            return self.begin_link_with_notes(page);
        }
        // A link can take a moment, but Examples moves the keyboard focus to this block at once.
        self.form_mut().code_block =
            OnStage::of(page).code_block(from_the_beginning).unwrap_or_default().into();
        let Ok(sent) = NewLink::of(&page.session, from_the_beginning, page.places.open_view()) else {
            self.form_mut().link = Link::TooLong;
            self.form_mut().fragment = Link::TooLong;
            return;
        };
        self.offer_link(sent, page);
    }

    fn offer_link(&mut self, sent: NewLink, page: &Page) {
        let number = self.links;
        let on = page.on.clone();
        if sent.content.len() < WORTH_PACKING {
            return self.show_link(&sent.text(None), page);
        }
        self.form_mut().link = Link::Coming;
        self.form_mut().fragment = Link::Coming;
        sent.pack(move |link| on.emit(Msg::Sharing(SharingMsg::Packed(number, link))));
    }

    /// Opens what a link contains: the part of it after the `#`, or only the code of a run. The current run stays
    /// until the new one has arrived.
    pub fn open_link(&mut self, page: &mut Page, link: &str) {
        self.links += 1;
        self.coming = None;
        self.filing = None;
        let (linked, code, max) = if let Some(code) = link.strip_prefix(LOG_LINK) {
            (Linked::Log, code, LINKED_MAX)
        } else if let Some(code) = link.strip_prefix(LECTURE_LINK) {
            (Linked::Lecture, code, BODY_MAX)
        } else if let Some(scenario) = link.strip_prefix(SCENARIO_LINK) {
            let link = match ScenarioLink::read(scenario) {
                Ok(link) => link,
                Err(bad) => return self.refuse(&bad),
            };
            (Linked::Scenario { edition: link.edition, start: model::start_of(&link) }, link.code, LINKED_MAX)
        } else {
            (Linked::Run, link.strip_prefix(RUN_LINK).unwrap_or(link), BODY_MAX)
        };
        let on = page.on.clone();
        let number = self.links;
        unpack(code, max, move |content| {
            on.emit(Msg::Sharing(SharingMsg::Unpacked(number, linked, content)));
        });
    }

    fn refuse(&mut self, bad: &LinkError) {
        let text = t!(
            "This link cannot be opened. {bad} The run on this page has not changed.",
            bad = bad.to_string()
        );
        self.outcome = Some(LinkOutcome::Refused(text));
    }

    /// Starts to load a shared run. The current run stays until the new one has arrived.
    pub fn expect(&mut self, page: &mut Page, coming: IncomingRun) {
        self.coming = Some(coming);
        self.arrive(page);
        page.frames.request();
    }

    /// Continues to load the shared run. Returns whether it has arrived.
    pub fn arrive(&mut self, page: &mut Page) -> bool {
        let Some(coming) = &mut self.coming else { return false };
        if !coming.go_on() {
            let share = coming.percent();
            page.complain(t!(
                "Playing the shared run up to the shared moment: {share} %. Close this message to stop here.",
                share
            ));
            return false;
        }
        let Some(coming) = self.coming.take() else { return false };
        let title = coming.title.clone();
        let tab = coming.looks.tab;
        let logs = coming.looks.logs;
        let mut session = page.session.blank();
        let same = coming.open_in(&mut session);
        session.origin.title = title.map(Rc::from);
        page.open(Opening::Shared(Box::new(session)));
        if page.session.lanes().compared_branch().is_some() {
            page.places.show_lanes(Detail::Nodes);
        } else if let Some(tab) = tab {
            page.places.show(tab);
        }
        if logs {
            page.places.logs = Some(true);
        }
        if page.embedded.is_none() {
            page.on.emit(Msg::Lessons(LessonsMsg::Recognise));
        } else if let Some(entry) = scenario_with(&page.session.history().run()) {
            page.recognise(&entry);
        }
        self.recording = None;
        page.places.open(None);
        if std::mem::take(&mut self.plays_on) {
            page.session.act(Action::TogglePlay);
        }
        if !same {
            let text = t!(
                "This run is not the same as the one that was shared. Either the link is damaged, or the lab has changed since then. The commands are the same."
            );
            page.complain(text);
        }
        self.outcome = Some(LinkOutcome::Arrived);
        true
    }

    /// Stops loading shared runs and files.
    pub fn stop(&mut self) {
        self.forget_coming();
        self.outcome = Some(LinkOutcome::GivenUp);
    }

    /// The same if nothing waits for them any more.
    pub fn forget_coming(&mut self) {
        self.coming = None;
        self.filing = None;
        self.links += 1;
    }
}

/// Passes the bytes in a link to `then`. They can have at most `bytes_max` bytes.
fn unpack(code: &str, bytes_max: usize, then: impl FnOnce(Result<Vec<u8>, LinkError>) + 'static) {
    match text::read(code) {
        Ok((Packing::Deflated, packed)) => pack(Way::Unpack, packed, bytes_max, then),
        read => then(read.map(|(_, bytes)| bytes)),
    }
}
