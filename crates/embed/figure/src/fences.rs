//! Finds the scenarios in Markdown, also in lists and quotations. They are fenced blocks of the language
//! `recraft`, or comments that begin with `recraft`.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Piece<'a> {
    /// Text that stays the same.
    Text(&'a str),
    Block(Block<'a>),
}

/// A block of the language `recraft`.
#[derive(Debug, PartialEq, Eq)]
pub struct Block<'a> {
    /// The options after the language.
    pub options: String,
    /// The scenario, without the fences, and without the marks of the list or quotation that contains it.
    pub text: String,
    /// The line of the opening fence, counted from 1.
    pub line: usize,
    /// The complete text of the block, with the figure that was made from it.
    pub whole: &'a str,
    /// The figure that was made from it.
    figure: &'a str,
    /// What each line of a list or quotation begins with.
    margin: String,
}

/// The last line of a figure that was made from a comment.
pub(crate) const END: &str = "<!-- /recraft -->";
/// The title of the link around its picture.
pub(crate) const LINK_TITLE: &str = "Open in ReCraft Lab";
const SVG: &str = ".svg";

impl Block<'_> {
    /// The number of characters before each line of the scenario.
    pub(crate) fn indentation(&self) -> usize {
        self.margin.chars().count()
    }

    /// Whether its figure has more than the lab's picture and link, such as a caption that the author has added.
    pub(crate) fn has_additions(&self) -> bool {
        let lines = self.figure.lines().map(|line| line.trim_start_matches([' ', '\t', '>']));
        let markdown = lines.collect::<Vec<_>>().join("\n").replace(END, "");
        let mut events = Parser::new(&markdown);
        let mut pictures = 0;
        while let Some(event) = events.next() {
            match event {
                Event::Start(Tag::Image { dest_url, title, .. })
                    if dest_url.ends_with(SVG) && title.is_empty() =>
                {
                    pictures += 1;
                    events.find(|event| *event == Event::End(TagEnd::Image));
                }
                Event::Start(Tag::Link { title, .. }) if &*title == LINK_TITLE => {}
                Event::Start(Tag::Paragraph) | Event::End(_) => {}
                _ => return true,
            }
        }
        pictures > 1
    }

    /// Writes a text so that it can replace the block: in the same list or quotation, with the same line ends.
    pub(crate) fn replaced_by(&self, text: &str) -> String {
        let line_end = if self.whole.contains("\r\n") { "\r\n" } else { "\n" };
        let lines = text.lines().enumerate().map(|(place, line)| {
            let margin = if place == 0 { "" } else { &self.margin };
            format!("{}{line_end}", format!("{margin}{line}").trim_end())
        });
        lines.collect()
    }
}

/// Splits a text into pieces. Together, the pieces are the whole text.
#[must_use]
pub(crate) fn pieces(text: &str) -> Vec<Piece<'_>> {
    let mut pieces = Vec::new();
    let mut begin = 0;
    let mut events = Parser::new_ext(text, Options::empty()).into_offset_iter();
    while let Some((event, place)) = events.next() {
        // What lies before `begin` belongs to the figure of the last comment.
        if place.start < begin {
            continue;
        }
        let found = match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                let inside = content(&mut events, TagEnd::CodeBlock);
                ours(&info).map(|options| (options.to_owned(), inside, ""))
            }
            Event::Start(Tag::HtmlBlock) => comment(&content(&mut events, TagEnd::HtmlBlock))
                .map(|(options, inside)| (options, inside, figure(&text[line_end(text, place.end)..]))),
            _ => None,
        };
        let Some((options, inside, figure)) = found else { continue };
        let end = line_end(text, place.end) + figure.len();
        pieces.push(Piece::Text(&text[begin..place.start]));
        pieces.push(Piece::Block(Block {
            options,
            text: inside,
            line: text[..place.start].matches('\n').count() + 1,
            whole: &text[place.start..end],
            figure,
            margin: margin(text, place.start),
        }));
        begin = end;
    }
    pieces.push(Piece::Text(&text[begin..]));
    pieces
}

/// The text up to the end of a block.
fn content<'a>(events: &mut impl Iterator<Item = (Event<'a>, Range<usize>)>, end: TagEnd) -> String {
    let inside = events.take_while(|(event, _)| *event != Event::End(end));
    let lines = inside.filter_map(|(event, _)| match event {
        Event::Text(text) | Event::Html(text) => Some(text.into_string()),
        _ => None,
    });
    lines.collect::<String>().replace("\r\n", "\n")
}

/// The options and the scenario of a comment, if it has one.
fn comment(text: &str) -> Option<(String, String)> {
    let (first, rest) = text.trim_start().strip_prefix("<!--")?.split_once('\n')?;
    let options = ours(first.trim())?;
    let end = rest.trim_end().strip_suffix("-->")?;
    Some((options.to_owned(), end.to_owned()))
}

/// The figure after a comment, including its last line. It is empty if there is none yet.
fn figure(after: &str) -> &str {
    let Some(place) = after.find(END) else { return "" };
    if after[..place].contains("<!-- recraft") { "" } else { &after[..line_end(after, place + END.len())] }
}

/// The end of the line with this place, after its line break.
fn line_end(text: &str, place: usize) -> usize {
    if text[..place].ends_with('\n') {
        return place;
    }
    text[place..].find('\n').map_or(text.len(), |newline| place + newline + 1)
}

/// What the lines after the first one must begin with, to stay in the same list or quotation.
fn margin(text: &str, start: usize) -> String {
    let line = text[..start].rfind('\n').map_or(0, |newline| newline + 1);
    text[line..start].chars().map(|c| if matches!(c, '>' | '\t') { c } else { ' ' }).collect()
}

/// The options of a block, if its language is `recraft`.
fn ours(info: &str) -> Option<&str> {
    let (language, options) = info.split_once([' ', ',', '\t']).unwrap_or((info, ""));
    (language == "recraft").then_some(options)
}
