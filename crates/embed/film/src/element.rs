//! The HTML of a figure. The element contains a still picture and the captions. They are there before any script, in print, and
//! for readers without scripts.

use std::fmt::Write as _;

use recraft_i18n::xml::escape;
use recraft_scene::animate::Animation;
use serde::Serialize;

use crate::data_address;
use crate::file::Film;
use crate::request::Attributes;
use crate::shape::Size;
use crate::story::Story;

/// A part of a page, for tools that build pages from trees.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Node {
    Text(String),
    Element { tag: &'static str, attributes: Attributes, children: Vec<Node> },
}

/// Before the script is there, only the width of the window is known. Below this one, most pages give a figure less than 600 pixels.
const NARROW_WINDOW: &str = "(max-width: 633px)";

pub(crate) struct Poster<'a> {
    pub(crate) story: &'a Story,
    pub(crate) wide: &'a Film,
    pub(crate) narrow: &'a Film,
}

impl Poster<'_> {
    pub(crate) fn children(&self) -> Vec<Node> {
        let mut source = self.still(self.narrow, "srcset");
        source.insert("media".into(), NARROW_WINDOW.into());
        let mut image = self.still(self.wide, "src");
        image.insert("alt".into(), self.story.title().into());
        // The picture stands where the film will have it.
        image.insert(
            "style".into(),
            "display:block;margin:1px auto;width:auto;max-width:100%;height:auto".into(),
        );
        let parts = [("source", source), ("img", image)];
        let parts = parts.map(|(tag, attributes)| Node::Element { tag, attributes, children: Vec::new() });
        vec![plain("picture", parts.into()), plain("ol", self.captions())]
    }

    /// The attributes of an image with the first picture. The one with this name has its address.
    fn still(&self, film: &Film, name: &str) -> Attributes {
        let svg = Animation::still(&film.start).svg(1, "", self.story.options.theme);
        // In `srcset`, a space would end the address. Vue also ends it at each comma after the first one.
        let whole = data_address(&svg);
        let (kind, picture) = whole.split_once(',').unwrap_or_default();
        let address = format!("{kind},{}", picture.replace(' ', "%20").replace(',', "%2C"));
        let values =
            [(name, address), ("width", film.stage.0.to_string()), ("height", film.stage.1.to_string())];
        values.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
    }

    /// The list begins with the caption of the picture.
    fn captions(&self) -> Vec<Node> {
        let places = self.story.start..=*self.story.places().end();
        let said = places.filter(|place| self.story.beat(*place).is_some());
        let texts = said.map(|place| self.story.plain(self.story.caption(place)));
        texts.map(|text| plain("li", vec![Node::Text(text)])).collect()
    }
}

fn plain(tag: &'static str, children: Vec<Node>) -> Node {
    Node::Element { tag, attributes: Attributes::new(), children }
}

/// The style that gives the element its height before the script is there. So the page does not move.
pub(crate) fn style(size: Size) -> String {
    format!("display:block;height:{}px;margin-block:1em;overflow:auto", size.height())
}

pub(crate) fn html(attributes: &Attributes, children: &[Node]) -> String {
    let mut out = String::new();
    write_element(&mut out, "recraft-lab", attributes, children);
    out
}

fn write_element(out: &mut String, tag: &str, attributes: &Attributes, children: &[Node]) {
    let _ = write!(out, "<{tag}");
    // The long texts come last, so that people find the others.
    let (long, short): (Vec<_>, Vec<_>) =
        attributes.iter().partition(|(name, _)| ["code", "src", "srcset"].contains(&name.as_str()));
    for (name, value) in short.into_iter().chain(long) {
        let lines: Vec<String> = value.split('\n').map(escape).collect();
        let _ = write!(out, " {}=\"{}\"", escape(name), lines.join("&#10;"));
    }
    out.push('>');
    if ["img", "source"].contains(&tag) {
        return;
    }
    for child in children {
        match child {
            // The templates of many tools would read braces as code.
            Node::Text(text) => out.push_str(&escape(text).replace('{', "&#123;")),
            Node::Element { tag, attributes, children } => write_element(out, tag, attributes, children),
        }
    }
    let _ = write!(out, "</{tag}>");
}
