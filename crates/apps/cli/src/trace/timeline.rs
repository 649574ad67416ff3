//! Who was down when: in a few lines, as a whole text, as a picture, and as JSON.

use std::cmp::Reverse;
use std::fmt::Write as _;

use recraft_scene::palette::Theme;
use recraft_trace::Trace;
use recraft_trace::event::Node;
use recraft_trace::rules::broken;
use recraft_trace::timeline::{
    Bar, Span, Status, Stretch, Timeline, Unanswered, WithoutLeader, WithoutMajority,
};
use recraft_trace::wall_clock::{WallClock, zone_name};
use recraft_trace::words::timeline::{self as words, Outages, Sources};
use recraft_trace_scene::timeline::{Document, Group, svg};
use serde::Serialize;

use super::{Analysis, Evidence};

/// How many Raft groups a picture shows.
const GROUPS_MAX: usize = 6;

fn story(analysis: &Analysis<'_>) -> Vec<String> {
    words::story(analysis.trace, broken(&analysis.findings).next(), &analysis.answer())
}

fn zone(analysis: &Analysis<'_>) -> Option<String> {
    zone_name(analysis.trace, &|event| analysis.whole_line(analysis.trace.events()[event].line))
}

fn require_timeline(trace: &Trace) -> Result<(), String> {
    if trace.timelines.is_empty() {
        return Err(
            "this log has no timeline. A timeline needs the log of a server, with times in its lines, \
                    and with only a few clusters. --picture draws the events of any log"
                .into(),
        );
    }
    Ok(())
}

/// The longest times in which members were missing. It is empty for a log without timelines.
pub(super) fn brief(analysis: &Analysis<'_>) -> String {
    let trace = analysis.trace;
    let mut out = String::new();
    // All timelines of a log have the same span.
    let Some(&Timeline { span, .. }) = trace.timelines.first() else { return out };
    let period = words::period(WallClock::of(trace), span, zone(analysis).as_deref());
    let _ = writeln!(out, "  Who was down when, {period}");
    for line in words::brief(trace) {
        let _ = writeln!(out, "    {line}");
    }
    out
}

pub(super) fn text(analysis: &Analysis<'_>) -> Result<String, String> {
    let trace = analysis.trace;
    require_timeline(trace)?;
    let zone = zone(analysis);
    let sources = Sources {
        story: &story(analysis),
        outages: &Outages::of(trace),
        zone: zone.as_deref(),
        place: &|event| analysis.line(trace.events()[event].line).0,
    };
    Ok(words::text(trace, &sources))
}

/// Of many groups, it shows those that were longest without a leader.
pub(super) fn picture(analysis: &Analysis<'_>) -> Result<String, String> {
    let trace = analysis.trace;
    require_timeline(trace)?;
    let outages = Outages::of(trace);
    let mut groups = Vec::new();
    for (timeline, outages) in trace.timelines.iter().zip(&outages) {
        groups.push(Group { timeline, outages, view: timeline.span });
    }
    let mut story = story(analysis);
    if groups.len() > GROUPS_MAX {
        let count = groups.len();
        story.push(format!(
            "This picture shows the {GROUPS_MAX} of {count} clusters with the longest outages."
        ));
        let longest_us = |group: &Group<'_>| {
            group.timeline.without_leader.iter().map(|time| time.possible.length_us()).max()
        };
        groups.sort_by_key(|group| Reverse(longest_us(group)));
        groups.truncate(GROUPS_MAX);
    }
    let zone = zone(analysis);
    Ok(svg(&Document { trace, story: &story, zone: zone.as_deref(), groups: &groups, theme: Theme::Light }))
}

#[derive(Serialize)]
pub(super) struct TimelineJson {
    cluster: Option<String>,
    zone: Option<String>,
    #[serde(flatten)]
    span: SpanJson,
    members: Vec<MemberJson>,
    without_leader: Vec<WithoutLeaderJson>,
    without_majority: Vec<WithoutMajorityJson>,
}

#[derive(Serialize)]
struct SpanJson {
    from: MomentJson,
    until: MomentJson,
    seconds: f64,
}

