//! The lecture hall: the small bar of the presenter view, its line of terms, the questions about a slide, and the hands that
//! the room raises.

pub mod bar;
pub mod hands;
pub mod questions;
pub mod terms;
