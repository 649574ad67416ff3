//! The lecture hall: the small bar of the presenter view, and the hands that the room raises at a question.

pub mod bar;
pub mod hands;