#[derive(Serialize)]
struct MomentJson {
    date: Option<String>,
    time: String,
}

#[derive(Serialize)]
struct MemberJson {
    name: String,
    has_log: bool,
    stretches: Vec<StretchJson>,
    unanswered: Vec<UnansweredJson>,
}

#[derive(Serialize)]
struct UnansweredJson {
    #[serde(flatten)]
    span: SpanJson,
    peers: Vec<String>,
    evidence: Evidence,
}

#[derive(Serialize)]
struct StretchJson {
    status: &'static str,
    #[serde(flatten)]
    span: SpanJson,
    evidence: Option<Evidence>,
}

#[derive(Serialize)]
struct WithoutLeaderJson {
    certain: Option<SpanJson>,
    possible: SpanJson,
    text: String,
}

#[derive(Serialize)]
struct WithoutMajorityJson {
    #[serde(flatten)]
    span: SpanJson,
    down: Vec<String>,
    silent: Vec<String>,
}

pub(super) fn json(analysis: &Analysis<'_>) -> Vec<TimelineJson> {
    let trace = analysis.trace;
    let writer = Json { analysis, clock: WallClock::of(trace), zone: zone(analysis) };
    trace
        .timelines
        .iter()
        .zip(Outages::of(trace))
        .map(|(timeline, outages)| writer.timeline(timeline, outages))
        .collect()
}

struct Json<'a> {
    analysis: &'a Analysis<'a>,
    clock: WallClock,
    zone: Option<String>,
}

impl Json<'_> {
    fn timeline(&self, timeline: &Timeline, outages: Outages) -> TimelineJson {
        let trace = self.analysis.trace;
        let without_leader = |(time, text): (&WithoutLeader, String)| WithoutLeaderJson {
            certain: time.certain.map(|span| self.span(span)),
            possible: self.span(time.possible),
            text,
        };
        let without_majority = |time: &WithoutMajority| WithoutMajorityJson {
            span: self.span(time.span),
            down: self.names(&time.down),
            silent: self.names(&time.silent),
        };
        TimelineJson {
            cluster: timeline.cluster.map(|cluster| trace.cluster(cluster).to_string()),
            zone: self.zone.clone(),
            span: self.span(timeline.span),
            members: timeline.bars.iter().map(|bar| self.member(bar)).collect(),
            without_leader: timeline
                .without_leader
                .iter()
                .zip(outages.without_leader)
                .map(without_leader)
                .collect(),
            without_majority: timeline.without_majority.iter().map(without_majority).collect(),
        }
    }

    fn member(&self, bar: &Bar) -> MemberJson {
        MemberJson {
            name: self.analysis.trace.name(bar.node).to_owned(),
            has_log: bar.has_log,
            stretches: bar.stretches.iter().map(|stretch| self.stretch(stretch)).collect(),
            unanswered: bar.unanswered.iter().map(|time| self.unanswered(time)).collect(),
        }
    }

    fn unanswered(&self, time: &Unanswered) -> UnansweredJson {
        UnansweredJson {
            span: self.span(time.span),
            peers: self.names(&time.peers),
            evidence: self.analysis.evidence(time.event),
        }
    }

    fn names(&self, nodes: &[Node]) -> Vec<String> {
        nodes.iter().map(|node| self.analysis.trace.name(*node).to_owned()).collect()
    }

    fn stretch(&self, stretch: &Stretch) -> StretchJson {
        // Programs read these names, so they must not follow the words for people.
        let status = match stretch.status {
            Status::Leads => "leads",
            Status::Follows => "follows",
            Status::Down => "down",
            Status::Silent => "silent",
            Status::Unknown => "unknown",
        };
        let evidence = stretch.event.map(|event| self.analysis.evidence(event));
        StretchJson { status, span: self.span(stretch.span), evidence }
    }

    fn span(&self, span: Span) -> SpanJson {
        let moment = |time_us| MomentJson { date: self.clock.date(time_us), time: self.clock.time(time_us) };
        SpanJson {
            from: moment(span.from_us),
            until: moment(span.until_us),
            seconds: span.length_us() as f64 / 1e6,
        }
    }
}
