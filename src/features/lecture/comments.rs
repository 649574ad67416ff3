//! Takes the comments out of a lecture's lines. A comment is a speaker's note and can contain the answer, so the room must not see it.

use super::line::{heading_of, links_in};

const BEGINS: &str = "<!--";
const ENDS: &str = "-->";
/// What word processors make of [`ENDS`].
const ARROWS: [&str; 5] = ["→", "⟶", "–>", "—>", "->"];

/// The two parts of a line.
#[derive(Default)]
pub struct Parts {
    pub visible: String,
    /// The comments, with their delimiters.
    pub hidden: String,
    pub has_unclosed_comment: bool,
    /// Whether the line would begin a slide outside a comment.
    pub hides_slide: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum CommentState {
    #[default]
    Outside,
    Inside,
    /// In a comment without an end. It hides only the rest of its paragraph, and never a slide.
    Unclosed,
}

impl CommentState {
    /// Splits the next line. `later` has the lines after it.
    pub fn split(&mut self, line: &str, later: &[&str]) -> Parts {
        if *self == Self::Unclosed && (line.trim().is_empty() || begins_slide(line)) {
            *self = Self::Outside;
        }
        let mut parts =
            Parts { hides_slide: *self == Self::Inside && begins_slide(line), ..Parts::default() };
        let mut rest = line;
        while !rest.is_empty() {
            if *self == Self::Outside {
                let Some(start) = start_of_comment(rest) else {
                    parts.visible += rest;
                    break;
                };
                parts.visible += &rest[..start];
                parts.hidden += BEGINS;
                rest = &rest[start + BEGINS.len()..];
                *self = if is_closed(rest, later) { Self::Inside } else { Self::Unclosed };
                parts.has_unclosed_comment |= *self == Self::Unclosed;
            } else if let Some((comment, after)) = rest.split_once(ENDS) {
                parts.hidden += comment;
                parts.hidden += ENDS;
                rest = after;
                *self = Self::Outside;
            } else {
                parts.hidden += rest;
                break;
            }
        }
        if *self == Self::Unclosed && ARROWS.iter().any(|arrow| line.trim_end().ends_with(arrow)) {
            *self = Self::Outside;
        }
        parts
    }
}

fn begins_slide(line: &str) -> bool {
    heading_of(line.trim()).is_some() || !links_in(line).is_empty()
}

/// Where the first comment begins. Directly after a backtick that opens code, the delimiter is only text.
fn start_of_comment(text: &str) -> Option<usize> {
    let opens_code = |before: &str| before == "`" || before.ends_with(" `");
    text.match_indices(BEGINS).map(|(start, _)| start).find(|&start| !opens_code(&text[..start]))
}

/// Whether a comment ends before the next one begins.
fn is_closed(rest: &str, later: &[&str]) -> bool {
    for line in std::iter::once(&rest).chain(later) {
        if let Some((before, _)) = line.split_once(BEGINS) {
            return before.contains(ENDS);
        }
        if line.contains(ENDS) {
            return true;
        }
    }
    false
}
