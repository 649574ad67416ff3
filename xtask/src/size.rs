//! `cargo xtask size`: what a first visit loads, after gzip, which nearly every host uses. The other files are listed.

use std::fs;
use std::io::Write as _;
use std::path::Path;

use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::{Value, json};

use crate::failure::{Failure, OrFail, Outcome};
use crate::page::Form;
use crate::{page, project, setup};

/// An alarm for the size of a first visit. What counts for a reader is the time until the first picture.
pub const BUDGET_BYTES: usize = 2_000_000;

/// The files that the page needs for its start, by the beginning of their paths, and perhaps the end. A visit loads one
/// file of each line: for example, the texts of one language. A browser test compares this with a real visit.
const FIRST_VISIT: [&[&str]; 11] = [
    &["index.html"],
    &["icon.svg"],
    &["manifest.webmanifest"],
    &["boot.js"],
    &["words.js"],
    &["words/languages.json"],
    &["words/", ".txt"],
    &["posters/first-"],
    &["films/first-"],
    &["recraft-lab-", ".js"],
    &["recraft-lab-", ".wasm"],
];

/// The line of [`FIRST_VISIT`] that has this file of the page.
pub fn place_in_first_visit(path: &str) -> Option<usize> {
    let fits = |ends: &&[&str]| path.starts_with(ends[0]) && ends[1..].iter().all(|end| path.ends_with(end));
    if path.contains("-lessons-") { None } else { FIRST_VISIT.iter().position(fits) }
}

struct File {
    path: String,
    gzip_bytes: usize,
}

/// The files of a page.
struct Weights {
    /// Where a visit loads one of several files, this has the largest one.
    first_visit: Vec<File>,
    others: Vec<File>,
}

impl Weights {
    fn of(mut files: Vec<File>) -> Self {
        files.sort_by_key(|file| std::cmp::Reverse(file.gzip_bytes));
        let mut is_counted = [false; FIRST_VISIT.len()];
        let counts = |file: &File| {
            place_in_first_visit(&file.path)
                .is_some_and(|place| !std::mem::replace(&mut is_counted[place], true))
        };
        let (first_visit, others) = files.into_iter().partition(counts);
        Self { first_visit, others }
    }
}

/// Builds the page if necessary, and prints its size. Fails if a first visit is over the limit.
pub fn size(as_json: bool) -> Outcome {
    setup::for_page(Form::Release)?;
    page::build(Form::Release)?;
    let weights = weigh(&Form::Release.folder())?;
    if as_json {
        println!("{}", json(&weights));
    } else {
        print(&weights);
    }
    let bytes = total(&weights.first_visit);
    if bytes <= BUDGET_BYTES {
        return Ok(());
    }
    Err(Failure::new(format!("a first visit loads {bytes} bytes after gzip, more than {BUDGET_BYTES}"))
        .at(Form::Release.folder().display())
        .advice("load on request what few people need; `twiggy` shows what WebAssembly is made of"))
}

/// What a first visit to the last built page loads, in bytes after gzip.
pub fn weighed() -> Outcome<usize> {
    Ok(total(&weigh(&Form::Release.folder())?.first_visit))
}

fn total(files: &[File]) -> usize {
    files.iter().map(|file| file.gzip_bytes).sum()
}

/// The content of a file, as a host sends it.
pub fn gzipped(file: &Path) -> std::io::Result<Vec<u8>> {
    let mut packed = GzEncoder::new(Vec::new(), Compression::default());
    packed.write_all(&fs::read(file)?)?;
    packed.finish()
}

fn weigh(folder: &Path) -> Outcome<Weights> {
    let weigh = |file: &Path| {
        let path = file.strip_prefix(folder).unwrap_or(file).to_string_lossy().replace('\\', "/");
        std::io::Result::Ok(File { path, gzip_bytes: gzipped(file)?.len() })
    };
    let files: Result<_, _> = project::files(folder)?.iter().map(|file| weigh(file)).collect();
    files.map(Weights::of).or_fail("a file of the page cannot be read")
}

fn json(weights: &Weights) -> Value {
    let list =
        |files: &[File]| files.iter().map(|file| (file.path.clone(), file.gzip_bytes)).collect::<Value>();
    json!({
        "first_visit_gzip_bytes": total(&weights.first_visit),
        "budget_bytes": BUDGET_BYTES,
        "is_within_budget": total(&weights.first_visit) <= BUDGET_BYTES,
        "is_optimised": setup::is_optimising(),
        "first_visit": list(&weights.first_visit),
        "others": list(&weights.others),
    })
}

fn print(weights: &Weights) {
    let line = |bytes: usize, what: &str| println!("{:>8.1} kB  {what}", bytes as f64 / 1000.0);
    println!("A first visit loads, after gzip:");
    weights.first_visit.iter().for_each(|file| line(file.gzip_bytes, &file.path));
    line(total(&weights.first_visit), &format!("together (the limit is {} kB)", BUDGET_BYTES / 1000));
    println!("Loaded later, on request, or by other pages:");
    let (posters, others): (Vec<_>, Vec<_>) =
        weights.others.iter().partition(|file| file.path.contains('/') && file.path.ends_with(".svg"));
    others.iter().for_each(|file| line(file.gzip_bytes, &file.path));
    line(posters.iter().map(|file| file.gzip_bytes).sum(), &format!("{} pictures and films", posters.len()));
    if !setup::is_optimising() {
        println!("(built without wasm-opt, which is missing here: larger than it need be)");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_first_visit_has_the_program_and_the_largest_language_but_nothing_that_is_loaded_on_request() {
        let files = [
            ("recraft-lab-1_bg.wasm", 1000),
            ("recraft-lab-1.js", 100),
            ("words/en-1.txt", 10),
            ("words/es-1.txt", 20),
            ("words/es-lessons-1.txt", 30),
            ("unpacker_bg.wasm", 500),
            ("recraft-lab.js", 5),
        ];
        let weights =
            Weights::of(files.map(|(path, gzip_bytes)| File { path: path.into(), gzip_bytes }).into());
        assert_eq!((total(&weights.first_visit), total(&weights.others)), (1120, 545));
    }
}
