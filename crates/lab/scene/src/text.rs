//! Estimates the width of texts. The layout must work without access to fonts. So the widths are those of
//! common sans-serif fonts, and a little larger to be safe.

use recraft_i18n::safe_name::is_invisible;
use recraft_i18n::{is_chinese, wide};

/// How much wider than the estimate a font can be.
const MARGIN: f32 = 1.05;

/// The approximate width of `text` at a font size of `size` pixels.
#[must_use]
pub fn width(text: &str, size: f32) -> f32 {
    text.chars().map(char_ems).sum::<f32>() * MARGIN * size
}

fn char_ems(c: char) -> f32 {
    match c {
        _ if is_invisible(c) => 0.0,
        // These are exactly square in every font, so they need no margin.
        _ if wide::is_wide(c) => 1.0 / MARGIN,
        // Chinese fonts have wide forms of these signs.
        '“' | '”' | '‘' | '’' | '…' | '—' if is_chinese() => 1.0 / MARGIN,
        'i' | 'j' | 'l' | '\'' | '|' => 0.25,
        ' ' | '.' | ',' | ':' | ';' | '!' | 'f' | 't' | 'I' | '/' | '·' => 0.31,
        '(' | ')' | 'r' | '-' | '[' | ']' => 0.37,
        'm' | 'M' | 'W' | 'w' | '…' | '@' | '%' => 0.88,
        'A'..='Z' => 0.70,
        'c' | 'k' | 's' | 'v' | 'x' | 'y' | 'z' => 0.53,
        // These are Cyrillic letters, and then emoji.
        '\u{400}'..='\u{52f}' => 0.66,
        '\u{2e80}'.. => 1.0,
        _ => 0.58,
    }
}

/// Breaks `text` into lines with at most `limit` pixels. If it needs more than `lines` lines, it
/// ends with an ellipsis.
#[must_use]
pub fn wrap(text: &str, size: f32, limit: f32, lines: usize) -> Vec<String> {
    let all = wide::lines(text, &|line| width(line, size) <= limit);
    let (whole, rest) = all.split_at(lines.clamp(1, all.len()) - 1);
    let mut out: Vec<String> = whole.iter().map(|line| line.trim_end().to_owned()).collect();
    out.push(clip(&rest.concat(), size, limit));
    out
}

/// Shortens `text` to `limit` pixels. A shortened text ends with an ellipsis.
pub fn clip(text: &str, size: f32, limit: f32) -> String {
    if width(text, size) <= limit {
        return text.to_owned();
    }
    let mut room = limit - width("…", size);
    let fitting: String = text
        .chars()
        .take_while(|&c| {
            room -= char_ems(c) * MARGIN * size;
            room >= 0.0
        })
        .collect();
    format!("{}…", fitting.trim_end_matches([' ', '…', ',', '，', '、', '。', '（', '“']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrapped_lines_fit_the_width_and_keep_all_words() {
        let text = "waiting for C_joint: 2 of 5 hold it, 1 more needed";
        let lines = wrap(text, 10.0, 120.0, 9);
        assert!(lines.len() > 1 && lines.iter().all(|line| width(line, 10.0) <= 120.0));
        assert_eq!(lines.join(" "), text);
    }

    #[test]
    fn text_that_does_not_fit_ends_in_an_ellipsis() {
        let lines = wrap("one two three four five six seven eight nine", 10.0, 60.0, 2);
        assert_eq!(lines.len(), 2);
        assert!(lines[1].ends_with('…') && width(&lines[1], 10.0) <= 60.0);
        assert!(clip("abcdefghijklmnop", 10.0, 40.0).ends_with('…'));
    }

    #[test]
    fn chinese_has_square_characters_and_breaks_without_spaces() {
        assert!((width("领导人。", 10.0) - 40.0).abs() < 0.01);
        assert_eq!(wrap("等待选票，还差一票。", 10.0, 41.0, 9), ["等待选", "票，还差", "一票。"]);
        assert_eq!(wrap("等待选票，还差一票。", 10.0, 41.0, 2), ["等待选", "票，还…"]);
    }
}
