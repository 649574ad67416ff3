//! Draws contact sheets of splits, merges and a removal in motion, to check that the eye can follow them.
//!
//! `cargo run -p recraft-scene --example frames -- FOLDER` writes `NAME.WIDTH.svg`. Each sheet has twelve frames at equal
//! distances. It begins just before the outlines change.

use std::error::Error;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use recraft_scene::scene::Scene;
use recraft_scene::svg::svg;

#[path = "../tests/scene/clips.rs"]
mod clips;

const FRAMES: usize = 12;

fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args().nth(1).ok_or("say into which folder")?;
    for clip in clips::all() {
        for size in clips::SIZES {
            let frames = clip.frames(size);
            let start = frames.windows(2).position(|pair| pair[0].hulls().ne(pair[1].hulls())).unwrap_or(0);
            let file = Path::new(&folder).join(format!("{}.{}.svg", clip.name, size.0));
            fs::write(file, sheet(&frames[start..], size)?)?;
        }
    }
    Ok(())
}

fn sheet(frames: &[Scene], (width, height): (f32, f32)) -> Result<String, std::fmt::Error> {
    let columns = if width > 600.0 { 3 } else { 6 };
    let (wide, high) = (width * columns as f32, height * (FRAMES / columns) as f32);
    let mut sheet = format!("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {wide} {high}\">");
    for index in 0..FRAMES {
        let scene = &frames[index * (frames.len() - 1) / (FRAMES - 1)];
        let (x, y) = (width * (index % columns) as f32, height * (index / columns) as f32);
        write!(sheet, "<g transform=\"translate({x} {y})\">{}</g>", svg(scene))?;
    }
    Ok(sheet + "</svg>")
}
