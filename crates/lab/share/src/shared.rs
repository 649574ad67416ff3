//! The content of a link, and its code.

use recraft_history::{BranchId, History, Moment, Restoring, SavedHistory};
use recraft_sim::codec::{
    self, Codec, LASTS_US_MAX, Reader, Unreadable, read_commands, write_commands, write_number,
};
use recraft_sim::run::Run;
use recraft_sim::world::World;

use crate::library::LibraryRun;
use crate::origin::{Origin, ends_in_common};
use crate::{BODY_MAX, LinkError};

/// The first byte of a code whose mark comes from [`World::state_hash`]. The codes of earlier releases begin with their
/// origin: 0, 1 or 2. Their marks came from private fields, and cannot be compared with anything today.
const MARKED: u8 = 3;
/// The first byte of a code with two branches.
const COMPARED: u8 = 4;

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
    /// The branch of `run` and one other, if the link opens their comparison.
    pub compared: Option<TwoBranches>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TwoBranches {
    saved: SavedHistory,
    /// The branch that is not open.
    pub other: BranchId,
    /// The mark of the states at their ends, which the comparison shows.
    ends: [u8; 3],
}

impl Shared {
    /// `world` is the state of the run at this moment. Commands are sorted by the time at which they really
    /// happen.
    #[must_use]
    pub fn new(run: Run, at: Moment, world: &World) -> Self {
        let run = in_order(run);
        let at = Moment { given: at.given.min(run.commands.len()), ..at };
        let mark = Some(mark_of(world.state_hash()));
        Self { origin: Origin::of(&run).0, run, at, mark, view: Vec::new(), compared: None }
    }

    /// Adds another branch, if `history` has it. The run must be that of its present branch.
    #[must_use]
    pub fn compared_with(self, history: &History, other: BranchId) -> Self {
        let mut saved = history.save_with(other);
        saved.at = self.at;
        let ends = if other == history.branch().id() { None } else { mark_of_ends(history, other) };
        Self { compared: ends.map(|ends| TwoBranches { saved, other, ends }), ..self }
    }

    /// Starts to play the link: its run up to the moment, or both branches up to their ends.
    #[must_use]
    pub fn restoring(&self) -> Restoring {
        let alone = || SavedHistory::of(self.run.clone(), self.at);
        Restoring::new(self.compared.as_ref().map_or_else(alone, |two| two.saved.clone()), None)
    }

    /// Whether the marks show that the [restored](Self::restoring) history is not what the sender saw.
    #[must_use]
    pub fn differs_in(&self, history: &History) -> bool {
        let ends_differ = |two: &TwoBranches| mark_of_ends(history, two.other) != Some(two.ends);
        self.differs_from(history.world()) || self.compared.as_ref().is_some_and(ends_differ)
    }

    /// Whether the mark shows that `world`, the state at the shared moment, is not what the sender saw.
    #[must_use]
    pub fn differs_from(&self, world: &World) -> bool {
        self.mark.is_some_and(|mark| mark != mark_of(world.state_hash()))
    }

    /// Writes the code of a link.
    ///
    /// # Errors
    /// If it is too long for a link.
    pub fn write(&self) -> Result<Vec<u8>, LinkError> {
        let mut out = self.compared.as_ref().map_or_else(
            || self.write_run(),
            |two| [&[COMPARED], &codec::write(&two.saved)[..], &two.ends].concat(),
        );
        out.extend(self.mark.unwrap_or_default());
        self.view.write(&mut out);
        if out.len() > BODY_MAX { Err(LinkError::TooLong) } else { Ok(out) }
    }

    fn write_run(&self) -> Vec<u8> {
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
        out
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
    pub fn read(code: &[u8], library: &[LibraryRun]) -> Result<Self, LinkError> {
        if code.len() > BODY_MAX {
            return Err(LinkError::TooLong);
        }
        let form = code.first().copied().filter(|form| [MARKED, COMPARED].contains(form));
        let from = &mut Reader::new(&code[usize::from(form.is_some())..])?;
        let shared =
            if form == Some(COMPARED) { Self::read_branches(from)? } else { Self::read_run(from, library)? };
        // Codes of earlier releases have a mark, too, but it cannot be compared.
        let written = read_mark(from)?;
        let mark = form.is_some().then_some(written);
        let view = Codec::read(from)?;
        from.end()?;
        Ok(Self { mark, view, ..shared })
    }

    fn read_run(from: &mut Reader<'_>, library: &[LibraryRun]) -> Result<Self, LinkError> {
        let (origin, mut run) = Origin::read(from, library)?;
        let front = up_to(from, run.commands.len())?;
        let own = read_commands(last_us(&run.commands[..front]), from)?;
        let back = up_to(from, run.commands.len() - front)?;
        let end = run.commands.len() - back;
        run.commands.splice(front..end, own);
        let at_us = from.number()?;
        if at_us > LASTS_US_MAX {
            return Err(Unreadable::Number.into());
        }
        let at = Moment { at_us, given: up_to(from, run.commands.len())? };
        Ok(Self { origin, run: in_order(run), at, mark: None, view: Vec::new(), compared: None })
    }

    fn read_branches(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let saved = SavedHistory::read(from)?;
        let [other] = saved.others().collect::<Vec<_>>()[..] else { return Err(Unreadable::Number) };
        let run = saved.run();
        let at = saved.at;
        let compared = Some(TwoBranches { saved, other, ends: read_mark(from)? });
        Ok(Self { origin: Origin::of(&run).0, run, at, mark: None, view: Vec::new(), compared })
    }
}

const fn mark_of(hash: u64) -> [u8; 3] {
    let [first, second, third, ..] = hash.to_le_bytes();
    [first, second, third]
}

fn mark_of_ends(history: &History, other: BranchId) -> Option<[u8; 3]> {
    let own = history.branch().world_at_head();
    let other = history.get(other)?.world_at_head();
    Some(mark_of(own.state_hash().wrapping_add(other.state_hash())))
}

fn read_mark(from: &mut Reader<'_>) -> Result<[u8; 3], Unreadable> {
    from.bytes(3)?.try_into().map_err(|_| Unreadable::Ends)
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
