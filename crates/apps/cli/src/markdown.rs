//! `recraft markdown`: replaces the scenarios in Markdown files with figures.

use std::fs;
use std::path::{Path, PathBuf};

use clap::Args;
use recraft_figure::{Document, Settings, Style, lab_of};

use crate::embed::Lab;
use crate::files::save;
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

pub(crate) fn run(options: &Options) -> Verdict {
    let verdicts = options.files.iter().map(|path| Verdict::of(update(path, options)));
    verdicts.max().unwrap_or(Verdict::Held)
}

fn update(path: &Path, options: &Options) -> Result<Verdict, String> {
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
    let folder = path.parent().unwrap_or(Path::new("")).join(&options.pictures);
    let pictures = document.pictures.iter().map(|(name, svg)| (folder.join(name), svg));
    let files = pictures.chain([(path.to_owned(), &document.text)]);
    let changed: Vec<(PathBuf, &String)> =
        files.filter(|(path, content)| fs::read_to_string(path).ok().as_ref() != Some(content)).collect();
    if options.check {
        for (path, _) in &changed {
            eprintln!("{}: this is not up to date. Run `recraft markdown` without --check", path.display());
        }
        return Ok(if changed.is_empty() { Verdict::Held } else { Verdict::Failed });
    }
    for (path, content) in changed {
        let folder = path.parent().map_or(Ok(()), fs::create_dir_all);
        folder.map_err(|error| format!("{}: {error}", path.display()))?;
        save(&path, content)?;
        println!("{}", path.display());
    }
    Ok(Verdict::Held)
}
