//! Lists the scenarios of the project, so that native programs can contain them: see `src/library.rs`.

use std::error::Error;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// The folders in `content`. No two of their scenarios have the same name.
const FOLDERS: [&str; 11] = [
    "scenarios",
    "scenarios/mistakes",
    "scenarios/famous",
    "scenarios/runbooks",
    "scenarios/baseline",
    "scenarios/earlier",
    "scenarios/rules",
    "lessons",
    "tasks",
    "levels",
    "lectures/scenes",
];

const EARLIER_FOLDERS: [&str; 5] = [
    "scenarios/edition-3",
    "scenarios/edition-4",
    "lessons/edition-3",
    "lessons/edition-7",
    "levels/earlier",
];

fn main() -> Result<(), Box<dyn Error>> {
    write("scenarios.rs", &FOLDERS)?;
    write("earlier_texts.rs", &EARLIER_FOLDERS)?;
    write("experiments.rs", &["experiments"])?;
    write("practice.rs", &["practice"])?;
    write("chapter_quizzes.rs", &["practice/chapters"])
}

/// Writes a list with the path and the text of each scenario in these folders. The paths start inside `content`, because
/// users name scenarios by them.
fn write(file: &str, folders: &[&str]) -> Result<(), Box<dyn Error>> {
    let content = Path::new(&env::var("CARGO_MANIFEST_DIR")?).join("../../../content");
    let mut list = String::from("&[\n");
    for folder in folders {
        println!("cargo::rerun-if-changed={}", content.join(folder).display());
        let files: Result<Vec<PathBuf>, _> =
            fs::read_dir(content.join(folder))?.map(|entry| Ok::<_, std::io::Error>(entry?.path())).collect();
        let mut files = files?;
        files.retain(|file| file.extension().is_some_and(|extension| extension == "scenario"));
        files.sort();
        for file in files {
            let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
            writeln!(list, "({:?}, include_str!({:?})),", format!("{folder}/{name}"), file)?;
        }
    }
    list += "]";
    fs::write(Path::new(&env::var("OUT_DIR")?).join(file), list)?;
    Ok(())
}
