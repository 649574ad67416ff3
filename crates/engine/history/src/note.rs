//! What a user has written about a moment of their run.

use recraft_sim::codec_of_record;

/// A note belongs to a time, and not to a branch. So no edit can lose it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    pub id: u32,
    pub at_us: u64,
    pub text: String,
}

codec_of_record!(Note { id, at_us, text });
