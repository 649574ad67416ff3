//! Draws a chart as an SVG file, in light or dark colours as the reader prefers.

use std::fmt::Write as _;

use recraft_i18n::punctuation::{signs, two_sentences};
use recraft_i18n::wide;
use recraft_i18n::xml::{escape, svg_language};
use recraft_i18n::{t, tn};

use super::heading;
use crate::drawing::{ChartMark, Frame, Position, RealStrip, Strip};
use crate::{Chart, Design, Real, Row, Value};

const WIDTH: f32 = 900.0;
/// The left and the right end of the axis.
const LEFT: f32 = 200.0;
const RIGHT: f32 = 590.0;
/// The middle of the column for runs that do not recover in time.
const NEVER: f32 = 642.0;
/// The right ends of the columns for the median, 95 % and the worst run.
const COLUMNS: [f32; 3] = [748.0, 819.0, 890.0];
/// The room for the dots of a row, and the height of the whole row.
const STACK: f32 = 46.0;
const ROW: f32 = 72.0;

const STYLE: &str = "svg{--back:#fff;--text:#1b1f2a;--dim:#565d6d;--line:#d9dce3;--dot:#0b6fc2;--bad:#b80d1c;--real:#a84f00}\
@media(prefers-color-scheme:dark){svg{--back:#14171f;--text:#e9ebf1;--dim:#a5abba;--line:#363b49;--dot:#62b0f5;--bad:#ff8a8f;--real:#ffb257}}\
text{fill:#1b1f2a;fill:var(--text);font:13px system-ui,sans-serif}.title{font-size:18px;font-weight:600}.bold{font-weight:600}\
.dim{fill:var(--dim);font-size:12px}text.bad,rect.bad{fill:#b80d1c;fill:var(--bad)}.back{fill:#fff;fill:var(--back)}\
path{fill:none;stroke-linecap:round}.grid{stroke:#d9dce3;stroke:var(--line)}.dots{stroke:#0b6fc2;stroke:var(--dot);stroke-width:3.6}\
.mark{stroke:#1b1f2a;stroke:var(--text);stroke-width:1.6}.median{fill:#1b1f2a;fill:var(--text)}path.bad{stroke:#b80d1c;stroke:var(--bad);stroke-width:2}\
.real{stroke:#a84f00;stroke:var(--real)}.own{stroke-width:2.5}.bars{stroke-width:1.5}";

