//! The commands of the project, which run as `cargo xtask …`.
//!
//! They install the tools, build and serve the page, and run the tests. The browser tests also use this
//! library, to find the installed tools and to serve the built page.
//!
//! - [`setup`] finds or installs every tool;
//! - [`page`] builds the page when its [`page_sources`] have changed: [`compile`] runs Cargo, [`assemble`] follows `index.html`,
//!   and [`complete`] adds the files that are made of the sources, such as the [`essay`];
//! - [`site`] serves a folder, and [`serve`] builds and serves the page;
//! - [`test`] runs each part of the test suite as a [`part_process`], and shows its [`progress`]. [`native`] runs the lints
//!   and the native tests, [`stories`] runs the browser tests, [`scripts`] checks the
//!   JavaScript, [`workflows`] lints the workflows, [`etcd`] tests the reader of logs against a real server, and [`trunk`] compares the
//!   two ways to build the page. [`controls`] and [`long_files`] only report. [`ignored`] finds the tests that `cargo test`
//!   leaves out, and [`soak`] chooses the parts of a soak run;
//! - [`size`] measures the page, [`bundle`] packs it into one file, and [`package`] makes the packages of a release;
//! - [`book`] builds the book with its [`book_appendix`], [`book_pages`] changes its pages, and [`book_links`] checks them;
//! - [`words`] updates the message files.
//!
//! The commands write only into `target/` and `dist/`. But `rustup` and the packages of the system use their
//! own folders.

pub mod assemble;
pub mod book;
pub mod book_appendix;
pub mod book_links;
pub mod book_pages;
pub mod browser_tools;
pub mod bundle;
pub mod compile;
pub mod complete;
pub mod controls;
pub mod digest;
pub mod element;
pub mod essay;
pub mod etcd;
pub mod failure;
pub mod ignored;
pub mod long_files;
pub mod native;
pub mod offline;
pub mod options;
pub mod package;
pub mod page;
pub mod page_sources;
pub mod part_process;
pub mod preview;
pub mod process;
pub mod programs;
pub mod progress;
pub mod project;
mod sample_log;
pub mod scripts;
pub mod serve;
pub mod setup;
pub mod site;
pub mod size;
pub mod soak;
pub mod stories;
pub mod test;
#[cfg(test)]
mod tests;
pub mod trunk;
pub mod words;
pub mod workflows;
