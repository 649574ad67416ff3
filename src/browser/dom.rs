//! Small changes to the document.

use gloo_timers::callback::Timeout;
use recraft_session::input::Overflow;
use wasm_bindgen::JsCast;
use web_sys::js_sys::Reflect;
use web_sys::{
    Document, Element, Event, HtmlElement, HtmlSelectElement, PointerEvent, ScrollIntoViewOptions,
    ScrollLogicalPosition,
};
use yew::{BaseComponent, Renderer};

use super::frame::performance;

pub(super) fn document() -> Option<Document> {
    super::window()?.document()
}

pub(super) fn element<E: JsCast>(id: &str) -> Option<E> {
    document()?.get_element_by_id(id)?.dyn_into().ok()
}

/// Lets the browser follow a link, after it has got this address.
pub fn click_link(id: &str, address: &str) {
    if let Some(link) = element::<HtmlElement>(id) {
        let _ = link.set_attribute("href", address);
        link.click();
    }
}

/// The element on which an event happened.
pub(super) fn target<E: JsCast>(event: &Event) -> Option<E> {
    event.target()?.dyn_into().ok()
}

/// Replaces the placeholder in the page with the application. It does so in a task of its own. So the browser
/// can respond to the user before it.
pub fn mount<C>()
where
    C: BaseComponent,
    C::Properties: Default,
{
    let render = || match element("app") {
        Some(place) => Renderer::<C>::with_root(place).render(),
        None => Renderer::<C>::new().render(),
    };
    Timeout::new(0, move || drop(render())).forget();
}

/// Marks the application as ready: on the root element, and in the browser's performance record.
pub fn mark_ready() {
    set_root_attribute("data-ready", Some("true"));
    if let Some(clock) = performance() {
        let _ = clock.mark("recraft-ready");
    }
}

/// For how many milliseconds the visitor has watched the film of the first screen, which `assets/boot.js` shows while the program
/// loads. Only the first call gets this time.
pub fn take_time_of_film() -> Option<f64> {
    let began_ms: f64 = take_root_attribute("data-film-began")?.parse().ok()?;
    Some(performance()?.now() - began_ms)
}

/// The beat that the reader has reached in the film of chapter 1, if they pressed Start while the program was loading.
pub fn take_place_of_film() -> Option<usize> {
    take_root_attribute("data-film-place")?.parse().ok()
}

fn take_root_attribute(name: &str) -> Option<String> {
    let value = document()?.document_element()?.get_attribute(name)?;
    set_root_attribute(name, None);
    Some(value)
}

/// The title of the page, which tabs and bookmarks show.
pub fn title() -> String {
    document().map_or_default(|document| document.title())
}

pub fn set_title(title: &str) {
    if let Some(document) = document() {
        document.set_title(title);
    }
}

/// Sets a theme (`light` or `dark`). `None` follows the system.
pub fn set_theme(theme: Option<&str>) {
    set_root_attribute("data-theme", theme);
}

pub(super) fn set_root_attribute(name: &str, value: Option<&str>) {
    let Some(root) = document().and_then(|document| document.document_element()) else { return };
    // Fails only for invalid names, and these are valid.
    let _ = match value {
        Some(value) => root.set_attribute(name, value),
        None => root.remove_attribute(name),
    };
}

/// Moves the keyboard focus to the element with this id. Returns whether this worked. An embedded lab does not take the
/// focus from the page around it, which would also scroll to the figure.
pub fn focus(id: &str) -> bool {
    let is_outside = super::is_embedded()
        && super::is_framed()
        && document().is_some_and(|document| document.has_focus() == Ok(false));
    if is_outside {
        return false;
    }
    let Some(element) = element::<HtmlElement>(id) else { return false };
    super::sections::unfold_around(&element);
    element.focus().is_ok()
}

/// The current value of the field, slider or menu that has caused an event.
pub fn value_of(event: &Event) -> String {
    let value = event.target().and_then(|field| Reflect::get(&field, &"value".into()).ok());
    value.and_then(|value| value.as_string()).unwrap_or_default()
}

/// What is in the field with this id.
pub fn text_of_field(id: &str) -> Option<String> {
    Reflect::get(element::<Element>(id)?.as_ref(), &"value".into()).ok()?.as_string()
}

/// The buttons inside the element with this id, and the place of the one that has the keyboard focus.
fn buttons_in(id: &str) -> Option<(Vec<HtmlElement>, Option<usize>)> {
    let all = element::<Element>(id)?.query_selector_all("button").ok()?;
    let buttons: Vec<HtmlElement> =
        (0..all.length()).filter_map(|nth| all.item(nth)?.dyn_into().ok()).collect();
    let focused = document()?.active_element();
    let place = buttons.iter().position(|button| focused.as_ref() == Some(button));
    Some((buttons, place))
}

/// Moves the keyboard focus to the next or previous button inside this element, in a circle. Returns whether there is one.
pub fn focus_next_button(id: &str, onward: bool) -> bool {
    let Some((buttons, place)) = buttons_in(id).filter(|(buttons, _)| !buttons.is_empty()) else {
        return false;
    };
    let next = place.map_or(0, |place| place + if onward { 1 } else { buttons.len() - 1 });
    buttons[next % buttons.len()].focus().is_ok()
}

/// Moves the keyboard focus from the element of an event to the one after it or before it, if there is one.
pub fn focus_sibling(event: &Event, onward: bool) {
    let Some(own) = target::<Element>(event) else { return };
    let sibling = if onward { own.next_element_sibling() } else { own.previous_element_sibling() };
    if let Some(sibling) = sibling.and_then(|sibling| sibling.dyn_into::<HtmlElement>().ok()) {
        // An element that cannot have the focus leaves it where it is.
        let _ = sibling.focus();
    }
}

