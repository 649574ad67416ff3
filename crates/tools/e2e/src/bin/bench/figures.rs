//! Measures a page with one figure, and a page with eight: with a film, without one, and as a Mermaid diagram.

use std::fs;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Duration;

use recraft_e2e::{Browser, Look, Outcome, Page, Size, tested_page};
use recraft_film::{Request, draw};
use serde::Deserialize;
use xtask::failure::OrFail;
use xtask::project;

use crate::loading::{SLOW_BYTES_PER_SECOND, SLOW_LATENCY, gzip_files, serve_gzipped};
use crate::memory::of_pages_mb;
use crate::table::{Goal, Row, Table, median};

const ROUNDS: usize = 5;
const ROUNDS_OF_MEMORY: usize = 3;
const MANY: usize = 8;

const SCENARIO: &str = include_str!("quorum-lost.scenario");
/// The same story as a diagram.
const DIAGRAM: &str = "sequenceDiagram\ninfra0-xinfra2: heartbeat\ninfra0->>infra1: add infra3\n\
    infra0-xinfra3: add infra3\nNote over infra0: The quorum is 3. The leader steps down.";

/// Notes when the first figure can be used, and how much the page moves.
const WATCH: &str = "() => {
    if (parent !== window) return;
    window.isUsable = (figure) => figure.matches('.mermaid') ? figure.querySelector('svg text') :
        figure.shadowRoot?.querySelector('.film .next') ?? figure.querySelector('iframe')?.contentDocument?.querySelector('#lesson-next');
    window.shift = 0;
    new PerformanceObserver((list) => list.getEntries().forEach((entry) => (window.shift += entry.value))).observe({ type: 'layout-shift' });
    const look = () => {
        const first = document.querySelector('recraft-lab, .mermaid');
        if (first && window.isUsable(first)) requestAnimationFrame(() => (window.usable = performance.now()));
        else requestAnimationFrame(look);
    };
    look();
}";

/// Returns [`Visit`], or `null` if it is too early.
const RESULT: &str = "
    if (!window.usable || performance.now() < window.usable + 500) return null;
    const entries = [window, ...Array.from(window)].flatMap((it) => it.performance.getEntries());
    const bytes = entries.reduce((sum, entry) => sum + (entry.encodedBodySize ?? 0), 0);
    return { usable_ms: window.usable, kilobytes: bytes / 1000, shift: window.shift };";

#[derive(Deserialize)]
struct Visit {
    usable_ms: f64,
    kilobytes: f64,
    shift: f64,
}

/// A way to show the figure.
struct Kind {
    name: &'static str,
    /// What loads its script.
    script: &'static str,
    figure: String,
}

impl Kind {
    fn file(&self, count: usize) -> String {
        // Without a figure, all kinds have the same page.
        if count == 0 { "index.html".into() } else { format!("{}-{count}.html", self.name.replace(' ', "-")) }
    }

    fn page(&self, count: usize) -> String {
        let text = "<p>A cluster needs a majority of its members. This text stands between the figures.</p>"
            .repeat(3);
        format!(
            "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'><title>Figures</title>\
             <link rel=icon href='data:,'>{}<body style='max-width:762px;margin:0 auto;padding:0 16px'><h1>Figures</h1>{}",
            if count == 0 { "" } else { self.script },
            format!("{}{text}", self.figure).repeat(count)
        )
    }
}

