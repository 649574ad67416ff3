//! Shows the selected item, and what can be done with it.

pub mod cards;
pub mod members;
pub mod view;
