//! Turns the events of pulldown-cmark into a [`Document`].

use std::ops::{Range, RangeInclusive};

use pulldown_cmark::{BrokenLink, CowStr, Event, LinkType, Options, Parser, Tag};
use recraft_i18n::wide::is_wide;

use crate::{Document, ElementKind, Node, Unsupported};

/// The deepest nesting of elements. It limits the recursion here and on the page.
const DEPTH_MAX: usize = 24;
/// Unicode reserves this code point for internal use. The parser takes it for a letter, and the result does not contain it.
const PADDING: &str = "\u{fdd0}";
const HANGUL: RangeInclusive<char> = '\u{ac00}'..='\u{d7a3}';
/// Tables, formulas and footnotes are recognised only to report them.
const OPTIONS: Options = Options::ENABLE_STRIKETHROUGH
    .union(Options::ENABLE_TABLES)
    .union(Options::ENABLE_MATH)
    .union(Options::ENABLE_FOOTNOTES);

/// Parses the texts of all slides. A link such as `[the paper][1]` can have its definition on any of them.
#[must_use]
pub fn parse(texts: &[String]) -> Vec<Document> {
    let texts: Vec<String> = texts.iter().map(|text| pad_bold(&pad_colons(text))).collect();
    let whole_text = texts.join("\n\n");
    let whole = Parser::new_ext(&whole_text, OPTIONS);
    let mut documents = Vec::new();
    for source in &texts {
        let find_definition = |link: BrokenLink<'_>| {
            let definition = whole.reference_definitions().get(&link.reference)?;
            Some((CowStr::from(definition.dest.to_string()), CowStr::from("")))
        };
        let parser = Parser::new_with_broken_link_callback(source, OPTIONS, Some(find_definition));
        let mut builder = Builder { source, events: parser.into_offset_iter(), unsupported: Vec::new() };
        let nodes = builder.children(0);
        documents.push(Document { nodes, unsupported: builder.unsupported });
    }
    documents
}

/// Lets `**` work between punctuation and a letter. CommonMark needs a space there, but Chinese has none: `**选举：**节点`.
/// Text without a wide character beside the stars stays as it is, so that `(n+1)**2` is not bold.
fn pad_bold(text: &str) -> String {
    let is_punctuation =
        |sign: char| !sign.is_alphanumeric() && !sign.is_whitespace() && !"*_\\".contains(sign);
    // Chinese also has narrow punctuation, such as its quotation marks.
    let is_narrow_punctuation = |sign: char| is_punctuation(sign) && !is_wide(sign);
    let mut parts = text.split("**");
    let mut padded = parts.next().unwrap_or_default().to_owned();
    for after in parts {
        let is_beside_wide = padded.trim_end_matches(is_narrow_punctuation).ends_with(is_wide)
            || after.trim_start_matches(is_narrow_punctuation).starts_with(is_wide);
        let follows_letter = padded.ends_with(char::is_alphanumeric);
        if is_beside_wide && padded.ends_with(is_punctuation) && after.starts_with(char::is_alphanumeric) {
            padded += PADDING;
        }
        padded += "**";
        if is_beside_wide && follows_letter && after.starts_with(is_punctuation) {
            padded += PADDING;
        }
        padded += after;
    }
    padded
}

/// Keeps a line such as `[1 1 2]: S1` visible. CommonMark would take it for the definition of a link.
fn pad_colons(text: &str) -> String {
    let mut parts = text.split("]:");
    let mut before = parts.next().unwrap_or_default();
    let mut padded = before.to_owned();
    for after in parts {
        let is_footnote = before.rsplit_once('[').is_some_and(|(_, label)| label.starts_with('^'));
        padded += "]";
        if !is_footnote && !is_allowed(after.trim_start().trim_start_matches('<')) {
            padded += PADDING;
        }
        padded += ":";
        padded += after;
        before = after;
    }
    padded
}

fn is_allowed(url: &str) -> bool {
    ["http://", "https://", "mailto:"]
        .iter()
        .any(|scheme| url.get(..scheme.len()).is_some_and(|start| start.eq_ignore_ascii_case(scheme)))
}

