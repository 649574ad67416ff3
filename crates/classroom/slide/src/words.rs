//! The words of a line, and the commands among them.

use std::net::Ipv4Addr;

use recraft_protocol::machine::Operation;

use super::label;

/// Slides from PowerPoint have the arrow of its own font.
pub(crate) const ARROWS: [&str; 6] = ["←", "⟵", "\u{f0df}", "<-", ":=", "="];
/// Only such a short word before an arrow is a key. So `x=3` is a write, and `term=3` is not.
const KEY_MAX: usize = 2;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Word<'a> {
    pub(crate) text: &'a str,
    /// The text in the round brackets after a term or a command. With the closing bracket, if it is there.
    pub(crate) brackets: Option<&'a str>,
    /// The 3 of `x←3`.
    value: Option<&'a str>,
    /// The nearest characters that are not blanks or quotation marks.
    pub(crate) preceded_by: Option<char>,
    pub(crate) followed_by: Option<char>,
    /// Whether it stands in round brackets.
    pub(crate) is_enclosed: bool,
    /// Whether an arrow to the left is before it.
    pub(crate) follows_arrow: bool,
}

const fn is_padding(c: char) -> bool {
    c.is_whitespace() || matches!(c, '"' | '\'')
}

fn separates(c: char) -> bool {
    is_padding(c) || ",;:=[]{}()<>⟨⟩←⟵\u{f0df}".contains(c)
}

pub(crate) fn words(mut line: &str) -> Vec<Word<'_>> {
    let mut words = Vec::new();
    let mut is_enclosed = false;
    let mut follows_arrow = false;
    loop {
        let (gap, rest) = line.split_at(line.find(|c| !separates(c)).unwrap_or(line.len()));
        if rest.is_empty() {
            return words;
        }
        if let Some(bracket) = gap.chars().rfind(|c| matches!(c, '(' | ')')) {
            is_enclosed = bracket == '(';
        }
        let (text, rest) = rest.split_at(length_of_word(rest));
        line = rest;
        follows_arrow |= gap.contains(['←', '⟵', '\u{f0df}']) || gap.contains("<=");
        // This dash is the end of an arrow.
        if text == "-" && gap.ends_with('<') {
            follows_arrow = true;
            continue;
        }
        let mut brackets = None;
        if (is_number(text) || is_verb(text))
            && let Some(inside) = line.trim_start().strip_prefix('(')
            && !is_about_node(inside)
        {
            let length = length_in_brackets(inside);
            brackets = Some(&inside[..length]);
            line = &inside[length..];
        }
        let mut value = None;
        if let Some(rest) = after_arrow(text, line) {
            let (written, rest) = rest.split_at(length_of_word(rest));
            value = Some(written);
            line = rest;
        }
        let preceded_by = gap.chars().rfind(|&c| !is_padding(c));
        let followed_by = line.chars().find(|&c| !is_padding(c));
        words.push(Word { text, brackets, value, preceded_by, followed_by, is_enclosed, follows_arrow });
        follows_arrow = false;
    }
}

fn length_of_word(text: &str) -> usize {
    if let Some(word) = chinese_word(text) {
        return word.len();
    }
    let ends_word =
        |&(at, c): &(usize, char)| separates(c) || c == '|' || chinese_word(&text[at..]).is_some();
    let length = text.char_indices().find(ends_word).map_or(text.len(), |(at, _)| at.max(1));
    let word = &text[..length];
    if is_ip_address(word) {
        return length + length_of_port(&text[length..]);
    }
    match word.rsplit_once('.') {
        // `S1.log` and `S1.term` are about the same node. The word ends with the dot, which a name drops later.
        Some((_, field)) if means(field, means_log) || means(field, means_term) => length - field.len(),
        _ => length,
    }
}

/// The length of the `:2380` with which a text begins, or 0. A short number is more likely the first term.
fn length_of_port(text: &str) -> usize {
    let Some(rest) = text.strip_prefix(':') else { return 0 };
    let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
    if (3..=5).contains(&digits) { 1 + digits } else { 0 }
}

/// Whether a word is an IPv4 address, with or without a port.
pub(crate) fn is_ip_address(word: &str) -> bool {
    let host = word.split_once(':').map_or(word, |(host, _port)| host);
    host.parse::<Ipv4Addr>().is_ok()
}

