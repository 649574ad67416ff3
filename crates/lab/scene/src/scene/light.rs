//! Decides what a caption lights, and what steps back.

use recraft_lesson::{Cue, Shown, SymbolKind};
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_sim::flight::{Endpoint, FlightId};

use super::{Cell, LinkKind, Mark, Obstacle, Scene, Voice};
use crate::face::CellFace;
use crate::palette::Theme;
use crate::subject::{Decision, Log, Subject};
use crate::view::{Target, View};

/// A letter is looked for among so many entries at the end of each log.
const SEARCHED: u64 = 16;

/// The things on the stage that keep their full colour. By default, these are all.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Light {
    /// Whether all other things step back. A caption that names nothing on the stage dims nothing.
    dims: bool,
    /// Whether the caption chooses among the nodes, by their own names or by that of their cluster.
    chooses_nodes: bool,
    nodes: NodeSet,
    clusters: Vec<ClusterId>,
    clients: Vec<ClientId>,
    messages: Vec<FlightId>,
}

impl Light {
    pub(crate) fn of(subject: &Subject, view: &View) -> Self {
        let cue = &subject.cue;
        if let Some(decision) = subject.decision() {
            return Self::of_decision(decision, subject, view);
        }
        if !cue.dims {
            return Self::default();
        }
        let mut light = Self::default();
        for node in &subject.nodes {
            let is_in_named_cluster = [node.cluster, node.member_of]
                .into_iter()
                .flatten()
                .any(|own| cue.names(Shown::Cluster(own)));
            if cue.names(Shown::Node(node.id)) || is_in_named_cluster {
                light.nodes.insert(node.id);
            }
        }
        light.chooses_nodes = !light.nodes.is_empty();
        let clients = subject.clients.iter().map(|client| client.id);
        light.clients = clients.clone().filter(|id| cue.names(Shown::Client(*id))).collect();
        light.dims = light.chooses_nodes || !light.clients.is_empty() || has_named_entry(subject);
        if light.clients.is_empty() && cue.names(Shown::Kind(SymbolKind::Clients)) {
            light.clients = clients.collect();
        }
        light.add_selection(subject, view);
        light.add_clusters(subject);
        light.add_messages(subject);
        // Harm never steps back.
        for node in subject.nodes.iter().filter(|node| node.is_alarmed) {
            light.nodes.insert(node.id);
        }
        for harm in &subject.harm {
            light.nodes = light.nodes.union(&harm.lost_by);
        }
        for (leader, _) in subject.conflict.iter().flatten() {
            light.nodes.insert(*leader);
        }
        light
    }

    fn of_decision(decision: &Decision, subject: &Subject, view: &View) -> Self {
        let mut light = Self {
            dims: !matches!(view.theme, Theme::LightContrast | Theme::DarkContrast),
            chooses_nodes: true,
            nodes: decision.nodes.clone(),
            ..Self::default()
        };
        light.add_clusters(subject);
        light.add_messages(subject);
        light
    }

    fn add_selection(&mut self, subject: &Subject, view: &View) {
        match view.selection {
            Some(Target::Node(node)) => _ = self.nodes.insert(node),
            Some(Target::Cluster(cluster)) => {
                for node in subject.nodes.iter().filter(|node| node.cluster == Some(cluster)) {
                    self.nodes.insert(node.id);
                }
            }
            Some(Target::Client(client)) => self.clients.push(client),
            Some(Target::Flight(message)) => self.messages.push(message),
            Some(Target::Entry(..) | Target::Event(_) | Target::Link(..)) | None => {}
        }
    }

    /// A cluster is lit if all its nodes are.
    fn add_clusters(&mut self, subject: &Subject) {
        for cluster in &subject.clusters {
            let mut own = subject.nodes.iter().filter(|node| node.member_of == Some(cluster.id)).peekable();
            let are_all_lit = own.peek().is_some() && own.all(|node| self.nodes.contains(node.id));
            if are_all_lit || subject.cue.names(Shown::Cluster(cluster.id)) {
                self.clusters.push(cluster.id);
            }
        }
    }

    /// A message is lit if one of its ends is.
    fn add_messages(&mut self, subject: &Subject) {
        let lights_all = !self.chooses_nodes && subject.cue.names(Shown::Kind(SymbolKind::Messages));
        for message in &subject.messages {
            let is_lit = |end: Endpoint| match end {
                Endpoint::Node(node) => self.nodes.contains(node),
                Endpoint::Client(client) => self.clients.contains(&client),
                _ => false,
            };
            if lights_all || message.alarm.is_some() || is_lit(message.from) || is_lit(message.to) {
                self.messages.push(message.id);
            }
        }
    }

