//! The epochs of a node that has fallen behind, as stairs. It climbs one step with each pull. The lesson shows them
//! below a caption about the node.

use recraft_protocol::types::{ClusterId, EpochTerm, NodeId};
use recraft_scene::palette::{Theme, Tone};
use recraft_words::{NodeNames, t};
use yew::prelude::*;

use crate::session::{LessonCard, Selection, Session};
use crate::ui::colour::css;
use crate::ui::element::{div, el, span};

/// With this many epochs, the stairs stay visible when the node has reached the last one.
const TALL: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stairs {
    node: NodeId,
    steps: Vec<Step>,
}

/// The time of a node in one cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Step {
    cluster: ClusterId,
    hue: u16,
    /// The epoch with the latest term that the node or its cluster has reached.
    at: EpochTerm,
    /// Whether the node is in this cluster now.
    is_here: bool,
    /// Whether the node has entered it.
    is_reached: bool,
}

impl Stairs {
    /// The stairs of the first node that the caption marks. `None` if this node has not fallen behind.
    pub fn of(card: &LessonCard, session: &Session) -> Option<Self> {
        let node = card.shows().into_iter().find_map(|shown| match shown {
            Selection::Node(node) => Some(node),
            _ => None,
        })?;
        let world = session.world();
        let (own, at) = {
            let node = world.server(node)?.node()?;
            (node.cluster()?, node.at())
        };
        let lineage = world.lineage();
        let before = |cluster: &ClusterId| match lineage.get(*cluster)?.parents[..] {
            [parent] => Some(parent),
            _ => None,
        };
        let after = |cluster: &ClusterId| {
            lineage.children(*cluster).find(|heir| heir.members.contains(node)).map(|heir| heir.cluster)
        };
        let mut path: Vec<ClusterId> = std::iter::successors(Some(own), before).collect();
        path.reverse();
        let here = path.len() - 1;
        path.extend(std::iter::successors(after(&own), after));
        if here + 1 == path.len() && path.len() < TALL {
            return None;
        }
        let step = |(place, &cluster): (usize, &ClusterId)| {
            let epoch = lineage.get(cluster)?.epoch;
            let led = world.cluster(cluster).filter(|view| !view.ended).map(|view| view.term);
            let at = if place == here { at } else { EpochTerm { epoch, term: led.unwrap_or_default() } };
            let is_here = place == here;
            let is_reached = place <= here;
            Some(Step { cluster, hue: session.hue_of(cluster), at, is_here, is_reached })
        };
        Some(Self { node, steps: path.iter().enumerate().filter_map(step).collect() })
    }

    pub fn draw(&self, theme: Theme, names: &NodeNames) -> Html {
        let one = |(place, step): (usize, &Step)| {
            let ink = |tone| css(step.hue, 2, tone, theme);
            let ground = ink(Tone::Tint);
            let text = ink(Tone::Word);
            el("li")
                .class("stair")
                .class_if("reached", step.is_reached)
                .style(format!("--step:{place};--tint:{ground};--hue:{text}"))
                .child(
                    span("box").child(el("strong").child(t!("epoch {epoch}", epoch = step.at.epoch))).child(
                        if step.at.term > 0 || step.is_here {
                            t!("{cluster} · term {term}", cluster = step.cluster, term = step.at.term)
                        } else {
                            step.cluster.to_string()
                        },
                    ),
                )
                .child(
                    step.is_here
                        .then(|| span("here").child(t!("{node} is here", node = names.of(self.node)))),
                )
        };
        div("stairs-pane")
            .child(
                el("ol")
                    .class("stairs")
                    .label(t!("The epochs of {node}", node = names.of(self.node)))
                    .style(format!("--steps:{}", self.steps.len()))
                    .children(self.steps.iter().enumerate().map(one)),
            )
            .into()
    }
}

#[cfg(test)]
mod tests {
    use crate::features::lessons::course::english;
    use crate::session::{Action, LessonStep, Preset};

    use super::*;

    #[test]
    fn a_lagging_node_climbs_one_epoch_with_each_pull() {
        let lesson = english().into_iter().find(|lesson| lesson.name.starts_with("19-")).unwrap();
        let mut session = Session::new(Preset::Five, 1);
        session.play_lesson(lesson.clone(), 0);
        let mut seen = Vec::new();
        for place in 0..lesson.script.beats.len() {
            session.act(Action::Lesson(LessonStep::To(place)));
            let stairs = Stairs::of(&session.lesson().unwrap(), &session);
            let here = stairs.map(|stairs| {
                let here = stairs.steps.iter().position(|step| step.is_here);
                (stairs.node.0, here, stairs.steps.len())
            });
            if let Some(here) = here.filter(|here| seen.last() != Some(here)) {
                seen.push(here);
            }
        }
        assert_eq!(seen, [(9, Some(0), 3), (9, Some(1), 3), (9, Some(2), 3)]);
    }
}
