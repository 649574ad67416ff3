//! The one placer of all labels. No label covers another label, a node, a crown or a cell, and none leaves the stage.
//!
//! A label is a list of finished marks, the best first: the same text at other places, and shorter forms of it. The
//! labels choose in the order of their [`Rank`], and each takes its first choice that is free. So if room is scarce, the
//! lowest is dropped first. The labels of messages come last.

use crate::geometry::Point;
use crate::motion::Motion;
use crate::scene::{Mark, Scene};
use crate::view::View;

use super::space::Space;

/// The number of places that are tried on each side of the middle of a line.
const PLACES_ASIDE: u32 = 10;

/// How important a label is. The most important comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// It is never dropped. If no choice is free, it takes the one that covers least.
    Harm,
    /// The caption names it.
    Named,
    /// It is never dropped either, because nothing else names a cluster.
    Title,
    Status,
    Client,
}

struct Label<'a> {
    rank: Rank,
    choices: Box<dyn Iterator<Item = Mark> + 'a>,
}

/// Collects the labels of a picture.
#[derive(Default)]
pub(super) struct Placer<'a> {
    labels: Vec<Label<'a>>,
}

impl<'a> Placer<'a> {
    /// Adds a label. At most one of its choices gets into the picture.
    pub(super) fn offer(&mut self, rank: Rank, choices: impl IntoIterator<Item = Mark>) {
        let choices: Vec<Mark> = choices.into_iter().collect();
        self.offer_lazily(rank, choices.into_iter());
    }

    /// The same for choices that do not read the scene. Each is made only if those before it are not free. Nearly always, the
    /// first one is.
    pub(super) fn offer_lazily(&mut self, rank: Rank, choices: impl Iterator<Item = Mark> + 'a) {
        self.labels.push(Label { rank, choices: Box::new(choices) });
    }

    /// Adds the labels to the scene, around all that is in it. Returns what is left for the labels of messages.
    pub(super) fn place(mut self, view: &View, motion: &Motion, scene: &mut Scene) -> Space {
        let mut space = Space::around(scene, view, motion);
        // Labels of the same rank keep their order.
        self.labels.sort_by_key(|label| label.rank);
        for label in self.labels {
            if let Some(mark) = choose(label, &space) {
                space.take(mark.areas());
                scene.marks.push(mark);
            }
        }
        space
    }
}

fn choose(Label { rank, choices }: Label, space: &Space) -> Option<Mark> {
    let mut blocked = Vec::new();
    for mark in choices {
        if mark.areas().iter().all(|area| space.is_free(area)) {
            return Some(mark);
        }
        blocked.push(mark);
    }
    if !matches!(rank, Rank::Harm | Rank::Title) {
        return None;
    }
    let covered = |mark: &Mark| mark.areas().iter().map(|area| space.covered_by(area)).sum::<f32>();
    let weighed = blocked.into_iter().map(|mark| (covered(&mark), mark));
    weighed.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, mark)| mark)
}

/// Places along a line: first its middle, and then both sides in turn.
pub(super) fn from_the_middle(from: Point, to: Point) -> impl Iterator<Item = Point> + Clone {
    (0..=2 * PLACES_ASIDE).map(move |step| {
        let aside = 0.5 * step.div_ceil(2) as f32 / PLACES_ASIDE as f32;
        from.towards(to, if step.is_multiple_of(2) { 0.5 + aside } else { 0.5 - aside })
    })
}

#[cfg(test)]
mod tests {
    use crate::geometry::pt;
    use crate::palette::Ink;
    use crate::scene::Words;

    use super::*;

    /// Places these labels, each with its possible distances from the left edge. Returns where they are.
    fn placed(labels: &[(Rank, &'static str, &[f32])]) -> Vec<String> {
        let view = View::sized(300.0, 100.0);
        let mut scene = Scene { width: view.width, height: view.height, ..Scene::default() };
        let mut placer = Placer::default();
        for &(rank, text, places) in labels {
            placer.offer(
                rank,
                places.iter().map(|&x| Mark::Words(Words::new(text, pt(x, 50.0), 14.0, Ink::Text))),
            );
        }
        placer.place(&view, &Motion::new(), &mut scene);
        scene.words().map(|words| format!("{} {}", words.text, words.at.x)).collect()
    }

    #[test]
    fn the_lowest_label_gives_way_and_is_dropped_first() {
        let labels: [(_, _, &[f32]); 3] = [
            (Rank::Client, "client", &[50.0, 150.0]),
            (Rank::Status, "status", &[50.0, 150.0]),
            (Rank::Title, "title", &[50.0, 150.0]),
        ];
        assert_eq!(placed(&labels), ["title 50", "status 150"]);
    }

    #[test]
    fn only_harm_stays_without_a_free_place() {
        assert_eq!(placed(&[(Rank::Named, "named", &[0.0, 5.0])]), [""; 0]);
        assert_eq!(placed(&[(Rank::Harm, "harm", &[0.0, 5.0])]), ["harm 5"]);
    }
}
