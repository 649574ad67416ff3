//! Draws every step of lessons, stories and practice questions as the page does, to check them against their captions.
//!
//! `cargo run -p recraft-scene --example steps -- FOLDER [NAME…]` writes `NAME.STEP.wide.svg`, `NAME.STEP.phone.svg`,
//! `NAME.STEP.short.svg`, and the caption as `NAME.STEP.txt`.
//! With `--lang=zh` or `--dark` among the names, they are in that language or in the dark theme.

use std::collections::BTreeSet;
use std::error::Error;
use std::fs;
use std::path::Path;

use recraft_scenario::library::{Entry, course, library, templates};
use recraft_scene::palette::Theme;
use recraft_scene::svg::svg;

#[path = "../tests/scene/steps.rs"]
mod steps;

fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args().nth(1).ok_or("say into which folder")?;
    let (options, names): (Vec<String>, Vec<String>) =
        std::env::args().skip(2).partition(|it| it.starts_with("--"));
    let mut theme = Theme::Light;
    let mut all: Box<dyn Iterator<Item = steps::Step>> = Box::new(steps::all());
    for option in options {
        if option == "--dark" {
            theme = Theme::Dark;
        } else if let Some(language) = option.strip_prefix("--lang=") {
            let scenarios = recraft_translations::speak(language)?;
            let mut told = course(Entry::read(&scenarios));
            told.extend(library(Entry::read(&scenarios)));
            all = Box::new(steps::of(told, templates(Entry::read(&scenarios))));
        } else {
            return Err(format!("{option} is not an option. Use --lang=CODE or --dark").into());
        }
    }
    let mut written = BTreeSet::new();
    for mut step in all.filter(|step| names.is_empty() || names.iter().any(|name| step.name.contains(name))) {
        // Two folders can have scenarios of the same name.
        if !written.insert(step.name.clone()) {
            step.name.insert_str(0, "second-");
        }
        step.view.theme = theme;
        let file = |ending: &str| Path::new(&folder).join(format!("{}.{ending}", step.name));
        fs::write(file("txt"), &step.text)?;
        for (size, word) in
            steps::STAGES.into_iter().chain([steps::SHORT_STAGE]).zip(["wide.svg", "phone.svg", "short.svg"])
        {
            fs::write(file(word), svg(&step.picture(size)))?;
        }
    }
    Ok(())
}
