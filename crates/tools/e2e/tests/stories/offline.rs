//! The lab without a network: after one visit, and as a single file from the disk.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use recraft_e2e::{Outcome, Page, Running, Site, in_each_browser, key, tested_page};
use xtask::bundle;

pub(super) fn serve(folder: &Path, down: &Arc<AtomicBool>) -> Outcome<Running> {
    Site { under: "/lab/".to_owned(), down: down.clone(), ..Site::new(folder) }.start(0)
}

pub(super) fn go(page: &Page, url: &str) -> Outcome {
    page.go_to(url)?;
    page.find("[data-ready='true']").map(drop)
}

/// Waits until the service worker has stored everything and is in this state.
pub(super) fn wait_for_worker(page: &Page, workers: &str) -> Outcome {
    page.wait_for(&format!("a service worker that is {workers}"), || {
        page.script(&format!(
            "return navigator.serviceWorker.getRegistration().then((it) => it?.{workers}?.state && !it.installing ? 1 : null);"
        ))
    })
    .map(|_: u32| ())
}

/// The language of each file with texts that the service worker has stored.
const STORED_TEXTS: &str = "
    return caches.keys().then(([name]) => caches.open(name)).then((cache) => cache.keys())
        .then((all) => all.flatMap(({ url }) => url.match('/words/([a-z]+)-')?.[1] ?? []).sort().join());";

fn start_playing(page: &Page) -> Outcome {
    page.find("#begin")?.click()?;
    page.find("#outline[data-playing='true']").map(drop)
}

/// Runs a search, which needs a worker.
pub(super) fn run_a_search(page: &Page) -> Outcome {
    page.press("v")?;
    page.show("rules")?;
    page.find("#line-keep-vote")?.click()?;
    page.press(key::ESCAPE)?;
    page.show("explore")?;
    page.find("#goal")?.choose("“No double vote” is violated")?;
    page.find("#search")?.click()?;
    page.find("#load-find").map(drop)
}

#[test]
fn the_lab_works_offline_after_one_visit() {
    in_each_browser(|page| {
        let down = Arc::default();
        let lab = serve(&tested_page(), &down)?;
        go(page, &format!("{}?lang=es", lab.url()))?;
        wait_for_worker(page, "active")?;
        page.wait_until("only the texts in English and Spanish are stored", || {
            Ok(page.script::<String>(STORED_TEXTS)? == "en,en,es,es")
        })?;
        down.store(true, Ordering::Relaxed);
        // Chinese is not stored, so the page is in English.
        go(page, &format!("{}?preset=three&seed=3&lang=zh", lab.url()))?;
        page.wait_for_text("中文) could not be loaded. Check your connection")?;
        start_playing(page)?;
        // This is the first worker that the page starts.
        run_a_search(page)?;
        // Choosing a language reloads the page, and a lesson then comes back only after the start.
        go(page, &format!("{}?lesson=02-leader-election&lang=zh", lab.url()))?;
        page.find("#lesson")?;
        crate::keeping::reload(page)?;
        page.find("#lesson")?;
        page.wait_for_text("中文) could not be loaded")?;
        go(page, &format!("{}?lecture=raft&lang=es", lab.url()))?;
        page.wait_for_text("Raft en 45 minutos")?;
        page.find("#lecture-sheet:has(strong):not(:has(.as-typed))")?;
        page.find("#lecture-list")?.click()?;
        page.find("#moment-1")?.click()?;
        page.find("#lecture-bar[data-shows=stage]")?;
        // Some files are not stored, and the browser reports these requests as failed.
        page.forget_reports()
    });
}

#[test]
fn the_single_file_version_works_from_the_disk() {
    in_each_browser(|page| {
        let file = bundle::make(&tested_page())?;
        let url = format!("file://{}?preset=three&seed=3", file.display());
        go(page, &url)?;
        start_playing(page)?;
        run_a_search(page)?;
        let fetched: u32 = page.script("return performance.getEntriesByType('resource').filter((it) => !/^(blob|data):/.test(it.name)).length;")?;
        assert_eq!(fetched, 0, "it fetches something");
        // The file also contains the lessons. They open by a link and by their button.
        go(page, &format!("file://{}?lesson=02-leader-election", file.display()))?;
        page.find("#lesson")?;
        page.find("#lessons-button")?.click()?;
        page.wait_until("all lessons", || Ok(page.all(".stop")?.len() >= 16))?;
        // It also contains the parser for the text of a lecture.
        go(page, &format!("file://{}?lecture=raft", file.display()))?;
        page.find("#lecture-sheet:has(strong):not(:has(.as-typed))")?;
        go(page, &format!("file://{}?lesson=99-nothing", file.display()))?;
        page.wait_for_text("There is no lesson called “99-nothing”")
    });
}
