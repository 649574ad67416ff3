//! A timeline as a document for a post-mortem: with its story, its date, a legend, and the causes of its outages.

use recraft_i18n::punctuation::{paragraph, with_colon};
use recraft_i18n::short::short;
use recraft_i18n::t;
use recraft_i18n::xml::escape;
use recraft_scene::geometry::{Rect, pt};
use recraft_scene::paint::{Brush, Font, Stroke};
use recraft_scene::palette::{Ink, Theme};
use recraft_scene::scene::Align;
use recraft_scene::svg::{document, elements, ground};
use recraft_scene::text::{clip, width, wrap};
use recraft_trace::Trace;
use recraft_trace::timeline::{Span, Status, Timeline};
use recraft_trace::wall_clock::WallClock;
use recraft_trace::words::notices;
use recraft_trace::words::timeline::{self as words, Note, Outages};

use super::{Chart, Piece, PieceKind, SHORT, overlap, share, view_of_outage};

/// All sizes are in pixels.
const WIDTH: f32 = 960.0;
const MARGIN: f32 = 24.0;
/// The width of a paragraph. It leaves room for a reader with a wide font.
const PARAGRAPH: f32 = WIDTH - 4.0 * MARGIN;
const TEXT: f32 = 13.0;
const ROW: f32 = 32.0;
const BAR: f32 = 22.0;
const NAME_MAX: f32 = 240.0;
const PIECE_MIN: f32 = 3.0;
/// The distance between the lines or the dots of a pattern.
const PATTERN: f32 = 6.0;

/// How many outages are listed below a chart.
const NOTES_MAX: usize = 10;
/// How many lines a paragraph can have.
const LINES_MAX: usize = 8;

pub struct Document<'a> {
    pub trace: &'a Trace,
    /// See [`words::story`].
    pub story: &'a [String],
    pub zone: Option<&'a str>,
    pub groups: &'a [Group<'a>],
    pub theme: Theme,
}

/// The part of one Raft group's timeline that is drawn.
#[derive(Clone, Copy)]
pub struct Group<'a> {
    pub timeline: &'a Timeline,
    pub outages: &'a Outages,
    pub view: Span,
}

#[must_use]
pub fn svg(content: &Document<'_>) -> String {
    let mut height = 0.0;
    let marks = elements(content.theme, |brush| {
        let mut sheet = Sheet { brush, content, y: MARGIN };
        sheet.draw();
        height = sheet.y + MARGIN;
    });
    let title = escape(t!("Who was down when"));
    let mut sentences = content.story.to_vec();
    sentences.extend(notices(content.trace));
    let story = escape(&paragraph(&sentences));
    let ground = ground(content.theme);
    document(WIDTH, height.ceil(), &format!("<title>{title}</title><desc>{story}</desc>{ground}{marks}"))
}

/// Draws from the top to the bottom.
struct Sheet<'a> {
    brush: &'a mut dyn Brush,
    content: &'a Document<'a>,
    y: f32,
}

const fn face(ink: Ink, size: f32) -> Font {
    Font { size, bold: false, align: Align::Start, ink }
}

