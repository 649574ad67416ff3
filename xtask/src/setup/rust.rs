//! The parts of the Rust toolchain: the WebAssembly target, the formatter and Clippy. `rust-toolchain.toml`
//! names them, so rustup usually installs them automatically. This code is for the other cases: automatic
//! installation is off, or Rust was not installed with rustup.

use std::path::Path;
use std::process::Command;

use crate::failure::{Failure, Outcome};
use crate::process;

use super::Need;

const WASM: &str = "wasm32-unknown-unknown";

/// Rust's standard library for WebAssembly.
pub(super) fn wasm_target() -> Need {
    let mut rustc = process::command("rustc");
    let folder = process::output(rustc.args(["--print", "target-libdir", "--target", WASM]));
    let is_there = folder.is_some_and(|folder| Path::new(folder.trim()).is_dir());
    part(format!("Rust for {WASM}"), is_there, ["target", "add", WASM])
}

/// A component of the toolchain that is also a Cargo command.
pub(super) fn component(name: &'static str) -> Need {
    let command = if name == "rustfmt" { "fmt" } else { name };
    let is_there = process::output(process::cargo().args([command, "--version"])).is_some();
    part(name.to_owned(), is_there, ["component", "add", name])
}

fn part(title: String, is_there: bool, installation: [&'static str; 3]) -> Need {
    Need {
        title,
        found: is_there.then(|| "in the toolchain".to_owned()),
        source: "rustup, into the toolchain".to_owned(),
        usually_s: 10,
        install: Box::new(move || rustup(&installation)),
    }
}

fn rustup(arguments: &[&str]) -> Outcome {
    let mut rustup: Command = process::command("rustup");
    process::run_aside(rustup.args(arguments)).map_err(|failure| {
        Failure::new(format!("{failure}")).advice(format!(
            "if Rust did not come from rustup, install what `rustup {}` would install with your package manager",
            arguments.join(" ")
        ))
    })
}

#[cfg(test)]
mod tests {
    use yaml_rust2::YamlLoader;

    /// Otherwise no workflow would test the oldest version that the project claims to support.
    #[test]
    fn the_workflows_use_the_oldest_supported_rust() {
        let action =
            YamlLoader::load_from_str(include_str!("../../../.github/actions/toolchains/action.yml"))
                .unwrap();
        let pinned = action[0]["inputs"]["version"]["default"].as_str().unwrap();
        let (without_patch, _) = pinned.rsplit_once('.').unwrap_or_default();
        assert_eq!(without_patch, env!("CARGO_PKG_RUST_VERSION"), "the workflows use Rust {pinned}");
    }
}
