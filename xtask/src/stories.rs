//! Runs the browser tests: which of them run in which browser, and on which form of the page.

use std::mem;
use std::process::Command;

use crate::browser_tools::PAGE;
use crate::failure::Outcome;
use crate::ignored::{self, Reason};
use crate::options::Tests;
use crate::page::Form;
use crate::process::{self, Aside, BROWSER_TESTS, cargo};
use crate::setup::{self, Browser};
use crate::test::{Part, Verdict};
use crate::{controls, page};

/// What `cargo xtask test` runs: one way through each main use of the lab.
const MAIN: [&str; 18] = [
    "access::",
    "begin::",
    "embed::messages_can_control_a_lab",
    "explore::a_search_finds_the_violation_of_a_deliberate_mistake",
    "figure_3::",
    "files::a_run_is_saved_as_a_scenario_and_opened_again",
    "lessons::a_lesson_corrects_wrong_answers_and_continues_after_a_break",
    "marks::",
    "practice::one_question_follows_the_other",
    "rulebook::the_keyboard_switches_a_line_off_and_replays_its_run",
    "rules::a_wrong_rule_is_explained_and_its_run_is_on_the_stage",
    "same_run::",
    "share::a_link_opens_the_same_run_at_the_same_moment",
    "smoke::",
    "tasks::a_student_solves_a_task_watches_it_again_and_hands_it_in",
    "time::a_command_can_be_undone_and_two_branches_compared",
    "trace::a_log_shows_its_first_broken_rule",
    "what_if::a_region_fails_in_hundreds_of_runs_and_the_worst_one_opens",
];

/// What the part `e2e` runs in Firefox and in WebKit, where tests take twice as long as in Chromium.
const SHORT_IN_FIREFOX: [&str; 4] = [PASTED_FIGURE, "same_run::", "smoke::", "worker::"];
const SHORT_IN_WEBKIT: [&str; 3] = [PASTED_FIGURE, "same_run::", "smoke::"];
const PASTED_FIGURE: &str = "embed_control::a_mouse_crashes_a_node_in_the_html_from_share";

/// The groups of browser tests that depend on the browser: on its events, storage, workers, frames, files and
/// layout. A soak run has only these in Firefox, unless `--browser firefox` asks for all.
const DEPEND_ON_THE_BROWSER: [&str; 19] = [
    "before_the_program::",
    "begin::",
    "embed::",
    "embed_control::",
    "files::",
    "films::",
    "keyboard::",
    "lecture::a_student_opens_the_link_and_a_reload_keeps_the_place",
    "lecture::outside_a_lecture_the_clicker_works_after_a_click",
    "loading::",
    "marks::",
    "offline::",
    "presses::",
    "same_run::",
    "share::",
    "smoke::",
    "trace::",
    "updates::",
    "worker::",
];

/// The tests of a soak run in WebKit, the engine of Safari: what most visitors do, and what depends on the browser.
/// WebKit's driver cannot do what some of the others need.
const IN_WEBKIT: [&str; 18] = [
    "before_the_program::start_allows_the_first_move_in_each_language_and_the_chapter_counts",
    "begin::a_click_on_the_start_button_starts_the_clock",
    "embed::messages_can_control_a_lab",
    PASTED_FIGURE,
    "embed_control::what_a_script_does_survives_a_move",
    "files::a_video_is_saved_if_the_browser_can_record_it",
    "files::the_stage_can_be_saved_as_svg_and_png",
    "films::a_reader_goes_through_a_film_without_the_program",
    "films::the_lab_takes_over_at_the_same_caption_with_the_same_picture",
    "lessons::a_lesson_corrects_wrong_answers_and_continues_after_a_break",
    "lessons::a_phone_shows_captions_below_the_stage_and_large_buttons",
    "same_run::runs_end_in_the_same_states_in_the_browser_and_natively",
    "smoke::the_page_opens_on_a_phone_in_dark_colours",
    "smoke::the_page_opens_without_errors",
    "time::buttons_keys_and_pointer_can_reach_any_moment",
    "sandbox::a_link_opens_its_run_without_the_first_screen",
    "sandbox::one_key_keeps_the_column_open_and_the_page_remembers_it",
    "worker::all_workers_of_a_search_share_one_copy_of_their_program",
];

/// The names, or the beginnings of names, of the tests that a part runs in this browser. Empty for all tests.
fn chosen_in(part: Part, browser: Browser, options: &Tests) -> Vec<&str> {
    if let Some(name) = &options.name {
        return vec![name];
    }
    let is_soak = options.soak().is_some();
    match (part, browser) {
        (Part::Stories, _) => MAIN.to_vec(),
        (Part::EndToEnd, Browser::WebKit) if is_soak || options.has_browser() => IN_WEBKIT.to_vec(),
        (Part::EndToEnd, Browser::WebKit) => SHORT_IN_WEBKIT.to_vec(),
        (Part::EndToEnd, Browser::Firefox) if options.has_browser() => Vec::new(),
        (Part::EndToEnd, Browser::Firefox) if is_soak => DEPEND_ON_THE_BROWSER.to_vec(),
        (Part::EndToEnd, Browser::Firefox) => SHORT_IN_FIREFOX.to_vec(),
        _ => Vec::new(),
    }
}

/// The arguments of the test program that select the ignored tests of a part.
fn ignored_in(part: Part, options: &Tests) -> Outcome<Vec<String>> {
    let (switch, left_out) = if part == Part::Sites {
        ("--ignored", Reason::Soak)
    } else if options.includes_soak_tests() {
        ("--include-ignored", Reason::Needs)
    } else {
        return Ok(Vec::new());
    };
    let mut arguments = ignored::skipping(&[left_out], ignored::IN_BROWSERS)?;
    arguments.push(switch.to_owned());
    Ok(arguments)
}

