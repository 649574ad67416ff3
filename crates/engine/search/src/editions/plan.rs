//! The settings and the faults of one run. They are the same in each edition, but a fault of the leader hits the node that
//! leads in this edition.
//!
//! All faults of followers hit the same node, so that they meet: it may crash while its snapshot is on its way.

use recraft_protocol::edition::Edition;
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::settings::Delay;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::chance::Chance;
use recraft_sim::command::{Command, Part, TimedCommand};
use recraft_sim::environment::{Change, LinkSetup, Site};
use recraft_sim::flight::{Cargo, Flight};
use recraft_sim::like::Like;
use recraft_sim::rng::Rng;
use recraft_sim::run::Run;
use recraft_sim::server::Server;
use recraft_sim::setup::{ClusterSetup, Setup};
use recraft_sim::stage::data;
use recraft_sim::world::{World, losable_entries};

use super::measure::Meter;
use super::{Circumstance, Circumstances, Measured};

const MS: u64 = 1_000;
const SECOND: u64 = 1_000_000;
/// When the clients begin. The first election is over by then.
const LOAD_FROM_US: u64 = 3 * SECOND;
/// Single faults and the first request come between these two times. Repeated faults go on for longer.
const FAULTS_FROM_US: u64 = 4 * SECOND;
const FAULTS_UNTIL_US: u64 = 10 * SECOND;
const BARE_QUORUM_UNTIL_US: u64 = 16 * SECOND;
const END_US: u64 = 28 * SECOND;
const LOOK_EVERY_US: u64 = 20 * MS;
/// How often an administrator repeats a request.
const ASK_EVERY_US: u64 = 200 * MS;

const FIRST_CLUSTER: ClusterId = ClusterId(1);
const FIRST_LEADER: NodeId = NodeId(1);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Step {
    Give(Command),
    /// The next request of a client is lost.
    DropRequest,
    /// The follower loses its last entries, and restarts.
    LoseEntries,
    /// This fault hits the node that leads at this time.
    HitLeader {
        fault: Circumstance,
        for_us: u64,
    },
}

/// A request of an administrator, who repeats it until a leader accepts it.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Request {
    Plain(Command),
    /// The node with the lowest number leaves the follower's cluster, with the keys before this one.
    SplitOff(&'static str),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    pub circumstances: Circumstances,
    setup: Setup,
    /// The node that the faults of followers hit.
    follower: NodeId,
    /// The steps with their times, in any order.
    steps: Vec<(u64, Step)>,
    /// The requests in their order, and the time of the first one.
    requests: Vec<Request>,
    requests_from_us: u64,
}

/// A plan in one edition.
#[derive(Clone, Debug)]
pub struct EditionRun {
    pub run: Run,
    pub ended_us: u64,
    pub measured: Measured,
}

impl Plan {
    pub(super) fn draw(seed: u64, chance: Chance) -> Self {
        let mut rng = Rng::new(seed);
        let circumstances = Circumstances::draw(&mut rng, &mut Rng::new(!seed));
        let size = if circumstances.has(Circumstance::TwoSplits) || rng.percent(30) { 5 } else { 3 };
        let setup = Setup { chance, ..Setup::one_cluster(size, rng.next_u64()) };
        let requests_from_us = rng.between(FAULTS_FROM_US, FAULTS_UNTIL_US);
        let follower = NodeId(size);
        let mut plan = Self {
            circumstances,
            setup,
            follower,
            steps: Vec::new(),
            requests: Vec::new(),
            requests_from_us,
        };
        plan.give(0, Command::Timeout { node: FIRST_LEADER });
        plan.add_reconfiguration();
        plan.draw_settings(&mut rng);
        plan.draw_environment(&mut rng);
        plan.draw_faults(&mut rng);
        plan
    }

    const fn has(&self, circumstance: Circumstance) -> bool {
        self.circumstances.has(circumstance)
    }

