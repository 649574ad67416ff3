//! Draws a scene as an SVG document, for exports, figures and tests.

use std::fmt::Write as _;

use recraft_explain::words::legend::LegendSymbol;
use recraft_i18n::xml::{escape, svg_language};

use crate::geometry::Point;
use crate::paint::{Brush, Dash, Font, Stroke, paint};
use crate::palette::{Ink, Theme, rgb};
use crate::sample::sample;
use crate::scene::{Align, Scene};

/// The fonts of all texts.
pub const FONTS: &str = "system-ui, -apple-system, 'Segoe UI', Roboto, 'Liberation Sans', sans-serif";

/// The scene as an SVG document.
#[must_use]
pub fn svg(scene: &Scene) -> String {
    drawn((scene.width, scene.height), scene.theme, |brush| paint(scene, brush))
}

/// An SVG document of this size with the background of the stage. `draw` draws its content.
#[must_use]
pub fn drawn((width, height): (f32, f32), theme: Theme, draw: impl FnOnce(&mut dyn Brush)) -> String {
    document(width, height, &format!("{}{}", ground(theme), elements(theme, draw)))
}

/// The same document in light or dark colours, as the reader prefers.
#[must_use]
pub(crate) fn adaptive((width, height): (f32, f32), draw: impl Fn(&mut dyn Brush)) -> String {
    const STYLE: &str = "<style>.dark{display:none}\
        @media(prefers-color-scheme:dark){.dark{display:inline}.light{display:none}}</style>";
    let layer = |theme: Theme, class: &str| {
        format!("<g class=\"{class}\">{}{}</g>", ground(theme), elements(theme, &draw))
    };
    let (light, dark) = (layer(Theme::Light, "light"), layer(Theme::Dark, "dark"));
    document(width, height, &format!("{STYLE}{light}{dark}"))
}

/// Only the elements that `draw` draws, without a document.
#[must_use]
pub fn elements(theme: Theme, draw: impl FnOnce(&mut dyn Brush)) -> String {
    let mut brush = SvgBrush { out: String::new(), path: String::new(), theme };
    draw(&mut brush);
    brush.out
}

/// The background of the stage.
#[must_use]
pub fn ground(theme: Theme) -> String {
    format!("<rect width=\"100%\" height=\"100%\" fill=\"{}\"/>", rgb(Ink::Stage, theme).hex())
}

/// Only the marks of a scene, for another document.
fn marks(scene: &Scene) -> String {
    elements(scene.theme, |brush| paint(scene, brush))
}

/// A mark of the legend as an SVG document of this size, without a background.
#[must_use]
pub fn legend_mark(mark: LegendSymbol, hue: u16, theme: Theme, size: f32) -> String {
    document(size, size, &marks(&sample(mark, hue, theme, size)))
}

#[must_use]
pub fn document(width: f32, height: f32, body: &str) -> String {
    let language = svg_language();
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{}\" height=\"{}\" viewBox=\"0 0 {0} {1}\"{language} \
         font-family=\"{FONTS}\" stroke-linecap=\"round\" stroke-linejoin=\"round\">{body}</svg>",
        number(width),
        number(height)
    )
}

/// A number with at most two decimals.
pub(crate) fn number(value: f32) -> String {
    short(value, 100.0)
}

/// Rounds a number to this many parts of one, and writes it as short as SVG allows.
pub(crate) fn short(value: f32, parts: f64) -> String {
    let value = (f64::from(value) * parts).round() / parts;
    // Avoid `-0`.
    let text = (value + 0.0).to_string();
    match text.strip_prefix("0.") {
        Some(part) => format!(".{part}"),
        None => text.replace("-0.", "-."),
    }
}

struct SvgBrush {
    out: String,
    path: String,
    theme: Theme,
}

impl SvgBrush {
    fn colour(&self, ink: Ink) -> String {
        rgb(ink, self.theme).hex()
    }

    fn step(&mut self, command: char, points: &[Point]) {
        self.path.push(command);
        for p in points {
            let _ = write!(self.path, "{} {} ", number(p.x), number(p.y));
        }
    }
}

fn opacity(name: &str, alpha: f32) -> String {
    if alpha >= 0.995 { String::new() } else { format!(" {name}=\"{alpha:.2}\"") }
}

impl Brush for SvgBrush {
    fn begin(&mut self) {
        self.path.clear();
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
        let at = |angle: f32| centre.plus(Point::unit(angle).times(radius));
        self.move_to(at(from));
        // An SVG arc cannot be a whole circle, so draw two halves.
        let middle = (from + to) / 2.0;
        for (start, end) in [(from, middle), (middle, to)] {
            let large = u8::from(end - start > std::f32::consts::PI);
            let p = at(end);
            let r = number(radius);
            let _ = write!(self.path, "A{r} {r} 0 {large} 1 {} {} ", number(p.x), number(p.y));
        }
    }

    fn close(&mut self) {
        self.path.push('Z');
    }

    fn fill(&mut self, ink: Ink, alpha: f32) {
        let d = self.path.trim_end().to_owned();
        let fill = self.colour(ink);
        let opacity = opacity("fill-opacity", alpha);
        let _ = write!(self.out, "<path d=\"{d}\" fill=\"{fill}\"{opacity}/>");
    }

    fn stroke(&mut self, stroke: Stroke) {
        let d = self.path.trim_end().to_owned();
        let colour = self.colour(stroke.ink);
        let width = number(stroke.width);
        let opacity = opacity("stroke-opacity", stroke.alpha);
        let dash = match stroke.dash {
            Dash::Solid => String::new(),
            Dash::Every(dash, gap) => format!(" stroke-dasharray=\"{} {}\"", number(dash), number(gap)),
        };
        let _ = write!(
            self.out,
            "<path d=\"{d}\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"{width}\"{opacity}{dash}/>"
        );
    }

    fn text(&mut self, text: &str, at: Point, face: Font) {
        let anchor = match face.align {
            Align::Start => "start",
            Align::Middle => "middle",
            Align::End => "end",
        };
        let weight = if face.bold { " font-weight=\"600\"" } else { "" };
        let _ = write!(
            self.out,
            "<text x=\"{}\" y=\"{}\" font-size=\"{}\" text-anchor=\"{anchor}\" fill=\"{}\"{weight}>{}</text>",
            number(at.x),
            number(at.y + 0.35 * face.size),
            number(face.size),
            self.colour(face.ink),
            escape(text)
        );
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::pt;
    use crate::scene::{Mark, Words};

    #[test]
    fn words_cannot_become_markup() {
        let words = Words {
            text: "</text><script>alert('1 & 2')</script>".to_owned(),
            at: pt(10.0, 10.0),
            size: 12.0,
            align: Align::Start,
            ink: Ink::Text,
            bold: false,
            ground: false,
            about: None,
        };
        let scene = Scene { width: 100.0, height: 50.0, marks: vec![Mark::Words(words)], ..Scene::default() };
        let document = svg(&scene);
        assert!(
            !document.contains("<script") && document.contains("&lt;script&gt;alert(&#39;1 &amp; 2&#39;)")
        );
    }

    #[test]
    fn a_circle_is_two_arcs() {
        let mut brush = SvgBrush { out: String::new(), path: String::new(), theme: Theme::Light };
        brush.arc(pt(0.0, 0.0), 5.0, 0.0, std::f32::consts::TAU);
        assert_eq!(brush.path.matches('A').count(), 2);
    }
}
