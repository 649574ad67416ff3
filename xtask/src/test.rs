//! `cargo xtask test`: all checks of the project, in parts that can also run alone.

use std::env;
use std::mem;
use std::process::Command;
use std::time::{Duration, Instant};

use clap::ValueEnum;

use crate::browser_tools::PAGE;
use crate::failure::{Failure, OrFail, Outcome};
use crate::options::Tests;
use crate::page::Form;
use crate::process::{self, Aside, cargo, cargo_natively, command};
use crate::setup::{self, Browser, ForTests, Installation};
use crate::{controls, page, scripts, size, trunk, words};

/// A part of the checks. The fast and most useful ones come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Part {
    /// Formatting of the sources
    Format,
    /// Lints
    Clippy,
    /// The project's rules for sources. Long files are only listed
    Tidy,
    /// Errors in translations. Missing translations are only listed
    Words,
    /// Unit, integration and documentation tests
    Native,
    /// Format, types and usual mistakes of the scripts, and the workflows
    Scripts,
    /// The size of the page
    Size,
    /// The release page in the browsers. Controls without a test are only listed
    #[value(name = "e2e")]
    EndToEnd,
    /// Whether Trunk builds the same page. Only where Trunk is installed
    Trunk,
}

impl Part {
    pub fn name(self) -> String {
        self.to_possible_value().map_or_else(String::new, |value| value.get_name().to_owned())
    }

    fn needs_page(self) -> bool {
        matches!(self, Self::Size | Self::EndToEnd)
    }
}

struct Result {
    part: Part,
    failure: Option<Failure>,
    took: Duration,
}

/// Runs the chosen parts, and prints a summary. Fails if any part has failed. The first results come within seconds:
/// browsers are installed and the page is built meanwhile.
pub fn test(options: &Tests) -> Outcome {
    let chosen = if options.parts.is_empty() { Part::value_variants() } else { &options.parts };
    let begin = Instant::now();
    let mut tools = set_up(chosen, options)?;
    let setup_took = begin.elapsed();
    let results: Vec<Result> = chosen.iter().map(|&part| run(part, options, &mut tools)).collect();
    sum_up(setup_took, &results)
}

/// What some of the parts wait for.
struct Tools {
    installation: Installation,
    /// Another program that builds the page.
    page: Option<Aside>,
}

fn set_up(chosen: &[Part], options: &Tests) -> Outcome<Tools> {
    let needs_page = chosen.iter().any(|part| part.needs_page());
    let browsers = if chosen.contains(&Part::EndToEnd) { options.browsers() } else { Vec::new() };
    let installation = setup::for_tests(&ForTests {
        browsers: &browsers,
        script_checks: chosen.contains(&Part::Scripts),
        page: needs_page.then(|| options.form()),
    })?;
    // If the first part needs the page, its output is worth more than the time.
    let builds_meanwhile = needs_page
        && options.form() == Form::Release
        && !chosen.first().is_some_and(|part| part.needs_page());
    let page = if builds_meanwhile { Some(start_page_build()?) } else { None };
    Ok(Tools { installation, page })
}

impl Tools {
    /// Waits until everything is there that this part needs.
    fn wait_for(&mut self, part: Part, form: Form) -> Outcome {
        if matches!(part, Part::Scripts | Part::EndToEnd) {
            self.installation.wait()?;
        }
        if !part.needs_page() {
            return Ok(());
        }
        if let Some(build) = self.page.take() {
            eprintln!("Waiting for the page, which is built without output");
            build.wait()?;
        }
        let form = if part == Part::Size { Form::Release } else { form };
        setup::for_page(form)?;
        page::build(form)
    }
}

/// Starts to build the page, in parallel to the first parts. The longest steps use only one processor: the end of
/// the compilation, and the optimisation of the whole program.
fn start_page_build() -> Outcome<Aside> {
    let program = env::current_exe().or_fail("the path of this program is unknown")?;
    let mut build = command(program);
    build.arg("build");
    Ok(Aside::start(build))
}

fn run(part: Part, options: &Tests, tools: &mut Tools) -> Result {
    eprintln!("\n── {} ──", part.name());
    let begin = Instant::now();
    let failure = tools.wait_for(part, options.form()).and_then(|()| check(part, options)).err();
    if let Some(failure) = &failure {
        eprintln!("{}: {failure}", part.name());
    }
    Result { part, failure, took: begin.elapsed() }
}

fn sum_up(setup_took: Duration, results: &[Result]) -> Outcome {
    println!("\n{:<10} {:>8}  result", "part", "seconds");
    println!("{:<10} {:>8.1}  done", "set-up", setup_took.as_secs_f32());
    for result in results {
        let verdict = if result.failure.is_some() { "FAILED" } else { "passed" };
        println!("{:<10} {:>8.1}  {verdict}", result.part.name(), result.took.as_secs_f32());
    }
    let failed: Vec<_> = results.iter().filter(|result| result.failure.is_some()).collect();
    println!("parts: {} passed, {} failed", results.len() - failed.len(), failed.len());
    if failed.is_empty() {
        return Ok(());
    }
    let names: Vec<_> = failed.iter().map(|result| result.part.name()).collect();
    Err(Failure::new("some checks failed")
        .at(names.join(", "))
        .advice("see above what failed; each part runs alone: `cargo xtask test PART`"))
}

