//! A bar while it is painted. A later status covers an earlier one.

use std::collections::BTreeMap;

use super::{Span, Status, Stretch};

/// The lines of different members about one moment are up to so far apart. A shorter stretch is no status of its own.
const BLIP_US: u64 = 300_000;

#[derive(Clone, Copy)]
struct Paint {
    status: Status,
    event: Option<usize>,
}

/// The status from each of these moments on.
pub(super) struct Canvas {
    whole: Span,
    paints: BTreeMap<u64, Paint>,
}

impl Canvas {
    pub(super) fn new(whole: Span) -> Self {
        let mut paints = BTreeMap::new();
        paints.insert(whole.from_us, Paint { status: Status::Unknown, event: None });
        Self { whole, paints }
    }

    pub(super) fn paint(&mut self, span: Span, status: Status, event: Option<usize>) {
        let span = span.within(self.whole);
        let Some((_, &after)) = self.paints.range(..=span.until_us).next_back() else { return };
        if span.length_us() == 0 {
            return;
        }
        while let Some((&covered, _)) = self.paints.range(span.from_us..span.until_us).next() {
            self.paints.remove(&covered);
        }
        self.paints.insert(span.from_us, Paint { status, event });
        self.paints.insert(span.until_us, after);
    }

    pub(super) fn stretches(mut self) -> Vec<Stretch> {
        self.paints.remove(&self.whole.until_us);
        let ends = self.paints.keys().skip(1).chain([&self.whole.until_us]);
        let mut exact = Vec::new();
        for ((&from_us, &Paint { status, event }), &until_us) in self.paints.iter().zip(ends) {
            append(&mut exact, Stretch { span: Span::new(from_us, until_us), status, event });
        }
        let blip_us = BLIP_US.min(self.whole.length_us() / 50);
        let mut stretches: Vec<Stretch> = Vec::new();
        let mut spare_from_us = None;
        for (place, mut stretch) in exact.iter().copied().enumerate() {
            let is_blip =
                stretch.span.length_us() < blip_us && !matches!(stretch.status, Status::Leads | Status::Down);
            let next = exact.get(place + 1);
            // What a member does at the end of the log is news, however short it is.
            let is_last = next.is_none() && stretch.status != Status::Unknown;
            stretch.span.from_us = spare_from_us.take().unwrap_or(stretch.span.from_us);
            match stretches.last() {
                _ if !is_blip || is_last => {}
                Some(last) if last.status != Status::Leads => stretch.status = last.status,
                // The time of a leader is exact, so this belongs to what follows.
                _ if next.is_some_and(|next| next.status != Status::Leads) => {
                    spare_from_us = Some(stretch.span.from_us);
                    continue;
                }
                _ => {}
            }
            append(&mut stretches, stretch);
        }
        stretches
    }
}

fn append(stretches: &mut Vec<Stretch>, stretch: Stretch) {
    match stretches.last_mut() {
        Some(last) if last.status == stretch.status => last.span.until_us = stretch.span.until_us,
        _ => stretches.push(stretch),
    }
}
