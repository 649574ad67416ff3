//! Pictures on a hidden canvas, which are saved as PNG or recorded as video.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use recraft_scene::scene::Scene;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::js_sys::{Array, Reflect, global};
use web_sys::{
    Blob, BlobEvent, BlobPropertyBag, CanvasRenderingContext2d, Event, HtmlCanvasElement, MediaRecorder,
    MediaRecorderOptions,
};

use super::canvas;
use super::listen::Listener;
use super::save::save_blob;

/// The video formats, best first. Slide programs and chat tools play MP4 with H.264, but often not WebM.
const VIDEOS: [(&str, &str); 5] = [
    ("video/mp4;codecs=avc1", "mp4"),
    ("video/webm;codecs=vp9", "webm"),
    ("video/webm;codecs=vp8", "webm"),
    ("video/webm", "webm"),
    ("video/mp4", "mp4"),
];
const BITS_PER_SECOND: u32 = 6_000_000;

struct Sheet {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    scale: f64,
}

impl Sheet {
    fn new((width, height): (f32, f32), scale: f64) -> Option<Self> {
        let (canvas, context) = canvas::hidden()?;
        canvas.set_width((f64::from(width) * scale).round() as u32);
        canvas.set_height((f64::from(height) * scale).round() as u32);
        Some(Self { canvas, context, scale })
    }

    fn draw(&self, scene: &Scene) {
        // Cannot fail, because the scale is finite and not zero.
        let _ = self.context.set_transform(self.scale, 0.0, 0.0, self.scale, 0.0, 0.0);
        canvas::draw(&self.context, scene);
    }
}

/// Saves a picture as PNG at this scale, and tells `then` whether this worked.
pub fn save_png(scene: &Scene, scale: f64, name: String, then: impl FnOnce(bool) + 'static) {
    let Some(sheet) = Sheet::new((scene.width, scene.height), scale) else { return then(false) };
    sheet.draw(scene);
    let made = Closure::once_into_js(move |blob: Option<Blob>| {
        then(blob.is_some_and(|blob| save_blob(&name, &blob)));
    });
    // Fails only for pictures with content from another site, and these have none.
    let _ = sheet.canvas.to_blob(made.unchecked_ref());
}

/// What has become of a video.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recorded {
    Saved,
    /// The browser has recorded nothing, although it says that it can.
    Empty,
    /// The browser does not let the page save files.
    Refused,
}

/// A video that records the canvas in real time.
pub struct VideoRecorder {
    sheet: Sheet,
    recorder: MediaRecorder,
    kept: Rc<Cell<bool>>,
    _listeners: [Listener; 2],
}

impl VideoRecorder {
    /// Starts a recording of this size. [`Self::stop`] saves the file under this name with the right ending,
    /// and tells `then` what has become of it. `None` if the browser cannot record.
    pub fn start(size: (f32, f32), name: &str, then: impl Fn(Recorded) + 'static) -> Option<Self> {
        // Most video formats need even numbers, so the canvas is not scaled.
        let sheet = Sheet::new(size, 1.0)?;
        Reflect::get(&global(), &"MediaRecorder".into()).ok().filter(JsValue::is_function)?;
        let (kind, ending) = VIDEOS.into_iter().find(|(kind, _)| MediaRecorder::is_type_supported(kind))?;
        let options = MediaRecorderOptions::new();
        options.set_mime_type(kind);
        options.set_video_bits_per_second(BITS_PER_SECOND);
        let stream = sheet.canvas.capture_stream().ok()?;
        let recorder =
            MediaRecorder::new_with_media_stream_and_media_recorder_options(&stream, &options).ok()?;
        let parts = Rc::new(RefCell::new(Array::new()));
        let taken = parts.clone();
        let kept = Rc::new(Cell::new(false));
        let name = format!("{name}.{ending}");
        let wanted = kept.clone();
        let listeners = [
            Listener::new(&recorder, "dataavailable", move |event: Event| {
                if let Some(part) = event.dyn_ref::<BlobEvent>().and_then(BlobEvent::data) {
                    taken.borrow().push(&part);
                }
            }),
            Listener::new(&recorder, "stop", move |_| {
                if wanted.get() {
                    let properties = BlobPropertyBag::new();
                    properties.set_type(kind.split(';').next().unwrap_or(kind));
                    let blob = Blob::new_with_blob_sequence_and_options(&parts.borrow(), &properties);
                    then(match blob.ok().filter(|blob| blob.size() > 0.0) {
                        None => Recorded::Empty,
                        Some(blob) if save_blob(&name, &blob) => Recorded::Saved,
                        Some(_) => Recorded::Refused,
                    });
                }
            }),
        ];
        recorder.start().ok()?;
        Some(Self { sheet, recorder, kept, _listeners: listeners })
    }

    pub fn draw(&self, scene: &Scene) {
        self.sheet.draw(scene);
    }

    /// Ends the video and saves it. If it is dropped before, nothing is saved.
    pub fn stop(&self) {
        self.kept.set(true);
        // Cannot fail, because the recorder is running.
        let _ = self.recorder.stop();
    }
}
