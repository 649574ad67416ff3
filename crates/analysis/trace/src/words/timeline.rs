//! A [timeline](crate::timeline) in words: for its picture, and as a text for a post-mortem.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Write as _;

use recraft_i18n::punctuation::{signs, with_brackets, with_colon, with_full_stop};
use recraft_i18n::{t, tn};

use crate::event::Node;
use crate::leadership::{Election, Gap, Length};
use crate::rules::Broken;
use crate::timeline::{Bar, Span, Status, Timeline, Unanswered, WithoutLeader, WithoutMajority};
use crate::trace::Trace;
use crate::wall_clock::WallClock;
use crate::words::history::innocent_explanations;
use crate::words::leaders::{Period, length, no_leader, no_progress, reason};
use crate::words::majority::timeline_of;
use crate::words::members::with_and;

/// How many times [`brief`] lists.
const BRIEF_MAX: usize = 12;

/// The sentences about the outages of a timeline, with their causes. Each list is in the order of the timeline's own list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outages {
    pub without_leader: Vec<String>,
    pub without_majority: Vec<String>,
}

/// Something that was true for some time.
#[derive(Clone, Copy, Debug)]
pub struct Note<'a> {
    pub span: Span,
    pub text: &'a str,
}

impl Outages {
    /// One for each of [`Trace::timelines`].
    #[must_use]
    pub fn of(trace: &Trace) -> Vec<Self> {
        let won_at: BTreeMap<usize, &Election> =
            trace.elections().iter().filter_map(|election| Some((election.leader?.1, election))).collect();
        let of = |timeline: &Timeline| Self {
            without_leader: timeline
                .without_leader
                .iter()
                .map(|time| without_leader(trace, time, &won_at))
                .collect(),
            without_majority: timeline
                .without_majority
                .iter()
                .map(|time| without_majority(trace, time))
                .collect(),
        };
        trace.timelines.iter().map(of).collect()
    }

    /// Both kinds together, in the order of time.
    #[must_use]
    pub fn notes(&self, trace: &Trace, timeline: &Timeline) -> Vec<Note<'_>> {
        let leaders = timeline.without_leader.iter().map(|time| time.shown(trace)).zip(&self.without_leader);
        let mut majorities =
            timeline.without_majority.iter().map(|time| time.span).zip(&self.without_majority).peekable();
        let mut notes = Vec::new();
        for (span, text) in leaders {
            while let Some((span, text)) = majorities.next_if(|(other, _)| other.from_us < span.from_us) {
                notes.push(Note { span, text });
            }
            notes.push(Note { span, text });
        }
        notes.extend(majorities.map(|(span, text)| Note { span, text }));
        notes
    }
}

/// `won_at` has the elections by the event that shows their winner.
fn without_leader(trace: &Trace, time: &WithoutLeader, won_at: &BTreeMap<usize, &Election>) -> String {
    let gap = &trace.gaps()[time.gap];
    let mut said = no_leader(trace, gap);
    if let Some((old, why)) = gap.until.and_then(|until| won_at.get(&until)?.replaced) {
        said = with_brackets(said, reason(trace.name(old), why));
    }
    said = with_full_stop(&said);
    if let Some(why) = no_progress(trace, gap) {
        said = [said, why].join(signs().space);
    }
    if time.possible.from_us < time.shown(trace).from_us {
        let earliest = WallClock::of(trace).time(time.possible.from_us);
        said = [said, t!("It may have begun as early as {earliest}.", earliest)].join(signs().space);
    }
    said
}

fn without_majority(trace: &Trace, time: &WithoutMajority) -> String {
    let mut missing = Vec::new();
    for (status, nodes) in [(Status::Down, &time.down), (Status::Silent, &time.silent)] {
        if !nodes.is_empty() {
            missing.push(with_colon(self::status(status), names(trace, nodes)));
        }
    }
    let said = match time_without_majority(time) {
        Some(time) => t!("no majority for {time}", time),
        None => t!("no majority").into(),
    };
    with_full_stop(&with_brackets(said, missing.join(signs().semicolon)))
}

/// A member can have been missing before the log shows it, so this is a lower bound.
#[must_use]
pub fn time_without_majority(time: &WithoutMajority) -> Option<String> {
    length(Length { min_us: time.span.length_us(), max_us: None })
}

/// The same length as in the list of leaders. It can be more exact than the picture, because it also uses the timers.
#[must_use]
pub fn time_without_leader(trace: &Trace, time: &WithoutLeader) -> Option<String> {
    length(trace.gaps()[time.gap].length?)
}

fn names(trace: &Trace, nodes: &[Node]) -> String {
    nodes.iter().map(|node| trace.name(*node)).collect::<Vec<_>>().join(signs().list)
}

/// The title of a timeline. It names the Raft group if the log has several.
#[must_use]
pub fn title(trace: &Trace, timeline: &Timeline) -> String {
    let title = t!("Who was down when");
    match timeline.cluster {
        Some(cluster) if trace.timelines.len() > 1 => with_colon(title, trace.cluster(cluster)),
        _ => title.into(),
    }
}

