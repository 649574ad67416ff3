//! `World::predict` agrees with what a command really does.

use recraft_protocol::io::Timer;
use recraft_protocol::types::NodeId;
use recraft_search::explore::{Campaign, Knobs};
use recraft_sim::command::Command;
use recraft_sim::environment::Change;
use recraft_sim::placement::Clients;
use recraft_sim::world::World;

/// One command of each kind that can be predicted. For a large number, the node and the values are invalid.
fn commands(number: u32, world: &World) -> Vec<Command> {
    let node = NodeId(number);
    vec![
        Command::Heal,
        Command::Hold,
        Command::Release,
        world.isolation(node),
        Command::Load { clients: number, pause_us: 30_000 },
        Command::AddSpare { node },
        Command::PlaceClients { clients: Clients::Load, beside: Some(node) },
        Command::Crash { node },
        Command::Restart { node },
        Command::LoseDisk { node },
        Command::LoseEntries { node, count: number.into() },
        Command::SetClock { node, speed_ppm: (number - 1) * 1_000_000 },
        Command::SetElectionTimeout { node, timeout: None },
        Command::SetEnvironment { change: Change::Disk { node: Some(node), write: Default::default() } },
        Command::Pause { node },
        Command::Compact { node, up_to: None },
        Command::Timeout { node },
        Command::FireTimer { node, timer: Timer::Heartbeat },
    ]
}

#[test]
fn a_prediction_is_the_result_of_the_command_at_any_moment_of_a_random_run() {
    let mut failures = 0;
    for knobs in [Knobs::default(), Knobs::of_baseline()] {
        let campaign = Campaign { seed: 7, runs: 4, knobs };
        for nth in 0..campaign.runs {
            let run = campaign.explore(nth).run;
            let mut world = World::new(run.setup.clone());
            let mut done = 0;
            for timed in &run.commands {
                done = run.play_on(&mut world, done, timed.at_us);
                for command in [1, 2, 99].into_iter().flat_map(|number| commands(number, &world)) {
                    let result = world.clone().command(command.clone());
                    failures += usize::from(result.is_err());
                    assert_eq!(world.predict(&command), Some(result), "{command:?} at {} µs", timed.at_us);
                }
            }
        }
    }
    assert!(failures > 1_000, "{failures} failed commands are too few to tell");
}
