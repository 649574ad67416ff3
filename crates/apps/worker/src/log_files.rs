//! The files of a log, and where its events are in them. The worker and the page name lines and times in the same way.

use recraft_explain::words::lists::duration;
use recraft_i18n::t;
use recraft_trace::Trace;
use recraft_trace::event::FileLine;

use crate::log::LogFile;

/// Where the lines of each file begin.
#[derive(Clone, Debug)]
pub struct LineStarts(Vec<Vec<usize>>);

impl LineStarts {
    #[must_use]
    pub fn of(files: &[LogFile], trace: &Trace) -> Self {
        Self(files.iter().enumerate().map(|(index, file)| trace.line_starts(index, &file.text)).collect())
    }
}

#[derive(Clone, Copy, Debug)]
pub struct LogFiles<'a> {
    pub files: &'a [LogFile],
    pub starts: &'a LineStarts,
}

impl<'a> LogFiles<'a> {
    #[must_use]
    pub fn count_of_lines(self, file: usize) -> usize {
        self.starts.0[file].len()
    }

    /// The text of a line. It is empty if the file has no such line.
    #[must_use]
    pub fn text(self, FileLine { file, number }: FileLine) -> &'a str {
        let text = &self.files[file as usize].text;
        let starts = &self.starts.0[file as usize];
        let Some(&from) = starts.get((number as usize).saturating_sub(1)) else { return "" };
        let to = starts.get(number as usize).copied().unwrap_or(text.len());
        text.get(from..to).unwrap_or_default().trim_end()
    }

    /// A line in words. With several files, it includes the file name.
    #[must_use]
    pub fn place(self, FileLine { file, number: line }: FileLine) -> String {
        match self.files {
            [_] => t!("line {line}", line),
            files => t!("{file}, line {line}", file = files[file as usize].name, line),
        }
    }

    /// The time of day of an event. If the log has no time of day, the time since its beginning.
    #[must_use]
    pub fn time(self, trace: &Trace, event: usize) -> Option<String> {
        const DAY_US: u64 = 86_400_000_000;
        let found = trace.events().get(event)?;
        if !trace.is_recording()
            && let Some(clock) = trace.clock(event, self.text(found.line))
        {
            return Some(clock);
        }
        let time_us = found.time_us?;
        let begin_us = trace.events().iter().find_map(|event| event.time_us)?;
        // A small number already is the time since the beginning.
        let begin_us = if begin_us < DAY_US { 0 } else { begin_us };
        Some(duration(time_us.saturating_sub(begin_us)))
    }
}
