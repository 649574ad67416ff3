//! The scenarios and lessons inside the program, and `recraft list`.

use std::path::Path;

use clap::Args;
use recraft_marks::Assignment;
use recraft_protocol::edition::Edition;
use recraft_script::library::{EXPERIMENTS, Entry, PRACTICE, SCENARIOS};
use recraft_script::model::Scenario;
use recraft_script::parse;
use recraft_script::practice::quiz::{self, Quiz};

use crate::files::print;
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {}

/// The text of a scenario. It can be named as in the lab (`merge`), or by its path in the project
/// (`lessons/02-leader-election.scenario`).
pub(crate) fn text(path: &Path) -> Option<&'static str> {
    let asked = path.to_str()?.replace('\\', "/");
    let is_asked = |(path, _): &&(&str, &str)| *path == asked || name(path) == asked || title(path) == asked;
    SCENARIOS.iter().chain(EXPERIMENTS).find(is_asked).map(|(_, text)| *text)
}

/// The name of a lesson of the course, if this names one.
pub(crate) fn lesson(path: &Path) -> Option<&'static str> {
    if path.is_file() {
        return None;
    }
    let text = text(path)?;
    let (path, _) = SCENARIOS.iter().find(|(path, own)| path.starts_with("lessons/") && *own == text)?;
    Some(name(path))
}

/// The whole name of a scenario that this program contains, if this names one.
pub(crate) fn full_name(path: &Path) -> Option<&'static str> {
    if path.is_file() {
        return None;
    }
    let text = text(path)?;
    SCENARIOS.iter().find(|(_, own)| *own == text).map(|(path, _)| name(path))
}

/// The earlier texts of a lesson of the lab. An unchanged copy of its file has them, too.
pub(crate) fn earlier_texts(name: &str, scenario: &Scenario) -> Vec<(Edition, String)> {
    let entry = Entry::all().into_iter().find(|entry| entry.name() == name && entry.scenario() == scenario);
    entry.map(|entry| entry.earlier_texts().to_vec()).unwrap_or_default()
}

/// The quiz that this names, such as `practice-10`.
pub(crate) fn quiz(path: &Path) -> Result<Option<Assignment>, String> {
    if path.exists() {
        return Ok(None);
    }
    let name = path.to_str().unwrap_or_default();
    let Some(quiz) = Quiz::named(name) else { return Ok(None) };
    let templates = quiz.texts(&Entry::all_practice()).map_err(|why| format!("{name}: {why}"))?;
    Ok(Some(Assignment::quiz(name.to_owned(), quiz.title(), templates)))
}

/// The query of the address that opens a quiz.
pub(crate) fn query_of(quiz: &Assignment) -> String {
    quiz.name.replacen(quiz::NAME, "practice=", 1)
}

/// The name of the file without its ending.
fn name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path).trim_end_matches(".scenario")
}

/// The name without the number of a lesson.
fn title(path: &str) -> &str {
    name(path).trim_start_matches(|letter: char| letter.is_ascii_digit()).trim_start_matches('-')
}

/// Prints the names and titles of all scenarios and lessons.
pub(crate) fn list(_: &Options) -> Verdict {
    let mut folder = "";
    for (path, text) in SCENARIOS.iter().chain(EXPERIMENTS).chain(PRACTICE) {
        let own = path.rsplit_once('/').map_or("", |(folder, _)| folder);
        // These are kept only for old links.
        if own == "scenarios/earlier" {
            continue;
        }
        if own != folder {
            print(&format!("{}{own}:\n", if folder.is_empty() { "" } else { "\n" }));
            folder = own;
        }
        let title = parse(text).ok().and_then(|scenario| scenario.title).unwrap_or_default();
        // A name that an earlier folder has, too, needs its path.
        let name =
            if self::text(Path::new(name(path))).is_none_or(|own| own == *text) { name(path) } else { path };
        print(&format!("  {name:<44} {title}\n"));
    }
    print(
        "  These are the kinds of questions. `practice-10:1-8` is a quiz with ten questions of the kinds 1 to 8. `practice-10` has the kinds 1 to 17.\n",
    );
    Verdict::Held
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use recraft_script::library::SCENARIOS;

    use super::text;

    #[test]
    fn scenarios_are_found_by_name_and_by_path() {
        assert_eq!(text(Path::new("merge")), text(Path::new("scenarios/merge.scenario")));
        assert_ne!(text(Path::new("merge")), text(Path::new("scenarios/baseline/merge.scenario")));
        assert_eq!(
            text(Path::new("leader-election")),
            text(Path::new("lessons/02-leader-election.scenario"))
        );
        assert!(text(Path::new("merge")).is_some() && text(Path::new("merg")).is_none());
    }

    #[test]
    fn every_scenario_of_the_project_is_inside() {
        assert!(SCENARIOS.len() >= 60, "{}", SCENARIOS.len());
    }
}
