//! Reads and writes the message files of gettext: contexts, plurals, comments and flags.
//!
//! This project has its own small reader and writer. It keeps the lines as they are, so that a changed word
//! changes only one line in a diff. `polib` breaks long lines, and drops header fields that it does not know.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use recraft_i18n::table::Rule;

use crate::{Error, files, plural};

/// The flag of texts with arguments. The tools of gettext know this flag, and check the arguments.
pub const BRACES: &str = "python-brace-format";

/// A message with its translation, if there is one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    /// Comments for translators, without `#.`.
    pub comments: Vec<String>,
    /// The files that contain it.
    pub places: Vec<String>,
    /// For example `fuzzy`.
    pub flags: Vec<String>,
    /// Distinguishes messages with the same text.
    pub context: Option<String>,
    /// The English text.
    pub id: String,
    /// The English text for numbers other than one.
    pub plural: Option<String>,
    /// The translation with all its plural forms. In a template, they are empty.
    pub translations: Vec<String>,
}

impl Message {
    /// The number by which the program finds this message in a table.
    pub fn key(&self) -> u32 {
        match &self.context {
            Some(context) => recraft_i18n::key_with_context(context, &self.id),
            None => recraft_i18n::key(&self.id),
        }
    }

    /// Identifies the message: its context and its text.
    pub fn name(&self) -> (Option<&str>, &str) {
        (self.context.as_deref(), &self.id)
    }

