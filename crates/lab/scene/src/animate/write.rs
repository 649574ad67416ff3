//! Writes actors as SVG elements with SMIL animations. Every browser plays them, also in an `<img>`.
//!
//! If the animation repeats, one element is the clock, and all animations start at a time relative to it. They are active
//! only while something changes, because an active animation makes the browser draw every frame.

use std::fmt::{Display, Write as _};

use recraft_i18n::xml::escape;

use super::record::{Form, Shape};
use super::track::{Keyframe, keyframes};
use super::{Actor, Colours, Part};
use crate::paint::Dash;
use crate::scene::Align;
use crate::svg::{number, short};

/// A smaller error in a position is not visible, in pixels.
const OFF_PLACE: f32 = 0.35;
/// A smaller error in the opacity is not visible.
const OFF_ALPHA: f32 = 0.04;
/// Paths with more commands than this are long.
const LONG: usize = 24;
/// Colours that last for fewer scenes than this are left out.
const PASSING: usize = 4;

/// What an animation does at its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Repeats,
    /// The last scene stays.
    Stays,
}

pub(super) struct Writer<'a> {
    times: &'a [u32],
    length_ms: u32,
    end: End,
    colours: &'a mut Colours,
    out: String,
}

/// The duration of an immediate change, in milliseconds.
const AT_ONCE_MS: u32 = 1;

impl<'a> Writer<'a> {
    pub(super) fn new(times: &'a [u32], length_ms: u32, end: End, colours: &'a mut Colours) -> Self {
        Self { times, length_ms: length_ms.max(1), end, colours, out: String::new() }
    }

    pub(super) fn actors(mut self, actors: &[Actor]) -> String {
        if self.times.len() > 1 && self.end == End::Repeats {
            let id = self.clock();
            let length = clock_value(self.length_ms);
            let _ = write!(
                self.out,
                "<g><set id=\"{id}\" attributeName=\"class\" to=\"{id}\" begin=\"0s;{id}.end\" dur=\"{length}\"/></g>"
            );
        }
        actors.iter().for_each(|actor| self.actor(actor));
        self.out
    }

    /// The name of the clock. Pictures with the same length can share a clock on one page.
    fn clock(&self) -> String {
        format!("c{}", self.length_ms)
    }

    /// The start of a scene, in milliseconds.
    fn time(&self, frame: usize) -> u32 {
        self.times.get(frame).map_or(self.length_ms, |&at| at.min(self.length_ms))
    }

    /// The moments that are needed to describe how numbers change. Each frame has its numbers.
    fn keyframes(&self, frames: &[usize], numbers: &[impl AsRef<[f32]>], tolerance: f32) -> Vec<Keyframe> {
        let samples: Vec<(usize, &[f32])> =
            frames.iter().copied().zip(numbers.iter().map(AsRef::as_ref)).collect();
        keyframes(&samples, tolerance, |frame| self.time(frame) as f32)
    }

    /// The attributes of an animation with this start and duration.
    fn from(&self, at_ms: u32, lasts_ms: u32) -> String {
        format!("{} dur=\"{}\"", self.begin(at_ms), clock_value(lasts_ms.max(AT_ONCE_MS)))
    }

    fn begin(&self, at_ms: u32) -> String {
        if self.end == End::Stays {
            return format!("begin=\"{}\"", clock_value(at_ms));
        }
        let after = if at_ms == 0 { String::new() } else { format!("+{}", clock_value(at_ms)) };
        format!("begin=\"{}.begin{after}\"", self.clock())
    }

    fn actor(&mut self, actor: &Actor) {
        let frames: Vec<usize> = actor.at.iter().map(|(frame, _)| *frame).collect();
        let all: Vec<usize> = (0..self.times.len()).collect();
        let (is_first, shown) = self.shown(&frames, &all);
        let numbers: Vec<[f32; 2]> = actor.at.iter().map(|(_, at)| [at.x, at.y]).collect();
        let text = |sample: usize| format!("{} {}", pixels(numbers[sample][0]), pixels(numbers[sample][1]));
        let moved = self.keyframes(&frames, &numbers, OFF_PLACE);
        let moved = self.transform("translate", &moved, text);
        let place = match &numbers[0] {
            [0.0, 0.0] => String::new(),
            _ => format!(" transform=\"translate({})\"", text(0)),
        };
        let hidden = if is_first { "" } else { " display=\"none\"" };
        let is_group = !(place.is_empty() && moved.is_empty() && shown.is_empty());
        if is_group {
            let _ = write!(self.out, "<g{place}{hidden}>{shown}{moved}");
        }
        for part in &actor.parts {
            self.part(part, &frames);
        }
        if is_group {
            self.out.push_str("</g>");
        }
    }

