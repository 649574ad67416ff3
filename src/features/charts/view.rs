//! The charts of the run: throughput, latency and availability. Marks show what explains their curves.
//! Pressing a chart goes to that time.

use std::rc::Rc;

use recraft_explain::words::lists::duration;
use recraft_history::measure::Column;
use recraft_i18n::punctuation::{signs, with_colon};
use recraft_i18n::t;
use recraft_scene::palette::{Theme, Tone};
use recraft_session::Action;
use recraft_sim::command::Command;
use yew::prelude::*;

use super::model::{Charts, Served, Service};
use super::table;
use crate::browser::{capture, part_of_width};
use crate::features::timeline::model::Timeline;
use crate::msg::{LanesMsg, Msg};
use crate::ui::colour::css;
use crate::ui::draw::{Block, HIGH, area, edge, parts, percent, round_up, tick};
use crate::ui::element::{button, div, el, fragment, p, span};
use crate::ui::figures;
use crate::ui::press::{act, cluster_link};

/// The load that the page offers if there have been no requests yet.
const LOAD: Command = Command::Load { clients: 8, pause_us: 20_000 };
/// The words about a cluster name this many interruptions, the last ones.
const WAITS_MAX: usize = 8;

/// The charts of the current run.
pub fn charts(charts: &Charts, line: &Rc<Timeline>, now_us: u64, theme: Theme, on: &Callback<Msg>) -> Html {
    if charts.answered == 0 && charts.clusters.is_empty() {
        return empty(charts, on);
    }
    let parts = parts(charts.span_us);
    fragment()
        .child(
            div("plots")
                .id("charts")
                .style(format!("--at:{}", percent(now_us, charts.span_us)))
                .child(over_time(charts, line, on))
                .child(marks(charts.marks.iter().copied(), line.span_us))
                .child(rates(charts, theme))
                .child(latencies(charts))
                .child(service(charts, theme, on))
                .child(time_axis((0..=parts).map(|nth| tick(charts.span_us * nth / parts)).collect())),
        )
        .child(
            div("chart-facts")
                .child(table::figures(charts, on))
                .child(words(charts, on))
                .child(table::more(on)),
        )
        .into()
}

fn empty(charts: &Charts, on: &Callback<Msg>) -> Html {
    let says = if charts.read < 100 {
        t!("Measuring the run…")
    } else {
        t!("No client has sent a request yet, so there is nothing to measure.")
    };
    div("empty")
        .child(el("p").child(says))
        .child(
            button("button")
                .id("chart-load")
                .on_click(act(on, Action::Do(LOAD)))
                .child(t!("Start eight clients that read and write")),
        )
        .child(table::more(on))
        .into()
}

/// The layer on top of the charts: lines for events, the cursor, and the area that reacts to the pointer.
fn over_time(charts: &Charts, line: &Rc<Timeline>, on: &Callback<Msg>) -> Html {
    let go = |always: bool| {
        let on = on.clone();
        let line = line.clone();
        move |event: PointerEvent| {
            if always {
                capture(&event);
            }
            if always || event.buttons() & 1 == 1 {
                on.emit(Msg::Lanes(LanesMsg::Scrub(line.time_at(part_of_width(&event)))));
            }
        }
    };
    div("over")
        .title(t!("Go to this time"))
        .on_pointer_down(go(true))
        .on_pointer_move(go(false))
        .children(
            charts
                .marks
                .iter()
                .copied()
                .map(|(at_us, _)| el("i").style(format!("left:{}", percent(at_us, line.span_us)))),
        )
        .child(
            (charts.read < 100)
                .then(|| span("reading").child(t!("{percent} % measured", percent = charts.read))),
        )
        .child(span("cursor"))
        .into()
}

