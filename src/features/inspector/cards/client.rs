//! The inspector's card of a client.

use std::rc::Rc;

use recraft_explain::words::lists::duration;
use recraft_i18n::t;
use recraft_protocol::keys::KeyRanges;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_session::feed::FeedLine;
use recraft_session::{Action, Session};
use recraft_sim::client::{ClientView, is_of_load};
use recraft_sim::command::Command;
use recraft_sim::placement::Clients;

use super::{Asking, RECENT_MAX};

#[derive(Clone, Debug, PartialEq)]
pub struct ClientCard {
    pub client: ClientView,
    pub waits: Vec<String>,
    /// The clients that a placement from this card moves, and the node beside which they are.
    pub group: Clients,
    pub beside: Option<NodeId>,
    pub nodes: NodeSet,
    /// Why the task on the stage does not allow a placement.
    pub no_placement: Option<String>,
    /// `None` for a client of the load.
    pub asking: Option<Asking>,
    pub recent: Vec<Rc<FeedLine>>,
}

impl ClientCard {
    pub fn new(view: &ClientView, session: &Session) -> Self {
        let now_us = session.world().now_us();
        let waits = view.outstanding.iter().map(|request| {
            let since = duration(now_us.saturating_sub(request.since_us));
            let node = request.node;
            let operation = &request.operation;
            match request.attempt {
                0 | 1 => t!(
                    "it has waited {since} for the result of “{operation}”, and has asked {node}",
                    since, operation, node = session.names().of(node)
                ),
                attempt => t!(
                    "it has waited {since} for the result of “{operation}”, and last asked {node} (attempt {attempt})",
                    since, operation, node = session.names().of(node),
                    attempt
                ),
            }
        });
        let world = session.world();
        let group = world.placements().group_of(view.client);
        let mut waits: Vec<String> = waits.collect();
        if let Some(leader) = world.leader_out_of_reach(view.client) {
            waits.push(t!("it is cut off from the leader {leader}", leader = session.names().of(leader)));
        }
        let own = |line: &&Rc<FeedLine>| line.event.client() == Some(view.client);
        Self {
            client: view.clone(),
            waits,
            group,
            beside: world.placements().get(group),
            nodes: world.everyone(),
            no_placement: session
                .refusal(&Action::Do(Command::PlaceClients { clients: group, beside: None })),
            asking: asking(view, session),
            recent: session.feed().lines.iter().rev().filter(own).take(RECENT_MAX).cloned().collect(),
        }
    }
}

fn asking(view: &ClientView, session: &Session) -> Option<Asking> {
    if is_of_load(view.client) {
        return None;
    }
    let mut asking = Asking::of(session, &KeyRanges::everything(), None);
    if view.outstanding.is_some() {
        let is_busy = t!("A client sends its next request only after it has a response.");
        asking.no_write = Some(is_busy.into());
        asking.no_read = Some(is_busy.into());
    }
    Some(asking)
}
