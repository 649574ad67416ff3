//! Parts of the page that are rendered again only when their data has changed.
//!
//! A Yew component can do the same, and can also store state. But each component type costs almost two
//! kilobytes, because Yew's code is compiled again for it. Here, one component renders all parts without
//! state. A part consists of its data and a function that draws it.

use std::any::Any;
use std::rc::Rc;

use yew::prelude::*;
use yew::virtual_dom::Key;

use super::element::keyed;

/// A part of the page that is rendered again only when `shown` has changed.
pub fn memo<P: PartialEq + 'static>(draw: fn(&P) -> Html, shown: P) -> Html {
    // The address of the function is the key. So another part in the same place gets a new component.
    made((draw as usize).into(), Rc::new(Part { draw, shown }))
}

/// The same for a part in a list, with its own key.
pub fn memo_of<P: PartialEq + 'static>(key: impl Into<Key>, draw: fn(&P) -> Html, shown: P) -> Html {
    made(key.into(), Rc::new(Part { draw, shown }))
}

fn made(key: Key, part: Rc<dyn Draw>) -> Html {
    // Native tests cannot render components.
    if cfg!(test) {
        return part.draw();
    }
    keyed::<Memo>(key, Props { part })
}

struct Part<P> {
    draw: fn(&P) -> Html,
    shown: P,
}

/// A part with any type of data.
trait Draw {
    fn draw(&self) -> Html;
    fn is_same(&self, other: &dyn Draw) -> bool;
    fn as_any(&self) -> &dyn Any;
}

impl<P: PartialEq + 'static> Draw for Part<P> {
    fn draw(&self) -> Html {
        (self.draw)(&self.shown)
    }

    fn is_same(&self, other: &dyn Draw) -> bool {
        other.as_any().downcast_ref::<Self>().is_some_and(|other| other.shown == self.shown)
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}

#[derive(Properties)]
struct Props {
    part: Rc<dyn Draw>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.part.is_same(&*other.part)
    }
}

#[component]
fn Memo(props: &Props) -> Html {
    props.part.draw()
}
