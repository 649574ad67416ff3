//! The reader tries to break a split: each side of the network elects a leader, and each leader is asked to save another
//! apple. The attempt consists of ordinary commands, so it is a branch of the run like any other.

use recraft_history::Moment;
use recraft_protocol::machine::Operation;
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::world::World;

use super::Session;

/// How long a message and its response take at most, in microseconds.
const ROUND_US: u64 = 45_000;
/// How long the reader watches an attempt, in real milliseconds.
const WATCH_MS: f64 = 5_000.0;

impl Session {
    /// Goes back to the caption, causes the reader's faults there, and lets them watch the attempt. If there are no faults,
    /// the leader and one node of its half are cut off: they can end the split, and the other four are a majority of the
    /// old cluster.
    pub(super) fn try_two_apples(&mut self, rule_off: bool) {
        let mut commands = faults(self.world());
        if commands.is_empty() {
            commands.push(Command::Partition { groups: vec![[1, 2].map(NodeId).into_iter().collect()] });
        }
        self.come_back();
        if rule_off {
            let mut settings = *self.world().settings();
            settings.mistakes = settings.mistakes.with(Mistake::ElectSplitWithOldQuorum);
            commands.push(Command::SetSettings { settings });
        }
        let from_us = self.world().now_us();
        for command in commands {
            self.give(command);
        }
        self.pass_until(ROUND_US, |_| false);
        let sides =
            self.world().partition().map_or_else(|| vec![self.world().everyone()], <[NodeSet]>::to_vec);
        for (side, value) in sides.iter().zip(["red", "green", "yellow"]) {
            self.write_apple(side, value);
        }
        let to_us = self.world().now_us();
        self.history.seek(Moment::after(from_us));
        self.catch_up_with_cursor();
        self.playback.glide_within(from_us, to_us, WATCH_MS);
    }

    fn write_apple(&mut self, side: &NodeSet, value: &str) {
        let leader = |world: &World| leader(world, side);
        if leader(self.world()).is_none() {
            // Of the nodes with the best log, the last one. It is in the other half, so its own half can commit for it.
            let best = running(self.world(), side).into_iter().max_by_key(|node| node.log().last());
            let Some(node) = best.map(Node::id) else { return };
            self.give(Command::Timeout { node });
            self.pass_until(ROUND_US, |world| leader(world).is_some());
        }
        let Some(node) = leader(self.world()) else { return };
        let client = ClientId(self.world().clients().map(|view| view.client.0).max().unwrap_or(0) + 1);
        let operation = Operation::Put { key: "apple".into(), value: value.into() };
        self.give(Command::RequestAt { client, node, operation });
        self.pass_until(2 * ROUND_US, |world| {
            world.client(client).is_some_and(|view| view.outstanding.is_none())
        });
    }

    /// Lets time pass until something is true, but at most for so long.
    fn pass_until(&mut self, within_us: u64, is_true: impl Fn(&World) -> bool) {
        let from_us = self.world().now_us();
        for passed_us in (1_000..=within_us).step_by(1_000) {
            if !is_true(self.world()) {
                self.history.play_to(from_us + passed_us);
            }
        }
    }
}

fn running<'a>(world: &'a World, side: &NodeSet) -> Vec<&'a Node> {
    side.iter().filter_map(|node| world.server(node)?.node()).collect()
}

fn leader(world: &World, side: &NodeSet) -> Option<NodeId> {
    running(world, side)
        .into_iter()
        .filter(|node| node.is_leader())
        .max_by_key(|node| node.at())
        .map(Node::id)
}

/// The commands that cause the present faults again.
fn faults(world: &World) -> Vec<Command> {
    let partition = world.partition().map(|groups| Command::Partition { groups: groups.to_vec() });
    let links = world.cut_links().map(|(from, to)| Command::CutLink { from, to });
    let down =
        world.servers().filter(|server| !server.is_up()).map(|server| Command::Crash { node: server.id() });
    partition.into_iter().chain(links).chain(down).collect()
}
