//! The chart of an experiment: a row of dots for each case, with its figures. A row is a slider through its runs.

use std::rc::Rc;

use recraft_experiment::drawing::{ChartMark, Frame, Position, RealStrip, Strip};
use recraft_experiment::{Chart, Real, Row, Value};
use recraft_i18n::{t, tn};
use yew::prelude::*;

use crate::browser::part_of_width;
use crate::msg::{Msg, RunOfCase, WhatIfMsg};
use crate::ui::element::{Element, button, div, el, span};
use crate::ui::press::{press, send};

use super::message;
use super::model::{beside, nearest, place_in};

/// The size of a row's picture in its own units. The height is also that in pixels.
const WIDE: f32 = 1_000.0;
const HIGH: f32 = 52.0;
const FRAME: Frame =
    Frame { left: 0.0, right: WIDE, bottom: HIGH - 3.0, top: 3.0, steps: 110, crosses_max: 50 };

pub struct Props {
    pub chart: Rc<Chart>,
    /// The titles of what varies.
    pub varied: String,
    pub selected: Option<RunOfCase>,
    pub on: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.chart, &other.chart) && self.selected == other.selected
    }
}

pub fn strip_id(case: usize) -> String {
    format!("dots-{case}")
}

fn at(share: f32) -> String {
    format!("left:{:.2}%", 100.0 * share)
}

/// A value for a narrow column. In "not within 30 s", the line must not break before the unit.
fn in_column(chart: &Chart, value: Value) -> String {
    let limit = chart.limit();
    chart.number(value).replace(&limit, &limit.replace(' ', "\u{a0}"))
}

pub fn chart(props: &Props) -> Html {
    let chart = &*props.chart;
    let ticks = chart.axis.ticks.iter().map(|&tick| Value::Is(tick));
    let last = chart.axis.ticks.last().map(|&tick| Value::Is(tick));
    let is_long = chart.rows.len() > 6;
    let tick = |tick: Value| {
        let words = if Some(tick) == last { chart.words(tick) } else { chart.number(tick) };
        el("span").style(at(chart.axis.share(tick))).child(words)
    };
    div("dots")
        .id("dots")
        .class_if("with-never", chart.has_never())
        .class_if("many", is_long)
        .style(format!("--parts:{};--rows:{}", chart.axis.ticks.len() - 1, chart.rows.len()))
        .child(
            div("dots-row head")
                .attr("aria-hidden", "true")
                .child(span("case").child(&props.varied))
                // The end of a long chart is out of sight.
                .child(is_long.then(|| div("axis").children(ticks.clone().map(tick))))
                .child(span("never").child(in_column(chart, Value::Never)))
                .child(
                    div("figures")
                        .children([t!("median"), t!("95 %"), t!("worst")].map(|name| el("span").child(name))),
                ),
        )
        .child(chart.real_row().map(|real| real_row(chart, real)))
        .children(chart.rows.iter().enumerate().map(|(case, own)| row(props, case, own)))
        .child(div("dots-row foot").attr("aria-hidden", "true").child(div("axis").children(ticks.map(tick))))
        .into()
}

fn picture() -> Element {
    el("svg").attr("viewBox", format!("0 0 {WIDE} {HIGH}")).attr("preserveAspectRatio", "none")
}

/// The real outages. They are no runs, so none of them can be opened.
fn real_row(chart: &Chart, real: &Real) -> Element {
    let strip = RealStrip::of(chart, real, FRAME);
    let picture = picture()
        .child(el("path").attr("d", strip.dots))
        .child(el("path").class("bars").attr("d", strip.bars));
    let figure = |(name, value): (&'static str, Value)| {
        el("span").child(span("name").child(name).child(" ")).child(chart.number(value)).child(el("small"))
    };
    let figures = [t!("median"), t!("95 %"), t!("worst")].into_iter().zip(real.figures()).map(figure);
    div("dots-row real")
        .id("real-outages")
        .role("group")
        .label(real.label())
        .child(div("case").child(el("span").child(real.label())))
        .child(div("strip-of-dots").attr("aria-hidden", "true").child(picture))
        .child(div("never"))
        .child(div("figures").children(figures))
}

/// A browser would break the flags of a program after any hyphen. Each of them stays whole if it fits in a line.
fn label(text: &str) -> Element {
    if !text.starts_with("--") {
        return el("span").child(text.to_owned());
    }
    el("span").children(text.split_inclusive(' ').map(|flag| span("whole-flag").child(flag.to_owned())))
}

