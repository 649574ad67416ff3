//! The scenarios and lessons inside the program, and `recraft list`.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::LazyLock;

use clap::Args;
use recraft_marks::Assignment;
use recraft_protocol::edition::Edition;
use recraft_script::library::{EXPERIMENTS, Entry, PRACTICE, SCENARIOS, line_runs};
use recraft_script::model::Scenario;
use recraft_script::parse;
use recraft_script::practice::quiz::{self, Quiz};
use recraft_script::rulebook::LineRun;

use crate::files::print;
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {}

/// Earlier versions listed this scenario by its path, because another one had the same name.
const EARLIER_PATH: &str = "scenarios/baseline/merge.scenario";
const PRESENT_NAME: &str = "manager-merges";

/// The text of a scenario. It can be named as in the lab (`merge`), or by its path in the project
/// (`lessons/02-leader-election.scenario`).
pub(crate) fn text(path: &Path) -> Option<&'static str> {
    let asked = path.to_str()?.replace('\\', "/");
    let asked = if asked == EARLIER_PATH { PRESENT_NAME } else { &asked };
    let is_asked = |(path, _): &&(&str, &str)| *path == asked || name(path) == asked || title(path) == asked;
    SCENARIOS.iter().chain(EXPERIMENTS).find(is_asked).map(|(_, text)| *text).or_else(|| replay(asked))
}

/// The text of a run of the rulebook with its line on, such as `with-last-term`. It has no file.
fn replay(name: &str) -> Option<&'static str> {
    static REPLAYS: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
        let runs = line_runs(Entry::all());
        runs.iter().map(|entry| (entry.name().to_owned(), entry.source().to_owned())).collect()
    });
    LineRun::named(name)?;
    REPLAYS.get(name).map(String::as_str)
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

/// The paths and texts of the scenarios that `recraft list` shows. The others are kept only for old links.
fn listed() -> impl Iterator<Item = &'static (&'static str, &'static str)> {
    SCENARIOS.iter().chain(EXPERIMENTS).filter(|(path, _)| !path.starts_with("scenarios/earlier/"))
}

/// Prints the names and titles of all scenarios and lessons, and then the kinds of questions.
pub(crate) fn list(_: &Options) -> Verdict {
    let title_of = |text: &str| parse(text).ok().and_then(|scenario| scenario.title).unwrap_or_default();
    let mut folder = "";
    for (path, text) in listed() {
        let own = path.rsplit_once('/').map_or("", |(folder, _)| folder);
        if own != folder {
            print(&format!("{}{own}:\n", if folder.is_empty() { "" } else { "\n" }));
            folder = own;
        }
        print(&format!("  {:<44} {}\n", name(path), title_of(text)));
    }
    print(
        "\nThe quiz `practice-10:1-8` has ten questions of the kinds 1 to 8. `practice-10` has the kinds 1 to 17.\n",
    );
    for ((_, text), number) in PRACTICE.iter().zip(1..) {
        print(&format!("Kind {number}: {}\n", title_of(text)));
    }
    Verdict::Held
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use recraft_script::library::{Entry, SCENARIOS, course, experiments, library, line_runs};
    use recraft_translations::scenarios::{COURSE, LIBRARY, Translations, file};

    use super::{listed, name, text};

    /// The page, its element and the npm package find a name in these files.
    #[test]
    fn each_listed_name_means_the_same_scenario_here_and_on_the_page() {
        let read = |folders: &[&str]| Entry::read(&file(folders, &Translations::new()).unwrap());
        let mut on_page = library(read(&LIBRARY));
        on_page.extend(course(read(&COURSE)));
        on_page.extend(experiments(read(&COURSE)));
        on_page.extend(line_runs(read(&COURSE)));
        for (path, own) in listed() {
            assert_eq!(text(Path::new(name(path))), Some(*own), "{path}");
            assert_eq!(on_page.iter().filter(|entry| entry.name() == name(path)).count(), 1, "{path}");
        }
    }

    #[test]
    fn scenarios_are_found_by_name_and_by_path() {
        assert_eq!(text(Path::new("merge")), text(Path::new("scenarios/merge.scenario")));
        assert!(text(Path::new("scenarios/baseline/merge.scenario")).unwrap().contains("outside manager"));
        assert_eq!(
            text(Path::new("leader-election")),
            text(Path::new("lessons/02-leader-election.scenario"))
        );
        assert!(!text(Path::new("with-last-term")).unwrap().contains("function vote"));
        assert!(text(Path::new("merge")).is_some() && text(Path::new("merg")).is_none());
    }

    #[test]
    fn every_scenario_of_the_project_is_inside() {
        assert!(SCENARIOS.len() >= 60, "{}", SCENARIOS.len());
    }
}
