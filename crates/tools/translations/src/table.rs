//! Creates the tables that the page loads: see `recraft_i18n::table`.

use recraft_i18n::table::{BETWEEN_FORMS, CONTEXT_ENDS, written};

use crate::po::{Catalogue, Message};
use crate::{Error, Language};

/// The table of a language, as the text that [`recraft_i18n::load`] reads.
pub fn table(language: &Language) -> Result<String, Error> {
    let Language { name, rule, decimal_mark, messages, .. } = language;
    let (end, lines) =
        if name == "en" { (" plain", plain(messages)) } else { ("", lines_with_keys(messages)?) };
    let direction = direction(name);
    let rule = rule.name();
    Ok(format!("recraft-words 1 {name} {direction} {rule} {decimal_mark}{end}\n{lines}"))
}

fn lines_with_keys(messages: &[Message]) -> Result<String, Error> {
    let lines = messages.iter().map(|message| Ok((message.key(), line(message)?)));
    let mut lines = lines.collect::<Result<Vec<_>, Error>>()?;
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
fn line(message: &Message) -> Result<String, Error> {
    if message.flags.is_empty() {
        return Ok(message.translations[0].clone());
    }
    let english = message.plural.as_ref().unwrap_or(&message.id);
    let bad = || Error::new("braces are not as they should be", &message.id);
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
    Ok(forms.collect::<Result<Vec<_>, Error>>()?.join(&BETWEEN_FORMS.to_string()))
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

/// The writing direction of a language, as HTML names it.
pub fn direction(language: &str) -> &'static str {
    if ["ar", "fa", "he", "ur"].contains(&language.split('-').next().unwrap_or_default()) {
        "rtl"
    } else {
        "ltr"
    }
}

/// The English messages, in the same form as a translation.
pub(crate) fn english(template: &Catalogue) -> Vec<Message> {
    let said = |message: &Message| {
        let translations = std::iter::once(message.id.clone()).chain(message.plural.clone()).collect();
        Message { translations, ..message.clone() }
    };
    template.messages.iter().map(said).collect()
}

#[cfg(test)]
mod tests {
    use recraft_i18n::table::Rule;
    use recraft_i18n::{language, load, t, tn};

    use super::*;
    use crate::po::BRACES;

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
        assert!(recraft_i18n::source().is_some_and(|source| !source.contains("has {0}")));
    }

    #[test]
    fn arguments_are_replaced_and_invalid_braces_are_refused() {
        assert_eq!(with_arguments("{a} {{b}} {c}", str::to_uppercase).as_deref(), Some("A {{b}} C"));
        for bad in ["{a", "a}", "{}", "{a b}", "{{a}"] {
            assert_eq!(with_arguments(bad, str::to_owned), None, "{bad}");
        }
    }
}
