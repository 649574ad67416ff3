//! Pointer events on the stage, and elements that are placed beside a message.

use recraft_scene::geometry::pt;
use recraft_scene::hand::Pointer;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::{NodeRef, PointerEvent, WheelEvent};

/// The distance between an element and its point, in CSS pixels.
const GAP: f64 = 30.0;

/// Reads a pointer event on the stage.
pub fn pressed(event: &PointerEvent) -> Pointer {
    Pointer {
        id: event.pointer_id(),
        at: pt(event.offset_x() as f32, event.offset_y() as f32),
        coarse: event.pointer_type() == "touch",
        shift: event.shift_key(),
        at_ms: event.time_stamp(),
    }
}

/// Reads an event beside the canvas of the stage, and passes the pointer to the canvas. So a line can begin anywhere.
/// `None` if the event belongs to a control, or to the canvas itself.
pub fn pressed_beside(event: &PointerEvent, canvas: &NodeRef) -> Option<Pointer> {
    let canvas = canvas.cast::<HtmlElement>()?;
    let on: Element = event.target()?.dyn_into().ok()?;
    if on.closest("canvas, button, a, input, select, textarea, summary, label, [role=slider]").ok()?.is_some()
    {
        return None;
    }
    canvas.set_pointer_capture(event.pointer_id()).ok()?;
    let frame = canvas.get_bounding_client_rect();
    let at = pt(event.client_x() as f32 - frame.left() as f32, event.client_y() as f32 - frame.top() as f32);
    Some(Pointer { at, ..pressed(event) })
}

/// How far the wheel has turned, in pixels, and where the pointer was. Browsers report a pinch on a touchpad
/// as a wheel with Control and smaller steps.
pub fn wheel(event: &WheelEvent) -> (f64, f64, f64) {
    let unit = [1.0, 33.0, 400.0][(event.delta_mode() as usize).min(2)];
    let unit = if event.ctrl_key() { 6.0 * unit } else { unit };
    (event.delta_y() * unit, f64::from(event.offset_x()), f64::from(event.offset_y()))
}

/// Places an element near a point of the stage: above it, or below it if there is no room. The element stays
/// within the stage, and keeps a further `margin` from the point. Without a point, it is hidden.
pub fn pin(element: &NodeRef, at: Option<(f64, f64)>, margin: f64, (width, height): (f64, f64)) {
    let Some(element) = element.cast::<HtmlElement>() else { return };
    let style = element.style();
    // Cannot fail, because these properties and values are valid.
    let Some((x, y)) = at else {
        let _ = style.set_property("visibility", "hidden");
        return;
    };
    let (own_width, own_height) = (f64::from(element.offset_width()), f64::from(element.offset_height()));
    let left = (x - own_width / 2.0).clamp(4.0, (width - own_width - 4.0).max(4.0));
    let top = top_beside(y, GAP + margin, own_height, height);
    let _ = style.set_property("translate", &format!("{left:.0}px {top:.0}px"));
    let _ = style.set_property("visibility", "visible");
}

/// The top edge for [`pin`]. After a zoom, the point itself can lie outside the stage.
fn top_beside(y: f64, gap: f64, own_height: f64, stage_height: f64) -> f64 {
    let above = y - own_height - gap;
    let top = if above > 4.0 { above } else { y + gap };
    top.min(stage_height - own_height - 4.0).max(4.0)
}

/// 1 for a single click, 2 for the second click of a double click, and 0 if a key has pressed the button.
pub fn click_count(event: &web_sys::MouseEvent) -> i32 {
    event.detail()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pinned_element_stays_on_the_stage_even_if_its_point_does_not() {
        let tops = [200.0, 50.0, -80.0, 900.0].map(|y| top_beside(y, 45.0, 30.0, 300.0).to_string());
        assert_eq!(tops, ["125", "95", "4", "266"]);
    }
}
