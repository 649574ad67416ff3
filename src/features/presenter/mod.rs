//! The lecture hall: the small bar of the presenter view, its line of terms, and the hands that the room raises.

pub mod bar;
pub mod hands;
pub mod terms;
