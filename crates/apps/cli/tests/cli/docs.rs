//! Checks the examples in the documentation.

use recraft_figure::with_figures;
use recraft_scenario::player::Telling;
use recraft_scenario::{parse, play};

/// The code blocks of this kind in a page, with the numbers of their first lines.
fn blocks(page: &str, kind: &str) -> Vec<(usize, String)> {
    let text = std::fs::read_to_string(crate::root().join(page)).expect("there is a page");
    let mut blocks = Vec::new();
    let mut open: Option<(usize, String)> = None;
    for (number, line) in text.lines().enumerate() {
        match &mut open {
            Some(_) if line == "```" => blocks.extend(open.take()),
            Some((_, block)) => *block += &format!("{line}\n"),
            None if line == format!("```{kind}") => open = Some((number + 2, String::new())),
            None => {}
        }
    }
    blocks
}

#[test]
fn all_scenarios_in_the_documentation_pass() {
    for (page, least) in
        [("docs/scenario.md", 3), ("docs/protocol.md", 6), ("docs/lessons.md", 1), ("docs/tasks.md", 1)]
    {
        let blocks = blocks(page, "recraft");
        assert!(blocks.len() >= least, "{page}: {}", blocks.len());
        for (line, text) in blocks {
            let scenario = parse(&text).unwrap_or_else(|errors| panic!("{page}, line {line}: {}", errors[0]));
            let report = play(&scenario);
            let failure = report.told.iter().find_map(|told| told.failure());
            assert!(report.passed(), "{page}, the example at line {line}: {failure:?}");
        }
    }
}

#[test]
fn each_figure_has_an_expectation_at_the_moment_that_it_shows() {
    let (mut figures, mut wrong) = (0, Vec::new());
    for (name, page) in crate::names::pages() {
        let checked = with_figures(&page, |block, figure| {
            figures += 1;
            if figure.report.run.setup.edition != figure.scenario.setup.edition {
                return Err("it passes only in an earlier edition".to_owned());
            }
            // These have other tests: their solutions, their figures, or the tests of the library.
            if figure.scenario.task.is_some() || figure.scenario.is_experiment() || block.text.is_empty() {
                return Ok(String::new());
            }
            let mut expected =
                figure.report.told.iter().filter(|told| matches!(told.what, Telling::Expected(_)));
            let is_held = expected.any(|told| figure.at.is_none_or(|at| at.at_us == told.at.at_us));
            is_held.then(String::new).ok_or_else(|| "add `expect` with what the text claims".to_owned())
        });
        wrong.extend(checked.err().into_iter().flatten().map(|why| format!("{name}:{why}")));
    }
    assert!(wrong.is_empty() && figures > 30, "{figures} figures: {wrong:#?}");
}

/// Other systems can round a sine differently.
#[test]
#[ignore = "slow"]
#[cfg(target_os = "linux")]
fn the_pictures_in_the_repository_are_those_of_this_program() {
    for (page, folder) in [
        ("README.md", "docs/pictures"),
        ("docs/guide.md", "pictures"),
        ("docs/sandbox.md", "pictures"),
        ("docs/what-if.md", "pictures"),
        ("docs/for-authors.md", "pictures"),
        ("docs/how-a-cluster-splits.md", "how-a-cluster-splits"),
    ] {
        let file = crate::root().join(page);
        let checked = crate::recraft(&["markdown", &file.to_string_lossy(), "--pictures", folder, "--check"]);
        assert!(
            checked.status.success(),
            "run: cargo run -p recraft-cli -- markdown {page} --pictures {folder}"
        );
    }
}

#[test]
fn the_reference_shows_the_real_error_message() {
    let shown = blocks("docs/scenario.md", "text").remove(0).1;
    let errors =
        parse("recraft scenario 1\nnodes 3\n\n\nexpect n1 is leader").expect_err("it is another word");
    assert_eq!(format!("{}\n", errors[0]), shown);
}

/// The examples in the first column of the tables: steps, settings and conditions, each in backticks.
fn pieces_of_tables(page: &str, heading: &str) -> Vec<String> {
    let text = std::fs::read_to_string(crate::root().join(page)).expect("there is a page");
    let rest = text.split(&format!("\n{heading}\n")).nth(1).expect("there is such a heading");
    // Read up to the next heading of the same level.
    let level = heading.split(' ').next().unwrap_or_default();
    let part = rest.split(&format!("\n{level} ")).next().unwrap_or_default();
    let rows = part.lines().filter(|line| line.starts_with("| `"));
    rows.flat_map(|row| {
        let cell = row.trim_start_matches("| ").replace("\\|", "\u{0}");
        let cell = cell.split(" |").next().unwrap_or_default().replace('\u{0}', "|");
        let codes: Vec<String> = cell.split('`').skip(1).step_by(2).map(str::to_owned).collect();
        codes
    })
    .collect()
}

/// Parses a line after a setup that contains the names from the tables.
fn parses(line: &str) -> Result<(), String> {
    // A question whose answer the run shows needs `reveal`.
    let question = "ask \"Who?\" choices \"n1\" when n1 leads | \"n2\" when n2 leads\n";
    let before = if line.starts_with("reveal") { question } else { "" };
    let after = if line.starts_with("ask") && line.contains(" when ") { "reveal\n" } else { "" };
    let text = format!("recraft scenario 1\nnodes 5\nspares n7\nlet x1y be n1\n{before}{line}\n{after}");
    parse(&text).map(|_| ()).map_err(|errors| errors[0].to_string())
}

#[test]
fn every_example_in_the_reference_tables_can_be_read() {
    let mut read = 0;
    let mut all = |heading: &str, before: &str| {
        for piece in pieces_of_tables("docs/scenario.md", heading) {
            let is_elliptic = piece.contains('…')
                || piece.contains("NAME")
                || piece.contains("TIME")
                || piece.contains("CONDITION");
            // A single word is only a part of a line.
            if is_elliptic || !piece.contains(' ') {
                continue;
            }
            let line = format!("{before}{piece}");
            parses(&line).unwrap_or_else(|error| panic!("{error}"));
            read += 1;
        }
    };
    all("### Settings", "set ");
    all("### Time", "");
    all("### Commands", "");
    all("### By hand", "");
    all("## Conditions", "expect ");
    assert!(read >= 90, "only {read} pieces were found");
}

#[test]
fn known_settings_are_accepted_and_unknown_kinds_refused() {
    assert!(parses("set mistake commit-old-term-by-counting").is_ok());
    assert!(parses("set election timeout 0ms to 0ms").is_ok());
    assert!(parses("drop votes").is_err());
}

#[test]
fn the_run_file_in_the_documentation_is_valid() {
    let [(_, text)] = &blocks("docs/formats.md", "json")[..] else { panic!("one example") };
    let file = recraft_share::file::read(text).expect("it can be read");
    assert_eq!((file.run.commands.len(), file.at.at_us), (2, 900_000));
}
