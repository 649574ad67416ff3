//! The one placer of all labels. No label covers another label, a node, a crown or a cell, and none leaves the stage.
//!
//! A label is a list of finished choices, the best first: the same text at other places, and shorter forms of it. The
//! labels choose in the order of their [`Rank`], and each takes its first choice that is free. So if room is scarce, the
//! lowest is dropped first. A status moves out of the way of a vote's arrow if it loses no word by that. The labels of
//! messages come last.
//!
//! Some texts are no labels: those in a node, a log, the key line, the board or the strip of ballots. Two others stand in
//! front of the picture on purpose, and follow what they are about: the text of a gesture, and the number of a swarm.

use recraft_sim::order::Order;

use crate::geometry::{Point, Rect};
use crate::scene::{Mark, Scene};

use super::space::Space;

/// The number of places that are tried on each side of the middle of a line.
const PLACES_ASIDE: u32 = 10;

/// How important a label is. The most important comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// The layout has kept room for it, which no other label may take.
    Reserved,
    Harm,
    /// The caption names it.
    Named,
    /// Where it stands says what it reaches.
    PlacedClient,
    /// Nothing else names a cluster.
    Title,
    Status,
    Client,
    /// A setting of a node. It can stand above or below the node, so it chooses last.
    Setting,
}

impl Rank {
    /// Whether the label stays if no choice is free. Then it takes the one that covers least.
    const fn is_never_dropped(self) -> bool {
        matches!(self, Self::Reserved | Self::Harm | Self::PlacedClient | Self::Title | Self::Setting)
    }
}

/// One form of a label at one place.
struct Choice {
    marks: Vec<Mark>,
    areas: Vec<Rect>,
}

impl Choice {
    fn of(marks: Vec<Mark>) -> Self {
        let areas = marks.iter().flat_map(Mark::areas).collect();
        Self { marks, areas }
    }

    fn is_free(&self, space: &Space) -> bool {
        self.areas.iter().all(|area| space.is_free(area))
    }

    /// Whether it can take the place of a better choice to make way for an arrow. Only a status has such places. Those of
    /// other labels are smaller, far away, or take the room of further labels.
    fn can_replace(&self, better: &Self) -> bool {
        let ([Mark::Title(own)], [Mark::Title(better)]) = (&self.marks[..], &better.marks[..]) else {
            return false;
        };
        let (Some(status), Some(better_status)) = (&own.status, &better.status) else { return false };
        own.room() == better.room() && status.text == better_status.text
    }
}

struct Label<'a> {
    rank: Rank,
    choices: Box<dyn Iterator<Item = Choice> + 'a>,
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
        let choices = choices.map(|mark| Choice::of(vec![mark]));
        self.labels.push(Label { rank, choices: Box::new(choices) });
    }

    /// The same for a label of several marks, which stay together.
    pub(super) fn offer_groups(&mut self, rank: Rank, choices: impl IntoIterator<Item = Vec<Mark>>) {
        let choices: Vec<Choice> = choices.into_iter().map(Choice::of).collect();
        self.labels.push(Label { rank, choices: Box::new(choices.into_iter()) });
    }

    /// Adds the labels to the scene, and takes their room from the space.
    pub(super) fn place(mut self, space: &mut Space, scene: &mut Scene) {
        // Labels of the same rank keep their order.
        self.labels.order_by_key(|label| label.rank);
        for label in self.labels {
            if let Some(Choice { marks, areas }) = choose(label, space) {
                space.take(areas);
                scene.marks.extend(marks);
            }
        }
    }
}

fn choose(Label { rank, mut choices }: Label, space: &Space) -> Option<Choice> {
    let mut blocked = Vec::new();
    while let Some(choice) = choices.next() {
        if choice.is_free(space) {
            return Some(beside_arrows(choice, choices, space));
        }
        blocked.push(choice);
    }
    if !rank.is_never_dropped() {
        return None;
    }
    let covered = |choice: &Choice| choice.areas.iter().map(|area| space.covered_by(area)).sum::<f32>();
    let weighed = blocked.into_iter().map(|choice| (covered(&choice), choice));
    weighed.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, choice)| choice)
}

/// The best free choice, unless an arrow crosses it and a later one says the same beside all arrows.
fn beside_arrows(best: Choice, mut later: impl Iterator<Item = Choice>, space: &Space) -> Choice {
    if !space.has_arrow_in(&best.areas) {
        return best;
    }
    let is_better = |other: &Choice| {
        other.can_replace(&best) && other.is_free(space) && !space.has_arrow_in(&other.areas)
    };
    later.find(is_better).unwrap_or(best)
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
    use crate::motion::Motion;
    use crate::palette::Ink;
    use crate::scene::Words;
    use crate::view::View;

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
        placer.place(&mut Space::around(&scene, &[], &view, &Motion::new()), &mut scene);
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
