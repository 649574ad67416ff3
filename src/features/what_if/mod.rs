//! What if? Plays an [experiment](recraft_experiment) in workers, shows its runs as dots, and opens each of them.
//!
//! The text of the experiment is the only thing that the user changes. A worker turns it into a form, and all workers
//! play its runs.

mod chart;
pub mod figure;
mod form;
pub mod model;
mod reload;
pub mod view;

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use recraft_experiment::export::Format;
use recraft_experiment::{Form, Replay};
use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_scenario::with_edition;
use recraft_search::explore::Shard;
use recraft_sim::codec::write_run;
use recraft_sim::hash::StableHasher;
use recraft_worker::{Answer, Finding, Request, WhatIf as Ask};

use crate::activity::Opening;
use crate::browser;
use crate::features::sharing::model::NewLink;
use crate::keep::TypedText;
use crate::msg::{Dialog, LogMsg, Msg, OutageMsg, Pane, WhatIfMsg};
use crate::page::Page;
use crate::page::places::DialogEvent;
use crate::ui::words::file_part;
use crate::work::{Job, News};

use model::{OpenExperiment, Texts};

/// How long before its fault an opened run starts, in microseconds.
const BEFORE_US: u64 = 50_000;
/// So many finished experiments keep their results.
const FINISHED_MAX: usize = 4;

#[derive(Default)]
pub struct WhatIf {
    texts: Texts,
    /// What the user has typed into the text since it was played.
    unplayed_typing: Option<String>,
    /// Whether the user has changed this experiment. Only then does it outlast the tab.
    is_changed: bool,
    /// The last experiment that could be read, with its results so far.
    played: Option<OpenExperiment>,
    /// The latest experiments that were played to their end, so that a lecturer can return to a chart without waiting.
    finished: Vec<OpenExperiment>,
    /// What is wrong with the text, or what has failed.
    problems: Vec<String>,
    /// How many texts had errors. A field that shows such a text is made again when this number changes.
    refused_texts: u32,
    /// What the last button has done, if that cannot be seen.
    said: &'static str,
    pane: Pane,
    as_table: bool,
    /// The hash of the run or the outage that the experiment was made from.
    /// If the user asks about the same one again, the changed experiment stays.
    source: Option<u64>,
    /// Whether a worker still turns a run into an experiment. Until then, the text is that of the one before.
    awaits_text: bool,
    /// The visit with the log of this outage. After a reload, it has a blank run, and **What if?** still leads here.
    of_log: Option<u32>,
    watched: Option<Watched>,
    /// Reads the text, and then plays it.
    job: Option<Job>,
    /// Opens a run, or writes a file.
    side_job: Option<Job>,
    /// The format of the file that the worker writes.
    saving: Option<Format>,
    restored: reload::Restored,
    /// The experiments that the user has changed, also in other tabs and earlier visits. `None` until they are needed.
    own: Option<TypedText>,
}

/// A run of the experiment that was opened on the stage.
#[derive(Clone, Debug, PartialEq)]
struct Watched {
    /// The visit that it has replaced. "Back to the experiment" leads there.
    from: u32,
    /// Its own visit.
    visit: u32,
    /// Its row, its seed and its value.
    words: String,
    /// Whether the user has not come back from it yet.
    is_away: bool,
}

fn message(msg: WhatIfMsg) -> Msg {
    Msg::WhatIf(msg)
}

impl WhatIf {
    pub fn update(&mut self, msg: WhatIfMsg, page: &mut Page) {
        // These come many times in a second, and a reload brings back neither dots nor the selection.
        if matches!(msg, WhatIfMsg::Answered(_) | WhatIfMsg::Select(_)) {
            return self.handle(msg, page);
        }
        self.said = "";
        self.handle(msg, page);
        self.store(page);
    }

