//! Media queries, which tell the preferences of the user and the device.

use std::rc::Rc;

use web_sys::MediaQueryList;

use super::listen::Listener;

/// A media query that is watched until it is dropped. Without a browser, it never matches.
pub struct Media(Option<(MediaQueryList, Listener)>);

impl Media {
    /// Watches `query`, and calls `on_change` after each change of its result.
    pub fn new(query: &str, on_change: impl Fn() + 'static) -> Self {
        let list = super::window().and_then(|window| window.match_media(query).ok()?);
        Self(list.map(|list| {
            let listener = Listener::new(&list, "change", move |_| on_change());
            (list, listener)
        }))
    }

    pub fn matches(&self) -> bool {
        self.0.as_ref().is_some_and(|(list, _)| list.matches())
    }
}

/// Calls `on_change` with `true` just before the browser prints, and with `false` afterwards.
pub fn on_print(on_change: impl Fn(bool) + 'static) -> Option<[Listener; 2]> {
    let window = super::window()?;
    let on_change = Rc::new(on_change);
    let listen = |kind, prints| {
        let on_change = on_change.clone();
        Listener::new(&window, kind, move |_| on_change(prints))
    };
    Some([listen("beforeprint", true), listen("afterprint", false)])
}
