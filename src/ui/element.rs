//! Builds the elements of the page: `div("row").child(span("word").child("Speed")).into()`.
//!
//! Yew's `html!` creates new code at each place, which takes about 300 bytes of WebAssembly for each element.
//! The page has a thousand elements. Here, an element is one pointer, and each step calls a shared function.
//! The same element takes about 60 bytes. Generic functions only call functions that are not generic.
//!
//! An element starts with its tag: [`el`], or a shorter function for frequent tags with their class ([`div`],
//! [`span`], [`p`], [`button`] and [`section`]). A [`fragment`] contains several elements without a parent.
//! Then come the attributes, the listeners and the content. [`Element::child`] adds one [`Piece`], and
//! [`Element::children`] adds any number of them. At the end, `.into()` converts the element for Yew.
//!
//! A missing piece, as in `.child(found.then(|| p("note")))`, keeps its place. So Yew recognises the elements
//! after it, and they keep their focus and scroll position. For the same reason, lists of changing length
//! need keys.

#[cfg(test)]
pub mod controls;
mod listen;
mod piece;
#[cfg(test)]
mod tests;
mod value;

use std::cell::RefCell;
use std::rc::Rc;

use yew::html::BaseComponent;
use yew::prelude::*;
use yew::virtual_dom::{AttributeOrProperty, Attributes, Key, Listener, VChild, VList, VTag};

use crate::browser::text_in_composition;

pub use piece::Piece;
pub use value::Value;

/// An element that is being built.
#[must_use = "an element is shown only where it stands in another, or is returned"]
pub struct Element(Box<Parts>);

#[derive(Default)]
struct Parts {
    tag: &'static str,
    /// The attributes with their values. `None` means that the attribute is not set now.
    attributes: Vec<(&'static str, Option<AttributeOrProperty>)>,
    /// The text of a field, and whether a box is ticked. They are not attributes, because the reader can
    /// change them.
    value: Option<AttrValue>,
    checked: Option<bool>,
    listeners: Vec<Option<Rc<dyn Listener>>>,
    node_ref: Option<NodeRef>,
    key: Option<Key>,
    children: Vec<Html>,
}

impl Parts {
    fn attribute(&self, wanted: &str) -> Option<&str> {
        let (_, value) = self.attributes.iter().find(|(name, _)| *name == wanted)?;
        match value.as_ref()? {
            AttributeOrProperty::Static(value) => Some(value),
            AttributeOrProperty::Attribute(value) => Some(value),
            AttributeOrProperty::Property(_) => None,
        }
    }
}

pub fn el(tag: &'static str) -> Element {
    Element(Box::new(Parts { tag, ..Parts::default() }))
}

/// Several elements without a parent.
pub fn fragment() -> Element {
    el("")
}

pub fn div(class: &'static str) -> Element {
    el("div").class(class)
}

pub fn span(class: &'static str) -> Element {
    el("span").class(class)
}

pub fn p(class: &'static str) -> Element {
    el("p").class(class)
}

pub fn button(class: &'static str) -> Element {
    el("button").class(class)
}

pub fn section(class: &'static str) -> Element {
    el("section").class(class)
}

pub fn component<C: BaseComponent>(props: C::Properties) -> Html {
    VChild::<C>::new(props, None).into()
}

/// A component with a key. If the key changes, Yew creates a new component.
pub fn keyed<C: BaseComponent>(key: impl Into<Key>, props: C::Properties) -> Html {
    VChild::<C>::new(props, Some(key.into())).into()
}

/// Converts a text or another piece to Yew's type.
pub fn text(piece: impl Piece) -> Html {
    fragment().child(piece).into()
}

/// The placeholder for an element in a text: see [`Element::around`].
pub const SLOT: char = '\u{fffc}';

impl Element {
    /// Adds a text, and puts a piece in the place of its [`SLOT`]. Each translation decides where this place
    /// is.
    pub fn around(self, message: &str, piece: impl Piece) -> Self {
        let (before, after) = message.split_once(SLOT).unwrap_or((message, ""));
        self.child(before.to_owned()).child(piece).child(after.to_owned())
    }

    pub fn child(mut self, piece: impl Piece) -> Self {
        piece.put(&mut self.0.children);
        self
    }

    /// Adds these children, whose number may change.
    ///
    /// They get their own list. Yew compares a list without keys from its end. In a shared list, removing one
    /// child would replace all elements, and they would lose the focus.
    pub fn children(mut self, pieces: impl IntoIterator<Item: Piece>) -> Self {
        let mut list = Vec::new();
        for piece in pieces {
            piece.put(&mut list);
        }
        self.0.children.push(VList::with_children(list, None).into());
        self
    }

    /// Sets an attribute. `false` and `None` remove it, and `true` sets it without a value.
    pub fn attr(mut self, name: &'static str, value: impl Value) -> Self {
        value.set(name, &mut self);
        self
    }

    /// Sets an attribute whose value is `true` or `false`.
    pub fn truth(self, name: &'static str, value: bool) -> Self {
        self.attr(name, if value { "true" } else { "false" })
    }

    pub fn class(self, class: &'static str) -> Self {
        self.class_if(class, !class.is_empty())
    }

