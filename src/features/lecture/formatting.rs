//! The formatted text of the slides. Its parser loads when the first lecture opens.

use recraft_i18n::punctuation::with_whole_logs;
use recraft_markdown::{Document, ElementKind, Node};
use yew::Html;

use crate::browser::MarkdownParser;
use crate::msg::LectureMsg;
use crate::page::Page;
use crate::ui::element::{Element, el, fragment};

use super::list::LectureItem;
use super::message;

#[derive(Default)]
pub struct Formatting {
    parser: Option<MarkdownParser>,
    pub is_loading: bool,
    /// One for each item, or none without the parser.
    documents: Vec<Document>,
}

impl Formatting {
    /// Starts to load the parser, also after a failure.
    pub fn load(&mut self, page: &Page) {
        if self.parser.is_none() && !self.is_loading {
            self.is_loading = true;
            let on = page.on.clone();
            MarkdownParser::load(move |parser| on.emit(message(LectureMsg::ParserLoaded(parser))));
        }
    }

    pub fn receive(&mut self, parser: Option<MarkdownParser>, items: &[LectureItem]) {
        self.parser = parser;
        self.is_loading = false;
        self.parse(items);
    }

    pub fn parse(&mut self, items: &[LectureItem]) {
        if let Some(parser) = &self.parser {
            self.documents = parser.parse(items.iter().map(LectureItem::markdown)).unwrap_or_default();
        }
    }

    pub fn document(&self, index: usize) -> Option<&Document> {
        self.documents.get(index)
    }

    /// The title of the item at this index, without the Markdown of its heading.
    pub fn title(&self, index: usize, item: &LectureItem) -> String {
        self.document(index).and_then(words_of_heading).unwrap_or_else(|| item.title.clone())
    }

    /// The title of the item at this index, with its emphasis. `None` without the parser.
    pub fn formatted_title(&self, index: usize) -> Option<Element> {
        heading(self.document(index)?).map(draw)
    }

    /// The title of any lecture without its Markdown. Until the parser has loaded, it stays as it was typed.
    pub fn plain(&self, title: &str) -> String {
        let Some(parser) = &self.parser else { return title.into() };
        let documents = parser.parse(std::iter::once(format!("# {title}"))).unwrap_or_default();
        documents.first().and_then(words_of_heading).unwrap_or_else(|| title.into())
    }
}

/// The content of the heading with which a document begins.
fn heading(document: &Document) -> Option<&[Node]> {
    let Node::Element { kind: ElementKind::Heading, children } = document.nodes.first()? else { return None };
    Some(children)
}

/// `None` if the document does not begin with a heading that has words.
fn words_of_heading(document: &Document) -> Option<String> {
    let mut words = String::new();
    add_words(heading(document)?, &mut words);
    if words.is_empty() { None } else { Some(words) }
}

pub fn draw(nodes: &[Node]) -> Element {
    fragment().children(nodes.iter().map(draw_node))
}

fn draw_node(node: &Node) -> Html {
    let (kind, children) = match node {
        Node::Text(text) => return with_whole_logs(text).into(),
        Node::Element { kind, children } => (kind, children),
    };
    let element = match kind {
        ElementKind::Heading => el("h2"),
        ElementKind::Paragraph => el("p"),
        ElementKind::Quote => el("blockquote"),
        ElementKind::Preformatted => el("pre"),
        ElementKind::BulletList => el("ul"),
        ElementKind::NumberedList { start } => el("ol").attr("start", *start),
        ElementKind::ListItem => el("li"),
        ElementKind::Strong => el("strong"),
        ElementKind::Emphasis => el("em"),
        ElementKind::Strikethrough => el("s"),
        ElementKind::Code => el("code"),
        ElementKind::Link { url } => {
            el("a").attr("href", url.clone()).attr("target", "_blank").attr("rel", "noopener noreferrer")
        }
        ElementKind::LineBreak => return el("br").into(),
    };
    element.child(draw(children)).into()
}

/// The words below the heading, in one line.
pub fn summary(document: &Document) -> String {
    let mut text = String::new();
    add_words(&document.nodes, &mut text);
    text.lines().filter(|line| !line.trim().is_empty()).collect::<Vec<_>>().join(" · ")
}

fn add_words(nodes: &[Node], text: &mut String) {
    for node in nodes {
        match node {
            Node::Text(words) => *text += words,
            Node::Element { kind: ElementKind::Heading, .. } => {}
            Node::Element { kind, children } => {
                if matches!(
                    kind,
                    ElementKind::Paragraph
                        | ElementKind::Preformatted
                        | ElementKind::ListItem
                        | ElementKind::LineBreak
                ) {
                    text.push('\n');
                }
                add_words(children, text);
            }
        }
    }
}
