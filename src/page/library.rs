//! The library: the texts of the lab in the reader's language, and how to find one.
//!
//! The scenarios come with the page. All other texts are in one file, which the page loads on request: see [`Library`].

use std::cell::RefCell;
use std::rc::Rc;

use recraft_i18n::t;
use recraft_scenario::library::{Entry, course, experiments, lectures, library, line_runs, templates};
use recraft_scenario::most_similar;
use recraft_sim::run::Run;

use crate::browser;
use crate::msg::{LessonsMsg, Msg};

use super::Page;

thread_local! {
    static SCENARIOS: Vec<Rc<Entry>> = library(entries()).into_iter().map(Rc::new).collect();
    /// The runs of the rulebook's lines. They come with the [`Library`], and then open by name like any other scenario.
    static LINE_RUNS: RefCell<Vec<Rc<Entry>>> = const { RefCell::new(Vec::new()) };
}

fn entries() -> Vec<Entry> {
    if cfg!(test) { Entry::all() } else { Entry::read(&browser::scenarios()) }
}

/// The scenario with this run, in the edition of the run. It can be an earlier version, which the library no longer lists.
pub fn scenario_with(run: &Run) -> Option<Rc<Entry>> {
    let earlier = entries().into_iter().filter(Entry::is_earlier).map(Rc::new);
    named_scenarios()
        .into_iter()
        .chain(earlier)
        .map(|entry| entry.for_setup(&run.setup))
        .find(|entry| entry.plays(run))
}

/// All scenarios, sorted by shelf.
pub fn scenarios() -> Vec<Rc<Entry>> {
    SCENARIOS.with(Vec::clone)
}

/// The scenario with this name.
pub fn scenario(name: &str) -> Option<Rc<Entry>> {
    SCENARIOS.with(|entries| named(entries, name)).or_else(|| LINE_RUNS.with_borrow(|runs| named(runs, name)))
}

/// All scenarios that open by name: those on the shelves, and the runs of the rulebook if they are loaded.
pub fn named_scenarios() -> Vec<Rc<Entry>> {
    [scenarios(), LINE_RUNS.with_borrow(Vec::clone)].concat()
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Loading {
    /// Nothing has needed the file yet.
    #[default]
    NotBegun,
    Begun,
    Failed,
    Done,
}

/// The texts that load on request. Until then, each list is empty.
#[derive(Default)]
pub struct Library {
    loading: Loading,
    lessons: Vec<Rc<Entry>>,
    experiments: Vec<Rc<Entry>>,
    templates: Vec<Entry>,
    lectures: Vec<Rc<Entry>>,
}

impl Page {
    /// Loads the library, unless it is there or on its way. [`LessonsMsg::Fetched`] brings the file.
    pub fn fetch_library(&mut self) {
        if matches!(self.library.loading, Loading::NotBegun | Loading::Failed) {
            self.library.loading = Loading::Begun;
            let on = self.on.clone();
            browser::fetch(&browser::lessons(), move |file| {
                on.emit(Msg::Lessons(LessonsMsg::Fetched(file)));
            });
        }
    }
}

impl Library {
    /// `None` if the file could not be loaded.
    pub fn receive(&mut self, file: Option<&str>) {
        let Some(text) = file else {
            self.loading = Loading::Failed;
            return;
        };
        LINE_RUNS.set(line_runs(Entry::read(text)).into_iter().map(Rc::new).collect());
        *self = Self {
            loading: Loading::Done,
            lessons: course(Entry::read(text)).into_iter().map(Rc::new).collect(),
            experiments: experiments(Entry::read(text)).into_iter().map(Rc::new).collect(),
            templates: templates(Entry::read(text)),
            lectures: lectures(Entry::read(text)).into_iter().map(Rc::new).collect(),
        };
    }

    /// The English texts, without the lectures.
    #[cfg(test)]
    pub fn of_project() -> Self {
        Self {
            loading: Loading::Done,
            lessons: course(Entry::all()).into_iter().map(Rc::new).collect(),
            experiments: Entry::all_experiments().into_iter().map(Rc::new).collect(),
            templates: Entry::all_templates(),
            lectures: Vec::new(),
        }
    }

    pub const fn loading(&self) -> Loading {
        self.loading
    }

    /// The lessons, with the levels and the tasks.
    pub fn lessons(&self) -> &[Rc<Entry>] {
        &self.lessons
    }

    pub fn lesson(&self, name: &str) -> Option<Rc<Entry>> {
        named(&self.lessons, name)
    }

    /// The ready experiments.
    pub fn experiments(&self) -> &[Rc<Entry>] {
        &self.experiments
    }

    pub fn experiment(&self, name: &str) -> Option<Rc<Entry>> {
        named(&self.experiments, name)
    }

    /// The templates of the practice questions, in the order of the course.
    pub fn kinds(&self) -> &[Entry] {
        &self.templates[..self.templates.partition_point(|template| !template.is_of_chapter())]
    }

    /// The same, and after them those of the chapters' quizzes.
    pub fn templates(&self) -> &[Entry] {
        &self.templates
    }

    pub fn template(&self, name: &str) -> Option<&Entry> {
        self.templates.iter().find(|entry| entry.name() == name)
    }

    /// The ready lectures.
    pub fn lectures(&self) -> &[Rc<Entry>] {
        &self.lectures
    }

    /// The lesson or the scenario with this run, in the edition of the run.
    pub fn with_run(&self, run: &Run) -> Option<Rc<Entry>> {
        let mut lessons = self.lessons.iter().map(|entry| entry.for_setup(&run.setup));
        lessons.find(|entry| entry.plays(run) && entry.beats() > 0).or_else(|| scenario_with(run))
    }
}

fn named(entries: &[Rc<Entry>], name: &str) -> Option<Rc<Entry>> {
    entries.iter().find(|entry| entry.name() == name).cloned()
}

/// Says that none of these scenarios or lessons has a name, and which name would work. A figure has no menu that lists them.
pub fn unknown(name: &str, entries: &[Rc<Entry>]) -> String {
    let name: String = name.chars().take(80).collect();
    let mut names = entries.iter().map(|entry| entry.name());
    match most_similar(&name, names.clone()).or_else(|| names.clone().find(|own| own.contains(&name))) {
        Some(meant) => t!("“{name}” is not in the library. Did you mean “{meant}”?", name, meant),
        None => t!(
            "“{name}” is not in the library. Use a name from the gallery of the manual, such as “{example}”.",
            name,
            example = names.next().unwrap_or_default()
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn runs_of_an_earlier_edition_keep_their_captions() {
        for entry in scenarios() {
            let earlier = entry.in_edition(recraft_protocol::edition::Edition::RECOVERY);
            let found = scenario_with(earlier.run());
            assert!(found.is_some_and(|found| found.run() == earlier.run()), "{}", entry.name());
        }
    }

    #[test]
    fn runs_of_rewritten_stories_keep_their_captions() {
        let released = recraft_share::library::read(include_str!("../../assets/library-runs.txt"));
        for name in ["watch-a-split", "why-a-split-is-hard"] {
            let run = &released.iter().find(|kept| kept.name == name).unwrap().run;
            assert!(scenario_with(run).is_some_and(|entry| entry.beats() > 3), "{name}");
        }
    }
}
