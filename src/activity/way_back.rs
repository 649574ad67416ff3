//! What has left the stage, and how it comes back.
//!
//! A kept run is only its commands and a few numbers, and is played again when it comes back. So it takes almost no
//! memory, however long it is, and no run has to go for the sake of another.

use std::rc::Rc;

use recraft_history::Restoring;
use recraft_scenario::library::Entry;
use recraft_scenario::practice::again;
use recraft_session::{Saved, Session};
use recraft_sim::setup::Setup;

use super::opening::Begun;
use super::{Activities, Activity, Opening, Setting, StartAt, Visit};

/// How many steps of the simulator are played at once on the way back. The page must stay responsive.
const STEPS_AT_ONCE: u64 = 8_000;

pub struct Kept {
    pub visit: Visit,
    /// Whether the user would miss it.
    pub(super) has_work: bool,
    pub run: Saved,
}

/// The texts from which activities begin again, in the reader's language.
#[derive(Clone, Copy, Default)]
pub struct Shelves<'a> {
    pub course: &'a [Rc<Entry>],
    pub library: &'a [Rc<Entry>],
    pub templates: &'a [Entry],
}

/// A kept run that is being played up to its moment. The present activity stays until it has arrived.
pub(super) struct PendingReturn {
    number: u32,
    /// The activity at its beginning. `None` if it has no text of its own, or if that no longer exists.
    begun: Option<Begun>,
    replay: Restoring,
    /// Whether the present run goes to the bottom of the stack.
    rotates: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Returned {
    /// It is on the stage, paused.
    Whole,
    /// So many percent of it have been played. Call [`Activities::go_on`] again.
    Partly(u64),
}

impl Kept {
    pub(super) fn new(visit: Visit, session: &Session) -> Self {
        Self { has_work: visit.activity.has_work(session), visit, run: session.save() }
    }

    /// Whether “Back to your run” leads here. What the user has tried in an exercise is not their run.
    fn is_own_run(&self) -> bool {
        self.has_work && !self.visit.activity.needs_course()
    }

    fn is_opened_by_user(&self) -> bool {
        // The page begins with a blank run, which has no address if it was never shown. Another one can stand in for a log.
        let is_seen = self.visit.address.is_some() && self.visit.lost_log.is_none();
        is_seen && matches!(self.visit.activity, Activity::Free | Activity::Written(_))
    }
}

impl Activity {
    /// How it begins again. `setup` is that of its run, which can be from an earlier edition of the protocol.
    fn opening(&self, shelves: Shelves<'_>, setup: &Setup) -> Option<Opening> {
        let named = |shelf, name: &str| entry_for(setup, shelf, name);
        Some(match self {
            Self::Free | Self::Example | Self::Log(_) => return None,
            Self::FirstScreen => Opening::FirstScreen,
            Self::Course(name) => Opening::Course { entry: named(shelves.course, name)?, place: 0 },
            Self::Library(name) => Opening::Library(named(shelves.library, name)?),
            Self::Rulebook(page) => {
                Opening::Rulebook(*page, page.file().and_then(|name| named(shelves.library, &name)))
            }
            Self::Written(written) => Opening::Written(written.clone(), StartAt::Beginning),
            Self::Practice(question) => {
                let template = shelves.templates.iter().find(|entry| entry.name() == question.template)?;
                let made = again(&template.text(), question.seed, setup.edition);
                Opening::Practice {
                    title: template.title().into(),
                    made: Box::new(made.filter(|made| made.fingerprint() == question.fingerprint)?),
                    question: question.clone(),
                    is_answered: false,
                }
            }
            Self::Work { student, of } => {
                let student = student.clone();
                let entry = named(shelves.course, of);
                Opening::Work { student, of: of.clone(), entry, attempt: None }
            }
        })
    }
}

fn entry_for(setup: &Setup, shelf: &[Rc<Entry>], name: &str) -> Option<Rc<Entry>> {
    shelf.iter().find(|entry| entry.name() == name).map(|entry| entry.for_setup(setup))
}

impl Activities {
    pub fn kept(&self, number: u32) -> Option<&Kept> {
        self.kept.iter().find(|kept| kept.visit.number == number)
    }

    /// The visit that has left the stage last.
    pub fn latest(&self) -> Option<&Kept> {
        self.kept.last()
    }

    /// The latest kept visit of the lesson or the scenario with this name, outside lectures.
    pub fn latest_of(&self, name: &str) -> Option<&Kept> {
        self.kept.iter().rfind(|kept| {
            kept.visit.activity.has_name(name) && !self.lecture_visits.contains(&kept.visit.number)
        })
    }

