//! `cargo xtask size`: what a first visit loads, after gzip, which nearly every host uses. The other files are listed.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fs;
use std::io::Write as _;
use std::ops::RangeBounds;
use std::path::Path;

use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::{Value, json};

use crate::failure::{Failure, OrFail, Outcome};
use crate::page::Form;
use crate::{element, offline, page, project, setup};

/// The limit for what a reader must load before their first move in chapter 1. This decides how long they wait.
pub const FIRST_MOVE_BYTES_MAX: usize = 120_000;

/// When a first visit needs a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    FirstMove,
    Program,
    /// The service worker fetches it in the background.
    OfflineCache,
    /// Only on request, in other languages, or for other pages.
    Never,
}

/// The files that the page needs for its start, by the beginning and the end of their paths. A visit loads one
/// file of each line: for example, the texts of one language. Browser tests compare this with a real visit.
const FIRST_VISIT: [(Phase, &str, &str); 13] = [
    (Phase::FirstMove, "index.html", ""),
    (Phase::FirstMove, "icon.svg", ""),
    (Phase::FirstMove, "manifest.webmanifest", ""),
    (Phase::FirstMove, "boot.js", ""),
    (Phase::FirstMove, "words.js", ""),
    (Phase::FirstMove, "words/languages.json", ""),
    (Phase::FirstMove, "posters/first-", ""),
    (Phase::FirstMove, "films/first-", ""),
    (Phase::FirstMove, element::PLAYER, ""),
    (Phase::FirstMove, "films/chapter-1.", ""),
    // The film does not need this script, but the page preloads it.
    (Phase::FirstMove, "recraft-lab-", ".js"),
    (Phase::Program, "words/", ".txt"),
    (Phase::Program, "recraft-lab-", ".wasm"),
];

/// The index of the line in [`FIRST_VISIT`] that has this file of the page.
fn line_of(path: &str) -> Option<usize> {
    if path.contains("-lessons-") {
        return None;
    }
    FIRST_VISIT.iter().position(|(_, start, end)| path.starts_with(start) && path.ends_with(end))
}

/// The phase of a file, if a visit can load it before the program starts.
pub fn phase_at_start(path: &str) -> Option<Phase> {
    line_of(path).map(|line| FIRST_VISIT[line].0)
}

/// The language of a table of texts, such as `words/es-lessons-1a2b.txt`.
fn language_of(path: &str) -> Option<&str> {
    let (name, _hash) = path.strip_prefix("words/")?.rsplit_once('-')?;
    Some(name.trim_end_matches("-lessons"))
}

struct File {
    path: String,
    gzip_bytes: usize,
    phase: Phase,
}

/// The files of a page, largest first.
pub struct Weights(Vec<File>);

impl Weights {
    /// Weighs the last built release page.
    pub fn of_page() -> Outcome<Self> {
        let folder = Form::Release.folder();
        let mut sizes = Vec::new();
        for file in project::files(&folder)? {
            let path = file.strip_prefix(&folder).unwrap_or(&file).to_string_lossy().replace('\\', "/");
            sizes.push((path, gzipped(&file).or_fail("a file of the page cannot be read")?.len()));
        }
        Ok(Self::of(sizes))
    }

    /// Where a visit loads one of several files, the largest one counts.
    fn of(mut sizes: Vec<(String, usize)>) -> Self {
        sizes.sort_by_key(|(_, bytes)| Reverse(*bytes));
        let largest_language =
            sizes.iter().filter(|(path, _)| line_of(path).is_some()).find_map(|(path, _)| language_of(path));
        let mut counted_lines = BTreeSet::new();
        let mut files = Vec::new();
        for (path, gzip_bytes) in &sizes {
            // The offline cache has English and the reader's language.
            let is_foreign = language_of(path).is_some_and(|it| it != "en" && Some(it) != largest_language);
            let phase = if let Some(line) = line_of(path)
                && counted_lines.insert(line)
            {
                FIRST_VISIT[line].0
            } else if path == offline::FILE || (offline::is_kept(path) && !is_foreign) {
                Phase::OfflineCache
            } else {
                Phase::Never
            };
            files.push(File { path: path.clone(), gzip_bytes: *gzip_bytes, phase });
        }
        Self(files)
    }

    /// The bytes after gzip that a first visit has loaded at the end of a phase.
    pub fn up_to(&self, phase: Phase) -> usize {
        self.files(..=phase).map(|file| file.gzip_bytes).sum()
    }

    fn files(&self, phases: impl RangeBounds<Phase>) -> impl Iterator<Item = &File> {
        self.0.iter().filter(move |file| phases.contains(&file.phase))
    }

