//! The scenarios and lessons inside the program, and `recraft list`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use clap::Args;
use recraft_grading::Assignment;
use recraft_protocol::edition::Edition;
use recraft_scenario::chapters::{self, ChapterWork, Chapters};
use recraft_scenario::library::{EXPERIMENTS, Entry, PRACTICE, SCENARIOS, line_runs};
use recraft_scenario::model::Scenario;
use recraft_scenario::parse;
use recraft_scenario::practice::quiz::{self, Quiz};
use recraft_scenario::rulebook::LineRun;

use crate::files::print;
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {}

/// Earlier versions listed this scenario by its path, because another one had the same name.
const EARLIER_PATH: &str = "scenarios/baseline/merge.scenario";
const PRESENT_NAME: &str = "manager-merges";

/// The text of a scenario. It can be named as in the lab (`merge`), or by its path inside `content`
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

/// The chapters that this names, such as `chapters-1-3`.
fn chapters(path: &Path) -> Result<Option<Chapters>, String> {
    let name = path.to_str().unwrap_or_default();
    let Some(numbers) = name.strip_prefix(chapters::NAME) else { return Ok(None) };
    if path.exists() {
        return Ok(None);
    }
    match Chapters::read(numbers) {
        Some(chapters) => Ok(Some(chapters)),
        None => Err(format!(
            "{name}: there is no such file, and the chapters have the numbers 1 to {}. Name them like `chapters-1-3,5`",
            chapters::LAST
        )),
    }
}

/// The query of the URL that opens the chapters or the quiz with this name.
pub(crate) fn query_of_homework(path: &Path) -> Result<Option<String>, String> {
    if let Some(chapters) = chapters(path)? {
        return Ok(Some(format!("chapters={chapters}")));
    }
    Ok(quiz(path)?.as_ref().map(query_of))
}

/// These names and paths, with the stories and the quizzes of its chapters in the place of each name such as `chapters-1-3`.
pub(crate) fn with_chapters(paths: &[PathBuf]) -> Result<Vec<PathBuf>, String> {
    let mut all = Vec::new();
    for path in paths {
        match chapters(path)? {
            Some(chapters) => all.extend(chapters.works().map(|work| PathBuf::from(work.name()))),
            None => all.push(path.clone()),
        }
    }
    Ok(all)
}

/// The name of a lesson or a chapter of the course, if this names one.
pub(crate) fn lesson(path: &Path) -> Option<&'static str> {
    if path.is_file() {
        return None;
    }
    let text = text(path)?;
    let is_of_course = |path: &str| path.starts_with("lessons/") || ChapterWork::named(name(path)).is_some();
    let (path, _) = SCENARIOS.iter().find(|(path, own)| is_of_course(path) && *own == text)?;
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
    entry.map_or_default(|entry| entry.earlier_texts().to_vec())
}

/// The quiz that this names, such as `practice-10`.
pub(crate) fn quiz(path: &Path) -> Result<Option<Assignment>, String> {
    if path.exists() {
        return Ok(None);
    }
    let name = path.to_str().unwrap_or_default();
    let Some(quiz) = Quiz::named(name) else { return Ok(None) };
    let templates = quiz.texts(&Entry::all_templates()).map_err(|why| format!("{name}: {why}"))?;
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
        "\nIn `grade` and `scorm`, `chapters-1-3` are the chapters 1 to 3, each with its quiz, such as `practice-chapter-1`.\n",
    );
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

    use recraft_scenario::library::{Entry, SCENARIOS, course, experiments, library, line_runs};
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
