//! Creates the tables that the page loads: see `recraft_words::table`.

use std::fs;
use std::path::Path;

use recraft_words::table::{BETWEEN_FORMS, CONTEXT_ENDS, written};
use serde_json::{Map, Value, json};

use crate::digest;
use crate::failure::{Failure, OrFail, Outcome};

use super::po::{Catalogue, Message};
use super::scenarios::{COURSE, LIBRARY, file};
use super::{Language, check};

/// The folder of the tables in the built page.
const FOLDER: &str = "words";
/// The list of languages with the names of their tables.
const LIST: &str = "languages.json";

/// Ends the table in its file. The scenarios of the library follow.
const ENDS: char = '\u{1d}';

/// Adds the tables to the page in this folder, and the list of them, which `assets/words.js` reads.
pub fn add(folder: &Path, languages: &[Language]) -> Outcome {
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

pub fn table(language: &Language) -> Outcome<String> {
    let Language { name, rule, decimal_mark, messages, .. } = language;
    let (end, lines) =
        if name == "en" { (" plain", plain(messages)) } else { ("", lines_with_keys(messages)?) };
    let direction = direction(name);
    let rule = rule.name();
    Ok(format!("recraft-words 1 {name} {direction} {rule} {decimal_mark}{end}\n{lines}"))
}

fn lines_with_keys(messages: &[Message]) -> Outcome<String> {
    let lines = messages.iter().map(|message| Ok((check::key(message), line(message)?)));
    let mut lines = lines.collect::<Outcome<Vec<_>>>()?;
    lines.sort();
    Ok(written(&lines))
}

/// The lines of English. The texts in the program are English, so they need no keys.
fn plain(messages: &[Message]) -> String {
    let mut out = String::new();
    for message in messages {
        if let Some(context) = &message.context {
            out.push_str(&format!("{context}{CONTEXT_ENDS}"));
        }
        out.push_str(&message.translations.join(&BETWEEN_FORMS.to_string()));
        out.push('\n');
    }
    out
}

/// A line of the table. Its arguments have numbers instead of names.
fn line(message: &Message) -> Outcome<String> {
    if message.flags.is_empty() {
        return Ok(message.translations[0].clone());
    }
    let english = message.plural.as_ref().unwrap_or(&message.id);
    let bad = || Failure::new("braces are not as they should be").at(message.id.clone());
    let mut names: Vec<String> = if message.plural.is_some() { vec!["count".to_owned()] } else { Vec::new() };
    with_arguments(english, |name| {
        if !names.iter().any(|known| known == name) {
            names.push(name.to_owned());
        }
        String::new()
    })
    .ok_or_else(bad)?;
    let forms = message.translations.iter().map(|text| {
        with_arguments(text, |name| {
            let place = names.iter().position(|known| known == name);
            place.map_or_else(|| name.to_owned(), |place| format!("{{{place}}}"))
        })
        .ok_or_else(bad)
    });
    Ok(forms.collect::<Outcome<Vec<_>>>()?.join(&BETWEEN_FORMS.to_string()))
}

/// The texts that the scripts need before the program starts.
fn said_by_scripts(messages: &[Message]) -> Map<String, Value> {
    let by_scripts = messages.iter().filter(|message| {
        message.translations.first() != Some(&message.id)
            && message.places.iter().any(|place| place.ends_with(".js"))
    });
    by_scripts.map(|message| (message.id.clone(), json!(message.translations[0]))).collect()
}

/// Replaces the arguments in a text. Doubled braces stay. `None` if the braces are not valid.
pub fn with_arguments(text: &str, mut other: impl FnMut(&str) -> String) -> Option<String> {
    let mut out = String::new();
    let mut rest = text;
    while let Some(at) = rest.find(['{', '}']) {
        let (before, from) = rest.split_at(at);
        out.push_str(before);
        if from.starts_with("{{") || from.starts_with("}}") {
            out.push_str(&from[..2]);
            rest = &from[2..];
        } else {
            let (name, after) = from.strip_prefix('{')?.split_once('}')?;
            if name.is_empty() || name.contains(|letter: char| !letter.is_alphanumeric() && letter != '_') {
                return None;
            }
            out.push_str(&other(name));
            rest = after;
        }
    }
    out.push_str(rest);
    Some(out)
}

fn direction(language: &str) -> &'static str {
    if ["ar", "fa", "he", "ur"].contains(&language.split('-').next().unwrap_or_default()) {
        "rtl"
    } else {
        "ltr"
    }
}

