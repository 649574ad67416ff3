//! `recraft film`: draws the film of a live figure, and prints its element. `recraft-lab film` in the npm package does the same.

use std::path::{Path, PathBuf};

use clap::Args;
use recraft_film::{Attributes, Request, draw, path_address};
use recraft_scenario::library::Entry;
use recraft_scenario::model::{EditionSource, Scenario};
use recraft_scenario::{play_in_its_edition, with_edition};

use crate::files::{complain, load_whole, print};
use crate::output::{FileKind, save_in};
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The scenario; - is the standard input
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// The size of the figure (default: medium)
    #[arg(long, value_parser = ["small", "medium", "large"])]
    size: Option<String>,
    /// Begin at this caption, counted from 1
    #[arg(long, value_name = "N")]
    step: Option<String>,
    /// Show the nodes in rings, or the logs as rows (default: as the scenario says)
    #[arg(long, value_parser = ["ring", "logs"])]
    layout: Option<String>,
    /// The colours (default: those of your page)
    #[arg(long, value_parser = ["light", "dark", "system"])]
    theme: Option<String>,
    /// The name of the figure for screen readers (default: the title of the scenario)
    #[arg(long, value_name = "TEXT")]
    title: Option<String>,
    /// Write the two files of the film into this folder
    #[arg(long, value_name = "FOLDER", default_value = "films")]
    folder: PathBuf,
    /// The URL of that folder, as your page refers to it (default: the same as the folder)
    #[arg(long, value_name = "URL")]
    address: Option<String>,
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let library = recraft_film::english_library();
    let mut attributes = Attributes::new();
    if let Some(name) = name_in(&library, &options.file) {
        attributes.insert("scenario".into(), name.into());
    } else {
        match load_whole(&options.file) {
            Ok(scenario) => attributes.insert("code".into(), code_of(scenario)),
            Err(bad) => return Ok(complain(&options.file, &bad)),
        };
    }
    let Options { size, step, layout, theme, title, folder, .. } = options;
    for (name, value) in
        [("size", size), ("step", step), ("layout", layout), ("theme", theme), ("title", title)]
    {
        if let Some(value) = value {
            attributes.insert(name.into(), value.clone());
        }
    }
    if folder.is_absolute() && options.address.is_none() {
        return Err(format!(
            "a page cannot know the path {}. Add its URL, such as --address /films/",
            folder.display()
        ));
    }
    let address = options.address.clone().unwrap_or_else(|| path_address(&folder.to_string_lossy()));
    let figure =
        draw(&Request { attributes, address: format!("{}/", address.trim_end_matches('/')) }, &library);
    for warning in &figure.warnings {
        let line = if warning.line == 0 { String::new() } else { format!(":{}", warning.line) };
        eprintln!("{}{line}: {}", options.file.display(), warning.text);
    }
    if !figure.warnings.is_empty() {
        return Ok(Verdict::Failed);
    }
    if let Some(note) = &figure.note {
        eprintln!("recraft: {note}. It loads the simulator at once");
    }
    for (name, content) in &figure.files {
        save_in(folder, name, FileKind::Svg, content)?;
    }
    print(&format!("{}\n", figure.html));
    Ok(Verdict::Held)
}

/// The text for the element. Only a line in it can carry the edition of a link.
fn code_of(scenario: Scenario) -> String {
    if scenario.edition_source == EditionSource::Recorded {
        return with_edition(&scenario.text, play_in_its_edition(&scenario).run.setup.edition);
    }
    scenario.text
}

/// The name of a scenario of the library, unless there is a file with this name.
fn name_in<'a>(library: &'a [Entry], file: &Path) -> Option<&'a str> {
    if file.is_file() {
        return None;
    }
    library.iter().map(Entry::name).find(|name| file == Path::new(name))
}