fn kind_of(tag: Tag<'_>) -> Result<ElementKind, Unsupported> {
    match tag {
        Tag::Heading { .. } => Ok(ElementKind::Heading),
        Tag::Paragraph => Ok(ElementKind::Paragraph),
        Tag::BlockQuote(_) => Ok(ElementKind::Quote),
        Tag::CodeBlock(_) => Ok(ElementKind::Preformatted),
        Tag::List(None) => Ok(ElementKind::BulletList),
        Tag::List(Some(start)) => Ok(ElementKind::NumberedList { start }),
        Tag::Item => Ok(ElementKind::ListItem),
        Tag::Strong => Ok(ElementKind::Strong),
        Tag::Emphasis => Ok(ElementKind::Emphasis),
        Tag::Strikethrough => Ok(ElementKind::Strikethrough),
        Tag::Link { link_type: LinkType::Email, dest_url, .. } => {
            Ok(ElementKind::Link { url: format!("mailto:{dest_url}") })
        }
        Tag::Link { dest_url, .. } if is_allowed(&dest_url) => {
            Ok(ElementKind::Link { url: dest_url.replace(PADDING, "") })
        }
        Tag::Link { .. } => Err(Unsupported::Link),
        Tag::Image { .. } => Err(Unsupported::Picture),
        Tag::Table(_) => Err(Unsupported::Table),
        Tag::FootnoteDefinition(_) => Err(Unsupported::Footnote),
        // With these options, only a block of HTML is left.
        _ => Err(Unsupported::Html),
    }
}

fn text(padded: &str) -> Node {
    Node::Text(padded.replace(PADDING, ""))
}

struct Builder<'a, Events> {
    source: &'a str,
    events: Events,
    unsupported: Vec<Unsupported>,
}

impl<'a, Events: Iterator<Item = (Event<'a>, Range<usize>)>> Builder<'a, Events> {
    /// Reads up to the end of the open element.
    fn children(&mut self, depth: usize) -> Vec<Node> {
        let mut nodes = Vec::new();
        while let Some((event, range)) = self.events.next() {
            let node = match event {
                Event::End(_) => break,
                Event::Start(tag) => self.element(tag, range, depth),
                Event::Text(words) => text(&words),
                Event::Code(code) => Node::Element { kind: ElementKind::Code, children: vec![text(&code)] },
                Event::SoftBreak if self.is_in_chinese(&range) => continue,
                Event::SoftBreak => text(" "),
                Event::HardBreak => Node::Element { kind: ElementKind::LineBreak, children: Vec::new() },
                Event::InlineMath(_) | Event::DisplayMath(_) => self.report(Unsupported::Formula, range),
                Event::Html(_) | Event::InlineHtml(_) => self.report(Unsupported::Html, range),
                Event::FootnoteReference(_) => self.report(Unsupported::Footnote, range),
                Event::Rule | Event::TaskListMarker(_) => self.as_typed(range),
            };
            match (nodes.last_mut(), node) {
                (Some(Node::Text(before)), Node::Text(more)) => *before += &more,
                (_, node) => nodes.push(node),
            }
        }
        nodes
    }

    fn element(&mut self, tag: Tag<'_>, range: Range<usize>, depth: usize) -> Node {
        let unsupported = match kind_of(tag) {
            Ok(kind) if depth < DEPTH_MAX => {
                return Node::Element { kind, children: self.children(depth + 1) };
            }
            Ok(_) => Unsupported::DeepNesting,
            Err(unsupported) => unsupported,
        };
        self.skip_element();
        let typed = self.report(unsupported, range);
        if matches!(unsupported, Unsupported::Table | Unsupported::Html | Unsupported::Footnote) {
            Node::Element { kind: ElementKind::Preformatted, children: vec![typed] }
        } else {
            typed
        }
    }

    /// Whether this line break is between two Chinese characters. Chinese has no spaces, so wrapping must not add one.
    fn is_in_chinese(&self, line_break: &Range<usize>) -> bool {
        let is_neutral = |sign: char| " \t>*_~[“”‘’…—".contains(sign) || PADDING.contains(sign);
        // Korean is wide, too, but has spaces between its words.
        let is_chinese = |sign: char| is_wide(sign) && !HANGUL.contains(&sign);
        let before = self.source.get(..line_break.start).unwrap_or_default().trim_end_matches(is_neutral);
        let after = self.source.get(line_break.end..).unwrap_or_default().trim_start_matches(is_neutral);
        before.ends_with(is_chinese) && after.starts_with(is_chinese)
    }

    fn skip_element(&mut self) {
        let mut depth = 0_usize;
        for (event, _) in &mut self.events {
            match event {
                Event::Start(_) => depth += 1,
                Event::End(_) if depth == 0 => return,
                Event::End(_) => depth -= 1,
                _ => {}
            }
        }
    }

    /// Notes that a slide cannot show this part, and returns it as text.
    fn report(&mut self, unsupported: Unsupported, range: Range<usize>) -> Node {
        if !self.unsupported.contains(&unsupported) {
            self.unsupported.push(unsupported);
        }
        self.as_typed(range)
    }

    fn as_typed(&self, range: Range<usize>) -> Node {
        text(self.source.get(range).unwrap_or_default())
    }
}
