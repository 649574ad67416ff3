//! The marks that count votes.

use recraft_protocol::types::{ClusterId, NodeId};

use crate::geometry::{Bow, Point, Rect};
use crate::text::width;

use super::BOLD;

/// The votes of one candidate. In a joint phase without a candidate, it says what a new leader needs.
#[derive(Clone, Debug, PartialEq)]
pub struct Ballots {
    pub cluster: ClusterId,
    pub candidate: Option<NodeId>,
    pub hue: u16,
    /// One for each majority that is needed, from left to right. The word AND is between them.
    pub trays: Vec<Tray>,
    /// The size of the sentences and names. All other lengths follow from it.
    pub size: f32,
}

/// A group of voters, of which a majority is needed.
#[derive(Clone, Debug, PartialEq)]
pub struct Tray {
    pub frame: Rect,
    /// Empty if there is room only for the sentence.
    pub ballots: Vec<Ballot>,
    pub form: BallotForm,
    /// Whether the candidate needs more votes of this group. Then the tray is yellow.
    pub lacks_votes: bool,
    /// Such as "1 vote, needs 2". It is below the ballots, or in their place.
    pub sentence: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Ballot {
    pub voter: NodeId,
    pub name: String,
    /// The middle of its circle and its name together.
    pub x: f32,
    /// Whether the candidate has received this vote.
    pub is_given: bool,
}

/// How much room a ballot takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BallotForm {
    NameBeside,
    /// The name is in the place of the tick.
    NameInside,
}

/// An arrow from a voter to the candidate that has its vote.
#[derive(Clone, Debug, PartialEq)]
pub struct VoteArrow {
    pub voter: NodeId,
    pub path: Bow,
    /// The shares of the path between which it is not drawn, because a text is there.
    pub gap: Option<[f32; 2]>,
    pub hue: u16,
}

impl VoteArrow {
    /// The parts of the path that are drawn.
    pub fn pieces(&self) -> impl Iterator<Item = Bow> + use<> {
        self.path.without(self.gap)
    }
}

impl BallotForm {
    /// The radius of the circle for this text size.
    pub(crate) fn radius(self, size: f32) -> f32 {
        match self {
            Self::NameBeside => (1.3 * size - 7.4).max(0.5 * size),
            Self::NameInside => 0.95 * size,
        }
    }

    /// The width of a ballot with this name.
    pub(crate) fn width(self, name: &str, size: f32) -> f32 {
        let circle = 2.0 * self.radius(size);
        match self {
            Self::NameBeside => circle + 0.35 * size + BOLD * width(name, size),
            Self::NameInside => circle,
        }
    }
}

impl Tray {
    /// The height of the line below a tray, relative to the text size.
    pub(crate) const SENTENCE: f32 = 1.45;

    /// The area of its sentence.
    pub(crate) fn sentence_area(&self, size: f32) -> Rect {
        let middle = self.frame.centre();
        let y = if self.ballots.is_empty() { middle.y } else { self.frame.bottom() + 0.85 * size };
        Rect::centred(Point { y, ..middle }, BOLD * width(&self.sentence, size), 1.2 * size)
    }
}

impl Ballots {
    pub(crate) fn and() -> &'static str {
        recraft_i18n::t!("AND")
    }

    /// The width of the black plate between two trays.
    pub(crate) fn and_width(size: f32) -> f32 {
        BOLD * width(Self::and(), size) + (2.0 * size - 18.0).max(0.5 * size)
    }

    /// The plate between two trays.
    pub(crate) fn and_between(left: Rect, right: Rect, size: f32) -> Rect {
        let middle = Point { x: f32::midpoint(left.right(), right.x), y: left.centre().y };
        Rect::centred(middle, Self::and_width(size), (0.76 * left.h).max(1.4 * size))
    }

    /// The first such plate. `None` if one majority is enough.
    pub(crate) fn and_area(&self) -> Option<Rect> {
        let [left, right, ..] = &self.trays[..] else { return None };
        Some(Self::and_between(left.frame, right.frame, self.size))
    }

    /// The area of the trays with their sentences.
    #[must_use]
    pub fn bounds(&self) -> Rect {
        let areas = self.trays.iter().map(|tray| tray.frame.joined(&tray.sentence_area(self.size)));
        areas.reduce(|a, b| a.joined(&b)).unwrap_or_default()
    }
}
