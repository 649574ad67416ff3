//! Sentences of programs, described in files: `{me} became leader at term {term} = leader`.
//!
//! A sentence is a text with holes. `…` or `...` stands for any text. After `=`, it has a [meaning](Interpretation). A line that
//! begins with `+` is a fact that can be anywhere in a line of this file: `+ raft_id={me}`. A line that begins with `?` is a
//! text that all lines about Raft contain. Indented lines are samples, which a test reads.
//! So a new sentence needs no code, and a new program only a file in `formats/systems`.

use std::fmt;
use std::sync::OnceLock;

use crate::read::meaning::{Interpretation, Meaning, named};

named! {
    /// What a sentence leaves open.
    Hole {
        /// It can contain any text.
        Any = "",
        /// The node that wrote the line.
        Me = "me",
        /// The same, if only a hexadecimal number can be its name.
        Id = "id",
        Term = "term",
        /// The term that a candidate has just left.
        TermBefore = "term before",
        Leader = "leader",
        /// The leader until now, and its term.
        OldLeader = "old leader",
        OldTerm = "old term",
        /// The other node of a message.
        Peer = "peer",
        /// How long the peer has not responded.
        Silence = "silence",
        /// The same if the writer complains as soon as its lease has passed. Or the lease itself, in a line with the timers.
        Lease = "lease",
        Address = "address",
        /// The node for which the writer has voted.
        Vote = "vote",
        /// The Raft group, if a program is in several.
        Group = "group",
        /// The same, if its name is one word.
        GroupId = "group id",
        /// The same in `TiKV`, where each node has only one.
        Region = "region",
        Commit = "commit",
        /// The last entry of the writer, and of the peer.
        Last = "last",
        LastTerm = "last term",
        PeerLast = "peer last",
        PeerLastTerm = "peer last term",
        Voters = "voters",
        Outgoing = "outgoing",
        Learners = "learners",
        Heartbeat = "heartbeat",
        ElectionTimeout = "election timeout",
        /// Whether this setting is on: `true` or `false`.
        PreVote = "pre-vote",
        /// The part of the line in which the facts with `+` are.
        Facts = "facts",
    }
}

/// The values in the holes of a line.
#[derive(Clone, Debug, Default)]
pub(super) struct Values<'a>([Option<&'a str>; Hole::NAMES.len()]);

impl<'a> Values<'a> {
    pub(super) fn get(&self, hole: Hole) -> Option<&'a str> {
        self.0[hole as usize]
    }

    pub(super) fn number(&self, hole: Hole) -> Option<u64> {
        self.get(hole)?.parse().ok()
    }

    /// `None` if this hole cannot have such a value, so the sentence does not fit.
    fn set(&mut self, hole: Hole, value: &'a str) -> Option<()> {
        const NOBODY: [&str; 8] =
            ["OptionalInt.empty", "Optional.empty", "<nil>", "none", "None", "null", "-1", "0.0.0.0:0"];
        let is_list =
            matches!(hole, Hole::Any | Hole::Group | Hole::Voters | Hole::Outgoing | Hole::Learners);
        let value = match hole {
            _ if is_list || hole == Hole::Facts => value,
            Hole::Term | Hole::TermBefore | Hole::OldTerm | Hole::Commit => {
                let end = value.find(|c: char| !c.is_ascii_digit()).unwrap_or(value.len());
                if end > 0 { &value[..end] } else { return None }
            }
            _ if NOBODY.contains(&value) || value.is_empty() => return Some(()),
            Hole::Id if value.len() > 16 || !value.bytes().all(|c| c.is_ascii_hexdigit()) => return Some(()),
            _ if value.contains(char::is_whitespace) => return None,
            _ => value,
        };
        let place = match hole {
            Hole::Id => Hole::Me,
            Hole::GroupId => Hole::Group,
            _ => hole,
        };
        self.0[place as usize].get_or_insert(value);
        Some(())
    }

    /// Forgets what stands in the place of a node, but is no name: `from=10.0.0.2`, `OptionalInt[3`. If nodes have
    /// hexadecimal ids, 0 is no node.
    fn keep_only_names(&mut self, has_id: bool) {
        let is_name = |name: &&str| {
            let is_closed =
                |[open, close]: [char; 2]| name.matches(open).count() == name.matches(close).count();
            name.contains(char::is_alphanumeric)
                && !["true", "false"].contains(name)
                && !name.contains(['=', '"'])
                && [['[', ']'], ['(', ')'], ['{', '}'], ['<', '>']].into_iter().all(is_closed)
        };
        for hole in [Hole::Me, Hole::Leader, Hole::OldLeader, Hole::Peer, Hole::Vote] {
            let name = self.get(hole).map(|name| name.trim_end_matches('.')).filter(is_name);
            self.0[hole as usize] = name.filter(|name| !has_id || hole == Hole::Me || *name != "0");
        }
    }
}

