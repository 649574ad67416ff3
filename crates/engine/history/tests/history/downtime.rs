//! Holds the downtime against real clients.

use std::ops::Range;

use recraft_history::measure::Meter;
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClientId, NodeId};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::downtime::{Total, pieces, stretches_of};
use recraft_sim::environment::Change;
use recraft_sim::event::What;
use recraft_sim::presets::Preset;
use recraft_sim::run::Run;
use recraft_sim::setup::NetworkSetup;
use recraft_sim::steps::Phase;
use recraft_sim::tracks::Tracks;
use recraft_sim::world::World;

use super::{played, random_runs};

const FIRST_WRITER: u32 = 40;
const WRITERS_MAX: usize = 4;
/// A write to a working leader needs two round trips, and a few more if its followers lag behind.
const QUICK_US: u64 = 350_000;

/// A copy of a run in which each of some keys has a client that writes all the time.
struct Copy {
    world: World,
    tracks: Tracks,
    keys: Vec<String>,
    /// For each key: the times from a request to its response.
    writes: Vec<Vec<Range<u64>>>,
    seq: u64,
}

impl Copy {
    fn of(run: &Run, end_us: u64) -> Self {
        let pieces = pieces(played(run, end_us).branch().lineage());
        let keys: Vec<String> = pieces.into_iter().take(WRITERS_MAX).map(|piece| piece.start).collect();
        let world = World::new(run.setup.clone());
        let mut copy =
            Self { tracks: Tracks::new(&world), writes: vec![Vec::new(); keys.len()], world, keys, seq: 0 };
        for timed in run.commands.iter().filter(|timed| timed.at_us <= end_us) {
            copy.play_to(timed.at_us);
            _ = copy.world.command(timed.command.clone());
        }
        copy.play_to(end_us);
        copy
    }

    fn play_to(&mut self, until_us: u64) {
        self.look();
        while self.world.next_event_us().is_some_and(|due_us| due_us <= until_us) {
            self.world.step();
            self.look();
        }
        self.world.run_until(until_us);
    }

    /// Notes the responses, and lets each idle client write again.
    fn look(&mut self) {
        self.tracks.follow(&self.world);
        for (index, key) in self.keys.iter().enumerate() {
            let writer = ClientId(FIRST_WRITER + index as u32);
            for event in self.world.events_since(self.seq) {
                if let What::ClientAnswered { client, took_us, .. } = event.what
                    && client == writer
                {
                    self.writes[index].push(event.at_us - took_us..event.at_us);
                }
            }
            if self.world.client(writer).is_none_or(|view| view.outstanding.is_none()) {
                _ = self.world.command(Command::Request { client: writer, operation: write(key) });
            }
        }
        self.seq = self.world.last_seq();
    }

    fn downtimes(&self, index: usize) -> Vec<Range<u64>> {
        stretches_of(&self.keys[index], &self.tracks.downtimes(&(0..self.world.now_us())))
    }
}

fn write(key: &str) -> Operation {
    Operation::Delete { key: key.into() }
}

#[test]
fn a_leader_that_is_cut_off_serves_nobody_and_a_client_waits_longer_than_the_downtime() {
    let mut run = Preset::Three.run(1);
    let commands = [
        (0, Command::Timeout { node: NodeId(1) }),
        (1_000_000, Command::Partition { groups: vec![[1].into()] }),
    ];
    run.commands = commands.map(|(at_us, command)| TimedCommand { at_us, command }).into();
    let copy = Copy::of(&run, 3_000_000);
    let [_, downtime] = &copy.downtimes(0)[..] else { panic!("{:?}", copy.downtimes(0)) };
    assert!(copy.world.server(NodeId(1)).unwrap().node_or_disk().is_leader());
    assert_eq!(downtime.start, 1_000_000);
    let slowest = copy.writes[0].iter().max_by_key(|write| write.end - write.start).unwrap();
    assert!(slowest.start < 1_060_000 && downtime.end < slowest.end && slowest.end < downtime.end + 500_000);
}

#[test]
#[ignore = "slow"]
fn no_write_is_carried_out_within_a_downtime() {
    let mut checked = 0;
    for (run, end_us) in random_runs(30) {
        let copy = Copy::of(&run, end_us);
        for (index, writes) in copy.writes.iter().enumerate() {
            for downtime in copy.downtimes(index) {
                let within =
                    writes.iter().find(|write| downtime.start <= write.start && write.end <= downtime.end);
                assert_eq!(within, None, "“{}” in {downtime:?}, seed {}", copy.keys[index], run.setup.seed);
                checked += usize::from(!writes.is_empty());
            }
        }
    }
    assert!(checked > 10, "{checked}");
}

#[test]
#[ignore = "slow"]
fn outside_a_downtime_the_leader_carries_out_a_write_at_once() {
    let mut checked = 0;
    for (run, end_us) in random_runs(30) {
        let mut history = played(&run, 0);
        for at_us in (0..end_us).step_by(250_007) {
            history.play_to(at_us);
            // Loss and slow disks delay a write, but they are no downtime.
            let mut start = history.world().clone();
            start.command(Command::SetNetwork { network: NetworkSetup::default() }).unwrap();
            start.command(Command::SetEnvironment { change: Change::Usual }).unwrap();
            let start = &start;
            let is_late = |due_us: u64| due_us > at_us + 50_000;
            if start.flights().any(|flight| is_late(flight.due_us))
                || start.everyone().iter().any(|node| start.write_ends_us(node).is_some())
            {
                continue;
            }
            for record in start.lineage().live().filter(|record| start.takes_writes(record.cluster)) {
                let key = &record.ranges.ranges()[0].start;
                let node = Phase::of(start, record.cluster).working_leader().unwrap();
                let client = ClientId(FIRST_WRITER);
                let mut world = start.clone();
                let mut tracks = history.branch().tracks().clone();
                world.command(Command::RequestAt { client, node, operation: write(key) }).unwrap();
                while world.now_us() < at_us + QUICK_US && world.client(client).unwrap().answered == 0 {
                    world.step();
                    tracks.follow(&world);
                }
                let is_interrupted =
                    !stretches_of(key, &tracks.downtimes(&(at_us..world.now_us()))).is_empty();
                assert!(
                    world.client(client).unwrap().answered == 1 || is_interrupted,
                    "{at_us} µs, seed {}",
                    run.setup.seed
                );
                checked += usize::from(!is_interrupted);
            }
        }
    }
    assert!(checked > 10, "{checked}");
}

#[test]
fn the_meter_of_experiments_counts_the_downtime_of_the_lanes() {
    let mut with_downtime = 0;
    for (run, end_us) in random_runs(8) {
        let history = played(&run, end_us);
        let tracks = history.branch().tracks();
        let Some(from_us) = history.world().first_disturbed_us() else { continue };
        let shown = Total::of(&tracks.downtimes(&(from_us..end_us)), end_us);
        let measured = Meter::of(&run, end_us).between(from_us, end_us).downtime;
        assert_eq!(measured.us, shown.us, "seed {}", run.setup.seed);
        with_downtime += usize::from(shown.us > 0);
    }
    assert!(with_downtime > 2);
}
