//! Decides whether the picture shows the links that are cut, or those that work. Among many cuts, the reader could not see who can
//! still talk.

use recraft_i18n::t;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::order::Order;

use crate::geometry::{Rect, pt};
use crate::layout::{LEAST_LETTERS, Outline, Places};
use crate::palette::Ink;
use crate::scene::{Mark, Words};
use crate::subject::Subject;

use super::labels::{Placer, Rank, from_the_middle};

/// So many cuts are easy to read, even in a small cluster.
const FEW_CUTS: usize = 2;

#[derive(Default)]
pub(super) struct Links {
    /// The cuts that have a mark of their own.
    pub(super) cut: Vec<(NodeId, NodeId)>,
    pub(super) working: Vec<(NodeId, NodeId)>,
    /// The nodes between which a missing line means a cut.
    pub(super) sparse_nodes: NodeSet,
    /// The boxes around their clusters.
    sparse_frames: Vec<Rect>,
}

impl Links {
    pub(super) fn of(subject: &Subject, places: &Places) -> Self {
        let mut links = Self { cut: subject.cut_links.clone(), ..Self::default() };
        if subject.knows_all_cuts && !links.cut.is_empty() {
            links.cut.order_by(Ord::cmp);
            for outline in &places.outlines {
                links.invert_if_sparse(outline, subject);
            }
        }
        links
    }

    /// Replaces the cuts in a cluster with its working links, if at least half are cut. A cut in one direction keeps its arrow.
    fn invert_if_sparse(&mut self, outline: &Outline, subject: &Subject) {
        let sides = subject.sides(&outline.nodes);
        let mut dead = Vec::new();
        let mut working = Vec::new();
        let mut count = 0;
        for one in outline.nodes.iter() {
            for other in outline.nodes.iter().filter(|other| *other > one) {
                count += 1;
                let are_on_one_side = sides.iter().any(|side| side.contains(one) && side.contains(other));
                match [(one, other), (other, one)].map(|link| self.cut.binary_search(&link).is_ok()) {
                    [true, true] => dead.push((one, other)),
                    [false, false] if are_on_one_side => working.push((one, other)),
                    _ => {}
                }
            }
        }
        if dead.len() <= FEW_CUTS || 2 * dead.len() < count || working.is_empty() {
            return;
        }
        self.cut.retain(|&(from, to)| dead.binary_search(&(from.min(to), from.max(to))).is_err());
        self.working.extend(working);
        self.sparse_nodes = self.sparse_nodes.union(&outline.nodes);
        self.sparse_frames.push(outline.frame);
    }

    /// Says at the edge of each such cluster what its lines mean.
    pub(super) fn explain(&self, placer: &mut Placer) {
        for frame in &self.sparse_frames {
            let rows = [frame.bottom(), frame.bottom() - 0.6 * LEAST_LETTERS, frame.y];
            // An oval touches its box only in the middle.
            let middles = rows.into_iter().map(|y| pt(frame.centre().x, y));
            let edges = rows.into_iter().flat_map(|y| from_the_middle(pt(frame.x, y), pt(frame.right(), y)));
            let places: Vec<_> = middles.chain(edges).collect();
            let texts = [t!("Other links in this cluster are cut"), t!("Other links here are cut")];
            let notes = texts.into_iter().flat_map(|text| {
                places
                    .iter()
                    .map(move |&at| Words { ground: true, ..Words::new(text, at, LEAST_LETTERS, Ink::Text) })
            });
            placer.offer(Rank::Title, notes.map(Mark::Words));
        }
    }
}
