//! Lists the files in `formats/systems`, so that a new file there needs no code.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    let folder = Path::new(&env::var("CARGO_MANIFEST_DIR")?).join("formats/systems");
    println!("cargo::rerun-if-changed={}", folder.display());
    let files: Result<Vec<PathBuf>, _> =
        fs::read_dir(folder)?.map(|file| file.map(|file| file.path())).collect();
    let mut files = files?;
    files.sort();
    let list: String = files.iter().map(|file| format!("include_str!({file:?}), ")).collect();
    fs::write(Path::new(&env::var("OUT_DIR")?).join("systems.rs"), format!("&[{list}]"))?;
    Ok(())
}
