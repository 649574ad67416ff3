//! Reads the translations in `locales/`, and makes the tables that [`recraft_i18n`] loads. See `locales/README.md`.
//!
//! The build of the page uses this crate, and so do tests that need another language. It is separate from `xtask`, so that
//! these tests do not have to compile the build tools. It only works inside the repository.

mod error;
mod files;
mod plural;
pub mod po;
pub mod scenarios;
pub mod table;

use recraft_i18n::table::Rule;

pub use error::Error;
use po::{Catalogue, Message};
use scenarios::Translations;

/// The path of the template, which has all messages in English.
pub const TEMPLATE: &str = "locales/messages.pot";

/// A language of the page.
#[derive(Clone, Debug)]
pub struct Language {
    /// The browser's code for the language.
    pub name: String,
    /// The name of the language in the language itself.
    pub own_name: String,
    pub rule: Rule,
    pub decimal_mark: char,
    /// The translated messages of the page.
    pub messages: Vec<Message>,
    /// The translated texts of scenarios, lessons and tasks.
    pub scenarios: Translations,
}

/// Loads the table of a language for this thread, so that a test sees what its readers see. Returns all scenarios in this
/// language, as the page loads them.
pub fn speak(name: &str) -> Result<String, Error> {
    let languages = languages(&Catalogue::open(TEMPLATE)?)?;
    let Some(language) = languages.iter().find(|language| language.name == name) else {
        return Err(Error::new("there is no such file", message_file(name)));
    };
    recraft_i18n::load(table::table(language)?)
        .map_err(|bad| Error::new(format!("the table cannot be read: {bad:?}"), message_file(name)))?;
    scenarios::file(&[&scenarios::LIBRARY[..], &scenarios::COURSE].concat(), &language.scenarios)
}

/// All languages, starting with English. Messages without a translation stay in English.
pub fn languages(template: &Catalogue) -> Result<Vec<Language>, Error> {
    let english = english(template);
    let mut languages = vec![english.clone()];
    for name in translated_languages()? {
        let file = Catalogue::open(&message_file(&name))?;
        let rule = file.plural_rule().unwrap_or(Rule::NotOne);
        let by_name = file.by_name();
        let said = |english: &Message| match by_name.get(&english.name()) {
            Some(known) if known.is_translated() => {
                Message { translations: known.translations.clone(), ..english.clone() }
            }
            _ => {
                // The language may have more plural forms than English, so the last form is repeated.
                let mut other = english.clone();
                if english.plural.is_some()
                    && let Some(last) = english.translations.last().cloned()
                {
                    other.translations.resize(rule.forms(), last);
                }
                other
            }
        };
        languages.push(Language {
            own_name: file.field("X-Language-Name").unwrap_or(&name).to_owned(),
            rule,
            decimal_mark: file.field("X-Decimal-Mark").and_then(|mark| mark.chars().next()).unwrap_or('.'),
            messages: english.messages.iter().map(said).collect(),
            scenarios: scenarios_in(&name)?,
            name,
        });
    }
    Ok(languages)
}

pub fn english(template: &Catalogue) -> Language {
    Language {
        name: "en".to_owned(),
        own_name: "English".to_owned(),
        rule: Rule::NotOne,
        decimal_mark: '.',
        messages: table::english(template),
        scenarios: Translations::new(),
    }
}

/// The translated texts of lessons and scenarios: all message files in the folder of the language. Missing
/// texts are shown in English, and the check lists them.
pub fn scenarios_in(language: &str) -> Result<Translations, Error> {
    let folder = format!("locales/{language}");
    if !files::absolute(&folder).is_dir() {
        return Ok(Translations::new());
    }
    let mut translations = Translations::new();
    for file in files::list(&folder)?.iter().filter(|file| file.ends_with(".po")) {
        for mut message in Catalogue::open(file)?.messages.into_iter().filter(Message::is_translated) {
            if message.translations[0].contains('\n') {
                let what = format!("“{}” has a line break in its translation", message.id);
                return Err(Error::new(what, file));
            }
            translations.insert(message.id, message.translations.swap_remove(0));
        }
    }
    Ok(translations)
}

/// The codes of all languages that have a message file.
pub fn translated_languages() -> Result<Vec<String>, Error> {
    let paths = files::list("locales")?;
    let codes = paths.iter().filter_map(|path| path.strip_prefix("locales/")?.strip_suffix(".po"));
    Ok(codes.map(str::to_owned).collect())
}

/// The path of the message file of a language.
pub fn message_file(language: &str) -> String {
    format!("locales/{language}.po")
}
