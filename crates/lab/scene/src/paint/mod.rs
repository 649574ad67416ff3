//! Defines how marks look, for every renderer.
//!
//! A renderer is a [`Brush`]: it can fill a path, draw its outline, and write text. [`paint`] draws the marks
//! of a scene in order with a brush. So the canvas in the browser and exported SVG files always look the
//! same. A new renderer needs little code.

mod ballots;
mod board;
mod clients;
mod faces;
mod faint;
mod glyphs;
mod halos;
mod harm;
mod headers;
mod hulls;
mod lines;
mod logs;
mod manager;
mod mouse;
mod nodes;
mod regions;
mod things;
mod words;
mod you;

use faint::Faint;
pub(crate) use logs::diamond;

use std::f32::consts::TAU;

use crate::geometry::{Point, Rect, pt};
use crate::palette::Ink;
use crate::scene::{Align, Mark, Scene};

/// The pattern of a line.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Dash {
    #[default]
    Solid,
    /// The lengths of a dash and of a gap.
    Every(f32, f32),
}

/// The style of an outline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stroke {
    pub ink: Ink,
    pub width: f32,
    /// The opacity, from 0 to 1.
    pub alpha: f32,
    pub dash: Dash,
}

impl Stroke {
    #[must_use]
    pub const fn new(ink: Ink, width: f32) -> Self {
        Self { ink, width, alpha: 1.0, dash: Dash::Solid }
    }

    #[must_use]
    pub const fn alpha(mut self, alpha: f32) -> Self {
        self.alpha = alpha;
        self
    }

    pub const fn dashed(mut self, dash: f32, gap: f32) -> Self {
        self.dash = Dash::Every(dash, gap);
        self
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    /// In pixels.
    pub size: f32,
    pub bold: bool,
    /// The position of the text relative to its point.
    pub align: Align,
    pub ink: Ink,
}

impl Font {
    #[must_use]
    pub const fn middle(ink: Ink, size: f32) -> Self {
        Self { size, bold: false, align: Align::Middle, ink }
    }

    #[must_use]
    pub const fn bold(mut self) -> Self {
        self.bold = true;
        self
    }
}

/// The functions of a renderer. Ends and corners of lines are round.
pub trait Brush {
    /// Begins a new path, and forgets the old one.
    fn begin(&mut self);
    /// Begins a new part of the path at this point.
    fn move_to(&mut self, p: Point);
    /// Adds a straight line to a point.
    fn line_to(&mut self, p: Point);
    /// Adds a quadratic curve to a point.
    fn quad_to(&mut self, control: Point, p: Point);
    /// Adds an arc as a separate part, clockwise from one angle to another.
    fn arc(&mut self, centre: Point, radius: f32, from: f32, to: f32);
    fn close(&mut self);
    /// Fills the path. You can use the same path again.
    fn fill(&mut self, ink: Ink, alpha: f32);
    /// Draws the outline of the path. You can use the same path again.
    fn stroke(&mut self, stroke: Stroke);
    /// Writes text. `at` is in the middle of its height.
    fn text(&mut self, text: &str, at: Point, face: Font);

    fn polygon(&mut self, points: &[Point]) {
        if let Some((&first, rest)) = points.split_first() {
            self.move_to(first);
            for &p in rest {
                self.line_to(p);
            }
            self.close();
        }
    }

    fn rect(&mut self, rect: Rect) {
        self.polygon(&rect.corners());
    }

    /// Fills rectangles. Without a GPU, a canvas does this much faster than it fills a path.
    fn blocks(&mut self, rects: &mut dyn Iterator<Item = Rect>, ink: Ink, alpha: f32) {
        self.begin();
        rects.for_each(|rect| self.rect(rect));
        self.fill(ink, alpha);
    }
}

/// Shapes that use only the functions of a brush.
impl dyn Brush + '_ {
    pub(crate) fn circle(&mut self, centre: Point, radius: f32) {
        self.arc(centre, radius, 0.0, TAU);
    }

