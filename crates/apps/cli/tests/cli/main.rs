//! Tests of the command line, of the scenarios and lessons, and of the examples in the documentation.

mod class;
mod combine;
mod commands;
mod compare;
mod conformance;
mod docs;
mod editions;
mod exam;
mod grade;
mod json;
mod lessons;
mod mails;
mod names;
mod node_names;
mod open;
mod outages;
mod outputs;
mod programs;
mod regressions;
mod run_file;
mod saved;
mod scenarios;
#[cfg(feature = "schema-tests")]
mod schemas;
mod tasks;
mod timeline;
mod trace;
mod what_if;

use std::path::PathBuf;
use std::process::{Command, Output};

use serde_json::Value;

fn root() -> PathBuf {
    PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../../.."))
}

/// Runs `recraft` in the project's root.
fn recraft(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_recraft"))
        .args(arguments)
        .current_dir(root())
        .output()
        .expect("it starts")
}

fn out(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

fn err(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// All files of a folder, sorted by name.
fn scenarios_in(folder: &str) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(root().join(folder)).expect("there is such a folder");
    let mut files: Vec<PathBuf> = entries.filter_map(|entry| Some(entry.ok()?.path())).collect();
    files.retain(|path| path.is_file());
    files.sort();
    files
}

/// Writes a file with this text. Each test uses its own name.
fn file(test: &str, text: &str) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("{test}.scenario"));
    std::fs::write(&path, text).expect("it can be written");
    path.to_string_lossy().into_owned()
}

/// The schema of a JSON format, from the documentation.
fn schema_of(format: &str) -> Value {
    let place = root().join(format!("docs/{format}.schema.json"));
    serde_json::from_str(&std::fs::read_to_string(place).expect("there is a schema")).expect("it is JSON")
}
