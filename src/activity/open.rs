//! The only door to the stage. It never has to ask, because it keeps what it replaces.

use recraft_i18n::punctuation::signs;
use recraft_lesson::{Beat, BeatText, Link};
use recraft_scenario::library::Entry;
use recraft_session::{Action, Session};

use super::lasting::Lasting;
use super::opening::Begun;
use super::way_back::PendingReturn;
use super::{Activity, Arrival, Event, Kept, Opening, Setting};
use crate::log_session::{LogSession, name_of_pasted};

/// The activity on the stage, and those that were there before. The run of the present one is the page's [`Session`].
pub struct Activities {
    pub(super) setting: Setting,
    pub(super) now: Visit,
    /// The last one has left the stage last.
    pub(super) kept: Vec<Kept>,
    /// The stored runs that this tab has not opened.
    pub(super) of_other_tabs: Vec<Kept>,
    /// The runs that the user has deleted since the page was loaded, the latest last.
    pub(super) deleted: Vec<Kept>,
    /// The highest number of a visit.
    pub(super) visits: u32,
    /// The numbers of the visits that a lecture has opened. It shows their answers, so they never give points.
    pub lecture_visits: Vec<u32>,
    pub(super) returning: Option<PendingReturn>,
    pub(super) events: Vec<Event>,
    /// Where the address of the page leads, until its activity has opened.
    awaited: Arrival,
    /// The same afterwards. The captions for the run of a link come later, and only then can it go to its step.
    arrived: Arrival,
}

/// An activity, from the moment at which the user opens it.
pub struct Visit {
    /// It stays the same if the user leaves and comes back.
    pub number: u32,
    pub activity: Activity,
    /// The part of the page's address from `?` or `#` on. `None` until the page has chosen it.
    pub address: Option<String>,
    /// The visit to which a button leads back: from a log, or from what a caption has linked to.
    pub(super) from: Option<u32>,
    /// If a blank run has taken the place of a log: the names of its files. Pasted lines have none.
    pub(super) lost_log: Option<String>,
    pub(super) lasting: Lasting,
}

impl Visit {
    pub(super) const fn new(number: u32, activity: Activity) -> Self {
        Self { number, activity, address: None, from: None, lost_log: None, lasting: Lasting::NotYet }
    }

    /// What stays of a log when its lines are gone. `None` for a run, and for a log that its address opens again.
    pub(super) fn instead_of_log(&self) -> Option<Self> {
        let log = &self.activity.log()?.log;
        if self.address.as_ref().is_some_and(|address| address.contains('#')) {
            return None;
        }
        let names: Vec<&str> =
            log.files().map(|file| file.name.as_str()).filter(|name| *name != name_of_pasted()).collect();
        Some(Self {
            number: self.number,
            activity: Activity::Free,
            address: self.address.clone(),
            from: self.from,
            lost_log: Some(names.join(signs().list)),
            lasting: Lasting::NotYet,
        })
    }
}

#[derive(Debug, PartialEq, Eq)]
pub struct Opened {
    /// Whether it has taken the place of another one of the same kind, in which the user had done nothing.
    pub renews: bool,
    /// What is missing of the activity or different in it, and why.
    pub problem: Option<String>,
}

impl Activities {
    /// The page begins with a run of the user's own.
    pub fn new(setting: Setting) -> Self {
        let now = Visit::new(1, Activity::Free);
        Self {
            setting,
            now,
            kept: Vec::new(),
            of_other_tabs: Vec::new(),
            deleted: Vec::new(),
            visits: 1,
            lecture_visits: Vec::new(),
            returning: None,
            events: Vec::new(),
            awaited: Arrival::default(),
            arrived: Arrival::default(),
        }
    }

    /// The next activity that opens goes to this place.
    pub const fn await_arrival(&mut self, arrival: Arrival) {
        self.awaited = arrival;
    }

    /// Goes to the awaited place in the activity on the stage. Returns what is wrong with it.
    pub fn arrive(&mut self, session: &mut Session) -> Option<String> {
        self.arrived = std::mem::take(&mut self.awaited);
        self.arrived.go_there(session)
    }

    pub const fn now(&self) -> &Visit {
        &self.now
    }

    /// Later visits will have higher numbers.
    pub const fn highest_number(&self) -> u32 {
        self.visits
    }

    /// Whether answers, solved tasks and progress are noted for the visit on the stage.
    pub fn counts(&self) -> bool {
        !self.lecture_visits.contains(&self.now.number)
    }

    /// All visits, the present one first.
    pub fn visits_mut(&mut self) -> impl Iterator<Item = &mut Visit> {
        std::iter::once(&mut self.now).chain(self.kept.iter_mut().map(|kept| &mut kept.visit))
    }

    pub fn set_address(&mut self, address: String) {
        self.now.address = Some(address);
    }

    /// Gives the visit on the stage a button that leads back to the one with this number.
    pub const fn lead_back_to(&mut self, number: u32) {
        if number != self.now.number {
            self.now.from = Some(number);
        }
    }

    pub fn log_mut(&mut self) -> Option<&mut LogSession> {
        if let Activity::Log(log) = &mut self.now.activity { Some(log) } else { None }
    }