/// The longest outage, as the heading of a timeline. `None` if there was none, or if the end of the log is more urgent.
#[must_use]
pub fn heading(trace: &Trace) -> Option<String> {
    let [timeline] = &trace.timelines[..] else { return None };
    if trace.gaps().iter().any(|gap| gap.until.is_none()) {
        return None;
    }
    let first_leader = trace.leadership().first_leader();
    let outages = timeline.without_leader.iter().filter(|time| trace.gaps()[time.gap].until > first_leader);
    let certain_us = |time: &WithoutLeader| time.certain.map_or(0, Span::length_us);
    let longest = outages.clone().max_by_key(|time| certain_us(time))?;
    if certain_us(longest) == 0 {
        return None;
    }
    let others_us = outages.filter(|time| *time != longest).map(|time| time.possible.length_us()).max();
    let time = time_without_leader(trace, longest)?;
    let end = WallClock::of(trace).time(longest.possible.until_us);
    // With uncertain lengths, another outage can have been longer.
    if others_us.is_none_or(|us| us > certain_us(longest)) {
        Some(t!("The cluster had no leader for {time}, until {end}.", time, end))
    } else {
        Some(t!("The longest time without a leader lasted {time}, until {end}.", time, end))
    }
}

/// When a time without a leader begins on the timeline.
#[must_use]
pub fn beginning_us(trace: &Trace, gap: &Gap) -> Option<u64> {
    let times = &timeline_of(trace, gap)?.without_leader;
    let index = times.binary_search_by_key(&gap.from, |time| trace.gaps()[time.gap].from).ok()?;
    Some(times[index].shown(trace).from_us)
}

/// When a period begins on the timeline, if this is before its first line. A timeout shows a failure only afterwards.
#[must_use]
pub fn earlier_beginning(trace: &Trace, period: Period<'_>) -> Option<String> {
    let Period::NoLeader(gap) = period else { return None };
    let from_us = beginning_us(trace, gap)?;
    if from_us < trace.time_us(gap.from)? { Some(WallClock::of(trace).time(from_us)) } else { None }
}

/// The date and the times of a span, with the [zone](crate::wall_clock::zone_name).
#[must_use]
pub fn period(clock: WallClock, span: Span, zone: Option<&str>) -> String {
    with_brackets(clock.dated_span(span), zone.unwrap_or(t!("the log names no time zone")))
}

#[must_use]
pub fn status(status: Status) -> &'static str {
    match status {
        Status::Leads => t!(in "status": "leads"),
        Status::Follows => t!(in "status": "follows"),
        Status::Down => t!("down"),
        Status::Silent => t!(in "status": "silent"),
        Status::Unknown => t!("unknown"),
    }
}

/// A status for a legend. It has an explanation if its word alone can mislead.
#[must_use]
pub fn explained(status: Status) -> String {
    let word = self::status(status);
    match status {
        Status::Follows => with_brackets(word, t!("runs, and is not leader")),
        Status::Silent => with_brackets(word, t!("does not respond to others")),
        Status::Leads | Status::Down | Status::Unknown => word.into(),
    }
}

/// What stands beside the name of a member whose lines are not in the log.
#[must_use]
pub fn without_log() -> &'static str {
    t!("log is missing")
}

/// The status of the stretch with this place in a bar, and its length: `down (12.0 s)`
#[must_use]
pub fn status_and_length(bar: &Bar, place: usize) -> String {
    let stretch = &bar.stretches[place];
    let min_us = stretch.span.length_us();
    let is_exact = stretch.status == Status::Unknown || has_known_ends(bar, place);
    let max_us = if is_exact { Some(min_us) } else { None };
    match length(Length { min_us, max_us }) {
        Some(time) => with_brackets(status(stretch.status), time),
        None => status(stretch.status).into(),
    }
}

/// A status can go on outside of the log, and while the member is unknown or silent.
fn has_known_ends(bar: &Bar, place: usize) -> bool {
    if place == 0 || place + 1 == bar.stretches.len() {
        return false;
    }
    let is_known = |other: usize| !matches!(bar.stretches[other].status, Status::Unknown | Status::Silent);
    is_known(place - 1) && is_known(place + 1)
}

/// The stretch with this place in a bar, with its member and its times.
#[must_use]
pub fn stretch(trace: &Trace, clock: WallClock, bar: &Bar, place: usize) -> String {
    with_colon(clock.span(bar.stretches[place].span), of_member(trace, bar, place))
}

fn of_member(trace: &Trace, bar: &Bar, place: usize) -> String {
    format!("{} {}", trace.name(bar.node), status_and_length(bar, place))
}

/// A few words about a time in which a member got no response, for its bar.
#[must_use]
pub fn unanswered_label(trace: &Trace, time: &Unanswered) -> String {
    t!("no response from {nodes}", nodes = with_and(trace, &time.peers))
}

