//! Looks for the shortest way in which a wrong [answer](recraft_sim::turn::Answer) does harm.
//!
//! The ways consist of steps by hand, and shorter ones are tried first. A violation counts only if the same steps do not lead to it
//! after the right answer. So a changed rule or an earlier mistake is not blamed on this answer.

use recraft_checks::{Contradiction, Property, Violation};
use recraft_protocol::io::Timer;
use recraft_protocol::node::Node;
use recraft_protocol::observation::{CommitEvidence, Leadership, Observation};
use recraft_protocol::types::{LogId, NodeId, NodeSet, Term};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::environment::Change;
use recraft_sim::event::What;
use recraft_sim::flight::{Endpoint, Flight, FlightId};
use recraft_sim::run::Run;
use recraft_sim::server::Server;
use recraft_sim::turn::Answer;
use recraft_sim::world::World;
use recraft_sim::{code_of_choice, code_of_record};
use recraft_telling::words::lists::{all_of, time};
use recraft_telling::words::violations::detail;
use recraft_words::t;

use crate::model::{Scenario, Who};

use super::Player;

/// The properties whose violation is harm.
pub const HARMS: [Property; 4] = [
    Property::ElectionSafety,
    Property::LeaderCompleteness,
    Property::StateMachineSafety,
    Property::BoundaryAgreement,
];
/// The longest way that is tried.
pub const STEPS_MAX: u32 = 3;
/// The search takes at most this many steps in all. In a large cluster, it does not get to the longest ways.
const TRIES_MAX: u32 = 20_000;
/// A leader gives up after this many rounds of messages. Some nodes never answer it.
const ROUNDS_MAX: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Harm(Harm),
    /// No way with at most so many steps does harm.
    NotFound {
        steps: u32,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Harm {
    /// They follow the run with the wrong answer.
    pub commands: Vec<TimedCommand>,
    pub steps: Vec<Told>,
    pub property: Property,
    /// What violates it.
    pub what: String,
}

/// A step in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Told {
    pub text: String,
    /// When it is over.
    pub until_us: u64,
}

code_of_choice!(Outcome { 0 => Harm(harm), 1 => NotFound { steps } });
code_of_record!(Harm { commands, steps, property, what });
code_of_record!(Told { text, until_us });

#[derive(Clone, Debug)]
enum Step {
    /// The messages of this node that are on their way arrive, or all messages.
    Deliver(Option<NodeId>),
    /// An election in the next term of this node.
    Elect(NodeId),
    /// Its timer runs out until its term is later than that of all other nodes. Only the last election reaches them.
    ElectLater(NodeId),
    Replicate(NodeId, NodeSet),
}

struct Search<'a> {
    /// The run after the right answer.
    control: Player<'a>,
    you: NodeId,
    /// The nodes that take part.
    nodes: NodeSet,
    since_us: u64,
    tries: u32,
}

/// The last command of `run` is the wrong answer of `node`. Its message arrives in the next microsecond.
#[must_use]
pub fn search(run: &Run, node: NodeId, right: Answer) -> Outcome {
    let (scenario, since_us) = (Scenario::empty(), run.last_command_us() + 1);
    let mut corrected = run.clone();
    if let Some(TimedCommand { command: Command::Decide { answer, .. }, .. }) = corrected.commands.last_mut()
    {
        *answer = right;
    }
    let [start, control] = [run, &corrected].map(|run| Player::after(&scenario, run.play(since_us)));
    let nodes = start.world.server(node).map(|server| server.node_or_disk().configuration().everyone());
    let mut search = Search { control, you: node, nodes: nodes.unwrap_or_default(), since_us, tries: 0 };
    for steps in 0..=STEPS_MAX {
        let mut way = Vec::new();
        if let Some(violation) = search.within(&start, steps, &mut way) {
            return Outcome::Harm(search.tell(start, &way, &violation));
        }
        if search.tries >= TRIES_MAX {
            return Outcome::NotFound { steps: steps - 1 };
        }
    }
    Outcome::NotFound { steps: STEPS_MAX }
}

