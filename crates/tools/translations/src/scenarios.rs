//! The scenarios of the lab in the languages of its readers.
//!
//! For each language, there is one text with the library, and one with the lessons, tasks and lectures. The texts inside the
//! scenarios are translated, and the solutions of tasks are left out. `crates/lab/scenario/src/library.rs` reads them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use crate::{Error, files};

/// The folder that holds all scenarios. The lab and its users name them by their paths inside it.
const CONTENT: &str = "content/";

/// The folders of each text.
pub const LIBRARY: [&str; 9] = [
    "scenarios",
    "scenarios/baseline",
    "scenarios/earlier",
    "scenarios/edition-3",
    "scenarios/edition-4",
    "scenarios/famous",
    "scenarios/mistakes",
    "scenarios/runbooks",
    "lectures/scenes",
];
pub const COURSE: [&str; 11] = [
    "lessons",
    "lessons/edition-3",
    "lessons/edition-7",
    "tasks",
    "levels",
    "levels/earlier",
    "practice",
    "practice/chapters",
    "experiments",
    "scenarios/rules",
    "lectures",
];

/// Ends each scenario. `crates/lab/scenario/src/library.rs` looks for the same character.
const ENDS: char = '\u{c}';

/// Begins a statement for the run with a line of the rulebook on: see `crates/lab/scenario/src/rulebook.rs`.
const WITH_LINE_ON: &str = "# on:";

/// The first words of the lines whose quoted texts are for readers.
const FOR_READERS: [&str; 13] = [
    "title", "about", "learned", "say", "your", "ask", "reveal", "task", "goal", "never", "hint", "vary",
    "case",
];

/// The English texts and their translations.
pub type Translations = BTreeMap<String, String>;

/// All texts for readers in English. Scenarios of deliberate mistakes have none: the page describes them itself.
pub fn texts() -> Result<BTreeSet<String>, Error> {
    let mut texts = BTreeSet::new();
    let mut folders = [&LIBRARY[..], &COURSE].concat();
    folders.retain(|folder| *folder != "scenarios/mistakes");
    for (path, source) in sources(&folders)? {
        let _ = with_texts_of(&path, &source, |text| {
            texts.insert(text.to_owned());
            None
        });
    }
    Ok(texts)
}

/// The scenarios in these folders as one text. Texts without a translation stay in English.
pub fn file(folders: &[&str], translations: &Translations) -> Result<String, Error> {
    let translated = |(path, source): (String, String)| {
        format!("{path}\n{}{ENDS}", with_texts_of(&path, &source, |text| translations.get(text)))
    };
    Ok(sources(folders)?.into_iter().map(translated).collect())
}

/// The paths and texts of the scenarios in these folders, without the solutions of tasks. “Show me” needs those of challenges.
fn sources(folders: &[&str]) -> Result<Vec<(String, String)>, Error> {
    let mut found = Vec::new();
    for folder in folders {
        for file in files::list(&format!("{CONTENT}{folder}"))? {
            let text = files::read(&file)?;
            let mut is_in_task = false;
            let lines = text.lines().take_while(|line| {
                is_in_task |= line.trim_start().starts_with("task ");
                !(is_in_task && line.trim() == "solution")
            });
            let path = file.trim_start_matches(CONTENT).to_owned();
            found.push((path, lines.map(|line| format!("{line}\n")).collect()));
        }
    }
    Ok(found)
}

fn with_texts_of<'a>(path: &str, source: &str, other: impl FnMut(&str) -> Option<&'a String>) -> String {
    let is_lecture = Path::new(path).extension().is_some_and(|extension| extension == "md");
    if is_lecture { with_lines(source, other) } else { with_texts(source, other) }
}

/// Replaces the headings, the lines and the titles of the scenes in a lecture. `None` keeps a text.
fn with_lines<'a>(source: &str, mut other: impl FnMut(&str) -> Option<&'a String>) -> String {
    let mut out = String::with_capacity(source.len());
    for line in source.lines() {
        let words = line.trim_start_matches(['#', '-', ' ', '[']);
        let text = words.split("](").next().unwrap_or_default();
        out += &line[..line.len() - words.len()];
        if !text.is_empty() {
            out += other(text).map_or(text, String::as_str);
        }
        out += &words[text.len()..];
        out.push('\n');
    }
    out
}

/// Replaces the texts for readers in a scenario. `None` keeps a text.
fn with_texts<'a>(source: &str, mut other: impl FnMut(&str) -> Option<&'a String>) -> String {
    let mut out = String::with_capacity(source.len());
    for line in source.split_inclusive('\n') {
        let statement = line.strip_prefix(WITH_LINE_ON).unwrap_or(line);
        if !FOR_READERS.contains(&statement.split_whitespace().next().unwrap_or_default()) {
            out += line;
            continue;
        }
        // Outside and inside quotation marks in turn.
        for (place, part) in line.replace("\\\"", "\u{1}").split('"').enumerate() {
            let text = part.replace('\u{1}', "\"");
            let is_for_readers = place % 2 == 1 && !text.starts_with("https://");
            let text = if is_for_readers { other(&text).unwrap_or(&text) } else { &text };
            if place > 0 {
                out.push('"');
            }
            out += &text.replace('"', "\\\"");
        }
    }
    out
}

/// The parts of a text that the lab reads, and that a translation must keep: names such as `{boss}`, and the targets of
/// links such as `](entry 2)`.
pub fn references(text: &str) -> Vec<&str> {
    let mut found = Vec::new();
    for (opens, closes) in [("{", '}'), ("](", ')')] {
        for (start, _) in text.match_indices(opens) {
            if let Some(length) = text[start..].find(closes) {
                found.push(&text[start..=start + length]);
            }
        }
    }
    found.sort_unstable();
    found.dedup();
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_texts_for_readers_are_translated() {
        let source = "title \"One\"\nrules \"One\"\nk1 puts \"One\" = \"Two\"\n  ask \"Say \\\"One\\\"\" choices \"One\" when n1 leads | \"Two\"\n";
        let translations: Translations = [("One", "Uno"), ("Say \"One\"", "Di \"uno\"")]
            .map(|(english, other)| (english.to_owned(), other.to_owned()))
            .into();
        assert_eq!(
            with_texts(source, |text| translations.get(text)),
            "title \"Uno\"\nrules \"One\"\nk1 puts \"One\" = \"Two\"\n  ask \"Di \\\"uno\\\"\" choices \"Uno\" when n1 leads | \"Two\"\n"
        );
        assert_eq!(with_texts(source, |_| None), source);
    }

    #[test]
    fn a_lecture_keeps_its_addresses() {
        let translations: Translations = [("One".to_owned(), "Uno".to_owned())].into();
        assert_eq!(
            with_lines("# One\n\nOne\n- Two\n- [One](?lesson=One)\n", |text| translations.get(text)),
            "# Uno\n\nUno\n- Two\n- [Uno](?lesson=One)\n"
        );
    }

    #[test]
    fn the_files_contain_no_solutions() {
        let course = file(&COURSE, &Translations::new()).unwrap();
        assert!(course.contains("\ntask \"") && !course.contains("\nsolution"));
    }
}