/// A row of marks. Their times are in microseconds, like the length of the time axis.
fn marks(marks: impl Iterator<Item = (u64, &'static str)>, span_us: u64) -> Html {
    div("marks")
        .attr("aria-hidden", "true")
        .children(
            marks.map(|(at_us, class)| {
                el("i").class(class).style(format!("left:{}", percent(at_us, span_us)))
            }),
        )
        .into()
}

/// A chart: its name, the value at the cursor, the two ends of its axis, and the picture.
fn chart(name: &str, reading: Html, label: String, ends: &[String; 2], span_ms: u64, picture: Html) -> Html {
    el("figure")
        .child(el("figcaption").child(name.to_owned()).child(reading))
        .child(
            div("plot-of").child(span("end").child(&ends[1])).child(span("end low").child(&ends[0])).child(
                el("svg")
                    .attr("viewBox", format!("0 0 {span_ms} {HIGH}"))
                    .attr("preserveAspectRatio", "none")
                    .role("img")
                    .label(label)
                    .child(picture),
            ),
        )
        .into()
}

/// Draws columns as a path. `edges` gives the lower and the upper edge of each column. A column without edges
/// leaves a gap. `draw` is [`area`] or [`edge`].
fn path(
    columns: &[Column],
    column_us: u64,
    draw: fn(&[Block]) -> String,
    edges: impl Fn(&Column) -> Option<(u64, u64)>,
) -> String {
    let mut runs: Vec<Vec<Block>> = vec![Vec::new()];
    for (column, place) in columns.iter().zip(0..) {
        let (from, to) = (place * column_us / 1_000, (place + 1) * column_us / 1_000);
        match (edges(column), runs.last_mut()) {
            (Some((base, top)), Some(run)) => run.push((from, to, base, top)),
            (None, Some(run)) if !run.is_empty() => runs.push(Vec::new()),
            _ => {}
        }
    }
    runs.iter().map(|run| draw(run)).collect()
}

/// The responses per second, each cluster on top of the ones before it. `top` is the upper end of the axis.
fn rate_layers(
    columns: &[Column],
    column_us: u64,
    top: u64,
    colours: impl IntoIterator<Item = String>,
) -> Html {
    let layer = |(nth, colour): (usize, String)| {
        let edges = |column: &Column| {
            let (below, own): (u64, u64) = (column.rates[..nth].iter().sum(), column.rates[nth]);
            (own > 0).then(|| (below * HIGH / top, (below + own) * HIGH / top))
        };
        el("path").attr("d", path(columns, column_us, area, edges)).attr("fill", colour)
    };
    fragment().children(colours.into_iter().enumerate().map(layer)).into()
}

fn rates(charts: &Charts, theme: Theme) -> Html {
    let top = round_up(charts.columns.iter().map(Column::rate).max().unwrap_or(0));
    let now = charts.now.and_then(|place| charts.columns.get(place));
    let reading = now.map_or_else(Html::default, |now| {
        fragment().child(el("b").child(now.rate())).child(span("dim").child(t!("at the cursor"))).into()
    });
    let label = t!("Responses per second, from 0 to {top}", top);
    let colours = charts.clusters.iter().map(|served| css(served.hue, 2, Tone::Solid, theme));
    let picture = rate_layers(&charts.columns, charts.column_us, top, colours);
    chart(
        t!("Responses per second"),
        reading,
        label,
        &["0".into(), top.to_string()],
        charts.span_us / 1_000,
        picture,
    )
}

/// A logarithmic axis for latencies. It starts and ends at a power of ten, in microseconds.
#[derive(Clone, Copy)]
struct Decades(u64, u64);

impl Decades {
    /// The axis that fits the latencies of these columns.
    fn of<'a>(columns: impl IntoIterator<Item = &'a Column>) -> Self {
        let latencies = columns.into_iter().filter_map(|column| column.latency_us);
        let (least, most) =
            latencies.fold((u64::MAX, 0), |(least, most), (a, b)| (least.min(a), most.max(b)));
        let (mut low, mut high) = (1_000, 10_000);
        while low * 10 <= least.min(1_000_000_000) {
            low *= 10;
        }
        while high < most || high <= low {
            high *= 10;
        }
        Self(low, high)
    }

    /// The height of a latency on the axis.
    fn high(self, us: u64) -> u64 {
        let log = |us: u64| (us.max(1) as f64).log2();
        let share = (log(us) - log(self.0)) / (log(self.1) - log(self.0));
        (share.clamp(0.0, 1.0) * HIGH as f64) as u64
    }

    /// The labels at its two ends.
    fn ends(self) -> [String; 2] {
        [tick(self.0), tick(self.1)]
    }
}

/// The latency curves: a line for the median, and an area up to the 99th percentile.
fn latency_curves(columns: &[Column], column_us: u64, axis: Decades) -> Html {
    let spread =
        |column: &Column| column.latency_us.map(|(median, most)| (axis.high(median), axis.high(most)));
    let median = |column: &Column| column.latency_us.map(|(median, _)| (0, axis.high(median)));
    fragment()
        .child(el("path").class("spread").attr("d", path(columns, column_us, area, spread)))
        .child(el("path").class("median").attr("d", path(columns, column_us, edge, median)))
        .into()
}

