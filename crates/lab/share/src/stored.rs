//! A whole history as text, for the browser's storage: all branches with their names, the open branch and the moment.
//!
//! ```
//! use recraft_history::{History, Restoring};
//! use recraft_share::stored;
//! use recraft_sim::presets::Preset;
//!
//! let mut history = History::new(Preset::Three.run(1));
//! history.play_to(500_000);
//! let text = stored::write(&history).expect("it is short");
//!
//! let mut restoring = Restoring::new(stored::read(&text).expect("it is whole"), None);
//! while !restoring.go_on(5_000) {} // A page does this once in each frame.
//! assert_eq!(restoring.finish().moment(), history.moment());
//! ```
//!
//! The text is base64url without padding. Its bytes are the [`VERSION`], four bytes of the hash of the content, and the
//! content: a [`SavedHistory`] in the [code of runs](recraft_sim::codec).

use std::fmt;

use base64ct::{Base64UrlUnpadded, Encoding};
use recraft_history::{History, SavedHistory};
use recraft_i18n::t;
use recraft_sim::codec;

use crate::origin::hash;

/// The version in new texts. If the code of a saved history changes, increase it, and keep the reader of the old one.
pub const VERSION: u8 = 1;
/// The longest text, in characters. This is enough for about 100,000 commands in all branches together.
pub const TEXT_MAX: usize = 1_000_000;

/// Why a history cannot be stored or read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StorageError {
    /// The text has more than [`TEXT_MAX`] characters.
    TooLong,
    /// A part is missing, or has changed.
    Damaged,
    Version(u8),
}

impl fmt::Display for StorageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::TooLong => t!("This run has too many commands to be stored. Delete a branch, or save it as a scenario."),
            Self::Damaged => t!("The stored run is damaged, so it cannot be opened."),
            Self::Version(_) => t!("The stored run comes from another version of the lab. Reload the page to get the latest version."),
        })
    }
}

impl std::error::Error for StorageError {}

/// Writes a history. This plays nothing, so it is cheap enough for each command.
///
/// # Errors
/// If the text would be too long.
pub fn write(history: &History) -> Result<String, StorageError> {
    let content = codec::write(&history.save());
    let text = Base64UrlUnpadded::encode_string(&[&[VERSION], &checksum(&content)[..], &content].concat());
    if text.len() > TEXT_MAX { Err(StorageError::TooLong) } else { Ok(text) }
}

/// Reads a history. [`Restoring`](recraft_history::Restoring) plays it again.
///
/// # Errors
/// Says what is wrong with the text.
pub fn read(text: &str) -> Result<SavedHistory, StorageError> {
    if text.len() > TEXT_MAX {
        return Err(StorageError::TooLong);
    }
    let bytes = Base64UrlUnpadded::decode_vec(text).map_err(|_| StorageError::Damaged)?;
    match bytes.split_first_chunk::<5>() {
        Some(([VERSION, sum @ ..], content)) if *sum == checksum(content) => {
            codec::read(content).map_err(|_| StorageError::Damaged)
        }
        Some((&[version, ..], _)) if version > VERSION => Err(StorageError::Version(version)),
        _ => Err(StorageError::Damaged),
    }
}

pub(crate) fn checksum(content: &[u8]) -> [u8; 4] {
    (hash(content) as u32).to_le_bytes()
}
