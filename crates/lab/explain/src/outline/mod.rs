//! The outline: the content of the stage in words, for screen readers. The page and films show it, and browser tests read it.

mod of_run;

use recraft_i18n::punctuation::signs;
use recraft_i18n::{NodeNames, t};
use recraft_protocol::types::{ClientId, ClusterId, Epoch, Index, NodeId};
use recraft_sim::flight::FlightId;
use recraft_sim::view::ClusterView;

use crate::words::keys::keys;
use crate::words::reconfiguration::stage;

pub use of_run::{OnStage, data};

/// What its source does not know is `None` or empty.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outline {
    /// The clusters that have not ended, and ended clusters with lagging nodes.
    pub clusters: Vec<ClusterItem>,
    pub spares: Vec<NodeItem>,
    /// The nodes of which the outline cannot say whether they are in a cluster.
    pub others: Vec<NodeItem>,
    pub clients: Vec<ClientItem>,
    /// What the manager does, unless it is idle.
    pub manager: Option<&'static str>,
    /// The number of messages in flight.
    pub flights: Option<usize>,
    /// Each message in flight, with its text. Empty while time passes, because the list would change too fast
    /// to read.
    pub messages: Vec<(FlightId, String)>,
    /// The node that the user is, and what it knows. While they must decide, the outline has nothing else.
    pub alone: Option<(NodeId, String)>,
    /// Whether the inspector offers something to do with a selected item.
    pub has_inspector: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ClusterItem {
    pub view: ClusterView,
    pub nodes: Vec<NodeItem>,
    /// Its quorum in words, while the stage shows it.
    pub quorum: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeItem {
    pub id: NodeId,
    pub name: String,
    pub role: &'static str,
    pub term: Option<String>,
    /// What else the stage shows about it: its data, its connections, its timer and its log.
    pub details: Vec<String>,
    pub disk: Option<Disk>,
}

/// What only a look into a node can tell.
#[derive(Clone, Debug, PartialEq)]
pub struct Disk {
    /// `None` for a node that has not entered any cluster.
    pub cluster: Option<ClusterId>,
    pub epoch: Epoch,
    /// `None` while it changes too fast to read.
    pub progress: Option<Progress>,
}

/// How far the log of a node has come.
#[derive(Clone, Debug, PartialEq)]
pub struct Progress {
    /// The highest index that it knows to be committed.
    pub commit: Index,
    /// A fingerprint of its log: equal for equal logs.
    pub log: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ClientItem {
    /// `None` if the client cannot be selected.
    pub id: Option<ClientId>,
    /// What it asked and got.
    pub text: String,
}

impl Outline {
    /// All items in the order in which the page lists them.
    #[must_use]
    pub fn lines(&self, names: &NodeNames) -> Vec<String> {
        let mut lines = Vec::new();
        for cluster in &self.clusters {
            lines.push(cluster.line(names));
            lines.extend(cluster.nodes.iter().map(NodeItem::line));
        }
        lines.extend(self.spares.iter().chain(&self.others).map(NodeItem::line));
        lines.extend(self.manager.map(str::to_owned));
        lines.extend(self.clients.iter().map(|client| client.text.clone()));
        lines.extend(self.messages.iter().map(|(_, text)| text.clone()));
        lines
    }
}

impl ClusterItem {
    /// The cluster in one line, for example "c2: epoch 1, members n1, n2, n3, leader n1".
    pub fn line(&self, names: &NodeNames) -> String {
        let view = &self.view;
        let leader = match view.leader {
            Some(leader) => t!("leader {leader}", leader = names.of(leader)),
            None => t!("no leader").to_owned(),
        };
        let mut line = t!(
            "{cluster}: epoch {epoch}, members {members}, {leader}",
            cluster = view.cluster,
            epoch = view.epoch,
            members = names.list(&view.configuration.members),
            leader
        );
        if !view.configuration.learners.is_empty() {
            line.push_str(signs().comma);
            line.push_str(&t!("learners {learners}", learners = names.list(&view.configuration.learners)));
        }
        let ended = view.ended.then(|| t!("ended").to_owned());
        let keys = (view.epoch > 0).then(|| keys(view.ranges()));
        for more in ended.into_iter().chain(self.quorum.clone()).chain(keys).chain(stage(view.stage(), names))
        {
            line.push_str(signs().comma);
            line.push_str(&more);
        }
        line
    }
}

impl NodeItem {
    /// The node in one line, for example "n1, leader, epoch 0, term 2, terms of entries 1 to 3: 1 2 2; committed up to 3".
    pub fn line(&self) -> String {
        let Self { name: node, role, .. } = self;
        let start = match (&self.disk, &self.term) {
            (Some(Disk { cluster: None, .. }), _) => return format!("{node}{}{role}", signs().comma),
            (Some(Disk { epoch, .. }), Some(term)) => {
                let known = self.details.join(signs().semicolon);
                let line =
                    t!("{node}, {role}, epoch {epoch}, term {term}, {known}", node, role, epoch, term, known);
                return line.trim_end_matches(signs().comma).into();
            }
            (None, Some(term)) => t!("{node}, {role}, term {term}", node, role, term),
            (_, None) => format!("{node}{}{role}", signs().comma),
        };
        [vec![start], self.details.clone()].concat().join(signs().comma)
    }
}
