//! `cargo xtask test scripts`: checks the JavaScript of the project, and the format of its style sheets.

use std::path::PathBuf;
use std::process::Command;

use crate::failure::Outcome;
use crate::process::{cargo_natively, command, run};
use crate::{project, setup};

/// Checks the format, the types and the usual mistakes of all scripts, and the format of the style sheets. Then
/// tests the scripts that read and draw code blocks, and compares our interpreter of rules with Node.js.
pub fn check() -> Outcome {
    let scripts = project::sources(&["*.js", "*.mjs", "*.d.ts"])?;
    let styles = project::sources(&["*.css"])?;
    let is_script = |file: &&PathBuf| file.extension().is_some_and(|extension| extension != "ts");
    let steps = [
        tool(
            "prettier/bin/prettier.cjs",
            &["--check", "--log-level=warn", "--config", "xtask/scripts/prettier.json"],
            scripts.iter().chain(&styles),
        ),
        tool("typescript/bin/tsc", &["--project", "xtask/scripts"], []),
        tool("typescript/bin/tsc", &["--project", "xtask/scripts/tsconfig.node.json"], []),
        tool(
            "eslint/bin/eslint.js",
            &[
                "--max-warnings=0",
                "--config",
                &setup::script_checks().join("eslint.config.js").to_string_lossy(),
            ],
            scripts.iter().filter(is_script),
        ),
        code_blocks(),
        rules_against_node(),
    ];
    // One mistake does not hide the others.
    let mut outcome = Ok(());
    for mut step in steps {
        outcome = outcome.and(run(&mut step));
    }
    outcome
}

fn tool<'a>(program: &str, options: &[&str], files: impl IntoIterator<Item = &'a PathBuf>) -> Command {
    let mut node = command("node");
    node.arg(setup::script_checks().join("node_modules").join(program)).args(options).args(files);
    node
}

fn code_blocks() -> Command {
    let mut node = command("node");
    node.arg("--test");
    for name in ["blocks", "drawer", "fence"] {
        node.arg(format!("crates/embed/figure/tests/options/{name}.test.mjs"));
    }
    node
}

fn rules_against_node() -> Command {
    let mut test = cargo_natively("test");
    test.args(["--test", "rules", "--", "browser::", "--ignored"]);
    test
}
