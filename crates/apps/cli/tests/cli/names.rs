//! The manual names only options, files and numbers that the project has. The test of its keys is beside the help.

use std::fs;
use std::path::{Path, PathBuf};

use recraft_protocol::mistakes::Mistake;
use recraft_protocol::rules::Rule;

use crate::{out, recraft, root, scenarios_in};

/// The other programs whose commands the manual shows.
const OTHER_PROGRAMS: [&str; 16] = [
    "cargo",
    "chromium",
    "npm",
    "npx",
    "node",
    "etcd",
    "quint",
    "java",
    "go",
    "kubectl",
    "docker",
    "journalctl",
    "nats-server",
    "rpk",
    "kafka-configs.sh",
    "maelstrom",
];
/// Options of other programs that the manual names without their program.
const OTHER_OPTIONS: [&str; 11] = [
    "--target",
    "--8<--",
    "--allow-git",
    "--clean",
    "--strict",
    "--election-timeout",
    "--force-new-cluster",
    "--heartbeat-interval",
    "--pre-vote",
    "--logger-log-level",
    "--throttling.cpuSlowdownMultiplier",
];
/// Files that readers or builds make, and files of other programs.
const OTHER_FILES: [&str; 15] = [
    // The folder of a new translation.
    "xx",
    "how-a-cluster-splits.html",
    "conf.py",
    "config.mjs",
    "crash.scenario",
    "docusaurus.config.js",
    "recraft.html",
    "stop-it.scenario",
    "xx.po",
    "mkdocs.yml",
    "results.json",
    "astro.config.mjs",
    "docs.yml",
    "results.js",
    "zensical.toml",
];

/// All files of the project, without what is built.
fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("it is a folder").flatten().map(|entry| entry.path());
    let is_own =
        |path: &PathBuf| !["target", "dist", ".git", "node_modules"].iter().any(|name| path.ends_with(name));
    entries.filter(is_own).flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// The pages of the manual, and those beside the code, such as `README.md` and `FORMAT.md`.
pub(crate) fn pages() -> Vec<(String, String)> {
    // The other Markdown files are content, or belong to tests and test sites.
    let is_manual = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let is_in_capitals = name.strip_suffix(".md").is_some_and(|stem| stem == stem.to_uppercase());
        is_in_capitals || (name.ends_with(".md") && path.starts_with(root().join("docs")))
    };
    let all = files(&root()).into_iter().filter(is_manual);
    let read = |path: PathBuf| (path.display().to_string(), fs::read_to_string(path).expect("it is a text"));
    all.map(read).collect()
}

/// What stands in backticks, and the lines of blocks for the shell.
fn code(page: &str) -> Vec<String> {
    // The fourth backtick of a longer fence would swap code and prose in the text that follows.
    let page = page.replace("````", "```");
    let parts = page.split("```").enumerate();
    let pieces = |(place, part): (usize, &str)| match (place % 2, part.strip_prefix("sh\n")) {
        (0, _) => part.split('`').skip(1).step_by(2).map(|piece| piece.replace('\n', " ")).collect(),
        (_, Some(lines)) => lines.replace("\\\n", " ").lines().map(str::to_owned).collect(),
        _ => Vec::new(),
    };
    parts.flat_map(pieces).collect()
}

fn sources(folders: &[&str]) -> String {
    let all = folders.iter().flat_map(|folder| files(&root().join(folder)));
    all.filter_map(|file| fs::read_to_string(file).ok()).collect()
}

