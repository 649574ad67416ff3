//! The aids that try other runs: Why?, the fault map, random faults and Shorten. Only a run with pins has them.
//!
//! Their replays run in small pieces between the frames. Random faults and the diagnosis of a stuck cluster run at once, with a limit
//! on their work. All results belong to one version of the run, and disappear with its next change.

mod map;
mod storm;
mod subject;
mod why;

pub use map::{FaultKind, MapChoice, can_be_mapped, has_map};
pub use subject::Subject;
pub use why::{Judgement, Variant, Why};

use recraft_history::BranchId;
use recraft_search::explore::shrink::Shortening;

use super::Session;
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

impl Session {
    /// `None` if the run has no aids.
    fn version(&self) -> Option<Version> {
        if !self.has_pins() || self.awaits_pins() {
            return None;
        }
        let branch = self.history.branch();
        Some(Version { branch: branch.id(), commands: branch.commands().count() })
    }

    fn drop_outdated_aids(&mut self) {
        let version = self.version();
        let aids = &mut self.record.aids;
        if aids.version != version {
            *aids = Aids { version, subject: aids.subject, ..Aids::default() };
        }
    }

    /// Chooses what the open card explains.
    pub fn inquire(&mut self, subject: Option<Subject>) {
        let aids = &mut self.record.aids;
        if aids.subject != subject {
            aids.subject = subject;
            aids.is_asked = false;
            aids.why = None;
        }
    }

    pub(super) fn refresh_aids(&mut self) {
        self.drop_outdated_aids();
        self.follow_selected_item();
        let aids = &self.record.aids;
        if aids.version.is_none() {
            return;
        }
        let Some(subject) = aids.subject else { return };
        // An answer that changed while the run plays could not be read.
        let can_tell_more = !self.playback.is_moving()
            && aids.why.as_ref().is_some_and(|why| why.is_cut_before(self.lanes_of_run().end_us));
        if aids.is_asked && !can_tell_more {
            return;
        }
        let mut why = self.why_of(subject);
        if let Some(why) = &mut why {
            for _ in 0..STEPS_AT_ONCE {
                why.advance();
            }
        }
        self.record.aids.why = why;
        self.record.aids.is_asked = true;
    }

    pub const fn subject(&self) -> Option<Subject> {
        self.record.aids.subject
    }

    pub const fn why(&self) -> Option<&Why> {
        self.record.aids.why.as_ref()
    }

    pub fn has_busy_aids(&self) -> bool {
        self.is_shortening() || self.is_mapping() || self.why().is_some_and(Why::is_busy)
    }

    /// Works for as long as there is time.
    pub fn work_on_aids(&mut self, has_time: impl Fn() -> bool) {
        self.drop_outdated_aids();
        while self.has_busy_aids() && has_time() {
            for _ in 0..BATCH {
                let aids = &mut self.record.aids;
                if let Some(why) = &mut aids.why {
                    why.advance();
                }
                if let Some(mapping) = &mut aids.map {
                    mapping.advance();
                }
                if let Some(shortened) = aids.shortening.as_mut().and_then(Shortening::advance) {
                    return self.finish_shortening(shortened);
                }
            }
        }
    }
}
