//! Editions are fenced in: behaviour depends on a named correction, and never on a comparison of editions.

use super::tidy::{Source, expect_none, sources};

/// The two tables of corrections.
const TABLES: [&str; 2] = ["crates/protocol/src/edition.rs", "crates/engine/sim/src/edition.rs"];

/// The code that chooses the edition of a saved run, or the text that belongs to an edition.
const CHOOSERS: [&str; 4] = [
    "crates/engine/sim/src/setup.rs",
    "crates/lab/scenario/src/library.rs",
    "crates/lab/scenario/src/task/judge.rs",
    "crates/classroom/grading/src/course.rs",
];

/// Whether a line of code names a certain edition, asks which edition is earlier, or compares the number of one.
fn compares_editions(line: &str) -> bool {
    let names_one = line.split("Edition::").skip(1).any(|rest| {
        let name = rest.split(|letter: char| !letter.is_alphanumeric() && letter != '_').next();
        name.is_some_and(|name| name.starts_with(char::is_uppercase) && name != "LATEST")
    });
    let is_edition = |word: &str| word.trim_end_matches(['(', ')', ';', ',']).ends_with("edition");
    let words: Vec<&str> = line.split_whitespace().collect();
    let compares = words.array_windows().any(|[left, sign, right]| {
        let has_edition = is_edition(left) || is_edition(right);
        match *sign {
            "<" | "<=" | ">" | ">=" => has_edition,
            "==" | "!=" => has_edition && right.starts_with(|letter: char| letter.is_ascii_digit()),
            _ => false,
        }
    });
    let uses_order = ["edition.cmp(", "edition.max(", "edition.min(", "matches!(u32::from("]
        .iter()
        .any(|form| line.contains(form));
    names_one || compares || uses_order
}

fn is_test(source: &Source) -> bool {
    source.path.contains("/tests/") || source.path.ends_with("/tests.rs")
}

#[test]
fn only_the_tables_of_corrections_and_the_choice_of_an_edition_compare_editions() {
    let mut places = Vec::new();
    for source in sources() {
        if is_test(&source) || source.is_in(&TABLES) || source.is_in(&CHOOSERS) {
            continue;
        }
        let lines: Vec<(usize, &str)> = source.code().collect();
        let tests = lines.iter().position(|(_, line)| *line == "mod tests {").unwrap_or(lines.len());
        for (number, line) in &lines[..tests] {
            if compares_editions(line) {
                places.push(format!("{}:{number}", source.path));
            }
        }
    }
    expect_none("Add a row to a table of corrections, and ask for that correction by its name.", &places);
}

#[test]
fn comparisons_of_editions_are_recognised() {
    for line in [
        "if self.setup.edition >= Edition::PATIENCE {",
        "let is_old = edition == Edition::FIRST;",
        "if node.edition() < FROM {",
        "if first <= world.setup().edition {",
        "if u32::from(edition) == 4 {",
        "matches!(u32::from(edition), 1..=4)",
        "match edition.cmp(&first) {",
    ] {
        assert!(compares_editions(line), "{line}");
    }
    for line in [
        "if edition == Edition::LATEST {",
        "if run.setup.edition != scenario.setup.edition {",
        "fn edition(&self) -> Edition {",
        "Edition::try_from(number)",
        "course.questions(editions[index]) > 0",
    ] {
        assert!(!compares_editions(line), "{line}");
    }
}