/// The English messages, in the same form as a translation.
pub fn english(template: &Catalogue) -> Vec<Message> {
    let said = |message: &Message| {
        let translations = std::iter::once(message.id.clone()).chain(message.plural.clone()).collect();
        Message { translations, ..message.clone() }
    };
    template.messages.iter().map(said).collect()
}

#[cfg(test)]
mod tests {
    use recraft_words::table::Rule;
    use recraft_words::{language, load, t, tn};

    use super::*;
    use crate::words::gather::BRACES;

    fn language_of(messages: Vec<Message>) -> Language {
        Language {
            name: "es".to_owned(),
            own_name: "Español".to_owned(),
            rule: Rule::NotOne,
            decimal_mark: ',',
            messages,
            scenarios: Default::default(),
        }
    }

    fn message(id: &str, plural: Option<&str>, translations: &[&str]) -> Message {
        let flags = if id.contains('{') { vec![BRACES.to_owned()] } else { Vec::new() };
        let translations = translations.iter().map(|text| (*text).to_owned()).collect();
        Message {
            id: id.to_owned(),
            plural: plural.map(str::to_owned),
            flags,
            translations,
            ..Message::default()
        }
    }

    #[test]
    fn the_program_can_read_a_generated_table() {
        let language_es = language_of(vec![
            message("{node} has {{{set}}}", None, &["{{{set}}}: {node}"]),
            message(
                "{count} vote of {node}",
                Some("{count} votes of {node}"),
                &["{node}: {count} voto", "{node}: {count} votos"],
            ),
            message("Split", None, &["Dividir"]),
        ]);
        load(table(&language_es).unwrap()).unwrap();
        assert_eq!((t!("Split"), language()), ("Dividir", "es"));
        assert_eq!(t!("{node} has {{{set}}}", node = "n1", set = "n2"), "{n2}: n1");
        assert_eq!(tn!(2, "{count} vote of {node}", "{count} votes of {node}", node = "n1"), "n1: 2 votos");
    }

    #[test]
    fn the_english_table_works_without_keys() {
        let mut message_with_context = message("Split", None, &["Split"]);
        message_with_context.context = Some("button".to_owned());
        let english = Language {
            name: "en".to_owned(),
            messages: vec![
                message("{node} has {{{set}}}", None, &["{node} has {{{set}}}"]),
                message_with_context,
                message(
                    "{count} vote of {node}",
                    Some("{count} votes of {node}"),
                    &["{count} vote of {node}", "{count} votes of {node}"],
                ),
            ],
            ..language_of(Vec::new())
        };
        load(table(&english).unwrap()).unwrap();
        assert_eq!((t!(in "button": "Split"), language()), ("Split", "en"));
        assert_eq!(t!("{node} has {{{set}}}", node = "n1", set = "n2"), "n1 has {n2}");
        assert_eq!(tn!(2, "{count} vote of {node}", "{count} votes of {node}", node = "n1"), "2 votes of n1");
        assert!(recraft_words::source().is_some_and(|source| !source.contains("has {0}")));
    }

    #[test]
    fn arguments_are_replaced_and_invalid_braces_are_refused() {
        assert_eq!(with_arguments("{a} {{b}} {c}", str::to_uppercase).as_deref(), Some("A {{b}} C"));
        for bad in ["{a", "a}", "{}", "{a b}", "{{a}"] {
            assert_eq!(with_arguments(bad, str::to_owned), None, "{bad}");
        }
    }
}
