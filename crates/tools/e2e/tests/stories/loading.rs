//! The loading of the page on a first visit: few requests, no late text, and nothing that moves.

use recraft_e2e::{Browser, Look, Outcome, Page, Size, in_each_browser, in_each_browser_as};

/// The files that the page requested before it was ready, by their paths in the page.
const REQUESTED_FILES: &str = "
    const ready = performance.getEntriesByName('recraft-ready')[0].startTime;
    const asked = performance.getEntriesByType('resource').filter((entry) => entry.startTime < ready);
    return asked.map((entry) => entry.name.replace(new URL('.', location).href, ''));";

/// The files before the program is ready: two scripts that load it, and the program with its own script. Then
/// the list of languages, and one table of texts.
const REQUESTS_MAX: usize = 6;

/// When the largest text appeared, when the program was ready, and how much the layout moved. Only Chromium
/// reports this.
const PAINTED: &str = "
    const seen = globalThis.seen ??= { largest: [], jumped: 0, since: performance.now() };
    if (!seen.observed) {
        seen.observed = true;
        const observe = (type, each) => new PerformanceObserver((list) => list.getEntries().forEach(each)).observe({ type, buffered: true });
        observe('largest-contentful-paint', (entry) => seen.largest.push(entry.startTime));
        observe('layout-shift', (entry) => seen.jumped += entry.value);
    }
    const ready = performance.getEntriesByName('recraft-ready')[0]?.startTime;
    const settled = ready !== undefined && seen.largest.length > 0 && performance.now() > seen.since + 1000;
    return settled ? [Math.max(...seen.largest), ready, seen.jumped] : null;";

#[test]
fn the_page_starts_after_few_requests() {
    in_each_browser(|page| {
        page.open("")?;
        let asked: Vec<String> = page.script(REQUESTED_FILES)?;
        // The program does not wait for these.
        let by_itself = |name: &&String| {
            ["icon", ".webmanifest", "first-", "story-film.js", "films/chapter-1."]
                .iter()
                .any(|part| name.contains(part))
        };
        let waited_for: Vec<&String> = asked.iter().filter(|name| !by_itself(name)).collect();
        assert!(waited_for.len() <= REQUESTS_MAX, "{waited_for:?}");
        let is_counted = |path: &String| xtask::size::phase_at_start(path).is_some();
        assert!(asked.iter().all(is_counted), "`cargo xtask size` does not count all of {asked:?}");
        Ok(())
    });
}

#[test]
fn a_linked_scenario_shows_its_first_moment_while_the_page_loads() {
    in_each_browser(|page| {
        page.open("scenario=merge")?;
        let asked: Vec<String> = page.script(REQUESTED_FILES)?;
        // Only the page for visitors has pictures.
        let has_pictures: bool = page.script("return 'posters' in document.body.dataset;")?;
        assert_eq!(asked.iter().any(|name| name == "posters/merge.light.svg"), has_pictures, "{asked:?}");
        Ok(())
    });
}

#[test]
fn the_largest_text_appears_before_the_program_is_ready() {
    for size in Size::ALL {
        in_each_browser_as(&Look { size, ..Look::default() }, |page| {
            if page.browser() == Browser::Firefox {
                return Ok(());
            }
            page.open("")?;
            expect_early_text_and_stable_layout(page, size.name)
        });
    }
}

fn expect_early_text_and_stable_layout(page: &Page, device: &str) -> Outcome {
    let [largest, ready, jumped] =
        page.wait_for("what was painted", || page.script::<Option<[f64; 3]>>(PAINTED))?;
    assert!(
        largest < ready,
        "{device}: the largest text came at {largest:.0} ms, the program at {ready:.0} ms"
    );
    assert!(jumped < 0.02, "{device}: things jumped by {jumped:.3}");
    Ok(())
}
