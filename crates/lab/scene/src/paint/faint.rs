//! A brush for what steps back.

use crate::geometry::Point;
use crate::palette::Ink;

use super::{Brush, Font, Stroke};

/// Paints in the same hues, but faintly. Texts are grey, so that they can still be read.
pub(super) struct Faint<'a>(pub(super) &'a mut dyn Brush);

impl Faint<'_> {
    pub(super) const OPACITY: f32 = 0.35;

    /// Paints faintly if `steps_back`, and otherwise as usual.
    pub(super) fn when(steps_back: bool, brush: &mut dyn Brush, paint: impl FnOnce(&mut dyn Brush)) {
        if steps_back {
            paint(&mut Faint(brush));
        } else {
            paint(brush);
        }
    }
}

impl Brush for Faint<'_> {
    fn begin(&mut self) {
        self.0.begin();
    }

    fn move_to(&mut self, p: Point) {
        self.0.move_to(p);
    }

    fn line_to(&mut self, p: Point) {
        self.0.line_to(p);
    }

    fn quad_to(&mut self, control: Point, p: Point) {
        self.0.quad_to(control, p);
    }

    fn arc(&mut self, centre: Point, radius: f32, from: f32, to: f32) {
        self.0.arc(centre, radius, from, to);
    }

    fn close(&mut self) {
        self.0.close();
    }

    fn fill(&mut self, ink: Ink, alpha: f32) {
        // A shape still hides what is behind it: a message must not show through a node.
        if alpha >= 1.0 {
            self.0.fill(Ink::Stage, 1.0);
        }
        self.0.fill(ink, alpha * Self::OPACITY);
    }

    fn stroke(&mut self, stroke: Stroke) {
        // A line in the colour of the stage is a gap.
        let alpha = if stroke.ink == Ink::Stage { stroke.alpha } else { stroke.alpha * Self::OPACITY };
        self.0.stroke(stroke.alpha(alpha));
    }

    fn text(&mut self, text: &str, at: Point, face: Font) {
        self.0.text(text, at, Font { ink: Ink::Muted, ..face });
    }
}