impl Search<'_> {
    /// Tries all ways with so many more steps. If one does harm, `way` has it.
    fn within(&mut self, player: &Player<'_>, steps: u32, way: &mut Vec<Step>) -> Option<Violation> {
        if steps == 0 {
            return self.harm(&player.world, way);
        }
        for step in self.steps(&player.world) {
            if self.tries >= TRIES_MAX {
                break;
            }
            self.tries += 1;
            let mut next = player.clone();
            next.take_by_hand(&step, &self.nodes);
            way.push(step);
            if let Some(violation) = self.within(&next, steps - 1, way) {
                return Some(violation);
            }
            way.pop();
        }
        None
    }

    fn steps(&self, world: &World) -> Vec<Step> {
        let running = |node: NodeId| world.server(node)?.node().filter(|_| !world.is_paused(node));
        let senders = || world.flights().map(|flight| flight.from == Endpoint::Node(self.you));
        let own = senders().any(|is_own| is_own).then_some(Step::Deliver(Some(self.you)));
        let all = senders().any(|is_own| !is_own).then_some(Step::Deliver(None));
        let mut steps: Vec<Step> = own.into_iter().chain(all).collect();
        for (id, node) in self.nodes.iter().filter_map(|id| Some((id, running(id)?))) {
            if !node.is_leader() {
                steps.extend((terms_behind(world, id) > 0).then_some(Step::ElectLater(id)));
                steps.push(Step::Elect(id));
                continue;
            }
            let all = followers(world, node);
            let single = all.iter().filter(|_| all.len() > 1).map(|one| [one].into_iter().collect());
            steps.extend([all.clone()].into_iter().chain(single).map(|to| Step::Replicate(id, to)));
        }
        steps
    }

    fn violations<'w>(&self, world: &'w World) -> impl Iterator<Item = &'w Violation> + use<'w> {
        let since_us = self.since_us;
        world.checks().violations().filter(move |it| it.at_us >= since_us && HARMS.contains(&it.property))
    }

    fn harm(&self, world: &World, way: &[Step]) -> Option<Violation> {
        let first = self.violations(world).min_by_key(|violation| violation.at_us)?;
        let mut control = self.control.clone();
        way.iter().for_each(|step| control.take_by_hand(step, &self.nodes));
        self.violations(&control.world).next().is_none().then(|| first.clone())
    }

    /// Takes the way again, and describes it. If a leader lacks a committed entry, one more step shows how it gets lost.
    fn tell(&self, mut player: Player<'_>, way: &[Step], violation: &Violation) -> Harm {
        let mut steps: Vec<Told> = way.iter().map(|step| player.take_and_tell(step, &self.nodes)).collect();
        if let Contradiction::LeaderLacksCommitted { leader, entry, .. } = *violation.what
            && let Some(node) = player.world.server(leader).and_then(|server| server.node())
        {
            let mut next = player.clone();
            let mut last =
                next.take_and_tell(&Step::Replicate(leader, followers(&player.world, node)), &self.nodes);
            let (before, after) = (holders(&player.world, entry), holders(&next.world, entry));
            let lost = all_of(before.iter().filter(|&node| !after.contains(node)));
            if after.len() < before.len() {
                last.text =
                    t!("{leader} sends its log, and overwrites the committed entry on {lost}.", leader, lost);
                steps.push(last);
                player = next;
            }
        }
        let what = detail(&violation.what);
        Harm { commands: player.run.commands, steps, property: violation.property, what }
    }
}

/// How many terms another node of its cluster is ahead of this one.
fn terms_behind(world: &World, id: NodeId) -> Term {
    let Some(own) = world.server(id).map(Server::node_or_disk) else { return 0 };
    let others = world.servers().map(Server::node_or_disk).filter(|other| other.cluster() == own.cluster());
    others.map(|other| other.at().term.saturating_sub(own.at().term)).max().unwrap_or(0)
}

/// The nodes that a leader sends its log to, and that can answer. A node of a later epoch would end its leadership.
fn followers(world: &World, leader: &Node) -> NodeSet {
    let (from, everyone) = (leader.id(), leader.configuration().everyone());
    let answers = |to: NodeId| {
        let runs = world
            .server(to)
            .and_then(Server::node)
            .is_some_and(|node| node.at().epoch <= leader.at().epoch && !world.is_paused(to));
        runs && to != from && world.can_reach(from, to) && world.can_reach(to, from)
    };
    everyone.iter().filter(|&to| answers(to)).collect()
}

