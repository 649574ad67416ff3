//! Ways to simplify a run, one change at a time.

use recraft_protocol::settings::{Delay, Extensions, Timing};
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;
use recraft_sim::run::Run;
use recraft_sim::setup::{NetworkSetup, Setup};

/// All runs that are simpler than this run by one change.
pub(super) fn candidates(run: &Run) -> Vec<Run> {
    let setup = &run.setup;
    let nodes =
        || setup.clusters.iter().flat_map(|cluster| cluster.members.iter()).chain(setup.spares.iter());
    let fewer = nodes().map(|node| without_node(run, node));
    let networks =
        networks(setup.network).into_iter().map(|network| with(run, |setup| setup.network = network));
    let extensions = plainer_extensions(setup.settings.extensions)
        .into_iter()
        .map(|extensions| with(run, |setup| setup.settings.extensions = extensions));
    let timing = with(run, |setup| setup.settings.timing = Timing::default());
    let all = fewer.chain(networks).chain(extensions).chain([timing]).chain(quieter(run));
    all.filter(|candidate| candidate != run).collect()
}

fn with(run: &Run, change: impl FnOnce(&mut Setup)) -> Run {
    let mut run = run.clone();
    change(&mut run.setup);
    run
}

/// The run without a node, in the setup and in all commands.
fn without_node(run: &Run, node: NodeId) -> Run {
    let mut run = run.clone();
    for cluster in &mut run.setup.clusters {
        cluster.members.remove(node);
    }
    run.setup.clusters.retain(|cluster| !cluster.members.is_empty());
    run.setup.spares.remove(node);
    run.commands.retain_mut(|timed| timed.command.forget_node(node));
    run
}

fn networks(network: NetworkSetup) -> [NetworkSetup; 4] {
    let plain = NetworkSetup::default();
    let exactly = Delay::exactly(u64::midpoint(network.latency.min_us, network.latency.max_us));
    [
        NetworkSetup { loss_ppm: 0, ..network },
        NetworkSetup { duplication_ppm: 0, ..network },
        NetworkSetup { latency: plain.latency, ..network },
        NetworkSetup { latency: exactly, ..network },
    ]
}

fn plainer_extensions(now: Extensions) -> [Extensions; 11] {
    let plain = Extensions::default();
    [
        Extensions { fast_backup: plain.fast_backup, ..now },
        Extensions { window: plain.window, ..now },
        Extensions { batch: plain.batch, ..now },
        Extensions { compact_after: plain.compact_after, ..now },
        Extensions { chunk: plain.chunk, ..now },
        Extensions { reads: plain.reads, ..now },
        Extensions { pre_vote: plain.pre_vote, ..now },
        Extensions { check_quorum: plain.check_quorum, ..now },
        Extensions { transfer: plain.transfer, ..now },
        Extensions { learners: plain.learners, ..now },
        Extensions { membership: plain.membership, ..now },
    ]
}

/// Runs with one client fewer, or with longer pauses between requests.
fn quieter(run: &Run) -> Vec<Run> {
    const LONGEST_US: u64 = 500_000;
    let mut all = Vec::new();
    for (place, timed) in run.commands.iter().enumerate() {
        let Command::Load { clients, pause_us } = timed.command else { continue };
        let mut try_load = |clients, pause_us| {
            let mut run = run.clone();
            run.commands[place].command = Command::Load { clients, pause_us };
            all.push(run);
        };
        if clients > 1 {
            try_load(clients - 1, pause_us);
        }
        if clients > 0 && pause_us * 2 <= LONGEST_US {
            try_load(clients, pause_us * 2);
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use recraft_protocol::keys::KeyRanges;
    use recraft_protocol::types::{ClusterId, NodeSet};
    use recraft_sim::command::{Part, TimedCommand};

    #[test]
    fn removing_a_node_also_removes_its_commands() {
        let part = |members: &[u32]| Part {
            members: members.iter().copied().map(NodeId).collect(),
            ranges: KeyRanges::everything(),
        };
        let commands = [
            Command::Crash { node: NodeId(2) },
            Command::Partition { groups: vec![NodeSet::from([2]), NodeSet::from([1, 2])] },
            Command::Split { cluster: ClusterId(1), into: vec![part(&[1, 2]), part(&[3])] },
            Command::Split { cluster: ClusterId(1), into: vec![part(&[1, 3]), part(&[2])] },
            Command::Heal,
        ];
        let commands = commands.map(|command| TimedCommand { at_us: 1, command }).to_vec();
        let run = without_node(&Run { setup: Setup::one_cluster(3, 0), commands }, NodeId(2));
        assert_eq!(run.setup.clusters[0].members, NodeSet::from([1, 3]));
        let left: Vec<_> = run.commands.into_iter().map(|timed| timed.command).collect();
        let groups = vec![NodeSet::from([1])];
        let into = vec![part(&[1]), part(&[3])];
        assert_eq!(
            left,
            [Command::Partition { groups }, Command::Split { cluster: ClusterId(1), into }, Command::Heal]
        );
    }

    #[test]
    fn every_simpler_run_differs_from_the_original() {
        let run = Run::new(Setup::one_cluster(3, 0));
        let candidates = candidates(&run);
        assert!(candidates.iter().all(|candidate| *candidate != run));
        // Three candidates have one node fewer. The fourth has a constant latency.
        assert_eq!(candidates.len(), 4);
    }
}
