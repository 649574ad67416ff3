//! Draws a scene on a canvas: the brush of `recraft_scene::paint` for the browser.
//!
//! Calls into the browser are slow, especially with strings. So the names of colours and fonts are kept from
//! frame to frame. A setting of the context changes only if it has another value.

use std::cell::RefCell;

use recraft_protocol::table::Table;
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::lanes;
use recraft_scene::paint::{Brush, Dash, Font, Layer, Stroke, paint_layer};
use recraft_scene::palette::{Ink, Theme, rgb};
use recraft_scene::scene::{Align, Scene};
use recraft_scene::spacetime::{self, Diagram};
use recraft_scene::svg::FONTS;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use super::dom::document;

thread_local! {
    static CASE: RefCell<Case> = RefCell::default();
}

/// A canvas that is not on the page.
pub(super) fn hidden() -> Option<(HtmlCanvasElement, CanvasRenderingContext2d)> {
    let canvas = document()?.create_element("canvas").ok()?.dyn_into::<HtmlCanvasElement>().ok()?;
    // It cannot inherit the language, which decides the shapes of Chinese characters.
    canvas.set_lang(recraft_i18n::language_tag());
    let context = canvas.get_context("2d").ok()??.dyn_into().ok()?;
    Some((canvas, context))
}

/// Draws the scene over the old picture. The context must be scaled to CSS pixels.
pub(super) fn draw(context: &CanvasRenderingContext2d, scene: &Scene) {
    for layer in Layer::ALL {
        draw_layer(context, scene, layer);
    }
}

/// Draws one layer of the scene. The ground covers the old picture.
pub(super) fn draw_layer(context: &CanvasRenderingContext2d, scene: &Scene, layer: Layer) {
    draw_with(context, scene.theme, |brush| {
        if layer == Layer::Ground {
            brush.clear((scene.width, scene.height));
        }
        paint_layer(scene, layer, brush);
    });
}

/// Draws a space-time diagram over the old picture.
pub(super) fn draw_diagram(context: &CanvasRenderingContext2d, diagram: &Diagram) {
    draw_with(context, diagram.theme, |brush| {
        brush.clear((diagram.width, diagram.height));
        spacetime::paint(diagram, brush);
    });
}

pub(super) fn draw_lanes(context: &CanvasRenderingContext2d, picture: &lanes::Picture, theme: Theme) {
    draw_with(context, theme, |brush| {
        brush.clear((picture.width, picture.height));
        lanes::paint(picture, brush);
    });
}

fn draw_with(context: &CanvasRenderingContext2d, theme: Theme, draw: impl Fn(&mut CanvasBrush<'_>)) {
    CASE.with_borrow_mut(|case| {
        let mut brush = CanvasBrush { context, case, theme, set: Set::default() };
        brush.prepare();
        draw(&mut brush);
        context.set_global_alpha(1.0);
    });
}

/// The JavaScript values that are kept from frame to frame.
#[derive(Default)]
struct Case {
    colours: Table<(Ink, Theme), Box<str>>,
    fonts: Table<(u16, bool), Box<str>>,
    dashes: Table<(u16, u16), JsValue>,
}

/// The current settings of the context in this frame.
#[derive(Default)]
struct Set {
    fill: Option<Ink>,
    stroke: Option<Ink>,
    alpha: Option<f32>,
    width: Option<f32>,
    dash: Option<(u16, u16)>,
    font: Option<(u16, bool)>,
    align: Option<Align>,
}

struct CanvasBrush<'a> {
    context: &'a CanvasRenderingContext2d,
    case: &'a mut Case,
    theme: Theme,
    set: Set,
}