    fn part(&mut self, part: &Part, frames: &[usize]) {
        let own: Vec<usize> = part.shapes.iter().map(|(frame, _)| *frame).collect();
        let shapes: Vec<&Shape> = part.shapes.iter().map(|(_, shape)| shape).collect();
        let (is_first, mut inner) = self.shown(&own, frames);
        let hidden = if is_first { "" } else { " display=\"none\"" };
        let class = self.classes(&own, &shapes, &mut inner);
        let mut style = String::new();
        let fill_alpha = |shape: &Shape| shape.fill.map_or(1.0, |(_, alpha)| alpha);
        let stroke_alpha = |shape: &Shape| shape.stroke.map_or(1.0, |stroke| stroke.alpha);
        let width = |shape: &Shape| shape.stroke.map_or(1.0, |stroke| stroke.width);
        let mut attribute = |name: &str, of: &dyn Fn(&Shape) -> f32, tolerance: f32| {
            self.number(name, (&own, &shapes), of, tolerance, (&mut style, &mut inner));
        };
        attribute("fill-opacity", &fill_alpha, OFF_ALPHA);
        attribute("stroke-opacity", &stroke_alpha, OFF_ALPHA);
        attribute("stroke-width", &width, OFF_PLACE);
        if let Some(Dash::Every(dash, gap)) = shapes[0].stroke.map(|stroke| stroke.dash) {
            let _ = write!(style, " stroke-dasharray=\"{} {}\"", pixels(dash), pixels(gap));
        }
        let (tag, content) = self.geometry((&own, &shapes), &mut style, &mut inner);
        let _ = match (inner.is_empty(), content.is_empty()) {
            (true, true) => write!(self.out, "<{tag} class=\"{class}\"{style}{hidden}/>"),
            _ => write!(self.out, "<{tag} class=\"{class}\"{style}{hidden}>{inner}{content}</{tag}>"),
        };
    }

    /// Writes the attributes for the place of a shape, and their changes. Returns the name of the element,
    /// and its text.
    fn geometry(
        &self,
        (frames, shapes): (&[usize], &[&Shape]),
        style: &mut String,
        inner: &mut String,
    ) -> (&'static str, String) {
        let first = shapes[0];
        let mut attribute = |name: &str, of: &dyn Fn(&Shape) -> f32| {
            self.number(name, (frames, shapes), of, OFF_PLACE, (style, inner));
        };
        match &first.form {
            Form::Path(commands) => {
                let _ = write!(style, " d=\"{}\"", path(commands, &first.numbers, false));
                let numbers: Vec<&[f32]> = shapes.iter().map(|shape| &shape.numbers[..]).collect();
                // An outline has many numbers. While it moves, you cannot see that they are rounded.
                let is_long = commands.len() > LONG;
                let tolerance = if is_long { 3.0 * OFF_PLACE } else { 2.0 * OFF_PLACE };
                let keyframes = self.keyframes(frames, &numbers, tolerance);
                let rests = |sample: usize| {
                    let places = keyframes.windows(2).filter(|pair| pair[0].sample == pair[1].sample);
                    keyframes.last().is_some_and(|last| last.sample == sample)
                        || places.into_iter().any(|pair| pair[0].sample == sample)
                };
                let rounded =
                    |sample: usize| path(commands, &shapes[sample].numbers, is_long && !rests(sample));
                inner.push_str(&self.animate("d", &keyframes, rounded));
                ("path", String::new())
            }
            Form::Circle => {
                for (name, place) in [("cx", 0), ("cy", 1), ("r", 2)] {
                    attribute(name, &|shape: &Shape| shape.numbers[place]);
                }
                ("circle", String::new())
            }
            Form::Arc => {
                self.arc((frames, shapes), style, inner);
                ("circle", String::new())
            }
            Form::Text { text, align, bold } => {
                attribute("x", &|shape: &Shape| shape.numbers[0]);
                attribute("y", &|shape: &Shape| shape.numbers[1] + 0.35 * shape.numbers[2]);
                attribute("font-size", &|shape: &Shape| shape.numbers[2]);
                style.push_str(match align {
                    Align::Start => "",
                    Align::Middle => " text-anchor=\"middle\"",
                    Align::End => " text-anchor=\"end\"",
                });
                style.push_str(if *bold { " font-weight=\"600\"" } else { "" });
                ("text", escape(text))
            }
        }
    }

