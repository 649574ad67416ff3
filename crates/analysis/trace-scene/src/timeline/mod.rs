//! The picture of a server's [timeline](recraft_trace::timeline): one bar for each member over clock time.
//!
//! A [`Chart`] says what is where, in shares of the width. The page makes buttons of it, and [`svg`] a document that
//! explains itself. However long a log is, a row has a limited number of pieces.

mod axis;
mod svg;
#[cfg(test)]
mod tests;

use recraft_i18n::punctuation::with_colon;
use recraft_i18n::t;
use recraft_scene::kin::hue_of_first;
use recraft_scene::palette::{Ink, Tone};
use recraft_sim::order::Order;
use recraft_trace::Trace;
use recraft_trace::timeline::{Bar, Span, Status, Timeline, WithoutLeader};
use recraft_trace::wall_clock::WallClock;
use recraft_trace::words::timeline::{self as words, Outages};

pub use axis::Tick;
pub use svg::{Document, Group, svg};

/// The width has this many columns. Of the pieces that are narrower, each column shows one of each look.
const COLUMNS: f32 = 300.0;

/// A piece with a smaller share of the width is hard to see and to press.
const SHORT: f32 = 0.02;

/// More shades would be stripes that hide the bars.
const SHADES_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    /// The members, and then the times without a leader and without a majority, if the log has any.
    pub rows: Vec<Row>,
    pub ticks: Vec<Tick>,
    /// The looks that need an explanation. They are those of the whole timeline, so that a zoom does not change them.
    pub legend: Vec<PieceKind>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub name: String,
    pub remark: Option<&'static str>,
    pub is_member: bool,
    /// In the order of time.
    pub pieces: Vec<Piece>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    pub look: PieceKind,
    /// Its ends in the picture, from 0 to 1.
    pub from: f32,
    pub until: f32,
    /// Its whole time, also outside the picture.
    pub span: Span,
    pub text: String,
    /// A few words that stand in the piece, if they fit.
    pub label: Option<String>,
    /// The event whose line shows it.
    pub event: Option<usize>,
}

