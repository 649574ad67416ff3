//! Measures the script time of each frame, which the page records in `src/browser/stopwatch.rs`. The gaps between the frames also
//! include the time in which the browser lays out the page and paints it.

use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use recraft_e2e::{Failure, Outcome, Page};
use serde::Deserialize;
use xtask::site::Site;

use crate::table::{Goal, Row, Table, quantile};

/// A run with its limits for the time of a frame.
struct Size {
    what: &'static str,
    query: &'static str,
    median_ms: f64,
    p95_ms: Option<f64>,
}

const SIZES: [Size; 3] = [
    Size {
        what: "5 nodes",
        query: "preset=five&play=1&speed=1&load=8&measure=1",
        median_ms: 2.0,
        p95_ms: Some(6.0),
    },
    Size {
        what: "25 nodes in five clusters",
        query: "preset=five-by-five&play=1&speed=1&load=20&measure=1",
        median_ms: 4.0,
        p95_ms: None,
    },
    Size {
        what: "100 nodes in one cluster",
        query: "preset=hundred&play=1&speed=1&load=20&measure=1",
        median_ms: 12.0,
        p95_ms: None,
    },
];

/// In this time, the cluster elects its leader, its log grows, and the browser compiles the program.
const WARM_UP: Duration = Duration::from_secs(5);

/// Fewer frames are not enough for a result. On a busy machine, the measurement then takes longer, up to a
/// limit.
const ENOUGH: usize = 20;
const PATIENCE: Duration = Duration::from_secs(60);

/// Returns each [`Frame`] since the last reset. A rendering belongs to the frame before it.
pub const FRAMES: &str = "
    const frames = [];
    for (const { name, startTime, duration } of performance.getEntriesByType('measure')) {
        if (name === 'recraft-frame') frames.push({ start_ms: startTime, update_ms: duration, rendering_ms: 0 });
        if (name === 'recraft-rendering' && frames.length > 0) frames.at(-1).rendering_ms += duration;
    }
    return frames;";

#[derive(Deserialize)]
pub struct Frame {
    start_ms: f64,
    update_ms: f64,
    /// It is 0 in most frames, because the panels change only a few times a second.
    rendering_ms: f64,
}

impl Frame {
    pub fn script_ms(&self) -> f64 {
        self.update_ms + self.rendering_ms
    }
}

/// How often each run is measured. If only one round is slow, the machine was busy.
const ROUNDS: usize = 3;

/// Measures each run for this many seconds in total. `beside` is the folder of another built page. The two pages take
/// turns, so a busy machine slows both.
pub fn measure(page: &Page, seconds: u64, beside: Option<&Path>, table: &mut Table) -> Outcome {
    let other = beside.map(|folder| Site::new(folder).start(0)).transpose()?;
    for size in &SIZES {
        let mut rounds = Vec::new();
        let mut ratios = Vec::new();
        let mut against_other = Vec::new();
        let mut rates_of_other = Vec::new();
        for _ in 0..ROUNDS {
            let time = Duration::from_secs(seconds) / ROUNDS as u32;
            let ring = frames(page, &page.url(), size.query, time)?;
            let board = frames(page, &page.url(), &format!("{}&layout=logs", size.query), time)?;
            if let Some(other) = &other {
                let theirs = frames(page, &other.url(), size.query, time)?;
                against_other.push(ring.ms(0.5) / theirs.ms(0.5));
                rates_of_other.push(theirs.per_second);
            }
            ratios.push(board.ms(0.5) / ring.ms(0.5));
            rounds.push(ring);
        }
        add_times(size, &rounds, table);
        let rates: Vec<f64> = rounds.iter().map(|frames| frames.per_second).collect();
        table.add(Row::of(&format!("frames, {}", size.what), &rates, "per second", Goal::None));
        table.add(Row::of(
            &format!("a frame, {}, the board against the ring", size.what),
            &ratios,
            "times",
            Goal::Under(2.0),
        ));
        if other.is_some() {
            let what = format!("a frame, {}, against the other page", size.what);
            table.add(Row::of(&what, &against_other, "times", Goal::None));
            let what = format!("frames, {}, of the other page", size.what);
            table.add(Row::of(&what, &rates_of_other, "per second", Goal::None));
        }
    }
    Ok(())
}

fn add_times(size: &Size, rounds: &[Frames], table: &mut Table) {
    let mut add = |what: &str, time: fn(&Frames) -> f64, goal| {
        let values: Vec<f64> = rounds.iter().map(time).collect();
        table.add(Row::of(&what.replace("{size}", size.what), &values, "ms", goal));
    };
    let p95 = size.p95_ms.map_or(Goal::None, Goal::Under);
    add("a frame, {size} under load, median", |frames| frames.ms(0.5), Goal::Under(size.median_ms));
    add("a frame, {size} under load, 95 of 100 under", |frames| frames.ms(0.95), p95);
    add("a frame, {size} under load, longest", |frames| frames.ms(1.0), Goal::None);
    add("its update, {size}, 95 of 100 under", |frames| frames.quantile(0.95, |it| it.update_ms), Goal::None);
    add(
        "its rendering, {size}, 95 of 100 under",
        |frames| frames.quantile(0.95, |it| it.rendering_ms),
        Goal::None,
    );
    add("the gap between frames, {size}, median", |frames| frames.gap_ms(0.5), Goal::None);
    add("the gap between frames, {size}, 95 of 100 under", |frames| frames.gap_ms(0.95), Goal::None);
    add("the gap between frames, {size}, longest", |frames| frames.gap_ms(1.0), Goal::None);
}

struct Frames {
    all: Vec<Frame>,
    per_second: f64,
}

impl Frames {
    /// The script time that is enough for this share of the frames.
    fn ms(&self, share: f64) -> f64 {
        self.quantile(share, Frame::script_ms)
    }

    fn quantile(&self, share: f64, time: fn(&Frame) -> f64) -> f64 {
        quantile(self.all.iter().map(time).collect(), share)
    }

    /// A quantile of the times from the start of one frame to the start of the next.
    fn gap_ms(&self, share: f64) -> f64 {
        quantile(self.all.windows(2).map(|pair| pair[1].start_ms - pair[0].start_ms).collect(), share)
    }
}

fn frames(page: &Page, url: &str, query: &str, time: Duration) -> Outcome<Frames> {
    page.go_to(&format!("{url}?{query}&panels=1"))?;
    thread::sleep(WARM_UP);
    page.script::<()>("performance.clearMeasures();")?;
    let began = Instant::now();
    loop {
        thread::sleep(time);
        let frames: Vec<Frame> = page.script(FRAMES)?;
        if frames.len() >= ENOUGH {
            let per_second = frames.len() as f64 / began.elapsed().as_secs_f64();
            return Ok(Frames { all: frames, per_second });
        }
        if began.elapsed() > PATIENCE {
            return Err(Failure::new("the page measured too few frames").at(query).advice(
                "with measure=1 it must make a performance measure named recraft-frame for each frame",
            ));
        }
    }
}
