//! One line of a lecture: its heading, its bullet, and the URLs of the lab in it.

use recraft_session::link::parse;

use super::target::{names_something, place_in, query_of};

/// No URL of the lab ends with one of these signs.
const AFTER_URL: &str = ".,;。，；！？\"”“’»«」』】";

/// A URL of the lab, and the words around it.
pub struct Linked {
    pub title: String,
    pub address: String,
}

pub fn heading_of(line: &str) -> Option<&str> {
    let words = line.strip_prefix('#')?.trim_start_matches('#');
    if words.is_empty() || words.starts_with(char::is_whitespace) { Some(words.trim()) } else { None }
}

/// The words of an item of a list, which begins with a sign or a number.
pub fn bullet_of(line: &str) -> Option<&str> {
    let after_number = line.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let words = if after_number.len() < line.len() {
        after_number.strip_prefix(['.', ')'])?
    } else {
        line.strip_prefix(['-', '*', '+', '•'])?
    };
    if words.starts_with(char::is_whitespace) { Some(words.trim_start()) } else { None }
}

/// What follows the label in the definition of a link: `[label]: target`.
pub fn defined_target(line: &str) -> Option<&str> {
    let (_label, rest) = line.strip_prefix('[')?.split_once(']')?;
    rest.strip_prefix(':').map(str::trim_start)
}

/// Whether the line defines a link to nowhere, which is a common way to write a comment: `[//]: # (n3 wins)`.
pub fn is_comment(line: &str) -> bool {
    let Some(target) = defined_target(line) else { return false };
    let Some(text) = target.strip_prefix('#').or_else(|| target.strip_prefix("<>")) else { return false };
    let text = text.trim();
    let is_between = |opening, closing| text.starts_with(opening) && text.ends_with(closing);
    text.is_empty() || is_between('(', ')') || is_between('"', '"') || is_between('\'', '\'')
}

/// Whether the author probably meant a part of this line as such a comment. Code between backticks does not count.
pub fn resembles_comment(line: &str) -> bool {
    const MARKERS: [&str; 6] = ["[//]:", "[comment]:", "]: # (", "]: # \"", "]: # '", "]: <>"];
    let mut outside_code = line.split('`').step_by(2);
    outside_code.any(|text| MARKERS.iter().any(|marker| text.contains(marker)))
}

/// The addresses of the lab in a line: in links, and as words. Each has the words before it as its title, and the last one
/// also has those after it.
pub fn links_in(line: &str) -> Vec<Linked> {
    let mut links: Vec<Linked> = Vec::new();
    let mut words = String::new();
    let mut rest = line;
    while let Some((before, after)) = rest.split_once("](") {
        let end = closing_bracket(after).unwrap_or(after.len());
        let (lead, inside) = before.rsplit_once('[').unwrap_or(("", before));
        take_words(lead, &mut words, &mut links);
        words += inside;
        // In Markdown, a tip in quotation marks can follow the address.
        let target = after[..end].split(" \"").next().unwrap_or_default();
        if let Some(address) = address_of(target) {
            links.push(Linked { title: std::mem::take(&mut words), address });
        }
        rest = after.get(end + 1..).unwrap_or_default();
    }
    take_words(rest, &mut words, &mut links);
    if let Some(last) = links.last_mut() {
        last.title += &words;
    }
    for link in &mut links {
        link.title =
            link.title.trim_matches(|sign: char| sign.is_whitespace() || ":,-–".contains(sign)).into();
    }
    links
}

/// Each word of this text is an address, or belongs to the `title` of the next one.
fn take_words(text: &str, title: &mut String, links: &mut Vec<Linked>) {
    for word in text.split_inclusive(char::is_whitespace) {
        match address_of(without_closing_signs(word.trim_end())) {
            Some(address) => links.push(Linked { title: std::mem::take(title), address }),
            None => *title += word,
        }
    }
}

/// Removes what follows a URL in a sentence: punctuation, closing quotation marks and closing brackets.
fn without_closing_signs(word: &str) -> &str {
    let Some((before, logs)) = word.split_once("#logs=") else {
        return word.trim_end_matches(|sign| AFTER_URL.contains(sign) || "!?:*')]）".contains(sign));
    };
    // Typed logs can end with brackets and other signs of their own.
    let mut word = word.trim_end_matches(|sign| AFTER_URL.contains(sign));
    for (opening, closing) in [("(", ")"), ("[", "]"), ("（", "）"), ("'", "'"), ("**", "**")] {
        if before.starts_with(opening) || logs.matches(closing).count() > logs.matches(opening).count() {
            word = word.strip_suffix(closing).unwrap_or(word);
        }
    }
    word.trim_end_matches(|sign| AFTER_URL.contains(sign))
}

/// Where the bracket closes that has opened before this text. Names such as `(a)` have brackets, too.
fn closing_bracket(text: &str) -> Option<usize> {
    let mut depth = 0_usize;
    for (index, sign) in text.char_indices() {
        match sign {
            '(' => depth += 1,
            ')' if depth == 0 => return Some(index),
            ')' => depth -= 1,
            _ => {}
        }
    }
    None
}

fn address_of(written: &str) -> Option<String> {
    // Editors of Markdown and HTML protect some signs. An address of the lab has no backslash of its own.
    let whole =
        written.trim().trim_start_matches('<').trim_end_matches('>').replace("&amp;", "&").replace('\\', "");
    let place = place_in(&whole)?;
    let is_ours = if place.len() == whole.len() {
        // It can mean no other site. So a typing mistake in it gets a message.
        place.contains('=')
    } else {
        !whole.contains('`') && (names_something(place) || parse(&query_of(place)).0.chapters.is_some())
    };
    if is_ours { Some(place.into()) } else { None }
}
