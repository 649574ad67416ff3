//! A line that the user draws between nodes. It splits a cluster, or cuts the network: the user chooses.

use recraft_protocol::types::NodeSet;
use recraft_scene::cutting::parted;
use recraft_scene::geometry::Point;
use recraft_scene::view::Grip;
use recraft_sim::command::Command;
use recraft_sim::world::World;
use recraft_words::t;

use crate::page::Page;
use crate::session::Action;
use crate::session::draft::Draft;

use super::Stage;

pub(super) struct DrawnLine {
    ends: (Point, Point),
    /// The nodes on one side of the line, without those of the cluster that it can split.
    apart: NodeSet,
    meaning: Meaning,
}

enum Meaning {
    /// The session has the draft of the split. `part` is the number of its part on the side of [`DrawnLine::apart`].
    SplitOrCut { part: usize },
    /// `why` is the reason why the line cannot split a cluster now.
    OnlyCut { why: String },
}

/// The split that a line can mean.
struct Split {
    draft: Draft,
    /// The number of its part on the left side of the line.
    part: usize,
}

impl Stage {
    /// Asks what a line means. If it can only cut the network, the buttons are the same, and say why.
    pub(super) fn divide(&mut self, ends: (Point, Point), page: &mut Page) {
        let world = page.session.world();
        let mut apart = self.motion.beyond(ends);
        let rest = world.everyone().without(&apart);
        if page.session.dare().is_some() && !apart.is_empty() && !rest.is_empty() {
            // Here a line can only mean a cut. It replaces the last one.
            let smaller = if apart.len() <= rest.len() { apart } else { rest };
            self.hand.cutting = false;
            self.motion.keep_line(ends, true);
            return page.act(Action::Do(Command::Partition { groups: vec![smaller] }));
        }
        let meaning = match self.split_along(ends, world) {
            Ok(Split { draft, part }) => {
                if let Draft::Split(split) = &draft {
                    // The user can still move these nodes to the other part.
                    apart = apart.without(&split.homes().map(|(node, _)| node).collect());
                }
                page.act(Action::Plan(draft));
                Meaning::SplitOrCut { part }
            }
            Err(why) if self.motion.divided(world.partition(), ends).is_some() => {
                page.act(Action::Edit(None));
                Meaning::OnlyCut { why }
            }
            Err(_) => {
                return page.complain(t!(
                    "That line does not separate any nodes. Draw it between nodes that can reach each other."
                ));
            }
        };
        // The scissors draw only one line. The next drag moves the stage again.
        self.hand.cutting = false;
        self.line = Some(DrawnLine { ends, apart, meaning });
    }

    /// # Errors
    /// Says why the line can only cut the network.
    fn split_along(&self, line: (Point, Point), world: &World) -> Result<Split, String> {
        let running = world.clusters().into_iter().filter(|view| !view.ended);
        let mut divided = running
            .filter_map(|view| Some((view.cluster, self.motion.halves(&view.configuration.members, line)?)));
        let (cluster, halves) = divided.next().ok_or_else(|| {
            t!("This line cannot split a cluster, because it does not go between the nodes of one.")
        })?;
        if divided.next().is_some() {
            return Err(
                t!("This line goes through several clusters. Only one cluster can split at a time.").into()
            );
        }
        let beyond = self.motion.beyond(line);
        let part = usize::from(halves[1].iter().any(|node| beyond.contains(node)));
        Ok(Split { draft: Draft::split_along(cluster, &halves, world)?, part })
    }

    /// The run has gone on, so the line can perhaps split the cluster now.
    pub fn reconsider_line(&mut self, page: &mut Page) {
        let Some(DrawnLine { ends, meaning: Meaning::OnlyCut { .. }, .. }) = self.line else { return };
        if page.session.draft().is_some() || page.session.editor().is_some() {
            // The user plans something else.
            self.line = None;
            return;
        }
        match self.split_along(ends, page.session.world()) {
            Ok(_) => self.divide(ends, page),
            Err(why) => {
                if let Some(line) = &mut self.line {
                    line.meaning = Meaning::OnlyCut { why };
                }
            }
        }
    }

    /// Forgets a line that can only cut the network. Returns whether there was one.
    pub fn forget_line(&mut self) -> bool {
        self.line.take_if(|line| matches!(line.meaning, Meaning::OnlyCut { .. })).is_some()
    }

    /// Why the line that the user has drawn can only cut the network. `None` if there is no such line.
    pub fn only_cuts(&self) -> Option<&str> {
        match &self.line.as_ref()?.meaning {
            Meaning::OnlyCut { why } => Some(why),
            Meaning::SplitOrCut { .. } => None,
        }
    }

    /// What the picture shows in the user's hand. A line that can only cut stays, because no draft shows its two sides.
    pub(super) fn grip(&self) -> Grip {
        if let Grip::Free = self.hand.grip
            && let Some(DrawnLine { ends: (from, to), meaning: Meaning::OnlyCut { .. }, .. }) = self.line
        {
            return Grip::Line(from, to);
        }
        self.hand.grip
    }

    /// Cuts the network between the two groups that the user has drawn and perhaps changed.
    pub fn cut_here(&mut self, page: &mut Page) {
        let Some(DrawnLine { ends, mut apart, meaning }) = self.line.take() else { return };
        if let Meaning::SplitOrCut { part } = meaning
            && let Some(Draft::Split(draft)) = page.session.draft()
            && let Some(part) = draft.proposed().get(part)
        {
            apart = part.members.union(&apart);
        }
        let world = page.session.world();
        let sides = world.partition().map_or_else(|| vec![world.everyone()], <[NodeSet]>::to_vec);
        page.act(Action::Edit(None));
        let Some(groups) = parted(&sides, &apart) else {
            return page.complain(t!("These nodes cannot reach each other already."));
        };
        self.motion.keep_line(ends, page.session.world().partition().is_none());
        page.act(Action::Do(Command::Partition { groups }));
    }
}