impl Sheet<'_> {
    fn draw(&mut self) {
        for group in self.content.groups {
            self.group(*group);
        }
        self.paragraph(t!("Summary of the whole log"), face(Ink::Text, TEXT).bold());
        self.paragraph(&paragraph(self.content.story), face(Ink::Text, TEXT));
        for text in notices(self.content.trace) {
            self.paragraph(&text, face(Ink::Text, TEXT));
        }
    }

    fn group(&mut self, group: Group<'_>) {
        let mut notes = group.outages.notes(self.content.trace, group.timeline);
        notes.retain(|note| overlap(note.span, group.view));
        self.paragraph(&words::title(self.content.trace, group.timeline), face(Ink::Text, 18.0).bold());
        let chart = self.chart(group);
        if let Some(view) = close_view(group) {
            self.paragraph(t!("The longest time without a leader"), face(Ink::Text, TEXT).bold());
            self.chart(Group { view, ..group });
        }
        self.legend(&chart);
        self.notes(&notes);
        self.y += 8.0;
    }

    fn paragraph(&mut self, text: &str, face: Font) {
        let height = 1.5 * face.size;
        for line in wrap(text, face.size, PARAGRAPH, LINES_MAX) {
            self.brush.text(&line, pt(MARGIN, self.y + height / 2.0), face);
            self.y += height;
        }
    }

    fn chart(&mut self, group: Group<'_>) -> Chart {
        let Document { trace, zone, .. } = *self.content;
        self.paragraph(&words::period(WallClock::of(trace), group.view, zone), face(Ink::Muted, TEXT));
        self.y += 8.0;
        let chart = Chart::of(trace, group.timeline, group.outages, group.view);
        let names = names(&chart);
        let mut left = MARGIN;
        for (name, row) in names.iter().zip(&chart.rows) {
            let needed = width(name, TEXT).max(width(row.remark.unwrap_or_default(), 11.0));
            left = left.max(MARGIN + needed + 12.0);
        }
        let plot = Rect::new(left, self.y, WIDTH - MARGIN - left, ROW * chart.rows.len() as f32);
        self.behind_rows(&chart, plot);
        for (name, row) in names.iter().zip(&chart.rows) {
            let middle = self.y + ROW / 2.0;
            let ink = if row.is_member { Ink::Text } else { Ink::PatienceWord };
            let lift = if row.remark.is_some() { 6.0 } else { 0.0 };
            self.brush.text(name, pt(MARGIN, middle - lift), face(ink, TEXT));
            if let Some(remark) = row.remark {
                self.brush.text(remark, pt(MARGIN, middle + 8.0), face(Ink::Muted, 11.0));
            }
            self.pieces(&row.pieces, Rect::new(plot.x, middle - BAR / 2.0, plot.w, BAR));
            self.y += ROW;
        }
        self.y += 32.0;
        chart
    }

    /// The clock times with their lines, and a shade for each certain time without a leader.
    fn behind_rows(&mut self, chart: &Chart, plot: Rect) {
        for piece in chart.shaded() {
            self.brush.plate(area(piece, plot, PIECE_MIN), 0.0, Ink::Patience, 1.0);
        }
        for tick in &chart.ticks {
            let x = plot.x + tick.at * plot.w;
            self.brush.begin();
            self.brush.line(pt(x, plot.y), pt(x, plot.bottom() + 4.0));
            self.brush.stroke(Stroke::new(Ink::Faint, 1.0));
            let x = x.min(WIDTH - 4.0 - width(&tick.label, 12.0) / 2.0);
            self.brush.text(&tick.label, pt(x, plot.bottom() + 14.0), Font::middle(Ink::Muted, 12.0));
        }
    }

    fn pieces(&mut self, pieces: &[Piece], track: Rect) {
        // Many short outages must not look like a long one.
        let least_width = (track.w / 2.0 / pieces.len().max(1) as f32).clamp(1.0, PIECE_MIN);
        for is_short in [false, true] {
            for look in PieceKind::ALL {
                for piece in pieces.iter().filter(|piece| piece.look == look && piece.is_short() == is_short)
                {
                    let area = area(piece, track, least_width);
                    paint(self.brush, look, area);
                    label(self.brush, piece, area);
                }
            }
        }
    }

    fn legend(&mut self, chart: &Chart) {
        const SAMPLE: f32 = 26.0;
        let mut x = MARGIN;
        for &look in &chart.legend {
            let words = look.words();
            let needed = SAMPLE + 6.0 + width(&words, 12.0);
            if x + needed > WIDTH - MARGIN {
                x = MARGIN;
                self.y += 24.0;
            }
            paint(self.brush, look, Rect::new(x, self.y, SAMPLE, 16.0));
            self.brush.text(&words, pt(x + SAMPLE + 6.0, self.y + 8.0), face(Ink::Muted, 12.0));
            x += needed + 14.0;
        }
        self.y += 32.0;
    }

    /// Lists the longest outages, in the order of time.
    fn notes(&mut self, notes: &[Note<'_>]) {
        let clock = WallClock::of(self.content.trace);
        let mut is_listed = vec![false; notes.len()];
        for _ in 0..NOTES_MAX {
            let others = (0..notes.len()).filter(|place| !is_listed[*place]);
            if let Some(longest) = others.max_by_key(|place| notes[*place].span.length_us()) {
                is_listed[longest] = true;
            }
        }
        for (note, _) in notes.iter().zip(is_listed).filter(|(_, is_listed)| *is_listed) {
            self.paragraph(&with_colon(clock.span(note.span), note.text), face(Ink::Text, TEXT));
            self.y += 3.0;
        }
        if notes.len() > NOTES_MAX {
            self.paragraph(&words::shorter_left_out(notes.len() - NOTES_MAX), face(Ink::Muted, TEXT));
        }
    }
}

/// A closer view of the longest time without a leader, if the group's own view shows it only as a thin line.
fn close_view(Group { timeline, view, .. }: Group<'_>) -> Option<Span> {
    let spans = timeline.without_leader.iter().map(|time| time.possible);
    let longest = spans.filter(|span| overlap(*span, view)).max_by_key(|span| span.length_us())?;
    let close = view_of_outage(timeline, longest);
    let is_thin = share(view, longest.until_us) - share(view, longest.from_us) < SHORT;
    if is_thin && 2 * close.length_us() < view.length_us() { Some(close) } else { None }
}

