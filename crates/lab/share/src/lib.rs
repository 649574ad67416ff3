//! Shares runs as links, files and hand-ins.
//!
//! # A link contains its run
//!
//! A run is a setup and timed commands, so it fits into a link. You need no server and no account, and the
//! link never expires. The run is after `#r=`, in the part of the address that browsers do not send to
//! servers.
//!
//! A link has three layers:
//!
//! 1. [`Shared`]: the run, the [moment](recraft_history::Moment) to show, and the settings of the view.
//!    A [mark](Shared::mark) shows whether the run still goes as it did. It is written in the [code of
//!    runs](recraft_sim::codec). If the run begins like a preset, the code contains only its name and the
//!    differences ([`origin`]). A link can also contain [two branches](Shared::compared_with).
//! 2. [`Packing`]: long runs are compressed, if this makes them shorter. On the page, the browser does this,
//!    so that the page does not contain the code for it. Other programs use the feature `unpack`.
//! 3. [`text`]: one byte for the version, one for the packing, and then the packed code. All are in base64url
//!    (RFC 4648), which addresses can contain.
//!
//! A link can also contain the text of a [`scenario`], with its captions.
//!
//! # Files
//!
//! You can also save a run as a [`file`] in JSON (feature `file`). It is longer, but people and other
//! programs can read it. The command line reads and writes these files.
//!
//! # Whole histories
//!
//! [`stored`] writes all branches of a run as text, so that a page can keep them.
//!
//! # Hand-ins
//!
//! A [`hand_in`] is the work of a student as one code: a name, answers and runs.
//!
//! # Old links stay valid
//!
//! Every version can read the links of all released versions before it. `tests/links.txt` contains links of
//! every version, and a test reads them. If you change what a link to a run contains, give its code a new first
//! byte, and keep the reader of the old one. [`VERSION`] is for the characters, which links to scenarios share.
//! Links of the first releases refer to scenarios, whose runs are kept in [`library`].
//!
//! # Input is not trusted
//!
//! The sizes of links and of their contents are limited ([`TEXT_MAX`], [`BODY_MAX`]). A link that cannot be
//! read gives an error that says what to do ([`LinkError`]). A link that can be read has a valid setup, but its run
//! can take long. So play it in parts.

mod bad;
#[cfg(feature = "file")]
pub mod file;
pub mod hand_in;
pub mod library;
pub mod origin;
pub mod scenario;
mod shared;
pub mod stored;
pub mod text;

pub use bad::LinkError;
pub use shared::{Shared, TwoBranches};
pub use text::Packing;

/// The version in new links.
pub const VERSION: u8 = 1;
/// The longest link that is read, in characters.
pub const TEXT_MAX: usize = 1 << 16;
/// The largest size after unpacking, in bytes.
pub const BODY_MAX: usize = 1 << 17;
/// Codes with fewer bytes than this are not compressed.
pub const WORTH_PACKING: usize = 160;

/// Links should not be longer than this, because chat tools cut them off.
pub const GOOD_TEXT_MAX: usize = 2_000;
