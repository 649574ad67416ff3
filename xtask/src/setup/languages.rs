//! Go, Python and make, for the tests of `recraft test`.

use crate::project;

/// The packages of Debian for the programs that are not on the PATH.
pub fn missing_packages() -> Vec<&'static str> {
    let programs = [("go", "golang-go"), ("gofmt", "golang-go"), ("python3", "python3"), ("make", "make")];
    let mut missing = Vec::from_iter(
        programs.iter().filter(|(program, _)| project::find_program(program).is_none()).map(|it| it.1),
    );
    missing.dedup();
    missing
}
