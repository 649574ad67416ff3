//! What the row of steps gets above the diagram: a frame around the time that the diagram shows, and a mark for each pin.

use recraft_scene::lanes::Picture;

use super::words::pin_words;
use crate::msg::{LanesMsg, Msg};
use crate::page::Page;
use crate::ui::element::{Element, button, fragment, span};
use crate::ui::press::press;

/// A mark that would be nearer to the one before it is left out. A press on that one opens the lanes, which have both.
const MARK_PX: f32 = 24.0;

pub(super) fn overview(picture: &Picture, page: &Page) -> Element {
    let session = &page.session;
    let window = &session.past().window;
    let from_us = window.begins_us(session.world().now_us());
    let [left, right] = [from_us, from_us + window.span_us]
        .map(|us| picture.axis.x(us.max(0.0) as u64).clamp(0.0, picture.width));
    let frame = span("diagram-frame")
        .id("diagram-frame")
        .style(format!("left:{left:.0}px;width:{:.0}px", right - left));

    let mut marks = Vec::new();
    let mut free_x = 0.0;
    let pins = if session.has_pins() { session.lanes().now().pins } else { &[] };
    for named in pins {
        let x = picture.axis.x(named.pin.at_us);
        if (free_x..picture.width).contains(&x) {
            free_x = x + MARK_PX;
            let words = pin_words(named, session.names());
            marks.push(
                button("pin-mark")
                    .id(format!("pin-mark-{}", named.pin.id.0))
                    .style(format!("left:{x:.0}px"))
                    .label(words.clone())
                    .title(words)
                    .on_click(press(&page.on, Msg::Lanes(LanesMsg::ShowPin(named.pin.id)))),
            );
        }
    }
    fragment().child(frame).children(marks)
}
