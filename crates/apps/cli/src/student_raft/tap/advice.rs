//! The next step after a failed test. The advice comes from the tables in `advice.md`.

use crate::student_raft::report::Failure;

use super::output::{Clues, Incident};

const TABLES: &str = include_str!("advice.md");

/// For a sentence that the table does not have.
const LIMITS: &str = "The messages show elections and replication, but not what a server applies or saves.";

/// A row of a table. Its first cell has the keys, each in backticks.
struct Row {
    keys: Vec<&'static str>,
    cells: Vec<&'static str>,
}

fn table(first_heading: &str) -> impl Iterator<Item = Row> {
    let head = format!("| {first_heading} |");
    let lines = TABLES.lines().skip_while(move |line| !line.starts_with(&head)).skip(2);
    lines.take_while(|line| line.starts_with('|')).map(|line| {
        let mut cells = line.trim_matches(['|', ' ']).split(" | ");
        let keys = cells.next().unwrap_or_default().split('`').skip(1).step_by(2).collect();
        Row { keys, cells: cells.collect() }
    })
}

/// What a sentence of the tester means, and what the messages can show about it.
fn meaning(sentence: &str) -> Option<Vec<&'static str>> {
    let sentence = sentence.to_lowercase();
    let fits = |row: &Row| row.keys.iter().any(|key| sentence.contains(&key.to_lowercase()));
    table("The output says").find(fits).map(|row| row.cells)
}

/// The name without the lab and its part, which differ between courses: `TestPersist1` for `TestPersist13C`.
fn stem(test: &str) -> &str {
    let without_part = test.strip_suffix(['A', 'B', 'C', 'D']);
    let stem = without_part.and_then(|name| name.strip_suffix(|c: char| c.is_ascii_digit())).unwrap_or(test);
    stem.strip_suffix("Hidden").unwrap_or(stem)
}

fn what_to_check(test: &str) -> Option<&'static str> {
    let row = table("Test").find(|row| row.keys.iter().any(|key| stem(key) == stem(test)))?;
    row.cells.first().copied()
}

impl Incident {
    pub(super) fn describe(&self) -> String {
        match &self.place {
            Some(place) => format!("“{}”, in {place}", self.message),
            None => format!("“{}”", self.message),
        }
    }
}

/// `text` says how the test has ended.
pub(super) fn failure(test: &str, text: String, clues: &Clues, lower_case_field: Option<&str>) -> Failure {
    // The first of them can explain the others.
    let mut said: Vec<(&str, String)> = Vec::new();
    if let Some(line) = lower_case_field {
        said.push((line, format!("The course warns: “{line}”")));
    }
    if let Some(panic) = &clues.panic {
        said.push((&panic.message, format!("The program crashed: {}", panic.describe())));
    }
    if let Some(sentence) = &clues.sentence {
        said.push((sentence, format!("The test ended with: “{sentence}”")));
    }
    if let Some(race) = &clues.race {
        said.push((&race.message, format!("Go warns: {}", race.describe())));
    }
    let meaning = said.iter().find_map(|(sentence, _)| meaning(sentence)).unwrap_or_else(|| vec![LIMITS]);
    let mut next_steps: Vec<String> = meaning.into_iter().map(str::to_owned).collect();
    if let Some(checks) = what_to_check(test) {
        next_steps.push(format!("For this test, check: {checks}"));
    }
    Failure {
        text,
        output: said.into_iter().map(|(_, words)| words).collect(),
        next_steps,
        has_crashed: clues.panic.is_some(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_row_of_the_advice_is_found_by_each_of_its_keys() {
        assert!(table("Test").count() > 10 && table("The output says").count() > 10);
        for row in table("Test") {
            assert!(!row.keys.is_empty() && row.cells.len() == 1, "{:?}", row.cells);
            for key in row.keys {
                assert_eq!(what_to_check(key), Some(row.cells[0]), "{key}");
            }
        }
        for row in table("The output says") {
            assert!(!row.keys.is_empty() && row.cells.len() == 2, "{:?}", row.cells);
            for key in row.keys {
                assert_eq!(meaning(key).as_ref(), Some(&row.cells), "{key}");
            }
        }
    }

    #[test]
    fn other_courses_get_the_same_row() {
        for (theirs, ours) in [
            ("TestPersist12C", "TestPersist13C"),
            ("TestFigure8", "TestFigure83C"),
            ("TestBackupHidden2B", "TestBackup3B"),
        ] {
            assert!(
                what_to_check(ours).is_some() && what_to_check(theirs) == what_to_check(ours),
                "{theirs}"
            );
        }
        assert_eq!(what_to_check("TestBackupOfMyOwn"), None);
    }

    #[test]
    fn the_most_exact_row_explains_a_sentence() {
        for (sentence, part) in [
            ("apply error: server 1 apply out of order 3", "skipped an index"),
            ("apply error: commit index=3 server=1 5 != server=2 6", "different commands"),
            ("panic: runtime error: index out of range [-1]", "index of the snapshot"),
            ("panic: test timed out after 10m0s", "took too long"),
        ] {
            assert!(meaning(sentence).unwrap()[0].contains(part), "{sentence}");
        }
        assert_eq!(failure("TestOwn", String::new(), &Clues::default(), None).next_steps, [LIMITS]);
    }
}
