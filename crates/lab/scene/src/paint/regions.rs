//! How the column of a region looks.

use crate::geometry::Rect;
use crate::palette::Ink;

use super::{Brush, Stroke};

pub(super) fn region(frame: Rect, is_down: bool, brush: &mut dyn Brush) {
    brush.begin();
    brush.pill(frame, 10.0);
    if is_down {
        brush.fill(Ink::Down, 0.2);
        brush.stroke(Stroke::new(Ink::Alarm, 1.5).dashed(6.0, 5.0));
    } else {
        brush.stroke(Stroke::new(Ink::Timer, 1.0));
    }
}
