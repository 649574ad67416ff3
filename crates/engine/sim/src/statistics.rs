use serde::{Deserialize, Serialize};

/// How often different things happened in a run. The summary of the random explorer uses the same names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Statistics {
    /// Steps of the run: arrivals of messages, timers, and turns of clients.
    pub events: u64,
    /// Messages that arrived, including those from and to clients.
    pub deliveries: u64,
    pub messages_lost: u64,
    pub messages_duplicated: u64,
    /// How often a leader committed entries by counting acknowledgements.
    pub commits: u64,
    pub elections: u64,
    /// How often a node started an election.
    pub candidacies: u64,
    pub splits_completed: u64,
    /// Merges after which at least one node has entered the new cluster.
    pub merges_completed: u64,
    /// Merges that were aborted.
    pub merges_aborted: u64,
    /// Membership changes that were completed.
    pub membership_changes_completed: u64,
    /// Administrators' requests that a leader accepted.
    pub requests_accepted: u64,
    /// Administrators' requests that a leader refused.
    pub requests_refused: u64,
    /// Nodes that crossed an epoch boundary.
    pub boundaries_crossed: u64,
    /// Lagging nodes that crossed an epoch boundary with a pull.
    pub laggards_caught_up: u64,
    /// Nodes that joined a cluster from a snapshot.
    pub joins: u64,
    pub crashes: u64,
    pub restarts: u64,
    /// Clients' requests, without repetitions.
    pub client_requests: u64,
    /// Clients' requests that got a response.
    pub client_answers: u64,
    /// How often clients repeated a request.
    pub client_retries: u64,
}

impl Statistics {
    /// All counts with their names. The names never change.
    #[must_use]
    pub const fn counts(&self) -> [(&'static str, u64); 21] {
        [
            ("events", self.events),
            ("deliveries", self.deliveries),
            ("messages_lost", self.messages_lost),
            ("messages_duplicated", self.messages_duplicated),
            ("commits", self.commits),
            ("elections", self.elections),
            ("candidacies", self.candidacies),
            ("crashes", self.crashes),
            ("restarts", self.restarts),
            ("reconfigurations_accepted", self.requests_accepted),
            ("reconfigurations_refused", self.requests_refused),
            ("splits_completed", self.splits_completed),
            ("merges_completed", self.merges_completed),
            ("merges_aborted", self.merges_aborted),
            ("membership_changes_completed", self.membership_changes_completed),
            ("boundaries_crossed", self.boundaries_crossed),
            ("laggards_caught_up", self.laggards_caught_up),
            ("joins", self.joins),
            ("client_requests", self.client_requests),
            ("client_answers", self.client_answers),
            ("client_retries", self.client_retries),
        ]
    }

    /// Adds the counts of another run.
    pub fn add(&mut self, other: &Self) {
        let Self {
            events,
            deliveries,
            messages_lost,
            messages_duplicated,
            commits,
            elections,
            candidacies,
            splits_completed,
            merges_completed,
            merges_aborted,
            membership_changes_completed,
            requests_accepted,
            requests_refused,
            boundaries_crossed,
            laggards_caught_up,
            joins,
            crashes,
            restarts,
            client_requests,
            client_answers,
            client_retries,
        } = other;
        self.events += events;
        self.deliveries += deliveries;
        self.messages_lost += messages_lost;
        self.messages_duplicated += messages_duplicated;
        self.commits += commits;
        self.elections += elections;
        self.candidacies += candidacies;
        self.splits_completed += splits_completed;
        self.merges_completed += merges_completed;
        self.merges_aborted += merges_aborted;
        self.membership_changes_completed += membership_changes_completed;
        self.requests_accepted += requests_accepted;
        self.requests_refused += requests_refused;
        self.boundaries_crossed += boundaries_crossed;
        self.laggards_caught_up += laggards_caught_up;
        self.joins += joins;
        self.crashes += crashes;
        self.restarts += restarts;
        self.client_requests += client_requests;
        self.client_answers += client_answers;
        self.client_retries += client_retries;
    }
}