/// The nodes that have an entry, in their log or perhaps in their snapshot.
fn holders(world: &World, entry: LogId) -> NodeSet {
    let has = |node: &Node| node.log().holds(entry) || node.log().base().index >= entry.index;
    world.servers().filter(|server| has(server.node_or_disk())).map(Server::id).collect()
}

impl<'a> Player<'a> {
    /// A player that goes on by hand in this world. Its run has only the commands from now on.
    fn after(scenario: &'a Scenario, mut world: World) -> Self {
        world.forget_record(0);
        let mut player = Self { world, rounds_max: ROUNDS_MAX, ..Self::new(scenario) };
        if !player.world.is_held() {
            let _ = player.give(Command::Hold);
        }
        // Steps by hand do not wait for disks.
        let slow = player.world.environment().disks.keys().map(|node| Some(*node));
        for node in slow.chain(player.world.environment().disk.map(|_| None)).collect::<Vec<_>>() {
            let _ = player.give(Command::SetEnvironment { change: Change::Disk { node, write: None } });
        }
        while player.world.servers().any(|server| player.world.is_writing(server.id()))
            && let Some(due_us) = player.world.next_event_us()
        {
            player.world.run_until(due_us);
        }
        player
    }

    /// A step that fails halfway has still happened, as far as it went.
    fn take_by_hand(&mut self, step: &Step, nodes: &NodeSet) {
        let group = |nodes: &NodeSet| nodes.iter().map(Who::Node).collect::<Vec<_>>();
        let _ = match step {
            Step::Deliver(from) => self.deliver_from(*from),
            Step::Elect(node) | Step::ElectLater(node) => {
                let behind =
                    if matches!(step, Step::ElectLater(_)) { terms_behind(&self.world, *node) } else { 0 };
                (0..behind).take(ROUNDS_MAX).for_each(|_| _ = self.elect(*node, &[]));
                let extensions = self.world.settings().extensions;
                // These nodes vote only if they have not heard from a leader for some time.
                if extensions.pre_vote || extensions.check_quorum {
                    for node in nodes.iter() {
                        let _ = self.give(Command::FireTimer { node, timer: Timer::LeaderAlive });
                    }
                }
                self.elect(*node, &group(nodes))
            }
            // The second time, the followers learn what is committed.
            Step::Replicate(from, to) => {
                (0..2).try_for_each(|_| self.replicate(&Who::Node(*from), &group(to), None))
            }
        };
    }

    fn deliver_from(&mut self, from: Option<NodeId>) -> Result<(), String> {
        let moving = self.world.flights().filter(|flight| !flight.is_held()).map(Flight::settles_us).max();
        self.pass(moving.unwrap_or(0).max(self.world.now_us()), |_| false)?;
        self.let_through(
            self.standing(FlightId(0), |flight| from.is_none_or(|from| flight.from == Endpoint::Node(from))),
            None,
        )
    }

    fn take_and_tell(&mut self, step: &Step, nodes: &NodeSet) -> Told {
        let seq = self.world.last_seq();
        self.take_by_hand(step, nodes);
        let mut text = match step {
            Step::Deliver(Some(_)) => t!("Your messages arrive.").into(),
            Step::Deliver(None) => t!("All messages that are on their way arrive.").into(),
            Step::Elect(node) | Step::ElectLater(node) => t!("{node} starts an election.", node),
            Step::Replicate(from, to) => t!("{from} sends its log to {to}.", from, to = all_of(to.iter())),
        };
        let (mut results, mut commit) = (Vec::new(), None);
        for event in self.world.events_since(seq) {
            let What::Observed { node, observation } = &event.what else { continue };
            match observation {
                Observation::BecameLeader { at, how: Leadership::Elected { .. } } => {
                    results.push(t!("{node} becomes the leader of {time}.", node, time = time(*at)));
                }
                Observation::Committed { index, how: CommitEvidence::Counted { .. }, .. } => {
                    commit = commit.or(Some(t!("{node} commits entry {index}.", node, index)));
                }
                _ => {}
            }
        }
        if results.is_empty() && matches!(step, Step::Elect(_) | Step::ElectLater(_)) {
            results.push(t!("It does not win.").into());
        }
        results.into_iter().chain(commit).for_each(|result| text = format!("{text} {result}"));
        Told { text, until_us: self.world.now_us() }
    }
}
