//! A brush that stores shapes instead of drawing them.

use std::f32::consts::{FRAC_PI_2, TAU};

use crate::geometry::{Point, pt};
use crate::paint::{Brush, Dash, Font, Stroke, paint};
use crate::palette::Ink;
use crate::scene::{Align, Scene};

/// A shape. Its numbers are separate, because only they can change gradually.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Shape {
    pub(super) form: Form,
    /// Its place and size. The meaning of the numbers depends on the form.
    pub(super) numbers: Vec<f32>,
    /// The ink and the opacity of its filling.
    pub(super) fill: Option<(Ink, f32)>,
    pub(super) stroke: Option<Stroke>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Form {
    /// The commands of an SVG path. The numbers are its points.
    Path(String),
    /// The numbers are its centre and its radius.
    Circle,
    /// A part of a circle. The numbers are its centre, its radius, and its first and last angle.
    Arc,
    /// The numbers are its place, in the middle of its height, and its size.
    Text { text: String, align: Align, bold: bool },
}

impl Shape {
    /// The identity of a shape, which is the same in the next scene. The colour can change, but not the
    /// meaning of the colour.
    pub(super) fn identity(&self) -> String {
        let role = |ink: Ink| match ink {
            Ink::Cluster { tone, .. } => format!("{tone:?}"),
            ink => format!("{ink:?}"),
        };
        let stroke = self.stroke.map(|stroke| (role(stroke.ink), stroke.dash != Dash::Solid));
        format!("{:?}{:?}{stroke:?}", self.form, self.fill.map(|(ink, _)| role(ink)))
    }
}

/// The shapes of a scene, relative to an anchor.
pub(super) fn record(scene: &Scene, anchor: Point) -> Vec<Shape> {
    let mut recorder = Recorder { anchor, ..Recorder::default() };
    paint(scene, &mut recorder);
    recorder.shapes
}

/// An outline with at least this many curves still looks smooth with half of them.
const OUTLINE: usize = 40;

#[derive(Default)]
struct Recorder {
    anchor: Point,
    shapes: Vec<Shape>,
    commands: String,
    points: Vec<f32>,
    /// The arcs of the path: centre, radius, first and last angle.
    arcs: Vec<[f32; 5]>,
    /// Whether the last shape is the present path.
    is_drawn: bool,
}

impl Recorder {
    fn step(&mut self, command: char, points: &[Point]) {
        self.is_drawn = false;
        self.commands.push(command);
        for point in points {
            let point = point.minus(self.anchor);
            self.points.extend([point.x, point.y]);
        }
    }

    /// The present path as a shape without colours. An arc needs its own form only if it is a solid line.
    fn shape(&self, is_solid_line: bool) -> Shape {
        let is_alone = self.commands.matches('M').count() == 1 && !self.commands.contains(['L', 'Q', 'Z']);
        let (form, numbers) = match self.arcs[..] {
            [[x, y, r, from, to]] if is_alone && to - from > TAU - 1e-3 => (Form::Circle, vec![x, y, r]),
            [arc] if is_alone && is_solid_line => (Form::Arc, arc.to_vec()),
            _ if self.is_outline() => thinned(&self.points),
            _ => (Form::Path(self.commands.clone()), self.points.clone()),
        };
        Shape { form, numbers, fill: None, stroke: None }
    }

    /// Whether the path is the outline of a cluster, which is one closed line of many curves.
    fn is_outline(&self) -> bool {
        let curves = self.commands.trim_start_matches('M').trim_end_matches('Z');
        curves.len() >= OUTLINE && curves.chars().all(|command| command == 'Q')
    }
}

/// The outline with half of its corners. Each curve goes from the middle of one side to the middle of the
/// next.
fn thinned(points: &[f32]) -> (Form, Vec<f32>) {
    /// With fewer corners, the curves cut more of each. To move the corners outward by this share makes up for it.
    const OUTWARD: f32 = 3.0 / 16.0;
    let kept: Vec<Point> =
        points[2..].as_chunks::<4>().0.iter().step_by(2).map(|curve| pt(curve[0], curve[1])).collect();
    let moved = |place: usize| {
        let own = kept[place];
        let neighbours = [kept[(place + kept.len() - 1) % kept.len()], kept[(place + 1) % kept.len()]];
        // Both sides count as far as the shorter one reaches. Otherwise, a long side would push the corner of a box out.
        let reach = own.distance(neighbours[0]).min(own.distance(neighbours[1]));
        let [before, after] =
            neighbours.map(|other| own.towards(other, reach / own.distance(other).max(f32::EPSILON)));
        own.towards(before.towards(after, 0.5), -OUTWARD)
    };
    let corners: Vec<Point> = (0..kept.len()).map(moved).collect();
    let middle =
        |place: usize| corners[place % corners.len()].towards(corners[(place + 1) % corners.len()], 0.5);
    let begin = middle(corners.len() - 1);
    let curves = corners.iter().enumerate().flat_map(|(place, corner)| {
        let to = middle(place);
        [corner.x, corner.y, to.x, to.y]
    });
    let commands = format!("M{}Z", "Q".repeat(corners.len()));
    (Form::Path(commands), [begin.x, begin.y].into_iter().chain(curves).collect())
}

