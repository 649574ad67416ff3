//! A lecture as text: a list of items in Markdown.
//!
//! ```markdown
//! # A heading
//! A few lines of text.
//!
//! - [A title](?lesson=02-leader-election&step=4&last=12)
//! ```
//!
//! A line with a URL of the lab is an item on the stage. A heading and the lines below it are an item with text.

use recraft_i18n::t;

use super::reader::{self, Hidden};

/// The longest text, in bytes. It still fits into a link.
pub const TEXT_MAX: usize = 120_000;
pub const ITEMS_MAX: usize = 300;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lecture {
    pub items: Vec<LectureItem>,
    /// The lines before the first item, which the room does not see.
    pub(super) preamble: String,
    /// The part of the preamble that has the settings for another program.
    pub(super) front_matter: Option<String>,
    pub flaws: Vec<Flaw>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LectureItem {
    /// The heading, or the words of the link. It can be empty.
    pub title: String,
    pub content: Content,
    /// The links that a text slide shows as QR codes, each from `?` or `#` on.
    pub codes: Vec<String>,
    /// Its lines as the user has written them, so that a new order keeps their form.
    pub(super) source: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// The Markdown below the heading, without comments.
    Text(String),
    /// The part of a URL from `?` or `#` on. It opens in this lab, whichever host the text names.
    Address(String),
}

/// A likely mistake in the lines of the item at this index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flaw {
    pub index: usize,
    pub kind: FlawKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlawKind {
    UnclosedComment,
    /// A comment contains a heading or a URL. Its end may be a stray `-->`.
    HiddenSlide,
    /// A line looks like a comment, but the room sees it.
    VisibleComment,
    UnclosedCode,
    /// The URL is in a line such as `[1]: URL`. The author probably expects the slide where the text refers to `[1]`.
    LinkDefinition,
}

impl LectureItem {
    pub fn of_address(title: &str, address: &str) -> Self {
        let title = title.replace('[', "(").replace(']', ")").replace(['\n', '\r'], " ");
        let source = format!("- [{title}]({address})");
        Self { title, content: Content::Address(address.into()), codes: Vec::new(), source }
    }

    pub fn of_heading(title: &str) -> Self {
        Self {
            title: title.into(),
            content: Content::Text(String::new()),
            codes: Vec::new(),
            source: format!("## {title}"),
        }
    }

    /// What the room sees of an item: its title as a heading, and its text.
    pub fn markdown(&self) -> String {
        match &self.content {
            Content::Address(_) if self.title.is_empty() => String::new(),
            Content::Address(_) => format!("# {}", self.title),
            Content::Text(text) if self.title.is_empty() => text.clone(),
            Content::Text(text) => format!("# {}\n\n{text}", self.title),
        }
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
        let lecture = reader::read(text, Hidden::Kept);
        if lecture.items.len() > ITEMS_MAX {
            return Err(t!(
                "This lecture is too long. It can have at most {limit} slides. Divide it into two lectures.",
                limit = ITEMS_MAX
            ));
        }
        Ok(lecture)
    }

    pub fn text(&self) -> String {
        let mut text = self.preamble.clone();
        if !text.is_empty() {
            text.push('\n');
        }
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
    pub fn heading(&self) -> Option<&str> {
        let first = self.items.iter().find(|item| item.address().is_none() && !item.title.is_empty())?;
        Some(&first.title)
    }

    pub fn title(&self) -> &str {
        self.heading().unwrap_or(t!("Your lecture"))
    }
}

/// The text of a lecture with only what the room sees. A comment can contain an answer, so students must not get it.
pub fn without_comments(text: &str) -> String {
    reader::read(text, Hidden::Dropped).text()
}

pub fn too_long() -> String {
    t!(
        "This lecture is too long. It can have at most {limit} kB. Divide it into two lectures.",
        limit = TEXT_MAX / 1000
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn titles_and_addresses(text: &str) -> Vec<(String, Option<String>)> {
        let items = Lecture::read(text).unwrap().items;
        items.iter().map(|item| (item.title.clone(), item.address().map(str::to_owned))).collect()
    }

    #[test]
    fn students_get_the_same_slides_without_anything_that_the_room_does_not_see() {
        let text = "---\nnotes: SECRET\n---\n<!-- SECRET -->\n# One <!-- SECRET -->\nA line <!-- SECRET\n\n## SECRET\n--> goes on.\n\
                    <!-- SECRET -->\nThe same paragraph.\n[//]: # (SECRET)\n[comment]: <> (SECRET) <!-- SECRET -->\n\n\
                    - [Votes](?lesson=a) <!-- SECRET -->\n?lesson=b ?lesson=c <!-- SECRET -->\n\nTwo <!-- SECRET -->\n===\n\
                    --- <!-- SECRET -->\n<!-- SECRET →\nSeen.\n<!-- SECRET\nSECRET\n\n```\n<!-- code -->\n```\n\
                    [Homework](?chapters=1-3) <!-- SECRET -->\n";
        let shared = without_comments(text);
        assert!(!shared.contains("SECRET") && shared.contains("<!-- code -->"), "{shared}");
        let slides = |text: &str| {
            let items = Lecture::read(text).unwrap().items;
            items.into_iter().map(|item| (item.title, item.content, item.codes)).collect::<Vec<_>>()
        };
        assert_eq!(slides(&shared), slides(text));
        assert_eq!(slides(text).len(), 5);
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
            ("- [Who can\n  win the\n  election?](?lesson=a)", "Who can win the election?", "?lesson=a"),
            ("Open “https://lab.example/?lesson=a”.", "Open", "?lesson=a"),
            ("Open \"?lesson=a\"!", "Open", "?lesson=a"),
            ("Votes (https://lab.example/?lesson=a)", "Votes", "?lesson=a"),
            ("**https://lab.example/?lesson=a**", "", "?lesson=a"),
            ("（https://lab.example/?lesson=a）。", "", "?lesson=a"),
            ("(https://lab.example/#logs=1+2(x))", "", "#logs=1+2(x)"),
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
        let code = "```\n# code\n?lesson=a\n```".into();
        assert_eq!((lecture.title(), &lecture.items[0].content), ("One", &Content::Text(code)));
        lecture.items.insert(0, LectureItem::of_address("B", "?lesson=b"));
        lecture.items.push(LectureItem::of_heading("Last"));
        let written = lecture.text();
        assert!(
            written.starts_with("---\ntitle: A\n---\n") && written.contains("<!-- n3\n# wins\n-->"),
            "{written}"
        );
        assert_eq!(Lecture::read(&written).unwrap().items, lecture.items);
        let kinds = [FlawKind::HiddenSlide, FlawKind::UnclosedCode];
        assert_eq!(lecture.flaws, kinds.map(|kind| Flaw { index: 0, kind }));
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
        assert_eq!(lecture.items[0].content, Content::Text("First\n- a\n2) b".into()));
        assert_eq!((lecture.title(), lecture.items.len()), ("One", 2));
    }

    fn slides(text: &str) -> Vec<String> {
        let lecture = Lecture::read(text).unwrap();
        assert_eq!(Lecture::read(&lecture.text()).as_ref(), Ok(&lecture), "{text}");
        lecture.items.iter().map(|item| item.address().unwrap_or(item.markdown().trim()).into()).collect()
    }

    #[test]
    fn an_underline_makes_a_heading_but_a_separator_does_not() {
        assert_eq!(
            slides("One\n===\na\n\nTwo\n---\nb\n\nThree\n-----\n# Four"),
            ["# One\n\na", "# Two\n\nb", "# Three", "# Four"]
        );
        assert_eq!(slides("# One\n\na\n---\n\n# Two\n\nb\n---"), ["# One\n\na", "# Two\n\nb"]);
    }

    #[test]
    fn bullets_of_earlier_releases_stay_bullets() {
        assert_eq!(slides("• a\n?lesson=a\n    - b\n      - c"), ["- a", "?lesson=a", "- b\n  - c"]);
    }

    #[test]
    fn an_unclosed_comment_is_marked_and_hides_no_slide() {
        for note in ["<!-- S3 wins →\na", "<!-- S3\nwins\n\na", "a <!-- S3 wins"] {
            for end in ["", "<!-- Another note -->"] {
                let text = format!("# One\n{note}\n# Two\n?lesson=a\n{end}");
                assert_eq!(slides(&text), ["# One\n\na", "# Two", "?lesson=a"]);
                assert_eq!(
                    Lecture::read(&text).unwrap().flaws,
                    [Flaw { index: 0, kind: FlawKind::UnclosedComment }]
                );
            }
        }
        assert_eq!(slides("Type `<!--` or `a`<!-- note -->"), ["Type `<!--` or `a`"]);
    }

    #[test]
    fn a_link_definition_is_a_comment_a_marked_slide_or_text() {
        for note in
            ["[//]: # (n3 wins)", "[comment]: <> (n3 (a) wins)", "[//]: # \"n3 wins\"", "[n3 wins]: #"]
        {
            let text = format!("# One\na\n{note}\n?lesson=a\n{note}");
            assert_eq!(slides(&text), ["# One\n\na", "?lesson=a"]);
            assert_eq!(Lecture::read(&text).unwrap().text().matches(note).count(), 2);
        }
        let lecture = Lecture::read("[Votes][1]\n\n[1]: ?lesson=a\n[Logs](?lesson=b)").unwrap();
        assert_eq!(lecture.flaws, [Flaw { index: 1, kind: FlawKind::LinkDefinition }]);
        for line in ["[1 1 2]: # of entries", "[Quorum]: #(votes) > n/2", "Write `[//]: # (x)`"] {
            assert_eq!(Lecture::read(line).unwrap().flaws, []);
            assert_eq!(slides(line), [line]);
        }
        for note in [
            "[//]: # (n3\nwins)",
            "- [//]: # (n3)",
            "[//]: # n3",
            "[note]: # (n3).",
            "[//]: # (see ?lesson=a)",
        ] {
            assert_eq!(
                Lecture::read(note).unwrap().flaws,
                [Flaw { index: 0, kind: FlawKind::VisibleComment }]
            );
        }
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
        assert!(Lecture::read(&"# a\n".repeat(ITEMS_MAX + 1)).unwrap_err().contains("300 slides"));
        assert!(Lecture::read(&"a".repeat(TEXT_MAX + 1)).unwrap_err().contains("120 kB"));
    }
}
