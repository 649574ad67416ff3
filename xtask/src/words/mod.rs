//! `cargo xtask words`: updates the message files in `locales/`, and creates the tables for the page. See
//! `locales/README.md`.

pub mod check;
pub mod gather;
mod pseudo;
mod tables;

use std::fs;
use std::path::Path;

use recraft_translations::po::{Catalogue, Message};
use recraft_translations::{
    TEMPLATE, english, languages, message_file, scenarios, scenarios_in, translated_languages,
};

use crate::failure::{Failure, OrFail, Outcome};
use crate::progress::HINT;
use crate::project;

/// Writes the template again, and updates the message files.
pub fn words() -> Outcome {
    let template = template()?;
    write(TEMPLATE, &template)?;
    let used = template.by_name();
    for language in translated_languages()? {
        let path = message_file(&language);
        let old = Catalogue::open(&path)?;
        let messages = renewed(&template, &old);
        let missing = messages.iter().filter(|message| !message.is_translated()).count();
        let gone: Vec<_> =
            old.messages.iter().filter(|message| !used.contains_key(&message.name())).collect();
        println!(
            "{path}: {} messages, {missing} to translate, {} no longer said",
            messages.len(),
            gone.len()
        );
        gone.iter().for_each(|message| println!("  gone: “{}”", message.id));
        write(&path, &Catalogue { messages, ..old })?;
    }
    Ok(())
}

/// The messages of the template, each with its old translation if there is one.
fn renewed(template: &Catalogue, old: &Catalogue) -> Vec<Message> {
    let old_messages = old.by_name();
    let mut messages = template.messages.clone();
    for message in &mut messages {
        if message.plural.is_some()
            && let Some(rule) = old.plural_rule()
        {
            message.translations = vec![String::new(); rule.forms()];
        }
        if let Some(known) = old_messages.get(&message.name())
            && known.plural == message.plural
        {
            let known = (*known).clone();
            message.translations = known.translations;
            message.flags.extend(known.flags.into_iter().filter(|flag| flag == "fuzzy"));
        }
    }
    messages
}

/// Checks the message files. Missing translations are only listed, because the page shows these texts in
/// English. Only wrong translations are failures.
pub fn test() -> Outcome {
    let template = template()?;
    let mut wrong = check::messages(&english(&template).messages);
    let mut missing = Vec::new();
    if Catalogue::open(TEMPLATE)? != template {
        missing.push("locales/messages.pot is older than the sources: run `cargo xtask words`".to_owned());
    }
    let texts = scenarios::texts()?;
    for language in translated_languages()? {
        let path = message_file(&language);
        let found = check::translation(&Catalogue::open(&path)?, &template);
        let translated = scenarios_in(&language)?;
        let data = check::scenarios(&texts, &translated);
        let named = |what: String| format!("{path}: {what}");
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
        .advice("see locales/README.md"))
}

/// Adds the tables of all languages to the page in this folder.
pub fn add(folder: &Path) -> Outcome {
    tables::add(folder, &languages(&template()?)?)
}

/// Adds two artificial languages for tests to a copy of the page. The page itself does not have them.
pub fn add_for_tests(folder: &Path) -> Outcome {
    let mut languages = languages(&template()?)?;
    let pseudo = pseudo::languages(&languages[0], &scenarios::texts()?);
    languages.extend(pseudo);
    tables::add(folder, &languages)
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

fn write(path: &str, catalogue: &Catalogue) -> Outcome {
    fs::write(project::root().join(path), catalogue.write()).or_fail("a message file cannot be written")
}