impl Piece {
    /// Whether it needs a least width, and a place above its neighbours.
    #[must_use]
    pub fn is_short(&self) -> bool {
        self.until - self.from < SHORT
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PieceKind {
    Member(Status),
    /// Lies on the bar of a member that gets no response from others.
    Unanswered,
    PerhapsNoLeader,
    NoLeader,
    NoMajority,
}

impl PieceKind {
    /// Where short pieces overlap, a later look covers an earlier one.
    pub const ALL: [Self; 9] = [
        Self::Member(Status::Unknown),
        Self::Member(Status::Follows),
        Self::Member(Status::Leads),
        Self::Member(Status::Silent),
        Self::Member(Status::Down),
        Self::Unanswered,
        Self::PerhapsNoLeader,
        Self::NoLeader,
        Self::NoMajority,
    ];

    /// The looks in the order of the legend. The name of its row explains [`Self::NoMajority`].
    const LEGEND: [Self; 8] = [
        Self::Member(Status::Leads),
        Self::Member(Status::Follows),
        Self::Member(Status::Down),
        Self::Member(Status::Silent),
        Self::Unanswered,
        Self::Member(Status::Unknown),
        Self::NoLeader,
        Self::PerhapsNoLeader,
    ];

    fn is_in(self, timeline: &Timeline) -> bool {
        let mut times = timeline.without_leader.iter();
        match self {
            Self::Member(status) => {
                timeline.bars.iter().flat_map(|bar| &bar.stretches).any(|stretch| stretch.status == status)
            }
            Self::Unanswered => timeline.bars.iter().any(|bar| !bar.unanswered.is_empty()),
            Self::PerhapsNoLeader => times.any(has_doubtful_part),
            Self::NoLeader => times.any(|time| time.certain.is_some()),
            Self::NoMajority => !timeline.without_majority.is_empty(),
        }
    }

    /// Its place in [`Self::ALL`].
    #[must_use]
    pub fn layer(self) -> usize {
        Self::ALL.iter().position(|look| *look == self).unwrap_or(0)
    }

    #[must_use]
    pub fn ink(self) -> Ink {
        match self {
            Self::Member(Status::Leads | Status::Follows) | Self::Unanswered => {
                Ink::cluster(hue_of_first(0), 0, Tone::Solid)
            }
            Self::Member(Status::Down | Status::Silent) => Ink::Muted,
            Self::Member(Status::Unknown) => Ink::Down,
            Self::PerhapsNoLeader | Self::NoLeader | Self::NoMajority => Ink::PatienceWord,
        }
    }

    #[must_use]
    pub fn words(self) -> String {
        match self {
            Self::Member(status) => words::explained(status),
            Self::Unanswered => t!("gets no response (the fault may be on either side)").into(),
            Self::PerhapsNoLeader => t!("perhaps no leader").into(),
            Self::NoLeader => t!("no leader").into(),
            Self::NoMajority => t!("no majority").into(),
        }
    }
}

impl Chart {
    /// The part of a timeline within `view`.
    #[must_use]
    pub fn of(trace: &Trace, timeline: &Timeline, outages: &Outages, view: Span) -> Self {
        let layout = Layout { trace, clock: WallClock::of(trace), view };
        let mut rows: Vec<Row> = timeline.bars.iter().map(|bar| layout.member(bar)).collect();
        if !timeline.without_leader.is_empty() {
            rows.push(layout.without_leader(timeline, &outages.without_leader));
        }
        if !timeline.without_majority.is_empty() {
            rows.push(layout.without_majority(timeline, &outages.without_majority));
        }
        let legend = PieceKind::LEGEND.into_iter().filter(|look| look.is_in(timeline)).collect();
        Self { rows, ticks: axis::ticks(layout.clock, view), legend }
    }

    /// The certain times without a leader that get a shade behind all rows. Of many, only the wide ones get it.
    pub fn shaded(&self) -> impl Iterator<Item = &Piece> {
        let certain = || self.pieces().filter(|piece| piece.look == PieceKind::NoLeader);
        let are_few = certain().count() <= SHADES_MAX;
        certain().filter(move |piece| are_few || !piece.is_short())
    }

    pub fn pieces(&self) -> impl Iterator<Item = &Piece> {
        self.rows.iter().flat_map(|row| &row.pieces)
    }
}

/// Where a moment is in a view, from 0 to 1.
#[must_use]
pub fn share(view: Span, time_us: u64) -> f32 {
    let share = time_us.saturating_sub(view.from_us) as f64 / view.length_us().max(1) as f64;
    share.min(1.0) as f32
}

/// A view of this time, with what happened shortly before and after it.
#[must_use]
pub fn view_around(timeline: &Timeline, span: Span) -> Span {
    const LEAST_MARGIN_US: u64 = 500_000;
    let margin_us = (span.length_us() / 2).max(LEAST_MARGIN_US);
    Span {
        from_us: span.from_us.saturating_sub(margin_us).max(timeline.span.from_us),
        until_us: span.until_us.saturating_add(margin_us).min(timeline.span.until_us),
    }
}

/// A view of a time without a leader. It includes the time without a majority that belongs to it.
#[must_use]
pub fn view_of_outage(timeline: &Timeline, outage: Span) -> Span {
    let mut span = outage;
    for time in timeline.without_majority.iter().filter(|time| overlap(time.span, outage)) {
        span.from_us = span.from_us.min(time.span.from_us);
        span.until_us = span.until_us.max(time.span.until_us);
    }
    view_around(timeline, span)
}

fn has_doubtful_part(time: &WithoutLeader) -> bool {
    time.certain != Some(time.possible)
}

/// A span without a length counts, too.
#[must_use]
pub const fn overlap(one: Span, other: Span) -> bool {
    one.from_us <= other.until_us && other.from_us <= one.until_us
}

struct Layout<'a> {
    trace: &'a Trace,
    clock: WallClock,
    view: Span,
}

impl Layout<'_> {
    fn member(&self, bar: &Bar) -> Row {
        let mut pieces = Pieces::within(self.view);
        for (place, stretch) in bar.stretches.iter().enumerate() {
            let text = || words::stretch(self.trace, self.clock, bar, place);
            let Some(piece) =
                pieces.add(PieceKind::Member(stretch.status), stretch.span, stretch.event, &text)
            else {
                continue;
            };
            piece.label = match stretch.status {
                Status::Leads => Some(words::status(Status::Leads).into()),
                Status::Down | Status::Silent => Some(words::status_and_length(bar, place)),
                Status::Follows | Status::Unknown => None,
            };
        }
        for time in &bar.unanswered {
            let text = || with_colon(self.clock.span(time.span), words::unanswered(self.trace, bar, time));
            if let Some(piece) = pieces.add(PieceKind::Unanswered, time.span, Some(time.event), &text) {
                piece.label = Some(words::unanswered_label(self.trace, time));
            }
        }
        pieces.list.order_by_key(|piece| piece.span.from_us);
        let remark = if bar.has_log { None } else { Some(words::without_log()) };
        Row { name: self.trace.name(bar.node).into(), remark, is_member: true, pieces: pieces.list }
    }

