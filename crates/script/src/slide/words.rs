//! The words of a line, and the commands among them.

use recraft_protocol::machine::Operation;

#[derive(Clone, Copy, Debug)]
pub(super) struct Word<'a> {
    pub(super) text: &'a str,
    /// The text in the round brackets after a term or a command. With the closing bracket, if it is there.
    pub(super) brackets: Option<&'a str>,
    /// The next character that is not a blank.
    pub(super) followed_by: Option<char>,
}

pub(super) fn words(mut line: &str) -> Vec<Word<'_>> {
    let separates = |c: char| c.is_whitespace() || ",;:[]{}()\"".contains(c);
    let mut words = Vec::new();
    loop {
        line = line.trim_start_matches(separates);
        if line.is_empty() {
            return words;
        }
        let end = if let Some(word) = chinese_word(line) {
            word.len()
        } else {
            let ends_word =
                |&(at, c): &(usize, char)| separates(c) || c == '|' || chinese_word(&line[at..]).is_some();
            line.char_indices().find(ends_word).map_or(line.len(), |(at, _)| at.max(1))
        };
        let (text, rest) = line.split_at(end);
        let mut brackets = None;
        line = rest;
        if (is_number(text) || is_verb(text))
            && let Some(inside) = rest.trim_start().strip_prefix('(')
            && !is_about_node(inside)
        {
            let length = length_in_brackets(inside);
            brackets = Some(&inside[..length]);
            line = &inside[length..];
        }
        words.push(Word { text, brackets, followed_by: line.trim_start().chars().next() });
    }
}

/// The Chinese word with which a text begins, if it has a meaning in a line. No space needs to stand around it.
fn chinese_word(text: &str) -> Option<&'static str> {
    ["任期", "领导人", "领导者", "跟随者", "追随者", "已宕机", "宕机", "已崩溃", "崩溃", "的", "图"]
        .into_iter()
        .find(|word| text.starts_with(word))
}

/// In “2 (leader)” and “2 (down)”, the brackets are not the value of the entry.
fn is_about_node(inside: &str) -> bool {
    let first = inside.split([' ', ',', ')']).next().unwrap_or_default().to_lowercase();
    means_leader(&first) || means_down(&first)
}

/// Up to the bracket that closes them. There can be more brackets inside.
fn length_in_brackets(inside: &str) -> usize {
    let mut open = 1;
    for (place, character) in inside.char_indices() {
        match character {
            '(' => open += 1,
            ')' if open == 1 => return place + 1,
            ')' => open -= 1,
            _ => {}
        }
    }
    inside.len()
}

pub(super) fn means_leader(word: &str) -> bool {
    matches!(word, "leader" | "líder" | "lider" | "领导人" | "领导者")
}

pub(super) fn means_down(word: &str) -> bool {
    matches!(
        word,
        "down"
            | "crashed"
            | "dead"
            | "failed"
            | "offline"
            | "caído"
            | "caido"
            | "宕机"
            | "已宕机"
            | "崩溃"
            | "已崩溃"
    )
}

pub(super) fn means_empty(word: &str) -> bool {
    matches!(word, "empty" | "vacío" | "vacio" | "空" | "空日志" | "无" | "∅" | "-" | "–" | "—" | "——" | "_")
}

pub(super) fn means_index(word: &str) -> bool {
    ["index", "índice", "indice", "idx", "索引"].iter().any(|name| word.contains(name))
}

pub(super) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a line can have this key or value.
pub(super) fn is_plain(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_alphanumeric() || "._".contains(c))
}

fn is_verb(text: &str) -> bool {
    ["set", "put", "get"].iter().any(|verb| text.eq_ignore_ascii_case(verb))
}

impl Word<'_> {
    /// Whether it looks like `set(x, 5)` or `get(x)`.
    pub(super) fn is_command(&self) -> bool {
        is_verb(self.text) && self.brackets.is_some()
    }

    /// What the command does, or what the brackets after the term say.
    pub(super) fn operation(&self) -> Option<Operation> {
        let inside = self.brackets?.strip_suffix(')')?.trim();
        if is_verb(self.text) {
            return command(self.text, inside);
        }
        if let Some((verb, rest)) = inside.split_once('(') {
            return command(verb.trim(), rest.strip_suffix(')')?);
        }
        // Slides from PowerPoint have the arrow of its own font.
        let arrows = ["←", "⟵", "\u{f0df}", "<-", ":=", "="];
        let (key, value) = arrows.iter().find_map(|arrow| inside.split_once(arrow))?;
        put(key, value)
    }
}

fn command(verb: &str, arguments: &str) -> Option<Operation> {
    if verb.eq_ignore_ascii_case("get") {
        return Some(Operation::Get { key: argument(arguments)?.into() });
    }
    let (key, value) = arguments.split_once(',')?;
    if is_verb(verb) { put(key, value) } else { None }
}

fn put(key: &str, value: &str) -> Option<Operation> {
    Some(Operation::Put { key: argument(key)?.into(), value: argument(value)?.into() })
}

fn argument(text: &str) -> Option<&str> {
    let text = text.trim().trim_matches('"');
    if is_plain(text) { Some(text) } else { None }
}