impl Brush for Recorder {
    fn begin(&mut self) {
        self.commands.clear();
        self.points.clear();
        self.arcs.clear();
        self.is_drawn = false;
    }

    fn move_to(&mut self, p: Point) {
        self.step('M', &[p]);
    }

    fn line_to(&mut self, p: Point) {
        self.step('L', &[p]);
    }

    fn quad_to(&mut self, control: Point, p: Point) {
        self.step('Q', &[control, p]);
    }

    fn arc(&mut self, centre: Point, radius: f32, from: f32, to: f32) {
        let middle = centre.minus(self.anchor);
        self.arcs.push([middle.x, middle.y, radius, from, to]);
        // Use curves, because the flags of an SVG arc cannot change gradually.
        let pieces = ((to - from) / FRAC_PI_2 - 1e-3).ceil().clamp(1.0, 4.0);
        let step = (to - from) / pieces;
        let handle = 4.0 / 3.0 * libm::tanf(step / 4.0) * radius;
        let at = |angle: f32| centre.plus(Point::unit(angle).times(radius));
        let along = |angle: f32| pt(-libm::sinf(angle), libm::cosf(angle)).times(handle);
        self.step('M', &[at(from)]);
        for piece in 0..pieces as usize {
            let (from, to) = (from + step * piece as f32, from + step * (piece + 1) as f32);
            self.step('C', &[at(from).plus(along(from)), at(to).minus(along(to)), at(to)]);
        }
    }

    fn close(&mut self) {
        self.step('Z', &[]);
    }

    fn fill(&mut self, ink: Ink, alpha: f32) {
        self.shapes.push(Shape { fill: Some((ink, alpha)), ..self.shape(false) });
        self.is_drawn = true;
    }

    fn stroke(&mut self, stroke: Stroke) {
        match self.shapes.last_mut() {
            Some(last) if self.is_drawn && last.stroke.is_none() => last.stroke = Some(stroke),
            _ => {
                let shape = self.shape(stroke.dash == Dash::Solid);
                self.shapes.push(Shape { stroke: Some(stroke), ..shape });
            }
        }
        self.is_drawn = true;
    }

    fn text(&mut self, text: &str, at: Point, face: Font) {
        let at = at.minus(self.anchor);
        self.shapes.push(Shape {
            form: Form::Text { text: text.to_owned(), align: face.align, bold: face.bold },
            numbers: vec![at.x, at.y, face.size],
            fill: Some((face.ink, 1.0)),
            stroke: None,
        });
        self.is_drawn = false;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::contour::{oval, rounded};
    use crate::geometry::Rect;

    /// The corners of the thinned outline. Its curves never leave the polygon of these corners.
    fn thinned_corners(outline: &[Point]) -> Vec<Point> {
        let curves = outline.iter().flat_map(|corner| [corner.x, corner.y, 0.0, 0.0]);
        let points: Vec<f32> = [0.0, 0.0].into_iter().chain(curves).collect();
        thinned(&points).1[2..].as_chunks::<4>().0.iter().map(|curve| pt(curve[0], curve[1])).collect()
    }

    #[test]
    fn a_thinned_box_has_no_spikes() {
        let frame = Rect::new(0.0, 0.0, 600.0, 400.0);
        for corner in thinned_corners(&rounded(&frame.corners(), 20.0)) {
            assert!(frame.grown(1.0).holds(corner), "{corner:?}");
        }
    }

    #[test]
    fn a_thinned_circle_keeps_its_size() {
        let outline = oval(pt(0.0, 0.0), pt(300.0, 300.0), 0.0);
        // A curve passes its corner at this point.
        let radius = |corners: &[Point]| {
            corners[1].towards(corners[0].towards(corners[2], 0.5), 0.25).distance(pt(0.0, 0.0))
        };
        let off = radius(&thinned_corners(&outline)) - radius(&outline);
        assert!(off.abs() < 0.1, "{off}");
    }
}
