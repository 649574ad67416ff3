//! Draws nodes. Only a leader is filled, so that you find it at once.

use std::f32::consts::{FRAC_PI_2, TAU};

use recraft_i18n::t;
use recraft_lesson::SymbolKind;
use recraft_sim::order::Order;

use super::things::{self, Place};
use super::{Brush, Faint, Font, Stroke};
use crate::geometry::{Point, Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::{Ink, Tone};
use crate::scene::{BOLD, Face, Mark, NodeMark, Scene};
use crate::text::width;
use crate::thing::Thing;

/// The widths of the lines around a follower and a candidate, and of the ring for the timer, in radii.
const EDGE: f32 = 0.045;
const THICK_EDGE: f32 = 0.11;
const TIMER: f32 = 0.07;
/// The radius of the ring for the timer, relative to the node.
const TIMER_AT: f32 = 0.89;
/// A line must be so many pixels wider to cover the soft edges of another one.
const COVERS: f32 = 0.8;
/// The radius of the room for text, relative to the node.
const INSIDE: f32 = 0.86;
/// Half the width of a crown on which there is room for a number.
const LEAST_CROWN: f32 = 19.0;
/// Half the side of a learner's square, and the radius of its corners, in radii. So it takes about the room of a ring.
const SQUARE: f32 = 0.9;
const SQUARE_CORNER: f32 = 0.36;
/// Up to this many nodes are drawn separately.
const SEPARATE: usize = 12;

/// Draws all nodes. If there are many, all shapes of followers with the same style are in one path. This is
/// faster, because a change of style costs more than a disc. Most nodes are followers. Nodes do not
/// overlap, so their order does not matter.
pub(super) fn nodes(scene: &Scene, marks: &[Mark], brush: &mut dyn Brush) {
    let is_crowd = marks.len() > SEPARATE && !scene.light.dims();
    let all = marks.iter().filter_map(|mark| if let Mark::Node(node) = mark { Some(node) } else { None });
    let (mut followers, others): (Vec<&NodeMark>, Vec<&NodeMark>) =
        all.partition(|node| is_crowd && node.face == Face::Follower && !node.is_learner);
    followers.order_by_key(|node| style(node));
    followers.iter().for_each(|node| halo(node, brush));
    rings(&followers, brush);
    for follower in followers {
        letters(follower, name_ink(follower), brush);
    }
    for other in others {
        Faint::when(scene.light.node_steps_back(other.id), brush, |brush| node(other, brush));
    }
}

/// Draws what changes on nodes all the time, or covers it: election timers, the text on the rim, and marks for missing data.
pub(super) fn moving(scene: &Scene, marks: &[Mark], brush: &mut dyn Brush) {
    let nodes =
        || marks.iter().filter_map(|mark| if let Mark::Node(node) = mark { Some(node) } else { None });
    for node in nodes().filter(|node| node.face == Face::Follower) {
        // The time that has passed covers the ring, clockwise from the top. This is nearly always the shorter part, and
        // long arcs take long without a GPU.
        let passed = 1.0 - node.ring.unwrap_or(1.0);
        if passed > 0.004 {
            brush.begin();
            brush.arc(node.at, node.radius * TIMER_AT, -FRAC_PI_2, -FRAC_PI_2 + TAU * passed);
            brush.stroke(Stroke::new(Ink::OnSolid, timer(node).width + COVERS));
        }
    }
    for node in nodes() {
        Faint::when(scene.light.node_steps_back(node.id), brush, |brush| {
            if let Some(text) = on_rim(node) {
                let mut down = node.rim_below();
                if shows_data(node) && !scene.cue.shows(SymbolKind::Entries) {
                    // On a small node, the tag would cover the fruit. It moves into the free room of the log.
                    down = down.max(0.68 * node.radius + 0.6 * LEAST_LETTERS);
                }
                tag(text, node.at.plus(pt(0.0, down)), line(node), brush);
            }
            extras(node, brush);
        });
    }
}

fn node(node: &NodeMark, brush: &mut dyn Brush) {
    let (at, r) = (node.at, node.radius);
    halo(node, brush);
    match node.face {
        Face::Down => down(node, brush),
        Face::Spare => {
            brush.disc(at, r, Ink::OnSolid, 1.0);
            brush.stroke(Stroke::new(Ink::Muted, (r * 0.07).max(1.5)).dashed(1.0, r * 0.26));
            letters(node, Ink::Muted, brush);
        }
        Face::Follower if node.is_learner => {
            shape(node, r, Ink::OnSolid, brush);
            brush.stroke(Stroke::new(line(node), (r * EDGE).max(1.5)));
            letters(node, name_ink(node), brush);
        }
        Face::Follower => {
            rings(&[node], brush);
            letters(node, name_ink(node), brush);
        }
        Face::Leader { crowned, term } => {
            brush.disc(at, r, line(node), 1.0);
            crown(pt(at.x, at.y - r * (0.84 + 0.5 * (1.0 - crowned))), r * 0.46, term, node.idle, brush);
            letters(node, Ink::OnSolid, brush);
        }
        Face::PreCandidate => {
            brush.disc(at, r, Ink::OnSolid, 1.0);
            let pen = (0.05 * r).max(1.5);
            brush.ring(at, r - pen, Stroke::new(line(node), pen).dashed(0.4 * r, 0.228 * r));
            letters(node, name_ink(node), brush);
        }
        Face::Candidate => {
            let pen = (THICK_EDGE * r).max(3.0);
            brush.disc(at, r - pen / 2.0, Ink::OnSolid, 1.0);
            brush.stroke(Stroke::new(line(node), pen));
            letters(node, name_ink(node), brush);
        }
    }
}

/// Fills the disc of a node, or the square of a learner.
fn shape(node: &NodeMark, radius: f32, ink: Ink, brush: &mut dyn Brush) {
    if node.is_learner {
        brush.plate(Rect::square(node.at, SQUARE * radius), SQUARE_CORNER * radius, ink, 1.0);
    } else {
        brush.disc(node.at, radius, ink, 1.0);
    }
}

/// The colour of a leader and of all lines, which is the same in every term. Without a quorum, it is grey.
fn line(node: &NodeMark) -> Ink {
    if node.idle { Ink::Down } else { Ink::cluster(node.hue, 0, Tone::Solid) }
}

fn name_ink(node: &NodeMark) -> Ink {
    if node.idle { Ink::Muted } else { Ink::cluster(node.hue, 2, Tone::Word) }
}

/// Followers with the same style have the same line around them.
const fn style(node: &NodeMark) -> (u16, bool) {
    (node.hue, node.idle)
}

fn timer(node: &NodeMark) -> Stroke {
    Stroke::new(Ink::Timer, (node.radius * TIMER).max(1.5))
}

/// Draws the discs of followers, with the rings on which their timers run. They must be sorted by their style.
fn rings(nodes: &[&NodeMark], brush: &mut dyn Brush) {
    let Some(first) = nodes.first() else { return };
    for same in nodes.chunk_by(|a, b| style(a) == style(b)) {
        let width = (same[0].radius * EDGE).max(1.5);
        brush.begin();
        same.iter().for_each(|node| brush.circle(node.at, node.radius - width / 2.0));
        brush.fill(Ink::OnSolid, 1.0);
        brush.stroke(Stroke::new(line(same[0]), width));
    }
    if nodes.iter().any(|node| node.ring.is_some()) {
        brush.begin();
        for node in nodes.iter().filter(|node| node.ring.is_some()) {
            brush.circle(node.at, node.radius * TIMER_AT);
        }
        brush.stroke(timer(first));
    }
}

/// The rings for the selection, the pointer and a violation. They are outside everything else, and do not
/// touch the log.
fn halo(node: &NodeMark, brush: &mut dyn Brush) {
    let r = node.radius;
    let width = (r * 0.056).max(3.0);
    if node.alarmed {
        brush.ring(node.at, r + width, Stroke::new(Ink::Alarm, 1.5 * width));
    }
    if node.selected {
        brush.ring(
            node.at,
            r + width * if node.alarmed { 2.2 } else { 1.1 },
            Stroke::new(Ink::Accent, width),
        );
    } else if node.hovered {
        brush.ring(node.at, r + width, Stroke::new(Ink::Text, 1.5).alpha(0.6));
    }
}

fn down(node: &NodeMark, brush: &mut dyn Brush) {
    let pen = (node.radius * EDGE).max(1.5);
    let r = node.radius - pen / 2.0;
    shape(node, r, Ink::Stage, brush);
    brush.fill(Ink::Down, 0.3);
    brush.stroke(Stroke::new(Ink::Down, pen));
    // Grey alone is not enough for every reader. On the board, the row has the word.
    if node.name_size.is_none() && inner_line(node).is_none() && on_rim(node).is_none() {
        brush.begin();
        brush.cross(node.at, r * std::f32::consts::FRAC_1_SQRT_2);
        brush.stroke(Stroke::new(Ink::Down, pen).alpha(0.6));
    }
    letters(node, Ink::Text, brush);
}

/// The name of a node, and its text size. A small node shows only its number, or the beginning of its name.
fn name(node: &NodeMark, wished: f32) -> (String, f32) {
    let text = &node.name;
    let share = if node.name_size.is_some() {
        1.6
    } else if node.term.is_some() && node.radius < NodeMark::LEAST_WITH_LINE {
        // Above a term, the ring of a small node leaves less room.
        1.15
    } else {
        NodeMark::NAME_ROOM
    };
    let room = share * node.radius;
    let size =
        node.name_size.unwrap_or(wished.min(room / (BOLD * width(text, 1.0)))).min(room / width(text, 1.0));
    let fits = |text: &str| width(text, LEAST_LETTERS) <= room;
    if size >= LEAST_LETTERS || fits(text) {
        return (text.clone(), size.max(LEAST_LETTERS));
    }
    let number = text.strip_prefix('n').filter(|rest| rest.bytes().all(|byte| byte.is_ascii_digit()));
    let short = number.map(str::to_owned).or_else(|| {
        let ends = text.char_indices().rev().map(|(end, _)| format!("{}…", &text[..end]));
        ends.into_iter().find(|short| fits(short))
    });
    (short.unwrap_or_default(), LEAST_LETTERS)
}

/// The text at the bottom of a node, in full and in brief.
fn last_line(node: &NodeMark) -> [&str; 2] {
    match node.face {
        Face::Down if node.stopped => [t!("stopped"), ""],
        Face::Down => [t!("down"), ""],
        _ if node.paused => [t!("paused"), ""],
        Face::Candidate if !node.needs_term => [t!("candidate"), ""],
        Face::PreCandidate if !node.needs_term => [t!("pre-vote"), ""],
        _ => [&node.below, &node.brief],
    }
}

/// The last line that fits into a node, with its text size. `down` is its distance from the middle.
fn fitting_line(node: &NodeMark, down: f32, wished: f32) -> Option<(&str, f32)> {
    let inside = node.radius * INSIDE;
    // The lower corners of the letters are nearest to the ring.
    let room = |size: f32| 2.0 * (inside.powi(2) - (down + 0.3 * size).powi(2)).max(0.0).sqrt();
    let sizes = [wished.max(LEAST_LETTERS), LEAST_LETTERS];
    let texts = node.term.as_ref().map_or_else(|| last_line(node), |term| [&term.full, &term.brief]);
    let mut lines = texts.into_iter().flat_map(|text| sizes.map(|size| (text, size)));
    lines.find(|(text, size)| !text.is_empty() && width(text, *size) <= room(*size))
}

/// Writes the name, with the data and a text below it.
fn letters(node: &NodeMark, ink: Ink, brush: &mut dyn Brush) {
    let (r, at) = (node.radius, node.at);
    let has_data = shows_data(node);
    let last = if node.term.is_some() || on_rim(node).is_none() { inner_line(node) } else { None };
    let (name_size, up) = match (has_data, node.has_line_below_data(), last.is_some()) {
        (true, true, _) => (0.34, 0.54),
        (true, false, _) => (0.37, 0.47),
        (false, _, true) if r < NodeMark::LEAST_WITH_LINE => (0.56, 0.36),
        (false, _, true) => (0.56, 0.2),
        (false, _, false) => (0.62, 0.0),
    };
    let (text, size) = name(node, name_size * r);
    if width(&text, size) <= 2.0 * r {
        brush.text(&text, pt(at.x, at.y - up * r), Font::middle(ink, size).bold());
    }
    if has_data {
        data(node, ink, brush);
    }
    if let Some((down, (text, size))) = last {
        let face = Font::middle(if ink == Ink::OnSolid { ink } else { Ink::Text }, size);
        brush.text(text, pt(at.x, at.y + down), face);
    }
    if has_data && node.more > 0 {
        tag(
            &format!("+{}", node.more),
            at.plus(pt(0.6, -0.55).times(r)).plus(pt(12.0, 0.0)),
            line(node),
            brush,
        );
    }
}

fn shows_data(node: &NodeMark) -> bool {
    // A fruit has a shape and a colour, so it needs less room than a written value.
    let has_few_fruits = node.things.len() <= 2 && node.things.iter().all(|thing| thing.fruit.is_some());
    let least =
        if has_few_fruits && node.name_size.is_none() { NodeMark::LEAST_WITH_FRUIT } else { NodeMark::TINY };
    !node.things.is_empty() && node.radius >= least
}

/// How far below its middle the last line inside a node is, with its text and size.
fn inner_line(node: &NodeMark) -> Option<(f32, (&str, f32))> {
    let r = node.radius;
    let (least, size) =
        if shows_data(node) { (NodeMark::ROOMY, 0.215) } else { (NodeMark::LEAST_WITH_LINE, 0.3) };
    if (r < least && node.term.is_none()) || node.name_size.is_some() {
        return None;
    }
    let down = node.line_below();
    Some((down, fitting_line(node, down, size * r)?))
}

/// The text for the lower rim of a node, if there is more room for it than inside.
fn on_rim(node: &NodeMark) -> Option<&str> {
    let fits = |text: &&str| !text.is_empty() && width(text, LEAST_LETTERS) + 6.0 <= 2.4 * node.radius;
    if let Some(term) = &node.term {
        // A term that is too long for the inside takes the rim from all other words.
        let texts = if inner_line(node).is_some() { last_line(node) } else { [&*term.full, &*term.brief] };
        return texts.into_iter().find(fits);
    }
    let says_more = node.things.is_empty() || matches!(node.face, Face::Down | Face::Candidate);
    let is_needed =
        node.needs_term || node.is_learner || (says_more && node.radius >= NodeMark::LEAST_WITH_LINE);
    if !is_needed || node.name_size.is_some() {
        return None;
    }
    let longest = last_line(node).into_iter().find(fits);
    longest.filter(|text| inner_line(node).is_none_or(|(_, (inside, _))| inside != *text))
}

/// A short text on a background of its own.
fn tag(text: &str, at: Point, line: Ink, brush: &mut dyn Brush) {
    brush.plate(tag_area(text, at), 5.0, Ink::OnSolid, 1.0);
    brush.stroke(Stroke::new(line, 1.0));
    brush.text(text, at, Font::middle(Ink::Text, LEAST_LETTERS));
}

fn tag_area(text: &str, at: Point) -> Rect {
    let (w, h) = (width(text, LEAST_LETTERS) + 6.0, 1.15 * LEAST_LETTERS);
    Rect::new(at.x - w / 2.0, at.y - h / 2.0, w, h)
}

impl NodeMark {
    /// Below this radius, a node shows only its name.
    pub const LEAST_WITH_FRUIT: f32 = 16.0;
    /// Below this radius, a node shows at most two fruits, and no written value.
    pub(crate) const TINY: f32 = 22.0;
    /// From this radius on, a node has room for a text below its data.
    pub(crate) const ROOMY: f32 = 52.0;

    /// From this radius on, a node without data has room for a word below its name.
    const LEAST_WITH_LINE: f32 = 2.0 * LEAST_LETTERS;
    /// From this radius on, a node has room for a brief term below its name.
    pub const LEAST_WITH_TERM: f32 = 16.0;

    fn has_line_below_data(&self) -> bool {
        self.term.is_some() || (self.radius >= Self::ROOMY && !last_line(self)[0].is_empty())
    }

    /// Whether its data must shrink, to leave room for its term.
    fn is_tight(&self) -> bool {
        self.term.is_some() && self.radius < Self::ROOMY
    }

    /// How far below its middle the last line inside it is.
    fn line_below(&self) -> f32 {
        let share = match (shows_data(self), self.is_tight()) {
            (true, true) => 0.48,
            (true, false) => 0.54,
            (false, _) if self.radius < Self::LEAST_WITH_LINE => 0.39,
            (false, _) => 0.33,
        };
        share * self.radius
    }

    /// How far below its middle the tag on its rim is. It stays below a term.
    fn rim_below(&self) -> f32 {
        let on_rim = self.radius - 0.45 * LEAST_LETTERS;
        if self.term.is_some() { on_rim.max(self.line_below() + 1.1 * LEAST_LETTERS) } else { on_rim }
    }

    /// The area of the tag on its rim, if it has one beside its term.
    pub(crate) fn tag_below_term(&self) -> Option<Rect> {
        self.term.as_ref()?;
        Some(tag_area(on_rim(self)?, self.at.plus(pt(0.0, self.rim_below()))))
    }

    /// The middle, the size and the room of one of these things in the node.
    pub(crate) fn place_of(&self, things: &[Thing], nth: usize) -> (Point, f32, f32) {
        let r = self.radius;
        let is_roomy = self.has_line_below_data();
        if !is_roomy && matches!(things, [Thing { fruit: None, .. }, Thing { fruit: None, .. }]) {
            // Side by side, two labels would have room for only one letter each.
            return (self.at.plus(pt(0.0, 0.45 * r * nth as f32)), 0.6 * r, 1.2 * r);
        }
        let (size, pitch) = match things {
            [Thing { fruit: None, .. }] => (0.72 * r, 1.5 * r),
            [_] => (if is_roomy { 0.72 } else { 0.8 } * r, 1.5 * r),
            [_, _] => (0.6 * r, 0.66 * r),
            [_, _, _] => (0.47 * r, 0.5 * r),
            _ => (0.39 * r, 0.41 * r),
        };
        let x = (nth as f32 - (things.len() as f32 - 1.0) / 2.0) * pitch;
        if self.is_tight() {
            return (self.at.plus(pt(x, -0.03 * r)), size.min(0.62 * r), 0.98 * pitch);
        }
        (self.at.plus(pt(x, if is_roomy { 0.05 } else { 0.26 } * r)), size, 0.98 * pitch)
    }
}

/// Draws what a node has of each key, in a row. A new value grows upwards from the log.
fn data(node: &NodeMark, ink: Ink, brush: &mut dyn Brush) {
    for (nth, thing) in node.things.iter().enumerate().filter(|(_, thing)| thing.grown > 0.0) {
        let (at, size, room) = node.place_of(&node.things, nth);
        let at = at.plus(pt(0.0, (1.0 - thing.grown) * node.radius));
        let ghost = if ink == Ink::OnSolid { ink } else { Ink::Muted };
        things::thing(
            thing,
            Place {
                ghost,
                is_large: node.is_large,
                ..Place::new(at, size * thing.grown, room * thing.grown)
            },
            brush,
        );
    }
}

/// A crown with the number of its term. `foot` is the middle of its lower edge. Without a quorum, it is hollow.
fn crown(foot: Point, half: f32, term: Option<u64>, is_hollow: bool, brush: &mut dyn Brush) {
    let p = |x: f32, y: f32| pt(foot.x + x * half, foot.y + y * half);
    brush.begin();
    brush.polygon(&[
        p(-1.0, 0.0),
        p(-1.1, -0.72),
        p(-0.55, -0.4),
        p(0.0, -1.0),
        p(0.55, -0.4),
        p(1.1, -0.72),
        p(1.0, 0.0),
    ]);
    let (inside, around) = if is_hollow { (Ink::OnSolid, Ink::Text) } else { (Ink::Text, Ink::OnSolid) };
    brush.stroke(Stroke::new(around, half * 0.16));
    brush.fill(inside, 1.0);
    if let Some(term) = term
        && half >= LEAST_CROWN
    {
        let text = term.to_string();
        let size = (0.58 * half).max(LEAST_LETTERS).min(1.7 * half / width(&text, 1.0));
        brush.text(&text, p(0.0, -0.3), Font::middle(around, size).bold());
    }
}

/// Temporary marks at a node: a violation, its merge snapshots, a pause, and a pull.
fn extras(node: &NodeMark, brush: &mut dyn Brush) {
    let r = node.radius;
    let line = line(node);
    if node.alarmed {
        // Without colours, the red ring looks like any other ring.
        let at = node.at.plus(pt(0.95, 0.4).times(r));
        let size = (0.36 * r).max(LEAST_LETTERS);
        brush.disc(at, 0.68 * size, Ink::Alarm, 1.0);
        brush.stroke(Stroke::new(Ink::OnSolid, 1.5));
        brush.text("!", at, Font::middle(Ink::OnSolid, size).bold());
    }
    // One box for each cluster that merges. It is filled when the node has the data of that cluster.
    let side = (r * 0.4).max(9.0);
    let left = node.at.x + r * 0.75 - side * node.parts.len() as f32 / 2.0;
    // They stay above the name, which takes more of a small node.
    let top = node.at.y - side - (0.7 * r).max(0.47 * r + 0.6 * LEAST_LETTERS);
    for (place, &(hue, held)) in node.parts.iter().enumerate() {
        let corner = pt(left + side * place as f32, top);
        let ink = Ink::cluster(hue, 1, Tone::Solid);
        brush.begin();
        brush.rect(Rect::new(corner.x, corner.y, side, side));
        brush.fill(if held { ink } else { Ink::OnSolid }, 1.0);
        brush.stroke(Stroke::new(ink, 2.0));
    }
    if node.paused {
        // Two bars, as on the button that pauses the run.
        let at = pt(node.at.x - r * 0.86, node.at.y - r * 0.72);
        brush.disc(at, r * 0.34, Ink::Text, 1.0);
        brush.begin();
        for x in [-0.15, 0.05] {
            brush.rect(Rect::new(at.x + r * x, at.y - r * 0.15, r * 0.1, r * 0.3));
        }
        brush.fill(Ink::Stage, 1.0);
    } else if node.pulling {
        let at = pt(node.at.x - r * 0.86, node.at.y - r * 0.72);
        brush.disc(at, r * 0.3, Ink::OnSolid, 1.0);
        super::glyphs::arrow(at, pt(0.0, 1.0), r * 0.24, brush);
        brush.fill(Ink::OnSolid, 1.0);
        brush.stroke(Stroke::new(line, 2.0));
    }
}
