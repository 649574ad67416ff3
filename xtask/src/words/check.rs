//! Checks the message files.

use std::collections::{BTreeMap, BTreeSet};

use recraft_i18n::table::Rule;
use recraft_i18n::wide::is_wide;
use recraft_translations::po::{Catalogue, Message};
use recraft_translations::scenarios::{Translations, references};
use recraft_translations::table::with_arguments;

/// The errors in the English messages: two messages with the same key, or a message that a table cannot
/// contain.
pub fn messages(messages: &[Message]) -> Vec<String> {
    let mut wrong = Vec::new();
    let mut keys: BTreeMap<u32, &Message> = BTreeMap::new();
    for message in messages {
        if let Some(other) = keys.insert(message.key(), message) {
            wrong.push(format!(
                "“{}” and “{}” have the same key: say one of them in other words",
                other.id, message.id
            ));
        }
        if message.id.is_empty() || message.id.contains(['\n', recraft_i18n::table::BETWEEN_FORMS]) {
            wrong.push(format!("“{}” is empty, or has a line break in it", message.id));
        }
    }
    wrong
}

/// The problems in a translation.
#[derive(Debug, Default)]
pub struct Findings {
    /// Errors that users would see.
    pub wrong: Vec<String>,
    /// Texts without a translation, which are shown in English, and translations that are no longer used.
    pub missing: Vec<String>,
}

/// Compares a translation with the template.
pub fn translation(file: &Catalogue, template: &Catalogue) -> Findings {
    let mut found = Findings::default();
    let Some(rule) = file.plural_rule() else {
        found
            .wrong
            .push("the header has no Plural-Forms that the lab knows: see locales/README.md".to_owned());
        return found;
    };
    let translations = file.by_name();
    for message in &template.messages {
        let id = &message.id;
        match translations.get(&message.name()) {
            None => found.missing.push(format!("“{id}” is new: run `cargo xtask words`")),
            Some(translated) if !translated.is_translated() => {
                found.missing.push(format!("“{id}” is not translated"));
            }
            Some(translated) if translated.flags.iter().any(|flag| flag == "fuzzy") => {
                found.missing.push(format!("“{id}” is marked as fuzzy: check it, and remove the mark"));
            }
            Some(translated) => found.wrong.extend(one(message, translated, rule)),
        }
    }
    let used = template.by_name();
    let unused = file.messages.iter().filter(|message| !used.contains_key(&message.name()));
    found
        .missing
        .extend(unused.map(|message| format!("“{}” is no longer used: run `cargo xtask words`", message.id)));
    found
}

/// The texts of lessons and scenarios that are not translated.
pub fn scenarios(texts: &BTreeSet<String>, translations: &Translations) -> Vec<String> {
    // Numbers and names are the same in all languages.
    let is_said = |text: &&String| text.contains(|letter: char| letter.is_alphabetic()) && !is_name(text);
    let missing = texts.iter().filter(is_said).filter(|text| !translations.contains_key(*text));
    let stale = translations.keys().filter(|text| !texts.contains(*text));
    let missing = missing.map(|text| format!("“{text}” of a lesson or scenario is not translated"));
    missing.chain(stale.map(|text| format!("“{text}” is in no lesson or scenario any more"))).collect()
}

/// The translations of lessons and scenarios that would light other things than the English text.
pub fn wrong_references(translations: &Translations) -> Vec<String> {
    let wrong = translations.iter().filter(|(english, other)| references(english) != references(other));
    wrong.map(|(english, _)| format!("“{english}” has other names or links in its translation")).collect()
}

/// Whether the text consists of names of nodes or clusters.
fn is_name(text: &str) -> bool {
    text.split([' ', ',']).filter(|word| !word.is_empty()).all(|word| {
        word.strip_prefix(['n', 'c', 'x'])
            .is_some_and(|rest| rest.chars().all(|letter| letter.is_ascii_digit()))
    })
}

fn one(message: &Message, translated: &Message, rule: Rule) -> Option<String> {
    let says = |what: &str| Some(format!("“{}” {what}", message.id));
    let forms = if message.plural.is_some() { rule.forms() } else { 1 };
    if translated.translations.len() != forms || translated.plural != message.plural {
        return says(&format!("needs {forms} forms"));
    }
    let english = message.plural.as_ref().unwrap_or(&message.id);
    let has_arguments = !message.flags.is_empty();
    let mut needed = arguments(english);
    let last = forms - 1;
    for (form, text) in translated.translations.iter().enumerate() {
        if text.contains(['\n', recraft_i18n::table::BETWEEN_FORMS]) {
            return says("has a line break in its translation");
        }
        if !has_arguments {
            continue;
        }
        let Some(found) = arguments(text) else {
            return says("has a brace in its translation that is not closed, or not doubled");
        };
        // Only the last form must contain the count. The others can use a word instead, for example “one
        // vote”.
        let Some(all) = &mut needed else { return says("has a brace that is not closed") };
        let lacks = all.difference(&found).any(|name| form == last || name != "count");
        if lacks || !found.is_subset(all) {
            return says(&format!("has other arguments in its translation: “{text}”"));
        }
    }
    (!has_same_spaces(&message.id, &translated.translations[0])).then(|| {
        format!(
            "“{}” begins or ends with a space, and its translation does not, or the other way round",
            message.id
        )
    })
}

