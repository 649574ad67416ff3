//! The names in a caption: `n3`, `c1`, `k1`, J, N and P, and links such as `[on the left](votes)`.

use recraft_i18n::NodeNames;
use recraft_i18n::wide::is_in_word;
use recraft_protocol::types::{ClientId, ClusterId, NodeId};
use recraft_sim::{codec_of_choice, codec_of_record};

use super::emphasis::{Emphasis, Span, spans};
use super::{Beat, BeatText, Shown, SymbolKind};

/// An entry that is a step of a split or a merge. It has a letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    Joint,
    New,
    Promise,
}

impl Sign {
    pub const ALL: [Self; 3] = [Self::Joint, Self::New, Self::Promise];

    #[must_use]
    pub const fn letter(self) -> char {
        match self {
            Self::Joint => 'J',
            Self::New => 'N',
            Self::Promise => 'P',
        }
    }
}

/// Words of a caption that its author has linked to something on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// Where the words begin and end in the text, in bytes.
    pub start: usize,
    pub end: usize,
    pub names: Shown,
}

/// A part of a text, and what it names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Piece<'a> {
    pub text: &'a str,
    pub names: Option<Shown>,
    pub emphasis: Emphasis,
}

impl Piece<'_> {
    /// Its text as readers see it. The words of a link can contain nodes, too.
    #[must_use]
    pub fn shown(&self, names: &NodeNames) -> String {
        if self.names.is_some() { nodes_by_name(self.text, names) } else { self.text.to_owned() }
    }
}

/// Takes the links out of a caption. Brackets that link to nothing on the stage stay as they are.
#[must_use]
pub fn read_links(written: &str) -> (String, Vec<Phrase>) {
    let mut text = String::new();
    let mut phrases = Vec::new();
    let mut parts = written.split('[');
    text.push_str(parts.next().unwrap_or_default());
    for part in parts {
        if let Some(Link { words, target, rest }) = Link::at_start_of(part)
            && let Some(names) = named_by_link(target)
        {
            phrases.push(Phrase { start: text.len(), end: text.len() + words.len(), names });
            text.push_str(words);
            text.push_str(rest);
        } else {
            text.push('[');
            text.push_str(part);
        }
    }
    (text, phrases)
}

/// What stands in the round brackets of each link, even if it is nothing on the stage.
pub fn link_targets(written: &str) -> impl Iterator<Item = &str> {
    written.split('[').skip(1).filter_map(Link::at_start_of).map(|link| link.target)
}

/// What follows an opening bracket: `words](target)rest`.
struct Link<'a> {
    words: &'a str,
    target: &'a str,
    rest: &'a str,
}

impl<'a> Link<'a> {
    fn at_start_of(text: &'a str) -> Option<Self> {
        let (words, after) = text.split_once(']')?;
        let (target, rest) = after.strip_prefix('(')?.split_once(')')?;
        if words.is_empty() { None } else { Some(Self { words, target, rest }) }
    }
}

/// The thing on the stage that the target of a link means.
#[must_use]
pub fn named_by_link(target: &str) -> Option<Shown> {
    if let Some(index) = target.strip_prefix("entry ") {
        return index.parse().ok().map(Shown::Index);
    }
    let kind = SymbolKind::WORDS.into_iter().find(|(word, _)| *word == target);
    kind.map(|(_, kind)| Shown::Kind(kind)).or_else(|| name(target))
}

/// What a word names without a link.
fn name(word: &str) -> Option<Shown> {
    let mut letters = word.chars();
    let first = letters.next()?;
    let digits = letters.as_str();
    if digits.is_empty() {
        return Sign::ALL.into_iter().find(|sign| sign.letter() == first).map(Shown::Sign);
    }
    // `parse` alone would accept "n+1".
    if !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let number = digits.parse().ok()?;
    match first {
        'n' => Some(Shown::Node(NodeId(number))),
        'c' => Some(Shown::Cluster(ClusterId(number))),
        'k' => Some(Shown::Client(ClientId(number))),
        _ => None,
    }
}

/// Divides a text into its names, its linked phrases, and the words between them.
#[must_use]
pub fn pieces<'a>(text: &'a str, phrases: &[Phrase]) -> Vec<Piece<'a>> {
    let mut pieces = Vec::new();
    for Span { bytes, emphasis } in spans(text) {
        let mut done = bytes.start;
        let first = phrases.partition_point(|phrase| phrase.end <= bytes.start);
        for phrase in phrases[first..].iter().take_while(|phrase| phrase.start < bytes.end) {
            let start = phrase.start.max(bytes.start);
            let end = phrase.end.min(bytes.end);
            if let Some(before) = text.get(done..start)
                && let Some(words) = text.get(start..end)
                && !words.is_empty()
            {
                add_names(before, emphasis, &mut pieces);
                pieces.push(Piece { text: words, names: Some(phrase.names), emphasis });
                done = end;
            }
        }
        add_names(&text[done..bytes.end], emphasis, &mut pieces);
    }
    pieces
}