/// Whether a button inside this element has the keyboard focus.
pub fn has_focused_button(id: &str) -> bool {
    matches!(buttons_in(id), Some((_, Some(_))))
}

/// Presses the button inside this element that has the keyboard focus.
pub fn press_focused_button(id: &str) {
    let Some((mut buttons, Some(place))) = buttons_in(id) else { return };
    let button = buttons.swap_remove(place);
    // The click sends a message, and the page is still handling the key.
    Timeout::new(0, move || button.click()).forget();
}

/// Opens the browser's dialog for printing.
pub fn print() {
    // If the browser refuses, its own menu still prints.
    _ = super::window().map(|window| window.print());
}

/// The id of the element that has the keyboard focus.
pub fn focused_id() -> Option<String> {
    document()?.active_element().map(|element| element.id())
}

/// Whether the pointer is over an element that matches this selector.
pub fn is_hovered(selector: &str) -> bool {
    document()
        .is_some_and(|document| matches!(document.query_selector(&format!("{selector}:hover")), Ok(Some(_))))
}

/// Lets a drag continue when the pointer leaves the element on which it started.
pub fn capture(event: &PointerEvent) {
    if let Some(element) = target::<Element>(event) {
        // Fails only if the pointer no longer exists.
        let _ = element.set_pointer_capture(event.pointer_id());
    }
}

/// The horizontal position of an event in the element under the pointer, from 0 to 1. Other elements on top
/// of it must ignore the pointer.
pub fn part_of_width(event: &PointerEvent) -> f64 {
    // Yew listens at the root element, so the event's current target would always be the root.
    target::<Element>(event).map_or(0.0, |element| {
        let bounds = element.get_bounding_client_rect();
        ((f64::from(event.client_x()) - bounds.left()) / bounds.width().max(1.0)).clamp(0.0, 1.0)
    })
}

/// Sets a CSS variable of the element with this id.
pub fn set_variable(id: &str, name: &str, value: &str) {
    if let Some(element) = element::<HtmlElement>(id) {
        // Fails only for invalid names.
        let _ = element.style().set_property(name, value);
    }
}

/// The height of the part of the window below `y`, in CSS pixels.
pub fn height_below(y: f64) -> f64 {
    let height =
        super::window().and_then(|window| window.inner_height().ok()).and_then(|height| height.as_f64());
    height.unwrap_or(0.0) - y
}

/// Makes a menu show the option at this position.
pub fn show_choice(event: &Event, place: usize) {
    if let Some(menu) = target::<HtmlSelectElement>(event) {
        menu.set_selected_index(place as i32);
    }
}

/// The option that was chosen in a menu of commands. The menu shows its title again.
pub fn take_choice(event: &Event) -> String {
    target::<HtmlSelectElement>(event).map_or_else(String::new, |menu| {
        let choice = menu.value();
        menu.set_selected_index(0);
        choice
    })
}

/// Scrolls the element with this id into view. Returns whether it exists.
pub fn show(id: &str) -> bool {
    let Some(element) = element::<Element>(id) else { return false };
    show_element(&element);
    true
}

pub(super) fn show_element(element: &Element) {
    let how = ScrollIntoViewOptions::new();
    how.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&how);
}

/// Scrolls only the list that contains the element with this id, until the element is visible.
pub fn show_within(id: &str) {
    let Some(element) = element::<Element>(id) else { return };
    let Ok(Some(list)) = element.closest("ol, ul") else { return };
    let (inner, outer) = (element.get_bounding_client_rect(), list.get_bounding_client_rect());
    if inner.top() < outer.top() || inner.bottom() > outer.bottom() {
        let middle = (inner.top() + inner.bottom() - outer.top() - outer.bottom()) / 2.0;
        list.set_scroll_top(list.scroll_top() + middle as i32);
    }
}

/// Scrolls the content of the element with this id back to its beginning.
pub fn scroll_to_start(id: &str) {
    if let Some(element) = element::<Element>(id) {
        element.set_scroll_top(0);
    }
}

/// Scrolls the content of the element with this id down by some pixels. Returns whether it has moved.
pub fn scroll_by(id: &str, down: f32) -> bool {
    let Some(element) = element::<Element>(id) else { return false };
    let before = element.scroll_top();
    element.set_scroll_top(before + down as i32);
    element.scroll_top() != before
}

pub fn scroll_to_end(id: &str) {
    if let Some(element) = element::<Element>(id) {
        element.set_scroll_top(element.scroll_height());
    }
}

/// Scrolls the content of the element with this id by most of its height, so that a line at the edge appears whole.
pub fn scroll_page(id: &str, down: bool) {
    if let Some(element) = element::<Element>(id) {
        let distance = element.client_height() * 4 / 5;
        element.set_scroll_top(element.scroll_top() + if down { distance } else { -distance });
    }
}

/// The overflow of the element with this id. Its padding does not count.
pub fn overflow(id: &str) -> Overflow {
    /// Scroll positions are rounded.
    const TOLERANCE_PX: f64 = 2.0;
    let Some(element) = element::<Element>(id) else { return Overflow::default() };
    let (Some(first), Some(last)) = (element.first_element_child(), element.last_element_child()) else {
        return Overflow::default();
    };
    let bounds = element.get_bounding_client_rect();
    Overflow {
        above: first.get_bounding_client_rect().top() < bounds.top() - TOLERANCE_PX,
        below: last.get_bounding_client_rect().bottom() > bounds.bottom() + TOLERANCE_PX,
    }
}
