//! Answers the questions of the panels about the world and the selection.

use recraft_explain::account::Account;
use recraft_explain::claims::{Claim, Topic};
use recraft_explain::diagnosis::Fault;
use recraft_explain::now::{Now, narration};
use recraft_explain::waiting::node_waits_for;
use recraft_explain::words::lists::sentence;
use recraft_history::MessageFate;
use recraft_i18n::punctuation::paragraph;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::node::Role;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::server::Server;

use super::commands::OWN_CLIENTS;
use super::{Selection, Session};

impl Session {
    /// What pictures and sentences call the nodes of this run.
    pub fn names(&self) -> &NodeNames {
        self.world().names()
    }

    /// Whether the run has a leader without an election.
    pub fn starts_with_leader(&self) -> bool {
        self.world().setup().stage.values().any(|node| node.leads)
    }

    /// What happened to the latest request from this page. `None` if another item is selected now, because
    /// the answer would seem to be about that item.
    pub fn answer(&self) -> Option<String> {
        let (client, _) = self.requests.latest.filter(|(_, beside)| *beside == self.selected.item)?;
        if let Some(request) = &self.world().client(client)?.outstanding {
            return Some(t!("“{operation}” is waiting for a response.", operation = request.operation));
        }
        let answers =
            |what: &What| matches!(what, What::ClientAnswered { client: other, .. } if *other == client);
        let answered = self.record.feed.lines.iter().rev().find(|line| answers(&line.event.what));
        answered.map(|line| line.sentence().text.clone())
    }

    /// How many requests of this page's clients are a part of the run at this moment. In a task, only those of the
    /// attempt.
    pub fn own_requests(&self) -> u64 {
        let before = self.task_begins().map_or(0, |begins| begins.given);
        let given = self.history.branch().commands().take(self.history.moment().given).skip(before);
        let is_own = |command: &Command| match command {
            Command::Request { client, .. } | Command::RequestAt { client, .. } => {
                OWN_CLIENTS.contains(&client.0)
            }
            _ => false,
        };
        given.filter(|timed| is_own(&timed.command)).count() as u64
    }

    /// Whether a partition separates a node from all others.
    pub fn is_isolated(&self, node: NodeId) -> bool {
        self.world().is_isolated(node)
    }

    /// Whether there is a partition or a cut link.
    pub fn is_cut(&self) -> bool {
        self.world().partition().is_some() || self.world().cut_links().next().is_some()
    }

    /// Whether the user has just given a command in a pause, so that nothing follows from it yet.
    pub fn waits_for_play(&self) -> bool {
        let now = self.history.moment();
        let is_own = now.given > self.origin.commands || self.history.branches().count() > 1;
        let is_new = self.history.is_at_head()
            && self.history.last_command().is_some_and(|last| last.at_us == now.at_us);
        is_own && is_new && !self.playback.is_moving()
    }

    pub fn headline(&self) -> Now {
        if let Some(trial) = self.pins().trial() {
            return trial.headline.clone();
        }
        Now::diagnosed(self.world(), &self.record.diagnosis, self.selected_cluster())
    }

    const fn selected_cluster(&self) -> Option<ClusterId> {
        match self.selected.item {
            Some(Selection::Cluster(cluster)) => Some(cluster),
            _ => None,
        }
    }

    /// The first node that the headline advises to restart.
    pub fn advised_restart(&self) -> Option<NodeId> {
        let account = narration(self.world(), &self.record.diagnosis, self.selected_cluster())?;
        let faults = account
            .claims
            .iter()
            .find_map(|claim| if let Claim::Advice(faults) = claim { Some(faults) } else { None })?;
        let down =
            faults.iter().filter_map(|fault| if let Fault::Down(node) = fault { Some(*node) } else { None });
        down.min()
    }

    /// The present step of a cluster, and what it needs. Empty if its leader has nothing to do.
    pub fn waits_of_cluster(&self, cluster: ClusterId) -> Vec<String> {
        let diagnosis = &self.record.diagnosis;
        let account = Account::diagnosed(self.world(), cluster, diagnosis);
        if matches!(account.topic, Topic::Leads { .. }) && !diagnosis.is_stuck(cluster) {
            return Vec::new();
        }
        let mut sentences = vec![sentence(&account.topic.words(self.names()), self.names())];
        sentences.extend(account.claims.iter().map(|claim| claim.words(self.names())));
        vec![paragraph(&sentences)]
    }

    /// What a node waits for: data, or whatever its cluster waits for if the node is leader or candidate.
    pub fn waits_of_node(&self, node: NodeId) -> Vec<String> {
        let Some(node) = self.world().server(node).and_then(Server::node) else { return Vec::new() };
        let mut waits = node_waits_for(node, self.names());
        let leads = matches!(node.role(), Role::Leader(_) | Role::Candidate { .. });
        if leads && let Some(cluster) = node.cluster() {
            waits.extend(self.waits_of_cluster(cluster));
        }
        waits
    }

    /// What has become of the selected message, or will become of it.
    pub const fn message_fate(&self) -> Option<&MessageFate> {
        self.selected.fate.as_ref()
    }
}
