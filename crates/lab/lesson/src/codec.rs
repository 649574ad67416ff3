//! The code of a script. A browser tab stores the script of a written scenario, so what earlier versions wrote stays
//! readable: a number keeps its meaning, and what is new gets a new number.

use recraft_sim::codec::{Codec, Reader, Unreadable, write_number};
use recraft_sim::{codec_of_choice, codec_of_record};

use super::{Beat, BeatText, Layout, Link, Script, Shown, SymbolKind, VisibleSymbols};

/// In the place of a layout: the script shows only what it names. Its layout and the kinds that it keeps follow.
const ONLY_NAMED: u64 = 3;
/// Before the layout: the roles of the reader follow.
const WITH_ROLES: u64 = 4;

impl Codec for Script {
    fn write(&self, out: &mut Vec<u8>) {
        let Self { run, beats, end, layout, marks, roles } = self;
        run.write(out);
        beats.write(out);
        end.write(out);
        if !roles.is_empty() {
            write_number(WITH_ROLES, out);
            roles.write(out);
        }
        match marks {
            VisibleSymbols::All => layout.write(out),
            VisibleSymbols::Named(kept) => {
                write_number(ONLY_NAMED, out);
                layout.write(out);
                kept.write(out);
            }
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let (run, beats, end) = (Codec::read(from)?, Codec::read(from)?, Codec::read(from)?);
        let mut number = from.number()?;
        let mut roles = Vec::new();
        if number == WITH_ROLES {
            roles = Codec::read(from)?;
            number = from.number()?;
        }
        let (layout, marks) = match number {
            ONLY_NAMED => (Codec::read(from)?, VisibleSymbols::Named(Codec::read(from)?)),
            number => (Layout::numbered(number)?, VisibleSymbols::All),
        };
        Ok(Self { run, beats, end, layout, marks, roles })
    }
}

impl Layout {
    const fn numbered(number: u64) -> Result<Self, Unreadable> {
        match number {
            0 => Ok(Self::Ring),
            1 => Ok(Self::Logs),
            2 => Ok(Self::Chances),
            other => Err(Unreadable::Kind(other)),
        }
    }
}

impl Codec for Layout {
    fn write(&self, out: &mut Vec<u8>) {
        let number = match self {
            Self::Ring => 0,
            Self::Logs => 1,
            Self::Chances => 2,
        };
        write_number(number, out);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Self::numbered(from.number()?)
    }
}

impl Codec for BeatText {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Answer { text, because, whys } => {
                write_number(2, out);
                text.write(out);
                because.write(out);
                whys.write(out);
            }
            Self::Caption { text, phrases, shows, see, button, your_move } => {
                write_number(6, out);
                text.write(out);
                shows.write(out);
                see.write(out);
                phrases.write(out);
                button.write(out);
                your_move.write(out);
            }
            Self::Question { text, choices, you, shows } => {
                write_number(4, out);
                text.write(out);
                choices.write(out);
                you.write(out);
                shows.write(out);
            }
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        // 0, 1, 3 and 5 are the forms without their last fields.
        Ok(match from.number()? {
            number @ (0 | 3 | 5 | 6) => Self::Caption {
                text: Codec::read(from)?,
                shows: Codec::read(from)?,
                see: Codec::read(from)?,
                phrases: if number == 0 { Vec::new() } else { Codec::read(from)? },
                button: if number >= 5 { Codec::read(from)? } else { None },
                your_move: if number == 6 { Codec::read(from)? } else { None },
            },
            number @ (1 | 4) => Self::Question {
                text: Codec::read(from)?,
                choices: Codec::read(from)?,
                you: Codec::read(from)?,
                shows: if number == 1 { Vec::new() } else { Codec::read(from)? },
            },
            2 => Self::Answer {
                text: Codec::read(from)?,
                because: Codec::read(from)?,
                whys: Codec::read(from)?,
            },
            other => return Err(Unreadable::Kind(other)),
        })
    }
}

impl Codec for Shown {
    fn write(&self, out: &mut Vec<u8>) {
        let mut numbered = |number: u64, write: &dyn Fn(&mut Vec<u8>)| {
            write_number(number, out);
            write(out);
        };
        match self {
            Self::Node(node) => numbered(0, &|out| node.write(out)),
            Self::Cluster(cluster) => numbered(1, &|out| cluster.write(out)),
            Self::Client(client) => numbered(2, &|out| client.write(out)),
            Self::Layout(layout) => numbered(4, &|out| layout.write(out)),
            Self::Sign(sign) => numbered(5, &|out| sign.write(out)),
            Self::Index(index) => numbered(6, &|out| index.write(out)),
            Self::Kind(kind) => numbered(7, &|out| kind.write(out)),
            Self::Grouped(grouped) => numbered(8, &|out| grouped.write(out)),
        }
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        Ok(match from.number()? {
            0 => Self::Node(Codec::read(from)?),
            1 => Self::Cluster(Codec::read(from)?),
            2 => Self::Client(Codec::read(from)?),
            3 => Self::Kind(SymbolKind::Terms),
            4 => Self::Layout(Codec::read(from)?),
            5 => Self::Sign(Codec::read(from)?),
            6 => Self::Index(Codec::read(from)?),
            7 => Self::Kind(Codec::read(from)?),
            8 => Self::Grouped(Codec::read(from)?),
            other => return Err(Unreadable::Kind(other)),
        })
    }
}

codec_of_record!(Beat { at, says });
codec_of_choice!(Link {
    0 => Lesson(name),
    1 => Scenario(name),
    2 => View(name),
    3 => SideRoad { name, button },
    4 => Source { title, url },
});
