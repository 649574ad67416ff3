//! The camera: which part of the stage you see, and how large.
//!
//! At scale 1, the layout fills the stage, so you see everything. If you zoom in, you see a part of it, but
//! never anything beyond the edges. Positions are shares of the stage's size. So the same part stays visible
//! when the size changes.

use crate::geometry::{Point, Rect, pt};

pub const CLOSEST: f32 = 8.0;

/// The part of the stage that you see.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    /// The zoom, from 1 to [`CLOSEST`].
    pub scale: f32,
    /// The middle of the visible part, as a share of the stage's width.
    pub x: f32,
    /// The middle of the visible part, as a share of the stage's height.
    pub y: f32,
}

impl Default for Camera {
    fn default() -> Self {
        Self::WHOLE
    }
}

impl Camera {
    pub const WHOLE: Self = Self { scale: 1.0, x: 0.5, y: 0.5 };

    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.scale <= 1.001
    }

    /// The nearest camera with a valid zoom that does not show anything beyond the edges.
    #[must_use]
    pub fn kept(self) -> Self {
        let scale = self.scale.clamp(1.0, CLOSEST);
        let half = 0.5 / scale;
        Self { scale, x: self.x.clamp(half, 1.0 - half), y: self.y.clamp(half, 1.0 - half) }
    }

    /// The place on a stage of this size at which you see a point of the layout.
    #[must_use]
    pub fn seen(&self, p: Point, size: (f32, f32)) -> Point {
        pt(
            (p.x - self.x * size.0) * self.scale + size.0 / 2.0,
            (p.y - self.y * size.1) * self.scale + size.1 / 2.0,
        )
    }

    /// The point of the layout that you see at `p`.
    pub(crate) fn laid(&self, p: Point, size: (f32, f32)) -> Point {
        pt(
            (p.x - size.0 / 2.0) / self.scale + self.x * size.0,
            (p.y - size.1 / 2.0) / self.scale + self.y * size.1,
        )
    }

    /// Zooms in by a factor. The point at `about` stays where it is, as far as the edges allow.
    #[must_use]
    pub fn closer(&self, factor: f32, about: Point, size: (f32, f32)) -> Self {
        let fixed = self.laid(about, size);
        let scale = (self.scale * factor).clamp(1.0, CLOSEST);
        let off = about.minus(pt(size.0 / 2.0, size.1 / 2.0)).times(1.0 / scale);
        let middle = fixed.minus(off);
        Self { scale, x: middle.x / size.0.max(1.0), y: middle.y / size.1.max(1.0) }.kept()
    }

    /// Moves the picture by a vector.
    #[must_use]
    pub fn dragged(&self, by: Point, size: (f32, f32)) -> Self {
        let x = self.x - by.x / (size.0.max(1.0) * self.scale);
        let y = self.y - by.y / (size.1.max(1.0) * self.scale);
        Self { x, y, ..*self }.kept()
    }

    /// The camera that shows this part of the present picture as large as possible, with a margin.
    #[must_use]
    pub fn fitting(&self, frame: Rect, size: (f32, f32)) -> Self {
        let middle = self.laid(frame.centre(), size);
        let room = (size.0 / frame.w.max(1.0)).min(size.1 / frame.h.max(1.0));
        let scale = (self.scale * room * 0.92).clamp(1.0, CLOSEST);
        Self { scale, x: middle.x / size.0.max(1.0), y: middle.y / size.1.max(1.0) }.kept()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: (f32, f32) = (800.0, 400.0);

    fn near(a: Point, b: Point) -> bool {
        a.distance(b) < 0.01
    }

    #[test]
    fn a_camera_on_the_whole_stage_keeps_all_positions() {
        let p = pt(123.0, 45.0);
        assert!(near(Camera::WHOLE.seen(p, SIZE), p) && near(Camera::WHOLE.laid(p, SIZE), p));
    }

    #[test]
    fn zooming_in_keeps_the_point_under_the_pointer() {
        let pointer = pt(300.0, 250.0);
        let once = Camera::WHOLE.closer(2.0, pointer, SIZE);
        let twice = once.closer(1.7, pointer, SIZE);
        for camera in [once, twice] {
            assert!(near(camera.seen(Camera::WHOLE.laid(pointer, SIZE), SIZE), pointer), "{camera:?}");
        }
        let p = pt(410.0, 33.0);
        assert!(near(twice.laid(twice.seen(p, SIZE), SIZE), p));
    }

    #[test]
    fn the_camera_does_not_go_past_the_edges_or_zoom_limits() {
        let corner = Camera::WHOLE.closer(3.0, pt(0.0, 0.0), SIZE).dragged(pt(5_000.0, 5_000.0), SIZE);
        assert!(near(corner.seen(pt(0.0, 0.0), SIZE), pt(0.0, 0.0)));
        assert_eq!(corner.closer(0.01, pt(9.0, 9.0), SIZE), Camera::WHOLE);
        assert!(Camera::WHOLE.closer(1e6, pt(9.0, 9.0), SIZE).scale <= CLOSEST);
    }

    #[test]
    fn a_dragged_point_follows_the_pointer() {
        let zoomed = Camera::WHOLE.closer(4.0, pt(400.0, 200.0), SIZE);
        let p = zoomed.laid(pt(400.0, 200.0), SIZE);
        assert!(near(zoomed.dragged(pt(30.0, -20.0), SIZE).seen(p, SIZE), pt(430.0, 180.0)));
    }

    #[test]
    fn a_fitted_frame_fills_the_stage_and_is_centred() {
        let start = Camera::WHOLE.closer(1.5, pt(100.0, 100.0), SIZE);
        let frame = Rect::new(300.0, 150.0, 160.0, 90.0);
        let (from, to) = (start.laid(pt(frame.x, frame.y), SIZE), start.laid(frame.corners()[2], SIZE));
        let fitted = start.fitting(frame, SIZE);
        let (a, b) = (fitted.seen(from, SIZE), fitted.seen(to, SIZE));
        assert!(near(a.towards(b, 0.5), pt(400.0, 200.0)), "{a:?} {b:?}");
        assert!((b.y - a.y) > 0.85 * SIZE.1 && (b.x - a.x) < SIZE.0);
    }
}
