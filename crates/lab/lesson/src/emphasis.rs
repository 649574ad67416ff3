//! Bold words and code in a caption. Authors write them as in Markdown, between two stars and between backticks.

use std::ops::Range;

use recraft_sim::order::Order;

const BOLD: &str = "**";
const CODE: &str = "`";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Emphasis {
    pub is_bold: bool,
    pub is_code: bool,
}

/// A part of a text between two delimiters.
pub(crate) struct Span {
    pub(crate) bytes: Range<usize>,
    pub(crate) emphasis: Emphasis,
}

/// The whole text without its delimiters. A delimiter without a partner stays text.
pub(crate) fn spans(text: &str) -> Vec<Span> {
    let mut spans = Vec::new();
    let mut emphasis = Emphasis::default();
    let mut start = 0;
    for delimiter in delimiters(text) {
        spans.push(Span { bytes: start..delimiter, emphasis });
        if text[delimiter..].starts_with(CODE) {
            emphasis.is_code = !emphasis.is_code;
            start = delimiter + CODE.len();
        } else {
            emphasis.is_bold = !emphasis.is_bold;
            start = delimiter + BOLD.len();
        }
    }
    spans.push(Span { bytes: start..text.len(), emphasis });
    spans
}

/// Where the delimiters that have a partner begin, in their order.
fn delimiters(text: &str) -> Vec<usize> {
    let mut found = Vec::new();
    let mut open_bold = None;
    let mut done = 0;
    for (at, _) in text.match_indices(['*', '`']) {
        if at < done {
            continue;
        }
        if let Some(rest) = text[at..].strip_prefix(CODE) {
            let Some(length) = rest.find(CODE) else { continue };
            let close = at + CODE.len() + length;
            if length > 0 {
                found.extend([at, close]);
            }
            done = close + CODE.len();
        } else if let Some(rest) = text[at..].strip_prefix(BOLD) {
            // Stars must touch their words, so that `2 ** 3` stays as it is.
            let is_gap = |sign: char| sign.is_whitespace() || sign == '*';
            if let Some(open) = open_bold
                && !text[..at].ends_with(is_gap)
            {
                found.extend([open, at]);
                open_bold = None;
            } else if !rest.starts_with(is_gap) {
                open_bold = Some(at);
            }
            done = at + BOLD.len();
        }
    }
    found.order_by(Ord::cmp);
    found
}

#[cfg(test)]
mod tests {
    use crate::{pieces, read_links};

    /// Each piece, with `b` for bold, `c` for code and `n` for a name.
    fn read(written: &str) -> Vec<String> {
        let (text, phrases) = read_links(written);
        let flag = |is_set: bool, letter| if is_set { letter } else { "" };
        let pieces = pieces(&text, &phrases).into_iter().map(|piece| {
            let bold = flag(piece.emphasis.is_bold, "b");
            let code = flag(piece.emphasis.is_code, "c");
            format!("{bold}{code}{}:{}", flag(piece.names.is_some(), "n"), piece.text)
        });
        pieces.collect()
    }

    #[test]
    fn bold_words_can_contain_code_names_and_links() {
        assert_eq!(read("**n1 sets `term`** now"), ["bn:n1", "b: sets ", "bc:term", ": now"]);
        assert_eq!(read("[the **one**](n2), [`x`](keys)"), ["n:the ", "bn:one", ":, ", "cn:x"]);
        assert_eq!(read("是**领导人**。"), [":是", "b:领导人", ":。"]);
    }

    #[test]
    fn code_contains_neither_names_nor_bold_words() {
        assert_eq!(read("`n1 **N**`"), ["c:n1 **N**"]);
    }

    #[test]
    fn delimiters_without_a_partner_stay_text() {
        for written in ["2 ** 3 ** 4", "a ` b", "**open", "``", "****", "a * b *", "**"] {
            assert_eq!(read(written), [format!(":{written}")]);
        }
    }
}
