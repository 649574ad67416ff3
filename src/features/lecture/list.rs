//! A lecture as text: a list of items in Markdown.
//!
//! ```markdown
//! # A heading
//! A few lines of text.
//!
//! - [A title](?lesson=02-leader-election&step=4&last=12)
//! ```
//!
//! A line with an address of the lab is an item on the stage. A heading and the lines below it are an item with text.
//! The reader knows only these lines of Markdown, because a library for all of it would delay each visitor's first picture.

use recraft_words::t;

use super::line::{Linked, bullet_of, heading_of, links_in};

/// The longest text, in bytes. It still fits into a link.
pub const TEXT_MAX: usize = 120_000;
pub const ITEMS_MAX: usize = 300;
const FENCE: &str = "```";
const COMMENT_BEGINS: &str = "<!--";
const COMMENT_ENDS: &str = "-->";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lecture {
    pub items: Vec<LectureItem>,
    /// The lines before the first item, which the room does not see.
    preamble: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LectureItem {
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

impl LectureItem {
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
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let lines: Vec<&str> = text.split(['\n', '\r']).collect();
        let (settings, lines) = lines.split_at(front_matter(&lines));
        let mut reader = Reader::default();
        for line in settings {
            reader.keep(line);
        }
        for line in lines {
            reader.read_line(line);
        }
        let lecture = reader.finish();
        if lecture.items.len() > ITEMS_MAX {
            return Err(t!(
                "This lecture is too long. It can have at most {limit} moments. Divide it into two lectures.",
                limit = ITEMS_MAX
            ));
        }
        Ok(lecture)
    }

    pub fn text(&self) -> String {
        let mut text = self.preamble.clone();
        let mut is_in_list = false;
        for item in &self.items {
            let goes_on = is_in_list && item.address().is_some();
            if !text.is_empty() && !goes_on {
                text.push('\n');
            }
            text += &item.source;
            text.push('\n');
            is_in_list = item.address().is_some();
        }
        text
    }

    /// The first heading.
    pub fn title(&self) -> &str {
        let is_heading = |item: &&LectureItem| item.address().is_none() && !item.title.is_empty();
        self.items.iter().find(is_heading).map_or(t!("Your lecture"), |item| &item.title)
    }
}

pub fn too_long() -> String {
    t!(
        "This lecture is too long. It can have at most {limit} kB. Divide it into two lectures.",
        limit = TEXT_MAX / 1000
    )
}

/// How many lines at the beginning are the settings of a site generator, between two lines of dashes.
fn front_matter(lines: &[&str]) -> usize {
    let [first, second, later @ ..] = lines else { return 0 };
    if first.trim() != "---" || !second.contains(':') || second.starts_with('#') {
        return 0;
    }
    later.iter().position(|line| line.trim() == "---").map_or(0, |end| end + 3)
}

/// Whether the line begins or ends a block of code. Code within one line has its end in the same line.
fn is_fence(line: &str) -> bool {
    line.starts_with(FENCE) && !line.trim_start_matches('`').contains('`')
}

/// The two parts of a line.
#[derive(Default)]
struct Parts {
    visible: String,
    /// The comments, with their signs.
    hidden: String,
}

#[derive(Default)]
struct Reader {
    lecture: Lecture,
    is_in_comment: bool,
    is_in_code: bool,
}

impl Reader {
    fn read_line(&mut self, written: &str) {
        let source = written.trim_end();
        if !self.is_in_comment && is_fence(source.trim_start()) {
            self.is_in_code = !self.is_in_code;
            self.begin_text();
            return self.keep(source);
        }
        if self.is_in_code {
            self.add_block(Block::Line(source.into()));
            return self.keep(source);
        }
        let Parts { visible, hidden } = self.parts_of(source);
        let line = visible.trim();
        let is_rule = line.len() >= 3 && line.chars().all(|sign| "-=*_".contains(sign));
        if source.is_empty() || is_rule {
            return;
        }
        if line.is_empty() {
            return self.keep(source);
        }
        if let Some(heading) = heading_of(line) {
            return self
                .lecture
                .items
                .push(LectureItem { source: source.into(), ..LectureItem::of_heading(heading) });
        }
        let bullet = bullet_of(line);
        let links = links_in(bullet.unwrap_or(line));
        match &links[..] {
            [] => self.add_text(line, bullet, source),
            [Linked { title, address }] => {
                let content = Content::Address(address.clone());
                self.lecture.items.push(LectureItem { title: title.clone(), content, source: source.into() });
            }
            // Each of them needs a line of its own, so that it can move alone.
            several => {
                self.lecture
                    .items
                    .extend(several.iter().map(|link| LectureItem::of_address(&link.title, &link.address)));
                if !hidden.is_empty() {
                    self.keep(&hidden);
                }
            }
        }
    }

    /// A comment is a note of the lecturer, and can have the answer. So the room must not see it.
    fn parts_of(&mut self, line: &str) -> Parts {
        let mut parts = Parts::default();
        let mut rest = line;
        loop {
            let sign = if self.is_in_comment { COMMENT_ENDS } else { COMMENT_BEGINS };
            let found = rest.split_once(sign);
            let part = if self.is_in_comment { &mut parts.hidden } else { &mut parts.visible };
            *part += found.map_or(rest, |(before, _)| before);
            let Some((_, after)) = found else { return parts };
            parts.hidden += sign;
            self.is_in_comment = !self.is_in_comment;
            rest = after;
        }
    }

    fn begin_text(&mut self) {
        if self.lecture.items.last().is_none_or(|last| last.address().is_some()) {
            // Without an empty heading, it would join the text before it when the order changes.
            self.lecture.items.push(LectureItem { source: "##".into(), ..LectureItem::of_heading("") });
        }
    }

    fn blocks(&mut self) -> Option<&mut Vec<Block>> {
        if let Content::Text(blocks) = &mut self.lecture.items.last_mut()?.content {
            Some(blocks)
        } else {
            None
        }
    }

    fn add_block(&mut self, block: Block) {
        if let Some(blocks) = self.blocks() {
            blocks.push(block);
        }
    }

    fn add_text(&mut self, line: &str, bullet: Option<&str>, source: &str) {
        self.begin_text();
        if let (Some(bullet), Some(Block::Bullets(bullets))) =
            (bullet, self.blocks().and_then(|blocks| blocks.last_mut()))
        {
            bullets.push(bullet.into());
        } else {
            self.add_block(
                bullet.map_or_else(|| Block::Line(line.into()), |first| Block::Bullets(vec![first.into()])),
            );
            self.keep("");
        }
        self.keep(source);
    }

    /// Adds a line to the source of the last item.
    fn keep(&mut self, line: &str) {
        if let Some(last) = self.lecture.items.last_mut() {
            last.source += "\n";
            last.source += line;
        } else {
            self.lecture.preamble += line;
            self.lecture.preamble += "\n";
        }
    }

    /// What is still open would swallow an item that is added later.
    fn finish(mut self) -> Lecture {
        if self.is_in_code {
            self.keep(FENCE);
        } else if self.is_in_comment {
            self.keep(COMMENT_ENDS);
        }
        self.lecture
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn titles_and_addresses(text: &str) -> Vec<(String, Option<String>)> {
        let items = Lecture::read(text).unwrap().items;
        items.iter().map(|item| (item.title.clone(), item.address().map(str::to_owned))).collect()
    }

    #[test]
    fn a_line_with_an_address_of_the_lab_is_an_item_in_each_usual_form() {
        for (line, title, address) in [
            ("- [Votes](?lesson=02-a&step=2)", "Votes", "?lesson=02-a&step=2"),
            ("12. [Votes](<https://lab.example/x/?lesson=02-a&amp;step=2>)", "Votes", "?lesson=02-a&step=2"),
            ("* Next: [votes](index.html?scenario=merge) (5 min)", "Next: votes (5 min)", "?scenario=merge"),
            ("Votes: https://lab.example/#r=AQ", "Votes", "#r=AQ"),
            ("\t<https://lab.example/?practice=03-a-7>", "", "?practice=03-a-7"),
            ("#logs=1+1/1", "", "#logs=1+1/1"),
            ("?lesson=a (see [it](https://x.example/a.pdf))", "(see it)", "?lesson=a"),
            ("[Votes](?lesson=a\\&last=3 \"A tip\")", "Votes", "?lesson=a&last=3"),
            ("Open https://lab.example/?lesson=a.", "Open", "?lesson=a"),
            ("See [it](https://x.example/a.pdf) in [the lab](?lesson=a)", "See it in the lab", "?lesson=a"),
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
            "(`https://lab.example/?lesson=02-a`)",
            "#1 rule",
            "a](",
        ] {
            assert_eq!(titles_and_addresses(line), [(String::new(), None)], "{line}");
        }
    }

    #[test]
    fn each_address_in_a_line_is_an_item() {
        let items = titles_and_addresses("[A](?lesson=a), then [B](?lesson=b) or ?lesson=c");
        let expected = [("A", "?lesson=a"), ("then B", "?lesson=b"), ("or", "?lesson=c")];
        assert_eq!(items, expected.map(|(title, address)| (title.into(), Some(address.into()))));
    }

    #[test]
    fn notes_and_settings_are_kept_but_not_shown() {
        let text = "---\r\ntitle: A\r\n---\r\n# One <!-- a -->\r\n<!-- n3\r\n# wins\r\n-->\r\n```\r\n# code\r\n?lesson=a";
        let mut lecture = Lecture::read(text).unwrap();
        let code = vec![Block::Line("# code".into()), Block::Line("?lesson=a".into())];
        assert_eq!((lecture.title(), &lecture.items[0].content), ("One", &Content::Text(code)));
        lecture.items.insert(0, LectureItem::of_address("B", "?lesson=b"));
        lecture.items.push(LectureItem::of_heading("Last"));
        let written = lecture.text();
        assert!(
            written.starts_with("---\ntitle: A\n---\n") && written.contains("<!-- n3\n# wins\n-->"),
            "{written}"
        );
        assert_eq!(Lecture::read(&written), Ok(lecture));
    }

    #[test]
    fn no_item_is_lost_or_doubled() {
        for text in [
            "[A](?lesson=a) <!-- 5 min -->, then [B](?lesson=b)",
            "```x = 1```\n?lesson=a",
            "---\n# Week 3: votes\n?lesson=a\n---",
        ] {
            let lecture = Lecture::read(text).unwrap();
            assert_eq!(lecture.items.len(), 2, "{text}");
            assert_eq!(Lecture::read(&lecture.text()), Ok(lecture));
        }
    }

    #[test]
    fn a_heading_has_the_lines_below_it() {
        let lecture = Lecture::read("\u{feff}# One\r\nFirst\r\n- a\r\n2) b\r\n---\r\n## Two\r\n").unwrap();
        let blocks = vec![Block::Line("First".into()), Block::Bullets(vec!["a".into(), "b".into()])];
        assert_eq!(lecture.items[0].content, Content::Text(blocks));
        assert_eq!((lecture.title(), lecture.items.len()), ("One", 2));
    }

    #[test]
    fn items_stay_the_same_in_any_order() {
        let text = "Before\n# One\n- a\n- [A](?lesson=a)\nAfter\n- b\n1. https://lab.example/#r=AQ\n## Two\n";
        let mut lecture = Lecture::read(text).unwrap();
        lecture.items.push(LectureItem::of_address("Two\nlines [in](brackets)", "#logs=(a)+1"));
        assert_eq!(lecture.items.len(), 7);
        for one in 0..7 {
            for other in 0..7 {
                lecture.items.swap(one, other);
                assert_eq!(Lecture::read(&lecture.text()).as_ref(), Ok(&lecture));
            }
        }
    }

    #[test]
    fn a_lecture_has_limits() {
        assert!(Lecture::read(&"# a\n".repeat(ITEMS_MAX)).is_ok());
        assert!(Lecture::read(&"# a\n".repeat(ITEMS_MAX + 1)).unwrap_err().contains("300 moments"));
        assert!(Lecture::read(&"a".repeat(TEXT_MAX + 1)).unwrap_err().contains("120 kB"));
    }
}
