//! In the Sandbox, a drawn cut gives each client a side, so that no client on the stage talks across it.

use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::client::is_of_load;
use recraft_sim::command::Command;
use recraft_sim::placement::Clients;
use recraft_sim::steps::Phase;
use recraft_sim::world::World;

use super::Session;

impl Session {
    /// Whether a drawn cut places the clients. Chapters, tasks and embedded labs were written for clients that reach every node.
    pub fn places_clients(&self) -> bool {
        self.has_pins() && !self.has_task()
    }

    pub(crate) fn draw_cut(&mut self, groups: Vec<NodeSet>, mut placements: Vec<(Clients, NodeId)>) {
        self.requests.has_drawn_cut = true;
        for (clients, node) in self.sides_of_unplaced_clients(&groups) {
            if placements.iter().all(|(other, _)| *other != clients) {
                placements.push((clients, node));
            }
        }
        let cut = Command::Partition { groups };
        if placements.is_empty() {
            return self.give(cut);
        }
        let place = |(clients, node)| Command::PlaceClients { clients, beside: Some(node) };
        let mut commands: Vec<Command> = placements.into_iter().map(place).collect();
        if self.history.is_at_head() || self.pins().are_awaited() {
            commands.push(cut);
            self.give_all(commands);
        } else {
            // A new branch is named after the first command.
            commands.insert(0, cut);
            self.add_as_one_edit(commands);
        }
    }

    /// A side for each single client that has none. The stage has room for only a few of them, but the others take their seats
    /// as soon as those have moved.
    fn sides_of_unplaced_clients(&self, groups: &[NodeSet]) -> Vec<(Clients, NodeId)> {
        let mut cut = self.world().clone();
        if cut.command(Command::Partition { groups: groups.to_vec() }).is_err() {
            return Vec::new();
        }
        let sides = cut.partition().unwrap_or_default();
        let mut placements = Vec::new();
        for view in self.world().clients() {
            if !is_of_load(view.client) && cut.placements().beside(view.client).is_none() {
                let key = view.outstanding.as_ref().map(|request| request.operation.key().as_ref());
                placements.extend(best_node(&cut, sides, key).map(|node| (Clients::One(view.client), node)));
            }
        }
        placements
    }

    /// Gives a command. If it brings a new client or a load to a partition whose clients have sides, these get a side, too.
    pub(crate) fn give_on_a_side(&mut self, command: Command) {
        match self.placement_for(&command) {
            Some(placement) => self.give_all(vec![placement, command]),
            None => self.give(command),
        }
    }

    fn placement_for(&self, command: &Command) -> Option<Command> {
        let world = self.world();
        let sides = world.partition()?;
        if !self.places_clients() || (world.placements().is_empty() && !self.requests.has_drawn_cut) {
            return None;
        }
        let (clients, node) = match command {
            Command::RequestAt { client, node, .. } => (Clients::One(*client), *node),
            Command::Request { client, operation } => {
                (Clients::One(*client), best_node(world, sides, Some(operation.key()))?)
            }
            Command::Load { clients: 1.., .. } if world.load().clients == 0 => {
                (Clients::Load, best_node(world, sides, None)?)
            }
            _ => return None,
        };
        // An earlier placement stays, also one that lets the client reach every node.
        let mut given = self.history.branch().commands().take(self.history.moment().given);
        if given.any(
            |timed| matches!(timed.command, Command::PlaceClients { clients: own, .. } if own == clients),
        ) {
            return None;
        }
        Some(Command::PlaceClients { clients, beside: Some(node) })
    }
}

/// The node beside which a new client has the best chance: the working leader of its key, or else a node on the side with most
/// members of that cluster. Without a key, all nodes count.
fn best_node(world: &World, sides: &[NodeSet], key: Option<&str>) -> Option<NodeId> {
    let owner = world.lineage().live().find(|record| key.is_some_and(|key| record.ranges.contains(key)));
    if let Some(leader) = owner.and_then(|record| Phase::of(world, record.cluster).working_leader()) {
        return Some(leader);
    }
    let view = owner.and_then(|record| world.cluster(record.cluster));
    let members = view.map_or_else(|| world.everyone(), |view| view.configuration.members);
    sides.iter().map(|side| side.intersection(&members)).max_by_key(NodeSet::len)?.first()
}