    fn give(&mut self, at_us: u64, command: Command) {
        self.steps.push((at_us, Step::Give(command)));
    }

    /// This number of nodes that the setup does not have yet.
    fn new_nodes(&self, count: u32) -> NodeSet {
        let first = self.setup.nodes().count() as u32 + 1;
        (first..first + count).map(NodeId).collect()
    }

    fn add_spares(&mut self, count: u32) -> NodeSet {
        let spares = self.new_nodes(count);
        self.setup.spares = self.setup.spares.union(&spares);
        spares
    }

    fn add_reconfiguration(&mut self) {
        let cluster = FIRST_CLUSTER;
        if self.has(Circumstance::NewMember) || self.has(Circumstance::ReplacedMembers) {
            let replaces = self.has(Circumstance::ReplacedMembers);
            let add = self.add_spares(if replaces { 3 } else { 1 });
            let remove = if replaces { self.setup.clusters[0].members.clone() } else { NodeSet::new() };
            self.follower = add.first().unwrap_or(self.follower);
            self.requests.push(Request::Plain(Command::ChangeMembers {
                cluster,
                add,
                remove: NodeSet::new(),
            }));
            for node in remove.iter() {
                let remove = NodeSet::from_iter([node]);
                let command = Command::ChangeMembers { cluster, add: NodeSet::new(), remove };
                self.requests.push(Request::Plain(command));
            }
        } else if self.has(Circumstance::TwoSplits) {
            self.requests.extend([Request::SplitOff("i"), Request::SplitOff("r")]);
        } else if self.has(Circumstance::Merge) {
            let other = ClusterId(2);
            let members = self.new_nodes(3);
            self.setup.clusters[0].ranges = keys("", "i");
            self.setup.clusters.push(ClusterSetup { cluster: other, members, ranges: keys("i", "") });
            let merge = Command::Merge { coordinator: cluster, others: vec![other], members: None };
            self.requests.push(Request::Plain(merge));
        }
    }

    fn draw_settings(&mut self, rng: &mut Rng) {
        let mut settings = self.setup.settings;
        if self.has(Circumstance::LikeEtcd) {
            settings = Like::Etcd.settings(settings);
        }
        if self.has(Circumstance::Compaction) {
            settings.extensions.compact_after = Some(rng.between(8, 64) as u32);
        }
        if self.has(Circumstance::Chunks) {
            settings.extensions.chunk = Some(rng.between(8, 64) as u32);
        }
        if self.has(Circumstance::Pipelining) {
            settings.extensions.window = 8;
        }
        if self.has(Circumstance::SlowFollower) {
            settings.extensions.batch = 1;
        }
        self.setup.settings = settings;
        let (clients, pause_us) =
            if self.has(Circumstance::ManyClients) { (12, 5 * MS) } else { (3, 20 * MS) };
        self.give(LOAD_FROM_US, Command::Load { clients, pause_us });
    }

    fn draw_environment(&mut self, rng: &mut Rng) {
        let bytes = if self.has(Circumstance::LargeData) { 1_000_000 } else { 10_000 };
        self.setup.stage = data(&self.setup.clusters, bytes);
        if self.has(Circumstance::SlowLinks) {
            let transfer_us = rng.between(500 * MS, 6 * SECOND);
            self.setup.network.bytes_per_second = Some(bytes * SECOND / transfer_us);
        }
        if self.has(Circumstance::LostMessages) {
            self.setup.network.loss_ppm = rng.between(2_000, 30_000) as u32;
        }
        if self.has(Circumstance::LateMessages) {
            self.setup.network.latency = Delay { min_us: MS, max_us: 50 * MS };
            self.setup.network.duplication_ppm = 50_000;
        }
        if self.has(Circumstance::SlowDisks) {
            let write = Some(Delay { min_us: MS, max_us: rng.between(5 * MS, 40 * MS) });
            self.give(0, Command::SetEnvironment { change: Change::Disk { node: None, write } });
        }
        if self.has(Circumstance::SlowFollower) {
            let setup = LinkSetup { latency: Some(Delay::exactly(60 * MS)), ..LinkSetup::default() };
            let change = Change::Link {
                from: Site::Node(FIRST_LEADER),
                to: Site::Node(self.follower),
                both: true,
                setup,
            };
            self.give(0, Command::SetEnvironment { change });
        }
        if self.has(Circumstance::DeadStrangers) {
            for node in self.add_spares(rng.between(2, 4) as u32).iter() {
                self.give(0, Command::Crash { node });
            }
        }
    }