/// The names of the rows. Long names of members keep the part in which they differ.
fn names(chart: &Chart) -> Vec<String> {
    const CHARACTERS_MAX: usize = 32;
    let members: Vec<_> =
        chart.rows.iter().filter(|row| row.is_member).map(|row| row.name.as_str().into()).collect();
    let mut names = short(&members, CHARACTERS_MAX);
    names.extend(chart.rows[members.len()..].iter().map(|row| row.name.clone()));
    names.iter().map(|name| clip(name, TEXT, NAME_MAX)).collect()
}

fn area(piece: &Piece, track: Rect, least_width: f32) -> Rect {
    let width = ((piece.until - piece.from) * track.w).max(least_width);
    let x = (track.x + piece.from * track.w).min(track.right() - width);
    Rect::new(x, track.y, width, track.h)
}

/// Each look has its own shape or pattern, so that it needs no colour. `styles/trace.css` has the same ones for the page.
fn paint(brush: &mut dyn Brush, look: PieceKind, area: Rect) {
    let ink = look.ink();
    let middle = area.centre().y;
    match look {
        PieceKind::Member(Status::Leads) => brush.plate(area, 0.0, ink, 1.0),
        PieceKind::Member(Status::Follows) => {
            brush.plate(Rect::new(area.x, middle - 3.0, area.w, 6.0), 0.0, ink, 1.0);
        }
        PieceKind::Member(Status::Unknown) => {
            brush.begin();
            brush.line(pt(area.x, middle), pt(area.right(), middle));
            brush.stroke(Stroke::new(ink, 1.5).dashed(0.5, 4.0));
        }
        PieceKind::Member(Status::Down) => {
            frame(brush, area, Stroke::new(ink, 1.0));
            stripes(brush, area, ink);
        }
        PieceKind::Member(Status::Silent) => {
            frame(brush, area, Stroke::new(ink, 1.0));
            dots(brush, area, ink);
        }
        PieceKind::Unanswered => {
            frame(brush, Rect::centred(area.centre(), area.w, 18.0), Stroke::new(ink, 1.0));
        }
        PieceKind::PerhapsNoLeader => frame(brush, low(area), Stroke::new(ink, 1.0).dashed(3.0, 3.0)),
        PieceKind::NoLeader | PieceKind::NoMajority => brush.plate(low(area), 0.0, ink, 1.0),
    }
}

fn label(brush: &mut dyn Brush, piece: &Piece, area: Rect) {
    const SIZE: f32 = 12.0;
    let Some(label) = &piece.label else { return };
    let plate = Rect::centred(area.centre(), width(label, SIZE) + 10.0, 16.0);
    if plate.w + 6.0 > area.w {
        return;
    }
    let has_pattern = matches!(piece.look, PieceKind::Member(Status::Down | Status::Silent));
    if has_pattern {
        brush.plate(plate, 3.0, Ink::Stage, 1.0);
    }
    let ink = if has_pattern || piece.look == PieceKind::Unanswered { Ink::Text } else { Ink::Stage };
    brush.text(label, area.centre(), Font::middle(ink, SIZE));
}

/// The marks of outages are lower than those of leaders.
fn low(area: Rect) -> Rect {
    Rect::centred(area.centre(), area.w, 16.0)
}

fn frame(brush: &mut dyn Brush, area: Rect, stroke: Stroke) {
    brush.begin();
    brush.rect(area.grown(-0.5));
    brush.fill(Ink::Stage, 1.0);
    brush.stroke(stroke);
}

/// Lines that rise to the right, cut off at the edges of the area.
fn stripes(brush: &mut dyn Brush, area: Rect, ink: Ink) {
    brush.begin();
    let mut x = area.x - area.h + PATTERN;
    while x < area.right() {
        let from = x.max(area.x);
        let until = (x + area.h).min(area.right());
        brush.line(pt(from, area.bottom() - (from - x)), pt(until, area.bottom() - (until - x)));
        x += PATTERN;
    }
    brush.stroke(Stroke::new(ink, 1.0));
}

fn dots(brush: &mut dyn Brush, area: Rect, ink: Ink) {
    if area.w < PATTERN {
        return;
    }
    brush.begin();
    for row in 1..=3 {
        let y = area.y + area.h * row as f32 / 4.0;
        brush.line(pt(area.x + PATTERN / 2.0, y), pt(area.right() - 1.0, y));
    }
    brush.stroke(Stroke::new(ink, 2.0).dashed(0.01, PATTERN));
}
