//! Which nodes have to do with each other: they send messages, vote, or are members of one cluster.

use crate::event::{Event, Node, Vote, What};
use crate::trace::Trace;

/// For each node, another node of its group. The last one in this chain names the group.
#[derive(Clone, Debug, Default)]
pub(super) struct Groups(Vec<usize>);

impl Groups {
    pub(super) fn join_peers(&mut self, trace: &Trace, event: &Event) {
        let facts = &event.facts;
        if let What::Sent(id) | What::Received(id) = event.what {
            let message = trace.message(id);
            message.from.into_iter().chain(message.to).for_each(|other| self.join(event.node, other));
        }
        if let Some(Vote::For(other)) = facts.vote {
            self.join(event.node, other);
        }
        let config = facts.config.iter().flatten();
        let members =
            config.flat_map(|config| config.voters.iter().chain(&config.outgoing).chain(&config.learners));
        facts.leader.iter().chain(members).for_each(|other| self.join(event.node, *other));
    }

    /// Whether all these nodes belong to one group.
    pub(super) fn are_one(&self, nodes: &[Node]) -> bool {
        nodes.windows(2).all(|pair| self.name(pair[0]) == self.name(pair[1]))
    }

    fn name(&self, node: Node) -> usize {
        let mut name = node.place();
        while let Some(&next) = self.0.get(name).filter(|next| **next != name) {
            name = next;
        }
        name
    }

    fn join(&mut self, one: Node, other: Node) {
        let (one, other) = (self.name(one), self.name(other));
        let known = self.0.len();
        self.0.extend(known..=one.max(other).max(known.saturating_sub(1)));
        // The lower number names the group, so that there are no circles.
        self.0[one.max(other)] = one.min(other);
    }
}
