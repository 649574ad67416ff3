//! Splits free text into words, numbers and symbols, for lines that people have worded themselves.

use recraft_i18n::wide::is_wide;

/// A part of a line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Token<'a> {
    Word(&'a str),
    Number(i64),
    /// `->`
    Right,
    /// `<-`
    Left,
    Sign(char),
}

/// In a longer line, only the beginning is about Raft.
const TOKENS_MAX: usize = 5_000;

/// The parts of a line, in order.
pub(crate) fn tokens(text: &str) -> Vec<Token<'_>> {
    let mut found = Vec::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next()
        && found.len() < TOKENS_MAX
    {
        let length = |is: fn(char) -> bool| rest.find(|c| !is(c)).unwrap_or(rest.len());
        let (token, taken) = if first.is_alphabetic() {
            let taken = length(char::is_alphabetic);
            (Some(Token::Word(&rest[..taken])), taken)
        } else if first.is_ascii_digit() {
            let taken = length(|c| c.is_ascii_digit());
            (rest[..taken].parse().ok().map(Token::Number), taken)
        } else if rest.starts_with("->") {
            (Some(Token::Right), 2)
        } else if rest.starts_with("<-") {
            (Some(Token::Left), 2)
        } else if first == '-'
            && rest[1..].starts_with(|c: char| c.is_ascii_digit())
            && !matches!(found.last(), Some(Token::Number(_)))
        {
            let taken = 1 + rest[1..].find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len() - 1);
            (rest[..taken].parse().ok().map(Token::Number), taken)
        } else {
            ((!first.is_whitespace()).then_some(Token::Sign(first)), first.len_utf8())
        };
        found.extend(token);
        rest = &rest[taken..];
    }
    found
}

/// The number after a name, as in `T3`, `T:3`, `term = 3` or `[logterm: 3`.
pub(crate) fn number_after(tokens: &[Token<'_>], names: &[&str]) -> Option<i64> {
    tokens.iter().enumerate().find_map(|(place, token)| {
        let Token::Word(word) = token else { return None };
        if !names.iter().any(|name| name.eq_ignore_ascii_case(word)) {
            return None;
        }
        let mut after = tokens[place + 1..].iter().take(3);
        let number = after.find(|token| !matches!(token, Token::Sign(':' | '=' | '(' | '[')))?;
        if let Token::Number(number) = number { Some(*number) } else { None }
    })
}

/// The words of a line, without words that carry no meaning.
pub(crate) fn words<'a>(tokens: &[Token<'a>]) -> Vec<&'a str> {
    const FILLERS: [&str; 9] = ["a", "an", "the", "to", "new", "now", "as", "into", "its"];
    let word = |token: &Token<'a>| match token {
        Token::Word(word) if !FILLERS.iter().any(|filler| filler.eq_ignore_ascii_case(word)) => Some(*word),
        _ => None,
    };
    tokens.iter().filter_map(word).collect()
}

/// Whether the text contains the words of a phrase next to each other. Longer words also match: `vote` finds
/// `votes`. `|` separates alternatives for a word.
pub(crate) fn has_phrase(words: &[&str], phrase: &str) -> bool {
    let parts = || phrase.split(' ');
    (0..words.len()).any(|from| {
        let mut words = words[from..].iter();
        parts().all(|part| words.next().is_some_and(|word| part.split('|').any(|part| fits(word, part))))
    })
}

/// The same for a phrase with gaps. Its pieces must come in their order, and any words can be between them.
pub(crate) fn has_pieces<'a>(words: &[&str], pieces: impl Iterator<Item = &'a str>) -> bool {
    let mut rest = words.to_vec();
    for piece in pieces {
        let length = piece.split(' ').count();
        let Some(place) = rest.windows(length).position(|words| has_phrase(words, piece)) else {
            return false;
        };
        rest.drain(..place + length - 1);
        // A run of Chinese characters can also contain the next piece.
        let run = rest[0];
        let mut last_parts = piece.rsplit(' ').next().unwrap_or_default().split('|');
        let end = last_parts.find_map(|part| Some(place_in(run, part)? + part.len())).unwrap_or(run.len());
        rest[0] = if run.contains(is_wide) { &run[end..] } else { "" };
    }
    true
}

fn fits(word: &str, part: &str) -> bool {
    place_in(word, part).is_some()
}

/// Chinese has no spaces, so a whole run of its characters is one word here. A part of a phrase can begin anywhere in it.
fn place_in(word: &str, part: &str) -> Option<usize> {
    if part.starts_with(is_wide) {
        word.char_indices().map(|(at, _)| at).find(|at| begins(&word[*at..], part))
    } else if begins(word, part) {
        Some(0)
    } else {
        None
    }
}

/// Whether a word begins with `part`, in small or capital letters.
pub(crate) fn begins(word: &str, part: &str) -> bool {
    word.get(..part.len()).is_some_and(|start| start.eq_ignore_ascii_case(part))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_split_into_words_numbers_and_symbols() {
        let line = tokens("S1 -> S0 PLI: 4 (-1, 0) VF:-1 2-3");
        assert_eq!(line[..3], [Token::Word("S"), Token::Number(1), Token::Right]);
        assert_eq!(number_after(&line, &["pli"]), Some(4));
        assert_eq!(number_after(&line, &["VF"]), Some(-1));
        assert_eq!(line[line.len() - 3..], [Token::Number(2), Token::Sign('-'), Token::Number(3)]);
    }

    #[test]
    fn a_phrase_matches_despite_other_endings_or_extra_words() {
        let line = words(&tokens("S1 Achieved Majority for T1 (3), converting to Leader"));
        assert!(has_phrase(&line, "converting leader"));
        assert!(has_phrase(&line, "achieve major"));
        assert!(!has_phrase(&line, "leader converting"));
    }

    #[test]
    fn a_chinese_phrase_can_begin_inside_of_a_run_of_characters() {
        let line = words(&tokens("节点1在任期3中成为Leader了"));
        assert!(has_phrase(&line, "成为leader") && has_phrase(&line, "当选|成为"));
        assert!(!has_phrase(&line, "成为候选人") && !has_phrase(&line, "eader"));
    }
}