/// Runs the browser tests of a part. Chromium and Firefox run at the same time: a busy machine shows races in the
/// page.
pub fn run(part: Part, options: &Tests) -> Outcome<Verdict> {
    if !cfg!(unix) {
        return Ok(Verdict::Skipped("the browser tests need Linux or macOS".into()));
    }
    let (browsers, missing): (Vec<_>, Vec<_>) =
        options.browsers(part).into_iter().partition(|&browser| setup::has_browser(browser));
    if !browsers.is_empty() {
        run_in(&browsers, part, options)?;
    }
    let names =
        |browsers: &[Browser]| browsers.iter().map(|browser| browser.name()).collect::<Vec<_>>().join(", ");
    Ok(match (&missing[..], &browsers[..]) {
        ([], _) => Verdict::Passed,
        (_, []) => Verdict::Skipped(format!("not installed: {}", names(&missing))),
        _ => Verdict::Skipped(format!(
            "not installed: {} (no failure in {})",
            names(&missing),
            names(&browsers)
        )),
    })
}

fn run_in(browsers: &[Browser], part: Part, options: &Tests) -> Outcome {
    let form = options.form(part);
    if form == Form::Quick && part != Part::Stories {
        eprintln!(
            "These tests use the quickly built page. Tests of embedded pictures and of use without a network need --release."
        );
    }
    setup::for_page(form)?;
    page::build(form)?;
    process::run(stories().arg("--no-run"))?;
    let ignored = ignored_in(part, options)?;
    let mut running = Vec::new();
    let mut outcome = Ok(());
    for &browser in browsers {
        let chosen = chosen_in(part, browser, options);
        controls::forget(browser);
        if browser == Browser::WebKit {
            // Beside two other browsers, it often needs more than a minute to start.
            outcome = outcome.and(finish(mem::take(&mut running)));
        }
        eprintln!("{browser}: {}", setup::installed_browser(browser)?.display());
        // Firefox has few tests. One at a time, they use the processors whenever Chromium's tests wait.
        let threads = if browser == Browser::Firefox && browsers.len() > 1 { 1 } else { 2 };
        let mut test = stories();
        test.arg("--").arg(format!("--test-threads={threads}")).args(&chosen).args(&ignored);
        test.env("RECRAFT_BROWSERS", browser.name()).env(PAGE, form.name());
        running.push(Running {
            browser,
            has_all_tests: chosen.is_empty() && options.soak().is_some(),
            tests: Aside::start(test, browser.name()),
        });
    }
    outcome.and(finish(running))
}

struct Running {
    browser: Browser,
    /// Only a soak run has all tests, so only that reports the unused controls.
    has_all_tests: bool,
    tests: Aside,
}

/// Waits for the tests in these browsers.
fn finish(running: Vec<Running>) -> Outcome {
    let mut outcome = Ok(());
    for Running { browser, has_all_tests, tests } in running {
        let report = || if has_all_tests { controls::report_unused(browser) } else { Ok(()) };
        // The command is too long for a message.
        let ended = tests.wait().map_err(|failure| failure.at(format!("the tests in {browser}")));
        outcome = outcome.and(ended.and_then(|()| report()));
    }
    outcome
}

fn stories() -> Command {
    let mut test = cargo();
    test.args(["test", "--package", BROWSER_TESTS, "--test", "stories"]);
    test
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::options::tests::tests;

    /// The source of a listed test's group, and the beginning of its name.
    fn source_of(listed: &str) -> (String, &str) {
        let (group, name) = listed.split_once("::").unwrap();
        let file = crate::project::root().join(format!("crates/tools/e2e/tests/stories/{group}.rs"));
        (std::fs::read_to_string(file).unwrap_or_default(), name)
    }

    /// The test program accepts a name that no test has, or that only ignored tests have.
    #[test]
    fn each_listed_test_exists_and_runs() {
        for listed in MAIN.iter().chain(&SHORT_IN_FIREFOX).chain(&SHORT_IN_WEBKIT) {
            let (source, name) = source_of(listed);
            assert!(source.contains(&format!("#[test]\nfn {name}")), "{listed}");
        }
        for listed in DEPEND_ON_THE_BROWSER.iter().chain(&IN_WEBKIT) {
            let (source, name) = source_of(listed);
            let source = source.replace("#[ignore = \"soak\"]\n", "");
            assert!(source.contains(&format!("#[test]\nfn {name}")), "{listed}");
        }
    }

    #[test]
    fn each_browser_opens_the_page_and_compares_state_hashes() {
        for options in [tests("e2e"), tests("soak")] {
            for browser in Browser::ALL {
                let chosen = chosen_in(Part::EndToEnd, browser, &options);
                let runs = |group| chosen.is_empty() || chosen.iter().any(|name| name.starts_with(group));
                assert!(runs("smoke::") && runs("same_run::"), "{browser}");
            }
        }
    }

    #[test]
    fn only_the_part_sites_runs_the_tests_that_need_generators() {
        const NEEDS_HUGO: &str = "a_code_block_is_a_figure_in_hugo";
        let has =
            |part, words, argument| ignored_in(part, &tests(words)).unwrap().iter().any(|it| it == argument);
        assert!(ignored_in(Part::EndToEnd, &tests("e2e")).unwrap().is_empty());
        for words in ["soak", "e2e --name figure"] {
            assert!(
                has(Part::EndToEnd, words, "--include-ignored") && has(Part::EndToEnd, words, NEEDS_HUGO)
            );
        }
        assert!(has(Part::Sites, "sites", "--ignored") && !has(Part::Sites, "sites", NEEDS_HUGO));
    }
}
