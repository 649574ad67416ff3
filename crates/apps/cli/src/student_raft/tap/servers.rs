//! Since 2026, the servers in MIT's labs are programs of their own, and only `make` builds them. `go test` starts
//! whatever was built last.

use std::fs;
use std::path::Path;
use std::time::SystemTime;

/// A lab that uses Raft. Paths are below the folder that contains the packages of the course.
struct Lab {
    /// The last part of the path of its package.
    name: &'static str,
    /// Its target in the Makefile.
    target: &'static str,
    server: &'static str,
    /// The packages in its server that students write.
    packages: &'static [&'static str],
}

const LABS: [Lab; 4] = [
    Lab { name: "raft1", target: "raft1", server: "main/raft1d", packages: &["raft1"] },
    Lab { name: "rsm", target: "rsm1", server: "main/rsm1d", packages: &["raft1", "kvraft1/rsm"] },
    Lab {
        name: "kvraft1",
        target: "kvraft1",
        server: "main/kvraft1d",
        packages: &["raft1", "kvraft1/rsm", "kvraft1"],
    },
    Lab {
        name: "shardkv1",
        target: "shardkv",
        server: "main/shardgrp1d",
        packages: &["raft1", "kvraft1/rsm", "shardkv1/shardgrp"],
    },
];

/// Says so if `go test` with these arguments would not run the present code, and gives the right command.
pub(super) fn outdated(root: &Path, here: &Path, arguments: &[String]) -> Option<String> {
    let mut labs = tested_labs(here, arguments).into_iter();
    let lab =
        labs.find(|lab| root.join(lab.server).with_extension("go").is_file() && lab.is_outdated(root))?;
    let server = lab.server;
    let trouble = if root.join(server).exists() { "is older than your code" } else { "is not built yet" };
    let folder = match here.strip_prefix(root).map(|below| below.components().count()) {
        Ok(0) => String::new(),
        Ok(depth) => format!(" -C {}", vec![".."; depth].join("/")),
        Err(_) => format!(" -C \"{}\"", root.display()),
    };
    let run = pattern(arguments).map_or_default(|pattern| format!(" RUN=\"-run {pattern}\""));
    Some(format!(
        "these tests start the program {server}, which {trouble}. Only make builds it, so use this command:\n    \
         recraft test -- make{folder}{run} {}",
        lab.target
    ))
}

fn tested_labs(here: &Path, arguments: &[String]) -> Vec<&'static Lab> {
    let is_named = |lab: &&Lab| {
        arguments.iter().any(|word| Path::new(word.trim_end_matches("/...")).ends_with(lab.name))
    };
    let named: Vec<&Lab> = LABS.iter().filter(is_named).collect();
    let own: Vec<&Lab> = LABS.iter().filter(|lab| here.ends_with(lab.name)).collect();
    if !named.is_empty() {
        named
    } else if own.is_empty() && arguments.iter().any(|word| word == "./...") {
        LABS.iter().collect()
    } else {
        own
    }
}

/// The value of `-run`, as the shell that `make` starts needs it.
fn pattern(arguments: &[String]) -> Option<String> {
    let after = arguments.windows(2).find(|pair| pair[0] == "-run").map(|pair| &*pair[1]);
    let pattern = after.or_else(|| arguments.iter().find_map(|word| word.strip_prefix("-run=")))?;
    if pattern.chars().all(|c| c.is_alphanumeric() || c == '_') {
        return Some(pattern.to_owned());
    }
    // Both the shell of the user and `make` would take a dollar sign for a variable.
    Some(format!("'{}'", pattern.replace('$', r"\$\$")))
}

impl Lab {
    fn is_outdated(&self, root: &Path) -> bool {
        let Some(built) = modified(&root.join(self.server)) else { return true };
        let files = self.packages.iter().flat_map(|package| fs::read_dir(root.join(package))).flatten();
        files.flatten().any(|file| {
            let name = file.file_name().to_string_lossy().into_owned();
            name.ends_with(".go") && !name.ends_with("_test.go") && modified(&file.path()) > Some(built)
        })
    }
}

fn modified(file: &Path) -> Option<SystemTime> {
    fs::metadata(file).ok()?.modified().ok()
}
