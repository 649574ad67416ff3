//! `cargo xtask words`: updates the message files in `words/`, and creates the tables for the page. See
//! `words/README.md`.

pub mod check;
pub mod gather;
mod plural;
pub mod po;
mod pseudo;
pub mod scenarios;
pub mod tables;

use std::fs;
use std::path::{Path, PathBuf};

use recraft_words::table::Rule;

use crate::failure::{Failure, OrFail, Outcome};
use crate::progress::HINT;
use crate::project;

use self::po::{Catalogue, Message};
use self::scenarios::Translations;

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

/// Writes the template again, and updates the message files.
pub fn words() -> Outcome {
    let template = template()?;
    write(&template_place(), &template)?;
    for place in translations()? {
        let old = read(&place)?;
        let messages: Vec<Message> = template.messages.iter().map(|message| renewed(message, &old)).collect();
        let missing = messages.iter().filter(|message| !message.is_translated()).count();
        let gone: Vec<_> =
            old.messages.iter().filter(|message| template.get(message.name()).is_none()).collect();
        println!(
            "{}: {} messages, {missing} to translate, {} no longer said",
            project::shown(&place),
            messages.len(),
            gone.len()
        );
        gone.iter().for_each(|message| println!("  gone: “{}”", message.id));
        write(&place, &Catalogue { messages, ..old })?;
    }
    Ok(())
}

/// The message from the template, with its old translation if there is one.
fn renewed(message: &Message, old: &Catalogue) -> Message {
    let known = old.get(message.name()).filter(|known| known.plural == message.plural);
    let mut renewed = message.clone();
    if message.plural.is_some()
        && let Some(rule) = check::rule(old)
    {
        renewed.translations = vec![String::new(); rule.forms()];
    }
    if let Some(known) = known {
        renewed.translations.clone_from(&known.translations);
        renewed.flags.extend(known.flags.iter().filter(|flag| *flag == "fuzzy").cloned());
    }
    renewed
}

/// Checks the message files. Missing translations are only listed, because the page shows these texts in
/// English. Only wrong translations are failures.
pub fn test() -> Outcome {
    let template = template()?;
    let mut wrong = check::messages(&english(&template).messages);
    let mut missing = Vec::new();
    if read(&template_place())? != template {
        missing.push("words/messages.pot is older than the sources: run `cargo xtask words`".to_owned());
    }
    let texts = scenarios::texts()?;
    for place in translations()? {
        let found = check::translation(&read(&place)?, &template);
        let language = place.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let translated = scenarios_in(&language)?;
        let data = check::scenarios(&texts, &translated);
        let named = |what: String| format!("{}: {what}", project::shown(&place));
        wrong.extend(found.wrong.into_iter().chain(check::wrong_references(&translated)).map(named));
        missing.extend(found.missing.into_iter().chain(data).map(named));
    }
    for to_do in missing {
        println!("{HINT}{to_do}");
    }
    if wrong.is_empty() {
        return Ok(());
    }
    let count = wrong.len();
    Err(Failure::new(format!("{count} things are wrong with the messages:\n  {}", wrong.join("\n  ")))
        .advice("see words/README.md"))
}

/// Adds the tables of all languages to the page in this folder.
pub fn add(folder: &Path) -> Outcome {
    tables::add(folder, &languages()?)
}

/// Adds two artificial languages for tests to a copy of the page. The page itself does not have them.
pub fn add_for_tests(folder: &Path) -> Outcome {
    let mut languages = languages()?;
    let pseudo = pseudo::languages(&languages[0], &scenarios::texts()?);
    languages.extend(pseudo);
    tables::add(folder, &languages)
}

/// All languages, starting with English. Messages without a translation stay in English.
pub fn languages() -> Outcome<Vec<Language>> {
    languages_with(&template()?)
}

/// Loads the table of a language for this thread, so that a test sees what its readers see. Returns all scenarios in this
/// language, as the page loads them.
pub fn speak(name: &str) -> Outcome<String> {
    let languages = languages_with(&read(&template_place())?)?;
    let Some(language) = languages.iter().find(|language| language.name == name) else {
        return Err(Failure::new(format!("there is no file words/{name}.po")));
    };
    recraft_words::load(tables::table(language)?)
        .map_err(|bad| Failure::new(format!("the table cannot be read: {bad:?}")))?;
    scenarios::file(&[&scenarios::LIBRARY[..], &scenarios::COURSE].concat(), &language.scenarios)
}

fn languages_with(template: &Catalogue) -> Outcome<Vec<Language>> {
    let english = english(template);
    let mut languages = vec![english.clone()];
    for place in translations()? {
        let name = place.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let file = read(&place)?;
        let rule = check::rule(&file).unwrap_or(Rule::NotOne);
        let said =
            |english: &Message| match file.get(english.name()).filter(|message| message.is_translated()) {
                Some(known) => Message { translations: known.translations.clone(), ..english.clone() },
                None => {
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

fn english(template: &Catalogue) -> Language {
    Language {
        name: "en".to_owned(),
        own_name: "English".to_owned(),
        rule: Rule::NotOne,
        decimal_mark: '.',
        messages: tables::english(template),
        scenarios: Translations::new(),
    }
}

/// The translated texts of lessons and scenarios: all message files in the folder of the language. Missing
/// texts are shown in English, and the check lists them.
fn scenarios_in(language: &str) -> Outcome<Translations> {
    let place = folder().join(language);
    if !place.is_dir() {
        return Ok(Translations::new());
    }
    let mut translations = Translations::new();
    let files = project::files(&place)?;
    for file in files.iter().filter(|file| file.extension().is_some_and(|extension| extension == "po")) {
        for mut message in read(file)?.messages.into_iter().filter(Message::is_translated) {
            if message.translations[0].contains('\n') {
                let what = format!("“{}” has a line break in its translation", message.id);
                return Err(Failure::new(what).at(project::shown(file)));
            }
            translations.insert(message.id, message.translations.swap_remove(0));
        }
    }
    Ok(translations)
}

/// The template with all texts in the sources.
fn template() -> Outcome<Catalogue> {
    Ok(Catalogue {
        about: vec!["What ReCraft Lab says, gathered from the sources by `cargo xtask words`.".to_owned()],
        header: vec!["Content-Type: text/plain; charset=UTF-8".to_owned()],
        messages: gather::gather()?.into_iter().map(with_empty_forms).collect(),
    })
}

fn with_empty_forms(message: Message) -> Message {
    let forms = if message.plural.is_some() { 2 } else { 1 };
    Message { translations: vec![String::new(); forms], ..message }
}

fn folder() -> PathBuf {
    project::root().join("words")
}

fn template_place() -> PathBuf {
    folder().join("messages.pot")
}

/// The message files of the page, one for each language.
fn translations() -> Outcome<Vec<PathBuf>> {
    let mut files: Vec<PathBuf> = fs::read_dir(folder())
        .or_fail("the folder words/ cannot be read")?
        .flatten()
        .map(|entry| entry.path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "po"))
        .collect();
    files.sort();
    Ok(files)
}

fn read(place: &Path) -> Outcome<Catalogue> {
    let text = fs::read_to_string(place).or_fail("a message file cannot be read");
    Catalogue::read(&text.map_err(|failure| failure.at(project::shown(place)))?, &project::shown(place))
}

fn write(place: &Path, catalogue: &Catalogue) -> Outcome {
    fs::create_dir_all(folder()).or_fail("the folder words/ cannot be made")?;
    fs::write(place, catalogue.write()).or_fail("a message file cannot be written")
}
