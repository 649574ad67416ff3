//! Writes the files that a command produces, without destroying the user's other files.
//!
//! A forgotten file name is enough for that: in `recraft trace --timeline *.log`, the first log becomes the output.

use std::fs;
use std::path::{Path, PathBuf};

use same_file::is_same_file;

/// The kind of file that an option writes.
#[derive(Clone, Copy, Debug)]
pub(crate) enum FileKind {
    Svg,
    Html,
    Json,
    JsonLines,
    Scenario,
    Zip,
}

impl FileKind {
    /// The usual extension comes first.
    const fn extensions(self) -> &'static [&'static str] {
        match self {
            Self::Svg => &["svg"],
            Self::Html => &["html", "htm"],
            Self::Json => &["json"],
            Self::JsonLines => &["jsonl", "ndjson"],
            Self::Scenario => &["scenario"],
            Self::Zip => &["zip"],
        }
    }
}

/// Writes a file, if [`check`] allows it. An error names the file.
pub(crate) fn save(
    path: &Path,
    kind: FileKind,
    inputs: &[&Path],
    content: impl AsRef<[u8]>,
) -> Result<(), String> {
    check(path, kind, inputs)?;
    fs::write(path, content).map_err(|error| format!("{}: {error}", path.display()))
}

/// Like [`save`], for a file that the program names itself. Creates the folder if necessary.
pub(crate) fn save_in(folder: &Path, name: &str, kind: FileKind, content: &str) -> Result<(), String> {
    fs::create_dir_all(folder).map_err(|error| format!("{} cannot be made: {error}", folder.display()))?;
    save(&folder.join(name), kind, &[], content)
}

/// Checks the outputs of a command before it does any work, or writes the first of them. An option that is not given has no path.
pub(crate) fn check_all(outputs: &[(&Option<PathBuf>, FileKind)], inputs: &[&Path]) -> Result<(), String> {
    let mut earlier = Vec::new();
    for (path, kind) in outputs {
        let Some(path) = path else { continue };
        check(path, *kind, inputs)?;
        let absolute = std::path::absolute(path).map_err(|error| format!("{}: {error}", path.display()))?;
        if earlier.contains(&absolute) {
            return Err(format!("two options write {}. Name a file for each", path.display()));
        }
        earlier.push(absolute);
    }
    Ok(())
}

/// Fails if writing this path would replace an input of the command, or a file of another kind.
fn check(path: &Path, kind: FileKind, inputs: &[&Path]) -> Result<(), String> {
    // A device such as /dev/stdout has nothing to lose, and neither has an empty file from `mktemp`.
    if !fs::metadata(path).is_ok_and(|file| file.is_file() && file.len() > 0) {
        return Ok(());
    }
    let name = path.display();
    if inputs.iter().any(|input| input.is_file() && is_same_file(input, path).unwrap_or(false)) {
        return Err(format!(
            "{name} is an input of this command, so it is not replaced. Name another file for the output"
        ));
    }
    // Writing follows symbolic links.
    let replaced = fs::canonicalize(path).map_err(|error| format!("{name}: {error}"))?;
    let extension = replaced.extension().unwrap_or_default();
    if !kind.extensions().iter().any(|own| extension.eq_ignore_ascii_case(own)) {
        let usual = kind.extensions()[0];
        return Err(format!(
            "{name} is not a .{usual} file, so it is not replaced. The option needs a file name such as out.{usual}"
        ));
    }
    Ok(())
}

/// These files as the inputs of [`save`].
pub(crate) fn paths<'a>(files: impl IntoIterator<Item = &'a PathBuf>) -> Vec<&'a Path> {
    files.into_iter().map(PathBuf::as_path).collect()
}
