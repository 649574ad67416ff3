//! `recraft markdown`: replaces the scenarios in Markdown files with figures.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use clap::Args;
use recraft_figure::{Document, Settings, Style, is_own_picture, lab_of, path_address};

use crate::embed::Lab;
use crate::output::{FileKind, save_in};
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The Markdown files. Each block of the language `recraft` becomes a picture, and stays in a comment
    #[arg(required = true, value_name = "FILE.md")]
    files: Vec<PathBuf>,
    /// Change nothing. Fail if a scenario goes wrong, or if a figure is not up to date
    #[arg(long)]
    check: bool,
    /// The folder for the pictures, next to each Markdown file
    #[arg(long, value_name = "FOLDER", default_value = "figures")]
    pictures: String,
    #[command(flatten)]
    lab: Lab,
}

/// The pictures of the documents so far, by their files.
type Drawn = BTreeMap<PathBuf, String>;

pub(crate) fn run(options: &Options) -> Verdict {
    let mut drawn = Drawn::new();
    let verdicts = options.files.iter().map(|path| Verdict::of(update(path, options, &mut drawn)));
    verdicts.max().unwrap_or(Verdict::Held)
}

fn update(path: &Path, options: &Options, drawn: &mut Drawn) -> Result<Verdict, String> {
    let text = fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))?;
    let name = path.file_stem().unwrap_or_default().to_string_lossy().to_lowercase().replace(' ', "-");
    let prefix = format!("{}/", options.pictures.trim_end_matches('/'));
    let settings = Settings {
        // If the figures already link to a lab, they keep this link.
        lab: options.lab.lab.as_deref().or_else(|| lab_of(&text)),
        folder: &prefix,
        name: &name,
        style: Style::default(),
    };
    let document = match Document::new(&text, settings) {
        Ok(document) => document,
        Err(errors) => {
            errors.iter().for_each(|error| eprintln!("{}:{error}", path.display()));
            return Ok(Verdict::Failed);
        }
    };
    for line in &document.solutions {
        eprintln!(
            "{}:{line}: warning: this block has the solution of a task, which every reader of this file can see. Keep the solution in another file",
            path.display()
        );
    }
    let folder = path.parent().unwrap_or(Path::new("")).join(&options.pictures);
    if !options.check && !document.pictures.is_empty() {
        fs::create_dir_all(&folder)
            .map_err(|error| format!("{} cannot be made: {error}", folder.display()))?;
    }
    // Documents in different folders can share the one for their pictures.
    let real_folder = fs::canonicalize(&folder).unwrap_or_else(|_| folder.clone());
    for (name, svg) in &document.pictures {
        let file = real_folder.join(name);
        // The user has not chosen this name, so a drawing of theirs or the picture of another document can have it, too.
        let is_shown = text.contains(&format!("]({})", path_address(&format!("{prefix}{name}"))));
        let can_replace = |old: &str| old == svg || (is_shown && is_own_picture(old));
        let is_taken = fs::read(&file).is_ok_and(|old| !can_replace(&String::from_utf8_lossy(&old)));
        let is_shared = drawn.entry(file).or_insert_with(|| svg.clone()) != svg;
        if is_taken || is_shared {
            return Err(format!(
                "{}: {} is another picture, so it is not replaced. Give the scenario another title, or delete that file if nothing needs it",
                path.display(),
                folder.join(name).display()
            ));
        }
    }
    let is_outdated = |file: &Path, content: &str| !fs::read_to_string(file).is_ok_and(|old| old == content);
    let mut pictures = document.pictures;
    pictures.retain(|(name, svg)| is_outdated(&folder.join(name), svg));
    let mut changed: Vec<PathBuf> = pictures.iter().map(|(name, _)| folder.join(name)).collect();
    if document.text != text {
        changed.push(path.to_owned());
    }
    if options.check {
        for path in &changed {
            eprintln!("{}: this is not up to date. Run `recraft markdown` without --check", path.display());
        }
        return Ok(if changed.is_empty() { Verdict::Held } else { Verdict::Failed });
    }
    for (name, svg) in &pictures {
        save_in(&folder, name, FileKind::Svg, svg)?;
    }
    if document.text != text {
        // This is the only command whose job is to change its input.
        fs::write(path, &document.text).map_err(|error| format!("{}: {error}", path.display()))?;
    }
    for path in changed {
        println!("{}", path.display());
    }
    Ok(Verdict::Held)
}
