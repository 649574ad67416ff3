//! Looks for the shortest way in which a wrong [answer](recraft_sim::turn::Answer) does harm.
//!
//! The ways consist of steps by hand, and shorter ones are tried first. A violation counts only if the same steps do not lead to it
//! after the right answer. So a changed rule or an earlier mistake is not blamed on this answer.

mod clients;

use recraft_checks::{Contradiction, Property, Violation};
use recraft_explain::words::lists::{all_of, time};
use recraft_explain::words::violations::{detail, known_as};
use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::{NUMBERS, t};
use recraft_protocol::io::Timer;
use recraft_protocol::node::Node;
use recraft_protocol::observation::{CommitEvidence, Leadership, Observation};
use recraft_protocol::types::{Index, LogId, NodeId, NodeSet, Term};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::environment::Change;
use recraft_sim::event::What;
use recraft_sim::flight::{Endpoint, Flight, FlightId};
use recraft_sim::run::Run;
use recraft_sim::server::Server;
use recraft_sim::turn::Answer;
use recraft_sim::world::World;
use recraft_sim::{codec_of_choice, codec_of_record};

use crate::model::{Scenario, Who};

use super::Player;

/// The properties whose violation is harm.
pub const HARMS: [Property; 4] = [
    Property::ElectionSafety,
    Property::LeaderCompleteness,
    Property::StateMachineSafety,
    Property::BoundaryAgreement,
];
/// The same after a question about a merge.
pub const HARMS_OF_MERGE: [Property; 2] = [Property::TwoPhaseAgreement, Property::NothingLost];
/// The longest way that is tried.
pub const STEPS_MAX: u32 = 3;
/// The search takes at most this many steps in all. In a large cluster, it does not get to the longest ways.
const TRIES_MAX: u32 = 20_000;
/// A leader gives up after this many rounds of messages. Some nodes never answer it.
const ROUNDS_MAX: usize = 12;

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    Harm(Harm),
    /// No way with at most so many steps does harm.
    NotFound {
        steps: u32,
    },
    /// The answer is safe, but it costs time.
    OnlySlow,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Harm {
    /// They follow the run with the wrong answer.
    pub commands: Vec<TimedCommand>,
    pub steps: Vec<HarmStep>,
    pub property: Property,
    /// What violates it.
    pub what: String,
    /// The committed entry that the last step overwrites.
    pub overwritten: Option<Overwritten>,
    /// What clients notice after the last step, if the steps go on until they do.
    pub for_clients: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Overwritten {
    pub index: Index,
    /// Its content, such as `x = 2`.
    pub what: String,
    /// The leader that does not have it.
    pub by: NodeId,
    /// The nodes that lose it.
    pub on: NodeSet,
}

/// A step in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HarmStep {
    pub text: String,
    /// When it is over.
    pub until_us: u64,
}

codec_of_choice!(Finding { 0 => Harm(harm), 1 => NotFound { steps }, 2 => OnlySlow });
codec_of_record!(Harm { commands, steps, property, what, overwritten, for_clients });
codec_of_record!(Overwritten { index, what, by, on });
codec_of_record!(HarmStep { text, until_us });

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
    right: Answer,
    /// The nodes that take part.
    nodes: NodeSet,
    /// When the wrong answer took effect. Earlier violations are not its fault.
    since_us: u64,
    /// How many steps the search has taken, on all ways together.
    tries: u32,
}

/// Like [`search`], but it does not search where the rule proves that the answer is safe.
///
/// These rules only permit something: a vote, new entries, a commit, leadership, a start. Safety never depends on a node using its
/// permission, because the message could have been lost. That proof needs the rules of the papers, and a run that is still safe.
#[must_use]
pub fn judge(run: &Run, node: NodeId, right: Answer) -> Finding {
    let has_declined = !right.is_no() && !matches!(right, Answer::Keep(_));
    if has_declined {
        let world = run.play(run.last_command_us() + 1);
        let follows_papers = world.changed_rules().is_none() && world.settings().mistakes.is_empty();
        if follows_papers && world.checks().violations().next().is_none() {
            return Finding::OnlySlow;
        }
    }
    search(run, node, right)
}

