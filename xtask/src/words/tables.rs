//! Writes the tables of texts into the built page.

use std::fs;
use std::path::Path;

use recraft_translations::Language;
use recraft_translations::po::Message;
use recraft_translations::scenarios::{COURSE, LIBRARY, file};
use recraft_translations::table::{direction, table};
use serde_json::{Map, Value, json};

use crate::digest;
use crate::failure::{OrFail, Outcome};

/// The folder of the tables in the built page.
const FOLDER: &str = "words";
/// The list of languages with the names of their tables.
const LIST: &str = "languages.json";

/// Ends the table in its file. The scenarios of the library follow.
const ENDS: char = '\u{1d}';

/// Adds the tables to the page in this folder, and the list of them, which `assets/words.js` reads.
pub(super) fn add(folder: &Path, languages: &[Language]) -> Outcome {
    let place = folder.join(FOLDER);
    // The tables of an earlier build have other names, so they must be deleted.
    let _ = fs::remove_dir_all(&place);
    fs::create_dir_all(&place).or_fail("the folder of the tables cannot be made")?;
    let mut list = Map::new();
    for language in languages {
        // The page needs both at its start, so they are one file.
        let first = format!("{}{ENDS}{}", table(language)?, file(&LIBRARY, &language.scenarios)?);
        let course = file(&COURSE, &language.scenarios)?;
        let mut entry = json!({
            "file": write(&place, &language.name, &first)?,
            "lessons": write(&place, &format!("{}-lessons", language.name), &course)?,
            "name": language.own_name,
            "dir": direction(&language.name),
        });
        let said = said_by_scripts(&language.messages);
        if !said.is_empty() {
            entry["say"] = Value::Object(said);
        }
        list.insert(language.name.clone(), entry);
    }
    fs::write(place.join(LIST), Value::Object(list).to_string())
        .or_fail("the list of languages cannot be written")
}

/// Writes a table, and returns its address. The file name contains a hash of the content.
fn write(place: &Path, name: &str, text: &str) -> Outcome<String> {
    let file = format!("{name}-{}.txt", digest::short(text));
    fs::write(place.join(&file), text).or_fail("a table cannot be written")?;
    Ok(format!("./{FOLDER}/{file}"))
}

/// The texts that the scripts need before the program starts.
fn said_by_scripts(messages: &[Message]) -> Map<String, Value> {
    let by_scripts = messages.iter().filter(|message| {
        message.translations.first() != Some(&message.id)
            && message.places.iter().any(|place| place.ends_with(".js"))
    });
    by_scripts.map(|message| (message.id.clone(), json!(message.translations[0]))).collect()
}
