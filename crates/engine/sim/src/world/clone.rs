//! Copies a world. A derived `Clone` would be compiled again in each crate that uses it, and this one is large.

use super::World;

impl Clone for World {
    #[inline(never)]
    fn clone(&self) -> Self {
        Self {
            setup: self.setup.clone(),
            settings: self.settings,
            now_us: self.now_us,
            dice: self.dice.clone(),
            queue: self.queue.clone(),
            servers: self.servers.clone(),
            network: self.network.clone(),
            flights: self.flights.clone(),
            clients: self.clients.clone(),
            directories: self.directories.clone(),
            manager: self.manager.clone(),
            load: self.load,
            held: self.held.clone(),
            paused: self.paused.clone(),
            clocks: self.clocks.clone(),
            environment: self.environment.clone(),
            disks: self.disks.clone(),
            changes: self.changes,
            first_disturbed_us: self.first_disturbed_us,
            lineage: self.lineage.clone(),
            recovered: self.recovered.clone(),
            clusters_named: self.clusters_named,
            transactions_named: self.transactions_named,
            events: self.events.clone(),
            traffic: self.traffic.clone(),
            last_seq: self.last_seq,
            statistics: self.statistics.clone(),
            applied: self.applied,
            counted: self.counted.clone(),
            proposed: self.proposed.clone(),
            requests: self.requests.clone(),
            ballots: self.ballots.clone(),
            steps: self.steps.clone(),
            checker: self.checker.clone(),
            checking: self.checking,
            recording: self.recording,
            out: self.out.clone(),
            rules: self.rules.clone(),
            failed_rule: self.failed_rule.clone(),
            decided: self.decided.clone(),
            decided_at_timers: self.decided_at_timers.clone(),
            answered_waits: self.answered_waits.clone(),
            is_deciding: self.is_deciding,
            followed: self.followed.clone(),
        }
    }
}
