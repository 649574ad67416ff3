//! Tasks: the panel beside the stage, and the controls for it. The session knows how far the user has come: see
//! `recraft_session::task`.

pub mod answer_notes;
pub mod card;
pub mod hand_in;
pub mod handed_in;
pub mod tools;
pub mod work;
