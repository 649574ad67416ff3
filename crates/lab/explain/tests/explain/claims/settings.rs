//! Gives a random run settings that the explorer does not choose: a line that is off, or slow and lossy links and unusual timers.

use recraft_protocol::settings::Delay;
use recraft_protocol::types::NodeId;
use recraft_rules::book::{Line, Protocol};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::environment::{Change, LinkSetup, Region, Site};
use recraft_sim::rng::Rng;
use recraft_sim::run::Run;

pub(super) fn any_line(rng: &mut Rng) -> Line {
    let lines: Vec<Line> = Line::ALL.into_iter().filter(|line| line.has_switch()).collect();
    *rng.pick(&lines).unwrap()
}

pub(super) fn switch_off(line: Line, run: &mut Run) {
    let mut protocol = Protocol { settings: run.setup.settings, code: String::new() };
    protocol.switch(line, false);
    run.setup.settings = protocol.settings;
    begin_with(vec![Command::SetRules { text: protocol.code }], run);
}

/// Makes some links slow or lossy, and sometimes changes a timer.
pub(super) fn worsen_links(run: &mut Run, rng: &mut Rng) {
    let nodes: Vec<NodeId> = run.setup.nodes().collect();
    let mut changes = Vec::new();
    for _ in 0..=rng.below(4) {
        let [from, to] = [(); 2].map(|()| Site::Node(*rng.pick(&nodes).unwrap()));
        changes.push(Change::Link { from, to, both: rng.percent(50), setup: poor_link(rng) });
    }
    if rng.percent(30) {
        let (east, west) = nodes.split_at(nodes.len() / 2);
        let regions = [("east", east), ("west", west)]
            .map(|(name, nodes)| Region { name: name.into(), nodes: nodes.iter().copied().collect() });
        changes.push(Change::Regions { regions: regions.into() });
        changes.push(Change::BetweenRegions { setup: poor_link(rng) });
        changes.push(Change::Clients { region: Some("west".into()) });
    }
    let mut commands: Vec<Command> =
        changes.into_iter().map(|change| Command::SetEnvironment { change }).collect();
    let node = *rng.pick(&nodes).unwrap();
    commands.extend(match rng.below(5) {
        0 => Some(Command::SetClock { node, speed_ppm: *rng.pick(&[250_000, 4_000_000]).unwrap() }),
        1 => Some(Command::SetElectionTimeout { node, timeout: Some(Delay::exactly(60_000)) }),
        2 => Some(Command::SetEnvironment { change: Change::Patience { us: 700_000 } }),
        _ => None,
    });
    begin_with(commands, run);
}

fn poor_link(rng: &mut Rng) -> LinkSetup {
    if rng.percent(50) {
        let min_us = *rng.pick(&[40_000, 90_000, 250_000]).unwrap();
        LinkSetup { latency: Some(Delay { min_us, max_us: min_us + 20_000 }), ..LinkSetup::default() }
    } else {
        LinkSetup { loss_ppm: rng.pick(&[200_000, 600_000, 1_000_000]).copied(), ..LinkSetup::default() }
    }
}

fn begin_with(commands: Vec<Command>, run: &mut Run) {
    run.commands.splice(0..0, commands.into_iter().map(|command| TimedCommand { at_us: 0, command }));
}
