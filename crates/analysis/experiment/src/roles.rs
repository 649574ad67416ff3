//! Turns a recorded run into an experiment.
//!
//! A recording names nodes by number and moments by time. With another seed, these numbers hit other nodes at other
//! moments. So the experiment says what they meant:
//!
//! - Settings, regions and clients from before the first fault are there from the start.
//! - The leader at the first fault is the first leader. So halves and regions keep their meaning.
//! - A victim is `the leader of c1`, or any of the followers that are like it. It gets a name if it is needed again.
//! - A time counts from the last election or stage of a reconfiguration. The first fault is spread over one heartbeat.

use recraft_i18n::t;
use recraft_protocol::config::Stage;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scenario::model::Present;
use recraft_scenario::source::{SourceLine, SpanKind};
use recraft_scenario::write::{self, time};
use recraft_sim::command::{Command, CommandKind, TimedCommand};
use recraft_sim::order::Order;
use recraft_sim::placement::Clients;
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

/// How long the clients work before the first fault, in microseconds.
const WARM_UP_US: u64 = 1_000_000;
/// The shortest time to measure after the last command, in microseconds.
const AFTER_US_MIN: u64 = 4_000_000;
/// The names of victims are this word and a number.
pub(crate) const VICTIM: &str = "victim";
const LOAD: Command = Command::Load { clients: 3, pause_us: 30_000 };

pub(crate) const fn reconfigures(command: &Command) -> bool {
    matches!(command.kind(), CommandKind::AdminRequest)
        || matches!(command, Command::ManagedSplit { .. } | Command::ManagedMerge { .. })
}

/// Whether a command is about a single message, which does not exist with another seed. It names all commands, so that a
/// new one cannot be forgotten here.
const fn is_by_hand(command: &Command) -> bool {
    match command {
        Command::Drop { .. }
        | Command::Delay { .. }
        | Command::Duplicate { .. }
        | Command::Catch { .. }
        | Command::Arrive { .. }
        | Command::Deliver { .. }
        | Command::Decide { .. }
        | Command::DecideAtTimer { .. }
        | Command::Hold
        | Command::Release => true,
        Command::Crash { .. }
        | Command::Restart { .. }
        | Command::Pause { .. }
        | Command::Resume { .. }
        | Command::SkipNoOp { .. }
        | Command::LoseDisk { .. }
        | Command::LoseEntries { .. }
        | Command::Compact { .. }
        | Command::Timeout { .. }
        | Command::Partition { .. }
        | Command::CutLink { .. }
        | Command::MendLink { .. }
        | Command::SetNetwork { .. }
        | Command::FireTimer { .. }
        | Command::Request { .. }
        | Command::RequestAt { .. }
        | Command::Load { .. }
        | Command::PlaceClients { .. }
        | Command::AddSpare { .. }
        | Command::ChangeMembers { .. }
        | Command::Split { .. }
        | Command::Merge { .. }
        | Command::ManagedSplit { .. }
        | Command::ManagedMerge { .. }
        | Command::CancelMerge { .. }
        | Command::TransferLeadership { .. }
        | Command::ChangeLearners { .. }
        | Command::Promote { .. }
        | Command::ForceMembers { .. }
        | Command::SetSettings { .. }
        | Command::SetRules { .. }
        | Command::SetClock { .. }
        | Command::SetElectionTimeout { .. }
        | Command::SetEnvironment { .. }
        | Command::CrashRegion { .. }
        | Command::RestartRegion { .. }
        | Command::Heal
        | Command::CrashManager
        | Command::RestartManager => false,
    }
}