    fn draw_faults(&mut self, rng: &mut Rng) {
        let node = self.follower;
        let partition = Command::Partition { groups: vec![NodeSet::from_iter([node])] };
        for (circumstance, fault, repair) in [
            (Circumstance::FollowerCrash, Command::Crash { node }, Command::Restart { node }),
            (Circumstance::FollowerCutOff, partition, Command::Heal),
            (Circumstance::LostDisk, Command::LoseDisk { node }, Command::Restart { node }),
        ] {
            if self.has(circumstance) {
                let at_us = rng.between(FAULTS_FROM_US, FAULTS_UNTIL_US);
                self.give(at_us, fault);
                self.give(at_us + rng.between(200 * MS, 4 * SECOND), repair);
            }
        }
        if self.has(Circumstance::FollowerPauses) {
            let mut at_us = FAULTS_FROM_US;
            for _ in 0..4 {
                at_us += rng.between(SECOND, 4 * SECOND);
                self.give(at_us, Command::Pause { node });
                self.give(at_us + rng.between(100 * MS, 800 * MS), Command::Resume { node });
            }
        }
        if self.has(Circumstance::OneLostRequest) {
            self.steps.push((rng.between(FAULTS_FROM_US, FAULTS_UNTIL_US), Step::DropRequest));
        }
        for fault in [Circumstance::LeaderCrash, Circumstance::LeaderPause, Circumstance::LeaderCutOff] {
            if self.has(fault) {
                let for_us = rng.between(SECOND, 5 * SECOND);
                self.steps
                    .push((rng.between(FAULTS_FROM_US, FAULTS_UNTIL_US), Step::HitLeader { fault, for_us }));
            }
        }
        if self.has(Circumstance::LostEntries) {
            // A single loss often hits a follower that is away, or that has just compacted its log.
            let mut at_us = FAULTS_FROM_US;
            for _ in 0..3 {
                at_us += rng.between(3 * SECOND, 5 * SECOND);
                self.steps.push((at_us, Step::LoseEntries));
            }
        }
        if self.has(Circumstance::BareQuorum) {
            let members = self.setup.clusters[0].members.clone();
            let followers = members.iter().filter(|&member| member != FIRST_LEADER);
            for node in followers.take(members.len() / 2) {
                self.give(FAULTS_FROM_US, Command::Crash { node });
                self.give(BARE_QUORUM_UNTIL_US, Command::Restart { node });
            }
        }
    }

    #[must_use]
    pub fn play(&self, edition: Edition) -> EditionRun {
        let setup = Setup { edition, ..self.setup.clone() };
        // A lost disk can violate safety. To look for violations is the job of the explorer.
        let world = World::new(setup.clone()).without_checks().without_record();
        let mut player =
            Player { world, run: Run::new(setup), follower: self.follower, steps: self.steps.clone() };
        let mut meter = Meter::default();
        for now_us in (0..=END_US).step_by(LOOK_EVERY_US as usize) {
            player.world.run_until(now_us);
            player.take_due_steps();
            if now_us >= self.requests_from_us && now_us.is_multiple_of(ASK_EVERY_US) {
                player.ask_next(&self.requests);
            }
            if now_us >= LOAD_FROM_US {
                meter.look(&player.world);
            }
        }
        EditionRun { run: player.run, ended_us: END_US, measured: meter.measured }
    }
}

