//! Reads the files of the repository. Paths start at its root, and have slashes on every system.

use std::fs;
use std::path::{Path, PathBuf};

use crate::Error;

pub(crate) fn absolute(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..").join(path)
}

pub(crate) fn read(path: &str) -> Result<String, Error> {
    fs::read_to_string(absolute(path))
        .map_err(|error| Error::new(format!("this file cannot be read: {error}"), path))
}

/// The sorted paths of the files in a folder, without those in its subfolders.
pub(crate) fn list(folder: &str) -> Result<Vec<String>, Error> {
    let unreadable = |error| Error::new(format!("this folder cannot be read: {error}"), folder);
    let mut paths = Vec::new();
    for entry in fs::read_dir(absolute(folder)).map_err(unreadable)? {
        let entry = entry.map_err(unreadable)?;
        if entry.path().is_file() {
            paths.push(format!("{folder}/{}", entry.file_name().to_string_lossy()));
        }
    }
    paths.sort();
    Ok(paths)
}