fn row(props: &Props, case: usize, row: &Row) -> Element {
    let chart = &*props.chart;
    let watch = |class: &'static str, nth: Option<u32>, words: String| {
        nth.map(|nth| {
            button(class)
                .on_click(press(&props.on, message(WhatIfMsg::Watch(RunOfCase { case, nth }))))
                .child(words)
        })
    };
    let violations = tn!(row.violated.len(), "{count} violation", "{count} violations");
    let first_never = row.dots.get(row.dots.len() - row.never).map(|dot| dot.nth);
    let never = watch("link", first_never, tn!(row.never, "{count} run", "{count} runs"));
    let figure = |name: &'static str, value: Option<Value>| {
        el("span").class_if("bad", value == Some(Value::Never)).child(span("name").child(name).child(" "))
    };
    let number = |value: Option<Value>| in_column(chart, value.unwrap_or(Value::Missing));
    let [median, p95, worst] =
        row.figures.map_or([None; 3], |figures| [Some(figures.median), figures.p95, Some(figures.worst)]);
    let open_worst = watch("link", worst.and(row.dots.last()).map(|dot| dot.nth), number(worst));
    div("dots-row")
        .role("group")
        .label(row.label.clone())
        .child(
            div("case")
                .child(label(&row.label))
                .child(el("small").child(row.published_words(chart.quantity)))
                .child(row.observed_words().map(|words| el("small").class("real").child(words)))
                .child(row.without_leader_words().map(|words| el("small").child(format!("△ {words}"))))
                .child(watch(
                    "link small",
                    row.unapplied.first().copied(),
                    row.unapplied_words().unwrap_or_default(),
                ))
                .child(watch("link small bad", row.violated.first().copied(), violations)),
        )
        .child(strip(props, case, row))
        .child(
            div("never")
                .style(format!("--share:{}%", 100 * row.never / row.dots.len().max(1)))
                .child(never.map(|never| never.title(t!("Open a run that does not recover in time")))),
        )
        .child(
            div("figures")
                .child(
                    figure(t!("median"), median)
                        .child(el("b").child(number(median)))
                        .child(el("small").child(chart.interval_words(row))),
                )
                .child(figure(t!("95 %"), p95).child(number(p95)))
                .child(figure(t!("worst"), worst).child(
                    open_worst.map(|open| open.title(t!("Open the worst run")).attr("data-worst", case)),
                )),
        )
}

fn strip(props: &Props, case: usize, row: &Row) -> Element {
    let chart = &props.chart;
    let selected = props.selected;
    let strip = Strip::of(chart, row, FRAME);
    let place = place_in(chart, case, selected);
    let ring = place.and_then(|place| strip.dot(place)).map(|(x, y)| {
        el("i").class("ring").style(format!("{};--above:{:.3}", at(x / WIDE), (HIGH - y) / HIGH))
    });
    let shown = place.unwrap_or(row.dots.len().saturating_sub(1) / 2);
    let picture = picture().child(el("path").attr("d", strip.dots_path()));
    listening(div("strip-of-dots"), props, case)
        .id(strip_id(case))
        .role("slider")
        .attr("tabindex", "0")
        .label(t!("The runs of “{case}”, from the best to the worst. Enter opens one.", case = row.label))
        .attr("aria-valuemin", "0")
        .attr("aria-valuemax", row.dots.len().saturating_sub(1))
        .attr("aria-valuenow", shown)
        .attr("aria-valuetext", chart.words(row.dots.get(shown).map_or(Value::Missing, |dot| dot.value)))
        .child(picture)
        .children(strip.marks.into_iter().map(mark))
        .child(ring)
}

/// The picture of the dots is stretched to the width of the page. A mark is an element of its own, and so keeps its shape.
fn mark(mark: ChartMark) -> Option<Element> {
    let (class, position) = match mark {
        ChartMark::Cross(position) => ("cross", position),
        ChartMark::Published(position) => ("published", position),
        ChartMark::WithoutLeader(position) => ("leaderless", position),
        ChartMark::Median(position) => ("median", position),
        ChartMark::P95(position) => ("p95", position),
        ChartMark::Observed { low, high } => {
            return Some(el("i").class("observed").style(format!(
                "{};--wide:{:.2}%",
                at(low),
                100.0 * (high - low)
            )));
        }
        ChartMark::Interval { low, high } => {
            let [low, high] = [low, high].map(|end| match end {
                Position::OnAxis(share) => share,
                Position::Never => 1.0,
            });
            return Some(el("i").class("interval").style(format!(
                "{};width:{:.2}%",
                at(low),
                100.0 * (high - low)
            )));
        }
    };
    match position {
        Position::OnAxis(share) => Some(el("i").class(class).style(at(share))),
        // The red column beside the strip shows these runs.
        Position::Never => None,
    }
}

/// A mouse selects the dot that it points at, and a click opens it. A finger only selects, because it covers many dots.
fn listening(strip: Element, props: &Props, case: usize) -> Element {
    let chart = props.chart.clone();
    let selected = props.selected;
    let pointing = |is_pressed: bool| {
        let chart = chart.clone();
        send(&props.on, move |event: PointerEvent| {
            let run = nearest(&chart, case, part_of_width(&event) as f32)?;
            if is_pressed && event.pointer_type() == "mouse" && event.button() == 0 {
                return Some(message(WhatIfMsg::Watch(run)));
            }
            (Some(run) != selected).then(|| message(WhatIfMsg::Select(run)))
        })
    };
    let strip = strip.on_pointer_move(pointing(false)).on_pointer_up(pointing(true));
    strip.on_key_down(send(&props.on, move |event: KeyboardEvent| {
        let steps = match event.key().as_str() {
            "Enter" => 0,
            "ArrowLeft" | "ArrowDown" => -1,
            "ArrowRight" | "ArrowUp" => 1,
            "PageDown" => -10,
            "PageUp" => 10,
            "Home" => -isize::MAX,
            "End" => isize::MAX,
            _ => return None,
        };
        event.prevent_default();
        let run = beside(&chart, case, selected, steps)?;
        Some(message(if steps == 0 { WhatIfMsg::Watch(run) } else { WhatIfMsg::Select(run) }))
    }))
}
