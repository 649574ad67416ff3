//! The state of the application when the page opens: what the address asks for, and what the browser has
//! stored.

use recraft_film::page::FIRST_CHAPTER;
use recraft_i18n::punctuation::{signs, without_full_stop};
use recraft_i18n::t;
use recraft_session::acts::LOAD_PAUSE_US;
use recraft_session::link::{Start, ignored, parse};
use recraft_session::{Action, LessonStep, RulebookPage, Session, measure};
use recraft_sim::command::Command;
use yew::Callback;

use super::frame::Clock;
use super::input::CardChanges;
use super::panels::Panels;
use super::{App, keys, sandbox};
use crate::activity::{Arrival, Opening};
use crate::app::embedding::Embedding;
use crate::browser::{self, Listener, Stopwatch, on_key};
use crate::features::lecture::origin::SlideUrl;
use crate::features::lessons::Course;
use crate::features::log_reader::LogReader;
use crate::features::practice::Practice;
use crate::features::rules::RuleEditor;
use crate::features::sharing::{self, Sharing};
use crate::features::tasks::hand_in::HandIn;
use crate::features::this_run::earlier;
use crate::features::you::You;
use crate::keep;
use crate::msg::{LessonsMsg, Msg, UpdateMsg};
use crate::page::browser_tab::options;
use crate::page::device::Device;
use crate::page::places::Places;
use crate::page::{Page, embed};

pub fn app(on: &Callback<Msg>) -> App {
    let student = Some(keep::Student::take_tab());
    let query = browser::query();
    let (mut start, mut problems) = parse(&query);
    // If the address contains a shared run, that run plays instead of the first one.
    let plays_on = sharing::is_expected() && std::mem::take(&mut start.play);
    let embedded = browser::is_embedded().then(|| embed::parse(&query, browser::is_origin));
    let embedded = embedded.map(|(options, more)| {
        problems.extend(more);
        options
    });
    run_benchmarks(&start);
    let mut session = session(&start);
    problems.extend(start_load(&start, &query, &mut session).err());
    let is_plain = embedded.is_none() && problems.is_empty() && asks_for_nothing(&start, &query);
    session.origin.awaits_client = is_plain;
    let embedding = embedded.as_ref().map_or_default(|options| Embedding::new(options, on));
    let places = Places::new(start.panels, start.present);
    let mut page = Page::new(session, places, embedded, on.clone());
    page.places.logs = start.logs;
    page.asks = start.asks;
    page.activities.await_arrival(Arrival::of(&start));
    let panels = Panels::of(&mut page.session, &[]);
    let stored = if page.embedded.is_none() { page.join_tab() } else { None };
    page.awaits_run = stored.is_some()
        || sharing::is_expected()
        || start.lecture.is_some()
        || (page.embedded.is_some() && query.split('&').any(|pair| pair.starts_with("code")))
        || (page.embedded.is_none() && needs_library(&start));
    // An embedded lab ignores the theme that the reader has chosen for the whole page.
    let remembered = if page.embedded.is_some() { None } else { Device::remembered_theme() };
    page.device.show_theme(start.theme.or(remembered));
    if start.is_unclear {
        page.refuse(problems.join(signs().space));
    } else if !problems.is_empty() {
        page.complain(problems.join(signs().space));
    }
    let opens_later = page.awaits_run || start.story.is_some();
    if opens_later && page.embedded.is_none() && stored.is_none() && !problems.is_empty() {
        page.address_problem = Some(problems.join(signs().space));
    }
    let mut app = App {
        student,
        panels,
        card_changes: CardChanges::NONE,
        clock: Clock::new(Stopwatch::new(start.measure)),
        stage: Default::default(),
        diagram: Default::default(),
        lanes: Default::default(),
        course: Course::stored(),
        practice: Practice::stored(),
        waits_for_library: None,
        you: You::default(),
        editor: Default::default(),
        hand_in: HandIn::stored(),
        marks: Default::default(),
        teachers: Default::default(),
        lectures: Default::default(),
        explorer: Default::default(),
        rulebook: Default::default(),
        rules: RuleEditor::stored(),
        what_if: Default::default(),
        sharing: Sharing::new(on, plays_on && stored.is_none()),
        first_screen: Default::default(),
        start_logs: Default::default(),
        hands: Default::default(),
        english: Default::default(),
        legend: Default::default(),
        reader: LogReader::stored(),
        embedding,
        update: None,
        rendered: Default::default(),
        is_new: Default::default(),
        focus: browser::FocusKeeper::new(),
        sections: browser::SectionKeeper::new(),
        _composition: browser::protect_composition(),
        _pointer: listen_to_pointer(),
        _keys: listen_to_keys(on),
        _other_tabs: keep::on_other_tab(sender(on, Msg::OtherTab)),
        _newer_build: browser::on_outdated(sender(on, Msg::Update(UpdateMsg::Found))),
        _leaving: browser::on_leave(sender(on, Msg::Leave)),
        page,
    };
    app.course.is_assigned = app.page.embedded.is_some() || (browser::is_framed() && !is_plain);
    app.begin_homework(&start, stored.is_some());
    match stored {
        Some(visit) => app.restore(visit),
        None if is_plain && let Some(place) = browser::take_place_of_film() => app.continue_film(place),
        None if is_plain && !sandbox::returns_to_sandbox() => app.open_first_screen(),
        None if is_plain => {
            app.page.let_time_run();
            app.open_address(&start);
        }
        None => app.open_address(&start),
    }
    if stored.is_none() {
        app.what_if.restore_without_run(&app.page);
    }
    app.report_missing_language();
    if is_plain && stored.is_none() && app.page.is_sandbox() {
        earlier::offer(&mut app.page);
    }
    app
}

