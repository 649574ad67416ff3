//! Lists long Rust and JavaScript files. This is a hint for the developer, not a test.

use std::fs;

use crate::failure::{OrFail, Outcome};
use crate::progress::HINT;
use crate::project;

/// A longer file may have more than one subject.
const LINES_MAX: usize = 500;

pub fn report() -> Outcome {
    for file in project::sources(&["*.rs", "*.js", "*.mjs"])? {
        let lines = fs::read_to_string(project::root().join(&file))
            .or_fail("a source cannot be read")?
            .lines()
            .count();
        if lines > LINES_MAX {
            println!("{HINT}{} has {lines} lines. Does it have more than one subject?", file.display());
        }
    }
    Ok(())
}
