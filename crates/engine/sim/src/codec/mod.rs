//! A compact binary code for runs. Workers receive runs in this code, the library of scenarios is stored in
//! it, and it is short enough for a link.
//!
//! - A number has seven bits in each byte, starting with the lowest bits. The top bit is set in all bytes
//!   except the last.
//! - A string or a list is its length and its content.
//! - An enum is the number of its variant and its fields.
//! - The time of a command is the time since the command before it.
//!
//! A run starts with the [version](VERSION) of the code. There are no names and no padding, so a run with
//! thirty commands has about two hundred bytes. People have links in this code, so it cannot change, and a library such as
//! `postcard` cannot replace it.
//!
//! Input from outside is not trusted. [`read_run`] checks each length before it allocates memory. It refuses
//! codes longer than [`BYTES_MAX`], runs longer than [`LASTS_US_MAX`], invalid values and remaining bytes. It
//! returns only runs that [`Setup::check`](crate::setup::Setup::check) accepts.
//!
//! This crate is optimised for speed. So the functions for numbers, strings and sets of nodes forbid inlining: the page would
//! contain a copy for each field.

mod kinds;
mod shapes;
mod values;

use crate::run::Run;
use crate::setup::SetupError;

pub use values::{read_commands, write_commands};

/// The version of the code. It must go up with each change after which old codes are unreadable or mean
/// something else.
pub const VERSION: u8 = 1;
/// The maximum length of a code, in bytes.
pub const BYTES_MAX: usize = 1 << 20;
/// The maximum length of a run: one day, in simulated microseconds.
pub const LASTS_US_MAX: u64 = 86_400_000_000;

/// Why bytes are not a valid code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unreadable {
    /// The code ends too early.
    Ends,
    /// The code is longer than [`BYTES_MAX`], or some bytes remain at its end.
    TooLong,
    /// The code has another version.
    Version(u8),
    /// There is no variant with this number.
    Kind(u64),
    /// A number is too large.
    Number,
    /// A string is not valid UTF-8.
    Text,
    /// The setup of the run is not valid.
    Setup(SetupError),
}

/// The bytes that have not been read yet.
#[derive(Debug)]
pub struct Reader<'a> {
    rest: &'a [u8],
}

impl<'a> Reader<'a> {
    /// Starts to read these bytes.
    ///
    /// # Errors
    /// If there are more than [`BYTES_MAX`].
    pub const fn new(bytes: &'a [u8]) -> Result<Self, Unreadable> {
        if bytes.len() > BYTES_MAX { Err(Unreadable::TooLong) } else { Ok(Self { rest: bytes }) }
    }

    /// Starts to read bytes of any length, which another thread of this program has written.
    #[must_use]
    pub const fn of_own(bytes: &'a [u8]) -> Self {
        Self { rest: bytes }
    }

    /// Reads `count` bytes without decoding them.
    ///
    /// # Errors
    /// If fewer bytes remain.
    pub fn bytes(&mut self, count: usize) -> Result<&'a [u8], Unreadable> {
        let (bytes, rest) = self.rest.split_at_checked(count).ok_or(Unreadable::Ends)?;
        self.rest = rest;
        Ok(bytes)
    }

    /// Reads a number.
    ///
    /// # Errors
    /// If the number has no end, or does not fit into 64 bits.
    #[inline(never)]
    pub fn number(&mut self) -> Result<u64, Unreadable> {
        let mut number = 0u64;
        for shift in (0..64).step_by(7) {
            let byte = self.bytes(1)?[0];
            let part = u64::from(byte & 0x7f);
            if part << shift >> shift != part {
                return Err(Unreadable::Number);
            }
            number |= part << shift;
            if byte < 0x80 {
                return Ok(number);
            }
        }
        Err(Unreadable::Number)
    }

    /// Reads the length of a list. Each of its items needs at least one byte.
    ///
    /// # Errors
    /// If fewer bytes than items remain.
    #[inline(never)]
    pub fn length(&mut self) -> Result<usize, Unreadable> {
        let length = usize::try_from(self.number()?).map_err(|_| Unreadable::Ends)?;
        if length > self.rest.len() { Err(Unreadable::Ends) } else { Ok(length) }
    }

    /// Checks that no bytes remain.
    ///
    /// # Errors
    /// If some bytes remain.
    pub const fn end(&self) -> Result<(), Unreadable> {
        if self.rest.is_empty() { Ok(()) } else { Err(Unreadable::TooLong) }
    }
}

#[inline(never)]
pub fn write_number(mut number: u64, out: &mut Vec<u8>) {
    while number >= 0x80 {
        out.push(number as u8 | 0x80);
        number >>= 7;
    }
    out.push(number as u8);
}

pub trait Codec: Sized {
    /// Appends the code of this value to `out`.
    fn write(&self, out: &mut Vec<u8>);

    /// Reads a value from its code.
    ///
    /// # Errors
    /// Says what is wrong with the bytes.
    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable>;
}

/// Reads a value from its code.
///
/// # Errors
/// Says what is wrong with the bytes.
pub fn read<T: Codec>(bytes: &[u8]) -> Result<T, Unreadable> {
    let mut from = Reader::new(bytes)?;
    let value = T::read(&mut from)?;
    from.end()?;
    Ok(value)
}

/// Reads a value that another thread of this program has written. It can be longer than [`BYTES_MAX`].
///
/// # Errors
/// Says what is wrong with the bytes.
pub fn read_own<T: Codec>(bytes: &[u8]) -> Result<T, Unreadable> {
    let mut from = Reader::of_own(bytes);
    let value = T::read(&mut from)?;
    from.end()?;
    Ok(value)
}

/// The code of a value.
#[must_use]
pub fn write<T: Codec>(value: &T) -> Vec<u8> {
    let mut out = Vec::new();
    value.write(&mut out);
    out
}

#[must_use]
pub fn write_run(run: &Run) -> Vec<u8> {
    let mut out = vec![VERSION];
    run.write(&mut out);
    out
}

/// Reads a run from its code.
///
/// # Errors
/// Says what is wrong with the bytes.
pub fn read_run(bytes: &[u8]) -> Result<Run, Unreadable> {
    let mut from = Reader::new(bytes)?;
    match from.bytes(1)?[0] {
        VERSION => {}
        other => return Err(Unreadable::Version(other)),
    }
    let run = Run::read(&mut from)?;
    from.end()?;
    Ok(run)
}