/// Whether a translation keeps the spaces at both ends. Chinese needs no space beside a wide character.
fn has_same_spaces(english: &str, translation: &str) -> bool {
    let agree = |english: Option<char>, other: Option<char>| {
        other.is_some_and(is_wide) || (english == Some(' ')) == (other == Some(' '))
    };
    agree(english.chars().next(), translation.chars().next())
        && agree(english.chars().next_back(), translation.chars().next_back())
}

/// The names of the arguments in a text. `None` if its braces are not valid.
pub fn arguments(text: &str) -> Option<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    with_arguments(text, |name| {
        names.insert(name.to_owned());
        String::new()
    })?;
    Some(names)
}

#[cfg(test)]
mod tests {
    use recraft_translations::po::BRACES;

    use super::*;

    fn message(id: &str, plural: Option<&str>, translations: &[&str]) -> Message {
        let flags = if id.contains('{') || plural.is_some() { vec![BRACES.to_owned()] } else { Vec::new() };
        Message {
            id: id.to_owned(),
            plural: plural.map(str::to_owned),
            translations: translations.iter().map(|text| (*text).to_owned()).collect(),
            flags,
            ..Message::default()
        }
    }

    fn found(english: &Message, translated: Message) -> Findings {
        let header = vec!["Plural-Forms: nplurals=2; plural=(n != 1);".to_owned()];
        let template = Catalogue { messages: vec![english.clone()], ..Catalogue::default() };
        translation(&Catalogue { header, messages: vec![translated], ..Catalogue::default() }, &template)
    }

    fn wrong(english: &Message, translated: Message) -> Vec<String> {
        found(english, translated).wrong
    }

    #[test]
    fn a_valid_translation_has_no_errors() {
        for good in [
            message("{a} of {b}", None, &["{b}: {a}"]),
            message("Split", None, &["Dividir"]),
            message(" (more) ", None, &["（更多）"]),
            message("one vote", Some("{count} votes"), &["un voto", "{count} votos"]),
        ] {
            let found = found(&good, good.clone());
            assert!(found.wrong.is_empty() && found.missing.is_empty(), "{found:?}");
        }
    }

    #[test]
    fn every_kind_of_translation_error_is_found() {
        let english = message("{a} of {b}", None, &[]);
        for (translations, what) in [
            (&["{b}"][..], "other arguments"),
            (&["{a} {b} {c}"], "other arguments"),
            (&["{a} {b"], "brace"),
            (&[" {a} {b}"], "space"),
            (&["{a}\n{b}"], "line break"),
            (&["{a}{b}", "{a}{b}"], "1 forms"),
        ] {
            let problems = wrong(&english, message("{a} of {b}", None, translations));
            assert!(problems.len() == 1 && problems[0].contains(what), "{translations:?}: {problems:?}");
        }
        let votes = message("one vote", Some("{count} votes"), &[]);
        assert!(
            wrong(&votes, message("one vote", Some("{count} votes"), &["un voto"]))[0].contains("2 forms")
        );
        assert!(
            wrong(&votes, message("one vote", Some("{count} votes"), &["voto", "votos"]))[0]
                .contains("arguments")
        );
        let nothing = Catalogue::default();
        assert!(translation(&nothing, &nothing).wrong[0].contains("Plural-Forms"));
    }

    #[test]
    fn a_translated_caption_keeps_its_names_and_links() {
        for (other, errors) in [
            ("[La entrada](entry 2) es de {boss}.", 0),
            ("[La entrada](entrada 2) es de {boss}.", 1),
            ("La entrada es de {boss}.", 1),
            ("[La entrada](entry 2) es de {jefe}.", 1),
        ] {
            let translations = [("{boss} has [the entry](entry 2).".to_owned(), other.to_owned())].into();
            assert_eq!(wrong_references(&translations).len(), errors, "{other}");
        }
    }

    #[test]
    fn missing_translations_are_listed_but_are_not_errors() {
        let english = message("{a} of {b}", None, &[]);
        let mut fuzzy = message("{a} of {b}", None, &["{a} {b}"]);
        fuzzy.flags.push("fuzzy".to_owned());
        for (translated, count) in
            [(message("{a} of {b}", None, &[""]), 1), (fuzzy, 1), (message("other", None, &["otro"]), 2)]
        {
            let found = found(&english, translated);
            assert!(found.wrong.is_empty() && found.missing.len() == count, "{found:?}");
        }
    }

    #[test]
    fn missing_and_unused_lesson_translations_are_listed() {
        let texts = ["A title", "Said", "n1", "3"].map(str::to_owned).into();
        let translations = [("A title", "Un título"), ("Gone", "Ido")]
            .map(|(english, other)| (english.to_owned(), other.to_owned()));
        let problems = scenarios(&texts, &translations.into());
        assert!(
            problems.len() == 2 && problems[0].contains("“Said”") && problems[1].contains("“Gone”"),
            "{problems:?}"
        );
    }

    #[test]
    fn messages_with_the_same_key_are_found() {
        let twice = [message("a", None, &[]), message("a", None, &[])];
        assert!(messages(&twice)[0].contains("same key"));
        assert_eq!(messages(&[message("a", None, &[]), message("b\n", None, &[])]).len(), 1);
    }
}
