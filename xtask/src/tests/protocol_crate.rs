//! The protocol is a library for other projects, too. Its example runs from the package, in a crate of its own.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::project;
use flate2::read::GzDecoder;

fn cargo(folder: &Path) -> Command {
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.current_dir(folder);
    cargo
}

#[test]
#[ignore = "needs a build from nothing: `cargo xtask test crate`"]
fn the_example_of_the_protocol_runs_from_its_package() {
    let place = project::build_folder().join("tmp/protocol-crate");
    let _ = fs::remove_dir_all(&place);
    fs::create_dir_all(place.join("src")).unwrap();
    let mut package = cargo(project::root());
    package.args(["package", "--package", "recraft-protocol", "--no-verify", "--allow-dirty", "--quiet"]);
    assert!(package.arg("--target-dir").arg(&place).status().unwrap().success());

    let name = format!("recraft-protocol-{}", env!("CARGO_PKG_VERSION"));
    let archive = fs::File::open(place.join("package").join(format!("{name}.crate"))).unwrap();
    tar::Archive::new(GzDecoder::new(archive)).unpack(&place).unwrap();
    for file in ["LICENSE-APACHE", "LICENSE-MIT", "README.md"] {
        assert!(fs::read_to_string(place.join(&name).join(file)).unwrap().len() > 500, "{file}");
    }

    fs::copy(place.join(&name).join("examples/one_process.rs"), place.join("src/main.rs")).unwrap();
    let manifest = format!(
        "[package]\nname = \"own\"\nedition = \"2024\"\n[dependencies]\nrecraft-protocol = {{ path = \"{name}\" }}\n[workspace]\n"
    );
    fs::write(place.join("Cargo.toml"), manifest).unwrap();
    // The same versions as in the project: these are on this machine already.
    fs::copy(project::root().join("Cargo.lock"), place.join("Cargo.lock")).unwrap();
    let run = cargo(&place).args(["run", "--quiet", "--target-dir", "target"]).output().unwrap();
    let text = String::from_utf8_lossy(&run.stdout);
    assert!(
        run.status.success() && text.contains("one cluster again"),
        "{text}{}",
        String::from_utf8_lossy(&run.stderr)
    );
}
