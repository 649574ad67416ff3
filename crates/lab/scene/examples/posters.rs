//! Draws the first moment of every preset and of every scenario of the library, in light and dark colours. An
//! embedded lab shows this picture until it is loaded.
//!
//! `cargo run -p recraft-scene --example posters -- FOLDER` writes `NAME.light.svg` and `NAME.dark.svg`;
//! `cargo xtask build` runs this.

use std::error::Error;
use std::fs;
use std::path::Path;

use recraft_scenario::library::{Entry, library};
use recraft_scene::compose::{still, still_at};
use recraft_scene::first_screen;
use recraft_scene::palette::Theme;
use recraft_scene::svg::svg;
use recraft_scene::view::View;
use recraft_sim::presets::Preset;
use recraft_sim::run::Run;

/// About the size of an embedded lab's stage.
const SIZE: (f32, f32) = (760.0, 360.0);

fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args().nth(1).ok_or("say into which folder")?;
    let library = library(Entry::all());
    let presets = Preset::ALL.into_iter().map(|preset| (preset.name().to_string(), preset.run(1)));
    let scenarios = library.iter().map(|entry| (entry.name().to_owned(), entry.run().clone()));
    let runs: Vec<(String, Run)> = presets.chain(scenarios).collect();
    for (theme, word) in [(Theme::Light, "light"), (Theme::Dark, "dark")] {
        let file = |name: &str| Path::new(&folder).join(format!("{name}.{word}.svg"));
        let view = |(width, height)| View { theme, ..View::sized(width, height) };
        for (name, run) in &runs {
            fs::write(file(name), svg(&still(&run.play(0), &view(SIZE))))?;
        }
        for (name, size) in first_screen::STAGES {
            fs::write(file(name), first_picture(&view(size)))?;
        }
    }
    Ok(())
}

fn first_picture(view: &View) -> String {
    svg(&still_at(&Preset::Five.run(1).play(0), &first_screen::view(view), &first_screen::cue()))
}
