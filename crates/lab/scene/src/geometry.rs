//! Geometry: points, boxes and curves. The unit is a CSS pixel, and y grows downwards.

/// A point or a vector.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f32,
    pub y: f32,
}

/// The point at `x`, `y`.
#[must_use]
pub const fn pt(x: f32, y: f32) -> Point {
    Point { x, y }
}

impl Point {
    /// The unit vector at an angle in radians. 0 points to the right, and larger angles are clockwise on the
    /// screen.
    #[must_use]
    pub fn unit(angle: f32) -> Self {
        let (sin, cos) = libm::sincosf(angle);
        pt(cos, sin)
    }

    /// Moves the point by a vector.
    #[must_use]
    pub fn plus(self, other: Self) -> Self {
        pt(self.x + other.x, self.y + other.y)
    }

    /// The vector from `other` to here.
    #[must_use]
    pub fn minus(self, other: Self) -> Self {
        pt(self.x - other.x, self.y - other.y)
    }

    #[must_use]
    pub fn times(self, factor: f32) -> Self {
        pt(self.x * factor, self.y * factor)
    }

    #[must_use]
    pub fn dot(self, other: Self) -> f32 {
        self.x * other.x + self.y * other.y
    }

    #[must_use]
    pub fn length(self) -> f32 {
        (self.x * self.x + self.y * self.y).sqrt()
    }

    /// The distance between two points.
    #[must_use]
    pub fn distance(self, other: Self) -> f32 {
        self.minus(other).length()
    }

    /// The unit vector in the same direction. For a zero vector, it points to the right.
    #[must_use]
    pub fn direction(self) -> Self {
        let length = self.length();
        if length < 1e-6 { pt(1.0, 0.0) } else { self.times(1.0 / length) }
    }

    /// The vector after a quarter turn to the left, on the screen.
    #[must_use]
    pub const fn left(self) -> Self {
        pt(self.y, -self.x)
    }

    /// The point at this share of the way to `other`.
    #[must_use]
    pub fn towards(self, other: Self, share: f32) -> Self {
        pt(self.x + (other.x - self.x) * share, self.y + (other.y - self.y) * share)
    }

    /// The angle of the vector.
    pub(crate) fn angle(self) -> f32 {
        libm::atan2f(self.y, self.x)
    }

    /// The mean of some points, or the origin if there are none.
    #[must_use]
    pub fn mean(points: impl IntoIterator<Item = Self>) -> Self {
        let (sum, count) = points.into_iter().fold((Self::default(), 0), |(sum, n), p| (sum.plus(p), n + 1));
        if count == 0 { sum } else { sum.times(1.0 / count as f32) }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub x: f32,
    pub y: f32,
    pub w: f32,
    pub h: f32,
}

impl Rect {
    /// The box with this upper left corner and size.
    #[must_use]
    pub const fn new(x: f32, y: f32, w: f32, h: f32) -> Self {
        Self { x, y, w, h }
    }

    /// The square with this middle. `half` is half of the length of a side.
    #[must_use]
    pub fn square(middle: Point, half: f32) -> Self {
        Self::new(middle.x - half, middle.y - half, 2.0 * half, 2.0 * half)
    }

    /// The box of this size with this middle.
    #[must_use]
    pub fn centred(middle: Point, w: f32, h: f32) -> Self {
        Self::new(middle.x - w / 2.0, middle.y - h / 2.0, w, h)
    }

    /// The smallest box around some points.
    #[must_use]
    pub fn around(points: &[Point]) -> Self {
        let (low, high) =
            points.iter().fold((pt(f32::MAX, f32::MAX), pt(f32::MIN, f32::MIN)), |(low, high), p| {
                (pt(low.x.min(p.x), low.y.min(p.y)), pt(high.x.max(p.x), high.y.max(p.y)))
            });
        Self::new(low.x, low.y, high.x - low.x, high.y - low.y)
    }

    #[must_use]
    pub fn centre(&self) -> Point {
        pt(self.x + self.w / 2.0, self.y + self.h / 2.0)
    }

    #[must_use]
    pub fn right(&self) -> f32 {
        self.x + self.w
    }

    #[must_use]
    pub fn bottom(&self) -> f32 {
        self.y + self.h
    }

    /// Whether a point is in the box. Of two boxes that touch, only one holds it.
    #[must_use]
    pub fn holds(&self, at: Point) -> bool {
        (self.x..self.right()).contains(&at.x) && (self.y..self.bottom()).contains(&at.y)
    }

    /// The point in it that is nearest to this one.
    pub(crate) const fn nearest(&self, to: Point) -> Point {
        pt(limited(to.x, self.x, self.x + self.w), limited(to.y, self.y, self.y + self.h))
    }

    /// Whether two boxes overlap.
    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    /// The number of square pixels that are in both boxes.
    #[must_use]
    pub fn shared_with(&self, other: &Self) -> f32 {
        let wide = self.right().min(other.right()) - self.x.max(other.x);
        let high = self.bottom().min(other.bottom()) - self.y.max(other.y);
        wide.max(0.0) * high.max(0.0)
    }

    /// Whether `other` is inside this box. It may be outside by at most `slack`.
    #[must_use]
    pub fn contains(&self, other: &Self, slack: f32) -> bool {
        other.x >= self.x - slack
            && other.y >= self.y - slack
            && other.right() <= self.right() + slack
            && other.bottom() <= self.bottom() + slack
    }