impl CanvasBrush<'_> {
    /// Applies the settings that never change.
    fn prepare(&self) {
        self.context.set_line_cap("round");
        self.context.set_line_join("round");
        self.context.set_text_baseline("alphabetic");
    }

    fn clear(&mut self, (width, height): (f32, f32)) {
        self.fill_ink(Ink::Stage);
        self.alpha(1.0);
        self.context.fill_rect(0.0, 0.0, f64::from(width), f64::from(height));
    }

    fn fill_ink(&mut self, ink: Ink) {
        if self.set.fill != Some(ink) {
            self.set.fill = Some(ink);
            self.context.set_fill_style_str(colour(self.case, ink, self.theme));
        }
    }

    fn alpha(&mut self, alpha: f32) {
        if self.set.alpha != Some(alpha) {
            self.set.alpha = Some(alpha);
            self.context.set_global_alpha(f64::from(alpha));
        }
    }

    fn dash(&mut self, dash: Dash) {
        // In tenths of a pixel. Zero means a solid line.
        let key = match dash {
            Dash::Solid => (0, 0),
            Dash::Every(dash, gap) => ((dash * 10.0) as u16, (gap * 10.0) as u16),
        };
        if self.set.dash == Some(key) {
            return;
        }
        self.set.dash = Some(key);
        let pattern = self.case.dashes.or_insert_with(key, || match key {
            (0, 0) => JsValue::from(Vec::<f64>::new()),
            (dash, gap) => JsValue::from(vec![f64::from(dash) / 10.0, f64::from(gap) / 10.0]),
        });
        // Cannot fail, because the list has only positive numbers.
        let _ = self.context.set_line_dash(pattern);
    }
}

fn colour(case: &mut Case, ink: Ink, theme: Theme) -> &str {
    case.colours.or_insert_with((ink, theme), || rgb(ink, theme).hex().into_boxed_str())
}

impl Brush for CanvasBrush<'_> {
    fn begin(&mut self) {
        self.context.begin_path();
    }

    fn move_to(&mut self, p: Point) {
        self.context.move_to(f64::from(p.x), f64::from(p.y));
    }

    fn line_to(&mut self, p: Point) {
        self.context.line_to(f64::from(p.x), f64::from(p.y));
    }

    fn quad_to(&mut self, control: Point, p: Point) {
        self.context.quadratic_curve_to(
            f64::from(control.x),
            f64::from(control.y),
            f64::from(p.x),
            f64::from(p.y),
        );
    }

    fn arc(&mut self, centre: Point, radius: f32, from: f32, to: f32) {
        self.move_to(centre.plus(Point::unit(from).times(radius)));
        let x = f64::from(centre.x);
        let y = f64::from(centre.y);
        let radius = f64::from(radius.max(0.0));
        // Fails only for a negative radius.
        let _ = self.context.arc(x, y, radius, f64::from(from), f64::from(to));
    }

    fn close(&mut self) {
        self.context.close_path();
    }

    fn fill(&mut self, ink: Ink, alpha: f32) {
        self.fill_ink(ink);
        self.alpha(alpha);
        self.context.fill();
    }

    fn stroke(&mut self, stroke: Stroke) {
        if self.set.stroke != Some(stroke.ink) {
            self.set.stroke = Some(stroke.ink);
            self.context.set_stroke_style_str(colour(self.case, stroke.ink, self.theme));
        }
        if self.set.width != Some(stroke.width) {
            self.set.width = Some(stroke.width);
            self.context.set_line_width(f64::from(stroke.width));
        }
        self.alpha(stroke.alpha);
        self.dash(stroke.dash);
        self.context.stroke();
    }

    fn blocks(&mut self, rects: &mut dyn Iterator<Item = Rect>, ink: Ink, alpha: f32) {
        self.fill_ink(ink);
        self.alpha(alpha);
        for Rect { x, y, w, h } in rects {
            self.context.fill_rect(x.into(), y.into(), w.into(), h.into());
        }
    }

    fn text(&mut self, text: &str, at: Point, face: Font) {
        // Font sizes are rounded to half pixels, so that there are only a few fonts.
        let font = ((face.size * 2.0).round() as u16, face.bold);
        if self.set.font != Some(font) {
            self.set.font = Some(font);
            let name = self.case.fonts.or_insert_with(font, || {
                let weight = if font.1 { "600 " } else { "" };
                format!("{weight}{}px {FONTS}", f64::from(font.0) / 2.0).into_boxed_str()
            });
            self.context.set_font(name);
        }
        if self.set.align != Some(face.align) {
            self.set.align = Some(face.align);
            self.context.set_text_align(match face.align {
                Align::Start => "left",
                Align::Middle => "center",
                Align::End => "right",
            });
        }
        self.fill_ink(face.ink);
        self.alpha(1.0);
        // Cannot fail.
        let _ = self.context.fill_text(text, f64::from(at.x), f64::from(at.y + 0.35 * face.size));
    }
}
