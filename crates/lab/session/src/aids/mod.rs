//! The aids that try other runs: Why?, the fault map, random faults and Shorten. Only a run with pins has them.
//!
//! Their replays run in small pieces between the frames. Random faults and the diagnosis of a stuck cluster run at once, with a limit
//! on their work. All results belong to one version of the run, and disappear with its next change.

mod causes;
mod effects;
mod map;
mod probe;
pub(crate) mod storm;
mod subject;
mod why;

pub use causes::CheckedCause;
pub use map::{FaultKind, MapChoice, can_be_mapped, has_map, second_fault};
pub use subject::Subject;
pub use why::{Bar, Judgement, Variant, Why};

use recraft_history::BranchId;
use recraft_history::edit::Edit;
use recraft_history::undo::RunChange;
use recraft_i18n::t;
use recraft_search::explore::shrink::{Shortened, Shortening};

use super::Session;
use super::pins::RunLanes;
use super::pins::editing::{EditRequest, Sequel};
use super::pins::words::edit_error;
use map::Mapping;

/// How many pieces of work are done between two looks at the clock.
const BATCH: usize = 32;
/// An answer that needs at most this many steps comes together with its card, so that nothing jumps.
const STEPS_AT_ONCE: usize = 4_000;

#[derive(Default)]
pub struct Aids {
    version: Option<Version>,
    subject: Option<Subject>,
    /// Whether `why` has been made for this subject and version. Not each subject has a question.
    is_asked: bool,
    why: Option<Why>,
    map: Option<Mapping>,
    shortening: Option<Shortening>,
}

/// Each change of a run starts a branch or adds a command.
#[derive(Clone, Copy, PartialEq)]
struct Version {
    branch: BranchId,
    commands: usize,
}

impl Version {
    /// `None` if the run has no aids.
    fn of(lanes: RunLanes<'_>, has_pins: bool) -> Option<Self> {
        if !has_pins || lanes.pins.are_awaited() {
            return None;
        }
        let branch = lanes.history.branch();
        Some(Self { branch: branch.id(), commands: branch.commands().count() })
    }
}

impl Aids {
    fn drop_if_outdated(&mut self, version: Option<Version>) {
        if self.version != version {
            *self = Self { version, subject: self.subject, ..Self::default() };
        }
    }

    /// Chooses what the open card explains.
    pub fn inquire(&mut self, subject: Option<Subject>) {
        if self.subject != subject {
            self.subject = subject;
            self.is_asked = false;
            self.why = None;
        }
    }

    /// Asks the question of the subject, unless its answer is still good.
    fn ask(&mut self, lanes: RunLanes<'_>, is_moving: bool) {
        if self.version.is_none() {
            return;
        }
        let Some(subject) = self.subject else { return };
        // An answer that changed while the run plays could not be read.
        let can_tell_more =
            !is_moving && self.why.as_ref().is_some_and(|why| why.is_cut_before(lanes.of_run().end_us));
        if self.is_asked && !can_tell_more {
            return;
        }
        let mut why = subject.why(lanes);
        if let Some(why) = &mut why {
            for _ in 0..STEPS_AT_ONCE {
                why.advance();
            }
        }
        self.why = why;
        self.is_asked = true;
    }

    pub const fn subject(&self) -> Option<Subject> {
        self.subject
    }

    pub const fn why(&self) -> Option<&Why> {
        self.why.as_ref()
    }

    pub fn are_busy(&self) -> bool {
        self.is_shortening() || self.is_mapping() || self.why().is_some_and(Why::is_busy)
    }

    /// Works for as long as there is time, or until Shorten has its result.
    fn work(&mut self, has_time: impl Fn() -> bool) -> Option<Shortened> {
        while self.are_busy() && has_time() {
            for _ in 0..BATCH {
                if let Some(why) = &mut self.why {
                    why.advance();
                }
                if let Some(mapping) = &mut self.map {
                    mapping.advance();
                }
                if let Some(shortened) = self.shortening.as_mut().and_then(Shortening::advance) {
                    self.shortening = None;
                    return Some(shortened);
                }
            }
        }
        None
    }
}

impl Session {
    pub const fn aids(&self) -> &Aids {
        &self.record.aids
    }

    pub const fn aids_mut(&mut self) -> &mut Aids {
        &mut self.record.aids
    }

    /// The aids without their outdated results, and all that they may read of the session.
    pub(crate) fn current_aids(&mut self) -> (&mut Aids, RunLanes<'_>) {
        let lanes = RunLanes {
            pins: &self.record.pins,
            history: &self.history,
            hidden_from_us: self.hidden_from_us(),
            wanted_pins: self.replays.wanted_pins(),
        };
        let version = Version::of(lanes, self.has_pins());
        self.record.aids.drop_if_outdated(version);
        (&mut self.record.aids, lanes)
    }

    pub(super) fn refresh_aids(&mut self) {
        let selection = self.selection();
        let has_editor = self.editor().is_some();
        let is_moving = self.playback.is_moving();
        let (aids, lanes) = self.current_aids();
        aids.follow_selection(selection, has_editor, lanes);
        aids.ask(lanes, is_moving);
    }

    /// Begins to make this map, unless it is the present one.
    pub fn choose_map(&mut self, choice: Option<MapChoice>) {
        let (aids, lanes) = self.current_aids();
        aids.choose_map(choice, lanes);
    }

    /// Works for as long as there is time.
    pub fn work_on_aids(&mut self, has_time: impl Fn() -> bool) {
        let (aids, _) = self.current_aids();
        if let Some(shortened) = aids.work(has_time) {
            self.finish_shortening(shortened);
        }
    }

    /// Removes the pins, and goes to the failure.
    fn finish_shortening(&mut self, Shortened { removed, violation_us }: Shortened) {
        if removed.is_empty() {
            self.shortened = Some(t!("No single pin can be removed. The failure needs each of them.").into());
            return;
        }
        self.pins_mut().let_go();
        self.pause();
        let sequel = Some(Sequel::Shortened(removed.len()));
        let request = EditRequest::new(Edit::Remove(removed), RunChange::Shortening);
        if let Err(error) = self.begin_edit(EditRequest { cursor_us: Some(violation_us), sequel, ..request })
        {
            self.shortened = Some(edit_error(error));
        }
    }

    /// The sentence about the result of Shorten, once.
    pub const fn take_shortened(&mut self) -> Option<String> {
        self.shortened.take()
    }
}
