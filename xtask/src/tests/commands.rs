//! Every `cargo xtask` command in the workflows and in the documentation is a valid one, and nothing is published
//! without its tests.

use std::fs;
use std::path::PathBuf;

use crate::options::Options;
use crate::project;
use crate::setup::workflow_checks;
use crate::test::Part;
use clap::error::ErrorKind;
use clap::{Parser, ValueEnum};
use yaml_rust2::{Yaml, YamlLoader};

/// Fails if a command cannot be read as the command line does.
fn assert_is_valid(command: &str, place: &str) {
    // The documentation writes names in capitals where the reader chooses one.
    let words = command.split_whitespace().skip(1).map(|word| if word == "PART" { "native" } else { word });
    let help = [ErrorKind::DisplayHelp, ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand];
    match Options::try_parse_from(words) {
        Err(error) if !help.contains(&error.kind()) => panic!("{place}: `{command}`: {error}"),
        _ => {}
    }
}

/// The commands in a text, without comments, and without what follows in the shell.
fn commands(text: &str) -> Vec<String> {
    let parts = text.split("cargo xtask ").skip(1);
    parts
        .map(|rest| {
            let end = rest.find(['`', '\n', '#', '&', '|', ')', '"', ';']).unwrap_or(rest.len());
            format!("cargo xtask {}", rest[..end].trim().trim_end_matches('.'))
        })
        .collect()
}

fn files(folder: &str, ending: &str) -> Vec<PathBuf> {
    let files = project::files(&project::root().join(folder)).unwrap();
    files.into_iter().filter(|file| file.to_string_lossy().ends_with(ending)).collect()
}

#[test]
fn workflows_use_valid_commands() {
    let mut checked = 0;
    for file in files(".github/workflows", ".yml") {
        let place = project::shown(&file);
        for command in commands_of(&workflow(file.file_name().unwrap().to_str().unwrap())) {
            assert_is_valid(&command, &place);
            checked += 1;
        }
    }
    assert!(checked >= 6, "only {checked} commands were found");
}

fn commands_of(workflow: &Yaml) -> Vec<String> {
    let mut found = Vec::new();
    for job in workflow["jobs"].as_hash().unwrap().values() {
        for step in job["steps"].as_vec().into_iter().flatten() {
            for command in commands(step["run"].as_str().unwrap_or_default()) {
                found.extend(with_matrix(&command, &job["strategy"]["matrix"]));
            }
        }
    }
    found
}

fn workflow(name: &str) -> Yaml {
    let text = fs::read_to_string(project::root().join(".github/workflows").join(name)).unwrap();
    YamlLoader::load_from_str(&text).unwrap().remove(0)
}

#[test]
fn nothing_is_published_before_all_parts_of_the_tests_have_passed() {
    let publish = workflow("publish.yml");
    let tests = &publish["jobs"]["test"];
    assert_eq!(tests["uses"].as_str(), Some("./.github/workflows/test.yml"));
    assert_eq!(tests["with"]["release"].as_bool(), Some(true));
    // Only a job with permissions of its own can publish.
    let jobs = publish["jobs"].as_hash().unwrap();
    let publishing: Vec<_> = jobs.iter().filter(|(_, job)| !job["permissions"].is_badvalue()).collect();
    assert_eq!(publishing.len(), 3);
    for (name, job) in publishing {
        let needs = job["needs"].as_vec().cloned().unwrap_or_else(|| vec![job["needs"].clone()]);
        assert!(
            needs.iter().any(|need| need.as_str() == Some("test")),
            "{name:?} does not wait for the tests"
        );
        // With one of these functions, a job also starts after a failure.
        let condition = job["if"].as_str().unwrap_or_default();
        if ["always()", "cancelled()", "failure()"].iter().any(|function| condition.contains(function)) {
            assert!(condition.contains("&& needs.test.result == 'success'"), "{name:?} ignores failed tests");
        }
    }
    let run: Vec<String> = commands_of(&workflow("test.yml"));
    // The next test is about the job for the workflows, which runs an image instead of xtask.
    for part in Part::value_variants().iter().filter(|part| **part != Part::Workflows).map(|part| part.name())
    {
        assert!(run.iter().any(|command| command.split(' ').any(|word| word == part)), "no job runs {part}");
    }
}

#[test]
fn github_lints_the_workflows_with_the_version_that_xtask_asks_for() {
    let image = format!("docker://rhysd/actionlint:{}", workflow_checks::ACTIONLINT.version);
    assert_eq!(workflow("test.yml")["jobs"]["workflows"]["steps"][1]["uses"].as_str(), Some(&*image));
}

#[test]
fn each_job_that_can_start_node_sets_up_version_26_first() {
    let toolchains = include_str!("../../../.github/actions/toolchains/action.yml");
    let toolchains = YamlLoader::load_from_str(toolchains).unwrap().remove(0);
    let sets_up_node = |step: &Yaml| step["with"]["node-version"].as_i64() == Some(26);
    assert!(toolchains["runs"]["steps"].as_vec().unwrap().iter().any(sets_up_node));
    for file in files(".github/workflows", ".yml") {
        let workflow = workflow(file.file_name().unwrap().to_str().unwrap());
        for (name, job) in workflow["jobs"].as_hash().unwrap() {
            let mut has_node = false;
            for step in job["steps"].as_vec().into_iter().flatten() {
                has_node |=
                    sets_up_node(step) || step["uses"].as_str() == Some("./.github/actions/toolchains");
                let mut words = step["run"].as_str().unwrap_or_default().split_whitespace();
                let needs_node = words.any(|word| ["xtask", "node", "npm", "npx"].contains(&word));
                assert!(has_node || !needs_node, "{name:?} uses the runner's Node.js");
            }
        }
    }
}

#[test]
fn a_whole_soak_run_comes_before_publishing_and_has_new_seeds_each_night() {
    assert!(commands_of(&workflow("test.yml")).contains(&"cargo xtask test soak".to_owned()));
    let nightly = workflow("nightly.yml");
    assert!(nightly["on"]["schedule"][0]["cron"].as_str().is_some());
    assert_eq!(commands_of(&nightly), ["cargo xtask test soak"]);
    let seed = nightly["jobs"]["soak"]["env"][recraft_soak::SEED].as_str();
    assert!(seed.is_some_and(|seed| seed.contains("github.run_id")), "{seed:?}");
}

/// The commands that a command with `${{ matrix.NAME }}` means.
fn with_matrix(command: &str, matrix: &Yaml) -> Vec<String> {
    let Some((before, rest)) = command.split_once("${{ matrix.") else { return vec![command.to_owned()] };
    let (name, after) = rest.split_once(" }}").unwrap();
    let included = matrix["include"].as_vec().into_iter().flatten().map(|entry| &entry[name]);
    let values: Vec<&str> =
        matrix[name].as_vec().into_iter().flatten().chain(included).filter_map(Yaml::as_str).collect();
    assert!(!values.is_empty(), "{command}: the matrix has no {name}");
    values.iter().map(|value| format!("{before}{value}{after}")).collect()
}

#[test]
fn the_documentation_names_valid_commands() {
    let mut checked = 0;
    // The recipes for common changes are in the opening comments of modules.
    for file in project::sources(&["*.md", "*.rs", ":!xtask/*.rs"]).unwrap() {
        for command in commands(&fs::read_to_string(project::root().join(&file)).unwrap()) {
            assert_is_valid(&command, &project::shown(&file));
            checked += 1;
        }
    }
    assert!(checked >= 10, "only {checked} commands were found");
}
