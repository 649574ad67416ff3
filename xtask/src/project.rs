//! The folders and files of the project.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

use crate::failure::{Failure, OrFail, Outcome};
use crate::process::{command, output};

/// The folder with the workspace's `Cargo.toml`.
pub fn root() -> &'static Path {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    here.parent().unwrap_or(here)
}

/// The folder into which Cargo compiles.
pub fn build_folder() -> PathBuf {
    env::var_os("CARGO_TARGET_DIR").map_or_else(|| root().join("target"), PathBuf::from)
}

/// The folder for installed tools. It is inside the project, so deleting `target` removes everything.
pub fn tools() -> PathBuf {
    root().join("target/tools")
}

/// The folder for tools from npm.
pub fn npm_tools() -> PathBuf {
    tools().join("npm")
}

/// The PATH for commands that need the installed tools. These come first, and the user's own PATH follows.
pub fn path_with_tools() -> OsString {
    let mut folders = vec![tools().join("bin"), npm_tools().join("node_modules/.bin")];
    if let Some(path) = env::var_os("PATH") {
        folders.extend(env::split_paths(&path));
    }
    env::join_paths(folders).unwrap_or_default()
}

/// A path as the user sees it. Inside the project, it starts at the project's folder.
pub fn shown(place: &Path) -> String {
    place.strip_prefix(root()).unwrap_or(place).to_string_lossy().replace('\\', "/")
}

/// All files in a folder and its subfolders, sorted by path.
pub fn files(folder: &Path) -> Outcome<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).or_fail("a folder cannot be read")?.flatten() {
        let path = entry.path();
        if path.is_dir() {
            found.extend(files(&path)?);
        } else {
            found.push(path);
        }
    }
    found.sort();
    Ok(found)
}

/// The files of the project that match one of these patterns, by their paths from the root.
pub fn sources(patterns: &[&str]) -> Outcome<Vec<PathBuf>> {
    let mut git = command("git");
    git.args(["ls-files", "--cached", "--others", "--exclude-standard"]).args(patterns);
    let list = output(&mut git).unwrap_or_default();
    let sources: Vec<PathBuf> =
        list.lines().map(PathBuf::from).filter(|file| root().join(file).is_file()).collect();
    if sources.is_empty() {
        return Err(Failure::new("git lists no sources").advice("run this in a clone of the project"));
    }
    Ok(sources)
}

/// Copies all files in a folder to another folder.
pub fn copy(from: &Path, to: &Path) -> Outcome {
    for file in files(from)? {
        let place = to.join(file.strip_prefix(from).or_fail("a file is elsewhere")?);
        fs::create_dir_all(place.parent().unwrap_or(to)).or_fail("a folder cannot be made")?;
        fs::copy(&file, place).or_fail("a file cannot be copied")?;
    }
    Ok(())
}

/// Finds a program: first among the installed tools, then on the PATH.
pub fn find_program(name: impl AsRef<Path>) -> Option<PathBuf> {
    which::which_in(name.as_ref(), Some(path_with_tools()), root()).ok()
}
