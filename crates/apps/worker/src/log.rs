//! Reads the logs of other clusters.

use recraft_sim::codec::{Codec, Reader, Unreadable, write_number};
use recraft_sim::codec_of_record;
use recraft_trace::read::phrases;
use recraft_trace::{Format, Report, Source, Trace, open};

use crate::ask::Answer;
use crate::log_story::LogStory;
use crate::report;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogFile {
    pub name: String,
    pub text: String,
}

codec_of_record!(LogFile { name, text });

/// A log that the worker has read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadLog {
    /// Its page unpacks it: see [`Self::report`].
    report: Vec<u8>,
    /// Whether the files were read with the phrases of the request.
    pub with_phrases: bool,
}

impl ReadLog {
    fn of(trace: Trace, files: &[LogFile], with_phrases: bool) -> Self {
        let report = Report::of(trace);
        Self { report: report::write(&report, &LogStory::of(&report, files)), with_phrases }
    }

    /// `None` if the bytes are damaged.
    #[must_use]
    pub fn report(&self) -> Option<(Report, LogStory)> {
        report::read(&self.report)
    }
}

impl Codec for ReadLog {
    fn write(&self, out: &mut Vec<u8>) {
        self.with_phrases.write(out);
        write_number(self.report.len() as u64, out);
        out.extend_from_slice(&self.report);
    }

    fn read(from: &mut Reader<'_>) -> Result<Self, Unreadable> {
        let with_phrases = bool::read(from)?;
        let length = from.length()?;
        Ok(Self { report: from.bytes(length)?.to_vec(), with_phrases })
    }
}

/// Reads files as one log. If it has no phrases of its own, these `phrases` help to read the log of a course, or of an
/// unknown program.
#[must_use]
pub fn read_log(files: &[LogFile], phrases: &str) -> Answer {
    let read = |files: &[LogFile]| {
        let sources: Vec<_> =
            files.iter().map(|file| Source { name: &file.name, text: &file.text }).collect();
        open(&sources)
    };
    let first = read(files);
    let needs_help = first.as_ref().map_or(true, |trace| trace.format == Format::Lab)
        && !phrases.trim().is_empty()
        && files.iter().all(|file| phrases::written(&file.text).is_empty());
    let with =
        |file: &LogFile| LogFile { name: file.name.clone(), text: phrases::write(&file.text, phrases) };
    if needs_help {
        let helped: Vec<LogFile> = files.iter().map(with).collect();
        if let Ok(trace) = read(&helped) {
            return Answer::LogRead(ReadLog::of(trace, &helped, true));
        }
    }
    match first {
        Ok(trace) => Answer::LogRead(ReadLog::of(trace, files, false)),
        Err(unreadable) => Answer::Failed(unreadable.to_string()),
    }
}
