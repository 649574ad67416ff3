//! The runs of the library's scenarios, as released versions of the lab played them.
//!
//! Earlier links contain only the name of such a scenario and the differences from its run. A scenario says *until*, so
//! the times of its commands change with the protocol, and the differences would no longer fit. So `assets/library-runs.txt`
//! keeps these runs. The page loads it only for such a link. New links contain their whole run.

use recraft_sim::codec::{read_run, write_run};
use recraft_sim::run::Run;

use crate::{Packing, text};

/// A scenario of the library, and its run in a released version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LibraryRun {
    pub name: String,
    pub run: Run,
}

/// Writes a line of the file: the name, and the code of the run.
#[must_use]
pub fn write(LibraryRun { name, run }: &LibraryRun) -> String {
    format!("{name} {}", text::write(Packing::Plain, &write_run(run)))
}

/// Reads the file. Lines that cannot be read are left out.
#[must_use]
pub fn read(file: &str) -> Vec<LibraryRun> {
    let line = |line: &str| {
        let (name, code) = line.split_once(' ')?;
        let (_, code) = text::read(code).ok()?;
        Some(LibraryRun { name: name.into(), run: read_run(&code).ok()? })
    };
    file.lines().filter_map(line).collect()
}