/// Breaks a text into lines that are about as wide as this many Latin letters.
fn wrap(text: &str, width: usize) -> Vec<String> {
    let lines = wide::lines(text, &|line| wide::columns(line) <= width);
    lines.into_iter().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

#[derive(Clone, Copy)]
struct Point {
    x: f32,
    y: f32,
}

const fn point(x: f32, y: f32) -> Point {
    Point { x, y }
}

/// The elements of the file so far.
#[derive(Default)]
struct Picture(String);

impl Picture {
    fn text(&mut self, class: &str, anchor: &str, at: Point, text: &str) {
        let Point { x, y } = at;
        let _ = write!(
            self.0,
            r#"<text class="{class}" text-anchor="{anchor}" x="{x:.0}" y="{y:.0}">{}</text>"#,
            escape(text)
        );
    }

    fn path(&mut self, class: &str, path: &str) {
        let _ = write!(self.0, r#"<path class="{class}" d="{path}"/>"#);
    }

    /// Writes "not within 30 s" in a narrow column. The last line is at this point.
    fn never(&mut self, anchor: &str, at: Point, chart: &Chart) {
        for (above, line) in wrap(&chart.number(Value::Never), 11).iter().rev().enumerate() {
            self.text("dim bad", anchor, point(at.x, at.y - 13.0 * above as f32), line);
        }
    }

    /// Writes a paragraph below `y`, and returns where it ends.
    fn paragraph(&mut self, class: &str, mut y: f32, text: &str) -> f32 {
        for line in wrap(text, if class == "dim" { 132 } else { 120 }) {
            y += 18.0;
            self.text(class, "start", point(12.0, y), &line);
        }
        y
    }
}

pub(super) fn svg(design: &Design, chart: &Chart) -> String {
    let mut picture = Picture::default();
    picture.text("title", "start", point(12.0, 28.0), &design.title);
    let mut y = 32.0;
    for line in chart.verdict.lines().chain(chart.reasons.iter().map(String::as_str)) {
        y = picture.paragraph("", y, line);
    }
    let top =
        picture.paragraph("dim", y, &heading(design, chart)) + if chart.has_never() { 40.0 } else { 26.0 };
    let runs_top = if chart.real_row().is_some() { top + ROW } else { top };
    let bottom = runs_top + ROW * chart.rows.len() as f32;
    for &tick in &chart.axis.ticks {
        let x = frame(top).x(chart.axis.share(Value::Is(tick)));
        picture.path("grid", &format!("M{x:.1} {top}V{bottom}"));
        picture.text("dim", "middle", point(x, bottom + 16.0), &chart.number(Value::Is(tick)));
    }
    if chart.has_never() {
        let x = NEVER - 34.0;
        let y = top - 32.0;
        let height = bottom - top + 32.0;
        let _ = write!(
            picture.0,
            r#"<rect class="bad" opacity=".1" x="{x}" y="{y}" width="68" height="{height}" rx="5"/>"#
        );
        picture.never("middle", point(NEVER, top - 4.0), chart);
    }
    if let Some(varied) = wrap(&design.varied.join(" · "), 80).first() {
        picture.text("dim", "start", point(12.0, top - 4.0), varied);
    }
    for (x, name) in COLUMNS.into_iter().zip([t!("median"), t!("95 %"), t!("worst")]) {
        picture.text("dim", "end", point(x, top - 4.0), name);
    }
    if let Some(real) = chart.real_row() {
        real_row(&mut picture, chart, real, top + STACK + 6.0);
    }
    for (place, row) in chart.rows.iter().enumerate() {
        let base = runs_top + ROW * place as f32 + STACK + 6.0;
        dots(&mut picture, chart, row, base);
        figures(&mut picture, chart, row, base);
    }
    let caption = two_sentences(chart.legend(), &chart.caption);
    y = bottom + 24.0;
    for caveat in design.caveats() {
        y = picture.paragraph("", y, caveat);
    }
    let height = picture.paragraph("dim", y, &caption) + 14.0;
    let language = svg_language();
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" role="img"{language} width="{WIDTH}" height="{height}" viewBox="0 0 {WIDTH} {height}"><title>{}</title><desc>{}</desc><style>{STYLE}</style><rect class="back" width="100%" height="100%"/>{}</svg>"#,
        escape(&design.title),
        escape(&chart.verdict),
        picture.0
    )
}

/// The room for the dots that stand on this line.
fn frame(base: f32) -> Frame {
    Frame { left: LEFT, right: RIGHT, bottom: base - 3.0, top: base - STACK, steps: 98, crosses_max: 500 }
}

fn real_row(picture: &mut Picture, chart: &Chart, real: &Real, base: f32) {
    let strip = RealStrip::of(chart, real, frame(base));
    picture.text("", "start", point(12.0, base), &real.label());
    picture.path("grid", &format!("M{LEFT} {base}H{RIGHT}"));
    picture.path("dots real", &strip.dots);
    picture.path("bars real", &strip.bars);
    for (x, value) in COLUMNS.into_iter().zip(real.figures()) {
        picture.text("", "end", point(x, base), &chart.number(value));
    }
}

fn dots(picture: &mut Picture, chart: &Chart, row: &Row, base: f32) {
    let frame = frame(base);
    let strip = Strip::of(chart, row, frame);
    picture.path("grid", &format!("M{LEFT} {base}H{RIGHT}"));
    picture.path("dots", &strip.dots_path());
    if row.never > 0 {
        picture.text("bad", "middle", point(NEVER, base), &tn!(row.never, "{count} run", "{count} runs"));
    }
    let x = |position| match position {
        Position::OnAxis(share) => frame.x(share),
        Position::Never => NEVER,
    };
    // A cross and a real outage are among the dots. All other marks are below them.
    let y = base + 9.0;
    for mark in strip.marks {
        let (class, path) = match mark {
            ChartMark::Cross(at) => ("bad", format!("M{:.1} {}l8 8m0 -8l-8 8", x(at) - 4.0, base - 8.0)),
            ChartMark::Published(at) => {
                ("mark", format!("M{:.1} {y}a4 4 0 1 0 8 0a4 4 0 1 0 -8 0", x(at) - 4.0))
            }
            ChartMark::Observed { low, high } => {
                let [left, right] = [low, high].map(|share| frame.x(share));
                (
                    "own real",
                    format!("M{left:.1} {}H{right:.1}a7 7 0 0 1 0 14H{left:.1}a7 7 0 0 1 0 -14", base - 21.0),
                )
            }
            ChartMark::WithoutLeader(at) => ("mark", format!("M{:.1} {}l4.5 8h-9z", x(at), y - 4.0)),
            ChartMark::Interval { low, high } => ("mark", format!("M{:.1} {y}H{:.1}", x(low), x(high))),
            ChartMark::Median(at) => ("median", format!("M{:.1} {y}l5 -5l5 5l-5 5z", x(at) - 5.0)),
            ChartMark::P95(at) => ("mark", format!("M{:.1} {}v10", x(at), y - 5.0)),
        };
        picture.path(class, &path);
    }
}

fn figures(picture: &mut Picture, chart: &Chart, row: &Row, base: f32) {
    let lines = wrap(&row.label, 26);
    for (place, line) in lines.iter().take(3).rev().enumerate() {
        picture.text("", "start", point(12.0, base - 15.0 * place as f32), line);
    }
    let mut notes = vec![row.published_words(chart.quantity)];
    notes.extend(row.observed_words());
    notes.extend(row.without_leader_words());
    notes.extend(row.unapplied_words());
    notes.retain(|note| !note.is_empty());
    picture.text("dim", "start", point(12.0, base + 15.0), &notes.join(signs().comma));
    let Some(figures) = row.figures else { return };
    for (place, value) in [Some(figures.median), figures.p95, Some(figures.worst)].into_iter().enumerate() {
        let at = point(COLUMNS[place], base);
        match value.unwrap_or(Value::Missing) {
            Value::Never => picture.never("end", at, chart),
            value => picture.text(if place == 0 { "bold" } else { "" }, "end", at, &chart.number(value)),
        }
    }
    picture.text("dim", "end", point(COLUMNS[0], base + 15.0), &chart.interval_words(row));
}
