//! Measures the size of the page, and how long a first visit takes: from this machine, and through a slow connection.

use std::fs;
use std::path::Path;
use std::time::Duration;

use recraft_e2e::{Browser, Look, Outcome, Page, copy_of_the_page};
use serde::Deserialize;
use xtask::failure::OrFail;
use xtask::site::{Running, Site};
use xtask::size::{Phase, Weights};
use xtask::{project, size};

use crate::table::{Goal, Row, Table};

const ROUNDS: usize = 5;

/// The connection of a phone with a weak signal: 1.6 Mbit/s, which Lighthouse calls “slow 4G”.
pub const SLOW_BYTES_PER_SECOND: u32 = 200_000;
pub const SLOW_LATENCY: Duration = Duration::from_millis(150);

/// Presses Play as soon as a visitor could. The page draws in the frame after it is ready, so the second frame finds the picture.
const PRESS_PLAY: &str = "() => {
    new PerformanceObserver((marks) => {
        if (marks.getEntriesByName('recraft-ready').length === 0) return;
        requestAnimationFrame(() => requestAnimationFrame(() => {
            performance.mark('picture');
            const play = document.getElementById('play');
            const paused = play.outerHTML;
            const look = () => play.outerHTML === paused ? requestAnimationFrame(look) : performance.mark('play');
            play.click();
            look();
        }));
    }).observe({ type: 'mark' });
}";

/// Presses Start and then n1, each as soon as it is on the page.
const MAKE_FIRST_MOVE: &str = "async () => {
    const find = async (css) => {
        while (!document.querySelector(css)) await new Promise(requestAnimationFrame);
        return document.querySelector(css);
    };
    (await find('.first-button')).click();
    const target = await find('.captioned .target');
    target.click();
    while (target.isConnected) await new Promise(requestAnimationFrame);
    requestAnimationFrame(() => performance.mark('moved'));
}";

/// Returns [`Visit`], or `null` if it is too early.
const TIMES: &str = "
    const of = (name) => performance.getEntriesByName(name)[0]?.startTime;
    const times = { text: of('first-contentful-paint'), picture: of('picture'), play: of('play') };
    return Object.values(times).includes(undefined) ? null : times;";

/// Milliseconds from the beginning of a visit.
#[derive(Deserialize)]
struct Visit {
    /// The sentence that stands there while the program loads.
    text: f64,
    /// The cluster.
    picture: f64,
    /// The button has answered a click.
    play: f64,
}

pub fn measure(table: &mut Table) -> Outcome {
    let kilobytes = |bytes: usize| bytes as f64 / 1000.0;
    let weights = Weights::of_page()?;
    for (what, phase, goal) in [
        (
            "what loads before the first move",
            Phase::FirstMove,
            Goal::Under(kilobytes(size::FIRST_MOVE_BYTES_MAX)),
        ),
        ("what loads before the program starts", Phase::Program, Goal::None),
        ("a first visit with the offline cache", Phase::OfflineCache, Goal::None),
    ] {
        table.add(Row::new(&format!("{what}, after gzip"), kilobytes(weights.up_to(phase)), "kB", goal));
    }
    let folder = copy_of_the_page("gzipped")?;
    gzip_files(&folder)?;
    let movements = (0..ROUNDS).map(|_| first_movement_ms(&folder)).collect::<Outcome<Vec<_>>>()?;
    table.add(Row::of("the first screen moves, at 1.6 Mbit/s", &movements, "ms", Goal::Under(1000.0)));
    let moves = (0..ROUNDS).map(|_| first_move_ms(&folder)).collect::<Outcome<Vec<_>>>()?;
    table.add(Row::of("the reader has crashed n1, at 1.6 Mbit/s", &moves, "ms", Goal::Under(2000.0)));
    for is_slow in [false, true] {
        let visits = (0..ROUNDS).map(|_| visit(&folder, is_slow)).collect::<Outcome<Vec<_>>>()?;
        let connection = if is_slow { "at 1.6 Mbit/s" } else { "from this machine" };
        let mut add = |what: &str, time: fn(&Visit) -> f64, goal_ms: f64| {
            let times: Vec<f64> = visits.iter().map(time).collect();
            let goal = if is_slow { Goal::None } else { Goal::Under(goal_ms) };
            table.add(Row::of(&format!("{what}, {connection}"), &times, "ms", goal));
        };
        add("the first text", |visit| visit.text, 500.0);
        add("the first picture", |visit| visit.picture, 1500.0);
        add("Play works", |visit| visit.play, 1500.0);
    }
    Ok(())
}

/// The files are packed before the visits, so that the time of packing is not measured.
pub fn gzip_files(folder: &Path) -> Outcome {
    for file in project::files(folder)? {
        let packed = size::gzipped(&file).or_fail("a file of the page cannot be read")?;
        fs::write(&file, packed).or_fail("a packed file cannot be written")?;
    }
    Ok(())
}

pub fn serve_gzipped(folder: &Path) -> Outcome<Running> {
    Site { headers: vec!["Content-Encoding: gzip".to_owned()], ..Site::new(folder) }.start(0)
}

/// When the cluster of the first screen begins to move, on the slow connection. Its film comes before the program.
fn first_movement_ms(folder: &Path) -> Outcome<f64> {
    let page = Page::start(Browser::Chromium, &Look::default())?;
    page.throttle(SLOW_LATENCY, SLOW_BYTES_PER_SECOND)?;
    page.go_to(&serve_gzipped(folder)?.url())?;
    page.wait_for("the film", || {
        page.script("return Number(document.documentElement.dataset.filmBegan) || null;")
    })
}

/// When chapter 1 has answered the first move, on the slow connection.
fn first_move_ms(folder: &Path) -> Outcome<f64> {
    let page = Page::start(Browser::Chromium, &Look::default())?;
    page.throttle(SLOW_LATENCY, SLOW_BYTES_PER_SECOND)?;
    page.before_documents(MAKE_FIRST_MOVE)?;
    page.go_to(&serve_gzipped(folder)?.url())?;
    page.wait_for("the first move", || {
        page.script("return performance.getEntriesByName('moved')[0]?.startTime ?? null;")
    })
}

/// Each visit has a new profile, so nothing comes from a cache.
fn visit(folder: &Path, is_slow: bool) -> Outcome<Visit> {
    let site = serve_gzipped(folder)?;
    let page = Page::start(Browser::Chromium, &Look::default())?;
    if is_slow {
        page.throttle(SLOW_LATENCY, SLOW_BYTES_PER_SECOND)?;
    }
    page.before_documents(PRESS_PLAY)?;
    page.go_to(&format!("{}?preset=five", site.url()))?;
    page.wait_for("Play to answer a click", || page.script(TIMES))
}
