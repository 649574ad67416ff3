use recraft_scene::palette::Theme;
use recraft_trace::event::Node;
use recraft_trace::timeline::{Stretch, WithoutLeader, WithoutMajority};
use recraft_trace::{Source, open};

use super::*;

const SECOND_US: u64 = 1_000_000;
const DAY_S: u64 = 86_400;

/// Three days, with one second without a leader.
const LOG: &str = "\
2026-01-01T10:00:00.0+02:00 a1 became leader at term 2
2026-01-02T10:00:00.0+02:00 a1 became follower at term 3
2026-01-02T10:00:01.0+02:00 b2 became leader at term 4
2026-01-04T10:00:00.0+02:00 a1 became follower at term 4
";

/// The span between two seconds of the log.
fn span(trace: &Trace, from_s: u64, until_s: u64) -> Span {
    let start_us = trace.events()[0].time_us.unwrap();
    Span { from_us: start_us + from_s * SECOND_US, until_us: start_us + until_s * SECOND_US }
}

/// The log, with a timeline in which the first member changes its status at these seconds.
fn trace_with(changes: &[(u64, Status)]) -> Trace {
    let mut trace = open(&[Source { name: "log", text: LOG }]).unwrap();
    let ends = changes.iter().skip(1).map(|(second, _)| *second).chain([3 * DAY_S]);
    let stretch = |(&(from_s, status), until_s)| Stretch {
        span: span(&trace, from_s, until_s),
        status,
        event: Some(1),
    };
    let outage = span(&trace, DAY_S, DAY_S + 1);
    let possible = span(&trace, DAY_S - 1, DAY_S + 1);
    trace.timelines = vec![Timeline {
        cluster: None,
        span: span(&trace, 0, 3 * DAY_S),
        bars: vec![Bar {
            unanswered: Vec::new(),
            node: Node(0),
            has_log: true,
            stretches: changes.iter().zip(ends).map(stretch).collect(),
        }],
        without_leader: vec![WithoutLeader { gap: 0, certain: Some(outage), possible }],
        without_majority: vec![WithoutMajority {
            span: outage,
            down: vec![Node(0)],
            silent: vec![Node(1)],
            voters: 3,
        }],
    }];
    trace
}

fn short_outage() -> Trace {
    trace_with(&[(0, Status::Leads), (DAY_S, Status::Down), (DAY_S + 1, Status::Follows)])
}

fn chart(trace: &Trace, view: Span) -> Chart {
    Chart::of(trace, &trace.timelines[0], &Outages::of(trace)[0], view)
}

fn labels(chart: &Chart) -> Vec<&str> {
    chart.ticks.iter().map(|tick| tick.label.as_str()).collect()
}

#[test]
fn one_second_of_three_days_stays_in_the_picture() {
    let trace = short_outage();
    let chart = chart(&trace, trace.timelines[0].span);
    let down = &chart.rows[0].pieces[1];
    assert_eq!(down.text, "2026-01-02 10:00:00.000 to 10:00:01.000: a1 down (1.0 s)");
    assert!(down.is_short() && (down.from - 1.0 / 3.0).abs() < 1e-4);
    let looks: Vec<PieceKind> = chart.pieces().skip(3).map(|piece| piece.look).collect();
    assert_eq!(looks, [PieceKind::PerhapsNoLeader, PieceKind::NoLeader, PieceKind::NoMajority]);
    assert_eq!(labels(&chart), ["12:00", "2026-01-02", "12:00", "2026-01-03", "12:00", "2026-01-04"]);
}

#[test]
fn a_close_view_cuts_the_pieces_and_keeps_their_times() {
    let trace = short_outage();
    let timeline = &trace.timelines[0];
    let chart = chart(&trace, view_of_outage(timeline, timeline.without_leader[0].possible));
    let places: Vec<_> = chart.rows[0].pieces.iter().map(|piece| (piece.from, piece.until)).collect();
    assert_eq!(places, [(0.0, 0.5), (0.5, 0.75), (0.75, 1.0)]);
    assert!(chart.rows[0].pieces[0].text.starts_with("2026-01-01 10:00:00.000 to 2026-01-02 10:00:00.000"));
    assert_eq!(labels(&chart), ["09:59:58", "09:59:59", "10:00:00", "10:00:01", "10:00:02"]);
}

