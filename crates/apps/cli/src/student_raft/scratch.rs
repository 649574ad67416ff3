//! A temporary folder that does not outlive this program.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Child;

use crate::files::private_folder;

use super::process_group::guard;

/// The processes that write into the folder are killed at the same time, so the first attempt can fail.
const REMOVE: &str = r#"rm -rf -- "$0" || { sleep 1; rm -rf -- "$0"; }"#;

pub(super) struct Scratch {
    folder: PathBuf,
    /// It also removes the folder if this program is killed.
    guard: Option<Child>,
}

impl Scratch {
    pub(super) fn new() -> Result<Self, String> {
        let mut scratch = Self { folder: private_folder()?, guard: None };
        scratch.guard = guard(REMOVE, scratch.folder.as_os_str())?;
        Ok(scratch)
    }

    pub(super) fn path(&self) -> &Path {
        &self.folder
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.folder);
        if let Some(guard) = &mut self.guard {
            let _ = guard.wait();
        }
    }
}
