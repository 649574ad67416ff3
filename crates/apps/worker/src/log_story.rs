//! The sentences about a log. The worker writes them, so that the page's own program does not contain the analysis.

use recraft_trace::event::FileLine;
use recraft_trace::rules::broken;
use recraft_trace::wall_clock::zone_name;
use recraft_trace::words::answer::answer;
use recraft_trace::words::leaders::{self, Period};
use recraft_trace::words::timeline::{self, Outages, Sources};
use recraft_trace::{Report, Trace};

use crate::log::LogFile;
use crate::log_files::{LineStarts, LogFiles};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogStory {
    /// The longest outage, unless the first sentence of the answer is more important.
    pub heading: Option<String>,
    /// What somebody who is called at night must know first, in a few sentences.
    pub answer: Vec<String>,
    /// Why there is no leader at the end of the log.
    pub obstacle: Option<String>,
    /// The leaders and the times without a leader that fit on a screen.
    pub periods: Vec<PeriodLine>,
    pub periods_left_out: usize,
    /// One for each timeline.
    pub outages: Vec<Outages>,
    /// The time zone of the timelines, if the log names it.
    pub zone: Option<String>,
    /// The story and all timelines, for a post-mortem. It is empty for a log without timelines.
    pub text: String,
}

/// A line in the list of leaders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeriodLine {
    pub event: usize,
    /// Its time of day, if it begins before its event.
    pub earlier_beginning: Option<String>,
    pub what: String,
    pub why: Option<String>,
}

impl LogStory {
    pub(crate) fn of(Report { trace, findings }: &Report, files: &[LogFile]) -> Self {
        let files = LogFiles { files, starts: &LineStarts::of(files, trace) };
        let line = |event: usize| {
            trace.events().get(event).map_or(FileLine { file: 0, number: 1 }, |event| event.line)
        };
        let place = |event| files.place(line(event));
        let when = |event| files.time(trace, event).unwrap_or_else(|| place(event));
        let (periods, periods_left_out) = leaders::excerpt(leaders::periods(trace));
        let mut story = Self {
            heading: timeline::heading(trace),
            answer: answer(trace, &when),
            obstacle: leaders::leaderless_end(trace.gaps()).and_then(|gap| leaders::no_progress(trace, gap)),
            periods: periods
                .into_iter()
                .map(|(event, period)| PeriodLine::of(trace, event, period))
                .collect(),
            periods_left_out,
            outages: Outages::of(trace),
            zone: zone_name(trace, &|event| files.text(line(event))),
            text: String::new(),
        };
        if !trace.timelines.is_empty() {
            let sentences = timeline::story(trace, broken(findings).next(), &story.answer);
            let sources = Sources {
                story: &sentences,
                outages: &story.outages,
                zone: story.zone.as_deref(),
                place: &place,
            };
            story.text = timeline::text(trace, &sources);
        }
        story
    }
}

impl PeriodLine {
    fn of(trace: &Trace, event: usize, period: Period<'_>) -> Self {
        let (what, why) = match period {
            Period::Leader(election, node) => {
                let why = |(old, reason)| leaders::reason(trace.name(old), reason);
                (leaders::leader(trace, election, node), election.replaced.map(why))
            }
            Period::Rival(election, node) => (leaders::also_leads(trace, node, election.term), None),
            Period::NoLeader(gap) => {
                // At the end of the log, it is above the list.
                let why = if gap.until.is_some() { leaders::no_progress(trace, gap) } else { None };
                (leaders::no_leader(trace, gap), why)
            }
        };
        Self { event, earlier_beginning: timeline::earlier_beginning(trace, period), what, why }
    }
}
