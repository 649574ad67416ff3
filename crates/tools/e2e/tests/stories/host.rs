//! Pages of another origin that embed the lab, and what such a page can ask the lab.

use std::fs;
use std::path::PathBuf;

use recraft_e2e::{Element, OrFail, Outcome, Page, Running, Site, tested_page};
use serde_json::Value;

/// Serves the lab at its own origin. The host allows sandboxed frames to use it.
pub(super) fn lab() -> Outcome<Running> {
    let headers = vec!["Access-Control-Allow-Origin: *".to_owned()];
    Site { headers, under: "/lab/".to_owned(), ..Site::new(tested_page()) }.start(0)
}

/// A script of the embedding page, which stores the events of each lab in the page. A listener in a test's
/// script would not always exist in the next script.
pub(super) const LISTEN: &str = "
    for (const lab of document.querySelectorAll('recraft-lab')) {
        lab.addEventListener('recraft-event', ({ detail }) => lab.dataset.heard = (lab.dataset.heard ?? '') + detail.name + ' ' + detail.term + '; ');
        lab.addEventListener('recraft-clock', () => lab.dataset.clocks = Number(lab.dataset.clocks ?? 0) + 1);
    }";

/// Serves a page of another origin with this body. Its policy is as strict as possible for a page with labs.
pub(super) fn host(name: &str, lab: &str, body: &str) -> Outcome<Running> {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::create_dir_all(&folder).or_fail("the host's folder cannot be made")?;
    let style = "recraft-lab iframe { border: 9px solid red !important; display: none !important; max-width: 40% } .button { color: lime }";
    fs::write(folder.join("host.css"), style).or_fail("the host cannot be written")?;
    fs::write(folder.join("host.js"), LISTEN).or_fail("the host cannot be written")?;
    let page = format!(
        "<!doctype html><html lang=en><head><meta charset=utf-8><title>Host</title><link rel=icon href='data:,'><link rel=stylesheet href=host.css>\
         <script defer src='{lab}recraft-lab.js'></script><script defer src='host.js'></script></head><body>{body}</body></html>"
    );
    fs::write(folder.join("index.html"), page).or_fail("the host cannot be written")?;
    let policy = format!(
        "Content-Security-Policy: default-src 'none'; script-src 'self' {lab}; style-src 'self'; img-src data:; frame-src {lab}; \
         base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'"
    );
    Site { headers: vec![policy], ..Site::new(folder) }.start(0)
}

/// Serves a page of another origin with this body, and without a policy or any script.
pub(super) fn plain_host(name: &str, body: &str) -> Outcome<Running> {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::create_dir_all(&folder).or_fail("the host's folder cannot be made")?;
    let page = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'>\
         <title>Host</title><link rel=icon href='data:,'>{body}"
    );
    fs::write(folder.join("index.html"), page).or_fail("the host cannot be written")?;
    Site::new(folder).start(0)
}

/// Opens a page with this body. Its origin is not that of the lab.
pub(super) fn open(page: &Page, name: &str, body: &str) -> Outcome {
    let lab = lab()?;
    let host = host(name, &lab.url(), &body.replace("LAB/", &lab.url()))?;
    page.go_to(&host.url())
}

/// Calls a method of a lab's element. Returns the response, or the code of the error.
pub(super) fn ask(page: &Page, lab: &str, call: &str) -> Outcome<Value> {
    page.script(&format!(
        "return document.querySelector('{lab}').{call}.then((state) => state, (error) => ({{ code: error.code ?? 'none', message: error.message }}));"
    ))
}

/// The frame of a lab, after its program has started.
pub(super) fn frame<'page>(page: &'page Page, lab: &str) -> Outcome<Element<'page>> {
    page.script::<()>(&format!("document.querySelector('{lab}').scrollIntoView({{ block: 'center' }});"))?;
    let frame = page.find(&format!("{lab} > iframe"))?;
    page.within(&frame, |page| page.find("[data-ready]").map(drop))?;
    Ok(frame)
}
