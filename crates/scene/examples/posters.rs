//! Draws the first moment of every preset and of every scenario of the library, in light and dark colours. An
//! embedded lab shows this picture until it is loaded.
//!
//! `cargo run -p recraft-scene --example posters -- FOLDER` writes `NAME.light.svg` and `NAME.dark.svg`;
//! `cargo xtask build` runs this.

use std::error::Error;
use std::fs;
use std::path::Path;

use recraft_scene::compose::still;
use recraft_scene::palette::Theme;
use recraft_scene::svg::svg;
use recraft_scene::view::View;
use recraft_script::library::{Entry, library};
use recraft_sim::presets::Preset;
use recraft_sim::run::Run;

/// About the size of an embedded lab's stage.
const SIZE: (f32, f32) = (760.0, 360.0);
/// The stage of the first screen, on a computer and on a phone. `assets/boot.js` shows it while the program loads.
const FIRST: [(&str, (f32, f32)); 2] = [("first-wide", (1440.0, 579.0)), ("first-tall", (390.0, 511.0))];

fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args().nth(1).ok_or("say into which folder")?;
    let library = library(Entry::all());
    let presets = Preset::ALL.into_iter().map(|preset| (preset.name().to_string(), preset.run(1)));
    let scenarios = library.iter().map(|entry| (entry.name().to_owned(), entry.run().clone()));
    let first = FIRST.map(|(name, size)| (name.to_owned(), Preset::default().run(1), size));
    for (name, run, size) in presets.chain(scenarios).map(|(name, run)| (name, run, SIZE)).chain(first) {
        for (theme, word) in [(Theme::Light, "light"), (Theme::Dark, "dark")] {
            fs::write(Path::new(&folder).join(format!("{name}.{word}.svg")), poster(&run, theme, size))?;
        }
    }
    Ok(())
}

fn poster(run: &Run, theme: Theme, size: (f32, f32)) -> String {
    // On the first screen, the sentence above the stage says what is happening.
    let captions = size == SIZE;
    svg(&still(&run.play(0), &View { theme, captions, ..View::sized(size.0, size.1) }))
}
