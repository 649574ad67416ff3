//! The pins that a branch keeps beside its commands, and their code. A replay finds everything else about them.

use recraft_sim::codec::{Codec, LASTS_US_MAX, Reader, Unreadable};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::{codec_of_choice, codec_of_record};

use super::change::Edit;
use super::intent::{Context, Intent};
use super::ledger::Maker;
use super::pin::{Pin, PinId};

/// Ids above this come from damage. Adding to them could overflow.
const ID_MAX: u32 = 1 << 30;

/// The pins of the last edit. A branch that was never edited has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SavedPins {
    /// In order of time.
    pub list: Vec<SavedPin>,
    /// An id is never used again, because a pin can refer to one that has stayed on another branch.
    pub next_id: PinId,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SavedPin {
    id: PinId,
    pub at_us: u64,
    is_on: bool,
    /// Its command in the run, if it has one.
    pub given: Option<Command>,
    intent: Intent,
}

impl SavedPins {
    pub(crate) fn replace(&mut self, pins: &[Pin]) {
        self.list = pins.iter().map(SavedPin::of).collect();
        self.next_id = pins.iter().map(|pin| PinId(pin.id.0 + 1)).fold(self.next_id, PinId::max);
    }

    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub(super) fn has_any_from(&self, at_us: u64) -> bool {
        self.list.last().is_some_and(|pin| pin.at_us >= at_us)
    }

    pub(crate) fn forget_after(&mut self, at_us: u64) {
        self.list.retain(|pin| pin.at_us <= at_us);
    }
}

impl SavedPin {
    fn of(pin: &Pin) -> Self {
        let given = if pin.is_in_run { Some(pin.command.clone()) } else { None };
        Self { id: pin.id, at_us: pin.at_us, is_on: pin.is_on, given, intent: pin.intent.clone() }
    }

    pub(super) fn to_pin(&self) -> Pin {
        Pin { is_on: self.is_on, ..Pin::new(self.id, self.at_us, self.intent.clone()) }
    }

    pub(super) fn is_of(&self, timed: &TimedCommand) -> bool {
        self.at_us == timed.at_us && self.given.as_ref() == Some(&timed.command)
    }
}

codec_of_choice!(Edit {
    0 => Move { pin, at_us, node },
    1 => Switch { pin, on },
    2 => Add(timed),
    3 => AddAll(commands),
    4 => Remove(pins),
    5 => All(edits),
});
codec_of_record!(SavedPin { id, at_us, is_on, given, intent });
codec_of_record!(Intent { command, context, makers, fault, was_refused });
codec_of_record!(Maker { pin, index });
codec_of_choice!(Context {
    0 => Nothing,
    1 => Message { digest, sent_us, is_copy },
    2 => Merge(pin),
    3 => Settings(settings),
    4 => Network(network),
    5 => Isolation { node, cuts_off },
    6 => Protocol { settings, code },
});

impl Codec for PinId {
    fn write(&self, out: &mut Vec<u8>) {
        self.0.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let id = u32::read(from)?;
        if id > ID_MAX { Err(Unreadable::Number) } else { Ok(Self(id)) }
    }
}

impl Codec for SavedPins {
    fn write(&self, out: &mut Vec<u8>) {
        self.list.write(out);
        self.next_id.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let list = Vec::<SavedPin>::read(from)?;
        let next_id = PinId::read(from)?;
        let is_valid = |pin: &SavedPin| pin.id < next_id && pin.at_us <= LASTS_US_MAX;
        if !list.iter().all(is_valid) || !list.is_sorted_by_key(|pin| pin.at_us) {
            return Err(Unreadable::Number);
        }
        Ok(Self { list, next_id })
    }
}
