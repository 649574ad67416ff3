//! Computes the areas of marks, so that other marks do not cover them.

use recraft_protocol::types::ClusterId;

use crate::geometry::{Point, Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::text::{clip, width};

use super::{
    Align, Bridge, CellTerms, EntryState, FlightMark, Keys, Mark, NodeMark, Pips, Status, Strip, Title, Words,
};

impl Mark {
    /// The parts of the mark that no label may cover. The disc of a node is round, so it is not among them.
    pub(crate) fn areas(&self) -> Vec<Rect> {
        match self {
            Self::Node(node) => node.attachments(),
            Self::Strip(strip) => self.node_area().into_iter().chain(strip.count_area()).collect(),
            Self::Board(mark) => mark.areas(),
            Self::Client(client) => vec![client.area()],
            Self::Manager(manager) => vec![manager.frame],
            Self::Refusal(words) => vec![words.plate_with_sign()],
            Self::Keys(keys) => vec![keys.frame],
            Self::Title(title) => title.areas().collect(),
            Self::Bridge(bridge) => bridge.areas().collect(),
            Self::Ballots(ballots) => vec![ballots.bounds()],
            Self::You(mark) => mark.area().into_iter().collect(),
            Self::Pointer(pointer) => vec![pointer.words.bounds()],
            Self::Pips(pips) => vec![pips.bounds()],
            Self::Words(words) => vec![words.bounds()],
            Self::Broken(broken) => vec![Rect::centred(broken.at, 1.1 * broken.size, 1.05 * broken.size)],
            Self::Harm(harm) => vec![harm.frame],
            Self::Loose(loose) => vec![Rect::square(loose.at, 0.5 * loose.size)],
            Self::Switch { at, size, .. } => vec![Rect::centred(*at, 2.4 * size, 1.4 * size)],
            _ => Vec::new(),
        }
    }

    /// The area of a node with its crown, or of a log.
    pub(crate) fn node_area(&self) -> Option<Rect> {
        match self {
            Self::Node(node) => {
                let all = Rect::square(node.at, 1.1 * node.radius);
                let up =
                    if matches!(node.face, super::Face::Leader { .. }) { 0.3 * node.radius } else { 0.0 };
                Some(Rect { y: all.y - up, h: all.h + up, ..all })
            }
            Self::Strip(strip) => {
                let (first, last) = (strip.cells.first()?, strip.cells.last()?);
                // Large terms stand out below their cells.
                let below = if strip.terms == CellTerms::Large { 1.1 * LEAST_LETTERS } else { 0.2 * strip.h };
                Some(Rect::new(first.x, strip.y, last.x + last.w - first.x, strip.h + below))
            }
            _ => None,
        }
    }
}

impl Strip {
    /// Before lower cells, a number would reach the neighbour's log.
    const LEAST_WITH_COUNT: f32 = 15.0;

    /// Where the number of earlier entries stands, if it is shown. The area is as high as its letters.
    pub(crate) fn count_area(&self) -> Option<Rect> {
        let first = self.cells.first()?;
        if !(2..=10).contains(&first.index)
            || first.look == EntryState::Missing
            || self.h < Self::LEAST_WITH_COUNT
        {
            return None;
        }
        let size = (0.5 * self.h).max(LEAST_LETTERS);
        Some(Rect::centred(pt(first.x - 0.8 * size, self.y + self.h / 2.0), 1.3 * size, size))
    }
}

impl NodeMark {
    /// The width that its name can have, relative to its radius.
    pub(crate) const NAME_ROOM: f32 = 1.5;

    /// The areas of what reaches beyond its disc: its crown, and the tags on its rim.
    fn attachments(&self) -> Vec<Rect> {
        let r = self.radius;
        let near = |x: f32, y: f32| self.at.plus(pt(x, y));
        let mut areas = Vec::new();
        if matches!(self.face, super::Face::Leader { .. }) {
            areas.push(Rect::centred(near(0.0, -1.1 * r), 1.1 * r, 0.5 * r));
        }
        if self.more > 0 {
            areas.push(Rect::centred(
                near(0.6 * r + 12.0, -0.55 * r),
                2.4 * LEAST_LETTERS,
                1.2 * LEAST_LETTERS,
            ));
        }
        if self.term.is_some() {
            areas.extend(self.tag_below_term());
        } else if (self.needs_term || self.is_learner) && self.name_size.is_none() {
            areas.push(Rect::centred(near(0.0, r - 0.3 * LEAST_LETTERS), 2.4 * r, 1.2 * LEAST_LETTERS));
        }
        if self.alarmed {
            areas.push(Rect::square(near(0.95 * r, 0.4 * r), (0.25 * r).max(0.7 * LEAST_LETTERS)));
        }
        areas
    }
}

impl FlightMark {
    /// The side of each thing that it carries.
    pub(crate) const THING: f32 = 2.4;

    /// The width of its things.
    pub(crate) fn breadth(&self) -> f32 {
        Self::THING * self.size * self.things.len() as f32
    }

    /// The text size of its label.
    pub(crate) fn label_size(&self) -> f32 {
        (self.size * if self.is_news() { 1.2 } else { 1.0 }).max(LEAST_LETTERS)
    }

    /// The area of its label with this middle.
    pub(crate) fn label_box(&self, text: &str, middle: Point) -> Rect {
        let size = self.label_size();
        let (w, h) = (width(text, size) + 0.6 * size, 1.3 * size);
        Rect::new(middle.x - w / 2.0, middle.y - h / 2.0, w, h)
    }

    /// The area of the bars that show that it is held. They are below its symbol.
    #[must_use]
    pub fn hold_box(&self) -> Option<Rect> {
        let size = self.size.max(7.0);
        self.held.then(|| Rect::square(self.at.plus(pt(0.0, 2.0 * size)), 0.85 * size))
    }
}

impl Words {
    /// The area of a plate that has a round sign before the text.
    pub(crate) fn plate_with_sign(&self) -> Rect {
        let text = self.bounds();
        let sign = 1.6 * self.size;
        Rect { x: text.x - sign, w: text.w + sign, ..text }.grown(0.35 * self.size)
    }

    /// The approximate area of the text.
    #[must_use]
    pub fn bounds(&self) -> Rect {
        let width = width(&self.text, self.size) * if self.bold { BOLD } else { 1.0 };
        let x = match self.align {
            Align::Start => self.at.x,
            Align::Middle => self.at.x - width / 2.0,
            Align::End => self.at.x - width,
        };
        Rect::new(x, self.at.y - 0.6 * self.size, width, 1.2 * self.size)
    }
}

/// Bold text is wider.
pub(crate) const BOLD: f32 = 1.13;

impl Keys {
    /// A piece of the key line that only has a name.
    pub(crate) fn named(cluster: ClusterId, frame: Rect, name: String, hue: u16) -> Self {
        let size = (0.58 * frame.h).max(LEAST_LETTERS);
        let things = Vec::new();
        Self {
            cluster,
            frame,
            name,
            from: None,
            planned: false,
            hue,
            grip: None,
            served: true,
            size,
            things,
            more: 0,
        }
    }

    /// Where the name begins, if keys follow it.
    pub(crate) fn name_from(&self) -> f32 {
        self.plate().map_or(self.frame.x, |(_, plate)| plate.right()) + 0.7 * self.size
    }

    /// The area of one of its keys. The number of the other keys has the last one.
    pub(crate) fn room_of(&self, place: usize) -> Rect {
        let left = self.name_from() + BOLD * width(&self.name, self.size) + 0.5 * self.size;
        let w = (self.frame.right() - left) / (self.things.len() + usize::from(self.more > 0)) as f32;
        Rect { x: left + w * place as f32, w, ..self.frame }
    }

    /// The area of the letter on the border before this piece.
    pub(crate) fn plate(&self) -> Option<(String, Rect)> {
        let from = clip(self.from.as_ref()?, self.size, 6.0 * self.size);
        let arrows = if self.grip.is_some() { 1.1 * self.size } else { 0.0 };
        let half = (width(&from, self.size) / 2.0 + 0.4 * self.size).max(self.frame.h / 2.0) + arrows;
        let x = self.grip.map_or(self.frame.x, |grip| grip.x);
        // At the edge of the stage, the whole letter stays visible.
        let x = if self.frame.x >= 0.0 { x.max(half + 8.0) } else { x };
        Some((from, Rect::new(x - half, self.frame.y, 2.0 * half, self.frame.h)))
    }
}

impl Title {
    /// The approximate area of the name and the epoch.
    #[must_use]
    pub fn room(&self) -> Rect {
        if self.is_stacked {
            return Rect::centred(
                self.at,
                self.width_of_name().max(width(&self.epoch, self.size)),
                2.3 * self.size,
            );
        }
        let wide = self.width_of_name() + width(&self.after_name(), self.size);
        Rect::new(self.at.x - wide / 2.0, self.at.y - 0.6 * self.size, wide, 1.2 * self.size)
    }

    /// This area, and that of the status.
    pub fn areas(&self) -> impl Iterator<Item = Rect> + use<> {
        std::iter::once(self.room()).chain(self.status.as_ref().map(Status::room))
    }

    /// The width of the bold name, with the space after it.
    pub(crate) fn width_of_name(&self) -> f32 {
        BOLD * width(&self.name, self.size) + 0.15 * self.size
    }

    pub(crate) fn after_name(&self) -> String {
        if self.epoch.is_empty() { String::new() } else { format!("\u{b7} {}", self.epoch) }
    }
}

impl Status {
    /// The approximate area of the text.
    #[must_use]
    pub fn room(&self) -> Rect {
        let wide = width(&self.text, self.size);
        let x = match self.align {
            Align::Start => self.at.x,
            Align::Middle => self.at.x - wide / 2.0,
            Align::End => self.at.x - wide,
        };
        Rect::new(x, self.at.y - 0.6 * self.size, wide, 1.2 * self.size)
    }
}

impl Bridge {
    /// The approximate area of the word.
    #[must_use]
    pub fn room(&self) -> Rect {
        let wide = BOLD * width(&self.text, self.size);
        Rect::new(self.at.x - wide / 2.0, self.at.y - 0.6 * self.size, wide, 1.2 * self.size)
    }

    /// This area, and that of the arrow.
    pub fn areas(&self) -> impl Iterator<Item = Rect> + use<> {
        let (from, to) = self.arrow;
        let barb = to.minus(from).direction().left().times(0.45 * self.size);
        [self.room(), Rect::around(&[from.plus(barb), to.minus(barb)])].into_iter()
    }
}

impl Pips {
    /// The area of the row.
    #[must_use]
    pub fn bounds(&self) -> Rect {
        self.pips
            .iter()
            .map(|pip| Rect::square(pip.at, self.radius))
            .reduce(|a, b| a.joined(&b))
            .unwrap_or_default()
    }
}