/// `mermaid` is the folder `dist` of Mermaid's npm package.
pub fn measure(mermaid: &Path, table: &mut Table) -> Outcome {
    let (folder, kinds) = site(mermaid)?;
    let site = serve_gzipped(&folder)?;
    let address = |kind: &Kind, count| format!("{}{}", site.url(), kind.file(count));
    let mut visits: Vec<Vec<Visit>> = kinds.iter().map(|_| Vec::new()).collect();
    // The kinds take turns, so that a busy machine slows them all down alike.
    for _ in 0..ROUNDS {
        for (kind, own) in kinds.iter().zip(&mut visits) {
            own.push(visit(&address(kind, 1))?);
        }
    }
    let memory =
        |address: &str| (0..ROUNDS_OF_MEMORY).map(|_| memory_mb(address)).collect::<Outcome<Vec<_>>>();
    let without_figures = median(memory(&address(&kinds[0], 0))?);
    for (place, (kind, visits)) in kinds.iter().zip(visits).enumerate() {
        let mut add = |what: &str, values: Vec<f64>, unit, goal| {
            let goal = if place == 0 { goal } else { Goal::None };
            table.add(Row::of(&format!("{}: {what}", kind.name), &values, unit, goal));
        };
        let all = |value: fn(&Visit) -> f64| visits.iter().map(value).collect();
        add("the page with one figure, after gzip", all(|visit| visit.kilobytes), "kB", Goal::Under(30.0));
        add("usable, at 1.6 Mbit/s", all(|visit| visit.usable_ms), "ms", Goal::Under(1000.0));
        add("layout shift", all(|visit| visit.shift), "", Goal::Zero);
        let added = memory(&address(kind, MANY))?.iter().map(|mb| mb - without_figures).collect();
        add("memory that eight figures add", added, "MB", Goal::Under(50.0));
    }
    Ok(())
}

/// Writes the pages, and returns their folder. The first kind is the film.
fn site(mermaid: &Path) -> Outcome<(PathBuf, [Kind; 3])> {
    const LAB: &str = "<script defer src=lab/recraft-lab.js></script>";
    const MERMAID: &str = "<script type=module>import mermaid from './mermaid/mermaid.esm.min.mjs'; mermaid.initialize({});</script>";
    let folder = project::root().join("target/e2e/figures");
    let _ = fs::remove_dir_all(&folder);
    project::copy(&tested_page(), &folder.join("lab"))?;
    project::copy(&mermaid.join("chunks"), &folder.join("mermaid/chunks"))?;
    fs::copy(mermaid.join("mermaid.esm.min.mjs"), folder.join("mermaid/mermaid.esm.min.mjs"))
        .or_fail("Mermaid cannot be copied")?;
    let attributes =
        [("code", SCENARIO), ("step", "1")].map(|(name, value)| (name.to_owned(), value.to_owned()));
    let film = draw(&Request { attributes: attributes.into(), address: String::new() }, &[]);
    let plain = format!(
        "<recraft-lab controls=few step=1><script type=text/recraft>{SCENARIO}</script></recraft-lab>"
    );
    let kinds = [
        Kind { name: "film", script: LAB, figure: film.html },
        Kind { name: "no film", script: LAB, figure: plain },
        Kind { name: "Mermaid", script: MERMAID, figure: format!("<pre class=mermaid>{DIAGRAM}</pre>") },
    ];
    let pages = kinds.iter().flat_map(|kind| [0, 1, MANY].map(|count| (kind.file(count), kind.page(count))));
    for (name, content) in pages.chain(film.files) {
        fs::write(folder.join(name), content).or_fail("a page cannot be written")?;
    }
    gzip_files(&folder)?;
    Ok((folder, kinds))
}

/// Each visit has a new profile, so nothing comes from a cache.
fn visit(address: &str) -> Outcome<Visit> {
    let page = Page::start(Browser::Chromium, &Look { size: Size::PHONE, ..Look::default() })?;
    page.throttle(SLOW_LATENCY, SLOW_BYTES_PER_SECOND)?;
    page.before_documents(WATCH)?;
    page.go_to(address)?;
    page.wait_for("the figure", || page.script(RESULT))
}

/// The memory of the browser's pages after a reader has looked at each figure.
fn memory_mb(address: &str) -> Outcome<f64> {
    let page = Page::start(Browser::Chromium, &Look { size: Size::TABLET, ..Look::default() })?;
    page.before_documents(WATCH)?;
    page.go_to(address)?;
    for place in 0..page.all("recraft-lab, .mermaid")?.len() {
        let look = format!(
            "const figure = document.querySelectorAll('recraft-lab, .mermaid')[{place}];
             figure.scrollIntoView({{ block: 'center' }});
             return Boolean(window.isUsable(figure));"
        );
        page.wait_until("a figure", || page.script(&look))?;
    }
    thread::sleep(Duration::from_secs(2));
    of_pages_mb()
}