    fn check_limit(&self) -> Outcome {
        let bytes = self.up_to(Phase::FirstMove);
        if bytes > FIRST_MOVE_BYTES_MAX {
            return Err(Failure::new(format!(
                "the first move needs {bytes} bytes after gzip, more than {FIRST_MOVE_BYTES_MAX}"
            ))
            .at(Form::Release.folder().display())
            .advice("load after the first move what the film does not need"));
        }
        Ok(())
    }
}

/// Builds the page if necessary, and prints its size. Fails if the first move is over its limit.
pub fn size(as_json: bool) -> Outcome {
    setup::for_page(Form::Release)?;
    page::build(Form::Release)?;
    let weights = Weights::of_page()?;
    if as_json {
        println!("{}", json(&weights));
    } else {
        print(&weights);
    }
    weights.check_limit()
}

/// The content of a file, as a host sends it.
pub fn gzipped(file: &Path) -> std::io::Result<Vec<u8>> {
    let mut packed = GzEncoder::new(Vec::new(), Compression::default());
    packed.write_all(&fs::read(file)?)?;
    packed.finish()
}

fn json(weights: &Weights) -> Value {
    let entry = |file: &File| (file.path.clone(), file.gzip_bytes);
    json!({
        "first_move_gzip_bytes": weights.up_to(Phase::FirstMove),
        "first_move_budget_bytes": FIRST_MOVE_BYTES_MAX,
        "first_visit_gzip_bytes": weights.up_to(Phase::Program),
        "with_offline_cache_gzip_bytes": weights.up_to(Phase::OfflineCache),
        "is_within_budget": weights.check_limit().is_ok(),
        "is_optimised": setup::is_optimising(),
        "first_visit": weights.files(..=Phase::Program).map(entry).collect::<Value>(),
        "others": weights.files(Phase::OfflineCache..).map(entry).collect::<Value>(),
    })
}

fn print(weights: &Weights) {
    let line = |bytes: usize, what: &str| println!("{:>8.1} kB  {what}", bytes as f64 / 1000.0);
    let section = |phase: Phase, heading: &str, sum: &str| {
        println!("{heading}");
        weights.files(phase..=phase).for_each(|file| line(file.gzip_bytes, &file.path));
        line(weights.up_to(phase), sum);
    };
    section(
        Phase::FirstMove,
        "A first visit loads before the first move, after gzip:",
        &format!("so far (the limit is {} kB)", FIRST_MOVE_BYTES_MAX / 1000),
    );
    section(Phase::Program, "Before the program starts:", "so far");
    section(Phase::OfflineCache, "In the background, for the offline cache:", "in total");
    println!("Loaded on request, or by other pages:");
    let (posters, others): (Vec<_>, Vec<_>) = weights
        .files(Phase::Never..)
        .partition(|file| file.path.contains('/') && file.path.ends_with(".svg"));
    others.iter().for_each(|file| line(file.gzip_bytes, &file.path));
    line(posters.iter().map(|file| file.gzip_bytes).sum(), &format!("{} pictures and films", posters.len()));
    if !setup::is_optimising() {
        println!("(built without wasm-opt, which is missing here: larger than it need be)");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn weights(files: &[(&str, usize)]) -> Weights {
        Weights::of(files.iter().map(|&(path, bytes)| (path.to_owned(), bytes)).collect())
    }

    #[test]
    fn each_phase_counts_the_largest_of_the_files_that_a_visit_can_load() {
        let weights = weights(&[
            ("recraft-lab-1.js", 100),
            ("films/chapter-1.en.375x553.svg", 3),
            ("films/chapter-1.es.375x553.svg", 4),
            ("recraft-lab-1_bg.wasm", 1000),
            ("words/es-1.txt", 20),
            ("words/en-1.txt", 10),
            ("words/es-lessons-1.txt", 30),
            ("unpacker_bg.wasm", 500),
            ("words/zh-lessons-1.txt", 40),
            ("recraft-lab.js", 5),
        ]);
        let phases = [Phase::FirstMove, Phase::Program, Phase::OfflineCache, Phase::Never];
        assert_eq!(phases.map(|phase| weights.up_to(phase)), [104, 1124, 1664, 1712]);
    }

    #[test]
    fn only_the_first_move_has_a_limit() {
        let check = |page, program| {
            weights(&[("index.html", page), ("recraft-lab-1_bg.wasm", program)]).check_limit()
        };
        assert!(check(120_000, 9_000_000).is_ok());
        assert!(check(120_001, 1).unwrap_err().to_string().starts_with("the first move"));
    }
}