/// The text of an experiment that does what the run did. If the run has no fault, the leader crashes.
#[must_use]
pub fn from_run(run: &Run) -> String {
    let run = &with_placed_load(run);
    let first = run.commands.iter().position(|timed| timed.command.disturbs() && !is_by_hand(&timed.command));
    let (before, after) = run.commands.split_at(first.unwrap_or(run.commands.len()));
    let mut world = World::new(run.setup.clone()).without_checks();
    for timed in before {
        world.run_until(timed.at_us);
        let _ = world.command(timed.command.clone());
    }
    let present = Present { settings: *world.settings(), network: world.network() };
    // Without a fault, the run may not even have begun.
    let settled_us = world.now_us() + 10 * present.settings.timing.election.max_us;
    world.run_until(after.first().map_or(settled_us, |fault| fault.at_us));
    let mut writer =
        Writer { run, lines: Vec::new(), victims: Vec::new(), fixed: NodeSet::new(), present, world };
    writer.beginning(before, run.commands.iter().filter(|timed| is_by_hand(&timed.command)).count());
    let lasts_us = run.last_command_us().saturating_sub(writer.world.now_us());
    let within_us = lasts_us + AFTER_US_MIN.max(5 * present.settings.timing.election.max_us);
    writer.lines.push(format!("measure longest gap within {}s", within_us.div_ceil(1_000_000).min(3_600)));
    // Clients are placed when the first fault comes, because only then do the nodes have their roles.
    let placements: Vec<_> = writer.world.placements().iter().collect();
    for (clients, node) in placements {
        let node = writer.victim(node, false);
        writer.lines.push(format!("place {clients} beside {node}"));
    }
    if after.is_empty()
        && let Some(cluster) = run.setup.clusters.first()
    {
        writer.lines.push(format!("crash the leader of {}", cluster.cluster));
    }
    for (place, timed) in after.iter().enumerate() {
        writer.wait_until(timed.at_us);
        writer.command(&timed.command, &after[place + 1..]);
    }
    writer.lines.join("\n") + "\n"
}

/// If the run has no load, the added one goes wherever the user's placed client goes: the one that has sent the last request,
/// or else the first one. A load that talks across a cut would hide that this client gets no response.
fn with_placed_load(run: &Run) -> Run {
    let commands = || run.commands.iter().map(|timed| &timed.command);
    let mut placed = Vec::new();
    for command in commands() {
        match *command {
            Command::Load { clients: 1.., .. } | Command::PlaceClients { clients: Clients::Load, .. } => {
                return run.clone();
            }
            Command::PlaceClients { clients: Clients::One(client), .. } if !placed.contains(&client) => {
                placed.push(client);
            }
            _ => {}
        }
    }
    let last_to_ask = commands().rev().find_map(|command| match command {
        Command::Request { client, .. } | Command::RequestAt { client, .. } => {
            placed.contains(client).then_some(*client)
        }
        _ => None,
    });
    let followed = last_to_ask.or_else(|| placed.first().copied()).map(Clients::One);
    let mut with_load = Vec::new();
    for timed in &run.commands {
        with_load.push(timed.clone());
        if let Command::PlaceClients { clients, beside } = timed.command
            && Some(clients) == followed
        {
            let command = Command::PlaceClients { clients: Clients::Load, beside };
            with_load.push(TimedCommand { at_us: timed.at_us, command });
        }
    }
    Run { commands: with_load, ..run.clone() }
}

/// Plays the recorded run again, and writes a line for each of its commands. The world says what the command meant.
struct Writer<'a> {
    run: &'a Run,
    world: World,
    present: Present,
    lines: Vec<String>,
    /// The nodes that faults have hit, with the words for them.
    victims: Vec<(NodeId, String)>,
    /// The leaders that are the same with every seed.
    fixed: NodeSet,
}

/// Two followers are alike if they are in the same region, and each reconfiguration of the run treats them alike.
#[derive(PartialEq, Eq)]
struct Traits<'a> {
    region: Option<&'a str>,
    /// For each set of nodes in a reconfiguration: whether the node is in it.
    is_named: Vec<bool>,
}

