//! The words and numbers of the rulebook's lines.

use recraft_explain::words::rulebook::{STRUCK, is_own_choice, text};
use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_rules::book::{Line, LineSet};

use super::element::{Element, el, fragment, span};

/// The number and the words of a line. If it is off, the words that its switch removes are struck out.
pub fn numbered(line: Line, is_off: bool) -> Element {
    let mut words = span("rule-words");
    for (index, piece) in text(line).split(STRUCK).enumerate() {
        words = match index % 2 {
            1 if is_off => words.child(el("s").child(with_code(piece))),
            1 => words.child(span("removable").child(with_code(piece))),
            _ => words.child(with_code(piece)),
        };
    }
    if is_own_choice(line) {
        words = words.child(signs().space).child(span("own-choice").child(t!("our choice")));
    }
    fragment().child(span("rule-number").child(line.number())).child(" ").child(words)
}

fn with_code(text: &'static str) -> Element {
    let piece = |(index, piece): (usize, &'static str)| {
        if index % 2 == 1 { el("code").child(piece) } else { fragment().child(piece) }
    };
    fragment().children(text.split('`').enumerate().map(piece))
}

/// The numbers of some lines, for use within a sentence.
pub fn numbers(lines: LineSet) -> String {
    lines.iter().map(|line| line.number().to_string()).collect::<Vec<_>>().join(signs().list)
}
