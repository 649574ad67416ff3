//! The errors of links.

use std::fmt;

use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_sim::codec::Unreadable;

use crate::{TEXT_MAX, VERSION};

/// Why a link cannot be opened. The message says what is wrong, and then what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// It has more than [`TEXT_MAX`] characters, or unpacks to more than [`BODY_MAX`](crate::BODY_MAX) bytes.
    TooLong,
    /// The end is missing.
    CutOff,
    /// It contains characters that links do not have, or values that are not possible.
    Damaged(Unreadable),
    /// It cannot be unpacked, because it is damaged or its end is missing.
    Spoilt,
    Version(u8),
    /// It names an edition of the protocol that this version does not have.
    Edition(u32),
    /// It is packed, and this browser cannot unpack it.
    Packed,
    /// It refers to a scenario that the library does not have.
    NoSuchStory,
    /// The [runs of the library](crate::library), which it needs, could not be loaded.
    NoLibrary,
}

impl From<Unreadable> for LinkError {
    fn from(unreadable: Unreadable) -> Self {
        match unreadable {
            Unreadable::Ends => Self::CutOff,
            other => Self::Damaged(other),
        }
    }
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLong => f.write_str(&t!(
                "It is too long: a link can have at most {limit} characters. Ask for the run as a file instead.",
                limit = TEXT_MAX
            )),
            Self::CutOff => f.write_str(t!("It is incomplete. Copy the whole link, up to the last character.")),
            Self::Spoilt => {
                f.write_str(t!("It is damaged or incomplete. Copy the whole link again."))
            }
            Self::Damaged(why) => {
                let why = reason(why);
                f.write_str(&t!("It is damaged: {why}. Copy it again from where you found it.", why))
            }
            Self::Version(version) => f.write_str(&t!(
                "It has version {version}, but this page supports version {own}. Reload the page to get the latest version.",
                version,
                own = VERSION
            )),
            Self::Edition(edition) => f.write_str(&t!(
                "It needs edition {edition} of the protocol, but this lab has the editions 1 to {latest}. Use the latest version of ReCraft Lab.",
                edition,
                latest = Edition::LATEST
            )),
            Self::Packed => {
                f.write_str(t!("It is compressed, and this browser cannot decompress it. Open it in a newer browser."))
            }
            Self::NoSuchStory => f.write_str(t!(
                "It starts from a scenario that this page does not have. Open it on the page where it was created."
            )),
            Self::NoLibrary => f.write_str(t!(
                "A file that older links need could not be loaded. Check your connection, then open the link again."
            )),
        }
    }
}

fn reason(damage: &Unreadable) -> &'static str {
    match damage {
        Unreadable::Ends => t!("it is incomplete"),
        Unreadable::TooLong => t!("it is too long"),
        Unreadable::Version(_) => t!("it has a different version"),
        Unreadable::Kind(_) => t!("it refers to something that does not exist"),
        Unreadable::Number => t!("a number in it is too large"),
        Unreadable::Text => t!("a text in it cannot be read"),
        Unreadable::Setup(_) => t!("its setup is not valid"),
    }
}

impl std::error::Error for LinkError {}
