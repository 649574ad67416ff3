//! Draws the external manager: a dark box while it runs, and a grey one with a cross while it is down.

use recraft_i18n::t;

use crate::geometry::pt;
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{ManagerMark, Tether};

use super::{Brush, Font, Stroke};

const CORNER: f32 = 8.0;
const NAME_SIZE: f32 = 17.0;

pub(super) fn manager(manager: &ManagerMark, brush: &mut dyn Brush) {
    let frame = manager.frame;
    let middle = frame.centre();
    if manager.is_down {
        brush.plate(frame, CORNER, Ink::Stage, 1.0);
        brush.fill(Ink::Down, 0.3);
        brush.stroke(Stroke::new(Ink::Down, 2.0));
        brush.begin();
        brush.cross(pt(frame.x + frame.h / 2.0, middle.y), 0.18 * frame.h);
        brush.stroke(Stroke::new(Ink::Alarm, 3.0));
    } else {
        brush.plate(frame, CORNER, Ink::Text, 1.0);
    }
    let ink = if manager.is_down { Ink::Text } else { Ink::Stage };
    brush.text(t!("Manager"), middle.minus(pt(0.0, 0.18 * frame.h)), Font::middle(ink, NAME_SIZE).bold());
    brush.text(manager.status, middle.plus(pt(0.0, 0.24 * frame.h)), Font::middle(ink, LEAST_LETTERS));
}

pub(super) fn tether(tether: Tether, brush: &mut dyn Brush) {
    brush.begin();
    brush.line(tether.from, tether.to);
    brush.stroke(Stroke::new(Ink::Muted, 1.5).dashed(2.0, 6.0).alpha(0.7));
}
