//! Lets a test see the picture in Spanish, whose texts are longer.

use recraft_words::table::{BETWEEN_FORMS, written};
use recraft_words::{key, key_with_context, t};

const CATALOGUE: &str = include_str!("../../../../words/es.po");

/// Loads the Spanish texts for this thread.
pub(crate) fn speak_spanish() {
    let mut messages: Vec<(u32, String)> = CATALOGUE.split("\n\n").filter_map(message).collect();
    messages.sort();
    recraft_words::load(format!("recraft-words 1 es ltr not-one ,\n{}", written(&messages)))
        .expect("a table");
    assert_eq!(t!("AND"), "Y");
}

/// The key and the line of a message in the table. There, arguments have numbers instead of names.
fn message(block: &str) -> Option<(u32, String)> {
    let field = |name: &str| {
        let text =
            block.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(" \"")?.strip_suffix('"'))?;
        Some(text.replace("\\\"", "\""))
    };
    let english = field("msgid").filter(|text| !text.is_empty())?;
    let (mut line, with_names) = match field("msgid_plural") {
        Some(plural) => (
            format!("{}{BETWEEN_FORMS}{}", field("msgstr[0]")?, field("msgstr[1]")?),
            format!("{{count}}{plural}"),
        ),
        None => (field("msgstr")?, english.clone()),
    };
    let mut names: Vec<&str> = Vec::new();
    for (name, _) in with_names.split('{').skip(1).filter_map(|rest| rest.split_once('}')) {
        if !names.contains(&name) {
            line = line.replace(&format!("{{{name}}}"), &format!("{{{}}}", names.len()));
            names.push(name);
        }
    }
    let key = field("msgctxt").map_or_else(|| key(&english), |context| key_with_context(&context, &english));
    (!line.is_empty()).then_some((key, line))
}
