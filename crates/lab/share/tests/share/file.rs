//! Run files: you can read what you write, and errors have a place.

use recraft_history::Moment;
use recraft_protocol::mistakes::{AnyMistake, Mistakes};
use recraft_scenario::library::{Entry, library};
use recraft_share::file::{BYTES_MAX, RunFile, Wrong, read, write};
use recraft_sim::presets::{Preset, figure_3_script};
use recraft_sim::setup::SetupError;

fn file() -> RunFile {
    let at = Moment { at_us: 2_500_000, given: 4 };
    RunFile { title: Some("Three from one".into()), run: figure_3_script(7), at }
}

#[test]
fn a_written_run_file_is_read_back_unchanged() {
    let library = library(Entry::all());
    assert!(library.len() > 30);
    for entry in library {
        let run = entry.run().clone();
        let at = Moment { at_us: run.last_command_us(), given: run.commands.len() };
        let file = RunFile { title: Some(entry.title().into()), run, at };
        assert_eq!(read(&write(&file)), Ok(file));
    }
}

#[test]
fn a_run_file_keeps_every_mistake_by_its_name() {
    let mut file = file();
    file.run.setup.settings.mistakes = Mistakes::of(AnyMistake::all());
    let text = write(&file);
    assert!(text.contains("\"lead-in-higher-term\"") && text.contains("\"accept-lower-term\""));
    assert_eq!(read(&text), Ok(file));
    let wrong = read(&text.replace("accept-lower-term", "accept-anything")).expect_err("it is wrong");
    assert!(wrong.what.to_string().contains("unknown variant `accept-anything`"), "{}", wrong.what);
}

#[test]
fn title_and_moment_are_optional() {
    let text = write(&file());
    let short: String = text
        .lines()
        .filter(|line| {
            !line.contains("title") && !line.contains("at_us\": 2500000,") && !line.contains("given")
        })
        .collect();
    let read = read(&short).expect("it is a run file");
    assert_eq!((read.title, read.at), (None, Moment { at_us: 0, given: usize::MAX }));
    assert_eq!(read.run, file().run);
}

#[test]
fn errors_name_the_line_and_the_reason() {
    let good = write(&file());
    let wrong = |text: &str| read(text).map_err(|bad| (bad.line, bad.what)).expect_err("it is wrong");
    let line_of =
        |what: &str| good.lines().position(|line| line.contains(what)).expect("it stands there") + 1;

    let (line, what) = wrong(&good.replacen("\"Split\"", "\"Splat\"", 1));
    assert_eq!(line, line_of("\"Split\""));
    assert!(what.to_string().contains("unknown variant `Splat`"), "{what}");
    let (line, what) = wrong(&good.replacen("\"loss_ppm\": 0", "\"loss_ppm\": \"none\"", 1));
    assert_eq!(line, line_of("\"loss_ppm\""));
    assert!(what.to_string().contains("expected u32"), "{what}");

    let (line, what) = wrong(&good.replacen("\"version\": 1", "\"version\": 1.0", 1));
    assert_eq!(line, line_of("\"version\""));
    assert!(what.to_string().contains("`1.0`, expected u32"), "{what}");

    assert_eq!(wrong("{}"), (1, Wrong::Format));
    assert_eq!(wrong("[1, 2]"), (1, Wrong::Format));
    assert_eq!(wrong("{\"format\": \"recraft-run\", \"version\": 1}"), (1, Wrong::Format));
    assert_eq!(wrong("{\"format\": \"recraft-run-file\", \"version\": 2}"), (1, Wrong::Version(2)));
    assert_eq!(wrong(&" ".repeat(BYTES_MAX + 1)), (1, Wrong::TooLong));
    assert!(matches!(wrong(&good[..good.len() / 2]).1, Wrong::Json(_)));
    assert!(matches!(wrong(&"[".repeat(100_000)).1, Wrong::Json(_) | Wrong::Format));

    let mut without_nodes = file();
    without_nodes.run.setup.clusters.clear();
    assert_eq!(wrong(&write(&without_nodes)), (1, Wrong::Setup(SetupError::NoNodes)));
    let mut late = RunFile { run: Preset::Three.run(1), ..file() };
    late.at.at_us = u64::MAX;
    assert_eq!(wrong(&write(&late)), (1, Wrong::Late));
}
