//! The memory of the browser that this program has started. Only Linux tells it.

use std::fs;

use xtask::failure::{OrFail, Outcome};

/// The proportional set size of the processes that hold and draw pages, in megabytes.
pub fn of_pages_mb() -> Outcome<f64> {
    let mut kibibytes = 0;
    for process in fs::read_dir("/proc").or_fail("memory can be measured only on Linux")?.flatten() {
        let Ok(id) = process.file_name().to_string_lossy().parse() else { continue };
        let command = fs::read_to_string(process.path().join("cmdline")).unwrap_or_default();
        let draws_pages = command.contains("--type=renderer") || command.contains("--type=gpu-process");
        if draws_pages && is_ours(id) {
            kibibytes += number_in(id, "smaps_rollup", "Pss:").unwrap_or(0);
        }
    }
    Ok(f64::from(kibibytes) * 1024.0 / 1e6)
}

fn is_ours(id: u32) -> bool {
    let mut ancestors = std::iter::successors(Some(id), |id| number_in(*id, "status", "PPid:"));
    ancestors.any(|id| id == std::process::id())
}

/// The number after a label, in a file about a process.
fn number_in(id: u32, file: &str, label: &str) -> Option<u32> {
    let text = fs::read_to_string(format!("/proc/{id}/{file}")).ok()?;
    text.lines().find_map(|line| line.strip_prefix(label))?.split_whitespace().next()?.parse().ok()
}