pub(crate) fn can_be_name(word: &str) -> bool {
    word.starts_with(char::is_alphabetic) || is_ip_address(word)
}

/// The text from the value on, if this word is the key of a write.
fn after_arrow<'a>(word: &str, rest: &'a str) -> Option<&'a str> {
    let is_key = word.len() <= KEY_MAX && word.bytes().all(|byte| byte.is_ascii_alphabetic());
    // With blanks around its sign, `a = 1 1 2` is a log.
    if !is_key || rest.starts_with(" =") {
        return None;
    }
    let value = ARROWS.iter().find_map(|arrow| rest.trim_start().strip_prefix(arrow))?.trim_start();
    if value.starts_with(char::is_alphanumeric) { Some(value) } else { None }
}

/// The Chinese word with which a text begins, if it has a meaning in a line. No space needs to stand around it.
fn chinese_word(text: &str) -> Option<&'static str> {
    [
        "任期",
        "当前任期",
        "领导人",
        "领导者",
        "跟随者",
        "追随者",
        "候选人",
        "已宕机",
        "宕机",
        "已崩溃",
        "崩溃",
        "的",
    ]
    .into_iter()
    .find(|word| text.starts_with(word))
}

/// In “2 (leader)” and “2 (term 3)”, the brackets are not the value of the entry.
fn is_about_node(inside: &str) -> bool {
    let first = inside.split(separates).next().unwrap_or_default().to_lowercase();
    means_role(&first) || means_term(&first)
}

