//! Finds the event at which a deliberate mistake acts. A copy of the node takes the same step without the mistake.

use recraft_protocol::io::Output;
use recraft_protocol::mistakes::AnyMistake;
use recraft_protocol::node::Node;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::NodeId;

use crate::world::World;

/// What a node would have done without one mistake.
pub(super) struct RightStep {
    mistake: AnyMistake,
    node: Node,
    out: Output,
}

impl World {
    /// Lets a copy of the node take a step, once for each of its mistakes. This is only needed for events.
    #[inline]
    pub(super) fn without_mistakes(
        &self,
        id: NodeId,
        step: &dyn Fn(&mut Node, &mut Output),
    ) -> Vec<RightStep> {
        if !self.recording || self.settings.mistakes.is_empty() {
            return Vec::new();
        }
        let Some(own) = self.server(id).and_then(|server| server.node()) else { return Vec::new() };
        let take = |mistake| {
            let rules = self.rules.clone().map(|rules| rules as _);
            let mut node = own.without_any_mistake(mistake);
            let mut out = Output { rules, ..Output::default() };
            step(&mut node, &mut out);
            RightStep { mistake, node, out }
        };
        self.settings.mistakes.iter_all().map(take).collect()
    }
}

impl RightStep {
    /// The place of the first observation of the real step that is due to the mistake.
    pub(super) fn first_difference(&self, real: &Node, out: &Output) -> Option<(usize, AnyMistake)> {
        let is_right = |own: &Observation| self.out.observations.iter().any(|right| is_same(own, right));
        // Some mistakes only change what the node keeps or sends. They act with the last thing that it reports.
        let keeps = |node: &Node| {
            let passed = node.durable().passed.values().filter(|passed| !passed.released).count();
            (node.voted_for(), node.log().base(), node.log().last(), passed)
        };
        let is_silent = || {
            keeps(real) != keeps(&self.node)
                || out.messages != self.out.messages
                || out.replies != self.out.replies
        };
        if let Some(wrong) = out.observations.iter().position(|own| !is_right(own)) {
            return Some((wrong, self.mistake));
        }
        let last = out.observations.len().checked_sub(1)?;
        if is_silent() { Some((last, self.mistake)) } else { None }
    }
}

/// Whether two observations say that the same has happened. The quorum that a node has in mind is not an act.
fn is_same(one: &Observation, other: &Observation) -> bool {
    use Observation as O;
    match (one, other) {
        (O::Committed { index, .. }, O::Committed { index: other, .. }) => index == other,
        (O::StoodForElection { .. } | O::AskedForPreVotes { .. } | O::VoteReceived { .. }, _) => {
            std::mem::discriminant(one) == std::mem::discriminant(other)
        }
        _ => one == other,
    }
}
