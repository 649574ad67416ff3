//! Records the screenshots of the manual, or checks that they are up to date.
//!
//! Pixels depend on the installed fonts, so they are not compared. Instead, each file contains the words that were on the
//! screen, and the check fails when the page shows other words.

use std::env;
use std::fs;
use std::io::Cursor;
use std::path::PathBuf;

use png::{BlendOp, ColorType, Compression, Decoder, Encoder, EncodingError, Transformations};
use recraft_e2e::{Browser, Failure, OrFail, Outcome, Page};
use xtask::project;

/// The visible headings, paragraphs and buttons of the lab or of a film, one on each line.
const WORDS: &str = "
    const root = document.querySelector('recraft-lab')?.shadowRoot ?? document;
    return [...root.querySelectorAll('h1, h2, h3, p, button')]
        .filter((part) => part.checkVisibility({ visibilityProperty: true }) && !part.closest('#outline, #notice, .hidden-visually'))
        .map((part) => part.textContent.trim())
        .filter(Boolean)
        .join('\\n');";

/// A PNG file in the repository. With several frames, it is animated.
pub(super) struct Screenshot<'page> {
    page: &'page Page,
    file: PathBuf,
    frames: Vec<Frame>,
}

struct Frame {
    width: u32,
    height: u32,
    rgba: Vec<u8>,
    duration_ms: u16,
}

impl<'page> Screenshot<'page> {
    /// `file` is relative to the root of the repository.
    pub(super) fn new(page: &'page Page, file: &str) -> Self {
        Self { page, file: project::root().join(file), frames: Vec::new() }
    }

    /// Records or checks a still picture of the window.
    pub(super) fn take(page: &'page Page, file: &str) -> Outcome {
        let mut screenshot = Self::new(page, file);
        screenshot.add_frame(0)?;
        screenshot.finish()
    }

    /// Adds the window as a frame once nothing moves in it.
    pub(super) fn add_frame(&mut self, duration_ms: u16) -> Outcome {
        self.page.wait_for_rest()?;
        if is_recording() {
            self.frames.push(decode(&self.page.picture()?, duration_ms)?);
        }
        Ok(())
    }

    /// With `RECORD=1`, writes the file. Otherwise, compares its words with those on the screen.
    pub(super) fn finish(self) -> Outcome {
        // The files show Chromium. The other browsers only follow the steps.
        if self.page.browser() != Browser::Chromium {
            return Ok(());
        }
        let outcome = if is_recording() { self.write() } else { self.check() };
        outcome.map_err(|failure| failure.at(self.file.display()))
    }

    fn write(&self) -> Outcome {
        let bytes =
            encode(&self.frames, self.page.script(WORDS)?).or_fail("the screenshot cannot be encoded")?;
        fs::write(&self.file, bytes).or_fail("the screenshot cannot be written")
    }

    fn check(&self) -> Outcome {
        let bytes = fs::read(&self.file).or_fail("the screenshot cannot be read")?;
        let reader =
            Decoder::new(Cursor::new(bytes)).read_info().or_fail("the screenshot is not a PNG file")?;
        let chunk =
            reader.info().utf8_text.first().ok_or_else(|| Failure::new("the screenshot has no words"))?;
        let recorded = chunk.get_text().or_fail("the words of the screenshot are damaged")?;
        let mut shown = String::new();
        let outcome = self.page.wait_until("the words of the screenshot", || {
            shown = self.page.script(WORDS)?;
            Ok(shown == recorded)
        });
        outcome.map_err(|failure| {
            Failure::new(format!("{failure}\nThe screenshot shows:\n{recorded}\n\nThe page shows:\n{shown}"))
                .advice("run `RECORD=1 cargo xtask test e2e --name pictures::`, and look at the new pictures")
        })
    }
}

fn is_recording() -> bool {
    env::var_os("RECORD").is_some()
}

fn decode(bytes: &[u8], duration_ms: u16) -> Outcome<Frame> {
    let mut decoder = Decoder::new(Cursor::new(bytes));
    decoder.set_transformations(Transformations::ALPHA);
    let mut reader = decoder.read_info().or_fail("the browser's picture is not a PNG file")?;
    let (width, height) = reader.info().size();
    let mut rgba = vec![0; 4 * width as usize * height as usize];
    reader.next_frame(&mut rgba).or_fail("the browser's picture is damaged")?;
    Ok(Frame { width, height, rgba, duration_ms })
}

fn encode(frames: &[Frame], words: String) -> Result<Vec<u8>, EncodingError> {
    const FOREVER: u32 = 0;
    let first = &frames[0];
    let mut bytes = Vec::new();
    let mut encoder = Encoder::new(&mut bytes, first.width, first.height);
    encoder.set_color(ColorType::Rgba);
    encoder.set_compression(Compression::High);
    // Filters help with photographs, but make flat colours and text larger.
    encoder.set_filter(png::Filter::NoFilter);
    encoder.add_itxt_chunk("Description".to_owned(), words)?;
    if frames.len() > 1 {
        encoder.set_animated(frames.len() as u32, FOREVER)?;
        encoder.set_frame_delay(first.duration_ms, 1000)?;
        encoder.set_blend_op(BlendOp::Over)?;
    }
    let mut writer = encoder.write_header()?;
    writer.write_image_data(&first.rgba)?;
    for [previous, frame] in frames.array_windows() {
        writer.set_frame_delay(frame.duration_ms, 1000)?;
        writer.write_image_data(&changed_pixels(previous, frame))?;
    }
    writer.finish()?;
    Ok(bytes)
}

/// The frame with its unchanged pixels made transparent, which compresses much better.
fn changed_pixels(previous: &Frame, frame: &Frame) -> Vec<u8> {
    let mut rgba = frame.rgba.clone();
    let (pixels, _) = rgba.as_chunks_mut::<4>();
    let (pixels_before, _) = previous.rgba.as_chunks::<4>();
    for (pixel, before) in pixels.iter_mut().zip(pixels_before) {
        if pixel == before {
            pixel.fill(0);
        }
    }
    rgba
}
