//! `recraft markdown`: replaces the scenarios in Markdown files with figures.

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

/// The beginning of the comment with which a picture ends. It names the document, because two can share a folder for pictures.
const OWNER: &str = "<!-- Drawn for ";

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
    for line in &document.solutions {
        eprintln!(
            "{}:{line}: warning: this block has the solution of a task, which every reader of this file can see. Keep the solution in another file",
            path.display()
        );
    }
    let folder = path.parent().unwrap_or(Path::new("")).join(&options.pictures);
    // `owner_comment` can resolve the folder's path only if it exists.
    if !options.check && !document.pictures.is_empty() {
        fs::create_dir_all(&folder)
            .map_err(|error| format!("{} cannot be made: {error}", folder.display()))?;
    }
    let owner = owner_comment(path, &folder);
    let mut pictures = Vec::new();
    for (name, svg) in document.pictures {
        let file = folder.join(&name);
        if let Ok(old) = fs::read(&file) {
            // Git can change the line ends when it checks a picture out.
            let old = String::from_utf8_lossy(&old).replace("\r\n", "\n");
            let old = OldPicture::read(&old);
            let is_shown = text.contains(&format!("]({})", path_address(&format!("{prefix}{name}"))));
            if !old.can_be_replaced(&svg, &owner, is_shown) {
                return Err(format!(
                    "{}: {} is another picture, so it is not replaced. Give the scenario another title. If you have renamed or moved this document, or nothing needs that file, delete the file",
                    path.display(),
                    file.display()
                ));
            }
            if old.svg == svg {
                continue;
            }
        }
        pictures.push((name, format!("{svg}{owner}\n")));
    }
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

/// The file that already has the name of a picture.
struct OldPicture<'a> {
    svg: &'a str,
    /// The comment that names its document. Empty if it has none.
    owner: &'a str,
}

impl<'a> OldPicture<'a> {
    fn read(file: &'a str) -> Self {
        let (svg, owner) = file.split_at(file.rfind(OWNER).unwrap_or(file.len()));
        Self { svg, owner: owner.trim_end() }
    }

    /// Whether the document `owner` may replace this file with `svg`. `is_shown` says whether that document already shows the file.
    /// The user has not chosen its name, so a drawing of theirs or the picture of another document can have it, too.
    fn can_be_replaced(&self, svg: &str, owner: &str, is_shown: bool) -> bool {
        if self.owner.is_empty() {
            self.svg == svg || (is_shown && is_own_picture(self.svg))
        } else {
            self.owner == owner
        }
    }
}

/// The comment that names a document in its pictures.
/// The path begins below the folder that contains both, so it is the same in every copy of a project.
fn owner_comment(document: &Path, pictures: &Path) -> String {
    let real = |path: &Path| fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    let (document, pictures) = (real(document), real(pictures));
    let below =
        pictures.ancestors().find_map(|folder| document.strip_prefix(folder).ok()).unwrap_or(&document);
    // A comment cannot contain two hyphens in a row.
    format!("{OWNER}{} -->", path_address(&below.to_string_lossy()).replace("--", "%2D%2D"))
}