fn latencies(charts: &Charts) -> Html {
    let axis = Decades::of(&charts.columns);
    let reading = match charts.now.map(|place| charts.columns[place].latency_us) {
        None => Html::default(),
        Some(None) => span("dim").child(t!("no response at the cursor")).into(),
        Some(Some((median, most))) => fragment()
            .child(el("b").child(duration(median)))
            .child(span("dim").child(t!("median")))
            .child(el("b").child(duration(most)))
            .child(span("dim").child(t!("p99, at the cursor")))
            .into(),
    };
    let [low, high] = axis.ends();
    let label = t!(
        "Latency, from {low} to {high} on a logarithmic scale: the median and the 99th percentile",
        low,
        high
    );
    let picture = latency_curves(&charts.columns, charts.column_us, axis);
    chart(t!("Latency"), reading, label, &[low, high], charts.span_us / 1_000, picture)
}

/// A strip for each cluster. It is filled while the cluster responds, and hollow while clients wait without a
/// response. While there are no requests, it is a thin line.
fn service(charts: &Charts, theme: Theme, on: &Callback<Msg>) -> Html {
    el("figure")
        .class("service")
        .child(
            el("figcaption")
                .child(t!("Availability"))
                .child(el("b").child(figures::time(charts.whole.longest_gap)))
                .child(span("dim").child(t!("longest gap"))),
        )
        .children(charts.clusters.iter().map(|served| {
            div("plot-of strip-of")
                .style(format!("--hue:{}", css(served.hue, 2, Tone::Solid, theme)))
                .child(span("end").child(cluster_link(on, served.cluster)))
                .child(strip(charts.span_us, &served.stretches, with_colon(served.cluster, told(served))))
        }))
        .into()
}

/// The availability of a cluster, as a strip.
fn strip(span_us: u64, stretches: &[(u64, u64, Service)], label: String) -> Html {
    let path = |of: Service, top: u64, bottom: u64| {
        let those = stretches.iter().filter(|(_, _, service)| *service == of);
        let each = those.map(|&(from, to, _)| {
            format!("M{} {top}H{}V{bottom}H{}z", from / 1_000, to / 1_000, from / 1_000)
        });
        each.collect::<String>()
    };
    el("svg")
        .attr("viewBox", format!("0 0 {} 10", span_us / 1_000))
        .attr("preserveAspectRatio", "none")
        .role("img")
        .label(label)
        .child(el("path").class("served").attr("d", path(Service::Answers, 0, 10)))
        .child(el("path").class("starved").attr("d", path(Service::Starves, 0, 10)))
        .child(el("path").class("served").attr("d", path(Service::Idle, 4, 6)))
        .into()
}

/// The availability of a cluster in words.
fn told(served: &Served) -> String {
    let waits = served.stretches.iter().filter(|(.., service)| *service == Service::Starves);
    let waits: Vec<String> =
        waits.map(|(from, until, _)| format!("{}–{}", from / 1_000, until / 1_000)).collect();
    match &waits[waits.len().saturating_sub(WAITS_MAX)..] {
        [] => t!("no client had to wait long").to_owned(),
        last => t!("clients waited without a response at about {times} ms", times = last.join(signs().list)),
    }
}

/// The time axis below the charts, with labels at equal distances.
fn time_axis(labels: Vec<String>) -> Html {
    let parts = labels.len() as u64 - 1;
    div("time-axis")
        .attr("aria-hidden", "true")
        .children(
            labels
                .into_iter()
                .zip(0..)
                .map(|(label, nth)| el("span").style(format!("left:{}", percent(nth, parts))).child(label)),
        )
        .into()
}

fn words(charts: &Charts, on: &Callback<Msg>) -> Html {
    let now = charts.now.and_then(|place| Some((place as u64, charts.columns.get(place)?)));
    el("details")
    .class("in-words")
    .child(el("summary").child(t!("As text")))
    .child(div("told-words")
        .child(el("p")
            .child(t!("{answered} requests got a response.", answered = charts.answered))
            .child(" ")
            .children(now.map(|(place, column)| at_cursor(place, column, charts.column_us))))
        .child(el("ul")
            .children(charts.clusters.iter().map(|served| el("li")
                .child(cluster_link(on, served.cluster))
                .child(signs().colon)
                .child(told(served)))))
        .child(p("dim small")
            .child(t!("Each column covers {duration}. Latency is measured from the first attempt of a request, on a logarithmic scale. Each cluster has its own colour. Availability: filled while the cluster responds; hollow while clients are waiting and none of them gets a response; a thin line while there are no requests.", duration = tick(charts.column_us))))).into()
}

fn at_cursor(place: u64, column: &Column, column_us: u64) -> String {
    let (from, until) = (place * column_us / 1_000, (place + 1) * column_us / 1_000);
    let rate = column.rate();
    match column.latency_us {
        None => t!("From {from} to {until} ms: no responses.", from, until),
        Some((median, most)) => t!(
            "From {from} to {until} ms: {rate} responses per second, median latency {median}, 99th percentile {most}.",
            from,
            until,
            rate,
            median = duration(median),
            most = duration(most)
        ),
    }
}