/// Runs the checks of a part.
fn check(part: Part, options: &Tests) -> Outcome {
    match part {
        Part::Format => process::run(cargo().args(["fmt", "--all", "--check"])),
        Part::Clippy => clippy(),
        // The output of passing tests is also shown, because the list of long files is part of it.
        Part::Tidy => process::run(cargo_natively("test").args(["--test", "tidy", "--", "--show-output"])),
        Part::Words => words::test(),
        Part::Native => process::run(cargo_natively("test").arg("--no-fail-fast").args(&options.name)),
        Part::Scripts => scripts::check(),
        Part::Size => size::size(false),
        Part::EndToEnd => end_to_end(options),
        Part::Trunk => trunk::compare(),
    }
}

fn clippy() -> Outcome {
    process::run(cargo().args(["clippy", "--workspace", "--all-targets", "--", "--deny", "warnings"]))
}

/// The groups of browser tests that depend on the browser: on its events, storage, workers, frames, files and
/// layout. By default, only these run in Firefox, because tests take twice as long there. `--browser firefox`
/// runs all of them.
const DEPEND_ON_THE_BROWSER: [&str; 11] = [
    "begin::",
    "embed::",
    "files::",
    "keyboard::",
    "loading::",
    "offline::",
    "same_run::",
    "share::",
    "smoke::",
    "trace::",
    "worker::",
];

/// The tests that run in WebKit, the engine of Safari: what most visitors do, and what depends on the browser.
/// WebKit's driver cannot do what some of the others need.
const IN_WEBKIT: [&str; 13] = [
    "begin::a_click_on_the_start_button_starts_the_clock",
    "embed::messages_can_control_a_lab",
    "files::a_video_is_saved_if_the_browser_can_record_it",
    "files::the_stage_can_be_saved_as_svg_and_png",
    "lessons::a_lesson_corrects_wrong_answers_and_continues_after_a_break",
    "lessons::a_phone_shows_captions_below_the_stage_and_large_buttons",
    "same_run::runs_end_in_the_same_states_in_the_browser_and_natively",
    "smoke::the_page_opens_on_a_phone_in_dark_colours",
    "smoke::the_page_opens_without_errors",
    "time::buttons_keys_and_pointer_can_reach_any_moment",
    "tour::a_link_opens_its_run_without_the_tour",
    "tour::one_key_shows_all_panels_and_the_page_remembers_them",
    "worker::a_search_does_not_load_the_program_again",
];

/// The tests that run in this browser, as arguments of the test program. Without arguments, it runs all.
fn chosen_in(browser: Browser, options: &Tests) -> Vec<&str> {
    match browser {
        Browser::WebKit if options.name.is_none() => IN_WEBKIT.to_vec(),
        Browser::Firefox if options.name.is_none() && !options.has_browser() => {
            DEPEND_ON_THE_BROWSER.to_vec()
        }
        _ => options.name.as_deref().into_iter().collect(),
    }
}

/// Runs the browser tests, in all browsers at the same time. The output of each browser is printed in one piece.
fn end_to_end(options: &Tests) -> Outcome {
    if options.form() == Form::Quick {
        eprintln!(
            "On the quickly built page. Tests of embedded pictures and of use without a network need --release."
        );
    }
    process::run(stories().arg("--no-run"))?;
    let (mut running, mut outcome) = (Vec::new(), Ok(()));
    for browser in options.wanted_browsers() {
        if !setup::can_be_had(browser) {
            eprintln!("in {browser}: skipped. This engine comes only with packages of Debian and Ubuntu");
            continue;
        }
        let chosen = chosen_in(browser, options);
        controls::forget(browser);
        if browser == Browser::WebKit {
            // Beside two other browsers, it often needs more than a minute to start.
            outcome = outcome.and(finish(mem::take(&mut running)));
        }
        let mut test = stories();
        test.args(["--", "--test-threads=2"]).args(&chosen);
        test.env("RECRAFT_BROWSERS", browser.name()).env(PAGE, options.form().profile());
        running.push((browser, chosen.is_empty(), Aside::start(test)));
    }
    outcome.and(finish(running))
}

/// Waits for the tests in these browsers, and prints their results. A single test uses only some of the controls, so
/// only complete runs report the unused ones.
fn finish(running: Vec<(Browser, bool, Aside)>) -> Outcome {
    let mut outcome = Ok(());
    for (browser, runs_all, aside) in running {
        eprintln!("in {browser}:");
        // A single test uses only some of the controls.
        let report = || if runs_all { controls::report_unused(browser) } else { Ok(()) };
        outcome = outcome.and(aside.wait().and_then(|()| report()));
    }
    outcome
}

/// The browser tests, with the libraries that the native tests have compiled.
fn stories() -> Command {
    let mut test = cargo();
    test.args(["test", "--workspace", "--test", "stories"]);
    test
}