/// Up to the bracket that closes them. There can be more brackets inside.
pub(crate) fn length_in_brackets(inside: &str) -> usize {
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

pub(crate) fn means_leader(word: &str) -> bool {
    matches!(word, "leader" | "líder" | "lider" | "领导人" | "领导者")
}

/// A candidate starts as a follower, too.
pub(crate) fn means_follower(word: &str) -> bool {
    matches!(word, "follower" | "followers" | "seguidor" | "seguidores" | "跟随者" | "追随者")
        || matches!(word, "candidate" | "candidato" | "候选人")
}

/// Whether the word says what a node is now. It is not a name.
pub(crate) fn means_role(word: &str) -> bool {
    means_leader(word) || means_follower(word) || means_down(word)
}

pub(crate) fn means_node(word: &str) -> bool {
    matches!(word, "server" | "node" | "peer" | "replica" | "servidor" | "nodo" | "服务器" | "节点")
}

/// Whether the word is a usual title for the column of names.
pub(crate) fn means_names(word: &str) -> bool {
    means_node(word.trim_end_matches('s'))
        || matches!(word, "host" | "hostname" | "name" | "id" | "ip" | "member" | "machine" | "instance")
        || matches!(word, "réplica" | "nombre" | "miembro" | "máquina" | "副本" | "主机" | "名称" | "成员")
}

pub(crate) fn means_log(word: &str) -> bool {
    matches!(word, "log" | "logs" | "entry" | "entries" | "registro" | "日志")
}

pub(crate) fn means_term(word: &str) -> bool {
    matches!(word, "term" | "terms" | "currentterm" | "mandato" | "término" | "termino" | "任期" | "当前任期")
}

/// Whether the word names something that a node has besides its log.
pub(crate) fn means_state(word: &str) -> bool {
    let is_index = matches!(word, "commit" | "commitindex" | "lastapplied" | "nextindex" | "matchindex");
    is_index || means_term(word) || matches!(word, "vote" | "votedfor" | "role" | "state")
}

/// Whether this text is only the name of a variable that each node has, as before the values in `nextIndex: S2=4, S3=3`.
pub(crate) fn names_variable(text: &str) -> bool {
    /// As in `Last committed index`. A longer text is a sentence, such as a question.
    const WORDS_MAX: usize = 3;
    let is_short = text.split_whitespace().count() <= WORDS_MAX;
    is_short && !text.contains(['?', '？']) && (means(text, means_committed) || mentions_variable(text))
}

/// Whether the text contains the name that the Raft paper gives to a variable of a node.
pub(crate) fn mentions_variable(text: &str) -> bool {
    const NAMES: [&str; 7] =
        ["commitindex", "leadercommit", "lastapplied", "currentterm", "votedfor", "nextindex", "matchindex"];
    means(text, |joined| NAMES.iter().any(|name| joined.contains(name)))
}

pub(crate) fn means_command(word: &str) -> bool {
    matches!(word.trim_end_matches('s'), "command" | "cmd" | "op" | "operation" | "comando" | "命令")
}

/// Whether the word says that entries are committed. A node applies only such entries.
pub(crate) fn means_committed(word: &str) -> bool {
    let starts = ["applied", "lastapplied", "confirmad", "comprometid", "aplicad"];
    let is_chinese = word.contains("提交") && !word.contains(['未', '不', '没']);
    let is_english =
        word.contains("commit") && !["un", "not", "non"].iter().any(|start| word.starts_with(start));
    is_english || is_chinese || starts.iter().any(|start| word.starts_with(start))
}

/// The words that show that something is not so now, as in “old leader”, “can become leader” and “not committed”.
pub(crate) fn means_not_now(word: &str) -> bool {
    matches!(word, "old" | "former" | "previous" | "was" | "not" | "can" | "cannot" | "could" | "will")
        || matches!(word, "antiguo" | "anterior" | "era" | "fue" | "no" | "puede")
        || matches!(word, "旧" | "前" | "原" | "不是" | "曾是")
}

/// `Current term` means the same as `currentTerm`.
pub(crate) fn means(cell: &str, meaning: fn(&str) -> bool) -> bool {
    meaning(&cell.to_lowercase().replace([' ', '_', ':'], ""))
}

/// The small words in “leader for term 8”.
pub(crate) fn is_preposition(word: &str) -> bool {
    matches!(word, "for" | "of" | "in" | "de" | "del")
}

pub(crate) fn means_down(word: &str) -> bool {
    matches!(
        word,
        "down"
            | "crashed"
            | "dead"
            | "failed"
            | "offline"
            | "unavailable"
            | "caído"
            | "caido"
            | "宕机"
            | "已宕机"
            | "崩溃"
            | "已崩溃"
    )
}

pub(crate) fn means_empty(word: &str) -> bool {
    matches!(word, "empty" | "vacío" | "vacio" | "空" | "空日志" | "无" | "∅" | "-" | "--" | "_")
}

pub(crate) fn means_index(word: &str) -> bool {
    matches!(
        word,
        "index"
            | "indexes"
            | "indices"
            | "logindex"
            | "idx"
            | "índice"
            | "índices"
            | "indice"
            | "索引"
            | "日志索引"
    )
}

pub(crate) fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// `T2` can be an entry of term 2.
pub(crate) fn looks_like_term(text: &str) -> bool {
    label::term(text).is_some()
}

/// Whether a line can have this key or value.
pub(crate) fn is_plain(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_alphanumeric() || "._".contains(c))
}

fn is_verb(text: &str) -> bool {
    ["set", "put", "get"].iter().any(|verb| text.eq_ignore_ascii_case(verb))
}

impl Word<'_> {
    /// Whether it looks like `set(x, 5)`, `get(x)` or `x←5`.
    pub(crate) fn is_command(&self) -> bool {
        self.value.is_some() || (is_verb(self.text) && self.brackets.is_some())
    }

    pub(crate) fn can_be_entry(&self) -> bool {
        is_number(self.text) || looks_like_term(self.text)
    }

    /// Whether a colon or an equals sign says that the name of the row ends here.
    pub(crate) const fn ends_name(&self) -> bool {
        matches!(self.followed_by, Some(':' | '='))
    }

    pub(crate) fn means(&self, meaning: fn(&str) -> bool) -> bool {
        meaning(&self.text.to_lowercase())
    }

    /// What the command does, or what the brackets after the term say.
    pub(crate) fn operation(&self) -> Option<Operation> {
        if let Some(value) = self.value {
            return put(self.text, value);
        }
        let inside = self.brackets?.strip_suffix(')')?.trim();
        if is_verb(self.text) {
            return command(self.text, inside);
        }
        if let Some((verb, rest)) = inside.split_once('(') {
            return command(verb.trim(), rest.strip_suffix(')')?);
        }
        let (key, value) = ARROWS.iter().find_map(|arrow| inside.split_once(arrow))?;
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