#[test]
fn each_option_in_the_manual_exists() {
    let help = out(&recraft(&["--help"]));
    let commands = help.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let helps: Vec<(&str, String)> = commands
        .filter(|command| command.starts_with(char::is_alphabetic))
        .map(|command| (command, out(&recraft(&[command, "--help"]))))
        .collect();
    let tools = [
        "xtask/src/options.rs",
        "xtask/src/soak.rs",
        "crates/tools/e2e/src/bin/bench/main.rs",
        "crates/engine/search/src/bin/exhaust.rs",
    ]
    .map(|file| fs::read_to_string(root().join(file)).expect("it is a text"))
    .concat()
    .replace('_', "-");
    let npm_help = fs::read_to_string(root().join("npm/bin/recraft-lab.js")).expect("it is a text");
    let has = |help: &str, option: &str| {
        help.split(|sign: char| !sign.is_alphanumeric() && sign != '-').any(|word| word == option)
    };
    let (mut checked, mut wrong) = (0, Vec::new());
    for (name, page) in pages() {
        for piece in code(&page) {
            let command = piece.split('#').next().unwrap_or_default();
            let is_variable = |word: &&str| word.starts_with(char::is_uppercase) && word.contains('=');
            let words: Vec<&str> = command.split_whitespace().skip_while(is_variable).collect();
            let options =
                words.iter().filter(|word| word.len() > 2 && word.starts_with("--") && **word != "--help");
            for option in options
                .filter_map(|word| word.split('=').next())
                .filter(|option| !OTHER_OPTIONS.contains(option))
            {
                let program = words.iter().position(|word| word.rsplit('/').next() == Some("recraft"));
                let exists = match (program, &words[..]) {
                    (Some(at), _) => {
                        helps.iter().any(|(command, help)| words[at + 1] == *command && has(help, option))
                    }
                    (_, ["cargo", "xtask", ..]) => tools.contains(&format!("{}:", &option[2..])),
                    (_, [first, ..]) if OTHER_PROGRAMS.iter().any(|other| first.ends_with(other)) => continue,
                    _ => {
                        helps.iter().any(|(_, help)| has(help, option))
                            || has(&npm_help, option)
                            || tools.contains(&format!("{}:", &option[2..]))
                    }
                };
                checked += 1;
                wrong.extend((!exists).then(|| format!("{name}: {option} in `{piece}`")));
            }
        }
    }
    assert!(wrong.is_empty() && checked > 80, "{checked} options: {wrong:#?}");
}

#[test]
fn each_file_in_the_manual_exists_or_is_made_by_the_project() {
    const KINDS: [&str; 13] =
        ["rs", "md", "js", "mjs", "ts", "toml", "html", "po", "pot", "css", "scenario", "py", "yml"];
    let all: Vec<String> =
        files(&root()).iter().map(|path| path.to_string_lossy().replace('\\', "/")).collect();
    let made = sources(&["xtask/src", "crates/apps/cli/src"]);
    let (mut checked, mut wrong) = (0, Vec::new());
    for (name, page) in pages() {
        for piece in code(&page) {
            let is_path = piece.chars().all(|sign| sign.is_alphanumeric() || "./-_".contains(sign));
            let first = piece.split('/').next().unwrap_or_default();
            let file = piece.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
            let is_file =
                file.rsplit_once('.').is_some_and(|(stem, kind)| !stem.is_empty() && KINDS.contains(&kind));
            let is_folder =
                piece.contains('/') && ["crates", "src", "xtask", "content", "locales"].contains(&first);
            if !is_path || !(is_file || is_folder) || OTHER_FILES.contains(&file) {
                continue;
            }
            let inside = format!("/{}", piece.trim_start_matches("./").trim_end_matches('/'));
            let is_there =
                |path: &String| path.ends_with(&inside) || (!is_file && path.contains(&format!("{inside}/")));
            checked += 1;
            if !all.iter().any(is_there) && (is_folder || !made.contains(file)) {
                wrong.push(format!("{name}: {piece}"));
            }
        }
    }
    assert!(wrong.is_empty() && checked > 80, "{checked} files: {wrong:#?}");
}

#[test]
fn the_numbers_of_lessons_tasks_and_rules_in_the_manual_are_right() {
    let counts = [
        ("lessons", scenarios_in("content/lessons").len()),
        ("tasks", scenarios_in("content/tasks").len()),
        ("kinds", scenarios_in("content/practice").len()),
        ("rules", Rule::ALL.len()),
        ("mistakes", Mistake::ALL.len()),
    ];
    let mut checked = 0;
    for (name, page) in pages() {
        let words: Vec<&str> = page.split_whitespace().collect();
        // Other numbers are limits and examples.
        for [before, number, what] in words.array_windows() {
            let what = what.trim_end_matches(|sign: char| !sign.is_alphabetic());
            let count = counts.iter().find(|(name, _)| {
                *name == what && ["the", "The", "of", "all", "has", "with"].contains(before)
            });
            if let (Ok(said), Some((_, count))) = (number.parse::<usize>(), count) {
                assert_eq!(said, *count, "{name}: {before} {number} {what}");
                checked += 1;
            }
        }
    }
    assert!(checked >= 2, "{checked}");
}