struct Player {
    world: World,
    run: Run,
    follower: NodeId,
    /// The steps that are left.
    steps: Vec<(u64, Step)>,
}

impl Player {
    fn take_due_steps(&mut self) {
        let now_us = self.world.now_us();
        let due: Vec<_> = self.steps.extract_if(.., |(at_us, _)| *at_us <= now_us).collect();
        for (_, step) in due {
            match step {
                Step::Give(command) => self.command(command),
                Step::DropRequest => {
                    let is_request = |flight: &&Flight| matches!(flight.cargo, Cargo::Request(_));
                    let request = self.world.flights().find(is_request).map(|flight| flight.id);
                    match request {
                        Some(flight) => self.command(Command::Drop { flight }),
                        None => self.steps.push((now_us, step)),
                    }
                }
                Step::LoseEntries => self.lose_entries(),
                Step::HitLeader { fault, for_us } => {
                    let Some([fault, repair]) = self.fault_of_leader(fault) else {
                        self.steps.push((now_us, step));
                        continue;
                    };
                    self.command(fault);
                    self.steps.push((now_us + for_us, Step::Give(repair)));
                }
            }
        }
    }

    /// With compaction, the leader compacts first. Otherwise it would nearly always have the entries, because all nodes
    /// compact at about the same index.
    fn lose_entries(&mut self) {
        let node = self.follower;
        let Some(follower) = self.world.server(node).and_then(Server::node) else { return };
        let count = losable_entries(follower);
        if let Some(leader) = follower.leader()
            && self.world.settings().extensions.compact_after.is_some()
        {
            self.command(Command::Compact { node: leader, up_to: None });
        }
        self.command(Command::LoseEntries { node, count });
        self.command(Command::Restart { node });
    }

    /// The fault and its repair. `None` while there is no leader.
    fn fault_of_leader(&self, fault: Circumstance) -> Option<[Command; 2]> {
        let view = self.world.clusters().into_iter().find(|view| view.leader.is_some())?;
        let node = view.leader?;
        Some(match fault {
            Circumstance::LeaderCrash => [Command::Crash { node }, Command::Restart { node }],
            Circumstance::LeaderPause => [Command::Pause { node }, Command::Resume { node }],
            _ => {
                let members = &view.configuration.members;
                let followers = members.iter().filter(|&member| member != node);
                let minority = [node].into_iter().chain(followers).take((members.len() - 1) / 2).collect();
                [Command::Partition { groups: vec![minority] }, Command::Heal]
            }
        })
    }

    /// Sends the first request that no leader has accepted yet.
    fn ask_next(&mut self, requests: &[Request]) {
        let command = match requests.get(self.world.statistics().requests_accepted as usize) {
            Some(Request::Plain(command)) => Some(command.clone()),
            Some(Request::SplitOff(border)) => self.split(border),
            None => None,
        };
        if let Some(command) = command {
            self.command(command);
        }
    }

    /// A command can fail, such as the pause of a node that is down. Then it has no effect, and is not a part of the run.
    fn command(&mut self, command: Command) {
        if self.world.command(command.clone()).is_ok() {
            self.run.commands.push(TimedCommand { at_us: self.world.now_us(), command });
        }
    }

    fn split(&self, border: &str) -> Option<Command> {
        let clusters = self.world.clusters();
        let view =
            clusters.iter().find(|view| !view.ended && view.configuration.members.contains(self.follower))?;
        let alone = NodeSet::from_iter(view.configuration.members.first());
        let rest = Part { members: view.configuration.members.without(&alone), ranges: keys(border, "") };
        let first_key = &view.ranges().ranges().first()?.start;
        let into = vec![Part { members: alone, ranges: keys(first_key, border) }, rest];
        Some(Command::Split { cluster: view.cluster, into })
    }
}

/// An empty text means that there is no border on this side.
fn keys(from: &str, to: &str) -> KeyRanges {
    KeyRanges::of([KeyRange::new(from, to)])
}