    fn handle(&mut self, msg: WhatIfMsg, page: &mut Page) {
        match msg {
            WhatIfMsg::OfRun if page.log().is_some() => {
                page.on.emit(Msg::Log(LogMsg::Outage(OutageMsg::Play(None))));
            }
            WhatIfMsg::OfRun => self.ask_about_run(page.session.history().moment().given, page),
            WhatIfMsg::OfWholeRun => self.ask_about_run(usize::MAX, page),
            WhatIfMsg::OfOutage(text) => {
                show(page);
                if self.begin_unless_same(&text) {
                    self.change(text, page);
                }
                self.of_log = Some(page.activities.now().number);
            }
            WhatIfMsg::Open(text) => {
                self.begin_another(None);
                show(page);
                self.change(text, page);
            }
            WhatIfMsg::Type(text) => {
                self.keep_change(&text, page);
                self.unplayed_typing = Some(text);
            }
            WhatIfMsg::Change(text) => {
                self.keep_change(&text, page);
                self.change(text, page);
            }
            WhatIfMsg::Undo => {
                self.unplayed_typing = None;
                self.texts.undo();
                self.keep_undo(page);
                self.read(page);
            }
            WhatIfMsg::Play => self.read(page),
            WhatIfMsg::Stop => self.job = None,
            WhatIfMsg::Answered(sent) => {
                if let Some(news) = sent.to(&mut self.job) {
                    self.receive(news, page);
                }
            }
            WhatIfMsg::Done(sent) => {
                if let Some(news) = sent.to(&mut self.side_job) {
                    self.receive(news, page);
                }
            }
            WhatIfMsg::Measure(quantity) => {
                if let Some(played) = &mut self.played {
                    played.measure(quantity);
                }
            }
            WhatIfMsg::Select(run) => {
                if let Some(played) = &mut self.played {
                    played.selected = Some(run);
                }
            }
            WhatIfMsg::Watch(run) => {
                let Some(played) = &mut self.played else { return };
                played.selected = Some(run);
                let ask = Ask::Replay { text: played.form.text.clone(), case: run.case, nth: run.nth };
                self.start_side_job(ask, page);
            }
            WhatIfMsg::Back => self.go_back(page),
            WhatIfMsg::Table(as_table) => self.as_table = as_table,
            WhatIfMsg::Pane(pane) => self.open_pane(pane, page),
            // The fields can show changes that the text does not have, such as a replaced name of a machine.
            WhatIfMsg::Link | WhatIfMsg::Save(None) if self.pane == Pane::Sentences && self.is_refused() => {
                self.said = t!("Correct the error first.");
            }
            WhatIfMsg::Save(format) => self.save(format, page),
            WhatIfMsg::Link => {
                let on = page.on.clone();
                let address = browser::address();
                self.link().pack(move |link| {
                    browser::copy(&format!("{address}#{link}"), move |done| {
                        on.emit(message(WhatIfMsg::Linked(done)));
                    });
                });
            }
            WhatIfMsg::Linked(true) => self.said = t!("Copied."),
            WhatIfMsg::Linked(false) => {
                self.said = t!("This browser does not allow the page to copy. Save the experiment instead.");
            }
        }
    }

    pub fn link(&self) -> NewLink {
        NewLink::scenario(self.texts.present(), Edition::LATEST)
    }

    pub fn title(&self) -> String {
        self.played.as_ref().map_or_else(|| t!("What if?").into(), |played| played.form.design.title.clone())
    }

    /// Whether the last text had errors, so that the form is that of an earlier one.
    fn is_refused(&self) -> bool {
        self.played.as_ref().is_some_and(|played| played.refused_texts != self.refused_texts)
    }

    /// Turns the first `commands` of the run on the stage into an experiment, unless that has happened before.
    fn ask_about_run(&mut self, commands: usize, page: &mut Page) {
        let history = page.session.history();
        let mut run = history.run();
        if self.watched(page).is_some() && !page.activities.has_work(&page.session) {
            return self.go_back(page);
        }
        run.commands.truncate(commands);
        show(page);
        let replaces_log = self.of_log == Some(page.activities.now().number);
        if replaces_log && !page.activities.has_work(&page.session) {
            return;
        }
        // Unlike the run itself, its code has the same hash in each version of the lab.
        if self.begin_unless_same(&write_run(&run)) {
            self.awaits_text = true;
            self.start(Ask::FromRun { run }, page);
        }
    }

