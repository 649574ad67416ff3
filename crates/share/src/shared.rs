//! The content of a link, and its code.

use recraft_history::Moment;
use recraft_sim::code::{
    Code, LASTS_US_MAX, Reader, Unreadable, read_commands, write_commands, write_number,
};
use recraft_sim::run::Run;
use recraft_sim::world::World;

use crate::library::LibraryRun;
use crate::origin::{Origin, ends_in_common};
use crate::{BODY_MAX, Bad};

/// The first byte of a code whose mark comes from [`World::state_hash`]. The codes of earlier releases begin with their
/// origin: 0, 1 or 2. Their marks came from private fields, and cannot be compared with anything today.
const MARKED: u8 = 3;

/// A run, the moment to show, and the settings of the view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shared {
    /// How the run begins. When a link is written, this is [computed again](Origin::of).
    pub origin: Origin,
    pub run: Run,
    /// The moment to show. The run can contain later commands.
    pub at: Moment,
    /// Three bytes of the state hash at that moment. `None` in links of earlier releases.
    pub mark: Option<[u8; 3]>,
    /// The settings of the view. Only the page knows what these numbers mean.
    pub view: Vec<u32>,
}

impl Shared {
    /// `world` is the state of the run at this moment. Commands are sorted by the time at which they really
    /// happen.
    #[must_use]
    pub fn new(run: Run, at: Moment, world: &World) -> Self {
        let run = in_order(run);
        let at = Moment { given: at.given.min(run.commands.len()), ..at };
        Self { origin: Origin::of(&run).0, run, at, mark: Some(mark_of(world)), view: Vec::new() }
    }

    /// Whether the mark shows that `world`, the state at the shared moment, is not what the sender saw.
    #[must_use]
    pub fn differs_from(&self, world: &World) -> bool {
        self.mark.is_some_and(|mark| mark != mark_of(world))
    }

    /// Writes the code of a link.
    ///
    /// # Errors
    /// If it is too long for a link.
    pub fn write(&self) -> Result<Vec<u8>, Bad> {
        let mut out = Vec::from_iter(self.mark.map(|_| MARKED));
        let (origin, begun) = Origin::of(&self.run);
        origin.write(&begun, &mut out);
        let (front, back) = ends_in_common(&begun, &self.run);
        write_number(front as u64, &mut out);
        let own = &self.run.commands[front..self.run.commands.len() - back];
        write_commands(own, last_us(&begun.commands[..front]), &mut out);
        write_number(back as u64, &mut out);
        self.at.at_us.write(&mut out);
        write_number(self.at.given as u64, &mut out);
        out.extend(self.mark.unwrap_or_default());
        self.view.write(&mut out);
        if out.len() > BODY_MAX { Err(Bad::TooLong) } else { Ok(out) }
    }

    /// Whether reading this code needs the [runs of the library](crate::library).
    #[must_use]
    pub fn needs_library(code: &[u8]) -> bool {
        code.first() == Some(&2)
    }

    /// Reads a code. `library` can be empty, unless the code [needs it](Self::needs_library).
    ///
    /// # Errors
    /// Says what is wrong with it.
    pub fn read(code: &[u8], library: &[LibraryRun]) -> Result<Self, Bad> {
        if code.len() > BODY_MAX {
            return Err(Bad::TooLong);
        }
        let marked = code.strip_prefix(&[MARKED]);
        let mut from = Reader::new(marked.unwrap_or(code))?;
        let (origin, mut run) = Origin::read(&mut from, library)?;
        let front = up_to(&mut from, run.commands.len())?;
        let own = read_commands(last_us(&run.commands[..front]), &mut from)?;
        let back = up_to(&mut from, run.commands.len() - front)?;
        let end = run.commands.len() - back;
        run.commands.splice(front..end, own);
        let at_us = from.number()?;
        if at_us > LASTS_US_MAX {
            return Err(Unreadable::Number.into());
        }
        let at = Moment { at_us, given: up_to(&mut from, run.commands.len())? };
        let mark = from.bytes(3)?.try_into().ok().filter(|_| marked.is_some());
        let view = Code::read(&mut from)?;
        from.end()?;
        Ok(Self { origin, run: in_order(run), at, mark, view })
    }
}

fn mark_of(world: &World) -> [u8; 3] {
    let [first, second, third, ..] = world.state_hash().to_le_bytes();
    [first, second, third]
}

/// Reads a number that is at most `most`.
fn up_to(from: &mut Reader<'_>, most: usize) -> Result<usize, Unreadable> {
    usize::try_from(from.number()?).ok().filter(|&number| number <= most).ok_or(Unreadable::Number)
}

fn last_us(commands: &[recraft_sim::command::TimedCommand]) -> u64 {
    commands.last().map_or(0, |timed| timed.at_us)
}

/// A command cannot happen before the commands in front of it. This corrects the times.
fn in_order(mut run: Run) -> Run {
    let mut before_us = 0;
    for timed in &mut run.commands {
        before_us = timed.at_us.max(before_us);
        timed.at_us = before_us;
    }
    run
}