    pub(crate) fn disc(&mut self, centre: Point, radius: f32, ink: Ink, alpha: f32) {
        self.begin();
        self.circle(centre, radius);
        self.fill(ink, alpha);
    }

    /// A box with round corners, as a background.
    pub fn plate(&mut self, rect: Rect, corner: f32, ink: Ink, alpha: f32) {
        self.begin();
        self.pill(rect, corner);
        self.fill(ink, alpha);
    }

    pub(crate) fn ring(&mut self, centre: Point, radius: f32, stroke: Stroke) {
        self.begin();
        self.circle(centre, radius);
        self.stroke(stroke);
    }

    pub fn line(&mut self, from: Point, to: Point) {
        self.move_to(from);
        self.line_to(to);
    }

    /// A zigzag line around the straight one. Its ends are on the line.
    pub(crate) fn zigzag(&mut self, from: Point, to: Point, size: f32) {
        let way = to.minus(from);
        let count = (way.length() / (2.0 * size)).ceil().max(2.0);
        let aside = way.direction().left().times(size);
        self.move_to(from);
        for step in 1..count as u32 {
            let side = if step % 2 == 0 { aside } else { aside.times(-1.0) };
            self.line_to(from.towards(to, step as f32 / count).plus(side));
        }
        self.line_to(to);
    }

    /// A smooth closed curve through the middle of each side of a polygon.
    pub(crate) fn smooth(&mut self, points: &[Point]) {
        let (Some(&first), Some(&last)) = (points.first(), points.last()) else { return };
        self.move_to(last.towards(first, 0.5));
        for (i, &p) in points.iter().enumerate() {
            let next = points[(i + 1) % points.len()];
            self.quad_to(p, p.towards(next, 0.5));
        }
        self.close();
    }

    pub(crate) fn pill(&mut self, rect: Rect, corner: f32) {
        let c = corner.min(rect.w / 2.0).min(rect.h / 2.0);
        let [a, b, d, e] = rect.corners();
        let right = pt(c, 0.0);
        let down = pt(0.0, c);
        self.move_to(a.plus(right));
        self.line_to(b.minus(right));
        self.quad_to(b, b.plus(down));
        self.line_to(d.minus(down));
        self.quad_to(d, d.minus(right));
        self.line_to(e.plus(right));
        self.quad_to(e, e.minus(down));
        self.line_to(a.plus(down));
        self.quad_to(a, a.plus(right));
        self.close();
    }

    pub(crate) fn crown(&mut self, middle: Point, half: f32) {
        let corners =
            [(-0.9, 0.6), (-1.1, -0.5), (-0.5, 0.0), (0.0, -0.8), (0.5, 0.0), (1.1, -0.5), (0.9, 0.6)];
        self.polygon(&corners.map(|(x, y)| middle.plus(pt(x, y).times(half))));
    }

    pub(crate) fn cross(&mut self, centre: Point, arm: f32) {
        self.line(centre.plus(pt(-arm, -arm)), centre.plus(pt(arm, arm)));
        self.line(centre.plus(pt(arm, -arm)), centre.plus(pt(-arm, arm)));
    }

    pub(crate) fn tick(&mut self, centre: Point, arm: f32) {
        self.move_to(centre.plus(pt(-0.8 * arm, 0.05 * arm)));
        self.line_to(centre.plus(pt(-0.2 * arm, 0.65 * arm)));
        self.line_to(centre.plus(pt(0.85 * arm, -0.6 * arm)));
    }
}

/// A part of a picture. A renderer can keep `Ground` and `Nodes` as long as [`Scene::has_backdrop_of`] is true.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    Ground,
    Messages,
    Nodes,
    Front,
}

impl Layer {
    /// From the back to the front.
    pub const ALL: [Self; 4] = [Self::Ground, Self::Messages, Self::Nodes, Self::Front];
}

/// Draws a scene with a brush. The stage must be empty.
pub fn paint(scene: &Scene, brush: &mut dyn Brush) {
    for layer in Layer::ALL {
        paint_layer(scene, layer, brush);
    }
}