#[test]
fn labels_name_the_lengths_and_the_legend_only_what_the_log_has() {
    let trace = short_outage();
    let chart = chart(&trace, span(&trace, DAY_S - 5, DAY_S + 5));
    let labels: Vec<_> = chart.pieces().filter_map(|piece| piece.label.as_deref()).collect();
    assert_eq!(labels, ["leads", "down (1.0 s)", "1.0 s", "at least 1.0 s"]);
    let members = [Status::Leads, Status::Follows, Status::Down].map(PieceKind::Member);
    assert_eq!(chart.legend, [&members[..], &[PieceKind::NoLeader, PieceKind::PerhapsNoLeader]].concat());
}

#[test]
fn a_length_is_exact_only_between_two_known_stretches() {
    use Status::{Down, Follows, Silent, Unknown};
    let statuses = [Follows, Down, Follows, Silent, Unknown, Follows, Silent, Down, Follows, Down];
    let trace = trace_with(&Vec::from_iter((0..).zip(statuses)));
    let chart = chart(&trace, span(&trace, 0, 20));
    let labels: Vec<_> = chart.rows[0].pieces.iter().filter_map(|piece| piece.label.as_deref()).collect();
    assert_eq!(
        labels,
        [
            "down (1.0 s)",
            "silent (at least 1.0 s)",
            "silent (1.0 s)",
            "down (at least 1.0 s)",
            "down (at least 2 d 23 h)"
        ]
    );
}

#[test]
fn many_short_outages_have_no_shades() {
    let mut trace = short_outage();
    let whole = trace.timelines[0].span;
    assert_eq!(chart(&trace, whole).shaded().count(), 1);
    let outage = |possible| WithoutLeader { gap: 0, certain: Some(possible), possible };
    let mut outages: Vec<_> =
        (0..30).map(|hour| outage(span(&trace, 3_600 * hour, 3_600 * hour + 1))).collect();
    outages.push(outage(span(&trace, 2 * DAY_S, 3 * DAY_S)));
    trace.timelines[0].without_leader = outages;
    let chart = chart(&trace, whole);
    assert_eq!((chart.rows[1].pieces.len(), chart.shaded().count()), (31, 1));
}

#[test]
fn thousands_of_changes_hide_no_rare_status() {
    let usual = [Status::Leads, Status::Follows];
    let mut changes: Vec<_> = (0..25_000).map(|number| (10 * number, usual[number as usize % 2])).collect();
    changes[12_345].1 = Status::Down;
    let trace = trace_with(&changes);
    let pieces = &chart(&trace, trace.timelines[0].span).rows[0].pieces;
    assert!(pieces.len() < 3 * COLUMNS as usize, "{}", pieces.len());
    assert!(pieces.iter().any(|piece| piece.look == PieceKind::Member(Status::Down)));
}

#[test]
fn the_saved_picture_explains_itself_and_keeps_text_as_text() {
    let trace = short_outage();
    let timeline = &trace.timelines[0];
    let groups = [Group { timeline, outages: &Outages::of(&trace)[0], view: timeline.span }];
    let story = ["The leader is <b>&co.".to_owned()];
    let picture = svg(&Document {
        trace: &trace,
        story: &story,
        zone: Some("UTC+02:00"),
        groups: &groups,
        theme: Theme::Light,
    });
    for words in [
        ">Who was down when<",
        ">2026-01-01 10:00:00.000 to 2026-01-04 10:00:00.000 (UTC+02:00)<",
        ">2026-01-02 09:59:58.000 to 10:00:02.000 (UTC+02:00)<",
        ">follows (runs, and is not leader)<",
        ">down (1.0 s)<",
        ">perhaps no leader<",
        "no leader for 1.0 s",
        "no majority for at least 1.0 s (down: a1; silent: b2).",
        ">The leader is &lt;b&gt;&amp;co.<",
    ] {
        assert!(picture.contains(words), "{words}: {picture}");
    }
    assert!(!picture.contains("<b>"));
}
