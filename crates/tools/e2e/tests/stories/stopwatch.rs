//! The measures of frames, on which the benchmark relies.

use recraft_e2e::{Site, in_each_browser, tested_page};

/// Yew reads `Date.now` to decide when to let the browser paint. With this clock, each frame seems slow to it. The script also
/// notes when the browser starts a frame or a timer.
const SLOW_FRAMES: &str = "
    let now = Date.now();
    Date.now = () => (now += 20);
    window.starts = { requestAnimationFrame: [], setTimeout: [] };
    for (const [name, times] of Object.entries(starts)) {
        const schedule = window[name];
        window[name] = (task, delay) => schedule((time) => (times.push(performance.now()), task(time)), delay);
    }";

/// Returns the number of frames, of their measures, and of the measures during which the browser has started something else.
const COUNTS: &str = "
    const frames = performance.getEntriesByName('recraft-frame');
    const renderings = performance.getEntriesByName('recraft-rendering');
    if (frames.length < 40 || renderings.length < 10) return null;
    const times = Object.values(starts).flat();
    const isInterrupted = ({ startTime, duration }) => times.some((time) => time > startTime + 0.01 && time < startTime + duration - 0.01);
    return [starts.requestAnimationFrame.length, frames.length, [...frames, ...renderings].filter(isInterrupted).length];";

#[test]
fn slow_frames_are_all_measured_and_without_the_work_of_the_browser() {
    in_each_browser(|page| {
        let site = Site { first_script: Some(SLOW_FRAMES), ..Site::new(tested_page()) }.start(0)?;
        page.go_to(&format!("{}?preset=five&play=1&speed=1&load=8&panels=1&measure=1", site.url()))?;
        let [frames, measured, interrupted]: [usize; 3] =
            page.wait_for("40 frames", || page.script(COUNTS))?;
        // The latest frame can still be in Yew's queue.
        assert!(frames.abs_diff(measured) <= 1, "{measured} of {frames} frames were measured");
        assert_eq!(interrupted, 0);
        Ok(())
    });
}
