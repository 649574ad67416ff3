//! Finds the pins that a failed check needs. The setup and the seed stay, because this is still the user's run.

use recraft_checks::Property;
use recraft_history::edit::{Editor, PinId, Rerun};

use super::SLACK_US;
use super::delta::Delta;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shortened {
    pub removed: Vec<PinId>,
    /// When the same check fails without them.
    pub violation_us: u64,
}

/// A search that is in progress.
pub struct Shortening {
    editor: Editor,
    /// The check that fails first. The first rerun finds it.
    property: Option<Property>,
    violation_us: u64,
    /// The fewest pins with which it is known to fail.
    needed: Vec<PinId>,
    /// The pins of the present rerun.
    tried: Vec<PinId>,
    rerun: Rerun,
    delta: Delta,
}

impl Shortening {
    /// `violation_us` is the time of the first violation in the editor's run.
    #[must_use]
    pub fn new(editor: Editor, violation_us: u64) -> Self {
        let earlier = editor.pins().iter().filter(|pin| pin.is_in_run && pin.at_us <= violation_us);
        let needed: Vec<PinId> = earlier.map(|pin| pin.id).collect();
        Self {
            rerun: editor.rerun(&[], violation_us),
            editor,
            property: None,
            violation_us,
            delta: Delta::new(needed.len()),
            tried: needed.clone(),
            needed,
        }
    }

    /// Plays one step, and returns the result after the last one.
    pub fn advance(&mut self) -> Option<Shortened> {
        let has_ended = self.rerun.step(self.violation_us + SLACK_US).is_none();
        let violation = self.rerun.world().checks().first_violation();
        match violation {
            None if !has_ended => return None,
            Some(violation) if self.property.is_none() => self.property = Some(violation.property),
            Some(violation) if self.property == Some(violation.property) => {
                self.violation_us = violation.at_us;
                self.needed.clone_from(&self.tried);
                self.delta.note(true);
            }
            _ => self.delta.note(false),
        }
        let Some(part) = self.delta.next_part(self.needed.len()) else {
            return Some(Shortened { removed: self.all_but(&self.needed), violation_us: self.violation_us });
        };
        self.tried.clone_from(&self.needed);
        self.tried.drain(part);
        self.rerun = self.editor.rerun(&self.all_but(&self.tried), self.violation_us);
        None
    }

    fn all_but(&self, kept: &[PinId]) -> Vec<PinId> {
        self.editor.pins().iter().map(|pin| pin.id).filter(|id| !kept.contains(id)).collect()
    }
}
