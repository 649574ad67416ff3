//! mdBook, which builds the book. It comes from Rust's package registry.

use crate::process::{cargo, run_aside, version_numbers, version_of};
use crate::project;

use super::Need;

const VERSION: &str = "0.5.4";

pub(super) fn need() -> Need {
    let place = project::find_program("mdbook");
    let found =
        place.as_deref().and_then(version_of).filter(|found| at_least_in_the_same_series(found, VERSION));
    Need {
        title: format!("mdBook {VERSION}"),
        found: found.zip(place).map(|(found, place)| format!("{found}, {}", project::shown(&place))),
        source: "cargo install, into target/tools".to_owned(),
        usually_s: 100,
        install: Box::new(|| {
            let mut install = cargo();
            // It runs only for seconds, so it is not optimised. The other features are for serving a book.
            install.args(["install", "--debug", "--locked", "--no-default-features", "--features", "search"]);
            run_aside(
                install.args(["--force", "--version", VERSION, "--root"]).arg(project::tools()).arg("mdbook"),
            )
        }),
    }
}

fn at_least_in_the_same_series(found: &str, wanted: &str) -> bool {
    let found = version_numbers(found);
    let wanted = version_numbers(wanted);
    found.iter().take(2).eq(wanted.iter().take(2)) && found >= wanted
}

#[cfg(test)]
mod tests {
    use super::at_least_in_the_same_series;

    #[test]
    fn a_later_patch_version_is_accepted_but_not_another_series() {
        assert!(at_least_in_the_same_series("0.21.14", "0.21.14"));
        assert!(at_least_in_the_same_series("0.21.15", "0.21.14"));
        assert!(!at_least_in_the_same_series("0.21.9", "0.21.14"));
        assert!(!at_least_in_the_same_series("0.22.0", "0.21.14"));
    }
}