    /// Whether anything steps back.
    #[must_use]
    pub const fn dims(&self) -> bool {
        self.dims
    }

    pub(crate) const fn chooses_nodes(&self) -> bool {
        self.chooses_nodes
    }

    #[must_use]
    pub fn node_steps_back(&self, node: NodeId) -> bool {
        self.dims && !self.nodes.contains(node)
    }

    pub(crate) fn client_steps_back(&self, client: ClientId) -> bool {
        self.dims && !self.clients.contains(&client)
    }

    #[must_use]
    pub fn message_steps_back(&self, message: FlightId) -> bool {
        self.dims && !self.messages.contains(&message)
    }

    #[must_use]
    pub fn cluster_steps_back(&self, cluster: ClusterId) -> bool {
        self.dims && !self.clusters.contains(&cluster)
    }
}

/// Whether some log has an entry that the caption names. “N” can also be a number of nodes.
fn has_named_entry(subject: &Subject) -> bool {
    let has = |log: &Log, shown: &Shown| match *shown {
        Shown::Index(index) => (log.entry)(index).is_some(),
        Shown::Sign(sign) => {
            let mut latest = (log.last.saturating_sub(SEARCHED)..=log.last).filter_map(&log.entry);
            latest.any(|entry| entry.face == Some(CellFace::Letter(sign.letter())))
        }
        _ => false,
    };
    let mut logs = subject.nodes.iter().filter_map(|node| node.log.as_ref());
    logs.any(|log| subject.cue.named.iter().any(|shown| has(log, shown)))
}

fn names_entries(cue: &Cue) -> bool {
    cue.named.iter().any(|shown| matches!(shown, Shown::Sign(_) | Shown::Index(_)))
}

impl Cell {
    /// Whether these words of a caption mean this cell.
    #[must_use]
    pub fn is_meant_by(&self, shown: Shown) -> bool {
        match shown {
            Shown::Sign(sign) => self.face == Some(CellFace::Letter(sign.letter())),
            Shown::Index(index) => self.index == index && self.term.is_some(),
            _ => false,
        }
    }
}

impl Scene {
    /// Whether a whole mark is drawn faintly. The cells of a log and of the board are decided one by one.
    #[must_use]
    pub fn steps_back(&self, mark: &Mark) -> bool {
        let Self { light, cue, .. } = self;
        if matches!(mark, Mark::Flight(flight) if flight.obstacle == Some(Obstacle::Text)) {
            return true;
        }
        if !light.dims {
            return false;
        }
        match mark {
            Mark::Node(node) => light.node_steps_back(node.id),
            Mark::Hull(hull) => light.cluster_steps_back(hull.cluster),
            Mark::Island(island) => light.node_steps_back(island.node),
            Mark::Title(title) => light.cluster_steps_back(title.cluster),
            Mark::Ballots(ballots) => {
                let is_lit = ballots.candidate.is_some_and(|node| !light.node_steps_back(node));
                !is_lit && !cue.names(Shown::Kind(SymbolKind::Votes))
            }
            Mark::VoteArrow(arrow) => light.node_steps_back(arrow.voter),
            Mark::Keys(_) => !cue.names(Shown::Kind(SymbolKind::Keys)),
            Mark::Client(client) => client.voice != Voice::Wrong && light.client_steps_back(client.id),
            Mark::Flight(flight) => !flight.hovered && light.message_steps_back(flight.id),
            Mark::Swarm(swarm) => swarm.specks.iter().all(|speck| light.message_steps_back(speck.id)),
            Mark::Link(link) => {
                link.kind == LinkKind::Follows && !cue.names(Shown::Kind(SymbolKind::Followers))
            }
            _ => false,
        }
    }

    /// Whether the caption names this cell of a node's log. If it names a cluster, it means only the cells of that one.
    #[must_use]
    pub fn is_cell_named(&self, node: NodeId, cell: &Cell) -> bool {
        let names_cluster = self.cue.named.iter().any(|shown| matches!(shown, Shown::Cluster(_)));
        let is_elsewhere = names_cluster && self.light.node_steps_back(node);
        !is_elsewhere && self.cue.named.iter().any(|shown| cell.is_meant_by(*shown))
    }

    #[must_use]
    pub fn cell_steps_back(&self, node: NodeId, cell: &Cell) -> bool {
        let names_all = !self.light.chooses_nodes
            && !names_entries(&self.cue)
            && self.cue.names(Shown::Kind(SymbolKind::Entries));
        let is_harmed = || self.harm().any(|harm| (harm.node, harm.index) == (node, cell.index));
        self.light.node_steps_back(node) && !names_all && !self.is_cell_named(node, cell) && !is_harmed()
    }
}