    /// The box with `by` more pixels on each side.
    #[must_use]
    pub fn grown(&self, by: f32) -> Self {
        Self::new(self.x - by, self.y - by, self.w + 2.0 * by, self.h + 2.0 * by)
    }

    /// The smallest box around both.
    #[must_use]
    pub fn joined(&self, other: &Self) -> Self {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        Self::new(x, y, self.right().max(other.right()) - x, self.bottom().max(other.bottom()) - y)
    }

    /// The corners, clockwise from the upper left.
    #[must_use]
    pub fn corners(&self) -> [Point; 4] {
        [
            pt(self.x, self.y),
            pt(self.right(), self.y),
            pt(self.right(), self.bottom()),
            pt(self.x, self.bottom()),
        ]
    }
}

/// A curved path: a quadratic curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bow {
    pub from: Point,
    pub control: Point,
    pub to: Point,
}

impl Bow {
    /// The path between two nodes. It begins `gap_from` away from the first centre, and ends `gap_to` before
    /// the second. It curves to its own left by `bow` pixels, so the paths in both directions are separate.
    #[must_use]
    pub fn between(from: Point, to: Point, gap_from: f32, gap_to: f32, bow: f32) -> Self {
        let direction = to.minus(from).direction();
        let control = from.towards(to, 0.5).plus(direction.left().times(bow * 2.0));
        let from = from.plus(control.minus(from).direction().times(gap_from));
        let to = to.plus(control.minus(to).direction().times(gap_to));
        Self { from, control, to }
    }

    /// The point at this share of the path.
    #[must_use]
    pub fn at(&self, share: f32) -> Point {
        self.from.towards(self.control, share).towards(self.control.towards(self.to, share), share)
    }

    /// The direction of the path at this point, as a unit vector.
    #[must_use]
    pub fn heading(&self, share: f32) -> Point {
        self.control.towards(self.to, share).minus(self.from.towards(self.control, share)).direction()
    }

    /// The part of the path between two shares.
    #[must_use]
    pub fn stretch(&self, start: f32, end: f32) -> Self {
        let control =
            self.from.towards(self.control, start).towards(self.control.towards(self.to, start), end);
        Self { from: self.at(start), control, to: self.at(end) }
    }

    /// The parts of the path before and after a gap, which lies between two shares.
    pub(crate) fn without(self, gap: Option<[f32; 2]>) -> impl Iterator<Item = Self> {
        let pieces = match gap {
            Some([from, to]) => [Some(self.stretch(0.0, from)), Some(self.stretch(to, 1.0))],
            None => [Some(self), None],
        };
        pieces.into_iter().flatten()
    }

    /// The shares between which the path crosses some texts with these areas. `None` if it crosses none.
    pub(crate) fn crossing(&self, areas: &[Rect]) -> Option<[f32; 2]> {
        /// So many points of a path are nearer to each other than a text is high.
        const POINTS: u8 = 60;
        // Hardly any path comes near a text.
        let reach = Rect::around(&[self.from, self.control, self.to]).grown(1.0);
        if !areas.iter().any(|area| area.overlaps(&reach)) {
            return None;
        }
        let share = |step: u8| f32::from(step) / f32::from(POINTS);
        let is_covered = |step: &u8| areas.iter().any(|area| area.holds(self.at(share(*step))));
        let first = (1..POINTS).find(is_covered)?;
        let last = (first..POINTS).rfind(is_covered)?;
        Some([share(first - 1), share(last + 1)])
    }
}

/// A value within these limits. [`f32::clamp`] panics if the limits are in the wrong order, which can happen
/// by rounding. Here, the upper limit wins.
#[must_use]
pub const fn limited(value: f32, low: f32, high: f32) -> f32 {
    value.max(low).min(high)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limits_in_the_wrong_order_do_not_panic() {
        assert_eq!([-1.0, 1.5, 9.0].map(|value| limited(value, 1.0, 2.0)), [1.0, 1.5, 2.0]);
        assert_eq!(limited(0.0, -32.519_04, -32.519_043), -32.519_043);
    }

    #[test]
    fn paths_in_opposite_directions_curve_to_different_sides() {
        let (a, b) = (pt(0.0, 0.0), pt(100.0, 0.0));
        let (there, back) = (Bow::between(a, b, 0.0, 0.0, 12.0), Bow::between(b, a, 0.0, 0.0, 12.0));
        assert!((there.at(0.5).y + 12.0).abs() < 1e-3 && (back.at(0.5).y - 12.0).abs() < 1e-3);
    }

    #[test]
    fn a_part_of_a_path_lies_on_the_path() {
        let bow = Bow::between(pt(0.0, 0.0), pt(90.0, 40.0), 5.0, 5.0, 20.0);
        let part = bow.stretch(0.25, 0.75);
        assert!(part.at(0.5).distance(bow.at(0.5)) < 1e-3);
        assert!(part.from.distance(bow.at(0.25)) < 1e-3 && part.to.distance(bow.at(0.75)) < 1e-3);
    }

    #[test]
    fn boxes_that_touch_do_not_overlap() {
        let a = Rect::new(0.0, 0.0, 10.0, 10.0);
        assert!(!a.overlaps(&Rect::new(10.0, 0.0, 5.0, 5.0)) && a.overlaps(&Rect::new(9.0, 9.0, 5.0, 5.0)));
    }
}
