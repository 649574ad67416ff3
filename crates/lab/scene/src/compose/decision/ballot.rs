//! The reader's vote: a ballot beside their node, on its way, or at the candidate.

use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_sim::order::Order;

use crate::compose::labels::{Placer, Rank};
use crate::compose::you::{is_crossed, ring_radius, words};
use crate::geometry::{Bow, Point, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{Align, Arrow, Mark, Scene, YouMark};
use crate::subject::Vote;

use super::arrows::{Ways, length};

/// A vote that is sent flies at least this share of its way, so that the reader sees it leave.
const ON_ITS_WAY: f32 = 0.5;

/// The share of its way at which the ballot belongs.
pub(super) const fn aim(vote: Option<Vote>) -> f32 {
    match vote {
        None | Some(Vote::Unused) => 0.0,
        Some(Vote::Sent { share, .. }) => share.max(ON_ITS_WAY),
        Some(Vote::Given { .. }) => 1.0,
    }
}

/// A ballot that has left the reader's node.
pub(super) struct Flight {
    pub(super) arrow: Arrow,
    at: Point,
}

impl Flight {
    /// `flown` is the share of its way at which it is now.
    pub(super) fn of(vote: Vote, flown: f32, ways: &Ways) -> Option<Self> {
        let mut arrow = ways.long_arrow(ways.you, vote.candidate()?, Ink::Accent)?;
        let way = arrow.path;
        let length = length(way);
        // The ballot ends on the rim of the candidate, and the arrow points at it.
        let at = way.at(flown.min(1.0 - 0.2 * size(ways.unit) / length));
        if flown < 1.0 {
            arrow.done = flown;
        } else {
            arrow.path = way.stretch(0.0, (1.0 - 0.9 * size(ways.unit) / length).max(0.1));
        }
        Some(Self { arrow, at })
    }
}

fn size(unit: f32) -> f32 {
    (0.67 * unit).clamp(22.0, 34.0)
}

pub(super) fn ballot(
    vote: Option<Vote>,
    flight: Option<&Flight>,
    you: NodeId,
    arrows: &[Bow],
    scene: &mut Scene,
    placer: &mut Placer,
) {
    let size = size(scene.unit);
    let letters = (0.53 * size).max(LEAST_LETTERS);
    let label = |at: Point, align: Align| words(t!("your vote"), at, letters, align);
    let mark = |at: Point| Mark::You(YouMark::Ballot { at, size });
    if let Some(Flight { at, .. }) = flight {
        scene.marks.push(mark(*at));
        // At the candidate, the tag says what it is.
        if let Some(Vote::Sent { .. }) = vote {
            let mut choices = Vec::new();
            for down in [0.0, 0.5, -0.5, 1.0] {
                choices.push(label(at.plus(pt(0.7, down).times(size)), Align::Start));
                choices.push(label(at.plus(pt(-0.7, down).times(size)), Align::End));
            }
            let below = 0.6 * size + 0.7 * letters;
            choices.push(label(at.plus(pt(0.0, below)), Align::Middle));
            choices.push(label(at.plus(pt(0.5 * size, below)), Align::End));
            choices.push(label(at.plus(pt(-0.5 * size, below)), Align::Start));
            choices.order_by_key(|words| is_crossed(words, arrows));
            placer.offer(Rank::Status, choices.into_iter().map(Mark::Words));
        }
    } else if let (Some(Vote::Unused), Some(node)) = (vote, scene.node(you)) {
        let aside = ring_radius(node) + 0.75 * size;
        let line = 0.6 * size + 0.8 * letters;
        let mut choices = Vec::new();
        for (side, align) in [(1.0, Align::Start), (-1.0, Align::End)] {
            let at = node.at.plus(pt(side * aside, -0.1 * node.radius));
            for offset in
                [pt(-0.45 * side * size, line), pt(0.75 * side * size, 0.0), pt(-0.45 * side * size, -line)]
            {
                choices.push((at, label(at.plus(offset), align)));
            }
        }
        for side in [-1.0, 1.0] {
            let at = node.at.plus(pt(0.0, side * (aside + 0.3 * size)));
            choices.push((at, label(at.plus(pt(0.0, side * line)), Align::Middle)));
        }
        choices.order_by_key(|(_, words)| is_crossed(words, arrows));
        let groups = choices.into_iter().map(|(at, words)| vec![mark(at), Mark::Words(words)]);
        placer.offer_groups(Rank::Title, groups);
    }
}