/// The values with their names, for users: `me: n1, term: 3`
impl fmt::Display for Values<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let known = Hole::NAMES.iter().filter_map(|(name, hole)| Some((name, self.get(*hole)?)));
        let known = known.filter(|(name, _)| !name.is_empty());
        f.write_str(&known.map(|(name, value)| format!("{name}: {value}")).collect::<Vec<_>>().join(", "))
    }
}

#[derive(Clone, Debug)]
enum Part {
    /// In small letters.
    Text(String),
    Hole(Hole),
    /// `…` stands for any text.
    Gap,
}

#[derive(Clone, Debug)]
pub(super) struct Sentence {
    pub(super) interpretation: Interpretation,
    parts: Vec<Part>,
    /// See [`words_of`].
    words: u128,
}

/// The sentences of a program.
#[derive(Clone, Debug, Default)]
pub(super) struct Program {
    sentences: Vec<Sentence>,
    facts: Vec<Vec<Part>>,
    /// See [`Said::mark`].
    mark: Option<String>,
    /// See [`Said::is_watchful`].
    is_watchful: bool,
}

/// A line that fits a sentence.
#[derive(Clone, Debug)]
pub(super) struct Said<'a> {
    pub(super) interpretation: Interpretation,
    pub(super) values: Values<'a>,
    /// Whether the name of the node is a hexadecimal number.
    pub(super) has_id: bool,
    /// Whether the line ends with the sentence.
    pub(super) is_whole: bool,
    /// What all lines about Raft contain, if this program also has other leaders.
    pub(super) mark: Option<&'static str>,
    /// Whether this program logs each start, and complains about a member that is missing.
    pub(super) is_watchful: bool,
}

impl<'a> Said<'a> {
    /// The same sentence, as if it named this group.
    pub(super) fn in_group(mut self, group: &'a str) -> Self {
        self.values.0[Hole::Group as usize] = Some(group);
        self
    }
}

/// The words of a text, as a set: one bit for the first three letters of each. Most sentences differ from a line in
/// a word, so they need no closer look.
pub(super) fn words_of(text: &str) -> u128 {
    let mut set = 0;
    let mut length = 0;
    let mut sum = 0_u32;
    let mut bytes = text.bytes();
    while let Some(byte) = bytes.next() {
        if !byte.is_ascii_alphabetic() {
            length = 0;
            sum = 0;
            if byte == b'\\' {
                bytes.next(); // The line can be inside of JSON: `\nvote`
            }
        } else if length < 3 {
            length += 1;
            sum = sum * 31 + u32::from(byte | 0x20);
            if length == 3 {
                set |= 1 << (sum % 127);
            }
        }
    }
    set
}

/// Splits a sentence at its holes and gaps.
fn parts(text: &str) -> Vec<Part> {
    let mut parts = Vec::new();
    let mut rest = text.trim();
    loop {
        let next = rest.char_indices().find_map(|(at, c)| match c {
            '…' => Some((at, Part::Gap, at + c.len_utf8())),
            '.' if rest[at..].starts_with("...") => Some((at, Part::Gap, at + 3)),
            '{' => {
                let (name, _) = rest[at + 1..].split_once('}')?;
                Some((at, Part::Hole(Hole::named(name)?), at + name.len() + 2))
            }
            _ => None,
        });
        // Spaces around a gap are only for the reader of the file.
        let mut text = next.as_ref().map_or(rest, |(at, ..)| &rest[..*at]);
        text = if matches!(next, Some((_, Part::Gap, _))) { text.trim_end() } else { text };
        text = if matches!(parts.last(), Some(Part::Gap)) { text.trim_start() } else { text };
        if !text.is_empty() {
            parts.push(Part::Text(text.to_ascii_lowercase()));
        }
        let Some((_, part, after)) = next else { return parts };
        parts.push(part);
        rest = &rest[after..];
    }
}