/// A listener that sends this message.
fn sender(on: &Callback<Msg>, msg: Msg) -> impl Fn() + Clone + 'static {
    let on = on.clone();
    move || on.emit(msg.clone())
}

/// Runs the benchmarks that the URL asks for.
fn run_benchmarks(start: &Start) {
    if start.measure_simulator {
        measure::simulator(start.preset, browser::timed);
    }
    if start.measure_history {
        measure::history(start.preset, measure::HISTORY_EVENTS, browser::timed);
    }
}

fn listen_to_keys(on: &Callback<Msg>) -> Option<[Listener; 2]> {
    let on = on.clone();
    on_key(move |press| {
        let used = keys::is_ours(press);
        if used {
            on.emit(Msg::Key(press.clone()));
        }
        used
    })
}

/// The run that a link asks for.
fn session(start: &Start) -> Session {
    let seed = start.seed.unwrap_or_else(browser::fresh_seed);
    let mut session = Session::with_chance(start.preset, seed, start.chance_of_run(browser::is_embedded()));
    play(start, &mut session);
    session
}

/// Starts the clients that the URL asks for.
///
/// # Errors
/// Says why they do not start.
fn start_load(start: &Start, query: &str, session: &mut Session) -> Result<(), String> {
    if start.load == 0 {
        return Ok(());
    }
    let expected = if opens_other_run(start, query) {
        t!("only a new run can start with clients")
    } else {
        session.act(Action::Do(Command::Load { clients: start.load, pause_us: LOAD_PAUSE_US }));
        session.take_as_start();
        let Some(why) = session.complaint() else { return Ok(()) };
        without_full_stop(why)
    };
    Err(ignored("load", &start.load.to_string(), expected))
}

/// Whether the URL opens something in place of the preset's run.
fn opens_other_run(start: &Start, query: &str) -> bool {
    let has_code = browser::is_embedded() && options(query).any(|option| option.starts_with("code"));
    has_code
        || start.story.is_some()
        || start.lecture.is_some()
        || needs_library(start)
        || sharing::is_expected()
}

fn play(start: &Start, session: &mut Session) {
    session.act(start.speed.map_or(Action::SetAutoSpeed, Action::SetSpeed));
    if start.play {
        session.act(Action::TogglePlay);
    }
}

/// Whether what the URL asks for can have to wait for the library.
fn needs_library(start: &Start) -> bool {
    start.lesson.is_some() || start.practice.is_some() || start.rules.is_some() || only_sets_homework(start)
}