    fn without_leader(&self, timeline: &Timeline, sentences: &[String]) -> Row {
        let mut pieces = Pieces::within(self.view);
        for (time, said) in timeline.without_leader.iter().zip(sentences) {
            let event = Some(self.trace.gaps()[time.gap].from);
            let text = |span| with_colon(self.clock.span(span), said);
            if has_doubtful_part(time) {
                pieces.add(PieceKind::PerhapsNoLeader, time.possible, event, &|| text(time.possible));
            }
            if let Some(certain) = time.certain
                && let Some(piece) = pieces.add(PieceKind::NoLeader, certain, event, &|| text(certain))
            {
                piece.label = words::time_without_leader(self.trace, time);
            }
        }
        Row { name: PieceKind::NoLeader.words(), remark: None, is_member: false, pieces: pieces.list }
    }

    fn without_majority(&self, timeline: &Timeline, sentences: &[String]) -> Row {
        let mut pieces = Pieces::within(self.view);
        for (time, said) in timeline.without_majority.iter().zip(sentences) {
            let text = || with_colon(self.clock.span(time.span), said);
            if let Some(piece) = pieces.add(PieceKind::NoMajority, time.span, None, &text) {
                piece.label = words::time_without_majority(time);
            }
        }
        Row { name: PieceKind::NoMajority.words(), remark: None, is_member: false, pieces: pieces.list }
    }
}

/// The pieces of one row, while it is filled.
struct Pieces {
    view: Span,
    list: Vec<Piece>,
    /// For each look, the column of its last very narrow piece.
    taken: [Option<u32>; PieceKind::ALL.len()],
}

impl Pieces {
    const fn within(view: Span) -> Self {
        Self { view, list: Vec::new(), taken: [None; PieceKind::ALL.len()] }
    }

    /// Returns the new piece. There is none outside of the view, and where a piece with the same look covers it.
    fn add(
        &mut self,
        look: PieceKind,
        span: Span,
        event: Option<usize>,
        text: &dyn Fn() -> String,
    ) -> Option<&mut Piece> {
        if !overlap(span, self.view) {
            return None;
        }
        let from = share(self.view, span.from_us);
        let until = share(self.view, span.until_us);
        let only_touches = span.until_us == self.view.from_us || span.from_us == self.view.until_us;
        if only_touches && span.length_us() > 0 {
            return None;
        }
        if (until - from) * COLUMNS < 1.0 {
            let column = Some((from * COLUMNS) as u32);
            if std::mem::replace(&mut self.taken[look.layer()], column) == column {
                return None;
            }
        }
        self.list.push(Piece { look, from, until, span, text: text(), label: None, event });
        self.list.last_mut()
    }
}
