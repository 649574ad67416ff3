//! Links, files, hand-ins and stored runs.

mod edited;
mod file;
mod hand_in;
mod link;
mod stored;
