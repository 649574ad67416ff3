//! `recraft history`: from the logs of a slide to the scenario that leads to them.

use std::path::Path;

use clap::Args;
use recraft_scenario::{TEXT_MAX, decode};
use recraft_slide::{Change, Reading, Slide};

use crate::files::{print, read};
use crate::verdict::Verdict;

#[derive(Debug, Args)]
#[command(after_help = "\
Exit status: 0 with a history, 1 if the logs cannot exist, 2 if the lab cannot read them or cannot answer.

It reads plain lines and tables, such as Markdown, LaTeX, CSV and JSON, and says what it has guessed or left out. Begin a line with \
`log:` to make it a log, with `index:` to make it the indexes, or with `#` to leave it out.

Examples:
  recraft history \"5 6 7 / 5 8 / 5 8\"
  recraft history slide.txt > history.scenario")]
pub(crate) struct Options {
    /// The logs with / between them, or a file with one line for each node; - is the standard input
    logs: String,
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let text = text(&options.logs)?;
    let slide = Slide::read(&text).map_err(|flaw| format!("line {}: {}", flaw.line, flaw.what))?;
    if slide.nodes() == 0 {
        return Err("there are no logs. Write one line for each node".into());
    }
    for reading in &slide.readings {
        let mut sentences = vec![reading.words()];
        sentences.extend(reading.changes().iter().filter_map(way_to));
        eprintln!("{}", sentences.join(" "));
    }
    let term = slide.least_term();
    if let Err(objection) = slide.setup(term) {
        match slide.more_nodes(&text, 0) {
            Some(more) => {
                eprintln!("{} {}", more.not_alone(), objection.why);
                eprintln!("{}\n  {}", more.words(), more.lines.join("\n  "));
                eprintln!("To get a history, add these rows to your logs.");
            }
            None => eprintln!("These logs cannot exist. {}", objection.why),
        }
        return Ok(Verdict::Failed);
    }
    if slide.has_history() {
        eprintln!("{}", slide.verdict());
    }
    print(&slide.history(term)?);
    Ok(Verdict::Held)
}

/// What to write instead of the click in the page.
fn way_to(change: &Change) -> Option<String> {
    let way = match change {
        Change::AsLog(_) => "To read it as a log, write `log:` before its numbers.",
        Change::AsIndexes(_) => "To read it as the indexes, write only `index:` before its numbers.",
        Change::LeaveOut(_) => "To leave it out, begin it with `# `.",
        Change::Join { line, .. } => {
            return Some(format!("If it continues line {line}, join the two lines."));
        }
        Change::SwapPairs => "For the other order, write only the terms.",
        Change::SeparateDigits => "To read each digit as a term, put spaces between them.",
        Change::KeepNumbersWhole => "To read a number as one term, put it in square brackets.",
        Change::RemoveZeros => "If the 0 is only a placeholder, remove it from each log.",
        Change::AddNodes(_) | Change::Crown(_) => return None,
    };
    Some(way.into())
}

/// Logs with / between them are typed, and not copied from a slide. So a first log that counts up is a log.
fn typed(logs: &str) -> String {
    let text = if has_slashes_in_pairs(logs) { logs.replace(" / ", "\n") } else { logs.replace('/', "\n") };
    let readings = Slide::read(&text).map_or_default(|slide| slide.readings);
    for reading in readings {
        if let Reading::Indexes { at, is_guess: true } = reading
            && logs.contains('/')
        {
            return Change::AsLog(at).applied_to(&text);
        }
    }
    text
}

/// Whether a log is written like `S1: 1/t1 2/t3`. Without a name or a second log, `1/1 2/1` is three logs.
fn has_slashes_in_pairs(logs: &str) -> bool {
    let is_log_of_pairs = |log: &str| {
        let (pairs, others): (Vec<&str>, Vec<&str>) =
            log.split_whitespace().partition(|word| word.contains('/') && !word.contains(':'));
        pairs.len() > 1 && others.iter().all(|word| word.parse::<u32>().is_err())
    };
    let is_clear = logs.contains(" / ") || logs.contains([':', '\n']);
    is_clear && logs.lines().flat_map(|line| line.split(" / ")).any(is_log_of_pairs)
}

fn text(logs: &str) -> Result<String, String> {
    let path = Path::new(logs);
    let looks_like_logs = logs.contains(' ') || logs.starts_with(|c: char| c.is_ascii_digit());
    if looks_like_logs && !path.exists() {
        return Ok(typed(logs));
    }
    let bytes = read(path, TEXT_MAX as u64 + 1).map_err(|error| format!("cannot read {logs}: {error}"))?;
    if bytes.len() > TEXT_MAX {
        return Err(format!("{logs} is too large for the logs of a slide"));
    }
    decode(bytes).map_err(|_| format!("{logs} is not a text file"))
}

#[cfg(test)]
mod tests {
    use super::typed;

    #[test]
    fn a_slash_inside_a_pair_does_not_end_a_log() {
        assert_eq!(typed("S1: 1/t1 2/t3 / S2: 1/t1"), "S1: 1/t1 2/t3\nS2: 1/t1");
        assert_eq!(typed("1/1 2/3 / 1/1"), "1/1 2/3\n1/1");
        assert_eq!(typed("S1: 1/1 2/3"), "S1: 1/1 2/3");
        for logs in ["1/1 2/1", "1 1/1 2/1 / 1", "S1: 1/S2: 1/S3: 1"] {
            assert_eq!(typed(logs), logs.replace('/', "\n"));
        }
    }
}
