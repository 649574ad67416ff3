//! Links, files, hand-ins and stored runs.

mod file;
mod hand_in;
mod link;
mod stored;
