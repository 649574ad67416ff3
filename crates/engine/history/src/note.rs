//! What a user has written about a moment of their run.

use recraft_sim::codec::{Codec, Reader, Unreadable};

use crate::{Branch, Moment};

/// A note belongs to a moment, and not to a branch. So no edit can lose it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Note {
    pub id: u32,
    pub at_us: u64,
    /// How many commands of its own time come before it. Earlier commands do not count, because an edit can add or remove them.
    pub commands_before: u32,
    pub text: String,
}

impl Note {
    /// The value of [`Self::commands_before`] for a note that comes after all commands of its time.
    pub const AFTER_ALL: u32 = u32::MAX;

    /// Puts the note at a moment of this branch.
    pub fn move_to(&mut self, moment: Moment, branch: &Branch) {
        let given = branch.commands().take(moment.given);
        self.at_us = moment.at_us;
        self.commands_before = given.filter(|timed| timed.at_us == moment.at_us).count() as u32;
    }

    /// Its moment in this branch.
    #[must_use]
    pub fn moment_in(&self, branch: &Branch) -> Moment {
        let earlier = branch.commands().take_while(|timed| timed.at_us < self.at_us).count();
        let same_time = branch.commands().skip(earlier).take_while(|timed| timed.at_us == self.at_us);
        Moment { at_us: self.at_us, given: earlier + same_time.take(self.commands_before as usize).count() }
    }

    /// Sorts notes by their moments, and then by their age.
    #[must_use]
    pub const fn order(&self) -> (u64, u32, u32) {
        (self.at_us, self.commands_before, self.id)
    }
}

/// A flag in the id, which needs only the lower 32 bits. It says that the code ends with [`Note::commands_before`]. A note that was
/// stored without it comes after all commands of its time.
const HAS_MOMENT: u64 = 1 << 32;

impl Codec for Note {
    fn write(&self, out: &mut Vec<u8>) {
        (u64::from(self.id) | HAS_MOMENT).write(out);
        self.at_us.write(out);
        self.text.write(out);
        self.commands_before.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let number = from.number()?;
        Ok(Self {
            id: u32::try_from(number & !HAS_MOMENT).map_err(|_| Unreadable::Number)?,
            at_us: Codec::read(from)?,
            text: Codec::read(from)?,
            commands_before: if number & HAS_MOMENT == 0 { Self::AFTER_ALL } else { Codec::read(from)? },
        })
    }
}
