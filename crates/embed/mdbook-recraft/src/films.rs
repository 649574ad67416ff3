//! Where the films of a book go. A preprocessor cannot add files to the built book. But mdBook copies all files of the sources, so
//! the films get a folder there.

use std::fs;
use std::io;
use std::path::Path;

use recraft_figure::Films;

pub(crate) const FOLDER: &str = "recraft-films";

/// Whether a book in this language gets films. They are in English, so a book in another language of the lab gets none.
pub(crate) fn are_for(language: &str) -> bool {
    let general = language.split(['-', '_']).next().unwrap_or_default().to_lowercase();
    env!("RECRAFT_TRANSLATIONS").split(' ').all(|translated| translated != general)
}

/// Makes the folder in these sources contain these films, and no other film. It writes only what has changed, because
/// `mdbook serve` builds the book again after each change.
pub(crate) fn keep(films: &Films, sources: &Path) -> io::Result<()> {
    let folder = sources.join(FOLDER);
    if films.is_empty() && !folder.is_dir() {
        return Ok(());
    }
    fs::create_dir_all(&folder)?;
    for (name, content) in films {
        if !fs::read_to_string(folder.join(name)).is_ok_and(|old| old == *content) {
            fs::write(folder.join(name), content)?;
        }
    }
    for file in fs::read_dir(&folder)? {
        let name = file?.file_name().to_string_lossy().into_owned();
        if is_name_of_film(&name) && !films.contains_key(&name) {
            fs::remove_file(folder.join(name))?;
        }
    }
    Ok(())
}

/// A file with another name is the author's.
fn is_name_of_film(name: &str) -> bool {
    let Some((hash, ending)) = name.split_once('.') else { return false };
    hash.len() == 16
        && hash.bytes().all(|digit| digit.is_ascii_hexdigit())
        && ["svg", "narrow.svg"].contains(&ending)
}
