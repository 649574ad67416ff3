//! A lecture as text: a list of moments in Markdown.
//!
//! ```markdown
//! # A heading
//! A few lines of text.
//!
//! - [A title](?lesson=02-leader-election&step=4&last=12)
//! ```
//!
//! A line with an address of the lab is a moment on the stage. A heading and the lines below it are a moment with text.
//! The reader knows only these lines of Markdown, because a library for all of it would delay each visitor's first picture.

use recraft_words::t;

use super::target::{names_something, place_in};

/// The longest text, in bytes. It still fits into a link.
pub const TEXT_MAX: usize = 120_000;
pub const MOMENTS_MAX: usize = 300;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lecture {
    pub moments: Vec<Moment>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The heading, or the words of the link. It can be empty.
    pub title: String,
    pub content: Content,
    /// Its lines as the user has written them, so that a new order keeps their form.
    source: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    Text(Vec<Block>),
    /// The part of an address from `?` or `#` on. It opens in this lab, whichever host the text names.
    Address(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    Line(String),
    Bullets(Vec<String>),
}

impl Moment {
    pub fn of_address(title: &str, address: &str) -> Self {
        let title = title.replace('[', "(").replace(']', ")").replace(['\n', '\r'], " ");
        let source = format!("- [{title}]({address})");
        Self { title, content: Content::Address(address.into()), source }
    }

    pub fn of_heading(title: &str) -> Self {
        Self { title: title.into(), content: Content::Text(Vec::new()), source: format!("## {title}") }
    }

    pub fn address(&self) -> Option<&str> {
        if let Content::Address(address) = &self.content { Some(address) } else { None }
    }
}

impl Lecture {
    /// # Errors
    /// Says which limit the text exceeds.
    pub fn read(text: &str) -> Result<Self, String> {
        if text.len() > TEXT_MAX {
            return Err(too_long());
        }
        let mut lecture = Self::default();
        for line in text.trim_start_matches('\u{feff}').split(['\n', '\r']) {
            lecture.read_line(line);
        }
        if lecture.moments.len() > MOMENTS_MAX {
            return Err(t!(
                "This lecture is too long. It can have at most {limit} moments. Divide it into two lectures.",
                limit = MOMENTS_MAX
            ));
        }
        Ok(lecture)
    }

    fn read_line(&mut self, written: &str) {
        let line = written.trim();
        let is_rule = line.len() >= 3 && line.chars().all(|sign| "-=*_".contains(sign));
        if line.is_empty() || is_rule {
            return;
        }
        let source = written.trim_end().to_owned();
        if let Some(heading) = heading_of(line) {
            self.moments.push(Moment { source, ..Moment::of_heading(heading) });
            return;
        }
        let bullet = bullet_of(line);
        if let Some(Linked { title, address }) = linked_in(bullet.unwrap_or(line)) {
            self.moments.push(Moment { title, content: Content::Address(address), source });
            return;
        }
        if self.moments.last().is_none_or(|last| last.address().is_some()) {
            // Without an empty heading, it would join the text before it when the order changes.
            self.moments.push(Moment { source: "##".into(), ..Moment::of_heading("") });
        }
        let Some(Moment { content: Content::Text(blocks), source: lines, .. }) = self.moments.last_mut()
        else {
            return;
        };
        match (bullet, blocks.last_mut()) {
            (Some(bullet), Some(Block::Bullets(bullets))) => {
                bullets.push(bullet.into());
                *lines += "\n";
            }
            (Some(bullet), _) => {
                blocks.push(Block::Bullets(vec![bullet.into()]));
                *lines += "\n\n";
            }
            (None, _) => {
                blocks.push(Block::Line(line.into()));
                *lines += "\n\n";
            }
        }
        *lines += &source;
    }

    pub fn text(&self) -> String {
        let mut text = String::new();
        let mut is_in_list = false;
        for moment in &self.moments {
            let goes_on = is_in_list && moment.address().is_some();
            if !text.is_empty() && !goes_on {
                text.push('\n');
            }
            text += &moment.source;
            text.push('\n');
            is_in_list = moment.address().is_some();
        }
        text
    }

    /// The first heading.
    pub fn title(&self) -> &str {
        let is_heading = |moment: &&Moment| moment.address().is_none() && !moment.title.is_empty();
        self.moments.iter().find(is_heading).map_or(t!("Your lecture"), |moment| &moment.title)
    }
}

pub fn too_long() -> String {
    t!(
        "This lecture is too long. It can have at most {limit} kB. Divide it into two lectures.",
        limit = TEXT_MAX / 1000
    )
}

fn heading_of(line: &str) -> Option<&str> {
    let words = line.strip_prefix('#')?.trim_start_matches('#');
    if words.is_empty() || words.starts_with(char::is_whitespace) { Some(words.trim()) } else { None }
}

/// The words of an item of a list, which begins with a sign or a number.
fn bullet_of(line: &str) -> Option<&str> {
    let after_number = line.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let words = if after_number.len() < line.len() {
        after_number.strip_prefix(['.', ')'])?
    } else {
        line.strip_prefix(['-', '*', '+', '•'])?
    };
    if words.starts_with(char::is_whitespace) { Some(words.trim_start()) } else { None }
}

struct Linked {
    title: String,
    address: String,
}

/// The address of the lab in a line: in a link, or as a word. The other words are its title.
fn linked_in(line: &str) -> Option<Linked> {
    if let Some((before, rest)) = line.split_once("](")
        && let Some((lead, words)) = before.rsplit_once('[')
    {
        let end = closing_bracket(rest).unwrap_or(rest.len());
        let address = address_of(&rest[..end])?;
        let after = rest.get(end + 1..).unwrap_or_default();
        return Some(Linked { title: format!("{lead}{words}{after}").trim().into(), address });
    }
    let (word, address) = line.split_whitespace().find_map(|word| Some((word, address_of(word)?)))?;
    let title = line.replacen(word, "", 1);
    let title = title.trim_matches(|sign: char| sign.is_whitespace() || ":-–".contains(sign));
    Some(Linked { title: title.into(), address })
}

/// Where the bracket closes that has opened before this text. Names such as `(a)` have brackets, too.
fn closing_bracket(text: &str) -> Option<usize> {
    let mut depth = 0_usize;
    for (place, sign) in text.char_indices() {
        match sign {
            '(' => depth += 1,
            ')' if depth == 0 => return Some(place),
            ')' => depth -= 1,
            _ => {}
        }
    }
    None
}

fn address_of(written: &str) -> Option<String> {
    let whole = written.trim().trim_start_matches('<').trim_end_matches('>').replace("&amp;", "&");
    let place = place_in(&whole)?;
    let is_ours = if place.len() == whole.len() {
        // It can mean no other site. So a typing mistake in it gets a message.
        place.contains('=')
    } else {
        !whole.starts_with('`') && names_something(place)
    };
    if is_ours { Some(place.into()) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn titles_and_addresses(text: &str) -> Vec<(String, Option<String>)> {
        let moments = Lecture::read(text).unwrap().moments;
        moments.iter().map(|moment| (moment.title.clone(), moment.address().map(str::to_owned))).collect()
    }

    #[test]
    fn a_line_with_an_address_of_the_lab_is_a_moment_in_each_usual_form() {
        for (line, title, address) in [
            ("- [Votes](?lesson=02-a&step=2)", "Votes", "?lesson=02-a&step=2"),
            ("12. [Votes](<https://lab.example/x/?lesson=02-a&amp;step=2>)", "Votes", "?lesson=02-a&step=2"),
            ("* Next: [votes](index.html?scenario=merge) (5 min)", "Next: votes (5 min)", "?scenario=merge"),
            ("Votes: https://lab.example/#r=AQ", "Votes", "#r=AQ"),
            ("\t<https://lab.example/?practice=03-a-7>", "", "?practice=03-a-7"),
            ("#logs=1+1/1", "", "#logs=1+1/1"),
            ("- [Figure 7](#logs=(a) 1 1 / (b) 1)", "Figure 7", "#logs=(a) 1 1 / (b) 1"),
            ("- [A mistake](?lesion=02-a)", "A mistake", "?lesion=02-a"),
        ] {
            assert_eq!(titles_and_addresses(line), [(title.into(), Some(address.into()))], "{line}");
        }
    }

    #[test]
    fn other_lines_are_text() {
        for line in [
            "See https://raft.github.io/?lang=en#docs",
            "- [The paper](https://raft.github.io/raft.pdf)",
            "Homework: `https://lab.example/?lesson=02-a`",
            "Is x = 1? Why?",
            "#1 rule",
            "a](",
        ] {
            assert_eq!(titles_and_addresses(line), [(String::new(), None)], "{line}");
        }
    }

    #[test]
    fn a_heading_has_the_lines_below_it() {
        let lecture = Lecture::read("\u{feff}# One\r\nFirst\r\n- a\r\n2) b\r\n---\r\n## Two\r\n").unwrap();
        let blocks = vec![Block::Line("First".into()), Block::Bullets(vec!["a".into(), "b".into()])];
        assert_eq!(lecture.moments[0].content, Content::Text(blocks));
        assert_eq!((lecture.title(), lecture.moments.len()), ("One", 2));
    }

    #[test]
    fn moments_stay_the_same_in_any_order() {
        let text = "Before\n# One\n- a\n- [A](?lesson=a)\nAfter\n- b\n1. https://lab.example/#r=AQ\n## Two\n";
        let mut lecture = Lecture::read(text).unwrap();
        lecture.moments.push(Moment::of_address("Two\nlines [in](brackets)", "#logs=(a)+1"));
        assert_eq!(lecture.moments.len(), 7);
        for one in 0..7 {
            for other in 0..7 {
                lecture.moments.swap(one, other);
                assert_eq!(Lecture::read(&lecture.text()).as_ref(), Ok(&lecture));
            }
        }
    }

    #[test]
    fn a_lecture_has_limits() {
        assert!(Lecture::read(&"# a\n".repeat(MOMENTS_MAX)).is_ok());
        assert!(Lecture::read(&"# a\n".repeat(MOMENTS_MAX + 1)).unwrap_err().contains("300 moments"));
        assert!(Lecture::read(&"a".repeat(TEXT_MAX + 1)).unwrap_err().contains("120 kB"));
    }
}
