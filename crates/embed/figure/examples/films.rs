//! Draws the films of the lab's own page. `cargo xtask build` runs `cargo run --example films -- FOLDER ESSAY` for the built page
//! in this folder, and takes the essay with its figures from the standard output.
//!
//! - `films/first-wide.LANGUAGE.THEME.svg` and `films/first-tall…` move on the first screen while the program loads.
//! - `films/STORY.LANGUAGE.WINDOW.svg` has the first captions of chapter 1, or of another story for a first visit.
//! - The films of the essay are in the folder with its name.

use std::error::Error;
use std::fs;
use std::path::Path;

use recraft_figure::{Films, element_with_film, with_figures};
use recraft_film::first_screen;
use recraft_film::page::{self, FIRST_CHAPTER, PageFilm};
use recraft_scenario::library::{Entry, Shelf};
use recraft_scene::first_screen::STAGES;
use recraft_scene::palette::Theme;
use serde_json::{Map, Value};

type Outcome<T = ()> = Result<T, Box<dyn Error>>;

fn main() -> Outcome {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [page, essay] = &arguments[..] else {
        return Err("name the folder of the page, and the essay".into());
    };
    let page = Path::new(page);
    print!("{}", essay_with_films(Path::new(essay), page)?);
    let films = page.join("films");
    fs::create_dir_all(&films)?;
    let languages: Map<String, Value> =
        serde_json::from_slice(&fs::read(page.join("words/languages.json"))?)?;
    for (language, entry) in languages {
        let file = fs::read_to_string(page.join(entry["file"].as_str().ok_or("a language has no file")?))?;
        let (table, library) = file.split_once('\u{1d}').ok_or("a language has no scenarios")?;
        recraft_i18n::load(table.to_owned()).map_err(|bad| format!("{bad:?}"))?;
        add_first_screen(&language, &films)?;
        add_stories(&Entry::read(library), &language, &films)?;
    }
    Ok(())
}

fn essay_with_films(essay: &Path, page: &Path) -> Outcome<String> {
    let name = essay.file_stem().unwrap_or_default().to_string_lossy();
    let mut films = Films::new();
    let text = with_figures(&fs::read_to_string(essay)?, |_, told| {
        element_with_film(told, &format!("{name}/"), &mut films)
    })
    .map_err(|errors| errors.join("\n"))?;
    fs::create_dir_all(page.join(&*name))?;
    for (file, content) in films {
        fs::write(page.join(&*name).join(file), content)?;
    }
    Ok(text)
}

fn add_first_screen(language: &str, folder: &Path) -> Outcome {
    for (name, size) in STAGES {
        let animation = first_screen::animation(size);
        for (theme, word) in [(Theme::Light, "light"), (Theme::Dark, "dark")] {
            fs::write(
                folder.join(format!("{name}.{language}.{word}.svg")),
                first_screen::svg(&animation, size, theme),
            )?;
        }
    }
    Ok(())
}

/// Films of all scenarios in all languages would double the size of the built page.
fn add_stories(library: &[Entry], language: &str, folder: &Path) -> Outcome {
    for story in library {
        let name = story.name();
        if name != FIRST_CHAPTER && story.shelf() != Some(Shelf::Start) {
            continue;
        }
        for PageFilm { window, content } in page::draw(story, library) {
            fs::write(folder.join(format!("{name}.{language}.{window}.svg")), content)?;
        }
    }
    Ok(())
}
