//! Suggests the next word while you write a scenario. The suggestions come from the grammar itself, so they
//! always fit.

use recraft_protocol::table::SmallSet;
use recraft_sim::codec_of_record;

use crate::error::Problem;
use crate::expected::{Expected, TokenKind};
use crate::lex::is_word_part;
use crate::parse;
use crate::typed::Plain;

/// No rule accepts this character, so the error lists everything that the grammar expects in its place.
const NOTHING: char = '\u{203d}';
/// The largest number of words that are offered. All words with which a line can begin must fit.
const WORDS_MAX: usize = 120;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completion {
    /// How many characters of the word are already typed.
    pub typed: u32,
    /// Each word replaces the characters that are already typed.
    pub words: Vec<String>,
}

codec_of_record!(Completion { typed, words });

/// What can come next after the beginning of a scenario: words of the language, and names that it already
/// contains.
#[must_use]
pub fn complete(before: &str) -> Completion {
    let line = before.rsplit('\n').next().unwrap_or_default();
    if is_in_text(line) || is_in_text(&Plain::of(line).text) {
        return Completion::default();
    }
    let typed: String =
        line.chars().rev().take_while(|&c| is_word_part(c)).collect::<Vec<_>>().into_iter().rev().collect();
    let stem = &before[..before.len() - typed.len()];
    let number = before.matches('\n').count() + 1;
    let column = line.chars().count() - typed.chars().count() + 1;
    let errors = parse(&format!("{stem}{NOTHING}")).err().unwrap_or_default();
    let expected = errors.into_iter().find_map(|error| match error.problem {
        Problem::Unexpected { expected, .. } if (error.line, error.column) == (number, column) => {
            Some(expected)
        }
        _ => None,
    });
    let mut words: Vec<String> = Vec::new();
    for word in expected.unwrap_or_default().iter().flat_map(|what| choices(what, before)) {
        let fits = word.to_lowercase().starts_with(&typed.to_lowercase());
        if fits && word != typed && !words.contains(&word) {
            words.push(word);
        }
    }
    words.truncate(WORDS_MAX);
    Completion { typed: typed.chars().count() as u32, words }
}

/// Whether the end of a line is inside quotation marks or a comment.
fn is_in_text(line: &str) -> bool {
    let mut quoted = false;
    let mut escaped = false;
    for c in line.chars() {
        match c {
            '#' if !quoted => return true,
            '"' if !escaped => quoted = !quoted,
            _ => {}
        }
        escaped = quoted && c == '\\' && !escaped;
    }
    quoted
}

/// The words to offer for something that the grammar expects.
fn choices(what: &Expected, text: &str) -> Vec<String> {
    let kind = match what {
        Expected::Word(word) => return vec![word.clone()],
        Expected::Kind(kind) => kind,
    };
    match kind {
        TokenKind::Node => numbered(text, "n"),
        TokenKind::Cluster => numbered(text, "c"),
        TokenKind::Client => numbered(text, "k"),
        TokenKind::Transaction => numbered(text, "tx"),
        TokenKind::Message => numbered(text, "m"),
        TokenKind::NameOfNode => names(text),
        TokenKind::Time => ["100ms", "300ms", "1s", "2s"].map(str::to_owned).to_vec(),
        TokenKind::Quoted => vec!["\"\"".to_owned()],
        _ => Vec::new(),
    }
}

/// The names with these letters in a text, such as `n1` and `n2`, and always the first one.
fn numbered(text: &str, letters: &str) -> Vec<String> {
    let mut numbers = SmallSet::new();
    numbers.insert(1);
    for word in text.split(|c: char| !is_word_part(c)) {
        numbers.extend(word.strip_prefix(letters).and_then(|digits| digits.parse::<u32>().ok()));
    }
    if letters == "n" {
        let nodes =
            text.lines().find_map(|line| line.trim().strip_prefix("nodes ")?.trim().parse::<u32>().ok());
        numbers.extend(1..=nodes.unwrap_or(1).min(12));
    }
    numbers.iter().map(|number| format!("{letters}{number}")).collect()
}

