//! The example programs in the documentation write traces that can be read.

use std::env::consts::EXE_EXTENSION;
use std::path::PathBuf;
use std::process::Command;

use recraft_trace::{Format, Source};

use crate::story::open;

fn read(name: &str, output: std::io::Result<std::process::Output>) {
    let output = output.unwrap_or_else(|error| panic!("{name} cannot be started: {error}"));
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{name}: {}", String::from_utf8_lossy(&output.stderr));
    let trace = open(&[Source { name, text: &text }]).unwrap_or_else(|unreadable| panic!("{unreadable}"));
    assert_eq!((trace.format, trace.events().len(), trace.lines_ignored), (Format::Common, 5, 0), "{name}");
    assert_eq!((trace.deliveries(), trace.elections().len()), ((1, 0), 1), "{name}");
}

fn folder() -> PathBuf {
    PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../docs/trace-writers"))
}

#[test]
#[ignore = "needs Python, Node.js, Java and Go: `cargo xtask test writers`"]
fn the_examples_in_other_languages_write_a_valid_trace() {
    let run = |program: &str, arguments: &[&str], file: &str| {
        read(file, Command::new(program).args(arguments).arg(folder().join(file)).output());
    };
    run("python3", &[], "trace.py");
    run("node", &[], "trace.js");
    run("java", &[], "Trace.java");
    run("go", &["run"], "trace.go");
}

#[test]
fn the_example_in_rust_writes_a_valid_trace() {
    let program =
        PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("trace-writer").with_extension(EXE_EXTENSION);
    let compiled = Command::new("rustc").arg(folder().join("trace.rs")).arg("-o").arg(&program).output();
    assert!(compiled.is_ok_and(|compiled| compiled.status.success()), "trace.rs cannot be compiled");
    read("trace.rs", Command::new(&program).output());
}