    /// Whether the user would miss the run on the stage.
    pub fn has_work(&self, session: &Session) -> bool {
        self.now.activity.has_work(session)
    }

    /// The names of the files of a log, if the stage has a blank run in its place.
    pub fn lost_log(&self, session: &Session) -> Option<&str> {
        if self.has_work(session) { None } else { self.now.lost_log.as_deref() }
    }

    /// Puts another activity on the stage, and keeps the present one.
    ///
    /// # Errors
    /// Says why it cannot begin. Nothing has changed then.
    pub fn open(&mut self, opening: Opening, session: &mut Session) -> Result<Opened, String> {
        let is_private = match opening {
            Opening::Sandbox => self.stage_is_private(session),
            // It can have the rule that a student has written.
            Opening::Example { .. } => session.has_task(),
            _ => false,
        };
        let lasting = if is_private { Lasting::Never } else { Lasting::NotYet };
        let Begun { activity, session: begun, problem } = opening.begin(session, self.setting)?;
        // The browser's Back button must still lead to the slide of a lecture.
        let renews = self.now.activity.is_renewed_by(&activity) && !self.has_work(session) && self.counts();
        let mut from = if leads_to(session, &activity) { Some(self.now.number) } else { None };
        if self.now.activity.rulebook().is_some() && activity.rulebook().is_some() {
            // Each switch opens another run, but the reader is still on the same page.
            from = self.now.from;
        }
        self.visits += 1;
        self.exchange(Visit { from, lasting, ..Visit::new(self.visits, activity) }, begun, session);
        let problem = problem.or(self.arrive(session));
        if renews {
            self.kept.pop();
        }
        self.tidy_up();
        Ok(Opened { renews, problem })
    }

    /// Puts a visit with its session on the stage, and the present one on the stack.
    pub(super) fn exchange(&mut self, mut visit: Visit, next: Session, session: &mut Session) {
        self.keep_displaced(session);
        if !visit.activity.has_run() {
            // The way back from a log leads to the last run, past any other logs.
            let is_log = !self.now.activity.has_run() || self.lost_log(session).is_some();
            let before = if is_log { self.came_from().map(|kept| kept.visit.number) } else { None };
            visit.from = before.or(Some(self.now.number));
        }
        let left = std::mem::replace(&mut self.now, visit);
        self.kept.push(Kept::new(left, &std::mem::replace(session, next)));
        self.returning = None;
        self.arrived = Arrival::default();
        self.events = vec![Event::Opened];
    }

    /// A link contains only the run of a lesson or scenario. This adds its captions, if the user has not changed the run.
    /// Returns whether it has.
    pub fn recognise(&mut self, entry: &Entry, session: &mut Session) -> bool {
        if !matches!(self.now.activity, Activity::Free) {
            return false;
        }
        let Some(captions) = self.setting.captions_of(entry) else { return false };
        if !session.add_captions(captions) {
            return false;
        }
        let name = entry.name().to_owned();
        self.now.activity =
            if entry.part().is_some() { Activity::Course(name) } else { Activity::Library(name) };
        session.origin.title = Some(entry.title().into());
        self.arrived.go_there(session);
        true
    }

    /// Carries out an action of the user on what is on the stage. Returns whether it has closed the captions or the task.
    pub fn act(&mut self, action: Action, session: &mut Session) -> bool {
        if let Some(log) = self.log_mut() {
            log.act(&action);
            return false;
        }
        let was_guided = session.has_lesson() || session.has_task();
        let was_private = self.stage_is_private(session);
        session.act(action);
        let closes = was_guided && !session.has_lesson() && !session.has_task();
        if closes {
            self.now.activity = Activity::Example;
            self.now.address = None;
            self.now.from = None;
            if was_private {
                self.make_private();
            }
            self.events.push(Event::Closed);
        }
        closes
    }

    /// What has happened since the last call, in its order. Call this before you open anything: the events are about the
    /// activity on the stage.
    pub fn take_events(&mut self, session: &mut Session) -> Vec<Event> {
        self.keep_displaced(session);
        let mut events = std::mem::take(&mut self.events);
        events.extend(session.take_events());
        events
    }

    /// A side road or a task has replaced a run that the user had changed.
    fn keep_displaced(&mut self, session: &mut Session) {
        for run in session.take_displaced() {
            self.visits += 1;
            let visit = Visit { lasting: Lasting::Never, ..Visit::new(self.visits, Activity::Example) };
            self.kept.insert(0, Kept { visit, has_work: true, run });
        }
    }
}

/// Whether the shown caption links to this activity. After the last beat, there is nothing to go back to.
fn leads_to(session: &Session, to: &Activity) -> bool {
    let Some(card) = session.lesson().filter(|card| card.fork.is_none()) else { return false };
    let link = match to {
        Activity::Course(name) => Link::Lesson(name.clone()),
        Activity::Library(name) => Link::Scenario(name.clone()),
        _ => return false,
    };
    let later = card.lesson.script.beats.get(card.place..);
    matches!(later, Some([Beat { says: BeatText::Caption { see, .. }, .. }, _, ..]) if see.contains(&link))
}
