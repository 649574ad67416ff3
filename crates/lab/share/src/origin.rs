//! How a run begins: with a preset, or with any setup. A link names the preset, and contains only the differences.
//! Earlier links did the same with the scenarios of the library.

use std::hash::Hasher;

use recraft_protocol::edition::Edition;
use recraft_sim::chance::Chance;
use recraft_sim::codec::{Codec, Reader, Unreadable, write_number, write_run};
use recraft_sim::hash::StableHasher;
use recraft_sim::presets::Preset;
use recraft_sim::run::Run;
use recraft_sim::setup::{Setup, UNRECORDED_EDITION};

use crate::LinkError;
use crate::library::LibraryRun;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// Another setup, without commands.
    Setup,
    Preset(Preset),
    /// A scenario of the library, by its name. Only earlier links have it.
    Story(String),
}

/// The place of a preset is its number in links. Add new presets at the end, and never remove or move one.
const PRESETS: [Preset; 7] = [
    Preset::Three,
    Preset::Five,
    Preset::Seven,
    Preset::Figure3,
    Preset::FiveByFive,
    Preset::TenByTen,
    Preset::Hundred,
];

/// The number of the origin that is a preset with an edition. 3 and 4 are forms of links, which stand in the same place.
const PRESET_IN_EDITION: u8 = 5;
/// The same for a preset with an edition and keyed chance.
const KEYED_PRESET: u8 = 6;

fn run_of(preset: Preset, seed: u64, edition: Edition, chance: Chance) -> Run {
    let mut run = preset.run(seed).with_chance(chance);
    run.setup.edition = edition;
    run
}

impl Origin {
    /// Finds the preset with which this run begins. Returns it with its own run.
    #[must_use]
    pub fn of(run: &Run) -> (Self, Run) {
        let Setup { seed, edition, chance, .. } = run.setup;
        let mut presets = PRESETS.into_iter().map(|preset| (preset, run_of(preset, seed, edition, chance)));
        match presets.find(|(_, begun)| begun.setup == run.setup) {
            Some((preset, begun)) => (Self::Preset(preset), begun),
            None => (Self::Setup, Run::new(run.setup.clone())),
        }
    }

    pub(crate) fn write(&self, begun: &Run, out: &mut Vec<u8>) {
        match self {
            // A link contains everything that it needs.
            Self::Setup | Self::Story(_) => {
                out.push(0);
                begun.setup.write(out);
            }
            Self::Preset(preset) => {
                match begun.setup.edition {
                    edition if begun.setup.chance == Chance::Keyed => {
                        out.push(KEYED_PRESET);
                        edition.write(out);
                    }
                    UNRECORDED_EDITION => out.push(1),
                    edition => {
                        out.push(PRESET_IN_EDITION);
                        edition.write(out);
                    }
                }
                write_number(PRESETS.iter().position(|of| of == preset).unwrap_or(0) as u64, out);
                begun.setup.seed.write(out);
            }
        }
    }

    /// Reads an origin, and returns it with its run. Earlier links name a run of the library.
    pub(crate) fn read(from: &mut Reader<'_>, library: &[LibraryRun]) -> Result<(Self, Run), LinkError> {
        match from.number()? {
            0 => {
                let setup = Setup::read(from)?;
                setup.check().map_err(Unreadable::Setup)?;
                Ok((Self::Setup, Run::new(setup)))
            }
            kind if [1, PRESET_IN_EDITION, KEYED_PRESET].map(u64::from).contains(&kind) => {
                let chance = if kind == u64::from(KEYED_PRESET) { Chance::Keyed } else { Chance::Shared };
                let edition = if kind == 1 { UNRECORDED_EDITION } else { Edition::read(from)? };
                let number = from.number()?;
                let preset = usize::try_from(number).ok().and_then(|place| PRESETS.get(place));
                let preset = *preset.ok_or(Unreadable::Kind(number))?;
                Ok((Self::Preset(preset), run_of(preset, from.number()?, edition, chance)))
            }
            2 => {
                let name = String::read(from)?;
                let digest_then = from.bytes(2)?;
                let mut runs = library.iter().filter(|entry| entry.name == name).map(|entry| &entry.run);
                let run = runs.find(|run| digest(run) == digest_then).ok_or(LinkError::NoSuchStory)?.clone();
                Ok((Self::Story(name), run))
            }
            other => Err(Unreadable::Kind(other).into()),
        }
    }
}

/// How many commands at the beginning and at the end two runs have in common.
#[must_use]
pub fn in_common(one: &Run, other: &Run) -> usize {
    let (front, back) = ends_in_common(one, other);
    front + back
}

/// How many commands are the same at the beginning, and how many of the others are the same at the end.
pub(crate) fn ends_in_common(one: &Run, other: &Run) -> (usize, usize) {
    let both = one.commands.iter().zip(&other.commands);
    let front = both.take_while(|(one, other)| one == other).count();
    let (one, other) = (&one.commands[front..], &other.commands[front..]);
    let both = one.iter().rev().zip(other.iter().rev());
    (front, both.take_while(|(one, other)| one == other).count())
}

/// A short hash, which tells the runs of one scenario in different versions of the lab apart.
fn digest(run: &Run) -> [u8; 2] {
    let hash = hash(&write_run(run));
    [hash as u8, (hash >> 8) as u8]
}

/// A hash that is the same on every platform.
#[must_use]
pub fn hash(code: &[u8]) -> u64 {
    let mut hasher = StableHasher::default();
    hasher.write(code);
    hasher.finish()
}