pub fn paint_layer(scene: &Scene, layer: Layer, brush: &mut dyn Brush) {
    let layers = scene.layers();
    match layer {
        Layer::Ground => draw(scene, layers.ground, brush),
        Layer::Messages => draw(scene, layers.messages, brush),
        Layer::Nodes => {
            draw(scene, layers.nodes, brush);
            for label in layers.steady_labels() {
                draw(scene, std::slice::from_ref(label), brush);
            }
        }
        Layer::Front => {
            nodes::moving(scene, layers.nodes, brush);
            for changing in layers.front.split(Mark::is_steady) {
                draw(scene, changing, brush);
            }
        }
    }
}

fn draw(scene: &Scene, marks: &[Mark], brush: &mut dyn Brush) {
    // All hulls are next to each other in the list, and so are all nodes and all logs. Each group is drawn together.
    let is_group = |a: &Mark, b: &Mark| {
        matches!(
            (a, b),
            (Mark::Hull(_), Mark::Hull(_))
                | (Mark::Node(_), Mark::Node(_))
                | (Mark::Strip(_), Mark::Strip(_))
        )
    };
    for marks in marks.chunk_by(is_group) {
        match &marks[0] {
            Mark::Hull(_) => hulls::hulls(scene, marks, brush),
            Mark::Node(_) => nodes::nodes(scene, marks, brush),
            Mark::Strip(_) => logs::strips(scene, marks, brush),
            mark => Faint::when(scene.steps_back(mark), brush, |brush| draw_single(scene, mark, brush)),
        }
    }
}

fn draw_single(scene: &Scene, mark: &Mark, brush: &mut dyn Brush) {
    match mark {
        Mark::Hull(_) => hulls::hulls(scene, std::slice::from_ref(mark), brush),
        Mark::Island(island) => hulls::island(island, brush),
        Mark::Board(mark) => board::mark(mark, brush),
        Mark::Ballots(ballots) => ballots::ballots(ballots, brush),
        Mark::VoteArrow(arrow) => ballots::vote_arrow(arrow, scene.unit, brush),
        Mark::You(mark) => you::mark(mark, scene.unit, brush),
        Mark::Pointer(pointer) => words::pointer(pointer, brush),
        Mark::Seam(seam) => hulls::seam(seam, scene.unit, brush),
        Mark::Region(frame, is_down) => regions::region(*frame, *is_down, brush),
        Mark::Cut(cut) => lines::cut(cut, brush),
        Mark::Link(link) => lines::link(link, scene.unit, brush),
        Mark::Strip(_) => logs::strips(scene, std::slice::from_ref(mark), brush),
        Mark::Node(_) => nodes::nodes(scene, std::slice::from_ref(mark), brush),
        Mark::Client(client) => clients::client(client, brush),
        Mark::Manager(mark) => manager::manager(mark, brush),
        Mark::Tether(tether) => manager::tether(*tether, brush),
        Mark::Refusal(said) => words::refusal(said, brush),
        Mark::Swarm(swarm) => glyphs::swarm(swarm, brush),
        Mark::Flight(flight) => glyphs::flight(flight, brush),
        Mark::Halo(halo) => halos::halo(halo, brush),
        Mark::Trace(trace) => lines::trace(trace, brush),
        Mark::Keys(keys) => headers::keys(keys, brush),
        Mark::Title(title) => headers::title(title, brush),
        Mark::Bridge(bridge) => headers::bridge(bridge, brush),
        Mark::Group(group) => halos::group(group, brush),
        Mark::Pips(pips) => words::pips(pips, brush),
        Mark::Words(said) => words::words(said, brush),
        Mark::Broken(broken) => things::broken(broken, brush),
        Mark::Harm(harm) => harm::harm(harm, brush),
        Mark::Loose(loose) => things::loose(loose, brush),
        Mark::Changed(at, radius) => brush.ring(*at, *radius, Stroke::new(Ink::Text, 2.5)),
        Mark::Switch { at, size, is_on } => words::switch(*at, *size, *is_on, brush),
        Mark::Mouse(tip) => mouse::mouse(*tip, brush),
    }
}
