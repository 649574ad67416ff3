//! Workers run the program that the page has already loaded. If a browser does not allow workers, the page
//! says so and continues.

use recraft_e2e::{Failure, Outcome, Page, in_each_browser};

fn search(page: &Page) -> Outcome {
    page.open("preset=three&seed=3")?;
    page.show("explore")?;
    page.find("#search")?.click()
}

/// The line has words before the search begins, too. Only these words prove that a worker has answered.
fn wait_for_answer(page: &Page) -> Outcome {
    page.wait_until("the first answer of a worker", || {
        let words = page.find("#search-state")?.text()?;
        Ok(words.contains("per second") || words.starts_with("Nothing found"))
    })
}

#[test]
fn all_workers_of_a_search_share_one_copy_of_their_program() {
    in_each_browser(|page| {
        search(page)?;
        wait_for_answer(page)?;
        let programs: Vec<String> = page.script(
            "return performance.getEntriesByType('resource').filter((it) => it.name.includes('.wasm')).map((it) => it.name);",
        )?;
        assert!(matches!(&programs[..], [_, own] if own.contains("/many_runs_bg.wasm")), "{programs:?}");
        Ok(())
    });
}

/// Searches on a computer with this many cores. Returns the run that was found, and how many workers started.
fn found_with(page: &Page, cores: u32) -> Result<(String, u32), Failure> {
    page.open("preset=five&seed=3")?;
    page.script::<()>(&format!(
        "Object.defineProperty(Navigator.prototype, 'hardwareConcurrency', {{ get: () => {cores} }});"
    ))?;
    page.show("rules")?;
    page.find("#line-last-index")?.click()?;
    page.find("#find-broken")?.click()?;
    let found = page.wait_for("the shortened run", || {
        let is_over = !page.all("#search")?.is_empty();
        Ok(if is_over { Some(page.find("#find")?.text()?) } else { None })
    })?;
    Ok((found, page.script("return window.workers;")?))
}

#[test]
fn any_number_of_cores_finds_the_same_run() {
    in_each_browser(|page| {
        page.before_documents(
            "() => {
                window.workers = 0;
                window.Worker = class extends Worker { constructor(...given) { super(...given); workers += 1; } };
                Crypto.prototype.getRandomValues = (numbers) => numbers.fill(1);
            }",
        )?;
        let (alone, workers) = found_with(page, 1)?;
        assert_eq!(workers, 1);
        assert_eq!(found_with(page, 3)?, (alone, 3));
        Ok(())
    });
}

/// Chromium can crash when a worker is stopped while it starts.
#[test]
fn a_search_that_is_stopped_at_once_leaves_its_worker_to_the_next_one() {
    in_each_browser(|page| {
        // While their messages are held, the workers are still starting for the page, however slow the clicks are.
        page.before_documents(
            "() => {
                window.workers = 0;
                let held = [];
                const hold = (event) => {
                    if (!held) return;
                    event.stopImmediatePropagation();
                    held.push({ worker: event.target, data: event.data });
                };
                window.release = () => {
                    const all = held;
                    held = null;
                    for (const { worker, data } of all) worker.dispatchEvent(new MessageEvent('message', { data }));
                };
                window.Worker = class extends Worker {
                    constructor(...given) { super(...given); workers += 1; this.addEventListener('message', hold); }
                };
            }",
        )?;
        search(page)?;
        page.find("#stop-search")?.click()?;
        page.find("#search")?.click()?;
        page.find("#stop-search")?;
        let started: u32 = page.script("return window.workers;")?;
        let cores: u32 = page.script("return navigator.hardwareConcurrency;")?;
        assert_eq!(started, cores.clamp(1, 8));
        page.script::<()>("release();")?;
        wait_for_answer(page)
    });
}

/// On a slow computer, the page can handle a click before an answer that has arrived earlier.
#[test]
fn the_answer_to_an_earlier_request_does_not_cancel_the_next_one() {
    in_each_browser(|page| {
        page.before_documents(
            "() => {
                const holdFirstAnswer = (event) => {
                    if (window.giveAnswer || !event.data.length) return;
                    event.stopImmediatePropagation();
                    const again = new MessageEvent('message', { data: event.data });
                    window.giveAnswer = () => event.target.dispatchEvent(again);
                };
                window.Worker = class extends Worker {
                    constructor(...given) { super(...given); this.addEventListener('message', holdFirstAnswer); }
                };
            }",
        )?;
        page.open("preset=three&seed=3")?;
        page.open_tool("Write a lesson")?;
        page.wait_until("the first answer", || page.script::<bool>("return Boolean(window.giveAnswer);"))?;
        page.script::<()>("document.querySelector('#record').click(); giveAnswer();")?;
        page.wait_until("the recorded run", || Ok(page.find("#writing")?.value()?.contains("seed 3")))
    });
}

#[test]
fn a_worker_that_does_not_start_is_reported() {
    in_each_browser(|page| {
        page.before_documents(
            "() => { URL.createObjectURL = () => 'data:text/javascript,postMessage(\"it failed\")'; }",
        )?;
        search(page)?;
        page.wait_until("why there is no search", || {
            Ok(page.find("#search-state")?.text()?.contains("could not be loaded"))
        })?;
        page.find("#next-step")?.click()?;
        page.find("#outline-n1")?;
        // The browser reports that it has blocked the worker.
        page.forget_reports()
    });
}