/// The last command of `run` is the wrong answer of `node`. It takes effect in the next microsecond.
#[must_use]
pub fn search(run: &Run, node: NodeId, right: Answer) -> Finding {
    let scenario = Scenario::empty();
    let since_us = run.last_command_us() + 1;
    let mut corrected = run.clone();
    if let Some(TimedCommand {
        command: Command::Decide { answer, .. } | Command::DecideAtTimer { answer, .. },
        ..
    }) = corrected.commands.last_mut()
    {
        *answer = right;
    }
    let start = Player::after(&scenario, run.play(since_us));
    let control = Player::after(&scenario, corrected.play(since_us));
    let nodes = start.world.server(node).map(|server| server.node_or_disk().configuration().everyone());
    let mut search =
        Search { control, you: node, right, nodes: nodes.unwrap_or_default(), since_us, tries: 0 };
    for steps in 0..=STEPS_MAX {
        let mut way = Vec::new();
        if let Some(violation) = search.within(&start, steps, &mut way) {
            let harm = search.tell_with_clients(&start, &way, &violation);
            return Finding::Harm(harm.unwrap_or_else(|| search.tell(start, &way, &violation)));
        }
        if search.tries >= TRIES_MAX {
            // Only the shorter ways have been tried completely.
            return Finding::NotFound { steps: steps - 1 };
        }
    }
    Finding::NotFound { steps: STEPS_MAX }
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

    /// The steps that are possible now. Of two ways with the same length, the search tells the one whose steps come first here.
    fn steps(&self, world: &World) -> Vec<Step> {
        let mut steps = Vec::new();
        let you = Endpoint::Node(self.you);
        if world.flights().any(|flight| flight.from == you) {
            steps.push(Step::Deliver(Some(self.you)));
        }
        if world.flights().any(|flight| flight.from != you) {
            steps.push(Step::Deliver(None));
        }
        for id in self.nodes.iter() {
            let Some(node) = world.server(id).and_then(Server::node) else { continue };
            if world.is_paused(id) {
                continue;
            }
            if node.is_leader() {
                let all = followers(world, node);
                steps.push(Step::Replicate(id, all.clone()));
                if all.len() > 1 {
                    steps.extend(all.iter().map(|one| Step::Replicate(id, [one].into_iter().collect())));
                }
            } else {
                if terms_behind(world, id) > 0 {
                    steps.push(Step::ElectLater(id));
                }
                steps.push(Step::Elect(id));
            }
        }
        steps
    }

    fn violations<'w>(&self, world: &'w World) -> impl Iterator<Item = &'w Violation> + use<'w> {
        let since_us = self.since_us;
        let harms: &[Property] = if self.right.is_about_merge() { &HARMS_OF_MERGE } else { &HARMS };
        world.checks().violations().filter(move |it| it.at_us >= since_us && harms.contains(&it.property))
    }

    /// The first violation in this world, unless the same way also does harm after the right answer.
    fn harm(&self, world: &World, way: &[Step]) -> Option<Violation> {
        let first = self.violations(world).min_by_key(|violation| violation.at_us)?;
        let mut control = self.control.clone();
        for step in way {
            control.take_by_hand(step, &self.nodes);
        }
        if self.violations(&control.world).next().is_some() {
            return None;
        }
        Some(first.clone())
    }

    /// Takes the way again, and describes it. If a leader lacks a committed entry, one more step shows how it gets lost.
    fn tell(&self, mut player: Player<'_>, way: &[Step], violation: &Violation) -> Harm {
        let mut steps: Vec<HarmStep> =
            way.iter().map(|step| player.take_and_tell(step, &self.nodes)).collect();
        let mut overwritten = None;
        if let Contradiction::LeaderLacksCommitted { leader, entry, ref content, .. } = *violation.what
            && let Some(node) = player.world.server(leader).and_then(|server| server.node())
        {
            let mut next = player.clone();
            let mut last =
                next.take_and_tell(&Step::Replicate(leader, followers(&player.world, node)), &self.nodes);
            let before = holders(&player.world, entry);
            let after = holders(&next.world, entry);
            let on: NodeSet = before.iter().filter(|&node| !after.contains(node)).collect();
            let lost = all_of(NUMBERS.each(on.iter()));
            if after.len() < before.len() {
                last.text = t!(
                    "{leader} sends its log, and overwrites the committed entry on {lost}.",
                    leader = NUMBERS.of(leader),
                    lost
                );
                steps.push(last);
                player = next;
                let what = known_as(entry, content.as_ref());
                overwritten = Some(Overwritten { index: entry.index, what, by: leader, on });
            }
        }
        let what = detail(&violation.what, NUMBERS);
        Harm {
            commands: player.run.commands,
            steps,
            property: violation.property,
            what,
            overwritten,
            for_clients: None,
        }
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
    let from = leader.id();
    let answers = |to: NodeId| {
        let runs = world
            .server(to)
            .and_then(Server::node)
            .is_some_and(|node| node.at().epoch <= leader.at().epoch && !world.is_paused(to));
        runs && to != from && world.can_reach(from, to) && world.can_reach(to, from)
    };
    leader.configuration().everyone().iter().filter(|&to| answers(to)).collect()
}

