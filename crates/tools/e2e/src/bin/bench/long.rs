//! Plays a long run at high speed. Checks that the memory stays limited and that no frame takes long.

use std::thread;
use std::time::{Duration, Instant};

use recraft_e2e::{Outcome, Page};

use crate::frames::{FRAMES, Frame};
use crate::history::HELD;
use crate::table::{Goal, Row, Table};

/// The default length of the run.
pub const MINUTES: u64 = 10;

const QUERY: &str = "preset=five&play=1&speed=20&load=8&measure=1";

/// The limit for the memory of the page, in megabytes.
const HEAP_MB: f64 = 256.0;
/// The limit for the time of a frame, in milliseconds.
const FRAME_MS: f64 = 100.0;

const BETWEEN: Duration = Duration::from_secs(15);

/// Plays for this many minutes.
pub fn measure(page: &Page, minutes: u64, table: &mut Table) -> Outcome {
    page.keep_exports()?;
    page.open(QUERY)?;
    let until = Instant::now() + Duration::from_secs(60 * minutes);
    let mut longest = 0_f64;
    let mut frames = 0_usize;
    let mut most = 0_f64;
    while Instant::now() < until {
        thread::sleep(BETWEEN);
        let times: Vec<Frame> = page.script(FRAMES)?;
        page.script::<()>("performance.clearMeasures();")?;
        frames += times.len();
        longest = times.iter().map(Frame::script_ms).fold(longest, f64::max);
        most = most.max(page.script::<f64>(HELD)? / 1e6);
    }
    let of = |what: &str| format!("{minutes} min at twenty times the speed: {what}");
    table.add(Row::new(&of("frames"), frames as f64, "", Goal::None));
    table.add(Row::new(&of("the longest"), longest, "ms", Goal::Under(FRAME_MS)));
    table.add(Row::new(&of("memory held at the most"), most, "MB", Goal::Under(HEAP_MB)));
    Ok(())
}
