//! Draws logs of other clusters at several moments, to compare the pictures before and after a change.
//!
//! `cargo run -p recraft-trace-scene --example logs -- FOLDER LOG…` writes `NAME.EVENT.LAYOUT.SIZE.svg`. A `LOG` is a file, or a
//! folder with one file for each node. The layouts are `ring`, `board` and `space-time`, and the sizes `wide` and `phone`.

use std::collections::BTreeSet;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

use recraft_scene::palette::Theme;
use recraft_scene::spacetime::{self, DiagramSettings};
use recraft_scene::svg::svg;
use recraft_scene::view::{BoardView, View};
use recraft_trace::rules::{Broken, broken, check};
use recraft_trace::{Source, Trace, open};
use recraft_trace_scene::{Logged, logged};

/// The stage of a laptop and of a phone, with the number of events in the space-time diagram.
const SIZES: [Size; 2] = [
    Size { name: "wide", width: 1100.0, height: 600.0, events: 45.0 },
    Size { name: "phone", width: 390.0, height: 345.0, events: 200.0 },
];
/// A log is drawn at the ends of so many equal parts.
const PARTS: usize = 5;

struct Size {
    name: &'static str,
    width: f32,
    height: f32,
    events: f64,
}

fn main() -> Result<(), Box<dyn Error>> {
    let folder = PathBuf::from(std::env::args().nth(1).ok_or("say into which folder")?);
    for path in std::env::args().skip(2).map(PathBuf::from) {
        match read(&path) {
            Ok(trace) => draw(&trace, &folder.join(path.file_name().unwrap_or_default()))?,
            Err(error) => eprintln!("{} is left out: {error}", path.display()),
        }
    }
    Ok(())
}

fn read(path: &Path) -> Result<Trace, Box<dyn Error>> {
    let mut paths = BTreeSet::new();
    if path.is_dir() {
        for file in fs::read_dir(path)? {
            paths.insert(file?.path());
        }
    } else {
        paths.insert(path.to_owned());
    }
    let mut files = Vec::new();
    for path in paths {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        files.push((name, fs::read_to_string(path)?));
    }
    let sources: Vec<Source> = files.iter().map(|(name, text)| Source { name, text }).collect();
    Ok(open(&sources).map_err(|unreadable| unreadable.to_string())?)
}

/// Writes all pictures of a log. The names of their files begin with `stem`.
fn draw(trace: &Trace, stem: &Path) -> std::io::Result<()> {
    let findings = check(trace);
    let broken = broken(&findings).next();
    let last = trace.events().len().saturating_sub(1);
    let mut events: BTreeSet<usize> = (0..=PARTS).map(|part| last * part / PARTS).collect();
    events.extend(broken.map(Broken::at));
    for event in events {
        let moment = Logged { trace, event, share: 0.25, selected: None, broken };
        for size in &SIZES {
            let file = |layout: &str| format!("{}.{event:05}.{layout}.{}.svg", stem.display(), size.name);
            let ring = View::sized(size.width, size.height);
            let board = View { board: Some(BoardView::default()), ..ring };
            fs::write(file("ring"), svg(&logged(&moment, &ring)))?;
            fs::write(file("board"), svg(&logged(&moment, &board)))?;
            fs::write(file("space-time"), space_time(&moment, size))?;
        }
    }
    Ok(())
}

/// The events around a moment.
fn space_time(moment: &Logged<'_>, size: &Size) -> String {
    let look = DiagramSettings {
        width: size.width,
        height: size.height / 2.0,
        theme: Theme::Light,
        from_us: moment.event as f64 - size.events / 2.0,
        span_us: size.events,
        selection: None,
        hover: None,
        cone: None,
        annotations: None,
    };
    spacetime::svg(&recraft_trace_scene::diagram(moment, 1.0, &look), Some(Theme::Light))
}
