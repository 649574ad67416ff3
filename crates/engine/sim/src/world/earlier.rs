//! How clients found the leader before [`ClientsSearchInRounds`](crate::edition::LabCorrection::ClientsSearchInRounds) and
//! [`ClientsLookUpOwner`](crate::edition::LabCorrection::ClientsLookUpOwner). Only saved runs need this file. Never change what
//! it does, because they would end differently.

use recraft_protocol::text::Text;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};

use crate::client::Directory;
use crate::servers::Servers;
use crate::world::World;

impl Directory {
    /// The node to ask about `key` without a hint. `nth` is the number of the search for the same request. The first is the
    /// known leader, then each member follows, and then each node of the run.
    pub(super) fn earlier_next(&mut self, key: &Text, nth: u32, everyone: &Servers) -> Option<NodeId> {
        let anyone = || everyone.ids().nth(nth as usize % everyone.len().max(1));
        let Some(route) = self.route(key) else { return anyone() };
        match route.leader {
            Some(leader) if nth == 0 => Some(leader),
            _ if nth as usize <= route.members.len() => {
                route.members.iter().nth(nth as usize % route.members.len().max(1))
            }
            _ => anyone(),
        }
    }
}

impl World {
    /// The leader `from` does not own the key. The client asks a random member of the `owner` that it names.
    pub(super) fn earlier_go_to_owner(
        &mut self,
        id: ClientId,
        from: NodeId,
        owner: Option<(ClusterId, NodeSet)>,
    ) {
        self.look_up(id, owner.as_ref().map(|(cluster, _)| *cluster));
        let member = owner.and_then(|(_, members)| {
            let others: Vec<NodeId> = members.iter().filter(|&node| node != from).collect();
            self.dice.for_client(id).pick(&others).copied()
        });
        self.follow_hint(id, member);
    }
}