impl Writer<'_> {
    /// Writes everything up to the first fault. `before` has the commands of that time. `by_hand` counts those that are left out.
    fn beginning(&mut self, before: &[TimedCommand], by_hand: usize) {
        self.lines.push(format!("recraft scenario {}", recraft_scenario::VERSION));
        if by_hand > 0 {
            let note = t!(
                "Commands for single messages do not fit other seeds. This experiment leaves them out: {count}.",
                count = by_hand
            );
            self.lines.push(format!("about {}", write::quoted(&note)));
        }
        let Present { settings, network } = self.present;
        let known =
            self.run.setup.clusters.iter().fold(NodeSet::new(), |all, cluster| all.union(&cluster.members));
        let spares = self.world.everyone().without(&known);
        self.lines.extend(write::short_setup(&Setup { settings, network, spares, ..self.run.setup.clone() }));
        let lasts = |command: &&Command| {
            matches!(
                command,
                Command::SetEnvironment { .. }
                    | Command::SetRules { .. }
                    | Command::SetElectionTimeout { .. }
            )
        };
        for command in before.iter().map(|timed| &timed.command).filter(lasts) {
            self.lines.push(write::command(command, &mut self.present));
        }
        self.fixed = self.world.clusters().iter().filter_map(|view| view.leader).collect();
        self.lines.extend(self.fixed.iter().map(|leader| format!("{leader} times out")));
        self.lines.extend(self.fixed.iter().map(|leader| format!("until {leader} leads")));
        let is_load = |timed: &&TimedCommand| matches!(timed.command, Command::Load { clients: 1.., .. });
        let load = before.iter().rfind(is_load).or_else(|| self.run.commands.iter().find(is_load));
        self.lines.push(write::command(load.map_or(&LOAD, |timed| &timed.command), &mut self.present));
        // A fault before the first election must stay there.
        let from_us = if self.fixed.is_empty() { self.world.now_us() } else { WARM_UP_US };
        self.lines.push(format!(
            "after {} to {}",
            time(from_us),
            time(from_us + settings.timing.heartbeat_us)
        ));
    }

    /// Plays up to the next command, and writes what the run has waited for: the last milestone, and the time since then.
    fn wait_until(&mut self, at_us: u64) {
        let start = self.world.clusters();
        let mut since_us = self.world.now_us();
        let mut milestone = None;
        let mut views = start.clone();
        let mut changes = self.world.changes();
        while self.world.next_event_us().is_some_and(|due_us| due_us <= at_us) {
            self.world.step();
            if changes != self.world.changes() {
                changes = self.world.changes();
                let before = std::mem::replace(&mut views, self.world.clusters());
                if let Some(reached) = views.iter().find_map(|view| self.milestone(view, &before, &start)) {
                    milestone = Some(reached);
                    since_us = self.world.now_us();
                }
            }
        }
        self.world.run_until(at_us);
        // After a leader has been replaced, its number no longer stands for its role.
        self.fixed =
            self.fixed.iter().filter(|&node| views.iter().any(|view| view.leader == Some(node))).collect();
        self.lines.extend(milestone.map(|reached| format!("until {reached}")));
        let waits_us = at_us - since_us;
        if waits_us > 0 {
            let rounded_us = if waits_us < 1_000 { waits_us } else { (waits_us + 500) / 1_000 * 1_000 };
            self.lines.push(format!("after {}", time(rounded_us)));
        }
    }

    /// The condition for what has just happened to a cluster. It was not yet met at the `start` of the wait.
    fn milestone(&self, view: &ClusterView, before: &[ClusterView], start: &[ClusterView]) -> Option<String> {
        let cluster = view.cluster;
        let [before, start] =
            [before, start].map(|views| views.iter().find(|other| other.cluster == cluster));
        let old_leader = start.and_then(|start| start.leader);
        if view.ended {
            let has_just_ended = before.is_some_and(|before| !before.ended);
            return has_just_ended.then(|| format!("{cluster} has ended"));
        }
        if view.leader.is_some()
            && view.leader != old_leader
            && view.leader != before.and_then(|before| before.leader)
        {
            return Some(match old_leader {
                Some(old) => format!("{cluster} has a leader other than {}", self.name(old)?),
                None => format!("{cluster} has a leader"),
            });
        }
        let is_new = |earlier: Option<&ClusterView>| {
            earlier.is_some_and(|earlier| earlier.stage().name() != view.stage().name())
        };
        (view.leader.is_some() && is_new(before) && is_new(start))
            .then(|| format!("{cluster} stage {}", view.stage().name()))
    }

    /// What a node is called, if that is the same with every seed.
    fn name(&self, node: NodeId) -> Option<String> {
        let named = self.victims.iter().find(|(victim, _)| *victim == node).map(|(_, name)| name.clone());
        named.or_else(|| self.fixed.contains(node).then(|| node.to_string()))
    }

    fn command(&mut self, command: &Command, later: &[TimedCommand]) {
        let line = write::command(command, &mut self.present);
        let mut played = self.world.clone();
        let fails = !write::succeeds(&mut played, command);
        match command {
            _ if fails || is_by_hand(command) => {}
            Command::Partition { .. } => self.partition(&played),
            // With another seed, the client may still wait, or the node may have nothing to compact.
            Command::Request { .. } | Command::Compact { .. } => self.lines.push(format!("try {line}")),
            _ if reconfigures(command) || matches!(command, Command::AddSpare { .. }) => {
                self.lines.push(line);
            }
            Command::CutLink { from, to } => self.link("cut", *from, *to),
            Command::MendLink { from, to } => self.link("restore", *from, *to),
            _ => {
                let line = self.with_roles(&SourceLine::read(&line), command, later);
                self.lines.push(line);
            }
        }
        self.world = played;
    }

    /// The line of a command, with roles and names in the place of the nodes that it hits.
    fn with_roles(&mut self, line: &SourceLine, command: &Command, later: &[TimedCommand]) -> String {
        let mut changes = Vec::new();
        for span in &line.spans {
            if let SpanKind::Node(node) = span.kind
                && command.nodes().contains(&node)
            {
                let is_named_later = later.iter().any(|timed| {
                    timed.command.nodes().contains(&node)
                        || matches!(timed.command, Command::Partition { .. })
                });
                let is_last_use = matches!(command, Command::Crash { .. }) && !is_named_later;
                changes.push((span.range.clone(), self.victim(node, is_last_use)));
            }
        }
        line.replaced(changes)
    }

    /// The page cuts or restores a link with one command for each direction. These become one line.
    fn link(&mut self, verb: &str, from: NodeId, to: NodeId) {
        let from = self.victim(from, false);
        let to = self.victim(to, false);
        let other_direction = format!("{verb} {to} -> {from}");
        if self.lines.last() == Some(&other_direction) {
            self.lines.pop();
            self.lines.push(format!("{verb} {to} <-> {from}"));
        } else {
            self.lines.push(format!("{verb} {from} -> {to}"));
        }
    }

    /// Names the nodes of all sides except the largest one.
    fn partition(&mut self, played: &World) {
        let mut sides = played.partition().unwrap_or_default().to_vec();
        sides.order_by_key(NodeSet::len);
        sides.pop();
        let mut written = Vec::new();
        for side in sides {
            let region = played.environment().regions.iter().find(|region| region.nodes == side);
            written.push(match region {
                Some(region) => region.name.clone(),
                None => side.iter().map(|node| self.victim(node, false)).collect::<Vec<_>>().join(" "),
            });
        }
        self.lines.push(format!(
            "partition {}",
            if written.is_empty() { "nothing".into() } else { written.join(" | ") }
        ));
    }

    /// The words for a node that a fault hits now. Unless this is its last use, it gets a name.
    fn victim(&mut self, node: NodeId, is_last_use: bool) -> String {
        if let Some((_, name)) = self.victims.iter().find(|(victim, _)| *victim == node) {
            return name.clone();
        }
        let mut words = self.role(node).unwrap_or_else(|| node.to_string());
        if is_last_use {
            return words;
        }
        if words != node.to_string() {
            let name = format!("{VICTIM}{}", self.victims.len() + 1);
            self.lines.push(format!("let {name} be {words}"));
            words = name;
        }
        self.victims.push((node, words.clone()));
        words
    }

    /// `None` if only its number says which node this is.
    fn role(&self, node: NodeId) -> Option<String> {
        let view = self.world.cluster(self.cluster_of(node)?)?;
        if view.leader == Some(node) {
            // During a split or a merge, its cluster may already have another name.
            let is_safe = *view.stage() == Stage::Stable || !self.fixed.contains(node);
            return is_safe.then(|| format!("the leader of {}", view.cluster));
        }
        let is_equal =
            |&other: &NodeId| self.traits(other) == self.traits(node) && !self.fixed.contains(other);
        let equals: NodeSet = view.nodes.iter().filter(is_equal).collect();
        let mut except: Vec<String> = self.victims.iter().map(|(_, name)| name.clone()).collect();
        if view.leader.is_some_and(|leader| !self.fixed.contains(leader)) {
            except.push(format!("the leader of {}", view.cluster));
        }
        let except = if except.is_empty() { String::new() } else { format!(" except {}", except.join(", ")) };
        let is_up = self.world.server(node)?.is_up();
        (is_up && equals.len() > 1).then(|| format!("any of {}{except}", write::set(&equals)))
    }

    fn cluster_of(&self, node: NodeId) -> Option<ClusterId> {
        self.world.server(node)?.node_or_disk().cluster()
    }

    fn traits(&self, node: NodeId) -> Traits<'_> {
        let is_in = |timed: &TimedCommand| match &timed.command {
            Command::Split { into, .. } | Command::ManagedSplit { into, .. } => {
                into.iter().map(|part| part.members.contains(node)).collect()
            }
            Command::Merge { members: Some(members), .. }
            | Command::ManagedMerge { members: Some(members), .. } => {
                vec![members.contains(node)]
            }
            command if reconfigures(command) => vec![command.nodes().contains(&node)],
            _ => Vec::new(),
        };
        let region = self.world.environment().region_of(node).map(|region| region.name.as_str());
        Traits { region, is_named: self.run.commands.iter().flat_map(is_in).collect() }
    }
}
