//! The canvas of the stage, with its size in device pixels.

use std::ops::Range;

use recraft_scene::lanes::Picture;
use recraft_scene::paint::Layer;
use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use recraft_scene::spacetime::Diagram;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ResizeObserver};
use yew::NodeRef;

use super::canvas;

pub struct Stage {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    size: (f64, f64),
    /// The previous picture, which fades out.
    kept: Option<Hidden>,
    backdrop: Backdrop,
    observer: ResizeObserver,
    _on_resize: Closure<dyn FnMut()>,
}

/// A canvas that is not on the page.
type Hidden = (HtmlCanvasElement, CanvasRenderingContext2d);

/// The pictures of the backdrop, which are copied into each frame. To draw them takes longer than all the rest.
#[derive(Default)]
struct Backdrop {
    /// The last scene with another backdrop than the one before.
    last: Scene,
    /// Its ground and its nodes. Every frame copies them, because a copy differs in some pixels from a direct drawing.
    pictures: Option<(Hidden, Hidden)>,
}

impl Stage {
    /// Connects to the canvas behind `element`. Calls `on_resize` whenever its size changes.
    pub fn new(element: &NodeRef, on_resize: impl Fn() + 'static) -> Option<Self> {
        let canvas = element.cast::<HtmlCanvasElement>()?;
        // Nothing is behind the stage, so the browser need not mix it with the page.
        let opaque = web_sys::js_sys::Object::new();
        web_sys::js_sys::Reflect::set(&opaque, &"alpha".into(), &false.into()).ok()?;
        let context = canvas.get_context_with_context_options("2d", &opaque).ok()??.dyn_into().ok()?;
        let on_resize = Closure::<dyn FnMut()>::new(on_resize);
        let observer = ResizeObserver::new(on_resize.as_ref().unchecked_ref()).ok()?;
        observer.observe(&canvas);
        let mut stage = Self {
            canvas,
            context,
            size: (0.0, 0.0),
            kept: None,
            backdrop: Backdrop::default(),
            observer,
            _on_resize: on_resize,
        };
        stage.measure();
        Some(stage)
    }

    /// Whether this is the canvas behind `element`.
    pub fn is_on(&self, element: &NodeRef) -> bool {
        element.get().is_some_and(|node| node == ***self.canvas)
    }

    /// Reads the size of the canvas from the page.
    pub fn measure(&mut self) {
        self.size = (f64::from(self.canvas.client_width()), f64::from(self.canvas.client_height()));
    }

    /// The last measured size of the canvas, in CSS pixels.
    pub const fn size(&self) -> (f64, f64) {
        self.size
    }

    /// The heights that can be seen of a canvas that scrolls in its parent, in CSS pixels.
    pub fn heights_in_view(&self) -> Range<f32> {
        let Some(parent) = self.canvas.parent_element() else { return 0.0..self.size.1 as f32 };
        let top = parent.scroll_top() as f32;
        top..top + parent.client_height() as f32
    }

    /// Draws a picture at the resolution of the device, with this magnification.
    pub fn draw(&mut self, scene: &Scene, magnification: f32) {
        let is_resized = self.prepare();
        scale(&self.context, magnification);
        let Backdrop { last, pictures } = &mut self.backdrop;
        let is_new = is_resized || !scene.has_backdrop_of(last);
        if is_new {
            last.clone_from(scene);
        }
        if pictures.is_none() {
            *pictures = canvas::hidden().zip(canvas::hidden());
        }
        let Some((ground, nodes)) = pictures else { return canvas::draw(&self.context, scene) };
        for ((picture, context), kept, over) in
            [(ground, Layer::Ground, Layer::Messages), (nodes, Layer::Nodes, Layer::Front)]
        {
            if is_new {
                picture.set_width(self.canvas.width());
                picture.set_height(self.canvas.height());
                scale(context, magnification);
                canvas::draw_layer(context, scene, kept);
            }
            copy(picture, &self.context);
            scale(&self.context, magnification);
            canvas::draw_layer(&self.context, scene, over);
        }
    }

    /// Keeps a copy of the current picture.
    pub fn keep(&mut self) {
        if self.kept.is_none() {
            self.kept = canvas::hidden();
        }
        let Some((kept, context)) = &self.kept else { return };
        // This also clears the canvas.
        kept.set_width(self.canvas.width());
        kept.set_height(self.canvas.height());
        copy(&self.canvas, context);
    }

    /// Draws the kept picture over the current one, with this opacity.
    pub fn draw_kept(&self, alpha: f32) {
        let Some((kept, _)) = &self.kept else { return };
        self.context.save();
        self.context.set_global_alpha(f64::from(alpha));
        copy(kept, &self.context);
        self.context.restore();
    }

    /// Draws a space-time diagram at the resolution of the device.
    pub fn draw_diagram(&self, diagram: &Diagram) {
        self.prepare();
        canvas::draw_diagram(&self.context, diagram);
    }

    pub fn draw_lanes(&self, picture: &Picture, theme: Theme) {
        self.prepare();
        canvas::draw_lanes(&self.context, picture, theme);
    }

    /// Fits the canvas to its place on the page. Returns whether its size has changed, which clears it.
    fn prepare(&self) -> bool {
        let (width, height) = self.size;
        let device = |length: f64| (length * ratio()).round().max(1.0) as u32;
        let is_resized = self.canvas.width() != device(width) || self.canvas.height() != device(height);
        if is_resized {
            self.canvas.set_width(device(width));
            self.canvas.set_height(device(height));
        }
        scale(&self.context, 1.0);
        is_resized
    }
}

/// The size of a CSS pixel in pixels of the device.
fn ratio() -> f64 {
    super::window().map_or(1.0, |window| window.device_pixel_ratio()).clamp(1.0, 3.0)
}

/// Lets the next commands measure in units of `magnification` CSS pixels.
fn scale(context: &CanvasRenderingContext2d, magnification: f32) {
    let unit = ratio() * f64::from(magnification);
    // Cannot fail, because the scale is finite and not zero.
    let _ = context.set_transform(unit, 0.0, 0.0, unit, 0.0, 0.0);
}

/// Copies a whole picture, pixel by pixel.
fn copy(from: &HtmlCanvasElement, to: &CanvasRenderingContext2d) {
    let _ = to.set_transform(1.0, 0.0, 0.0, 1.0, 0.0, 0.0);
    // Fails only for a canvas without a size, which has no content.
    let _ = to.draw_image_with_html_canvas_element(from, 0.0, 0.0);
}

impl Drop for Stage {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