/// The nodes that have an entry, in their log or perhaps in their snapshot.
fn holders(world: &World, entry: LogId) -> NodeSet {
    let has = |node: &Node| node.log().holds(entry) || node.log().base().index >= entry.index;
    world.servers().filter(|server| has(server.node_or_disk())).map(Server::id).collect()
}

fn group(nodes: &NodeSet) -> Vec<Who> {
    nodes.iter().map(Who::Node).collect()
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
        let environment = player.world.environment();
        let mut slow: Vec<Option<NodeId>> = environment.disks.keys().map(|node| Some(*node)).collect();
        if environment.disk.is_some() {
            // The setting for all nodes.
            slow.push(None);
        }
        for node in slow {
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
        match step {
            Step::Deliver(from) => _ = self.deliver_from(*from),
            Step::Elect(node) => self.elect_among(*node, nodes),
            Step::ElectLater(node) => {
                // An election that reaches nobody only raises the term of the node.
                for _ in (0..terms_behind(&self.world, *node)).take(ROUNDS_MAX) {
                    let _ = self.elect(*node, &[]);
                }
                self.elect_among(*node, nodes);
            }
            Step::Replicate(from, to) => {
                if self.replicate(&Who::Node(*from), &group(to), None).is_ok() {
                    // The second time, the followers learn what is committed.
                    let _ = self.replicate(&Who::Node(*from), &group(to), None);
                }
            }
        }
    }

    fn elect_among(&mut self, candidate: NodeId, nodes: &NodeSet) {
        let extensions = self.world.settings().extensions;
        // With these extensions, nodes vote only if they have not heard from a leader for some time.
        if extensions.pre_vote || extensions.check_quorum {
            for node in nodes.iter() {
                let _ = self.give(Command::FireTimer { node, timer: Timer::LeaderAlive });
            }
        }
        let _ = self.elect(candidate, &group(nodes));
    }

    fn deliver_from(&mut self, from: Option<NodeId>) -> Result<(), String> {
        // Messages that still fly must first reach the place where they are held.
        let moving = self.world.flights().filter(|flight| !flight.is_held()).map(Flight::settles_us).max();
        self.pass(moving.unwrap_or(0).max(self.world.now_us()), |_| false)?;
        self.let_through(
            self.standing(FlightId(0), |flight| from.is_none_or(|from| flight.from == Endpoint::Node(from))),
            None,
        )
    }

    fn take_and_tell(&mut self, step: &Step, nodes: &NodeSet) -> HarmStep {
        let seq = self.world.last_seq();
        self.take_by_hand(step, nodes);
        let mut text = match step {
            Step::Deliver(Some(_)) => t!("Your messages arrive.").into(),
            Step::Deliver(None) => t!("All messages that are on their way arrive.").into(),
            Step::Elect(node) | Step::ElectLater(node) => {
                t!("{node} starts an election.", node = NUMBERS.of(node))
            }
            Step::Replicate(from, to) => t!(
                "{from} sends its log to {to}.",
                from = NUMBERS.of(from),
                to = all_of(NUMBERS.each(to.iter()))
            ),
        };
        let mut results = Vec::new();
        let mut first_commit = None;
        for event in self.world.events_since(seq) {
            let What::Observed { node, observation } = &event.what else { continue };
            match observation {
                Observation::BecameLeader { at, how: Leadership::Elected { .. } } => {
                    results.push(t!(
                        "{node} becomes the leader of {time}.",
                        node = NUMBERS.of(node),
                        time = time(*at)
                    ));
                }
                Observation::Committed { index, how: CommitEvidence::Counted { .. }, .. }
                    if first_commit.is_none() =>
                {
                    first_commit = Some(t!("{node} commits entry {index}.", node = NUMBERS.of(node), index));
                }
                _ => {}
            }
        }
        if results.is_empty() && matches!(step, Step::Elect(_) | Step::ElectLater(_)) {
            results.push(t!("It does not win.").into());
        }
        results.extend(first_commit);
        for result in results {
            text = two_sentences(text, result);
        }
        HarmStep { text, until_us: self.world.now_us() }
    }
}
