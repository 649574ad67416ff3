//! Tests the reader of logs against a real etcd. `cargo test` ignores these tests, and reads their recorded logs instead.

use crate::failure::Outcome;
use crate::process::{self, cargo_natively};
use crate::project;
use crate::test::Verdict;

pub fn test() -> Outcome<Verdict> {
    if !cfg!(unix) {
        return Ok(Verdict::Skipped("it needs Linux or macOS".into()));
    }
    // Debian's package also starts a service, so this command does not install it.
    if project::find_program("etcd").is_none() {
        return Ok(Verdict::Skipped("it needs etcd, for example from Debian's package etcd-server".into()));
    }
    let mut tests = cargo_natively("test");
    tests.args(["--test", "trace", "--", "real::etcd::", "--ignored"]);
    // A second cluster could take the port of a member that is restarting.
    process::run(tests.arg("--test-threads=1"))?;
    Ok(Verdict::Passed)
}