    /// Begins another experiment, unless the present one was made from this source. Returns whether it has begun one.
    fn begin_unless_same(&mut self, source: &impl Hash) -> bool {
        let mut hasher = StableHasher::default();
        source.hash(&mut hasher);
        let source = Some(hasher.finish());
        if self.source == source && !self.awaits_text {
            return false;
        }
        self.begin_another(source);
        true
    }

    fn begin_another(&mut self, source: Option<u64>) {
        self.source = source;
        self.pane = Pane::Sentences;
        if let Some(played) = self.played.take().filter(|played| played.results.is_complete()) {
            self.finished.insert(0, played);
            self.finished.truncate(FINISHED_MAX);
        }
        self.restored.quantity = None;
        self.of_log = None;
        self.is_changed = false;
    }

    fn change(&mut self, text: String, page: &Page) {
        self.unplayed_typing = None;
        self.put(text, page);
        self.read(page);
    }

    fn read(&mut self, page: &Page) {
        self.start(Ask::Read { text: self.texts.present().into() }, page);
    }

    fn start(&mut self, ask: Ask, page: &Page) {
        self.problems.clear();
        page.start_job(&mut self.job, &Request::WhatIf(ask), |sent| message(WhatIfMsg::Answered(sent)));
    }

    fn start_side_job(&mut self, ask: Ask, page: &Page) {
        page.start_job(&mut self.side_job, &Request::WhatIf(ask), |sent| message(WhatIfMsg::Done(sent)));
    }

    /// Takes the answer of a worker.
    fn receive(&mut self, news: News, page: &mut Page) {
        match news {
            Ok(Answer::WhatIf(Finding::Form(form))) => self.play(form, page),
            Ok(Answer::WhatIf(Finding::Dots { dots, .. })) => {
                if let Some(played) = &mut self.played {
                    played.add(dots);
                }
            }
            Ok(Answer::WhatIf(Finding::Replay(replay))) => self.watch(replay, page),
            Ok(Answer::Written(file)) => self.download(self.saving, &file),
            Ok(Answer::Checked(flaws)) => {
                self.problems = flaws.iter().map(|flaw| self.texts.problem(flaw)).collect();
                self.refused_texts += 1;
                if self.played.is_none() {
                    self.pane = Pane::Text;
                }
            }
            Ok(_) => self.problems = vec![t!("Something went wrong.").into()],
            Err(failure) => self.problems = vec![failure.words().into()],
        }
    }

    /// The text has been read. Now all workers play its runs.
    fn play(&mut self, form: Form, page: &mut Page) {
        self.texts.respell(&form.text);
        self.put(form.text.clone(), page);
        let earlier = self.finished.extract_if(.., |earlier| *earlier.form == form).next();
        let mut played = OpenExperiment::new(Rc::new(form), self.played.as_ref(), self.refused_texts);
        if let Some(earlier) = earlier {
            played.results = earlier.results;
            played.measure(played.chart.quantity);
        } else {
            self.start(Ask::Play { text: played.form.text.clone(), shard: Shard::WHOLE }, page);
        }
        if let Some(quantity) = self.restored.quantity.take() {
            played.measure(quantity);
        }
        self.played = Some(played);
        self.store(page);
    }

    fn watch(&mut self, Replay { run, at, problem }: Replay, page: &mut Page) {
        let Some(played) = &self.played else { return };
        let Some(selected) = played.selected else { return };
        let words = played.words_of(selected);
        let words = if problem.is_empty() { words } else { with_brackets(words, problem) };
        // From one run of the experiment to the next, the way back stays the same.
        let from = self.watched(page).map_or(page.activities.now().number, |watched| watched.from);
        let title = t!("A run of the experiment");
        let at_us = at.at_us.saturating_sub(BEFORE_US);
        let is_made_from_stage = self.source.is_some() && page.activities.stage_is_private(&page.session);
        // The text of an outage has the observed times, wherever the user opens it again.
        let is_private = self.of_log.is_some() || played.form.design.real.is_some() || is_made_from_stage;
        page.open(Opening::Example { title, run: Box::new(run), at_us, selection: None });
        if is_private {
            page.activities.make_private();
        }
        page.places.open(None);
        page.places.focus("play");
        self.watched = Some(Watched { from, visit: page.activities.now().number, words, is_away: true });
    }

