//! The example programs in the documentation write traces that can be read. The test skips languages that are
//! not installed.

use std::env::consts::EXE_EXTENSION;
use std::io::Write as _;
use std::path::PathBuf;
use std::process::Command;

use recraft_trace::{Format, Source};

use crate::story::open;

fn read(name: &str, output: std::io::Result<std::process::Output>) {
    let Ok(output) = output else {
        // `eprintln!` would be hidden, because the test passes.
        let _ = writeln!(std::io::stderr(), "skipped: {name}, because its language is not installed");
        return;
    };
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{name}: {}", String::from_utf8_lossy(&output.stderr));
    let trace = open(&[Source { name, text: &text }]).unwrap_or_else(|unreadable| panic!("{unreadable}"));
    assert_eq!((trace.format, trace.events().len(), trace.lines_ignored), (Format::Common, 5, 0), "{name}");
    assert_eq!((trace.deliveries(), trace.elections().len()), ((1, 0), 1), "{name}");
}

#[test]
fn each_example_program_writes_a_valid_trace() {
    let folder = PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/trace-writers"));
    let run = |program: &str, arguments: &[&str], file: &str| {
        read(file, Command::new(program).args(arguments).arg(folder.join(file)).output());
    };
    run("python3", &[], "trace.py");
    run("node", &[], "trace.js");
    run("java", &[], "Trace.java");
    run("go", &["run"], "trace.go");
    let program =
        PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("trace-writer").with_extension(EXE_EXTENSION);
    let compiled = Command::new("rustc").arg(folder.join("trace.rs")).arg("-o").arg(&program).output();
    assert!(compiled.is_ok_and(|compiled| compiled.status.success()), "trace.rs cannot be compiled");
    read("trace.rs", Command::new(&program).output());
}