/// The plain text of a caption as readers see it: with the names of the run in the place of `n1` and `n2`.
#[must_use]
pub fn with_node_names(text: &str, names: &NodeNames) -> String {
    pieces(text, &[]).iter().map(|piece| piece.shown(names)).collect()
}

/// A text of an author with the names of the run in the place of `n1` and `n2`. All else stays as it is.
#[must_use]
pub fn nodes_by_name(text: &str, names: &NodeNames) -> String {
    let mut pieces = Vec::new();
    add_names(text, Emphasis::default(), &mut pieces);
    let shown = |piece: &Piece| match piece.names {
        Some(Shown::Node(node)) if names.written().contains_key(&node) => names.of(node),
        _ => piece.text.to_owned(),
    };
    pieces.iter().map(shown).collect()
}

fn add_names<'a>(text: &'a str, emphasis: Emphasis, pieces: &mut Vec<Piece<'a>>) {
    let is_in_name = |letter: char| is_in_word(letter) || letter == '_';
    let mut done = 0;
    let mut start = 0;
    for chunk in text.split_inclusive(|letter| !is_in_name(letter)) {
        let word = chunk.trim_end_matches(|letter| !is_in_name(letter));
        if !emphasis.is_code
            && let Some(names) = name(word)
        {
            if done < start {
                pieces.push(Piece { text: &text[done..start], names: None, emphasis });
            }
            pieces.push(Piece { text: word, names: Some(names), emphasis });
            done = start + word.len();
        }
        start += chunk.len();
    }
    if done < text.len() {
        pieces.push(Piece { text: &text[done..], names: None, emphasis });
    }
}

impl Beat {
    /// The text of a caption or a question, or the right answer.
    #[must_use]
    pub fn pieces(&self) -> Vec<Piece<'_>> {
        match &self.says {
            BeatText::Caption { text, phrases, .. } => pieces(text, phrases),
            BeatText::Question { text, .. } | BeatText::Answer { text, .. } => pieces(text, &[]),
        }
    }

    /// What follows the word `showing`.
    #[must_use]
    pub fn shows(&self) -> &[Shown] {
        match &self.says {
            BeatText::Caption { shows, .. } | BeatText::Question { shows, .. } => shows,
            BeatText::Answer { .. } => &[],
        }
    }

    /// What the text names, and what `showing` adds.
    #[must_use]
    pub fn named(&self) -> Vec<Shown> {
        let in_text = self.pieces().into_iter().filter_map(|piece| piece.names);
        in_text.chain(self.shows().iter().copied()).collect()
    }
}

codec_of_record!(Phrase { start, end, names });
codec_of_choice!(Sign { 0 => Joint, 1 => New, 2 => Promise });

#[cfg(test)]
mod tests {
    use super::*;

    fn names(written: &str) -> (String, Vec<(String, Shown)>) {
        let (text, phrases) = read_links(written);
        let all = pieces(&text, &phrases);
        assert_eq!(all.iter().map(|piece| piece.text).collect::<String>(), text, "no word is lost");
        let named = all.iter().filter_map(|piece| Some((piece.text.to_owned(), piece.names?))).collect();
        (text, named)
    }

    #[test]
    fn whole_words_and_links_are_names() {
        let (text, named) = names("¿n3's J [llegó aquí](entry 2) to k1, [n1](c2)? P");
        assert_eq!(text, "¿n3's J llegó aquí to k1, n1? P");
        let expected = [
            ("n3", Shown::Node(NodeId(3))),
            ("J", Shown::Sign(Sign::Joint)),
            ("llegó aquí", Shown::Index(2)),
            ("k1", Shown::Client(ClientId(1))),
            ("n1", Shown::Cluster(ClusterId(2))),
            ("P", Shown::Sign(Sign::Promise)),
        ];
        assert_eq!(named, expected.map(|(text, shown)| (text.to_owned(), shown)));
    }

    #[test]
    fn other_words_and_brackets_stay_text() {
        for written in
            ["No C_n1 an1 n1x n n99999999999", "log[3] [a](https://a.org) [](votes) [[x] (y) [", ""]
        {
            assert_eq!(names(written), (written.to_owned(), Vec::new()));
        }
    }
}