    /// All runs that the user would miss. The one that has left the stage last is the first.
    pub fn runs(&self) -> impl Iterator<Item = &Kept> {
        self.kept.iter().rev().filter(|kept| kept.has_work && self.setting == Setting::Page)
    }

    /// Where “Back to your run” leads.
    pub fn own_run(&self) -> Option<&Kept> {
        self.runs().find(|kept| kept.is_own_run())
    }

    /// Where the tab Sandbox leads: to the latest run without captions that the user has begun, opened or changed.
    pub fn sandbox_run(&self) -> Option<&Kept> {
        self.kept
            .iter()
            .rfind(|kept| !kept.run.is_guided() && (kept.is_own_run() || kept.is_opened_by_user()))
    }

    /// What was on the stage before this log, the lesson or scenario whose caption has led here, or the task of a counterexample.
    pub fn came_from(&self) -> Option<&Kept> {
        self.kept(self.now.from?)
    }

    pub fn last_log(&self) -> Option<&Kept> {
        self.kept.iter().rfind(|kept| !kept.visit.activity.has_run())
    }

    /// Begins to bring a kept visit back. [`Self::go_on`] does the rest. Does nothing if there is no such visit.
    pub fn go_back(&mut self, number: u32, shelves: Shelves<'_>, session: &Session) {
        self.adopt(number);
        self.returning = self.kept(number).map(|kept| {
            let setup = kept.run.history().setup();
            let opening = kept.visit.activity.opening(shelves, setup);
            let mut begun = opening.and_then(|opening| opening.begin(session, self.setting).ok());
            let script = |name: &str| Some(entry_for(setup, shelves.library, name)?.lesson().script.clone());
            if begun.as_mut().is_some_and(|begun| !begun.session.prepare_for(&kept.run, script)) {
                begun = None;
            }
            let replay = kept.run.replay(begun.as_ref().map(|begun| &begun.session));
            // From one run of their own to the next, the user comes past all of them.
            let rotates = kept.is_own_run() && matches!(self.now.activity, Activity::Free);
            PendingReturn { number, begun, replay, rotates }
        });
    }

    pub const fn is_returning(&self) -> bool {
        self.returning.is_some()
    }

    /// The visit stays kept.
    pub fn stop_returning(&mut self) {
        self.returning = None;
    }

    /// Plays the returning run for about as long as a frame can take. `None` if no run returns.
    pub fn go_on(&mut self, session: &mut Session) -> Option<Returned> {
        let replay = &mut self.returning.as_mut()?.replay;
        if !replay.go_on(STEPS_AT_ONCE) {
            return Some(Returned::Partly(replay.percent()));
        }
        let PendingReturn { number, begun, replay, rotates } = self.returning.take()?;
        let place = self.kept.iter().position(|kept| kept.visit.number == number)?;
        let Kept { mut visit, run, .. } = self.kept.remove(place);
        // The run does not need its captions. They can have changed with a new version of the lab.
        if begun.is_none() && !matches!(visit.activity, Activity::Free | Activity::Example | Activity::Log(_))
        {
            visit.activity = Activity::Example;
            visit.address = None;
        }
        let mut next = begun.map_or_else(|| session.blank(), |begun| begun.session);
        next.restore(run, replay.finish());
        self.exchange(visit, next, session);
        if rotates {
            self.kept.rotate_right(1);
        }
        self.tidy_up();
        Some(Returned::Whole)
    }

    /// Forgets what takes much memory, and what nothing leads back to. A log is in the user's own file.
    pub(super) fn tidy_up(&mut self) {
        let last_log = self.last_log().map(|kept| kept.visit.number);
        for kept in &mut self.kept {
            if Some(kept.visit.number) != last_log
                && let Some(instead) = kept.visit.instead_of_log()
            {
                kept.visit = instead;
            }
        }
        self.kept.retain(|kept| kept.visit.activity.has_run() || Some(kept.visit.number) == last_log);
        // An embedding page can open any number of runs, and has no Back button for them.
        if self.setting != Setting::Page {
            let road = std::iter::successors(self.came_from(), |kept| self.kept(kept.visit.from?));
            let road: Vec<u32> = road.take(self.kept.len()).map(|kept| kept.visit.number).collect();
            self.kept.retain(|kept| road.contains(&kept.visit.number));
        }
    }
}
