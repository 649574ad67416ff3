//! Reads the text on the slides of a lecture as CommonMark.
//!
//! The result is a tree that has only what a slide can show, so it cannot contain HTML or a script. Anything else stays text, as it
//! was typed, and is listed as [`Unsupported`].
//!
//! The page's own program uses only these types. [`parse`] runs in a small program that loads on request:
//! `src/browser/markdown.rs`.

mod parser;
#[cfg(test)]
mod tests;

use recraft_sim::{codec_of_choice, codec_of_record};

pub use parser::parse;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Document {
    pub nodes: Vec<Node>,
    /// Each kind appears once.
    pub unsupported: Vec<Unsupported>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Node {
    Text(String),
    Element { kind: ElementKind, children: Vec<Node> },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ElementKind {
    Heading,
    Paragraph,
    Quote,
    /// A block whose lines and spaces are kept.
    Preformatted,
    BulletList,
    NumberedList {
        start: u64,
    },
    ListItem,
    Strong,
    Emphasis,
    Strikethrough,
    Code,
    /// The URL begins with `http://`, `https://` or `mailto:`.
    Link {
        url: String,
    },
    LineBreak,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unsupported {
    Picture,
    Table,
    Formula,
    Html,
    Footnote,
    /// A link to anything but a web page or an email address.
    Link,
    DeepNesting,
}

codec_of_record!(Document { nodes, unsupported });
codec_of_choice!(Node { 0 => Text(text), 1 => Element { kind, children } });
codec_of_choice!(ElementKind {
    0 => Heading,
    1 => Paragraph,
    2 => Quote,
    3 => Preformatted,
    4 => BulletList,
    5 => NumberedList { start },
    6 => ListItem,
    7 => Strong,
    8 => Emphasis,
    9 => Strikethrough,
    10 => Code,
    11 => Link { url },
    12 => LineBreak,
});
codec_of_choice!(Unsupported {
    0 => Picture,
    1 => Table,
    2 => Formula,
    3 => Html,
    4 => Footnote,
    5 => Link,
    6 => DeepNesting,
});
