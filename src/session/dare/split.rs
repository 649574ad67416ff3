//! The reader tries to break a split: each side of the network elects a leader, and each leader is asked to save another
//! apple. Each change of the faults starts a new attempt, from the moment of the caption.

use recraft_history::{Moment, NotDone};
use recraft_protocol::machine::Operation;
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::world::World;
use recraft_telling::facts::Facts;

use crate::session::Session;

/// How long a message and its response take at most, in microseconds.
const ROUND_US: u64 = 45_000;
/// How long the reader watches an attempt, in real milliseconds.
const WATCH_MS: f64 = 3_500.0;

impl Session {
    pub(super) fn change_side(&mut self, node: NodeId) {
        let mut side = cut_off(self.world());
        if side.contains(node) {
            side.remove(node);
        } else {
            side.insert(node);
        }
        self.disturb_split(Command::Partition { groups: vec![side] });
    }

    pub(super) fn disturb_split(&mut self, fault: Command) {
        let mut disturbed = self.world().clone();
        match disturbed.command(fault) {
            Ok(()) => self.try_two_apples(faults(&disturbed), is_rule_off(&disturbed)),
            Err(error) => self.explain(Err(NotDone::Refused(error))),
        }
    }

    pub(super) fn switch_rule(&mut self) {
        self.try_two_apples(faults(self.world()), !is_rule_off(self.world()));
    }

    /// Plays the rest of the attempt. At its end, plays it again.
    pub(super) fn watch_split(&mut self) {
        if self.history.is_at_head() {
            self.try_two_apples(faults(self.world()), is_rule_off(self.world()));
        } else {
            self.playback.glide_within(self.world().now_us(), self.history.branch().head().at_us, WATCH_MS);
        }
    }

    /// Goes back to the caption, causes these faults there, and lets the reader watch the attempt.
    fn try_two_apples(&mut self, mut commands: Vec<Command>, rule_off: bool) {
        let has_faults = !commands.is_empty();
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
        // The later commands of the story do not belong to an attempt, so no note offers them.
        self.forget_later();
        if !has_faults {
            return;
        }
        let rehearsal = Rehearsal::of(self.world());
        for TimedCommand { at_us, command } in rehearsal.commands {
            self.history.play_to(at_us);
            self.give(command);
        }
        let to_us = rehearsal.world.now_us();
        self.history.play_to(to_us);
        self.history.seek(Moment::after(from_us));
        self.catch_up_with_cursor();
        self.playback.glide_within(from_us, to_us, WATCH_MS);
    }
}

/// The elections and writes of an attempt, on a copy of the world.
#[derive(Clone)]
struct Rehearsal {
    world: World,
    commands: Vec<TimedCommand>,
}

impl Rehearsal {
    fn of(world: &World) -> Self {
        let mut rehearsal = Self { world: world.clone(), commands: Vec::new() };
        rehearsal.pass_until(ROUND_US, |_| false);
        let mut sides = world.partition().map_or_else(|| vec![world.everyone()], <[NodeSet]>::to_vec);
        // The same cut has the same result, whichever side the reader has named.
        sides.sort_by_key(|side| side.iter().next());
        // The apple is red already, so each side writes another colour.
        for (side, value) in sides.iter().zip(["yellow", "green", "blue"]) {
            if leader(&rehearsal.world, side).is_some() {
                rehearsal.write_apple(side, value);
            } else {
                rehearsal = rehearsal.with_best_election(side, value);
            }
        }
        rehearsal
    }

    /// A good cut must not fail by bad luck, so each node of the side is tried. If none gives two apples, the last one with the
    /// best log is the candidate.
    fn with_best_election(self, side: &NodeSet, value: &str) -> Self {
        let mut candidates = running(&self.world, side);
        candidates.sort_by_key(|node| node.log().last());
        let mut first = None;
        for candidate in candidates.into_iter().rev() {
            let mut tried = self.clone();
            tried.give(Command::Timeout { node: candidate.id() });
            tried.pass_until(ROUND_US, |world| leader(world, side).is_some());
            tried.write_apple(side, value);
            if has_two_apples(&tried.world) {
                return tried;
            }
            first.get_or_insert(tried);
        }
        first.unwrap_or(self)
    }

    fn write_apple(&mut self, side: &NodeSet, value: &str) {
        let Some(node) = leader(&self.world, side) else { return };
        let client = ClientId(self.world.clients().map(|view| view.client.0).max().unwrap_or(0) + 1);
        let operation = Operation::Put { key: "apple".into(), value: value.into() };
        self.give(Command::RequestAt { client, node, operation });
        self.pass_until(2 * ROUND_US, |world| {
            // A moment later, a leader of the other half can end its split, and drop its apple.
            has_two_apples(world) || world.client(client).is_some_and(|view| view.outstanding.is_none())
        });
    }

    fn give(&mut self, command: Command) {
        if self.world.command(command.clone()).is_ok() {
            self.commands.push(TimedCommand { at_us: self.world.now_us(), command });
        }
    }

    /// Lets time pass until something is true, but at most for so long.
    fn pass_until(&mut self, within_us: u64, is_true: impl Fn(&World) -> bool) {
        let until_us = self.world.now_us() + within_us;
        while self.world.now_us() < until_us && !is_true(&self.world) {
            self.world.run_until(self.world.now_us() + 1_000);
        }
    }
}

/// Both apples must be new: the red one was there before the attempt.
fn has_two_apples(world: &World) -> bool {
    let facts = Facts::of(world);
    let Some((_, sides)) = facts.torn(&facts.asked_keys()) else { return false };
    sides.iter().all(|(node, _)| {
        let apple = world.server(*node).and_then(|server| server.node()?.machine().data.get("apple"));
        apple.is_some_and(|colour| *colour != *"red")
    })
}

/// The nodes that the reader has cut off. The last group of a partition has all others.
pub fn cut_off(world: &World) -> NodeSet {
    match world.partition() {
        Some([.., rest]) => world.everyone().without(rest),
        _ => NodeSet::new(),
    }
}

pub fn is_rule_off(world: &World) -> bool {
    world.settings().makes(Mistake::ElectSplitWithOldQuorum)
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
