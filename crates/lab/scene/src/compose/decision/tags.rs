//! Writes on the lower rim of each node what a turn must know of it.

use recraft_explain::waiting::Tally;
use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_sim::order::Order;

use crate::compose::ballots;
use crate::geometry::{Rect, limited, pt};
use crate::layout::LEAST_LETTERS;
use crate::scene::{BOLD, Mark, NodeMark, Scene, Tag, TagLook, YouMark};
use crate::subject::{Decision, Election, Subject, Vote};
use crate::text::width;

pub(super) fn tags(subject: &Subject, you: NodeId, decision: &Decision, scene: &mut Scene) {
    let tag = |node: &NodeMark| {
        let (text, look) = words(subject, you, decision, node)?;
        let size = (0.3 * node.radius).clamp(LEAST_LETTERS, 16.0);
        let wide = BOLD * width(&text, size) + 1.1 * size;
        let x = limited(node.at.x, wide / 2.0 + 1.0, scene.width - wide / 2.0 - 1.0);
        let frame = Rect::centred(pt(x, node.at.y + node.radius + 0.25 * size), wide, 1.7 * size);
        Some(Tag { node: node.id, frame, text, size, look })
    };
    let mut tags: Vec<Tag> = scene.nodes().filter_map(tag).collect();
    push_apart(&mut tags, scene.width);
    scene.marks.extend(tags.into_iter().map(|tag| Mark::You(YouMark::Tag(tag))));
}

/// A tag can be wider than its node, and reach that of a neighbour. A tag at the edge of the stage stays there.
fn push_apart(tags: &mut [Tag], stage_width: f32) {
    const GAP: f32 = 6.0;
    tags.order_by(|a, b| a.frame.centre().x.total_cmp(&b.frame.centre().x));
    for right in 0..tags.len() {
        for left in 0..right {
            if tags[left].frame.grown(GAP).overlaps(&tags[right].frame) {
                let overlap = tags[left].frame.right() + GAP - tags[right].frame.x;
                let free_at_left = tags[left].frame.x - 1.0;
                let free_at_right = stage_width - 1.0 - tags[right].frame.right();
                let to_right = limited(overlap / 2.0, overlap - free_at_left, free_at_right);
                tags[left].frame.x -= (overlap - to_right).min(free_at_left);
                tags[right].frame.x += to_right;
            }
        }
    }
}

fn words(subject: &Subject, you: NodeId, decision: &Decision, node: &NodeMark) -> Option<(String, TagLook)> {
    if node.id == you {
        return Some((decision.term.clone()?, TagLook::Hue(node.hue)));
    }
    if let Some(election) = subject.elections.iter().find(|election| election.candidate() == Some(node.id))
        && let Some(tally) = count_of(election, you)
    {
        return Some((ballots::in_words(election, tally), TagLook::Lacking));
    }
    if matches!(decision.vote, Some(Vote::Given { to }) if to == node.id) {
        return Some((t!("has your vote").to_owned(), TagLook::Yours));
    }
    decision.old_leaders.contains(node.id).then(|| (t!("old leader").to_owned(), TagLook::Hue(node.hue)))
}

/// The count that a tag can have. The reader's own votes, and several majorities, need trays.
pub(super) fn count_of(election: &Election, you: NodeId) -> Option<&Tally> {
    match &election.tallies[..] {
        [tally] if election.candidate() != Some(you) => Some(tally),
        _ => None,
    }
}