    /// An arc is a circle with one dash. The circle is turned to the end of the arc. So the length of the arc
    /// can change.
    fn arc(&self, (frames, shapes): (&[usize], &[&Shape]), style: &mut String, inner: &mut String) {
        let [x, y, r, _, _] = shapes[0].numbers[..] else { return };
        let _ = write!(style, " cx=\"{}\" cy=\"{}\"", pixels(x), pixels(y));
        self.number("r", (frames, shapes), &|shape: &Shape| shape.numbers[2], OFF_PLACE, (style, inner));
        let round = std::f32::consts::TAU * r;
        if shapes.iter().any(|shape| (shape.numbers[2] - r).abs() > OFF_PLACE) {
            // The dash is measured on the first circle, whatever its size is later.
            let _ = write!(style, " pathLength=\"{}\"", pixels(round));
        }
        let left_out = |shape: &Shape| (shape.numbers[4] - shape.numbers[3]) * r - round;
        let _ = write!(style, " stroke-dasharray=\"{0} {0}\"", pixels(round));
        self.number("stroke-dashoffset", (frames, shapes), &left_out, OFF_PLACE, (style, inner));
        let turns: Vec<[f32; 1]> = shapes.iter().map(|shape| [shape.numbers[4].to_degrees()]).collect();
        let text = |sample: usize| format!("{} {} {}", pixels(turns[sample][0]), pixels(x), pixels(y));
        let _ = write!(style, " transform=\"rotate({})\"", text(0));
        inner.push_str(&self.transform("rotate", &self.keyframes(frames, &turns, 1.0), text));
    }

    /// A numeric attribute: its first value, and its changes.
    fn number(
        &self,
        name: &str,
        (frames, shapes): (&[usize], &[&Shape]),
        of: &dyn Fn(&Shape) -> f32,
        tolerance: f32,
        (style, inner): (&mut String, &mut String),
    ) {
        let values: Vec<[f32; 1]> = shapes.iter().map(|shape| [of(shape)]).collect();
        let keyframes = self.keyframes(frames, &values, tolerance);
        let is_default = match name {
            "cx" | "cy" | "x" | "stroke-dashoffset" => values[0][0].abs() < 0.05,
            "fill-opacity" | "stroke-opacity" | "stroke-width" => (values[0][0] - 1.0).abs() < 0.005,
            _ => false,
        };
        if !is_default {
            let _ = write!(style, " {name}=\"{}\"", number(values[0][0]));
        }
        let text = |sample: usize| number(values[sample][0]);
        inner.push_str(&self.animate(name, &keyframes, text));
    }

    /// The classes for the colours of a shape, and their changes.
    fn classes(&mut self, frames: &[usize], shapes: &[&Shape], inner: &mut String) -> String {
        let names: Vec<String> = shapes.iter().map(|shape| self.class(shape)).collect();
        // For each colour: the first of its samples, and their number.
        let mut runs: Vec<(usize, usize)> = Vec::new();
        for sample in 0..names.len() {
            match runs.last_mut() {
                Some((first, count)) if names[*first] == names[sample] => *count += 1,
                _ => runs.push((sample, 1)),
            }
        }
        let last = runs.len() - 1;
        let lasting =
            runs.iter().enumerate().filter(|(place, (_, count))| *place == last || *count >= PASSING);
        let mut kept: Vec<usize> = lasting.map(|(_, (first, _))| *first).collect();
        kept.dedup_by(|later, earlier| names[*later] == names[*earlier]);
        let begins =
            |place: usize| kept.get(place).map_or(self.length_ms, |&sample| self.time(frames[sample]));
        for (place, &sample) in kept.iter().enumerate().skip(1) {
            inner.push_str(&self.set("class", &names[sample], begins(place), begins(place + 1)));
        }
        names[kept[0]].clone()
    }

    fn class(&mut self, shape: &Shape) -> String {
        let fill = shape.fill.map(|(ink, _)| self.colours.fill(ink));
        let stroke = shape.stroke.map(|stroke| self.colours.stroke(stroke.ink));
        fill.into_iter().chain(stroke).collect::<Vec<_>>().join(" ")
    }