/// Reads `text = meaning`.
pub(super) fn sentence(line: &str) -> Option<Sentence> {
    let (text, meaning) = line.rsplit_once('=')?;
    let interpretation = Interpretation::named(meaning.trim())?;
    let parts = parts(text);
    // A word after a hole or after `…` can be the end of a longer one.
    let text =
        Hole::NAMES.iter().fold(text.to_owned(), |text, (name, _)| text.replace(&format!("{{{name}}}"), "…"));
    let text = text.replace("...", "…");
    let is_whole = |word: &&str| !text[..word.as_ptr() as usize - text.as_ptr() as usize].ends_with('…');
    let all =
        text.split(|c: char| !c.is_alphabetic()).filter(is_whole).fold(0, |all, word| all | words_of(word));
    Some(Sentence { interpretation, parts, words: all })
}

/// The value at the beginning of a text. It ends at a space, comma, bracket or quotation mark. A value in quotation
/// marks ends at its closing mark.
pub(super) fn value(text: &str) -> &str {
    match text.strip_prefix('"') {
        Some(quoted) => &quoted[..closing_quote(quoted)],
        // An address can begin with a bracket: `[::1]:8300`
        None if text.starts_with('[') => text.split([' ', ',', '"', ')']).next().unwrap_or_default(),
        None => text.split([' ', ',', ']', ')', '}', '"', ';', '\'', '\t']).next().unwrap_or_default(),
    }
}

/// Where a value ends whose opening mark comes before this text. A string from JSON has lost its escapes here, so a mark inside
/// of a word belongs to the value: `db"2`.
fn closing_quote(text: &str) -> usize {
    let mut marks = text.match_indices('"').map(|(at, _)| at);
    marks.find(|&at| !text[at + 1..].starts_with(char::is_alphanumeric)).unwrap_or(text.len())
}

/// The place of these words. They do not begin inside of another word, except after a hole.
fn find(line: &str, words: &str, is_after_hole: bool) -> Option<usize> {
    let is_inside = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
    let is_word = words.starts_with(char::is_alphanumeric) && !is_after_hole;
    let mut places = line.match_indices(words).map(|(place, _)| place);
    places.find(|&place| !is_word || !line[..place].ends_with(is_inside))
}

/// Fills the holes with the values in a line. `lower` is the line in small letters. Returns where the sentence ends.
fn fill<'a>(parts: &[Part], line: &'a str, lower: &str, values: &mut Values<'a>) -> Option<usize> {
    const TRIES: usize = 4;
    let (first, is_after_hole) = match parts {
        [Part::Text(words), ..] => (words.as_str(), false),
        [Part::Hole(_), Part::Text(words), ..] => (words.trim_start(), true),
        _ => return None,
    };
    let mut from = 0;
    for _ in 0..TRIES {
        let start = from + find(&lower[from..], first, is_after_hole)?;
        let mut found = values.clone();
        if let Some(end) = fill_from(start, parts, line, lower, &mut found) {
            *values = found;
            return Some(end);
        }
        from = start + first.len();
    }
    None
}

/// The same, if the first words of the sentence are at `start`.
fn fill_from<'a>(
    start: usize,
    parts: &[Part],
    line: &'a str,
    lower: &str,
    values: &mut Values<'a>,
) -> Option<usize> {
    // The place in the line, whether the next words can be anywhere after it, and the hole before them.
    let mut at = 0;
    let mut is_free = true;
    let mut open = None;
    let last_value = |at: usize| {
        let rest = &line[at..];
        value(if line[..at].ends_with('=') { rest } else { rest.trim_start() })
    };
    let end_of = |value: &str| value.as_ptr() as usize - line.as_ptr() as usize + value.len();
    for part in parts {
        match part {
            Part::Hole(hole) => open = Some(*hole),
            Part::Gap => {
                if let Some(hole) = open.take() {
                    values.set(hole, last_value(at))?;
                }
                is_free = true;
            }
            Part::Text(words) if is_free => {
                let words = if open.is_some() { words.trim_start() } else { words };
                let place = if at == 0 { start } else { at + find(&lower[at..], words, open.is_some())? };
                if let Some(hole) = open.take() {
                    let before = line[at..place].trim_end();
                    // Before `@`, a name can be an address with a port.
                    let is_end = |c| matches!(c, ' ' | '"' | '\t') || (c == ':' && !words.starts_with('@'));
                    values.set(hole, before.rsplit(is_end).next().unwrap_or_default())?;
                }
                at = place + words.len();
                is_free = false;
            }
            Part::Text(words) => {
                let place = at + lower[at..].find(words.as_str())?;
                values.set(open.take()?, line[at..place].trim())?;
                at = place + words.len();
            }
        }
    }
    match open {
        Some(Hole::Facts) => values.set(Hole::Facts, &line[at..]).map(|()| line.len()),
        Some(hole) => values.set(hole, last_value(at)).map(|()| end_of(last_value(at))),
        None => Some(at),
    }
}

