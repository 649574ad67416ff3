//! The controls of time: playback, undo and branches. The picture above them is [`lanes`](crate::features::lanes).

pub mod branches;
pub mod frame;
pub mod model;
pub mod transport;
pub mod travel;