    /// When an element is visible. `frames` are its scenes, and `of` are all scenes in which it could appear.
    /// Returns whether it is visible at first, and the changes.
    fn shown(&self, frames: &[usize], of: &[usize]) -> (bool, String) {
        if frames == of {
            return (true, String::new());
        }
        // The start and end of each time in which it is visible.
        let mut runs: Vec<(u32, u32)> = Vec::new();
        for (place, &frame) in frames.iter().enumerate() {
            match runs.last_mut() {
                Some((_, until)) if frames[place - 1] + 1 == frame => *until = self.time(frame + 1),
                _ => runs.push((self.time(frame), self.time(frame + 1))),
            }
        }
        let is_first = runs[0].0 == 0;
        if is_first {
            let gaps = runs.windows(2).map(|pair| (pair[0].1, pair[1].0));
            let end = runs.last().map(|last| (last.1, self.length_ms)).filter(|(from, to)| from < to);
            runs = gaps.chain(end).collect();
        }
        let to = if is_first { "none" } else { "inline" };
        (is_first, runs.into_iter().map(|(from, until)| self.set("display", to, from, until)).collect())
    }

    /// An attribute that has another value for some time.
    fn set(&self, name: &str, to: &str, from_ms: u32, until_ms: u32) -> String {
        let stays = self.end == End::Stays && until_ms == self.length_ms;
        let time = if stays { self.begin(from_ms) } else { self.from(from_ms, until_ms - from_ms) };
        format!("<set attributeName=\"{name}\" to=\"{to}\" {time}/>")
    }

    fn animate(&self, name: &str, keyframes: &[Keyframe], value: impl Fn(usize) -> String) -> String {
        self.movements(&format!("animate attributeName=\"{name}\""), keyframes, value)
    }

    fn transform(&self, kind: &str, keyframes: &[Keyframe], value: impl Fn(usize) -> String) -> String {
        self.movements(
            &format!("animateTransform attributeName=\"transform\" type=\"{kind}\""),
            keyframes,
            value,
        )
    }

    /// One animation for each time in which the value changes. Between them, the value stays the same.
    fn movements(&self, tag: &str, keyframes: &[Keyframe], value: impl Fn(usize) -> String) -> String {
        let values: Vec<(u32, String)> =
            keyframes.iter().map(|keyframe| (keyframe.at as u32, value(keyframe.sample))).collect();
        let mut out = String::new();
        let mut place = 0;
        // When the animation repeats, everything returns to its first value.
        if self.end == End::Repeats
            && let Some((first, last)) = values.first().zip(values.last())
            && first.1 != last.1
            && values.get(1).is_some_and(|second| second.1 == first.1)
        {
            let _ =
                write!(out, "<{tag} values=\"{}\" {} fill=\"freeze\"/>", first.1, self.from(0, AT_ONCE_MS));
        }
        while place + 1 < values.len() {
            let end = place + values[place..].windows(2).take_while(|pair| pair[0].1 != pair[1].1).count();
            if end == place {
                place += 1;
                continue;
            }
            let stretch = &values[place..=end];
            let from = stretch[0].0;
            let lasts = stretch[stretch.len() - 1].0 - stretch[0].0;
            let texts = joined(stretch.iter().map(|(_, text)| text));
            let share = |at: u32| short((at - from) as f32 / lasts.max(1) as f32, 10_000.0);
            let times = match (lasts, stretch.len()) {
                (0, _) | (_, 2) => String::new(),
                _ => format!(" keyTimes=\"{}\"", joined(stretch.iter().map(|(at, _)| share(*at)))),
            };
            let texts = if lasts == 0 { stretch[stretch.len() - 1].1.clone() } else { texts };
            let _ =
                write!(out, "<{tag} values=\"{texts}\"{times} {} fill=\"freeze\"/>", self.from(from, lasts));
            place = end;
        }
        out
    }
}

fn joined(items: impl Iterator<Item = impl Display>) -> String {
    items.map(|item| item.to_string()).collect::<Vec<_>>().join(";")
}

/// A path with its commands and the numbers of their points.
fn path(commands: &str, numbers: &[f32], is_rounded: bool) -> String {
    let mut out = String::new();
    let mut rest = numbers;
    for command in commands.chars() {
        out.push(command);
        let count = match command {
            'M' | 'L' => 2,
            'Q' => 4,
            'C' => 6,
            _ => 0,
        };
        let (own, after) = rest.split_at(count.min(rest.len()));
        for (place, &number) in own.iter().enumerate() {
            let number = pixels(if is_rounded { number.round() } else { number });
            // A minus sign also separates two numbers, so no space is needed.
            out.push_str(if place == 0 || number.starts_with('-') { "" } else { " " });
            out.push_str(&number);
        }
        rest = after;
    }
    out
}

/// A place or a length in pixels.
fn pixels(value: f32) -> String {
    short(value, 10.0)
}

/// A time in seconds. SMIL demands a digit before the point, and Firefox ignores an animation without it.
fn clock_value(ms: u32) -> String {
    format!("{}s", f64::from(ms) / 1_000.0)
}
