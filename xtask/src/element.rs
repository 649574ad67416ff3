//! Makes `recraft-lab.js`, the script of the element. Its sources are modules. But a page of another origin must be able to load
//! it with a plain `<script>`, so it is one file without imports.
//!
//! A bundler would do this, but the page must also build where only Rust is installed. So the modules keep three rules: an import is
//! one line that renames nothing, no two modules declare the same name, and none declares a `function` or a `var` at its top level.

use std::fs;
use std::path::{Path, PathBuf};

use crate::failure::{Failure, OrFail, Outcome};
use crate::project;

/// The module that plays the film of a story on the lab's own page. It shares code with the element, and is joined in the same way.
pub const PLAYER: &str = "story-film.js";

pub fn add(folder: &Path) -> Outcome {
    let assets = project::root().join("assets");
    let element = joined(&assets.join("recraft-lab.js"))?;
    // The block keeps all names out of the page.
    fs::write(folder.join("recraft-lab.js"), format!("{{\n{element}}}\n"))
        .or_fail("the element cannot be written")?;
    let player = joined(&assets.join(PLAYER))?;
    fs::write(folder.join(PLAYER), format!("{player}export {{ StoryFilm }};\n"))
        .or_fail("the player cannot be written")
}

/// A module in one text with all that it imports.
fn joined(module: &Path) -> Outcome<String> {
    let mut text = String::new();
    append(module, &mut Vec::new(), &mut text)?;
    Ok(text)
}

fn append(module: &Path, done: &mut Vec<PathBuf>, text: &mut String) -> Outcome {
    if done.iter().any(|other| other == module) {
        return Ok(());
    }
    done.push(module.to_owned());
    let at = |failure: Failure| failure.at(project::shown(module));
    let source = fs::read_to_string(module).or_fail("a module of the element cannot be read").map_err(at)?;
    let mut own = String::new();
    for line in source.lines() {
        if line.starts_with("import ") {
            let name = imported(line)
                .ok_or_else(|| at(Failure::new(format!("this import cannot be joined: {line}"))))?;
            append(&module.with_file_name(name), done, text)?;
        } else {
            own.push_str(line.strip_prefix("export ").unwrap_or(line));
            own.push('\n');
        }
    }
    text.push_str(&own);
    Ok(())
}

/// The file in a line such as `import { a, b } from "./file.js";`.
fn imported(line: &str) -> Option<&str> {
    let (names, file) = line.strip_prefix("import { ")?.split_once(" } from \"./")?;
    if names.contains(" as ") { None } else { file.strip_suffix("\";") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_element_has_each_module_once_and_before_its_use() {
        let text = joined(&project::root().join("assets/recraft-lab.js")).unwrap();
        assert!(!text.lines().any(|line| line.starts_with("import ") || line.starts_with("export ")));
        let names = ["const loadFilm =", "class FilmPlayer", "class FigureFilm", "class RecraftLab"];
        let places = names.map(|name| {
            assert_eq!(text.matches(name).count(), 1, "{name}");
            text.find(name)
        });
        assert!(places.is_sorted());
    }

    #[test]
    fn no_two_modules_declare_the_same_name() {
        for module in ["recraft-lab.js", PLAYER] {
            let text = joined(&project::root().join("assets").join(module)).unwrap();
            let declared = text.lines().filter_map(|line| {
                ["const ", "let ", "class "].iter().find_map(|word| line.strip_prefix(word))
            });
            let mut names: Vec<&str> = declared.filter_map(|rest| rest.split([' ', ';']).next()).collect();
            names.sort_unstable();
            assert!(names.len() > 30 && names.windows(2).all(|pair| pair[0] != pair[1]), "{names:?}");
        }
    }

    /// Outside strict mode, a function declaration in a block also becomes a global variable.
    #[test]
    fn no_name_of_the_element_reaches_the_page() {
        let text = joined(&project::root().join("assets/recraft-lab.js")).unwrap();
        let is_global = |line: &&str| line.starts_with("function ") || line.starts_with("var ");
        assert_eq!(text.lines().find(is_global), None, "declare it with const");
    }

    #[test]
    fn an_import_that_renames_is_refused() {
        assert_eq!(imported("import { a, b } from \"./element/c.js\";"), Some("element/c.js"));
        assert_eq!(imported("import { a as b } from \"./c.js\";"), None);
        assert_eq!(imported("import {"), None);
    }
}
