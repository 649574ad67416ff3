//! The requests and answers of the worker.

use recraft_grading::exam::Exam;
use recraft_history::{Moment, Note};
use recraft_lesson::Script;
use recraft_protocol::edition::Edition;
use recraft_protocol::types::NodeId;
use recraft_scenario::{Completion, harm};
use recraft_search::search_job::{Report, SearchJob};
use recraft_sim::command::Command;
use recraft_sim::run::Run;
use recraft_sim::{codec_of_choice, codec_of_record, turn};

use crate::log::{LogFile, ReadLog};
use crate::marking::{Marked, Marking};
use crate::what_if::{Finding, WhatIf};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Run a search. The worker answers with [`Answer::Report`]s.
    SearchJob(SearchJob),
    /// Read or play an experiment.
    WhatIf(WhatIf),
    /// Check a scenario for errors: [`Answer::Checked`], or [`Answer::Warned`] if it has only warnings.
    Check { text: String },
    /// Play a scenario: [`Answer::Played`], or [`Answer::Checked`] if it has errors.
    Play {
        text: String,
        /// The edition of the protocol that a link has recorded. `None` for a text from anywhere else.
        edition: Option<Edition>,
    },
    /// Write a run as a scenario: [`Answer::Written`].
    Write {
        run: Run,
        /// The end of the run, in microseconds of simulated time.
        until_us: u64,
        /// Each one becomes a caption.
        notes: Vec<Note>,
    },
    /// Carry out a line of the scenario language on a run. The answer is [`Answer::Commands`], or
    /// [`Answer::Reached`] if the line waits. If the line has errors, it is [`Answer::Checked`]. If it cannot
    /// be carried out, it is [`Answer::Failed`].
    Line {
        /// The run with all its commands. A line that waits sees what the later ones do.
        run: Run,
        /// The present moment.
        at: Moment,
        text: String,
    },
    /// Suggest the next word: [`Answer::Completed`].
    Complete {
        /// The scenario up to the cursor.
        before: String,
    },
    /// Read the log of another cluster: [`Answer::LogRead`], or [`Answer::Failed`] with the reason. See
    /// [`read_log`](crate::read_log).
    ReadLog { files: Vec<LogFile>, phrases: String },
    /// Mark the hand-ins of a class: [`Answer::Marked`], or [`Answer::Failed`] with the reason.
    Mark(Marking),
    /// Make an exam: [`Answer::Written`] with its HTML, or [`Answer::Failed`] with the reason.
    Exam(Exam),
    /// Look for the harm of a wrong answer, which is the last command of the run: [`Answer::Harm`].
    Harm { run: Run, node: NodeId, right: turn::Answer },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The progress or the result of a search.
    Report(Report),
    WhatIf(Finding),
    /// The errors in a scenario. The list is empty if there are none.
    Checked(Vec<Flaw>),
    /// The scenario has no errors, but these warnings.
    Warned(Vec<Flaw>),
    Played(PlayedScenario),
    Written(String),
    Commands(Vec<Command>),
    /// The time at which the condition of an `until` line is met, in microseconds of simulated time.
    Reached(u64),
    /// The reason why a line cannot be carried out, or a log cannot be read.
    Failed(String),
    /// The worker could not read the request.
    Misunderstood,
    Completed(Completion),
    LogRead(ReadLog),
    Marked(Marked),
    Harm(harm::Finding),
}

/// An error in the text of a scenario, with its place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flaw {
    /// Counted from 1.
    pub line: u32,
    /// In characters, counted from 1.
    pub column: u32,
    /// How many characters are wrong. At least 1.
    pub width: u32,
    /// What was found, and what was expected.
    pub what: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlayedScenario {
    /// The scenario itself. An experiment has a line with its edition.
    pub text: String,
    pub title: Option<String>,
    /// The description, with one string for each paragraph.
    pub about: Vec<String>,
    /// What students know after the scenario, with one sentence in each string.
    pub learned: Vec<String>,
    /// The run, with its captions, questions and answers.
    pub script: Script,
    /// The expectations that were not met and the steps that failed, each at the beginning of its line.
    pub failings: Vec<Flaw>,
    /// Says so if a link is played in an earlier edition of the protocol than the one that it has recorded.
    pub edition_note: Option<String>,
    /// Whether it is an experiment. Then the run is its first one.
    pub is_experiment: bool,
    /// If the scenario fails and names no edition: the latest earlier one in which it passes. The last failing says so.
    pub passes_in: Option<Edition>,
}

impl Answer {
    /// Whether this is the last answer to a request.
    #[must_use]
    pub const fn is_last(&self) -> bool {
        match self {
            Self::Report(report) => report.is_last(),
            Self::WhatIf(Finding::Dots { last, .. }) => *last,
            _ => true,
        }
    }
}

codec_of_choice!(Request {
    0 => SearchJob(search_job),
    20 => WhatIf(what_if),
    1 => Check { text },
    2 => Play { text, edition },
    3 => Write { run, until_us, notes },
    4 => Complete { before },
    10 => Line { run, at, text },
    11 => ReadLog { files, phrases },
    12 => Mark(marking),
    30 => Exam(exam),
    31 => Harm { run, node, right },
});
codec_of_choice!(Answer {
    0 => Report(report),
    20 => WhatIf(finding),
    1 => Checked(flaws),
    2 => Played(played),
    3 => Written(text),
    4 => Misunderstood,
    5 => Completed(completion),
    10 => Commands(commands),
    11 => Failed(why),
    12 => Reached(at_us),
    13 => LogRead(read),
    14 => Marked(marked),
    15 => Warned(warnings),
    16 => Harm(outcome),
});
codec_of_record!(Flaw { line, column, width, what });
codec_of_record!(PlayedScenario {
    text,
    title,
    about,
    learned,
    script,
    failings,
    edition_note,
    is_experiment,
    passes_in
});