impl Program {
    pub(super) fn of(text: &str) -> Self {
        let mut program = Self::default();
        for line in text.lines().filter(|line| !line.starts_with([' ', '#']) && !line.is_empty()) {
            match line.split_at_checked(2) {
                Some(("+ ", fact)) => program.facts.push(parts(fact)),
                Some(("? ", mark)) if !mark.contains('=') => program.mark = Some(mark.to_owned()),
                _ => program.sentences.extend(sentence(line)),
            }
        }
        let has =
            |is_it: fn(Meaning) -> bool| program.sentences.iter().any(|it| is_it(it.interpretation.meaning));
        program.is_watchful = has(|meaning| meaning == Meaning::Starts) && has(Meaning::is_about_connection);
        program
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.sentences.is_empty()
    }

    /// Whether a line with these words can fit a sentence.
    pub(super) fn can_say(&self, words: u128) -> bool {
        self.sentences.iter().any(|sentence| sentence.words & !words == 0)
    }

    /// What a line says. `is_whole` means that the sentence ends with the line.
    pub(super) fn say<'a>(&self, line: &'a str, is_whole: bool) -> Option<Said<'a>> {
        let words = words_of(line);
        if !self.can_say(words) {
            return None;
        }
        self.read(line, &plain(line), words).filter(|said| !is_whole || said.is_whole)
    }

    /// The first sentence that fits the line.
    pub(super) fn read<'a>(&self, line: &'a str, lower: &str, words: u128) -> Option<Said<'a>> {
        let fits = |sentence: &&Sentence| sentence.words & !words == 0;
        self.sentences.iter().filter(fits).find_map(|sentence| {
            let mut values = Values::default();
            let end = fill(&sentence.parts, line, lower, &mut values)?;
            let place = |part: &str| part.as_ptr() as usize - line.as_ptr() as usize;
            let all =
                values.get(Hole::Facts).map_or(0..line.len(), |part| place(part)..place(part) + part.len());
            for fact in &self.facts {
                let mut found = values.clone();
                if fill(fact, &line[all.clone()], &lower[all.clone()], &mut found).is_some() {
                    values = found;
                }
            }
            let has =
                |hole| sentence.parts.iter().any(|part| matches!(part, Part::Hole(other) if *other == hole));
            let has_id = has(Hole::Id);
            let is_named = values.get(Hole::Me).is_some() || !(has_id || has(Hole::Me));
            let is_whole = line[end..].trim().is_empty();
            is_named.then_some(Said {
                interpretation: sentence.interpretation,
                values,
                has_id,
                is_whole,
                mark: None,
                is_watchful: self.is_watchful,
            })
        })
    }
}

/// The files with the sentences of programs in production. The last one is for all of them.
const FILES: [&[&str]; 2] =
    [include!(concat!(env!("OUT_DIR"), "/systems.rs")), &[include_str!("../../formats/machines.txt")]];

fn programs() -> &'static [Program] {
    static PROGRAMS: OnceLock<Vec<Program>> = OnceLock::new();
    PROGRAMS.get_or_init(|| FILES.into_iter().flatten().map(|file| Program::of(file)).collect())
}

/// The line in small letters, and with spaces instead of tabs. Each place stays the same.
fn plain(line: &str) -> String {
    line.to_ascii_lowercase().replace('\t', " ")
}

/// Whether a line with these words can be a known sentence. It can still be inside of JSON.
pub(super) fn is_likely(words: u128) -> bool {
    programs().iter().any(|program| program.can_say(words))
}

/// What a line of a program in production says.
pub(super) fn read(line: &str) -> Option<Said<'_>> {
    let words = words_of(line);
    let lower = plain(line);
    programs().iter().find_map(|program| {
        let mut said = program.read(line, &lower, words)?;
        said.values.keep_only_names(said.has_id);
        Some(Said { mark: program.mark.as_deref(), ..said })
    })
}

#[cfg(test)]
mod tests;