    /// Whether all forms are translated.
    pub fn is_translated(&self) -> bool {
        !self.translations.is_empty() && self.translations.iter().all(|text| !text.is_empty())
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Catalogue {
    /// The lines of the header, for example `Language: es`.
    pub header: Vec<String>,
    /// The comments at the top, without `#`.
    pub about: Vec<String>,
    pub messages: Vec<Message>,
}

impl Catalogue {
    pub fn field(&self, name: &str) -> Option<&str> {
        let mut values = self.header.iter().filter_map(|line| line.strip_prefix(name)?.strip_prefix(": "));
        values.next().map(str::trim)
    }

    /// The messages by their [names](Message::name). If a name occurs twice, the first message counts.
    pub fn by_name(&self) -> BTreeMap<(Option<&str>, &str), &Message> {
        let mut by_name = BTreeMap::new();
        for message in &self.messages {
            by_name.entry(message.name()).or_insert(message);
        }
        by_name
    }

    /// The plural rule of the language, from the header that the tools of gettext also use.
    pub fn plural_rule(&self) -> Option<Rule> {
        plural::rule(self.field("Plural-Forms")?)
    }

    /// Reads the message file with this path from the root of the repository.
    pub fn open(path: &str) -> Result<Self, Error> {
        Self::read(&files::read(path)?, path)
    }

    /// Reads the text of a message file. Errors contain `path`.
    pub fn read(text: &str, path: &str) -> Result<Self, Error> {
        let mut messages = Vec::new();
        for block in blocks(text) {
            let message =
                message(&block).map_err(|(line, what)| Error::new(what, format!("{path}:{line}")))?;
            messages.extend(message);
        }
        let mut catalogue = Self { messages, ..Self::default() };
        if catalogue.messages.first().is_some_and(|first| first.id.is_empty()) {
            let head = catalogue.messages.remove(0);
            catalogue.about = head.comments;
            catalogue.header = head.translations.concat().lines().map(str::to_owned).collect();
        }
        Ok(catalogue)
    }

    pub fn write(&self) -> String {
        let mut out = String::new();
        for line in &self.about {
            let _ = writeln!(out, "# {line}");
        }
        out.push_str("msgid \"\"\nmsgstr \"\"\n");
        for line in &self.header {
            let _ = writeln!(out, "{}", quoted(&format!("{line}\n")));
        }
        self.messages.iter().for_each(|message| write(&mut out, message));
        out
    }
}

fn write(out: &mut String, message: &Message) {
    out.push('\n');
    for comment in &message.comments {
        let _ = writeln!(out, "#. {comment}");
    }
    if !message.places.is_empty() {
        let _ = writeln!(out, "#: {}", message.places.join(" "));
    }
    if !message.flags.is_empty() {
        let _ = writeln!(out, "#, {}", message.flags.join(", "));
    }
    if let Some(context) = &message.context {
        let _ = writeln!(out, "msgctxt {}", quoted(context));
    }
    let _ = writeln!(out, "msgid {}", quoted(&message.id));
    let empty = String::new();
    let translation = |form: usize| quoted(message.translations.get(form).unwrap_or(&empty));
    match &message.plural {
        None => {
            let _ = writeln!(out, "msgstr {}", translation(0));
        }
        Some(plural) => {
            let _ = writeln!(out, "msgid_plural {}", quoted(plural));
            for form in 0..message.translations.len() {
                let _ = writeln!(out, "msgstr[{form}] {}", translation(form));
            }
        }
    }
}

fn quoted(text: &str) -> String {
    let text = text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n").replace('\t', "\\t");
    format!("\"{text}\"")
}

/// Groups of lines that are separated by empty lines. Each line has its number.
fn blocks(text: &str) -> Vec<Vec<(usize, &str)>> {
    let mut blocks = vec![Vec::new()];
    for (index, line) in text.lines().enumerate() {
        match (line.trim(), blocks.last_mut()) {
            ("", Some(last)) if last.is_empty() => {}
            ("", _) => blocks.push(Vec::new()),
            (line, Some(last)) => last.push((index + 1, line)),
            (_, None) => {}
        }
    }
    blocks.retain(|block| !block.is_empty());
    blocks
}

/// Reads the message in a block. `None` if the block has only comments.
fn message(lines: &[(usize, &str)]) -> Result<Option<Message>, (usize, String)> {
    let mut message = Message::default();
    let mut texts: Vec<(usize, &str, String)> = Vec::new();
    for &(number, line) in lines {
        if line.starts_with('#') {
            add_comment(&mut message, line);
            continue;
        }
        let (word, text) =
            line.split_at(line.find('"').ok_or((number, "a text in quotes is missing here".to_owned()))?);
        let text =
            unquoted(text).ok_or((number, "this text does not end, or has an unknown escape".to_owned()))?;
        match (word.trim(), texts.last_mut()) {
            // A line without a keyword continues the text before it.
            ("", Some((_, _, last))) => last.push_str(&text),
            ("", None) => return Err((number, "this text belongs to nothing".to_owned())),
            (word, _) => texts.push((number, word, text)),
        }
    }
    let has_begun = !texts.is_empty();
    for (number, word, text) in texts {
        match word {
            "msgctxt" => message.context = Some(text),
            "msgid" => message.id = text,
            "msgid_plural" => message.plural = Some(text),
            word if word == "msgstr" || word == format!("msgstr[{}]", message.translations.len()) => {
                message.translations.push(text);
            }
            word => return Err((number, format!("“{word}” does not belong here"))),
        }
    }
    Ok(has_begun.then_some(message))
}

fn add_comment(message: &mut Message, line: &str) {
    match line.get(1..2) {
        // Some programs keep old messages in comments. This reader ignores them.
        Some("~" | "|") => {}
        Some(".") => message.comments.push(line[2..].trim().to_owned()),
        Some(":") => message.places.extend(line[2..].split_whitespace().map(str::to_owned)),
        Some(",") => message.flags.extend(line[2..].split(',').map(|flag| flag.trim().to_owned())),
        _ => message.comments.push(line[1..].trim().to_owned()),
    }
}

fn unquoted(text: &str) -> Option<String> {
    let mut letters = text.strip_prefix('"')?.strip_suffix('"')?.chars();
    let mut out = String::new();
    while let Some(letter) = letters.next() {
        out.push(match letter {
            '\\' => match letters.next()? {
                'n' => '\n',
                't' => '\t',
                same @ ('"' | '\\') => same,
                _ => return None,
            },
            '"' => return None,
            other => other,
        });
    }
    Some(out)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "# Spanish\nmsgid \"\"\nmsgstr \"\"\n\"Language: es\\n\"\n\"Plural-Forms: nplurals=2; plural=(n != 1);\\n\"\n\n\
                        #. A verb.\n#: src/a.rs src/b.rs\n#, fuzzy\nmsgctxt \"button\"\nmsgid \"Split\"\nmsgstr \"Dividir\"\n\n\
                        msgid \"{count} \\\"vote\\\"\"\nmsgid_plural \"{count} votes\"\nmsgstr[0] \"a\"\nmsgstr[1] \"b\"\n";

    #[test]
    fn reading_and_writing_a_file_does_not_change_it() {
        let file = Catalogue::read(TEXT, "es.po").unwrap();
        assert_eq!((file.field("Language"), file.messages.len()), (Some("es"), 2));
        let split = file.by_name()[&(Some("button"), "Split")];
        assert_eq!(
            (split.translations[0].as_str(), split.flags[0].as_str(), split.places.len()),
            ("Dividir", "fuzzy", 2)
        );
        assert_eq!(file.messages[1].id, "{count} \"vote\"");
        assert_eq!(file.write(), TEXT);
    }

    #[test]
    fn a_language_without_a_plural_keeps_its_one_form() {
        let text = TEXT.replace("msgstr[1] \"b\"\n", "");
        assert_eq!(Catalogue::read(&text, "zh.po").unwrap().write(), text);
    }

    #[test]
    fn a_text_can_have_several_lines() {
        let file = Catalogue::read(
            "msgid \"\"\n\"Two \"\n\"lines\"\nmsgstr \"a\"\n\"b\"\n\n#~ msgid \"gone\"\n",
            "es.po",
        )
        .unwrap();
        assert_eq!(
            (file.messages[0].id.as_str(), file.messages[0].translations[0].as_str()),
            ("Two lines", "ab")
        );
        assert_eq!(file.messages.len(), 1);
    }

    #[test]
    fn errors_include_the_line_number() {
        for (text, line) in [
            ("msgid \"a", 1),
            ("msgid \"a\"\nmsgstr[1] \"b\"", 2),
            ("msgid \"a\"\nmsgtext \"b\"", 2),
            ("\"a\"", 1),
            ("msgid a", 1),
            ("\n\nmsgid \"\\x\"", 3),
        ] {
            let failure = Catalogue::read(text, "es.po").unwrap_err().to_string();
            assert!(failure.contains(&format!("es.po:{line}")), "{text}: {failure}");
        }
    }
}