    pub fn class_if(mut self, class: &'static str, is_so: bool) -> Self {
        match self.class_attribute() {
            None => self.set("class", is_so.then_some(AttributeOrProperty::Static(class))),
            Some(all) if is_so => {
                *all = joined(all.take(), class).or(Some(AttributeOrProperty::Static(class)));
            }
            Some(_) => {}
        }
        self
    }

    /// Adds classes whose names are only known at run time. The element must already have a class.
    pub fn classes(mut self, classes: &str) -> Self {
        if let Some(all) = self.class_attribute()
            && !classes.is_empty()
        {
            *all = joined(all.take(), classes);
        }
        self
    }

    pub fn id(self, id: impl Value) -> Self {
        self.attr("id", id)
    }

    /// The tooltip.
    pub fn title(self, title: impl Value) -> Self {
        self.attr("title", title)
    }

    /// The name for screen readers.
    pub fn label(self, label: impl Value) -> Self {
        self.attr("aria-label", label)
    }

    /// The role for screen readers, if the tag does not give one.
    pub fn role(self, role: &'static str) -> Self {
        self.attr("role", role)
    }

    pub fn style(self, style: impl Value) -> Self {
        self.attr("style", style)
    }

    /// The text of a field, or the value of an option.
    pub fn value(mut self, value: impl Into<AttrValue>) -> Self {
        self.set_value(value.into());
        self
    }

    /// The text of a field before the user types. Unlike with [`Self::value`], the typed text stays when the
    /// page is rendered again.
    pub fn first_value(self, value: impl Value) -> Self {
        self.attr("value", value)
    }

    /// Whether a box is ticked.
    pub fn checked(mut self, checked: bool) -> Self {
        self.0.checked = Some(checked);
        self
    }

    /// The key by which Yew recognises the element in a list of changing length.
    pub fn key(mut self, key: impl Into<Key>) -> Self {
        self.0.key = Some(key.into());
        self
    }

    /// The reference through which a component can access the element.
    pub fn node_ref(mut self, node_ref: NodeRef) -> Self {
        self.0.node_ref = Some(node_ref);
        self
    }

    fn class_attribute(&mut self) -> Option<&mut Option<AttributeOrProperty>> {
        self.0.attributes.iter_mut().find(|(name, _)| *name == "class").map(|(_, value)| value)
    }

    fn set(&mut self, name: &'static str, value: Option<AttributeOrProperty>) {
        self.0.attributes.retain(|(other, _)| *other != name);
        self.0.attributes.push((name, value));
    }

    fn set_value(&mut self, value: AttrValue) {
        match self.0.tag {
            "input" | "textarea" => self.0.value = Some(value),
            _ => self.set("value", Some(AttributeOrProperty::Attribute(value))),
        }
    }

    fn finish(self) -> Html {
        let mut parts = *self.0;
        #[cfg(test)]
        controls::note(&parts);
        // Any other text would end the composition of an input method.
        if parts.value.is_some()
            && let Some(text) = parts.attribute("id").and_then(text_in_composition)
        {
            parts.value = Some(text.into());
        }
        if parts.tag.is_empty() {
            return VList::with_children(parts.children, parts.key).into();
        }
        let mut tag = VTag::new(parts.tag);
        if let Some(value) = parts.value {
            tag.set_value(value);
        }
        if let Some(checked) = parts.checked {
            tag.set_checked(checked);
        }
        if let Some(node_ref) = parts.node_ref {
            tag.node_ref = node_ref;
        }
        if !parts.attributes.is_empty() {
            let keys = kept(&parts.attributes);
            let values = parts.attributes.into_iter().map(|(_, value)| value).collect();
            tag.set_attributes(Attributes::Dynamic { keys, values });
        }
        if !parts.listeners.is_empty() {
            tag.set_listeners(parts.listeners.into_boxed_slice());
        }
        tag.key = parts.key;
        if let Some(place) = tag.children_mut() {
            let mut children = parts.children;
            *place = match children.pop() {
                Some(child) if children.is_empty() => child,
                Some(last) => {
                    children.push(last);
                    VList::with_children(children, None).into()
                }
                None => Html::default(),
            };
        }
        tag.into()
    }
}

impl From<Element> for Html {
    fn from(element: Element) -> Self {
        element.finish()
    }
}

/// Adds `more` to the value of a class attribute. `None` if it has no value.
fn joined(had: Option<AttributeOrProperty>, more: &str) -> Option<AttributeOrProperty> {
    let had = match had? {
        AttributeOrProperty::Static(had) => AttrValue::Static(had),
        AttributeOrProperty::Attribute(had) => had,
        AttributeOrProperty::Property(_) => return None,
    };
    Some(AttributeOrProperty::Attribute([&*had, more].join(" ").into()))
}

type Names = &'static [&'static str];

thread_local! {
    /// The sorted lists of names. Yew compares attributes faster if their names are in the same list. There
    /// are only a few lists: one for each kind of element.
    static NAMES: RefCell<Vec<Names>> = const { RefCell::new(Vec::new()) };
}

/// The shared list of these names.
pub fn kept<T>(attributes: &[(&'static str, T)]) -> Names {
    let names = || attributes.iter().map(|(name, _)| *name);
    NAMES.with_borrow_mut(|all| {
        let place =
            all.binary_search_by(|other| other.iter().copied().cmp(names())).unwrap_or_else(|place| {
                all.insert(place, Vec::leak(names().collect()));
                place
            });
        all[place]
    })
}