/// Whether the URL names chapters, but nothing to open. Then the student continues with them.
fn only_sets_homework(start: &Start) -> bool {
    let names_other = start.story.is_some() || start.lesson.is_some() || start.practice.is_some();
    start.chapters.is_some() && !names_other && !sharing::is_expected()
}

/// Whether the address asks for no run. A link that names the default preset does.
fn asks_for_nothing(start: &Start, query: &str) -> bool {
    let has_defaults = *start == Start { theme: start.theme, ..Start::default() };
    let names_default =
        options(query).any(|option| ["preset", "play", "load"].iter().any(|name| option.starts_with(name)));
    has_defaults && !names_default && !sharing::is_expected()
}

impl App {
    fn open_first_screen(&mut self) {
        self.page.open(Opening::FirstScreen);
        self.refresh();
    }

    /// Repeats what the reader has done in the film, so that the history and the progress are the same as without it.
    fn continue_film(&mut self, place: usize) {
        self.open_first_screen();
        self.carry_out_or_wait(LessonsMsg::Begin(FIRST_CHAPTER.into()));
        self.page.act(Action::Lesson(LessonStep::To(place)));
        self.refresh();
    }

    /// Brings back the visit that was on the stage before a reload.
    fn restore(&mut self, visit: u32) {
        // The address has had its effect before the reload. Its clients must not make a second run.
        self.page.session = self.page.session.blank();
        self.page.activities.await_arrival(Arrival::default());
        self.what_if.restore(&self.page, visit);
        self.practice.restore(&self.page);
        self.lectures.restore(&mut self.page);
        match SlideUrl::read(&browser::place()) {
            Some(url) if self.lectures.presentation.is_none() => self.open_slide_url(url),
            _ => self.go_back(visit),
        }
        self.refresh();
    }

    /// Opens what the options of the address ask for.
    fn open_address(&mut self, start: &Start) {
        if let Some(url) = SlideUrl::of_options(start) {
            self.open_slide_url(url);
            self.refresh();
            return;
        }
        if let Some(runs) = &start.rules
            && self.page.embedded.is_none()
        {
            self.carry_out_or_wait(LessonsMsg::Rulebook(RulebookPage::of_link(runs)));
            self.refresh();
            return;
        }
        if let Some(chapters) = self.course.homework.chapters_of_url
            && only_sets_homework(start)
        {
            self.continue_chapters(chapters);
            self.refresh();
            return;
        }
        if let Some(name) = start.lesson.as_ref().or(start.story.as_ref())
            && self.page.embedded.is_none()
        {
            self.course.note_set_work(name);
        }
        self.open_scenario_of(start);
        let question = start.practice.clone().map(|question| LessonsMsg::Practise(Some(question)));
        if let Some(wanted) = question.or_else(|| start.lesson.clone().map(LessonsMsg::Begin)) {
            self.course.seed = start.seed;
            self.course.edition = start.edition;
            self.carry_out_or_wait(wanted);
        } else if start.story.is_none() && !self.page.awaits_run {
            if let Some(problem) = self.page.activities.arrive(&mut self.page.session) {
                self.page.complain(problem);
            }
            self.refresh();
            self.page.activities.set_address(browser::place());
            self.page.enter_address(true);
        }
    }

    /// Opens the scenario that a link asks for.
    fn open_scenario_of(&mut self, start: &Start) {
        let Some(name) = &start.story else { return };
        if self.page.open_library_in(name, start.edition) {
            self.page.places.logs = start.logs;
            if self.page.embedded.is_some() && start.play {
                self.page.session.pass_captions();
            }
            play(start, &mut self.page.session);
        } else {
            self.page.awaits_run = true;
            self.course.seed = start.seed;
            self.course.edition = start.edition;
            self.update_lessons(LessonsMsg::OpenNamed(name.clone()));
        }
        self.refresh();
    }
}

fn listen_to_pointer() -> Vec<Listener> {
    let activity = browser::watch_pointer_activity().into_iter().flatten();
    activity.chain(browser::guard_double_clicks()).collect()
}
