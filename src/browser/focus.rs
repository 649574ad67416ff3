//! Keeps the keyboard focus in the page when its control disappears.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::dom::{document, element, target};
use super::listen::Listener;

/// Back does not get the focus of an answer or a target: the next Enter must lead on.
const CONTROLS: &str =
    ":is(button, input, select, textarea, summary, a[href]):not(:disabled, [tabindex='-1'], #lesson-back)";
/// After a click, a field must not get the focus: it would take the shortcuts, and open the keyboard of a phone. The
/// outline would cover the stage.
const BUTTONS: &str = "button:not(:disabled, [tabindex='-1'], #lesson-back, .outline *)";
const STAGE: &str = ".stage .view";
/// When the column closes, Space must play the run, and not press some button that happens to be near.
const COLUMN: &str = "#side";

/// Where the focus was last.
struct Place {
    /// The control and the elements around it, from the inside out. Each has its position in the next one.
    path: Vec<(Element, u32)>,
    /// Which controls can follow it.
    heirs: &'static str,
}

pub struct FocusKeeper {
    place: Rc<RefCell<Option<Place>>>,
    _listener: Listener,
}

impl FocusKeeper {
    pub fn new() -> Option<Self> {
        let place = Rc::new(RefCell::new(None));
        let noted = place.clone();
        let window = super::window()?;
        let listener = Listener::new(&window, "focusin", move |event| {
            noted.replace(target(&event).map(Place::of));
        });
        Some(Self { place, _listener: listener })
    }

    /// Call this after a rendering. If the focused control is gone, the control in its place gets the focus.
    pub fn keep(&self) {
        let Some(document) = document() else { return };
        let is_gone =
            |place: &mut Place| place.path.first().is_some_and(|(control, _)| !control.is_connected());
        let Some(place) = self.place.borrow_mut().take_if(is_gone) else { return };
        // An embedded lab must not take the focus from the page around it.
        let is_lost = document.active_element() == document.body().map(Element::from);
        if is_lost && document.has_focus().unwrap_or(false) {
            place.pass_on();
        }
    }
}

impl Place {
    fn of(control: Element) -> Self {
        let heirs = if control.matches(":focus-visible").unwrap_or(false) { CONTROLS } else { BUTTONS };
        let position = |element: &Element| {
            std::iter::successors(element.previous_element_sibling(), Element::previous_element_sibling)
                .count()
        };
        let path = std::iter::successors(Some(control), |element| element.parent_element());
        Self { path: path.map(|element| (element.clone(), position(&element) as u32)).collect(), heirs }
    }

    /// Gives the focus to the new element with the same id, if there is one. Else a control nearby gets it, or else the stage.
    /// The presenter view can be without buttons.
    fn pass_on(&self) {
        let (Some((gone, _)), Some((page, _))) = (self.path.first(), self.path.last()) else { return };
        if element::<HtmlElement>(&gone.id()).is_some_and(|same| takes_focus(&same)) {
            return;
        }
        let is_closed_column =
            |element: &Element| !element.is_connected() && element.matches(COLUMN) == Ok(true);
        if !self.path.iter().any(|(element, _)| is_closed_column(element)) && self.pass_to_control() {
            return;
        }
        all(page, STAGE).first().map(takes_focus);
    }

    /// The first control at this place or after it gets the focus, or else the last one before it. If there is none in the
    /// same element, it looks in the next larger one. Returns whether it has found one.
    fn pass_to_control(&self) -> bool {
        for ((_, position), (parent, _)) in self.path.iter().zip(&self.path[1..]) {
            let from = format!(":scope > :nth-child(n + {})", position + 1);
            let after = all(parent, &format!("{from}:is({0}), {from} {0}", self.heirs));
            let before = all(parent, self.heirs).into_iter().rev();
            if parent.is_connected() && after.into_iter().chain(before).any(|control| takes_focus(&control)) {
                return true;
            }
        }
        false
    }
}

pub(super) fn all(parent: &Element, selector: &str) -> Vec<HtmlElement> {
    let Ok(found) = parent.query_selector_all(selector) else { return Vec::new() };
    (0..found.length()).filter_map(|place| found.get(place)?.dyn_into().ok()).collect()
}

/// A hidden control refuses the focus.
fn takes_focus(control: &HtmlElement) -> bool {
    let options = web_sys::FocusOptions::new();
    options.set_prevent_scroll(true);
    control.focus_with_options(&options).is_ok() && control.matches(":focus").unwrap_or(false)
}