    /// The run of the experiment that is on the stage, if there is one.
    fn watched(&self, page: &Page) -> Option<&Watched> {
        self.watched.as_ref().filter(|watched| watched.visit == page.activities.now().number)
    }

    /// Whether the stage has a run of the experiment that the user has not changed.
    pub fn is_watching(&self, page: &Page) -> bool {
        self.watched(page).is_some() && !page.session.is_changed()
    }

    /// The user goes to their own run, and not back to the chart that was in front of it.
    pub const fn stay_closed(&mut self) {
        if let Some(watched) = &mut self.watched {
            watched.is_away = false;
        }
    }

    fn go_back(&mut self, page: &mut Page) {
        match self.watched(page).filter(|watched| page.activities.kept(watched.from).is_some()) {
            Some(watched) => page.on.emit(Msg::GoBack(watched.from)),
            None => self.show_again(page),
        }
    }

    /// Shows the chart, with the keyboard focus in the row of the run that the user has watched.
    fn show_again(&self, page: &mut Page) {
        show(page);
        if let Some(run) = self.played.as_ref().and_then(|played| played.selected) {
            page.places.focus(chart::strip_id(run.case));
        }
    }

    /// Another activity is on the stage. This has closed all dialogs, so the sheet may have to open again.
    pub fn hear_opened(&mut self, page: &mut Page) {
        let visit = page.activities.now().number;
        if self.restored.reopens_in.take() == Some(visit) {
            show(page);
        }
        if let Some(watched) = &mut self.watched {
            // The user can also come back with the browser's Back button.
            let has_come_back = watched.is_away && visit == watched.from;
            watched.is_away = visit == watched.visit;
            if has_come_back {
                self.show_again(page);
            }
            self.store(page);
        }
    }

    /// A dialog has opened or closed. After a reload, the runs are played only when the user looks at them.
    pub fn hear_dialog(&mut self, event: DialogEvent, page: &mut Page) {
        if event == DialogEvent::Opened(Dialog::WhatIf) && !self.texts.present().is_empty() {
            self.add_own_experiments(page);
            if self.played.is_none() && self.job.is_none() {
                self.read(page);
            }
        }
        self.store(page);
    }

    fn open_pane(&mut self, pane: Pane, page: &mut Page) {
        self.pane = pane;
        if page.places.dialog != Some(Dialog::WhatIf) {
            show(page);
        }
        page.places.focus(view::SIDE);
    }

    /// Without a format, this saves the text of the experiment.
    fn save(&mut self, format: Option<Format>, page: &Page) {
        let (Some(format), Some(played)) = (format, &self.played) else {
            let text = with_edition(self.texts.present(), Edition::LATEST);
            return self.download(None, &text);
        };
        self.saving = Some(format);
        let design = played.form.design.clone();
        let dots = played.results.dots().cloned().collect();
        self.start_side_job(Ask::Export { design, dots, quantity: played.chart.quantity, format }, page);
    }

    fn download(&mut self, format: Option<Format>, file: &str) {
        let (ending, kind) = match format {
            Some(Format::Csv) => ("csv", "text/csv"),
            Some(Format::Json) => ("json", "application/json"),
            Some(Format::Svg) => ("svg", "image/svg+xml"),
            Some(Format::Table) | None => ("scenario", "text/plain"),
        };
        let title: String =
            self.played.iter().flat_map(|played| played.form.design.title.chars()).take(60).collect();
        self.said = if browser::save(&format!("recraft-{}.{ending}", file_part(&title)), kind, file) {
            t!("Saved to your downloads.")
        } else {
            t!("This browser does not allow the page to save files.")
        };
    }
}

fn show(page: &mut Page) {
    page.session.pause();
    if page.embedded.is_some() {
        // An embedded lab must not take the keyboard focus from the page around it.
        page.places.dialog = Some(Dialog::WhatIf);
    } else {
        page.places.open(Some(Dialog::WhatIf));
    }
}
