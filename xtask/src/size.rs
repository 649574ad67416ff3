//! `cargo xtask size`: the size of the built page after compression.
//!
//! It includes everything that a visitor can load: program, scripts, styles (in the page itself), texts and lessons.
//! The size is measured after gzip, which static hosts with compression use. Of the
//! languages, only the one with the largest texts counts.

use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::Path;

use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::{Map, Value};

use crate::failure::{Failure, OrFail, Outcome};
use crate::page::Form;
use crate::{page, project, setup};

/// The limit for the size of the whole page.
pub const BUDGET_BYTES: usize = 1_600_000;

/// The kinds of files in the list. The last one contains all others.
const KINDS: [&str; 5] = ["wasm", "js", "html", "words", "other"];

/// The total size of all files of one kind.
#[derive(Clone, Copy, Debug, Default)]
struct Weight {
    files: usize,
    raw_bytes: usize,
    gzip_bytes: usize,
}

impl Weight {
    fn add(&mut self, other: Self) {
        self.files += other.files;
        self.raw_bytes += other.raw_bytes;
        self.gzip_bytes += other.gzip_bytes;
    }
}

/// Builds the page if necessary, and prints its size. Fails if it is over the limit.
pub fn size(as_json: bool) -> Outcome {
    setup::for_page(Form::Release)?;
    page::build(Form::Release)?;
    report(as_json)
}

/// Prints the size of the last built page. Fails if it is over the limit.
fn report(as_json: bool) -> Outcome {
    let weights = weigh(&Form::Release.folder())?;
    let (total, optimised) = (total(&weights), setup::is_optimising());
    if as_json {
        println!("{}", json(&weights, total, optimised));
    } else {
        print(&weights, total, optimised);
    }
    if total <= BUDGET_BYTES {
        return Ok(());
    }
    Err(Failure::new(format!(
        "the page weighs {total} bytes after gzip, more than its limit of {BUDGET_BYTES}"
    ))
    .at(Form::Release.folder().display())
    .advice("look at what was added last; `twiggy` or `cargo bloat` show what WebAssembly is made of"))
}

/// The size of the last built page, in bytes after gzip.
///
/// # Errors
/// If the built page cannot be read.
pub fn weighed() -> Outcome<usize> {
    Ok(total(&weigh(&Form::Release.folder())?))
}

fn total(weights: &[Weight]) -> usize {
    weights.iter().map(|weight| weight.gzip_bytes).sum()
}

fn weigh(folder: &Path) -> Outcome<[Weight; KINDS.len()]> {
    let mut groups = BTreeMap::<(usize, String), Weight>::new();
    for file in project::files(folder)? {
        if is_for_other_pages(file.strip_prefix(folder).unwrap_or(&file)) {
            continue;
        }
        let bytes = fs::read(&file).or_fail("a file of the page cannot be read")?;
        let weight = Weight { files: 1, raw_bytes: bytes.len(), gzip_bytes: gzip_length(&bytes)? };
        let name = file.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        let extension = file.extension().and_then(|extension| extension.to_str()).unwrap_or_default();
        // A visitor loads the texts of one language.
        let (kind, group) = match extension {
            "txt" => ("words", name.split('-').next().unwrap_or_default()),
            other => (other, ""),
        };
        let kind = KINDS.iter().position(|known| *known == kind).unwrap_or(KINDS.len() - 1);
        groups.entry((kind, group.to_owned())).or_default().add(weight);
    }
    let mut weights = [Weight::default(); KINDS.len()];
    for ((kind, _), weight) in groups {
        if weight.gzip_bytes > weights[kind].gzip_bytes {
            weights[kind] = weight;
        }
    }
    Ok(weights)
}

/// Whether only other pages load this file: the element for embedding the lab, the embedded page, and its
/// pictures.
fn is_for_other_pages(path: &Path) -> bool {
    path.starts_with("posters")
        || path.ends_with("embed.html")
        || path.file_stem().is_some_and(|name| name == "recraft-lab" || name == "recraft-lab.d")
}

fn gzip_length(bytes: &[u8]) -> Outcome<usize> {
    let mut packed = GzEncoder::new(Vec::new(), Compression::best());
    packed.write_all(bytes).and_then(|()| packed.finish()).map(|packed| packed.len()).or_fail("gzip failed")
}

fn json(weights: &[Weight], total: usize, optimised: bool) -> Value {
    let mut fields = Map::new();
    for (kind, weight) in KINDS.iter().zip(weights) {
        fields.insert(format!("{kind}_files_count"), weight.files.into());
        fields.insert(format!("{kind}_raw_bytes"), weight.raw_bytes.into());
        fields.insert(format!("{kind}_gzip_bytes"), weight.gzip_bytes.into());
    }
    fields.insert("total_gzip_bytes".to_owned(), total.into());
    fields.insert("budget_bytes".to_owned(), BUDGET_BYTES.into());
    fields.insert("is_within_budget".to_owned(), (total <= BUDGET_BYTES).into());
    fields.insert("is_optimised".to_owned(), optimised.into());
    Value::Object(fields)
}

fn print(weights: &[Weight], total: usize, optimised: bool) {
    println!("{:<8} {:>6} {:>11} {:>11}", "kind", "files", "raw", "gzip");
    for (kind, weight) in KINDS.iter().zip(weights).filter(|(_, weight)| weight.files > 0) {
        println!(
            "{kind:<8} {:>6} {:>11} {:>11}",
            weight.files,
            kilobytes(weight.raw_bytes),
            kilobytes(weight.gzip_bytes)
        );
    }
    println!("everything that a visitor can load: {} of {}", kilobytes(total), kilobytes(BUDGET_BYTES));
    if !optimised {
        println!("(built without wasm-opt, which is missing here: larger than it need be)");
    }
}

fn kilobytes(bytes: usize) -> String {
    format!("{}.{} kB", bytes / 1000, bytes % 1000 / 100)
}
