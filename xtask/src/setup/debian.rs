//! Installs packages of Debian and Ubuntu: after a question, or with `CI=true`. Only the tests use this.

use std::io::{self, IsTerminal as _};
use std::process::{Command, Stdio};

use crate::failure::{Failure, Outcome};
use crate::{process, project};

/// The package with WebKit's driver.
pub(super) const WEBKIT_DRIVER: &str = "webkitgtk-webdriver";
/// Its name in Debian 12 and Ubuntu 24.04. Ubuntu 26.04 has only the new name.
const OLD_WEBKIT_DRIVER: &str = "webkit2gtk-driver";

/// Whether the packages may be installed. `answer` asks the user, and gives `None` if there is no terminal.
fn is_allowed(is_ci: bool, answer: impl FnOnce() -> Option<String>) -> bool {
    is_ci || answer().is_some_and(|answer| matches!(&*answer.trim().to_lowercase(), "y" | "yes"))
}

/// Asks whether these packages may be installed. If not, it says how to install them.
pub(super) fn ask(packages: &[&str]) -> bool {
    let line = format!("apt-get install {}", local_names(packages, policy).join(" "));
    let answer = || {
        if !io::stdin().is_terminal() {
            return None;
        }
        eprint!("The tests need packages of the system. Run `{line}` as root? [y/N] ");
        io::stdin().lines().next()?.ok()
    };
    let may =
        project::find_program("apt-get").is_some() && is_allowed(super::is_ci(), answer) && may_be_root();
    if !may {
        eprintln!("Some tests will be skipped. On Debian and Ubuntu, this installs what they need: {line}");
    }
    may
}

/// Call this only in CI, or after [`ask`] has allowed it.
pub(super) fn install(packages: &[&str]) -> Outcome {
    process::run_quietly(apt_get().args(["update", "-qq"]))
        .and_then(|()| {
            // The names are chosen after the update, because a new machine may have no package lists before it.
            let names = local_names(packages, policy);
            process::run_quietly(
                apt_get().args(["install", "-y", "-qq", "--no-install-recommends"]).args(names),
            )
        })
        .map_err(|failure| Failure::new(failure.to_string()).advice("install these packages yourself"))
}

/// The names that these packages have on this system. `policy` returns what apt knows about a package.
fn local_names<'a>(packages: &[&'a str], policy: impl Fn(&str) -> String) -> Vec<&'a str> {
    let is_available = |package| has_candidate(&policy(package));
    let local_name = |&package| match package {
        WEBKIT_DRIVER if !is_available(WEBKIT_DRIVER) && is_available(OLD_WEBKIT_DRIVER) => OLD_WEBKIT_DRIVER,
        _ => package,
    };
    packages.iter().map(local_name).collect()
}

/// The output of `apt-cache policy` in English. It is empty if apt has never heard of the package.
fn policy(package: &str) -> String {
    process::output(process::command("apt-cache").env("LC_ALL", "C").args(["policy", package]))
        .unwrap_or_default()
}

/// Whether a [`policy`] has a version to install. apt also describes names that other packages merely mention.
fn has_candidate(policy: &str) -> bool {
    policy
        .lines()
        .filter_map(|line| line.trim().strip_prefix("Candidate: "))
        .any(|version| version != "(none)")
}

pub(super) fn is_installed(package: &str) -> bool {
    let mut query = process::command("dpkg-query");
    query.args(["--show", "--showformat=${db:Status-Status}", package]);
    process::output(&mut query).is_some_and(|status| status == "installed")
}

fn apt_get() -> Command {
    let mut command = process::command(if is_root() { "env" } else { "sudo" });
    command.args((!is_root()).then_some("-n")).args(["DEBIAN_FRONTEND=noninteractive", "apt-get"]);
    command.stdin(Stdio::null());
    command
}

fn is_root() -> bool {
    process::output(process::command("id").arg("-u")).is_some_and(|id| id.trim() == "0")
}

/// `sudo` asks for a password now, and remembers it for the installation.
fn may_be_root() -> bool {
    is_root() || process::run(process::command("sudo").arg("true")).is_ok()
}

#[cfg(test)]
mod tests {
    use super::{OLD_WEBKIT_DRIVER, WEBKIT_DRIVER, is_allowed, local_names};

    #[test]
    fn webkits_driver_has_its_old_name_only_where_apt_has_no_other() {
        const AVAILABLE: &str = "name:\n  Installed: (none)\n  Candidate: 2.50.6-1\n  Version table:\n";
        const MENTIONED: &str = "name:\n  Installed: (none)\n  Candidate: (none)\n  Version table:\n";
        const UNKNOWN: &str = "";
        for (new, old, expected) in [
            (AVAILABLE, MENTIONED, WEBKIT_DRIVER),
            (AVAILABLE, AVAILABLE, WEBKIT_DRIVER),
            (MENTIONED, AVAILABLE, OLD_WEBKIT_DRIVER),
            (UNKNOWN, AVAILABLE, OLD_WEBKIT_DRIVER),
            (UNKNOWN, UNKNOWN, WEBKIT_DRIVER),
        ] {
            let policy = |package: &str| if package == WEBKIT_DRIVER { new } else { old }.to_owned();
            assert_eq!(local_names(&[WEBKIT_DRIVER, "xvfb"], policy), [expected, "xvfb"], "{new:?}, {old:?}");
        }
    }

    #[test]
    fn packages_are_installed_only_after_a_yes_or_in_ci() {
        let after = |answer: Option<&str>| is_allowed(false, || answer.map(str::to_owned));
        assert_eq!([Some("y"), Some("Yes\r")].map(after), [true; 2]);
        assert_eq!([None, Some(""), Some("n"), Some("why")].map(after), [false; 4]);
        assert!(is_allowed(true, || panic!("CI is not asked")));
    }
}