/// The names that a scenario gives to nodes.
fn names(text: &str) -> Vec<String> {
    let given = text
        .lines()
        .filter_map(|line| line.trim().strip_prefix("let ")?.split_once(" be ").map(|(name, _)| name.trim()));
    given.collect::<SmallSet<_>>().iter().map(|&name| name.to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::grammar::nodes::VERBS;

    /// Earlier versions allowed these names, so they stay allowed.
    const MAY_BE_NAMES: &[&str] =
        &["group", "then", "see", "in", "for", "any", "every", "ring", "chances", "entry"];

    const HEAD: &str = "recraft scenario 1\nnodes 3\nuntil c1 has a leader\nlet boss be the leader of c1\n";

    fn words(line: &str) -> Vec<String> {
        complete(&format!("{HEAD}{line}")).words
    }

    #[test]
    fn the_start_of_a_line_is_completed() {
        assert_eq!(words("cra"), ["crash"]);
        assert!(words("").contains(&"say".to_owned()) && words("").contains(&"ask".to_owned()));
        assert_eq!(complete("").words, ["recraft"]);
        assert_eq!(complete(&format!("{HEAD}cra")).typed, 3);
    }

    #[test]
    fn nodes_and_their_names_are_suggested_where_a_node_fits() {
        let crash = words("crash ");
        for name in ["n1", "n2", "n3", "boss", "the"] {
            assert!(crash.contains(&name.to_owned()), "{name}: {crash:?}");
        }
        assert_eq!(words("crash b"), ["boss"]);
        assert!(!words("crash ").contains(&"c1".to_owned()));
    }

    #[test]
    fn every_word_after_an_item_is_known_as_a_verb() {
        let begins_node = words("crash n1 ");
        for item in ["n1", "c1", "k1", "any of n1", "every node of c1"] {
            let mut after = words(&format!("expect {item} "));
            after.retain(|word| {
                !VERBS.contains(&word.as_str()) && !begins_node.contains(word) && word != "to"
            });
            assert_eq!(after, [""; 0], "after {item}");
        }
    }

    #[test]
    fn a_word_after_nodes_cannot_be_the_name_of_a_node() {
        let lines = [
            "crash n1 ",
            "compact n1 ",
            "add n1 ",
            "remove n1 ",
            "partition n1 ",
            "change members of c1: add n1 ",
            "let n1 ",
            "promote n1 ",
            "merge c1 with c1 keeping n1 ",
            "say \"\" showing n1 ",
        ];
        for line in lines {
            for word in
                words(line).iter().filter(|word| word.chars().all(char::is_alphabetic) && *word != "boss")
            {
                let named = parse(&format!("{HEAD}let {word} be n1"));
                // Older scenarios can have given the word for a kind of marks to a node. Then it means the node.
                let is_kind = recraft_lesson::SymbolKind::WORDS.iter().any(|(kind, _)| kind == word);
                assert!(named.is_err() || is_kind || MAY_BE_NAMES.contains(&word.as_str()), "{line}{word}");
            }
        }
    }

    #[test]
    fn names_of_mistakes_and_properties_are_suggested() {
        assert_eq!(
            complete("recraft scenario 1\nnodes 3\nset mistake forget-v").words,
            ["forget-vote-at-restart"]
        );
        assert_eq!(words("expect violation election"), ["election-safety"]);
    }

    #[test]
    fn strings_comments_and_wrong_words_get_no_suggestions() {
        assert!(words("say \"the leader of ").is_empty());
        assert!(words("say \"a \\\" b ").is_empty());
        assert!(words("# cra").is_empty());
        assert!(words("nonsense cra").is_empty());
        assert_eq!(words("say \"a\" sho"), ["showing"]);
    }
}