/// The same as a sentence, with its length.
#[must_use]
pub fn unanswered(trace: &Trace, bar: &Bar, time: &Unanswered) -> String {
    let node = trace.name(bar.node);
    let nodes = with_and(trace, &time.peers);
    let said = if time.asks_for_votes {
        t!("{node} had no leader, and got no response from {nodes}", node, nodes)
    } else {
        t!("{node} got no response from {nodes}", node, nodes)
    };
    match length(Length { min_us: time.span.length_us(), max_us: None }) {
        Some(length) => with_brackets(said, length),
        None => said,
    }
}

/// The sentences that go with a text or a picture. A broken rule is more important than the answer.
#[must_use]
pub fn story(trace: &Trace, broken: Option<&Broken>, answer: &[String]) -> Vec<String> {
    let mut story = Vec::new();
    if let Some(broken) = broken {
        story.push(broken.what.clone());
        story.extend(innocent_explanations(trace).map(ToOwned::to_owned));
    } else {
        story.extend(heading(trace));
    }
    story.extend_from_slice(answer);
    story
}

/// What [`text`] needs besides the trace.
pub struct Sources<'a> {
    /// See [`story`].
    pub story: &'a [String],
    /// One for each timeline.
    pub outages: &'a [Outages],
    pub zone: Option<&'a str>,
    /// Names the line of an event.
    pub place: &'a dyn Fn(usize) -> String,
}

/// The story and all timelines of a log, with nothing left out.
#[must_use]
pub fn text(trace: &Trace, sources: &Sources<'_>) -> String {
    let clock = WallClock::of(trace);
    let mut out = sources.story.join("\n") + "\n";
    for notice in super::notices(trace) {
        let _ = writeln!(out, "{notice}");
    }
    for (timeline, outages) in trace.timelines.iter().zip(sources.outages) {
        let _ = writeln!(out, "\n{}\n{}", title(trace, timeline), period(clock, timeline.span, sources.zone));
        let notes = outages.notes(trace, timeline);
        if !notes.is_empty() {
            let _ = writeln!(out, "\n{}", t!("Times without a leader or a majority"));
        }
        for note in notes {
            let _ = writeln!(out, "- {}", with_colon(clock.span(note.span), note.text));
        }
        for bar in &timeline.bars {
            write_bar(&mut out, trace, clock, bar, sources.place);
        }
    }
    let _ = writeln!(out, "\n{}", [Status::Follows, Status::Silent].map(explained).join(signs().semicolon));
    out
}

fn write_bar(out: &mut String, trace: &Trace, clock: WallClock, bar: &Bar, place: &dyn Fn(usize) -> String) {
    let name = trace.full_name(bar.node);
    let _ = writeln!(out, "\n{}", if bar.has_log { name.into() } else { with_colon(name, without_log()) });
    for (number, stretch) in bar.stretches.iter().enumerate() {
        let _ = write!(out, "- {}", with_colon(clock.span(stretch.span), status_and_length(bar, number)));
        if let Some(event) = stretch.event {
            let _ = write!(out, "{}{}", signs().semicolon, place(event));
        }
        out.push('\n');
    }
    for time in &bar.unanswered {
        let said = with_colon(clock.span(time.span), unanswered(trace, bar, time));
        let _ = writeln!(out, "- {said}{}{}", signs().semicolon, place(time.event));
    }
}

/// A few lines, however long the log is: the longest times in which members were missing, in the order of time.
#[must_use]
pub fn brief(trace: &Trace) -> Vec<String> {
    let clock = WallClock::of(trace);
    let mut times: Vec<(Span, String)> = Vec::new();
    for timeline in &trace.timelines {
        let in_group = |text: String| match timeline.cluster.map(|cluster| trace.cluster(cluster)) {
            // The name of a node can contain its group.
            Some(group) if trace.timelines.len() > 1 && !text.contains(&**group) => with_colon(group, text),
            _ => text,
        };
        for bar in &timeline.bars {
            for (place, stretch) in bar.stretches.iter().enumerate() {
                if stretch.status.is_missing() {
                    times.push((stretch.span, in_group(of_member(trace, bar, place))));
                }
            }
            times.extend(
                bar.unanswered.iter().map(|time| (time.span, in_group(unanswered(trace, bar, time)))),
            );
        }
        let majorities = timeline.without_majority.iter();
        times.extend(majorities.map(|time| (time.span, in_group(without_majority(trace, time)))));
    }
    if times.is_empty() {
        return vec![t!("The log does not show that a member was down or silent.").into()];
    }
    times.sort_by_key(|(span, _)| Reverse(span.length_us()));
    let left_out = times.len().saturating_sub(BRIEF_MAX);
    times.truncate(BRIEF_MAX);
    times.sort_by_key(|(span, _)| span.from_us);
    let mut lines: Vec<String> =
        times.iter().map(|(span, text)| with_colon(clock.span(*span), text)).collect();
    if left_out > 0 {
        lines.push(shorter_left_out(left_out));
    }
    lines
}

#[must_use]
pub fn shorter_left_out(count: usize) -> String {
    tn!(count, "{count} shorter time is not listed.", "{count} shorter times are not listed.")
}
