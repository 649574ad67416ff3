//! Keeps the sections of the cards open or folded as the user has left them, although each card has new elements.

use std::collections::BTreeMap;

use web_sys::{Element, Event};

use super::dom::{document, element, show_element, target};
use super::focus::all;
use super::listen::Listener;

/// The summaries of the sections whose state the page does not know.
const SUMMARIES: &str = "details.fold:not(.controlled) > summary";

pub struct SectionKeeper {
    /// The latest element of each section, by the id of its summary. It keeps its state after it has left the page.
    latest: BTreeMap<String, Element>,
    _listener: Option<Listener>,
}

impl SectionKeeper {
    /// A section that the user opens scrolls into view, because most sections are at the bottom of their card.
    pub fn new() -> Self {
        let show = |event: Event| {
            if let Some(section) = target::<Element>(&event)
                && section.matches("details.fold[open]:focus-within") == Ok(true)
            {
                show_element(&section);
            }
        };
        let listener = super::window().map(|window| Listener::capturing(&window, "toggle", show));
        Self { latest: BTreeMap::new(), _listener: listener }
    }

    /// Call this after a rendering. A new section takes the state of the one that it follows.
    pub fn keep(&mut self) {
        let Some(page) = document().and_then(|document| document.document_element()) else { return };
        for summary in all(&page, SUMMARIES) {
            let Some(section) = summary.parent_element() else { continue };
            if let Some(earlier) = self.latest.insert(summary.id(), section.clone())
                && earlier != section
            {
                let _ = section.toggle_attribute_with_force("open", earlier.has_attribute("open"));
            }
        }
    }
}

/// Scrolls to the section with this title.
pub fn show_section(title_id: &str) {
    if let Some(section) = element::<Element>(title_id).and_then(|title| title.parent_element()) {
        show_element(&section);
    }
}

/// Opens the section around an element, so that the element can take the focus.
pub(super) fn unfold_around(element: &Element) {
    if let Ok(Some(content)) = element.closest("details.fold > :not(summary)")
        && let Some(section) = content.parent_element()
    {
        let _ = section.toggle_attribute_with_force("open", true);
    }
}

/// Stops the browser from handling an event itself, for example from opening a section.
pub fn prevent_default(event: &Event) {
    event.prevent_default();
}
