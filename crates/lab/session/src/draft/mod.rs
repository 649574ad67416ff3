//! Drafts of splits and merges: what the user has chosen, whether it is possible, and what it would change. A draft does
//! not change the run. When it is finished, it becomes a command.
//!
//! The session has at most one draft. The stage shows it, while the user changes it there or in the inspector.

mod merge;
mod split;

use recraft_protocol::config::Stage;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scene::facts::SceneFacts;
use recraft_scene::proposal::Proposal;
use recraft_sim::command::{Command, Part};
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

use super::{Editor, Session};

pub use merge::MergeDraft;
pub use split::{SplitDraft, only_copy, parts_max};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Draft {
    Split(SplitDraft),
    Merge(MergeDraft),
}

/// The draft with the colours that the stage gives to the new clusters, as hues in degrees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Planned {
    pub draft: Draft,
    pub hues: Vec<u16>,
}

/// A change of the draft.
#[derive(Clone, Debug, PartialEq)]
pub enum Redraft {
    /// Split evenly into this number of subclusters.
    Parts(usize),
    /// Move a node to the next subcluster.
    SendOn(NodeId),
    /// Move a node to the subcluster of another node.
    Join(NodeId, NodeId),
    /// Put a key between two subclusters.
    Cut(usize, String),
    /// Move the boundary with this number from a key, by this share of all keys.
    Shift(usize, String, f32),
    /// Add a cluster to the merge, or remove it.
    With(ClusterId),
    /// Keep a node in the merged cluster, or leave it out.
    Keep(NodeId),
}

impl Draft {
    /// An even split of a cluster into two. `None` if the cluster has ended, or has only one node.
    pub fn split(cluster: ClusterId, world: &World) -> Option<Self> {
        let view = world.cluster(cluster).filter(|view| !view.ended)?;
        let members = &view.configuration.members;
        if members.len() < 2 {
            return None;
        }
        let is_down = |node: &NodeId| world.server(*node).is_none_or(|server| !server.is_up());
        let down: NodeSet = members.iter().filter(is_down).collect();
        let draft = SplitDraft::even(cluster, members, &down, view.ranges(), 2);
        Some(Self::Split(draft.named(world.next_cluster())))
    }

    /// The merge of a cluster with another, or with the only other one.
    pub fn merge(coordinator: ClusterId, with: Option<ClusterId>, world: &World) -> Self {
        let all = candidates(coordinator, world);
        let only = || if let [_, other] = &all[..] { Some(other.cluster) } else { None };
        Self::Merge(MergeDraft::with(coordinator, with.or_else(only)))
    }

    pub const fn cluster(&self) -> ClusterId {
        match self {
            Self::Split(draft) => draft.cluster,
            Self::Merge(draft) => draft.coordinator,
        }
    }

    /// The command, if the change is possible.
    pub fn command(&self, world: &World) -> Option<Command> {
        match self {
            Self::Split(draft) => draft.command(),
            Self::Merge(draft) => draft.command(&candidates(draft.coordinator, world)),
        }
    }

    /// What people must know before they carry out the change.
    pub fn warning(&self, world: &World) -> Option<String> {
        self.command(world)?;
        match self {
            Self::Split(draft) => draft.warning(world.names()),
            Self::Merge(_) => None,
        }
    }

    /// What the stage shows of the draft.
    pub fn proposal(&self, world: &World) -> Proposal {
        match self {
            Self::Split(draft) => Proposal::Split(draft.plan()),
            Self::Merge(draft) => {
                let all = candidates(draft.coordinator, world);
                let others = draft.participants(&all).map(|part| part.cluster);
                Proposal::Merge(draft.coordinator, others.filter(|&part| part != draft.coordinator).collect())
            }
        }
    }

    /// The new clusters with their names, as they are chosen now.
    pub fn outcome(&self, world: &World) -> Vec<(ClusterId, Part)> {
        match self {
            Self::Split(draft) => (0..).map(|part| draft.name(part)).zip(draft.proposed()).collect(),
            Self::Merge(draft) => {
                let (_, part) = draft.proposed(&candidates(draft.coordinator, world));
                vec![(world.next_cluster(), part)]
            }
        }
    }

