//! The codes of simple values: numbers, strings, lists, ids and sets.

use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::mistakes::{AnyMistake, Mistakes};
use recraft_protocol::table::Table;
use recraft_protocol::text::Text;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet, TxId};

use crate::command::TimedCommand;
use crate::flight::FlightId;
use crate::run::Run;
use crate::setup::Setup;

use super::{Codec, LASTS_US_MAX, Reader, Unreadable, write_number};

impl Codec for u64 {
    fn write(&self, out: &mut Vec<u8>) {
        write_number(*self, out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        from.number()
    }
}

impl Codec for u32 {
    fn write(&self, out: &mut Vec<u8>) {
        write_number(u64::from(*self), out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Self::try_from(from.number()?).map_err(|_| Unreadable::Number)
    }
}

impl Codec for usize {
    fn write(&self, out: &mut Vec<u8>) {
        (*self as u64).write(out);
    }

    /// The same numbers are valid in each program, also in the page.
    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        u32::read(from).map(|number| number as Self)
    }
}

impl Codec for bool {
    fn write(&self, out: &mut Vec<u8>) {
        out.push(u8::from(*self));
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        match from.number()? {
            0 => Ok(false),
            1 => Ok(true),
            other => Err(Unreadable::Kind(other)),
        }
    }
}

impl Codec for f64 {
    fn write(&self, out: &mut Vec<u8>) {
        write_number(self.to_bits(), out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        from.number().map(Self::from_bits)
    }
}

impl Codec for String {
    #[inline(never)]
    fn write(&self, out: &mut Vec<u8>) {
        write_number(self.len() as u64, out);
        out.extend_from_slice(self.as_bytes());
    }

    #[inline(never)]
    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let length = from.length()?;
        let text = std::str::from_utf8(from.bytes(length)?).map_err(|_| Unreadable::Text)?;
        Ok(text.to_owned())
    }
}

impl Codec for Text {
    #[inline(never)]
    fn write(&self, out: &mut Vec<u8>) {
        self.to_string().write(out);
    }

    #[inline(never)]
    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        String::read(from).map(Self::from)
    }
}

impl<T: Codec> Codec for Option<T> {
    fn write(&self, out: &mut Vec<u8>) {
        self.is_some().write(out);
        if let Some(value) = self {
            value.write(out);
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        if bool::read(from)? { T::read(from).map(Some) } else { Ok(None) }
    }
}

impl<T: Codec> Codec for Vec<T> {
    fn write(&self, out: &mut Vec<u8>) {
        write_number(self.len() as u64, out);
        for value in self {
            value.write(out);
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        // Memory is allocated only as needed, because a value can be much larger than its code.
        let mut values = Self::new();
        for _ in 0..from.length()? {
            values.push(T::read(from)?);
        }
        Ok(values)
    }
}

impl<A: Codec, B: Codec> Codec for (A, B) {
    fn write(&self, out: &mut Vec<u8>) {
        self.0.write(out);
        self.1.write(out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Ok((A::read(from)?, B::read(from)?))
    }
}

impl<K: Codec + Ord, V: Codec> Codec for Table<K, V> {
    fn write(&self, out: &mut Vec<u8>) {
        write_number(self.len() as u64, out);
        for (key, value) in self.iter() {
            key.write(out);
            value.write(out);
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let mut map = Self::new();
        for _ in 0..from.length()? {
            map.insert(K::read(from)?, V::read(from)?);
        }
        Ok(map)
    }
}

/// Ids that contain one number.
macro_rules! names {
    ($($name:ident),*) => {$(
        impl Codec for $name {
            fn write(&self, out: &mut Vec<u8>) {
                self.0.write(out);
            }

            fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
                Codec::read(from).map(Self)
            }
        }
    )*};
}

names!(NodeId, ClusterId, ClientId, TxId, FlightId);

impl Codec for NodeSet {
    #[inline(never)]
    fn write(&self, out: &mut Vec<u8>) {
        write_number(self.len() as u64, out);
        self.iter().for_each(|node| node.write(out));
    }

    #[inline(never)]
    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Ok(Vec::<NodeId>::read(from)?.into_iter().collect())
    }
}

impl Codec for KeyRanges {
    fn write(&self, out: &mut Vec<u8>) {
        write_number(self.ranges().len() as u64, out);
        self.ranges().iter().for_each(|range| range.write(out));
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Ok(Self::of(Vec::<KeyRange>::read(from)?))
    }
}

impl Codec for Mistakes {
    fn write(&self, out: &mut Vec<u8>) {
        write_number(self.iter_all().fold(0, |all, mistake| all | 1 << mistake.number()), out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let bits = from.number()?;
        if bits >> AnyMistake::all().count() != 0 {
            return Err(Unreadable::Kind(bits));
        }
        Ok(Self::of(AnyMistake::all().filter(|mistake| bits >> mistake.number() & 1 == 1)))
    }
}

/// Writes commands in order of time. The first is at `since_us` or later. Each time is stored as the
/// difference to the command before it.
pub fn write_commands(commands: &[TimedCommand], since_us: u64, out: &mut Vec<u8>) {
    write_number(commands.len() as u64, out);
    let mut before_us = since_us;
    for TimedCommand { at_us, command } in commands {
        write_number(at_us.saturating_sub(before_us), out);
        command.write(out);
        before_us = before_us.max(*at_us);
    }
}

/// Reads the commands that [`write_commands`] has written with the same `since_us`.
///
/// # Errors
/// Says what is wrong with the bytes. It is also an error if a command comes later than [`LASTS_US_MAX`].
pub fn read_commands(since_us: u64, from: &mut Reader<'_>) -> Result<Vec<TimedCommand>, Unreadable> {
    let mut commands = Vec::new();
    let mut at_us = since_us;
    for _ in 0..from.length()? {
        at_us = at_us.saturating_add(from.number()?);
        if at_us > LASTS_US_MAX {
            return Err(Unreadable::Number);
        }
        commands.push(TimedCommand { at_us, command: Codec::read(from)? });
    }
    Ok(commands)
}

impl Codec for Run {
    fn write(&self, out: &mut Vec<u8>) {
        self.setup.write(out);
        write_commands(&self.commands, 0, out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let setup = Setup::read(from)?;
        setup.check().map_err(Unreadable::Setup)?;
        Ok(Self { setup, commands: read_commands(0, from)? })
    }
}