    fn hues(&self, world: &World) -> Vec<u16> {
        let Proposal::Split(plan) = self.proposal(world) else { return Vec::new() };
        let proposal = Proposal::Split(plan.clone());
        let facts = SceneFacts::with(world, Some(&proposal));
        plan.subs.iter().map(|sub| facts.hue(sub.cluster)).collect()
    }

    /// Whether the clusters are still as they were when the draft was started.
    fn fits(&self, world: &World) -> bool {
        let stable = |cluster| {
            world.cluster(cluster).filter(|view| !view.ended && view.configuration.stage == Stage::Stable)
        };
        match self {
            Self::Split(draft) => stable(draft.cluster)
                .is_some_and(|view| draft.fits(draft.cluster, &view.configuration.members, view.ranges())),
            Self::Merge(draft) => stable(draft.coordinator).is_some(),
        }
    }

    fn change(&mut self, change: Redraft) {
        match (self, change) {
            (Self::Split(draft), Redraft::Parts(parts)) => *draft = draft.with_parts(parts),
            (Self::Split(draft), Redraft::SendOn(node)) => draft.send_on(node),
            (Self::Split(draft), Redraft::Join(node, other)) => {
                let home = draft.homes().find(|(member, _)| *member == other).map(|(_, home)| home);
                if let Some(home) = home {
                    draft.send(node, home);
                }
            }
            (Self::Split(draft), Redraft::Cut(place, key)) => draft.cut(place, &key),
            (Self::Split(draft), Redraft::Shift(place, from, by)) => draft.shift(place, &from, by),
            (Self::Merge(draft), Redraft::With(cluster)) => draft.toggle(cluster),
            (Self::Merge(draft), Redraft::Keep(node)) => toggle(&mut draft.left_out, node),
            _ => {}
        }
    }
}

/// The clusters that can merge: the coordinator, and then the others.
pub fn candidates(coordinator: ClusterId, world: &World) -> Vec<ClusterView> {
    let running = || world.clusters().into_iter().filter(|view| !view.ended);
    let (own, others): (Vec<_>, Vec<_>) = running().partition(|view| view.cluster == coordinator);
    own.into_iter().chain(others).collect()
}

/// Adds a node to a set, or removes it if the set contains it.
pub fn toggle(nodes: &mut NodeSet, node: NodeId) {
    if !nodes.remove(node) {
        nodes.insert(node);
    }
}

impl Session {
    /// The split or merge that the user is planning.
    pub const fn draft(&self) -> Option<&Draft> {
        self.draft.as_ref()
    }

    /// The draft for the inspector.
    pub fn planned(&self) -> Option<Planned> {
        let draft = self.draft.clone()?;
        Some(Planned { hues: draft.hues(self.world()), draft })
    }

    /// The draft that the user has started on the stage. It has its buttons there, and no editor.
    pub fn draft_by_hand(&self) -> Option<&Draft> {
        if self.selected.editor.is_some() {
            return None;
        }
        self.draft.as_ref()
    }

    /// The draft for an editor that has just opened.
    pub(super) fn draft_for(&self, cluster: ClusterId, editor: Editor) -> Option<Draft> {
        match editor {
            Editor::Split => Draft::split(cluster, self.world()),
            Editor::Merge(with) => Some(Draft::merge(cluster, with, self.world())),
            Editor::Members | Editor::Recovery => None,
        }
    }

    pub(super) fn change_draft(&mut self, change: Redraft) {
        if let Some(draft) = &mut self.draft {
            draft.change(change);
        }
    }

    /// Starts again if a cluster has changed. Without an editor, the draft is given up.
    pub(super) fn renew_stale_draft(&mut self) {
        if self.draft.as_ref().is_none_or(|draft| draft.fits(self.history.world())) {
            return;
        }
        let cluster = self.draft.take().map(|draft| draft.cluster());
        self.draft =
            cluster.zip(self.selected.editor).and_then(|(cluster, editor)| self.draft_for(cluster, editor));
    }
}
